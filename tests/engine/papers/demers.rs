//! Demers et al. 1987, *Epidemic algorithms for replicated database maintenance* (PODC; reprinted as Xerox PARC
//! CSL-89-1).
//!
//! The paper does not specify its simulator. Of seven interpretations tried, only this one matches every printed
//! number:
//!
//! 1. 1,000 sites, one update at one site; 250 runs (section 2 of the paper says so for other tables).
//! 2. The infective set is fixed at the start of a cycle. A site informed in cycle t spreads from cycle t + 1 on.
//! 3. A contact is judged by the recipient's state at the start of the cycle, so two pushes to one susceptible site in
//!    one cycle both count as necessary.
//! 4. The counter counts *consecutive* unnecessary contacts. Only Table 3's footnote says so, but Table 1 needs it too.
//! 5. The coin is flipped after each send.
//! 6. Pull: every site asks one other site per cycle. The stop rule applies once per cycle, however many sites asked.
//! 7. Traffic m is update messages per site. Residue s is the fraction never informed. t_last is the cycle in which the
//!    last site is informed.
//! 8. In Tables 1 and 2, t_ave sums the arrival time once per *necessary contact*, and divides by the sites reached,
//!    including the first. The true mean delay of push at this size cannot exceed 10.07, yet 12.8 is printed. In
//!    Table 3, t_ave is the true mean, because a site pulls at most once per cycle.

use super::lab::{
    Lab, NEWS, POISSON, ROUNDS, Run, Sample, all_know, close, informed, knowing, quiet, round_by_round, rumor,
};
use crate::sampling::only_rows;
use gossip_workshop::observe::{Fate, Flight, Observer};
use gossip_workshop::protocol::{DeliveryResult, NodeId};
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::{Duration, Instant};

/// Sites in all tables.
const SITES: u32 = 1_000;
/// Runs behind each printed number.
const PRINTED_RUNS: f64 = 250.0;

/// The columns of the tables.
struct Columns {
    residue: Sample,
    traffic: Sample,
    /// The mean delay as the paper computes it, summed once per necessary contact.
    delay_as_printed: Sample,
    /// The true mean delay, summed once per site.
    delay: Sample,
    last: Sample,
}

/// Returns one run's residue, traffic, printed and true mean delay, and the cycle in which the last site was informed.
fn columns_of(run: &Run) -> [f64; 5] {
    let tally = run.tally();
    let news = tally.of(NEWS).expect("it was written");
    let cycles = |micros: u64| micros as f64 / run.interval().micros() as f64;
    // The writer counts as reached, with a delay of zero.
    let reached = 1.0 + news.heard as f64;
    let traffic = tally.telling as f64 / f64::from(run.settings().nodes);
    let last = cycles(news.last.micros());
    [1.0 - informed(run), traffic, cycles(news.needed_sum) / reached, cycles(news.delay_sum) / reached, last]
}

fn epidemics(runs: u32, knobs: &str) -> Columns {
    let rows = rumor(SITES, knobs).runs(runs, quiet, columns_of);
    let column = |place: usize| rows.iter().map(|row| row[place]).collect();
    let (residue, traffic, delay_as_printed, delay, last) = (column(0), column(1), column(2), column(3), column(4));
    Columns { residue, traffic, delay_as_printed, delay, last }
}

fn push(runs: u32, k: u32, rule: &str) -> Columns {
    epidemics(runs, &format!("{ROUNDS} k={k} {rule}"))
}

/// Asserts s = e^-m (section 1.4), within 2% plus the sampling error of the residue.
#[track_caller]
fn obeys_the_residue_law(name: &str, columns: &Columns) {
    let law = crate::laws::residue_of_traffic(columns.traffic.mean());
    columns.residue.is(&format!("{name}: s against e^-m"), law, 0.02 * law);
}

