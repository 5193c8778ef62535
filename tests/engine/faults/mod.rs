//! Random sequences of faults ("storms"). The invariants must hold throughout, and the nodes must converge afterward.
//!
//! The seed is fixed unless `SEED` is set; `cargo xtask soak` tries new seeds. A failing storm is shrunk, and the
//! failure message ends with the command that replays it.

mod guard;
mod storms;

use gossip_workshop::engine::Engine;
use gossip_workshop::engine::frame::bits;
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::{Duration, Instant};
use guard::Guard;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestError, TestRng, TestRunner};
use storms::{Promise, Storm, storms};

/// Storms per exhaustive run of the test.
const STORMS: u32 = 200;

#[test]
#[ignore = "slow"]
fn random_faults_keep_the_invariants_and_nodes_converge_afterward() {
    run_storms(seed());
}

#[test]
#[ignore = "slow"]
fn random_faults_keep_the_invariants_while_nodes_are_added() {
    let growing = storms().prop_filter_map("cannot grow", Storm::growing);
    if let Err(failure) = runner(seed(), crate::repetitions(STORMS)).run(&growing, |storm| storm.run()) {
        report(seed(), failure);
    }
}

#[test]
#[ignore = "goes on for as long as one likes: cargo xtask soak"]
fn random_faults_keep_the_invariants_in_a_soak_test() {
    for_minutes(run_storms);
}

/// Generates storms from `seed` and runs them.
fn run_storms(seed: u64) {
    let command = "cargo test --profile optimized --test engine -- --include-ignored faults:: --skip soak";
    println!("seed {seed}; to repeat: SEED={seed} {command}");
    let outcome = runner(seed, crate::repetitions(STORMS)).run(&storms(), |storm| {
        println!("{}", storm.text().trim().replace('\n', "; "));
        storm.run()
    });
    if let Err(failure) = outcome {
        report(seed, failure);
    }
}

/// Returns a proptest runner that generates `cases` cases from `seed`.
pub fn runner(seed: u64, cases: u32) -> TestRunner {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    // Limit shrinking to 15 s, even if smaller cases remain untried.
    let config = Config {
        cases,
        max_shrink_iters: 2_000,
        max_shrink_time: 15_000,
        failure_persistence: None,
        ..Config::default()
    };
    TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::ChaCha, &bytes))
}

/// Calls `search` with consecutive seeds for `$SOAK` minutes (default 1).
pub fn for_minutes(search: fn(u64)) {
    let minutes: f64 = std::env::var("SOAK").ok().and_then(|minutes| minutes.parse().ok()).unwrap_or(1.0);
    let (start, first) = (std::time::Instant::now(), seed());
    (0..)
        .take_while(|_| start.elapsed().as_secs_f64() < 60.0 * minutes)
        .for_each(|step| search(first.wrapping_add(step)));
}

/// Returns the `SEED` environment variable, or 1 if it is unset.
pub fn seed() -> u64 {
    std::env::var("SEED").map_or(1, |seed| seed.parse().expect("SEED is a whole number"))
}

fn report(seed: u64, failure: TestError<Storm>) -> ! {
    let TestError::Fail(reason, storm) = failure else { panic!("seed {seed}: {failure}") };
    let text = storm.text();
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/fault.gossip");
    let saved = std::fs::write(file, &text);
    panic!(
        "seed {seed}: {reason}\n{text}saved: {saved:?}; replay it with\n\
         cargo run --release --features cli --bin gossip-lab -- replay {file}"
    );
}

impl Storm {
    fn run(&self) -> Result<(), TestCaseError> {
        let mut run =
            registry::BUILTIN.begin(&self.setup()).map_err(|problems| TestCaseError::fail(format!("{problems:?}")))?;
        let mut guard = Guard::new(self);
        for (second, command) in self.commands() {
            let at = Instant::from_micros(second * 1_000_000);
            run.advance(at - Duration::from_micros(1), u64::MAX);
            guard.check(&*run, false)?;
            run.advance(at, u64::MAX);
            guard.check(&*run, command.ends_with("empty"))?;
        }
        self.agree(&mut *run, &mut guard)?;
        let text = scenario::write(&run.setup());
        let mut again =
            registry::BUILTIN.begin(&scenario::read(&text).expect("what is written reads")).expect("it ran before");
        again.advance(run.now(), u64::MAX);
        prop_assert_eq!(again.digest(), run.digest(), "the replay is another run");
        Ok(())
    }

