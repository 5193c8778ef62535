//! The protocols that can run as real processes.

use gossip_workshop::host::erased::Entry;
use gossip_workshop::protocols::anti_entropy::AntiEntropy;
use gossip_workshop::protocols::central::Central;
use gossip_workshop::protocols::heartbeat::AllToAllHeartbeats;
use gossip_workshop::protocols::mail::Mail;
use gossip_workshop::protocols::program::Program;
use gossip_workshop::protocols::push_sum::PushSum;
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::protocols::serf::Serf;
use gossip_workshop::protocols::swim::Swim;

/// The protocols that `gossip-node` can run. Models of whole systems, such as Redis, are omitted: run the real ones
/// instead.
pub const PROTOCOLS: &[Entry] = &[
    Entry::of::<Rumor>(),
    Entry::of::<AntiEntropy>(),
    Entry::of::<Mail>(),
    Entry::of::<Central>(),
    Entry::of::<PushSum>(),
    Entry::of::<AllToAllHeartbeats>(),
    Entry::of::<Swim>(),
    Entry::of::<Serf>(),
    Entry::of::<Program>(),
];

#[cfg(test)]
mod tests {
    use super::*;
    use gossip_workshop::dice::{Dice, Purpose};
    use gossip_workshop::host::erased::{HostEffect, Member};
    use gossip_workshop::protocol::{NodeId, Order, Start};
    use gossip_workshop::report::Clocks;
    use gossip_workshop::settings::Setup;
    use gossip_workshop::time::Instant;
    use std::collections::BTreeMap;

    const NODES: u32 = 6;
    const MESSAGES: usize = 4_000;

    fn cluster(entry: &Entry, knobs: &[(&str, &str)]) -> Vec<Box<dyn Member>> {
        let knobs = knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect::<BTreeMap<_, _>>();
        let (nodes, seed, topology) = (NODES.to_string(), "1".to_string(), "mesh".to_string());
        let program = include_str!("../../tests/fixtures/challenges/rumor.py").to_string();
        let setup =
            Setup { protocol: entry.info.name.into(), nodes, seed, topology, knobs, program, ..Setup::default() };
        let member =
            |node| entry.open(&setup, NodeId::new(node), u64::from(node)).unwrap_or_else(|wrong| panic!("{wrong:?}")).1;
        (1..=NODES).map(member).collect()
    }

    /// Returns a corrupted copy of `message`, with a few bytes changed, removed or appended.
    fn garbled(message: &[u8], dice: &mut Dice) -> Vec<u8> {
        let mut message = message.to_vec();
        for _ in 0..=dice.below(3) {
            let place = dice.below(message.len() as u32 + 1) as usize;
            match (message.get_mut(place), dice.below(8)) {
                (Some(_), 0) => message.truncate(place),
                // Extreme values are the most likely to break the handling of numbers.
                (Some(byte), 1) => *byte = 0xff,
                (Some(byte), 2) => *byte = 0,
                (Some(byte), _) => *byte ^= 1 << dice.below(8),
                (None, _) => message.push(dice.bits() as u8),
            }
        }
        message
    }

    /// Runs a cluster while feeding node 1 corrupted copies of earlier messages. The node must not panic.
    fn fuzz(entry: &Entry, knobs: &[(&str, &str)]) {
        let mut cluster = cluster(entry, knobs);
        let mut dice = Dice::new(7, Purpose::Order, 0);
        let (mut said, mut taken) = (Vec::<Vec<u8>>::new(), 0);
        let now = |step: usize| {
            let at = Instant::from_micros(1_000 + step as u64 * 20_000);
            Clocks { wall: at, steady: at }
        };
        cluster.iter_mut().for_each(|member| member.start(now(0), Start::First));
        for step in 0..MESSAGES {
            for node in 0..cluster.len() {
                cluster[node].wake(now(step));
                if (step + node) % 97 == 0 {
                    let _ = cluster[node].order(now(step), Order::Inject);
                }
                for effect in cluster[node].take_effects() {
                    let HostEffect::Send { to, bytes, .. } = effect else { continue };
                    if to != NodeId::NOBODY && to.number() <= NODES {
                        cluster[to.index()].receive(now(step), NodeId::at(node), &bytes);
                    }
                    if said.len() < 2_000 {
                        said.push(bytes);
                    }
                }
            }
            if !said.is_empty() {
                let message = garbled(&said[dice.below(said.len() as u32) as usize], &mut dice);
                let from = NodeId::new(2 + dice.below(NODES - 1));
                taken += usize::from(cluster[0].receive(now(step), from, &message).is_some());
            }
        }
        // The test is meaningless unless enough corrupted messages can still be decoded.
        assert!(
            taken > MESSAGES / 20,
            "{}: only {taken} of {MESSAGES} garbled messages could be read",
            entry.info.name
        );
        let known = cluster[0].view().known.len();
        assert!(known <= 1 + NODES as usize, "{}: {known} writers in a cluster of {NODES}", entry.info.name);
    }

    #[test]
    fn corrupted_messages_crash_no_node() {
        PROTOCOLS.iter().for_each(|entry| fuzz(entry, &[]));
    }

    #[test]
    fn corrupted_anti_entropy_messages_crash_no_node() {
        let named = |name: &str| PROTOCOLS.iter().find(|entry| entry.info.name == name).expect("a protocol");
        for compare in ["merkle", "versions"] {
            fuzz(named("anti-entropy"), &[("compare", compare), ("keys", "3")]);
            fuzz(named("rumor"), &[("anti-entropy", "true"), ("compare", compare)]);
        }
    }
}
