//! `cargo xtask receipts`: runs the same experiments on real Serf and Redis clusters and in the simulator, and prints a
//! table of both.
//!
//! The real processes run locally, in a temporary directory. Times are measured by when their log lines arrive. The
//! command takes about three minutes.

use crate::shell::{self, Result, Shell};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

/// The maximum wait for an expected log line.
const TIMEOUT: Duration = Duration::from_secs(30);
/// No new round of an experiment starts after this time.
const BUDGET: Duration = Duration::from_secs(150);
/// The maximum number of rounds of each experiment.
const ROUNDS: usize = 12;
/// The first of the ports that the real processes use.
const PORTS: u16 = 21_700;

/// A row of the table: a description, the real times in seconds, and the metric and `sweep` flags that simulate them.
struct Receipt {
    what: &'static str,
    real: Vec<f64>,
    metric: &'static str,
    sweep: &'static [&'static str],
}

/// A line of output: the index of its process, its arrival time, and its text.
type Line = (usize, Instant, String);

/// A group of child processes. Dropping it kills them and deletes their directory.
struct Programs {
    folder: PathBuf,
    running: Vec<Child>,
    lines: Receiver<Line>,
    speaker: Sender<Line>,
}

impl Drop for Programs {
    fn drop(&mut self) {
        self.running.iter_mut().for_each(stop);
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

/// Kills `child` without a graceful shutdown, as in a crash.
fn stop(child: &mut Child) {
    let _ = child.kill();
    let _ = child.wait();
}

impl Programs {
    /// Starts `count` processes, each in its own directory.
    fn start(name: &str, count: usize, command: impl Fn(usize) -> Command) -> Result<Self> {
        let folder = std::env::temp_dir().join(format!("gossip-receipts-{}-{name}", std::process::id()));
        let (speaker, lines) = channel();
        let mut programs = Self { folder, running: Vec::new(), lines, speaker };
        for place in 0..count {
            let child = programs.spawn(place, command(place))?;
            programs.running.push(child);
        }
        Ok(programs)
    }

    fn spawn(&self, place: usize, mut command: Command) -> Result<Child> {
        let folder = self.folder.join(place.to_string());
        std::fs::create_dir_all(&folder).map_err(|problem| format!("{}: {problem}", folder.display()))?;
        command.current_dir(folder).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn().map_err(|problem| format!("could not start {command:?}: {problem}"))?;
        let (output, speaker) = (child.stdout.take().ok_or("no output")?, self.speaker.clone());
        thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(std::io::Result::ok) {
                let _ = speaker.send((place, Instant::now(), line));
            }
        });
        Ok(child)
    }

    fn crash(&mut self, place: usize) -> Instant {
        let at = Instant::now();
        stop(&mut self.running[place]);
        at
    }

    fn restart(&mut self, place: usize, command: Command) -> Result {
        self.running[place] = self.spawn(place, command)?;
        Ok(())
    }

    /// Waits until `count` different processes have printed a line that matches `says`. Returns the last one's index
    /// and time.
    fn hear(&self, count: usize, says: impl Fn(&str) -> bool) -> Result<(usize, Instant)> {
        let (mut heard, until) = (Vec::new(), Instant::now() + TIMEOUT);
        while let Ok((place, at, line)) = self.lines.recv_timeout(until.saturating_duration_since(Instant::now())) {
            if says(&line) && !heard.contains(&place) {
                heard.push(place);
                if heard.len() == count {
                    return Ok((place, at));
                }
            }
        }
        Err(format!(
            "timed out after {} s: only {} of {count} processes logged the expected line",
            TIMEOUT.as_secs(),
            heard.len()
        ))
    }
}

