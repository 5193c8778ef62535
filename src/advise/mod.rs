//! The "My cluster" feature: reads a real product's configuration and predicts how that cluster handles a crash.
//!
//! ```text
//! files ─ parse ─▶ trees ─ extract ─▶ entries ─ schema ─▶ Config ─ Study ─▶ Findings
//! ```
//!
//! [`Config::read`] runs the reader's three stages, and returns a [`Refusal`] rather than guess. A [`Question`] adds
//! the cluster's size, network and pause length, which are not in any file. A [`Study`] plans the simulation runs and
//! summarizes their results, using [`Search`] to find the one setting worth changing. The caller executes the runs, so
//! the page and the command line get the same figures, and `gossip-lab sweep` can repeat them.

mod agreement;
mod config;
mod extract;
mod messages;
mod parse;
pub mod products;
mod question;
pub mod reading;
mod renderings;
mod schema;
mod search;
mod study;

pub use config::{Basis, Config, Refusal};
pub use extract::{File, MAX_INPUT_BYTES, Tool};
pub use question::{Change, NETWORK_PROFILES, NetworkProfile, Question};
pub use schema::{Dependency, Ring, Source};
pub use search::{Advice, Answer, Conclusions, Event, STUDY_METRICS, Search, Stage};
pub use study::{Figures, Findings, Study};
