//! `gossip-node up`: runs a local cluster with one process per node.

use crate::address_book::{AddressBook, local_address, local_url};
use crate::args::{ClusterArgs, UpArgs};
use crate::page::Page;
use crate::{clock, startup};
use gossip_workshop::lab::classroom;
use gossip_workshop::protocol::NodeId;
use std::io::{ErrorKind, PipeReader};
use std::net::{SocketAddr, TcpStream};
use std::process::{Child, Command};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

/// How long to wait for the first node to accept connections. The other nodes join through it.
const FIRST_NODE_TIMEOUT: Duration = Duration::from_secs(3);
/// How often to check whether a node has exited.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

struct Node {
    number: usize,
    flags: Vec<String>,
    /// The child process, while it is running.
    process: Option<Child>,
    /// Whether it last exited with an error, as opposed to leaving or being killed.
    has_failed: bool,
}

/// Runs the cluster until every node has failed, or all have stopped and standard input is closed. Entering a node's ID
/// kills or restarts it.
pub fn up(args: &UpArgs) -> Result<(), String> {
    let last = args.port.checked_add(args.count - 1).ok_or("The last port would be above 65535. Lower --port.")?;
    // Check all ports first, so that part of this cluster does not start next to someone else's nodes.
    (args.port..=last).try_for_each(|port| startup::listen(args.cluster.host, port).map(drop))?;
    check(args, last)?;
    // The nodes exit when this pipe closes. They share it, so that a large cluster needs no more open files.
    let (input, _writer) = std::io::pipe().map_err(|error| format!("Cannot start the nodes: {error}."))?;
    let mut nodes = Vec::new();
    for (port, number) in (args.port..=last).zip(1..) {
        let mut node = Node { number, flags: flags(args, port, args.port..=last), process: None, has_failed: false };
        node.start(&input)?;
        nodes.push(node);
        if port == args.port {
            await_answer(SocketAddr::new(local_address(args.cluster.host), port));
        }
    }
    let typed = typed();
    if let Some(hint) = stop_rule_hint(args) {
        say!("{hint}");
    }
    say!("Watch the cluster at {}", local_url(args.cluster.host, args.port));
    say!("Enter a node's ID to kill it, and again to restart it. Press Ctrl+C to stop all nodes.");
    loop {
        let is_over = match typed.recv_timeout(POLL_INTERVAL) {
            Ok(line) => {
                match line.trim().parse::<usize>().ok().and_then(|number| nodes.get_mut(number.checked_sub(1)?)) {
                    Some(node) => node.toggle(&input)?,
                    None => say!("Enter a node ID from 1 to {}.", args.count),
                }
                false
            }
            Err(RecvTimeoutError::Timeout) => false,
            // Standard input is closed, so nobody can restart a stopped node.
            Err(RecvTimeoutError::Disconnected) => {
                thread::sleep(POLL_INTERVAL);
                nodes.iter().all(|node| node.process.is_none())
            }
        };
        nodes.iter_mut().for_each(Node::poll_exit);
        let failed = nodes.iter().filter(|node| node.has_failed).count();
        if is_over || failed == nodes.len() {
            return if failed == 0 { Ok(()) } else { Err(format!("{failed} of {} nodes failed.", nodes.len())) };
        }
    }
}

/// Names the settings that make a rumor's nodes stop as on the page, unless the user has chosen a stop rule.
fn stop_rule_hint(args: &UpArgs) -> Option<String> {
    let ClusterArgs { protocol, program, set, .. } = &args.cluster;
    if protocol != "rumor" || program.is_some() || set.iter().any(|(name, _)| name == "stop") {
        return None;
    }
    let mut flags = String::new();
    for rule in classroom::RUMOR.iter().filter(|rule| rule.mesh_only) {
        flags += &format!(" --set {}={}", rule.setting, rule.value_at(args.count.into())?);
    }
    Some(format!("These nodes never stop spreading an update. To make them stop as on the page, add{flags}"))
}

