//! The Code view's pseudocode listings match real runs. `src/registry/contract/` has the checks that apply to any
//! protocol.

mod snapshots;

use gossip_workshop::engine::Engine;
use gossip_workshop::engine::reports::code::{CodeTrace, LineView, ListingView};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry::contract::check_conditions;
use gossip_workshop::registry::{REGISTRY, Registry};
use gossip_workshop::report::default_id;
use gossip_workshop::report::listing::Trigger;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use std::collections::BTreeSet;

/// The maximum size of a listing that fits beside the canvas.
const MAX_LINES: usize = 12;
const MAX_COLUMNS: usize = 42;

fn read(text: &str) -> Setup {
    scenario::read(&format!("gossip 8; {text}")).unwrap_or_else(|problem| panic!("{text}: {problem:?}"))
}

fn begin(text: &str) -> Box<dyn Engine> {
    Registry::builtin().begin(&read(text)).unwrap_or_else(|problem| panic!("{text}: {problem:?}"))
}

fn seconds(seconds: f64) -> Instant {
    Instant::from_micros((seconds * 1e6) as u64)
}

fn follow(run: &dyn Engine, node: u32) -> CodeTrace {
    CodeTrace::new(run, NodeId::new(node)).expect("the node exists")
}

fn views(trace: &mut CodeTrace, run: &dyn Engine) -> Vec<ListingView> {
    std::iter::repeat_with(|| trace.advance(run, 500)).flatten().next().expect("the replay ends")
}

fn current(view: &ListingView) -> Option<&LineView> {
    view.lines.iter().rfind(|line| line.lit)
}

fn line<'a>(view: &'a ListingView, text: &str) -> &'a LineView {
    view.lines.iter().find(|line| line.text.trim() == text).unwrap_or_else(|| panic!("no line {text} in {view:?}"))
}

/// Steps until `text` is the current line of the first listing.
fn step_to(run: &mut dyn Engine, trace: &mut CodeTrace, text: &str) -> ListingView {
    loop {
        assert!(run.step() && run.now() < seconds(60.0), "{text} is never the current line");
        let view = views(trace, run).swap_remove(0);
        if current(&view).is_some_and(|line| line.text.trim() == text) {
            return view;
        }
    }
}

const WRITES: &str = "nodes 4; at 0s inject 1 pizza; at 3s inject 2 sushi; at 5s inject 1-4";
const RESTART: &str = "nodes 2; set stop sends; at 0s inject 1; at 1s kill 1; at 2s restart 1";
const CONFLICT: &str = "nodes 8; seed 3995; set tokens 1; at 0s put 2 item pizza; at 1s partition 1-3 | 4-8; \
                        at 1s put 2 item salad; at 7s put 4 item tea; at 13s heal";
const LATE_HINT: &str = "nodes 8; seed 3995; set tokens 1; at 0s kill 3; at 1s put 2 item pizza; at 2s kill 5; \
                         at 2s restart 3; at 3s put 3 item tea; at 5s restart 5";
const SWIM_FAULTS: &str = "nodes 6; at 1s inject 4; at 2s kill 6; at 3s cut 1 > 2; at 14s freeze 5; at 18s thaw 5";

