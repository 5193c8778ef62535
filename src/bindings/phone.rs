//! One real node for JavaScript: a phone in class.

use super::{from_js, instant, refusal, to_js};
use crate::host::Times;
use crate::knob::Problem;
use crate::relayed::Relayed;
use wasm_bindgen::prelude::*;

/// A phone's node. Times are microseconds: since 1970, and since something that nobody sets.
#[wasm_bindgen]
pub struct Phone {
    node: Relayed,
}

#[wasm_bindgen]
impl Phone {
    /// Starts the node; it knows `door`. Throws a list of problems.
    #[wasm_bindgen(constructor)]
    pub fn new(setup: JsValue, me: u32, door: u32, wall_us: f64, steady_us: f64) -> Result<Phone, JsValue> {
        let no_luck = |error| {
            refusal(&Problem::new("seed", format!("The browser could not generate a random number ({error}).")))
        };
        let luck = getrandom::u64().map_err(no_luck)?;
        let mut node = Relayed::new(&from_js(setup)?, me, luck).map_err(|problems| to_js(&problems))?;
        node.start(times(wall_us, steady_us), door);
        Ok(Self { node })
    }

    /// Takes in a line from the relay, or none: then it only looks at the time.
    pub fn hear(&mut self, line: &str, wall_us: f64, steady_us: f64) {
        self.node.hear(times(wall_us, steady_us), line);
    }

    /// What it has said since this was last asked.
    pub fn said(&mut self) -> String {
        self.node.said()
    }

    /// When it wants to look at the time again.
    pub fn due(&self) -> f64 {
        self.node.due().map_or(f64::INFINITY, |at| at as f64)
    }

    /// How much news it has.
    pub fn news(&self) -> u32 {
        self.node.news()
    }
}

fn times(wall_us: f64, steady_us: f64) -> Times {
    Times { wall: instant(wall_us), steady: instant(steady_us) }
}
