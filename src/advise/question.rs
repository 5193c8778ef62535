//! Builds the simulation runs for a cluster, and lists the setting changes to try.

use super::messages;
use super::products::Role;
use super::reading::{Reading, within};
use crate::knob::{Kind, Value};
use crate::lab::with_update;
use crate::registry;
use crate::settings::Setup;
use crate::time::{Duration, parse_duration};
use serde::Serialize;
use std::collections::BTreeMap;

/// A network topology for the cluster, such as one rack. Configuration files do not contain this.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct NetworkProfile {
    /// The topology's name on the command line and in URLs.
    pub name: &'static str,
    /// The simulator's network settings. Typical round trips are under 1 ms in a rack, 1 to 2 ms between the zones of a
    /// region, and 80 ms across the Atlantic.
    pub knobs: &'static [(&'static str, &'static str)],
}

/// The available topologies, from lowest to highest latency.
pub const NETWORK_PROFILES: &[NetworkProfile] = &[
    NetworkProfile { name: "rack", knobs: &[("latency", "1ms")] },
    NetworkProfile {
        name: "zones",
        knobs: &[("latency", "1ms"), ("zones", "3"), ("zone-latency", "500us..1ms"), ("loss", "0.01%")],
    },
    NetworkProfile {
        name: "continents",
        knobs: &[("latency", "1ms"), ("zones", "2"), ("zone-latency", "40ms..50ms"), ("loss", "0.5%")],
    },
];

/// A cluster to analyze: its configuration, size, network and pause length.
#[derive(Clone, Debug)]
pub struct Question<'a> {
    /// The cluster's configuration.
    pub reading: &'a Reading,
    /// The number of members.
    pub members: u32,
    /// The network topology.
    pub place: &'static NetworkProfile,
    /// How long a healthy member may pause.
    pub pause: Duration,
}

/// A proposed new value for one configuration key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Change {
    /// The key as the input spells it, or else as the product does.
    pub key: String,
    /// The simulator setting that the key maps to.
    pub knob: &'static str,
    /// The new value, in the simulator's syntax.
    pub value: String,
    /// The new value, in the syntax of the product's configuration.
    pub written: String,
    /// Whether the product hard-codes this value, so that users cannot change it.
    pub fixed: bool,
    /// A second setting that must change along with this one, and its value.
    pub also: Option<(&'static str, String)>,
}

/// The time of the crash or pause, for protocols that stagger the start of their members and need no warm-up.
const SOON: Duration = Duration::from_millis(2_370);
/// The time of the crash or pause, for protocols that need to warm up first.
const LATE: Duration = Duration::from_millis(20_370);
/// The length of an idle run: twice memberlist's default push/pull interval.
pub const IDLE: Duration = Duration::from_secs(60);

