//! Network topologies, which define each node's neighbors.

pub mod edge_list;
pub(crate) mod node_names;

use crate::dice::{Dice, Purpose};
use crate::ids::NodeId;
use crate::knob::Problem;
use crate::text::nearest;
use std::collections::BTreeSet;
use std::fmt;

/// A kind of topology, as a scenario names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Every node is a neighbor of every other: `mesh`.
    Mesh,
    /// A circle: `ring`.
    Ring,
    /// A chain: `line`.
    Line,
    /// Node 1 is linked to all others, which have no other links: `star`.
    Star,
    /// A lattice in two or three dimensions: `grid`, `cube`. Unless it is `perfect`, each node also links to one random
    /// node: `imperfect grid`.
    Grid { dimensions: u32, perfect: bool },
    /// A binary tree with node 1 at the root: `tree`.
    Tree,
    /// Each node adds two-way links to this many random nodes: `random 4`.
    Random(u32),
    /// Explicit, one-way neighbor lists: `lists 1:2,3 2:1 3:1`. A node without a list has no neighbors.
    Lists(Vec<(u32, Vec<u32>)>),
}

/// Name, label and help of each shape, for menus.
pub const SHAPES: [(&str, &str, &str); 11] = [
    ("mesh", "Full mesh", "Every node is connected to every other node."),
    ("ring", "Ring", "Each node is connected to the two nodes next to it."),
    ("line", "Line", "Nodes form a chain, so updates travel one hop at a time."),
    ("star", "Star", "All other nodes are connected only to node 1."),
    ("grid", "Grid", "Each node is connected to its neighbors above, below, left and right."),
    ("cube", "Cube", "A three-dimensional grid in which each node has up to six neighbors."),
    ("imperfect grid", "Imperfect grid", "A grid in which each node adds a two-way link to one random node."),
    ("imperfect cube", "Imperfect cube", "A cube in which each node adds a two-way link to one random node."),
    ("tree", "Tree", "Each node is connected to its parent and up to two children."),
    ("random 4", "Random", "Each node has two-way links to a few random nodes."),
    ("lists 1:2,3 2:1 3:1", "Custom", "You specify the neighbors of each node."),
];

/// Other names for topologies, as used in university course projects, each with its canonical name.
const ALIASES: [(&str, &str); 6] = [
    ("full", "mesh"),
    ("full mesh", "mesh"),
    ("2D", "grid"),
    ("3D", "cube"),
    ("imp2D", "imperfect grid"),
    ("imp3D", "imperfect cube"),
];

/// Returns the shape's own name for an alias such as `imp3D`, in any case. Returns other text unchanged.
pub(crate) fn canonical_name(text: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(text.trim())).map_or(text, |(_, name)| name)
}

/// The maximum total number of links in a random topology. Building that many takes about 50 MB.
const MAX_RANDOM_LINKS: u32 = 2_000_000;

impl Shape {
    /// Parses a topology in scenario syntax. Node names, which may follow `lists` or `mesh`, are checked and dropped.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let mut words = canonical_name(text).split_whitespace();
        let name = words.next().unwrap_or("");
        let shape = match name {
            "mesh" if words.clone().next() == Some(node_names::KEYWORD) => {
                words.by_ref().skip(1).try_for_each(|word| node_names::decode(word).map(drop))?;
                Shape::Mesh
            }
            "mesh" => Shape::Mesh,
            "ring" => Shape::Ring,
            "line" => Shape::Line,
            "star" => Shape::Star,
            "grid" | "cube" => grid_of(name, true),
            "imperfect" => match words.next() {
                Some(regular @ ("grid" | "cube")) => grid_of(regular, false),
                _ => return Err(wrong(text)),
            },
            "tree" => Shape::Tree,
            "random" => Shape::Random(words.next().and_then(|k| k.parse().ok()).ok_or_else(|| wrong(text))?),
            "lists" => {
                let lists = parse_lists(words.by_ref().take_while(|word| *word != node_names::KEYWORD), text)?;
                words.try_for_each(|word| node_names::decode(word).map(drop))?;
                Shape::Lists(lists)
            }
            _ => return Err(unknown(name)),
        };
        if words.next().is_some() { Err(wrong(text)) } else { Ok(shape) }
    }

    /// Checks that the topology is valid for a cluster of `nodes`.
    pub fn check(&self, nodes: u32) -> Result<(), Problem> {
        match self {
            Shape::Random(picks) if *picks == 0 || *picks >= nodes || *picks > MAX_RANDOM_LINKS / nodes => {
                let max_degree = nodes.saturating_sub(1).min(MAX_RANDOM_LINKS / nodes).max(1);
                let message =
                    format!("Random neighbors must be from 1 to {max_degree} for {nodes} nodes, not {picks}.");
                Err(Problem::new("topology", message))
            }
            Shape::Lists(lists) => check_lists(lists, nodes),
            _ => Ok(()),
        }
    }
}

