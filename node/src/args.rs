//! The command line. The flags match those of the original workshop's node and of `gossip-lab`.

use crate::protocols::PROTOCOLS;
use clap::builder::PossibleValuesParser;
use clap::{Args, Parser, Subcommand};
use std::net::IpAddr;
use std::path::{Path, PathBuf};

/// Run Gossip Workshop's protocols as real processes.
///
/// Each node uses one port for both UDP gossip and HTTP. Open it in a browser to watch the cluster.
#[derive(Parser)]
#[command(name = "gossip-node", version, args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
#[command(after_help = "Examples:
  gossip-node --port 7001 --id 1 --neighbors 7002,7003,7004
  curl -X POST http://localhost:7001/update
  gossip-node up 4")]
pub struct Cli {
    #[command(subcommand)]
    pub task: Option<Task>,
    #[command(flatten)]
    pub node: NodeArgs,
}

#[derive(Subcommand)]
pub enum Task {
    /// Start a cluster on this machine; Ctrl+C stops it
    Up(UpArgs),
    /// Host a classroom cluster that phones join by scanning a QR code
    Class(ClassArgs),
}

/// One node.
#[derive(Args, Clone)]
pub struct NodeArgs {
    /// Port to listen on
    #[arg(long, value_name = "PORT", required = true)]
    pub port: Option<u16>,
    /// This node's ID, from 1 to 10000
    #[arg(long, value_name = "N", required = true, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub id: Option<u32>,
    /// Comma-separated neighbors: ID@HOST:PORT, or local ports (consecutive ports have consecutive IDs)
    #[arg(long, value_name = "PORTS", value_delimiter = ',')]
    pub neighbors: Vec<String>,
    #[command(flatten)]
    pub cluster: ClusterArgs,
    /// Exit when standard input closes, so that the node does not outlive its parent
    #[arg(long, hide = true)]
    pub attached: bool,
}

/// Several nodes.
#[derive(Args)]
pub struct UpArgs {
    /// Number of nodes, from 1 to 500
    #[arg(value_name = "NODES", value_parser = clap::value_parser!(u16).range(1..=500))]
    pub count: u16,
    /// Port of node 1; the other nodes use the following ports
    #[arg(long, value_name = "PORT", default_value_t = 7001)]
    pub port: u16,
    #[command(flatten)]
    pub cluster: ClusterArgs,
}

/// Phones as nodes.
#[derive(Args)]
pub struct ClassArgs {
    /// Port to listen on
    #[arg(long, value_name = "PORT", default_value_t = 7070)]
    pub port: u16,
    /// Number of nodes to run on this machine; they keep the cluster alive while phones sleep
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=50))]
    pub awake: u32,
    /// Run this Python program on every node instead of SWIM
    #[arg(long, value_name = "FILE")]
    pub program: Option<PathBuf>,
    /// Change a protocol or network setting (see gossip-lab list); repeatable
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse_pair)]
    pub set: Vec<(String, String)>,
    /// IP address to listen on; phones cannot reach 127.0.0.1
    #[arg(long, value_name = "ADDRESS", default_value = "0.0.0.0")]
    pub host: IpAddr,
    /// Serve this HTML file instead of the built-in page
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
}

/// What all nodes of a cluster have in common.
#[derive(Args, Clone)]
pub struct ClusterArgs {
    /// Protocol to run; all nodes must use the same one
    #[arg(long, value_name = "P", default_value = "rumor", value_parser = PossibleValuesParser::new(PROTOCOLS.iter().map(|entry| entry.info.name)))]
    pub protocol: String,
    /// Change a setting (see gossip-lab list); repeatable. Loss and latency apply to outgoing messages
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse_pair)]
    pub set: Vec<(String, String)>,
    /// Run this Python program instead of a built-in protocol
    #[arg(long, value_name = "FILE", conflicts_with = "protocol")]
    pub program: Option<PathBuf>,
    /// Highest node ID allowed, including nodes that join later
    #[arg(long, value_name = "N", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub nodes: u32,
    /// IP address to listen on. With 0.0.0.0, anyone on the network can write to the node
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1")]
    pub host: IpAddr,
    /// Serve this HTML file instead of the built-in page
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
    /// Let HTML files opened from disk read the node. This also lets any website read it from a sandboxed frame
    #[arg(long)]
    pub allow_null_origin: bool,
}

impl ClusterArgs {
    /// Returns these options as command-line arguments, omitting the defaults.
    pub fn written(&self) -> Vec<String> {
        let flags = [
            ("--protocol", self.protocol.clone()),
            ("--nodes", self.nodes.to_string()),
            ("--host", self.host.to_string()),
        ];
        let usual = ["rumor", "64", "127.0.0.1"];
        let flags = flags.into_iter().zip(usual).filter(|((_, value), usual)| value != usual).map(|(flag, _)| flag);
        let set = self.set.iter().map(|(knob, value)| ("--set", format!("{knob}={value}")));
        let files = [("--program", &self.program), ("--page", &self.page)];
        let files = files.into_iter().filter_map(|(flag, file)| Some((flag, file.as_ref()?.display().to_string())));
        let switch = self.allow_null_origin.then(|| "--allow-null-origin".to_string());
        flags.chain(set).chain(files).flat_map(|(flag, value)| [flag.to_string(), value]).chain(switch).collect()
    }
}

/// Reads a program from `file`. Returns an empty string if there is no file, and an error if the file is blank.
pub fn read_program(file: Option<&Path>) -> Result<String, String> {
    let Some(file) = file else { return Ok(String::new()) };
    // Reject an empty file, because the engine would silently run the starter program instead.
    Some(read_text(file)?).filter(|text| !text.trim().is_empty()).ok_or_else(|| format!("{} is empty.", file.display()))
}

pub fn read_text(file: &Path) -> Result<String, String> {
    let bytes = std::fs::read(file).map_err(|error| format!("Cannot read {}: {error}.", file.display()))?;
    gossip_workshop::text::decode(&bytes).map_err(|error| format!("Cannot read {}. {error}", file.display()))
}

fn parse_pair(text: &str) -> Result<(String, String), String> {
    let (knob, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as fanout=3")?;
    Ok((knob.trim().to_string(), value.trim().to_string()))
}
