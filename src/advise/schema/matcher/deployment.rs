//! Determines the product's deployment tool and version from the input.

use super::Matcher;
use crate::advise::extract::{Entry, Tool, Version};
use crate::advise::messages::{self, fill};
use crate::advise::schema::identify::Overrides;

/// The keys of Helm values under which `image.tag` or `tag` is the product's own.
const IMAGE_OWNERS: [&str; 6] = ["values", "valuesObject", "speaker", "alertmanagerSpec", "redisCluster", "global"];
/// The endings of a release's archive or package. A `.tgz` is usually a Helm chart, which has its own version.
const ARCHIVE_ENDINGS: [&str; 5] = [".tar.gz", ".tar.xz", ".zip", ".deb", ".rpm"];

impl Matcher<'_> {
    pub fn is_for(&self, tool: Tool) -> bool {
        self.input.tools.contains(&tool)
    }

    /// Whether the input installs the Helm chart called `name`.
    pub fn has_chart(&self, name: &str) -> bool {
        self.launches().any(|launch| launch.is_chart && launch.by == name)
    }

    pub fn chart_version(&self) -> Option<Version> {
        self.launches().filter(|launch| launch.is_chart).find_map(|launch| launch.version)
    }

    /// The product's version as the input writes it.
    pub(super) fn written_version(&self) -> Option<Version> {
        self.version_numbers().into_iter().find(|version| self.schema.signature.is_release(*version))
    }

    /// The numbers in the product's image tags, then those in variables and an operator's resource, then the one that
    /// a script installs.
    fn version_numbers(&self) -> Vec<Version> {
        let name = self.schema.signature.program.name;
        let is_own_tag = |entry: &&Entry| {
            let owner = entry.path.iter().rev().skip(1).find(|key| *key != "image");
            owner.is_none_or(|owner| owner == name || IMAGE_OWNERS.contains(&owner.as_str()))
        };
        // Ignore tags if there is a repository: that image was recognized already, or belongs to another program.
        let tags = self.find("*image.tag tag").into_iter().filter(is_own_tag).filter(|_| !self.has("image.repository"));
        let fields = format!("{name}_version Alertmanager:spec.version alertmanagerSpec.version *.serverVersion");
        // A variable such as `consul_version` may be there to pin the chart, which has its own numbers.
        let chart = self.chart_version();
        let fields = self.find(&fields).into_iter().filter(|entry| Version::parse(&entry.value) != chart);
        let written = fields.chain(tags).filter_map(|entry| Version::parse(&entry.value));
        let images = self.launches().filter(|launch| !launch.is_chart).filter_map(|launch| launch.version);
        images.chain(written).chain(self.installed_version()).collect()
    }

    /// The version in the name of a release's archive, or else in a variable such as `CASSANDRA_VERSION`. Returns
    /// `None` if there are several.
    fn installed_version(&self) -> Option<Version> {
        // Beside a chart, the variable may hold the chart's version, and the archive may provide only the client.
        if self.launches().any(|launch| launch.is_chart) {
            return None;
        }
        let name = self.schema.signature.program.name;
        let mut versions: Vec<_> = self.words().filter_map(|word| version_in_path(word, name)).collect();
        if versions.is_empty() {
            let variables = self.find(&format!("{}_VERSION", name.to_ascii_uppercase()));
            versions.extend(variables.iter().filter_map(|entry| Version::parse(&entry.value)));
        }
        versions.dedup();
        if let [version] = versions[..] { Some(version) } else { None }
    }

    /// The product's version, as written or as it follows from the chart's.
    pub fn pinned_version(&self) -> Option<Version> {
        self.written_version().or_else(|| self.chart_version().and_then(self.schema.signature.version_in_chart))
    }

    /// Makes [`Self::settings`] pin the same version as the input.
    pub fn keep_version(&mut self) {
        if let Some(version) = self.pinned_version() {
            self.keep(&format!("image={}:{version}", self.schema.signature.program.name));
        }
    }

    /// Whether the input refers to files that it does not include.
    pub fn is_incomplete(&self) -> bool {
        self.input.lacks_file
    }

    /// Records that a default turns gossip off, or only warns if a missing file may override that default.
    pub fn turn_off_by_default(&mut self, why: String, setting: &str) {
        if self.is_incomplete() {
            self.warn(messages::UNLESS_ELSEWHERE, &[&why]);
        } else {
            self.off = Some(why);
            self.keep(setting);
        }
    }

    /// Maps the product's [`Overrides`] flags to the keys of its file, or warns if the product would ignore the flags.
    pub(super) fn resolve_overrides(&mut self, version: Option<Version>) {
        let Some(Overrides { prefix, switch, since }) = self.schema.signature.overrides else { return };
        let flags = format!("{prefix}*");
        if version.is_some_and(|version| version.is_before(since)) {
            self.reject(&flags, messages::NOT_IN_VERSION);
        } else if self.switch(switch) == Some(true) {
            for entry in self.entries.values_mut() {
                let key = entry.name().strip_prefix(prefix).map(String::from);
                entry.keys.extend(key);
            }
        } else {
            self.reject(&flags, &fill(messages::NEEDS_SWITCH, &[&format!("{switch}=true")]));
        }
    }

    /// Applies the rules that hold for every product.
    pub(super) fn check_deployment(&mut self) {
        let name = self.schema.signature.program.name;
        if self.switch(&format!("{name}.enabled")) == Some(false) && !self.has("spec.containers services") {
            self.turn_off(&format!("{name}.enabled=false"));
        }
        if self.is_incomplete() {
            self.warn(messages::FILE_MISSING, &[]);
        }
        if let Some(script) = self.missing_script().map(String::from) {
            self.warn(messages::SCRIPT_MISSING, &[&script]);
        }
        let signature = self.schema.signature;
        if let Some(unknown) = self.version_numbers().into_iter().find(|version| !signature.is_release(*version)) {
            self.warn(messages::UNKNOWN_VERSION, &[&unknown.to_string(), signature.label]);
        }
    }

    /// Warns about applied variables, such as `consul_gossip_lan_probe_interval`, that no common image or role reads.
    pub(super) fn check_variables(&mut self, taken: &[usize]) {
        let is_unread = |index: &usize| self.schema.signature.is_unread_variable(self.entries[index].name());
        // Do not warn if a file or flag has the same value, which suggests that the variable is passed on.
        if taken.iter().all(is_unread) {
            let names: Vec<_> = taken.iter().map(|index| self.entries[index].name().to_string()).collect();
            self.reading.remarks.extend(names.iter().map(|name| fill(messages::IMAGE_VARIABLE, &[name])));
        }
    }
}

/// Reads the version from a release's archive, such as `consul_1.6.1_linux_amd64.zip`, or from the directory that it
/// unpacks to, as in `/opt/apache-cassandra-5.0.2/bin/cassandra`.
fn version_in_path(path: &str, product: &str) -> Option<Version> {
    let path = path.trim_end_matches([';', ')', '&']);
    let archive = ARCHIVE_ENDINGS.iter().find_map(|ending| path.strip_suffix(ending));
    let release = archive.or_else(|| Some(path.rsplit_once("/bin/")?.0))?;
    let name = release.rsplit('/').next()?.trim_start_matches("apache-");
    let number = name.strip_prefix(product)?.strip_prefix(['-', '_'])?.split('_').next()?;
    // A release has three numbers. A single one is more likely a node's, as in `cassandra-3.tar.gz`.
    Version::parse(number).filter(|version| version.patch.is_some())
}