/// Checks for errors that would keep every node from starting, so that they are reported only once.
fn check(args: &UpArgs, last_port: u16) -> Result<(), String> {
    Page::find(args.cluster.page.as_deref())?;
    let neighbors: Vec<String> = (args.port..=last_port).skip(1).map(|port| port.to_string()).collect();
    let address_book = AddressBook::read(1, args.cluster.host, args.port, &neighbors)?;
    let (_, _, node) = startup::open_node(&args.cluster, NodeId::new(1), &address_book, clock::rng_seed())?;
    startup::dry_run(&*node)
}

impl Node {
    /// Spawns the node's process. It exits when this process does, because the pipe `input` then closes.
    fn start(&mut self, input: &PipeReader) -> Result<(), String> {
        let process = std::env::current_exe().and_then(|program| {
            Command::new(program).args(&self.flags).arg("--attached").stdin(input.try_clone()?).spawn()
        });
        self.process = Some(process.map_err(|error| format!("Cannot start node {}: {error}.", self.number))?);
        self.has_failed = false;
        Ok(())
    }

    fn toggle(&mut self, input: &PipeReader) -> Result<(), String> {
        let Some(mut process) = self.process.take() else { return self.start(input) };
        let killed = process.kill().and_then(|()| process.wait());
        killed.map_err(|error| format!("Cannot kill node {}: {error}.", self.number))?;
        self.report_exit();
        Ok(())
    }

    /// Checks whether the node's process has exited, and reports it if so.
    fn poll_exit(&mut self) {
        if let Some(Ok(Some(status))) = self.process.as_mut().map(Child::try_wait) {
            self.process = None;
            self.has_failed = status.code().is_some_and(|code| code != 0);
            self.report_exit();
        }
    }

    fn report_exit(&self) {
        say!("Node {0} stopped. To restart it, enter {0} or run: gossip-node {1}", self.number, self.flags.join(" "));
    }
}

/// Returns a channel of the lines read from standard input.
fn typed() -> Receiver<String> {
    let (lines, typed) = channel();
    thread::spawn(move || std::io::stdin().lines().map_while(Result::ok).try_for_each(|line| lines.send(line)));
    typed
}

/// Returns the command-line arguments that start the node on `port`.
fn flags(args: &UpArgs, port: u16, ports: impl Iterator<Item = u16>) -> Vec<String> {
    let neighbors: Vec<String> = ports.filter(|other| *other != port).map(|other| other.to_string()).collect();
    let id = port - args.port + 1;
    let own = [("--port", port.to_string()), ("--id", id.to_string()), ("--neighbors", neighbors.join(","))];
    own.into_iter().flat_map(|(flag, value)| [flag.to_string(), value]).chain(args.cluster.written()).collect()
}

fn await_answer(at: SocketAddr) {
    let begun = Instant::now();
    while begun.elapsed() < FIRST_NODE_TIMEOUT {
        match TcpStream::connect_timeout(&at, FIRST_NODE_TIMEOUT) {
            Err(error) if error.kind() == ErrorKind::ConnectionRefused => thread::sleep(Duration::from_millis(20)),
            _ => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args::{Cli, Task};
    use clap::Parser;

    fn hint(flags: &str) -> Option<String> {
        let cli = Cli::parse_from(["gossip-node", "up"].into_iter().chain(flags.split(' ')));
        let Some(Task::Up(args)) = cli.task else { unreachable!("the task is up") };
        stop_rule_hint(&args)
    }

    #[test]
    fn a_rumor_without_a_stop_rule_names_that_of_the_page() {
        assert!(hint("4").unwrap().ends_with("add --set stop=sends --set k=7"));
        assert!(hint("50").unwrap().ends_with("--set k=10"));
        for flags in ["4 --set stop=coin", "4 --protocol swim", "4 --program node.py"] {
            assert_eq!(hint(flags), None, "{flags}");
        }
    }
}