impl Question<'_> {
    /// Returns the setup of a run in which a member crashes.
    pub fn crash(&self, change: Option<&Change>) -> Setup {
        self.setup(change, with_update(vec![self.kill()]))
    }

    /// Returns a crash run for viewing in the page. It writes no update, because the page would focus on that instead.
    pub fn watched(&self) -> Setup {
        self.setup(None, vec![self.kill()])
    }

    fn kill(&self) -> String {
        format!("{} kill 1", self.event())
    }

    /// Returns the setup of a run in which a healthy member pauses. The run lasts until [`Question::settled`].
    ///
    /// The lab adds an update to any run without one, which would add traffic, so this schedules one after the end.
    pub fn pause(&self, change: Option<&Change>) -> Setup {
        let after = self.settled() + Duration::from_secs(1);
        let (event, thaw) = (self.event(), self.event() + self.pause);
        self.setup(change, vec![format!("{event} freeze 1"), format!("{thaw} thaw 1"), format!("{after} inject 1")])
    }

    /// Returns the setup of an idle run, which measures background traffic for 60 seconds.
    pub fn idle(&self, change: Option<&Change>) -> Setup {
        self.setup(change, vec![format!("{} inject 1", IDLE + Duration::from_secs(1))])
    }

    /// Returns whether the protocol has a graceful `leave` command.
    pub fn can_leave(&self) -> bool {
        self.entry().info.deeds.iter().any(|deed| deed.name == "leave")
    }

    /// Returns whether a replica should take over from a crashed member.
    pub(super) fn expects_failover(&self) -> bool {
        self.reading.product.protocol == "redis" && self.failover_obstacle().is_none()
    }

    /// Returns the reason why the configuration rules out a failover, if the product has one.
    pub(super) fn failover_obstacle(&self) -> Option<&'static str> {
        let knobs = self.reading.all_knobs(self.members);
        let is = |knob: &str, value: &str| knobs.get(knob).is_some_and(|set| set == value);
        if is("no-failover", "true") {
            return Some(messages::FAILOVER_DISABLED);
        }
        (is("replicas", "0") || is("masters", &self.members.to_string())).then_some(messages::NO_REPLICAS)
    }

    fn entry(&self) -> &'static registry::Entry {
        registry::BUILTIN.find(self.reading.product.protocol).expect("products run on protocols that there are")
    }

    /// Returns the time at which a member crashes or pauses.
    pub fn event(&self) -> Duration {
        if self.entry().knobs().iter().any(|knob| knob.name == "started-over") { SOON } else { LATE }
    }

    /// Returns the time by which the outcome of a pause is known: four probe intervals and 5 seconds after it ends.
    /// That lets the resumed member learn that it is suspected, and refute the suspicion.
    pub fn settled(&self) -> Duration {
        self.event() + self.pause + self.reading.probes(None).0 * 4 + Duration::from_secs(5)
    }

    fn setup(&self, change: Option<&Change>, commands: Vec<String>) -> Setup {
        let place = self.place.knobs.iter().map(|(knob, value)| (knob.to_string(), value.to_string()));
        let mut knobs: BTreeMap<String, String> = place.collect();
        knobs.extend(self.reading.all_knobs(self.members));
        knobs.extend(change.map(|change| (change.knob.to_string(), change.value.clone())));
        knobs.extend(change.and_then(|change| change.also.clone()).map(|(knob, value)| (knob.to_string(), value)));
        Setup {
            protocol: self.reading.product.protocol.to_string(),
            nodes: self.members.to_string(),
            seed: "1".to_string(),
            knobs,
            commands,
            ..Setup::default()
        }
    }

    /// Returns the changes to try. Each relevant key is tried at its usual value, and at half, twice and four times its
    /// current one. Values that the product hard-codes come last.
    pub fn changes(&self) -> Vec<Change> {
        let product = self.reading.product;
        let mut knobs: Vec<(&str, &'static str, bool)> =
            self.written_keys().into_iter().map(|(key, knob)| (key, knob, false)).collect();
        let settable = product.configurable().map(|(key, knob)| (key, knob, false));
        let fixed = product.built_in.iter().map(|setting| (setting.knob, setting.knob, true));
        for more in settable.chain(fixed) {
            if knobs.iter().all(|(_, knob, _)| *knob != more.1) {
                knobs.push(more);
            }
        }
        let mut changes: Vec<Change> =
            knobs.into_iter().flat_map(|(key, knob, fixed)| self.other_values(key, knob, fixed)).collect();
        changes.dedup();
        changes.retain_mut(|change| self.stays_consistent(change));
        changes
    }

    /// Returns the keys that the input sets, as it spells them. Omits variables that the product may never read.
    fn written_keys(&self) -> Vec<(&str, &'static str)> {
        let signature = super::schema::find(self.reading.product.name).ok().map(|schema| schema.signature);
        let mut keys = self.reading.applied();
        keys.retain(|(key, _)| !signature.is_some_and(|signature| signature.is_unread_variable(key)));
        keys
    }

    /// Keeps the probe timeout below the probe interval. An interval that is too short gets a timeout of half its
    /// length. Returns `false` for a timeout that is too long, so that the change is dropped.
    fn stays_consistent(&self, change: &mut Change) -> bool {
        let (interval, timeout) = self.reading.probes(Some((change.knob, &change.value)));
        if timeout < interval || !change.knob.starts_with("probe-") {
            return true;
        }
        if change.knob == "probe-interval" {
            let (applied, product) = (self.written_keys(), self.reading.product);
            let named = applied.into_iter().chain(product.configurable().map(|(key, knob)| (key as &str, knob)));
            let key =
                named.into_iter().find(|(_, knob)| *knob == "probe-timeout").map_or("probe-timeout", |(key, _)| key);
            let half = Duration::from_micros(interval.micros() / 2).to_string();
            change.written += &format!(" (and {key} {half})");
            change.also = Some(("probe-timeout", half));
        }
        change.knob == "probe-interval"
    }

    fn other_values(&self, key: &str, knob: &'static str, fixed: bool) -> Vec<Change> {
        let now = self.reading.all_knobs(self.members);
        if knob == "profile" && key.ends_with("profile") && !fixed {
            let others = ["lan", "wan"].into_iter().filter(|name| *name != now.get(knob).map_or("lan", String::as_str));
            let change = |name: &str| Change {
                key: key.into(),
                knob,
                value: name.into(),
                written: name.into(),
                fixed,
                also: None,
            };
            return others.map(change).collect();
        }
        if !AFFECT_DETECTION.contains(&knob) {
            return Vec::new();
        }
        let usual = self.reading.usual_value(knob);
        let current = now.get(knob).unwrap_or(&usual);
        let known = self.reading.product.knob(knob);
        let differs = |value: &String| {
            known.parse(value).is_ok_and(|value| Ok(value) != known.parse(current) && is_nonzero(known.kind, value))
        };
        let scaled = [0.5, 2.0, 4.0].into_iter().filter_map(|factor| scaled(current, factor));
        let values = std::iter::once(usual.clone()).chain(scaled).map(|value| within(known.kind, &value));
        let in_ms = self.reading.product.keys.iter().any(|known| known.role == Role::Milliseconds(knob));
        let written = |value: &String| match parse_duration(value) {
            Some(time) if in_ms => (time.micros() / 1_000).to_string(),
            _ => value.clone(),
        };
        values
            .filter(differs)
            .map(|value| Change { key: key.to_string(), knob, written: written(&value), value, fixed, also: None })
            .collect()
    }
}

