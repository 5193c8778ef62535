//! Reads one text into a [`Reading`]. [`Config`] also takes several files, and keeps the evidence and the candidates.

pub use super::schema::{Fate, Line, Reading};

use super::config::Config;
use super::extract::File;
use super::schema::{self, Product};
use crate::knob::{Kind, Problem};

/// Reads `text` as a configuration for `product`. Without `product`, the text must identify it.
pub fn read(text: &str, product: Option<&str>) -> Result<Reading, Problem> {
    Config::read(&[File::new("", text)], product).map(|config| config.reading).map_err(|refusal| refusal.problem)
}

/// Looks up a supported product by name.
pub fn find(name: &str) -> Result<&'static Product, Problem> {
    schema::find(name).map(|schema| &schema.product)
}

/// Clamps the number in `text` to the range of an integer or share setting. Returns any other text unchanged.
pub fn within(kind: Kind, text: &str) -> String {
    match (kind, text.parse::<f64>()) {
        (Kind::Int(min, max), Ok(number)) => (number.round() as u64).clamp(min, max).to_string(),
        (Kind::Share(min, max), Ok(number)) => number.clamp(min, max).to_string(),
        _ => text.to_string(),
    }
}
