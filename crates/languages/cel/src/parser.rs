//! A recursive descent parser that words its errors like cel-go's ANTLR parser.

use crate::Value;
use crate::ast::{Expr, Issue, Macro, Node};
use crate::lexer::{self, Kind, Token};

/// The maximum nesting depth.
const DEPTH_MAX: usize = 250;
/// The maximum length of an expression in code points.
const LENGTH_MAX: usize = 100_000;

const EXPRESSION_START: &str = "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, \
                                NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

type Parsed<T = Expr> = Result<T, Issue>;

struct Parser<'a> {
    tokens: Vec<Token<'a>>,
    next: usize,
    depth: usize,
}

pub(crate) fn parse(source: &str) -> Result<Expr, Vec<Issue>> {
    let length = source.chars().count();
    if length > LENGTH_MAX {
        let message =
            format!("expression code point size exceeds limit: size: {length}, limit {LENGTH_MAX}");
        return Err(vec![Issue { at: None, message }]);
    }
    let mut issues = Vec::new();
    let mut parser = Parser { tokens: lexer::tokenize(source, &mut issues), next: 0, depth: 0 };
    match parser.expression().and_then(|root| parser.close("<EOF>", "<EOF>").map(|()| root)) {
        Ok(root) if issues.is_empty() => return Ok(root),
        Ok(_) => {}
        Err(issue) => issues.push(issue),
    }
    Err(issues)
}

#[inline(never)]
fn node(node: Node, args: Vec<Expr>, at: usize) -> Parsed {
    let expr = Expr::new(node, args, at);
    match expr.height > DEPTH_MAX {
        true => Err(Issue { at: None, message: "max recursion depth exceeded".into() }),
        false => Ok(expr),
    }
}

#[inline(never)]
fn call(name: &str, args: Vec<Expr>, at: usize) -> Parsed {
    node(Node::Call { name: name.into(), is_method: false }, args, at)
}

fn precedence(operator: &str) -> Option<u8> {
    Some(match operator {
        "||" => 0,
        "&&" => 1,
        "==" | "!=" | "<" | "<=" | ">" | ">=" | "in" => 2,
        "+" | "-" => 3,
        "*" | "/" | "%" => 4,
        _ => return None,
    })
}

/// Joins the operands of `&&` or `||` into a balanced tree, so that long chains stay shallow.
fn balanced(name: &str, mut terms: Vec<(usize, Expr)>) -> Parsed {
    if terms.len() == 1 {
        return Ok(terms.remove(0).1);
    }
    let right = terms.split_off(terms.len().div_ceil(2));
    let at = right[0].0;
    call(name, vec![balanced(name, terms)?, balanced(name, right)?], at)
}

