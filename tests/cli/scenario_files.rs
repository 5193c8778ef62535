//! Encodings, comments and line numbers.

use super::Lab;
use gossip_workshop::sim::scenario;

#[test]
fn every_input_accepts_a_byte_order_mark_utf16_and_crlf() {
    let lab = Lab::new("encodings");
    for (line, file) in [
        ("replay", "program.gossip"),
        ("sweep --runs 2 --scenario", "rumor-pizza.gossip"),
        ("run --program", "my_node.py"),
        ("summarize", "sweep.csv"),
        ("advise --nodes 3 --runs 10", "consul.hcl"),
    ] {
        let line = format!("{line} {file}");
        let expected = lab.text(&line);
        let windows = format!("\u{feff}{}", lab.read(file).replace('\n', "\r\n"));
        for bytes in [windows.encode_utf16().flat_map(u16::to_le_bytes).collect(), windows.into_bytes()] {
            lab.write(file, bytes);
            assert_eq!(lab.text(&line), expected, "{line}");
        }
    }
}

#[test]
fn a_comment_never_executes() {
    let body = "# crash; then wait\nat 1s inject 1; at 2s heal # later; at 5s kill 1\n";
    for version in 1..=scenario::VERSION {
        assert_eq!(scenario::read(&format!("gossip {version}\n{body}")).unwrap().commands, ["1s inject 1", "2s heal"]);
    }
    let lab = Lab::new("comments");
    lab.write("comment.gossip", format!("gossip 1\n{body}"));
    assert!(lab.exits(0, "replay comment.gossip").1.starts_with("note: Line 3"));
    lab.refuses("run --protocol dynamo --at '1s put 1 item a#b'", "cannot contain");
}

#[test]
fn errors_count_the_lines_of_the_file() {
    for text in ["gossip 3\n| a = 1\n| b = 2\n\nnode 5", "gossip 1; nodes 3; seed 2\n# a; b\n\n\nseed 1; set k"] {
        assert!(scenario::read(text).unwrap_err().message.starts_with("Line 5:"), "{text}");
    }
}

#[test]
fn replay_reports_an_edited_file_and_obeys_flags() {
    let lab = Lab::new("edited");
    for flag in ["--until", "--cap"] {
        let (out, err) = lab.exits(0, &format!("replay mail.gossip {flag} 3s"));
        assert!(out.contains("ended at 3s") && err.is_empty(), "{out}{err}");
    }
    lab.write("mail.gossip", lab.read("mail.gossip").replace("seed 1", "seed 2").replace(' ', "\u{a0}"));
    let (out, err) = lab.exits(0, "replay mail.gossip");
    assert!(!out.contains("matches") && err.contains("has changed since it was saved"), "{out}{err}");
}

#[test]
fn a_recording_replays_to_its_end_and_may_be_large() {
    let lab = Lab::new("recording");
    let saved = lab.text("replay recorded.gossip");
    let padding = "#".repeat(scenario::LONGEST);
    lab.write("large.gossip", lab.read("recorded.gossip").replace("# stands at", &padding));
    let whole = lab.text("replay large.gossip");
    assert!(whole.starts_with(saved.split("\nended at").next().unwrap()) && whole.contains("the recording ends here"));
    lab.write("large.gossip", lab.read("mail.gossip") + &padding);
    lab.refuses("replay large.gossip", "limit of 1048576 bytes");
}
