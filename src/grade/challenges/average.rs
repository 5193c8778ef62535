//! The push-sum challenge (Kempe, Dobra and Gehrke 2003): nodes compute their average although none sees all values. It
//! is the second half of the University of Florida's "Gossip Simulator" project.

use super::cube;
use crate::grade::property::Property;
use crate::grade::{Challenge, Plan, Row};

pub const CHALLENGE: Challenge = Challenge {
    name: "push-sum",
    label: "Compute the average without collecting all the values.",
    task: "Each node starts with one random number: its ID, me. Make the variable average on every node come within \
           1% of the average of all IDs. Send only to neighbors, and at most 200 bytes per message.",
    starter: include_str!("average.py"),
    rows: &[
        Row { name: "four-nodes", label: "Four nodes", nodes: 4, smallest: 2, plan: |plan| average_by(plan, 40.0) },
        Row { name: "hundred", label: "100 nodes", nodes: 100, smallest: 2, plan: |plan| average_by(plan, 60.0) },
        Row {
            name: "line",
            label: "Line",
            nodes: 8,
            smallest: 3,
            plan: |plan| {
                plan.topology("line");
                average_by(plan, 300.0);
            },
        },
        Row {
            name: "cube",
            label: "3D grid",
            nodes: 27,
            smallest: 27,
            plan: |plan| {
                cube(plan, 3, false);
                average_by(plan, 90.0);
            },
        },
        Row {
            name: "imperfect-cube",
            label: "Imperfect 3D grid",
            nodes: 27,
            smallest: 27,
            plan: |plan| {
                cube(plan, 3, true);
                average_by(plan, 90.0);
            },
        },
    ],
};

fn average_by(plan: &mut Plan, deadline: f64) {
    plan.set("random-ids", "true");
    for property in [Property::MaxMessageSize(200), Property::NeighborsOnly] {
        // The early check saves simulating a program that floods the cluster with values.
        plan.require(5.0, property);
        plan.require(deadline, property);
    }
    plan.require(deadline, Property::Average(0.01));
}