fn grid_of(name: &str, perfect: bool) -> Shape {
    Shape::Grid { dimensions: if name == "cube" { 3 } else { 2 }, perfect }
}

fn unknown(name: &str) -> Problem {
    let known = ["mesh", "ring", "line", "star", "grid", "cube", "imperfect", "tree", "random", "lists"];
    // Suggest a name only within two edits. Anything further is not a typo: “torus” must not suggest “tree”.
    let typed = format!("{name:.40}").to_lowercase();
    let near = nearest(&typed, known).filter(|near| strsim::levenshtein(&typed, near) <= 2);
    let hint = near.map(|near| format!(" Did you mean “{near}”?")).unwrap_or_default();
    let message = format!("Unknown topology “{name:.80}”. Available topologies: {}.{hint}", known.join(", "));
    Problem::new("topology", message)
}

fn wrong(text: &str) -> Problem {
    let message = format!("Invalid topology “{text:.80}”. Examples: “ring”, “random 4”, “lists 1:2,3 2:1 3:1”.");
    Problem::new("topology", message)
}

fn parse_lists<'a>(words: impl Iterator<Item = &'a str>, text: &str) -> Result<Vec<(u32, Vec<u32>)>, Problem> {
    let number = |s: &str| s.parse::<u32>().map_err(|_| wrong(text));
    let list = |word: &str| {
        let (node, peers) = word.split_once(':').ok_or_else(|| wrong(text))?;
        let peers = peers.split(',').filter(|p| !p.is_empty()).map(number).collect::<Result<_, _>>()?;
        Ok((number(node)?, peers))
    };
    words.map(list).collect()
}

fn check_lists(lists: &[(u32, Vec<u32>)], nodes: u32) -> Result<(), Problem> {
    let mut seen = BTreeSet::new();
    for (node, peers) in lists {
        let named_twice = !seen.insert(*node);
        let outside = std::iter::once(node).chain(peers).find(|n| !(1..=nodes).contains(*n));
        let message = if let Some(unknown_node) = outside {
            format!("The neighbor lists include node {unknown_node}, but nodes are numbered 1 to {nodes}.")
        } else if named_twice {
            format!("Node {node} has two neighbor lists. Combine them into one.")
        } else if peers.contains(node) {
            format!("Node {node} cannot be its own neighbor.")
        } else {
            continue;
        };
        return Err(Problem::new("topology", message));
    }
    Ok(())
}

impl fmt::Display for Shape {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Shape::Mesh => f.write_str("mesh"),
            Shape::Ring => f.write_str("ring"),
            Shape::Line => f.write_str("line"),
            Shape::Star => f.write_str("star"),
            Shape::Grid { dimensions, perfect } => {
                let regular = if *dimensions == 3 { "cube" } else { "grid" };
                write!(f, "{}{regular}", if *perfect { "" } else { "imperfect " })
            }
            Shape::Tree => f.write_str("tree"),
            Shape::Random(picks) => write!(f, "random {picks}"),
            Shape::Lists(lists) => {
                f.write_str("lists")?;
                for (node, peers) in lists {
                    let peers: Vec<String> = peers.iter().map(u32::to_string).collect();
                    write!(f, " {node}:{}", peers.join(","))?;
                }
                Ok(())
            }
        }
    }
}

/// The neighbor lists of all nodes in a run.
#[derive(Clone, Debug)]
pub struct Topology {
    nodes: u32,
    /// Adjacency lists in compressed sparse row form: the offsets, then all neighbors. `None` for a full mesh.
    lists: Option<(Vec<u32>, Vec<NodeId>)>,
}

