//! A protocol that students write: every node runs the same small Python program, with its own variables.
//!
//! ```text
//!   on_write(key, value)         a client writes at this node     known[key] = value records an update
//!   on_message(sender, message)  another node's send() arrives    send(peer, message), random_peers(n), me
//!   on_tick()                    runs every second by default     random(), print(), time.time() (the node's clock)
//! ```
//!
//! The simulator observes one variable, `known`: a dict from keys to version numbers, where higher is newer. Node 3
//! writes to the key `x3`, and the key that all nodes share is `lunch`. The program is free to use any other variables.
//! A crash clears them all.
//!
//! [`small_python`] runs the program, and counts steps instead of time. An error in the program crashes its node, and
//! the log shows why.

pub(crate) mod budget;
mod ids;
pub(crate) mod known;
pub(crate) mod monitor;
mod port;
mod portable;
pub(crate) mod probe;
mod report;
pub(crate) mod sandbox;
mod storm;
pub(crate) mod tap;
pub(crate) mod watch;

use crate::fingerprint::Fingerprint;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::{
    Alarm, Context, Effect, Info, Knowledge, Known, Means, MessageKind, NodeId, Note, Order, Protocol, Reporter, Shape,
    Start, Update, View, Wire,
};
use crate::settings::Settings;
use crate::text;
use crate::time::Duration;
use budget::Budgets;
use ids::{Ids, RANDOM_IDS};
use monitor::{Halt, Monitor, Reason, Trigger};
use port::{Port, Usage};
use small_python::{Data, Fault, Memory, Program as Code};
use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;
use storm::StormGuard;
use tap::Tap;

/// The default program, which is also the starting point of the programming challenge.
pub const STARTER: &str = include_str!("starter.py");

/// The names of the functions that the simulator calls.
const HANDLERS: [&str; 3] = ["on_write", "on_message", "on_tick"];
/// The maximum edit distance at which a function name counts as a misspelled handler.
const MAX_TYPO_DISTANCE: usize = 2;

/// The number of printed lines that a node keeps.
const PRINTED: usize = 20;
/// How many characters of an error or a printed line reach the log or the terminal.
const MAX_OUTPUT_LENGTH: usize = 1_000;
const SECOND: Duration = Duration::from_secs(1);

/// The protocol that runs a student's program on every node.
#[derive(Clone, Debug)]
pub struct Program {
    code: Rc<Code>,
    /// How often `on_tick` is called, or `None` if the program does not define it.
    interval: Option<Duration>,
    nodes: u32,
    ids: Ids,
    /// Records the run and enforces its budgets. Present only while the program is being graded.
    monitor: Option<Rc<RefCell<Monitor>>>,
    /// Records handler calls for the line-by-line debugger. Present only in the debugger's replay.
    tap: Option<Rc<RefCell<Tap>>>,
}

/// The state of one node.
#[derive(Clone, Debug, Default)]
pub struct Node {
    /// The program's variables. A crash clears them.
    memory: Memory,
    /// The entries of the program's `known` dict that stand for updates, as of the last handler call.
    known: Vec<Update>,
    /// The number of client writes to this node's key. It is kept outside the program, and survives a crash.
    written: u32,
    /// The newest version of the shared key that a message may have carried, but that `on_message` did not store.
    unapplied_shared: u32,
    /// The most recent lines that the program printed.
    printed: Vec<Rc<str>>,
    storm_guard: StormGuard,
}

/// A value that a program passed to `send()`.
#[derive(Clone, Debug)]
pub struct Message {
    data: Data,
    payload: u32,
    /// Whether the data contains a key and version that would be a valid entry of `known`.
    tells: bool,
    /// The newest version of the shared key that the data may hold, even in an encoding that the simulator cannot read.
    shared: u32,
    /// The length of the chain of `on_message` calls that led to this message.
    depth: u8,
    /// The message's index in [`Monitor::sent`], if the run is monitored.
    index: u32,
}

/// The timer that calls `on_tick`.
#[derive(Clone, Copy, Debug)]
pub struct Tick;

type Ctx<'a> = Context<'a, Program>;

