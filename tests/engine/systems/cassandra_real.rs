//! The Cassandra model against real clusters of 5.0.9 and 5.0.2. `docs/validation.md` has the method.
//!
//! Each cluster ran on one machine's loopback interface with one seed, 16 tokens and no data, and was left alone for
//! two minutes before its first trial. Convictions come from the nodes' logs, and bytes from a firewall counter.

use super::cluster::{System, advance, assert_close, believes, median};
use crate::sampling::only_rows;
use gossip_workshop::protocol::Belief;
use gossip_workshop::settings::Setup;
use gossip_workshop::time::Instant;

fn cluster(version: &str, nodes: u32, seed: u32, commands: &[&str]) -> Setup {
    let knobs = [("version", version), ("latency", "0.2ms..1ms"), ("seeds", "1"), ("uptime", "120s")];
    System("cassandra").setup(nodes, seed, &knobs, commands)
}

/// The real values are medians of 12 trials that sent SIGSTOP to the last of five nodes. The model uses a crash, which
/// the metrics can time. That is equivalent, because only silence convicts a peer.
#[test]
#[ignore = "slow"]
fn a_stopped_node_is_detected_as_fast_as_in_5_0_9() {
    let setup = cluster("5.0.9", 5, 1, &["10s kill 5"]);
    for (metric, real) in [("detect_first", 19.2), ("detect_all", 20.6)] {
        assert_close(metric, median(&setup, 100, 45, metric), real, 0.05);
    }
}

/// Bytes per node and second, with IP and TCP headers and bare acknowledgments.
#[test]
fn idle_traffic_matches_both_real_versions() {
    for (version, real) in [("5.0.9", 1_871.0), ("5.0.2", 714.0)] {
        assert_close(version, median(&cluster(version, 5, 1, &[]), 5, 120, "bytes_rate"), real, 0.15);
    }
}

/// Pauses the last of eight nodes ten times, and returns each time the seconds until the first peer marks it down. As
/// in the real trials, the node resumes once all peers have marked it down, and then runs for about 40 s.
fn successive_pauses(version: &str, seed: u32) -> [f64; 10] {
    let mut run = gossip_workshop::registry::BUILTIN.begin(&cluster(version, 8, seed, &[])).expect("a valid setup");
    advance(&mut run, 10);
    std::array::from_fn(|_| {
        let start = run.now();
        run.command("freeze 8").expect("a valid command");
        let [first, _] = [1, 7].map(|peers| {
            while believes(&run, 8, Belief::Dead).len() < peers {
                assert!(run.now().since(start).seconds() < 90.0, "the pause is never detected");
                run.advance(Instant::from_micros(run.now().micros() + 200_000), u64::MAX);
            }
            run.now().since(start).seconds()
        });
        run.command("thaw 8").expect("a valid command");
        run.advance(Instant::from_micros(run.now().micros() + 41_000_000), u64::MAX);
        first
    })
}

#[test]
#[ignore = "slow"]
fn each_pause_slows_the_next_detection_in_5_0_2_but_not_in_5_0_9() {
    const REAL: [f64; 10] = [23.1, 25.7, 27.7, 29.5, 30.2, 31.7, 32.4, 33.2, 33.4, 35.6];
    let means = |version| {
        let runs: Vec<_> = (1..=10).map(|seed| successive_pauses(version, seed)).collect();
        std::array::from_fn::<_, 10, _>(|pause| runs.iter().map(|run| run[pause]).sum::<f64>() / runs.len() as f64)
    };
    for (pause, (simulated, real)) in (1..).zip(means("5.0.2").into_iter().zip(REAL)) {
        assert_close(&format!("pause {pause}"), simulated, real, 0.1);
    }
    let fixed = means("5.0.9");
    assert!((fixed[9] - fixed[0]).abs() < 1.0, "{fixed:?}");
}

/// Returns the percentage of views that are wrongly "down", averaged over five minutes of loss and over several runs.
fn wrongly_down(loss: u32) -> f64 {
    let mut samples = Vec::new();
    for seed in 1..=10 {
        let setup = cluster("5.0.9", 5, seed, &[&format!("10s set loss {loss}%")]);
        let mut run = gossip_workshop::registry::BUILTIN.begin(&setup).expect("a valid setup");
        for second in (15..310).step_by(10) {
            advance(&mut run, second);
            samples.push(100.0 * believes(&run, 5, Belief::Dead).len() as f64 / 20.0);
        }
    }
    samples.iter().sum::<f64>() / samples.len() as f64
}

/// At high loss, there are fewer convictions because peers stay marked down, but the share of wrong views keeps rising.
#[test]
#[ignore = "slow"]
fn peers_stay_marked_down_under_heavy_loss_as_in_5_0_9() {
    for (loss, real) in only_rows(&[1], [(40, 26.0), (50, 82.0), (60, 90.0)]) {
        let near = [loss - 5, loss, loss + 5].map(wrongly_down);
        println!("{loss}% loss: real {real}%, simulated {near:.0?}");
        assert!((near[0]..=near[2]).contains(&real), "{loss}%: {near:?} against {real}");
    }
}
