//! Hashes the files that the one-file page and its engine are built from. Each build records both hashes in the page,
//! which tell later whether they are current.

use crate::shell::Result;
use crate::tools::{at, is_desktop_file, read};
use std::path::Path;

pub const ENGINE_SOURCES: &[&str] =
    &[".cargo", "Cargo.lock", "Cargo.toml", "python/Cargo.toml", "python/src", "src", "xtask/src/engine.rs"];
/// Files that may not exist, but affect the build as soon as they do, because Cargo or rustup reads them.
const OPTIONAL_ENGINE_SOURCES: &[&str] = &["build.rs", "python/build.rs", "rust-toolchain", "rust-toolchain.toml"];
/// The sources of the page, apart from those of its engine.
const SOURCES: &[&str] = &[
    "index.html",
    "package-lock.json",
    "scripts/bundle",
    "scripts/bundle.mjs",
    "scripts/chunks.mjs",
    "scripts/inline.mjs",
    "scripts/notices.mjs",
    "tsconfig.json",
    "www",
    "xtask/src/page.rs",
];
const BUILD_OUTPUT: &str = "www/dist";

/// Returns the hash of the sources as they are on disk, committed or not.
pub fn compute(root: &Path) -> Result<String> {
    of_files(root, &[&engine_sources(root), SOURCES].concat())
}

/// Like [`compute`], for the engine alone.
pub fn of_engine(root: &Path) -> Result<String> {
    of_files(root, &engine_sources(root))
}

fn engine_sources(root: &Path) -> Vec<&'static str> {
    let optional = OPTIONAL_ENGINE_SOURCES.iter().filter(|source| root.join(source).exists());
    ENGINE_SOURCES.iter().chain(optional).copied().collect()
}

/// Returns the hash of the files at or below `paths`.
pub fn of_files(root: &Path, paths: &[&str]) -> Result<String> {
    let mut hash = Fnv1a::new();
    paths.iter().try_for_each(|source| add(&mut hash, root, source))?;
    Ok(format!("{:032x}", hash.0))
}

/// Returns whether `page` was built from the current sources. A missing page or source counts as a change.
pub fn is_current(root: &Path, page: &str) -> bool {
    compute(root).is_ok_and(|hash| records(root, page, "source-hash", &hash))
}

/// Returns whether `page` records `hash` under `name`.
pub fn records(root: &Path, page: &str, name: &str, hash: &str) -> bool {
    let tag = format!(r#"<meta name="{name}" content="{hash}">"#);
    std::fs::read_to_string(root.join(page)).is_ok_and(|html| html.contains(&tag))
}

/// Adds the files at or below `path`, in the same order on every platform.
fn add(hash: &mut Fnv1a, root: &Path, path: &str) -> Result {
    let location = root.join(path);
    if path == BUILD_OUTPUT {
        return Ok(());
    }
    if !location.is_dir() {
        let content = read(&location)?;
        hash.write(format!("{path}\0{}\0", content.len()).as_bytes());
        hash.write(&content);
        return Ok(());
    }
    let mut names = Vec::new();
    for entry in location.read_dir().map_err(at(&location))? {
        names.push(entry.map_err(at(&location))?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| !is_desktop_file(name));
    names.sort();
    names.iter().try_for_each(|name| add(hash, root, &format!("{path}/{name}")))
}

/// 128-bit FNV-1a. The standard library's hasher may change between Rust releases, and xtask has no dependencies.
struct Fnv1a(u128);

impl Fnv1a {
    const OFFSET_BASIS: u128 = 0x6c62272e07bb014262b821756295c58d;
    const PRIME: u128 = 0x0000000001000000000000000000013b;

    fn new() -> Self {
        Self(Self::OFFSET_BASIS)
    }

    fn write(&mut self, bytes: &[u8]) {
        self.0 = bytes.iter().fold(self.0, |hash, byte| (hash ^ u128::from(*byte)).wrapping_mul(Self::PRIME));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn a_page_is_current_until_a_source_changes() {
        let root = std::env::temp_dir().join(format!("gossip-source-hash-{}", std::process::id()));
        let write = |path: &str, text: &str| {
            fs::create_dir_all(root.join(path).parent().unwrap()).unwrap();
            fs::write(root.join(path), text).unwrap();
        };
        let build = || {
            write("page.html", &format!(r#"<meta name="source-hash" content="{}">"#, compute(&root).unwrap()));
            assert!(is_current(&root, "page.html"));
        };
        SOURCES.iter().chain(ENGINE_SOURCES).for_each(|source| write(&format!("{source}/file"), "a"));
        assert!(!is_current(&root, "page.html"));

        build();
        let desktop_files = ["www/.DS_Store", "src/._lib.rs", "www/Thumbs.db", "src/Desktop.ini"];
        desktop_files.iter().chain(&["www/dist/gossip-workshop.html", "README.md"]).for_each(|path| write(path, "a"));
        assert!(is_current(&root, "page.html"));

        let changes: [(&str, &dyn Fn()); 5] = [
            ("an edit", &|| write("src/file", "b")),
            ("a new file", &|| write("www/new/empty.js", "")),
            ("a rename", &|| fs::rename(root.join("src/file"), root.join("src/other")).unwrap()),
            ("a deleted file", &|| fs::remove_file(root.join("www/file")).unwrap()),
            ("a deleted source", &|| fs::remove_dir_all(root.join("src")).unwrap()),
        ];
        for (name, change) in changes {
            build();
            change();
            assert!(!is_current(&root, "page.html"), "{name}");
        }
        fs::remove_dir_all(&root).unwrap();
    }

    #[test]
    fn the_engine_includes_no_file_from_outside_its_sources() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").canonicalize().unwrap();
        let sources = Vec::from_iter(ENGINE_SOURCES.iter().map(|source| root.join(source)));
        let mut pending = sources.clone();
        while let Some(path) = pending.pop() {
            pending.extend(path.read_dir().into_iter().flatten().flatten().map(|entry| entry.path()));
            let text = fs::read_to_string(&path).unwrap_or_default();
            let shipped = text.split("#[cfg(test)]\nmod tests").next().unwrap();
            let starts = ["include_str!(\"", "include_bytes!(\"", "include!(\"", "#[path = \""];
            for rest in starts.iter().flat_map(|start| shipped.split(start).skip(1)) {
                let file = path.with_file_name(rest.split('"').next().unwrap()).canonicalize().unwrap();
                assert!(sources.iter().any(|source| file.starts_with(source)), "add {file:?} to ENGINE_SOURCES");
            }
        }
    }

    #[test]
    fn the_sources_exist_and_include_what_the_bundler_imports() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        compute(&root).unwrap();
        for script in SOURCES.iter().filter(|source| source.ends_with(".mjs")) {
            for import in fs::read_to_string(root.join(script)).unwrap().split(" from './").skip(1) {
                let path = format!("scripts/{}", import.split('\'').next().unwrap());
                assert!(SOURCES.iter().any(|source| Path::new(&path).starts_with(source)), "add {path} to SOURCES");
            }
        }
    }
}
