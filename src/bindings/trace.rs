//! Traces and explanations for JavaScript. Each is a job that the caller advances in slices, and frees to cancel.

use super::{Workshop, instant, refusal, to_js};
use crate::engine::trace::Trace;
use crate::engine::why;
use crate::engine::why::Why;
use crate::explain::causes::About;
use crate::protocol::NodeId;
use wasm_bindgen::prelude::*;

/// A replay in progress that records the events of selected nodes.
#[wasm_bindgen]
pub struct TraceJob(Trace);

/// A replay in progress that explains why a node holds a belief or value.
#[wasm_bindgen]
pub struct WhyJob(Why);

#[wasm_bindgen]
impl Workshop {
    /// Starts a trace that keeps the last `capacity` events of `nodes` (all, if empty). Throws a problem.
    pub fn trace(&self, from_us: f64, nodes: &[u32], capacity: usize) -> Result<TraceJob, JsValue> {
        let nodes: Vec<_> = nodes.iter().copied().map(NodeId::new).collect();
        Trace::new(&*self.engine, instant(from_us), &nodes, capacity).map(TraceJob).map_err(|problem| refusal(&problem))
    }

    /// Returns the node's beliefs that `why` can explain, the most informative first. Throws a problem.
    pub fn claims(&self, node: u32) -> Result<JsValue, JsValue> {
        why::claims(&*self.engine, NodeId::new(node)).map(|claims| to_js(&claims)).map_err(|problem| refusal(&problem))
    }

    /// Starts explaining a node's membership status for `subject`, its value from `writer`, or its state row `key`.
    ///
    /// If none is given, it explains the node's most informative belief. Throws a problem.
    pub fn why(
        &self,
        node: u32,
        subject: Option<u32>,
        writer: Option<u32>,
        key: Option<String>,
    ) -> Result<WhyJob, JsValue> {
        let (subject, writer) = (subject.map(NodeId::new), writer.map(NodeId::new));
        let about = subject.map(About::Node).or(writer.map(About::Value)).or(key.map(About::State));
        Why::new(&*self.engine, NodeId::new(node), about).map(WhyJob).map_err(|problem| refusal(&problem))
    }
}

#[wasm_bindgen]
impl TraceJob {
    /// Replays about `max_events` events. Returns the fraction done, which is 1 only on reaching `until_us`.
    pub fn advance(&mut self, until_us: f64, max_events: u32) -> f64 {
        self.0.advance(instant(until_us), max_events)
    }

    /// Returns the events at or after `from_us`, with their causes.
    pub fn events(&self, workshop: &Workshop, from_us: f64) -> JsValue {
        to_js(&self.0.events(&*workshop.engine, instant(from_us)))
    }
}

#[wasm_bindgen]
impl WhyJob {
    /// Replays about `max_events` events. Returns the explanation, or null if not done yet.
    pub fn advance(&mut self, workshop: &Workshop, max_events: u32) -> JsValue {
        to_js(&self.0.advance(&*workshop.engine, max_events))
    }

    /// Returns an estimate of the fraction done.
    pub fn progress(&self) -> f64 {
        self.0.progress()
    }
}
