//! Text from outside: decoding input files, and making user text safe to print.

use std::fmt;

/// Input that is neither UTF-8 nor UTF-16.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecodeError {
    line: usize,
}

impl DecodeError {
    /// The error for invalid data that follows the text `valid`.
    fn after(valid: &str) -> Self {
        Self { line: normalize(valid).matches('\n').count() + 1 }
    }
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Line {} is not valid UTF-8 or UTF-16 text. Save the file as UTF-8.", self.line)
    }
}

impl std::error::Error for DecodeError {}

/// Decodes UTF-8 or UTF-16 and [normalizes](normalize) the result.
///
/// UTF-16 without a byte order mark is recognized if its first character is ASCII.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    match bytes {
        [0xFF, 0xFE, ..] | [1..=0x7F, 0, ..] => decode_utf16(bytes, u16::from_le_bytes),
        [0xFE, 0xFF, ..] | [0, 1..=0x7F, ..] => decode_utf16(bytes, u16::from_be_bytes),
        _ => str::from_utf8(bytes)
            .map(normalize)
            .map_err(|error| DecodeError::after(&String::from_utf8_lossy(&bytes[..error.valid_up_to()]))),
    }
}

fn decode_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, DecodeError> {
    let (pairs, rest) = bytes.as_chunks();
    let mut text = String::new();
    for character in char::decode_utf16(pairs.iter().copied().map(unit)) {
        text.push(character.map_err(|_| DecodeError::after(&text))?);
    }
    if rest.is_empty() { Ok(normalize(&text)) } else { Err(DecodeError::after(&text)) }
}

/// Removes a byte order mark and converts CRLF and CR line endings to LF.
pub fn normalize(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n") } else { text.into() }
}

/// Escapes the characters that could move a terminal's cursor or reorder its text. Keeps tabs and line feeds.
pub fn escape_controls(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        let reorders = matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if reorders || (character.is_control() && !matches!(character, '\n' | '\t')) {
            escaped.extend(character.escape_default());
        } else {
            escaped.push(character);
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_encoding_reads_like_the_clean_file() {
        for text in ["a φ\r\nb 🍕\r\n", "\u{feff}a φ\rb 🍕\n"] {
            let little = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            let big = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
            for bytes in [text.as_bytes().to_vec(), little, big] {
                assert_eq!(decode(&bytes).unwrap(), "a φ\nb 🍕\n");
            }
        }
    }

    #[test]
    fn invalid_text_is_reported_with_its_line() {
        assert_eq!(decode(b"a\r\ncaf\xe9\n"), Err(DecodeError { line: 2 }));
        assert_eq!(decode(b"\xff\xfea\0\n\0b"), Err(DecodeError { line: 2 }));
    }

    #[test]
    fn terminal_escapes_become_visible() {
        assert_eq!(escape_controls("\x1b[2K\rφ\u{202e}\n"), "\\u{1b}[2K\\rφ\\u{202e}\n");
    }
}
