//! JavaScript bindings for a real node that runs on a student's phone.

use super::{from_js, instant, refusal, to_js};
use crate::host::relayed::Relayed;
use crate::knob::Problem;
use crate::report::Clocks;
use wasm_bindgen::prelude::*;

/// A real node on a phone. `wall_us` is microseconds since the Unix epoch, and `steady_us` is monotonic microseconds.
#[wasm_bindgen]
pub struct Phone {
    node: Relayed,
}

#[wasm_bindgen]
impl Phone {
    /// Starts node `me`, which joins through the seed node `door`. Throws a list of problems.
    #[wasm_bindgen(constructor)]
    pub fn new(setup: JsValue, me: u32, door: u32, wall_us: f64, steady_us: f64) -> Result<Phone, JsValue> {
        let rng_error = |error| {
            refusal(&Problem::new("seed", format!("The browser could not generate a random number ({error}).")))
        };
        let rng_seed = getrandom::u64().map_err(rng_error)?;
        let mut node = Relayed::new(&from_js(setup)?, me, rng_seed).map_err(|problems| to_js(&problems))?;
        node.start(clocks(wall_us, steady_us), door);
        Ok(Self { node })
    }

    /// Handles a line from the relay, and fires the timers that are due. Pass an empty line to only fire timers.
    pub fn hear(&mut self, line: &str, wall_us: f64, steady_us: f64) {
        self.node.receive(clocks(wall_us, steady_us), line);
    }

    /// Takes the lines that the node has produced for the relay since the last call.
    pub fn said(&mut self) -> String {
        self.node.said()
    }

    /// Returns when the next timer is due, in monotonic microseconds, or infinity if none is set.
    pub fn due(&self) -> f64 {
        self.node.due().map_or(f64::INFINITY, |at| at as f64)
    }

    /// Returns the number of keys of which this node has a version. Each writer has one key.
    pub fn news(&self) -> u32 {
        self.node.news()
    }
}

fn clocks(wall_us: f64, steady_us: f64) -> Clocks {
    Clocks { wall: instant(wall_us), steady: instant(steady_us) }
}