impl Protocol for Program {
    const INFO: Info = Info {
        name: "program",
        label: "Your own program",
        help: "Every node runs the same small Python program, which you write.",
        knobs: KNOBS,
        messages: &[
            MessageKind { name: "news", label: "update", shape: Shape::Push },
            MessageKind { name: "other", label: "message", shape: Shape::Request },
        ],
        main_settings: &["nodes", "loss", "topology"],
        ..Info::PLAIN
    };

    type Node = Node;
    type Message = Message;
    type Timer = Tick;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let code = read(source(settings))?;
        let interval = code.defines("on_tick").map(|_| settings.time(INTERVAL.name));
        let monitor = Budgets::new(settings).map(|budgets| Monitor::new(budgets, settings.nodes));
        let monitor = monitor.map(|monitor| Rc::new(monitor.into()));
        Ok(Self { code: code.into(), interval, nodes: settings.nodes, ids: Ids::new(settings), monitor, tap: None })
    }

    /// Returns the protocol unchanged after a settings change, because none of its own settings can change during a
    /// run.
    fn reconfigured(&self, _: &Settings) -> Result<Self, Problem> {
        Ok(self.clone())
    }

    fn node(&self, _: NodeId) -> Node {
        Node::default()
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Start) {
        node.storm_guard = StormGuard::default();
        if !self.execute(node, ctx, Cause::Start, &[]).completed {
            return;
        }
        // Start at a random phase, so that the nodes do not tick in step.
        if let Some(interval) = self.interval {
            let phase = interval.micros() * u64::from(ctx.dice.below(1_000)) / 1_000;
            ctx.set_timer(Duration::from_micros(phase), Tick);
        }
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Tick) {
        self.execute(node, ctx, Cause::Tick, &[]);
        if let Some(interval) = self.interval {
            ctx.set_timer(interval, Tick);
        }
    }

    fn alarm(&self, _: Tick) -> Alarm<'_> {
        Alarm { every: self.interval, ..Alarm::once("on_tick") }
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        let given = [Data::Int(self.ids.of(from)), message.data.clone()];
        let learned = self.execute(node, ctx, Cause::Message(from, message), &given).learned;
        if message.tells && !learned {
            ctx.knew_it();
        }
        if message.shared > node.shared_version() {
            node.unapplied_shared = node.unapplied_shared.max(message.shared);
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        let update = match order {
            Order::Inject => {
                node.written += 1;
                Update { subject: ctx.me, version: node.written }
            }
            Order::Tell(update) => update,
            _ => return,
        };
        if let Some(mut monitor) = self.monitor_mut() {
            monitor.writes.insert(update, ctx.steady);
        }
        let given = [Data::Text(key(update.subject).into()), Data::Int(i64::from(update.version))];
        self.execute(node, ctx, Cause::Write(update), &given);
        // Move events before sends. The write is reported after the handler, but observers must see it before the
        // messages that carry it.
        ctx.effects.sort_by_key(|effect| !matches!(effect, Effect::Note(_)));
    }

    fn crashed(&self, _: NodeId, node: &mut Node, (): &mut ()) {
        node.memory = Memory::default();
        node.known.clear();
        node.unapplied_shared = 0;
    }

    fn wire(&self, message: &Message) -> Wire {
        Wire {
            kind: u8::from(!message.tells),
            payload: message.payload,
            tells: message.tells,
            opens: true,
            stream: false,
        }
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        let mut carries = false;
        message.data.numbers(&mut |key, number| carries |= news(key, number).is_some_and(|held| held.covers(update)));
        carries
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        let knows = node.known.iter().any(|known| known.covers(update));
        if knows { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let mut known: Vec<_> = node.known.iter().map(|update| Known::new(*update, false)).collect();
        known.sort_by_key(|known| known.origin);
        View { known, facts: crate::report::Fact::pairs(self.facts(node)) }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        hasher.add(u64::from(node.written));
        node.memory.fingerprint(&mut |word| hasher.add(word));
        node.printed.iter().for_each(|line| hasher.add(line.len() as u64));
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, (): &()) -> usize {
        nodes.map(|node| node.memory.bytes() + node.known.len() * size_of::<Update>()).sum()
    }
}

impl Node {
    /// Returns the last lines that the program printed, oldest first.
    pub(crate) fn printed(&self) -> &[Rc<str>] {
        &self.printed
    }

    /// Returns the node's version of the shared key, or 0 if it has none.
    fn shared_version(&self) -> u32 {
        self.known.iter().find(|update| update.subject == NodeId::NOBODY).map_or(0, |update| update.version)
    }

