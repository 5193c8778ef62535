//! The built-in challenges. Each has its own file and an entry in [`ALL`].

mod anti_entropy;
mod average;
mod broadcast;
mod members;
mod pull;
mod quiet;
mod shapes;

use super::{Challenge, Plan};

/// Every challenge, in the order of the menu.
pub const ALL: &[Challenge] = &[
    anti_entropy::CHALLENGE,
    pull::CHALLENGE,
    quiet::CHALLENGE,
    shapes::CHALLENGE,
    average::CHALLENGE,
    members::CHALLENGE,
    broadcast::CHALLENGE,
];

/// Sets the topology to a 3D grid with `edge` nodes per side. If `imperfect`, each node gets one extra random neighbor,
/// as in the University of Florida's assignment.
fn cube(plan: &mut Plan, edge: u32, imperfect: bool) {
    let mut shape = String::from("lists");
    for node in 0..edge * edge * edge {
        let mut peers = Vec::new();
        for step in [1, edge, edge * edge] {
            let coordinate = node / step % edge;
            peers.extend((coordinate > 0).then(|| node + 1 - step));
            peers.extend((coordinate + 1 < edge).then(|| node + 1 + step));
        }
        while imperfect && peers.len() < 7 {
            let other = plan.random_node();
            if other != node + 1 && !peers.contains(&other) {
                peers.push(other);
                break;
            }
        }
        let peers: Vec<_> = peers.iter().map(u32::to_string).collect();
        shape += &format!(" {}:{}", node + 1, peers.join(","));
    }
    plan.topology(&shape);
}
