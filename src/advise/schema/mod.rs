//! Stage 3 of the reader: identifies the product and matches full key paths against its schema.
//!
//! Each product has one file, which names the source that it was checked against.

mod alertmanager;
mod cassandra;
mod consul;
mod dskit;
mod identify;
mod loki;
mod matcher;
mod metallb;
mod mimir;
mod nomad;
mod product;
mod reading;
mod redis;
mod serf;
mod tempo;
mod unsupported;
mod valkey;
mod values;

pub use consul::tunes_only_wan;
pub use dskit::quorum_warning;
pub use identify::{Candidate, Identification, Signature};
pub use matcher::{Dependency, Matcher, Ring, Schema, Source};
pub use product::{BuiltInValue, Key, Product, Role};
pub use reading::{Fate, Line, Reading};
pub use redis::{REPLICAS_FLAG, size_problem};
pub use values::as_typed;

use super::messages::{NO_SUCH_PRODUCT, fill};
use crate::knob::Problem;

pub const SCHEMAS: &[Schema] = &[
    consul::LAN,
    consul::WAN,
    nomad::SCHEMA,
    mimir::SCHEMA,
    loki::SCHEMA,
    tempo::SCHEMA,
    alertmanager::SCHEMA,
    metallb::SCHEMA,
    redis::SCHEMA,
    cassandra::SCHEMA,
    serf::SCHEMA,
    valkey::SCHEMA,
];

pub fn find(name: &str) -> Result<&'static Schema, Problem> {
    SCHEMAS.iter().find(|schema| schema.product.name == name).ok_or_else(|| {
        let names: Vec<_> = SCHEMAS.iter().map(|schema| schema.product.name).collect();
        Problem::new("product", fill(NO_SUCH_PRODUCT, &[&names.join(", ")]))
    })
}

/// The signature of every program that is recognized, supported or not.
pub fn signatures() -> Vec<&'static Signature> {
    let mut signatures: Vec<_> = SCHEMAS.iter().map(|schema| schema.signature).chain(unsupported::SIGNATURES).collect();
    signatures.dedup_by_key(|signature| signature.program.name);
    signatures
}