/// Checks all columns of Table 1, for k = 1 to 5, against the printed numbers and against 20,000 runs of the reference
/// program. The tolerance combines both sampling errors.
#[test]
#[ignore = "slow"]
fn table_1_push_with_feedback_and_counter() {
    // Each row has the printed s, m, t_ave and t_last (with the digits of Montresor's reprint), and then the reference
    // program's s, m, t_ave, true t_ave and t_last.
    let rows = [
        ([0.176, 1.74, 11.0, 16.8], [0.1744, 1.745, 10.99, 9.78, 16.83]),
        ([0.037, 3.30, 12.1, 16.9], [0.0368, 3.300, 12.09, 9.95, 16.95]),
        ([0.011, 4.53, 12.5, 17.4], [0.01069, 4.533, 12.53, 10.02, 17.29]),
        ([0.0036, 5.64, 12.7, 17.5], [0.00354, 5.637, 12.70, 10.04, 17.55]),
        ([0.0012, 6.68, 12.8, 17.7], [0.00126, 6.682, 12.76, 10.05, 17.72]),
    ];
    let half_digits = [[5e-4, 5e-5], [5e-4, 5e-5], [5e-4, 5e-6], [5e-5, 5e-6], [5e-5, 5e-6]];
    for (k, (([s, m, t_ave, t_last], reference), half)) in only_rows(&[1], (1..).zip(rows.into_iter().zip(half_digits)))
    {
        let found = push(500, k, "stop=counter");
        let name = |column: &str| format!("k={k} {column}");
        found.residue.is_published(&name("s"), s, PRINTED_RUNS, half[0]);
        found.traffic.is_published(&name("m"), m, PRINTED_RUNS, 0.005);
        found.delay_as_printed.is_published(&name("t_ave"), t_ave, PRINTED_RUNS, 0.05);
        found.last.is_published(&name("t_last"), t_last, PRINTED_RUNS, 0.05);
        let columns = [&found.residue, &found.traffic, &found.delay_as_printed, &found.delay, &found.last];
        let halves = [half[1], 0.0005, 0.005, 0.005, 0.005];
        for ((column, want), half) in columns.into_iter().zip(reference).zip(halves) {
            column.is_published(&name("against the reference"), want, 20_000.0, half);
        }
        obeys_the_residue_law(&format!("feedback, counter, k={k}"), &found);
    }
}

/// A row of Table 2 or 3. Each pair is a printed value and its rounding error, half a unit of the last digit.
struct Row {
    k: u32,
    /// `None` if the printed value is one site in all runs, which is too few to estimate an error from.
    residue: Option<(f64, f64)>,
    traffic: (f64, f64),
    delay: (f64, f64),
    last: (f64, f64),
}

impl Row {
    /// Asserts that `found` matches this row, comparing `delay` with the table's t_ave.
    #[track_caller]
    fn is_met_by(&self, found: &Columns, delay: &Sample) {
        let columns =
            [("m", &found.traffic, self.traffic), ("t_ave", delay, self.delay), ("t_last", &found.last, self.last)];
        let residue = self.residue.map(|printed| ("s", &found.residue, printed));
        for (name, column, (printed, half)) in columns.into_iter().chain(residue) {
            column.is_published(&format!("k={} {name}", self.k), printed, PRINTED_RUNS, half);
        }
    }
}

const TABLE_2: [Row; 5] = [
    Row { k: 1, residue: Some((0.96, 0.005)), traffic: (0.04, 0.005), delay: (19.0, 0.5), last: (38.0, 0.5) },
    Row { k: 2, residue: Some((0.20, 0.005)), traffic: (1.6, 0.05), delay: (17.0, 0.5), last: (33.0, 0.5) },
    Row { k: 3, residue: Some((0.060, 5e-4)), traffic: (2.8, 0.05), delay: (15.0, 0.5), last: (32.0, 0.5) },
    Row { k: 4, residue: Some((0.021, 5e-4)), traffic: (3.9, 0.05), delay: (14.1, 0.05), last: (32.0, 0.5) },
    Row { k: 5, residue: Some((0.008, 5e-4)), traffic: (4.9, 0.05), delay: (13.8, 0.05), last: (32.0, 0.5) },
];

