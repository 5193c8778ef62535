//! The commands that experiments are built from: a fault together with its repair, and a client's requests.

use crate::report::Clients;
use crate::settings::Settings;

/// A temporary fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The nodes crash, and keep their disks.
    Crash,
    /// The nodes can reach only one another. Ending this fault heals all partitions.
    Partition,
    Pause,
    /// The whole network loses this percentage of its packets.
    Loss(u32),
    /// The nodes' clocks jump ahead by this many seconds, and later back.
    Clock(u32),
}

impl Fault {
    /// Returns the command that starts the fault on `nodes`.
    pub fn begin(self, nodes: &[u32]) -> String {
        match self {
            Self::Crash => format!("kill {}", node_list(nodes)),
            Self::Partition => format!("isolate {}", node_list(nodes)),
            Self::Pause => format!("freeze {}", node_list(nodes)),
            Self::Loss(percent) => format!("set loss {percent}%"),
            Self::Clock(seconds) => format!("clock {} +{seconds}s", node_list(nodes)),
        }
    }

    /// Returns the command that ends the fault. Packet loss goes back to its value in `settings`.
    pub fn end(self, nodes: &[u32], settings: &Settings) -> String {
        match self {
            Self::Crash => format!("restart {}", node_list(nodes)),
            Self::Partition => "heal".into(),
            Self::Pause => format!("thaw {}", node_list(nodes)),
            Self::Loss(_) => format!("set loss {}", settings.text("loss").unwrap_or_default()),
            Self::Clock(seconds) => format!("clock {} -{seconds}s", node_list(nodes)),
        }
    }
}

/// Returns the command for a write through `node`, which is a number or `random`.
pub fn write(clients: Clients, node: &str, key: &str) -> String {
    format!("{} {node} {} {key}", clients.write, clients.key)
}

/// Returns the command for a read through `node`, which is a number or `random`.
pub fn read(clients: Clients, node: &str, key: &str) -> String {
    format!("{} {node} {} {key}", clients.read, clients.key)
}

/// Formats nodes in the command syntax, such as `1-3,9`.
pub fn node_list(nodes: &[u32]) -> String {
    let mut sorted = nodes.to_vec();
    sorted.sort_unstable();
    let ranges = sorted.chunk_by(|a, b| a + 1 == *b).map(|range| match range {
        [first, .., last] => format!("{first}-{last}"),
        _ => range[0].to_string(),
    });
    ranges.collect::<Vec<_>>().join(",")
}
