//! Finds the products that an input gives positive evidence for. Nothing is scored or ranked.
//!
//! A product is a candidate if the input runs it, or has a key that only this product has. A document that only has
//! keys common to several products makes candidates of those that have them all, unless it is named after one of them.

use crate::advise::extract::{Entry, Input, Layer, Pattern, Program, Version};
use crate::advise::messages::{BY_COMMAND, BY_IMAGE, BY_NAME, fill};
use crate::advise::parse::Format;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of pieces of evidence to list for a product.
const MAX_EVIDENCE: usize = 3;

/// How to recognize a program. The strings are lists of [`Pattern`]s.
#[derive(Debug)]
pub struct Signature {
    pub program: Program,
    pub label: &'static str,
    /// The formats of the program's own configuration file.
    pub formats: &'static [Format],
    pub ignores_case: bool,
    /// Keys, flags and variables that identify the program in any format.
    pub marks: &'static [&'static str],
    /// Keys that identify the program in its own configuration file.
    pub file_marks: &'static str,
    /// Keys that identify the program in Helm values, Ansible variables or an operator's resource.
    pub chart_marks: &'static str,
    /// Keys of the program's configuration file that other software has too.
    pub common_keys: &'static str,
    /// The original program, if this one is a fork that accepts the same configuration.
    pub fork_of: Option<&'static str>,
    /// Settings that only the original has. Finding one means that the input configures the original too.
    pub never_has: &'static str,
    /// The command-line flags that can override any key of the configuration file.
    pub overrides: Option<Overrides>,
    /// The error message, if the program is not supported.
    pub unsupported: Option<&'static str>,
    /// The first version that has a key, for the keys that older versions lack. `*` stands for all other keys.
    pub since: &'static [(&'static str, Version)],
    /// The last minor version of each major one, or [`Self::ONGOING`]. Any other tag is a vendor's own number.
    pub releases: &'static [(u32, u32)],
    /// Maps a version of the program's Helm chart to the program's version, where that is known.
    pub version_in_chart: fn(Version) -> Option<Version>,
    /// Prefixes of the variables that common images and Ansible roles pass on to the program.
    pub variables: &'static [&'static str],
    /// The URL path or command by which a running node reports its settings.
    pub live_config_source: Option<&'static str>,
}

/// Flags that consist of a prefix and a key of the product's file.
#[derive(Clone, Copy, Debug)]
pub struct Overrides {
    pub prefix: &'static str,
    /// The flag that enables these overrides.
    pub switch: &'static str,
    /// The first version that supports these overrides.
    pub since: Version,
}

impl Signature {
    /// Whether one of `entries` is a setting that this program [never has](Self::never_has).
    fn is_ruled_out_by<'a>(&self, entries: impl IntoIterator<Item = &'a Entry>) -> bool {
        let patterns = Pattern::list(self.never_has, true);
        entries.into_iter().any(|entry| patterns.iter().any(|pattern| pattern.matches(entry)))
    }

    /// The placeholder for the last minor version of a release series that is still maintained.
    pub const ONGOING: u32 = u32::MAX;

    pub const BLANK: Self = Self {
        program: Program { name: "", images: &[], commands: &[] },
        label: "",
        formats: &[Format::Yaml, Format::Json],
        ignores_case: false,
        marks: &[],
        file_marks: "",
        chart_marks: "",
        common_keys: "",
        fork_of: None,
        never_has: "",
        overrides: None,
        unsupported: None,
        since: &[],
        releases: &[],
        version_in_chart: |_| None,
        variables: &[],
        live_config_source: None,
    };

    pub fn is_release(&self, version: Version) -> bool {
        self.releases.iter().any(|(major, last)| version.major == *major && version.minor.unwrap_or(0) <= *last)
    }

    /// Whether `name` is a variable that is named after this program, but that no common image or role passes on.
    pub fn is_unread_variable(&self, name: &str) -> bool {
        let prefix = name.split_once('_').map(|(prefix, _)| prefix.to_ascii_lowercase());
        prefix.is_some_and(|prefix| prefix == self.program.name || Some(prefix.as_str()) == self.fork_of)
            && !self.variables.iter().any(|known| name.starts_with(known))
    }
}

