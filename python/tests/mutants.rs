//! Fuzzes the interpreter by deleting, inserting and replacing words in valid programs. No mutant may panic or hang.

mod common;

use common::begin;
use small_python::{Data, STEPS};

const SOURCES: [&str; 5] = [
    include_str!("programs/starter.py"),
    include_str!("programs/solved.py"),
    include_str!("programs/habits.py"),
    include_str!("programs/objects.py"),
    include_str!("programs/typed.py"),
];

fn words(source: &'static str) -> Vec<&'static str> {
    source.split_inclusive([' ', '(', ')', '\n', ',', '.', '[', ']', ':', '\'', '{', '}']).collect()
}

/// Runs `cases` mutants generated from `seed`. Returns how many parsed and ran their top level without a fault.
fn search(seed: u64, cases: usize) -> usize {
    let all: Vec<&str> = SOURCES.into_iter().flat_map(words).collect();
    let mut state = seed;
    let mut below = |limit: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % limit
    };
    let mut ran = 0;
    for _ in 0..cases {
        let mut program = words(SOURCES[below(SOURCES.len())]);
        for _ in 0..=below(4) {
            let (at, word) = (below(program.len()), all[below(all.len())]);
            match below(3) {
                0 => drop(program.remove(at)),
                1 => program.insert(at, word),
                _ => program[at] = word,
            }
        }
        ran += usize::from(run_handlers(&program.concat()));
    }
    ran
}

/// Calls each handler of `program`. Returns `false` if the program fails to parse or start.
fn run_handlers(program: &str) -> bool {
    let Ok((program, mut memory, mut world)) = begin(program) else { return false };
    let news = Data::Dict([(Data::Text("x1".into()), Data::Int(2))].into());
    let calls: [(&str, &[Data]); 3] = [
        ("on_write", &[Data::Text("x2".into()), Data::Int(1)]),
        ("on_message", &[Data::Int(2), news]),
        ("on_tick", &[]),
    ];
    for (function, args) in calls {
        match program.call(&mut memory, &mut world, function, args) {
            Ok(steps) => assert!(steps <= STEPS),
            Err(fault) => assert!(!fault.says.is_empty() || matches!(fault.name, "AssertionError" | "StopIteration")),
        }
    }
    true
}

#[test]
#[ignore = "slow"]
fn no_mutant_makes_the_interpreter_panic_or_hang() {
    let ran = search(1, 5_000);
    assert!((500..4_500).contains(&ran), "{ran} of 5000 ran");
}

/// Run by `cargo xtask soak`, which sets the duration in minutes (`SOAK`) and the first seed (`SEED`).
#[test]
#[ignore = "a search for whoever has time"]
fn no_mutant_panics_or_hangs_in_a_soak_test() {
    let number = |name: &str| std::env::var(name).ok().and_then(|number| number.parse::<f64>().ok());
    let (minutes, seed) = (number("SOAK").unwrap_or(1.0), number("SEED").unwrap_or(1.0) as u64);
    let begun = std::time::Instant::now();
    let mut rounds = 0;
    while begun.elapsed().as_secs_f64() < 60.0 * minutes {
        search(seed.wrapping_add(rounds), 10_000);
        rounds += 1;
    }
    println!("{} programs from seed {seed} on, and none did", rounds * 10_000);
}
