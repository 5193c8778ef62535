//! Refuses an input that can configure a node in more than one way.
//!
//! An answer assumes that all members share one configuration. So each branch of a template or a script, and each node
//! that the input launches, is read on its own, and all must agree on every setting that the answer depends on.

use super::config::Refusal;
use super::extract::{Entry, File, Input, Program, extract};
use super::messages::{self, fill};
use super::parse::branches::{conditions, shell_conditions};
use super::renderings::renderings;
use super::schema::{Dependency, Identification, Matcher, REPLICAS_FLAG, Schema, Signature, Source};
use std::collections::{BTreeMap, BTreeSet};

/// The switch without which Redis and Valkey form no cluster.
const CLUSTER_MODE: &str = "cluster-enabled";
/// The number of nodes with differently written settings that are compared.
const MAX_NODES: usize = 16;

/// Matches inputs against the schema of one product.
pub struct Reader<'a> {
    pub schema: &'static Schema,
    pub signatures: &'a [&'static Signature],
    pub programs: &'a [Program],
    pub is_excerpt: bool,
}

impl Reader<'_> {
    pub fn run<'a>(&self, input: &'a Input) -> Matcher<'a> {
        let found = Identification::new(input, self.signatures);
        Matcher::run(self.schema, input, &|entry| !found.belongs_to_other(entry, self.program()), self.is_excerpt)
    }

    fn program(&self) -> &'static str {
        self.schema.signature.program.name
    }

    /// Checks that all branches and nodes agree. `whole` has read all of them together.
    ///
    /// Returns one rendering of a template in which gossip is on, or `None` if there is none. Also fails if gossip is
    /// off in another one, unless the user `has_chosen` the product.
    pub fn check(&self, files: &[File], whole: &Matcher, has_chosen: bool) -> Result<Option<Input>, Refusal> {
        let mut branches = Agreement::new(messages::BRANCHES_DIFFER);
        let mut agreed = None;
        let mut can_be_off = false;
        for rendering in renderings(files, &conditions) {
            let input = extract(&rendering, self.programs)?;
            // A condition around the whole file only decides whether the file exists.
            if input.entries.is_empty() {
                continue;
            }
            let branch = self.run(&input);
            // Conditions that look independent may never hold together.
            if branch.is_contradictory {
                continue;
            }
            branch.invalid.clone().map_or(Ok(()), Err)?;
            if is_off(&branch, whole) {
                can_be_off = true;
                continue;
            }
            branches.add(&branch, MayOmit::Nothing)?;
            self.check_nodes(&branch)?;
            if agreed.is_none() {
                self.check_scripts(&rendering, &branch)?;
                agreed = Some(input);
            }
        }
        if agreed.is_none() {
            self.check_nodes(whole)?;
            self.check_scripts(files, whole)?;
        } else if can_be_off && !has_chosen {
            let refusal = Refusal::new(messages::OFF_IN_BRANCH.into(), vec![self.schema.product.name]);
            return Err(Refusal { off: true, ..refusal });
        }
        Ok(agreed)
    }

    /// Checks the branches of the shell conditions that mention a setting.
    fn check_scripts(&self, files: &[File], whole: &Matcher) -> Result<(), String> {
        let names: BTreeSet<_> = whole.used_entries().map(|(_, entry)| entry.name()).collect();
        let deciding = |text: &str| {
            let mut found = shell_conditions(text);
            found.retain(|condition| names.iter().any(|name| text[condition.span.clone()].contains(name)));
            found
        };
        let runs_command = |matcher: &Matcher| matcher.launches().any(|launch| !launch.is_image);
        let mut branches = Agreement::new(messages::BRANCHES_DIFFER);
        for rendering in renderings(files, &deciding) {
            let input = extract(&rendering, self.programs)?;
            let branch = self.run(&input);
            // A script also has branches that stop the product, keep an existing file or take a value from outside.
            let starts_nothing = Identification::new(&input, self.signatures).candidates.is_empty()
                || runs_command(whole) && !runs_command(&branch);
            let is_unknown = branch.invalid.is_some() || lacks_file(&branch) && !lacks_file(whole);
            if !starts_nothing && !is_unknown && !is_off(&branch, whole) {
                branches.add(&branch, MayOmit::Replicas)?;
            }
        }
        Ok(())
    }

    /// Checks the nodes that the input launches, and the nodes' files that it embeds.
    fn check_nodes(&self, whole: &Matcher) -> Result<(), String> {
        for nodes in [self.launched_nodes(whole), embedded_nodes(whole)] {
            let mut agreement = Agreement::new(messages::NODES_DIFFER);
            for input in &nodes {
                let node = self.run(input);
                // A component that uses no ring, such as Mimir's query scheduler, does not join the others.
                let is_outside = whole.has("memberlist.join_members") && !node.has("memberlist");
                if !is_outside && !is_off(&node, whole) {
                    node.invalid.clone().map_or(Ok(()), Err)?;
                    agreement.add(&node, MayOmit::of_node(&node))?;
                }
            }
        }
        Ok(())
    }

    /// Returns the input as each launched node sees it: without the containers and commands of the other nodes.
    fn launched_nodes(&self, whole: &Matcher) -> Vec<Input> {
        let Input { sites, launches, .. } = whole.input;
        let mut written = BTreeMap::<usize, Vec<String>>::new();
        for (_, entry) in whole.used_entries() {
            let Some(site) = entry.origin.site else { continue };
            written.entry(site).or_default().push(assignment(entry));
        }
        let is_node = |site: &usize| sites.list[*site].server == Some(self.program()) || written.contains_key(site);
        let mut nodes: BTreeSet<_> = (0..sites.list.len()).filter(is_node).collect();
        let outer: BTreeSet<_> = nodes.iter().flat_map(|node| sites.around(Some(*node)).skip(1)).collect();
        nodes.retain(|node| !outer.contains(node));
        for launch in launches {
            if let (Some(site), Some(version)) = (launch.site, launch.version) {
                written.entry(site).or_default().push(version.to_string());
            }
        }
        let texts = |node| sites.around(Some(node)).filter_map(|site| written.get(&site)).flatten().cloned().collect();
        let view = |node| {
            let own: Vec<_> = sites.around(Some(node)).collect();
            let is_foreign = |site: usize| (nodes.contains(&site) || outer.contains(&site)) && !own.contains(&site);
            let mut input = whole.input.clone();
            input.entries.retain(|entry| !sites.around(entry.origin.site).any(is_foreign));
            input.launches.retain(|launch| !sites.around(launch.site).any(is_foreign));
            // The first image gives the version.
            input.launches.sort_by_key(|launch| !launch.site.is_some_and(|site| own.contains(&site)));
            input
        };
        distinct(nodes.iter().map(|node| (*node, texts(*node)))).into_iter().map(view).collect()
    }
}