/// A signature's parsed patterns.
struct Patterns {
    signature: &'static Signature,
    anywhere: Vec<Pattern<'static>>,
    file: Vec<Pattern<'static>>,
    chart: Vec<Pattern<'static>>,
    common: Vec<Pattern<'static>>,
}

impl Patterns {
    fn new(signature: &'static Signature) -> Self {
        Self {
            signature,
            anywhere: signature.marks.iter().map(|mark| Pattern::new(mark, signature.ignores_case)).collect(),
            file: Pattern::list(signature.file_marks, signature.ignores_case),
            chart: Pattern::list(signature.chart_marks, false),
            common: Pattern::list(signature.common_keys, signature.ignores_case),
        }
    }

    fn is_own_file(&self, entry: &Entry) -> bool {
        self.signature.formats.contains(&entry.origin.format) && entry.origin.layer < Layer::Environment
    }

    fn mark(&self, entry: &Entry) -> Option<&'static str> {
        let file = if self.is_own_file(entry) { &self.file[..] } else { &[] };
        self.anywhere.iter().chain(file).chain(&self.chart).find(|mark| mark.matches(entry)).map(|mark| mark.text)
    }

    fn common_key(&self, entry: &Entry) -> Option<&'static str> {
        let keys = if self.is_own_file(entry) || entry.origin.layer == Layer::Flag { &self.common[..] } else { &[] };
        keys.iter().find(|key| key.matches(entry)).map(|key| key.text)
    }
}

/// A program that the input may configure.
#[derive(Debug)]
pub struct Candidate {
    pub signature: &'static Signature,
    /// Why this program is a candidate. Quotes only the signature, never the input.
    pub evidence: Vec<String>,
}

/// The evidence in one document.
#[derive(Default)]
struct Document {
    /// The programs whose identifying keys occur in the document.
    marked: BTreeSet<&'static str>,
    /// The document's keys that several programs may share, each with the programs that have that key.
    common: BTreeMap<&'static str, BTreeSet<&'static str>>,
    named_after: Option<&'static str>,
}

pub struct Identification {
    pub candidates: Vec<Candidate>,
    documents: BTreeMap<usize, Document>,
}

