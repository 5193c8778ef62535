//! Warns about every line that mentions a setting in a way that no parser understood, whatever tool it is for.
//!
//! Such a line may hold a secret, so a warning quotes only its command, the key and values that look like settings.

use super::strays::MIN_DISTINCTIVE;
use super::{Matcher, Source, knob_of};
use crate::advise::extract::Entry;
use crate::advise::messages::{self, fill};
use crate::advise::parse::UNRESOLVED;
use crate::advise::schema::values::{boolean, go_duration, letters};
use crate::text::escape_controls;
use std::collections::BTreeSet;

/// The maximum number of lines to quote for one setting.
const MAX_LINES: usize = 3;
const MAX_EXCERPT_WORDS: usize = 12;
/// The commands that an excerpt may show. Any other word might be a secret.
const COMMANDS: &str = "ansible augtool awk crudini echo ed ex gawk grep gsed jq perl printf python python3 sd sed yq";
/// The words that count as setting values, besides numbers, durations and booleans.
const NAMED_VALUES: [&str; 7] = ["lan", "wan", "local", "memberlist", "inmemory", "consul", "etcd"];
/// Key names that are too generic alone. A path that ends in one is searched for by its last two names.
const VAGUE_NAMES: [&str; 2] = ["enabled", "store"];
/// The entries of the dependency list that are not searched for, because they summarize the input and their names are
/// ordinary words.
const NOT_KEYS: [&str; 5] = ["version", "chart", "protocol", "replicas", "target"];

/// A setting's name, prepared for searching in text.
struct Needle<'a> {
    setting: &'a str,
    name: &'a str,
    letters: String,
}

impl<'a> Needle<'a> {
    fn new(setting: &'a str) -> Self {
        let mut starts = setting.rmatch_indices('.').map(|(dot, _)| dot + 1);
        let start = starts.find(|start| !VAGUE_NAMES.contains(&&setting[*start..])).unwrap_or(0);
        Self { setting, name: &setting[start..], letters: letters(&setting[start..]) }
    }

    fn is_distinctive(&self) -> bool {
        self.letters.len() >= MIN_DISTINCTIVE
    }

    fn is_in(&self, word: &Word) -> bool {
        let is_last_name = || letters(word.text.rsplit('.').next().unwrap_or_default()) == self.letters;
        word.letters.contains(&self.letters) && (self.is_distinctive() || is_last_name())
    }
}

/// A name or a value in a line.
struct Word<'a> {
    /// The punctuation between the previous word and this one.
    before: &'a str,
    text: &'a str,
    letters: String,
}

impl Word<'_> {
    fn is_value(&self) -> bool {
        let is_number = self.text.len() <= 7 && self.text.parse::<f64>().is_ok_and(f64::is_finite);
        is_number
            || go_duration(self.text).is_some() && self.text.len() <= 10
            || boolean(self.text).is_some() && self.text.len() > 1
            || NAMED_VALUES.contains(&self.text)
    }
}

fn words(line: &str) -> Vec<Word<'_>> {
    let is_part = |c: char| c.is_alphanumeric() || "_-.".contains(c);
    let (mut words, mut rest) = (Vec::new(), line);
    while let Some(start) = rest.find(|c| is_part(c) && c != '.') {
        let end = rest[start..].find(|c| !is_part(c)).map_or(rest.len(), |length| start + length);
        let text = rest[start..end].trim_end_matches('.');
        // Redis still accepts its older spelling.
        words.push(Word { before: &rest[..start], text, letters: letters(text).replace("slave", "replica") });
        rest = &rest[start + text.len()..];
    }
    words
}

/// Returns each line of `text` with its comments and backslashes removed.
fn code_lines(text: &str) -> Vec<String> {
    let (mut is_in_block, mut is_continued) = (false, false);
    let code = |line: &str| {
        let line = line.trim();
        // In a shell, `;` may begin a continued line, and `/*)` is a pattern.
        let is_shell = is_continued && line.starts_with(';') || line.starts_with("/*)");
        let is_comment = is_in_block || !is_shell && ["#", "//", "/*", ";"].iter().any(|mark| line.starts_with(mark));
        is_continued = !is_comment && line.ends_with('\\');
        is_in_block = (is_in_block || line == "/*" || line.starts_with("/* ")) && !line.contains("*/");
        // A string may hold a whole file, with comments of its own.
        let pieces = without_comment(line).split("\\n").filter(|piece| !piece.trim_start().starts_with('#'));
        if is_comment { String::new() } else { pieces.collect::<Vec<_>>().join(" ").replace('\\', "") }
    };
    text.lines().map(code).collect()
}

fn without_comment(line: &str) -> &str {
    let (mut quote, mut previous) = (None, ' ');
    for (index, character) in line.char_indices() {
        let starts_comment = character == '#' || line[index..].starts_with("// ");
        match quote {
            None if starts_comment && previous.is_whitespace() => return &line[..index],
            None if "\"'".contains(character) => quote = Some(character),
            Some(open) if open == character && previous != '\\' => quote = None,
            _ => {}
        }
        previous = character;
    }
    line
}

