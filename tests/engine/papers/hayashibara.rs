//! Hayashibara, Défago, Yared, Katayama 2004, *The φ accrual failure detector* (SRDS).
//!
//! The paper's trace, a week of heartbeats from Switzerland to Japan, is not public. These tests simulate one with its
//! published statistics: a heartbeat every 103.5 ms, 0.4% loss, and a round-trip standard deviation of 27.3 ms.

use gossip_workshop::dice::{self, Dice, Purpose};
use gossip_workshop::kit::phi::{ArrivalWindow, exponential, normal};
use gossip_workshop::time::{Duration, Instant};

#[test]
fn phi_is_the_negative_log_of_the_tail_probability() {
    // Intervals have mean 1,000 and standard deviation 200. At the mean, phi is log10(2) = 0.30103.
    let printed = [
        (500.0, 0.00271),
        (1000.0, std::f64::consts::LOG10_2),
        (1200.0, 0.79955),
        (1400.0, 1.64302),
        (1600.0, 2.8697),
        (1800.0, 4.49933),
        (2000.0, 6.54265),
    ];
    for (silence, phi) in printed {
        assert!((normal(silence, 1000.0, 200.0) - phi).abs() < 1e-5, "at {silence}");
    }
}

#[test]
fn cassandra_convicts_after_a_fixed_multiple_of_the_mean_interval() {
    for (threshold, gaps) in [(5.0, 11.51), (8.0, 18.42), (10.0, 23.03), (12.0, 27.63), (16.0, 36.84)] {
        assert!((exponential(gaps, 1.0) - threshold).abs() < 0.01, "threshold {threshold}");
    }
}

/// Returns, for each threshold, the false positives per second and the mean detection time in milliseconds since the
/// last heartbeat.
fn watch(thresholds: [f64; 5]) -> ([f64; 5], [f64; 5]) {
    const BEATS: u64 = 400_000;
    let mut dice = Dice::new(1, Purpose::Network, 0);
    // The one-way variance is half that of a round trip.
    let strays = 27.3 / 2.0f64.sqrt();
    let at = |micros: f64| Instant::from_micros(micros as u64);
    let mut arrival_window = ArrivalWindow::new(at(0.0), Duration::from_micros(103_500), Duration::from_millis(20));
    let (mut last, mut mistakes, mut waits) = (0.0, [0.0; 5], [0.0; 5]);
    for beat in 1..=BEATS {
        let delay = 140.0 + strays * dice::normal(dice.unit(), dice.unit());
        let arrives = 1e3 * (103.5 * beat as f64 + delay);
        if dice.chance(0.004) || arrives < last {
            continue;
        }
        let is_late = |threshold: f64| arrival_window.normal(at(arrives)) > threshold;
        mistakes.iter_mut().zip(thresholds).for_each(|(count, threshold)| *count += f64::from(is_late(threshold)));
        arrival_window.beat(at(arrives), Duration::LONGEST);
        last = arrives;
        if beat % 10_000 == 0 {
            for (wait, threshold) in waits.iter_mut().zip(thresholds) {
                let silence = (0..).find(|ms| arrival_window.normal(at(last + 1e3 * f64::from(*ms))) > threshold);
                *wait += f64::from(silence.expect("some day")) / (BEATS / 10_000) as f64;
            }
        }
    }
    (mistakes.map(|count| count / (BEATS as f64 * 0.1035)), waits)
}

/// Figures 8 and 9: a higher threshold gives fewer false positives and slower detection. At a low threshold, jitter
/// alone causes false positives. From 12 on, even a lost heartbeat rarely does.
#[test]
#[ignore = "slow"]
fn a_higher_threshold_gives_fewer_false_positives_and_slower_detection() {
    let (mistakes, waits) = watch([1.0, 4.0, 8.0, 12.0, 16.0]);
    let lost = 0.004 / 0.1035;
    assert!(mistakes[0] > lost && mistakes[3] < lost / 10.0, "{mistakes:?} a second, and {lost} were lost");
    assert!(mistakes.windows(2).all(|pair| pair[1] <= pair[0]), "{mistakes:?}");
    assert!(waits.windows(2).all(|pair| pair[1] > pair[0]), "{waits:?}");
}

/// Section 2: with normally distributed intervals, a threshold of Φ gives one false positive in 10^Φ heartbeats.
#[test]
fn the_threshold_predicts_the_false_positive_rate() {
    const BEATS: u32 = 300_000;
    let mut dice = Dice::new(2, Purpose::Network, 0);
    let mut now = Instant::ZERO;
    let mut arrival_window = ArrivalWindow::new(now, Duration::from_secs(1), Duration::from_millis(200));
    let mut wrong = [0.0; 3];
    for _ in 0..BEATS {
        let gap = 1e6 + 2e5 * dice::normal(dice.unit(), dice.unit());
        now = now + Duration::from_micros(gap as u64);
        let phi = arrival_window.normal(now);
        wrong.iter_mut().zip([1.0, 2.0, 3.0]).for_each(|(count, threshold)| *count += f64::from(phi > threshold));
        arrival_window.beat(now, Duration::LONGEST);
    }
    for (count, share) in wrong.into_iter().zip([0.1, 0.01, 0.001]) {
        let expected = share * f64::from(BEATS);
        // Allow four standard deviations, plus 5% because the window's estimates of mean and deviation are off by about
        // 3%.
        assert!((count - expected).abs() < 4.0 * expected.sqrt() + 0.05 * expected, "{count} of {expected}");
    }
}