impl<'a> Parser<'a> {
    fn peek(&self, ahead: usize) -> Token<'a> {
        self.tokens[(self.next + ahead).min(self.tokens.len() - 1)]
    }

    fn take(&mut self, symbol: &str) -> bool {
        let found = self.peek(0).text == symbol;
        self.next += usize::from(found);
        found
    }

    #[inline(never)]
    fn unexpected(&self, is_extra: bool, expected: &str) -> Issue {
        let Token { text, at, .. } = self.peek(0);
        let what = if is_extra { "extraneous" } else { "mismatched" };
        Issue::new(at, format!("Syntax error: {what} input '{text}' expecting {expected}"))
    }

    /// Consumes the token that ends a construct.
    #[inline(never)]
    fn close(&mut self, symbol: &str, expected: &str) -> Parsed<()> {
        if self.take(symbol) {
            return Ok(());
        }
        let Token { kind, text, at } = self.peek(0);
        if kind == Kind::End && matches!(expected, "')'" | "']'") {
            return Err(Issue::new(at, format!("Syntax error: missing {expected} at '{text}'")));
        }
        Err(self.unexpected(self.peek(1).text == symbol, expected))
    }

    fn expression(&mut self) -> Parsed {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            let message = format!("expression recursion limit exceeded: {DEPTH_MAX}");
            return Err(Issue { at: None, message });
        }
        let mut expr = self.binary(0)?;
        let at = self.peek(0).at;
        if self.take("?") {
            let then = self.binary(0)?;
            self.close(":", "':'")?;
            expr = call("_?_:_", vec![expr, then, self.expression()?], at)?;
        }
        self.depth -= 1;
        Ok(expr)
    }

    fn binary(&mut self, lowest: u8) -> Parsed {
        let mut left = self.unary()?;
        loop {
            let Token { text, at, .. } = self.peek(0);
            let Some(level) = precedence(text).filter(|level| *level >= lowest) else {
                return Ok(left);
            };
            let name = if text == "in" { "@in".into() } else { format!("_{text}_") };
            if level > 1 {
                self.next += 1;
                left = call(&name, vec![left, self.binary(level + 1)?], at)?;
                continue;
            }
            let mut terms = vec![(at, left)];
            while self.take(text) {
                terms.push((self.tokens[self.next - 1].at, self.binary(level + 1)?));
            }
            left = balanced(&name, terms)?;
        }
    }

    fn unary(&mut self) -> Parsed {
        let Token { text, at, .. } = self.peek(0);
        let mut is_odd = false;
        while matches!(text, "!" | "-") && !self.at_negative_number() && self.take(text) {
            is_odd = !is_odd;
        }
        let mut operand = self.primary()?;
        while matches!(self.peek(0).text, "." | "[") {
            operand = self.member(operand)?;
        }
        if is_odd { call(&format!("{text}_"), vec![operand], at) } else { Ok(operand) }
    }

    fn at_negative_number(&self) -> bool {
        let number = self.peek(1);
        self.peek(0).text == "-"
            && number.kind == Kind::Number
            && !number.text.ends_with(['u', 'U'])
    }

    /// Parses one index, field selection or method call.
    fn member(&mut self, operand: Expr) -> Parsed {
        let Token { text, at, .. } = self.peek(0);
        self.next += 1;
        let is_optional = self.take("?");
        if text == "[" {
            let index = self.expression()?;
            self.close("]", "']'")?;
            return call(if is_optional { "_[?_]" } else { "_[_]" }, vec![operand, index], at);
        }
        let field = self.peek(0);
        if field.kind != Kind::Ident {
            let text = if field.kind == Kind::End { "" } else { field.text };
            return Err(Issue::new(
                field.at,
                format!("Syntax error: no viable alternative at input '.{text}'"),
            ));
        }
        self.next += 1;
        let open = self.peek(0).at;
        if is_optional {
            node(Node::OptionalSelect(field.text.into()), vec![operand], at)
        } else if self.take("(") {
            method(field.text, self.arguments(vec![operand])?, open)
        } else {
            node(Node::Select(field.text.into()), vec![operand], at)
        }
    }

    fn arguments(&mut self, mut args: Vec<Expr>) -> Parsed<Vec<Expr>> {
        let mut more = self.peek(0).text != ")";
        while more {
            args.push(self.expression()?);
            more = self.take(",");
        }
        self.close(")", "')'")?;
        Ok(args)
    }

    fn primary(&mut self) -> Parsed {
        let at = self.peek(0).at;
        if self.take("(") {
            let inner = self.expression()?;
            self.close(")", "')'")?;
            Ok(inner)
        } else if self.take("[") {
            self.collection(Node::List, at)
        } else if self.take("{") {
            self.collection(Node::Map, at)
        } else if self.take(".") || self.peek(0).kind == Kind::Ident {
            self.name()
        } else {
            self.literal()
        }
    }

    #[inline(never)]
    fn literal(&mut self) -> Parsed {
        let at = self.peek(0).at;
        let negative = self.at_negative_number() && self.take("-");
        let Token { kind, text, .. } = self.peek(0);
        let value = match (kind, text, lexer::quoted(text)) {
            (Kind::Number, ..) => lexer::number(text, negative)
                .map_err(|ty| Issue::new(at, format!("invalid {ty} literal")))?,
            (_, _, Some(Ok((value, _)))) => value,
            (_, "true" | "false", _) => Value::Bool(text == "true"),
            (_, "null", _) => Value::Null,
            _ => {
                let next = self.peek(1);
                let starts_operand = !matches!(next.kind, Kind::Symbol | Kind::End)
                    || matches!(
                        next.text,
                        "[" | "{" | "(" | "." | "-" | "!" | "true" | "false" | "null"
                    );
                return Err(self.unexpected(starts_operand, EXPRESSION_START));
            }
        };
        self.next += 1;
        node(Node::Literal(value), Vec::new(), at)
    }

    /// Parses a variable, a function call or the construction of an object.
    #[inline(never)]
    fn name(&mut self) -> Parsed {
        let Token { kind, text, at } = self.peek(0);
        if kind != Kind::Ident {
            return Err(self.unexpected(self.peek(1).kind == Kind::Ident, "IDENTIFIER"));
        }
        let mut len = 1;
        while self.peek(len).text == "." && self.peek(len + 1).kind == Kind::Ident {
            len += 2;
        }
        let brace = self.peek(len);
        if brace.text == "{" {
            let name: String = (0..len).map(|ahead| self.peek(ahead).text).collect();
            self.next += len + 1;
            return self.collection(Node::Object(name.into()), brace.at);
        }
        if crate::is_reserved(text) {
            return Err(Issue::new(at, format!("reserved identifier: {text}")));
        }
        self.next += 1;
        let open = self.peek(0).at;
        if !self.take("(") {
            return node(Node::Ident(text.into()), Vec::new(), at);
        }
        let mut args = self.arguments(Vec::new())?;
        if text != "has" || args.len() != 1 {
            return call(text, args, open);
        }
        match args.remove(0) {
            Expr { node: Node::Select(field), args, .. } => node(Node::Has(field), args, open),
            other => Err(Issue::new(other.at, "invalid argument to has() macro")),
        }
    }

    /// Parses the entries of a list, map or object, after its opening bracket.
    #[inline(never)]
    fn collection(&mut self, kind: Node, at: usize) -> Parsed {
        let is_list = matches!(kind, Node::List);
        let (end, expected) = if is_list { ("]", "{']', ','}") } else { ("}", "{'}', ','}") };
        let mut args = Vec::new();
        while self.peek(0).text != end {
            let is_optional = self.take("?");
            let key = self.peek(0);
            if let Node::Object(_) = kind {
                if key.kind != Kind::Ident {
                    return Err(
                        self.unexpected(false, "{'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}")
                    );
                }
                self.next += 1;
                args.push(Expr::new(
                    Node::Literal(Value::str(key.text)),
                    Vec::new(),
                    self.peek(0).at,
                ));
            } else if !is_list {
                args.push(self.expression()?);
            }
            if !is_list {
                self.close(":", "':'")?;
            }
            let value = self.expression()?;
            let value_at = value.at;
            args.push(if is_optional {
                node(Node::IfPresent, vec![value], value_at)?
            } else {
                value
            });
            if !self.take(",") {
                break;
            }
        }
        self.close(end, expected)?;
        node(kind, args, at)
    }
}

