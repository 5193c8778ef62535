//! Shows that a long step is still running.

use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_secs(30);

/// Runs `work`. Until it returns, prints every 30 seconds the line that `describe` makes from the elapsed seconds.
pub fn while_reporting<T>(describe: impl Fn(u64) -> String + Send, work: impl FnOnce() -> T) -> T {
    let start = Instant::now();
    std::thread::scope(|scope| {
        // Dropping the sender ends the reporting thread, even if `work` panics.
        let (_running, finished) = channel::<()>();
        scope.spawn(move || {
            while finished.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
                println!("... {}", describe(start.elapsed().as_secs()));
            }
        });
        work()
    })
}

/// Runs a step that writes to the terminal. Announces it, and reports its elapsed time in case it prints nothing.
pub fn in_foreground<T>(name: &str, step: impl FnOnce() -> T) -> T {
    println!("\n==> {name}");
    while_reporting(|seconds| format!("{name} (still running, {seconds} s)"), step)
}
