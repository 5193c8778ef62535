//! Finds the submissions in the files and folders that `grade` is given, including those that lack a program.
//!
//! Every `.py` file gets a row. A named folder whose only program lies directly in it is one student's. In any other,
//! each entry is a student's, and gets a row even without a program. What lies deeper could be a student in a section
//! or a student's notes, so it gets a note on standard error instead.

use crate::cli::input::{MAX_SOURCE_BYTES, printable, read};
use crate::cli::output::note;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// Folders that Python and the archiver of macOS create.
const GENERATED_FOLDERS: [&str; 2] = ["__pycache__", "__MACOSX"];

/// A submission, which gets one row of the results.
pub struct Found {
    pub path: PathBuf,
    kind: Kind,
}

#[derive(PartialEq)]
enum Kind {
    Program,
    /// A folder without a `.py` file, or a file of another type.
    NoProgram,
}

impl Found {
    fn file(path: PathBuf) -> Self {
        let is_program = path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("py"));
        Self { path, kind: if is_program { Kind::Program } else { Kind::NoProgram } }
    }

    /// Returns the program's text, or a sentence that says why there is none.
    pub fn read(&self) -> Result<String, String> {
        match self.kind {
            Kind::Program => read(&self.path, MAX_SOURCE_BYTES),
            Kind::NoProgram => Err(no_program(&self.path)),
        }
    }

    fn is_program(&self) -> bool {
        self.kind == Kind::Program
    }
}

/// Returns the submissions in the order of `paths`, and sorted within a folder. With `is_gradescope`, all paths belong
/// to one submission.
pub fn submissions(paths: &[PathBuf], is_gradescope: bool) -> Result<Vec<Found>, String> {
    let mut all = Vec::new();
    for path in paths {
        let name = printable(path);
        if path.extension().is_some_and(|extension| extension == "csv" || extension == "json") {
            return Err(format!(
                "{name} is not a program. To save the results there, end the command with “> {name}”."
            ));
        }
        let unreadable = |error: io::Error| format!("{name} cannot be read: {error}.");
        if path.is_file() && name != "-" && paths.len() > 1 {
            all.push(Found::file(path.clone()));
            continue;
        }
        // A file that is named alone is a program, whatever its extension. So are standard input and pipes.
        if name == "-" || !fs::metadata(path).map_err(unreadable)?.is_dir() {
            all.push(Found { path: path.clone(), kind: Kind::Program });
            continue;
        }
        let mut found = search(path).map_err(unreadable)?;
        let programs: Vec<_> = found.iter().filter(|found| found.is_program()).collect();
        if matches!(programs[..], [only] if only.path.parent() == Some(path)) {
            if found.len() > 1 {
                note(format!("{name} has one program, so it is one submission. For a row per entry, name {name}/*."));
            }
            found = only_programs(found);
        }
        if found.is_empty() {
            all.push(Found { path: path.clone(), kind: Kind::NoProgram });
        }
        all.extend(found);
    }
    if (paths.len() == 1 || is_gradescope) && !all.iter().any(Found::is_program) {
        return Err(no_program(&paths[0]));
    }
    if is_gradescope {
        all.retain(Found::is_program);
        if all.len() > 1 {
            return Err(format!(
                "A Gradescope submission must have exactly one .py file, but there are {}.",
                all.len()
            ));
        }
    }
    Ok(all)
}

fn no_program(path: &Path) -> String {
    let reason = if path.is_dir() { "contains no .py file" } else { "is not a .py file" };
    format!("{} {reason}.", printable(path))
}

/// Returns the programs among `found`, and lists the rest on standard error.
fn only_programs(found: Vec<Found>) -> Vec<Found> {
    let (programs, others): (Vec<_>, Vec<_>) = found.into_iter().partition(Found::is_program);
    for other in others {
        note(format!("skipped: {}", no_program(&other.path)));
    }
    programs
}

/// Returns the programs below a folder, and its own entries that hold none. Skips hidden entries and symbolic links.
fn search(folder: &Path) -> io::Result<Vec<Found>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (path, kind) = (entry.path(), entry.file_type()?);
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || GENERATED_FOLDERS.contains(&name.as_str()) {
            continue;
        }
        if kind.is_symlink() {
            note(format!("skipped the symbolic link {}", printable(&path)));
        } else if kind.is_file() {
            found.push(Found::file(path));
        } else if kind.is_dir() {
            let inside = search(&path)?;
            if inside.iter().any(Found::is_program) {
                found.extend(only_programs(inside));
            } else {
                found.push(Found { path, kind: Kind::NoProgram });
            }
        }
    }
    found.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(found)
}
