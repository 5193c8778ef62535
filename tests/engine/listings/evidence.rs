//! If a third-party protocol's handlers do not mark pseudocode lines, highlights are inferred from their effects.

use super::{follow, line, read, step_to};
use gossip_workshop::protocol::*;
use gossip_workshop::registry::{Entry, Registry};
use gossip_workshop::report::listing::{Evidence::*, Line, Listing, Trigger, Variable};
use gossip_workshop::{fingerprint::Fingerprint, knob::Problem, settings::Settings};
use std::convert::Infallible;

/// Two nodes pass a message back and forth until one of them has received it twice.
#[derive(Clone)]
struct PingPong;

impl Protocol for PingPong {
    const INFO: Info = Info {
        name: "ping-pong",
        messages: &[MessageKind { name: "ball", label: "ball", shape: Shape::Push }],
        deeds: &[Deed { name: "pause", label: "Pause", usage: "pause NODES", help: "", needs: Needs::Running }],
        ..Info::PLAIN
    };

    type Node = u32;
    type Message = ();
    type Timer = Infallible;
    type Commons = ();

    fn new(_: &Settings) -> Result<Self, Problem> {
        Ok(Self)
    }

    fn node(&self, _: NodeId) -> u32 {
        0
    }

    fn start(&self, _: &mut u32, _: &mut Context<'_, Self>, _: Start) {}

    fn order(&self, _: &mut u32, ctx: &mut Context<'_, Self>, _: Order<'_>) {
        ctx.gossip(1, ());
    }

    fn message(&self, hits: &mut u32, ctx: &mut Context<'_, Self>, from: NodeId, (): &()) {
        *hits += 1;
        if *hits < 2 {
            ctx.send(from, ());
        }
    }

    fn timer(&self, _: &mut u32, _: &mut Context<'_, Self>, _: Infallible) {}

    fn alarm(&self, timer: Infallible) -> Alarm<'_> {
        match timer {}
    }

    fn wire(&self, (): &()) -> Wire {
        Wire { kind: 0, payload: 0, tells: false, opens: true, stream: false }
    }

    fn carries(&self, (): &(), _: Update) -> bool {
        false
    }

    fn knowledge(&self, _: &u32, _: Update) -> Knowledge {
        Knowledge::Susceptible
    }

    fn view(&self, _: &u32) -> View {
        View::default()
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn fingerprint(&self, hits: &u32, hasher: &mut Fingerprint) {
        hasher.add((*hits).into());
    }

    fn heap<'a>(&self, _: impl Iterator<Item = &'a u32>, (): &()) -> usize {
        0
    }
}

impl Reporter<Self> for PingPong {
    fn listings(&self) -> &'static [Listing] {
        const LINES: &[Line] = &[
            Line::new("on ball:").on(&[Trigger::Message("ball")]),
            Line::new("    hits += 1").when(&[Increased("hits")]),
            Line::new("    if hits < 2:"),
            Line::new("        send(sender)").when(&[Sent(&["ball"])]),
            Line::new("    else: stop()").when(&[Otherwise]),
        ];
        const { &[Listing::new("ping-pong", "Ping-pong", LINES)] }
    }

    fn variables(&self, _: NodeId, hits: &u32, (): &()) -> Vec<Variable> {
        vec![Variable::new("hits", *hits)]
    }
}

#[test]
fn lines_are_highlighted_from_effects_and_variables_without_marks() {
    let registry = Registry::empty().with(Entry::of::<PingPong>());
    let mut run = registry.begin(&read("protocol ping-pong; nodes 2; at 0s inject 1")).expect("a run");
    let mut trace = follow(&*run, 2);
    let view = step_to(&mut *run, &mut trace, "send(sender)");
    assert_eq!(view.lines.iter().map(|line| line.lit).collect::<Vec<_>>(), [true, true, true, true, false]);
    assert_eq!(line(&view, "send(sender)").value.as_ref().expect("a value").nodes, [NodeId::new(1)]);
    let view = step_to(&mut *run, &mut trace, "else: stop()");
    assert_eq!(view.lines.iter().map(|line| line.lit).collect::<Vec<_>>(), [true, true, false, false, true]);
    assert_eq!(line(&view, "hits += 1").value.as_ref().expect("a value").numbers, [1.0, 2.0]);
}

#[test]
fn a_protocol_from_another_crate_gets_a_question_without_declaring_any() {
    let registry =
        Registry::empty().with(Entry::of::<PingPong>().with_category(gossip_workshop::report::Category::Spread));
    let setup = gossip_workshop::sim::scenario::read("gossip 8; protocol ping-pong; nodes 2").unwrap();
    let mut run = registry.begin(&setup).unwrap();
    run.command("kill 2").unwrap();
    let question = run.reports().unwrap().questions().questions.remove(0);
    assert_eq!(question.subjects, [NodeId::new(2)]);
    assert_eq!(question.reason, Some(gossip_workshop::report::Reason::NoUpdate));
}

#[test]
fn a_protocol_command_takes_precedence_over_an_alias() {
    let setup = gossip_workshop::sim::scenario::read("gossip 6; protocol ping-pong; at 1s pause 1; at 2s crash 2");
    let run = Registry::empty().with(Entry::of::<PingPong>()).begin(&setup.unwrap()).unwrap();
    assert_eq!(run.setup().commands, ["1s pause 1", "2s kill 2"]);
}