/// Whether a line calls `sed`, or continues such a call with a substitution.
fn runs_sed(words: &[Word]) -> bool {
    let is_sed = |word: &Word| word.text.split('_').any(|part| ["sed", "gsed", "SED"].contains(&part));
    words.iter().find(|word| word.text != "-e").is_some_and(|word| word.text == "s") || words.iter().any(is_sed)
}

/// Quotes the parts of a line that are safe to show.
fn excerpt(words: &[Word], needle: &Needle) -> String {
    let is_secret = needle.letters.contains("encrypt") || needle.letters.contains("label");
    let is_key = |index: &usize| needle.is_in(&words[*index]);
    let is_value =
        |index: usize| !is_secret && words[index].is_value() && index.checked_sub(1).filter(is_key).is_some();
    let command = words.iter().position(|word| COMMANDS.split(' ').any(|command| command == word.text));
    let shown = (0..words.len()).filter(|index| Some(*index) == command || is_key(index) || is_value(*index));
    let (mut text, mut next) = (String::new(), 0);
    for index in shown.take(MAX_EXCERPT_WORDS) {
        let Word { before, text: word, letters } = &words[index];
        let is_plain = before.len() <= 5 && before.chars().all(|c| " /|:=,@#'\"()^.*".contains(c));
        text += &match text.as_str() {
            "" if index == 0 || Some(index) == command => String::new(),
            _ if index == next && is_plain => before.replace(['\'', '"'], ""),
            _ => " … ".to_string(),
        };
        text += &if is_key(&index) && *letters != needle.letters {
            let [start, end] = [letters.starts_with(&needle.letters), letters.ends_with(&needle.letters)];
            format!("{}{}{}", if start { "" } else { "…" }, needle.name, if end { "" } else { "…" })
        } else {
            word.to_string()
        };
        next = index + 1;
    }
    format!("{}{}", text.trim_start(), if next < words.len() { " …" } else { "" })
}

/// A line that mentions at least one setting.
struct Mention {
    /// The index of its file in the input.
    file: usize,
    line: usize,
    code: String,
    /// The next two lines, which may hold the value if the key is in a list or a map.
    sequel: String,
}

