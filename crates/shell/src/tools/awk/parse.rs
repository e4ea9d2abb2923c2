//! Parses awk programs into syntax trees.

use super::super::unescape;
use crate::regex::Regex;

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
    Print(Vec<Expr>),
    Printf(Vec<Expr>),
    Eval(Expr),
    If(Expr, Vec<Stmt>, Vec<Stmt>),
    /// A loop. `tested` is whether the condition is checked before the first iteration.
    Loop {
        first: Option<Expr>,
        test: Option<Expr>,
        next: Option<Expr>,
        body: Vec<Stmt>,
        tested: bool,
    },
    Each(String, String, Vec<Stmt>),
    Delete(String, Vec<Expr>),
    Next,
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
    Call(String, Vec<Expr>),
}

type Parsed<T> = Result<T, String>;

const DEPTH_MAX: usize = 60;

pub fn program(text: &str) -> Parsed<Vec<Rule>> {
    let mut parser = Parser { text, at: 0, depth: 0, in_print: false };
    let mut rules = Vec::new();
    loop {
        parser.lines();
        if parser.rest().is_empty() {
            return Ok(rules);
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
            false => vec![Stmt::Print(Vec::new())],
        };
        rules.push(Rule { when, body });
    }
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
    depth: usize,
    /// Whether the parser is inside `print`, where `>` is a redirection.
    in_print: bool,
}

