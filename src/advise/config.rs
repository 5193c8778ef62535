//! Reads configuration files in three stages (parse, extract, schema), and returns a [`Config`] or a [`Refusal`].

use super::agreement::{Reader, agree};
use super::extract::{Entry, File, Input, JSON_FLAG, Layer, Tool, describe, extract, split_skipped};
use super::messages::{self, fill, list};
use super::parse::{Fault, Format};
use super::schema::{
    self, Candidate, Dependency, Identification, Matcher, Reading, Ring, SCHEMAS, Schema, Signature, Source,
};
use crate::knob::Problem;
use crate::text::escape_controls;
use serde::Serialize;
use std::collections::BTreeSet;

/// The maximum number of skipped directory entries that a warning lists.
const MAX_SKIPPED_NAMES: usize = 50;
/// Files that macOS and Windows add to directories. No user put them there, so no warning names them.
const DESKTOP_FILES: [&str; 3] = [".DS_Store", "Thumbs.db", "desktop.ini"];
/// The maximum number of syntax errors that get a warning of their own.
const MAX_SYNTAX_WARNINGS: usize = 10;

/// A product's configuration.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Config {
    /// The product, the resulting settings, the outcome for each key, and the warnings to show above the answer.
    pub reading: Reading,
    /// The evidence and assumptions behind the answer.
    pub basis: Basis,
    /// The hash ring, for the products that judge health by one.
    pub ring: Option<Ring>,
    /// The settings that cannot be configured in the product version that the input pins.
    pub(super) locked: BTreeSet<&'static str>,
    /// The ring's replication factor, if its writes need a quorum.
    pub(super) replication_factor: Option<u32>,
}

/// The evidence and assumptions behind a prediction for a cluster.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Basis {
    /// The version that is modeled.
    pub version: &'static str,
    /// The evidence in the input that identified the product. Empty if there is none and the user chose the product.
    pub evidence: Vec<String>,
    /// Whether this model was compared with a real cluster of the product.
    pub validated: bool,
    /// A sentence for the user that says whether and how the model was validated.
    pub validation: String,
    /// Notes on the answer's assumptions and omissions, one sentence each.
    pub notes: Vec<&'static str>,
    /// Other products that the same input can be read as.
    pub alternatives: Vec<&'static str>,
    /// `key=value` lines that reproduce this answer for this product. They hold no names, addresses or secrets.
    pub settings: Vec<String>,
    /// Every setting that the answer depends on: those from the input, then the assumed ones.
    pub depends_on: Vec<Dependency>,
    /// The deployment tool that the input is written for. With one, the input is not the final configuration.
    pub tool: Option<Tool>,
}

/// An error that explains why the input cannot be analyzed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[doc(alias = "error")]
pub struct Refusal {
    /// The explanation.
    #[serde(flatten)]
    pub problem: Problem,
    /// The products that the user can choose from to get an answer.
    pub candidates: Vec<&'static str>,
    /// Whether the input turns gossip off, so that choosing the candidate gives only a hypothetical answer.
    pub off: bool,
    /// The warnings that the explanation ends with.
    pub remarks: Vec<String>,
    /// Whether the input was read as a product that is not supported.
    #[serde(skip)]
    pub is_unsupported: bool,
}

impl From<String> for Refusal {
    fn from(message: String) -> Self {
        Self::new(message, Vec::new())
    }
}

impl Refusal {
    pub(super) fn new(message: String, candidates: Vec<&'static str>) -> Self {
        Self {
            problem: Problem::new("file", message),
            candidates,
            off: false,
            remarks: Vec::new(),
            is_unsupported: false,
        }
    }

    /// Returns the error for an input larger than [`MAX_INPUT_BYTES`](super::MAX_INPUT_BYTES).
    pub fn too_large() -> Self {
        Self::new(messages::TOO_LARGE.to_string(), Vec::new())
    }
}

impl Config {
    /// Reads `files` as one configuration, in which later files override earlier ones.
    ///
    /// Without `product`, fails unless the files identify exactly one supported product, with gossip turned on.
    /// Always fails if Redis would reject a line, if a decisive setting is invalid or unresolved, or if any setting
    /// that the answer depends on differs between branches or nodes.
    pub fn read(files: &[File], product: Option<&str>) -> Result<Self, Refusal> {
        let (files, skipped) = split_skipped(files);
        let mut result = Self::read_texts(&files, product);
        if let Some(warning) = skipped_warning(skipped) {
            match &mut result {
                Ok(config) => config.reading.remarks.push(warning),
                Err(refusal) => {
                    refusal.problem.message += &format!(" {warning}");
                    refusal.remarks.push(warning);
                }
            }
        }
        result
    }

