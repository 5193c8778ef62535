//! JavaScript bindings for “My cluster”, which analyzes a real product's configuration.

use super::replies::Understood;
use super::{refusal, to_js};
use crate::advise::products::PRODUCTS;
use crate::advise::reading::Reading;
use crate::advise::{Config, Event, File, NETWORK_PROFILES, Question, STUDY_METRICS, Search, Study};
use crate::knob::Problem;
use crate::time::parse_duration;
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

/// The form input from the page: a product's configuration, and the cluster to simulate it in.
#[derive(Deserialize)]
struct Asked {
    text: String,
    /// Named files, which are read instead of `text`.
    #[serde(default)]
    files: Vec<File>,
    /// The product's name, or empty to detect it from the input.
    product: String,
    nodes: u32,
    place: String,
    pause: String,
}

/// The simulation results for one variant of the configuration, with a field for each experiment. Each run gives one
/// row, which holds the values of [`STUDY_METRICS`].
#[derive(Default, Deserialize)]
#[serde(default)]
struct Rows {
    crash: Vec<Vec<f64>>,
    trial: Vec<Vec<f64>>,
    calm: Vec<Vec<f64>>,
    pause: Vec<Vec<f64>>,
}

/// Parses a configuration, and returns the findings so far and the simulations to run next.
///
/// `asked` is `{ text, product, nodes, place, pause }`. `found` holds the results so far for each variant, and is empty
/// on the first call. Throws a problem, with `candidates` if choosing a product would resolve it.
#[wasm_bindgen]
pub fn advise(asked: JsValue, found: JsValue) -> Result<JsValue, JsValue> {
    let asked: Asked = serde_wasm_bindgen::from_value(asked)?;
    let found: Vec<Rows> = serde_wasm_bindgen::from_value(found)?;
    let wrong = |field: &str, message: &str| refusal(&Problem::new(field, message));
    let product = Some(asked.product.as_str()).filter(|name| !name.is_empty());
    let files = if asked.files.is_empty() { vec![File::new("", &asked.text)] } else { asked.files };
    let config = Config::read(&files, product).map_err(|refused| to_js(&refused))?;
    config.check_size(asked.nodes).map_err(|problem| refusal(&problem))?;
    let reading = &config.reading;
    let place = NETWORK_PROFILES.iter().find(|place| place.name == asked.place);
    let question = Question {
        reading,
        members: asked.nodes,
        place: place.ok_or_else(|| wrong("place", "Unknown network type."))?,
        pause: parse_duration(&asked.pause).ok_or_else(|| wrong("pause", "Enter a duration such as 1s."))?,
    };
    let mut study = Study::new(&config, &question, Search::usual_crashes(asked.nodes));
    for (variant, Rows { crash, trial, calm, pause }) in found.iter().enumerate() {
        for (event, rows) in [(Event::Crash, crash), (Event::Trial, trial), (Event::Idle, calm), (Event::Pause, pause)]
        {
            rows.iter().for_each(|row| study.record(event, variant, row));
        }
    }
    let Reading { product, lines, others, remarks, .. } = reading;
    Ok(to_js(&Understood {
        product: product.name,
        label: product.label,
        basis: config.basis.clone(),
        lines: lines.clone(),
        others: *others,
        remarks: remarks.clone(),
        own: reading.fixed(asked.nodes),
        run: question.watched(),
        told: study.findings(),
        next: study.next(),
        measures: STUDY_METRICS,
    }))
}

/// Returns whether a file has evidence that it configures a known product, even one that `advise` refuses.
#[wasm_bindgen(js_name = isConfiguration)]
pub fn is_configuration(text: &str, name: &str) -> bool {
    Config::is_recognized(File::new(name, text))
}

/// Returns the form's options: `products`, each with `name` and `label`, and `places`, the network types.
#[wasm_bindgen]
pub fn advisable() -> JsValue {
    #[derive(Serialize)]
    struct Named {
        name: &'static str,
        label: &'static str,
    }
    #[derive(Serialize)]
    struct Choices {
        products: Vec<Named>,
        places: Vec<&'static str>,
    }
    let products = PRODUCTS.iter().map(|product| Named { name: product.name, label: product.label }).collect();
    let places = NETWORK_PROFILES.iter().map(|place| place.name).collect();
    to_js(&Choices { products, places })
}
