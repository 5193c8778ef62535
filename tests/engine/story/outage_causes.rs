//! Plays overlapping faults, works out from sampled frames which command took each master or leader away, and checks
//! that the story times each takeover from that command.

use super::{begin, story};
use crate::sampling::repetitions;
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::frame::bits;
use gossip_workshop::explain::{QuestionAction, StoryLine, StoryResult, Takeover};
use gossip_workshop::time::Duration;
use std::collections::BTreeMap;

const TICK: Duration = Duration::from_millis(100);

/// The index and the time of a command.
type Fault = (u32, f64);

struct Observed {
    run: Box<dyn Engine>,
    is_redis: bool,
    isolated: Option<u32>,
    states: Vec<u8>,
    /// The shards, or the one datacenter, with each node that claims them.
    claims: Vec<(u64, u32)>,
    holders: BTreeMap<u64, u32>,
    /// The command that emptied each vacant seat, if one did.
    vacant: BTreeMap<u64, Option<Fault>>,
    /// When a node was first seen in a seat that a command had emptied.
    successions: Vec<(f64, u32, Fault)>,
}

impl Observed {
    fn is_running(&self, node: u32) -> bool {
        self.states[node as usize - 1] & (bits::UP | bits::FROZEN) == bits::UP
    }

    fn look(&mut self, command: Option<u32>) {
        let (frame, now) = (self.run.frame(self.run.now()), self.run.now().micros() as f64);
        let claims: Vec<_> = if self.is_redis {
            let served = (0..frame.range_node.len()).filter(|index| frame.range_answers[*index] > 0);
            served.map(|index| (frame.range_first[index] as u64, frame.range_node[index])).collect()
        } else {
            self.run.reports().unwrap().questions().leaders.iter().map(|node| (0, node.number())).collect()
        };
        self.states = frame.state;
        // A node that a command brings back with its old claim has won nothing.
        for &(seat, node) in claims.iter().filter(|claim| command.is_none() && !self.claims.contains(claim)) {
            self.holders.insert(seat, node);
            self.successions.extend(self.vacant.remove(&seat).flatten().map(|fault| (now, node, fault)));
        }
        let reachable =
            Vec::from_iter((1..=self.states.len() as u32).filter(|n| self.is_running(*n) && self.isolated != Some(*n)));
        let has_quorum = self.is_redis || reachable.iter().filter(|node| **node <= 3).count() >= 2;
        for (&seat, &holder) in &self.holders {
            if has_quorum && reachable.contains(&holder) && claims.contains(&(seat, holder)) {
                self.vacant.remove(&seat);
            } else {
                self.vacant.entry(seat).or_insert(command.map(|command| (command, now)));
            }
        }
        self.claims = claims;
    }

    fn wait(&mut self, seconds: u32) {
        let end = self.run.now() + Duration::from_secs(seconds.into());
        while self.run.now() < end {
            self.run.advance(self.run.now() + TICK, u64::MAX);
            self.look(None);
        }
    }

    fn choose(&mut self, node: u32, dice: &mut Dice) -> String {
        let is_up = self.states[node as usize - 1] & bits::UP > 0;
        match dice.below(5) {
            _ if !is_up => format!("restart {node}"),
            0..=2 if !self.is_running(node) => format!("thaw {node}"),
            0 if self.isolated.take().is_some() => "heal".into(),
            0 => format!("isolate {}", self.isolated.insert(node)),
            1 => format!("freeze {node}"),
            2 if self.is_redis && self.holders.values().all(|holder| *holder != node) => format!("failover {node}"),
            _ => format!("kill {node}"),
        }
    }
}

fn play(seed: u32) -> Observed {
    let (protocol, nodes, targets, max_gap) =
        [("redis", 6, 6, 20), ("redis", 10, 10, 12), ("consul", 6, 3, 8)][seed as usize % 3];
    let mut observed = Observed {
        run: begin(&format!("protocol {protocol}; nodes {nodes}; seed {seed}")),
        is_redis: protocol == "redis",
        isolated: None,
        states: Vec::new(),
        claims: Vec::new(),
        holders: BTreeMap::new(),
        vacant: BTreeMap::new(),
        successions: Vec::new(),
    };
    let mut dice = Dice::new(seed.into(), Purpose::Command, 0);
    observed.wait(1);
    for index in 0..3 + dice.below(2) {
        // Node 1 begins as a master or as the leader.
        let node = if index == 0 { 1 } else { 1 + dice.below(targets) };
        let command = observed.choose(node, &mut dice);
        observed.run.command(&command).unwrap();
        observed.look(Some(index));
        observed.wait(1 + dice.below(max_gap));
    }
    observed.wait(40);
    observed
}

fn takeovers(line: &StoryLine) -> &[Takeover] {
    match &line.result {
        Some(StoryResult::Count(count)) => &count.takeovers,
        _ => &[],
    }
}

#[test]
#[ignore = "slow"]
fn every_takeover_is_timed_from_its_own_cause() {
    let (runs, mut agreed, mut wrong) = (repetitions(300), 0, Vec::new());
    for seed in 1..=runs {
        let observed = play(seed);
        for line in &story(&*observed.run).lines {
            for takeover in takeovers(line) {
                let is_same = |(seen, node, _): &&(f64, u32, Fault)| {
                    *node == takeover.node.number() && (0.0..=TICK.micros() as f64).contains(&(seen - takeover.at))
                };
                let fault = observed.successions.iter().find(is_same).map(|(.., fault)| *fault);
                let (action, since) = (line.action().unwrap(), takeover.since.unwrap());
                let is_right = match action.action.unwrap() {
                    QuestionAction::Failover => fault.is_none() && since == line.at,
                    // A repair can make an election possible, but only after the fault.
                    QuestionAction::Restart | QuestionAction::Resume | QuestionAction::Heal => {
                        fault.is_none_or(|(_, at)| at < since) && since <= line.at
                    }
                    _ => fault.is_some_and(|(command, at)| action.commands.contains(&command) && since == at),
                };
                agreed += u32::from(is_right);
                wrong.extend(
                    (!is_right).then(|| format!("seed {seed}: {:?}: {takeover:?}", observed.run.setup().commands)),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(2 * agreed > runs, "only {agreed} takeovers were checked");
    println!("{agreed} takeovers in {runs} runs");
}
