//! A setting that every run would ignore cannot be varied, and no heading names it.

use super::Lab;

#[test]
fn varying_an_ignored_setting_is_refused_with_what_would_make_it_count() {
    let lab = Lab::new("ignored-varied");
    let stop_rule =
        "Every run would ignore “k”. To make it count, set stop to counter, coin, sends, retransmit or heard.";
    for flags in ["", "--answers", "--measure messages", "--preset classroom --topology ring"] {
        lab.refuses(&format!("sweep -n 30 --runs 5 --set k=1,2,4 {flags}"), stop_rule);
    }
    lab.refuses("what-if --change k=2", stop_rule);
    lab.refuses("sweep -n 20 --runs 5 --set clock=rounds --set latency=10ms,5s", "set clock to timers or poisson");
    lab.refuses("what-if --set clock=rounds --change latency=5s", "set clock to timers or poisson");
    lab.refuses("sweep --set merkle-depth=2,3", "set anti-entropy to true, and compare to merkle.");
    lab.refuses("sweep swim --set zone-latency=1ms,1s", "set zones above 1.");
}

#[test]
fn a_setting_may_be_varied_if_any_run_uses_it() {
    let lab = Lab::new("ignored-used");
    for flags in ["--set stop=never,coin", "--at '1s set stop coin'", "--preset classroom"] {
        assert!(lab.text(&format!("sweep --runs 1 --set k=1,2 --full {flags}")).contains(", k 2"), "{flags}");
    }
    lab.text("what-if --preset classroom -n 10 --change latency=2s --runs 1");
}

#[test]
fn a_single_ignored_value_is_accepted_and_not_named() {
    let lab = Lab::new("ignored-single");
    let sweep = "sweep --runs 2 --set fanout=1,2";
    for task in ["run", &format!("{sweep} --full"), &format!("{sweep} --brief"), "what-if --runs 1 --change loss=5%"] {
        let rounds = format!("{task} --set clock=rounds");
        let heading = |line: &str| lab.text(line).split_once("\n\n").unwrap().0.to_string();
        assert_eq!(heading(&format!("{rounds} --set k=2 --set latency=5s")), heading(&rounds));
    }
    assert_eq!(lab.json("run --set k=2")["set"]["k"], "2");
}

#[test]
fn duplication_cannot_be_varied_where_everything_goes_over_tcp() {
    let lab = Lab::new("ignored-duplication");
    for protocol in ["redis", "dynamo", "cassandra", "riak"] {
        lab.refuses(&format!("sweep {protocol} --set duplication=0,50%"), "sends only over TCP");
    }
    lab.refuses("sweep swim --set transport=tcp --set duplication=0,50%", "set transport to udp");
}

/// Without suspicion, only a push-pull that reports a live node as dead starts a suspicion timer.
#[test]
fn a_setting_that_could_count_but_changes_no_run_is_named() {
    let lab = Lab::new("ignored-idle");
    let notes = |flags| lab.exits(0, &format!("sweep swim -n 8 --runs 2 --at '3s kill 3' {flags}")).1;
    let idle = "No run changed with “suspicion-mult”";
    assert!(notes("--set detector=plain --set suspicion-mult=2,8").contains(idle));
    assert!(!notes("--set detector=plain,suspicion --set suspicion-mult=2,8").contains("No run changed"));
}
