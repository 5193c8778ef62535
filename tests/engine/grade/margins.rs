//! Checks that correct programs do not fail by bad luck. This takes minutes, so it runs only on request:
//!
//! `cargo test --profile optimized --test engine -- --ignored --nocapture grade::margins`
//!
//! `SEEDS` sets the runs per test, and `ONLY` selects the tests whose `challenge/test/file` contains its text.

use super::{SEED, SOLUTIONS, assignment};

/// Correct programs, by challenge, whose algorithms differ from those of the model solutions.
const DESIGNS: [(&str, &str); 12] = [
    ("anti-entropy", "right-pull-on-mismatch-a.py"),
    ("anti-entropy", "right-push-pull-a.py"),
    ("anti-entropy", "right-round-robin-a.py"),
    ("only-pull", "other-challenges/right-only-pull-a.py"),
    ("quiet", "other-challenges/right-quiet-a.py"),
    ("quiet", "other-challenges/right-quiet-b.py"),
    ("quiet", "other-challenges/right-quiet-c.py"),
    ("rumor", "other-challenges/right-rumor-a.py"),
    ("push-sum", "other-challenges/right-push-sum-a.py"),
    ("members", "other-challenges/right-members-a.py"),
    ("members", "other-challenges/right-members-b.py"),
    ("broadcast", "other-challenges/right-broadcast-a.py"),
];

#[test]
#[ignore = "takes minutes"]
fn correct_designs_pass_with_every_seed() {
    let seeds = std::env::var("SEEDS").map_or(1_000, |seeds| seeds.parse().expect("SEEDS is a number"));
    let only = std::env::var("ONLY").unwrap_or_default();
    let read =
        |file| std::fs::read_to_string(format!("{}/tests/fixtures/cases/programs/{file}", env!("CARGO_MANIFEST_DIR")));
    let designs = DESIGNS.map(|(challenge, file)| (challenge, file, read(file).expect(file)));
    let solutions = SOLUTIONS.map(|(challenge, program)| (challenge, "model solution", program.to_string()));
    let (mut checked, mut failed) = (0, 0);
    for (challenge, file, program) in designs.into_iter().chain(solutions) {
        for test in assignment(challenge).tests {
            let name = format!("{challenge}/{}/{file}", test.name);
            if name.contains(&only) {
                let result = test.grade(&program, seeds, SEED).expect(file);
                let says = result.failure.map(|failure| failure.says).unwrap_or_default();
                println!("{} of {seeds}  {name}  {says}", result.passed);
                (checked, failed) = (checked + 1, failed + seeds - result.passed);
            }
        }
    }
    assert!(checked > 0 && failed == 0, "{failed} runs failed in {checked} tests");
}
