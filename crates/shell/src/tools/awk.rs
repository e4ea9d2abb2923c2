//! An `awk` interpreter.
//!
//! Known deviations:
//! - No user-defined functions, `getline`, or output redirection.
//! - Arrays are iterated in key order.

mod parse;

use base::BTreeMap;

use super::format::{printf, short};
use super::{Done, Invocation, unescape};
use crate::regex::Regex;
use parse::{Expr, Rule, Stmt, When};

/// An awk value. Input that looks like a number is compared as a number.
#[derive(Clone, Debug)]
enum Value {
    Text(String),
    Number(f64),
    Input(String),
}

/// How control left a statement list.
#[derive(PartialEq)]
enum Flow {
    No,
    Break,
    Continue,
    Next,
    Exit,
}

/// The maximum number of statements and expressions that a program may evaluate.
const STEPS_MAX: usize = 2_000_000;
const BYTES_MAX: usize = 1 << 22;

struct Awk {
    fields: Vec<String>,
    vars: BTreeMap<String, Value>,
    arrays: BTreeMap<String, BTreeMap<String, Value>>,
    out: String,
    steps: usize,
    status: i32,
    /// Why a regular expression that was built at run time is invalid. This ends the program.
    regex_error: Option<String>,
}

pub(super) const OPTIONS: &str = "F:=field-separator v:=assign";

pub(super) fn awk(given: &mut Invocation<'_>) -> Result<Done, Done> {
    let Some(program) = given.words.first() else {
        return Err(Done::fail("Usage: awk [OPTIONS] [AWK_PROGRAM] [FILE]...\n", 1));
    };
    let rules = parse::program(program).map_err(|why| Done::fail(format!("awk: {why}\n"), 2))?;
    let mut awk = Awk {
        fields: Vec::new(),
        vars: BTreeMap::new(),
        arrays: BTreeMap::new(),
        out: String::new(),
        steps: 0,
        status: 0,
        regex_error: None,
    };
    for (name, text) in [("FS", " "), ("OFS", " "), ("ORS", "\n"), ("SUBSEP", "\u{1c}")] {
        awk.vars.insert(name.into(), Value::Text(text.into()));
    }
    if let Some(separator) = given.value('F') {
        awk.vars.insert("FS".into(), Value::Text(unescape(separator)));
    }
    for text in given.values('v') {
        if let Some((name, value)) = text.split_once('=') {
            awk.vars.insert(name.into(), Value::Input(unescape(value)));
        }
    }
    let missing = awk.run(&rules, given);
    if let Some(why) = awk.regex_error {
        return Err(Done::fail(format!("awk: bad regex: {why}\n"), 2));
    }
    if awk.steps > STEPS_MAX || awk.out.len() > BYTES_MAX {
        let why = "awk: the program exceeded the simulator's limit on steps or size\n";
        return Ok(Done { out: awk.out, ..Done::fail(why, 2) });
    }
    Ok(Done {
        out: awk.out,
        status: awk.status.max(i32::from(!missing.is_empty())),
        err: missing,
        files: Vec::new(),
        // Assignments, `BEGIN`, `END`, `NR`, ranges and `exit` carry state from one line to the next.
        is_per_line: !["=", "++", "--", "BEGIN", "END", "NR", "/,", "exit"]
            .iter()
            .any(|word| program.replace("==", "").replace("!=", "").contains(word)),
    })
}

