//! Evaluates SQL expressions directly from their tokens.

use std::cmp::Ordering;

use base::glob;

use super::super::sql::{Cell, Reader, Token};
use super::schema::{Column, type_name};
use super::types::{Kind, Value};
use super::{Failure, Session, column, expect, failure, name, near, unsupported};

/// The limits that keep a statement from using up the real stack and CPU.
const DEPTH_MAX: usize = 40;
const STEPS_MAX: usize = 500_000;

/// The operators between two operands, from the loosest to the tightest.
const OPERATORS: [&[&str]; 6] = [
    &["or"],
    &["and"],
    &[
        "=",
        "<>",
        "!=",
        "<",
        ">",
        "<=",
        ">=",
        "is",
        "in",
        "not in",
        "like",
        "not like",
        "ilike",
        "not ilike",
        "between",
        "not between",
    ],
    &["||"],
    &["+", "-"],
    &["*", "/", "%"],
];
const COMPARISON: usize = 2;

/// Words that start an expression that the simulator lacks, and so aren't unknown columns.
const KEYWORDS: &str = "all any array binary current_role current_schema current_time distinct \
    interval localtime localtimestamp select session_user sysdate utc_timestamp";

/// The columns that an expression can use.
#[derive(Clone, Copy, Default)]
pub struct Scope<'a> {
    pub columns: &'a [Column],
    /// The values of the columns. Missing ones are NULL, so an empty row gives an expression's type.
    pub row: &'a [Cell],
    /// The rows that aggregate functions read.
    pub group: Option<&'a [&'a [Cell]]>,
    /// Whether the query has aggregates without `GROUP BY`, so that only they can use columns.
    pub is_total: bool,
    /// The scope of the enclosing statement.
    pub outer: Option<&'a Scope<'a>>,
}

pub type Evaluated = Result<Value, Failure>;

impl Session<'_, '_> {
    /// Parses and evaluates the next expression.
    pub fn value(&self, r: &mut Reader<'_>, scope: &Scope<'_>) -> Evaluated {
        self.operation(r, scope, 0)
    }

    /// Evaluates an expression that must use all of `tokens`.
    pub fn whole_value(&self, tokens: &[Token], scope: &Scope<'_>) -> Evaluated {
        let mut r = Reader { tokens, at: 0 };
        let value = self.value(&mut r, scope)?;
        if r.done() { Ok(value) } else { Err(near(tokens, r.at)) }
    }

    /// Counts work, and fails once a query has done too much.
    pub fn spend(&self, steps: usize) -> Result<(), Failure> {
        self.steps.set(self.steps.get() + steps);
        base::meter::count(|usage| usage.steps += steps as u64);
        if self.steps.get() > STEPS_MAX || self.depth.get() > DEPTH_MAX {
            return Err(unsupported("a query of this size"));
        }
        Ok(())
    }

    /// Evaluates an expression whose operators bind at least as tightly as those of `level`.
    fn operation(&self, r: &mut Reader<'_>, scope: &Scope<'_>, level: usize) -> Evaluated {
        self.spend(1)?;
        self.depth.set(self.depth.get() + 1);

        let mut left = self.operand(r, scope)?;
        while r.take("::") {
            left = left.convert(Kind::of(&type_name(r, self.mysql)?, self.mysql), self.mysql)?;
        }

        while let Some((found, operator)) = take_operator(r, level) {
            left = match found {
                COMPARISON => self.comparison(operator, &left, r, scope)?,
                _ => self.combine(operator, &left, &self.operation(r, scope, found + 1)?)?,
            };
        }

        self.depth.set(self.depth.get() - 1);
        Ok(left)
    }

    fn operand(&self, r: &mut Reader<'_>, scope: &Scope<'_>) -> Evaluated {
        let word = r.peek();
        let Some(token) = r.tokens.get(r.at) else { return Err(near(r.tokens, r.at)) };
        r.at += 1;

        match (token, word.as_str()) {
            (Token::Text(text), _) => Ok(Value::new(text.clone(), Kind::Unknown)),
            (Token::Number(text), _) if text.contains('.') => {
                Ok(Value::new(text.clone(), Kind::Decimal))
            }
            (Token::Number(text), _) => Ok(Value::new(
                text.clone(),
                if text.len() > 9 { Kind::BigInt } else { Kind::Integer },
            )),
            (_, "null") => Ok(Value::NULL),
            (_, "true" | "false") => Ok(Value::truth(Some(word == "true"), self.mysql)),
            (_, "not") => {
                let truth = self.operation(r, scope, COMPARISON)?.holds();
                Ok(Value::truth(truth.map(|truth| !truth), self.mysql))
            }
            (_, "-") => {
                let zero = Value::new("0".into(), Kind::Integer);
                self.combine("-", &zero, &self.operation(r, scope, OPERATORS.len())?)
            }
            (_, "(") => {
                r.at -= 1;
                let mut values = self.value_list(r, scope)?;
                if values.len() > 1 {
                    return Err(unsupported("several values in place of one"));
                }
                Ok(values.pop().unwrap_or(Value::NULL))
            }
            (_, "case") => self.case(r, scope).map_err(|why| match why.0 {
                // Every branch is evaluated, also one that a condition guards.
                1365 => unsupported("a division by zero in CASE"),
                _ => why,
            }),
            (Token::Word(_), _) if r.peek() == "(" => self.function(&word, enclosed(r)?, scope),
            _ => {
                r.at -= 1;
                self.named(r, scope)
            }
        }
    }

