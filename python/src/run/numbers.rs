//! Python's arithmetic on integers and floats, and its formatting of floats.

use crate::tree::Operator;

/// Applies an arithmetic operator to two floats. Returns `None` for a division by zero.
pub(super) fn floats(operator: Operator, a: f64, b: f64) -> Option<f64> {
    match operator {
        Operator::Add => Some(a + b),
        Operator::Subtract => Some(a - b),
        Operator::Multiply => Some(a * b),
        Operator::Power => (a != 0.0 || b >= 0.0).then(|| libm::pow(a, b)),
        _ if b == 0.0 => None,
        Operator::Divide => Some(a / b),
        Operator::Remainder => Some(remainder(a, b)),
        _ => {
            let whole = (a - remainder(a, b)) / b;
            let floor = whole.floor();
            let floor = if whole - floor > 0.5 { floor + 1.0 } else { floor };
            // Keep the sign of a zero result, because Python prints `-0.0`.
            Some(if floor == 0.0 { 0.0_f64.copysign(a / b) } else { floor })
        }
    }
}

/// Returns Python's `a % b`, which has the sign of `b`.
fn remainder(a: f64, b: f64) -> f64 {
    let rest = a % b;
    if rest == 0.0 {
        0.0_f64.copysign(b)
    } else if (rest < 0.0) != (b < 0.0) {
        rest + b
    } else {
        rest
    }
}

/// Adds floats with Neumaier's compensation for rounding, as `sum()` does.
pub(super) fn compensated_sum(mut sum: f64, numbers: impl Iterator<Item = f64>) -> f64 {
    let mut error = 0.0;
    for number in numbers {
        let rounded = sum + number;
        error += if sum.abs() >= number.abs() { (sum - rounded) + number } else { (number - rounded) + sum };
        sum = rounded;
    }
    // Keep the sign of a zero, and do not turn an infinite sum into NaN.
    if error != 0.0 && error.is_finite() { sum + error } else { sum }
}

/// Applies an operator to two integers. Returns `None` on overflow. The caller handles `/` and division by zero.
pub(super) fn whole(operator: Operator, a: i64, b: i64) -> Option<i64> {
    match operator {
        Operator::Add => a.checked_add(b),
        Operator::Subtract => a.checked_sub(b),
        Operator::Multiply => a.checked_mul(b),
        Operator::FloorDivide => {
            let quotient = a.checked_div(b)?;
            Some(if a % b != 0 && (a < 0) != (b < 0) { quotient - 1 } else { quotient })
        }
        Operator::Remainder => {
            let rest = a.checked_rem(b)?;
            Some(if rest != 0 && (rest < 0) != (b < 0) { rest + b } else { rest })
        }
        Operator::Power => match (a, u32::try_from(b)) {
            (0 | 1, _) => Some(if b == 0 { 1 } else { a }),
            (-1, _) => Some(if b % 2 == 0 { 1 } else { -1 }),
            (_, Ok(b)) => a.checked_pow(b),
            _ => None,
        },
        Operator::BitAnd => Some(a & b),
        Operator::BitOr => Some(a | b),
        Operator::BitXor => Some(a ^ b),
        Operator::ShiftLeft if a == 0 => Some(0),
        Operator::ShiftLeft => {
            let shifted = a.checked_shl(u32::try_from(b).ok()?)?;
            (shifted >> b == a).then_some(shifted)
        }
        Operator::ShiftRight => Some(a >> b.clamp(0, 63)),
        Operator::Divide => None,
    }
}

/// Formats a float like Python's `repr()`, with the fewest digits that round-trip.
pub(crate) fn float_repr(number: f64) -> String {
    if number.is_nan() {
        return "nan".into();
    }
    if number.is_infinite() {
        return if number > 0.0 { "inf".into() } else { "-inf".into() };
    }
    let scientific = format!("{number:e}");
    let (digits, exponent) = scientific.split_once('e').unwrap_or((&scientific, "0"));
    let exponent: i32 = exponent.parse().unwrap_or_default();
    if (-4..16).contains(&exponent) {
        let plain = number.to_string();
        return if plain.contains('.') { plain } else { plain + ".0" };
    }
    let sign = if exponent < 0 { '-' } else { '+' };
    format!("{digits}e{sign}{:02}", exponent.abs())
}

/// Implements `round(number, places)`.
pub(super) fn rounded(number: f64, places: i64) -> f64 {
    if !number.is_finite() || places > 300 {
        return number;
    }
    if places < 0 {
        let unit = libm::pow(10.0, -places as f64);
        return (number / unit).round_ties_even() * unit;
    }
    format!("{number:.*}", places as usize).parse().unwrap_or(number)
}
