//! Text from and for users: decoding input files, suggesting a name for a typo, plurals, and safe printing.

/// Decodes UTF-8, or UTF-16 with a byte order mark, and [normalizes](normalize) the result.
///
/// # Errors
///
/// Returns advice for the user if the bytes are invalid, or if the text has NULs, as UTF-16 without a mark does.
#[cfg(not(target_arch = "wasm32"))]
pub fn decode(bytes: &[u8]) -> Result<String, &'static str> {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    if has_errors || text.contains('\0') {
        return Err("It is not UTF-8 text. Save the file as plain text in UTF-8.");
    }
    Ok(normalize(&text))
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

/// Keeps a spreadsheet from evaluating text as a formula, even if it splits cells at semicolons or tabs.
pub fn text_cell(text: &str) -> String {
    let is_formula = |part: &str| part.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']);
    text.split_inclusive([';', '\t']).flat_map(|part| [if is_formula(part) { "'" } else { "" }, part]).collect()
}

/// Returns the name closest to `given` by edit distance, if it is close enough for a "did you mean" hint.
pub fn nearest<'a>(given: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let scored = names.into_iter().map(|name| (strsim::levenshtein(given, name), name));
    scored.min().filter(|(distance, name)| *distance <= 1 + name.len() / 2).map(|(_, name)| name)
}

/// Formats a count with its noun in the singular or plural, such as "1 run" or "2 runs".
pub(crate) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_name_is_suggested() {
        assert_eq!(nearest("fanot", ["fanout", "feedback"]), Some("fanout"));
        assert_eq!(nearest("zzzzzzzz", ["fanout", "k"]), None);
    }

    #[test]
    fn every_encoding_reads_like_the_clean_file() {
        assert_eq!(decode("a φ\r\nb 🍕\r\n".as_bytes()).unwrap(), "a φ\nb 🍕\n");
        for text in ["\u{feff}a φ\r\nb 🍕\r\n", "\u{feff}a φ\rb 🍕\n"] {
            let little = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            let big = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
            for bytes in [text.as_bytes().to_vec(), little, big] {
                assert_eq!(decode(&bytes).unwrap(), "a φ\nb 🍕\n");
            }
        }
    }

    #[test]
    fn latin_1_and_truncated_or_unmarked_utf16_are_refused() {
        for bytes in [&b"a\r\ncaf\xe9\n"[..], b"\xff\xfea\0\n\0b", b"a\0b\0", b"\0a\0b"] {
            assert!(decode(bytes).unwrap_err().contains("Save the file as plain text in UTF-8"), "{bytes:?}");
        }
    }

    #[test]
    fn terminal_escapes_become_visible() {
        assert_eq!(escape_controls("\x1b[2K\rφ\u{202e}\n"), "\\u{1b}[2K\\rφ\\u{202e}\n");
    }
}
