//! Gives each test its own ports.

use std::net::{Ipv4Addr, TcpStream};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

/// All blocks lie below the ports that systems assign to outgoing connections, which start at 32768.
const FIRST_PORT: u16 = 10_000;
const BLOCKS: u32 = 2_200;
const BLOCK_SIZE: u16 = 10;

/// Returns the first of `count` consecutive ports that no program listens on and no other test uses.
pub fn free_ports(count: u16) -> u16 {
    static BLOCKS_USED: AtomicU32 = AtomicU32::new(0);
    assert!(count <= BLOCK_SIZE, "a test can have at most {BLOCK_SIZE} ports");
    // Test runs in two clones start at different blocks.
    let offset = std::process::id() % 22 * 100;
    let blocks = (0..BLOCKS).map(|_| (offset + BLOCKS_USED.fetch_add(1, Ordering::Relaxed)) % BLOCKS);
    let mut firsts = blocks.map(|block| FIRST_PORT + block as u16 * BLOCK_SIZE);
    firsts.find(|first| !(*first..first + count).any(has_listener)).expect("free ports")
}

/// Returns whether anything listens on `port`. Connects instead of binding, because a process that another test is
/// starting would inherit a bound socket, and hold the port until it calls `exec`.
fn has_listener(port: u16) -> bool {
    TcpStream::connect_timeout(&(Ipv4Addr::LOCALHOST, port).into(), Duration::from_millis(100)).is_ok()
}
