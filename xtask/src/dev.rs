//! `cargo xtask dev`: serves the page with the development engine, which is slower but recompiles in seconds.

use crate::shell::{Result, Shell, run};
use crate::tools::{self, WASM_TARGET};

/// The development engine. It is outside `pkg/`, so that it never reaches the one-file page or a package.
pub const ENGINE: &str = "target/dev/pkg";
/// The build directory. It is separate from the default one, which an editor's `cargo check` locks on every save.
const TARGET_DIR: &str = "target/dev";
const PROFILE: &str = "wasm-dev";

/// Serves until interrupted. The server runs `dev build` at startup, and whenever a source of the engine changes.
pub fn serve(shell: &Shell, port: &str) -> Result {
    port.parse::<u16>().map_err(|_| format!("`{port}` is not a port number"))?;
    tools::page_packages(shell)?;
    let xtask = std::env::current_exe().map_err(|error| format!("could not locate xtask: {error}"))?;
    run(shell.node("scripts/dev.mjs").args([port, ENGINE]).arg(xtask).args(["dev", "build"]))
}

/// Builds [`ENGINE`].
pub fn build(shell: &Shell) -> Result {
    tools::rust_target(shell, WASM_TARGET)?;
    let mut bindgen = tools::optimized_bindgen(shell)?;
    let mut cargo = shell.incremental().command("cargo");
    cargo.args(["rustc", "--lib", "--crate-type", "cdylib", "--profile", PROFILE, "--target", WASM_TARGET]);
    // Disable the fast paths, which would bypass an edited handler. This is a cfg, because `--all-features` would
    // enable a feature.
    run(cargo.args(["--target-dir", TARGET_DIR, "--", "--cfg", "no_shortcuts"]))?;
    let wasm = format!("{TARGET_DIR}/{WASM_TARGET}/{PROFILE}/gossip_workshop.wasm");
    run(bindgen.args([&wasm, "--out-dir", ENGINE]))
}
