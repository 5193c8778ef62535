//! Provides a wasm engine that matches the sources: the one in `pkg/`, the one in the committed page, or a new one.

use crate::page::{COMMITTED_PAGE, WASM};
use crate::shell::{Result, Shell, run};
use crate::tools::{self, at};
use crate::{local_paths, source_hash};
use std::fs;
use std::path::Path;

const PACKAGE: &str = "pkg";
const BINDINGS: &str = "pkg/gossip_workshop_bg.js";
/// Records what `pkg/` was built from.
const STAMP: &str = "pkg/.engine-hash";
const CARGO_OUTPUT: &str = "target/wasm32-unknown-unknown/release/gossip_workshop.wasm";
const UNPACKED: &str = "target/committed-engine";

#[derive(Debug, PartialEq)]
enum Source {
    Package,
    CommittedPage,
}

/// Returns the folder of an engine that matches the sources. Builds one only if there is none.
pub fn prepare(shell: &Shell) -> Result<&'static str> {
    match find(&shell.root)? {
        Some(Source::Package) => Ok(PACKAGE),
        Some(Source::CommittedPage) => {
            run(shell.node("scripts/unpack-engine.mjs").args([COMMITTED_PAGE, UNPACKED])).map(|()| UNPACKED)
        }
        None => {
            println!("Building the engine, because neither {COMMITTED_PAGE} nor pkg/ matches its sources.");
            build(shell).map(|_| PACKAGE)
        }
    }
}

fn find(root: &Path) -> Result<Option<Source>> {
    let recorded = fs::read_to_string(root.join(STAMP)).unwrap_or_default();
    if stamp(root, &source_hash::of_engine(root)?).is_ok_and(|stamp| stamp == recorded) {
        return Ok(Some(Source::Package));
    }
    Ok(is_committed(root).then_some(Source::CommittedPage))
}

/// Returns whether `pkg/` was built from the current sources.
pub fn is_built(root: &Path) -> bool {
    find(root) == Ok(Some(Source::Package))
}

/// Returns whether the committed page's engine was built from the current sources.
pub fn is_committed(root: &Path) -> bool {
    source_hash::of_engine(root).is_ok_and(|hash| source_hash::records(root, COMMITTED_PAGE, "engine-hash", &hash))
}

/// Returns the contents for `STAMP`. They include a hash of the output, which a plain `wasm-pack build` replaces
/// without updating the stamp.
fn stamp(root: &Path, source_hash: &str) -> Result<String> {
    Ok(format!("{source_hash} {}\n", source_hash::of_files(root, &[WASM, BINDINGS])?))
}

/// Builds `pkg/`, and returns the hash of its sources.
pub fn build(shell: &Shell) -> Result<String> {
    tools::wasm_tools(shell)?;
    let hash = source_hash::of_engine(&shell.root)?;
    let wasm_pack = || run(shell.command("wasm-pack").args(["build", "--mode", "no-install"]));
    wasm_pack()?;
    if cargo_missed_a_change(&shell.root, &hash) {
        let packages = ["--package", "gossip-workshop", "--package", "small-python"];
        run(shell.command("cargo").args(["clean", "--release", "--target", tools::WASM_TARGET]).args(packages))?;
        wasm_pack()?;
    }
    if hash != source_hash::of_engine(&shell.root)? {
        return Err("the engine's sources changed during the build; run the command again".into());
    }
    let [wasm_file, stamp_file] = [WASM, STAMP].map(|file| shell.root.join(file));
    let mut wasm = tools::read(&wasm_file)?;
    local_paths::mask(shell, &mut wasm)?;
    fs::write(&wasm_file, wasm).map_err(at(&wasm_file))?;
    fs::write(&stamp_file, stamp(&shell.root, &hash)?).map_err(at(&stamp_file))?;
    Ok(hash)
}

/// Returns whether the sources have changed since the last stamp, but Cargo has compiled nothing. Cargo relies on
/// modification times, so it misses a file that was restored from a backup.
fn cargo_missed_a_change(root: &Path, hash: &str) -> bool {
    let [compiled, stamped] = [CARGO_OUTPUT, STAMP].map(|file| root.join(file).metadata().ok()?.modified().ok());
    let has_changed = fs::read_to_string(root.join(STAMP)).is_ok_and(|stamp| !stamp.starts_with(hash));
    has_changed && compiled.is_some() && compiled <= stamped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source_hash::ENGINE_SOURCES;

    #[test]
    fn a_stale_engine_is_never_chosen() {
        let root = std::env::temp_dir().join(format!("gossip-engine-{}", std::process::id()));
        let write = |path: &str, text: &str| {
            fs::create_dir_all(root.join(path).parent().unwrap()).unwrap();
            fs::write(root.join(path), text).unwrap();
        };
        let hash = || source_hash::of_engine(&root).unwrap();
        let commit = || write(COMMITTED_PAGE, &format!(r#"<meta name="engine-hash" content="{}">"#, hash()));
        let build = || {
            [CARGO_OUTPUT, WASM, BINDINGS].iter().for_each(|file| write(file, "built"));
            write(STAMP, &stamp(&root, &hash()).unwrap());
            assert_eq!(find(&root), Ok(Some(Source::Package)));
        };
        ENGINE_SOURCES.iter().for_each(|source| write(&format!("{source}/file"), "a"));
        write(COMMITTED_PAGE, "a page without the hash");
        assert_eq!(find(&root), Ok(None));

        for source in ["src/file", "src/bindings/new.rs", "python/src/file", "Cargo.lock/file", "build.rs"] {
            commit();
            write("www/app.js", source);
            assert_eq!(find(&root), Ok(Some(Source::CommittedPage)), "an edit to the page needs no new engine");
            build();
            assert!(!cargo_missed_a_change(&root, &hash()));
            write(source, "b");
            assert!(cargo_missed_a_change(&root, &hash()));
            assert_eq!(find(&root), Ok(None), "{source}");
        }
        for output in [WASM, BINDINGS] {
            build();
            write(output, "built by wasm-pack on another branch");
            assert_eq!(find(&root), Ok(None), "{output}");
        }
        fs::remove_dir_all(&root).unwrap();
    }
}