impl Awk {
    fn run(&mut self, rules: &[Rule], given: &Invocation<'_>) -> String {
        let of = |when: fn(&When) -> bool| rules.iter().filter(move |rule| when(&rule.when));
        for rule in of(|when| matches!(when, When::Begin)) {
            if self.list(&rule.body) == Flow::Exit {
                return String::new();
            }
        }
        let main: Vec<&Rule> = of(|when| !matches!(when, When::Begin | When::End)).collect();
        let ends: Vec<&Rule> = of(|when| matches!(when, When::End)).collect();
        let mut missing = String::new();
        if !main.is_empty() || !ends.is_empty() {
            let (text, lost) = given.text(1);
            missing = lost;
            let mut within = vec![false; main.len()];
            'lines: for (i, line) in text.lines().enumerate() {
                self.set("NR", i as f64 + 1.0);
                self.set("FNR", i as f64 + 1.0);
                self.take(line);
                for (rule, within) in main.iter().zip(&mut within) {
                    if !self.applies(&rule.when, within) {
                        continue;
                    }
                    match self.list(&rule.body) {
                        Flow::Next => break,
                        Flow::Exit => break 'lines,
                        _ => {}
                    }
                }
            }
        }
        for rule in ends {
            if self.list(&rule.body) == Flow::Exit {
                break;
            }
        }
        missing
    }

    fn applies(&mut self, when: &When, within: &mut bool) -> bool {
        match when {
            When::Begin | When::End => false,
            When::Always => true,
            When::If(test) => self.holds(test),
            When::Range(from, to) => {
                let begins = *within || self.holds(from);
                *within = begins && !self.holds(to);
                begins
            }
        }
    }

    fn set(&mut self, name: &str, value: f64) {
        self.vars.insert(name.into(), Value::Number(value));
    }

    /// Splits a record into fields.
    fn take(&mut self, line: &str) {
        let separator = self.variable("FS").text();
        let parts =
            split(line, &separator).map_err(|why| self.regex_error = Some(why)).unwrap_or_default();
        self.fields = std::iter::once(line.to_string()).chain(parts).collect();
        self.set("NF", self.fields.len() as f64 - 1.0);
    }

    fn variable(&self, name: &str) -> Value {
        self.vars.get(name).cloned().unwrap_or(Value::Input(String::new()))
    }

    fn list(&mut self, body: &[Stmt]) -> Flow {
        for stmt in body {
            let leave = self.stmt(stmt);
            if leave != Flow::No {
                return leave;
            }
        }
        Flow::No
    }

    fn stmt(&mut self, stmt: &Stmt) -> Flow {
        self.steps += 1;
        if self.regex_error.is_some() || self.steps > STEPS_MAX || self.out.len() > BYTES_MAX {
            return Flow::Exit;
        }
        match stmt {
            Stmt::Print(values) => {
                let texts: Vec<String> =
                    values.iter().map(|value| self.eval(value).text()).collect();
                let line = match values.is_empty() {
                    true => self.fields.first().cloned().unwrap_or_default(),
                    false => texts.join(&self.variable("OFS").text()),
                };
                self.out += &line;
                self.out += &self.variable("ORS").text();
            }
            Stmt::Printf(values) => {
                let mut texts = values
                    .iter()
                    .map(|value| self.eval(value).text())
                    .collect::<Vec<_>>()
                    .into_iter();
                let format = texts.next().unwrap_or_default();
                self.out += &printf(&format, || texts.next());
            }
            Stmt::Eval(value) => drop(self.eval(value)),
            Stmt::If(test, yes, no) => {
                return if self.holds(test) { self.list(yes) } else { self.list(no) };
            }
            Stmt::Loop { first, test, next, body, tested } => {
                if let Some(first) = first {
                    self.eval(first);
                }
                let mut skip = !tested;
                while std::mem::take(&mut skip) || test.as_ref().is_none_or(|test| self.holds(test))
                {
                    match self.list(body) {
                        Flow::No | Flow::Continue => {}
                        Flow::Break => break,
                        leave => return leave,
                    }
                    if let Some(next) = next {
                        self.eval(next);
                    }
                    self.steps += 1;
                    if self.steps > STEPS_MAX {
                        return Flow::Exit;
                    }
                }
            }
            Stmt::Each(name, array, body) => {
                let keys: Vec<String> = self
                    .arrays
                    .get(array)
                    .map(|array| array.keys().cloned().collect())
                    .unwrap_or_default();
                for key in keys {
                    self.vars.insert(name.clone(), Value::Input(key));
                    match self.list(body) {
                        Flow::No | Flow::Continue => {}
                        Flow::Break => break,
                        leave => return leave,
                    }
                }
            }
            Stmt::Delete(array, key) => {
                let key = self.key(key);
                if let Some(array) = self.arrays.get_mut(array) {
                    match key.is_empty() {
                        true => array.clear(),
                        false => drop(array.remove(&key)),
                    }
                }
            }
            Stmt::Next => return Flow::Next,
            Stmt::Break => return Flow::Break,
            Stmt::Continue => return Flow::Continue,
            Stmt::Exit(status) => {
                if let Some(status) = status {
                    self.status = self.eval(status).number() as i32 & 255;
                }
                return Flow::Exit;
            }
        }
        Flow::No
    }

    fn holds(&mut self, test: &Expr) -> bool {
        self.eval(test).is_true()
    }

    fn key(&mut self, key: &[Expr]) -> String {
        let parts: Vec<String> = key.iter().map(|part| self.eval(part).text()).collect();
        parts.join("\u{1c}")
    }

    fn eval(&mut self, expr: &Expr) -> Value {
        self.steps += 1;
        match expr {
            Expr::Number(number) => Value::Number(*number),
            Expr::Text(text) => Value::Text(text.clone()),
            Expr::Pattern(regex) => {
                truth(regex.is_match(self.fields.first().map_or("", String::as_str)))
            }
            Expr::Var(name) => self.variable(name),
            Expr::Field(number) => {
                let at = self.eval(number).number() as usize;
                Value::Input(self.fields.get(at).cloned().unwrap_or_default())
            }
            Expr::Item(array, key) => {
                let key = self.key(key);
                let found = self.arrays.get(array).and_then(|array| array.get(&key));
                found.cloned().unwrap_or(Value::Input(String::new()))
            }
            Expr::In(key, array) => {
                let key = self.key(key);
                truth(self.arrays.get(array).is_some_and(|array| array.contains_key(&key)))
            }
            Expr::Assign(target, op, value) => {
                let value = match op {
                    '=' => self.eval(value),
                    op => {
                        let (old, new) = (self.eval(target).number(), self.eval(value).number());
                        Value::Number(sum(*op, old, new))
                    }
                };
                self.store(target, value.clone());
                value
            }
            Expr::Step(target, by, before) => {
                let old = self.eval(target).number();
                self.store(target, Value::Number(old + by));
                Value::Number(if *before { old + by } else { old })
            }
            Expr::Not(value) => truth(!self.holds(value)),
            Expr::If(test, yes, no) => {
                if self.holds(test) {
                    self.eval(yes)
                } else {
                    self.eval(no)
                }
            }
            Expr::And(a, b) => truth(self.holds(a) && self.holds(b)),
            Expr::Or(a, b) => truth(self.holds(a) || self.holds(b)),
            Expr::Join(a, b) => {
                let text = self.eval(a).text() + &self.eval(b).text();
                if text.len() > BYTES_MAX {
                    self.steps = STEPS_MAX + 1;
                    return Value::Text(String::new());
                }
                Value::Text(text)
            }
            Expr::Sum(op, a, b) => {
                let (a, b) = (self.eval(a).number(), self.eval(b).number());
                Value::Number(sum(*op, a, b))
            }
            Expr::Compare(op, a, b) => {
                let (a, b) = (self.eval(a), self.eval(b));
                let order = match (a.counts(), b.counts()) {
                    (Some(a), Some(b)) => a.total_cmp(&b),
                    _ => a.text().cmp(&b.text()),
                };
                truth(match *op {
                    "==" => order.is_eq(),
                    "!=" => order.is_ne(),
                    "<" => order.is_lt(),
                    "<=" => order.is_le(),
                    ">" => order.is_gt(),
                    _ => order.is_ge(),
                })
            }
            Expr::Matches(text, pattern, yes) => {
                let text = self.eval(text).text();
                truth(self.regex(pattern).is_some_and(|regex| regex.is_match(&text)) == *yes)
            }
            Expr::Call(name, args) => self.call(name, args),
        }
    }

    fn regex(&mut self, pattern: &Expr) -> Option<Regex> {
        match pattern {
            Expr::Pattern(regex) => Some(regex.clone()),
            other => {
                let regex = Regex::new(&self.eval(other).text(), false);
                regex.map_err(|why| self.regex_error = Some(why)).ok()
            }
        }
    }

    fn store(&mut self, target: &Expr, value: Value) {
        match target {
            Expr::Var(name) => drop(self.vars.insert(name.clone(), value)),
            Expr::Item(array, key) => {
                let key = self.key(key);
                self.arrays.entry(array.clone()).or_default().insert(key, value);
            }
            Expr::Field(number) => {
                let at = (self.eval(number).number() as usize).min(10_000);
                if at == 0 {
                    return self.take(&value.text());
                }
                if self.fields.len() <= at {
                    self.fields.resize(at + 1, String::new());
                    self.set("NF", at as f64);
                }
                self.fields[at] = value.text();
                self.fields[0] = self.fields[1..].join(&self.variable("OFS").text());
            }
            _ => {}
        }
    }

    fn call(&mut self, name: &str, args: &[Expr]) -> Value {
        let line = self.fields.first().cloned().unwrap_or_default();
        if let ("length", [Expr::Var(array)]) = (name, args)
            && let Some(array) = self.arrays.get(array)
        {
            return Value::Number(array.len() as f64);
        }
        if let "gsub" | "sub" = name {
            return self.replace(name == "gsub", args);
        }
        if let ("split", [text, Expr::Var(array), rest @ ..]) = (name, args) {
            let text = self.eval(text).text();
            let separator = match rest.first() {
                Some(Expr::Pattern(regex)) => regex
                    .replace(&text, 1, true, |_| "\u{1}".into())
                    .map(|text| (text, "\u{1}".to_string())),
                Some(other) => Some((text.clone(), self.eval(other).text())),
                None => None,
            };
            let (text, separator) = separator.unwrap_or_else(|| (text, self.variable("FS").text()));
            let parts = split(&text, &separator)
                .map_err(|why| self.regex_error = Some(why))
                .unwrap_or_default();
            let count = parts.len();
            let items = parts.into_iter().enumerate();
            let items = items.map(|(i, part)| ((i + 1).to_string(), Value::Input(part)));
            self.arrays.insert(array.clone(), items.collect());
            return Value::Number(count as f64);
        }
        if let ("match", [text, pattern]) = (name, args) {
            let text = self.eval(text).text();
            let found =
                self.regex(pattern).and_then(|regex| regex.find(&text)).and_then(|found| found[0]);
            let place = found.map_or(0, |(start, _)| text[..start].chars().count() + 1);
            self.set("RSTART", place as f64);
            self.set(
                "RLENGTH",
                found.map_or(-1.0, |(start, end)| text[start..end].chars().count() as f64),
            );
            return Value::Number(place as f64);
        }
        let values: Vec<Value> = args.iter().map(|arg| self.eval(arg)).collect();
        let text = values.first().map_or(line, Value::text);
        let number = |at: usize| values.get(at).map_or(0.0, Value::number);
        match name {
            "length" => Value::Number(text.chars().count() as f64),
            "toupper" => Value::Text(text.to_uppercase()),
            "tolower" => Value::Text(text.to_lowercase()),
            "int" => Value::Number(number(0).trunc()),
            "sqrt" => Value::Number(number(0).sqrt()),
            "index" => {
                let at = text.find(&values.get(1).map(Value::text).unwrap_or_default());
                Value::Number(at.map_or(0.0, |at| text[..at].chars().count() as f64 + 1.0))
            }
            "substr" => {
                let start = number(1).round().max(1.0) as usize;
                let end =
                    if values.len() > 2 { number(1).round() + number(2).round() } else { f64::MAX };
                let count = (end.max(0.0) as usize).saturating_sub(start);
                Value::Text(text.chars().skip(start - 1).take(count).collect())
            }
            "sprintf" => {
                let mut rest = values.iter().skip(1).map(Value::text);
                Value::Text(printf(&text, || rest.next()))
            }
            _ => Value::Text(String::new()),
        }
    }

    fn replace(&mut self, all: bool, args: &[Expr]) -> Value {
        let [pattern, with, rest @ ..] = args else { return Value::Number(0.0) };
        let whole = Expr::Field(Box::new(Expr::Number(0.0)));
        let target = rest.first().unwrap_or(&whole);
        let (with, text) = (self.eval(with).text(), self.eval(target).text());
        let mut count = 0;
        let new = self.regex(pattern).and_then(|regex| {
            regex.replace(&text, 1, all, |found| {
                count += 1;
                let (start, end) = found[0].unwrap_or_default();
                with.replace("\\&", "\u{1}").replace('&', &text[start..end]).replace('\u{1}', "&")
            })
        });
        if let Some(new) = new {
            self.store(target, Value::Text(new));
        }
        Value::Number(f64::from(count))
    }
}

