//! `gossip-node --program` shows what the program prints and why it crashed.

use crate::ports::free_ports;
use std::process::Command;

#[test]
#[ignore = "slow"]
fn prints_and_errors_reach_the_terminal_as_text() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/crashes.py");
    let program = "\u{feff}def on_message(a, b): pass\r\ndef on_tick():\r\n    print('\\x1b[2Jhi')\r\n    knwon\r\n";
    std::fs::write(file, program).unwrap();
    let first = free_ports(2);
    let [port, neighbor] = [first, first + 1].map(|port| port.to_string());
    let arguments = ["--port", &port, "--id", "1", "--neighbors", &neighbor, "--program", file];
    let output = Command::new(env!("CARGO_BIN_EXE_gossip-node")).args(arguments).output().unwrap();
    let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(out.contains("Node 1: \\u{1b}[2Jhi\n"), "{out}");
    assert!(!output.status.success() && err.starts_with("Node 1 crashed: line 4: NameError"), "{err}");
}