    /// Returns whether `file` has evidence of any known product, supported or not.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn is_recognized(file: File) -> bool {
        let signatures = schema::signatures();
        let programs: Vec<_> = signatures.iter().map(|signature| signature.program).collect();
        let Ok(input) = extract(&[file], &programs) else { return false };
        !Identification::new(&input, &signatures).candidates.is_empty()
    }

    fn read_texts(files: &[File], product: Option<&str>) -> Result<Self, Refusal> {
        let signatures = schema::signatures();
        let programs: Vec<_> = signatures.iter().map(|signature| signature.program).collect();
        let input = extract(files, &programs)?;
        let found = Identification::new(&input, &signatures);
        let name = product.map_or_else(|| sole_product(&found, &input), Ok)?;
        let schema =
            schema::find(name).map_err(|problem| Refusal { problem, ..Refusal::new(String::new(), Vec::new()) })?;
        let program = schema.signature.program.name;
        let is_assignment =
            |entry: &Entry| entry.origin.format == Format::Lines && entry.origin.layer != Layer::Environment;
        let is_excerpt = found.candidates.is_empty() || product.is_some() && input.entries.iter().all(is_assignment);
        let reader = Reader { schema, signatures: &signatures, programs: &programs, is_excerpt };
        let mut matcher = reader.run(&input);
        let branch = reader.check(files, &matcher, product.is_some())?;
        // Branches that share a line, such as `{% if a %}5{% else %}5{% endif %}`, cannot be read together.
        if let Some(alone) = branch.as_ref().map(|branch| reader.run(branch))
            && (matcher.invalid.is_some() || matcher.off.is_some() || !agree(&matcher, &alone))
        {
            matcher = alone;
        }
        if let Some(message) = matcher.invalid.take() {
            return Err(message.into());
        }
        let tool = tool(&input, &matcher);
        let mut warnings = Vec::from_iter(tool.map(|tool| not_final(tool, schema.signature)));
        warnings.extend(input_warnings(&input, &matcher, files.len() > 1));
        match (matcher.off.take(), product) {
            (Some(why), None) => {
                let message = [&[why], &warnings[..]].concat().join(" ");
                let refusal = Refusal::new(message, vec![schema.product.name]);
                return Err(Refusal { off: true, remarks: warnings, ..refusal });
            }
            (Some(why), Some(_)) => warnings.insert(0, fill(messages::HYPOTHETICAL, &[&why])),
            (None, None) if name != program => warnings.push(messages::CONSUL_WAN.to_string()),
            (None, _) => {}
        }
        warnings.extend(product_warnings(&found, schema.signature));
        matcher.reading.remarks.splice(..0, warnings);
        let basis = basis(&matcher, &found, tool);
        let Matcher { reading, ring, locked, replication_factor, .. } = matcher;
        Ok(Self { reading, basis, ring, locked, replication_factor })
    }

    /// Returns an error if `members` nodes are too few for the Redis replica count that the input sets.
    pub fn check_size(&self, members: u32) -> Result<(), Problem> {
        let replicas = self.replicas().filter(|replicas| replicas.source == Source::File);
        let problem = replicas.and_then(|replicas| schema::size_problem(replicas.value.parse().ok()?, members));
        problem.map_or(Ok(()), |message| Err(Problem::new("nodes", message)))
    }

    /// The number of replicas per primary, for Redis and Valkey.
    pub(super) fn replicas(&self) -> Option<&Dependency> {
        self.basis.depends_on.iter().find(|dependency| dependency.setting == schema::REPLICAS_FLAG)
    }
}

/// Builds the warning that lists skipped directory entries. Subdirectories come first, and hidden files last.
fn skipped_warning(mut names: Vec<&str>) -> Option<String> {
    names.retain(|name| !DESKTOP_FILES.contains(name));
    names.sort_by_key(|name| (name.starts_with('.'), !name.ends_with('/'), *name));
    let names: Vec<_> = names.iter().map(|name| escape_controls(name).replace('\n', "\\n")).collect();
    (!names.is_empty()).then(|| fill(messages::SKIPPED, &[&list(&names, MAX_SKIPPED_NAMES)]))
}

/// Returns the outermost deployment tool, if the input is not final. MetalLB's custom resources do not count if the
/// speaker's manifest is in the input, because they only add addresses.
fn tool(input: &Input, matcher: &Matcher) -> Option<Tool> {
    let is_rendered = matcher.has("kind=DaemonSet") && matcher.has("METALLB_NODE_NAME");
    input.tools.first().copied().filter(|tool| *tool != Tool::Operator || !is_rendered)
}

fn not_final(tool: Tool, signature: &Signature) -> String {
    let warning = tool.warning();
    signature.live_config_source.map_or(warning.to_string(), |source| fill(messages::OR_LIVE, &[warning, source]))
}

