//! Line-based text: scripts, environment files, systemd units and Dockerfiles, which `shlex` splits into words, and
//! redis.conf, which has its own grammar.

use super::redis_conf::{self, Directive};
use super::tree::Tree;

/// Returns a list of commands, and the directives if the text is a redis.conf.
pub fn parse(text: &str) -> (Tree, Vec<Directive>) {
    let (script, _) = commands(text, false);
    let is_directive = |command: &Tree| match command {
        Tree::Command(words) => words.first().is_some_and(|name| redis_conf::is_distinctive(name)),
        _ => false,
    };
    let is_redis_conf = !text.starts_with("#!") && script.iter().any(is_directive);
    let (commands, directives) = if is_redis_conf { commands(text, true) } else { (script, Vec::new()) };
    (Tree::List(commands), directives)
}

/// Splits a text into commands. A heredoc follows its command, as a map from the target file's name to its text.
fn commands(text: &str, is_redis_conf: bool) -> (Vec<Tree>, Vec<Directive>) {
    let mut commands = Vec::new();
    let mut directives = Vec::new();
    let mut lines = text.lines();
    // After one unclosed quote, quotes no longer span lines. This keeps parsing linear.
    let mut quotes_span_lines = true;
    while let Some(first) = lines.next() {
        if is_redis_conf && first.trim_start().starts_with(|first| first != '#') {
            let directive = Directive::parse(first);
            directives.push(directive.clone());
            // An unknown line may be a shell command that was pasted along with the file.
            if directive.syntax().is_some() {
                commands.push(Tree::Command([vec![directive.name], directive.values].concat()));
                continue;
            }
        }
        if is_comment(first) {
            continue;
        }
        let mut ahead = lines.clone();
        let line = if let Some(line) = logical_line(first, &mut ahead, quotes_span_lines) {
            lines = ahead;
            line
        } else {
            quotes_span_lines = false;
            first.to_string()
        };
        let words = words(line.trim());
        let heredoc = heredoc_delimiter(&words).map(|end| {
            let body = lines.by_ref().take_while(|line| line.trim() != end);
            let body = body.flat_map(|line| [line.trim_start_matches('\t'), "\n"]).collect();
            let target = words.iter().find(|word| word.contains('.')).cloned().unwrap_or_default();
            Tree::Map(vec![(target, Tree::Scalar(body))])
        });
        commands.push(Tree::Command(words));
        commands.extend(heredoc);
    }
    (commands, directives)
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with(['#', ';'])
}

/// Joins continuation lines. Returns `None` if a quote is still open at the end of the text.
fn logical_line<'a>(mut line: &'a str, rest: &mut std::str::Lines<'a>, quotes_span_lines: bool) -> Option<String> {
    let (mut joined, mut quote) = (String::new(), None);
    loop {
        quote = open_quote(line, quote).filter(|_| quotes_span_lines);
        if let Some(continued) = line.trim_end().strip_suffix('\\') {
            joined.extend([continued, " "]);
            line = rest.find(|line| !is_comment(line)).unwrap_or_default();
        } else if quote.is_some() {
            joined.extend([line, "\n"]);
            line = rest.next()?;
        } else {
            return Some(joined + line);
        }
    }
}

/// Returns the quote that is open after `line`, given the one that was open before it.
fn open_quote(line: &str, mut quote: Option<char>) -> Option<char> {
    let (mut characters, mut previous) = (line.chars(), ' ');
    while let Some(character) = characters.next() {
        match (quote, character) {
            (None, '#') if previous.is_whitespace() => break,
            (None | Some('"'), '\\') => _ = characters.next(),
            (None, '"' | '\'') => quote = Some(character),
            (Some(open), _) if open == character => quote = None,
            _ => {}
        }
        previous = character;
    }
    quote
}

/// Splits a line into words, without the syntax that systemd and Dockerfiles put around a command.
fn words(line: &str) -> Vec<String> {
    let split = |line: &str| -> Vec<String> {
        shlex::split(line).unwrap_or_else(|| line.split_whitespace().map(String::from).collect())
    };
    match line.split_once(['=', ' ']).map(|(name, rest)| (name, rest.trim_start_matches(['=', ' ']))) {
        Some(("ExecStart" | "Exec" | "Environment", rest)) => split(rest.trim_start_matches(['@', '+', '!'])),
        Some(("COPY" | "ADD", _)) => split(line).into_iter().filter(|word| !word.starts_with("--")).collect(),
        Some(("Description", _)) => Vec::new(),
        Some(("CMD" | "ENTRYPOINT", rest)) if rest.starts_with('[') => {
            split(&rest.trim_matches(['[', ']']).replace("\",", "\" "))
        }
        Some(("ENV", rest))
            if let Some((name, value)) = rest.split_once([' ', '\t'])
                && !name.contains('=') =>
        {
            split(&format!("{name}={}", value.trim_start()))
        }
        _ => split(line),
    }
}

fn heredoc_delimiter(words: &[String]) -> Option<&str> {
    let index = words.iter().position(|word| word.contains("<<") && !word.contains(char::is_whitespace))?;
    let attached = words[index].split_once("<<")?.1.trim_start_matches('-');
    let delimiter = if attached.is_empty() { words.get(index + 1)? } else { attached };
    delimiter.split(['>', '|']).next().filter(|name| name.starts_with(|c: char| c.is_alphabetic() || c == '_'))
}
