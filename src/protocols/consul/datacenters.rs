//! Maps nodes to datacenters and gossip pools.
//!
//! A datacenter is a zone: a block of consecutive nodes, the first few of which are servers. Each pool is a separate
//! Serf cluster, whose members are numbered from 1.

use super::Consul;
use super::knobs::{LAN_ONLY, WAN};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::settings::{ABSENT, Settings, present};

/// One of the two pools that an agent may be in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pool {
    /// The pool of all agents in one datacenter.
    Lan,
    /// The pool of the servers of all datacenters.
    Wan,
}

/// The layout of the datacenters: the range of nodes in each, and the range of its servers in the WAN pool.
#[derive(Clone, Debug)]
pub struct Datacenters {
    nodes: u32,
    /// The number of nodes that are running at the start.
    present: u32,
    /// The index of each datacenter's first node, followed by the total number of nodes.
    first: Vec<u32>,
    /// The WAN pool index of each datacenter's first server, followed by the total number of servers.
    first_server: Vec<u32>,
}

impl Datacenters {
    /// Builds the layout from the `zones` and `servers` settings. In a small cluster, some datacenters may be empty.
    pub fn new(settings: &Settings) -> Self {
        let (nodes, zones) = (u64::from(settings.nodes), u64::from(settings.int("zones")));
        let first: Vec<u32> = (0..=zones).map(|zone| (zone * nodes).div_ceil(zones) as u32).collect();
        let mut first_server = vec![0];
        for pair in first.windows(2) {
            // Nodes added during a run are clients, and can be added only if there is a single datacenter.
            let servers = settings.int("servers").min(pair[1] - pair[0] - settings.added);
            first_server.push(first_server[first_server.len() - 1] + servers);
        }
        Self { nodes: settings.nodes, present: present(settings), first, first_server }
    }

    /// Returns the total number of nodes in all datacenters.
    pub fn nodes_in_all(&self) -> u32 {
        self.nodes
    }

    /// Returns the number of datacenters.
    pub fn count(&self) -> usize {
        self.first.len() - 1
    }

    /// Returns the zero-based index of the datacenter that `node` is in.
    pub fn of(&self, node: NodeId) -> usize {
        (node.index() as u64 * self.count() as u64 / u64::from(self.nodes)) as usize
    }

    /// Returns all nodes of a datacenter.
    pub fn nodes(&self, datacenter: usize) -> impl ExactSizeIterator<Item = NodeId> + use<> {
        (self.first[datacenter]..self.first[datacenter + 1]).map(|index| NodeId::at(index as usize))
    }

    /// Returns the nodes of a datacenter that are running at the start.
    pub fn present(&self, datacenter: usize) -> impl Iterator<Item = NodeId> + use<> {
        let present = self.present;
        self.nodes(datacenter).filter(move |node| node.number() <= present)
    }

    /// Returns the servers of a datacenter.
    pub fn servers(&self, datacenter: usize) -> impl Iterator<Item = NodeId> + use<> {
        let servers = self.first_server[datacenter + 1] - self.first_server[datacenter];
        self.nodes(datacenter).take(servers as usize)
    }

    /// Returns whether `node` is a server.
    pub fn is_server(&self, node: NodeId) -> bool {
        self.wan_local(node).is_some()
    }

    /// Returns the ID of `node` within its LAN pool.
    pub fn local(&self, node: NodeId) -> NodeId {
        NodeId::new(node.number() - self.first[self.of(node)])
    }

    /// Returns the ID of `node` within the WAN pool, or `None` if it is not a server.
    pub fn wan_local(&self, node: NodeId) -> Option<NodeId> {
        let datacenter = self.of(node);
        let (first, end) = (self.first_server[datacenter], self.first_server[datacenter + 1]);
        Some(first + self.local(node).number()).filter(|number| *number <= end).map(NodeId::new)
    }

    fn wan_global(&self, local: NodeId) -> NodeId {
        let datacenter = self.first_server.partition_point(|first| *first < local.number()) - 1;
        NodeId::new(self.first[datacenter] + local.number() - self.first_server[datacenter])
    }

    /// Returns the settings for a datacenter's LAN pool.
    pub fn lan_settings(&self, settings: &Settings, datacenter: usize) -> Result<Settings, Problem> {
        pool(settings, self.nodes(datacenter).count(), self.present(datacenter).count())
    }

    /// Returns the settings for the WAN pool, whose timing is independent of the LAN pools' (`agent/consul/config.go:
    /// SerfWANConfig`).
    pub fn wan_settings(&self, settings: &Settings) -> Result<Settings, Problem> {
        let servers = || (0..self.count()).flat_map(|datacenter| self.servers(datacenter));
        let present = servers().filter(|server| server.number() <= self.present).count();
        let mut settings = pool(&settings.with_added(0), servers().count(), present)?;
        settings.set("profile", "wan")?;
        for name in LAN_ONLY {
            settings.set(name, settings.knob(name)?.default)?;
        }
        for knob in WAN {
            let changed = settings.changed().find(|(name, _)| *name == knob.name).map(|(_, value)| value);
            settings.set(knob.name.trim_start_matches("wan-"), changed.as_deref().unwrap_or(knob.default))?;
        }
        Ok(settings)
    }
}

fn pool(settings: &Settings, nodes: usize, present: usize) -> Result<Settings, Problem> {
    let mut settings = settings.clone();
    settings.nodes = nodes.max(1) as u32;
    settings.set(ABSENT.name, &(nodes - settings.added as usize - present).min(9_999).to_string())?;
    Ok(settings)
}

impl Consul {
    /// Returns the ID of `node` within `me`'s LAN or WAN pool, or `None` unless both are in that pool.
    pub(super) fn local(&self, pool: Pool, me: NodeId, node: NodeId) -> Option<NodeId> {
        match pool {
            Pool::Lan if self.datacenters.of(me) == self.datacenters.of(node) => Some(self.datacenters.local(node)),
            Pool::Lan => None,
            Pool::Wan => self.datacenters.wan_local(me).and_then(|_| self.datacenters.wan_local(node)),
        }
    }

    /// Converts an ID within `me`'s LAN or WAN pool to a cluster-wide node ID.
    pub(super) fn global(&self, pool: Pool, me: NodeId, local: NodeId) -> NodeId {
        match pool {
            Pool::Lan => NodeId::new(self.datacenters.first[self.datacenters.of(me)] + local.number()),
            Pool::Wan => self.datacenters.wan_global(local),
        }
    }
}
