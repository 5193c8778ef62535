//! The settings that have an effect only under certain values of others.
//!
//! A run accepts a value that it ignores, but no heading names it, and no experiment may vary it.

use super::Registry;
use crate::knob::Problem;
use crate::settings::{Settings, Setup};
use crate::sim::command::{self, Command, Timed};
use Need::{Above, Datagrams, OneOf};

/// Settings that count only while all of `needs` hold.
struct Condition {
    /// The protocols to which this applies. If empty, it applies to all.
    protocols: &'static [&'static str],
    settings: &'static [&'static str],
    needs: &'static [Need],
}

/// A requirement on another setting. It holds in a protocol that lacks this setting.
#[derive(Clone, Copy)]
enum Need {
    OneOf(&'static str, &'static [&'static str]),
    Above(&'static str, u64),
    /// No setting meets this: the protocol sends everything over TCP.
    Datagrams,
}

const ALL: &[&str] = &[];
const RUMOR: &[&str] = &["rumor"];
const REPAIRING: &[&str] = &["rumor", "mail", "anti-entropy"];
const HEARTBEATS: &[&str] = &["heartbeats"];
const MEMBERLIST: &[&str] = &["swim", "serf", "consul"];

const ON: &[&str] = &["true"];
const TIMERS: Need = OneOf("clock", &["timers", "poisson"]);
const REPAIRS: Need = OneOf("anti-entropy", ON);
const LIFEGUARD: Need = OneOf("detector", &["lifeguard"]);

/// A setting belongs here if, and only if, it otherwise leaves every run exactly the same. Both are checked in
/// `tests/page/unit/ignored-settings.test.js`.
const CONDITIONS: &[Condition] = &[
    condition(ALL, &["latency", "duplication"], &[TIMERS]),
    condition(&["redis", "dynamo", "cassandra", "riak"], &["duplication"], &[Datagrams]),
    condition(MEMBERLIST, &["duplication"], &[OneOf("transport", &["udp"])]),
    condition(ALL, &["zone-latency"], &[TIMERS, Above("zones", 1)]),
    condition(ALL, &["buffer"], &[Above("capacity", 0)]),
    condition(RUMOR, &["k"], &[OneOf("stop", &["counter", "coin", "sends", "retransmit", "heard"])]),
    condition(RUMOR, &["feedback"], &[OneOf("stop", &["counter", "coin"])]),
    condition(RUMOR, &["reset"], &[OneOf("stop", &["counter"]), OneOf("feedback", ON)]),
    condition(RUMOR, &["hunt"], &[Above("limit", 0)]),
    condition(REPAIRING, &["repair-interval", "repair-mode", "compare", "budget", "order"], &[REPAIRS]),
    condition(REPAIRING, &["merkle-fanout", "merkle-depth"], &[REPAIRS, OneOf("compare", &["merkle"])]),
    condition(REPAIRING, &["grace"], &[OneOf("merge", &["tombstones"])]),
    condition(HEARTBEATS, &["timeout"], &[OneOf("detector", &["timeout"])]),
    condition(HEARTBEATS, &["phi-threshold"], &[OneOf("detector", &["normal", "exponential"])]),
    condition(MEMBERLIST, &["suspicion"], &[OneOf("detector", &["suspicion", "lifeguard"])]),
    condition(MEMBERLIST, &["confirmations", "buddy", "health"], &[LIFEGUARD]),
    condition(MEMBERLIST, &["suspicion-max-mult"], &[LIFEGUARD, OneOf("confirmations", ON)]),
    condition(MEMBERLIST, &["awareness-max"], &[LIFEGUARD, OneOf("health", ON)]),
    condition(MEMBERLIST, &["indirect-checks"], &[OneOf("indirect", ON)]),
    condition(MEMBERLIST, &["gossip-nodes"], &[OneOf("gossip", ON)]),
    condition(MEMBERLIST, &["contacts"], &[OneOf("formed", ON)]),
    condition(&["consul"], &["wan-gossip-nodes"], &[OneOf("gossip", ON)]),
    condition(&["redis"], &["replicas"], &[OneOf("masters", &["0"])]),
];

const fn condition(
    protocols: &'static [&'static str],
    settings: &'static [&'static str],
    needs: &'static [Need],
) -> Condition {
    Condition { protocols, settings, needs }
}

impl Need {
    fn holds(self, settings: &Settings) -> bool {
        match self {
            OneOf(name, values) => settings.text(name).is_none_or(|value| values.contains(&value.as_str())),
            Above(name, limit) => !settings.has(name) || settings.whole(name) > limit,
            Datagrams => false,
        }
    }

