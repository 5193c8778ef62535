//! Native functions that only the library's Python code can call.

use super::builtins::{Builtin, builtins};
use super::{Args, Outcome, Run};
use crate::tree::Operator;
use crate::value::{Dict, Key, Object, Value, same};
use blake2::digest::block_api::{Buffer, VariableOutputCore};
use sha2::Digest;

#[rustfmt::skip]
pub(super) const INTRINSICS: &[Builtin] = builtins! {
    // Objects.
    "_annotations", 1..=1, |run, args| run.annotations(&args[0]);
    "_base", 1..=1, |run, args| Ok(run.memory.unwrapped(&args[0]));
    "_base_item", 2..=2, |run, args| run.base_item(&args[0], &args[1]);
    "_bind_fields", 5..=5, |run, args| run.bind_fields(args);
    "_bound", 2..=2, |run, args| run.new_object(Object::Method(args[1].clone(), "".into(), args[0].clone()));
    "_describe", 1..=1, |run, args| run.text(run.describe(&args[0]));
    "_factory", 1..=2, |run, args| Ok(run.default_factory(args));
    "_lookup", 2..=2, |run, args| run.raw_member(args);
    "_new", 1..=2, |run, args| run.new_instance(args[0].clone(), args.get(1).cloned().unwrap_or_default());
    "_new_class", 3..=3, |run, args| run.dynamic_class(args);
    "_range", 1..=1, |run, args| run.range_parts(&args[0]);
    "_set", 2..=3, |run, args| run.set_directly(args);
    "_tally", 2..=2, |run, args| run.tally(&args[0], &args[1]);
    // Argument checks.
    "_index", 1..=1, |run, args| run.require_int(&args[0]).map(Value::Int);
    "_real", 1..=1, |run, args| run.require_float(&args[0]).map(Value::Float);
    "_str", 1..=1, |run, args| run.string(&args[0]).map(Value::Text);
    // The node's state, errors and output.
    "_active_exception", 0..=0, |run, _| run.active_exception();
    "_deadlock", 1..=1, |run, args| run.abort("RuntimeError", &run.string(&args[0])?);
    "_function", 0..=0, |run, _| Ok(Value::Text(run.code(run.caller).name.clone()));
    "_line", 0..=0, |run, _| Ok(Value::Int(run.line.into()));
    "_refuse", 1..=2, |run, args| run.refuse_feature(args);
    "_state", 0..=0, |run, _| run.library_state();
    "_write", 1..=1, |run, args| run.output(&run.string(&args[0])?);
    // Encodings.
    "_digest", 3..=3, |run, args| run.digest(args);
    "_from_latin1", 1..=1, |run, args| run.string(&args[0]).map(Value::Bytes);
    "_hex", 1..=1, |run, args| run.hex(&args[0]);
    "_json_dumps", 8..=8, |run, args| run.json_dumps(args);
    "_json_loads", 1..=1, |run, args| run.json_loads(&args[0]);
    "_latin1", 1..=1, |run, args| run.latin1(&args[0]);
    "_utf8", 1..=1, |run, args| run.utf8(&args[0]);
    "_zlib_checksum", 3..=3, |run, args| run.zlib_checksum(args);
};

