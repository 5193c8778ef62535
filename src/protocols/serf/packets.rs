//! What rides on memberlist's messages: Serf's `delegate.go`, `messages.go`. Datagrams are filled up with intents first, then with
//! user events, which starve while members come and go; pushes and pulls carry clocks, status times and recent events.

use super::events::Event;
use super::members::{Intent, Kind, Phase, Record, Status};
use super::swim::{COMPOUND, EVENT, Message, Swim};
use super::{Ctx, Node, Serf};
use crate::kit::few::Few;
use crate::protocol::{Means, NodeId, Update};
use serde::{Deserialize, Serialize};

/// A message of memberlist's, and what Serf adds.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Packet {
    /// memberlist's part.
    pub below: Message,
    /// Serf's.
    pub above: Above,
    /// Bytes of Serf's part.
    pub extra: u32,
}

/// What Serf adds to a message.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Above {
    /// Nothing.
    Nothing,
    /// Broadcasts, on datagrams.
    News(Box<News>),
    /// What it knows, on pushes and pulls.
    State(Box<State>),
}

/// Broadcasts.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct News {
    pub intents: Few<Intent>,
    events: Few<Event>,
}

/// `messages.go: messagePushPull`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct State {
    pub ltime: u32,
    pub event_ltime: u32,
    pub records: Box<[Record]>,
    events: Vec<Event>,
}

/// Bytes of the network coordinate in the answer to a ping: eight dimensions as doubles (`ping_delegate.go: AckPayload`).
const COORDINATE: u32 = 132;
/// Bytes of a member's status time in a push or pull, besides its name.
const STATUS_TIME: u32 = 3;
/// Bytes of the event buffer's empty slots: one each.
const EMPTY_BUFFER: u32 = 512;

impl Packet {
    /// The user events that it tells.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        let events: &[Event] = match &self.above {
            Above::Nothing => &[],
            Above::News(news) => &news.events,
            Above::State(state) => &state.events,
        };
        events.iter()
    }

    /// These updates as events of long ago.
    pub fn telling(updates: Vec<Update>) -> Self {
        let events = updates.into_iter().map(|update| Event { ltime: 1, update, bytes: EVENT }).collect();
        Self { below: Message::idle(), above: Above::News(Box::new(News { intents: Few::None, events })), extra: 0 }
    }

    /// Takes all broadcasts out of a datagram, each as a packet of its own: to memberlist they are news like its own.
    pub fn take_news(&mut self) -> Vec<Self> {
        let Above::News(news) = &mut self.above else { return Vec::new() };
        let News { intents, events } = std::mem::take(&mut **news);
        let intents = intents.iter().map(|intent| News { intents: Few::One(*intent), events: Few::None });
        let events = events.iter().map(|event| News { intents: Few::None, events: Few::One(*event) });
        let alone = |news| Self { below: Message::idle(), above: Above::News(Box::new(news)), extra: 0 };
        intents.chain(events).map(alone).collect()
    }
}

impl State {
    fn bytes(&self, swim: &Swim) -> u32 {
        let left = self.records.iter().filter(|record| record.status() == Status::Left).count() as u32;
        let known = self.records.iter().filter(|record| record.status() != Status::None).count() as u32;
        let events: u32 = self.events.iter().map(|event| event.bytes).sum();
        let name = swim.format().name_bytes;
        let times = swim.format().compressed_status_times(known).unwrap_or(EMPTY_BUFFER + known * (name + STATUS_TIME));
        times + swim.compressed(left * (name + 1) + events)
    }
}

impl Serf {
    /// Sends what memberlist wants sent, with what there is to add. `to_ping`: it answers a ping.
    pub(super) fn send(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId, below: Message, to_ping: bool) {
        let mut packet = Packet { below, above: Above::Nothing, extra: 0 };
        if packet.below.is_state() {
            let state = self.state(node, ctx);
            packet.extra = state.bytes(&self.swim);
            packet.above = Above::State(Box::new(state));
        } else if !packet.below.is_stream() {
            if node.phase == Phase::Leaves {
                let below = &mut packet.below;
                self.ask_member(node, ctx, false, |swim, member, ctx| swim.catch_up(member, ctx, below));
            }
            packet.extra = if to_ping && packet.below.is_ack() { COORDINATE } else { 0 };
            self.fill(node, ctx, &mut packet);
            if self.swim.is_measured() {
                self.depart_when_said(node, ctx);
            }
            if packet.below.is_idle() && packet.extra == 0 {
                return;
            }
        }
        ctx.send(to, packet);
    }

    /// `delegate.go: GetBroadcasts`: what fits into the rest of a datagram.
    fn fill(&self, node: &mut Node, ctx: &mut Ctx<'_>, packet: &mut Packet) {
        if node.intents.is_empty() && node.events.is_empty() {
            return;
        }
        let limit = self.swim.retransmits(&node.member);
        let (room, framing) = self.swim.room(&packet.below, packet.extra);
        let mut left = room;
        let intents = node.intents.take(&mut left, COMPOUND + self.swim.format().name_bytes, limit);
        let events = self.count_spread(node, ctx, |node| node.events.take(&mut left, COMPOUND, limit));
        if left < room {
            packet.extra += room - left + framing;
            packet.above = Above::News(Box::new(News { intents, events }));
        }
    }

    /// `delegate.go: NotifyMsg`: what was new is passed on.
    pub(super) fn hear(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, news: &News) {
        for intent in news.intents.iter() {
            if self.take_intent(node, ctx, *intent) {
                node.intents.push(*intent);
            }
        }
        for event in news.events.iter() {
            let is_new = self.take_event(node, ctx, *event, from, Means::Rumor);
            ctx.mark("event").holds(is_new);
            if is_new {
                self.spread(node, ctx, *event);
            }
        }
    }

    /// `delegate.go: LocalState`.
    fn state(&self, node: &Node, ctx: &Ctx<'_>) -> State {
        State {
            ltime: node.clock.time(),
            event_ltime: node.event_clock.time(),
            records: ctx.commons.records.all(ctx.me),
            events: node.buffer.all(),
        }
    }

    /// `delegate.go: MergeRemoteState`. Nothing of it is passed on.
    pub(super) fn merge(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, theirs: &State) {
        // Nothing of these very times has been sent yet.
        node.clock.witness(theirs.ltime - 1);
        node.event_clock.witness(theirs.event_ltime - 1);
        let known = |wanted: fn(Status) -> bool| {
            let all = theirs.records.iter().enumerate();
            all.filter(move |(_, record)| wanted(record.status())).map(|(place, record)| (NodeId::at(place), *record))
        };
        // Those who left come first, one past the time of the intent before, for that of the leave itself is not told.
        for (subject, record) in known(|status| status == Status::Left) {
            self.take_intent(node, ctx, Intent { ltime: record.ltime() + 1, subject, kind: Kind::Leave });
        }
        for (subject, record) in known(|status| !matches!(status, Status::None | Status::Left)) {
            self.take_intent(node, ctx, Intent { ltime: record.ltime(), subject, kind: Kind::Join });
        }
        for event in &theirs.events {
            self.take_event(node, ctx, *event, from, Means::Repair);
        }
        ctx.commons.records.gather(ctx.me);
    }
}
