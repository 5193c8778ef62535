//! Finds the submissions in the files and folders that `grade` is given, including those that lack a program.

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
    FolderWithoutProgram,
    /// A file such as `node.py.txt`, which Notepad makes of `node.py`.
    Misnamed,
}

impl Found {
    /// Returns the program's text, or a sentence that says why there is none.
    pub fn read(&self) -> Result<String, String> {
        match self.kind {
            Kind::Program => read(&self.path, MAX_SOURCE_BYTES),
            Kind::FolderWithoutProgram => Err(no_program(&self.path)),
            Kind::Misnamed => Err(format!("{} is not a .py file.", printable(&self.path))),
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
        if name == "-" || !fs::metadata(path).map_err(unreadable)?.is_dir() {
            all.push(Found { path: path.clone(), kind: Kind::Program });
            continue;
        }
        // Several folders, as from `class/*`, may each be one student's.
        let found = search(path, paths.len() == 1).map_err(unreadable)?;
        if found.is_empty() {
            all.push(Found { path: path.clone(), kind: Kind::FolderWithoutProgram });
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

fn no_program(folder: &Path) -> String {
    format!("{} contains no .py file.", printable(folder))
}

/// Returns the submissions below a folder, or nothing if it holds no program. Skips hidden entries and symbolic links.
///
/// What lacks a program is a submission only in a class's folder. In a student's folder, it is notes or data.
fn search(folder: &Path, is_only_argument: bool) -> io::Result<Vec<Found>> {
    let (mut found, mut lacking) = (Vec::new(), Vec::new());
    let (mut own_programs, mut folders_with_programs) = (0, 0);
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (path, kind) = (entry.path(), entry.file_type()?);
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || GENERATED_FOLDERS.contains(&name.as_str()) {
            continue;
        }
        let name = name.to_ascii_lowercase();
        if kind.is_symlink() {
            note(format!("skipped the symbolic link {}", printable(&path)));
        } else if kind.is_dir() {
            let below = search(&path, false)?;
            if below.is_empty() {
                lacking.push(Found { path, kind: Kind::FolderWithoutProgram });
            } else {
                folders_with_programs += 1;
                found.extend(below);
            }
        } else if kind.is_file() && name.ends_with(".py") {
            own_programs += 1;
            found.push(Found { path, kind: Kind::Program });
        } else if kind.is_file() && name.ends_with(".py.txt") && !path.with_extension("").exists() {
            lacking.push(Found { path, kind: Kind::Misnamed });
        }
    }
    let is_class = folders_with_programs > 1 || (is_only_argument && (folders_with_programs > 0 || own_programs > 1));
    if is_class {
        found.extend(lacking);
    }
    found.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(found)
}