impl Run<'_> {
    pub fn library_state(&mut self) -> Outcome<Value> {
        if matches!(self.memory.state, Value::Unset) {
            self.memory.state = self.new_object(Object::Dict(Dict::default()))?;
        }
        Ok(self.memory.state.clone())
    }

    /// Returns a dict from a class's own annotated names to their markers, such as `ClassVar`.
    fn annotations(&mut self, class: &Value) -> Outcome<Value> {
        let mut dict = Dict::default();
        for (name, marker) in &self.code(self.as_class(class).map_or(0, |class| class.code)).annotations {
            dict.define(name, (*marker).into());
        }
        self.new_object(Object::Dict(dict))
    }

    /// Implements `_bind_fields(positional, names, optional, args, kwargs)`. Returns the arguments of a generated
    /// constructor by name, or `None` if they do not fit its parameters.
    fn bind_fields(&mut self, args: &[Value]) -> Outcome<Value> {
        let (positional, names, optional) = (self.items(&args[0])?, self.items(&args[1])?, self.items(&args[2])?);
        let (given, keywords) = (self.items(&args[3])?, self.dict_of(&args[4])?.entries);
        self.charge_steps(names.len() as u64 * optional.len() as u64 / 512)?;
        let count = given.len() + keywords.len();
        let values: Dict = positional.into_iter().map(Key).zip(given).chain(keywords).collect();
        let (bound, absent): (Vec<_>, Vec<_>) = names.into_iter().map(Key).partition(|name| values.contains_key(name));
        let fits = bound.len() == count && absent.iter().all(|name| optional.iter().any(|other| same(&name.0, other)));
        if fits { self.new_object(Object::Dict(values)) } else { Ok(Value::None) }
    }

    /// Returns the factory of a `defaultdict`, after setting it if one is given.
    fn default_factory(&mut self, args: &[Value]) -> Value {
        let Some(dict) = self.memory.entries_mut(&self.memory.unwrapped(&args[0])) else { return Value::None };
        if let Some(factory) = args.get(1) {
            dict.missing = factory.clone();
        }
        if matches!(dict.missing, Value::Unset) { Value::None } else { dict.missing.clone() }
    }

    /// Implements `type(name, bases, members)`.
    fn dynamic_class(&mut self, args: &[Value]) -> Outcome<Value> {
        let (name, plain, members) = (self.string(&args[0])?, self.items(&args[1])?, self.dict_of(&args[2])?);
        self.new_class(&name, 0, members, Args { plain, named: Vec::new() })
    }

    /// Looks up a member of a class without binding it. Returns `None` if it is missing or unsupported.
    fn raw_member(&mut self, args: &[Value]) -> Outcome<Value> {
        let member = self.lookup(&args[0], &self.string(&args[1])?);
        Ok(member.filter(|member| !matches!(member, Value::Missing(_))).unwrap_or(Value::None))
    }

    /// Adds 1 to the entry in `counts` of each of `items`.
    fn tally(&mut self, counts: &Value, items: &Value) -> Outcome<Value> {
        self.each(items, &mut |run, item| {
            let count = run.find_entry(counts, &item)?.unwrap_or(Value::Int(0));
            let count = run.operate(Operator::Add, count, Value::Int(1))?;
            run.insert(counts, item, count)
        })?;
        Ok(Value::None)
    }

    /// Subscripts `object` without calling a subclass's `__getitem__`.
    fn base_item(&mut self, object: &Value, index: &Value) -> Outcome<Value> {
        if self.has_specials(object) { self.base_entry(object, index) } else { self.entry(object, index) }
    }

    fn range_parts(&mut self, range: &Value) -> Outcome<Value> {
        let Some(Object::Range(range)) = self.memory.object(range) else { return Ok(Value::None) };
        self.tuple([range.start, range.stop, range.step].map(Value::Int).into())
    }

    /// Sets or deletes an attribute without calling `__setattr__` or `__delattr__`.
    fn set_directly(&mut self, args: &[Value]) -> Outcome<Value> {
        self.assign_attribute(&args[0], &self.string(&args[1])?, args.get(2).cloned().unwrap_or_default())?;
        Ok(Value::None)
    }

    fn refuse_feature(&mut self, args: &[Value]) -> Outcome<Value> {
        self.unsupported(&self.string(&args[0])?, args.get(1).and_then(Value::as_str).unwrap_or_default())
    }

    fn hex(&mut self, bytes: &Value) -> Outcome<Value> {
        let nibbles = self.buffer(bytes)?.into_iter().flat_map(|byte| [byte >> 4, byte & 15]);
        self.text(nibbles.filter_map(|nibble| char::from_digit(nibble.into(), 16)).collect::<String>())
    }

    fn latin1(&mut self, bytes: &Value) -> Outcome<Value> {
        let text: String = self.buffer(bytes)?.into_iter().map(char::from).collect();
        self.text(text)
    }

    /// Decodes UTF-8. Returns the offset of the first invalid byte if there is one.
    fn utf8(&mut self, bytes: &Value) -> Outcome<Value> {
        match std::str::from_utf8(&self.buffer(bytes)?) {
            Ok(text) => self.text(text),
            Err(error) => Ok(Value::Int(error.valid_up_to() as i64)),
        }
    }

    /// Implements `_digest(algorithm, chunks, size)`, the hash functions behind `hashlib`.
    fn digest(&mut self, args: &[Value]) -> Outcome<Value> {
        let (name, size, mut data) = (self.string(&args[0])?, self.require_int(&args[2])?, Vec::new());
        for chunk in self.items(&args[1])? {
            data.extend(self.buffer(&chunk)?);
        }
        self.charge_steps(8 + data.len() as u64 / 8)?;
        let digest = match &*name {
            "md5" => Some(md5::Md5::digest(&data).to_vec()),
            "sha1" => Some(sha1_smol::Sha1::from(&data).digest().bytes().to_vec()),
            "sha224" => Some(sha2::Sha224::digest(&data).to_vec()),
            "sha256" => Some(sha2::Sha256::digest(&data).to_vec()),
            "sha384" => Some(sha2::Sha384::digest(&data).to_vec()),
            "sha512" => Some(sha2::Sha512::digest(&data).to_vec()),
            "blake2b" => variable_digest::<blake2::Blake2bVarCore>(&data, size as u8),
            "blake2s" => variable_digest::<blake2::Blake2sVarCore>(&data, size as u8),
            _ => None,
        };
        match digest {
            Some(digest) => self.bytes(&digest),
            None => self.unsupported_name(&format!("hashlib.{name}")),
        }
    }

    /// Implements `_zlib_checksum(algorithm, data, start)`: Adler-32 or CRC-32, continued from the checksum `start`.
    fn zlib_checksum(&mut self, args: &[Value]) -> Outcome<Value> {
        static CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
        let (data, start) = (self.buffer(&args[1])?, self.require_int(&args[2])? as u32);
        if args[0].as_str() == Some("adler32") {
            let mut adler = adler2::Adler32::from_checksum(start);
            adler.write_slice(&data);
            return Ok(Value::Int(adler.checksum().into()));
        }
        // The crate expects the initial register unreflected and before the final inversion.
        let mut crc = CRC.digest_with_initial((!start).reverse_bits());
        crc.update(&data);
        Ok(Value::Int(crc.finalize().into()))
    }
}

fn variable_digest<H: VariableOutputCore>(data: &[u8], size: u8) -> Option<Vec<u8>> {
    let (mut core, mut buffer, mut digest) = (H::new(size.into()).ok()?, Buffer::<H>::default(), Default::default());
    buffer.digest_blocks(data, |blocks| core.update_blocks(blocks));
    core.finalize_variable_core(&mut buffer, &mut digest);
    Some(digest[..size.into()].to_vec())
}