/// Returns scenarios that together cover every line of a protocol's listings, each with its duration in seconds.
fn tours(protocol: &str) -> Vec<(String, f64)> {
    let variants = |base: &str, settings: &[&str], length: f64| {
        let sets = |settings: &str| settings.split(", ").map(|one| format!("; set {one}")).collect::<String>();
        settings.iter().map(|settings| (format!("{base}{}", sets(settings)), length)).collect()
    };
    let one = |text: &str, length: f64| vec![(text.to_string(), length)];
    match protocol {
        "rumor" => [variants(WRITES, &[RUMOR_VARIANTS, SHORTER_RUMORS].concat(), 15.0), one(RESTART, 3.0)].concat(),
        "anti-entropy" => [
            variants(WRITES, &["mode push-pull", "mode pull", "compare versions", "compare merkle"], 9.0),
            variants(WRITES, &["compare merkle, mode push", "compare merkle, mode pull"], 9.0),
            variants(
                WRITES,
                &["compare merkle, mode push, merkle-depth 1", "compare merkle, mode pull, merkle-depth 1"],
                9.0,
            ),
            variants(WRITES, &["compare versions, mode push", "compare versions, mode pull"], 9.0),
            variants(WRITES, &["merge last-writer", "merge union", "merge counter"], 9.0),
            one("nodes 2; set merge tombstones; set grace 3s; at 0s inject 1; at 2s remove 1", 6.0),
        ]
        .concat(),
        "mail" => variants(WRITES, &["anti-entropy on"], 12.0),
        "heartbeat" => one("nodes 3; at 1s kill 3; at 9s restart 3", 12.0),
        "heartbeats" => variants(
            "nodes 3; at 1s kill 3; at 20s restart 3",
            &["timeout 5s", "detector normal, phi-threshold 2"],
            25.0,
        ),
        "swim" | "serf" | "consul" => {
            let base = format!("{SWIM_FAULTS}; at 9s inject 5; at 10s inject 4; at 11s inject 5; at 20s leave 4");
            variants(&base, &["push-pull-interval 5s", "suspicion off", "detector plain"], 25.0)
        }
        "redis" => [
            variants(
                "nodes 6; set node-timeout 2s; at 1s freeze 1; at 7s thaw 1",
                &["version redis-7.0", "version valkey-8.1", "version valkey-9.0", "version valkey-9.1"],
                11.0,
            ),
            one("nodes 6; set node-timeout 2s; set no-failover on; at 1s freeze 1; at 6s thaw 1", 12.0),
            variants(
                "nodes 9; set replicas 2; set node-timeout 2s; at 1s kill 1",
                &["version redis-7.2", "version valkey-9.1"],
                5.0,
            ),
            one("nodes 6; set node-timeout 2s; at 0s cut 1 > 2; at 4s heal", 9.0),
            one("nodes 6; set version valkey-8.1; at 1s kill 1; at 2s restart 1 empty", 3.0),
        ]
        .concat(),
        "dynamo" => [
            one(
                "nodes 5; set requests 5; set retry-interval 2s; at 0s inject 1,2; at 1s kill 3; at 6s restart 3",
                12.0,
            ),
            one("nodes 3; at 1s put 1 item tea; at 2s kill 3; at 2s restart 3 empty; at 2.1s get 1", 3.0),
            one("nodes 3; set r 3; set w 3; at 0s kill 3; at 1s put 1 item tea", 3.0),
            one(CONFLICT, 20.0),
            one(LATE_HINT, 30.0),
        ]
        .concat(),
        "cassandra" => {
            one("nodes 3; at 1s inject 1; at 2s kill 3; at 30s restart 3; at 38s kill 2; at 39s restart 2", 50.0)
        }
        "riak" => one(
            "nodes 8; set absent 1; at 1s inject 1; at 5s kill 2,3; at 6s inject 1; at 10s restart 2,3; \
             at 12s join 8; at 14s commit 1",
            75.0,
        ),
        _ => one("nodes 3; at 0s inject 2", 4.0),
    }
}

const RUMOR_VARIANTS: &[&str] = &[
    "stop sends, anti-entropy on, repair-interval 2s",
    "stop retransmit, fanout 2",
    "stop heard, mode push-pull",
    "stop counter, k 2, mode pull",
    "stop counter, feedback off",
    "stop counter, mode pull, fanout 2",
    "stop heard, mode push-pull, fanout 2",
    "stop counter, k 2",
    "stop counter, k 2, reset off",
    "stop counter, k 2, reset off, mode pull",
    "stop counter, k 2, mode push-pull",
    "stop counter, k 2, reset off, mode push-pull",
    "stop coin, k 2, mode pull",
    "stop coin, k 2, mode push-pull",
    "stop coin, k 2",
    "stop coin, k 2, feedback off",
];

/// Settings under which the pseudocode drops a condition.
const SHORTER_RUMORS: &[&str] = &[
    "stop never, anti-entropy on, repair-interval 2s",
    "stop never, mode pull",
    "stop sends, k 1",
    "stop coin, k 1",
    "stop coin, k 1, feedback off",
    "stop heard, k 1",
    "stop coin, k 1, mode pull",
    "stop counter, k 1, mode push-pull",
];

