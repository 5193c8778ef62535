//! The ring: the members and partition owners of a cluster (`riak_core: riak_core_ring.erl`).
//!
//! Every node has a copy and can change it. Vector clocks order the copies, and concurrent ones are merged. The ring
//! also records which version each member has seen. Once all have seen the same version, the ring has *converged*, and
//! only then does the claimant act.

use crate::fingerprint::Fingerprint;
use crate::kit::Merge;
use crate::kit::ring::Ring;
use crate::kit::version_vector::VersionVector;
use crate::protocol::NodeId;
use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;
use std::rc::Rc;

/// A vector clock, shared among copies of the ring.
pub type Clock = Rc<VersionVector>;

/// A node's membership status. Of two concurrent changes, the later variant wins (`merge_status`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// Has never been a member.
    #[default]
    NonMember,
    /// Is handing off its partitions after an operator's `leave`.
    Leaving,
    /// Has handed off all its partitions, and waits to be removed.
    Exiting,
    Valid,
    /// Has asked to join, and waits to be admitted.
    Joining,
    /// Was marked down by an operator. A crash alone does not set this status.
    Down,
    /// Has been removed.
    Invalid,
}

impl Status {
    /// Returns whether a node with this status belongs to the cluster, even if it is marked down.
    pub fn is_member(self) -> bool {
        (Self::Leaving..=Self::Down).contains(&self)
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NonMember => "not a member",
            Self::Leaving => "leaving",
            Self::Exiting => "exiting",
            Self::Valid => "valid",
            Self::Joining => "joining",
            Self::Down => "down",
            Self::Invalid => "removed",
        })
    }
}

/// A node's entry in the ring.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Member {
    pub status: Status,
    /// Whether the node is rejoining after being marked down, which needs no commit (`$autojoin`).
    pub returns: bool,
    clock: Clock,
}

/// A planned transfer of a partition to a new owner (an entry of Riak's `next`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    pub partition: usize,
    pub to: NodeId,
    /// Whether the new owner has received the partition's keys.
    pub is_done: bool,
}

/// One node's copy of the ring (`chstate_v2`).
#[derive(Clone, Debug)]
pub struct Document {
    /// Identifies the cluster by the node that created it, or `NOBODY` for the initial cluster.
    pub cluster: NodeId,
    /// The only node that may change partition ownership.
    pub claimant: NodeId,
    pub clock: Clock,
    /// The vector clock of ownership changes (`rvsn`).
    pub claims: Clock,
    /// Each node's membership entry, indexed by node.
    pub members: Rc<Vec<Member>>,
    /// The latest ring version that each node is known to have seen.
    seen: Vec<Clock>,
    /// The partition owners. Each partition has one token, at the end of its key range.
    pub owners: Ring,
    pub transfers: Vec<Transfer>,
}

impl Document {
    /// Creates a ring with room for `nodes` nodes. All `members` are valid, and the first is the claimant and owns
    /// every partition.
    pub fn new(cluster: NodeId, nodes: u32, members: &[NodeId], partitions: u32) -> Self {
        let mut all = vec![Member::default(); nodes as usize];
        members.iter().for_each(|member| all[member.index()].status = Status::Valid);
        let clock = Clock::default();
        let mut ring = Self {
            cluster,
            claimant: members[0],
            claims: clock.clone(),
            members: Rc::new(all),
            seen: vec![clock.clone(); nodes as usize],
            clock,
            owners: Ring::default(),
            transfers: Vec::new(),
        };
        ring.give(&vec![members[0]; partitions as usize]);
        ring
    }

