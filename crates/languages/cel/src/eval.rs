//! The evaluator, which tracks the actual cost like cel-go's `CostTracker`.

use base::Str;

use crate::ast::{Expr, Macro, Node};
use crate::library::{self, Outcome, lists, operators};
use crate::{AccessCheck, EvalError, ListKind, Program, Value, cost};

/// The cost limit of one expression: `PerCallLimit` upstream.
const COST_MAX: u64 = 1_000_000;
/// The limit on [`Value::weight`] for one value, which bounds memory.
pub(crate) const WEIGHT_MAX: u64 = 4_000_000;
/// The limit on the total weight that an expression traverses. It bounds time where upstream's
/// costs ignore the size of the operands.
const WORK_MAX: u64 = 200_000_000;
/// The limit on the nesting of values, and of evaluation through lazy variables.
const DEPTH_MAX: usize = 300;

/// Evaluates programs against one set of variables.
#[derive(Default)]
pub struct Evaluator<'a> {
    /// The values of the declared variables.
    pub variables: Vec<(&'static str, Value)>,
    /// The programs behind `variables.NAME`. Each runs at most once, when it is first needed. Of
    /// two with the same name, the later one counts.
    pub lazy: &'a [(Str, Result<Program, String>)],
    /// Answers an authorization check with the decision and its reason.
    pub authorize: Option<&'a dyn Fn(&AccessCheck) -> (bool, String)>,
    /// The total cost of all evaluations so far.
    pub spent: u64,
    cached: Vec<(Str, Outcome)>,
    locals: Vec<(Str, Value)>,
    cost: u64,
    work: u64,
    depth: usize,
}

