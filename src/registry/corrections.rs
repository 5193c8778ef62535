//! Model corrections that change the result of runs that were saved earlier.

/// Returns what was corrected in a protocol's model, for a user whose saved run no longer has the same digest.
pub fn correction(protocol: &str) -> Option<&'static str> {
    Some(match protocol {
        "swim" | "serf" => {
            "The memberlist model was corrected: traffic now accounts for TCP overhead and LZW compression."
        }
        "consul" => "The Consul model was corrected: it now has leader elections, retries and autopilot.",
        "cassandra" => {
            "The Cassandra model was corrected: round timing, restarts and assassinate now follow its source."
        }
        "riak" => "The Riak model was corrected: partition assignment and handoff now follow its source.",
        _ => return None,
    })
}
