//! What people store where any word will do: the things that a shop has.

use super::Value;
use crate::knob::Problem;

/// What the shop has. A set of them is a number with a bit for each.
pub const ITEMS: [&str; 16] = [
    "pizza", "soup", "salad", "noodles", "curry", "bread", "rice", "fish", "beans", "cheese", "apples", "tea",
    "coffee", "cake", "nuts", "soap",
];

/// Under which name, unless somebody says: what all news are about.
pub const LUNCH: &str = crate::report::DEFAULT_KEY;

/// Reads the words behind a command, which come in pairs: what, by its place in [`ITEMS`], and under which name. `under` is the word before that.
pub fn read<'a>(words: &'a [String], under: &str) -> Result<(Option<usize>, &'a str), Problem> {
    let (mut item, mut place) = (None, LUNCH);
    for pair in words.chunks(2) {
        match pair {
            [word, name] if word == under => place = name,
            [word, name] if word == "item" => {
                let found = ITEMS.iter().position(|item| item == name);
                let message =
                    || format!("Unknown item “{name}”. Stores have a fixed list of items: {}.", ITEMS.join(", "));
                item = Some(found.ok_or_else(|| Problem::new("command", message()))?);
            }
            _ => {
                let message =
                    format!("Expected a name after “item” or “{under}”, as in “put 2 item pizza {under} lunch”.");
                return Err(Problem::new("command", message));
            }
        }
    }
    Ok((item, place))
}

/// A set of things in words.
pub fn list(items: Value) -> String {
    let names: Vec<_> = (0..).zip(ITEMS).filter(|(place, _)| items >> place & 1 > 0).map(|(_, item)| item).collect();
    if names.is_empty() { "nothing".to_string() } else { names.join(", ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_come_in_pairs() {
        let words = |text: &str| text.split_whitespace().map(String::from).collect::<Vec<_>>();
        assert_eq!(read(&words("item soup cart party"), "cart").unwrap(), (Some(1), "party"));
        assert_eq!(read(&[], "cart").unwrap(), (None, "lunch"));
        let wrong = ["nonsense", "item", "item stone", "cart", "key party"];
        assert!(wrong.iter().all(|text| read(&words(text), "cart").is_err()));
    }
}