impl Evaluator<'_> {
    /// Creates an evaluator with these variables.
    pub fn new(variables: Vec<(&'static str, Value)>) -> Self {
        Evaluator { variables, ..Evaluator::default() }
    }

    /// Evaluates a program.
    pub fn run(&mut self, program: &Program) -> Result<Value, EvalError> {
        if self.depth == 0 {
            self.work = 0;
        }
        let outer = (std::mem::take(&mut self.cost), std::mem::take(&mut self.locals));
        let result = self.eval(&program.root);
        let result = self.charge(0, 0).and(result);
        self.spent = self.spent.saturating_add(self.cost);
        (self.cost, self.locals) = outer;
        result
    }

    fn charge(&mut self, cost: u64, work: u64) -> Result<(), EvalError> {
        (self.cost, self.work) = (self.cost.saturating_add(cost), self.work.saturating_add(work));
        base::meter::count(|usage| usage.steps += work.min(WORK_MAX));
        if self.cost > COST_MAX || self.work > WORK_MAX {
            Err(EvalError::CostLimitExceeded)
        } else {
            Ok(())
        }
    }

    /// Stops the evaluation for good, so that `||` and `exists` can't ignore the error.
    fn cancel(&mut self) -> EvalError {
        self.work = u64::MAX;
        EvalError::CostLimitExceeded
    }

    fn eval(&mut self, expr: &Expr) -> Outcome {
        self.charge(0, 4)?;
        self.depth += 1;
        let result = if self.depth > DEPTH_MAX { Err(self.cancel()) } else { self.node(expr) };
        self.depth -= 1;
        match result {
            Ok(value) if value.weight() > WEIGHT_MAX || value.depth() > DEPTH_MAX => {
                Err(self.cancel())
            }
            other => other,
        }
    }

    fn node(&mut self, expr: &Expr) -> Outcome {
        let args = &expr.args[..];
        match &expr.node {
            Node::Literal(value) => Ok(value.clone()),
            Node::Ident(name) => self.variable(name),
            Node::Select(field) | Node::OptionalSelect(field) | Node::Has(field) => {
                self.select(expr, field)
            }
            Node::Call { name, .. } => match name.as_str() {
                "_&&_" | "_||_" => self.logical(args, name == "_||_"),
                "_?_:_" => {
                    let branch = if self.condition(&args[0])? { 1 } else { 2 };
                    self.eval(&args[branch])
                }
                "or" | "orValue" => match self.eval(&args[0])? {
                    Value::Optional(inner) if inner.items.is_empty() => self.eval(&args[1]),
                    Value::Optional(inner) if name == "orValue" => Ok(inner.items[0].clone()),
                    optional @ Value::Optional(_) => Ok(optional),
                    _ => Err(EvalError::NoOverload(None)),
                },
                _ => self.call(name, args),
            },
            Node::List | Node::Map | Node::Object(_) => self.collection(expr),
            Node::IfPresent => self.eval(&args[0]),
            Node::Comprehension { kind, variables } => self.comprehension(*kind, variables, args),
        }
    }

    #[inline(never)]
    fn variable(&mut self, name: &str) -> Outcome {
        self.charge(1, 0)?;
        let local = self.locals.iter().rev().find(|local| local.0 == name).map(|local| &local.1);
        let global =
            || self.variables.iter().find(|global| global.0 == name).map(|global| &global.1);
        local.or_else(global).cloned().ok_or_else(|| format!("no such attribute(s): {name}").into())
    }

    #[inline(never)]
    fn lazy_variable(&mut self, name: &Str) -> Option<Outcome> {
        if let Some((_, known)) = self.cached.iter().find(|cached| cached.0 == *name) {
            return Some(known.clone());
        }
        let result = match &self.lazy.iter().rfind(|lazy| lazy.0 == *name)?.1 {
            Ok(program) => self.run(program).map_err(|why| {
                format!("composited variable \"{name}\" fails to evaluate: {why}").into()
            }),
            Err(why) => {
                Err(format!("composited variable \"{name}\" fails to compile: {why}").into())
            }
        };
        self.cached.push((name.clone(), result.clone()));
        Some(result)
    }

    #[inline(never)]
    fn select(&mut self, expr: &Expr, field: &Str) -> Outcome {
        let is_lazy = matches!(&expr.args[0].node, Node::Ident(name) if name == "variables")
            && !self.locals.iter().any(|local| local.0 == "variables");
        let operand = match is_lazy.then(|| self.lazy_variable(field)).flatten() {
            Some(value) => Value::map(vec![(Value::str(field), value?)]),
            None => self.eval(&expr.args[0])?,
        };
        let is_test = matches!(expr.node, Node::Has(_));
        self.charge(u64::from(!is_test), 0)?;
        let is_optional = !matches!(expr.node, Node::Select(_));
        match operators::index(&operand, &Value::str(field), is_optional)? {
            Value::Optional(found) if is_test => Ok(Value::Bool(!found.items.is_empty())),
            value => Ok(value),
        }
    }

    fn condition(&mut self, expr: &Expr) -> Result<bool, EvalError> {
        match self.eval(expr)? {
            Value::Bool(value) => Ok(value),
            _ => Err(EvalError::NoOverload(None)),
        }
    }

    /// Evaluates `&&` or `||`. A `decisive` operand on either side overrides an error on the other.
    fn logical(&mut self, args: &[Expr], decisive: bool) -> Outcome {
        let left = self.condition(&args[0]);
        if left == Ok(decisive) {
            return Ok(Value::Bool(decisive));
        }
        let right = self.condition(&args[1]);
        if right == Ok(decisive) { right } else { left.and(right) }.map(Value::Bool)
    }

    #[inline(never)]
    fn call(&mut self, name: &str, exprs: &[Expr]) -> Outcome {
        let mut args = Vec::with_capacity(exprs.len());
        for expr in exprs {
            args.push(self.eval(expr)?);
        }
        let (cost, work) = call_cost(name, &args);
        self.charge(cost, work)?;
        if let ("check", [Value::Authorizer(check), Value::Str(verb)], Some(authorize)) =
            (name, &args[..], self.authorize)
        {
            let (allowed, reason) =
                authorize(&AccessCheck { verb: verb.clone(), ..AccessCheck::clone(check) });
            return Ok(Value::Decision(allowed, reason.into()));
        }
        let result = library::call(name, &args);
        match &result {
            Err(EvalError::CostLimitExceeded) => return Err(self.cancel()),
            Ok(value) if matches!(name, "replace" | "join" | "format" | "lists.range") => {
                self.charge(0, value.weight())?
            }
            _ => {}
        }
        result
    }

    #[inline(never)]
    fn collection(&mut self, expr: &Expr) -> Outcome {
        let (width, cost) = match expr.node {
            Node::List => (1, cost::LIST_COST),
            Node::Map => (2, cost::MAP_COST),
            _ => (2, cost::OBJECT_COST),
        };
        // Upstream builds constant collections once, at no cost.
        if !expr.args.iter().all(|arg| matches!(arg.node, Node::Literal(_))) {
            self.charge(cost, 0)?;
        }
        let mut entries = Entries::default();
        for entry in expr.args.chunks(width) {
            let key = if width == 2 { self.eval(&entry[0])? } else { Value::Null };
            let value = match (self.eval(&entry[width - 1])?, &entry[width - 1].node) {
                (Value::Optional(inner), Node::IfPresent) => inner.items.first().cloned(),
                (value, _) => Some(value),
            };
            if value.is_some_and(|value| !entries.push(key, value)) {
                return Err(self.cancel());
            }
        }
        Ok(if width == 2 { Value::map(entries.all) } else { entries.into_list() })
    }

    #[inline(never)]
    fn comprehension(&mut self, kind: Macro, variables: &[Str], args: &[Expr]) -> Outcome {
        let range = self.eval(&args[0])?;
        let is_optional = matches!(kind, Macro::OptMap | Macro::OptFlatMap);
        let items = match &range {
            Value::List(items) | Value::Map(items) if !is_optional => items,
            Value::Optional(items) if is_optional => items,
            _ if is_optional => return Err(EvalError::NoOverload(None)),
            other => {
                return Err(format!("got '{}', expected iterable type", other.type_name()).into());
            }
        };
        let (mut entries, mut error) = (Entries::default(), None);
        for (index, value) in items.items.iter().enumerate() {
            let key = items.keys.get(index).cloned().unwrap_or(Value::Int(index as i64));
            let item =
                if variables.len() == 2 || !items.keys.is_empty() { key } else { value.clone() };
            self.locals.extend(variables.iter().cloned().zip([item.clone(), value.clone()]));
            let result = self.step(&args[1..]);
            self.locals.truncate(self.locals.len() - variables.len());
            let is_skipped = matches!(result, Ok(None))
                || kind == Macro::Filter && result == Ok(Some(Value::Bool(false)));
            self.charge(if is_skipped { 1 } else { cost::macro_cost(kind).1 }, 0)?;
            let fits = match (kind, result) {
                (_, Ok(None)) => true,
                (Macro::All | Macro::Exists, Ok(Some(Value::Bool(holds))))
                    if holds == (kind == Macro::Exists) =>
                {
                    return Ok(Value::Bool(holds));
                }
                (Macro::All | Macro::Exists, Ok(Some(Value::Bool(_)))) => true,
                (Macro::All | Macro::Exists, other) => {
                    error = error.or(Some(other.err().unwrap_or(EvalError::NoOverload(None))));
                    true
                }
                (_, Err(why)) => return Err(why),
                (_, Ok(Some(result))) => entries.add(kind, item, result)?,
            };
            if !fits {
                return Err(self.cancel());
            }
        }
        error.map_or_else(|| entries.finish(kind), Err)
    }

    /// Evaluates a macro's body, unless its filter rejects the item.
    fn step(&mut self, args: &[Expr]) -> Result<Option<Value>, EvalError> {
        if args.len() == 2 && !self.condition(&args[0])? {
            return Ok(None);
        }
        self.eval(&args[args.len() - 1]).map(Some)
    }
}

