//! The explanation of a failed test names the first error, and the stepper opens at the line that caused it.

use super::{claims, result};

/// Returns the explanation of a failed test, once it is verified, and the text of the line that the stepper opens at.
#[track_caller]
fn diagnose(challenge: &str, test: &str, program: &str) -> (String, String) {
    let result = [1, 20].map(|runs| move || result(challenge, test, program, runs));
    let result = result.iter().map(|grade| grade()).find(|result| result.failure.is_some()).expect("it fails");
    let call = claims::verify(&result).unwrap_or_else(|untrue| panic!("{untrue}"));
    let line = program.lines().nth(call.lines[call.step] as usize - 1).unwrap();
    (result.failure.unwrap().says, line.trim().to_string())
}

#[track_caller]
fn assert_diagnosis(challenge: &str, test: &str, program: &str, phrase: &str, line: &str) -> String {
    let (says, opened) = diagnose(challenge, test, program);
    assert!(says.contains(phrase) && opened == line, "{says}\nopens at: {opened}\n{program}");
    says
}

/// Returns a program that sends `payload` to a random peer on each tick, with the given body of `on_message`.
fn gossip(payload: &str, on_message: &str) -> String {
    let on_message = on_message.replace('\n', "\n    ");
    format!(
        "import json\nknown = {{}}\ndef on_write(key, value):\n    known[key] = value\n\
         def on_message(sender, message):\n    {on_message}\n\
         def on_tick():\n    for peer in random_peers(1):\n        send(peer, {payload})\n"
    )
}

#[test]
#[ignore = "slow"]
fn an_overwrite_on_any_node_opens_at_its_assignment() {
    for (payload, on_message, line) in [
        ("known", "for k, v in message.items():\n    known[k] = v", "known[k] = v"),
        ("known", "for k, v in message.items():\n    if v != known.get(k):\n        known[k] = v", "known[k] = v"),
        ("json.dumps(known)", "known.update(json.loads(message))", "known.update(json.loads(message))"),
        ("known", "global known\nknown = {**known, **message}", "known = {**known, **message}"),
        (
            "list(known.items())",
            "def put(k, v):\n    known[k] = v\nfor pair in message:\n    put(*pair)",
            "known[k] = v",
        ),
    ] {
        for test in ["four-nodes", "many-writes"] {
            let program = gossip(payload, on_message);
            let says = assert_diagnosis("anti-entropy", test, &program, "overwrote the update with the older", line);
            assert!(says.contains("on a message from node"), "{says}");
        }
    }
    let replaces = gossip("known", "global known\nknown = message");
    assert_diagnosis("anti-entropy", "four-nodes", &replaces, "on a message from node", "known = message");
}

#[test]
fn an_entry_that_is_no_longer_a_number_is_not_called_removed() {
    for line in ["known[k] = str(v)", "known[k] = None"] {
        let program = gossip("known", &format!("for k, v in message.items():\n    {line}"));
        assert_diagnosis("anti-entropy", "four-nodes", &program, "with a value that is not a version number", line);
    }
}

#[test]
fn a_storm_of_overwrites_opens_at_the_assignment() {
    let flips = super::assignment("anti-entropy").starter.replace("value > known", "value != known");
    assert_diagnosis("quiet", "many-writes", &flips, "with the older", "known.update(news)");
}

#[test]
fn a_missing_global_is_named_at_its_assignment() {
    let members = include_str!("../../fixtures/cases/programs/other-challenges/wrong-global-a.py");
    let line = members.lines().last().unwrap().trim();
    assert_diagnosis("members", "join", members, "Add “global alive” at the top of on_tick().", line);
    let undefined = members.replace("alive = [me]\n", "");
    assert_diagnosis("members", "join", &undefined, "Add “global alive”", line);

    let average = include_str!("../../fixtures/challenges/push_sum.py").replace("weight, average", "weight");
    assert_diagnosis("push-sum", "four-nodes", &average, "Add “global average”", "average = total / weight");

    for (payload, line) in [("known", "known = dict(message)"), ("json.dumps(known)", "known = json.loads(message)")] {
        assert_diagnosis("anti-entropy", "four-nodes", &gossip(payload, line), "“global known”", line);
    }
    let flag = "known, dirty = {}, False\ndef on_write(key, value):\n    known[key] = value\n    dirty = True\n\
                def on_message(sender, message):\n    known.update(message)\n\
                def on_tick():\n    if dirty:\n        send(random_peers(1)[0], known)\n";
    assert_diagnosis(
        "anti-entropy",
        "four-nodes",
        flag,
        "Add “global dirty” at the top of on_write().",
        "dirty = True",
    );
}