impl Topology {
    /// Builds the topology for a cluster of `nodes`. `shape` must have passed [`Shape::check`].
    pub fn new(shape: &Shape, nodes: u32, seed: u64) -> Self {
        let edges = match shape {
            Shape::Mesh => return Self { nodes, lists: None },
            Shape::Ring => ring(nodes),
            Shape::Line => (1..nodes).map(|n| (n, n + 1)).collect(),
            Shape::Star => (2..=nodes).map(|n| (1, n)).collect(),
            Shape::Grid { dimensions, perfect: true } => grid(nodes, *dimensions),
            Shape::Grid { dimensions, .. } => {
                let picks = if nodes > 1 { random(nodes, 1, seed) } else { Vec::new() };
                [grid(nodes, *dimensions), picks].concat()
            }
            Shape::Tree => (2..=nodes).map(|n| (n / 2, n)).collect(),
            Shape::Random(picks) => random(nodes, *picks, seed),
            Shape::Lists(lists) => return Self::from_arcs(nodes, one_way(lists)),
        };
        let both = edges.iter().flat_map(|&(a, b)| [(a, b), (b, a)]).collect();
        Self::from_arcs(nodes, both)
    }

    /// Returns this topology with one more node. Outside a mesh, that node is linked only to `contact`.
    pub(crate) fn with_node(&self, contact: NodeId) -> Self {
        let nodes = self.nodes + 1;
        if self.lists.is_none() {
            return Self { nodes, lists: None };
        }
        let arcs = (1..nodes).flat_map(|from| self.neighbours(NodeId::new(from)).map(move |to| (from, to.number())));
        Self::from_arcs(nodes, arcs.chain([(nodes, contact.number()), (contact.number(), nodes)]).collect())
    }

    fn from_arcs(nodes: u32, mut arcs: Vec<(u32, u32)>) -> Self {
        arcs.sort_unstable();
        arcs.dedup();
        let mut starts = vec![0u32; nodes as usize + 1];
        for (from, _) in &arcs {
            starts[*from as usize] += 1;
        }
        for node in 0..nodes as usize {
            starts[node + 1] += starts[node];
        }
        let peers = arcs.iter().map(|&(_, to)| NodeId::new(to)).collect();
        Self { nodes, lists: Some((starts, peers)) }
    }

    /// Returns the number of nodes.
    #[inline]
    pub fn nodes(&self) -> u32 {
        self.nodes
    }

    /// Returns the number of neighbors of `node`.
    #[inline]
    pub fn degree(&self, node: NodeId) -> u32 {
        match &self.lists {
            None => self.nodes - 1,
            Some((starts, _)) => starts[node.index() + 1] - starts[node.index()],
        }
    }

    /// Returns the neighbor of `node` at index `position`, which must be below its degree. Neighbors are sorted by ID.
    #[inline]
    pub fn neighbour(&self, node: NodeId, position: u32) -> NodeId {
        match &self.lists {
            None => NodeId::new(1 + position + u32::from(position + 1 >= node.number())),
            Some((starts, peers)) => peers[(starts[node.index()] + position) as usize],
        }
    }

    /// Returns whether `to` is a neighbor of `from`. Only custom lists can have a link without its reverse.
    pub(crate) fn has_link(&self, from: NodeId, to: NodeId) -> bool {
        let Some((starts, peers)) = &self.lists else { return from != to };
        peers[starts[from.index()] as usize..starts[from.index() + 1] as usize].binary_search(&to).is_ok()
    }

    /// Returns all neighbors of `node`, in ascending order.
    pub fn neighbours(&self, node: NodeId) -> impl Iterator<Item = NodeId> + '_ {
        (0..self.degree(node)).map(move |position| self.neighbour(node, position))
    }
}

fn ring(nodes: u32) -> Vec<(u32, u32)> {
    let closing = if nodes > 2 { Some((nodes, 1)) } else { None };
    (1..nodes).map(|n| (n, n + 1)).chain(closing).collect()
}

fn grid(nodes: u32, dimensions: u32) -> Vec<(u32, u32)> {
    let width = (1u32..).find(|width| width.pow(dimensions) >= nodes).unwrap_or(1);
    let along = |dimension| {
        let step = width.pow(dimension);
        let has_next = move |node: &u32| (node - 1) / step % width + 1 < width && node + step <= nodes;
        (1..=nodes).filter(has_next).map(move |node| (node, node + step))
    };
    (0..dimensions).flat_map(along).collect()
}