/// Returns the input with one redis.conf at a time, if it embeds several that turn cluster mode on, as a ConfigMap or a
/// script with a file for each node does.
fn embedded_nodes(whole: &Matcher) -> Vec<Input> {
    let is_embedded: BTreeSet<_> =
        whole.input.texts.iter().filter(|text| text.is_embedded).flat_map(|text| text.entries.clone()).collect();
    let used: BTreeMap<_, _> = whole.used_entries().collect();
    let is_switch = |index: &usize| {
        is_embedded.contains(index) && used.get(index).is_some_and(|it| it.name().eq_ignore_ascii_case(CLUSTER_MODE))
    };
    let mut nodes = whole.input.whole_documents();
    nodes.retain(|_, entries| entries.iter().any(is_switch));
    let of_nodes: BTreeSet<_> = nodes.values().flatten().collect();
    let written = |entries: &[usize]| entries.iter().filter_map(|index| Some(assignment(used.get(index)?))).collect();
    let view = |document| {
        let mut input = whole.input.clone();
        let own = &nodes[&document];
        // A file that several nodes include can stand at another place in each.
        let positions: BTreeSet<_> = own.iter().map(|index| input.entries[*index].position).collect();
        for (index, position) in own.iter().zip(positions) {
            input.entries[*index].position = position;
            input.entries[*index].origin.document = document;
        }
        let is_kept = |(index, entry): &(usize, Entry)| entry.origin.document == document || !of_nodes.contains(index);
        input.entries = input.entries.into_iter().enumerate().filter(is_kept).map(|(_, entry)| entry).collect();
        input
    };
    distinct(nodes.iter().map(|(document, entries)| (*document, written(entries)))).into_iter().map(view).collect()
}

fn assignment(entry: &Entry) -> String {
    format!("{}={}", entry.name(), entry.value)
}