impl Identification {
    pub fn new(input: &Input, signatures: &[&'static Signature]) -> Self {
        let candidates = signatures.iter().map(|signature| Candidate { signature, evidence: Vec::new() }).collect();
        let mut found = Self { candidates, documents: BTreeMap::new() };
        for launch in &input.launches {
            found.add(launch.program, fill(if launch.is_image { BY_IMAGE } else { BY_COMMAND }, &[launch.by]));
        }
        let patterns: Vec<_> = signatures.iter().map(|signature| Patterns::new(signature)).collect();
        for entry in &input.entries {
            patterns.iter().for_each(|patterns| found.examine(entry, patterns));
        }
        let inferred: Vec<_> = found.documents.values().flat_map(|document| found.infer(document)).collect();
        inferred.into_iter().for_each(|(name, evidence)| found.add(name, evidence));
        found.candidates.retain(|candidate| !candidate.evidence.is_empty());
        // A fork also has its original's keys, so drop the original unless there is evidence that it runs too.
        let forks = found.candidates.iter().map(|fork| fork.signature);
        let forks = forks.filter(|fork| !fork.is_ruled_out_by(&input.entries));
        let mut explained: Vec<_> = forks.filter_map(|fork| fork.fork_of).collect();
        explained.retain(|name| !input.launches.iter().any(|launch| launch.program == *name && launch.is_image));
        found.candidates.retain(|candidate| !explained.contains(&candidate.signature.program.name));
        found
    }

    pub fn candidate(&self, name: &str) -> Option<&Candidate> {
        self.candidates.iter().find(|candidate| candidate.signature.program.name == name)
    }

    /// Whether `entry` configures a candidate other than `name`.
    pub fn belongs_to_other(&self, entry: &Entry, name: &str) -> bool {
        let marked = self.documents.get(&entry.origin.document).map(|document| &document.marked);
        let sole = marked.filter(|marked| marked.len() == 1).and_then(|marked| marked.first().copied());
        let owner = entry.origin.program.or(sole).or(entry.origin.named_after);
        let is_marked = entry.origin.program.is_none() && marked.is_some_and(|marked| marked.contains(name));
        !is_marked
            && self.candidate(name).is_some()
            && owner.is_some_and(|owner| owner != name && self.candidate(owner).is_some())
    }

    fn add(&mut self, name: &str, evidence: String) {
        if let Some(candidate) = self.candidates.iter_mut().find(|candidate| candidate.signature.program.name == name)
            && candidate.evidence.len() < MAX_EVIDENCE
            && !candidate.evidence.contains(&evidence)
        {
            candidate.evidence.push(evidence);
        }
    }

    fn examine(&mut self, entry: &Entry, patterns: &Patterns) {
        let (name, origin) = (patterns.signature.program.name, entry.origin);
        if origin.program.is_some_and(|program| program != name && Some(program) != patterns.signature.fork_of) {
            return;
        }
        if let Some(mark) = patterns.mark(entry) {
            let fits = |fork: &Signature| fork.fork_of == Some(name) && !fork.is_ruled_out_by([entry]);
            let is_fork = |other: &&str| self.candidate(other).is_some_and(|it| fits(it.signature));
            let (name, evidence) = match origin.named_after.filter(is_fork).filter(|_| origin.program.is_none()) {
                Some(fork) => (fork, fill(BY_NAME, &[mark, fork])),
                None => (name, mark.to_string()),
            };
            self.add(name, evidence);
            self.documents.entry(origin.document).or_default().marked.insert(name);
        } else if let Some(key) = patterns.common_key(entry) {
            let document = self.documents.entry(origin.document).or_default();
            document.common.entry(key).or_default().insert(name);
            document.named_after = origin.named_after;
        }
    }

    /// Returns the candidates that a document's common keys add, each with its evidence.
    fn infer(&self, document: &Document) -> Vec<(&'static str, String)> {
        let any: BTreeSet<&'static str> = document.common.values().flatten().copied().collect();
        let has_all = |name: &&str| document.common.values().all(|names| names.contains(name));
        let fitting: BTreeSet<_> = any.iter().copied().filter(has_all).collect();
        // If no one program has all the common keys, treat them as a coincidence, unless one is a memberlist key.
        let is_about_gossip = document.common.keys().any(|key| key.contains("memberlist"));
        let fitting = if fitting.is_empty() && is_about_gossip { any } else { fitting };
        let keys = document.common.keys().copied().take(MAX_EVIDENCE).collect::<Vec<_>>().join(" + ");
        let is_known = |name: &&str| self.candidate(name).is_some_and(|candidate| !candidate.evidence.is_empty());
        let has_other_evidence = self.candidates.iter().any(|candidate| !candidate.evidence.is_empty());
        let is_explained = fitting.iter().any(is_known) || has_other_evidence && !is_about_gossip;
        // One common key, such as `region`, could be from any software.
        let is_too_little = fitting.len() == 1 && document.common.len() == 1;
        match document.named_after.filter(|name| fitting.contains(name)) {
            _ if !document.marked.is_empty() => Vec::new(),
            Some(name) if is_about_gossip || !has_other_evidence => vec![(name, fill(BY_NAME, &[&keys, name]))],
            _ if is_explained || is_too_little => Vec::new(),
            _ => fitting.into_iter().map(|name| (name, keys.clone())).collect(),
        }
    }
}
