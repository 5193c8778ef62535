//! Rust tests that need another program. They are marked `#[ignore = "needs PROGRAM"]`, so that a machine without it
//! cannot report them as passed.

use crate::shell::{Result, Shell, ask};
use crate::tools;
use std::path::Path;

#[derive(Debug, PartialEq)]
pub struct ExternalTest {
    pub name: String,
    pub program: String,
}

impl ExternalTest {
    pub fn can_run(&self, shell: &Shell) -> bool {
        let output = |program, arguments: &[&str]| ask(shell.command(program).args(arguments)).unwrap_or_default();
        match self.program.as_str() {
            // moreutils has another program of this name.
            "parallel" => output("parallel", &["--version"]).starts_with("GNU parallel"),
            // Without an idle node, the job would wait forever.
            "sbatch" => !output("sinfo", &["--noheader", "--states=idle", "--format=%n"]).is_empty(),
            // Windows and macOS ship a stub that only offers to install Python.
            "python3" => output("python3", &["--version"]).starts_with("Python"),
            program => shell.find(program).is_some(),
        }
    }
}

/// Finds these tests in the sources, because `cargo test -- --list` does not print why a test is ignored.
pub fn tests(shell: &Shell) -> Result<Vec<ExternalTest>> {
    let mut tests = Vec::new();
    for folder in ["src", "tests", "node", "python"] {
        collect(&shell.root.join(folder), &mut tests)?;
    }
    tests.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(tests)
}

fn collect(path: &Path, tests: &mut Vec<ExternalTest>) -> Result {
    if path.is_dir() {
        for entry in path.read_dir().map_err(tools::at(path))? {
            collect(&entry.map_err(tools::at(path))?.path(), tests)?;
        }
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        tests.extend(parse(&String::from_utf8_lossy(&tools::read(path)?)));
    }
    Ok(())
}

fn parse(source: &str) -> Vec<ExternalTest> {
    let lines: Vec<_> = source.lines().map(str::trim).collect();
    let test_at = |index: usize| {
        let (program, _) = lines[index].strip_prefix("#[ignore = \"needs ")?.split_once('"')?;
        let (name, _) = lines[index..].iter().find_map(|line| line.strip_prefix("fn "))?.split_once('(')?;
        Some(ExternalTest { name: name.into(), program: program.into() })
    };
    (0..lines.len()).filter_map(test_at).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_tests_that_need_a_program_are_found() {
        let source = r#"
            // #[ignore = "needs nothing"]
            #[ignore = "slow"]
            fn soak() {}
            #[ignore = "needs curl"]
            #[test]
            fn posts() {}"#;
        assert_eq!(parse(source), [ExternalTest { name: "posts".into(), program: "curl".into() }]);
    }
}