const FUNCTIONS: &[&str] = &[
    "length", "substr", "split", "gsub", "sub", "toupper", "tolower", "index", "int", "sprintf",
    "match", "sqrt",
];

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

    fn block(&mut self) -> Parsed<Vec<Stmt>> {
        self.need("{")?;
        let mut body = Vec::new();
        loop {
            self.lines();
            if self.eat("}") {
                return Ok(body);
            }
            body.push(self.stmt()?);
        }
    }

    /// Parses a block or a single statement.
    fn body(&mut self) -> Parsed<Vec<Stmt>> {
        self.space();
        while self.rest().starts_with('\n') {
            self.at += 1;
            self.space();
        }
        if self.rest().starts_with('{') { self.block() } else { Ok(vec![self.stmt()?]) }
    }

    fn stmt(&mut self) -> Parsed<Stmt> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err("program is nested too deeply".into());
        }
        let name = self.name();
        let start = self.at;
        self.at += name.len();
        let stmt = match name {
            "print" | "printf" => {
                self.in_print = true;
                let wrapped = self.eat("(") && self.closes_statement();
                if !wrapped {
                    self.at = start + name.len();
                }
                let mut values = Vec::new();
                let empty = self.ends() || wrapped && self.eat(")");
                if !empty {
                    values.push(self.expr()?);
                    while self.eat(",") {
                        values.push(self.expr()?);
                    }
                    if wrapped {
                        self.need(")")?;
                    }
                }
                self.in_print = false;
                if self.eat(">") || self.eat("|") {
                    return Err("output redirection is not supported in the simulator".into());
                }
                if name == "print" { Stmt::Print(values) } else { Stmt::Printf(values) }
            }
            "if" => {
                self.need("(")?;
                let test = self.expr()?;
                self.need(")")?;
                let yes = self.body()?;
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
                self.need("(")?;
                let test = Some(self.expr()?);
                self.need(")")?;
                Stmt::Loop { first: None, test, next: None, body: self.body()?, tested: true }
            }
            "do" => {
                let body = self.body()?;
                self.lines();
                if !self.word("while") {
                    return Err("'while' is missing".into());
                }
                self.need("(")?;
                let test = Some(self.expr()?);
                self.need(")")?;
                Stmt::Loop { first: None, test, next: None, body, tested: false }
            }
            "for" => self.each()?,
            "delete" => {
                let array = self.name().to_string();
                self.at += array.len();
                let key = if self.eat("[") { self.list("]")? } else { Vec::new() };
                Stmt::Delete(array, key)
            }
            "next" => Stmt::Next,
            "break" => Stmt::Break,
            "continue" => Stmt::Continue,
            "exit" => Stmt::Exit(if self.ends() { None } else { Some(self.expr()?) }),
            _ => {
                self.at = start;
                Stmt::Eval(self.expr()?)
            }
        };
        self.depth -= 1;
        Ok(stmt)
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
                return after.is_empty() || after.starts_with(['\n', ';', '}']);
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
        let name = self.name().to_string();
        self.at += name.len();
        if !name.is_empty() && self.word("in") {
            let array = self.name().to_string();
            self.at += array.len();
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
            if !self.eat(",") {
                self.need(end)?;
                self.in_print = outer;
                return Ok(values);
            }
        }
    }

    fn expr(&mut self) -> Parsed<Expr> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err("expression is nested too deeply".into());
        }
        let value = self.choice();
        self.depth -= 1;
        value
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
        while self.eat("||") {
            left = Expr::Or(Box::new(left), Box::new(self.both()?));
        }
        Ok(left)
    }

    fn both(&mut self) -> Parsed<Expr> {
        let mut left = self.compared()?;
        while self.eat("&&") {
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
            let array = self.name().to_string();
            self.at += array.len();
            return Ok(Expr::In(vec![left], array));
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
            if !begins || self.name() == "in" {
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
            return Ok(Expr::Not(Box::new(self.signed()?)));
        }
        if self.eat("-") {
            return Ok(Expr::Sum('-', Box::new(Expr::Number(0.0)), Box::new(self.signed()?)));
        }
        self.eat("+");
        let left = self.atom()?;
        for (op, by) in [("++", 1.0), ("--", -1.0)] {
            if self.eat(op) {
                return Ok(Expr::Step(Box::new(left), by, false));
            }
        }
        self.space();
        if self.rest().starts_with('^') && !self.rest().starts_with("^=") {
            self.at += 1;
            return Ok(Expr::Sum('^', Box::new(left), Box::new(self.signed()?)));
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
            let long = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
            self.at += long;
            return rest[..long].parse().map(Expr::Number).map_err(|_| "a bad number".into());
        }
        if first == '"' || first == '/' {
            let text = self.until(first)?;
            return match first {
                '"' => Ok(Expr::Text(unescape(&text))),
                _ => Ok(Expr::Pattern(Regex::new(&text, false)?)),
            };
        }
        if self.eat("$") {
            self.depth += 1;
            if self.depth > DEPTH_MAX {
                return Err("expression is nested too deeply".into());
            }
            let number = if self.eat("-") { Expr::Number(0.0) } else { self.atom()? };
            self.depth -= 1;
            return Ok(Expr::Field(Box::new(number)));
        }
        if self.eat("(") {
            let mut values = self.list(")")?;
            if values.len() > 1 && self.word("in") {
                let array = self.name().to_string();
                self.at += array.len();
                return Ok(Expr::In(values, array));
            }
            return values.pop().ok_or_else(|| "an empty bracket".into());
        }
        let name = self.name().to_string();
        if name.is_empty() {
            return Err(format!("cmd. line:1: Unexpected token '{first}'"));
        }
        self.at += name.len();
        if FUNCTIONS.contains(&name.as_str()) {
            let args = if self.eat("(") { self.list(")")? } else { Vec::new() };
            return Ok(Expr::Call(name, args));
        }
        if self.rest().starts_with('(') {
            return Err(format!("cmd. line:1: Call to undefined function '{name}'"));
        }
        if self.rest().starts_with('[') {
            self.at += 1;
            return Ok(Expr::Item(name, self.list("]")?));
        }
        Ok(Expr::Var(name))
    }

    fn until(&mut self, end: char) -> Parsed<String> {
        let mut out = String::new();
        let mut chars = self.rest().char_indices().skip(1);
        while let Some((at, c)) = chars.next() {
            match c {
                c if c == end => {
                    self.at += at + 1;
                    return Ok(out);
                }
                '\\' => match chars.next() {
                    Some((_, c)) if c == end && end == '/' => out.push(c),
                    Some((_, c)) => out.extend(['\\', c]),
                    None => break,
                },
                c => out.push(c),
            }
        }
        Err("unterminated string or pattern".into())
    }
}
