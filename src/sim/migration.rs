//! Brings a setup that an earlier release stored up to date.
//!
//! Every stored run passes through here as it is opened, so the rest of the engine knows only one model of TCP and of
//! each protocol.

use crate::settings::Setup;

/// What to tell the user about a run that was written for a model that no longer exists.
pub const MODEL_CHANGED: &str = "This run was written for an older model of TCP, which has changed: loss and partitions \
    now delay TCP messages. To block only UDP, use “block-udp all”.";

/// The oldest scenario format whose runs were written for the current models.
const OLDEST_CURRENT_FORMAT: u32 = 6;

/// The protocols whose results depended on the replaced models.
const TCP_PROTOCOLS: [&str; 7] = ["swim", "serf", "consul", "cassandra", "redis", "dynamo", "riak"];

/// A setting that once selected a model.
struct RetiredSetting {
    name: &'static str,
    /// The value that selected the model that remains.
    current: &'static str,
    /// The values that selected a model that has been deleted.
    replaced: &'static [&'static str],
}

const TCP: RetiredSetting = RetiredSetting { name: "tcp", current: "full", replaced: &["resend", "ideal"] };
const MODEL: RetiredSetting = RetiredSetting { name: "model", current: "measured", replaced: &["early"] };

impl RetiredSetting {
    fn had(&self, value: &str) -> bool {
        value == self.current || self.replaced.contains(&value)
    }
}

/// Returns whether `protocol` is a built-in protocol that uses TCP.
pub fn uses_tcp(protocol: &str) -> bool {
    TCP_PROTOCOLS.contains(&protocol)
}

/// Returns the retired setting that `name` and `value` belong to. A protocol from another crate may have a setting of
/// its own with the same name, which does not count.
fn retired(protocol: &str, name: &str, value: &str) -> Option<&'static RetiredSetting> {
    let settings: &[_] = if uses_tcp(protocol) { &[TCP, MODEL] } else { &[TCP] };
    settings.iter().find(|setting| setting.name == name && setting.had(value.trim()))
}

/// Returns whether a stored setting of `protocol` no longer exists, and must be left out.
#[cfg(feature = "python")]
pub fn is_retired(protocol: &str, name: &str, value: &str) -> bool {
    retired(protocol, name, value).is_some()
}

/// Removes the retired settings from a setup that was stored in this scenario format. Returns whether the run was
/// written for a replaced model, so that its result may have changed.
pub fn migrate(setup: &mut Setup, format: u32) -> bool {
    let mut had_replaced_model = format < OLDEST_CURRENT_FORMAT;
    setup.knobs.retain(|name, value| {
        let Some(setting) = retired(&setup.protocol, name, value) else { return true };
        had_replaced_model |= value.trim() != setting.current;
        false
    });
    had_replaced_model && uses_tcp(&setup.protocol)
}

#[cfg(test)]
mod tests {
    use crate::sim::scenario::{has_replaced_model, read};

    #[test]
    fn the_header_never_changes_the_setup() {
        for protocol in ["rumor", "swim", "cassandra", "redis", "program"] {
            let in_format = |format| read(&format!("gossip {format}; protocol {protocol}\n| x = 1")).unwrap();
            assert!((1..=8).all(|format| in_format(format) == in_format(8)), "{protocol}");
        }
    }

    #[test]
    fn only_a_run_for_a_replaced_model_is_reported() {
        for (text, is_reported) in [
            ("gossip 5; protocol serf", true),
            ("gossip 8; protocol serf; set model early", true),
            ("gossip 8; protocol riak; set tcp resend", true),
            ("gossip 6; protocol serf; set tcp full; set model measured", false),
            ("gossip 1; protocol rumor; set tcp ideal", false),
        ] {
            assert_eq!(has_replaced_model(text), is_reported, "{text}");
            assert!(read(text).unwrap().knobs.is_empty(), "{text}");
        }
    }

    #[test]
    fn a_value_that_no_release_had_is_left_for_validation() {
        for text in ["gossip 8; protocol serf; set tcp fast", "gossip 8; protocol flood; set model early"] {
            assert_eq!(read(text).unwrap().knobs.len(), 1, "{text}");
        }
    }
}
