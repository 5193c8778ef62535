//! The progress line on standard error. It appears at a terminal, once nothing has been printed for a second.

use indicatif::{HumanDuration, ProgressBar, ProgressStyle};
use std::io::{self, IsTerminal};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

const TICK: Duration = Duration::from_millis(100);
const TICKS_BEFORE_SHOWING: u32 = 10;

struct Line {
    bar: Option<ProgressBar>,
    silent_ticks: u32,
    total: u64,
    unit: &'static str,
    /// The time since counting began.
    counted: Duration,
}

static LINE: Mutex<Line> = Mutex::new(Line { bar: None, silent_ticks: 0, total: 0, unit: "", counted: Duration::ZERO });
static DONE: AtomicU64 = AtomicU64::new(0);

fn line() -> MutexGuard<'static, Line> {
    LINE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Shows progress during `work`: a bar while it [counts](count), and otherwise the elapsed time.
pub fn during<T>(work: impl FnOnce() -> T) -> T {
    if !io::stderr().is_terminal() {
        return work();
    }
    let start = Instant::now();
    thread::scope(|scope| {
        let (_running, finished) = mpsc::channel::<()>();
        // If the thread cannot be spawned, the work continues without a progress line.
        let _ = thread::Builder::new().spawn_scoped(scope, move || {
            while finished.recv_timeout(TICK) == Err(RecvTimeoutError::Timeout) {
                line().tick(start.elapsed());
            }
            line().clear();
        });
        work()
    })
}

/// Starts counting toward `total`, in a unit such as "runs".
pub fn count(total: u64, unit: &'static str) {
    let mut line = line();
    (line.total, line.unit, line.counted) = (total, unit, Duration::ZERO);
    DONE.store(0, Ordering::Relaxed);
}

pub fn advance(steps: u64) {
    DONE.fetch_add(steps, Ordering::Relaxed);
}

/// Keeps the line off the terminal while `io` reads or writes. Calls must not be nested.
pub fn hidden<T>(io: impl FnOnce() -> T) -> T {
    let mut line = line();
    line.clear();
    io()
}

impl Line {
    fn tick(&mut self, elapsed: Duration) {
        self.counted += TICK;
        if self.silent_ticks < TICKS_BEFORE_SHOWING {
            self.silent_ticks += 1;
            return;
        }
        let done = DONE.load(Ordering::Relaxed);
        let template = match done {
            _ if done >= self.total => "{spinner} Working, {elapsed} so far".into(),
            0 => format!("{{spinner}} {{bar:30}} 0/{{len}} {}, {{elapsed}} so far", self.unit),
            _ => {
                // The bar appears late, so its own estimate would attribute all earlier work to its first tick.
                let left = HumanDuration(self.counted.mul_f64((self.total - done) as f64 / done as f64));
                format!("{{spinner}} {{bar:30}} {{pos}}/{{len}} {}, {left:#} left", self.unit)
            }
        };
        let bar = self.bar.get_or_insert_with(|| ProgressBar::no_length().with_elapsed(elapsed));
        bar.set_style(ProgressStyle::with_template(&template).expect("a valid template").tick_chars("|/-\\ "));
        bar.update(|state| {
            state.set_len(self.total);
            state.set_pos(done);
        });
    }

    fn clear(&mut self) {
        self.silent_ticks = 0;
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
    }
}
