//! A program as a tree, as the parser leaves it and the interpreter walks it.
//!
//! Chains such as `a + b - c` and `a.b[c](d)` are flat lists, so that the tree is only as deep as its brackets and blocks.

use crate::value::Value;
use std::rc::Rc;

/// Where a name's value lives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// Not known yet: the position of the name in the program's list. Only between parser and [`crate::scope`].
    Named(u16),
    /// In the frame of the function that runs.
    Local(u16),
    /// In the node's memory.
    Global(u16),
    /// A global name in library code: an index into the library's constants.
    Library(u16),
}

/// One function, or the program itself (the first).
#[derive(Clone, Debug, Default)]
pub(crate) struct Code {
    pub name: Rc<str>,
    /// Python's `__qualname__`.
    pub qualified: Rc<str>,
    /// The line of a function's `def`.
    pub line: u32,
    pub parameters: Vec<u16>,
    /// How many parameters come before `/`.
    pub positional_only: usize,
    /// How many parameters come before `*`.
    pub positional: usize,
    /// The indices of the parameters that have a default.
    pub optional: Vec<usize>,
    /// The defaults of a library function, which are constants.
    pub defaults: Vec<Value>,
    pub binding: Binding,
    pub is_generator: bool,
    /// The class body that encloses this function, for `super()`.
    pub owner: Option<u16>,
    /// A class body's annotated names, each with `ClassVar`, `InitVar`, `KW_ONLY` or "".
    pub annotations: Vec<(Rc<str>, &'static str)>,
    /// The line where each name in `bound` is first assigned.
    pub bound_at: Vec<u32>,
    /// The name and line of each assignment with `=` to a plain name.
    pub assignments: Vec<(u16, u32)>,
    /// The names that it or a function inside it reads.
    pub reads: Vec<u16>,
    /// `locals` as text; empty for a slot that has no name.
    pub local_names: Vec<Rc<str>>,
    /// Whether `*values` and `**named` follow the parameters, and take what is left.
    pub takes_more: [bool; 2],
    /// Whether it is the block of a class, whose names belong to that.
    pub is_class: bool,
    pub body: Vec<Statement>,
    /// Names that the function gives a value to, and those that it declares to be of outside.
    pub bound: Vec<u16>,
    pub globals: Vec<u16>,
    pub outer: Vec<u16>,
    /// The names of the frame's places.
    pub locals: Vec<u16>,
    /// Variables of the function around this one: place there, place here.
    pub shared: Vec<(u16, u16)>,
}

/// How a method of a library class binds to its receiver. Programs use the ordinary decorators instead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Binding {
    #[default]
    Instance,
    Class,
    Static,
    Property,
}

