//! The quiescence challenge: nodes must stop sending once all have every update.

use crate::grade::property::Property;
use crate::grade::{Challenge, Plan, Row};
use crate::time::Duration;

pub const CHALLENGE: Challenge = Challenge {
    name: "quiet",
    label: "Stop sending once every node has every update.",
    task: "These nodes repair every loss but never stop sending. Make them go silent once every node has every \
           update, and start again when a client writes.",
    starter: include_str!("quiet.py"),
    rows: &[
        Row {
            name: "four-nodes",
            label: "Four nodes",
            nodes: 4,
            smallest: 2,
            plan: |plan| {
                plan.write(3, 1.0, 5.0);
                let silence = plan.long_tailed(20.0, 200.0);
                settle(plan, 40, silence as u64);
            },
        },
        Row {
            name: "lost-messages",
            label: "Lost messages",
            nodes: 8,
            smallest: 2,
            plan: |plan| {
                plan.set("loss", "33%");
                plan.write(6, 1.0, 8.0);
                // A message and its acknowledgment both arrive in 45% of attempts, which may be many seconds apart.
                settle(plan, 300, 20);
            },
        },
        Row {
            name: "partition",
            label: "Network partition",
            nodes: 6,
            smallest: 2,
            plan: |plan| {
                let heal = plan.long_tailed(20.0, 150.0);
                plan.partition(2.0, heal);
                plan.write(4, 3.0, 9.0);
                settle(plan, 80, 10);
            },
        },
        Row {
            name: "late-writes",
            label: "Late writes",
            nodes: 3,
            smallest: 2,
            plan: |plan| {
                plan.write(2, 1.0, 5.0);
                let at = plan.long_tailed(50.0, 400.0);
                plan.partition(at - 1.0, at + 4.0);
                plan.write(3, at, at + 2.0);
                settle(plan, 40, 10);
            },
        },
        Row {
            name: "many-writes",
            label: "Many writes",
            nodes: 3,
            smallest: 2,
            // An acknowledgment may arrive after a newer write, and an old value after a newer one.
            plan: |plan| {
                plan.set("latency", "10ms..900ms");
                plan.write(36, 1.0, 9.0);
                let writer = plan.random_node();
                plan.overtake(writer, 10.0);
                settle(plan, 40, 10);
            },
        },
    ],
};

/// Requires `silence` seconds without messages, from `deadline` seconds after the last write or fault. By then, every
/// node must be up to date.
fn settle(plan: &mut Plan, deadline: u64, silence: u64) {
    plan.require_after(deadline, Property::AllKnow);
    plan.require_after(deadline + silence, Property::SilentFor(Duration::from_secs(silence)));
}
