//! Runs child processes. Each command is echoed before it runs, and an error names the command that failed.

use std::ffi::{OsStr, OsString};
use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::channel;
use std::time::Duration;

/// How long to wait for the rest of a command's output after it has exited.
const OUTPUT_TIMEOUT: Duration = Duration::from_secs(5);

/// Cargo settings that make a one-off build of the tests fastest. A plain `cargo test` keeps Cargo's defaults.
const BUILD_SETTINGS: [(&str, &str); 2] = [
    ("CARGO_INCREMENTAL", "0"),
    // A panic names its file and line without debug info.
    ("CARGO_PROFILE_DEV_DEBUG", "0"),
];

/// macOS 27 can refuse to load a stripped procedural macro. `Cargo.toml` prevents that in our workspace, and these
/// settings do in the tools and packages that we install.
const UNSTRIPPED_MACROS: [(&str, &str); 2] =
    [("CARGO_PROFILE_DEV_BUILD_OVERRIDE_STRIP", "none"), ("CARGO_PROFILE_RELEASE_BUILD_OVERRIDE_STRIP", "none")];

const CODEGEN_UNITS: &str = "CARGO_PROFILE_DEV_CODEGEN_UNITS";

/// Overrides [`BUILD_SETTINGS`] for repeated small edits, while still sharing the compiled dependencies. It allows more
/// codegen units than there are modules, because rustc otherwise merges modules, and an edit recompiles nearly all.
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

/// The result of a task. The error is a message for the user.
pub type Result<T = ()> = std::result::Result<T, String>;

/// The working directory, `PATH` and output destination for commands.
pub struct Shell {
    /// The repository's root, the working directory of every command.
    pub root: PathBuf,
    /// `PATH` with the private tools first.
    path: OsString,
    /// The file to which commands write, or `None` for the terminal.
    log: Option<File>,
    is_incremental: bool,
}

impl Shell {
    /// Creates a shell at the repository's root. `private_folders` maps that root to the folders to put first on
    /// `PATH`.
    pub fn new(private_folders: fn(&Path) -> Result<Vec<PathBuf>>) -> Result<Self> {
        let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
        let root = manifest.parent().ok_or("xtask/ has no parent")?.to_owned();
        let inherited = std::env::var_os("PATH").unwrap_or_default();
        let folders = private_folders(&root)?.into_iter();
        let path = std::env::join_paths(folders.chain(std::env::split_paths(&inherited)))
            .map_err(|problem| format!("could not extend PATH: {problem}"))?;
        Ok(Self { root, path, log: None, is_incremental: false })
    }

    /// Returns a shell for background work, whose commands write to `log`.
    pub fn aside(&self, log: File) -> Self {
        Self { root: self.root.clone(), path: self.path.clone(), log: Some(log), ..*self }
    }

    /// Returns a shell whose builds recompile only what an edit affects.
    pub fn incremental(&self) -> Self {
        let log = self.log.as_ref().and_then(|log| log.try_clone().ok());
        Self { root: self.root.clone(), path: self.path.clone(), log, is_incremental: true }
    }

    /// Returns a command that runs `program` from `PATH` at the repository's root, without standard input.
    pub fn command(&self, program: &str) -> Command {
        let found = self.find(program).unwrap_or_else(|| program.into());
        let mut command = Command::new(found);
        if let Some(log) = &self.log {
            let end = || log.try_clone().map_or_else(|_| Stdio::null(), Stdio::from);
            command.stdout(end()).stderr(end());
        }
        command.current_dir(&self.root).env("PATH", &self.path);
        command.stdin(Stdio::null()).envs(BUILD_SETTINGS).envs(UNSTRIPPED_MACROS);
        command.env(CODEGEN_UNITS, codegen_units(cores()));
        // An inherited value would replace the engine that was checked against the sources.
        command.env_remove("DEV_ENGINE").env_remove("ENGINE_DIR");
        if self.is_incremental {
            command.envs(INCREMENTAL_SETTINGS);
        }
        command
    }

    /// Like [`command`](Self::command), but runs under `nice`, so as not to slow the compiler that other steps wait
    /// for.
    pub fn low_priority(&self, program: &str) -> Command {
        if cfg!(windows) || self.find("nice").is_none() {
            return self.command(program);
        }
        let mut command = self.command("nice");
        command.arg(program);
        command
    }

    /// Returns a command that runs `script` with Node.
    pub fn node(&self, script: &str) -> Command {
        let mut command = self.command("node");
        command.arg(script);
        command
    }

    /// Returns the first file named `program` on `PATH`. On Windows, it tries `.exe` and `.cmd`, the extension of npm.
    pub fn find(&self, program: &str) -> Option<PathBuf> {
        let endings: &[&str] = if cfg!(windows) { &[".exe", ".cmd"] } else { &[""] };
        std::env::split_paths(&self.path)
            .flat_map(|folder| endings.iter().map(move |ending| folder.join(format!("{program}{ending}"))))
            .find(|file| file.is_file())
    }
}

/// Echoes `command` and runs it to completion. Returns an error if it cannot start or fails.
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

/// Runs a query such as `--version` silently. Returns its trimmed output, or `None` if it cannot start or fails.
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

/// Formats a command for display, without the program's directory.
fn show(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or_default();
    let words: Vec<_> = std::iter::once(program).chain(command.get_args()).map(OsStr::to_string_lossy).collect();
    words.join(" ")
}
