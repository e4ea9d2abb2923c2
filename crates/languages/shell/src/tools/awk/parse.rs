//! Parses awk programs into syntax trees.

use base::posix_regex::Regex;

use super::builtins;
use super::syntax::{Expr, Function, Print, Program, Redirection, Rule, Stmt, When};
use super::value::leading_number;
use crate::tools::unescape;

type Parsed<T> = Result<T, String>;

const DEPTH_MAX: usize = 60;

pub fn program(text: &str) -> Parsed<Program> {
    let mut parser = Parser { text, ..Parser::default() };
    let mut program = Program::default();
    loop {
        parser.lines();
        if parser.rest().is_empty() {
            return match parser.calls.iter().find(|name| !program.functions.contains_key(**name)) {
                Some(name) => Err(format!("cmd. line:1: Call to undefined function '{name}'")),
                None => Ok(program),
            };
        }
        if parser.word("function") {
            let name = parser.take_name()?;
            program.functions.insert(name.into(), parser.function(name)?.into());
            continue;
        }
        let when = if parser.word("BEGIN") {
            When::Begin
        } else if parser.word("END") {
            When::End
        } else if parser.rest().starts_with('{') {
            When::Always
        } else {
            let first = parser.expr()?;
            if parser.eat(",") { When::Range(first, parser.expr()?) } else { When::If(first) }
        };
        parser.space();
        let body = match parser.rest().starts_with('{') {
            true => parser.block()?,
            false => {
                vec![Stmt::Print(Print { is_formatted: false, values: Vec::new(), target: None })]
            }
        };
        program.rules.push(Rule { when, body });
    }
}

#[derive(Default)]
struct Parser<'a> {
    text: &'a str,
    at: usize,
    depth: usize,
    /// Whether the parser is inside `print`, where `>` is a redirection.
    in_print: bool,
    /// The name and parameters of the function that is being parsed.
    scope: (&'a str, Vec<&'a str>),
    /// The user-defined functions that are called.
    calls: Vec<&'a str>,
}

impl<'a> Parser<'a> {
    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn space(&mut self) {
        loop {
            let rest = self.rest();
            if let Some(c) = rest.chars().next().filter(|c| " \t\r".contains(*c)) {
                self.at += c.len_utf8();
            } else if rest.starts_with("\\\n") {
                self.at += 2;
            } else if rest.starts_with('#') {
                self.at += rest.find('\n').unwrap_or(rest.len());
            } else {
                return;
            }
        }
    }

    fn lines(&mut self) {
        self.space();
        while self.rest().starts_with(['\n', ';']) {
            self.at += 1;
            self.space();
        }
    }

    fn eat(&mut self, what: &str) -> bool {
        self.space();
        let fits = self.rest().starts_with(what);
        self.at += if fits { what.len() } else { 0 };
        fits
    }

    fn need(&mut self, what: &str) -> Parsed<()> {
        if self.eat(what) {
            return Ok(());
        }
        let near: String = self.rest().chars().take(12).collect();
        Err(format!("cmd. line:1: Unexpected token near '{near}', '{what}' is missing"))
    }