    /// Returns the ring with room for `nodes` nodes. A ring that was sent before a node was added has too few entries.
    #[inline]
    pub fn padded(&self, nodes: u32) -> Cow<'_, Self> {
        let mut ring = Cow::Borrowed(self);
        if self.seen.len() < nodes as usize {
            Rc::make_mut(&mut ring.to_mut().members).resize(nodes as usize, Member::default());
            ring.to_mut().seen.resize(nodes as usize, Clock::default());
        }
        ring
    }

    /// Assigns the partitions to `owners`, in order.
    pub fn give(&mut self, owners: &[NodeId]) {
        let width = u64::MAX / owners.len() as u64;
        self.owners = (1..).zip(owners).map(|(end, owner)| (end * width, *owner)).collect();
    }

    /// Returns the owner of each partition.
    pub fn owners(&self) -> Vec<NodeId> {
        self.owners.tokens().iter().map(|(_, owner)| *owner).collect()
    }

    /// Returns the status of `node` in this copy of the ring.
    pub fn status(&self, node: NodeId) -> Status {
        self.members[node.index()].status
    }

    /// Returns the nodes whose status satisfies `is_meant`.
    pub fn with(&self, is_meant: impl Fn(Status) -> bool) -> Vec<NodeId> {
        let members = self.members.iter().enumerate().filter(|(_, member)| is_meant(member.status));
        members.map(|(index, _)| NodeId::at(index)).collect()
    }

    /// Returns the members that take part in gossip: all except those marked down (`active_members`).
    pub fn active(&self) -> Vec<NodeId> {
        self.with(|status| (Status::Leaving..=Status::Joining).contains(&status))
    }

    /// Returns all members, including those marked down (`all_members`).
    pub fn all(&self) -> Vec<NodeId> {
        self.with(Status::is_member)
    }

    /// Sets the status of `subject`, as a change made by the node `by`.
    pub fn declare(&mut self, by: NodeId, subject: NodeId, status: Status) {
        let member = &mut Rc::make_mut(&mut self.members)[subject.index()];
        (member.status, member.returns) = (status, false);
        advance(&mut member.clock, by);
        advance(&mut self.clock, by);
    }

    /// Marks `me` as rejoining after it was marked down.
    pub fn readmit(&mut self, me: NodeId) {
        self.declare(me, me, Status::Joining);
        Rc::make_mut(&mut self.members)[me.index()].returns = true;
    }

    /// Records that `me` has handed off `partition` to its next owner (`transfer_complete`).
    pub fn complete(&mut self, me: NodeId, partition: usize) {
        if let Some(transfer) = self.transfers.iter_mut().find(|transfer| transfer.partition == partition) {
            transfer.is_done = true;
            advance(&mut self.clock, me);
        }
    }

    /// Records that `me` has seen this version of the ring.
    pub fn see(&mut self, me: NodeId) {
        self.seen[me.index()] = join(&self.seen[me.index()], &self.clock);
    }

    /// Returns the valid, leaving and exiting members that have not seen this version. If there are none, the ring has
    /// converged (`ring_ready`).
    pub fn waits_for(&self) -> Vec<NodeId> {
        let mut those = self.with(|status| (Status::Leaving..=Status::Valid).contains(&status));
        those.retain(|member| self.seen[member.index()] != self.clock);
        those
    }

    /// Merges `theirs` into this copy, which belongs to `me`. Returns `None` if nothing would change
    /// (`internal_reconcile`).
    pub fn merged(&self, me: NodeId, theirs: &Self) -> Option<Self> {
        let order = self.clock.partial_cmp(&theirs.clock);
        let is_newer = matches!(order, Some(Ordering::Greater | Ordering::Equal));
        let mine = join(&self.clock, &theirs.clock);
        let knows = |(ours, theirs): (&Clock, &Clock)| Rc::ptr_eq(ours, theirs) || ours >= theirs;
        if is_newer && self.seen[me.index()] == mine && self.seen.iter().zip(&theirs.seen).all(knows) {
            return None;
        }
        let mut ring = match order {
            Some(Ordering::Less) => theirs.clone(),
            Some(_) => self.clone(),
            None => self.reconciled(me, theirs),
        };
        ring.seen = self.seen.iter().zip(&theirs.seen).map(|(ours, theirs)| join(ours, theirs)).collect();
        ring.seen[me.index()] = join(&ring.seen[me.index()], &mine);
        Some(ring)
    }

    /// Merges two rings that were changed concurrently (`reconcile_divergent`).
    fn reconciled(&self, me: NodeId, theirs: &Self) -> Self {
        let members = self.members.iter().zip(&*theirs.members).map(|(ours, theirs)| ours.merged(theirs));
        let members: Vec<_> = members.collect();
        let (ahead, behind) = if self.leads(theirs, &members) { (self, theirs) } else { (theirs, self) };
        let mut ring = ahead.clone();
        for transfer in &mut ring.transfers {
            transfer.is_done |= behind.transfers.contains(&Transfer { is_done: true, ..*transfer });
        }
        ring.members = Rc::new(members);
        ring.clock = join(&self.clock, &theirs.clock);
        advance(&mut ring.clock, me);
        ring
    }

    /// Returns whether this ring's ownership wins over that of `theirs`. The later one wins. If they are concurrent,
    /// prefers a claimant that is still a member, and then the smaller claimant ID.
    fn leads(&self, theirs: &Self, members: &[Member]) -> bool {
        let is_member = |node: NodeId| members[node.index()].status.is_member();
        match self.claims.partial_cmp(&theirs.claims) {
            Some(Ordering::Equal) if self.claimant == theirs.claimant => true,
            Some(Ordering::Greater) => true,
            Some(Ordering::Less) => false,
            _ if is_member(self.claimant) != is_member(theirs.claimant) => is_member(self.claimant),
            _ => self.claimant <= theirs.claimant,
        }
    }

    /// Returns the estimated size in Erlang's external term format: 29 bytes per partition, and 22 per clock entry.
    /// Assumes that every clock has an entry per member, and counts a `seen` clock for each member.
    pub fn bytes(&self) -> u32 {
        const PARTITION: u32 = 29;
        const ENTRY: u32 = 22;
        let members = self.members.iter().filter(|member| member.status != Status::NonMember).count() as u32;
        PARTITION * self.owners.tokens().len() as u32 + ENTRY * members * (members + 4)
    }

    /// Adds the ring to the run's digest.
    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        let mut add =
            |clock: &Clock| clock.iter().for_each(|(node, count)| hasher.add(u64::from(node) << 32 | u64::from(count)));
        add(&self.clock);
        add(&self.claims);
        self.seen.iter().for_each(&mut add);
        self.members.iter().for_each(|member| hasher.add(member.status as u64));
        self.owners.tokens().iter().for_each(|(_, owner)| hasher.add(u64::from(owner.number())));
        let transfers = self.transfers.iter();
        transfers.for_each(|transfer| hasher.add((transfer.partition as u64) << 1 | u64::from(transfer.is_done)));
    }

    /// Returns the approximate size in bytes, excluding data shared with other copies.
    pub fn size(&self) -> usize {
        size_of::<Self>() + size_of_val(&*self.seen) + size_of_val(&*self.transfers)
    }
}

