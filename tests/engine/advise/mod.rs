//! The config advisor ("My cluster") reads a config correctly or asks for more information. The inputs are in
//! `tests/fixtures/configs/`.

#[cfg(feature = "cli")]
mod command_line;
mod decisive;
mod dependencies;
mod installations;
mod mentions;
mod reader;
mod redis_conf;

/// A row of `expected.txt`, or a heading of `snippets.txt`.
struct Case<'a> {
    input: &'a str,
    product: &'a str,
    knobs: &'a str,
    message: &'a str,
}

impl<'a> Case<'a> {
    fn parse(row: &'a str) -> Self {
        let cells: Vec<_> = row.split('|').map(str::trim).collect();
        Self { input: cells[0], product: cells[1], knobs: cells[2], message: cells[3] }
    }

    /// Describes how a parsed config differs from this case, if it does. Each of `knobs` has the form `name=value`.
    fn mismatch(&self, product: &str, knobs: &[String], messages: &str) -> Option<String> {
        let holds = |expected: &str| match expected.strip_suffix('-') {
            Some(unset) => !knobs.iter().any(|knob| knob.starts_with(unset)),
            None => knobs.iter().any(|knob| knob == expected),
        };
        let says = messages.contains(self.message) && messages.is_empty() == self.message.is_empty();
        let is_right = product == self.product && self.knobs.split_whitespace().all(holds) && says;
        (!is_right).then(|| format!("{}: {product} {knobs:?} {messages}", self.input))
    }
}
