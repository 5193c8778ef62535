//! Applies entries to one product's schema, and accounts for every gossip setting that is not applied.

mod dependencies;
mod deployment;
mod mentions;
mod mounts;
mod strays;

pub use dependencies::{DECISIVE, Dependency, Source};

use super::identify::Signature;
use super::product::{Key, Product, Role};
use super::reading::{Fate, Line, Reading};
use super::values::{as_typed, boolean, convert, letters, safe_name};
use crate::advise::extract::{Entry, Input, Launch, Layer, Pattern, Version};
use crate::advise::messages::{self, fill};
use crate::advise::parse::Format;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of keys that one warning lists.
const MAX_NAMED: usize = 12;
/// The maximum number of overridden values to list for one setting. If there are more, only their count is shown.
const MAX_OVERRIDDEN: usize = 3;
/// The maximum number of unknown keys to list. The rest count as unrelated settings.
const MAX_UNKNOWN_LINES: usize = 50;
/// In a script, a value with one of these characters was cut out of a pattern, as in `sed 's/--flag .*/--flag 5s/'`.
const PATTERN_SYNTAX: [char; 4] = ['/', '*', '\\', '|'];

/// Everything that the reader knows about a product.
#[derive(Debug)]
pub struct Schema {
    pub product: Product,
    pub signature: &'static Signature,
    /// The version that is modeled, unless the rules choose another.
    pub version: &'static str,
    /// The release whose real clusters were measured.
    pub measured: Option<&'static str>,
    /// Translates a flag, variable or Helm value to the key path in the product's own file.
    pub alias: fn(&str) -> Option<String>,
    /// Applies what the table of keys cannot express. Runs after the table.
    pub rules: fn(&mut Matcher),
}

/// When the hash ring of Mimir, Loki or Tempo marks a crashed instance unhealthy. Times are in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterRing"))]
#[non_exhaustive]
pub struct Ring {
    /// The component that forms the ring, such as `ingester`.
    pub component: &'static str,
    /// The key that sets the timeout.
    pub key: &'static str,
    /// The longest time from a crash until the instance is unhealthy.
    pub heartbeat_timeout: f64,
    /// The time between two heartbeats.
    pub heartbeat_period: f64,
    /// The shortest time from a crash until the instance is unhealthy. The timeout runs from the last heartbeat, which
    /// may be up to one period before the crash.
    pub earliest: f64,
}

/// The state of matching one input against a product's schema.
pub struct Matcher<'a> {
    pub schema: &'static Schema,
    pub reading: Reading,
    pub version: &'static str,
    /// The release of `version` whose real clusters were measured, if any.
    pub measured: Option<&'static str>,
    pub ring: Option<Ring>,
    /// The number of instances to which the ring sends each write, if a write needs a quorum of them.
    pub replication_factor: Option<u32>,
    /// Whether the only fault is that a file has both `replicaof` and cluster mode.
    pub is_contradictory: bool,
    /// The reason why gossip is off, or `None` if it is on.
    pub off: Option<String>,
    /// Notes on the answer's assumptions and omissions.
    pub notes: Vec<&'static str>,
    /// Assignments that reproduce this reading. They hold no names, addresses or secrets.
    pub settings: BTreeMap<String, String>,
    /// Every setting that the answer depends on.
    pub depends_on: Vec<Dependency>,
    /// The settings that cannot be configured in the product version that the input pins.
    pub locked: BTreeSet<&'static str>,
    /// Warnings about the lines that mention a setting but were not understood.
    pub unread: Vec<String>,
    /// The error for a line that the product rejects, or for a decisive setting whose value is invalid or unresolved.
    /// With one, there is no answer.
    pub invalid: Option<String>,
    pub input: &'a Input,
    /// The input entries that belong to this product, by their index in the input. Each entry's `keys` also lists its
    /// other spellings, such as the config file key that a flag stands for.
    entries: BTreeMap<usize, Entry>,
    /// The outcome for each gossip-related entry, by its index in the input.
    lines: BTreeMap<usize, Line>,
    /// The indices of the entries that set something that the answer uses, even if another entry overrides them.
    used: BTreeSet<usize>,
    /// The names of settings that were not applied, by reason.
    unapplied: BTreeMap<String, BTreeSet<String>>,
}

