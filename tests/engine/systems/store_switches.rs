//! Hinted handoff and read repair can be switched off, and a replica then stays out of date.

use super::cluster::{Run, System, facts, said};

struct Store {
    system: System,
    /// The inspector's label for a node's own copy of the default key.
    copy: &'static str,
    /// Settings that keep anti-entropy from running during the test.
    knobs: &'static [(&'static str, &'static str)],
}

const CASSANDRA: Store = Store { system: System("cassandra"), copy: "Key “lunch”", knobs: &[] };
const DYNAMO: Store =
    Store { system: System("dynamo"), copy: "Cart “lunch”", knobs: &[("merkle-interval", "24h")] };
const RIAK: Store = Store { system: System("riak"), copy: "Key “lunch”", knobs: &[("anti-entropy-tick", "24h")] };

impl Store {
    fn holders(&self, run: &Run) -> Vec<u32> {
        facts(run, 5, self.copy).into_iter().map(|(node, ..)| node).collect()
    }

    fn replicas(&self, seed: u32) -> Vec<u32> {
        self.holders(&self.system.run(5, seed, self.knobs, &["1s put 1"], 3))
    }

    /// Crashes one replica during a write and restarts it. Returns whether it eventually gets the write.
    fn catches_up(&self, seed: u32, knobs: &[(&str, &str)], later: &[&str]) -> bool {
        let [victim, writer, _] = self.replicas(seed)[..] else { panic!("three replicas") };
        let commands = [format!("1s kill {victim}"), format!("30s put {writer}"), format!("35s restart {victim}")];
        let later = later.iter().map(|command| command.replace("VICTIM", &victim.to_string()));
        let commands: Vec<_> = commands.into_iter().chain(later).collect();
        let commands: Vec<_> = commands.iter().map(String::as_str).collect();
        let run = self.system.run(5, seed, &[self.knobs, knobs].concat(), &commands, 200);
        assert!(["Stored", "Added"].iter().any(|word| said(&run)[0].starts_with(word)), "{:?}", said(&run));
        self.holders(&run).contains(&victim)
    }
}

#[test]
#[ignore = "slow"]
fn without_handoff_a_replica_that_was_down_stays_out_of_date() {
    for (store, knob) in [(CASSANDRA, "hinted-handoff-enabled"), (DYNAMO, "hinted-handoff"), (RIAK, "handoff-outbound")]
    {
        for seed in 1..=3 {
            assert!(store.catches_up(seed, &[], &[]), "{knob}, seed {seed}");
            assert!(!store.catches_up(seed, &[(knob, "false")], &[]), "{knob}, seed {seed}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn without_read_repair_a_read_leaves_a_stale_replica_alone() {
    for (store, handoff, off) in [(CASSANDRA, "hinted-handoff-enabled", "none"), (DYNAMO, "hinted-handoff", "false")] {
        for seed in 1..=3 {
            let read = ["60s get VICTIM"];
            assert!(store.catches_up(seed, &[(handoff, "false")], &read), "{handoff}, seed {seed}");
            assert!(!store.catches_up(seed, &[(handoff, "false"), ("read-repair", off)], &read), "seed {seed}");
        }
    }
}

/// Cassandra's switch stops new hints only. Riak's fallbacks keep their data until handoff is allowed again.
#[test]
#[ignore = "slow"]
fn existing_hints_survive_turning_handoff_off() {
    assert!(CASSANDRA.catches_up(1, &[], &["33s set hinted-handoff-enabled false"]));
    assert!(RIAK.catches_up(1, &[("handoff-outbound", "false")], &["170s set handoff-outbound true"]));
}

#[test]
fn without_hinted_handoff_dynamo_uses_no_fallback_nodes() {
    let replicas = DYNAMO.replicas(1);
    let client = (1..=5).find(|node| !replicas.contains(node)).unwrap();
    for (down, w) in [(2, "2"), (3, "1")] {
        let mut commands: Vec<_> = replicas[..down].iter().map(|node| format!("1s kill {node}")).collect();
        commands.push(format!("5s put {client}"));
        let commands: Vec<_> = commands.iter().map(String::as_str).collect();
        let answer = |on| said(&DYNAMO.system.run(5, 1, &[("hinted-handoff", on), ("w", w)], &commands, 15)).remove(0);
        assert!(answer("true").starts_with("Added"), "{}", answer("true"));
        assert!(answer("false").starts_with("Quorum not reached"), "{}", answer("false"));
    }
}
