//! Reads `--topology FILE`, and formats topologies for the command line's output.

use super::input;
use super::output::note;
use crate::knob::Problem;
use crate::topology::Shape;
use crate::topology::edge_list::{self, EdgeList};
use std::path::Path;

/// The maximum length of a topology's text in human-readable output. JSON and CSV have longer neighbor lists in full.
const MAX_SHOWN_BYTES: usize = 120;

/// Returns whether a value of `--topology` names a file. A built-in shape takes precedence over a file of the same
/// name.
pub fn is_file(value: &str) -> bool {
    let has_arguments = ["lists ", "random "].iter().any(|shape| value.starts_with(shape));
    let looks_like_path = value == "-" || value.contains(['.', '/', '\\']) && !has_arguments;
    (looks_like_path || Path::new(value).is_file()) && Shape::parse(value).is_err()
}

/// Reads an edge list, and prints a note that summarizes it. `nodes` is the value of `--nodes`, which must agree with
/// it.
pub fn read(file: &str, nodes: Option<&str>) -> Result<EdgeList, Problem> {
    let (path, refusal) = (Path::new(file), |message: String| Problem::new("topology", message));
    if file.contains(',') && !path.exists() {
        return Err(refusal("An edge list sets the size, so it cannot be in a list. Sweep it by itself.".into()));
    }
    let (name, text) = (input::printable(path), input::read(path, edge_list::MAX_BYTES as u64).map_err(refusal)?);
    let graph = edge_list::read_named(file, &text).map_err(|problem| refusal(format!("{name}: {problem}")))?;
    if nodes.is_some_and(|nodes| super::shorthand::count(nodes).parse() != Ok(graph.nodes)) {
        return Err(Problem::new("nodes", format!("{name} has {} nodes. Leave out --nodes.", graph.nodes)));
    }
    note(format!("{name}: {}", graph.summary));
    Ok(graph)
}

/// Returns the text to show for a topology in a heading.
pub fn label(topology: &str) -> &str {
    if topology.len() > MAX_SHOWN_BYTES { "custom graph" } else { topology }
}
