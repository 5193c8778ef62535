//! Pseudocode listings, which describe a protocol's logic for the Code view.
//!
//! Each [`Line`] declares which handler calls can execute it ([`Trigger`]), and the
//! [mark](crate::protocol::Context::mark) that the handler records when it does. The engine replays the run and
//! highlights ("lights") the marked lines.
//!
//! ```
//! use gossip_workshop::report::listing::{Line, Listing, Trigger::*};
//!
//! const FLOOD: Listing = Listing::new(
//!     "flood",
//!     "Flooding",
//!     &[
//!         Line::block("receive", "on receive(news):").on(&[Message("news")]),
//!         Line::new("    if news is newer:").tests("newer"),
//!         Line::new("        value = news").runs("newer"),
//!         Line::new("        send(neighbors, news)").runs("forward").sends(&["news"]),
//!     ],
//! );
//! ```

/// About ten lines of Python-like pseudocode for one mechanism.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Listing {
    /// The ID by which lessons select the listing.
    pub id: &'static str,
    /// The name on screen.
    pub title: &'static str,
    /// The pseudocode. An unindented line starts a block.
    pub lines: &'static [Line],
    /// The source of an equivalent Python program, in fragments that are included or omitted depending on the settings.
    /// Empty if there is no such program.
    pub program: &'static [Line],
}

impl Listing {
    /// Returns a listing without a Python program.
    pub const fn new(id: &'static str, title: &'static str, lines: &'static [Line]) -> Self {
        Self { id, title, lines, program: &[] }
    }

    /// Attaches an equivalent Python program, given as fragments. Only each fragment's text and its
    /// [`only`](Line::only) conditions are used.
    pub const fn with_program(self, program: &'static [Line]) -> Self {
        Self { program, ..self }
    }
}

/// One line of a listing.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Line {
    /// The text, indented with spaces. `{name}` inserts the value of a setting, or `{nodes}` the cluster size.
    pub text: &'static str,
    /// The ID of the block that the line starts. If empty, the line continues the previous block.
    pub block: &'static str,
    /// The handler calls that can execute the line. If empty, they are inherited from the line above.
    pub triggers: &'static [Trigger],
    /// The ID that a handler passes to `Context::mark` when it runs this line. If empty, the line counts as executed
    /// when its trigger matches and a line nested in it was executed.
    pub mark: &'static str,
    /// Whether the line is a condition, which is highlighted whether it is true or false.
    pub is_condition: bool,
    /// The operator to show between the two numbers or durations that the handler records for this line, if it is a
    /// comparison.
    pub relation: Option<Relation>,
    /// The message kinds that the line sends.
    pub sends: &'static [&'static str],
    /// The value to show beside the line.
    pub show: Show,
    /// Conditions on the settings. The line is dimmed unless all of them hold.
    pub needs: &'static [Condition],
    /// Conditions on the settings. The line is hidden unless all of them hold.
    pub only: &'static [Condition],
    /// Whether a single handler call may end this block and start it again.
    pub repeats: bool,
}

impl Line {
    /// Creates a line that continues the current block. By default, it is highlighted only if a line nested in it is.
    pub const fn new(text: &'static str) -> Self {
        Self::block("", text)
    }

    /// Returns the first line of a block. Lessons select the block by `id`.
    pub const fn block(id: &'static str, text: &'static str) -> Self {
        Self {
            text,
            block: id,
            triggers: &[],
            mark: "",
            is_condition: false,
            relation: None,
            sends: &[],
            show: Show::Auto,
            needs: &[],
            only: &[],
            repeats: false,
        }
    }

    /// Highlights the line when the handler calls `Context::mark` with this ID, unless the handler reports a false
    /// condition.
    pub const fn runs(self, mark: &'static str) -> Self {
        Self { mark, ..self }
    }

    /// Declares the line a condition. It is highlighted when the handler calls `Context::mark` with this ID, whether
    /// the condition is true or false.
    pub const fn tests(self, mark: &'static str) -> Self {
        Self { mark, is_condition: true, ..self }
    }

    /// Like [`tests`](Self::tests), for a condition that applies `relation` to the two numbers or durations that the
    /// handler records.
    pub const fn compares(self, mark: &'static str, relation: Relation) -> Self {
        Self { relation: Some(relation), ..self.tests(mark) }
    }

