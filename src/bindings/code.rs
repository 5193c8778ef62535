//! The Code view for JavaScript. `www/views/listings.d.ts` describes the result.

use super::{Workshop, refusal, to_js};
use crate::engine::reports::code::CodeTrace;
use crate::protocol::NodeId;
use wasm_bindgen::prelude::*;

/// Traces one node through its protocol's pseudocode. Holds a copy of the run until it is freed.
#[wasm_bindgen]
pub struct CodeJob(CodeTrace);

#[wasm_bindgen]
impl Workshop {
    /// Starts tracing a node for the Code view. Throws a problem.
    pub fn code(&self, node: u32) -> Result<CodeJob, JsValue> {
        CodeTrace::new(&*self.engine, NodeId::new(node)).map(CodeJob).map_err(|problem| refusal(&problem))
    }
}

#[wasm_bindgen]
impl CodeJob {
    /// Replays about `max_events` events toward the run's current time. Returns the listings, or null if not done yet.
    pub fn advance(&mut self, workshop: &Workshop, max_events: u32) -> JsValue {
        to_js(&self.0.advance(&*workshop.engine, max_events))
    }
}
