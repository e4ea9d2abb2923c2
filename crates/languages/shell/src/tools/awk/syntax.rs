//! The syntax tree of an awk program.

use std::rc::Rc;

use base::BTreeMap;
use base::posix_regex::Regex;

#[derive(Default)]
pub struct Program {
    pub rules: Vec<Rule>,
    pub functions: BTreeMap<String, Rc<Function>>,
}

pub struct Function {
    /// The names are `FUNCTION:PARAMETER`, in the body too, so that they can't hide a global variable.
    pub parameters: Vec<String>,
    pub body: Vec<Stmt>,
}

pub struct Rule {
    pub when: When,
    pub body: Vec<Stmt>,
}

pub enum When {
    Begin,
    End,
    Always,
    If(Expr),
    Range(Expr, Expr),
}

pub enum Stmt {
    Print(Print),
    System(Expr),
    Eval(Expr),
    If(Expr, Vec<Stmt>, Vec<Stmt>),
    Loop(Loop),
    Each(String, String, Vec<Stmt>),
    Delete(String, Vec<Expr>),
    Next,
    NextFile,
    Return(Option<Expr>),
    Break,
    Continue,
    Exit(Option<Expr>),
}

pub enum Expr {
    Number(f64),
    Text(String),
    Pattern(Regex),
    Var(String),
    Field(Box<Expr>),
    Item(String, Vec<Expr>),
    In(Vec<Expr>, String),
    Assign(Box<Expr>, char, Box<Expr>),
    Step(Box<Expr>, f64, bool),
    Not(Box<Expr>),
    If(Box<Expr>, Box<Expr>, Box<Expr>),
    And(Box<Expr>, Box<Expr>),
    Or(Box<Expr>, Box<Expr>),
    Join(Box<Expr>, Box<Expr>),
    Sum(char, Box<Expr>, Box<Expr>),
    Compare(&'static str, Box<Expr>, Box<Expr>),
    Matches(Box<Expr>, Box<Expr>, bool),
    /// `getline`, with its target and file.
    Getline(Option<Box<Expr>>, Option<Box<Expr>>),
    Builtin(String, Vec<Expr>),
    Call(String, Vec<Expr>),
}

/// A `while`, `do` or `for (;;)` loop.
pub struct Loop {
    pub initializer: Option<Expr>,
    pub condition: Expr,
    pub step: Option<Expr>,
    pub body: Vec<Stmt>,
    /// Whether the first iteration runs without checking the condition, as with `do`.
    pub runs_first: bool,
}

/// A `print` or `printf` statement.
#[derive(Default)]
pub struct Print {
    pub is_formatted: bool,
    pub values: Vec<Expr>,
    pub target: Option<(Redirection, Expr)>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Redirection {
    Write,
    Append,
    Pipe,
}
