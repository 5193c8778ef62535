//! Child processes: every command that is run is shown first, and a failure names the command that failed.

use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::channel;
use std::time::Duration;

/// How long to wait for the rest of a command's output after it has exited.
const OUTPUT_TIMEOUT: Duration = Duration::from_secs(5);

/// The cheapest way to compile tests once. A plain `cargo test` keeps the defaults, which suit repeated edits.
const BUILD_SETTINGS: [(&str, &str); 2] = [
    ("CARGO_INCREMENTAL", "0"),
    // A panic names its file and line without debug info.
    ("CARGO_PROFILE_DEV_DEBUG", "0"),
];

const CODEGEN_UNITS: &str = "CARGO_PROFILE_DEV_CODEGEN_UNITS";

/// Overrides [`BUILD_SETTINGS`] for repeated small edits. The dependencies' builds are shared with them. There are
/// more units than modules, because rustc otherwise merges them by size, and an edit then recompiles nearly all.
const INCREMENTAL_SETTINGS: [(&str, &str); 2] = [("CARGO_INCREMENTAL", "1"), (CODEGEN_UNITS, "8192")];

/// Returns the number of CPU cores that this process may use.
pub fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// Returns how many units to compile each test build in. A single unit takes about a quarter less CPU time, but uses
/// only one core. With fewer than four cores, the other steps keep the rest busy anyway.
fn codegen_units(cores: usize) -> &'static str {
    if cores >= 4 { "16" } else { "1" }
}

/// What a task gives back; the error is a sentence for the person at the keyboard.
pub type Result<T = ()> = std::result::Result<T, String>;

/// Where commands run, and where they find programs.
pub struct Shell {
    /// The repository's root, the working directory of every command.
    pub root: PathBuf,
    /// `PATH` with the private tools first.
    path: OsString,
    /// Where commands write instead of to the terminal.
    log: Option<File>,
    is_incremental: bool,
}

impl Shell {
    /// `private_folders`: where, given the root, programs are looked for first.
    pub fn new(private_folders: fn(&Path) -> Result<Vec<PathBuf>>) -> Result<Self> {
        let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
        let root = manifest.parent().ok_or("xtask/ has no parent")?.to_owned();
        let inherited = std::env::var_os("PATH").unwrap_or_default();
        let folders = private_folders(&root)?.into_iter();
        let path = std::env::join_paths(folders.chain(std::env::split_paths(&inherited)))
            .map_err(|problem| format!("could not extend PATH: {problem}"))?;
        Ok(Self { root, path, log: None, is_incremental: false })
    }

    /// The same for work that goes on beside what the terminal shows: its commands write to a file.
    pub fn aside(&self, log: File) -> Self {
        Self { root: self.root.clone(), path: self.path.clone(), log: Some(log), ..*self }
    }

    /// Returns a shell whose builds recompile only what an edit affects.
    pub fn incremental(&self) -> Self {
        let log = self.log.as_ref().and_then(|log| log.try_clone().ok());
        Self { root: self.root.clone(), path: self.path.clone(), log, is_incremental: true }
    }

    /// A program found on `PATH`, to be run at the root without a keyboard.
    pub fn command(&self, program: &str) -> Command {
        let found = self.find(program).unwrap_or_else(|| program.into());
        let mut command = Command::new(found);
        if let Some(log) = &self.log {
            let end = || log.try_clone().map_or_else(|_| Stdio::null(), Stdio::from);
            command.stdout(end()).stderr(end());
        }
        command.current_dir(&self.root).env("PATH", &self.path);
        command.stdin(Stdio::null()).envs(BUILD_SETTINGS);
        command.env(CODEGEN_UNITS, codegen_units(cores()));
        // An inherited value would replace the engine that was checked against the sources.
        command.env_remove("DEV_ENGINE").env_remove("ENGINE_DIR");
        if self.is_incremental {
            command.envs(INCREMENTAL_SETTINGS);
        }
        command
    }

    /// Like [`command`](Self::command), but it leaves the compiler, which everything else waits for, a whole core.
    pub fn low_priority(&self, program: &str) -> Command {
        if cfg!(windows) || self.find("nice").is_none() {
            return self.command(program);
        }
        let mut command = self.command("nice");
        command.arg(program);
        command
    }

    /// A Node program, given by the path of its script.
    pub fn node(&self, script: &str) -> Command {
        let mut command = self.command("node");
        command.arg(script);
        command
    }

    /// The first executable file of that name on `PATH`. npm is a script, which Windows finds only by its full name.
    pub fn find(&self, program: &str) -> Option<PathBuf> {
        let endings: &[&str] = if cfg!(windows) { &[".exe", ".cmd"] } else { &[""] };
        std::env::split_paths(&self.path)
            .flat_map(|folder| endings.iter().map(move |ending| folder.join(format!("{program}{ending}"))))
            .find(|file| file.is_file())
    }
}

/// Runs to the end, output to the terminal.
pub fn run(command: &mut Command) -> Result {
    announce(command);
    let status = command.status();
    judge(command, status)
}

/// Like [`run`], and also passes each line of standard output to `on_line`.
pub fn run_and_read(shell: &Shell, command: &mut Command, on_line: impl Fn(&str) + Send + 'static) -> Result {
    announce(command);
    let mut child = command.stdout(Stdio::piped()).spawn().map_err(|problem| cannot_start(command, problem))?;
    let output = BufReader::new(child.stdout.take().expect("standard output is piped"));
    let mut destination: Box<dyn Write + Send> = match shell.log.as_ref().map(File::try_clone) {
        Some(Ok(log)) => Box::new(log),
        _ => Box::new(std::io::stdout()),
    };
    let (done, finished) = channel();
    std::thread::spawn(move || {
        for line in output.split(b'\n').map_while(std::io::Result::ok) {
            let line = String::from_utf8_lossy(&line);
            let _ = writeln!(destination, "{line}");
            on_line(&line);
        }
        let _ = done.send(());
    });
    let status = child.wait();
    // A process that a failed test left running would keep the pipe open forever.
    let _ = finished.recv_timeout(OUTPUT_TIMEOUT);
    judge(command, status)
}

/// What a command prints, or nothing when it can't be run or fails. Silent: for questions like `--version`.
pub fn ask(command: &mut Command) -> Option<String> {
    let output = command.stdout(Stdio::piped()).stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    output.status.success().then_some(text)
}

fn announce(command: &Command) {
    println!("$ {}", show(command));
}

fn judge(command: &Command, status: std::io::Result<ExitStatus>) -> Result {
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{}` failed ({status})", show(command))),
        Err(problem) => Err(cannot_start(command, problem)),
    }
}

fn cannot_start(command: &Command, problem: std::io::Error) -> String {
    format!("could not start `{}`: {problem}", show(command))
}

/// The command as one would type it.
fn show(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or_default();
    let words: Vec<_> = std::iter::once(program).chain(command.get_args()).map(OsStr::to_string_lossy).collect();
    words.join(" ")
}