fn truth(yes: bool) -> Value {
    Value::Number(f64::from(u8::from(yes)))
}

fn sum(op: char, a: f64, b: f64) -> f64 {
    match op {
        '+' => a + b,
        '-' => a - b,
        '*' => a * b,
        '/' => a / b,
        '%' => a % b,
        _ => a.powf(b),
    }
}

fn split(text: &str, separator: &str) -> Result<Vec<String>, String> {
    let to_strings = |parts: Vec<&str>| parts.into_iter().map(str::to_string).collect();
    let mut letters = separator.chars();
    Ok(match (letters.next(), letters.next()) {
        _ if text.is_empty() => Vec::new(),
        (Some(' '), None) => to_strings(text.split_whitespace().collect()),
        (Some(mark), None) => to_strings(text.split(mark).collect()),
        (None, _) => text.chars().map(String::from).collect(),
        _ => {
            let regex = Regex::new(separator, false)?;
            let marked = regex.replace(text, 1, true, |_| "\u{1}".into());
            to_strings(marked.as_deref().unwrap_or(text).split('\u{1}').collect())
        }
    })
}

impl Value {
    fn text(&self) -> String {
        match self {
            Value::Text(text) | Value::Input(text) => text.clone(),
            Value::Number(number) => short(*number, 6),
        }
    }

    fn number(&self) -> f64 {
        match self {
            Value::Number(number) => *number,
            Value::Text(text) | Value::Input(text) => {
                let text = text.trim_start();
                let fits = |(at, c): &(usize, char)| {
                    c.is_ascii_digit() || *c == '.' || (*at == 0 && "+-".contains(*c))
                };
                let long = text.char_indices().take_while(fits).count();
                text[..long].trim_end_matches('.').parse().unwrap_or(0.0)
            }
        }
    }

    /// Returns the value as a number if comparisons treat it as one.
    fn counts(&self) -> Option<f64> {
        match self {
            Value::Number(number) => Some(*number),
            Value::Input(text) if text.is_empty() => Some(0.0),
            Value::Input(text) => text.trim().parse().ok(),
            Value::Text(_) => None,
        }
    }

    fn is_true(&self) -> bool {
        match self {
            Value::Text(text) => !text.is_empty(),
            Value::Input(text) => !text.is_empty() && text.trim().parse() != Ok(0.0),
            Value::Number(number) => *number != 0.0,
        }
    }
}
