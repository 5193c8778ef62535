//! Classifies the words of a command.

pub enum Argument<'a> {
    /// `--name=value` or `--name value`. A flag without a value is `true`.
    Flag(&'a str, &'a str),
    /// `name=value`.
    Assignment(&'a str, &'a str),
    /// `name value`, as in redis.conf.
    Directive(&'a str, String),
    /// A file or another command line, passed as one word.
    Text(&'a str),
    Other,
}

/// Commands that look like a directive, but whose arguments may be settings.
const SHELL_WORDS: [&str; 4] = ["set", "echo", "printf", "run"];
/// The commands and Dockerfile instructions that define variables. They look like directives too.
const DECLARATIONS: [&str; 7] = ["export", "env", "arg", "readonly", "local", "declare", "typeset"];

/// Returns the variables that a command defines: its leading assignments, also after a declaration and its options.
pub fn definitions(words: &[String]) -> impl Iterator<Item = (&str, &str)> {
    let declares = words.first().is_some_and(|word| DECLARATIONS.contains(&word.to_ascii_lowercase().as_str()));
    let words = words.iter().skip(usize::from(declares)).skip_while(move |word| declares && is_flag(word));
    words.map_while(|word| assignment(word)).map(|(name, value)| (name, unquoted(value.trim_end_matches(';'))))
}

pub fn arguments(words: &[String]) -> Vec<Argument<'_>> {
    if let Some(directives) = directives(words) {
        return directives;
    }
    let mut arguments = Vec::new();
    for (index, word) in words.iter().enumerate() {
        let (name, attached) = word.split_once('=').map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
        if !is_flag(word) {
            arguments.push(operand(word));
        } else if name.contains(char::is_whitespace) || word.split_whitespace().skip(1).any(is_flag) {
            arguments.push(Argument::Text(word));
        } else {
            let next = words.get(index + 1).map(String::as_str).filter(|next| !is_flag(next));
            arguments.push(Argument::Flag(name, attached.or(next).unwrap_or("true").trim_end_matches([';', ')'])));
            arguments.extend(attached.map(operand));
        }
    }
    arguments
}

/// Reads a redis.conf line or a `CONFIG SET` command.
fn directives(words: &[String]) -> Option<Vec<Argument<'_>>> {
    let is_config_set = |pair: &[String]| pair[0].eq_ignore_ascii_case("config") && pair[1].eq_ignore_ascii_case("set");
    if let Some(index) = words.windows(2).position(is_config_set) {
        let pairs = words[index + 2..].as_chunks::<2>().0.iter();
        return Some(pairs.map(|[name, value]| Argument::Directive(name, value.clone())).collect());
    }
    let (name, values) = words.split_first()?;
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c))
        && !SHELL_WORDS.iter().chain(&DECLARATIONS).any(|word| word.eq_ignore_ascii_case(name));
    let is_directive = is_name && !values.is_empty() && !words.iter().any(|word| is_embedded(word));
    is_directive.then(|| vec![Argument::Directive(name, values.join(" "))])
}

/// Classifies a word that is not a flag.
pub fn operand(word: &str) -> Argument<'_> {
    match assignment(word) {
        Some((name, value)) if is_variable(name) || !value.contains(['{', '\n']) => {
            Argument::Assignment(name, unquoted(value))
        }
        _ if word.contains(char::is_whitespace) || word.contains('{') && word.contains(['"', '=']) => {
            Argument::Text(word)
        }
        _ => Argument::Other,
    }
}

fn unquoted(value: &str) -> &str {
    // A bash array opens with a parenthesis.
    let value = value.trim_start_matches('(');
    ['"', '\''].iter().find_map(|quote| value.strip_prefix(*quote)?.strip_suffix(*quote)).unwrap_or(value)
}

/// Splits `name=value` or `name+=value`.
pub fn assignment(word: &str) -> Option<(&str, &str)> {
    let (name, value) = word.split_once('=')?;
    let name = name.trim_end_matches('+');
    (!name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "_-.".contains(c))).then_some((name, value))
}

pub fn is_flag(word: &str) -> bool {
    let name = word.strip_prefix("--").or_else(|| word.strip_prefix('-'));
    name.is_some_and(|name| name.starts_with(|c: char| c.is_ascii_alphabetic()))
}

/// Whether `name` is spelled like an environment variable.
pub fn is_variable(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_uppercase())
        && name.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
}

/// Whether a value is a file, a command line or a redis.conf line.
pub fn is_embedded(value: &str) -> bool {
    let is_directive =
        value.get(..8).is_some_and(|start| start.eq_ignore_ascii_case("cluster-")) && value.contains(' ');
    let is_file = value.contains('\n') || value.contains('{') && value.contains([':', '=']);
    (is_file || is_directive || value.split_whitespace().any(is_flag)) && !value.starts_with("-----BEGIN")
}
