//! Standard output and standard error. Control characters are escaped here, so that input cannot control the terminal.

use super::{Failure, progress};
use crate::text::escape_controls;
use serde::Serialize;
use std::fmt::Display;
use std::io::{self, Write};

/// Unbuffered standard output that hides the progress line while writing.
pub struct Stdout {
    pub ignores_closed_pipe: bool,
}

impl Write for Stdout {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match progress::hidden(|| io::stdout().write_all(bytes).and_then(|()| io::stdout().flush())) {
            Err(error) if !(self.ignores_closed_pipe && error.kind() == io::ErrorKind::BrokenPipe) => Err(error),
            _ => Ok(bytes.len()),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A line-buffered writer that escapes control characters.
pub struct Escaped<W> {
    inner: W,
    /// The last line so far, which may end in the middle of a character.
    pending: Vec<u8>,
}

impl<W: Write> Escaped<W> {
    pub fn new(inner: W) -> Self {
        Self { inner, pending: Vec::new() }
    }
}

impl<W: Write> Write for Escaped<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let (lines, rest) = bytes.split_at(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1));
        if !lines.is_empty() {
            self.pending.extend(lines);
            self.flush()?;
        }
        self.pending.extend(rest);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        let text = escape_controls(&String::from_utf8_lossy(&self.pending));
        self.pending.clear();
        self.inner.write_all(text.as_bytes())?;
        self.inner.flush()
    }
}

/// Prints a line to standard error, ignoring write errors.
pub fn diagnostic(line: impl Display) {
    let _ = progress::hidden(|| io::stderr().write_all(escape_controls(&format!("{line}\n")).as_bytes()));
}

pub fn note(message: impl Display) {
    diagnostic(format_args!("note: {message}"));
}

/// Writes JSON and ends the line. The control characters that JSON allows get JSON's own escapes.
pub fn write_json(value: &impl Serialize, out: &mut impl Write) -> Result<(), Failure> {
    let mut json = String::new();
    for character in serde_json::to_string_pretty(value).map_err(io::Error::from)?.chars() {
        if character > '~' && !escape_controls(&character.to_string()).starts_with(character) {
            json += &format!("\\u{:04x}", u32::from(character));
        } else {
            json.push(character);
        }
    }
    Ok(writeln!(out, "{json}")?)
}

/// Unwraps an I/O error. The `csv` crate's own conversion would hide a broken pipe.
pub fn csv_error(error: csv::Error) -> io::Error {
    match error.kind() {
        csv::ErrorKind::Io(cause) => io::Error::new(cause.kind(), error),
        _ => error.into(),
    }
}
