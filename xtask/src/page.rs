//! Builds, serves and opens the web page.

use crate::shell::{Result, Shell, run};
use crate::{browsers, engine, native, source_hash, tools};
use std::path::Path;
use std::process::Stdio;
use std::time::SystemTime;

/// The entry point of the multi-file page. Once built, it opens with a double click.
pub const INDEX: &str = "index.html";
/// The page as a single self-contained file.
pub const SINGLE_FILE: &str = "www/dist/gossip-workshop.html";
/// The build outputs that are committed for users without build tools: the single-file page, and its build date.
const KEPT_FILES: [&str; 2] = [COMMITTED_PAGE, "built.js"];
pub const COMMITTED_PAGE: &str = "gossip-workshop.html";
/// The compiled engine.
pub const WASM: &str = "pkg/gossip_workshop_bg.wasm";

/// Builds `pkg/` and `www/dist/`. Checks for Node first, so that a missing Node is reported before minutes of
/// compiling.
pub fn build(shell: &Shell) -> Result {
    tools::page_packages(shell)?;
    // Hash the sources before building, so that an edit during the build marks the page as outdated.
    let hash = source_hash::compute(&shell.root)?;
    let engine_hash = engine::build(shell)?;
    run(shell.node("scripts/bundle.mjs").env("SOURCE_HASH", hash).env("ENGINE_HASH", engine_hash))
}

/// Builds `www/dist/` for the tests, from the current `www/` and any engine that matches the sources.
pub fn bundle(shell: &Shell) -> Result {
    tools::page_packages(shell)?;
    run(shell.node("scripts/bundle.mjs").arg("--fast").env("ENGINE_DIR", engine::prepare(shell)?))
}

/// Returns whether `pkg/` is newer than the engine's sources. Like Cargo, it goes by modification times.
pub fn is_engine_current(shell: &Shell) -> bool {
    let built = last_modified(&shell.root.join(WASM));
    source_hash::ENGINE_SOURCES.iter().all(|source| last_modified(&shell.root.join(source)) < built)
}

/// Returns when the newest file at or below `path` was written.
fn last_modified(path: &Path) -> Option<SystemTime> {
    let Ok(entries) = path.read_dir() else { return path.metadata().ok()?.modified().ok() };
    let sources = entries.flatten().filter(|entry| !tools::is_desktop_file(&entry.file_name().to_string_lossy()));
    sources.filter_map(|entry| last_modified(&entry.path())).max()
}

/// Fails unless the committed page was built from the current sources.
pub fn check_committed(shell: &Shell) -> Result {
    match source_hash::is_current(&shell.root, COMMITTED_PAGE) {
        true => Ok(()),
        false => Err(format!("{COMMITTED_PAGE} was built from different sources; run `cargo xtask renew`")),
    }
}

pub fn serve(shell: &Shell, port: &str) -> Result {
    build(shell)?;
    run(shell.node("scripts/serve.mjs").arg(port))
}

/// Rebuilds the committed page and the screenshots. Each commit of them adds over 3 MB to the history, so do this
/// rarely.
pub fn renew(shell: &Shell) -> Result {
    build(shell)?;
    // One screenshot shows real nodes, so it needs the binaries.
    native::build_binaries(shell)?;
    let chromium = browsers::chromium(shell)?;
    for script in ["scripts/screenshots.mjs", "scripts/animation.mjs"] {
        run(shell.node(script).envs(chromium.iter().map(|path| ("CHROMIUM", path))))?;
    }
    for file in KEPT_FILES {
        std::fs::copy(shell.root.join("www/dist").join(file), shell.root.join(file))
            .map_err(|problem| format!("{file}: {problem}"))?;
    }
    println!("\nUpdated {} and the pictures in docs/. Commit them.", KEPT_FILES.join(", "));
    Ok(())
}

/// Opens the committed page if it is current, and otherwise a new build. Prints the page's location either way.
pub fn demo(shell: &Shell) -> Result {
    // Avoid `index.html`, which picks a build by date and might pick an outdated one.
    let page = if source_hash::is_current(&shell.root, COMMITTED_PAGE) {
        println!("No build was needed: {COMMITTED_PAGE} matches the sources.");
        shell.root.join(COMMITTED_PAGE)
    } else {
        println!("Building the page, because the sources differ from those of {COMMITTED_PAGE}.");
        build(shell)?;
        shell.root.join(SINGLE_FILE)
    };
    println!("\nThe page is ready. It is one file, and needs no network.");
    println!("  file      {}", page.display());
    println!("  address   {}", file_address(&page));
    open(shell, &page);
    Ok(())
}

/// Tries to open `page` in a browser. A failure is not an error, because the caller has printed the address.
fn open(shell: &Shell, page: &Path) {
    let Some((program, before)) = opener() else {
        println!("No display was found. Open the address in a browser.");
        return;
    };
    let mut command = shell.command(program);
    // Passes only the file's name, because `cmd` would split its folder's path at an `&`.
    let (Some(folder), Some(name)) = (page.parent(), page.file_name()) else { return };
    command.current_dir(folder).args(before).arg(name).stdout(Stdio::null()).stderr(Stdio::null());
    if command.spawn().is_err() {
        println!("Could not start a browser. Open the address yourself.");
    }
}

/// Returns the platform's command for opening a file, or `None` in CI or without a display.
fn opener() -> Option<(&'static str, &'static [&'static str])> {
    let set = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    if set("CI") {
        None
    } else if cfg!(windows) {
        Some(("cmd", &["/C", "start", ""]))
    } else if cfg!(target_os = "macos") {
        Some(("open", &[]))
    } else {
        (set("DISPLAY") || set("WAYLAND_DISPLAY")).then_some(("xdg-open", &[]))
    }
}

/// Converts a path to a percent-encoded `file://` URL.
pub fn file_address(path: &Path) -> String {
    let path = path.to_string_lossy().replace('\\', "/");
    let escape = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'/' | b'-' | b'.' | b'_' | b'~' | b':' => {
            char::from(byte).to_string()
        }
        _ => format!("%{byte:02X}"),
    };
    let root = if path.starts_with('/') { "" } else { "/" };
    format!("file://{root}{}", path.bytes().map(escape).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_survive_blanks_and_umlauts() {
        let address = file_address(Path::new("/home/j doe/Übung/index.html"));
        assert_eq!(address, "file:///home/j%20doe/%C3%9Cbung/index.html");
    }
}
