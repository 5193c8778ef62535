//! `add-node` cannot start a real process.

use crate::cluster::Cluster;
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::time::Instant;
use std::io::{BufRead, BufReader};

#[test]
#[ignore = "slow"]
fn a_run_that_watches_real_nodes_refuses_add_node_with_the_reason() {
    let cluster = Cluster::start(1, &[]);
    let events = BufReader::new(cluster.open(1, "GET", "/events", "").unwrap()).lines().map(Result::unwrap);
    let mut data = events.take(1_000).filter_map(|line| Some(line.strip_prefix("data: ")?.to_string()));
    let hello: serde_json::Value = serde_json::from_str(&data.next().unwrap()).unwrap();
    cluster.ask(1, "POST", "/update").unwrap();
    let write = data.find(|line| line.contains("wrote:1:1")).unwrap();

    let program = format!("since {}\nmessage push push news\n{write}\n", hello["at"]);
    let setup = Setup { protocol: "recorded".into(), nodes: "1".into(), seed: "1".into(), program, ..Setup::default() };
    let mut run = registry::BUILTIN.begin(&setup).unwrap();
    run.seek(Instant::from_micros(600_000_000));
    assert_eq!(run.status().knows, 1);
    let before = (run.digest(), run.setup());
    for command in ["add-node", "add-node via 1"] {
        let message = run.command(command).unwrap_err().message;
        assert!(message.contains("real nodes"), "{message}");
        assert_eq!((run.digest(), run.setup()), before);
    }
}
