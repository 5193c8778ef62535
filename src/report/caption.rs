//! A protocol's captions, which the page shows above the canvas.

use serde::Serialize;

/// A caption of one English sentence, up to 64 characters. The page shows the first caption whose conditions hold.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Caption {
    /// The phase of the run in which the caption is shown.
    pub phase: Phase,
    /// The settings that the caption requires, as pairs of name and value.
    pub when: &'static [(&'static str, &'static str)],
    /// The sentence.
    pub text: &'static str,
}

/// The part of a run that a [`Caption`] describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Phase {
    /// Before anything has happened.
    Opening,
    /// While some live node lacks the latest update.
    Spreading,
    /// Like `Spreading`, but for topologies other than the full mesh. Falls back to the `Spreading` caption.
    Neighbors,
    /// Once every live node has the update. It follows the page's own sentence about that.
    Delivered,
}

impl Caption {
    /// Creates the caption shown before anything has happened. It is a question to the viewer, for a protocol whose
    /// purpose is not to spread updates.
    pub const fn opening(text: &'static str) -> Self {
        Self { phase: Phase::Opening, when: &[], text }
    }

    /// Creates the caption shown while an update is spreading.
    pub const fn spreading(text: &'static str) -> Self {
        Self { phase: Phase::Spreading, when: &[], text }
    }

    /// Creates the remark shown once every live node has an update.
    pub const fn delivered(text: &'static str) -> Self {
        Self { phase: Phase::Delivered, when: &[], text }
    }

    /// Creates the caption shown while an update is spreading in a topology other than the full mesh.
    pub const fn neighbors(text: &'static str) -> Self {
        Self { phase: Phase::Neighbors, when: &[], text }
    }

    /// Limits the caption to runs with these settings.
    pub const fn when(self, settings: &'static [(&'static str, &'static str)]) -> Self {
        Self { when: settings, ..self }
    }
}