impl Matcher<'_> {
    /// Finds the lines that have a word for which `is_key` holds.
    fn lines_with(&self, is_key: &dyn Fn(&Word) -> bool) -> Vec<Mention> {
        let mut found = Vec::new();
        for (file, source) in self.input.sources.iter().enumerate() {
            let (expanded, written) = (code_lines(&source.expanded), code_lines(&source.written));
            for (index, (code, written)) in expanded.iter().zip(&written).enumerate() {
                // A template action may set a key, and is gone from the expanded text.
                let has_key = |code: &&String| words(code).iter().any(is_key);
                let action = Some(written).filter(|written| *written != code && written.contains(['{', '<']));
                if let Some(code) = [code].into_iter().chain(action).find(has_key) {
                    let sequel = expanded[index + 1..].iter().take(2).cloned().collect::<Vec<_>>().join(" ");
                    found.push(Mention { file, line: index + 1, code: code.clone(), sequel });
                }
            }
        }
        found
    }

    /// Returns the last value that a `sed` command writes for `key`, and its line. Whether the edit succeeds depends on
    /// the edited file, which is rarely in the input.
    fn edited_value(&self, key: &str) -> Option<(String, usize)> {
        let needle = Needle::new(key);
        self.lines_with(&|word| needle.is_in(word)).iter().rev().find_map(|mention| {
            let words = words(&mention.code);
            let mut mentions = (0..words.len()).filter(|index| needle.is_in(&words[*index]));
            // The first mention is the pattern, and the last one the replacement.
            let (_, last) = (mentions.next()?, mentions.next_back()?);
            let (key, value, after) = (&words[last], words.get(last + 1)?, words.get(last + 2));
            let is_commented = key.before.trim_end().ends_with('#') && !mention.code.contains("s#");
            let is_whole = value.before.trim().trim_start_matches([':', '=']).is_empty()
                && after.is_none_or(|after| !after.before.starts_with(['$', '*', '+']));
            // Allow one extra letter, because sed's `c` or `a` command may be attached to the key.
            let is_key = key.letters.ends_with(&needle.letters) && key.letters.len() <= needle.letters.len() + 1;
            let is_deleted = after.is_some_and(|after| after.text == "d");
            let is_edit = runs_sed(&words[..last]) && is_key && !is_commented && !is_deleted;
            (is_edit && is_whole && value.is_value()).then(|| (value.text.to_string(), mention.line))
        })
    }

    /// Applies the values that `sed` writes to top-level keys, assuming that the edits succeed. They still get a
    /// warning.
    pub(super) fn assume_edits(&mut self) {
        let product = self.reading.product;
        if !product.section.is_empty() || !runs_sed(&words(&self.input.text)) {
            return;
        }
        let keys = product.keys.iter().filter(|key| knob_of(key.role).is_some_and(|knob| !self.locked.contains(knob)));
        let edits: Vec<_> = keys.filter_map(|key| Some((key.name, self.edited_value(key.name)?))).collect();
        for (name, (value, line)) in edits {
            self.imply(name, &value, &fill(messages::IF_EDITED, &[&line.to_string()]));
        }
    }

    /// Whether a line outside comments has this key, whether or not it was understood.
    pub fn mentions(&self, key: &str) -> bool {
        let needle = Needle::new(key);
        !self.lines_with(&|word| needle.is_in(word)).is_empty()
    }

    /// Whether a line passes this key to a script's command, such as `sed`.
    pub(super) fn is_in_script(&self, key: &str) -> bool {
        let needle = Needle::new(key);
        let is_command = |word: &Word| COMMANDS.split(' ').any(|command| command == word.text);
        code_lines(&self.input.text).iter().map(|line| words(line)).any(|words| {
            words.iter().any(|word| needle.is_in(word)) && (runs_sed(&words) || words.iter().any(is_command))
        })
    }

    /// Returns a warning for each line that mentions a setting of the answer and that no entry accounts for.
    pub(super) fn unread_lines(&self) -> Vec<String> {
        let settings = self.depends_on.iter().filter(|it| !NOT_KEYS.contains(&it.setting.as_str()));
        let needles: Vec<_> = settings.map(|dependency| (Needle::new(&dependency.setting), dependency)).collect();
        let mentions = self.lines_with(&|word| needles.iter().any(|(needle, _)| needle.is_in(word)));
        let mut warnings = Vec::new();
        for (needle, dependency) in &needles {
            let (mut values, is_assumed) = (self.parsed_values(needle), dependency.source == Source::Assumed);
            values.extend((!is_assumed).then(|| dependency.value.clone()));
            let unread = mentions.iter().filter(|mention| is_unread(mention, needle, &values, is_assumed));
            for Mention { file, line, code, .. } in unread.take(MAX_LINES) {
                let template = if is_assumed { messages::UNREAD_ASSUMED } else { messages::UNREAD_SET };
                let parts = [&line.to_string(), &excerpt(&words(code), needle), needle.setting, &dependency.value];
                let warning = fill(template, &parts);
                let name = escape_controls(&self.input.sources[*file].name);
                let is_one_file = self.input.sources.len() == 1;
                warnings.push((
                    *file,
                    *line,
                    if is_one_file { warning } else { fill(messages::IN_FILE, &[&name, &warning]) },
                ));
            }
        }
        warnings.sort();
        warnings.into_iter().map(|(_, _, warning)| warning).collect()
    }

    /// Returns the first word of each value that the reader has already handled for this key. An empty string stands
    /// for a block, switch or variable, whose value need not follow the key in the text.
    fn parsed_values(&self, needle: &Needle) -> BTreeSet<String> {
        let names_key = |name: &String| words(name).iter().any(|word| needle.is_in(word));
        let is_dealt_with = |(index, entry): &(usize, &Entry)| {
            let is_turned_off =
                !needle.is_distinctive() && (entry.value.is_empty() || boolean(&entry.value) == Some(false));
            self.is_listed(*index) || !self.entries.contains_key(index) || is_turned_off
        };
        let value = |entry: &Entry| {
            let is_own_value = entry.path.last().is_some_and(names_key) && entry.value != "true";
            let first = words(&entry.value).first().map(|word| word.text.to_string());
            first.filter(|_| is_own_value && !entry.is_unresolved()).unwrap_or_default()
        };
        let entries = self.input.entries.iter().enumerate().filter(is_dealt_with);
        entries.filter(|(_, entry)| entry.path.iter().any(names_key)).map(|(_, entry)| value(entry)).collect()
    }
}

/// Whether a line has the key in a place where none of its parsed `values` follows.
fn is_unread(mention: &Mention, needle: &Needle, values: &BTreeSet<String>, is_assumed: bool) -> bool {
    let (line, sequel) = (words(&mention.code), words(&mention.sequel));
    let is_parsed = |word: &Word| values.contains(word.text);
    let is_other_value = |word: &Word| word.is_value() && !is_parsed(word) || word.text == UNRESOLVED;
    let (last_other_value, is_edit) = (line.iter().rposition(is_other_value), runs_sed(&line));
    let is_in_sequel = sequel.iter().any(is_parsed);
    let is_given = |next: &Word| next.is_value() || next.before.contains(['=', ':']);
    let is_key = |place: &usize| needle.is_in(&line[*place]) && !line[*place].before.ends_with('$');
    (0..line.len()).filter(is_key).any(|place| match line.get(place + 1) {
        next if next.map_or(is_in_sequel, is_parsed) => false,
        // An ordinary word, such as `profile`, counts only if it is given a value.
        next if !needle.is_distinctive() && !next.is_some_and(is_given) => false,
        _ if is_edit => true,
        next if values.contains("") => next.is_some_and(|next| next.is_value() && boolean(next.text) != Some(true)),
        _ => last_other_value.is_some_and(|last| last > place) || is_assumed && values.is_empty(),
    })
}