    /// Peeks at the next identifier.
    fn name(&mut self) -> &'a str {
        self.space();
        let rest = self.rest();
        if rest.starts_with(|c: char| c.is_ascii_digit()) {
            return "";
        }
        &rest[..rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len())]
    }

    fn word(&mut self, word: &str) -> bool {
        let fits = self.name() == word;
        self.at += if fits { word.len() } else { 0 };
        fits
    }

    /// Skips the newlines that may follow `,`, `&&`, `||` or a condition.
    fn newlines(&mut self) {
        while self.eat("\n") {}
    }

    /// Consumes an operator, and any newlines after it.
    fn continues(&mut self, op: &str) -> bool {
        let fits = self.eat(op);
        if fits {
            self.newlines();
        }
        fits
    }

    fn take_name(&mut self) -> Parsed<&'a str> {
        let name = self.name();
        self.at += name.len();
        match self.rest().chars().next() {
            _ if !name.is_empty() => Ok(name),
            Some(found) => Err(format!("cmd. line:1: Unexpected token '{found}'")),
            None => Err("unexpected end of program".into()),
        }
    }

    /// Consumes the name of a variable or array.
    fn variable(&mut self) -> Parsed<String> {
        let name = self.take_name()?;
        let (function, parameters) = &self.scope;
        Ok(if parameters.contains(&name) { format!("{function}:{name}") } else { name.into() })
    }

    /// Parses one level of nesting.
    fn nested<T>(&mut self, parse: fn(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.depth >= DEPTH_MAX {
            return Err("program is nested too deeply".into());
        }
        self.depth += 1;
        let parsed = parse(self);
        self.depth -= 1;
        parsed
    }

    fn function(&mut self, name: &'a str) -> Parsed<Function> {
        self.need("(")?;
        let mut names = Vec::new();
        while !self.eat(")") {
            names.push(self.take_name()?);
            self.continues(",");
        }
        let parameters = names.iter().map(|parameter| format!("{name}:{parameter}")).collect();
        self.scope = (name, names);
        self.newlines();
        let body = self.block()?;
        self.scope = Default::default();
        Ok(Function { parameters, body })
    }

    fn block(&mut self) -> Parsed<Vec<Stmt>> {
        self.need("{")?;
        let mut body = Vec::new();
        loop {
            self.lines();
            if self.eat("}") {
                return Ok(body);
            }
            body.push(self.nested(Parser::stmt)?);
        }
    }

    /// Parses a block, a single statement or an empty one.
    fn body(&mut self) -> Parsed<Vec<Stmt>> {
        self.newlines();
        match self.rest().chars().next() {
            Some('{') => self.block(),
            Some(';') => Ok(Vec::new()),
            _ => Ok(vec![self.nested(Parser::stmt)?]),
        }
    }

    fn parenthesized(&mut self) -> Parsed<Expr> {
        self.need("(")?;
        let value = self.expr()?;
        self.need(")")?;
        Ok(value)
    }

    fn stmt(&mut self) -> Parsed<Stmt> {
        let name = self.name();
        let start = self.at;
        self.at += name.len();
        Ok(match name {
            "print" | "printf" => Stmt::Print(self.print(name == "printf")?),
            "system" => Stmt::System(self.parenthesized()?),
            "if" => {
                let (test, yes) = (self.parenthesized()?, self.body()?);
                let here = self.at;
                self.lines();
                if self.word("else") {
                    Stmt::If(test, yes, self.body()?)
                } else {
                    self.at = here;
                    Stmt::If(test, yes, Vec::new())
                }
            }
            "while" => {
                let test = self.parenthesized()?;
                Stmt::Loop { first: None, test, next: None, body: self.body()?, tested: true }
            }
            "do" => {
                let body = self.body()?;
                self.lines();
                self.need("while")?;
                let test = self.parenthesized()?;
                Stmt::Loop { first: None, test, next: None, body, tested: false }
            }
            "for" => self.each()?,
            "delete" => {
                let array = self.variable()?;
                let key = if self.eat("[") { self.list("]")? } else { Vec::new() };
                Stmt::Delete(array, key)
            }
            "next" => Stmt::Next,
            "nextfile" => Stmt::NextFile,
            "break" => Stmt::Break,
            "continue" => Stmt::Continue,
            "exit" => Stmt::Exit(if self.ends() { None } else { Some(self.expr()?) }),
            "return" => Stmt::Return(if self.ends() { None } else { Some(self.expr()?) }),
            "" if self.rest().starts_with('{') => {
                Stmt::If(Expr::Number(1.0), self.block()?, Vec::new())
            }
            _ => {
                self.at = start;
                Stmt::Eval(self.expr()?)
            }
        })
    }

    fn print(&mut self, is_formatted: bool) -> Parsed<Print> {
        let start = self.at;
        let mut values = Vec::new();
        self.in_print = true;
        if self.eat("(") && self.closes_statement() {
            values = self.list(")")?;
        } else {
            self.at = start;
            while values.is_empty() && !self.ends() || self.continues(",") {
                values.push(self.expr()?);
            }
        }
        let operators =
            [(">>", Redirection::Append), (">", Redirection::Write), ("|", Redirection::Pipe)];
        let target = match operators.into_iter().find(|(op, _)| self.eat(op)) {
            Some((_, kind)) => Some((kind, self.joined()?)),
            None => None,
        };
        self.in_print = false;
        Ok(Print { is_formatted, values, target })
    }

    /// Returns whether the parenthesis just opened closes at the end of the statement, as in
    /// `print("a", "b")`.
    fn closes_statement(&self) -> bool {
        let (mut depth, mut quoted, mut before) = (1, false, ' ');
        for (at, c) in self.rest().char_indices() {
            match c {
                '"' if before != '\\' => quoted = !quoted,
                '(' if !quoted => depth += 1,
                ')' if !quoted => depth -= 1,
                _ => {}
            }
            if depth == 0 {
                let after = self.rest()[at + 1..].trim_start_matches([' ', '\t']);
                return after.is_empty() || after.starts_with(['\n', ';', '}', '>', '|', '#']);
            }
            before = c;
        }
        false
    }

    fn ends(&mut self) -> bool {
        self.space();
        self.rest().is_empty() || self.rest().starts_with([';', '\n', '}', '>', '|'])
    }

    fn each(&mut self) -> Parsed<Stmt> {
        self.need("(")?;
        let here = self.at;
        if let Ok(name) = self.variable()
            && self.word("in")
        {
            let array = self.variable()?;
            if self.eat(")") {
                return Ok(Stmt::Each(name, array, self.body()?));
            }
        }
        self.at = here;
        let mut part = |end: &str| -> Parsed<Option<Expr>> {
            if self.eat(end) {
                return Ok(None);
            }
            let value = self.expr()?;
            self.need(end)?;
            Ok(Some(value))
        };
        let (first, test, next) = (part(";")?, part(";")?, part(")")?);
        let test = test.unwrap_or(Expr::Number(1.0));
        Ok(Stmt::Loop { first, test, next, body: self.body()?, tested: true })
    }

    fn list(&mut self, end: &str) -> Parsed<Vec<Expr>> {
        let mut values = Vec::new();
        if self.eat(end) {
            return Ok(values);
        }
        let outer = std::mem::take(&mut self.in_print);
        loop {
            values.push(self.expr()?);
            if !self.continues(",") {
                self.need(end)?;
                self.in_print = outer;
                return Ok(values);
            }
        }
    }

    fn expr(&mut self) -> Parsed<Expr> {
        let value = self.nested(Parser::choice)?;
        if !self.in_print && self.eat("|") {
            return Err("reading from a command is not supported in the simulator".into());
        }
        Ok(value)
    }

    fn choice(&mut self) -> Parsed<Expr> {
        let first = self.either()?;
        if self.eat("?") {
            let yes = self.expr()?;
            self.need(":")?;
            return Ok(Expr::If(Box::new(first), Box::new(yes), Box::new(self.expr()?)));
        }
        if !matches!(first, Expr::Var(_) | Expr::Item(..) | Expr::Field(_)) {
            return Ok(first);
        }
        for op in ["=", "+=", "-=", "*=", "/=", "%=", "^="] {
            self.space();
            if self.rest().starts_with(op) && !self.rest().starts_with("==") {
                self.at += op.len();
                let op = op.chars().next().unwrap_or('=');
                return Ok(Expr::Assign(Box::new(first), op, Box::new(self.expr()?)));
            }
        }
        Ok(first)
    }

    fn either(&mut self) -> Parsed<Expr> {
        let mut left = self.both()?;
        while self.continues("||") {
            left = Expr::Or(Box::new(left), Box::new(self.both()?));
        }
        Ok(left)
    }

    fn both(&mut self) -> Parsed<Expr> {
        let mut left = self.compared()?;
        while self.continues("&&") {
            left = Expr::And(Box::new(left), Box::new(self.compared()?));
        }
        Ok(left)
    }

    fn compared(&mut self) -> Parsed<Expr> {
        let left = self.joined()?;
        self.space();
        for op in ["==", "!=", "<=", ">=", "<", ">"] {
            if self.rest().starts_with(op) && !(self.in_print && op == ">") {
                self.at += op.len();
                return Ok(Expr::Compare(op, Box::new(left), Box::new(self.joined()?)));
            }
        }
        for (op, yes) in [("!~", false), ("~", true)] {
            if self.eat(op) {
                return Ok(Expr::Matches(Box::new(left), Box::new(self.joined()?), yes));
            }
        }
        if self.word("in") {
            return Ok(Expr::In(vec![left], self.variable()?));
        }
        Ok(left)
    }

    fn joined(&mut self) -> Parsed<Expr> {
        let mut left = self.sum()?;
        loop {
            self.space();
            let begins = self
                .rest()
                .starts_with(|c: char| c.is_ascii_alphanumeric() || "\"$(_.".contains(c));
            if !begins || matches!(self.name(), "in" | "else") {
                return Ok(left);
            }
            left = Expr::Join(Box::new(left), Box::new(self.sum()?));
        }
    }

    fn sum(&mut self) -> Parsed<Expr> {
        self.chain("+-", |parser| parser.chain("*/%", Parser::signed))
    }

    fn chain(&mut self, ops: &str, next: impl Fn(&mut Self) -> Parsed<Expr>) -> Parsed<Expr> {
        let mut left = next(self)?;
        loop {
            self.space();
            let mut chars = self.rest().chars();
            match (chars.next(), chars.next()) {
                (Some(op), after) if ops.contains(op) && after != Some('=') => {
                    self.at += 1;
                    left = Expr::Sum(op, Box::new(left), Box::new(next(self)?));
                }
                _ => return Ok(left),
            }
        }
    }

    fn signed(&mut self) -> Parsed<Expr> {
        self.space();
        for (op, by) in [("++", 1.0), ("--", -1.0)] {
            if self.eat(op) {
                return Ok(Expr::Step(Box::new(self.atom()?), by, true));
            }
        }
        if self.eat("!") {
            return Ok(Expr::Not(Box::new(self.nested(Parser::signed)?)));
        }
        for (text, op) in [("-", '-'), ("+", '+')] {
            if self.eat(text) {
                let operand = self.nested(Parser::signed)?;
                return Ok(Expr::Sum(op, Box::new(Expr::Number(0.0)), Box::new(operand)));
            }
        }
        let left = self.atom()?;
        for (op, by) in [("++", 1.0), ("--", -1.0)] {
            if self.eat(op) {
                return Ok(Expr::Step(Box::new(left), by, false));
            }
        }
        self.space();
        if self.rest().starts_with('^') && !self.rest().starts_with("^=") {
            self.at += 1;
            return Ok(Expr::Sum('^', Box::new(left), Box::new(self.nested(Parser::signed)?)));
        }
        Ok(left)
    }

    fn atom(&mut self) -> Parsed<Expr> {
        self.space();
        let rest = self.rest();
        let Some(first) = rest.chars().next() else {
            return Err("unexpected end of program".into());
        };
        if first.is_ascii_digit() || first == '.' {
            let (number, length) = leading_number(rest).ok_or("invalid number")?;
            self.at += length;
            return Ok(Expr::Number(number));
        }
        if first == '"' || first == '/' {
            let text = self.until(first)?;
            return match first {
                '"' => Ok(Expr::Text(unescape(&text))),
                _ => Ok(Expr::Pattern(Regex::new(&text, false)?)),
            };
        }
        if self.eat("$") {
            let is_unary = self.rest().starts_with(['+', '-']);
            let number = self.nested(if is_unary { Parser::signed } else { Parser::atom })?;
            return Ok(Expr::Field(Box::new(number)));
        }
        if self.eat("(") {
            let mut values = self.list(")")?;
            if values.len() > 1 && self.word("in") {
                return Ok(Expr::In(values, self.variable()?));
            }
            return values.pop().ok_or_else(|| "an empty bracket".into());
        }
        self.named()
    }

    /// Parses a call, `getline`, a variable or an array element.
    fn named(&mut self) -> Parsed<Expr> {
        let name = self.name();
        let is_call = self.rest()[name.len()..].starts_with('(');
        if name == "system" {
            return Err("the status of system() is not available in the simulator".into());
        }
        if self.word("getline") {
            let has_target = !self.name().is_empty() || self.rest().starts_with('$');
            let target = has_target.then(|| self.nested(Parser::atom)).transpose()?;
            let file = self.eat("<").then(|| self.nested(Parser::atom)).transpose()?;
            return Ok(Expr::Getline(target.map(Box::new), file.map(Box::new)));
        }
        let is_builtin = builtins::NAMES.split(' ').any(|known| known == name);
        if is_builtin || is_call {
            self.at += name.len();
            let args = if self.eat("(") { self.list(")")? } else { Vec::new() };
            if is_builtin {
                return Ok(Expr::Builtin(name.into(), args));
            }
            self.calls.push(name);
            return Ok(Expr::Call(name.into(), args));
        }
        let name = self.variable()?;
        if self.rest().starts_with('[') {
            self.at += 1;
            return Ok(Expr::Item(name, self.list("]")?));
        }
        Ok(Expr::Var(name))
    }

    /// Consumes a string or pattern that starts and ends with `end`.
    fn until(&mut self, end: char) -> Parsed<String> {
        let (mut out, mut in_brackets) = (String::new(), false);
        let mut chars = self.rest().char_indices().skip(1);
        while let Some((at, c)) = chars.next() {
            match c {
                c if c == end && !in_brackets => {
                    self.at += at + 1;
                    return Ok(out);
                }
                '\\' => match chars.next() {
                    Some((_, c)) if c == end && end == '/' => out.push(c),
                    Some((_, c)) => out.extend(['\\', c]),
                    None => break,
                },
                c => {
                    in_brackets = end == '/' && (c == '[' || in_brackets && c != ']');
                    out.push(c);
                }
            }
        }
        Err("unterminated string or pattern".into())
    }
}
