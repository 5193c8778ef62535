//! A protocol from outside the crate must opt in to `add-node`.

use super::{at, setup};
use gossip_workshop::fingerprint::Fingerprint;
use gossip_workshop::knob::Problem;
use gossip_workshop::protocol::*;
use gossip_workshop::registry::{self, Entry, Registry};
use gossip_workshop::settings::Settings;
use std::convert::Infallible;

/// Defines a protocol in which a joining node greets its contact, and each node remembers who greeted it.
macro_rules! greeter {
    ($name:ident { $($opt_in:tt)* }) => {
        #[derive(Clone)]
        struct $name;

        impl Protocol for $name {
            const INFO: Info = Info {
                name: "greeter",
                messages: &[MessageKind { name: "hello", label: "hello", shape: Shape::Push }],
                ..Info::PLAIN
            };
            $($opt_in)*

            type Node = NodeId;
            type Message = ();
            type Timer = Infallible;
            type Commons = ();

            fn new(_: &Settings) -> Result<Self, Problem> {
                Ok(Self)
            }
            fn node(&self, _: NodeId) -> NodeId {
                NodeId::NOBODY
            }
            fn start(&self, _: &mut NodeId, ctx: &mut Context<'_, Self>, how: Start) {
                if let Start::Joining(contact) = how {
                    ctx.send(contact, ());
                }
            }
            fn message(&self, node: &mut NodeId, _: &mut Context<'_, Self>, from: NodeId, (): &()) {
                *node = from;
            }
            fn order(&self, _: &mut NodeId, _: &mut Context<'_, Self>, _: Order<'_>) {}
            fn timer(&self, _: &mut NodeId, _: &mut Context<'_, Self>, _: Infallible) {}
            fn alarm(&self, timer: Infallible) -> Alarm<'_> {
                match timer {}
            }
            fn wire(&self, (): &()) -> Wire {
                Wire { kind: 0, payload: 0, tells: false, opens: true, stream: false }
            }
            fn view(&self, node: &NodeId) -> View {
                View { facts: vec![("Greeted by".into(), node.to_string())], ..View::default() }
            }
            fn fingerprint(&self, node: &NodeId, hasher: &mut Fingerprint) {
                hasher.add(node.number().into());
            }
            fn heap<'a>(&self, _: impl Iterator<Item = &'a NodeId>, (): &()) -> usize {
                0
            }
        }
    };
}

greeter!(Fixed {});
greeter!(Growing { const CAN_ADD_NODES: bool = true; });

const SCENARIO: &str = "protocol greeter; nodes 3; at 1s add-node via 2";

#[test]
fn add_node_is_refused_by_default() {
    let Err(problems) = registry::prepare::<Fixed>(&setup(SCENARIO)) else { panic!("add-node was accepted") };
    assert!(problems[0].message.contains("no rule for joining"), "{problems:?}");
}

#[test]
fn after_opting_in_the_new_node_reaches_its_contact() {
    let mut run = Registry::empty().with(Entry::of::<Growing>()).begin(&setup(SCENARIO)).unwrap();
    run.seek(at(2));
    assert_eq!((run.status().nodes, run.status().up), (4, 4));
    assert!(run.inspect(NodeId::new(2)).unwrap().facts.contains(&("Greeted by".into(), "4".into())));
}