/// Checks all columns of Table 2 within sampling and rounding error, and the residue law. A reached site sends k times
/// on average, so m = k(1-s) in expectation.
#[test]
#[ignore = "slow"]
fn table_2_push_blind_with_coin() {
    for row in only_rows(&[2], TABLE_2) {
        let k = row.k;
        let found = push(300, k, "stop=coin feedback=false");
        row.is_met_by(&found, &found.delay_as_printed);
        let surplus: Sample =
            found.traffic.values().zip(found.residue.values()).map(|(m, s)| m - f64::from(k) * (1.0 - s)).collect();
        surplus.is(&format!("k={k}: m - k(1-s)"), 0.0, 1e-9);
        obeys_the_residue_law(&format!("blind, coin, k={k}"), &found);
    }
}

/// Blind with counter (section 1.4): every reached site sends exactly k times, in every run. Also checks the residue
/// law.
#[test]
#[ignore = "slow"]
fn blind_with_counter_sends_exactly_k_times() {
    for k in 2..=4 {
        let found = push(100, k, "stop=counter feedback=false");
        for (m, s) in found.traffic.values().zip(found.residue.values()) {
            close("m - k(1-s)", m, f64::from(k) * (1.0 - s), 1e-9);
        }
        obeys_the_residue_law(&format!("blind, counter, k={k}"), &found);
    }
}

/// Table 2, k = 1: each site passes the update on once, until it reaches an informed site. This is the birthday problem
/// over the 999 other sites, so about √(πn/2) = 39.6 are reached. Compares with the exact mean, within 4σ/√R.
#[test]
#[ignore = "slow"]
fn table_2_with_k_1_is_a_single_chain() {
    let (mut exact, mut odds) = (0.0, 1.0);
    for reached in 0..SITES {
        exact += odds;
        odds *= 1.0 - f64::from(reached) / f64::from(SITES - 1);
    }
    close("√(πn/2)", exact, (std::f64::consts::FRAC_PI_2 * f64::from(SITES)).sqrt(), 1.0);
    let reached: Sample =
        rumor(SITES, &format!("{ROUNDS} stop=coin feedback=false k=1")).runs(300, quiet, knowing).into_iter().collect();
    reached.is("sites reached", exact, 0.0);
}

/// For feedback with coin (section 1.4), the differential equations give s = 0.20, 0.06, and so on. Synchronous cycles
/// miss fewer sites, because simultaneous contacts with one susceptible site all count as necessary. The expected
/// values are from 20,000 runs of the reference program.
#[test]
#[ignore = "slow"]
fn feedback_with_coin_in_synchronous_cycles() {
    for (k, want) in only_rows(&[1], (1..).zip([0.1746, 0.0499, 0.0164, 0.0058, 0.0021])) {
        let found = push(200, k, "stop=coin");
        found.residue.is(&format!("k={k}: s"), want, 0.000_05);
        obeys_the_residue_law(&format!("feedback, coin, k={k}"), &found);
    }
}

/// The equation of section 1.4, s = e^(-(k+1)(1-s)), assumes one contact at a time: Poisson clocks, no latency, and a
/// cumulative counter. The reference values are for 1,000 sites, and lie within 0.0005 of the equation's root.
#[test]
#[ignore = "slow"]
fn feedback_with_counter_one_contact_at_a_time_meets_the_equations() {
    for (k, reference) in only_rows(&[1], (1..).zip([0.2029, 0.0592, 0.0197, 0.00695, 0.0024])) {
        let found = epidemics(200, &format!("{POISSON} stop=counter reset=false k={k}"));
        found.residue.is(&format!("k={k}: s"), reference, 0.000_05);
        found.residue.is(&format!("k={k}: s against the equation"), crate::laws::residue_with_feedback(k), 0.000_5);
    }
}

const TABLE_3: [Row; 3] = [
    Row { k: 1, residue: Some((3.1e-2, 5e-4)), traffic: (2.7, 0.05), delay: (9.97, 0.005), last: (17.6, 0.05) },
    Row { k: 2, residue: Some((5.8e-4, 5e-6)), traffic: (4.5, 0.05), delay: (10.07, 0.005), last: (15.4, 0.05) },
    Row { k: 3, residue: None, traffic: (6.1, 0.05), delay: (10.08, 0.005), last: (14.0, 0.05) },
];

