//! A paused process does nothing. Commands queue until it resumes, but a client's request is timed from its sending.

use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::log::LogLine;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocol::{NodeId, Protocol};
use gossip_workshop::protocols::cassandra::Cassandra;
use gossip_workshop::protocols::dynamo::Dynamo;
use gossip_workshop::protocols::riak::Riak;
use gossip_workshop::registry;
use gossip_workshop::report::RequestStatus::{Acknowledged, Failed, Fresh, Stale, Waiting};
use gossip_workshop::report::{RequestLog, RequestStatus};
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::{Duration, Instant};

fn at(seconds: u64) -> Instant {
    Instant::from_micros(seconds * 1_000_000)
}

fn run(text: &str, seconds: u64) -> Box<dyn Engine> {
    let setup = scenario::read(&format!("gossip {VERSION}; {text}")).unwrap();
    let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    run.advance(at(seconds), u64::MAX);
    run
}

fn lines(run: &dyn Engine, kinds: &[&str]) -> Vec<LogLine> {
    run.log(0, usize::MAX).into_iter().filter(|line| kinds.contains(&line.kind)).collect()
}

fn texts(run: &dyn Engine, kinds: &[&str]) -> Vec<String> {
    lines(run, kinds).into_iter().map(|line| line.text).collect()
}

fn requests<P: Protocol>(text: &str, seconds: u64) -> RequestLog {
    let setup = scenario::read(&format!("gossip {VERSION}; protocol {}; {text}", P::INFO.name)).unwrap();
    let (settings, commands) = registry::prepare::<P>(&setup).unwrap();
    let mut run = Simulation::<P, NoopObserver>::new(settings, commands).unwrap();
    run.advance(at(seconds), u64::MAX);
    run.requests()
}

fn statuses(log: &RequestLog) -> Vec<RequestStatus> {
    (0..log.requests().len()).map(|index| log.status(index)).collect()
}

#[test]
fn a_paused_node_answers_only_when_it_resumes() {
    let text = "protocol cassandra; nodes 3; set consistency one; at 1s freeze 1; at 2s put 1 item tea; at 3s get 1; \
                at 6s thaw 1";
    assert_eq!(
        texts(&*run(text, 5), &["waiting", "said"]),
        [
            "Node 1 is paused: “put 1 item tea” waits until it resumes",
            "Node 1 is paused: “get 1” waits until it resumes"
        ]
    );
    assert_eq!(
        texts(&*run(text, 6), &["said"]),
        ["Node 1 replies: Stored under “lunch”: tea", "Node 1 replies: Value of “lunch”: tea"]
    );
}

/// Until the node resumes, the run is the same as without the command.
#[test]
#[ignore = "slow"]
fn no_command_of_any_protocol_has_an_effect_on_a_paused_node() {
    let mut tried = 0;
    for entry in registry::Registry::builtin().entries() {
        let (name, own) = (entry.info.name, entry.info.deeds.iter().map(|deed| deed.name));
        let forms = own.flat_map(|verb| ["1", "1 via 2", "3 at 1"].map(|nodes| format!("{verb} {nodes}")));
        let base = format!("gossip {VERSION}; protocol {name}; nodes 6; at 1s kill 3; at 1s freeze 1; at 5s thaw 1");
        for command in forms.chain(["inject 1", "inject 1 tea", "remove 1"].map(String::from)) {
            let begin = |text: &str| registry::BUILTIN.begin(&scenario::read(text).ok()?).ok();
            let (Some(mut with), Some(mut without)) = (begin(&format!("{base}; at 2s {command}")), begin(&base)) else {
                continue;
            };
            with.advance(at(4), u64::MAX);
            without.advance(at(4), u64::MAX);
            if lines(&*with, &["waiting"]).is_empty() {
                assert!(!command.starts_with("inject"), "{name}: {command}");
                continue;
            }
            assert_eq!(with.digest(), without.digest(), "{name}: {command}");
            tried += 1;
        }
    }
    assert!(tried > 50, "{tried}");
}