/// Returns upstream's cost of a call, and the work that it takes here.
fn call_cost(name: &str, args: &[Value]) -> (u64, u64) {
    let size = |at: usize| args.get(at).and_then(Value::size).unwrap_or(1) as u64;
    let weight = |at: usize| args.get(at).map_or(0, Value::weight);
    let is_text = matches!(args.first(), Some(Value::Str(_) | Value::Bytes(_)));
    let cost = cost::call_cost(name, is_text, [size(0), size(1)]);
    match (name, args) {
        ("@in", [_, Value::List(_)]) => (size(1), weight(1)),
        ("size", _) if is_text => (cost, weight(0)),
        (
            "@in" | "_[_]" | "_[?_]" | "size" | "dyn" | "type" | "hasValue" | "value"
            | "optional.of",
            _,
        ) => (cost, 0),
        ("_==_" | "_!=_" | "_+_", [Value::List(list), _]) if list.kind != ListKind::Atomic => {
            (cost, size(0).saturating_mul(weight(1)))
        }
        ("_==_" | "_!=_", _) => (cost, weight(0).min(weight(1))),
        ("sets.contains" | "sets.equivalent" | "sets.intersects", _) => {
            (cost, size(0).saturating_mul(weight(1)))
        }
        ("distinct", _) => (cost, size(0).saturating_mul(weight(0))),
        _ => (cost, weight(0) + weight(1)),
    }
}