#[test]
#[ignore = "slow"]
fn an_intentional_local_variable_is_not_blamed() {
    let program = gossip("known", "known = message\nmerge(known)") + "def merge(theirs):\n    known.update(theirs)\n";
    let says = assert_diagnosis("anti-entropy", "many-writes", &program, "overwrote", "known.update(theirs)");
    assert!(!says.contains("Add “global"), "{says}");
}

#[test]
#[ignore = "slow"]
fn an_unrelated_local_gets_no_advice() {
    let overwrites =
        gossip("known", "last = sender\nknown.update(message)") + "last = 0\ndef show():\n    print(last)\n";
    let says = assert_diagnosis("anti-entropy", "many-writes", &overwrites, "overwrote", "known.update(message)");
    assert!(!says.contains("Add “global"), "{says}");

    let unread = gossip("known", "last = sender") + "last = 0\n";
    let helper = gossip("known", "size(message)") + "def size(m):\n    known = dict(m)\n    return len(known)\n";
    for program in [unread, helper] {
        let says = result("anti-entropy", "four-nodes", &program, 1).failure.expect("it fails").says;
        assert!(says.contains("did not store it") && !says.contains("Add “global"), "{says}");
    }
}

#[test]
#[ignore = "slow"]
fn only_messages_that_multiply_are_a_storm() {
    let relay = "average, total, weight = me, me, 1\ndef on_message(sender, message):\n    \
                 send(random_peers(1)[0], message)\ndef on_tick():\n    send(random_peers(1)[0], (total, weight))\n";
    let chatter = "alive = [me]\ndef on_message(sender, message):\n    pass\ndef on_tick():\n    \
                   for peer in random_peers(9) * 200:\n        send(peer, 0)\n";
    for (challenge, test, program, budget, line) in [
        ("push-sum", "four-nodes", relay, "the budget is 50.", "send(random_peers(1)[0], message)"),
        ("members", "join", chatter, "the budget is 56", "send(peer, 0)"),
    ] {
        let says = assert_diagnosis(challenge, test, program, budget, line);
        assert!(says.starts_with("Message budget exceeded") && !says.contains("multiply"), "{says}");
    }
    let storm = include_str!("../../fixtures/cases/programs/wrong-storm-a.py");
    let says = assert_diagnosis("anti-entropy", "four-nodes", storm, "Your messages multiply", "send(peer, known)");
    assert!(says.contains("the budget is"), "{says}");
}

#[test]
fn the_line_of_an_error_is_reported_as_a_number() {
    use gossip_workshop::grade::error_line;
    let crashes = gossip("known", "print(known['line 1: '])");
    assert_eq!(result("anti-entropy", "four-nodes", &crashes, 1).error_line, Some(6));
    assert_eq!(result("anti-entropy", "four-nodes", &gossip("known", "pass"), 1).error_line, None);
    let programs = [crashes.clone(), gossip("known", "if known"), crashes.replace("on_tick", "on_tik"), "x = 1".into()];
    assert_eq!(programs.map(|program| error_line(&program)), [None, Some(6), Some(7), None]);
}

