//! Refuses an input with a line or a flag on which Redis or Valkey would not start.
//!
//! An unknown directive is refused only if it nearly is a known one, because a later release may have it.

use crate::advise::extract::{Layer, Version, is_variable};
use crate::advise::messages::{self, fill};
use crate::advise::parse::Format;
use crate::advise::parse::redis_conf::{DIRECTIVES, Directive, Quotes, Syntax, canonical, is_distinctive};
use crate::advise::schema::matcher::Matcher;
use crate::advise::schema::values::{IF_EMPTY, boolean, is_misspelling};
use std::collections::BTreeSet;

/// The number of unknown directives that are compared with the known ones, which is slow.
const MAX_UNKNOWN: usize = 1_000;
const UNITS: [&str; 8] = ["", "b", "k", "kb", "m", "mb", "g", "gb"];
/// Characters that mark a value as one that a script or a template still has to replace.
const PLACEHOLDER_MARKS: [char; 10] = ['$', '`', '{', '<', '>', '&', '%', '@', '*', '_'];

pub fn check(matcher: &mut Matcher) {
    let is_valkey = matcher.schema.product.name == "valkey";
    let has_if_empty = is_valkey && !matcher.pinned_version().is_some_and(|it| it.is_before(Version::new(9, 2)));
    let label = matcher.schema.signature.label;
    // Name only known directives: on a malformed line, any other word may be a secret.
    let error = |name: &str, why: &str| fill(messages::NOT_STARTED, &[label, name, why]);
    let (known, unknown): (Vec<_>, Vec<_>) = matcher.input.directives.iter().partition(|it| it.syntax().is_some());
    // A template or a variable may have emptied a password or an address.
    let needs_value = |it: &Directive| it.is_about_cluster() && !it.name.contains("announce");
    let mut filled = known.iter().filter(|it| !it.values.is_empty() || needs_value(it));
    let malformed = filled.find_map(|it| Some(error(&canonical(&it.name), malformed(it, is_valkey)?)));
    let mistaken = || unknown.iter().take(MAX_UNKNOWN).find_map(|it| mistaken(it).map(|(name, why)| error(name, why)));
    let wrong_value = || {
        let why = |it: &Directive| Some(fill(messages::OUT_OF_RANGE, &[expected_value(it, has_if_empty)?]));
        known.iter().find_map(|it| Some(error(&canonical(&it.name), &why(it)?)))
    };
    let replicates = replicates_in_cluster(matcher).then(|| error("replicaof", messages::NOT_IN_CLUSTER));
    // The schema's own error about a value says more, but not about the form of a line.
    let invalid = malformed.or_else(mistaken).or(matcher.invalid.take()).or_else(wrong_value);
    matcher.is_contradictory = invalid.is_none() && replicates.is_some();
    matcher.invalid = invalid.or(replicates);
}

/// Whether one redis.conf both turns cluster mode on and names a primary.
fn replicates_in_cluster(matcher: &Matcher) -> bool {
    // `CONFIG GET` also lists the key, on a node that has started.
    if !matcher.input.directives.iter().any(|it| canonical(&it.name) == "replicaof" && !it.values.is_empty()) {
        return false;
    }
    let mut files = matcher.find("cluster-enabled=yes");
    files.retain(|entry| entry.origin.format == Format::Lines && entry.origin.layer == Layer::File);
    let files: BTreeSet<_> = files.iter().map(|entry| entry.origin.document).collect();
    let primaries = matcher.find("replicaof slaveof");
    primaries.iter().any(|entry| files.contains(&entry.origin.document) && !entry.value.eq_ignore_ascii_case("no one"))
}

fn is_placeholder(value: &str) -> bool {
    // A script may form the bus port as `1PORT`.
    let name = value.trim_start_matches(|c: char| c.is_ascii_digit());
    value.contains(PLACEHOLDER_MARKS) || is_variable(name) && boolean(name).is_none()
}

/// Returns what is wrong with the form of a known directive.
fn malformed(directive: &Directive, is_valkey: bool) -> Option<&'static str> {
    let values = &directive.values;
    // In a heredoc, the shell or Ruby replaces an expression, with all its words and quotes.
    if values.iter().any(|value| value.contains("$(") || value.contains("#{") || value.starts_with('`')) {
        return None;
    }
    // A template's placeholder can have several words, as in `<your password>`.
    let is_one_value = values.len() == 1 || values.first().is_some_and(|value| value.starts_with('<'));
    match directive.quotes {
        _ if values.iter().skip(1).any(|value| value.starts_with('#')) => Some(messages::BAD_COMMENT),
        Quotes::Unclosed => Some(messages::BAD_QUOTES),
        Quotes::Joined if !is_valkey => Some(messages::BAD_QUOTES),
        // `timeout 5 redis-cli ping` is a shell command.
        _ if values.len() > 1 && !is_distinctive(&directive.name) => None,
        _ if !is_one_value && directive.syntax() != Some(Syntax::List) => Some(messages::ONE_VALUE),
        _ => None,
    }
}

/// Returns the known name or the comment mark that an unknown directive stands for, and what is wrong with it.
fn mistaken(directive: &Directive) -> Option<(&'static str, &'static str)> {
    if let Some(mark) = [";", "//"].into_iter().find(|mark| directive.name.starts_with(mark)) {
        return Some((mark, messages::BAD_COMMENT));
    }
    if let Some((name, _)) = directive.name.split_once(['=', ':']) {
        // A name in capitals is an environment variable's.
        let (known, _) = DIRECTIVES.get_key_value(name).filter(|_| is_distinctive(name))?;
        return Some((*known, messages::ONE_VALUE));
    }
    let name = canonical(&directive.name);
    let near = DIRECTIVES.keys().filter(|known| is_misspelling(&name, known));
    near.min_by_key(|known| strsim::levenshtein(&name, known)).map(|known| (*known, messages::BAD_NAME))
}

/// Returns what the value of a known directive should be, if it is not.
fn expected_value(directive: &Directive, has_if_empty: bool) -> Option<&'static str> {
    let [value] = &directive.values[..] else { return None };
    let value = Some(value).filter(|value| !is_placeholder(value))?.to_ascii_lowercase();
    let unit = value.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_switch = ["yes", "no"].contains(&value.as_str());
    let (is_valid, expected) = match directive.syntax()? {
        Syntax::Switch => (is_switch, messages::YES_OR_NO),
        // Redis takes neither a plus sign nor a leading zero.
        Syntax::Count => (value.parse::<u64>().is_ok_and(|number| number.to_string() == value), messages::A_COUNT),
        Syntax::Size => (UNITS.contains(&unit), messages::A_SIZE),
        _ if canonical(&directive.name) == "cluster-replica-no-failover" => {
            (is_switch || has_if_empty && value == IF_EMPTY, messages::YES_OR_NO)
        }
        Syntax::Word | Syntax::List => return None,
    };
    (!is_valid).then_some(expected)
}