#[test]
#[ignore = "slow"]
fn a_paused_node_learns_of_a_closed_connection_only_when_it_resumes() {
    for protocol in ["riak", "redis", "dynamo"] {
        let run = run(&format!("protocol {protocol}; nodes 6; at 5s freeze 1; at 6s kill 2-6; at 20s thaw 1"), 200);
        let first = lines(&*run, &["belief", "accused"]).into_iter().find(|line| line.node == NodeId::new(1));
        assert!(first.unwrap().at_us >= 20e6, "{protocol}");
    }
}

#[test]
fn a_command_waits_behind_the_messages_that_came_first() {
    let text = "nodes 3; set consistency one; at 1s freeze 1; at 2s get 1; at 2s put 2 item tea; at 2.5s get 1; \
                at 3s thaw 1";
    for handling in ["0ms", "5ms"] {
        let log = requests::<Cassandra>(&format!("set handling {handling}; {text}"), 5);
        let items: Vec<_> = log.requests().iter().map(|request| request.answer.unwrap().1).collect();
        assert_eq!((items[0], items[2]), (0, log.requests()[1].written.unwrap()), "{handling}");
    }
}

#[test]
fn a_write_that_waited_spreads_from_when_it_is_made() {
    for clock in ["timers", "rounds"] {
        let text = format!("nodes 5; set clock {clock}; at 0s freeze 1; at 1s inject 1 tea; at 4.5s thaw 1");
        let run = run(&text, 30);
        assert_eq!((lines(&*run, &["wrote"])[0].at_us, run.status().knows), (4.5e6, 5), "{clock}");
    }
}

#[test]
fn a_crash_loses_the_commands_that_waited() {
    let run = run("nodes 3; at 0s freeze 1; at 1s inject 1; at 2s kill 1; at 3s restart 1", 10);
    assert_eq!(texts(&*run, &["waiting", "wrote"])[1..], ["Node 1 went down before it could handle “inject 1”"]);
}

#[test]
fn a_request_begins_when_it_is_sent_and_fails_if_it_is_never_answered() {
    fn check<P: Protocol>() {
        let text = "nodes 5; at 1s freeze 1,2; at 2s put 1; at 2s get 2; at 4s kill 2; at 14s thaw 1";
        assert_eq!(statuses(&requests::<P>(text, 3)), [Waiting, Waiting]);
        let log = requests::<P>(text, 20);
        assert_eq!(statuses(&log), [Acknowledged, Failed]);
        let [write, read] = log.requests() else { panic!("two requests") };
        assert_eq!((write.began, write.served, read.failed), (at(2), Some(at(14)), Some(at(4))));
        assert_eq!((&*read.key, read.node), ("lunch", NodeId::new(2)));
        assert_eq!(statuses(&log.with_timeout(Duration::from_secs(10), at(20))), [Failed, Failed]);
    }
    check::<Cassandra>();
    check::<Dynamo>();
    check::<Riak>();
}

#[test]
fn requests_outlast_their_node_and_ignore_its_clock() {
    let text = "nodes 3; set latency 100ms; at 0s drift 1 +50%; at 10s put 1; at 11s drift 1 -50%; at 12s isolate 1; \
                at 13s put 1; at 18s get 1; at 19s kill 1";
    let log = requests::<Cassandra>(text, 30);
    assert_eq!(statuses(&log), [Acknowledged, Failed, Failed]);
    let answered = log.requests()[0].answer.unwrap().0.seconds();
    assert!((10.199..10.7).contains(&answered), "{answered}");
    // The node's clock runs at half speed, so its write timeout of 2 s takes 4 s.
    let failed: Vec<_> = log.requests().iter().map(|request| request.failed.map(|at| at.seconds().round())).collect();
    assert_eq!(failed, [None, Some(17.0), Some(19.0)]);
}

