//! Parses numbers in the formats that spreadsheets, R and pandas write.

const MISSING: [&str; 8] = ["", "nan", "na", "n/a", "#n/a", "<na>", "null", "none"];
const SEPARATORS: [char; 7] = ['.', ',', ' ', '\u{a0}', '\u{202f}', '\'', '’'];

pub fn is_missing(cell: &str) -> bool {
    MISSING.iter().any(|missing| cell.eq_ignore_ascii_case(missing))
}

/// Returns the decimal mark if `cell` determines it. `1,5` implies a comma, while `1,500` and `15` are ambiguous.
pub fn decimal_mark(cell: &str) -> Option<char> {
    match (parse_with(cell, '.'), parse_with(cell, ',')) {
        (Some(_), None) if cell.contains('.') => Some('.'),
        (None, Some(_)) if cell.contains(',') => Some(','),
        _ => None,
    }
}

/// Parses a finite, non-negative number. If the decimal mark is unknown, the value must not depend on it.
pub fn parse(cell: &str, mark: Option<char>) -> Option<f64> {
    match mark {
        Some(mark) => parse_with(cell, mark),
        None => parse_with(cell, '.').filter(|number| parse_with(cell, ',') == Some(*number)),
    }
}

fn parse_with(cell: &str, mark: char) -> Option<f64> {
    let (whole, fraction) = cell.split_once(mark).unwrap_or((cell, "0"));
    let number = match whole.split_once(SEPARATORS) {
        None if mark == '.' => cell.parse(),
        None => cell.replace(mark, ".").parse(),
        Some((first, rest)) => {
            let is_group = |group: &str| group.len() == 3 && group.bytes().all(|byte| byte.is_ascii_digit());
            if !(1..=3).contains(&first.len()) || first.starts_with('0') || !rest.split(SEPARATORS).all(is_group) {
                return None;
            }
            format!("{}.{fraction}", whole.replace(SEPARATORS, "")).parse()
        }
    };
    number.ok().filter(|number: &f64| number.is_finite() && *number >= 0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_ambiguous_number_needs_a_known_decimal_mark() {
        assert_eq!([Some('.'), Some(','), None].map(|mark| parse("1,960", mark)), [Some(1960.0), Some(1.96), None]);
        let cells = ["1,960", "0,960", "1.960,5", "1.5e-05", "2.990.173"];
        assert_eq!(cells.map(decimal_mark), [None, Some(','), Some(','), Some('.'), None]);
        assert_eq!(parse("1e+05", None), Some(100_000.0));
    }
}
