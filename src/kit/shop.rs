//! Sample data for the key-value stores: a fixed list of shop items, and a parser for commands that name them.

use super::Value;
use crate::knob::Problem;
use crate::report::DEFAULT_KEY;

/// The items that clients can store. A set of items is a bit mask over this list.
pub const ITEMS: [&str; 16] = [
    "pizza", "soup", "salad", "noodles", "curry", "bread", "rice", "fish", "beans", "cheese", "apples", "tea",
    "coffee", "cake", "nuts", "soap",
];

/// Parses a command's arguments, and returns the item's index in [`ITEMS`], if one is given, and the key.
///
/// The arguments come in pairs, as in `item pizza cart lunch`. `under` is the keyword that precedes the key.
pub fn read<'a>(words: &'a [String], under: &str) -> Result<(Option<usize>, &'a str), Problem> {
    let (mut item, mut key) = (None, DEFAULT_KEY);
    for pair in words.chunks(2) {
        match pair {
            [word, name] if word == under => key = name,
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
    Ok((item, key))
}

/// Formats a bit mask of items as a comma-separated list, or as "nothing" if it is empty.
pub fn list(items: Value) -> String {
    let names: Vec<_> = (0..).zip(ITEMS).filter(|(index, _)| items >> index & 1 > 0).map(|(_, item)| item).collect();
    if names.is_empty() { "nothing".to_string() } else { names.join(", ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_are_name_value_pairs() {
        let words = |text: &str| text.split_whitespace().map(String::from).collect::<Vec<_>>();
        assert_eq!(read(&words("item soup cart party"), "cart").unwrap(), (Some(1), "party"));
        assert_eq!(read(&[], "cart").unwrap(), (None, "lunch"));
        let wrong = ["nonsense", "item", "item stone", "cart", "key party"];
        assert!(wrong.iter().all(|text| read(&words(text), "cart").is_err()));
    }
}