impl Code {
    /// Returns the docstring, or `None`.
    pub fn docstring(&self) -> Value {
        match self.body.first().map(|statement| &statement.kind) {
            Some(Kind::Expression(Expr::Constant(text @ Value::Text(_)))) => text.clone(),
            _ => Value::None,
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Statement {
    pub line: u32,
    pub kind: Kind,
}

#[derive(Clone, Debug)]
pub(crate) enum Kind {
    Expression(Expr),
    Assign(Vec<Target>, Expr),
    Change(Target, Operator, Expr),
    Return(Option<Expr>),
    /// Each branch has the line of its condition.
    If(Vec<(Expr, Vec<Statement>, u32)>, Vec<Statement>),
    While(Expr, Vec<Statement>, Vec<Statement>),
    For(Target, Expr, Vec<Statement>, Vec<Statement>),
    Break,
    Continue,
    Pass,
    Delete(Vec<Target>),
    Try(Box<Try>),
    /// The exception and its cause, as far as they are given.
    Raise(Vec<Expr>),
    Assert(Expr, Option<Expr>),
    With(Expr, Option<Target>, Vec<Statement>),
    Match(Expr, Vec<Case>),
    Yield(Expr),
}

#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub line: u32,
    pub pattern: Pattern,
    pub guard: Option<Expr>,
    pub body: Vec<Statement>,
}

#[derive(Clone, Debug)]
pub(crate) enum Pattern {
    Wildcard,
    /// `pattern as name`. A bare name is `_ as name`.
    Capture(Box<Pattern>, Place),
    Value(Expr),
    Or(Vec<Pattern>),
    /// The items, and the index of the starred one.
    Sequence(Vec<Pattern>, Option<usize>),
    /// The entries, and `**rest`.
    Mapping(Vec<(Expr, Pattern)>, Option<Place>),
    /// The class and its attributes; positional ones have no name.
    Class(Expr, Vec<(Option<Rc<str>>, Pattern)>),
}

#[derive(Clone, Debug)]
pub(crate) struct Try {
    pub body: Vec<Statement>,
    pub handlers: Vec<Handler>,
    pub otherwise: Vec<Statement>,
    pub finally: Vec<Statement>,
}

#[derive(Clone, Debug)]
pub(crate) struct Handler {
    /// The errors that it takes; all if there are none.
    pub catches: Option<Expr>,
    pub line: u32,
    pub name: Option<Place>,
    pub body: Vec<Statement>,
}

/// What can stand left of `=`.
#[derive(Clone, Debug)]
pub(crate) enum Target {
    Name(Place),
    Index(Expr, Expr),
    Attribute(Expr, Rc<str>),
    Slice(Expr, Box<[Option<Expr>; 3]>),
    Several(Vec<Target>),
    /// `*rest` among several.
    Rest(Box<Target>),
}

#[derive(Clone, Debug)]
pub(crate) enum Expr {
    Constant(Value),
    Name(Place),
    Chain(Box<Expr>, Vec<(Operator, Expr)>),
    Compare(Box<Expr>, Vec<(Comparison, Expr)>),
    And(Vec<Expr>),
    Or(Vec<Expr>),
    Not(Box<Expr>),
    /// `-`, `+` or `~`, and its operand.
    Unary(char, Box<Expr>),
    /// Condition, value, other value.
    If(Box<[Expr; 3]>),
    Postfix(Box<Expr>, Vec<Trailer>),
    List(Vec<Expr>),
    Tuple(Vec<Expr>),
    Set(Vec<Expr>),
    /// Keys and values; a [`Expr::Spread`] has no value of its own.
    Dict(Vec<(Expr, Expr)>),
    /// `*list` or `**dict`, inside brackets.
    Spread(Box<Expr>),
    Comprehension(Box<Comprehension>),
    /// A function's position in the program, and the defaults of its last parameters.
    Function(u16, Vec<Expr>),
    /// A class body, and its bases and keywords.
    Class(u16, Box<Arguments>),
    /// Decorators with their lines, and the function or class.
    Decorated(Vec<(Expr, u32)>, Box<Expr>),
    /// A generator expression: its body, which is one `for` statement, and that loop's iterable.
    Generator(u16, Box<Expr>),
    /// `super()` without arguments.
    Super,
    /// `name := value`.
    Named(Place, Box<Expr>),
    Format(Vec<Piece>),
}

#[derive(Clone, Debug)]
pub(crate) enum Trailer {
    Call(Arguments, u32),
    Method(Rc<str>, Arguments, u32),
    Attribute(Rc<str>),
    Index(Expr),
    Slice(Box<[Option<Expr>; 3]>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Arguments {
    pub plain: Vec<Expr>,
    /// A dict after `**` has no name.
    pub named: Vec<(Rc<str>, Expr)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    List,
    Set,
    Dict,
    /// Only until [`crate::scope`] turns it into an [`Expr::Generator`].
    Generator,
}

#[derive(Clone, Debug)]
pub(crate) struct Comprehension {
    pub shape: Shape,
    /// What is kept; of a dict the key.
    pub item: Expr,
    /// Of a dict.
    pub value: Option<Expr>,
    pub clauses: Vec<Clause>,
    /// The places of its own variables, which begin anew each time.
    pub own: Vec<u16>,
}

/// `for target in source if condition`.
#[derive(Clone, Debug)]
pub(crate) struct Clause {
    pub target: Target,
    pub source: Expr,
    pub conditions: Vec<Expr>,
}

/// A piece of an f-text.
#[derive(Clone, Debug)]
pub(crate) struct Piece {
    pub value: Expr,
    /// The letter after `!`.
    pub conversion: Option<char>,
    pub style: Vec<Piece>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    FloorDivide,
    Remainder,
    Power,
    BitOr,
    BitXor,
    BitAnd,
    ShiftLeft,
    ShiftRight,
}

/// Sign, meaning, and how strongly it binds.
pub(crate) const OPERATORS: [(&str, Operator, u8); 12] = [
    ("|", Operator::BitOr, 1),
    ("^", Operator::BitXor, 2),
    ("&", Operator::BitAnd, 3),
    ("<<", Operator::ShiftLeft, 4),
    (">>", Operator::ShiftRight, 4),
    ("+", Operator::Add, 5),
    ("-", Operator::Subtract, 5),
    ("*", Operator::Multiply, 6),
    ("/", Operator::Divide, 6),
    ("//", Operator::FloorDivide, 6),
    ("%", Operator::Remainder, 6),
    ("**", Operator::Power, 8),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Equal,
    Unequal,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    NotIn,
    Is,
    IsNot,
}
