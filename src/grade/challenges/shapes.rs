//! The rumor challenge: spread one rumor on a full network, a line, a 3D grid and an imperfect 3D grid. It is the first
//! half of the University of Florida's "Gossip Simulator" project.

use super::cube;
use crate::grade::property::Property;
use crate::grade::{Challenge, Plan, Row};

/// A node must stop spreading the rumor after receiving it this many times.
const ENOUGH: u64 = 10;

pub const CHALLENGE: Challenge = Challenge {
    name: "rumor",
    label: "Spread one rumor to every node, in any topology.",
    task: "A node may send only to its neighbors. Once it has heard the rumor ten times, it must stop spreading it.",
    starter: include_str!("shapes.py"),
    rows: &[
        Row {
            name: "full",
            label: "Full network",
            nodes: 27,
            smallest: 2,
            plan: |plan| {
                spread_within(plan, 60);
            },
        },
        Row {
            name: "line",
            label: "Line",
            nodes: 20,
            smallest: 2,
            plan: |plan| {
                plan.topology("line");
                spread_within(plan, 120);
            },
        },
        Row {
            name: "cube",
            label: "3D grid",
            nodes: 27,
            smallest: 27,
            plan: |plan| {
                cube(plan, 3, false);
                spread_within(plan, 90);
            },
        },
        Row {
            name: "imperfect-cube",
            label: "Imperfect 3D grid",
            nodes: 27,
            smallest: 27,
            plan: |plan| {
                cube(plan, 3, true);
                spread_within(plan, 90);
            },
        },
    ],
};

fn spread_within(plan: &mut Plan, seconds: u64) {
    let start = plan.long_tailed(1.0, 120.0);
    plan.write(1, start, start);
    plan.require_after(seconds, Property::StopsAfter(ENOUGH));
    plan.require_after(seconds, Property::NeighborsOnly);
    plan.converge(seconds, seconds);
    // Under the stop rule, a rumor that goes to random neighbors dies out early in about one run in a thousand.
    plan.allow_bad_luck();
}
