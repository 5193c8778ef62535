//! The reply to `CONFIG GET`, as redis-cli prints it to a terminal (RESP2 or RESP3) or into a pipe.

use super::tree::Tree;

/// Returns the reply's settings, or `None` if the text is something else.
pub fn parse(text: &str) -> Option<Tree> {
    let is_preamble =
        |line: &&str| line.is_empty() || line.starts_with('#') || line.to_lowercase().contains("config get");
    let lines: Vec<&str> = text.lines().map(str::trim).skip_while(is_preamble).collect();
    let items: Vec<&str> = if numbered(lines.first()?).is_some() {
        let items = lines.iter().filter_map(|line| numbered(line)).flat_map(|item| item.splitn(2, "\" => \""));
        items.map(|item| item.trim_matches('"')).collect()
    } else {
        let is_name = |name: &&str| name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
        let names = || lines.iter().step_by(2);
        if !names().all(is_name) || !names().any(|name| name.starts_with("cluster-")) {
            return None;
        }
        lines
    };
    let pairs = items.as_chunks::<2>().0.iter();
    Some(Tree::Map(pairs.map(|[name, value]| (name.to_string(), Tree::Scalar(value.to_string()))).collect()))
}

/// Returns the quoted text after `1) ` or `1# `.
fn numbered(line: &str) -> Option<&str> {
    let (number, item) = line.split_once([')', '#'])?;
    Some(item.trim_start()).filter(|item| number.parse::<u32>().is_ok() && item.starts_with('"'))
}
