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
    read_lines(path, max_bytes, u64::MAX)
}

/// Like [`read`], but stops with an error as soon as a line has more than `max_line_bytes`.
pub fn read_lines(path: &Path, max_bytes: u64, max_line_bytes: u64) -> Result<String, String> {
    let too_large = || format!("{} is too large: it has more than {max_bytes} bytes.", printable(path));
    read_limited(path, max_bytes, max_line_bytes)?.ok_or_else(too_large)
}

/// Like [`read`], but returns `None` if the file is too large.
pub fn read_within(path: &Path, max_bytes: u64) -> Result<Option<String>, String> {
    read_limited(path, max_bytes, u64::MAX)
}

fn read_limited(path: &Path, max_bytes: u64, max_line_bytes: u64) -> Result<Option<String>, String> {
    if wildcards::is_pattern(path) {
        return match &wildcards::find(path)[..] {
            [] => Err(format!("No file matches {}.", printable(path))),
            [only] => read_limited(only, max_bytes, max_line_bytes),
            all => Err(format!("{} matches {} files, but only one can be read.", printable(path), all.len())),
        };
    }
    let mut bytes = Vec::new();
    let mut read_all = |source: &mut dyn Read| {
        ShortLines { source, max_bytes: max_line_bytes, length: 0 }.take(max_bytes + 1).read_to_end(&mut bytes)
    };
    let length = if path.as_os_str() == "-" {
        progress::hidden(|| read_all(&mut io::stdin()))
    } else if path.metadata().is_ok_and(|metadata| metadata.len() > max_bytes) {
        return Ok(None);
    } else {
        File::open(path).and_then(|mut file| read_all(&mut file))
    };
    let name = printable(path);
    if length.map_err(|error| format!("{name} cannot be read: {error}."))? as u64 > max_bytes {
        return Ok(None);
    }
    text::decode(&bytes).map(Some).map_err(|advice| format!("{name} cannot be read. {advice}"))
}

/// A reader that fails on a line of more than `max_bytes`.
struct ShortLines<'a> {
    source: &'a mut dyn Read,
    max_bytes: u64,
    /// The length of the current line so far.
    length: u64,
}

impl Read for ShortLines<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.source.read(buffer)?;
        for byte in &buffer[..count] {
            self.length = if matches!(byte, b'\n' | b'\r') { 0 } else { self.length + 1 };
            if self.length > self.max_bytes {
                return Err(io::Error::other(format!("a line has more than {} bytes", self.max_bytes)));
            }
        }
        Ok(count)
    }
}

/// Reads a program to run. An empty one is rejected, because the engine would run the starter program in its place.
pub fn read_program(path: &Path) -> Result<String, Problem> {
    let program = read(path, MAX_SOURCE_BYTES).map_err(|message| Problem::new("program", message))?;
    if program.trim().is_empty() {
        return Err(Problem::new("program", format!("{} is empty.", printable(path))));
    }
    Ok(program)
}