/// Builds a method call or expands a macro. `args` starts with the target.
#[inline(never)]
fn method(name: &str, mut args: Vec<Expr>, at: usize) -> Parsed {
    let (kind, count) = match (name, args.len() - 1) {
        ("all", len @ (2 | 3)) => (Macro::All, len - 1),
        ("exists", len @ (2 | 3)) => (Macro::Exists, len - 1),
        ("exists_one" | "existsOne", len @ (2 | 3)) => (Macro::ExistsOne, len - 1),
        ("filter", 2) => (Macro::Filter, 1),
        ("map", 2 | 3) => (Macro::Map, 1),
        ("sortBy", 2) => (Macro::SortBy, 1),
        ("optMap", 2) => (Macro::OptMap, 1),
        ("optFlatMap", 2) => (Macro::OptFlatMap, 1),
        ("transformList", 3 | 4) => (Macro::Map, 2),
        ("transformMap", 3 | 4) => (Macro::TransformMap, 2),
        ("transformMapEntry", 3 | 4) => (Macro::TransformMapEntry, 2),
        _ => return node(Node::Call { name: name.into(), is_method: true }, args, at),
    };
    let mut variables = Vec::new();
    for arg in args.drain(1..=count) {
        let message = match arg.node {
            Node::Ident(name) if variables.contains(&name) => {
                format!("duplicate variable name: {name}")
            }
            Node::Ident(name) => {
                variables.push(name);
                continue;
            }
            _ if matches!(name, "map" | "filter") => "argument is not an identifier".into(),
            _ => "argument must be a simple name".into(),
        };
        return Err(Issue::new(arg.at, message));
    }
    node(Node::Comprehension { kind, variables }, args, at)
}
