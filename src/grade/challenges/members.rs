//! The membership challenge: every join is seen, crashed nodes are removed, and live nodes never are. The rules come
//! from the University of Illinois' first machine problem (also in Coursera's "Cloud Computing Concepts").

use crate::grade::property::Property;
use crate::grade::{Challenge, Row};
use crate::time::Duration;

const JOINED: Property = Property::Membership(Duration::from_secs(12));
const ACCURATE: Property = Property::Membership(Duration::from_secs(20));

pub const CHALLENGE: Challenge = Challenge {
    name: "members",
    label: "Keep an accurate list of the nodes that are alive.",
    task: "Make each node list the live nodes, including itself, in its variable alive. Every list must be complete \
           after 12 seconds and reflect a crash or a restart within 20 seconds. Never drop a live node.",
    starter: include_str!("members.py"),
    rows: &[
        Row { name: "join", label: "Ten nodes join", nodes: 10, smallest: 2, plan: |plan| plan.require(12.0, JOINED) },
        Row {
            name: "one-dies",
            label: "One node crashes",
            nodes: 10,
            smallest: 2,
            plan: |plan| {
                let (victim, crash) = (plan.random_node(), plan.long_tailed(13.0, 120.0));
                plan.at(crash, &format!("kill {victim}"));
                plan.require_during(crash, crash + 30.0, ACCURATE);
            },
        },
        Row {
            name: "half-die",
            label: "Half the nodes crash",
            nodes: 10,
            smallest: 4,
            plan: |plan| {
                let crash = plan.between(13.0, 25.0);
                plan.at(crash, "kill 50%");
                plan.require(12.0, JOINED);
                plan.require_after(20, ACCURATE);
            },
        },
        Row {
            name: "lost-messages",
            label: "Lost messages",
            nodes: 10,
            smallest: 2,
            plan: |plan| {
                plan.set("loss", "20%");
                plan.require_during(15.0, 60.0, JOINED);
                // Any timeout expires if enough heartbeats in a row are lost.
                plan.allow_bad_luck();
            },
        },
        Row {
            name: "restart",
            label: "A node restarts",
            nodes: 5,
            smallest: 2,
            plan: |plan| {
                let (victim, crash) = (plan.random_node(), plan.between(13.0, 50.0));
                let restart = crash + plan.between(10.0, 40.0);
                plan.outage(victim, crash, restart);
                plan.require_during(crash, restart + 25.0, ACCURATE);
            },
        },
    ],
};
