//! The syntax tree, and compile errors with their positions.

use base::Str;

use crate::{Type, Value};

/// An expression.
#[derive(Clone, Debug)]
pub(crate) struct Expr {
    pub node: Node,
    /// The operands. Each [`Node`] says what they are.
    pub args: Vec<Expr>,
    /// The byte offset that errors point to.
    pub at: usize,
    /// The height of the tree, which the parser limits.
    pub height: usize,
    /// The type, once checked.
    pub ty: Type,
}

#[derive(Clone, Debug)]
pub(crate) enum Node {
    Literal(Value),
    Ident(Str),
    /// `operand.field`
    Select(Str),
    /// `operand.?field`
    OptionalSelect(Str),
    /// `has(operand.field)`
    Has(Str),
    /// A function or operator. A method's target is its first operand.
    Call {
        name: Str,
        is_method: bool,
    },
    /// A list of items.
    List,
    /// A map of alternating keys and values.
    Map,
    /// An object of the named type, with alternating field names and values.
    Object(Str),
    /// `?item` in a list, map or object, which is left out if it has no value.
    IfPresent,
    /// A macro over a range, with an optional filter and then a body.
    Comprehension {
        kind: Macro,
        variables: Vec<Str>,
    },
}

/// The macros that bind variables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Macro {
    All,
    Exists,
    ExistsOne,
    Filter,
    Map,
    SortBy,
    TransformMap,
    TransformMapEntry,
    OptMap,
    OptFlatMap,
}

impl Expr {
    pub fn new(node: Node, args: Vec<Expr>, at: usize) -> Expr {
        let height = 1 + args.iter().map(|arg| arg.height).max().unwrap_or(0);
        Expr { node, args, at, height, ty: Type::Dyn }
    }

    pub fn uses(&self, variable: &str) -> bool {
        matches!(&self.node, Node::Ident(name) if name == variable)
            || self.args.iter().any(|arg| arg.uses(variable))
    }

    /// Returns the text of a dotted name such as `google.protobuf.Duration`.
    pub fn qualified_name(&self) -> Option<String> {
        match &self.node {
            Node::Ident(name) => Some(name.to_string()),
            Node::Select(field) => Some(format!("{}.{field}", self.args[0].qualified_name()?)),
            _ => None,
        }
    }

    pub fn string_literal(&self) -> Option<&str> {
        match &self.node {
            Node::Literal(Value::Str(text)) => Some(text),
            _ => None,
        }
    }
}

/// A compile error.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Issue {
    /// The byte offset, or `None` if the error is about the whole expression.
    pub at: Option<usize>,
    pub message: String,
}

impl Issue {
    pub fn new(at: usize, message: impl Into<String>) -> Issue {
        Issue { at: Some(at), message: message.into() }
    }
}

/// The most errors that one report shows.
const ISSUES_MAX: usize = 100;

/// Formats errors in source order, each with its line and a caret.
pub(crate) fn report(source: &str, mut issues: Vec<Issue>) -> String {
    let hidden = issues.len().saturating_sub(ISSUES_MAX);
    issues.truncate(ISSUES_MAX);
    base::sort::by_key(&mut issues, |issue| issue.at);
    issues.dedup();
    let mut lines: Vec<String> = issues.iter().map(|issue| describe(source, issue)).collect();
    if hidden > 0 {
        lines.push(format!("{hidden} more errors were truncated"));
    }
    lines.join("\n")
}

fn describe(source: &str, Issue { at, message }: &Issue) -> String {
    let Some(at) = *at else { return format!("ERROR: <input>:-1:0: {message}") };
    let start = source[..at].rfind('\n').map_or(0, |end| end + 1);
    let row = source[..at].matches('\n').count() + 1;
    let dots: String =
        source[start..at].chars().map(|c| if c.is_ascii() { '.' } else { '．' }).collect();
    let caret = if source[at..].starts_with(|c: char| !c.is_ascii()) { '＾' } else { '^' };
    let line = source[start..].lines().next().unwrap_or_default().replace('\t', " ");
    let column = dots.chars().count() + 1;
    format!("ERROR: <input>:{row}:{column}: {message}\n | {line}\n | {dots}{caret}")
}