    /// Returns a phrase that follows “set”, such as “stop to counter or coin”, unless no setting helps.
    fn advice(self) -> Option<String> {
        Some(match self {
            OneOf(name, [others @ .., last]) if !others.is_empty() => {
                format!("{name} to {} or {last}", others.join(", "))
            }
            OneOf(name, only) => format!("{name} to {}", only.concat()),
            Above(name, limit) => format!("{name} above {limit}"),
            Datagrams => return None,
        })
    }
}

impl Registry {
    /// Returns the settings that a run ignores, at its start and after each of its commands. Returns none if the
    /// setup's protocol or settings are invalid.
    pub fn ignored_settings(&self, setup: &Setup) -> Vec<&'static str> {
        self.unmet_needs(setup).into_iter().map(|(name, _)| name).collect()
    }

    /// Checks that the runs of an experiment can show the effect of `setting`.
    ///
    /// # Errors
    ///
    /// If all `setups` ignore the setting. The message says what would make it count.
    pub fn check_varied<'a>(&self, setting: &str, setups: impl IntoIterator<Item = &'a Setup>) -> Result<(), Problem> {
        let mut first = None;
        for setup in setups {
            let Some((_, needs)) = self.unmet_needs(setup).into_iter().find(|(name, _)| *name == setting) else {
                return Ok(());
            };
            first.get_or_insert(needs);
        }
        let Some(needs) = first else { return Ok(()) };
        let message = match Option::<Vec<_>>::from_iter(needs.into_iter().map(Need::advice)) {
            Some(steps) => {
                let advice = steps.join(", and ");
                format!("Every run would ignore “{setting}”. To make it count, set {advice}.")
            }
            None => format!("Every run would ignore “{setting}”, because this protocol sends only over TCP."),
        };
        Err(Problem::new(setting, message))
    }

    /// Returns each setting that a run ignores, with the requirements that its initial settings do not meet.
    fn unmet_needs(&self, setup: &Setup) -> Vec<(&'static str, Vec<Need>)> {
        let Ok(entry) = self.find(&setup.protocol) else { return Vec::new() };
        let Ok(initial) = Settings::check(setup, &entry.knobs()) else { return Vec::new() };
        let applies = |one: &&Condition| one.protocols.is_empty() || one.protocols.contains(&entry.info.name);
        let mut unmet: Vec<_> = CONDITIONS.iter().filter(applies).collect();
        let mut drop_met = |settings: &Settings| unmet.retain(|one| !one.needs.iter().all(|need| need.holds(settings)));
        drop_met(&initial);

        let mut commands: Vec<_> = setup.commands.iter().flat_map(|text| Timed::parse(text)).collect();
        command::sort(&mut commands);
        let mut current = initial.clone();
        for timed in commands {
            if let Command::Set(name, value) = timed.command
                && current.set(&name, &value).is_ok()
            {
                drop_met(&current);
            }
        }

        let mut ignored = Vec::new();
        for Condition { settings, needs, .. } in unmet {
            let needs: Vec<_> = needs.iter().copied().filter(|need| !need.holds(&initial)).collect();
            ignored.extend(settings.iter().filter(|name| initial.has(name)).map(|name| (*name, needs.clone())));
        }
        ignored
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn conditions_name_only_declared_settings_and_values() {
        let registry = Registry::builtin();
        for Condition { protocols, settings, needs } in CONDITIONS {
            let knobs = registry.find(protocols.first().unwrap_or(&"rumor")).unwrap().knobs();
            let knob = |name: &str| *knobs.iter().find(|knob| knob.name == name).expect(name);
            assert!(protocols.iter().all(|name| registry.find(name).is_ok()), "{protocols:?}");
            for name in *settings {
                knob(name);
            }
            for need in *needs {
                let (name, values) = match *need {
                    OneOf(name, values) => (name, values.iter().map(ToString::to_string).collect()),
                    Above(name, limit) => (name, vec![limit.to_string()]),
                    Datagrams => continue,
                };
                for value in values {
                    assert_eq!(knob(name).text(knob(name).parse(&value).unwrap()), value);
                }
            }
        }
    }
}