    /// Evaluates a column, or a built-in value such as `CURRENT_TIMESTAMP`.
    fn named(&self, r: &mut Reader<'_>, scope: &Scope<'_>) -> Evaluated {
        let (start, word) = (r.at, r.peek());
        if (word.starts_with("current_") || word.starts_with('@') || word == "user" && !self.mysql)
            && let Some(value) = self.fact(&word)
        {
            r.at += 1;
            return Ok(value);
        }

        let mut owner = String::new();
        let mut wanted = name(r)?;
        while r.take(".") {
            owner = std::mem::replace(&mut wanted, name(r)?);
        }

        let is_match = |column: &Column| {
            self.is_named(column, &wanted)
                && (owner.is_empty() || column.owner.eq_ignore_ascii_case(&owner))
        };
        for scope in std::iter::successors(Some(scope), |scope| scope.outer) {
            let Some(index) = scope.columns.iter().position(is_match) else { continue };
            if scope.is_total {
                return Err(not_aggregated(&wanted));
            }
            if scope.columns[index + 1..].iter().any(is_match) {
                let mysql = format!("Column '{wanted}' in field list is ambiguous");
                let postgres = format!("column reference \"{wanted}\" is ambiguous");
                return Err(failure(1052, "23000", mysql, postgres));
            }
            let cell = scope.row.get(index).cloned().flatten();
            return Ok(Value { cell, kind: scope.columns[index].kind });
        }

        // A word before a literal is a type, as in `DATE '2026-01-01'`.
        let is_type = matches!(r.tokens.get(r.at), Some(Token::Text(_))) || r.peek() == "(";
        let is_syntax = is_type || KEYWORDS.split(' ').any(|keyword| keyword == word);
        Err(if is_syntax { near(r.tokens, start) } else { column(&wanted) })
    }

    /// Evaluates a list in parentheses, or a subquery with one column.
    fn value_list(&self, r: &mut Reader<'_>, scope: &Scope<'_>) -> Result<Vec<Value>, Failure> {
        let mut inner = Reader { tokens: enclosed(r)?, at: 0 };
        if !inner.take("select") {
            return self.values(inner.tokens, scope);
        }

        let result = self.select(&mut inner, Some(scope))?;
        let [Column { kind, .. }] = result.columns[..] else { return Err(near(inner.tokens, 0)) };
        Ok(result.rows.into_iter().map(|mut row| Value { cell: row.remove(0), kind }).collect())
    }

    /// Evaluates expressions that are separated by commas.
    pub fn values(&self, tokens: &[Token], scope: &Scope<'_>) -> Result<Vec<Value>, Failure> {
        Reader::split(tokens).into_iter().map(|item| self.whole_value(item, scope)).collect()
    }

    fn case(&self, r: &mut Reader<'_>, scope: &Scope<'_>) -> Evaluated {
        let subject = if r.peek() == "when" { None } else { Some(self.value(r, scope)?) };
        let mut chosen = None;
        let mut kind = Kind::Unknown;

        while !r.take("end") {
            let mut applies = true;
            if !r.take("else") {
                expect(r, "when")?;
                let test = self.value(r, scope)?;
                applies = match &subject {
                    Some(subject) => self.order(subject, &test)? == Some(Ordering::Equal),
                    None => test.holds() == Some(true),
                };
                expect(r, "then")?;
            }

            let result = self.value(r, scope)?;
            if kind == Kind::Unknown {
                kind = result.kind;
            }
            chosen = chosen.or(applies.then_some(result.cell));
        }
        Ok(Value { cell: chosen.flatten(), kind })
    }

    /// Compares two values. In PostgreSQL, a literal must be valid for the other side's type.
    pub fn order(&self, left: &Value, right: &Value) -> Result<Option<Ordering>, Failure> {
        Ok(match (left.kind, right.kind) {
            _ if self.mysql => left.compare(right, true),
            (Kind::Unknown, kind) => left.convert(kind, false)?.compare(right, false),
            (kind, Kind::Unknown) => left.compare(&right.convert(kind, false)?, false),
            _ => left.compare(right, false),
        })
    }