/// Runs the Serf and Redis experiments, and prints the table.
pub fn receipts(shell: &Shell) -> Result {
    let missing: Vec<_> =
        ["serf", "redis-server", "redis-cli"].into_iter().filter(|name| shell.find(name).is_none()).collect();
    if !missing.is_empty() {
        return Err(format!(
            "could not find {}. On Debian: apt install serf redis-server redis-tools",
            missing.join(", ")
        ));
    }
    shell::run(shell.command("cargo").args(["build", "--release", "--features", "cli", "--bin", "gossip-lab"]))?;
    println!("Measuring real Serf and Redis clusters. This takes about three minutes.");
    let (serf, redis) = thread::scope(|scope| {
        let redis = scope.spawn(|| redis(shell));
        (serf(shell), redis.join().expect("no receipt panics"))
    });
    println!("\n| | real | simulated |\n| --- | --- | --- |");
    for receipt in serf?.into_iter().chain(redis?) {
        let simulated = simulate(shell, &receipt)?;
        println!("| {} | {} | {simulated} |", receipt.what, in_words(receipt.real));
    }
    let today = shell::ask(shell.command("date").arg("+%F")).unwrap_or_default();
    println!(
        "\nMeasured on {today}: serf {}, redis-server {}.",
        version(shell, "serf"),
        version(shell, "redis-server")
    );
    Ok(())
}

/// Returns a program's version. Prefers that of its Debian package, because `--version` may report a different one.
fn version(shell: &Shell, program: &str) -> String {
    let debian = shell::ask(shell.command("dpkg-query").args(["-W", "-f", "${Version}", program]));
    let own = || shell::ask(shell.command(program).arg("--version"));
    debian.or_else(own).unwrap_or_default().lines().next().unwrap_or_default().to_string()
}

/// Formats the median, minimum and maximum of `seconds`.
fn in_words(mut seconds: Vec<f64>) -> String {
    seconds.sort_by(f64::total_cmp);
    match (seconds.first(), seconds.last()) {
        (Some(min), Some(max)) => {
            format!("{:.2} s ({min:.2} to {max:.2}, {} runs)", seconds[seconds.len() / 2], seconds.len())
        }
        _ => "never".to_string(),
    }
}

/// Simulates an experiment with 200 seeds, and formats the median, minimum and maximum.
fn simulate(shell: &Shell, receipt: &Receipt) -> Result<String> {
    let lab = Path::new("target/release/gossip-lab");
    let mut command = shell.command(&shell.root.join(lab).to_string_lossy());
    command.args(["sweep", "--csv", "--runs", "200"]).args(receipt.sweep);
    let table = shell::ask(&mut command).ok_or_else(|| format!("{command:?} failed"))?;
    let mut rows = table.lines().map(|line| line.split(',').collect::<Vec<_>>());
    let heading = rows.next().unwrap_or_default();
    let column = |name| heading.iter().position(|title| *title == name).unwrap_or_default();
    let row = rows.find(|row| row[column("metric")] == receipt.metric).ok_or("gossip-lab did not report the metric")?;
    let [median, min, max] = ["p50", "min", "max"].map(|name| row[column(name)].parse().unwrap_or(f64::NAN));
    Ok(format!("{median:.2} s ({min:.2} to {max:.2}, 200 runs)"))
}

/// Sleeps for 1 to 2 s, depending on `round`, so that faults hit different phases of the processes' one-second timers.
fn wait_a_while(round: usize) {
    thread::sleep(Duration::from_millis(1_000 + round as u64 * 370 % 1_000));
}

const AGENTS: usize = 5;