    /// Returns whether an update that appeared without a message is the own write of this node, `me`.
    fn has_written(&self, me: NodeId, update: Update) -> bool {
        if update.subject == NodeId::NOBODY { update.version > self.unapplied_shared } else { update.subject == me }
    }
}

impl Message {
    fn new(data: Data) -> Self {
        let mut tells = false;
        let mut shared = 0;
        data.numbers(&mut |key, number| {
            let Some(update) = news(key, number) else { return };
            tells = true;
            if update.subject == NodeId::NOBODY {
                shared = shared.max(update.version);
            }
        });
        Self { payload: data.bytes(), data, tells, shared, depth: 0, index: 0 }
    }
}

impl Program {
    /// Returns the value of one of the program's global variables on `node`.
    pub fn read(&self, node: &Node, variable: &str) -> Option<Data> {
        self.code.read(&node.memory, variable)
    }

    /// Returns the value of `me` on a node.
    pub(crate) fn id(&self, node: NodeId) -> i64 {
        self.ids.of(node)
    }

    pub(crate) fn monitor(&self) -> Option<Ref<'_, Monitor>> {
        self.monitor.as_ref().map(|monitor| monitor.borrow())
    }

    pub(crate) fn monitor_mut(&self) -> Option<RefMut<'_, Monitor>> {
        self.monitor.as_ref().map(|monitor| monitor.borrow_mut())
    }

    pub(crate) fn code(&self) -> &Code {
        &self.code
    }

    /// Runs the handler for `cause`, or the program's top level at startup. Crashes the node on an error.
    fn execute(&self, node: &mut Node, ctx: &mut Ctx<'_>, cause: Cause<'_>, given: &[Data]) -> Executed {
        if self.monitor().is_some_and(|monitor| monitor.halt.is_some()) {
            return Executed { completed: false, learned: false };
        }
        let handler = cause.trigger().handler();
        if let Some(mut monitor) = self.monitor_mut() {
            monitor.begin_call(ctx, cause.trigger());
            let call = monitor.current_call();
            monitor.watch.iter_mut().for_each(|watch| watch.before_call(self, node, ctx, (handler, given), call));
        }
        if let Some(tap) = &self.tap {
            tap.borrow_mut().before_call(self, node, ctx, (handler, given));
        }
        let depth = if let Cause::Message(_, message) = cause { message.depth.saturating_add(1) } else { 0 };
        let mut port =
            Port { ctx, program: self, printed: &mut node.printed, depth, is_dry_run: false, usage: Usage::default() };
        let result = match handler {
            Some(handler) => self.code.call(&mut node.memory, &mut port, handler, given).map(drop),
            None => self.code.begin(&mut port).map(|memory| node.memory = memory),
        };
        let (usage, completed) = (port.usage, result.is_ok());
        let learned = self.report_known_changes(node, ctx, cause);
        for effect in ctx.effects.iter_mut() {
            // A message without a readable update may encode whatever its sender knows.
            if let Effect::Send(_, message) = effect
                && !message.tells
            {
                message.shared = node.shared_version();
            }
        }

        let multiplied = if depth > 0 && !learned { usage.sent_after_first } else { 0 };
        node.storm_guard.advance(ctx.steady, self.interval.map_or(SECOND, |interval| interval.min(SECOND)));
        let storm = node.storm_guard.count(usage.sent, multiplied, self.nodes);
        let error_line = result.as_ref().err().and_then(|fault| line_of(fault));
        let crash = result.err().map(|fault| crash_reason(&fault)).or(storm.map(Reason::Limit));
        let error = if let Some(Reason::Error(error) | Reason::Limit(error)) = &crash { Some(&**error) } else { None };
        if let Some(error) = error {
            ctx.fail(error);
        }
        if let Some(tap) = &self.tap {
            tap.borrow_mut().after_call(self, node, ctx, handler, error);
        }
        if let Some(mut monitor) = self.monitor_mut() {
            let call = monitor.current_call();
            monitor.watch.iter_mut().for_each(|watch| watch.after_call(self, node, call));
            monitor.error_line = error_line;
            match crash {
                // A limit overrides any earlier reason to halt, so that an infinite loop that sends messages is
                // reported as a loop, not as too much traffic.
                Some(reason @ Reason::Limit(_)) => monitor.halt = Some(Halt { at: ctx.steady, node: ctx.me, reason }),
                Some(reason) => monitor.stop(ctx, reason),
                None => monitor.finish_call(ctx, usage.steps, node.memory.cells()),
            }
        }
        Executed { completed, learned }
    }

    fn record_change(&self, node: &Node, entry: Update, previous: u32) {
        if let Some(mut monitor) = self.monitor_mut() {
            monitor.record_change(self, node, entry, previous);
        }
    }

    /// Reads the program's `known` dict and reports its changes to observers. Returns whether an entry was added or
    /// changed.
    fn report_known_changes(&self, node: &mut Node, ctx: &mut Ctx<'_>, cause: Cause<'_>) -> bool {
        let mut known = Vec::with_capacity(node.known.len() + 1);
        let exists = |update: &Update| update.subject.number() <= self.nodes;
        self.code.numbers(&node.memory, "known", &mut |key, number| known.extend(news(key, number).filter(exists)));
        if let Cause::Write(update) = cause
            && !known.iter().any(|known| known.covers(update))
        {
            // The program ignored the write. Report it anyway, since all nodes are expected to receive it, and then
            // report it as dropped. The two events must cancel out for older versions too, unless the entry's own drop
            // is reported below.
            let held = node.known.iter().find(|old| old.covers(update)).map_or(0, |old| old.version);
            ctx.note(Note::Learned { update, held, from: NodeId::NOBODY, means: Means::Own });
            if held == 0 {
                ctx.note(Note::Dropped(update));
            }
        }
        if known == node.known {
            return false;
        }
        let before = std::mem::replace(&mut node.known, known);
        for old in &before {
            if !node.known.iter().any(|new| new.covers(*old)) {
                ctx.note(Note::Dropped(*old));
                if node.known.iter().all(|new| new.subject != old.subject) {
                    self.record_change(node, Update { version: 0, ..*old }, old.version);
                }
            }
        }
        let mut learned = false;
        for update in &node.known {
            let held = before.iter().find(|old| old.subject == update.subject).map_or(0, |old| old.version);
            if held == update.version {
                continue;
            }
            let (from, means) = match cause {
                Cause::Write(written) if written == *update => (NodeId::NOBODY, Means::Own),
                Cause::Message(from, _) => (from, Means::Rumor),
                _ => (NodeId::NOBODY, Means::Rumor),
            };
            self.record_change(node, *update, held);
            // If the version went down, the old entry was reported as dropped, so the node held nothing before.
            let held = if held < update.version { held } else { 0 };
            ctx.note(Note::Learned { update: *update, held, from, means });
            match cause {
                Cause::Message(_, message) => {
                    ctx.note(Note::Needed(*update));
                    // The message has no readable key and version, so the program must have encoded the update, for
                    // example as text.
                    if !message.tells {
                        ctx.learned_untraced();
                    }
                }
                // Another node's update appeared during `on_tick`, so the program must have saved a message for later.
                Cause::Tick if !node.has_written(ctx.me, *update) => ctx.learned_untraced(),
                _ => {}
            }
            learned = true;
        }
        learned
    }
}

