//! The pull challenge: a node may send updates only in reply to a request.

use crate::grade::plan::selection;
use crate::grade::property::Property;
use crate::grade::{Challenge, Plan, Row};

pub const CHALLENGE: Challenge = Challenge {
    name: "only-pull",
    label: "Spread every update by pull alone.",
    task: "A node may send updates only in reply to a request, one reply per request. A request must not contain \
           entries from the known dict. Every node must still learn every update.",
    starter: include_str!("pull.py"),
    rows: &[
        Row {
            name: "four-nodes",
            label: "Four nodes",
            nodes: 4,
            smallest: 2,
            plan: |plan| {
                plan.write(3, 1.0, 5.0);
                plan.require(25.0, Property::AllKnow);
                plan.require(25.0, Property::OnlyPull);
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
                plan.require(70.0, Property::AllKnow);
                plan.require(70.0, Property::OnlyPull);
            },
        },
        Row {
            name: "fifty",
            label: "50 nodes",
            nodes: 50,
            smallest: 2,
            plan: |plan| {
                plan.write(3, 1.0, 3.0);
                plan.require(30.0, Property::AllKnow);
                plan.require(30.0, Property::OnlyPull);
            },
        },
        Row { name: "blocked-requests", label: "Blocked requests", nodes: 4, smallest: 2, plan: blocked_requests },
        Row { name: "late-writes", label: "Late writes", nodes: 4, smallest: 3, plan: late_writes },
    ],
};

/// One node can receive but not send, so anything that it learns in that time was pushed.
fn blocked_requests(plan: &mut Plan) {
    let (nodes, heal) = (plan.shuffled(), plan.between(10.0, 20.0));
    plan.at(0.0, &format!("cut {} > {}", nodes[0], selection(&nodes[1..])));
    plan.at(1.0, &format!("inject {}", nodes[1]));
    plan.at(heal, "heal");
    plan.converge(20, 20);
    plan.require_after(20, Property::OnlyPull);
}

/// Long after the first write, one node crashes for good and another writes a dozen times.
fn late_writes(plan: &mut Plan) {
    let (nodes, crash) = (plan.shuffled(), plan.long_tailed(30.0, 500.0));
    let write = format!("inject {}", nodes[1]);
    plan.at(1.0, &write);
    plan.at(crash, &format!("kill {}", nodes[0]));
    (1..=12).for_each(|second| plan.at(crash + f64::from(second), &write));
    plan.converge(3, 90);
    plan.require(crash + 15.0, Property::OnlyPull);
}
