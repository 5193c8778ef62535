//! The fast paths give exactly the general engine's results. They are a protocol's specialized loop for simple runs
//! (`FastPath`), and counting redundant messages without delivering them.

use gossip_workshop::engine::frame::Frame;
use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::lab::{Plan, drive};
use gossip_workshop::observe::recorder::Recorder;
use gossip_workshop::observe::{NoopObserver, Tally};
use gossip_workshop::protocol::{NodeId, Protocol, RunLimits};
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::query::Until;
use gossip_workshop::time::{Duration, Instant};

fn setup(nodes: u32, seed: u32, writer: u32, knobs: &[(&str, &str)]) -> Setup {
    Setup {
        protocol: "rumor".into(),
        nodes: nodes.to_string(),
        seed: seed.to_string(),
        knobs: knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        commands: vec![format!("0s inject {writer}")],
        ..Setup::default()
    }
}

/// Runs a scenario on the fast path and on the general engine, and compares their counters, end times and digests.
fn compare(nodes: u32, seed: u32, knobs: &[(&str, &str)], until: Until) {
    let case = format!("{nodes} nodes, seed {seed}, {knobs:?}, until {until:?}");
    let writer = 1 + seed % 3;
    let (settings, commands) = prepare::<Rumor>(&setup(nodes, seed, writer, knobs)).expect("a plain run");
    let cap = Duration::from_secs(100);
    let plan = Plan { until: Some(until), cap: Some(cap), ..Plan::default() };
    let mut general = Simulation::<Rumor, NoopObserver>::new(settings.clone(), commands).expect("a plain run");
    drive(&mut general, plan);

    let mut fast_path = Rumor::fast_path(&settings).expect("the fast path covers this run");
    let course = match until {
        Until::Time(latest) => RunLimits { latest, ends_when_all_know: false },
        _ => RunLimits { latest: Instant::ZERO + cap, ends_when_all_know: true },
    };
    // Run another seed first, to check that no state carries over.
    fast_path.run(99, NodeId::new(2), course);
    let total = fast_path.run(seed, NodeId::new(writer), course);
    let mut tally = Tally::new(nodes);
    tally.add_fast_path_result(&total);
    assert_eq!(&tally, general.tally(), "{case}");
    assert_eq!(total.at, general.now(), "{case}");

    let mut hasher = Fingerprint::default();
    hasher.add(total.at.micros());
    tally.fingerprint(&mut hasher);
    fast_path.fingerprint(&mut hasher);
    assert_eq!(hasher.value(), general.digest(), "{case}");
}

