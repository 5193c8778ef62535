//! The workshop's main challenge: add anti-entropy to a program that only pushes each update once.

use crate::grade::plan::selection;
use crate::grade::property::Property;
use crate::grade::{Challenge, Plan, Row};
use crate::protocols::program::STARTER;
use crate::time::Duration;

pub const CHALLENGE: Challenge = Challenge {
    name: "anti-entropy",
    label: "Make every node learn every update, whatever gets lost.",
    task: "These nodes push each update once, so a node that misses it never catches up. Add anti-entropy. Any node \
           may crash, and writes may come at any time.",
    starter: STARTER,
    rows: &[
        Row {
            name: "four-nodes",
            label: "Four nodes",
            nodes: 4,
            smallest: 2,
            plan: |plan| {
                plan.write(3, 1.0, 5.0);
                plan.require(30.0, Property::AllKnow);
            },
        },
        Row {
            name: "nothing-invented",
            label: "Nothing invented",
            nodes: 8,
            smallest: 2,
            plan: |plan| {
                plan.set("loss", "20%");
                plan.set("duplication", "20%");
                plan.write(10, 1.0, 9.0);
                let (victim, crash) = (plan.random_node(), plan.between(3.0, 8.0));
                plan.outage(victim, crash, crash + 2.0);
                plan.require(12.0, Property::NothingInvented);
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
                plan.require(60.0, Property::AllKnow);
            },
        },
        Row {
            name: "restart",
            label: "A node restarts",
            nodes: 8,
            smallest: 2,
            plan: |plan| {
                plan.write(4, 1.0, 4.0);
                // Crash late enough that another node has the victim's writes, even if the program only pulls.
                let (victim, crash) = (plan.random_node(), plan.between(18.0, 30.0));
                let restart = crash + plan.between(0.1, 6.0);
                plan.outage(victim, crash, restart);
                converge(plan);
            },
        },
        Row {
            name: "partition",
            label: "Network partition",
            nodes: 8,
            smallest: 2,
            plan: |plan| {
                let heal = plan.long_tailed(12.0, 150.0);
                plan.partition(2.0, heal);
                plan.write(6, 3.0, 9.0);
                converge(plan);
            },
        },
        Row { name: "dead-nodes", label: "Nodes stay dead", nodes: 8, smallest: 3, plan: dead_nodes },
        Row { name: "restart-write", label: "Write after restart", nodes: 4, smallest: 2, plan: write_after_restart },
        Row { name: "many-writes", label: "Many writes", nodes: 4, smallest: 2, plan: many_writes },
        Row { name: "late-writes", label: "Late writes", nodes: 3, smallest: 2, plan: late_writes },
        Row { name: "random-faults", label: "Random faults", nodes: 6, smallest: 3, plan: random_faults },
        Row {
            name: "two-hundred",
            label: "200 nodes",
            nodes: 200,
            smallest: 4,
            plan: |plan| {
                plan.write(3, 0.2, 1.0);
                plan.require_within(5.0, 60.0, Property::AllKnow);
            },
        },
        Row {
            name: "byte-budget",
            label: "Byte budget",
            nodes: 30,
            smallest: 30,
            // Every node writes, some twice, and then little happens. Sending the whole table fails on bytes: on the
            // total if it is frequent, and on the size of a message if it is rare. So the deadlines can be generous. A
            // program that falls silent leaves the restarted node with nothing.
            plan: |plan| {
                plan.set("loss", "20%");
                (1..=plan.nodes).for_each(|node| plan.at(1.0 + f64::from(node) / 10.0, &format!("inject {node}")));
                plan.write(5, 4.0, 5.0);
                plan.require_within(30.0, 50.0, Property::AllKnow);
                plan.require(60.0, Property::MeanMessageSize(Duration::from_secs(20), 150));
                let (victim, crash) = (plan.random_node(), plan.between(60.0, 75.0));
                plan.outage(victim, crash, crash + 5.0);
                plan.converge(15, 30);
                plan.require_during(1.0, 110.0, Property::Bytes(12_000));
            },
        },
    ],
};

/// Requires convergence after the last write or fault. The deadline is generous, and the run ends once it is met.
fn converge(plan: &mut Plan) {
    plan.converge(5, 90);
}

/// Up to half of the nodes survive a mass crash. They must spread their own writes and those of the dead.
fn dead_nodes(plan: &mut Plan) {
    let nodes = plan.shuffled();
    let (survivors, dead) = nodes.split_at((1 + plan.dice.below(plan.nodes / 2) as usize).max(2));
    plan.at(1.0, &format!("inject {}", dead[0]));
    let crash = plan.between(25.0, 35.0);
    plan.at(crash, &format!("kill {}", selection(dead)));
    plan.outage(survivors[0], crash + 1.0, crash + 2.0);
    plan.at(crash + 3.0, &format!("inject {}", selection(survivors)));
    // Most messages now go to dead nodes, so this takes longer.
    plan.converge(5, 240);
}

/// A node restarts and writes again, before it can have recovered its earlier writes.
fn write_after_restart(plan: &mut Plan) {
    let writer = plan.random_node();
    let write = format!("inject {writer}");
    for second in 0..=plan.up_to(3) {
        plan.at(f64::from(1 + second), &write);
    }
    plan.write(1, 1.0, 4.0);
    let crash = plan.between(18.0, 25.0);
    let restart = crash + plan.between(0.1, 4.0);
    plan.outage(writer, crash, restart);
    plan.at(restart + 0.001, &write);
    converge(plan);
}

/// One key's version grows to two or three digits, while messages overtake each other.
fn many_writes(plan: &mut Plan) {
    plan.set("latency", "10ms..900ms");
    plan.set("duplication", "10%");
    let writer = plan.random_node();
    let write = format!("inject {writer}");
    let mut at = 1.0;
    for version in 1..=plan.long_tailed(12.0, 400.0) as u32 {
        // The first versions come slowly, so that every node holds a one-digit version for a while.
        at += plan.between(0.0, if version < 10 { 2.0 } else { 0.5 });
        plan.at(at, &write);
    }
    plan.overtake(writer, at + 0.5);
    converge(plan);
}

/// After minutes without writes, a write misses part of the cluster.
fn late_writes(plan: &mut Plan) {
    plan.write(1, 1.0, 4.0);
    let at = plan.long_tailed(100.0, 1_800.0);
    plan.partition(at - 1.0, at + 3.0);
    plan.write(2, at, at + 1.0);
    converge(plan);
}

/// A random series of faults on a lossy network. No write is lost with its writer: a node that restarts writes again.
fn random_faults(plan: &mut Plan) {
    let loss = plan.up_to(24);
    plan.set("loss", &format!("{loss}%"));
    plan.set("latency", "10ms..500ms");
    let mut from = 1.0;
    for _ in 0..5 {
        let (nodes, to) = (plan.shuffled(), from + plan.between(1.0, 10.0));
        match plan.dice.below(3) {
            0 => plan.partition(from, to),
            1 => {
                plan.at(from, &format!("cut {} > {}", selection(&nodes[1..]), nodes[0]));
                plan.at(to, "heal");
            }
            _ => {
                plan.outage(nodes[0], from, to);
                plan.at(to + 0.001, &format!("inject {}", nodes[0]));
            }
        }
        plan.write(2, from, to);
        from = to + plan.between(0.1, 2.0);
    }
    converge(plan);
}
