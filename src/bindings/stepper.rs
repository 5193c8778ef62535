//! Stepping through a Python program, for JavaScript.

use super::{Workshop, refusal, to_js};
use crate::grade::stepper::find_call;
use crate::knob::Problem;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl Workshop {
    /// Traces one handler call of the run's program. Returns null if there is no such call. Throws a problem.
    #[wasm_bindgen(js_name = findCall)]
    pub fn find_call(&self, query: JsValue) -> Result<JsValue, JsValue> {
        let invalid = |error| Problem::new("query", format!("Invalid query: {error}."));
        let query = serde_wasm_bindgen::from_value(query).map_err(invalid);
        let call = query.and_then(|query| find_call(&*self.engine, &query));
        call.map(|call| to_js(&call)).map_err(|problem| refusal(&problem))
    }
}
