//! What people do at a node, by the names of `nodetool`.

use super::Timer;
use super::state::{Key, Status};
use super::{Cassandra, Ctx, Node, Phase};
use crate::kit::{ring, shop};
use crate::knob::Problem;
use crate::protocol::{Deed, Needs, Request};

/// A process that starts with one node as its seed, or is told another (`nodetool reloadseeds`).
pub const JOIN: Deed = Deed {
    name: "join",
    label: "Join",
    usage: "join NODES [via NODE]",
    help: "These nodes start with that one as their only seed, and take over a share of the keys. If they run already, it becomes their seed.",
    needs: Needs::Newcomers,
};

/// `nodetool decommission`.
pub const DECOMMISSION: Deed = Deed {
    name: "decommission",
    label: "Decommission",
    usage: "decommission NODES",
    help: "These nodes hand over their keys and leave for good. It takes a minute.",
    needs: Needs::Running,
};

/// `nodetool drain`.
pub const DRAIN: Deed = Deed {
    name: "drain",
    label: "Drain",
    usage: "drain NODES",
    help: "These nodes say that they stop, then they do, as before an upgrade. They keep their keys.",
    needs: Needs::Running,
};

/// `nodetool removenode`.
pub const REMOVE: Deed = Deed {
    name: "removenode",
    label: "Remove node",
    usage: "removenode NODES [at NODE]",
    help: "The other declares that these nodes, which are down, are no longer members; the rest take over their keys.",
    needs: Needs::Down,
};

/// `nodetool assassinate`.
pub const ASSASSINATE: Deed = Deed {
    name: "assassinate",
    label: "Assassinate",
    usage: "assassinate NODES [at NODE]",
    help: "The last resort: removes these nodes even if they are alive. The node that runs the command stops answering gossip for 34 s.",
    needs: Needs::Down,
};

/// `nodetool getendpoints`.
pub const GET_ENDPOINTS: Deed = Deed {
    name: "getendpoints",
    label: "Who has a key?",
    usage: "getendpoints NODES [key KEY]",
    help: "This node says who has the copies of a key, or of “lunch”, as far as it knows, and when it last heard of them.",
    needs: Needs::Running,
};

/// An `INSERT`.
pub const PUT: Deed = Deed {
    name: "put",
    label: "Store something",
    usage: "put NODES [item ITEM] [key KEY]",
    help: "A client writes something under a key, “lunch” unless another is named; this node sends it to all who have the key. The latest write counts.",
    needs: Needs::Running,
};

/// A `SELECT`.
pub const GET: Deed = Deed {
    name: "get",
    label: "Read",
    usage: "get NODES [key KEY]",
    help: "A client of this node reads what is stored under a key.",
    needs: Needs::Running,
};

/// `nodetool repair`.
pub const REPAIR: Deed = Deed {
    name: "repair",
    label: "Repair",
    usage: "repair NODES",
    help: "These nodes compare their keys with all who have the same ones, by Merkle trees, and both take what they lack.",
    needs: Needs::Running,
};

/// Refuses what no node could do.
pub fn check(request: Request<'_>) -> Result<(), Problem> {
    if [PUT.name, GET.name].contains(&request.deed) {
        return shop::read(request.words, "key").map(|_| ());
    }
    if request.deed == GET_ENDPOINTS.name && !matches!(request.words, [] | [_, _]) {
        return Err(Problem::new("command", "A key stands behind “key”, as in “getendpoints 2 key lunch”."));
    }
    Ok(())
}

impl Cassandra {
    /// Does what was ordered, or says why not.
    pub fn serve(&self, node: &mut Node, ctx: &mut Ctx<'_>, request: Request<'_>) {
        let other = request.other;
        if request.deed == JOIN.name {
            node.door = other;
            return;
        }
        if node.phase != Phase::Gossips {
            return ctx.say("This node has not started yet.");
        }
        let is_normal = node.status(ctx) == Status::Normal;
        let refusal = match request.deed {
            "put" | "get" => {
                self.coordinate(node, ctx, request);
                None
            }
            "repair" => {
                self.repair(node, ctx);
                None
            }
            "decommission" if is_normal => {
                node.change(ctx, Key::Status, |values| values.status = Status::Leaving);
                ctx.set_timer(self.config.ring_delay, Timer::Depart);
                None
            }
            "drain" if is_normal => {
                self.drain(node, ctx);
                None
            }
            "decommission" | "drain" => Some(format!("This node is {}, not NORMAL.", node.status(ctx))),
            "removenode" => self.order_removal(node, ctx, other, false),
            "assassinate" => self.order_removal(node, ctx, other, true),
            _ => Some(self.find(node, ctx, request.words.get(1).map_or(shop::LUNCH, String::as_str))),
        };
        if let Some(refusal) = refusal {
            ctx.say(refusal);
        }
    }

    /// Who has a key, as this node sees it.
    fn find(&self, node: &Node, ctx: &Ctx<'_>, key: &str) -> String {
        let owners = self.owners(node, ctx, ring::place(key), Status::has_tokens).into_iter().map(|owner| {
            let heard = node.peers[owner.index()].rhythm.silence(ctx.steady);
            match owner {
                owner if owner == node.me => format!("{owner} (this one)"),
                owner if node.live.contains(&owner) => format!("{owner} (up, heard of {heard} ago)"),
                owner => format!("{owner} (down)"),
            }
        });
        let owners: Vec<_> = owners.collect();
        format!("“{key}” is at nodes {}", owners.join(", "))
    }
}