/// The settings that can affect crash detection.
const AFFECT_DETECTION: [&str; 10] = [
    "phi-convict-threshold",
    "node-timeout",
    "probe-interval",
    "probe-timeout",
    "suspicion-mult",
    "gossip-interval",
    "gossip-nodes",
    "retransmit-mult",
    "push-pull-interval",
    "indirect-checks",
];

/// Returns whether `value` is nonzero. Zero means "use the profile's default", so it is not worth trying.
fn is_nonzero(kind: Kind, value: Value) -> bool {
    !matches!((kind, value), (Kind::Int(..), Value::Int(0)) | (Kind::Time(..), Value::Time(Duration::ZERO)))
}

fn scaled(text: &str, factor: f64) -> Option<String> {
    if let Ok(number) = text.parse::<f64>() {
        return Some(((number * factor).round() as u32).to_string());
    }
    let time = parse_duration(text)?;
    Some(Duration::from_micros((time.micros() as f64 * factor) as u64).to_string())
}

#[cfg(test)]
mod tests {
    use super::super::reading::read;
    use super::*;

    #[test]
    fn hard_coded_settings_are_marked() {
        let reading = read("memberlist:\n  gossip_nodes: 3", Some("mimir")).unwrap();
        let question =
            Question { reading: &reading, members: 100, place: &NETWORK_PROFILES[0], pause: Duration::from_secs(1) };
        let changes = question.changes();
        assert!(
            changes
                .iter()
                .all(|change| change.fixed
                    == ["probe-interval", "probe-timeout", "suspicion-mult"].contains(&change.knob)),
            "{changes:?}"
        );
        assert!(changes.iter().any(|change| change.key == "gossip_nodes" && change.value == "6"), "{changes:?}");
        assert_eq!(question.crash(None).knobs["probe-interval"], "5s");
    }
}