    /// Evaluates the rest of a comparison, after its operator.
    fn comparison(
        &self,
        operator: &str,
        left: &Value,
        r: &mut Reader<'_>,
        scope: &Scope<'_>,
    ) -> Evaluated {
        let is_negated = operator.starts_with("not ") || operator == "is" && r.take("not");
        let operator = operator.trim_start_matches("not ");
        let right = |r: &mut Reader<'_>| self.operation(r, scope, COMPARISON + 1);

        let truth = match operator {
            "is" if r.take("null") => Some(left.cell.is_none()),
            "is" => Some(left.holds() == right(r)?.holds()),
            "in" => {
                let mut truth = Some(false);
                for member in self.value_list(r, scope)? {
                    self.check_operands(left.kind, "=", member.kind)?;
                    truth = either(truth, self.order(left, &member)?.map(Ordering::is_eq));
                }
                truth
            }
            "between" => {
                let low = self.order(left, &right(r)?)?;
                expect(r, "and")?;
                let high = self.order(left, &right(r)?)?;
                low.zip(high).map(|(low, high)| low.is_ge() && high.is_le())
            }
            "like" | "ilike" => {
                let ignores_case = self.mysql || operator == "ilike";
                let fold = |text: String| if ignores_case { text.to_lowercase() } else { text };
                left.cell.clone().zip(right(r)?.cell).map(|(text, pattern)| {
                    let pattern = glob::escape(&fold(pattern)).replace('%', "*").replace('_', "?");
                    glob::matches(&pattern, &fold(text))
                })
            }
            _ => {
                let right = right(r)?;
                self.check_operands(left.kind, operator, right.kind)?;
                self.order(left, &right)?.map(|order| match order {
                    Ordering::Less => operator.contains(['<', '!']),
                    Ordering::Equal => matches!(operator, "=" | "<=" | ">="),
                    Ordering::Greater => operator.contains(['>', '!']),
                })
            }
        };
        Ok(Value::truth(truth.map(|truth| truth != is_negated), self.mysql))
    }

    /// Applies a logical, text or arithmetic operator.
    pub fn combine(&self, operator: &str, left: &Value, right: &Value) -> Evaluated {
        let not = |truth: Option<bool>| truth.map(|truth| !truth);
        let has = |kind: Kind| left.kind == kind || right.kind == kind;
        let is_plain = |kind: Kind| kind.is_number() || matches!(kind, Kind::Unknown | Kind::Text);

        match operator {
            "and" => {
                let truth = not(either(not(left.holds()), not(right.holds())));
                return Ok(Value::truth(truth, self.mysql));
            }
            "or" => return Ok(Value::truth(either(left.holds(), right.holds()), self.mysql)),
            "||" if !self.mysql && !has(Kind::Json) && !has(Kind::Opaque) => {
                let texts = left.cell.clone().zip(right.cell.as_deref());
                return Ok(Value { cell: texts.map(|(start, end)| start + end), kind: Kind::Text });
            }
            _ if operator == "||" || !is_plain(left.kind) || !is_plain(right.kind) => {
                return Err(unsupported(&format!("{operator} on the type {}", left.kind.name())));
            }
            _ => {}
        }

        let scale = match operator {
            "*" => left.scale() + right.scale(),
            "/" if self.mysql => left.scale() + 4,
            "/" => 16,
            _ => left.scale().max(right.scale()),
        };
        let has_decimals = left.scale() + right.scale() > 0 || operator == "/" && self.mysql;
        let kind = match [Kind::Float, Kind::Decimal, Kind::BigInt].into_iter().find(|it| has(*it))
        {
            Some(Kind::BigInt) | None if has_decimals => Kind::Decimal,
            widest => widest.unwrap_or(Kind::Integer),
        };

        let numbers = left.number().zip(right.number());
        if matches!(operator, "/" | "%") && !self.mysql && numbers.is_some_and(|it| it.1 == 0.0) {
            return Err(failure(1365, "22012", String::new(), "division by zero".into()));
        }
        let result = numbers.map(|(left, right)| match operator {
            "+" => left + right,
            "-" => left - right,
            "*" => left * right,
            "%" => left % right,
            _ if matches!(kind, Kind::Integer | Kind::BigInt) => (left / right).trunc(),
            _ => left / right,
        });
        Ok(Value::from_number(result, kind, scale))
    }
}

/// Consumes an operator of at least `level`, and returns its level and its words.
fn take_operator(r: &mut Reader<'_>, level: usize) -> Option<(usize, &'static str)> {
    for (found, operators) in OPERATORS.into_iter().enumerate().skip(level) {
        if let Some(operator) = operators.iter().find(|operator| r.take(operator)) {
            return Some((found, *operator));
        }
    }
    None
}

/// Consumes a pair of parentheses, and returns the tokens between them.
pub fn enclosed<'t>(r: &mut Reader<'t>) -> Result<&'t [Token], Failure> {
    expect(r, "(")?;
    let tokens = r.until(&[]);
    expect(r, ")")?;
    Ok(tokens)
}

/// SQL's `OR`, in which NULL is unknown.
fn either(left: Option<bool>, right: Option<bool>) -> Option<bool> {
    if left == Some(true) || right == Some(true) { Some(true) } else { left.and(right) }
}

pub fn not_aggregated(name: &str) -> Failure {
    let mysql = format!(
        "In aggregated query without GROUP BY, the SELECT list contains nonaggregated column \
         '{name}'; this is incompatible with sql_mode=only_full_group_by"
    );
    let postgres = format!(
        "column \"{name}\" must appear in the GROUP BY clause or be used in an aggregate function"
    );
    failure(1140, "42000", mysql, postgres)
}
