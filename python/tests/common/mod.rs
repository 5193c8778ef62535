//! A single-node host and helpers for tests.

use small_python::{Data, Fault, Host, Memory, Program};

/// A host that records what the program prints and sends.
#[derive(Default)]
pub struct World {
    pub lines: Vec<String>,
    pub sent: Vec<(i64, Data)>,
    dice: u64,
}

impl Host for World {
    fn me(&self) -> i64 {
        7
    }

    fn send(&mut self, to: i64, message: Data) -> Result<(), String> {
        self.sent.push((to, message));
        Ok(())
    }

    fn peers(&mut self, count: usize) -> Vec<i64> {
        (1..=count.min(6) as i64).collect()
    }

    fn random(&mut self) -> u64 {
        self.dice = self.dice.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.dice ^ (self.dice >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed ^ (mixed >> 31)
    }

    fn now(&self, _: bool) -> f64 {
        12.5
    }

    fn print(&mut self, line: &str) {
        self.lines.push(line.into());
    }
}

/// Parses a program and runs its top level.
#[allow(dead_code)]
pub fn begin(text: &str) -> Result<(Program, Memory, World), Box<Fault>> {
    let (program, mut world) = (Program::new(text)?, World::default());
    let memory = program.begin(&mut world)?;
    Ok((program, memory, world))
}

/// Runs a program. Returns its output, and the fault that ended it, if any.
#[allow(dead_code)]
pub fn printed(text: &str) -> (Vec<String>, Option<Box<Fault>>) {
    let mut world = World::default();
    let fault = Program::new(text).and_then(|program| program.begin(&mut world)).err();
    (world.lines, fault)
}