/// Measures a Serf cluster. In each round, one agent sends an event, and another crashes and restarts.
fn serf(shell: &Shell) -> Result<Vec<Receipt>> {
    let address = |place: usize, more: u16| format!("127.0.0.1:{}", PORTS + place as u16 + more);
    let agent = |place: usize| {
        let mut command = shell.command("serf");
        command.args(["agent", "-log-level=debug", &format!("-node=n{place}")]);
        command.args([format!("-bind={}", address(place, 0)), format!("-rpc-addr={}", address(place, 10))]);
        command.args((place > 0).then(|| format!("-retry-join={}", address(0, 0))));
        command
    };
    let mut agents = Programs::start("serf", AGENTS, agent)?;
    agents.hear(AGENTS - 1, |line| line.contains("EventMemberJoin: n4"))?;
    let (mut events, mut crashes) = (Vec::new(), Vec::new());
    let begin = Instant::now();
    for round in 0..ROUNDS {
        wait_a_while(round);
        let (name, sent) = (format!("e{round}"), Instant::now());
        shell::ask(shell.command("serf").args(["event", &format!("-rpc-addr={}", address(0, 10)), &name]));
        let is_event = |line: &str| line.ends_with(&format!("messageUserEventType: {name}"));
        events.push(agents.hear(AGENTS, is_event)?.1.duration_since(sent).as_secs_f64());
        let crashed = agents.crash(4);
        let (_, all) = agents.hear(AGENTS - 1, |line| line.contains("EventMemberFailed: n4"))?;
        crashes.push(all.duration_since(crashed).as_secs_f64());
        if begin.elapsed() > BUDGET {
            break;
        }
        agents.restart(4, agent(4))?;
        agents.hear(AGENTS - 1, |line| line.contains("EventMemberJoin: n4"))?;
    }
    let crash = &[
        "--protocol",
        "serf",
        "--nodes",
        "5",
        "--set",
        "latency=0.2ms..1ms",
        "--until",
        "detected",
        "--at",
        "2.37s kill 5",
    ];
    let event = &[
        "--protocol",
        "serf",
        "--nodes",
        "5",
        "--set",
        "latency=0.2ms..1ms",
        "--until",
        "all",
        "--at",
        "2.37s inject 1",
    ];
    Ok(vec![
        Receipt {
            what: "Serf, 5 agents: time until all detect a crash",
            real: crashes,
            metric: "detect_all",
            sweep: crash,
        },
        Receipt {
            what: "Serf, 5 agents: time until all receive an event",
            real: events,
            metric: "delay_last",
            sweep: event,
        },
    ])
}

const SERVERS: usize = 6;

/// Measures a Redis cluster of three masters with one replica each. In each round, a master crashes, its replica takes
/// over, and the old master restarts as the replica.
fn redis(shell: &Shell) -> Result<Vec<Receipt>> {
    let port = |place: usize| (PORTS + 50 + place as u16).to_string();
    let server = |place: usize| {
        let mut command = shell.command("redis-server");
        command.args(["--port", &port(place), "--bind", "127.0.0.1", "--save", "", "--appendonly", "no"]);
        command.args(["--cluster-enabled", "yes", "--cluster-node-timeout", "2000"]);
        command.args(["--cluster-port", &(PORTS + 70 + place as u16).to_string()]);
        command
    };
    let mut servers = Programs::start("redis", SERVERS, server)?;
    servers.hear(SERVERS, |line| line.contains("Ready to accept connections"))?;
    let addresses: Vec<_> = (0..SERVERS).map(|place| format!("127.0.0.1:{}", port(place))).collect();
    let mut create = shell.command("redis-cli");
    create.args(["--cluster", "create"]).args(&addresses).args(["--cluster-replicas", "1", "--cluster-yes"]);
    shell::ask(&mut create).ok_or("redis-cli could not create a cluster")?;
    servers.hear(SERVERS / 2, |line| line.contains("sync: Finished with success"))?;
    let (mut found, mut replaced, mut master) = (Vec::new(), Vec::new(), 0);
    let begin = Instant::now();
    for round in 0..ROUNDS {
        wait_a_while(round);
        let crashed = servers.crash(master);
        let (_, failed) = servers.hear(1, |line| line.contains("as failing (quorum reached)"))?;
        let (heir, elected) = servers.hear(1, |line| line.contains("Failover election won"))?;
        found.push(failed.duration_since(crashed).as_secs_f64());
        replaced.push(elected.duration_since(crashed).as_secs_f64());
        if begin.elapsed() > BUDGET {
            break;
        }
        servers.restart(master, server(master))?;
        servers.hear(1, |line| line.contains("sync: Finished with success"))?;
        master = heir;
    }
    let sweep =
        &["--protocol", "redis", "--nodes", "6", "--set", "node-timeout=2s", "--until", "30s", "--at", "12.37s kill 1"];
    Ok(vec![
        Receipt {
            what: "Redis Cluster, 6 nodes, timeout 2 s: time until a crashed master is marked FAIL",
            real: found,
            metric: "fail_first",
            sweep,
        },
        Receipt {
            what: "Redis Cluster, same setup: time until its replica takes over",
            real: replaced,
            metric: "takeover",
            sweep,
        },
    ])
}
