//! A failed start names its cause and exits with status 2.

use crate::ports::free_ports;
use std::process::Command;

fn fails(arguments: &[&str], cause: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-node"));
    command.args(arguments).args(["--host", "127.0.0.1", "--port", &free_ports(2).to_string()]);
    let output = command.output().unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    assert_eq!((output.status.code(), error.matches(cause).count()), (Some(2), 1), "{arguments:?}: {error}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn bad_arguments_fail_before_any_address_is_printed() {
    for mode in [&["--id", "1"][..], &["up", "2"], &["class"]] {
        for (flag, value, cause) in [
            ("--set", "fanuot=2", "fanuot:"),
            ("--\u{202e}", "1", "argument '--\\u{202e}'"),
            ("--program", "missing.py", "Cannot read missing.py"),
            ("--page", "missing.html", "Cannot read missing.html"),
        ] {
            assert_eq!(fails(&[mode, &[flag, value]].concat(), cause), "");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_crashing_program_fails_the_cluster() {
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/fails.py");
    std::fs::write(file, "def on_message(a, b): pass\n1 / 0\n").unwrap();
    assert_eq!(fails(&["up", "2", "--program", file], "ZeroDivisionError"), "");
    assert_eq!(fails(&["class", "--program", file], "ZeroDivisionError"), "");
    std::fs::write(file, "def on_message(a, b): pass\ndef on_tick(): 1 / 0\n").unwrap();
    fails(&["up", "2", "--program", file], "2 of 2 nodes failed.");
}