impl<'a> Matcher<'a> {
    /// Matches the entries of `input` for which `is_own` holds. If `is_excerpt`, keys may appear outside their block.
    pub fn run(schema: &'static Schema, input: &'a Input, is_own: &dyn Fn(&Entry) -> bool, is_excerpt: bool) -> Self {
        let own = input.entries.iter().enumerate().filter(|(_, entry)| is_own(entry));
        let kinds = input.entries.iter().filter(|entry| entry.keys.iter().any(|key| key == "kind"));
        let kinds: BTreeMap<_, _> = kinds.map(|entry| (entry.origin.document, entry.value.as_str())).collect();
        let aliased = |entry: &Entry| with_aliases(schema, entry, kinds.get(&entry.origin.document), is_excerpt);
        let product = &schema.product;
        let mut matcher = Self {
            schema,
            reading: Reading { product, lines: Vec::new(), others: 0, knobs: BTreeMap::new(), remarks: Vec::new() },
            version: schema.version,
            measured: schema.measured,
            ring: None,
            replication_factor: None,
            is_contradictory: false,
            off: None,
            notes: Vec::new(),
            settings: BTreeMap::new(),
            depends_on: Vec::new(),
            locked: BTreeSet::new(),
            unread: Vec::new(),
            invalid: None,
            input,
            entries: own.map(|(index, entry)| (index, aliased(entry))).collect(),
            lines: BTreeMap::new(),
            used: BTreeSet::new(),
            unapplied: BTreeMap::new(),
        };
        let version = matcher.pinned_version();
        matcher.resolve_overrides(version);
        product.keys.iter().for_each(|key| matcher.apply(key, version));
        matcher.assume_edits();
        matcher.check_deployment();
        (schema.rules)(&mut matcher);
        matcher.report_strays();
        matcher.complete_dependencies();
        matcher.unread = matcher.unread_lines();
        matcher.finish();
        matcher
    }

    /// Returns the indices of the entries that match `patterns`, ordered by pattern, then layer, then position.
    fn select(&self, patterns: &str) -> Vec<usize> {
        let mut found = Vec::new();
        for pattern in Pattern::list(patterns, self.schema.signature.ignores_case) {
            let matching = self.entries.iter().filter(|(_, entry)| pattern.matches(entry));
            let ordered: BTreeSet<_> =
                matching.map(|(index, entry)| (entry.origin.layer, entry.position, *index)).collect();
            found.extend(ordered.into_iter().map(|(.., index)| index));
        }
        found
    }

    /// Returns the entries that match one of `patterns`. The last takes precedence.
    pub fn find(&self, patterns: &str) -> Vec<&Entry> {
        self.select(patterns).iter().map(|index| &self.entries[index]).collect()
    }

    pub fn has(&self, patterns: &str) -> bool {
        !self.select(patterns).is_empty()
    }

    /// Whether a switch is on for any instance in the input. `None` if it is not set.
    pub fn switch(&self, patterns: &str) -> Option<bool> {
        let mut values = BTreeMap::new();
        for Entry { origin, value, position, .. } in self.find(patterns) {
            // Within one redis.conf, the last line wins.
            let is_directive = origin.format == Format::Lines && origin.layer == Layer::File;
            let instance = (origin.document, (!is_directive).then_some(position));
            values.extend(boolean(value).map(|is_on| (instance, is_on)));
        }
        values.into_values().max()
    }

    /// Returns the entries in which one node may differ from another, each with its index in the input.
    pub fn used_entries(&self) -> impl Iterator<Item = (usize, &Entry)> {
        self.used.iter().map(|index| (*index, &self.entries[index]))
    }

    /// Records that the answer uses the entries that match `patterns`.
    pub fn uses(&mut self, patterns: &str) {
        self.used.extend(self.select(patterns));
    }

    /// Records that the entries that match `patterns` are about the whole cluster, whichever node has them.
    pub fn share(&mut self, patterns: &str) {
        for index in self.select(patterns) {
            self.used.remove(&index);
        }
    }

    /// The places where the input runs this product.
    pub fn launches(&self) -> impl Iterator<Item = &Launch> {
        self.input.launches.iter().filter(|launch| launch.program == self.schema.signature.program.name)
    }

    /// The words of the input outside comments, for commands that no parser reaches, such as those in a string.
    pub fn words(&self) -> impl Iterator<Item = &str> {
        let lines = self.input.text.lines().filter(|line| !line.trim_start().starts_with('#'));
        let code = lines.filter_map(|line| line.split(" #").next());
        let words = code.flat_map(|line| line.split(|c: char| c.is_whitespace() || "\"',=[]\\".contains(c)));
        words.filter(|word| !["", "-"].contains(word))
    }

    /// Whether the entry with this index in the input is about gossip.
    pub fn is_listed(&self, index: usize) -> bool {
        self.lines.contains_key(&index)
    }