#[test]
fn a_rumor_listing_omits_what_its_settings_rule_out() {
    let text = |settings: &str| {
        let run = begin(&format!("protocol rumor; nodes 4; {settings}"));
        views(&mut follow(&*run, 1), &*run).swap_remove(0).lines.into_iter().map(|line| line.text).collect::<String>()
    };
    let endless = text("set stop never; set mode push-pull") + &text("set stop never; set mode push");
    // Without a stop rule, no line turns spreading on or off.
    assert!(!endless.contains("spreading =") && !endless.contains("reconcile"), "{endless}");
    assert!(text("set stop coin; set k 2").contains("random() < 1/2"));
    assert!(!text("set stop coin; set k 1").contains("random()"));
}

#[test]
#[ignore = "slow"]
fn every_line_is_highlighted_in_some_run_and_matches_its_values() {
    let mut unlit = Vec::new();
    for protocol in REGISTRY.iter().map(|entry| entry.info.name).filter(|name| *name != "program") {
        let listings = CodeTrace::listings(&*begin(&format!("protocol {protocol}; nodes 6")));
        assert!(!listings.is_empty(), "{protocol} has no listing");
        let mut lit = BTreeSet::new();
        for (tour, length) in tours(protocol) {
            let mut run = begin(&format!("protocol {protocol}; {tour}"));
            let mut traces: Vec<_> = (1..=run.status().nodes).map(|node| follow(&*run, node)).collect();
            while run.now() < seconds(length) {
                run.advance(seconds(length), 1);
                for view in traces.iter_mut().flat_map(|trace| views(trace, &*run)) {
                    assert!(view.lines.len() <= MAX_LINES, "{protocol}; {tour}: {} is too long", view.id);
                    assert_eq!(check_conditions(&view), Ok(()), "{protocol}; {tour} at {}", run.now());
                    for line in &view.lines {
                        assert!(!line.block.is_empty(), "{line:?}");
                        assert!(line.text.chars().count() <= MAX_COLUMNS && !line.text.contains('{'), "{line:?}");
                        lit.extend(line.lit.then_some((view.id, line.index)));
                    }
                }
            }
        }
        for listing in listings {
            let missing = listing.lines.iter().enumerate().filter(|(index, _)| !lit.contains(&(listing.id, *index)));
            for trigger in listing.lines.iter().flat_map(|line| line.triggers) {
                let is_label = matches!(trigger, Trigger::Timer(name) if default_id(name) != *name);
                assert!(!is_label, "{protocol}: {trigger:?} must name the timer by its id");
            }
            unlit.extend(missing.map(|(_, line)| format!("{protocol}, {}: {}", listing.id, line.text)));
        }
    }
    assert!(unlit.is_empty(), "no run in `tours` lights these lines: {unlit:#?}");
}

#[test]
fn the_contract_rejects_conditions_that_contradict_their_values() {
    let mut run = begin("protocol dynamo; nodes 3; set r 3; set w 3; at 0s kill 3; at 1s put 1 item tea");
    let mut trace = follow(&*run, 1);
    let view = step_to(&mut *run, &mut trace, "else: answer(failure)");
    assert_eq!(check_conditions(&view), Ok(()));
    let check = |text: &str, falsify: fn(&mut LineView)| {
        let mut view = view.clone();
        falsify(view.lines.iter_mut().find(|line| line.text.contains(text)).expect("the line"));
        check_conditions(&view).expect_err(text)
    };
    assert!(check("a quorum", |line| line.holds = Some(true)).contains("the other outcome"));
    assert!(check("a quorum", |line| line.holds = None).contains("an earlier branch"));
    assert!(check("if updating", |line| line.holds = Some(false)).contains("a condition that failed"));
    assert!(check("while acks", |line| line.text = line.text.replace('<', "<=")).contains("another operator"));
    assert!(check("while acks", |line| line.text = line.text.replace('3', "2")).contains("another constant"));
}

#[test]
fn a_received_rumor_shows_its_sender_and_both_values() {
    let mut run = begin("protocol rumor; nodes 2; at 0s inject 1 pizza; at 5s inject 1 sushi");
    run.seek(seconds(5.0));
    let mut trace = follow(&*run, 2);
    let view = step_to(&mut *run, &mut trace, "value = news");
    let value = |text| line(&view, text).value.clone().expect("a value");
    assert_eq!(value("on receive(news):").nodes, [NodeId::new(1)]);
    assert_eq!(value("on receive(news):").texts, ["sushi"]);
    assert_eq!(value("if news is newer:").texts, ["sushi", "pizza"]);
    assert_eq!(view.at, run.inspect(NodeId::new(2)).expect("node 2").heard_at);
    let again = step_to(&mut *run, &mut trace, "if news is newer:");
    assert_eq!(current(&again).and_then(|line| line.value.as_ref()).map(|value| value.kind), Some("known"));
}