    /// Checks that the nodes converge within 40 rounds per node. An update crosses a link in one or two rounds on
    /// average, a line has about as many links as nodes, and the slowest repair runs every other round.
    fn agree(&self, run: &mut dyn Engine, guard: &mut Guard) -> Result<(), TestCaseError> {
        let promise = self.promise();
        for _ in 0..4 * self.nodes {
            run.advance(run.now() + Duration::from_secs(10), u64::MAX);
            guard.check(run, false)?;
            // A bootstrapping Cassandra node exits if a streaming source is down, and an operator must restart it.
            if self.protocol == "cassandra" && promise == Promise::AllAlive && run.status().up < self.nodes {
                run.command("restart all").expect("a command of every protocol");
            }
            let kept = match promise {
                Promise::SameTables => all_same(&guard.known) && (self.may_hide_values() || all_same(&guard.values)),
                Promise::AllAlive => self.pairs_not_alive(run) == 0,
                Promise::Nothing => return Ok(()),
            };
            if kept {
                let status = run.status();
                prop_assert_eq!(status.up, self.nodes);
                prop_assert!(promise != Promise::SameTables || status.knows == self.nodes);
                return Ok(());
            }
        }
        Err(TestCaseError::fail(format!(
            "no agreement by {}: {} {:?}",
            run.now(),
            self.pairs_not_alive(run),
            guard.known
        )))
    }

    /// Counts the ordered pairs of nodes in which the first does not consider the second alive.
    fn pairs_not_alive(&self, run: &dyn Engine) -> usize {
        let all: Vec<u32> = (1..=self.nodes).collect();
        let beliefs = run.beliefs(&all, &all);
        let others = beliefs.iter().enumerate().filter(|(pair, _)| pair / all.len() != pair % all.len());
        others.filter(|(_, belief)| **belief != Belief::Alive as u8).count()
    }
}

fn all_same<T: PartialEq>(things: &[T]) -> bool {
    things.windows(2).all(|pair| pair[0] == pair[1])
}

/// Checks, in each of the first 20 seconds, that the count of nodes with the watched update matches the nodes' state.
fn counts_what_nodes_say(scenario: &str) {
    let mut run = registry::BUILTIN.begin(&scenario::read(scenario).expect("a scenario")).expect("a set-up that runs");
    for second in 0..20 {
        run.advance(Instant::from_micros(second * 1_000_000), u64::MAX);
        let both = bits::UP | bits::KNOWS;
        let knowing = run.frame(run.now()).state.iter().filter(|state| **state & both == both).count();
        assert_eq!(run.status().knows as usize, knowing, "at {second} s");
    }
}

/// Regression test: a preloaded node that lost its disk was counted before its data was cleared.
#[test]
fn a_node_that_loses_its_preloaded_data_is_not_counted_as_informed() {
    counts_what_nodes_say(
        "gossip 8; protocol anti-entropy; nodes 8; seed 1; set compare versions; set preload true; set keys 4; \
         at 1s rolling all 3 333ms 777ms empty; at 2s inject 1; at 9s kill 2; at 12s restart 2 empty",
    );
}

/// Regression test: a node with a corrupted, too high version appears to have all later writes of that writer. It was
/// not counted for them, so the count underflowed when it crashed.
#[test]
fn a_node_with_a_corrupted_version_counts_as_informed_of_later_writes() {
    counts_what_nodes_say(
        "gossip 8; protocol anti-entropy; nodes 8; seed 1; set checksum false; set budget 2; \
         at 1s inject all; at 2s corrupt 1; at 3s inject all; at 5s kill 1-8; at 7s restart all empty; at 9s inject 3",
    );
}

/// A Scuttlebutt digest lists only each writer's highest version. If that is corrupted upward, the writer's later
/// writes to other keys are never requested. Comparing full tables repairs this, and a checksum prevents it.
#[test]
#[ignore = "slow"]
fn a_corrupted_version_hides_other_keys_of_the_writer_from_digests() {
    let values_agree = |compare: &str, checksum: bool| {
        let text = format!(
            "gossip 8; protocol anti-entropy; nodes 10; seed 832232243; set compare {compare}; set checksum {checksum}; \
             set budget 2; set keys 4; set merge union; set order scuttle-breadth; set preload true; \
             at 2s partition 1 | 2-10; at 6s corrupt 3; at 7s inject all; at 8s cut 1-6 > 7-10; at 9s inject all; at 17s heal"
        );
        let mut run = registry::BUILTIN.begin(&scenario::read(&text).expect("a scenario")).expect("a set-up that runs");
        run.advance(Instant::from_micros(400_000_000), u64::MAX);
        let facts = (1..=10).flat_map(|node| run.inspect(NodeId::new(node)).expect("a node").facts);
        all_same(&facts.filter(|(name, _)| name == "Value").collect::<Vec<_>>())
    };
    assert_eq!(
        [values_agree("versions", false), values_agree("full", false), values_agree("versions", true)],
        [false, true, true]
    );
}

/// Regression test: the recovery phase made all nodes join through the one node that was outside the cluster.
#[test]
fn a_riak_node_that_joined_through_a_dead_node_rejoins() {
    let faults = ["kill 1,3", "join 1 via 3"].map(String::from).to_vec();
    let storm = Storm { protocol: "riak", nodes: 5, seed: 1, topology: "mesh", knobs: Vec::new(), faults };
    storm.run().expect("agreement");
}