    pub fn warn(&mut self, message: &str, values: &[&str]) {
        self.reading.remarks.push(fill(message, values));
    }

    /// Records that `cause`, a setting, turns gossip off.
    pub fn turn_off(&mut self, cause: &str) {
        self.off = Some(fill(messages::OFF, &[self.schema.signature.label, cause]));
        self.keep(cause);
    }

    /// Adds an assignment to [`Self::settings`].
    pub fn keep(&mut self, assignment: &str) {
        self.settings.extend(assignment.split_once('=').map(|(key, value)| (key.into(), value.into())));
    }

    pub fn set(&mut self, knob: &str, value: &str) {
        self.reading.knobs.insert(knob.to_string(), value.to_string());
    }

    /// Assumes a value for the key `name`, unless the input sets that key. `why` says where the value comes from.
    pub fn imply(&mut self, name: &str, value: &str, why: &str) {
        let product = self.reading.product;
        let key = product.keys.iter().find(|key| key.name == name).expect("rules name keys of their product");
        let path = path_of(product, name);
        if let Some(knob) = knob_of(key.role).filter(|_| !self.settings.contains_key(&path)) {
            match convert(product, key.role, knob, value) {
                Ok((knob, text)) => {
                    self.set(knob, &text);
                    self.depend(Dependency::new(name, value, false).because(why));
                }
                Err(why) => self.report(name.to_string(), why),
            }
            self.settings.insert(path, value.to_string());
        }
    }

    /// Turns encryption on if a key in `patterns` has a value. [`Self::settings`] records that under the first pattern,
    /// with the value redacted.
    pub fn encrypt_if(&mut self, patterns: &str) {
        let setting = patterns.split(' ').next().unwrap_or_default();
        self.depend(Dependency::new(setting, "\"\"", false));
        for index in self.select(patterns) {
            let value = &self.entries[&index].value;
            if !value.is_empty() && boolean(value) != Some(false) {
                self.list(index, None, Fate::Used { knob: "encryption" });
                self.set("encryption", "true");
                self.keep(&format!("{setting}=redacted"));
                self.depend(Dependency::new(setting, "…", true));
            }
        }
    }

    /// Counts the cluster label at `path` toward the size of each packet. Only its length is kept.
    pub fn label(&mut self, path: &str) {
        let Some(index) = self.select(path).pop() else { return };
        let length = self.entries[&index].value.len();
        if (1..=255).contains(&length) && !self.entries[&index].is_unresolved() {
            self.list(index, None, Fate::Used { knob: "label-bytes" });
            self.set("label-bytes", &length.to_string());
            self.keep(&format!("{path}={}", "x".repeat(length)));
            self.depend(Dependency::new(path, "…", true));
        }
    }

    /// Lists the remaining entries that match `patterns` as irrelevant to the answer.
    pub fn ignore(&mut self, patterns: &str, why: &str) {
        for index in self.select(patterns) {
            if !self.is_listed(index) {
                self.list(index, None, Fate::Ignored { why: why.to_string() });
            }
        }
    }

    /// Warns that the entries that match `patterns` were not applied. Skips entries that are already listed.
    pub fn reject(&mut self, patterns: &str, why: &str) {
        for index in self.select(patterns) {
            if !self.is_listed(index) {
                self.reject_entry(index, None, why);
            }
        }
    }

    /// Warns about features that the model lacks, unless they are turned off.
    pub fn unmodeled(&mut self, patterns: &str) {
        for index in self.select(patterns) {
            let value = &self.entries[&index].value;
            if !["", "0s", "lzw"].contains(&value.as_str()) && boolean(value) != Some(false) {
                self.reject_entry(index, None, messages::NOT_MODELED);
            }
        }
    }

    /// Whether one of `patterns` names a configuration file, or the product's container mounts one.
    pub fn refers_to_file(&self, patterns: &str) -> bool {
        self.find(patterns).iter().any(|entry| !entry.value.is_empty()) || self.lacks_mount()
    }

    /// Warns if the input [refers to a file](Self::refers_to_file) but has no keys from such a file.
    pub fn expect_file(&mut self, patterns: &str) {
        let Signature { file_marks, common_keys, formats, .. } = self.schema.signature;
        let is_in_file = |entry: &Entry| entry.origin.layer == Layer::File && formats.contains(&entry.origin.format);
        let listed = self.lines.keys().map(|index| &self.entries[index]);
        if self.refers_to_file(patterns)
            && !self.find(file_marks).into_iter().chain(self.find(common_keys)).chain(listed).any(is_in_file)
        {
            self.warn(messages::FILE_MISSING, &[]);
        }
    }