/// The result of running a handler or the program's top level.
struct Executed {
    /// Whether the call ended without an error.
    completed: bool,
    /// Whether `known` gained or changed an entry.
    learned: bool,
}

/// Returns the text of a run's program.
pub(crate) fn source(settings: &Settings) -> &str {
    if settings.program.trim().is_empty() { STARTER } else { &settings.program }
}

/// Why a handler is called.
#[derive(Clone, Copy, Debug)]
enum Cause<'a> {
    Start,
    Tick,
    /// A client wrote this update.
    Write(Update),
    /// A message arrived from the given node.
    Message(NodeId, &'a Message),
}

impl Cause<'_> {
    fn trigger(self) -> Trigger {
        match self {
            Self::Start => Trigger::Start,
            Self::Tick => Trigger::Tick,
            Self::Write(update) => Trigger::Write(update),
            Self::Message(_, message) => Trigger::Message(message.index),
        }
    }
}

fn line_of(fault: &Fault) -> Option<u32> {
    Some(fault.line).filter(|line| *line > 0)
}

fn crash_reason(fault: &Fault) -> Reason {
    let hint = pseudocode_hint(fault).map_or(String::new(), |hint| format!(". {hint}"));
    let error = one_line(&format!("{fault}{hint}"));
    if matches!(fault.name, "TimeoutError" | "MemoryError") { Reason::Limit(error) } else { Reason::Error(error) }
}

