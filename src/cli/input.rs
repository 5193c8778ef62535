//! Reads every input file, in any encoding that [`text::decode`] knows.

use super::{progress, wildcards};
use crate::knob::Problem;
use crate::text;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The size limit for a program or a challenge file. The engine's own limits are far lower.
pub const MAX_SOURCE_BYTES: u64 = 1 << 20;

/// Formats an untrusted path as one line without control characters.
pub fn printable(path: &Path) -> String {
    text::escape_controls(&path.to_string_lossy()).replace('\n', "\\n")
}

/// Reads a file, or standard input if the path is `-`. The error is a sentence that names the file.
pub fn read(path: &Path, max_bytes: u64) -> Result<String, String> {
    let too_large = || format!("{} is too large: it has more than {max_bytes} bytes.", printable(path));
    read_within(path, max_bytes)?.ok_or_else(too_large)
}

/// Like [`read`], but returns `None` if the file is too large.
pub fn read_within(path: &Path, max_bytes: u64) -> Result<Option<String>, String> {
    if wildcards::is_pattern(path) {
        return match &wildcards::find(path)[..] {
            [] => Err(format!("No file matches {}.", printable(path))),
            [only] => read_within(only, max_bytes),
            all => Err(format!("{} matches {} files, but only one can be read.", printable(path), all.len())),
        };
    }
    let mut bytes = Vec::new();
    let length = if path.as_os_str() == "-" {
        progress::hidden(|| io::stdin().take(max_bytes + 1).read_to_end(&mut bytes))
    } else if path.metadata().is_ok_and(|metadata| metadata.len() > max_bytes) {
        return Ok(None);
    } else {
        File::open(path).and_then(|file| file.take(max_bytes + 1).read_to_end(&mut bytes))
    };
    let name = printable(path);
    if length.map_err(|error| format!("{name} cannot be read: {error}."))? as u64 > max_bytes {
        return Ok(None);
    }
    text::decode(&bytes).map(Some).map_err(|advice| format!("{name} cannot be read. {advice}"))
}

/// Reads a program to run. An empty one is rejected, because the engine would run the starter program in its place.
pub fn read_program(path: &Path) -> Result<String, Problem> {
    let program = read(path, MAX_SOURCE_BYTES).map_err(|message| Problem::new("program", message))?;
    if program.trim().is_empty() {
        return Err(Problem::new("program", format!("{} is empty.", printable(path))));
    }
    Ok(program)
}
