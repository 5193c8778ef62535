//! `cargo bench -p small-python`: runs the handlers of each challenge's model solution here and in `python3`, and
//! prints the CPU time per call. `cargo bench -p small-python -- members` runs only that one.
//!
//! Both sides play the same calls, without a network model: `cpython.py` is the other half. In each round a client
//! writes once, every node ticks, and all messages are delivered in order.

use cpu_time::ThreadTime;
use small_python::{Data, Host, Program};
use std::collections::VecDeque;
use std::process::Command;

const SOLUTIONS: [&str; 7] = ["anti_entropy", "broadcast", "members", "only_pull", "push_sum", "quiet", "rumor"];
const NODES: usize = 25;
const ROUNDS: usize = 200;
/// How often the two sides take turns. The least time of each counts.
const REPEATS: usize = 7;

#[derive(Default)]
struct Network {
    /// The index of the running node.
    node: usize,
    /// How often peers were chosen. They are chosen in turn, so that both sides choose alike.
    turn: usize,
    /// The receiver, sender and contents of each message in flight.
    queue: VecDeque<(i64, i64, Data)>,
}

impl Host for Network {
    fn me(&self) -> i64 {
        self.node as i64 + 1
    }

    fn send(&mut self, to: i64, message: Data) -> Result<(), String> {
        self.queue.push_back((to, self.me(), message));
        Ok(())
    }

    fn peers(&mut self, count: usize) -> Vec<i64> {
        self.turn += 1;
        let peer = |index| (self.node + 1 + (self.turn + index) % (NODES - 1)) % NODES;
        (0..count.min(NODES - 1)).map(|index| peer(index) as i64 + 1).collect()
    }

    fn random(&mut self) -> u64 {
        unreachable!("no model solution draws a random number")
    }

    fn now(&self, _: bool) -> f64 {
        unreachable!("no model solution reads the clock")
    }

    fn print(&mut self, _: &str) {}
}

/// Returns the number of handler calls, and their CPU time in seconds.
fn play(program: &Program) -> (u64, f64) {
    let begin = |node| program.begin(&mut Network { node, ..Network::default() }).unwrap();
    let mut memories: Vec<_> = (0..NODES).map(begin).collect();
    let mut network = Network::default();
    let mut calls = 0;
    let mut call = |network: &mut Network, node: usize, handler: &str, args: &[Data]| {
        network.node = node;
        program.call(&mut memories[node], network, handler, args).unwrap();
        calls += 1;
    };
    let start = ThreadTime::now();
    for round in 0..ROUNDS {
        if program.defines("on_write").is_some() {
            let key = Data::Text(format!("x{}", round % NODES + 1).into());
            call(&mut network, round % NODES, "on_write", &[key, Data::Int(round as i64 + 1)]);
        }
        (0..NODES).for_each(|node| call(&mut network, node, "on_tick", &[]));
        while let Some((to, sender, message)) = network.queue.pop_front() {
            call(&mut network, to as usize - 1, "on_message", &[Data::Int(sender), message]);
        }
    }
    (calls, start.elapsed().as_secs_f64())
}

fn python3(arguments: &[&str]) -> String {
    let output = Command::new("python3").args(arguments).output().expect("python3 runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).trim().into()
}

/// Returns what [`play`] does, for CPython.
fn play_in_cpython(path: &str) -> (u64, f64) {
    let output = python3(&["-c", include_str!("cpython.py"), path, &NODES.to_string(), &ROUNDS.to_string()]);
    let (calls, seconds) = output.split_once(' ').expect("two numbers");
    (calls.parse().unwrap(), seconds.parse().unwrap())
}

fn main() {
    let wanted: Vec<_> = std::env::args().skip(1).filter(|argument| !argument.starts_with('-')).collect();
    println!("{:<14} {:>8} {:>8} {:>14} {:>6}", "µs per call", "calls", "here", python3(&["--version"]), "ratio");
    for name in SOLUTIONS.into_iter().filter(|name| wanted.is_empty() || wanted.iter().any(|other| other == name)) {
        let path = format!("{}/../tests/fixtures/challenges/{name}.py", env!("CARGO_MANIFEST_DIR"));
        let program = Program::new(&std::fs::read_to_string(&path).unwrap()).unwrap();
        let turns: Vec<_> = (0..REPEATS).map(|_| [play(&program), play_in_cpython(&path)]).collect();
        let [(calls, _), (their_calls, _)] = turns[0];
        assert_eq!(calls, their_calls, "{name} makes other calls in CPython");
        let least = |side: usize| turns.iter().map(|turn| turn[side].1).fold(f64::INFINITY, f64::min);
        let [ours, theirs] = [0, 1].map(|side| least(side) * 1e6 / calls as f64);
        println!("{name:<14} {calls:>8} {ours:>8.2} {theirs:>14.2} {:>6.2}", ours / theirs);
    }
}
