//! Reads one text into a [`Reading`]. [`Config`] also takes several files, and keeps the evidence and the candidates.

pub use super::schema::{Fate, Line, Reading};

use super::config::Config;
use super::schema::{self, Product};
use super::unwrap::File;
use crate::knob::{Kind, Problem};

/// Reads a configuration. `product` says whose it is; without, the text itself must tell.
pub fn read(text: &str, product: Option<&str>) -> Result<Reading, Problem> {
    Config::read(&[File::new("", text)], product).map(|config| config.reading).map_err(|refusal| refusal.problem)
}

/// The product of this name.
pub fn find(name: &str) -> Result<&'static Product, Problem> {
    schema::find(name).map(|schema| &schema.product)
}

/// The nearest number that a knob takes.
pub fn within(kind: Kind, text: &str) -> String {
    match (kind, text.parse::<f64>()) {
        (Kind::Int(least, most), Ok(number)) => (number.round() as u64).clamp(least, most).to_string(),
        (Kind::Share(least, most), Ok(number)) => number.clamp(least, most).to_string(),
        _ => text.to_string(),
    }
}
