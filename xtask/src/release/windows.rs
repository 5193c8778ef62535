//! The release step `windows`: cross-compiles `gossip-lab` and `gossip-node`, and runs them under Wine.

use super::{ENGINE, NODE, Release};
use crate::report::Outcome;
use crate::shell::{Result, run};
use crate::tools;
use std::path::PathBuf;

const TARGET: &str = "x86_64-pc-windows-gnu";
const MINGW: &str = "x86_64-w64-mingw32-gcc";

/// Each program that the step needs, with its Debian packages and the reason for skipping without it.
const PROGRAMS: [(&str, &[&str], &str); 3] = [
    (MINGW, &["gcc-mingw-w64-x86-64-win32"], "the MinGW-w64 linker was not found"),
    ("wine", &["wine", "wine64"], "Wine was not found"),
    ("curl", &["curl"], "curl was not found"),
];

pub fn check(release: &Release) -> Result<Outcome> {
    let shell = release.shell;
    if !cfg!(all(target_os = "linux", target_arch = "x86_64")) {
        return Ok(Outcome::Skipped("it needs Linux on x86-64"));
    }
    for (program, packages, reason) in PROGRAMS {
        if tools::find_or_install(shell, packages, || shell.find(program)).is_none() {
            return Ok(Outcome::Skipped(reason));
        }
    }
    if let Err(problem) = tools::rust_target(shell, TARGET) {
        println!("{problem}");
        return Ok(Outcome::Skipped("rustup could not add the target x86_64-pc-windows-gnu"));
    }

    build(release, &["--package", NODE, "--target", TARGET])?;
    let linux_lab = match std::env::var_os("GOSSIP_LAB") {
        Some(path) => PathBuf::from(path),
        None => build(release, &[]).map(|()| release.output.join("debug/gossip-lab"))?,
    };

    // Wine looks in `WINEPATH` last, so a version that has this DLL uses its own.
    let library = release.scratch.join("bcryptprimitives.dll");
    run(shell.command(MINGW).args(["-shared", "tests/project/packages/bcryptprimitives.c", "-o"]).arg(library))?;

    tools::page_packages(shell)?;
    let prefix = release.scratch.join("wine");
    let mut test = shell.node("tests/project/packages/windows.mjs");
    test.arg(release.output.join(TARGET).join("debug")).arg(shell.root.join(linux_lab));
    let result = run(test.env("WINEPREFIX", &prefix).env("WINEPATH", &release.scratch));
    // Stops whatever still runs in this prefix, and only there, before the prefix is deleted.
    let _ = run(shell.command("wineserver").arg("--kill").env("WINEPREFIX", &prefix));
    result.map(|()| Outcome::Passed)
}

/// Builds `gossip-lab`, and whatever else `arguments` select.
fn build(release: &Release, arguments: &[&str]) -> Result {
    let mut cargo = release.command("cargo", &release.shell.root);
    run(cargo.args(["build", "--locked", "--bins", "--package", ENGINE, "--features", "cli"]).args(arguments))
}
