//! Tests the frozen copies of the Rust programs that the user docs show, which must keep working.

use crate::shell::{Result, Shell, run};
use crate::tools::{self, WASM_TARGET};

/// A crate outside the workspace, as a user's would be.
const FOLDER: &str = "tests/fixtures/documented/rust";

/// Runs the programs natively, and checks that the protocol among them compiles for the page.
pub fn test(shell: &Shell) -> Result {
    tools::rust_target(shell, WASM_TARGET)?;
    let folder = shell.root.join(FOLDER);
    // Start from the workspace's versions of the dependencies.
    let lock = folder.join("Cargo.lock");
    std::fs::copy(shell.root.join("Cargo.lock"), &lock).map_err(tools::at(&lock))?;
    let cargo = |arguments: &[&str]| {
        let mut command = shell.command("cargo");
        command.current_dir(&folder).env("CARGO_TARGET_DIR", shell.root.join("target/documented"));
        run(command.args(arguments))
    };
    cargo(&["test"])?;
    cargo(&["check", "--lib", "--target", WASM_TARGET])
}