#[test]
fn a_corrupt_message_is_named_after_its_own_value() {
    let mut run = begin(
        "protocol rumor; nodes 2; set stop never; set checksum off; at 0s inject 1 pizza; at 3s corrupt 1; \
         at 6s inject 2 sushi",
    );
    run.seek(seconds(10.0));
    let mut trace = follow(&*run, 2);
    let view = step_to(&mut *run, &mut trace, "if news is newer:");
    assert_eq!(line(&view, "on receive(news):").value.as_ref().expect("a value").texts, ["pizza"]);
}

#[test]
fn a_fallback_stores_a_hint_for_the_replica_before_it_acks() {
    let mut run = begin("protocol dynamo; nodes 8; seed 3995; set tokens 1; at 0s kill 3; at 1s put 2 item tea");
    run.seek(seconds(2.0));
    let handoff = |node| views(&mut follow(&*run, node), &*run).swap_remove(1);
    let (replica, fallback) = (handoff(4), handoff(5));
    assert!(line(&replica, "store(cart)").lit && !line(&fallback, "store(cart)").lit);
    let hint = line(&fallback, "store_hint(cart, replica)");
    assert_eq!(hint.value.as_ref().expect("a value").nodes, [NodeId::new(3)]);
    assert_eq!(current(&fallback).map(|line| line.text.trim()), Some("ack(sender)"));
}

#[test]
fn a_manual_failover_asks_for_votes_without_waiting() {
    let mut run = begin("protocol redis; nodes 6; at 1s failover 4");
    let mut trace = follow(&*run, 4);
    let mut lit = BTreeSet::new();
    while run.now() < seconds(3.0) {
        run.advance(seconds(3.0), 1);
        let failover = views(&mut trace, &*run).swap_remove(2);
        lit.extend(failover.lines.into_iter().filter(|line| line.lit).map(|line| line.text.trim().to_string()));
    }
    assert!(lit.contains("epoch += 1") && lit.contains("take_over(my master's slots)"), "{lit:?}");
    assert!(!lit.iter().any(|text| text.contains("FAIL") || text.starts_with("wait")), "{lit:?}");
}

#[test]
fn a_switch_turns_lines_on_and_a_crash_clears_the_highlight() {
    let mut run = begin("protocol rumor; nodes 4; set stop sends; set k 9; at 0s inject 1");
    run.seek(seconds(3.0));
    let mut trace = follow(&*run, 1);
    let mut reconcile = |run: &dyn Engine| {
        let view = views(&mut trace, run).swap_remove(0);
        (line(&view, "reconcile(random_peer())").off.clone(), view.at.is_some())
    };
    assert_eq!(reconcile(&*run), (Some(("Anti-entropy", "false".into())), true));
    run.command("set anti-entropy on").expect("a live setting");
    assert_eq!(reconcile(&*run), (None, true));
    run.command("kill 1").expect("a running node");
    assert_eq!(reconcile(&*run), (None, false));
    run.command("restart 1").expect("a crashed node");
    let view = views(&mut trace, &*run).swap_remove(0);
    let lit = Vec::from_iter(view.lines.iter().filter(|line| line.lit).map(|line| line.text.as_str()));
    assert_eq!(lit, ["on restart: keep value, stop spreading"]);
}

#[test]
fn a_failed_probe_keeps_its_peer_and_counts_down_to_the_deadline() {
    let mut run = begin("protocol swim; nodes 5; at 0s kill 3");
    let mut trace = follow(&*run, 1);
    let view = step_to(&mut *run, &mut trace, "tcp_ping(peer)");
    let value = |view: &ListingView, text| line(view, text).value.clone().expect("a value");
    assert_eq!(value(&view, "peer = next_member()").nodes, [NodeId::new(3)]);
    assert_eq!(value(&view, "if no ack by probe timeout:").numbers, [500_000.0]);
    let now = run.now().micros() as f64;
    assert_eq!(value(&view, "if no ack by probe deadline:").numbers, [now, now + 500_000.0]);

    // The call that suspects node 3 also starts the next probe.
    let view = step_to(&mut *run, &mut trace, "suspect(peer)");
    assert_eq!(view.at, Some(now + 500_000.0));
    assert_eq!(value(&view, "peer = next_member()").nodes, [NodeId::new(3)]);
    let view = step_to(&mut *run, &mut trace, "else: pass  # peer answered");
    assert_eq!(value(&view, "peer = next_member()").nodes, value(&view, "else: pass  # peer answered").nodes);
    assert_eq!(line(&view, "suspect(peer)").value, None);
}

