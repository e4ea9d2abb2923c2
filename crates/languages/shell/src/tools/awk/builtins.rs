//! awk's built-in functions.

use base::Rng;

use super::input::split_at;
use super::syntax::Expr;
use super::{Awk, BYTES_MAX, EXCEEDED, Value};
use crate::tools::format::printf;

/// The names of the built-in functions.
pub(super) const NAMES: &str = "length substr split gsub sub toupper tolower index int sprintf match \
    sqrt exp log sin cos atan2 rand srand systime close fflush";

impl Awk<'_> {
    pub(super) fn builtin(&mut self, name: &str, args: &[Expr]) -> Value {
        match (name, args) {
            ("length", [Expr::Var(array)]) if self.arrays.contains_key(self.array_name(array)) => {
                Value::Number(self.array(array).len() as f64)
            }
            ("sub" | "gsub", [pattern, with, target @ ..]) => {
                let record = Expr::Field(Box::new(Expr::Number(0.0)));
                self.replace(name == "gsub", pattern, with, target.first().unwrap_or(&record))
            }
            ("split", [text, Expr::Var(array), separator @ ..]) => {
                self.split_into(array, text, separator.first())
            }
            ("match", [text, pattern]) => self.find(text, pattern),
            _ => {
                let values: Vec<Value> = args.iter().map(|arg| self.eval(arg)).collect();
                self.apply(name, &values)
            }
        }
    }

    /// Calls a function that takes only values.
    fn apply(&mut self, name: &str, values: &[Value]) -> Value {
        let text = values.first().map_or_else(|| self.fields[0].clone(), Value::text);
        let number = |at: usize| values.get(at).map_or(0.0, Value::number);
        let now = self.invocation.context.now();
        Value::Number(match name {
            "toupper" => return Value::Text(text.to_uppercase()),
            "tolower" => return Value::Text(text.to_lowercase()),
            "sprintf" => return self.sprintf(values),
            "substr" => {
                let start = number(1).round().max(1.0) as usize;
                let end =
                    if values.len() > 2 { number(1).round() + number(2).round() } else { f64::MAX };
                let count = (end.max(0.0) as usize).saturating_sub(start);
                return Value::Text(text.chars().skip(start - 1).take(count).collect());
            }
            "length" => text.chars().count() as f64,
            "index" => {
                let at = text.find(&values.get(1).map(Value::text).unwrap_or_default());
                at.map_or(0.0, |at| text[..at].chars().count() as f64 + 1.0)
            }
            "int" => number(0).trunc(),
            "sqrt" => number(0).sqrt(),
            "exp" => number(0).exp(),
            "log" => number(0).ln(),
            "sin" => number(0).sin(),
            "cos" => number(0).cos(),
            "atan2" => number(0).atan2(number(1)),
            "systime" => now.unix_seconds() as f64,
            "rand" => self.rng.below(1 << 30) as f64 / f64::from(1 << 30),
            "srand" => {
                let seed = values.first().map_or(now.unix_seconds(), |seed| seed.number() as i64);
                self.rng = Rng::stream(seed as u64, "awk");
                // The previous seed is kept under a name that programs can't use.
                let previous = self.vars.insert(":seed".into(), Value::Number(seed as f64));
                previous.map_or(0.0, |seed| seed.number())
            }
            "close" => {
                self.input.opened.remove(&text);
                self.output.close(&text);
                0.0
            }
            "fflush" => 0.0,
            _ => {
                self.fail(format!("wrong arguments for {name}"));
                0.0
            }
        })
    }

    /// Formats the other values with the first one.
    pub(super) fn sprintf(&mut self, values: &[Value]) -> Value {
        let mut values = values.iter();
        let format = values.next().map(Value::text).unwrap_or_default();
        let text = printf(&format, BYTES_MAX, &mut |kind| match (
            kind,
            values.next().unwrap_or(&Value::Unset),
        ) {
            ('c', Value::Number(code)) => char::from_u32(*code as u32).into_iter().collect(),
            ('c' | 's', value) => value.text(),
            (_, value) => value.number().to_string(),
        });

        let Some(text) = text else {
            self.fail(EXCEEDED);
            return Value::Unset;
        };
        self.limited(text)
    }

    fn split_into(&mut self, array: &str, text: &Expr, separator: Option<&Expr>) -> Value {
        let text = self.eval(text).text();
        let parts = match separator {
            Some(Expr::Pattern(regex)) => split_at(&text, regex),
            other => {
                let separator = other.map_or(self.variable("FS"), |other| self.eval(other));
                self.split(&text, &separator.text())
            }
        };
        let count = parts.len();
        self.steps += count;
        let items =
            (1..).zip(parts).map(|(at, part): (usize, _)| (at.to_string(), Value::Input(part)));
        *self.array(array) = items.collect();
        Value::Number(count as f64)
    }

    /// Implements `match`.
    fn find(&mut self, text: &Expr, pattern: &Expr) -> Value {
        let text = self.eval(text).text();
        let found = self.regex(pattern).and_then(|regex| regex.find(&text)?[0]);
        let (start, length) = found.map_or((0.0, -1.0), |(start, end)| {
            (text[..start].chars().count() as f64 + 1.0, text[start..end].chars().count() as f64)
        });
        self.set("RSTART", start);
        self.set("RLENGTH", length);
        Value::Number(start)
    }

    /// Implements `sub` and `gsub`.
    fn replace(&mut self, all: bool, pattern: &Expr, with: &Expr, target: &Expr) -> Value {
        let (with, text) = (self.eval(with).text(), self.eval(target).text());
        let (with, mut count, mut bytes) = (with.replace("\\&", "\u{1}"), 0, 0);
        let new = self.regex(pattern).and_then(|regex| {
            regex.replace(&text, 1, all, |found| {
                let (start, end) = found[0].unwrap_or_default();
                let with = if bytes > BYTES_MAX { "" } else { &with };
                let new = with.replace('&', &text[start..end]).replace('\u{1}', "&");
                (count, bytes) = (count + 1, bytes + new.len());
                new
            })
        });
        if let Some(new) = new {
            let new = self.limited(new);
            self.store(target, new);
        }
        Value::Number(f64::from(count))
    }
}
