//! Detects a program whose own `send` has replaced the simulator's, so that no node can send a message.

use crate::fingerprint::Fingerprint;
use crate::grade::stepper::{CallQuery, Focus};
use crate::grade::violation::Violation;
use crate::protocol::NodeId;
use crate::protocols::program::{self, sandbox::Sandbox};
use crate::time::Instant;

/// Returns a violation that blames the program's own `send`, if it has lost the simulator's.
///
/// A wrapper that keeps the original, as after `plain_send = send`, is no mistake.
pub fn replaced(source: &str) -> Option<Violation> {
    let code = program::read(source).ok()?;
    let line = code.defines("send")?;
    // If the top level ends in the same state without the simulator's function, it has kept no reference to it.
    if state_after_start(source, "send")? != state_after_start(source, "None")? {
        return None;
    }
    let node = NodeId::new(1);
    let trace = code.trace(&Default::default(), &mut Sandbox::new(1), None, &[], 0..0);
    let step = trace.lines.iter().position(|other| *other == line);
    let call = CallQuery { index: Some(0), step, ..CallQuery::latest(node, Instant::ZERO, Focus::Any) };
    let says = format!(
        "Line {line} defines send, which replaces the simulator's send(), so no node can send a message. \
         Give yours another name."
    );
    Some(Violation {
        call: Some(call),
        blames_line: step.is_some(),
        error_line: Some(line),
        ..Violation::at(node, says, Instant::ZERO)
    })
}

/// Returns a hash of the variables after the top level has run with `send` set to the expression `value`, or `None`
/// if it crashes.
fn state_after_start(source: &str, value: &str) -> Option<u64> {
    let code = program::read(&format!("send = {value}\n{source}")).ok()?;
    let memory = code.begin(&mut Sandbox::new(1)).ok()?;
    let mut hasher = Fingerprint::default();
    memory.fingerprint(&mut |word| hasher.add(word));
    Some(hasher.value())
}