    /// Returns the parsed value of the setting at `paths`, of which the last takes precedence.
    ///
    /// A value is shown only after `parse` has accepted it, so that a secret on a malformed line cannot leak.
    pub fn take<T: PartialEq>(
        &mut self,
        paths: &str,
        knob: &'static str,
        parse: &dyn Fn(&str) -> Result<T, String>,
    ) -> Option<T> {
        let setting = paths.rsplit(' ').next().unwrap_or(paths);
        self.uses(paths);
        let mut winner: Option<(T, String)> = None;
        // Why the value that takes precedence is invalid, if it is.
        let mut invalid = None;
        // Whether that value is a number or a variable, rather than mere words.
        let mut is_value = false;
        let mut is_in_script = None;
        let (mut taken, mut overridden) = (Vec::new(), Vec::new());
        for index in self.select(paths).into_iter().rev() {
            let entry = &self.entries[&index];
            // The entry is nested under the setting's key, so the input has a block where a value belongs.
            let is_exact = |key: &String| paths.split(' ').any(|path| letters(path) == letters(key));
            if !entry.keys.iter().any(is_exact) {
                let key = setting.to_string();
                invalid = invalid.or(winner.is_none().then(|| messages::NOT_A_VALUE.to_string()));
                self.report(key.clone(), messages::NOT_A_VALUE.to_string());
                let fate = Fate::Ignored { why: messages::NOT_A_VALUE.to_string() };
                self.lines.insert(index, Line { key, value: None, fate });
                continue;
            }
            let value = entry.value.clone();
            let is_unresolved = entry.is_unresolved();
            let is_pattern =
                value.contains(PATTERN_SYNTAX) && *is_in_script.get_or_insert_with(|| self.is_in_script(entry.name()));
            let parsed = if is_unresolved { Err(messages::UNRESOLVED.to_string()) } else { parse(&value) };
            match (parsed, &winner) {
                _ if value.is_empty() => self.list(index, None, Fate::Ignored { why: messages::EMPTY.to_string() }),
                (Err(why), _) => {
                    self.reject_entry(index, None, &why);
                    if winner.is_none() && !is_pattern {
                        is_value |= is_unresolved || value.contains(|c: char| c.is_ascii_digit());
                        invalid.get_or_insert(why);
                    }
                }
                (Ok(parsed), Some((used, _))) if parsed != *used => overridden.push((index, value)),
                (Ok(parsed), _) => {
                    self.list(index, Some(value.clone()), Fate::Used { knob });
                    winner = winner.or(Some((parsed, value)));
                    taken.push(index);
                }
            }
        }
        // Beside a valid value, mere words are more likely a script's message, as in `echo "Use --flag to …"`.
        let is_meant = is_value || winner.is_none();
        if let Some(why) = invalid.filter(|_| is_meant && DECISIVE.contains(&knob)) {
            self.refuse(setting, &why);
        }
        let (parsed, text) = winner?;
        self.reject_overridden(overridden, &text);
        self.check_variables(&taken);
        self.settings.insert(paths.split_whitespace().last()?.to_string(), text);
        Some(parsed)
    }

    /// Records that the decisive `setting` has an invalid or unresolved value.
    fn refuse(&mut self, setting: &str, why: &str) {
        self.invalid.get_or_insert_with(|| fill(messages::INVALID, &[&as_typed(setting), why]));
    }

    /// Warns that `entries` were overridden by the value `used`. Each is an index and the entry's own value.
    fn reject_overridden(&mut self, entries: Vec<(usize, String)>, used: &str) {
        let count = entries.iter().map(|(_, value)| value).collect::<BTreeSet<_>>().len();
        let summary = fill(messages::OTHER_VALUES, &[&(count + 1).to_string(), used]);
        for (index, value) in entries {
            if count <= MAX_OVERRIDDEN {
                self.reject_entry(index, Some(value), &fill(messages::OVERRIDDEN, &[used]));
            } else {
                self.list(index, None, Fate::Ignored { why: summary.clone() });
                self.report(self.lines[&index].key.clone(), summary.clone());
            }
        }
    }

    fn apply(&mut self, key: &Key, version: Option<Version>) {
        let product = self.reading.product;
        let path = path_of(product, key.name);
        let is_too_new = version.zip(self.first_version(key)).is_some_and(|(pinned, first)| pinned.is_before(first));
        match key.role {
            Role::Ignored(why) => self.ignore(&path, why),
            role if is_too_new => {
                self.reject(&path, messages::NOT_IN_VERSION);
                self.locked.extend(knob_of(role));
                self.keep_version();
            }
            Role::Proposed(_, change) => self.reject(&path, &fill(messages::NOT_RELEASED, &[change])),
            role => {
                let take = |knob| self.take(&path, knob, &|value| convert(product, role, knob, value));
                if let Some((knob, text)) = knob_of(role).and_then(take) {
                    self.set(knob, &text);
                    self.depend(Dependency::new(key.name, &self.settings[&path], true));
                }
            }
        }
    }

