//! Builtins for sorting, `min` and `max`, random choices, peers and sending.

use super::{Args, Iter, Outcome, Range, Run};
use crate::tree::Comparison;
use crate::value::{Object, Value, whole};

impl Run<'_> {
    /// Returns the items of `source`, sorted according to the keyword arguments `key` and `reverse`.
    pub fn sorted(&mut self, source: &Value, args: &Args) -> Outcome<Vec<Value>> {
        let values = self.items(source)?;
        let keys = args
            .keyword("key")
            .map(|key| self.map_values(&values, &mut |run, value| run.apply(key, value)))
            .transpose()?;
        let keys = keys.as_ref().unwrap_or(&values);
        let reverse = args.keyword("reverse").map_or(Ok(false), |reverse| self.truth(reverse))?;
        // A bottom-up merge sort, because the standard library's sort cannot stop when a comparison raises.
        let mut places: Vec<usize> = (0..values.len()).collect();
        let mut width = 1;
        while width < places.len() {
            let mut merged = Vec::with_capacity(places.len());
            for rows in places.chunks(2 * width) {
                let (mut first, mut second) = rows.split_at(width.min(rows.len()));
                while let ([a, ..], [b, ..]) = (first, second) {
                    self.charge_steps(1)?;
                    let (left, right) = if reverse { (&keys[*a], &keys[*b]) } else { (&keys[*b], &keys[*a]) };
                    let row = if self.compare(Comparison::Less, left, right)? { &mut second } else { &mut first };
                    merged.push(row[0]);
                    *row = &row[1..];
                }
                merged.extend(first.iter().chain(second));
            }
            places = merged;
            width *= 2;
        }
        Ok(places.into_iter().map(|place| values[place].clone()).collect())
    }

    /// Implements `min` and `max`. The first of several equal values wins.
    pub fn extreme(&mut self, args: &Args, name: &str, beats: Comparison) -> Outcome<Value> {
        if let ([first, second], []) = (&args[..], &args.named[..]) {
            return Ok(if self.compare(beats, second, first)? { second } else { first }.clone());
        }
        let mut iter = match &args[..] {
            // Draining a generator at once is faster, and without a key function the program cannot tell.
            [source] if args.keyword("key").is_none() => Iter::over(self.items(source)?),
            [source] => self.iterate(source)?,
            values => Iter::over(values.to_vec()),
        };
        let (key, mut best) = (args.keyword("key").unwrap_or(&Value::None), None);
        while let Some(value) = self.pull(&mut iter)? {
            let rank = self.apply(key, &value)?;
            if best.as_ref().map_or(Ok(true), |(_, best)| self.compare(beats, &rank, best))? {
                best = Some((value, rank));
            }
        }
        let best = best.map(|(value, _)| value).or_else(|| args.keyword("default").cloned());
        best.map_or_else(|| self.fail("ValueError", format!("{name}() iterable argument is empty")), Ok)
    }

    /// Returns a random integer in `0..limit`.
    fn below(&mut self, limit: u64) -> u64 {
        ((u128::from(self.host.random()) * u128::from(limit)) >> 64) as u64
    }

    pub fn randrange(&mut self, range: Range) -> Outcome<Value> {
        match range.len() {
            0 => self.fail("ValueError", "empty range for randrange()"),
            length => Ok(Value::Int(range.at(self.below(length)))),
        }
    }

    pub fn randint(&mut self, args: &[Value]) -> Outcome<Value> {
        match (self.require_int(&args[0])?, self.require_int(&args[1])?) {
            (min, max) if min <= max => {
                let span = i128::from(max) - i128::from(min) + 1;
                let chosen = (u128::from(self.host.random()) * span as u128) >> 64;
                Ok(Value::Int((i128::from(min) + chosen as i128) as i64))
            }
            (min, max) => self.fail("ValueError", format!("empty range in randint({min}, {max})")),
        }
    }

    pub fn choice(&mut self, source: &Value) -> Outcome<Value> {
        let length = self.length(source)?;
        if length == 0 {
            return self.fail("IndexError", "Cannot choose from an empty sequence");
        }
        let index = self.below(length as u64);
        self.entry(source, &Value::Int(index as i64))
    }

    fn shuffled(&mut self, source: &Value) -> Outcome<Vec<Value>> {
        let mut values = self.items(source)?;
        self.charge_steps(values.len() as u64)?;
        for place in (1..values.len()).rev() {
            let other = self.below(place as u64 + 1) as usize;
            values.swap(place, other);
        }
        Ok(values)
    }

    /// Implements `random.choices`, which draws `k` values with replacement.
    pub fn choices(&mut self, args: &Args) -> Outcome<Value> {
        let count = args.keyword("k").map_or(Ok(1), |count| self.require_int(count))?.max(0);
        self.charge_memory(count.min(u32::MAX.into()) as u32)?;
        let chosen = (0..count).map(|_| self.choice(&args[0])).collect::<Outcome<_>>()?;
        self.list(chosen)
    }

    pub fn uniform(&mut self, args: &[Value]) -> Outcome<Value> {
        let (min, max) = (self.require_float(&args[0])?, self.require_float(&args[1])?);
        let share = (self.host.random() >> 11) as f64 / (1_u64 << 53) as f64;
        Ok(Value::Float(min + (max - min) * share))
    }

    pub fn sample(&mut self, args: &Args) -> Outcome<Value> {
        let Some(count) = args.argument(1, "k") else {
            return self.fail("TypeError", "Random.sample() missing 1 required positional argument: 'k'");
        };
        let population = self.memory.object(&self.memory.unwrapped(&args[0]));
        if !matches!(population, None | Some(Object::List(_) | Object::Range(_))) {
            return self.fail("TypeError", "Population must be a sequence.  For dicts or sets, use sorted(d).");
        }
        let mut values = self.shuffled(&args[0])?;
        match usize::try_from(self.require_int(count)?).ok() {
            Some(count) if count <= values.len() => {
                values.truncate(count);
                self.list(values)
            }
            _ => self.fail("ValueError", "Sample larger than population or is negative"),
        }
    }

    pub fn shuffle(&mut self, list: &Value) -> Outcome<Value> {
        *self.list_mut(&self.memory.unwrapped(list))? = self.shuffled(list)?;
        Ok(Value::None)
    }

    pub fn random_peers(&mut self, count: &Value) -> Outcome<Value> {
        let count = self.require_int(count)?.clamp(0, i32::MAX.into());
        let peers = self.host.peers(count as usize);
        self.charge_steps(peers.len() as u64 / 4)?;
        self.list(peers.into_iter().map(Value::Int).collect())
    }

    pub fn send(&mut self, args: &[Value]) -> Outcome<Value> {
        let Some(to) = whole(&self.memory.unwrapped(&args[0])) else {
            return self.type_error("send() argument 1 must be a peer's number, not {}", &[&args[0]]);
        };
        let message = self.copy_out(&args[1])?;
        let copy = self.tracer.is_some().then(|| (to, message.clone()));
        if let Err(says) = self.host.send(to, message) {
            return self.fail("ValueError", says);
        }
        if let Some(step) = self.tracer.as_mut().and_then(|tracer| tracer.current()) {
            step.sent.extend(copy);
        }
        Ok(Value::None)
    }
}
