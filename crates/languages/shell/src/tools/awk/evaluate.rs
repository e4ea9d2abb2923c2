//! Runs awk statements, expressions and user-defined functions.

use base::BTreeMap;
use base::posix_regex::Regex;

use super::input::FIELDS_MAX;
use super::syntax::{Expr, Loop, Print, Stmt};
use super::{Awk, BYTES_MAX, STEPS_MAX, Value};

/// The maximum nesting of statements, expressions and calls, which bounds the stack.
const DEPTH_MAX: usize = 400;

/// How control left a statement.
#[derive(PartialEq)]
pub(super) enum Flow {
    Normal,
    Break,
    Continue,
    Next,
    Exit,
    Return(Value),
}

impl Flow {
    pub fn exits(&self) -> bool {
        *self == Flow::Exit
    }
}

/// What a function's parameter is bound to.
struct Argument {
    value: Value,
    /// The name of the array.
    array: String,
}

impl Awk<'_> {
    pub(super) fn list(&mut self, body: &[Stmt]) -> Flow {
        for stmt in body {
            let flow = self.nested(|awk| awk.stmt(stmt)).unwrap_or(Flow::Exit);
            match self.unwinding.take().unwrap_or(flow) {
                Flow::Normal => {}
                flow => return flow,
            }
        }
        Flow::Normal
    }

    pub(super) fn eval(&mut self, expr: &Expr) -> Value {
        self.nested(|awk| awk.expr(expr)).unwrap_or_default()
    }

    pub(super) fn holds(&mut self, test: &Expr) -> bool {
        self.eval(test).is_true()
    }

    /// Runs one step within the limits. Returns `None` once the program has failed.
    fn nested<T>(&mut self, step: impl FnOnce(&mut Self) -> T) -> Option<T> {
        self.steps += 1;
        base::meter::count(|usage| usage.steps += 1);
        if self.steps > STEPS_MAX || self.depth > DEPTH_MAX || self.output.bytes > BYTES_MAX {
            self.exceed_limit();
        }
        self.depth += 1;
        let result = self.error.is_none().then(|| step(self));
        self.depth -= 1;
        result
    }

    fn stmt(&mut self, stmt: &Stmt) -> Flow {
        match stmt {
            Stmt::Print(print) => self.print(print),
            Stmt::Eval(value) => drop(self.eval(value)),
            Stmt::System(command) => {
                let command = self.eval(command).text();
                self.output.run(&command, "");
            }
            Stmt::Delete(array, key) if key.is_empty() => self.array(array).clear(),
            Stmt::Delete(array, key) => {
                let key = self.key(key);
                self.array(array).remove(&key);
            }

            Stmt::If(condition, then, otherwise) => {
                let body = if self.holds(condition) { then } else { otherwise };
                return self.list(body);
            }
            Stmt::Loop(statement) => return self.run_loop(statement),
            Stmt::Each(name, array, body) => return self.for_each_key(name, array, body),

            Stmt::Next => return Flow::Next,
            Stmt::NextFile => {
                self.input.skip_file();
                return Flow::Next;
            }
            Stmt::Break => return Flow::Break,
            Stmt::Continue => return Flow::Continue,
            Stmt::Return(None) => return Flow::Return(Value::Unset),
            Stmt::Return(Some(value)) => return Flow::Return(self.eval(value)),
            Stmt::Exit(status) => {
                if let Some(status) = status {
                    self.status = self.eval(status).number() as i32 & 255;
                }
                return Flow::Exit;
            }
        }
        Flow::Normal
    }

    fn run_loop(&mut self, statement: &Loop) -> Flow {
        if let Some(initializer) = &statement.initializer {
            self.eval(initializer);
        }

        let mut skips_condition = statement.runs_first;
        while std::mem::take(&mut skips_condition) || self.holds(&statement.condition) {
            if let Some(flow) = self.iteration(&statement.body) {
                return flow;
            }
            if let Some(step) = &statement.step {
                self.eval(step);
            }
        }
        Flow::Normal
    }

    /// Runs `for (name in array)`, over the keys that the array has at the start.
    fn for_each_key(&mut self, name: &str, array: &str, body: &[Stmt]) -> Flow {
        let keys: Vec<String> = self.array(array).keys().cloned().collect();
        self.steps += keys.len();

        for key in keys {
            self.vars.insert(name.into(), Value::Input(key));
            if let Some(flow) = self.iteration(body) {
                return flow;
            }
        }
        Flow::Normal
    }

    /// Runs a loop's body once. Returns how the loop ends, if it does.
    fn iteration(&mut self, body: &[Stmt]) -> Option<Flow> {
        match self.list(body) {
            Flow::Normal | Flow::Continue => None,
            Flow::Break => Some(Flow::Normal),
            flow => Some(flow),
        }
    }

    fn print(&mut self, print: &Print) {
        let values: Vec<Value> = print.values.iter().map(|value| self.eval(value)).collect();
        let text = if print.is_formatted {
            self.sprintf(&values).text()
        } else if values.is_empty() {
            self.fields[0].clone() + &self.variable("ORS").text()
        } else {
            let texts: Vec<String> =
                values.iter().map(|argument| self.converted(argument, "OFMT")).collect();
            texts.join(&self.variable("OFS").text()) + &self.variable("ORS").text()
        };

        let target = print.target.as_ref().map(|(kind, name)| (*kind, self.eval(name).text()));
        match target {
            _ if self.error.is_some() || self.unwinding.is_some() => {}
            Some((kind, name)) => self.output.redirect(kind, name, &text, self.invocation.read),
            None => self.output.print(&text),
        }
    }

    /// Converts a value to a string, using the format in a variable for numbers with a fraction.
    fn converted(&mut self, value: &Value, variable: &str) -> String {
        match (value, self.vars.get(variable)) {
            (Value::Number(number), Some(format)) if number.fract() != 0.0 => {
                self.sprintf(&[format.clone(), value.clone()]).text()
            }
            _ => value.text(),
        }
    }

    pub(super) fn array(&mut self, name: &str) -> &mut BTreeMap<String, Value> {
        self.arrays.entry(self.array_name(name).into()).or_default()
    }

    pub(super) fn array_name<'n>(&'n self, name: &'n str) -> &'n str {
        self.aliases.get(name).map_or(name, String::as_str)
    }

    fn key(&mut self, key: &[Expr]) -> String {
        let parts: Vec<String> = key.iter().map(|part| self.eval(part).text()).collect();
        self.limited(parts.join(&self.variable("SUBSEP").text())).text()
    }

    fn expr(&mut self, expr: &Expr) -> Value {
        match expr {
            Expr::Number(number) => Value::Number(*number),
            Expr::Text(text) => Value::Text(text.clone()),
            Expr::Pattern(regex) => regex.is_match(&self.fields[0]).into(),

            Expr::Var(name) => self.variable(name),
            Expr::Field(number) => {
                let at = self.eval(number).number() as usize;
                Value::Input(self.fields.get(at).cloned().unwrap_or_default())
            }
            Expr::Item(array, key) => {
                let key = self.key(key);
                self.array(array).entry(key).or_default().clone()
            }
            Expr::In(key, array) => {
                let key = self.key(key);
                self.array(array).contains_key(&key).into()
            }

            Expr::Assign(target, '=', value) => {
                let value = self.eval(value);
                self.store(target, value.clone());
                value
            }
            Expr::Assign(target, op, value) => {
                let operand = self.eval(value).number();
                Value::Number(self.update(target, *op, operand).1)
            }
            Expr::Step(target, by, is_prefix) => {
                let (old, new) = self.update(target, '+', *by);
                Value::Number(if *is_prefix { new } else { old })
            }

            Expr::Not(value) => (!self.holds(value)).into(),
            Expr::If(test, yes, no) => {
                let chosen = if self.holds(test) { yes } else { no };
                self.eval(chosen)
            }
            Expr::And(a, b) => (self.holds(a) && self.holds(b)).into(),
            Expr::Or(a, b) => (self.holds(a) || self.holds(b)).into(),

            Expr::Join(a, b) => {
                let left = self.eval(a);
                let right = self.eval(b);
                let text = self.converted(&left, "CONVFMT") + &self.converted(&right, "CONVFMT");
                self.limited(text)
            }
            Expr::Sum(op, a, b) => {
                Value::Number(arithmetic(*op, self.eval(a).number(), self.eval(b).number()))
            }
            Expr::Compare(op, a, b) => compare(op, &self.eval(a), &self.eval(b)).into(),
            Expr::Matches(text, pattern, expected) => {
                let text = self.eval(text).text();
                (self.regex(pattern).is_some_and(|regex| regex.is_match(&text)) == *expected).into()
            }

            Expr::Getline(target, file) => {
                Value::Number(self.getline(target.as_deref(), file.as_deref()))
            }
            Expr::Builtin(name, args) => self.builtin(name, args),
            Expr::Call(name, args) => self.call(name, args),
        }
    }

    pub(super) fn regex(&mut self, pattern: &Expr) -> Option<Regex> {
        match pattern {
            Expr::Pattern(regex) => Some(regex.clone()),
            other => {
                let pattern = self.eval(other).text();
                self.compile(&pattern)
            }
        }
    }

    /// Compiles a pattern at run time. An invalid one ends the program.
    pub(super) fn compile(&mut self, pattern: &str) -> Option<Regex> {
        Regex::new(pattern, false).map_err(|error| self.fail(error.with_prefix("bad regex"))).ok()
    }

    /// Applies an operator to a variable, field or element. Returns its old and new values.
    fn update(&mut self, target: &Expr, op: char, operand: f64) -> (f64, f64) {
        // A subscript may have side effects, so it is evaluated only once.
        let resolved = match target {
            Expr::Item(array, key) => {
                Some(Expr::Item(array.clone(), vec![Expr::Text(self.key(key))]))
            }
            _ => None,
        };
        let target = resolved.as_ref().unwrap_or(target);

        let old = self.eval(target).number();
        let new = arithmetic(op, old, operand);
        self.store(target, Value::Number(new));
        (old, new)
    }

    pub(super) fn store(&mut self, target: &Expr, value: Value) {
        match target {
            Expr::Var(name) if name == "NF" => {
                self.rebuild_record((value.number() as usize).min(FIELDS_MAX));
            }
            Expr::Var(name) => drop(self.vars.insert(name.clone(), value)),
            Expr::Item(array, key) => {
                let key = self.key(key);
                self.array(array).insert(key, value);
            }
            Expr::Field(number) => match (self.eval(number).number() as usize).min(FIELDS_MAX) {
                0 => self.set_record(&value.text()),
                at => {
                    self.fields.resize(self.fields.len().max(at + 1), String::new());
                    self.fields[at] = value.text();
                    self.rebuild_record(self.fields.len() - 1);
                }
            },
            _ => {}
        }
    }

    /// Calls a user-defined function. Scalars are passed by value, and arrays by reference.
    fn call(&mut self, name: &str, args: &[Expr]) -> Value {
        let Some(function) = self.program.functions.get(name) else { return Value::Unset };

        // Whether a parameter is a scalar or an array shows only in its use, so each gets both.
        let mut frame = Vec::new();
        let mut local_arrays = Vec::new();
        for (index, parameter) in function.parameters.iter().enumerate() {
            let array = match args.get(index) {
                Some(Expr::Var(array)) => self.array_name(array).to_string(),
                _ => {
                    let local = format!("{parameter}:{}", self.depth);
                    local_arrays.push(local.clone());
                    local
                }
            };
            let value = args.get(index).map(|arg| self.eval(arg)).unwrap_or_default();
            frame.push(Argument { value, array });
        }

        self.swap_frame(&function.parameters, &mut frame);
        let flow = self.list(&function.body);
        self.swap_frame(&function.parameters, &mut frame);
        for array in &local_arrays {
            self.arrays.remove(array);
        }

        match flow {
            Flow::Return(value) => return value,
            Flow::Exit | Flow::Next => self.unwinding = Some(flow),
            _ => {}
        }
        Value::Unset
    }

    /// Exchanges the values and arrays of a function's parameters with those in `frame`.
    fn swap_frame(&mut self, parameters: &[String], frame: &mut [Argument]) {
        for (parameter, Argument { value, array }) in parameters.iter().zip(frame) {
            std::mem::swap(self.vars.entry(parameter.clone()).or_default(), value);
            std::mem::swap(self.aliases.entry(parameter.clone()).or_default(), array);
        }
    }
}

fn arithmetic(op: char, a: f64, b: f64) -> f64 {
    match op {
        '+' => a + b,
        '-' => a - b,
        '*' => a * b,
        '/' => a / b,
        '%' => a % b,
        _ => a.powf(b),
    }
}

fn compare(op: &str, a: &Value, b: &Value) -> bool {
    let order = match (a.as_numeric(), b.as_numeric()) {
        (Some(a), Some(b)) => a.partial_cmp(&b).unwrap_or(std::cmp::Ordering::Less),
        _ => a.text().cmp(&b.text()),
    };
    match op {
        "==" => order.is_eq(),
        "!=" => order.is_ne(),
        "<" => order.is_lt(),
        "<=" => order.is_le(),
        ">" => order.is_gt(),
        _ => order.is_ge(),
    }
}
