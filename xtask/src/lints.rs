//! Runs rustfmt, Clippy and rustdoc.
//!
//! Warnings fail a step only on the project's own Rust version, which CI uses. A newer toolchain has new lints, and
//! those must not fail code that a contributor has not touched.

use crate::report::{Outcome, passed};
use crate::shell::{Result, Shell, ask, run};
use crate::tools::{self, WASM_TARGET};

const WORKSPACE: [&str; 2] = ["--workspace", "--all-features"];
/// Cargo's arguments for the wasm library. The release profile reuses the procedural macros that the step `build`
/// compiled.
const WASM_LIBRARY: [&str; 4] = ["--release", "--target", WASM_TARGET, "--lib"];

pub fn format(shell: &Shell) -> Result<Outcome> {
    tools::component(shell, "rustfmt", "fmt")?;
    passed(run(shell.command("cargo").args(["fmt", "--all", "--check"])))
}

pub fn clippy(shell: &Shell) -> Result<Outcome> {
    tools::component(shell, "clippy", "clippy")?;
    let level = lint_level(shell)?;
    passed(run(shell.command("cargo").arg("clippy").args(WORKSPACE).args(["--all-targets", "--", level])))
}

pub fn clippy_wasm(shell: &Shell) -> Result<Outcome> {
    tools::rust_target(shell, WASM_TARGET)?;
    let level = lint_level(shell)?;
    passed(run(shell.command("cargo").arg("clippy").args(WASM_LIBRARY).args(["--", level])))
}

/// Builds the API documentation. Includes private items, so that the links in their comments are checked too.
pub fn rustdoc(shell: &Shell) -> Result<Outcome> {
    let mut cargo = shell.command("cargo");
    cargo.args(["doc", "--no-deps", "--document-private-items", "--keep-going"]).args(WORKSPACE);
    passed(run(cargo.env("RUSTDOCFLAGS", lint_level(shell)?)))
}

/// Returns the compiler flag that decides whether a lint fails the step.
fn lint_level(shell: &Shell) -> Result<&'static str> {
    let manifest = tools::read(&shell.root.join("Cargo.toml"))?;
    let manifest = String::from_utf8_lossy(&manifest);
    let required = rust_version(&manifest).ok_or("Cargo.toml has no rust-version")?;
    let installed = ask(shell.command("rustc").arg("--version")).ok_or("`rustc --version` failed")?;
    if is_version(&installed, required) {
        return Ok("-Dwarnings");
    }
    println!("Lints do not fail this step with {installed}. They do in CI, which uses Rust {required}.");
    // Some of Clippy's lints are errors by default.
    Ok("--cap-lints=warn")
}

fn rust_version(manifest: &str) -> Option<&str> {
    let value = manifest.lines().find_map(|line| line.strip_prefix("rust-version = "))?;
    Some(value.trim_matches('"'))
}

/// Returns whether the output of `rustc --version` names a release of `version`, such as `1.95`.
fn is_version(output: &str, version: &str) -> bool {
    output.starts_with(&format!("rustc {version}."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_patch_releases_count_as_the_same_version() {
        assert!(is_version("rustc 1.95.0 (59807616e 2026-04-14)", "1.95"));
        assert!(is_version("rustc 1.95.1", "1.95"));
        assert!(!is_version("rustc 1.96.0", "1.95"));
        assert!(!is_version("rustc 1.950.0", "1.95"));
    }

    #[test]
    fn ci_uses_the_version_on_which_lints_fail() {
        let version = rust_version(include_str!("../../Cargo.toml")).unwrap();
        let workflows = concat!(
            include_str!("../../.github/workflows/ci.yml"),
            include_str!("../../.github/workflows/platforms.yml")
        );
        let defaults: Vec<_> = workflows.lines().filter_map(|line| line.split("rustup default ").nth(1)).collect();
        assert_eq!(defaults, [version; 2]);
    }
}