impl Member {
    /// Merges two versions of this entry. The newer one wins or, if they are concurrent, the greater status.
    pub fn merged(&self, theirs: &Self) -> Self {
        match self.clock.partial_cmp(&theirs.clock) {
            Some(Ordering::Less) => theirs.clone(),
            Some(_) => self.clone(),
            None => {
                let greater = if self.status >= theirs.status { self } else { theirs };
                Self { clock: join(&self.clock, &theirs.clock), ..greater.clone() }
            }
        }
    }
}

/// Increments the entry of node `by` in `clock`.
pub fn advance(clock: &mut Clock, by: NodeId) {
    Rc::make_mut(clock).advance(by.number());
}

/// Returns the entry-wise maximum of two clocks.
fn join(one: &Clock, other: &Clock) -> Clock {
    if Rc::ptr_eq(one, other) {
        return one.clone();
    }
    match one.partial_cmp(other) {
        Some(Ordering::Less) => other.clone(),
        Some(_) => one.clone(),
        None => {
            let mut both = (**one).clone();
            both.merge(other);
            Rc::new(both)
        }
    }
}

/// Returns the `count` children of `node` in a tree of the sorted `members`. The tree wraps around, so the leaves'
/// children start again at the root (`riak_core_util: build_tree`).
pub fn branches(members: &[NodeId], node: NodeId, count: usize) -> Vec<NodeId> {
    let Ok(index) = members.binary_search(&node) else { return Vec::new() };
    (1..=count).map(|branch| members[(count * index + branch) % members.len()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(numbers: impl IntoIterator<Item = u32>) -> Vec<NodeId> {
        numbers.into_iter().map(NodeId::new).collect()
    }

    #[test]
    fn the_gossip_tree_wraps_around_from_its_leaves_to_its_root() {
        let all = nodes(1..=15);
        let of = |node| branches(&all, NodeId::new(node), 2);
        assert_eq!([of(1), of(2), of(7)], [nodes([2, 3]), nodes([4, 5]), nodes([14, 15])]);
        assert_eq!([of(8), of(9), of(15)], [nodes([1, 2]), nodes([3, 4]), nodes([15, 1])]);
    }

    #[test]
    fn concurrent_rings_merge_and_the_greater_status_wins() {
        let all = nodes(1..=4);
        let [one, two, four] = [1, 2, 4].map(NodeId::new);
        let mut ours = Document::new(NodeId::NOBODY, 4, &all, 8);
        let mut theirs = ours.clone();
        ours.declare(one, four, Status::Leaving);
        theirs.declare(two, four, Status::Down);
        let merged = ours.merged(one, &theirs).expect("news");
        assert_eq!(merged.status(four), Status::Down);
        assert_eq!(merged.waits_for(), nodes([1, 2, 3]), "who merges makes a new version");
        let adopted = theirs.merged(two, &merged).expect("news");
        assert!(adopted.merged(two, &ours).is_none(), "what is older tells nothing");
        assert_eq!((adopted.clock, adopted.members), (merged.clock, merged.members));
    }
}
