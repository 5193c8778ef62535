//! Finds the Rust tests that are marked `#[ignore = "REASON"]`. The reason decides which command runs them.

use crate::shell::Result;
use crate::tools;
use std::path::Path;

#[derive(Debug, PartialEq)]
pub enum Reason {
    /// `"slow"`: the test needs an optimized build.
    Slow,
    /// `"needs PROGRAM"`: a machine without the program must not report the test as passed.
    Needs(String),
    /// Any other reason: the test takes too long for CI, and `cargo xtask soak` runs it.
    Soak,
}

#[derive(Debug, PartialEq)]
pub struct IgnoredTest {
    /// The function's name, without its module.
    pub name: String,
    pub reason: Reason,
}

/// Finds these tests in the sources, because `cargo test -- --list` does not print why a test is ignored.
pub fn tests(root: &Path) -> Result<Vec<IgnoredTest>> {
    let mut tests = parse(&sources(root)?);
    tests.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(tests)
}

/// Returns the arguments that make a test program run its slow tests too, but no other ignored ones.
pub fn include_slow(root: &Path) -> Result<Vec<String>> {
    let mut arguments = vec!["--include-ignored".to_owned()];
    // The slow tests are too many to name on a command line.
    let others = tests(root)?.into_iter().filter(|test| test.reason != Reason::Slow);
    arguments.extend(others.map(|test| format!("--skip={}", test.name)));
    Ok(arguments)
}

/// Returns the text of all Rust files that may have ignored tests.
fn sources(root: &Path) -> Result<String> {
    let mut text = String::new();
    for folder in ["src", "tests", "node", "python"] {
        append(&root.join(folder), &mut text)?;
    }
    Ok(text)
}

fn append(path: &Path, text: &mut String) -> Result {
    if path.is_dir() {
        for entry in path.read_dir().map_err(tools::at(path))? {
            append(&entry.map_err(tools::at(path))?.path(), text)?;
        }
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        text.push_str(&String::from_utf8_lossy(&tools::read(path)?));
    }
    Ok(())
}

fn parse(source: &str) -> Vec<IgnoredTest> {
    let lines: Vec<_> = source.lines().map(str::trim).collect();
    let test_at = |index: usize| {
        let attribute = lines[index].strip_prefix("#[ignore")?;
        let text = attribute.split('"').nth(1).unwrap_or_default();
        let reason = match text.strip_prefix("needs ") {
            Some(program) => Reason::Needs(program.into()),
            None if text == "slow" => Reason::Slow,
            None => Reason::Soak,
        };
        let name = lines[index..].iter().copied().find_map(function_name)?;
        Some(IgnoredTest { name: name.into(), reason })
    };
    (0..lines.len()).filter_map(test_at).collect()
}

fn function_name(line: &str) -> Option<&str> {
    line.trim().strip_prefix("fn ")?.split('(').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignored_tests_are_told_apart_by_their_reason() {
        let source = r#"
            // #[ignore = "needs nothing"]
            fn starts() {}
            #[ignore = "slow"]
            fn converges() {}
            #[ignore = "needs curl"]
            #[test]
            fn posts() {}
            #[ignore = "slow enough to take hours"]
            fn fuzzes() {}"#;
        let expected = [("converges", Reason::Slow), ("posts", Reason::Needs("curl".into())), ("fuzzes", Reason::Soak)];
        assert_eq!(parse(source), expected.map(|(name, reason)| IgnoredTest { name: name.into(), reason }));
    }

    /// A filter matches any part of a name, so skipping one test could silently take another out of CI.
    #[test]
    fn a_name_that_is_used_as_a_filter_matches_one_function() {
        let source = sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("..")).unwrap();
        let functions: Vec<_> = source.lines().filter_map(function_name).collect();
        for test in parse(&source).iter().filter(|test| test.reason != Reason::Slow) {
            let matches: Vec<_> = functions.iter().filter(|name| name.contains(&test.name)).collect();
            assert_eq!(matches.len(), 1, "rename one of {matches:?}");
        }
    }
}
