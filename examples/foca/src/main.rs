//! `gossip-lab`, with foca among its protocols.

fn main() -> std::process::ExitCode {
    gossip_workshop::cli::main(&gossip_foca::registry())
}
