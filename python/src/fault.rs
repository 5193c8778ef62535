//! Errors in a Python program, with messages for beginners.

use std::fmt;

/// An error in a Python program: its line, exception name and message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(alias = "error")]
pub struct Fault {
    /// The line number, starting at 1, or 0 if the error concerns the whole program.
    pub line: u32,
    /// The exception's name, such as `NameError`.
    pub name: &'static str,
    /// The error message, with a hint where possible.
    #[doc(alias = "message")]
    pub says: String,
}

/// A `Result` whose error is a [`Fault`].
#[doc(alias = "Result")]
pub type Outcome<T> = Result<T, Box<Fault>>;

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        if self.says.is_empty() { f.write_str(self.name) } else { write!(f, "{}: {}", self.name, self.says) }
    }
}

/// Returns a `SyntaxError`.
pub(crate) fn syntax<T>(line: u32, says: impl Into<String>) -> Outcome<T> {
    Err(Box::new(Fault { line, name: "SyntaxError", says: says.into() }))
}

/// Returns an `IndentationError`.
pub(crate) fn indentation<T>(line: u32, says: impl Into<String>) -> Outcome<T> {
    Err(Box::new(Fault { line, name: "IndentationError", says: says.into() }))
}

/// Returns a `TabError`, for indentation whose meaning depends on the tab width.
pub(crate) fn mixed_tabs<T>(line: u32) -> Outcome<T> {
    let says = "inconsistent use of tabs and spaces in indentation".into();
    Err(Box::new(Fault { line, name: "TabError", says }))
}

/// The name of the fault for valid Python that this interpreter does not implement.
pub(crate) const UNSUPPORTED: &str = "UnsupportedFeature";
/// The unsupported feature that the error for an integer overflow names.
pub(crate) const BIG_INTEGER: &str = "an integer beyond 64 bits";

/// Builds the error message for an unsupported `feature`, followed by `advice` if that is not empty.
pub(crate) fn refusal(feature: &str, advice: &str) -> String {
    format!("{feature} is not supported{}{advice}", if advice.is_empty() { "" } else { ". " })
}

/// Returns an `UnsupportedFeature` error at parse time.
pub(crate) fn unsupported<T>(line: u32, feature: &str, advice: &str) -> Outcome<T> {
    Err(Box::new(Fault { line, name: UNSUPPORTED, says: refusal(feature, advice) }))
}

/// Returns a hint such as "Did you mean: 'known'?" if `name` looks like a typo of one of `names`, or else "".
pub(crate) fn did_you_mean<'a>(name: &str, names: impl Iterator<Item = &'a str>) -> String {
    let allowed = if name.chars().count() < 5 { 1 } else { 2 };
    let names = names.filter(|other| other.len().abs_diff(name.len()) <= allowed);
    let near = names.map(|other| (distance(name, other), other)).min_by_key(|(distance, _)| *distance);
    match near {
        Some((distance, other)) if distance <= allowed && name.len() > 1 => format!("Did you mean: '{other}'?"),
        _ => String::new(),
    }
}

/// Returns the edit distance between the first 40 characters of each string. Swapping neighbors counts as one edit.
fn distance(a: &str, b: &str) -> usize {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().take(40).collect(), b.chars().take(40).collect());
    let mut rows = vec![vec![0; b.len() + 1]; a.len() + 1];
    for i in 0..=a.len() {
        for j in 0..=b.len() {
            rows[i][j] = if i == 0 || j == 0 {
                i + j
            } else {
                let changed = rows[i - 1][j - 1] + usize::from(a[i - 1] != b[j - 1]);
                let swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
                let swap = if swapped { rows[i - 2][j - 2] + 1 } else { usize::MAX };
                changed.min(rows[i - 1][j] + 1).min(rows[i][j - 1] + 1).min(swap)
            };
        }
    }
    rows[a.len()][b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typos_get_a_hint_and_other_words_do_not() {
        let names = ["known", "push", "on_tick", "news"];
        let hint = |name: &str| did_you_mean(name, names.into_iter());
        assert_eq!(hint("knwon"), "Did you mean: 'known'?");
        assert_eq!(hint("new"), "Did you mean: 'news'?");
        assert_eq!(hint("pear"), "");
        assert_eq!(hint("x"), "");
    }
}