    fn list(&mut self, index: usize, value: Option<String>, fate: Fate) {
        let entry = &self.entries[&index];
        let is_known = |key: &Key| key.name.eq_ignore_ascii_case(entry.name());
        let is_safe = matches!(fate, Fate::Used { .. }) || self.reading.product.keys.iter().any(is_known);
        let has_value = !entry.value.is_empty() || entry.origin.layer == Layer::Flag;
        let key = if is_safe { entry.name().to_string() } else { safe_name(entry.name(), has_value) };
        if matches!(fate, Fate::Used { .. }) {
            self.used.insert(index);
        }
        self.lines.insert(index, Line { key, value, fate });
    }

    fn reject_entry(&mut self, index: usize, value: Option<String>, why: &str) {
        let suffix = value.as_ref().map(|value| format!(" = {value}")).unwrap_or_default();
        self.list(index, value, Fate::Ignored { why: why.to_string() });
        // Prefix the two innermost block names, to distinguish keys with the same name.
        let blocks = self.entries[&index].path.iter().rev().skip(1).take(2).rev();
        let blocks: String = blocks.map(|block| safe_name(block, true) + ".").collect();
        self.report(format!("{blocks}{}{suffix}", self.lines[&index].key), why.to_string());
    }

    fn report(&mut self, name: String, why: String) {
        self.unapplied.entry(why).or_default().insert(name);
    }

    fn finish(&mut self) {
        for (why, names) in std::mem::take(&mut self.unapplied) {
            self.warn(messages::NOT_APPLIED, &[&messages::list(&Vec::from_iter(names), MAX_NAMED), &why]);
        }
        let (interval, timeout) = self.reading.probes(None);
        if timeout >= interval {
            self.warn(messages::PROBE_TIMEOUT, &[&timeout.to_string(), &interval.to_string()]);
        }
        // Drop duplicates, because a Compose file repeats its settings for each node.
        let mut seen = BTreeSet::new();
        self.reading.remarks.retain(|remark| seen.insert(remark.clone()));
        self.reading.lines = self.lines.values().filter(|line| seen.insert(format!("{line:?}"))).cloned().collect();
        let mut unknown = 0;
        self.reading.lines.retain(|line| {
            let is_unknown = matches!(line.fate, Fate::Unknown { .. });
            unknown += usize::from(is_unknown);
            !is_unknown || unknown <= MAX_UNKNOWN_LINES
        });
        self.reading.others = self.input.entries.len() - self.lines.len() + unknown.saturating_sub(MAX_UNKNOWN_LINES);
    }
}

fn knob_of(role: Role) -> Option<&'static str> {
    match role {
        Role::Sets(knob) | Role::Milliseconds(knob) | Role::Unless(knob) => Some(knob),
        Role::Wan => Some("profile"),
        Role::Proposed(..) | Role::Ignored(_) => None,
    }
}

/// The full path of a product's key, as [`Entry::keys`] spells it.
fn path_of(product: &Product, name: &str) -> String {
    if product.section.is_empty() { name.replace("--", "-") } else { format!("{}.{name}", product.section) }
}

/// Returns `entry` with its alias keys added. In a resource of `kind`, `spec.replicas` is also `Kind:spec.replicas`.
fn with_aliases(schema: &Schema, entry: &Entry, kind: Option<&&str>, is_excerpt: bool) -> Entry {
    const MAX_KIND_BYTES: usize = 64;
    let mut aliased = entry.clone();
    let field = entry.keys.iter().find(|key| key.starts_with("spec."));
    aliased
        .keys
        .extend(kind.filter(|kind| kind.len() < MAX_KIND_BYTES).zip(field).map(|(kind, key)| format!("{kind}:{key}")));
    aliased.keys.extend(entry.keys.iter().filter_map(|key| (schema.alias)(key)));
    // URLs shared by earlier releases, and excerpts pasted from inside a block, omit the block's name.
    if is_excerpt && entry.path.len() == 1 {
        let key = schema.product.keys.iter().find(|key| letters(key.name) == letters(entry.name()));
        aliased.keys.extend(key.map(|key| path_of(&schema.product, key.name)));
    }
    aliased
}
