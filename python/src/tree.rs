//! The syntax tree, which the parser builds and the interpreter walks.
//!
//! Chains such as `a + b - c` and `a.b[c](d)` are flat lists, so that the tree is only as deep as its brackets and blocks.

use crate::value::Value;
use std::rc::Rc;

/// The location of a variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// An unresolved name, as its index in the table of names. [`crate::scope`] replaces it after parsing.
    Named(u16),
    /// A slot in the frame of the running function.
    Local(u16),
    /// An index into the node's global variables.
    Global(u16),
    /// A global name in library code: an index into the library's constants.
    Library(u16),
}

/// The code of a function, a class body, or the program's top level, which has index 0.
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
    /// The names that this function or a nested one reads.
    pub reads: Vec<u16>,
    /// The name of each slot in the frame, as text. Empty for a slot that has no name.
    pub local_names: Vec<Rc<str>>,
    /// Whether the function takes `*args`, and whether it takes `**kwargs`.
    pub takes_more: [bool; 2],
    /// Whether this is a class body, whose variables become the members of the class.
    pub is_class: bool,
    pub body: Vec<Statement>,
    /// The names that the function binds. The next two fields list those that it declares `global` and `nonlocal`.
    pub bound: Vec<u16>,
    pub globals: Vec<u16>,
    pub outer: Vec<u16>,
    /// The name of each slot in the frame.
    pub locals: Vec<u16>,
    /// The captured variables, each as its slot in the enclosing frame and its slot in this one.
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
    /// The `if` and `elif` branches, each with its condition, body and line, and then the `else` body.
    If(Vec<(Expr, Vec<Statement>, u32)>, Vec<Statement>),
    While(Expr, Vec<Statement>, Vec<Statement>),
    For(Target, Expr, Vec<Statement>, Vec<Statement>),
    Break,
    Continue,
    Pass,
    Delete(Vec<Target>),
    Try(Box<Try>),
    /// The operands of `raise`: none, the exception, or the exception and its cause.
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
    /// The exception classes to catch, or `None` for a bare `except`.
    pub catches: Option<Expr>,
    pub line: u32,
    pub name: Option<Place>,
    pub body: Vec<Statement>,
}

/// The target of an assignment.
#[derive(Clone, Debug)]
pub(crate) enum Target {
    Name(Place),
    Index(Expr, Expr),
    Attribute(Expr, Rc<str>),
    Slice(Expr, Box<[Option<Expr>; 3]>),
    Several(Vec<Target>),
    /// A starred target, as in `first, *rest = values`.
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
    /// A conditional expression: the condition, the value if true, and the value if false.
    If(Box<[Expr; 3]>),
    Postfix(Box<Expr>, Vec<Trailer>),
    List(Vec<Expr>),
    Tuple(Vec<Expr>),
    Set(Vec<Expr>),
    /// Keys and values. For `**other`, the key is an [`Expr::Spread`] and the value is a placeholder.
    Dict(Vec<(Expr, Expr)>),
    /// `*list` or `**dict`, inside brackets.
    Spread(Box<Expr>),
    Comprehension(Box<Comprehension>),
    /// A function definition: its code index, and the default values of its parameters.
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
    /// Keyword arguments. A `**dict` argument has an empty name.
    pub named: Vec<(Rc<str>, Expr)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    List,
    Set,
    Dict,
    /// A generator expression, until [`crate::scope`] turns it into an [`Expr::Generator`].
    Generator,
}

#[derive(Clone, Debug)]
pub(crate) struct Comprehension {
    pub shape: Shape,
    /// The element expression, or the key in a dict comprehension.
    pub item: Expr,
    /// The value expression of a dict comprehension.
    pub value: Option<Expr>,
    pub clauses: Vec<Clause>,
    /// The frame slots of the comprehension's variables, which are reset each time it runs.
    pub own: Vec<u16>,
}

/// One `for target in source if condition` clause of a comprehension.
#[derive(Clone, Debug)]
pub(crate) struct Clause {
    pub target: Target,
    pub source: Expr,
    pub conditions: Vec<Expr>,
}

/// A literal part or a replacement field of an f-string.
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

/// Each binary operator with its symbol and precedence. Higher binds tighter.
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
