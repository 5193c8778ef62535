//! Test helpers that start real node processes and send them HTTP requests.

use crate::ports::free_ports;
use serde_json::Value;
use std::io::Write;
use std::net::{Ipv4Addr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

/// Node processes on consecutive ports. Dropping the cluster kills them.
pub struct Cluster {
    pub first_port: u16,
    nodes: Vec<Option<Child>>,
    flags: Vec<String>,
}

impl Cluster {
    /// Starts `count` nodes one after another, each with the extra `flags`.
    pub fn start(count: u16, flags: &[&str]) -> Self {
        let mut cluster = Self::stopped(count, flags);
        (1..=count).for_each(|node| cluster.restart(node));
        cluster
    }

    /// Chooses the ports, but starts no node.
    pub fn stopped(count: u16, flags: &[&str]) -> Self {
        let flags = flags.iter().map(ToString::to_string).collect();
        Self { first_port: free_ports(count), nodes: (0..count).map(|_| None).collect(), flags }
    }

    pub fn port(&self, node: u16) -> u16 {
        self.first_port + node - 1
    }

    /// Starts or restarts `node`, as in `gossip-node --port 7001 --id 1 --neighbors 7002,7003,7004`.
    pub fn restart(&mut self, node: u16) {
        let others = (1..=self.nodes.len() as u16).filter(|other| *other != node);
        let neighbors = others.map(|other| self.port(other).to_string()).collect::<Vec<_>>().join(",");
        let (port, id) = (self.port(node).to_string(), node.to_string());
        let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-node"));
        command.args(["--port", &port, "--id", &id, "--neighbors", &neighbors]).args(&self.flags);
        self.spawn(node, &mut command);
    }

    /// Runs any program as a node, and waits until it responds.
    pub fn spawn(&mut self, node: u16, command: &mut Command) {
        // A node that has left may still be exiting, and holds its port until then.
        let place = &mut self.nodes[usize::from(node) - 1];
        place.iter_mut().for_each(|process| _ = process.wait().expect("it has ended"));
        *place = Some(command.stdout(Stdio::null()).spawn().expect("a process"));
        until("it listens", || {
            let status = self.nodes[usize::from(node) - 1].as_mut()?.try_wait().expect("its status");
            assert_eq!(status, None, "node {node} exited before it listened on port {}", self.port(node));
            self.ask(node, "GET", "/state").map(|_| ())
        });
    }

    #[cfg(unix)]
    pub fn signal(&self, node: u16, signal: &str) {
        let process = self.nodes[usize::from(node) - 1].as_ref().expect("a running node").id();
        assert!(Command::new("sh").args(["-c", &format!("kill -{signal} {process}")]).status().unwrap().success());
    }

    /// Kills the node's process, as `kill -9` does.
    pub fn kill(&mut self, node: u16) {
        let mut process = self.nodes[usize::from(node) - 1].take().expect("a running node");
        process.kill().expect("it ends");
        process.wait().expect("it has ended");
    }

    /// Sends a request without a body. Returns the JSON response, or `None` if the node does not respond with JSON.
    pub fn ask(&self, node: u16, method: &str, path: &str) -> Option<Value> {
        self.send(node, method, path, "")
    }

    /// Sends a request in HTTP/1.0, so that the response is not chunked.
    pub fn open(&self, node: u16, method: &str, path: &str, body: &str) -> Option<TcpStream> {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port(node))).ok()?;
        let length = body.len();
        let request = format!("{method} {path} HTTP/1.0\r\nhost: localhost\r\ncontent-length: {length}\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).ok()?;
        Some(stream)
    }

    pub fn send(&self, node: u16, method: &str, path: &str, body: &str) -> Option<Value> {
        let answer = std::io::read_to_string(self.open(node, method, path, body)?).ok()?;
        serde_json::from_str(answer.split_once("\r\n\r\n")?.1).ok()
    }

    /// Returns the latest version from `writer` that `node` has.
    pub fn version(&self, node: u16, writer: u16) -> Option<u64> {
        self.ask(node, "GET", "/")?["states"][writer.to_string()].as_u64()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for process in self.nodes.iter_mut().flatten() {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

/// Polls `look` until it returns a value. Panics after a minute, which allows for a busy machine.
#[track_caller]
pub fn until<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    let begun = Instant::now();
    loop {
        if let Some(found) = look() {
            return found;
        }
        assert!(begun.elapsed() < Duration::from_secs(60), "waited for a minute until {what}");
        sleep(Duration::from_millis(10));
    }
}