#[test]
fn a_replaced_send_is_named_instead_of_its_consequences() {
    let recurses = include_str!("../../fixtures/cases/inputs/own-send-unexplained.py");
    let silent = gossip("known", "known.update(message)") + "def send(peer, message):\n    print(message)\n";
    let flag = gossip("known", "known.update(message)") + "send = True\n";
    for (program, line) in [(recurses, 7), (&silent, 10), (&flag, 10)] {
        let (phrase, text) = (format!("Line {line} defines send"), program.lines().nth(line - 1).unwrap());
        let says = assert_diagnosis("anti-entropy", "four-nodes", program, &phrase, text);
        assert!(says.starts_with(&phrase) && !says.contains("Error"), "{says}");
        assert!(result("anti-entropy", "four-nodes", program, 1).blames_line);
    }
    let renamed = recurses.replace("send(origin", "post(origin").replace("send(me", "post(me");
    assert_eq!(result("anti-entropy", "four-nodes", &renamed, 1).passed, 1);
}

#[test]
fn a_wrapper_that_keeps_the_simulators_send_is_not_blamed() {
    for wrapper in [
        "plain = send\ndef send(peer, message):\n    plain(peer, message)\n",
        "def send(peer, message, plain=send):\n    plain(peer, message)\n",
        "def logged(plain):\n    return lambda *args: plain(*args)\nsend = logged(send)\n",
        "try:\n    send\nexcept NameError:\n    send = print\n",
    ] {
        let program = gossip("known", "for k, v in message.items():\n    known[k] = max(v, known.get(k, 0))") + wrapper;
        assert_eq!(result("anti-entropy", "four-nodes", &program, 1).passed, 1, "{wrapper}");
        let typo = program.replace("random_peers(1)", "random_pears(1)");
        assert_diagnosis("anti-entropy", "four-nodes", &typo, "NameError", "for peer in random_pears(1):");
    }
}

#[test]
fn an_id_of_the_wrong_type_is_not_called_an_unknown_node() {
    let program = include_str!("../../fixtures/cases/inputs/text-id-called-no-node.py");
    let (says, _) = diagnose("members", "join", program);
    assert!(says.starts_with("Node 1 lists the text '") && says.contains("IDs are numbers"), "{says}");
    assert!(!result("members", "join", program, 1).blames_line);
    let converted =
        |to: &str| program.replace("        if beat >", &format!("        node = {to}(node)\n        if beat >"));
    assert_eq!(result("members", "join", &converted("int"), 1).passed, 1);
    let pairs = "alive = [(me, 0)]\ndef on_message(sender, message): pass\n";
    assert_eq!(diagnose("members", "join", pairs).0, "Node 1 lists (1, 0) as alive, but an ID is an int.");
}

#[test]
fn a_sum_that_is_not_conserved_blames_no_line() {
    let keeps_all = include_str!("../../fixtures/challenges/push_sum.py")
        .replace("    total, weight = total / 2, weight / 2\n", "")
        .replace("(total, weight))", "(total / 2, weight / 2))");
    let naive = "average = me\ndef on_message(sender, message):\n    global average\n    \
                 average = (average + message) / 2\ndef on_tick():\n    send(random_peer(), average)\n";
    for (program, start) in [(&*keeps_all, "def on_tick():"), (naive, "def on_message(sender, message):")] {
        assert_diagnosis("push-sum", "four-nodes", program, "Check that the sum is conserved", start);
        assert!(!result("push-sum", "four-nodes", program, 5).blames_line);
    }
}

#[test]
fn only_a_line_that_does_something_wrong_is_blamed() {
    let starter = super::assignment("anti-entropy").starter;
    for (challenge, test, program, is_blamed) in [
        ("anti-entropy", "four-nodes", gossip("known", "print(mesage)"), true),
        ("anti-entropy", "many-writes", gossip("known", "known.update(message)"), true),
        ("anti-entropy", "four-nodes", gossip("known", "known = dict(message)"), true),
        ("only-pull", "four-nodes", starter.clone(), true),
        // Every line of these is correct, and another is missing.
        ("anti-entropy", "lost-messages", starter, false),
        ("anti-entropy", "four-nodes", gossip("known", "print(message)"), false),
        ("members", "join", super::assignment("members").starter, false),
    ] {
        let result = result(challenge, test, &program, 3);
        assert!(result.failure.is_some() && result.call.is_some(), "{program}");
        assert_eq!(result.blames_line, is_blamed, "{program}");
    }
}
