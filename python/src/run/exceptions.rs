//! Raising and catching: exceptions, `try` and `with`.

use super::{Args, Flow, Frame, Run};
use crate::fault::{BIG_INTEGER, Fault, UNSUPPORTED, refusal};
use crate::stdlib::{advice, exception_name};
use crate::tree::{Expr, Statement, Target, Try};
use crate::value::Value;

pub(crate) type Outcome<T> = Result<T, Box<Error>>;

/// An exception on its way up the stack.
#[derive(Clone)]
pub(crate) struct Error {
    line: u32,
    /// The name of the builtin exception class, or "" if Python code raised the exception.
    name: &'static str,
    /// CPython's message. A hint may follow a newline; the program never sees the hint.
    message: String,
    /// The exception object. For the interpreter's own errors it is created when a handler needs it.
    pub value: Value,
    /// Whether the error ends the program without running any handler, as limits and unsupported features do.
    is_fatal: bool,
}

impl Error {
    /// Returns the message without its hint, if this is a `TypeError` that the interpreter raised.
    pub fn type_error_message(&self) -> Option<&str> {
        self.message.lines().next().filter(|_| self.name == "TypeError")
    }
}

impl Run<'_> {
    #[cold]
    #[inline(never)]
    fn error(&self, name: &'static str, message: &str, is_fatal: bool) -> Box<Error> {
        Box::new(Error { line: self.line, name, message: message.into(), value: Value::Unset, is_fatal })
    }

    /// Raises the builtin exception `name`.
    pub fn fail<T>(&self, name: &'static str, says: impl AsRef<str>) -> Outcome<T> {
        Err(self.error(name, says.as_ref(), false))
    }

    /// Raises a `TypeError`. Each `{}` in `template` stands for the type of one of `values`.
    pub fn type_error<T>(&self, template: &str, values: &[&Value]) -> Outcome<T> {
        Err(self.error_with_types(template, values))
    }

    #[cold]
    #[inline(never)]
    fn error_with_types(&self, template: &str, values: &[&Value]) -> Box<Error> {
        let fill = |text: String, value: &&Value| text.replacen("{}", self.type_name(value), 1);
        self.error("TypeError", &values.iter().fold(template.into(), fill), false)
    }

    /// Ends the program with a fault that it cannot catch.
    pub fn abort<T>(&self, name: &'static str, message: &str) -> Outcome<T> {
        Err(self.error(name, message, true))
    }

    /// Ends the program with an `UnsupportedFeature` fault, for valid Python that is not implemented.
    pub fn unsupported<T>(&self, feature: &str, advice: &str) -> Outcome<T> {
        self.abort(UNSUPPORTED, &refusal(feature, advice))
    }

    #[cold]
    pub fn unsupported_name(&self, name: &str) -> Outcome<Value> {
        self.unsupported(&format!("'{name}'"), advice::instead_of(name).unwrap_or_default())
    }

    pub fn overflow<T>(&self) -> Outcome<T> {
        self.unsupported(BIG_INTEGER, "")
    }

    #[cold]
    pub fn no_key(&mut self, key: &Value) -> Outcome<Value> {
        let mut error = self.error("KeyError", "", false);
        error.value = self.new_exception("KeyError", vec![key.clone()])?;
        Err(error)
    }

    /// Raises the `StopIteration` of an iterator that has ended with `result`.
    #[cold]
    pub fn stop_iteration(&mut self, result: Value) -> Outcome<Value> {
        let mut error = self.error("StopIteration", "", false);
        if !matches!(result, Value::None) {
            error.value = self.new_exception("StopIteration", vec![result])?;
        }
        Err(error)
    }

    fn new_exception(&mut self, name: &str, arguments: Vec<Value>) -> Outcome<Value> {
        let first = arguments.first().cloned().unwrap_or(Value::None);
        let (exception, arguments) = (self.new_instance(self.library.get(name), Value::Unset)?, self.tuple(arguments)?);
        self.store_attribute(&exception, &"args".into(), arguments)?;
        if name == "StopIteration" {
            self.store_attribute(&exception, &"value".into(), first)?;
        }
        Ok(exception)
    }

    /// Returns the exception object of `error`.
    fn exception(&mut self, error: &mut Error) -> Outcome<Value> {
        if matches!(error.value, Value::Unset) {
            error.value = self.new_exception(error.name, error.message.lines().take(1).map(Value::from).collect())?;
        }
        Ok(error.value.clone())
    }

    /// Catches the builtin exception `name` and returns `None` for it. Other outcomes pass through.
    pub fn rescue<T>(&self, outcome: Outcome<T>, name: &str) -> Outcome<Option<T>> {
        match outcome {
            Err(error) if !error.is_fatal && (error.name == name || self.is_a(&error.value, name)) => Ok(None),
            outcome => outcome.map(Some),
        }
    }

    /// Converts an uncaught exception into a [`Fault`].
    pub fn report(&mut self, error: Error) -> Box<Fault> {
        let Error { line, name, message, value, .. } = error;
        if !message.is_empty() || matches!(value, Value::Unset) {
            return Box::new(Fault { line, name, says: message.trim_end().replace('\n', ". ") });
        }
        let text = self.str_of(&value).unwrap_or_else(|_| "<exception str() failed>".into());
        let class = self.type_of(&value);
        let name = self.mro(&class).find_map(|class| exception_name(&class.name)).unwrap_or("Exception");
        let says = match self.type_name(&value) {
            own if own == name => text,
            own if text.is_empty() => own.into(),
            own => format!("{own}: {text}"),
        };
        Box::new(Fault { line, name, says })
    }

    #[inline(never)]
    pub(super) fn raise(&mut self, parts: &[Expr], frame: &mut Frame) -> Outcome<Flow> {
        let line = self.line;
        let values = self.all(parts, frame)?;
        let Some(first) = values.first() else {
            return self
                .caught
                .clone()
                .map_or_else(|| self.fail("RuntimeError", "No active exception to reraise"), Err);
        };
        let value = self.raisable(first)?;
        if let Some(cause) = values.get(1) {
            let cause = if matches!(cause, Value::None) { Value::None } else { self.raisable(cause)? };
            self.store_attribute(&value, &"__cause__".into(), cause)?;
        }
        Err(Box::new(Error { line, name: "", message: String::new(), value, is_fatal: false }))
    }

    fn raisable(&mut self, value: &Value) -> Outcome<Value> {
        if self.is_a(value, "BaseException") {
            Ok(value.clone())
        } else if self.derives(value, &self.library.get("BaseException")) {
            self.call(value, Args::default())
        } else {
            self.fail("TypeError", "exceptions must derive from BaseException")
        }
    }

    #[cold]
    pub(super) fn failed_assertion(&mut self, message: &[Expr], frame: &mut Frame) -> Outcome<Flow> {
        let (mut error, arguments) = (self.error("AssertionError", "", false), self.all(message, frame)?);
        error.value = self.new_exception("AssertionError", arguments)?;
        Err(error)
    }

    #[inline(never)]
    pub(super) fn attempt(&mut self, attempt: &Try, frame: &mut Frame) -> Outcome<Flow> {
        let flow = match self.block(&attempt.body, frame) {
            Ok(Flow::Next) => self.block(&attempt.otherwise, frame),
            Err(error) if !error.is_fatal => self.handle(attempt, error, frame),
            flow => flow,
        };
        if flow.as_ref().is_err_and(|error| error.is_fatal) {
            return flow;
        }
        match self.block(&attempt.finally, frame)? {
            Flow::Next => flow,
            other => Ok(other),
        }
    }

    fn handle(&mut self, attempt: &Try, mut error: Box<Error>, frame: &mut Frame) -> Outcome<Flow> {
        let exception = self.exception(&mut error)?;
        for handler in &attempt.handlers {
            self.set_line(handler.line);
            self.trace_line(frame, false);
            if let Some(classes) = &handler.catches {
                let classes = self.expression(classes, frame)?;
                if !self.catches(&classes, &exception)? {
                    continue;
                }
            }
            handler.name.iter().for_each(|name| self.write(*name, exception.clone(), frame));
            let outer = self.caught.replace(error);
            let flow = self.block(&handler.body, frame);
            self.caught = outer;
            handler.name.iter().for_each(|name| self.write(*name, Value::Unset, frame));
            return flow;
        }
        Err(error)
    }

    fn catches(&self, classes: &Value, exception: &Value) -> Outcome<bool> {
        let classes = if let Value::Tuple(tuple) = classes { &tuple.values } else { std::slice::from_ref(classes) };
        if !classes.iter().all(|class| self.derives(class, &self.library.get("BaseException"))) {
            return self.fail("TypeError", "catching classes that do not inherit from BaseException is not allowed");
        }
        Ok(classes.iter().any(|class| self.derives(&self.type_of(exception), class)))
    }

    #[inline(never)]
    pub(super) fn with(
        &mut self,
        manager: &Expr,
        target: Option<&Target>,
        body: &[Statement],
        frame: &mut Frame,
    ) -> Outcome<Flow> {
        let (line, manager) = (self.line, self.expression(manager, frame)?);
        let (Some(enter), Some(exit)) = (self.special(&manager, "__enter__"), self.special(&manager, "__exit__"))
        else {
            let missed = if self.special(&manager, "__exit__").is_none() { "__exit__" } else { "__enter__" };
            let says = format!("'{{}}' object does not support the context manager protocol (missed {missed} method)");
            return self.type_error(&says, &[&manager]);
        };
        let entered = self.invoke(&enter, &manager, Args::default())?;
        let assigned = target.map_or(Ok(()), |target| self.assign(target, entered, frame));
        let flow = assigned.and_then(|()| self.block(body, frame));
        self.line = line;
        let mut error = match flow {
            Ok(flow) => return self.invoke(&exit, &manager, Args::of(&[&Value::None; 3])).map(|_| flow),
            Err(error) if error.is_fatal => return Err(error),
            Err(error) => error,
        };
        let exception = self.exception(&mut error)?;
        let args = Args::of(&[&self.type_of(&exception), &exception, &self.library.get("types._TRACEBACK")]);
        let outer = self.caught.replace(error.clone());
        let suppresses = self.invoke(&exit, &manager, args);
        self.caught = outer;
        if self.truth(&suppresses?)? { Ok(Flow::Next) } else { Err(error) }
    }

    /// Returns the exception that is being handled and its line, or `None` and 0.
    pub fn active_exception(&mut self) -> Outcome<Value> {
        let (value, line) = self.caught.as_ref().map_or((Value::None, 0), |error| (error.value.clone(), error.line));
        self.tuple(vec![value, Value::Int(line.into())])
    }
}
