//! Repairs pasted configuration text: truncation, invalid lines, comments, bad indentation and TOML syntax.

use super::tree::MAX_DEPTH;

/// The maximum number of invalid lines to drop while trying to make a file parse.
const MAX_INVALID_LINES: usize = 20;

/// Tries to make `text` parse: first by closing open braces, and otherwise by dropping invalid lines and cutting off
/// the rest. `first_error` returns the line of the first syntax error.
pub fn readable(text: &str, first_error: impl Fn(&str) -> Option<usize>) -> String {
    let ended = closed(text, usize::MAX);
    if first_error(&ended).is_none() {
        return ended;
    }
    let (rest, line) = without_mistakes(text, first_error);
    line.map_or(rest.clone(), |line| closed(&rest, line))
}

/// Blanks invalid lines for as long as that gets the parser further. Returns the text and the line of any remaining
/// error. `first_error` returns the line of the first syntax error, whose cause may also be the line above.
fn without_mistakes(text: &str, first_error: impl Fn(&str) -> Option<usize>) -> (String, Option<usize>) {
    let mut lines: Vec<&str> = text.lines().collect();
    let mut noticed = first_error(text);
    for _ in 0..MAX_INVALID_LINES {
        let Some(line) = noticed else { break };
        let without = |left_out: usize| {
            let mut rest = lines.clone();
            *rest.get_mut(left_out.checked_sub(1)?)? = "";
            let next = first_error(&rest.join("\n"));
            next.is_none_or(|next| next > line).then_some((rest, next))
        };
        let further = |(_, next): &(Vec<&str>, Option<usize>)| next.unwrap_or(usize::MAX);
        let Some(better) = [line, line.saturating_sub(1)].into_iter().filter_map(without).max_by_key(further) else {
            break;
        };
        (lines, noticed) = better;
    }
    (lines.join("\n"), noticed)
}

/// Removes `//` and `/* */` comments from JSON.
pub fn uncommented(text: &str) -> String {
    let (mut rest, mut kept) = (text, String::new());
    while let Some(at) = rest.find(['"', '/']) {
        let (before, from) = rest.split_at(at);
        kept += before;
        let end = match from {
            _ if from.starts_with("//") => from.find('\n').unwrap_or(from.len()),
            _ if from.starts_with("/*") => from.find("*/").map_or(from.len(), |end| end + 2),
            _ => {
                let mut escaped = false;
                let closes = |c: char| {
                    let before = std::mem::replace(&mut escaped, false);
                    escaped = c == '\\' && !before;
                    c == '"' && !before
                };
                let end = match from.strip_prefix('"') {
                    Some(inside) => inside.find(closes).map_or(from.len(), |end| end + 2),
                    None => 1,
                };
                kept += &from[..end];
                end
            }
        };
        rest = &from[end..];
    }
    kept + rest
}

/// Converts TOML's `[name]` tables into HCL blocks. Returns `None` if `text` does not look like TOML.
pub fn toml_as_blocks(text: &str) -> Option<String> {
    let heading = |line: &str| {
        let name = line.trim().strip_prefix('[')?.strip_suffix(']')?;
        (name.starts_with(char::is_lowercase) && name.chars().all(|c| c.is_alphanumeric() || "_-.".contains(c)))
            .then(|| name.to_string())
    };
    let is_value = |text: &str| text.trim_start().starts_with(|c: char| c.is_ascii_digit() || "\"'[{tf".contains(c));
    let says = |line: &&str| line.split_once('=').is_some_and(|(_, value)| is_value(value)) || heading(line).is_some();
    if !text.lines().any(|line| heading(line).is_some())
        || !text.lines().filter(|line| !line.trim().is_empty()).all(|line| line.trim().starts_with('#') || says(&line))
    {
        return None;
    }
    let mut is_open = false;
    let line = |line: &str| match heading(line) {
        Some(name) => {
            let end = if std::mem::replace(&mut is_open, true) { "}\n" } else { "" };
            format!("{end}{} {{", name.rsplit('.').next().unwrap_or_default())
        }
        None => line.to_string(),
    };
    let blocks: Vec<_> = text.lines().map(line).collect();
    Some(blocks.join("\n") + "\n}\n")
}

/// Returns the lines before line number `line`, followed by a `}` for each brace that is still open.
fn closed(text: &str, line: usize) -> String {
    let above: Vec<_> = text.lines().take(line.saturating_sub(1)).collect();
    let above = above.join("\n");
    let open = above.matches('{').count().saturating_sub(above.matches('}').count());
    format!("{above}\n{}", "}\n".repeat(open.min(MAX_DEPTH)))
}

/// Replaces each tab in a line's indentation with two spaces.
pub fn untabbed(text: &str) -> String {
    let line = |line: &str| {
        let rest = line.trim_start_matches(['\t', ' ']);
        line[..line.len() - rest.len()].replace('\t', "  ") + rest
    };
    text.lines().map(line).collect::<Vec<_>>().join("\n")
}

/// Unindents YAML keys that are nested under a key that already has a value. Text pasted from chats often has this.
pub fn straightened(text: &str) -> String {
    let mut last = None;
    let line = |line: &str| {
        let rest = line.trim_start_matches([' ', '-']);
        let column = line.len() - rest.len();
        let Some((_, value)) = rest.split_once(':').filter(|(name, _)| !name.contains([' ', '#', '"'])) else {
            return line.to_string();
        };
        let has_value = !matches!(value.trim().chars().next(), None | Some('|' | '>' | '&' | '#'));
        match last {
            Some(above) if column > above && !line.trim_start().starts_with('-') => " ".repeat(above) + rest,
            _ => {
                last = has_value.then_some(column);
                line.to_string()
            }
        }
    };
    text.lines().map(line).collect::<Vec<_>>().join("\n")
}
