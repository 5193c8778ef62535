//! The steps of starting a node that can fail, with their error messages.

use crate::address_book::AddressBook;
use crate::args::{ClusterArgs, read_program};
use crate::clock::Clock;
use crate::protocols::PROTOCOLS;
use gossip_workshop::host::erased::{Entry, HostEffect, Member};
use gossip_workshop::protocol::{NodeId, Start, TopologyUse};
use gossip_workshop::registry::Problems;
use gossip_workshop::settings::{Settings, Setup};
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr, TcpListener, UdpSocket};

pub fn listen(host: IpAddr, port: u16) -> Result<(UdpSocket, TcpListener), String> {
    let explain = |error| explain_bind_error(host, port, &error);
    let listener = TcpListener::bind((host, port)).map_err(explain)?;
    Ok((UdpSocket::bind((host, port)).map_err(explain)?, listener))
}

pub fn explain_bind_error(host: IpAddr, port: u16, error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::AddrInUse => format!("Port {port} is taken. Stop the program using it, or choose another --port."),
        ErrorKind::PermissionDenied => format!("Permission denied for port {port}. Choose another --port above 1023."),
        ErrorKind::AddrNotAvailable => {
            format!("{host} is not an address of this machine. Omit --host, or use 0.0.0.0 for all interfaces.")
        }
        _ => format!("Cannot listen on {}: {error}.", SocketAddr::new(host, port)),
    }
}

pub fn explain_problems(problems: Problems) -> String {
    let lines = problems.iter().map(|problem| format!("{}: {}", problem.field, problem.message));
    lines.collect::<Vec<_>>().join("\n")
}

/// Checks the settings and creates node `me`, without starting it.
pub fn open_node(
    args: &ClusterArgs,
    me: NodeId,
    address_book: &AddressBook,
    seed: u64,
) -> Result<(Entry, Settings, Box<dyn Member>), String> {
    let protocol = if args.program.is_some() { "program" } else { &args.protocol };
    let entry = PROTOCOLS.iter().find(|entry| entry.info.name == protocol).ok_or("Unknown protocol.")?;
    let setup = setup(args, entry, me.number(), address_book)?;
    let (settings, node) = entry.open(&setup, me, seed).map_err(explain_problems)?;
    Ok((*entry, settings, node))
}

/// Starts a copy of `node` without a network, to catch a program whose top-level code fails.
pub fn dry_run(node: &dyn Member) -> Result<(), String> {
    let mut copy = node.copy();
    copy.start(Clock::start().now(), Start::Recovered);
    copy.take_effects().into_iter().try_for_each(|effect| match effect {
        HostEffect::Fault(error) => Err(format!("The program crashed on startup: {error}")),
        _ => Ok(()),
    })
}

/// Builds this node's setup. It adds no simulated latency or loss unless `--set` asks for it.
fn setup(args: &ClusterArgs, entry: &Entry, me: u32, address_book: &AddressBook) -> Result<Setup, String> {
    let nodes = address_book.all().keys().copied().chain([me, args.nodes]).max().unwrap_or(me);
    let mut knobs = BTreeMap::from([("latency".to_string(), "0ms".to_string())]);
    if entry.has_members() {
        knobs.insert("absent".into(), (nodes - 1).to_string());
    }
    knobs.extend(args.set.iter().cloned());
    let neighbors: Vec<String> = address_book.all().keys().map(u32::to_string).collect();
    // Nodes that discover their peers, or contact a fixed server, are not limited to the configured neighbors.
    let has_topology = entry.info.topology == TopologyUse::Used;
    let topology = if has_topology { format!("lists {me}:{}", neighbors.join(",")) } else { "mesh".into() };
    Ok(Setup {
        protocol: entry.info.name.into(),
        nodes: nodes.to_string(),
        seed: "1".into(),
        topology,
        knobs,
        program: read_program(args.program.as_deref())?,
        ..Setup::default()
    })
}
