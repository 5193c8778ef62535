//! Tracks how the cluster reacts to each action.
//!
//! - A *question* is the condition that is tracked after an action, such as "who knows that node 3 is dead?". An action
//!   raises at most one.
//! - Its *subjects* are the nodes that it is about, here node 3.
//! - A node's *answer* says whether the condition holds at that node. The answer is "yes" if the node has the tracked
//!   update or belief. The question is *answered* once the whole cluster has converged, and *stuck* if that takes
//!   another action.
//! - An *incident* is an event at one node, such as a first suspicion, that may become a step of a [`Narrative`].
//! - A *side* is a group of nodes that a partition separates from the rest. Without a partition, all nodes are on one
//!   side.
//!
//! `raise` chooses a command's `Goal`, the condition to check, and checks it once at every node (an *evaluation*). From
//! then on, the `timeline` is notified after each handler, a `tracker` checks only that handler's node, and any change
//! goes into the `record`. The `story` lists every action with its question's result.
//!
//! # Layers
//!
//! Imports point only downward in this table, and name a layer directly instead of using this module's re-exports.
//! `tests/project/tidy/layers.rs` reads the table and enforces both rules.
//!
//! | Layer | Purpose |
//! | --- | --- |
//! | `narrative`, `conclusion` | Read the timeline: the steps of one reaction, and the command line's summary |
//! | `timeline` | The run's monitor, which holds the current questions and the story |
//! | `story` | One line per action, with its result |
//! | `track` | Follows each question, and each outage, over time |
//! | `action` | Decides which question a command raises |
//! | `check` | Checks whether a goal's condition holds now, and if not, why |
//! | `model` | The shared terms: goal, evaluation and sides |
//! | `output` | The types that become JSON, which never read a run |
//! | `causes`, `estimates`, `timers` | Readings that need no question: a belief's causes, averages, and running timers |

mod action;
pub mod causes;
mod check;
#[cfg(feature = "cli")]
mod conclusion;
mod estimates;
mod model;
mod narrative;
mod output;
mod story;
mod timeline;
mod timers;
mod track;

#[cfg(feature = "cli")]
pub(crate) use conclusion::Conclusion;
pub use estimates::Estimates;
pub use narrative::{
    ArrowRole, Finding, Narrative, NarrativeArrow, NarrativeStep, NarrativeStepId, NarrativeTally, NarrativeTimer,
};
pub(crate) use narrative::{PausedReplay, Replayer};
pub use output::{
    ActionQuestion, AnswerChange, AnswerCount, AnswerRecord, Awareness, Donor, Gap, GapKind, JoinCommit, Lookup,
    LookupMessage, MergedWrite, MergedWrites, MessageCount, Mistakes, Newcomer, NodeAnswer, OutageCause,
    QuestionAction, QuestionKind, QuestionLink, QuestionOutcome, QuestionSide, QuestionState, QuestionStep, Questions,
    Relapse, Reply, RollingProgress, Rule, SeriesCommand, StepId, StoreClient, StoreCopy, StoreHint, StoreRing,
    StoreView, StoreWrite, Trigger, UnusedLink, Waiting,
};
pub use story::{
    LossCause, NodeRole, NodeSet, RefusalCause, Story, StoryAction, StoryCount, StoryEnding, StoryEvent, StoryLine,
    StoryResult, Takeover,
};
pub(crate) use timeline::Timeline;
pub use timers::RunningTimer;
pub(crate) use timers::waits;
