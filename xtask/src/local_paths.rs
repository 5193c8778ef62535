//! Keeps the paths of the builder's machine out of the engine, which stores a source path for each possible panic.

use crate::shell::{Result, Shell, ask};
use crate::tools;
use std::path::{Path, PathBuf};

/// Overwrites the folders of Cargo and of the toolchain in `wasm`.
///
/// `--remap-path-prefix` would remove them too, but a plain `wasm-pack build` lacks that flag, so each build would
/// invalidate the other's.
pub fn mask(shell: &Shell, wasm: &mut [u8]) -> Result {
    mask_folder(wasm, &tools::cargo_home(), "registry");
    // If `rust-src` is installed, rustc refers to that local copy of the standard library.
    mask_folder(wasm, &sysroot(shell)?, "lib");
    Ok(())
}

/// Returns a local folder that `bytes` still mention, if there is one.
pub fn find(shell: &Shell, bytes: &[u8]) -> Result<Option<PathBuf>> {
    let folders = [tools::cargo_home(), sysroot(shell)?, shell.root.clone()];
    Ok(folders.into_iter().chain(std::env::home_dir()).find(|folder| mentions(bytes, folder)))
}

fn sysroot(shell: &Shell) -> Result<PathBuf> {
    let folder = ask(shell.command("rustc").args(["--print", "sysroot"])).ok_or("`rustc --print sysroot` failed")?;
    Ok(folder.into())
}

/// Replaces `folder` with dots wherever `child` follows it. The length stays, and with it every offset in the file.
fn mask_folder(bytes: &mut [u8], folder: &Path, child: &str) {
    let folder = folder.as_os_str().as_encoded_bytes();
    for start in 0..bytes.len() {
        if path_below(&bytes[start..], folder).is_some_and(|rest| rest.starts_with(child.as_bytes())) {
            bytes[start..][..folder.len()].fill(b'.');
        }
    }
}

fn mentions(bytes: &[u8], folder: &Path) -> bool {
    let folder = folder.as_os_str().as_encoded_bytes();
    (0..bytes.len()).any(|start| path_below(&bytes[start..], folder).is_some())
}

/// If `bytes` start with `folder` and a separator, returns the rest. Paths on Windows contain both separators.
fn path_below<'a>(bytes: &'a [u8], folder: &[u8]) -> Option<&'a [u8]> {
    match bytes.strip_prefix(folder)? {
        [b'/' | b'\\', rest @ ..] => Some(rest),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn masking_keeps_every_offset() {
        let mut wasm = *b"\0/home/a/.cargo/registry/a.rs/home/a/.cargo/registry/b.rs";
        mask_folder(&mut wasm, Path::new("/home/a/.cargo"), "registry");
        assert_eq!(&wasm, b"\0............../registry/a.rs............../registry/b.rs");
    }

    #[test]
    fn a_toolchain_in_a_short_folder_masks_no_other_text() {
        let mut wasm = *b"/usr/lib/rustlib/src/rust/library/core/src/cell.rs /usr/bin/env";
        mask_folder(&mut wasm, Path::new("/usr"), "lib");
        assert_eq!(&wasm, b"..../lib/rustlib/src/rust/library/core/src/cell.rs /usr/bin/env");
    }

    #[test]
    fn windows_paths_are_found_and_masked() {
        let mut wasm = *br"C:\Users\a\.cargo\registry\src/a.rs";
        assert!(mentions(&wasm, Path::new(r"C:\Users\a")));
        assert!(!mentions(&wasm, Path::new(r"C:\User")));
        mask_folder(&mut wasm, Path::new(r"C:\Users\a\.cargo"), "registry");
        assert!(!mentions(&wasm, Path::new(r"C:\Users\a")));
    }
}
