//! A node serves its own page, unless `--page` names another.

use crate::cluster::Cluster;
use std::io::Write;
use std::net::{Ipv4Addr, TcpStream};
use std::path::Path;
use std::process::Command;

const BUILD: &str = "www/dist/gossip-workshop.html";
const MARK: &str = "a page from the folder around the node";

/// Starts a node in `folder`, and returns its response to a browser.
fn page_in(folder: &Path, flags: &[&str]) -> String {
    let mut cluster = Cluster::stopped(1, &[]);
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-node"));
    command.args(["--id", "1", "--port", &cluster.port(1).to_string()]).args(flags).current_dir(folder);
    cluster.spawn(1, &mut command);
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, cluster.port(1))).unwrap();
    stream.write_all(b"GET / HTTP/1.0\r\nhost: localhost\r\naccept: text/html\r\n\r\n").unwrap();
    std::io::read_to_string(stream).unwrap()
}

#[test]
#[ignore = "slow"]
fn a_build_in_the_working_directory_is_served_only_if_named() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("checkout-with-build");
    std::fs::create_dir_all(folder.join("www/dist")).unwrap();
    std::fs::write(folder.join(BUILD), format!("<html>{MARK}</html>")).unwrap();
    let own = page_in(&folder, &[]);
    assert!(own.contains("Gossip Workshop") && !own.contains(MARK));
    assert!(page_in(&folder, &["--page", BUILD]).contains(MARK));
}