/// The entries of a list or map that is being built.
#[derive(Default)]
struct Entries {
    all: Vec<(Value, Value)>,
    weight: u64,
}

impl Entries {
    /// Adds an entry, and returns whether the collection is still within [`WEIGHT_MAX`].
    fn push(&mut self, key: Value, value: Value) -> bool {
        self.weight += key.weight() + value.weight();
        self.all.push((key, value));
        self.weight <= WEIGHT_MAX
    }

    /// Adds what a macro's body gave for an item.
    #[inline(never)]
    fn add(&mut self, kind: Macro, item: Value, result: Value) -> Result<bool, EvalError> {
        Ok(match (kind, result) {
            (Macro::Filter | Macro::ExistsOne, Value::Bool(holds)) => {
                !holds || self.push(Value::Null, item)
            }
            (Macro::TransformMapEntry, Value::Map(map)) => map
                .keys
                .iter()
                .zip(&map.items)
                .all(|(key, value)| self.push(key.clone(), value.clone())),
            (Macro::Filter | Macro::ExistsOne | Macro::TransformMapEntry, _) => {
                return Err(EvalError::NoOverload(None));
            }
            (Macro::SortBy, key) => self.push(key, item),
            (Macro::TransformMap, value) => self.push(item, value),
            (_, value) => self.push(Value::Null, value),
        })
    }

    fn into_list(self) -> Value {
        Value::list(self.all.into_iter().map(|(_, value)| value).collect())
    }

    #[inline(never)]
    fn finish(mut self, kind: Macro) -> Outcome {
        Ok(match kind {
            Macro::All | Macro::Exists => Value::Bool(kind == Macro::All),
            Macro::ExistsOne => Value::Bool(self.all.len() == 1),
            Macro::Filter | Macro::Map => self.into_list(),
            Macro::SortBy => lists::sort_by_keys(self.all)?,
            Macro::TransformMap | Macro::TransformMapEntry => {
                base::sort::by(&mut self.all, |a, b| a.0.key_order(&b.0));
                if let Some(pair) = self.all.windows(2).find(|pair| pair[0].0 == pair[1].0) {
                    return Err(format!(
                        "insert failed: key {} already exists",
                        library::show(&pair[0].0)
                    )
                    .into());
                }
                Value::map(self.all)
            }
            Macro::OptMap => Value::optional(self.all.pop().map(|(_, value)| value)),
            Macro::OptFlatMap => {
                self.all.pop().map_or_else(|| Value::optional(None), |(_, value)| value)
            }
        })
    }
}