#[test]
#[ignore = "slow"]
fn the_highlight_is_the_same_after_stepping_seeking_and_branching() {
    for text in ["protocol swim; nodes 6; at 1s kill 3", "protocol rumor; nodes 6; set clock rounds; at 0s inject 1"] {
        let mut run = begin(text);
        let mut trace = follow(&*run, 2);
        let mut compare = |run: &dyn Engine| {
            let followed = views(&mut trace, run);
            assert_eq!(followed, views(&mut follow(run, 2), run), "{text} at {:?}", run.now());
            followed
        };
        for _ in 0..40 {
            run.step();
            compare(&*run);
        }
        let mut seen = Vec::new();
        for at in [3.3, 90.0, 91.5, 3.3] {
            run.seek(seconds(at));
            seen.push(compare(&*run));
        }
        assert!(seen[0] == seen[3] && seen[0] != seen[1]);
        run.command("kill 1").expect("a running node");
        run.seek(seconds(8.0));
        compare(&*run);
        run.enter(0).expect("the first history");
        run.seek(seconds(8.5));
        compare(&*run);
    }
}

#[test]
fn an_unknown_node_is_refused() {
    let problem = CodeTrace::new(&*begin("protocol rumor; nodes 4"), NodeId::new(5)).err().expect("a problem");
    assert_eq!(problem.message, "There is no node 5; nodes are numbered 1 to 4.");
}

/// Runs the Python version of a protocol with some settings on five nodes, and returns it after 40 s.
fn run_in_python(protocol: &str, settings: &str, faults: &str) -> Box<dyn Engine> {
    let original = begin(&format!("protocol {protocol}; nodes 5; set {}", settings.replace(", ", "; set ")));
    let program = views(&mut follow(&*original, 1), &*original).swap_remove(0).program;
    assert!(program.lines().count() <= 42, "{program}");
    let setup = Setup { program, ..read(&format!("protocol program; nodes 5; at 1s inject 1{faults}")) };
    let mut run = Registry::builtin().begin(&setup).unwrap_or_else(|problem| panic!("{}{problem:?}", setup.program));
    run.seek(seconds(40.0));
    assert_eq!(run.status().up, 5, "{:?}", run.inspect(NodeId::new(1)).map(|node| node.fault));
    run
}

#[test]
#[ignore = "slow"]
fn the_python_programs_spread_an_update() {
    let rumors = RUMOR_VARIANTS.iter().chain(&["stop never"]).map(|settings| ("rumor", format!("{settings}, k 7")));
    let repairs = ["mode push", "mode pull", "mode push-pull"].map(|settings| ("anti-entropy", settings.to_string()));
    for (protocol, settings) in rumors.chain(repairs) {
        let settings = settings.replace("k 2, ", "");
        assert_eq!(run_in_python(protocol, &settings, "").status().knows, 5, "{protocol}, {settings}");
    }
}

#[test]
fn the_python_rumor_stops_and_only_anti_entropy_repairs_it() {
    let outage = "; at 0s kill 5; at 20s restart 5";
    let plain = run_in_python("rumor", "stop sends, k 7", outage).status();
    assert_eq!((plain.knows, plain.sent), (4, 4.0 * 7.0));
    assert_eq!(run_in_python("rumor", "stop sends, k 7, anti-entropy on", outage).status().knows, 5);
}

#[test]
#[ignore = "slow"]
fn the_retransmit_rule_stops_at_a_limit_above_255() {
    let mut run = begin("protocol rumor; nodes 100; seed 1; set stop retransmit; set k 86; at 0s inject 1");
    run.seek(Instant::from_micros(300_000_000));
    assert_eq!(run.status().spreading, 0.0);
}
