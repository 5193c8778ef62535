//! Assignment to and deletion of names, subscripts, attributes, slices and unpacking targets.

use super::{Frame, Outcome, Run};
use crate::tree::{Expr, Operator, Target};
use crate::value::{Object, Value};

impl Run<'_> {
    pub fn change(&mut self, target: &Target, operator: Operator, value: &Expr, frame: &mut Frame) -> Outcome<()> {
        match target {
            Target::Name(place) => {
                let old = self.read(*place, frame)?;
                let value = self.expression(value, frame)?;
                let new = self.change_by(operator, old, value)?;
                self.write(*place, new, frame);
                Ok(())
            }
            Target::Index(object, index) => {
                let object = self.expression(object, frame)?;
                let index = self.expression(index, frame)?;
                let old = self.entry(&object, &index)?;
                let value = self.expression(value, frame)?;
                let new = self.change_by(operator, old, value)?;
                self.set_entry(&object, index, new)
            }
            Target::Attribute(object, name) => {
                let object = self.expression(object, frame)?;
                let old = self.attribute(&object, name)?;
                let value = self.expression(value, frame)?;
                let new = self.change_by(operator, old, value)?;
                self.set_attribute(&object, name, new)
            }
            _ => self.unsupported("augmented assignment to a slice", ""),
        }
    }

    pub fn assign(&mut self, target: &Target, value: Value, frame: &mut Frame) -> Outcome<()> {
        match target {
            Target::Name(place) => self.write(*place, value, frame),
            Target::Index(object, index) => {
                let object = self.expression(object, frame)?;
                let index = self.expression(index, frame)?;
                self.set_entry(&object, index, value)?;
            }
            Target::Attribute(object, name) => {
                let object = self.expression(object, frame)?;
                self.set_attribute(&object, name, value)?;
            }
            Target::Slice(object, parts) => {
                let object = self.expression(object, frame)?;
                let (bounds, values) = (self.bounds(parts, frame)?, self.items(&value)?);
                self.replace(&object, &bounds, Some(values))?;
            }
            Target::Several(targets) => self.spread(targets, &value, frame)?,
            Target::Rest(_) => {
                return self.abort("SyntaxError", "starred assignment target must be in a list or tuple");
            }
        }
        Ok(())
    }

    /// Unpacks `value` into `targets`, as in `first, *others, last = value`.
    fn spread(&mut self, targets: &[Target], value: &Value, frame: &mut Frame) -> Outcome<()> {
        if !self.is_iterable(value) {
            return self.type_error("cannot unpack non-iterable {} object", &[value]);
        }
        let rest = targets.iter().position(|target| matches!(target, Target::Rest(_)));
        let mut values = Vec::new();
        if rest.is_some() || matches!(value, Value::Tuple(_)) {
            values = self.items(value)?;
        } else {
            self.exists(value, &mut |_, item| {
                values.push(item);
                Ok(values.len() > targets.len())
            })?;
        }
        if !self.fit(&mut values, targets.len(), rest)? {
            let hint =
                if matches!(value, Value::Text(_)) { "Use items() for the keys and values of a dict" } else { "" };
            let (expected, got) = (targets.len(), values.len());
            let says = match rest {
                Some(_) => format!("not enough values to unpack (expected at least {}, got {got})", expected - 1),
                None if got < expected => format!("not enough values to unpack (expected {expected}, got {got})"),
                None if matches!(value, Value::Tuple(_))
                    || matches!(self.memory.object(value), Some(Object::List(_) | Object::Dict(_))) =>
                {
                    format!("too many values to unpack (expected {expected}, got {})", self.length(value)?)
                }
                None => format!("too many values to unpack (expected {expected})"),
            };
            return self.fail("ValueError", format!("{says}\n{hint}"));
        }
        for (target, value) in targets.iter().zip(values) {
            self.assign(if let Target::Rest(target) = target { target } else { target }, value, frame)?;
        }
        Ok(())
    }

    /// Gathers the values for a starred target into a list. Returns whether there are then `count` values.
    pub fn fit(&mut self, values: &mut Vec<Value>, count: usize, star: Option<usize>) -> Outcome<bool> {
        if let Some((star, extra)) = star.zip((values.len() + 1).checked_sub(count)) {
            let middle = self.list(values.drain(star..star + extra).collect())?;
            values.insert(star, middle);
        }
        Ok(values.len() == count)
    }

    pub fn delete(&mut self, target: &Target, frame: &mut Frame) -> Outcome<()> {
        match target {
            Target::Name(place) => {
                self.read(*place, frame)?;
                self.write(*place, Value::Unset, frame);
                Ok(())
            }
            Target::Index(object, index) => {
                let object = self.expression(object, frame)?;
                let index = self.expression(index, frame)?;
                self.remove_entry(&object, &index).map(|_| ())
            }
            Target::Slice(object, parts) => {
                let object = self.expression(object, frame)?;
                let bounds = self.bounds(parts, frame)?;
                self.replace(&object, &bounds, None)
            }
            Target::Several(targets) => targets.iter().try_for_each(|target| self.delete(target, frame)),
            Target::Attribute(object, name) => {
                let object = self.expression(object, frame)?;
                self.set_attribute(&object, name, Value::Unset)
            }
            Target::Rest(_) => self.abort("SyntaxError", "cannot delete starred"),
        }
    }
}
