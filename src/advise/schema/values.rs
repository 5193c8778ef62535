//! Parses values as the products do, and decides how much of a key's name is safe to show.

use super::product::{Product, Role};
use crate::advise::messages::{self, fill};
use crate::knob::Kind;
use crate::time::{Duration, parse_duration};

/// Settings whose value 0 disables a memberlist feature, each with the simulator's switch for that feature.
const OFF_AT_ZERO: [(&str, &str); 4] = [
    ("gossip-interval", "gossip"),
    ("gossip-nodes", "gossip"),
    ("push-pull-interval", "anti-entropy"),
    ("indirect-checks", "indirect"),
];
/// Valkey's value for `cluster-replica-no-failover` that stops only a replica without data. Simulated ones have data.
pub const IF_EMPTY: &str = "if-empty";
/// A name within this many edits of a key is a misspelling of it.
const MAX_TYPOS: usize = 2;

/// Converts a key's `value` into a simulator setting's name and value. The error never repeats `value`.
pub fn convert(
    product: &Product,
    role: Role,
    knob: &'static str,
    value: &str,
) -> Result<(&'static str, String), String> {
    let declared = product.knob(knob);
    let expected = |kind: Kind| fill(messages::OUT_OF_RANGE, &[&kind.to_string()]);
    let switch = || boolean(value).ok_or_else(|| expected(Kind::Switch));
    let text = match (role, declared.kind) {
        (Role::Wan, _) => if switch()? { "wan" } else { "lan" }.to_string(),
        (Role::Unless(_), _) => (!switch()?).to_string(),
        (Role::Milliseconds(_), _) => format!("{}ms", value.parse::<u64>().or(Err(messages::NOT_MILLISECONDS))?),
        (_, Kind::Switch)
            if product.name == "valkey" && knob == "no-failover" && value.eq_ignore_ascii_case(IF_EMPTY) =>
        {
            "false".to_string()
        }
        (_, Kind::Switch) => switch()?.to_string(),
        (_, Kind::Time(..)) => go_duration(value).ok_or(messages::NOT_A_DURATION)?.to_string(),
        _ => value.parse::<f64>().map_or_else(|_| value.to_string(), |number| number.to_string()),
    };
    // The memberlist model reads 0 as "use the profile's default", so turn the feature off instead.
    if ["swim", "serf"].contains(&product.protocol) && ["0", "0ms"].contains(&text.as_str()) {
        let (_, switch) = OFF_AT_ZERO.iter().find(|(name, _)| *name == knob).ok_or(messages::ZERO)?;
        return Ok((switch, "false".to_string()));
    }
    declared.parse(&text).map(|value| (knob, declared.text(value))).map_err(|_| expected(declared.kind))
}

pub fn boolean(value: &str) -> Option<bool> {
    match value.to_ascii_lowercase().as_str() {
        "true" | "t" | "yes" | "y" | "on" | "1" => Some(true),
        "false" | "f" | "no" | "n" | "off" | "0" => Some(false),
        _ => None,
    }
}

/// Parses a duration as Go's `time.ParseDuration` does: `1m30s`.
pub fn go_duration(text: &str) -> Option<Duration> {
    if text == "0" {
        return Some(Duration::ZERO);
    }
    let is_number = |c: char| c.is_ascii_digit() || c == '.';
    let (mut micros, mut rest) = (0u64, text);
    while !rest.is_empty() {
        let unit = rest.find(|c| !is_number(c))?;
        let end = rest[unit..].find(is_number).map_or(rest.len(), |next| unit + next);
        micros = micros.checked_add(match &rest[unit..end] {
            "ns" => rest[..unit].parse::<u64>().ok()? / 1_000,
            "min" => return None,
            _ => parse_duration(&rest[..end])?.micros(),
        })?;
        rest = &rest[end..];
    }
    (!text.is_empty()).then(|| Duration::from_micros(micros))
}

/// Reduces a name to lowercase letters and digits, so that `probe_interval` and `ProbeInterval` are equal.
pub fn letters(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns a key as a user types it. Flags are matched with one dash, but most programs need two.
pub fn as_typed(key: &str) -> String {
    let dash = if key.starts_with('-') && !key.starts_with("-D") && !key.starts_with("--") { "-" } else { "" };
    format!("{dash}{key}")
}

pub fn is_misspelling(name: &str, key: &str) -> bool {
    key.len() > 4 * MAX_TYPOS
        && name.len().abs_diff(key.len()) <= MAX_TYPOS
        && strsim::levenshtein(name, key) <= MAX_TYPOS
}

/// Redacts a key name that no schema lists. On a malformed line, the name may be a secret or have one attached.
pub fn safe_name(name: &str, has_value: bool) -> String {
    const MAX_LENGTH: usize = 64;
    let end = name.find(|c: char| !c.is_ascii_alphabetic() && !"_-.".contains(c)).unwrap_or(name.len());
    let is_key = if end == name.len() { has_value } else { name[end..].starts_with([':', '=', ' ']) };
    if !is_key || end > MAX_LENGTH {
        return "…".to_string();
    }
    let lowercase = name[..end].to_ascii_lowercase();
    let words = ["key", "password", "secret", "token", "encrypt"];
    let end = words.iter().find_map(|word| Some(lowercase.find(word)? + word.len())).unwrap_or(end);
    if end == name.len() { name.to_string() } else { format!("{}…", &name[..end]) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_follow_go() {
        let micros = |text| go_duration(text).map(Duration::micros);
        assert_eq!(["1m30s", "1.5s", "0", "2000ns"].map(micros), [90_000_000, 1_500_000, 0, 2].map(Some));
        assert_eq!(["", "5", "s", "1min", "-1s", "1 s"].map(micros), [None; 6]);
    }
}