fn unsupported(candidate: &Candidate) -> Option<String> {
    candidate.signature.unsupported.map(|message| {
        if message.contains('#') { fill(message, &[candidate.signature.label]) } else { message.to_string() }
    })
}

fn supported(found: &Identification) -> Vec<&'static Signature> {
    found.candidates.iter().map(|candidate| candidate.signature).filter(|it| it.unsupported.is_none()).collect()
}

fn labels(signatures: &[&Signature]) -> String {
    signatures.iter().map(|signature| signature.label).collect::<Vec<_>>().join(", ")
}

fn sole_product(found: &Identification, input: &Input) -> Result<&'static str, Refusal> {
    let supported = supported(found);
    let names: Vec<_> = supported.iter().map(|signature| signature.program.name).collect();
    match names[..] {
        ["consul"] if schema::tunes_only_wan(input) => Ok("consul-wan"),
        [name] => Ok(name),
        [] if let Some(message) = found.candidates.iter().find_map(unsupported) => {
            Err(Refusal { is_unsupported: true, ..Refusal::new(message, names) })
        }
        [] => {
            // Any file of `key = value` lines is read as HCL, and a syntax error hides only its own line.
            let fault = input.faults.iter().find(|(_, fault)| !matches!(fault, Fault::Syntax(_, "HCL")));
            let message = fault.map_or(messages::UNRECOGNIZED.into(), |(_, fault)| describe(*fault));
            Err(Refusal::new(message, SCHEMAS.iter().map(|schema| schema.product.name).collect()))
        }
        _ => Err(Refusal::new(fill(messages::AMBIGUOUS, &[&labels(&supported)]), names)),
    }
}

/// Warns about the parts of the input that could not be read exactly.
fn input_warnings(input: &Input, matcher: &Matcher, names_files: bool) -> Vec<String> {
    let files = input.faults.iter().map(|(name, fault)| {
        if names_files || name == JSON_FLAG {
            fill(messages::IN_FILE, &[name, &describe(*fault)])
        } else {
            describe(*fault)
        }
    });
    let relevant = input.embedded_faults.iter().filter(|(entries, _)| entries.clone().any(|at| matcher.is_listed(at)));
    let embedded = relevant.map(|(_, fault)| fill(messages::IN_EMBEDDED_FILE, &[&describe(*fault)]));
    let mut warnings: Vec<_> = files.chain(embedded).map(|fault| fill(messages::PARTLY_READ, &[&fault])).collect();
    if warnings.len() > MAX_SYNTAX_WARNINGS {
        let more = warnings.split_off(MAX_SYNTAX_WARNINGS).len();
        warnings.push(fill(messages::MORE_SYNTAX_ERRORS, &[&more.to_string()]));
    }
    warnings.extend_from_slice(&matcher.unread);
    warnings
}

/// Returns warnings for unsupported products in the input, and for a `chosen` product that contradicts the evidence.
fn product_warnings(found: &Identification, chosen: &Signature) -> Vec<String> {
    let mut warnings: Vec<_> = found.candidates.iter().filter_map(unsupported).collect();
    let supported = supported(found);
    let fits = |other: &&Signature| [Some(chosen.program.name), chosen.fork_of].contains(&Some(other.program.name));
    if !supported.is_empty() && !supported.iter().any(fits) {
        warnings.push(fill(messages::LOOKS_LIKE, &[&labels(&supported), chosen.label]));
    }
    warnings
}

fn basis(matcher: &Matcher, found: &Identification, tool: Option<Tool>) -> Basis {
    let Schema { product, signature, .. } = matcher.schema;
    let measured = matcher.measured;
    let validation = match (measured, product.protocol) {
        (Some(release), _) => fill(messages::VALIDATED, &[&format!("{} {release}", signature.label)]),
        (None, "swim" | "serf") => fill(messages::LIBRARY_VALIDATED, &[product.label]),
        (None, _) => fill(messages::NOT_VALIDATED, &[&format!("{} {}", signature.label, matcher.version)]),
    };
    let family = |signature: &Signature| signature.fork_of.unwrap_or(signature.program.name);
    let is_alternative = |other: &&Schema| {
        other.product.name != product.name
            && (family(other.signature) == family(signature) || found.candidate(other.product.name).is_some())
    };
    let assignment = |(key, value): (&String, &String)| format!("{}={value}", schema::as_typed(key));
    Basis {
        version: matcher.version,
        evidence: found.candidate(signature.program.name).map(|it| it.evidence.clone()).unwrap_or_default(),
        validated: measured.is_some(),
        validation,
        notes: matcher.notes.clone(),
        alternatives: SCHEMAS.iter().filter(is_alternative).map(|other| other.product.name).collect(),
        settings: matcher.settings.iter().map(assignment).collect(),
        depends_on: matcher.depends_on.clone(),
        tool,
    }
}
