//! Assigns partitions to nodes by the rules of riak_core's default claim algorithm, version 2
//! (`riak_core_membership_claim.erl`, `riak_core_membership_leave.erl`).
//!
//! Riak first tries to move only the partitions that must move. If that would put two partitions of one node closer
//! than `spacing` (`target_n_val`), it deals out the whole ring again, and most partitions move.

use crate::protocol::NodeId;

/// The constraints on an assignment of partitions.
#[derive(Clone, Copy)]
pub struct Claim<'a> {
    /// The nodes that should own partitions, sorted. Must not be empty.
    pub members: &'a [NodeId],
    /// The minimum distance between two partitions of one node.
    pub spacing: usize,
}

impl Claim<'_> {
    /// Returns the ring of a cluster whose members all joined the first one in a single commit.
    pub fn initial(self, partitions: usize) -> Vec<NodeId> {
        match self.members.len() > partitions {
            true => self.deal(partitions),
            false => self.balance(&vec![self.members[0]; partitions]),
        }
    }

    /// Reassigns the partitions whose owner `is_leaving`. Riak breaks ties at random; here the lowest number wins.
    pub fn vacate(self, owners: &[NodeId], is_leaving: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
        let (mut ring, mut counts) = (owners.to_vec(), self.counts(owners));
        for partition in (0..owners.len()).filter(|partition| is_leaving(owners[*partition])) {
            let candidates = (0..counts.len()).filter(|member| self.fits(&ring, partition, self.members[*member]));
            let Some(member) = candidates.min_by_key(|member| counts[*member]) else { return self.deal(ring.len()) };
            ring[partition] = self.members[member];
            counts[member] += 1;
        }
        ring
    }

    /// Lets each member claim partitions until it owns the average number, rounded down.
    pub fn balance(self, owners: &[NodeId]) -> Vec<NodeId> {
        let (mut ring, share) = (owners.to_vec(), owners.len() / self.members.len());
        while let Some(member) = self.counts(&ring).iter().position(|count| *count < share) {
            let claimed = self.claim_for(&ring, member);
            let is_crowded = self.can_space(ring.len()) && self.conflicts(&claimed).any(|[first, last]| first < last);
            if claimed == ring || is_crowded {
                return self.deal(ring.len());
            }
            ring = claimed;
        }
        ring
    }

    /// Makes one pass in which a member takes partitions from members that have too many.
    fn claim_for(self, owners: &[NodeId], member: usize) -> Vec<NodeId> {
        let (node, size) = (self.members[member], owners.len());
        let (mut ring, mut counts) = (owners.to_vec(), self.counts(owners));
        let quotas = self.quotas(&counts, size);
        let mut previous: Option<usize> = None;
        for partition in self.preferences(owners, member) {
            let Ok(owner) = self.members.binary_search(&ring[partition]) else { continue };
            let distance = previous.map(|previous| previous.abs_diff(partition));
            let is_spaced = distance.is_none_or(|distance| distance.min(size - distance) >= self.spacing);
            let is_wanted = counts[member] < quotas[member] && counts[owner] > quotas[owner];
            if is_wanted && is_spaced && self.fits(owners, partition, node) {
                ring[partition] = node;
                counts[owner] -= 1;
                counts[member] += 1;
                previous = Some(partition);
            }
        }
        ring
    }

    /// Returns how many partitions each member should end up with. The remainder stays where it is if possible.
    fn quotas(self, counts: &[usize], size: usize) -> Vec<usize> {
        let share = size / counts.len();
        let mut quotas = vec![share; counts.len()];
        let givers = (0..counts.len()).filter(|member| counts[*member] > share);
        let takers = (0..counts.len()).filter(|member| counts[*member] < share);
        givers.chain(takers).take(size % counts.len()).for_each(|member| quotas[member] += 1);
        quotas
    }

    /// Returns the partitions in the order in which `member` tries to claim them. Those too close to another partition
    /// of their owner come first. If the cluster is too small for the spacing, those that `member` would own in a
    /// larger cluster come first.
    fn preferences(self, owners: &[NodeId], member: usize) -> Vec<usize> {
        let size = owners.len();
        if self.can_space(size) {
            let mut order: Vec<_> = self.conflicts(owners).flatten().collect();
            let rest: Vec<_> = (0..size).filter(|partition| !order.contains(partition)).collect();
            order.extend(rest);
            return order;
        }
        let stripe = |shift| (member..size).step_by(self.spacing).map(move |partition| (partition + shift) % size);
        (0..size).flat_map(stripe).take(size).collect()
    }

    /// Assigns the partitions round-robin. If the last round is too short to keep the spacing where the ring wraps
    /// around, it is extended with members that skip one of the earlier rounds.
    fn deal(self, size: usize) -> Vec<NodeId> {
        let (members, spacing) = (self.members, self.spacing);
        let (laps, remainder) = (size / members.len(), size % members.len());
        let mut tail = Vec::new();
        if (1..spacing).contains(&remainder) && laps * members.len().saturating_sub(spacing) >= spacing - remainder {
            let borrowed = &members[remainder..spacing];
            for skipped in borrowed.chunks(borrowed.len().div_ceil(laps)).rev() {
                tail.extend(members.iter().filter(|member| !skipped.contains(member)));
            }
            tail.extend(&members[..spacing]);
        }
        members.iter().cycle().take(size - tail.len()).chain(tail).copied().collect()
    }

    /// Returns the pairs of partitions that have the same owner and are too close, in clockwise order.
    fn conflicts(self, owners: &[NodeId]) -> impl Iterator<Item = [usize; 2]> {
        let (size, reach) = (owners.len(), self.spacing - 1);
        (0..size + reach).filter_map(move |last| {
            let first =
                (last.saturating_sub(reach)..last).rfind(|first| owners[first % size] == owners[last % size])?;
            Some([first % size, last % size])
        })
    }

    /// Returns whether `node` owns no partition closer than `spacing` to `partition`.
    fn fits(self, owners: &[NodeId], partition: usize, node: NodeId) -> bool {
        let size = owners.len();
        let mut near = (0..self.spacing.min(size)).flat_map(|step| [partition + step, partition + size - step]);
        near.all(|other| owners[other % size] != node)
    }

    fn can_space(self, size: usize) -> bool {
        self.members.len() > self.spacing || self.members.len() == self.spacing && size.is_multiple_of(self.spacing)
    }

    fn counts(self, owners: &[NodeId]) -> Vec<usize> {
        let mut counts = vec![0; self.members.len()];
        owners.iter().filter_map(|owner| self.members.binary_search(owner).ok()).for_each(|member| counts[member] += 1);
        counts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_member_gets_its_share_and_the_result_is_stable() {
        let all: Vec<_> = (1..=20).map(NodeId::new).collect();
        for (size, spacing) in [8, 16, 64].into_iter().flat_map(|size| (1..=10).map(move |spacing| (size, spacing))) {
            for nodes in 2..20 {
                let before = Claim { members: &all[..nodes], spacing }.initial(size);
                for members in [&all[1..nodes], &all[..=nodes]] {
                    let claim = Claim { members, spacing };
                    let after = claim.balance(&claim.vacate(&before, |node| !members.contains(&node)));
                    let counts = claim.counts(&after);
                    assert_eq!(counts.iter().sum::<usize>(), size);
                    assert!(counts.iter().all(|count| *count >= size / members.len()), "{spacing}: {after:?}");
                    assert_eq!(claim.balance(&after), after);
                }
            }
        }
    }
}
