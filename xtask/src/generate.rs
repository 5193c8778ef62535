//! `cargo xtask generate`: rewrites every committed file that is derived from the sources.

use crate::shell::{Result, Shell, run};
use crate::{browsers, native, page, tools};

/// The Rust modules whose tests rewrite a file if `REWRITE` is set.
const SNAPSHOT_MODULES: &[&str] = &["grade::cli", "listings::snapshots", "stories", "story::snapshots", "typescript"];
/// The Node tests that rewrite a file if `REWRITE` is set.
const SNAPSHOT_SCRIPTS: &[&str] = &["tests/page/unit/ids.test.js", "tests/page/unit/stage-snapshots.test.js"];

/// Regenerates the derived files, except the golden digests, which need a stated reason, and the large files of
/// `renew`.
pub fn generate(shell: &Shell) -> Result {
    tools::page_packages(shell)?;
    run(&mut shell.node("scripts/vendor.mjs"))?;
    native::rewrite_snapshots(shell, SNAPSHOT_MODULES)?;
    // The remaining steps need the built engine and page.
    page::build(shell)?;
    run(shell.node("--test").args(SNAPSHOT_SCRIPTS).env("REWRITE", "1"))?;
    run(&mut shell.node("scripts/docs.mjs"))?;
    let chromium = browsers::chromium(shell)?;
    run(shell.node("scripts/screenshots.mjs").arg("--missing").envs(chromium.iter().map(|path| ("CHROMIUM", path))))?;
    println!("\nThe generated files are current. Review them with `git diff`.");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    /// Returns the paths, from `root`, of the files at or below `path` that read `REWRITE`.
    fn rewriters(root: &Path, path: &str) -> Vec<String> {
        if let Ok(entries) = root.join(path).read_dir() {
            let names = entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
            return names.flat_map(|name| rewriters(root, &format!("{path}/{name}"))).collect();
        }
        let text = std::fs::read_to_string(root.join(path)).unwrap_or_default();
        let rewrites = text.contains("(\"REWRITE\")") || text.contains("env.REWRITE");
        rewrites.then(|| path.to_owned()).into_iter().collect()
    }

    #[test]
    fn every_test_that_rewrites_a_file_is_run() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let mut found: Vec<_> = ["src", "tests"].iter().flat_map(|folder| rewriters(&root, folder)).collect();
        for path in &mut found {
            if let Some((_, module)) = path.strip_suffix(".rs").and_then(|path| path.split_once('/')) {
                // `lib.rs` declares the test of the bindings' types at the crate's root.
                let module = module.trim_start_matches("bindings/");
                *path = module.trim_start_matches("engine/").trim_end_matches("/mod").replace('/', "::");
            }
        }
        found.sort();
        let mut listed = [SNAPSHOT_MODULES, SNAPSHOT_SCRIPTS].concat();
        listed.sort();
        assert_eq!(found, listed, "update the lists in xtask/src/generate.rs");
    }
}