/// Checks all columns of Table 3 within sampling and rounding error, using the true mean delay.
///
/// For k = 3, almost no site is missed, so by duality the delay is that of push without a stop rule: 10.0725 over the
/// 999 other sites. The printed residue, 4.0e-6, is one site in 250 runs, so at most 1 + 4√2 sites may be missed.
#[test]
#[ignore = "slow"]
fn table_3_pull_with_feedback_and_counter() {
    for row in only_rows(&[2], TABLE_3) {
        let found = epidemics(250, &format!("{ROUNDS} mode=pull stop=counter k={}", row.k));
        if row.k == 3 {
            let missed = found.residue.mean() * found.residue.count() * f64::from(SITES);
            assert!(missed <= 1.0 + 4.0 * std::f64::consts::SQRT_2, "{missed} sites missed");
            found.delay.is("mean delay", 10.0725 * 0.999, 0.0);
        }
        row.is_met_by(&found, &found.delay);
    }
}

/// A connection limit of 1 improves push (section 1.4): -ln s / m rises above 1 toward λ = 1/(1-1/e) = 1.582, which it
/// does not reach at 1,000 sites. Compares with the reference values 1.13, 1.26 and 1.33, within 4σ of ln s.
#[test]
#[ignore = "slow"]
fn a_connection_limit_raises_the_exponent_of_push() {
    let mut least = 1.0;
    for (k, want) in only_rows(&[0], (1..).zip([1.13, 1.26, 1.33])) {
        let found = push(300, k, "stop=counter limit=1");
        let (s, m) = (found.residue.mean(), found.traffic.mean());
        let exponent = -s.ln() / m;
        close(&format!("k={k}: -ln s / m"), exponent, want, found.residue.error() / s / m + 0.005);
        assert!(least < exponent && exponent < 1.582, "k={k}: {exponent} after {least}");
        least = exponent;
    }
}

/// An observer that records the caller and the callee of each call that arrives.
#[derive(Clone)]
struct Calls {
    heard: Vec<(NodeId, NodeId)>,
}

/// The indexes of the request and exchange kinds in the rumor protocol's list of messages.
const CALLS: [u8; 2] = [1, 2];

impl Observer for Calls {
    fn new(_: u32, _: Duration) -> Self {
        Self { heard: Vec::new() }
    }
    fn sent(&mut self, flight: &Flight) -> u32 {
        if CALLS.contains(&flight.kind) { flight.from.number() } else { 0 }
    }
    fn ended(&mut self, caller: u32, _: Instant, to: NodeId, fate: Fate, _: DeliveryResult) {
        if caller > 0 && fate == Fate::Arrives {
            self.heard.push((NodeId::new(caller), to));
        }
    }
}

/// Runs `cycles` synchronous cycles of pull, and returns the calls of each.
fn calls(nodes: u32, cycles: usize, knobs: &str) -> Vec<Vec<(NodeId, NodeId)>> {
    let mut run: Simulation<Rumor, Calls> = rumor(nodes, &format!("{ROUNDS} mode=pull {knobs}")).begin(1);
    let mut all = Vec::new();
    round_by_round(&mut run, |run| {
        all.push(run.observer().heard.clone());
        all.len() == cycles
    });
    // Each snapshot of the observer is cumulative, so drop the calls of earlier cycles.
    let starts = std::iter::once(0).chain(all.iter().map(Vec::len)).collect::<Vec<_>>();
    all.iter().zip(starts).map(|(heard, start)| heard[start..].to_vec()).collect()
}

/// With a connection limit of 1 and unlimited hunting (section 1.4), every site is called exactly once per cycle. The
/// only exception is a last caller that finds every site but itself already taken.
#[test]
fn a_connection_limit_with_hunting_makes_a_permutation() {
    let nodes = 50;
    let mut full = 0;
    for heard in calls(nodes, 200, "limit=1 hunt=1000") {
        let mut called: Vec<NodeId> = heard.iter().map(|(_, to)| *to).collect();
        let mut callers: Vec<NodeId> = heard.iter().map(|(from, _)| *from).collect();
        for list in [&mut called, &mut callers] {
            list.sort_unstable();
            assert!(list.windows(2).all(|pair| pair[0] < pair[1]), "twice in a cycle: {list:?}");
        }
        assert_eq!(called, callers, "whoever was not called found nobody to call");
        assert!(called.len() as u32 >= nodes - 1, "{called:?}");
        full += u32::from(called.len() as u32 == nodes);
    }
    assert!(full > 180, "only {full} of 200 cycles were full");
}

