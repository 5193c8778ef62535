//! The command line. Flags are those of the workshop's own node, and of the lab.

use crate::protocols::PROTOCOLS;
use clap::builder::PossibleValuesParser;
use clap::{Args, Parser, Subcommand};
use std::net::IpAddr;
use std::path::{Path, PathBuf};

/// Runs the workshop's nodes as real processes, which gossip over UDP.
///
/// Each listens on one port: for gossip, for curl, and for a browser, which shows the whole cluster.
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
    /// Starts several nodes that know each other; Ctrl+C ends them all
    Up(UpArgs),
    /// Makes a node of each phone in the room: they scan a code on the projector
    Class(ClassArgs),
}

/// One node.
#[derive(Args, Clone)]
pub struct NodeArgs {
    /// Listens here
    #[arg(long, value_name = "PORT", required = true)]
    pub port: Option<u16>,
    /// Its number, from 1
    #[arg(long, value_name = "N", required = true, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub id: Option<u32>,
    /// Whom it knows: ports of this machine, whose nodes are numbered like their ports; or 2@HOST:PORT
    #[arg(long, value_name = "PORTS", value_delimiter = ',')]
    pub neighbors: Vec<String>,
    #[command(flatten)]
    pub cluster: ClusterArgs,
    /// Ends when its standard input does: so nobody outlives who started it
    #[arg(long, hide = true)]
    pub attached: bool,
}

/// Several nodes.
#[derive(Args)]
pub struct UpArgs {
    /// How many
    #[arg(value_name = "NODES", value_parser = clap::value_parser!(u16).range(1..=500))]
    pub count: u16,
    /// The first one's port; the others follow
    #[arg(long, value_name = "PORT", default_value_t = 7001)]
    pub port: u16,
    #[command(flatten)]
    pub cluster: ClusterArgs,
}

/// Phones as nodes.
#[derive(Args)]
pub struct ClassArgs {
    /// Listens here
    #[arg(long, value_name = "PORT", default_value_t = 7070)]
    pub port: u16,
    /// How many nodes run on this machine: they stay awake when phones fall asleep
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=50))]
    pub awake: u32,
    /// Lets phones run this Python program instead of SWIM
    #[arg(long, value_name = "FILE")]
    pub program: Option<PathBuf>,
    /// Turns a knob of the protocol or of the network, as in gossip-lab; repeatable
    #[arg(long, value_name = "KNOB=VALUE", value_parser = parse_pair)]
    pub set: Vec<(String, String)>,
    /// Listens at this address only; phones find no way to 127.0.0.1
    #[arg(long, value_name = "ADDRESS", default_value = "0.0.0.0")]
    pub host: IpAddr,
    /// The page that browsers get, if it lies somewhere else
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
}

/// What all nodes of a cluster have in common.
#[derive(Args, Clone)]
pub struct ClusterArgs {
    /// What they speak
    #[arg(long, value_name = "P", default_value = "rumor", value_parser = PossibleValuesParser::new(PROTOCOLS.iter().map(|entry| entry.info.name)))]
    pub protocol: String,
    /// Turns a knob, as in gossip-lab; repeatable. With loss=30% or latency=200ms the node treats its own messages so
    #[arg(long, value_name = "KNOB=VALUE", value_parser = parse_pair)]
    pub set: Vec<(String, String)>,
    /// Runs this Python program as the node: the protocol "program"
    #[arg(long, value_name = "FILE", conflicts_with = "protocol")]
    pub program: Option<PathBuf>,
    /// How many nodes there can be, those that are still to come included
    #[arg(long, value_name = "N", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub nodes: u32,
    /// Listens at this address of the machine, or at all with 0.0.0.0: then everybody in the network can write here
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1")]
    pub host: IpAddr,
    /// The page that browsers get, if it lies somewhere else
    #[arg(long, value_name = "FILE")]
    pub page: Option<PathBuf>,
}

impl ClusterArgs {
    /// The same as flags.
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
        flags.chain(set).chain(files).flat_map(|(flag, value)| [flag.to_string(), value]).collect()
    }
}

/// The text of a program; none if there is no file.
pub fn read_program(file: Option<&Path>) -> Result<String, String> {
    let bytes = file.map_or(Ok(Vec::new()), std::fs::read);
    let bytes = bytes.map_err(|error| format!("The program cannot be read: {error}."))?;
    gossip_workshop::text::decode(&bytes).map_err(|error| format!("The program cannot be read. {error}"))
}

fn parse_pair(text: &str) -> Result<(String, String), String> {
    let (knob, value) = text.split_once('=').ok_or("write it as KNOB=VALUE, such as fanout=3")?;
    Ok((knob.trim().to_string(), value.trim().to_string()))
}
