//! How `gossip-lab` reads, writes and prints. `tests/engine/lab.rs` checks what it measures.

mod answers;
mod comparison;
mod docs;
mod each;
mod edge_lists;
mod find_failure;
mod guesses;
mod ignored_settings;
mod limits;
mod migration;
mod node_names;
mod output;
mod preset;
mod programs;
mod recent_releases;
mod released;
mod replies;
mod requests;
mod resaved;
mod scenario_files;
mod slowest_runs;
mod sweep_answers;
mod sweep_measures;
mod topologies;
mod unfinished;
mod verdicts;
mod what_if;
mod zeros;

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A working directory with a copy of the files in `tests/fixtures/released/b83e716/`.
struct Lab(PathBuf);

impl Lab {
    fn new(name: &str) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("cli").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).unwrap();
        for file in
            fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/released/b83e716")).unwrap().flatten()
        {
            if file.path().is_file() {
                fs::copy(file.path(), folder.join(file.file_name())).unwrap();
            }
        }
        Self(folder)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap()
    }

    fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        fs::write(self.0.join(name), contents).unwrap();
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-lab"));
        command.args(shlex::split(line).unwrap()).current_dir(&self.0);
        command
    }

    /// Checks the exit status, and returns standard output and standard error.
    #[track_caller]
    fn exits(&self, status: i32, line: &str) -> (String, String) {
        let output = self.command(line).output().unwrap();
        let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        assert_eq!(output.status.code(), Some(status), "{line}\n{err}");
        (out, err)
    }

    #[track_caller]
    fn text(&self, line: &str) -> String {
        self.exits(0, line).0
    }

    #[track_caller]
    fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.text(&format!("{line} --json"))).unwrap()
    }

    #[track_caller]
    fn refuses(&self, line: &str, cause: &str) {
        let (out, err) = self.exits(2, line);
        assert!(out.is_empty() && err.contains(cause), "{line} should say “{cause}”:\n{err}");
    }
}