/// Returns advice if an undefined name comes from the rule of rumor mongering, which students see first and copy from.
fn pseudocode_hint(fault: &Fault) -> Option<&'static str> {
    // An error that already suggests a similar name has a longer text, and does not match.
    match fault.says.strip_prefix("name '")?.strip_suffix("' is not defined")? {
        "reconcile" => Some("It is only pseudocode. Use send(peer, known), and keep the newer values in on_message."),
        "from_repair" => Some("It is only pseudocode. To tell messages apart, put their kind in what you send."),
        "spreading" => Some("It is only pseudocode. Create your own variable at the top, such as spreading = {}."),
        _ => None,
    }
}

/// Shortens a program's text to one line that cannot move a terminal's cursor or imitate a line of our own output.
pub(crate) fn one_line(text: &str) -> String {
    let (kept, ellipsis) =
        text.char_indices().nth(MAX_OUTPUT_LENGTH).map_or((text, ""), |(end, _)| (&text[..end], "…"));
    text::escape_controls(kept).replace('\n', "\\n") + ellipsis
}

/// Compiles a program.
///
/// # Errors
///
/// Returns an error if the program does not compile, has no `on_message`, or misspells a handler's name.
#[doc(alias = "compile")]
pub fn read(text: &str) -> Result<Code, Problem> {
    compile(text).map_err(|(message, _)| Problem::new("program", message))
}

/// Returns the line number of the error that [`read`] reports, or `None` if there is no error or it has no line.
pub fn error_line(text: &str) -> Option<u32> {
    compile(text).err()?.1
}

/// Compiles a program and checks its handler names. An error holds a message and, if known, the line number.
fn compile(text: &str) -> Result<Code, (String, Option<u32>)> {
    let code = Code::new(&text::normalize(text)).map_err(|fault| (one_line(&fault.to_string()), line_of(&fault)))?;
    for handler in HANDLERS.into_iter().filter(|handler| code.defines(handler).is_none()) {
        let is_slip = |name: &str| {
            !HANDLERS.contains(&name) && strsim::levenshtein(&name.to_lowercase(), handler) <= MAX_TYPO_DISTANCE
        };
        if let Some((name, line)) = code.functions().find(|(name, _)| is_slip(name)) {
            let message = format!("line {line}: the workshop calls {handler}(), not {name}().");
            return Err((message, Some(line)));
        }
    }
    match code.defines("on_message") {
        Some(_) => Ok(code),
        None => {
            let message = "The program has no function on_message, which is called when a message arrives. Write: \
                           def on_message(sender, message):";
            Err((message.to_string(), None))
        }
    }
}

/// Returns the key in `known` for updates about `subject`: `x3` for node 3, or `lunch` for the shared subject.
pub fn key(subject: NodeId) -> String {
    if subject == NodeId::NOBODY { SHARED.into() } else { format!("x{subject}") }
}

/// The key that any node can write to.
const SHARED: &str = "lunch";

/// Parses an entry of `known` into an update. Returns `None` if the key or the version is not valid.
#[doc(alias = "parse update")]
pub fn news(key: &str, number: i64) -> Option<Update> {
    let version = u32::try_from(number).ok().filter(|version| *version > 0)?;
    let subject = match key.strip_prefix('x') {
        // Reject leading zeros, so that each node has exactly one key: `x3`, not `x03`.
        Some(writer) if writer.starts_with(|first| matches!(first, '1'..='9')) => NodeId::new(writer.parse().ok()?),
        _ if key == SHARED => NodeId::NOBODY,
        _ => return None,
    };
    Some(Update { subject, version })
}

const INTERVAL: Knob = Knob {
    name: "interval",
    label: "Tick",
    help: "How often on_tick() is called.",
    source: "simulator default",
    default: "1s",
    kind: Kind::Time(Duration::from_millis(10), Duration::from_secs(3_600)),
    group: "protocol",
    live: false,
};

const KNOBS: &[Knob] = &[INTERVAL, RANDOM_IDS];