#[test]
#[ignore = "slow"]
fn the_fast_path_matches_the_general_engine_under_rounds() {
    for mode in ["push", "pull", "push-pull"] {
        let knobs = [("clock", "rounds"), ("mode", mode), ("interval", "500ms")];
        for (nodes, seed) in [(3, 1), (32, 2), (33, 3), (100, 4), (1_000, 5), (5_001, 7)] {
            compare(nodes, seed, &knobs, Until::All);
        }
        for until in [0, 1_700_000, 30_000_000] {
            compare(200, 8, &knobs, Until::Time(Instant::from_micros(until)));
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_fast_path_matches_the_general_engine_under_timers() {
    let cases: [&[(&str, &str)]; 7] = [
        &[("fanout", "3"), ("loss", "1%"), ("latency", "10ms..100ms")],
        &[("fanout", "1")],
        &[("fanout", "2"), ("loss", "60%"), ("latency", "5ms")],
        &[("latency", "2ms..30ms"), ("interval", "31ms"), ("value-bytes", "0")],
        &[("latency", "500ms..999ms"), ("interval", "10s")],
        // At such a short interval, timers coincide in one microsecond, and about one node in 1,000 starts at time
        // zero.
        &[("latency", "1024us"), ("interval", "1025us"), ("fanout", "3")],
        &[("loss", "100%")],
    ];
    for (seed, knobs) in (1..).zip(cases) {
        for nodes in [5, 64, 700] {
            compare(nodes, seed, knobs, Until::All);
            for until in [0, 900_000, 20_000_000] {
                compare(nodes, seed, knobs, Until::Time(Instant::from_micros(until / u64::from(nodes / 64 + 1))));
            }
        }
    }
    compare(3_000, 9, cases[0], Until::Time(Instant::from_micros(12_000_000)));
}

#[test]
fn unsupported_settings_disable_the_fast_path() {
    let rounds: &[(&str, &str)] =
        &[("clock", "sweep"), ("loss", "1%"), ("fanout", "2"), ("stop", "counter"), ("limit", "1")];
    let timers: &[(&str, &str)] = &[
        ("clock", "poisson"),
        ("mode", "pull"),
        ("fanout", "9"),
        ("latency", "exp(20ms)"),
        ("latency", "1ms"),
        ("latency", "500ms..1s"),
        ("duplication", "1%"),
        ("handling", "1ms"),
        ("capacity", "1000"),
        ("stop", "sends"),
        ("anti-entropy", "true"),
    ];
    for (clock, knobs) in [("rounds", rounds), ("timers", timers)] {
        for (name, value) in knobs {
            let mut setup = setup(10, 1, 1, &[("clock", clock)]);
            setup.knobs.insert((*name).into(), (*value).into());
            let (settings, _) = prepare::<Rumor>(&setup).expect("a run");
            assert!(Rumor::fast_path(&settings).is_none(), "{clock}: {name} {value}");
        }
    }
}

/// Compares a run advanced in large jumps, where redundant messages are only counted, with one advanced in small
/// slices, where every message is delivered.
fn compare_jumps(nodes: u32, knobs: &[(&str, &str)], commands: &[&str], stops: &[u64]) {
    let mut setup = setup(nodes, 5, 1, &[&[("fanout", "3")], knobs].concat());
    setup.commands.extend(commands.iter().map(|command| command.to_string()));
    let (settings, timed) = prepare::<Rumor>(&setup).expect("a run");
    let mut jumping = Simulation::<Rumor, Recorder>::new(settings, timed).expect("a run");
    let mut sliced = jumping.clone();
    let shown = |run: &Simulation<Rumor, Recorder>| {
        let log: Vec<_> = run.observer().log(0).1.collect();
        format!("{:?}", (run.digest(), run.in_flight(), Frame::new(run, Instant::ZERO), run.observer().series(), log))
    };
    for until in stops.iter().map(|millis| Instant::from_micros(1_000 * millis)) {
        jumping.advance(until, u64::MAX);
        while sliced.advance(until, 500) >= 500 {}
        assert_eq!(jumping.tally(), sliced.tally(), "{knobs:?} {commands:?} at {until}");
        assert!(shown(&jumping) == shown(&sliced), "{knobs:?} {commands:?} at {until}");
        jumping.audit().expect("counts that add up");
    }
}

#[test]
#[ignore = "slow"]
fn skipping_redundant_deliveries_changes_no_observable_state() {
    let knobs: [&[(&str, &str)]; 10] = [
        &[("loss", "5%"), ("duplication", "10%")],
        &[("latency", "0ms"), ("checksum", "off")],
        &[("latency", "exp(700ms)"), ("clock", "poisson")],
        &[("mode", "pull")],
        &[("mode", "push-pull"), ("anti-entropy", "on")],
        &[("stop", "sends"), ("k", "12")],
        &[("stop", "counter")],
        &[("stop", "heard")],
        &[("limit", "2")],
        &[("clock", "rounds")],
    ];
    let commands: [&[&str]; 4] = [
        &["5.3s inject 7", "5.4s inject 1", "8.2s set stop heard"],
        &["5.3s kill 1-60", "6.5s restart all empty", "6.6s inject 1", "7s isolate 1-90"],
        &["4.5s rolling 1-100 10 330ms 200ms"],
        &["5.5s corrupt 1-3", "9.1s freeze 4", "10.5s thaw 4"],
    ];
    for (knobs, commands) in knobs.iter().flat_map(|knobs| commands.map(|commands| (knobs, commands))) {
        compare_jumps(150, knobs, commands, &[4_000, 7_777, 12_000]);
    }
    // In the first run, each arrival is logged. In the second, more messages are in flight than are kept for drawing.
    compare_jumps(20, &[], &[], &[9_000]);
    compare_jumps(8_000, &[("fanout", "16"), ("latency", "100ms..900ms")], &[], &[7_000]);
}