fn random(nodes: u32, picks: u32, seed: u64) -> Vec<(u32, u32)> {
    let mut edges = Vec::new();
    // The last node that picked each node, to detect duplicate picks.
    let mut picked_by = vec![0; nodes as usize + 1];
    for node in 1..=nodes {
        let mut dice = Dice::new(seed, Purpose::Topology, u64::from(node));
        let enough = edges.len() + picks as usize;
        while edges.len() < enough {
            let other = dice.other(node, nodes);
            if std::mem::replace(&mut picked_by[other as usize], node) != node {
                edges.push((node, other));
            }
        }
    }
    edges
}

fn one_way(lists: &[(u32, Vec<u32>)]) -> Vec<(u32, u32)> {
    lists.iter().flat_map(|(node, peers)| peers.iter().map(|peer| (*node, *peer))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lists(text: &str, nodes: u32) -> Vec<Vec<u32>> {
        let shape = Shape::parse(text).unwrap();
        shape.check(nodes).unwrap();
        assert_eq!(Shape::parse(&shape.to_string()).unwrap(), shape);
        let topology = Topology::new(&shape, nodes, 1);
        (1..=nodes).map(|n| topology.neighbours(NodeId::new(n)).map(NodeId::number).collect()).collect()
    }

    #[test]
    fn every_shape_has_the_neighbours_its_name_promises() {
        assert_eq!(lists("mesh", 3), [vec![2, 3], vec![1, 3], vec![1, 2]]);
        assert_eq!(lists("ring", 4), [vec![2, 4], vec![1, 3], vec![2, 4], vec![1, 3]]);
        assert_eq!(lists("line", 3), [vec![2], vec![1, 3], vec![2]]);
        assert_eq!(lists("star", 3), [vec![2, 3], vec![1], vec![1]]);
        assert_eq!(lists("grid", 4), [vec![2, 3], vec![1, 4], vec![1, 4], vec![2, 3]]);
        assert_eq!(lists("grid", 7)[4..], [vec![2, 4, 6], vec![3, 5], vec![4]], "the last row may end early");
        assert_eq!(lists("cube", 27)[13], [5, 11, 13, 15, 17, 23], "the middle has all six");
        assert_eq!(lists("cube", 8)[0], [2, 3, 5]);
        assert_eq!(lists("tree", 3), [vec![2, 3], vec![1], vec![1]]);
        assert_eq!(lists("lists 1:2,3 3:1", 3), [vec![2, 3], vec![], vec![1]]);
    }

    #[test]
    fn two_nodes_in_a_ring_are_neighbours_once() {
        assert_eq!(lists("ring", 2), [vec![2], vec![1]]);
        assert_eq!(lists("ring", 1), [Vec::<u32>::new()]);
    }

    #[test]
    fn random_lists_are_mutual_and_large_enough() {
        let lists = lists("random 3", 50);
        for (index, peers) in lists.iter().enumerate() {
            let me = index as u32 + 1;
            assert!(peers.len() >= 3);
            assert!(peers.iter().all(|&peer| peer != me && lists[peer as usize - 1].contains(&me)));
        }
    }

    #[test]
    fn an_imperfect_grid_has_all_of_the_grid_and_a_few_more() {
        for (imperfect, perfect) in [("imperfect grid", "grid"), ("imperfect cube", "cube")] {
            let (imperfect, perfect) = (lists(imperfect, 100), lists(perfect, 100));
            assert!(imperfect.iter().zip(&perfect).all(|(more, few)| few.iter().all(|node| more.contains(node))));
            let ends = |lists: &[Vec<u32>]| lists.iter().map(Vec::len).sum::<usize>();
            assert!((150..=200).contains(&(ends(&imperfect) - ends(&perfect))));
        }
        assert_eq!(lists("imperfect grid", 1), [Vec::<u32>::new()]);
    }

    #[test]
    fn impossible_lists_are_rejected_with_an_explanation() {
        let refusal = |text: &str, nodes| {
            let shape = Shape::parse(text);
            shape.and_then(|shape| shape.check(nodes)).unwrap_err().message
        };
        assert!(refusal("lists 1:9", 4).contains("1 to 4"));
        assert!(refusal("lists 1:1", 4).contains("its own neighbor"));
        assert!(refusal("lists 1:2 1:3", 4).contains("two neighbor lists"));
        assert!(refusal("random 4", 4).contains("from 1 to 3"));
        assert!(refusal("rng", 4).contains("Did you mean “ring”"));
        assert!(refusal("ring 4", 4).contains("Invalid topology"));
        assert!(refusal("imperfect ring", 4).contains("Invalid topology"));
    }
}
