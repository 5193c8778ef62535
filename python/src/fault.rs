//! What a program did wrong, said to somebody who writes their first one.

use std::fmt;

/// A mistake in a program: where, what Python calls it, and what is wrong in plain words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The line, from 1; 0 if it is about the whole program.
    pub line: u32,
    /// Python's name for it, such as `NameError`.
    pub name: &'static str,
    /// What is wrong, and where possible what to do.
    pub says: String,
}

/// A value, or a mistake in the program.
pub type Outcome<T> = Result<T, Box<Fault>>;

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        if self.says.is_empty() { f.write_str(self.name) } else { write!(f, "{}: {}", self.name, self.says) }
    }
}

/// A mistake that is found before the program runs.
pub(crate) fn syntax<T>(line: u32, says: impl Into<String>) -> Outcome<T> {
    Err(Box::new(Fault { line, name: "SyntaxError", says: says.into() }))
}

/// A fault in the indentation, which is found before the program runs.
pub(crate) fn indentation<T>(line: u32, says: impl Into<String>) -> Outcome<T> {
    Err(Box::new(Fault { line, name: "IndentationError", says: says.into() }))
}

/// Indentation whose meaning depends on the width of a tab.
pub(crate) fn mixed_tabs<T>(line: u32) -> Outcome<T> {
    let says = "inconsistent use of tabs and spaces in indentation".into();
    Err(Box::new(Fault { line, name: "TabError", says }))
}

/// The name of the fault for valid Python that this interpreter does not implement.
pub(crate) const UNSUPPORTED: &str = "UnsupportedFeature";
/// The feature that an integer overflow is reported as.
pub(crate) const BIG_INTEGER: &str = "an integer beyond 64 bits";

/// Words the refusal of `feature`, with advice if there is any.
pub(crate) fn refusal(feature: &str, advice: &str) -> String {
    format!("{feature} is not supported{}{advice}", if advice.is_empty() { "" } else { ". " })
}

/// Refuses `feature` before the program runs.
pub(crate) fn unsupported<T>(line: u32, feature: &str, advice: &str) -> Outcome<T> {
    Err(Box::new(Fault { line, name: UNSUPPORTED, says: refusal(feature, advice) }))
}

/// “Did you mean: 'known'?”, if one of `names` is a slip of the finger away from `name`, else nothing.
pub(crate) fn did_you_mean<'a>(name: &str, names: impl Iterator<Item = &'a str>) -> String {
    let allowed = if name.chars().count() < 5 { 1 } else { 2 };
    let names = names.filter(|other| other.len().abs_diff(name.len()) <= allowed);
    let near = names.map(|other| (distance(name, other), other)).min_by_key(|(distance, _)| *distance);
    match near {
        Some((distance, other)) if distance <= allowed && name.len() > 1 => format!("Did you mean: '{other}'?"),
        _ => String::new(),
    }
}

/// How many letters must be added, dropped, changed or swapped with their neighbour.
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
    fn a_slip_of_the_finger_is_seen_and_another_word_is_not() {
        let names = ["known", "push", "on_tick", "news"];
        let hint = |name: &str| did_you_mean(name, names.into_iter());
        assert_eq!(hint("knwon"), "Did you mean: 'known'?");
        assert_eq!(hint("new"), "Did you mean: 'news'?");
        assert_eq!(hint("pear"), "");
        assert_eq!(hint("x"), "");
    }
}