/// Returns one of the `nodes` for each way in which their settings are written, or none if there is only one way.
fn distinct(nodes: impl Iterator<Item = (usize, Vec<String>)>) -> Vec<usize> {
    let mut seen = BTreeSet::new();
    let nodes: Vec<_> =
        nodes.filter_map(|(node, written)| seen.insert(written).then_some(node)).take(MAX_NODES).collect();
    if nodes.len() > 1 { nodes } else { Vec::new() }
}

/// Whether gossip is off in one `part` of the input. Cluster mode is assumed for an excerpt, but not for a part that
/// leaves out the switch that another part has.
fn is_off(part: &Matcher, whole: &Matcher) -> bool {
    part.off.is_some() || whole.has(CLUSTER_MODE) && !part.has(CLUSTER_MODE)
}

/// Whether two readings agree on every setting.
pub fn agree(one: &Matcher, other: &Matcher) -> bool {
    let mut agreement = Agreement::new("");
    agreement.add(one, MayOmit::Nothing).and(agreement.add(other, MayOmit::Nothing)).is_ok()
}

fn lacks_file(matcher: &Matcher) -> bool {
    matcher.reading.remarks.iter().any(|it| it == messages::FILE_MISSING)
}

/// The settings that a reading may leave out, although another one has them.
#[derive(Clone, Copy, PartialEq)]
enum MayOmit {
    Nothing,
    /// Only the command that creates a cluster names its replicas.
    Replicas,
    /// Also the version and the ring's settings, which only some components use. A distributor judges the ingesters'
    /// health by its own timeout.
    Unused {
        is_distributor: bool,
    },
    /// The node reads a file that the input lacks.
    Anything,
}

impl MayOmit {
    fn of_node(node: &Matcher) -> Self {
        let targets = node.find("target -target");
        let mut names = targets.iter().flat_map(|entry| entry.value.split(','));
        // A command without a target runs `all`.
        let is_default = targets.is_empty() && node.launches().any(|launch| !launch.is_image);
        let is_distributor = is_default || names.any(|name| ["all", "distributor", "write"].contains(&name));
        if lacks_file(node) { Self::Anything } else { Self::Unused { is_distributor } }
    }

    fn includes(self, setting: &str) -> bool {
        match self {
            Self::Nothing => false,
            Self::Replicas => setting == REPLICAS_FLAG,
            Self::Unused { is_distributor: true } if setting.ends_with("heartbeat_timeout") => false,
            Self::Unused { .. } => {
                [REPLICAS_FLAG, "version"].contains(&setting)
                    || setting.contains(".ring.")
                    || setting.contains("heartbeat")
            }
            Self::Anything => true,
        }
    }
}

/// The settings that an answer would depend on.
type Reading = (Vec<Dependency>, MayOmit);

/// The settings of several readings that agree.
struct Agreement {
    readings: Vec<Reading>,
    /// The error message, with places for a setting and its two values.
    message: &'static str,
}

impl Agreement {
    fn new(message: &'static str) -> Self {
        Self { readings: Vec::new(), message }
    }

    /// Adds a reading. Fails if it differs from an earlier one.
    fn add(&mut self, matcher: &Matcher, may_omit: MayOmit) -> Result<(), String> {
        let mut settings = matcher.depends_on.clone();
        // The answer depends on a release or a chart only through the version that is modeled, and the other settings.
        settings.retain(|it| it.setting != "chart");
        settings.iter_mut().filter(|it| it.setting == "version").for_each(|it| it.value = matcher.version.into());
        let reading = (settings, may_omit);
        if let Some(message) = self.readings.iter().find_map(|earlier| self.difference(earlier, &reading)) {
            return Err(message);
        }
        if !self.readings.contains(&reading) {
            self.readings.push(reading);
        }
        Ok(())
    }

    fn difference(&self, first: &Reading, second: &Reading) -> Option<String> {
        first.0.iter().chain(&second.0).find_map(|Dependency { setting, .. }| {
            let [one, other] = [first, second].map(|(settings, may_omit)| {
                let found = settings.iter().find(|it| it.setting == *setting);
                let found = found.cloned().unwrap_or_else(|| Dependency::new(setting, "\"\"", false));
                Some(found).filter(|it| it.source == Source::File || !may_omit.includes(setting))
            });
            let (one, other) = one.zip(other)?;
            (!one.has_value_of(&other)).then(|| fill(self.message, &[setting, &one.value, &other.value]))
        })
    }
}
