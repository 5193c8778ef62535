//! A file that was saved before its model was corrected still opens on the command line, with a note.

use std::process::Command;

fn replay(name: &str, scenario: &str) -> String {
    let file = format!("{}/{name}.gossip", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&file, scenario).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_gossip-lab")).args(["replay", &file]).output().unwrap();
    assert!(output.status.success());
    String::from_utf8(output.stderr).unwrap()
}

#[test]
fn only_a_saved_run_whose_result_changed_gets_a_note() {
    let changed = "gossip 4; protocol serf; nodes 10; at 1s inject 1; at 4s kill 5; at 25s force-leave 5 at 2\n\
                   # stands at 40000000 us, digest 65a72e0887e024f4\n";
    assert!(replay("changed", changed).contains("The memberlist model was corrected"));
    let same = "gossip 1; protocol swim; nodes 12; at 5s kill 3\n# stands at 30000000 us, digest a0634b5d83adb68f\n";
    assert_eq!(replay("unchanged", same), "");
}
