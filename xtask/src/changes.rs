//! Classifies a contributor's changes, so that `test quick` runs only the affected checks.

use crate::shell::{Shell, ask};
use std::collections::BTreeSet;

const PAGE_FOLDERS: [&str; 5] = ["www/", "scripts/", "npm/", "tests/page/", "tests/fixtures/lessons/"];
const PAGE_FILES: [&str; 4] = ["index.html", "package", "biome", "tsconfig"];
/// Each module of `src/protocols/` that other protocols import, with those protocols. `tests/project/tidy.rs` forbids
/// any other such import.
const DEPENDENTS: [(&str, &[&str]); 3] =
    [("swim", &["serf", "consul"]), ("serf", &["consul"]), ("replica", &["anti-entropy", "mail"])];

#[derive(Default)]
pub struct Changes {
    pub engine: bool,
    pub page: bool,
    pub manual: bool,
    /// The protocols that changed. Empty if the change may affect any of them.
    pub protocols: BTreeSet<String>,
    /// Filters for the engine's tests that changed, or that check a changed page of the manual.
    pub tests: BTreeSet<String>,
}

impl Changes {
    /// Returns the uncommitted changes or, if there are none, those of the last commit. Without git, assumes that both
    /// the engine and the page have changed.
    pub fn find(shell: &Shell) -> Self {
        let git = |arguments: &[&str]| ask(shell.command("git").args(["-c", "core.quotePath=false"]).args(arguments));
        let since = |commit| git(&["diff", "--name-only", "--no-renames", commit]);
        let uncommitted = since("HEAD").zip(git(&["ls-files", "--others", "--exclude-standard", "*/*"]));
        let paths = match uncommitted.map(|(edited, added)| format!("{edited}\n{added}")) {
            Some(paths) if paths.trim().is_empty() => since("HEAD~"),
            paths => paths,
        };
        paths.map_or(Self { engine: true, page: true, ..Self::default() }, |paths| Self::of(&paths))
    }

    /// Classifies paths, one per line.
    fn of(paths: &str) -> Self {
        let paths = paths.lines().filter(|path| !path.is_empty());
        let (page, engine): (Vec<_>, Vec<_>) = paths.partition(|path| is_page(path));
        let manual = engine.iter().any(|path| is_manual(path));
        // The engine's tests run the manual's examples. If the page has changed too, skip them to avoid compiling them.
        let tests = engine.iter().filter_map(|path| test_filter(path)).collect();
        let engine: Vec<_> = engine.into_iter().filter(|path| page.is_empty() || !is_manual(path)).collect();
        let sources = engine.iter().filter(|path| !path.starts_with("tests/") && !is_manual(path));
        let modules: Option<Vec<_>> = sources.map(|path| protocol_module(path)).collect();
        let protocols = modules.into_iter().flatten().flat_map(|module| {
            let dependents = DEPENDENTS.iter().filter(move |(base, _)| *base == module).flat_map(|(_, all)| *all);
            dependents.copied().chain([module]).map(|name| name.replace('_', "-"))
        });
        Self { engine: !engine.is_empty(), page: !page.is_empty(), manual, protocols: protocols.collect(), tests }
    }
}

fn is_manual(path: &str) -> bool {
    path.starts_with("docs/") || path.ends_with(".md") && !path.contains('/')
}

fn is_page(path: &str) -> bool {
    PAGE_FOLDERS.iter().chain(&PAGE_FILES).any(|start| path.starts_with(start))
        || [".js", ".mjs", ".html"].iter().any(|extension| path.ends_with(extension))
}

fn test_filter(path: &str) -> Option<String> {
    if is_manual(path) {
        return Some("cli::docs::".into());
    }
    let module = path.strip_prefix("tests/engine/")?.strip_suffix(".rs")?.trim_end_matches("/mod");
    // Some files in `systems/` are submodules of a sibling through `#[path]`, so match only the file's name.
    let module = module.strip_prefix("systems").filter(|file| file.starts_with('/')).unwrap_or(module);
    Some(format!("{}::", module.replace('/', "::")))
}

fn protocol_module(path: &str) -> Option<&str> {
    path.strip_prefix("src/protocols/")?.split(['/', '.']).next().filter(|module| *module != "mod")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_selects_what_it_can_affect() {
        let cases: [(&str, bool, bool, &[&str]); 6] = [
            ("src/protocols/push_sum.rs\ntests/snapshots/golden.txt\nCHANGELOG.md", true, false, &["push-sum"]),
            ("src/protocols/swim/probe.rs", true, false, &["consul", "serf", "swim"]),
            ("src/protocols/redis/cron.rs\nsrc/kit/phi.rs", true, false, &[]),
            ("src/protocols/mod.rs\nwww/app.js", true, true, &[]),
            ("tests/fixtures/lessons/cases/table.md", false, true, &[]),
            ("docs/page.md\nwww/app.js", false, true, &[]),
        ];
        for (paths, engine, page, protocols) in cases {
            let protocols = protocols.iter().map(ToString::to_string).collect();
            let changes = Changes::of(paths);
            assert_eq!((changes.engine, changes.page, changes.protocols), (engine, page, protocols), "{paths}");
        }
        let tests =
            Changes::of("tests/engine/systems/lifeguard.rs\ntests/engine/tcp/mod.rs\ndocs/lab.md\nwww/app.js").tests;
        assert_eq!(Vec::from_iter(tests), ["::lifeguard::", "cli::docs::", "tcp::"]);
        assert!(Changes::of("README.md").manual && !Changes::of("tests/snapshots/stories.md").manual);
    }
}
