//! Checks that the conditions that the Code view highlights agree with the values shown beside them.

use super::rules::{BUSY, NODES, begin, setup};
use crate::engine::reports::code::{CodeTrace, LineValue, LineView, ListingView};
use crate::protocol::NodeId;
use crate::registry::Registry;
use crate::report::listing::Relation;
use crate::time::{Instant, parse_duration};

/// Checks that each highlighted condition agrees with its operands, and that the highlighted lines follow one path
/// through each `if`.
pub fn a_lit_comparison_is_true_of_its_values(registry: &Registry) {
    for entry in registry.entries() {
        let mut run = begin(registry, &setup(entry, NODES, 1, &[], BUSY));
        let mut trace = CodeTrace::new(&*run, NodeId::new(2)).expect("node 2 exists");
        for step in 0..600 {
            run.advance(Instant::from_micros(step * 20_000), u64::MAX);
            let views = trace.advance(&*run, u32::MAX).expect("there is no event limit");
            for view in &views {
                assert_eq!(check_conditions(view), Ok(()), "{} at {}", entry.info.name, run.now());
            }
        }
    }
}

/// Applies the check of [`a_lit_comparison_is_true_of_its_values`] to one snapshot of a listing, for use in your own
/// tests.
///
/// # Errors
///
/// Describes the first highlighted line that is inconsistent.
pub fn check_conditions(view: &ListingView) -> Result<(), String> {
    for (position, line) in view.lines.iter().enumerate().filter(|(_, line)| line.lit) {
        let checked = check_values(line).and_then(|()| check_path(&view.lines[..position], line));
        checked.map_err(|reason| format!("{}: {reason}: {line:?}", view.id))?;
    }
    Ok(())
}

fn check_values(line: &LineView) -> Result<(), &'static str> {
    let (Some(holds), Some(LineValue { kind, texts, numbers, .. })) = (line.holds, &line.value) else { return Ok(()) };
    let [left, right] = numbers[..] else { return Ok(()) };
    let is_true = match *kind {
        "newer" | "known" => left > right,
        "share" => 2.0 * left > right,
        "numbers" | "durations" => {
            let relations = [Relation::Less, Relation::Greater, Relation::AtLeast];
            let relation = relations.into_iter().find(|one| one.symbol() == texts[0]).ok_or("unknown operator")?;
            check_text(&line.text, relation, right)?;
            relation.holds(left, right)
        }
        _ => return Ok(()),
    };
    // In a compound condition, another operand may have decided the outcome.
    let is_excused = line.text.contains(if holds { " or " } else { " and " });
    if is_true == holds || is_excused { Ok(()) } else { Err("the values give the other outcome") }
}

/// Checks that a line's operator matches `relation`, and that a constant after the operator equals `right`.
fn check_text(text: &str, relation: Relation, right: f64) -> Result<(), &'static str> {
    let is_operator = |word: &&str| ["<", "<=", ">", ">=", "==", "!="].contains(word);
    let mut words = text.split([' ', ':']).skip_while(|word| !is_operator(word));
    let Some(operator) = words.next() else { return Ok(()) };
    let constant =
        words.next().and_then(|word| word.parse().ok().or(parse_duration(word).map(|time| time.micros() as f64)));
    if operator != relation.symbol() {
        Err("the text has another operator")
    } else if constant.is_some_and(|constant| constant != right) {
        Err("the text has another constant")
    } else {
        Ok(())
    }
}

/// Checks that a line is not nested in a false condition, or in the `elif` or `else` of a true one.
fn check_path(above: &[LineView], line: &LineView) -> Result<(), &'static str> {
    let indent = |line: &LineView| line.text.len() - line.text.trim_start().len();
    let is_alternative = |line: &LineView| ["elif ", "else:"].iter().any(|word| line.text.trim().starts_with(word));
    let mut inner = line;
    for outer in above.iter().rev() {
        if indent(outer) < indent(inner) {
            if outer.holds == Some(false) {
                return Err("it is inside a condition that failed");
            }
            inner = outer;
        } else if indent(outer) == indent(inner) && is_alternative(inner) {
            if outer.lit && outer.holds != Some(false) {
                return Err("an earlier branch is lit too");
            }
            inner = outer;
        }
    }
    Ok(())
}