/// Returns the status of a read that lasts from 10 s to 12 s and returns `items`. Each write is an item, a start time
/// and an acknowledgment time, in seconds.
fn judge(writes: &[(u32, u64, Option<u64>)], items: u32) -> RequestStatus {
    let mut all: Vec<_> = writes.iter().map(|&(item, began, acked)| (began, Some(item), acked)).collect();
    all.push((10, None, Some(12)));
    all.sort_by_key(|(began, ..)| *began);
    let mut log = RequestLog::default();
    for (id, (began, written, answered)) in (0..).zip(&all) {
        log.begin(id, "key", *written, at(*began));
        answered.iter().for_each(|answered| log.succeed(id, items, at(*answered)));
    }
    log.status(all.iter().position(|(_, written, _)| written.is_none()).unwrap())
}

#[test]
fn a_read_is_stale_only_if_every_returned_value_was_overwritten() {
    let (tea, cake) = (1, 2);
    let read_tea = |tea_write: (u64, Option<u64>), cake_write: (u64, Option<u64>)| {
        judge(&[(tea, tea_write.0, tea_write.1), (cake, cake_write.0, cake_write.1)], tea)
    };
    assert_eq!(read_tea((1, Some(2)), (3, Some(4))), Stale);
    assert_eq!(read_tea((1, Some(1)), (1, Some(1))), Stale, "the order decides within a microsecond");
    assert_eq!(read_tea((1, Some(5)), (3, Some(4))), Fresh, "the writes overlap");
    assert_eq!(read_tea((1, Some(2)), (3, Some(11))), Fresh, "the second write overlaps the read");
    assert_eq!(read_tea((1, None), (3, Some(4))), Fresh, "a failed write may take effect at any time");
    assert_eq!(read_tea((11, Some(13)), (3, Some(4))), Fresh, "a later write");
    assert_eq!(read_tea((13, Some(14)), (3, Some(4))), Stale, "a write after the read is no excuse");
    assert_eq!(judge(&[(tea, 1, Some(2)), (cake, 3, Some(4))], tea | cake), Fresh, "siblings");
    assert_eq!([judge(&[(tea, 1, Some(2))], 0), judge(&[(tea, 1, None)], 0)], [Stale, Fresh]);
}

/// The write waits at a paused coordinator, and gets its timestamp after a later write has been acknowledged.
#[test]
fn a_write_that_waited_may_win_over_a_later_one() {
    let text = "nodes 5; at 1s freeze 1; at 2s put 1 item tea; at 3s put 2 item cake; at 5s thaw 1; at 8s get 3";
    let log = requests::<Cassandra>(text, 10);
    assert_eq!(statuses(&log), [Acknowledged, Acknowledged, Fresh]);
    assert_eq!(log.requests()[2].answer.map(|(_, items)| items), log.requests()[0].written);
}

/// With accurate clocks and no disk loss, overlapping quorums must give fresh reads. Consistency ONE does not.
#[test]
#[ignore = "slow"]
fn cassandra_reads_are_fresh_at_quorum_under_pauses_crashes_and_partitions() {
    let count = |consistency: &str, status: RequestStatus| {
        let statuses_of = |seed: u32| {
            let mut dice = Dice::new(u64::from(seed), Purpose::Command, 0);
            let mut text = format!("nodes 4; seed {seed}; set consistency {consistency}");
            for step in 1..60 {
                let verbs = ["put", "put", "put", "get", "get", "get", "freeze", "kill", "isolate"];
                let command = match verbs.get(dice.below(15) as usize) {
                    Some(verb) => format!("{verb} {}", 1 + dice.below(4)),
                    None => ["thaw all", "restart all", "heal"][dice.below(3) as usize].into(),
                };
                text += &format!("; at {}ms {command}", step * 700);
            }
            statuses(&requests::<Cassandra>(&text, 50))
        };
        (1..=40).flat_map(statuses_of).filter(|found| *found == status).count()
    };
    assert_eq!(count("quorum", Stale), 0);
    assert!(count("quorum", Fresh) > 100 && count("one", Stale) > 0);
}
