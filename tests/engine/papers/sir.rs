//! The SIR model of Kermack and McKendrick 1927: each infective node makes R₀ contacts on average, and then stops.
//!
//! An update either dies out early or reaches the final size z = 1 - e^(-R₀z), and almost never stops in between.
//! Bimodal Multicast (Birman et al. 1999) is named after this distribution.

use super::lab::{POISSON, ROUNDS, Sample, close, informed, quiet, rumor};
use crate::sampling::only_rows;

/// With f contacts per node, R₀ = f(1 - loss). Runs that take off reach the final size within 4σ/√R + 1/n. The fraction
/// that dies out is the extinction probability of a branching process, the root of q = (loss + (1-loss)q)^f.
#[test]
#[ignore = "slow"]
fn lossy_contacts_give_a_bimodal_final_size() {
    let nodes = 1_000;
    // R₀ is 1.5, 2, 2.5 and 3. The final sizes are the standard tabulated values.
    for (fanout, loss, size) in
        only_rows(&[1], [(3, 0.5, 0.58281), (4, 0.5, 0.79681), (5, 0.5, 0.89264), (4, 0.25, 0.94048)])
    {
        let knobs = format!("{ROUNDS} fanout={fanout} stop=sends k={fanout} loss={loss}");
        let shares = rumor(nodes, &knobs).runs(300, quiet, informed);
        let (died, took): (Vec<f64>, Vec<f64>) = shares.into_iter().partition(|share| *share < size / 3.0);
        assert!(died.iter().all(|share| *share < 0.1) && took.iter().all(|share| *share > size - 0.2));
        let name = format!("R₀ = {}", f64::from(fanout) * (1.0 - loss));
        let runs = (died.len() + took.len()) as f64;
        Sample::from_iter(took).is(&name, size, 1.0 / f64::from(nodes));
        let mut extinct = 0.0f64;
        (0..200).for_each(|_| extinct = (loss + (1.0 - loss) * extinct).powi(fanout));
        let error = 4.0 * (extinct * (1.0 - extinct) / runs).sqrt();
        close(&format!("{name}, died out"), died.len() as f64 / runs, extinct, error);
    }
}

/// Stopping with probability 1/k after each contact gives R₀ = k. Every node makes at least one contact, so updates
/// rarely die out. The tolerance is 4σ/√R + 2/n, because slightly more nodes are missed at finite n.
#[test]
#[ignore = "slow"]
fn only_the_mean_number_of_contacts_counts() {
    for (k, size) in only_rows(&[0], [(2, 0.79681), (3, 0.94048), (4, 0.98017)]) {
        let knobs = format!("{POISSON} stop=coin feedback=false k={k}");
        let shares: Sample = rumor(1_000, &knobs).runs(200, quiet, informed).into_iter().collect();
        shares.is(&format!("R₀ = {k}"), size, 0.002);
    }
}
