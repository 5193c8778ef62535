//! The JSON form in which the web page receives commands.

use gossip_workshop::sim::command::Command;
use gossip_workshop::sim::command::view::CommandView;
use serde_json::{Value, json};

fn view(text: &str) -> Value {
    let command = Command::parse(text).expect(text);
    serde_json::to_value(CommandView::from(&command)).unwrap()
}

fn node(number: u32) -> Value {
    json!({ "kind": "numbers", "ranges": [[number, number]] })
}

#[test]
fn a_link_command_has_its_kind_and_direction() {
    for (text, kind, one_way) in [
        ("cut 1 > 3", "cut", true),
        ("cut 1 | 3", "cut", false),
        ("heal 1 > 3", "restore", true),
        ("heal 1|3", "restore", false),
        ("block-udp 1 > 3", "block-udp", true),
        ("block-udp 1 | 3", "block-udp", false),
    ] {
        assert_eq!(view(text), json!({ "kind": kind, "from": node(1), "to": node(3), "one_way": one_way }), "{text}");
    }
    assert_eq!(view("block-udp 3")["to"], json!({ "kind": "all" }));
    assert_eq!(view("heal"), json!({ "kind": "heal" }));
}

#[test]
fn a_protocol_s_command_can_have_the_name_of_a_built_in_one() {
    assert_eq!(view("drop 1 > 2 ping 5us"), json!({ "kind": "drop", "from": 1, "to": 2 }));
    assert_eq!(view("drop 1 at 2"), json!({ "kind": "own", "name": "drop", "nodes": node(1), "words": [] }));
    assert_eq!(view("add-node"), json!({ "kind": "add-node", "via": null }));
    assert_eq!(view("add-node via 2"), json!({ "kind": "add-node", "via": 2 }));
    assert_eq!(view("add-node 7 via 2"), json!({ "kind": "own", "name": "add-node", "nodes": node(7), "words": [] }));
}

#[test]
fn arguments_arrive_without_their_syntax() {
    let zone = json!({ "kind": "zone", "zone": 2 });
    assert_eq!(view("inject zone 2 \"Oak St\""), json!({ "kind": "inject", "nodes": zone, "word": "Oak St" }));
    assert_eq!(view("inject zone 2"), json!({ "kind": "inject", "nodes": zone, "word": null }));
    assert_eq!(view("anti-entropy on"), json!({ "kind": "set", "knob": "anti-entropy", "value": "on" }));
    assert_eq!(view("kill 10%")["nodes"], json!({ "kind": "percent", "percent": 10.0 }));
}