    /// Declares that the line sends a message of one of these kinds, and shows the receivers.
    pub const fn sends(self, kinds: &'static [&'static str]) -> Self {
        Self { sends: kinds, ..self }
    }

    /// Sets which events (timers, messages or commands) can run this line and the lines that follow it.
    pub const fn on(self, triggers: &'static [Trigger]) -> Self {
        Self { triggers, ..self }
    }

    /// Sets the value to show.
    pub const fn shows(self, show: Show) -> Self {
        Self { show, ..self }
    }

    /// Dims the line when a setting turns it off.
    pub const fn needs(self, needs: &'static [Condition]) -> Self {
        Self { needs, ..self }
    }

    /// Shows the line only if the settings meet all of these conditions, so that unused alternatives take no space.
    pub const fn only(self, only: &'static [Condition]) -> Self {
        Self { only, ..self }
    }

    /// Declares that a single handler call may end this block and start it again. The Code view then highlights the
    /// end, and shows the new values at the block's next call.
    pub const fn repeats(self) -> Self {
        Self { repeats: true, ..self }
    }

    /// Returns the number of leading spaces.
    pub fn indent(&self) -> usize {
        self.text.bytes().take_while(|byte| *byte == b' ').count()
    }

    /// Returns whether the line is an `elif` or `else`.
    pub(crate) fn is_alternative(&self) -> bool {
        ["elif ", "else:"].iter().any(|keyword| self.text.trim_start().starts_with(keyword))
    }
}

/// The operator of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Relation {
    /// `<`
    Less,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
}

impl Relation {
    /// Returns the operator as Python writes it.
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Less => "<",
            Self::Greater => ">",
            Self::AtLeast => ">=",
        }
    }

    /// Applies the comparison to two numbers.
    pub fn holds(self, left: f64, right: f64) -> bool {
        match self {
            Self::Less => left < right,
            Self::Greater => left > right,
            Self::AtLeast => left >= right,
        }
    }
}

/// Pairs of timer label and ID, for built-in timers whose ID is not derived from the label. Listings, lessons and URLs
/// use the IDs, so add a timer here with its current ID before rewording its label.
const TIMER_IDS: &[(&str, &str)] = &[("gossip and φ check", "gossip-and-check")];

/// Returns the id of the timer with this label.
pub(crate) fn timer_id(label: &str) -> String {
    let fixed = TIMER_IDS.iter().find(|(known, _)| *known == label);
    fixed.map_or_else(|| super::default_id(label), |(_, id)| id.to_string())
}

/// Returns whether `name`, from a listing, refers to the timer with this label.
pub(crate) fn names_timer(name: &str, label: &str) -> bool {
    name == label || name == timer_id(label)
}

/// The event that caused a handler call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Trigger {
    /// The timer with this id: the [`default_id`](super::default_id) of its `Alarm`'s label. The label also works.
    Timer(&'static str),
    /// A message of this kind.
    Message(&'static str),
    /// A message of any kind.
    AnyMessage,
    /// A user's command, such as `inject`.
    Command,
    /// Any handler call, whatever caused it.
    Anything,
}

/// Selects the run-time value that the Code view shows beside a pseudocode line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Show {
    /// The default: the messages that the line sent, or the values that the handler recorded for it. Failing those, a
    /// line with its own triggers shows the incoming message.
    Auto,
    /// No value.
    Nothing,
    /// The sender of the incoming message, and the latest update in it.
    Incoming,
    /// Only the sender of the incoming message.
    Sender,
    /// The receivers of the messages that the line sent.
    Receivers,
    /// The time since the block's first line ran.
    Elapsed,
    /// The node's earliest [`Countdown`](crate::belief::Countdown), while the line waits for it.
    Countdown,
}

/// A test of a setting. Values are written as in scenarios.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Condition {
    /// The Boolean setting with this name is on.
    On(&'static str),
    /// This setting has one of these values.
    Is(&'static str, &'static [&'static str]),
    /// This setting has none of these values.
    Not(&'static str, &'static [&'static str]),
}

impl Condition {
    /// Returns the name of the setting.
    pub fn setting(self) -> &'static str {
        let (Self::On(name) | Self::Is(name, _) | Self::Not(name, _)) = self;
        name
    }

    /// Returns whether the condition holds for this value of its setting.
    pub fn accepts(self, value: &str) -> bool {
        match self {
            Self::On(_) => value == "true",
            Self::Is(_, values) => values.contains(&value),
            Self::Not(_, values) => !values.contains(&value),
        }
    }
}