/// A site gets j calls in a cycle with probability e^-1/j! (section 1.4). The tolerance is 4σ/√R over the cycles, plus
/// 0.0005 for finite n.
#[test]
#[ignore = "slow"]
fn incoming_calls_are_poisson() {
    let cycles = calls(SITES, 100, "");
    for j in 0..5 {
        let share = |heard: &Vec<(NodeId, NodeId)>| {
            let mut incoming = vec![0; SITES as usize];
            heard.iter().for_each(|(_, to)| incoming[to.index()] += 1);
            incoming.iter().filter(|&&calls| calls == j).count() as f64 / f64::from(SITES)
        };
        let shares: Sample = cycles.iter().map(share).collect();
        shares.is(&format!("{j} calls"), crate::laws::incoming(j), 0.000_5);
    }
}

/// Parts of 50 and 200 sites exchange 2·n₁n₂/(n₁+n₂) = 80 calls per cycle (section 3). The exact value divides by n - 1
/// instead of n. The tolerance is 4σ/√R.
#[test]
#[ignore = "slow"]
fn calls_over_a_cut() {
    let inside = |node: NodeId| node.number() <= 50;
    let crossing = |heard: Vec<(NodeId, NodeId)>| heard.iter().filter(|(a, b)| inside(*a) != inside(*b)).count() as f64;
    let found: Sample = calls(250, 400, "").into_iter().map(crossing).collect();
    found.is("calls", crate::laws::calls_over_a_cut(50, 200) * 250.0 / 249.0, 0.0);
}

/// Returns the uninformed fraction after each cycle, starting from exactly 0.5. To get there, it informs one half of
/// the cluster behind a partition, and then heals the partition.
fn tail_from_one_half(mode: &str, nodes: u32) -> Vec<f64> {
    let half = nodes / 2;
    let split = format!("0s partition 1-{half} | {}-{nodes}", half + 1);
    let lab = Lab::<Rumor>::new(nodes, &format!("{ROUNDS} mode={mode}"), &[&split, "0s inject 1"]);
    let mut run: Run = lab.begin(1);
    round_by_round(&mut run, |run| knowing(run) == f64::from(half));
    run.command("heal").expect("a cut heals");
    let mut tail = vec![0.5];
    round_by_round(&mut run, |run| {
        tail.push(1.0 - informed(run));
        all_know(run)
    });
    tail
}

/// Asserts that each cycle's uninformed fraction is `law` of the previous one, within four binomial standard deviations
/// plus one site. This overstates the deviation, because sites that share callers vary less.
#[track_caller]
fn follows(mode: &str, law: impl Fn(f64) -> f64) {
    let sites = 100_000;
    for step in tail_from_one_half(mode, sites).windows(2) {
        let want = law(step[0]);
        let deviation = (want * (1.0 - want) / f64::from(sites)).sqrt();
        close(mode, step[1], want, 4.0 * deviation + 1.0 / f64::from(sites));
    }
}

/// Pull anti-entropy (section 1.3) gives p' = p², so 0.25, 0.0625, 0.0039, and so on. Uses synchronous cycles among
/// 100,000 sites, no stop rule, and a tolerance of 4σ per cycle.
#[test]
#[ignore = "slow"]
fn tail_of_pull_anti_entropy() {
    follows("pull", crate::laws::pull_tail);
}

/// Push anti-entropy (section 1.3) gives p' = p(1-1/n)^(n(1-p)), which is p·e^-(1-p) to within 1/n: 0.303, 0.151,
/// 0.065, 0.025, and so on. The tolerance is 4σ per cycle.
#[test]
#[ignore = "slow"]
fn tail_of_push_anti_entropy() {
    follows("push", crate::laws::push_tail);
}
