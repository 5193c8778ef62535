//! Names the invisible character that makes a challenge file invalid. Text copied from slides or PDFs often has some.

use crate::knob::Problem;

/// Returns a description and a plain replacement for a character that is invisible or looks like a space.
fn classify(character: char) -> Option<(&'static str, &'static str)> {
    match character {
        '\u{a0}' | '\u{2007}' | '\u{202f}' => Some(("a no-break space", " ")),
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => Some(("an invisible character", "")),
        _ if character.is_whitespace() && !character.is_ascii() => Some(("a special space", " ")),
        _ => None,
    }
}

/// Returns an error for the invisible character that makes `file` invalid, if there is one. Such characters are
/// harmless in prose, so this replaces them in copies of the file and tests each copy with `has_problem`.
pub fn culprit(file: &str, has_problem: impl Fn(&str) -> bool) -> Option<Problem> {
    let suspects: Vec<_> = file.char_indices().filter(|(_, character)| classify(*character).is_some()).collect();
    let replaced_through = |&(start, character): &(usize, char)| {
        let (before, after) = file.split_at(start + character.len_utf8());
        let plain = |character| classify(character).map_or_else(|| String::from(character), |(_, plain)| plain.into());
        before.chars().map(plain).collect::<String>() + after
    };
    let &(start, character) =
        suspects.get(suspects.partition_point(|suspect| has_problem(&replaced_through(suspect))))?;
    let (name, plain) = classify(character)?;
    let (line, code) = (1 + file[..start].matches('\n').count(), u32::from(character));
    let remedy = if plain.is_empty() { "Delete it." } else { "Replace it with an ordinary space." };
    Some(Problem::new("challenge", format!("Line {line}: This line has {name} (U+{code:04X}). {remedy}")))
}
