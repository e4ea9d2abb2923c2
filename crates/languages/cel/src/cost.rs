//! Estimates the worst-case cost of an expression. Follows cel-go's `checker.Cost` with Kubernetes'
//! `CostEstimator`, including their quirks, because they decide which CRDs are accepted.

use base::Str;

use crate::ast::{Expr, Macro, Node};
use crate::{Type, Value};

const UNKNOWN: u64 = u64::MAX;
pub(crate) const LIST_COST: u64 = 10;
pub(crate) const MAP_COST: u64 = 30;
pub(crate) const OBJECT_COST: u64 = 40;
pub(crate) const AUTHORIZATION_COST: u64 = 350_000;

/// What is known about an expression.
#[derive(Clone, Default)]
struct Estimate {
    cost: u64,
    /// The greatest length of the value.
    size: Option<u64>,
    /// The greatest length of the value's items.
    item_size: Option<u64>,
    /// The value's path: a variable name, followed by field names and steps such as `@items`.
    path: Vec<Str>,
}

struct Estimator<'a> {
    max_size: &'a dyn Fn(&[Str]) -> Option<u64>,
    locals: Vec<(Str, Estimate)>,
}

pub(crate) fn estimate(root: &Expr, max_size: &dyn Fn(&[Str]) -> Option<u64>) -> u64 {
    Estimator { max_size, locals: Vec::new() }.estimate(root).cost
}

/// The cost of traversing a string.
fn traversal(size: u64) -> u64 {
    size.div_ceil(10)
}

fn total(costs: impl IntoIterator<Item = u64>) -> u64 {
    costs.into_iter().fold(0, u64::saturating_add)
}

/// The cost of a macro's own work: once, and for each item.
pub(crate) fn macro_cost(kind: Macro) -> (u64, u64) {
    match kind {
        Macro::All => (1, 3),
        Macro::Exists => (1, 4),
        Macro::ExistsOne => (2, 2),
        Macro::Map | Macro::SortBy => (LIST_COST + 1, LIST_COST + 2),
        Macro::Filter => (LIST_COST + 1, LIST_COST + 3),
        Macro::TransformMap => (MAP_COST + 1, 3),
        Macro::TransformMapEntry => (MAP_COST + 1, 2),
        Macro::OptMap | Macro::OptFlatMap => (LIST_COST + 3, 0),
    }
}

/// The cost of a call whose first operands have the given lengths. `is_text` says whether the first
/// is a string or bytes.
pub(crate) fn call_cost(name: &str, is_text: bool, [a, b]: [u64; 2]) -> u64 {
    match name {
        "_&&_" | "_||_" | "_?_:_" => 0,
        "_==_" | "_!=_" => traversal(a.min(b)),
        "_<_" | "_<=_" | "_>_" | "_>=_" if is_text => traversal(a.min(b)),
        "_+_" if is_text => traversal(a.saturating_add(b)),
        "startsWith" | "endsWith" => traversal(b),
        "contains" => traversal(a).saturating_mul(traversal(b)),
        "matches" | "find" | "findAll" => {
            traversal(a.saturating_add(1)).saturating_mul(b.div_ceil(4))
        }
        "replace" | "split" | "ip.isCanonical" => a.div_ceil(5),
        "lowerAscii" | "upperAscii" | "substring" | "trim" | "format" | "strings.quote" | "url"
        | "ip" | "isIP" | "cidr" | "isCIDR" | "quantity" | "isQuantity" | "semver" | "isSemver"
        | "indexOf" | "lastIndexOf"
            if is_text =>
        {
            traversal(a)
        }
        "isSorted" | "sum" | "min" | "max" | "indexOf" | "lastIndexOf" => a,
        "reverse" | "slice" | "flatten" => a.saturating_add(LIST_COST + 1),
        "sort" | "distinct" => a.saturating_mul(a).saturating_mul(2).saturating_add(LIST_COST + 1),
        "sets.contains" | "sets.intersects" => a.saturating_mul(b).saturating_add(1),
        "sets.equivalent" => a.saturating_mul(b).saturating_mul(2).saturating_add(1),
        "validate" => traversal(b).saturating_mul(32),
        "containsIP" => 4,
        "containsCIDR" => 7,
        "check" => AUTHORIZATION_COST,
        _ => 1,
    }
}

fn is_scalar(ty: &Type) -> bool {
    match ty {
        Type::Named(name) => {
            matches!(*name, "bool" | "int" | "uint" | "double" | "duration" | "timestamp")
        }
        Type::Generic("optional_type", inner) => is_scalar(&inner[0]),
        _ => false,
    }
}

fn is_text(ty: &Type) -> bool {
    matches!(ty, Type::Named("string" | "bytes") | Type::Dyn)
}

/// The greatest of some sizes, if all are known.
fn largest<'a>(estimates: impl IntoIterator<Item = &'a Estimate>) -> Option<u64> {
    estimates.into_iter().try_fold(0, |most, estimate| Some(estimate.size?.max(most)))
}

impl Estimate {
    fn step(&self, step: &str) -> Vec<Str> {
        self.path.iter().cloned().chain([step.into()]).collect()
    }

    /// Describes an item, key or value of this list or map.
    fn part(&self, step: &str) -> Estimate {
        Estimate { size: self.item_size, path: self.step(step), ..Estimate::default() }
    }

    fn max(&self) -> u64 {
        self.size.unwrap_or(UNKNOWN)
    }
}

impl Estimator<'_> {
    fn estimate(&mut self, expr: &Expr) -> Estimate {
        let estimate = match &expr.node {
            Node::Comprehension { kind, variables } => {
                self.comprehension(*kind, variables, &expr.args)
            }
            _ => {
                let args: Vec<Estimate> = expr.args.iter().map(|arg| self.estimate(arg)).collect();
                let mut node_estimate = self.node(expr, &args);
                node_estimate.cost = match &expr.node {
                    Node::Call { name, .. } if name == "_?_:_" => {
                        total([args[0].cost, args[1].cost.max(args[2].cost)])
                    }
                    _ => total(args.iter().map(|arg| arg.cost).chain([node_estimate.cost])),
                };
                node_estimate
            }
        };
        self.sized(estimate, &expr.ty)
    }

    /// Fills in an unknown size from the schema or the type.
    #[inline(never)]
    fn sized(&self, estimate: Estimate, ty: &Type) -> Estimate {
        let declared = || (self.max_size)(estimate.path.get(1..)?);
        Estimate {
            size: estimate.size.or_else(declared).or(is_scalar(ty).then_some(1)),
            ..estimate
        }
    }

    /// Estimates a node, without the cost of its operands.
    #[inline(never)]
    fn node(&self, expr: &Expr, args: &[Estimate]) -> Estimate {
        let plain = |cost, size| Estimate { cost, size, ..Estimate::default() };
        let count = args.len() as u64;
        match &expr.node {
            Node::Literal(Value::Type(name)) => {
                Estimate { path: vec![name.clone()], ..plain(1, None) }
            }
            Node::Literal(value) => plain(0, Some(value.size().unwrap_or(1) as u64)),
            Node::Ident(name) => match self.locals.iter().rev().find(|local| local.0 == *name) {
                Some((_, local)) => Estimate { cost: 1, ..local.clone() },
                None => Estimate { path: vec![name.clone()], ..plain(1, None) },
            },
            Node::Select(field) => {
                let is_known =
                    matches!(expr.args[0].ty, Type::Object(..) | Type::Generic("map", _));
                Estimate { path: args[0].step(field), ..plain(is_known.into(), None) }
            }
            Node::OptionalSelect(_) => plain(1, None),
            Node::List => Estimate { item_size: largest(args), ..plain(LIST_COST, Some(count)) },
            Node::Map => Estimate { item_size: largest(args), ..plain(MAP_COST, Some(count / 2)) },
            Node::Object(_) => plain(OBJECT_COST, None),
            Node::Call { name, .. } if !args.is_empty() => self.call(name, &expr.args, args),
            Node::Call { .. } => plain(1, None),
            _ => plain(0, None),
        }
    }

    #[inline(never)]
    fn call(&self, name: &str, exprs: &[Expr], args: &[Estimate]) -> Estimate {
        let (first, ty) = (&args[0], &exprs[0].ty);
        let (a, b) = (first.max(), args.get(1).map_or(0, Estimate::max));
        let item_type = ty.parameters("list").map(|item| &item[0]);

        // Kubernetes' functions take the size of items only from the schema, even for a literal.
        let item_size = || {
            let path = first.step("@items");
            let declared = if first.path.is_empty() { None } else { (self.max_size)(&path[1..]) };
            declared.unwrap_or(UNKNOWN)
        };

        // One operand of another type rules out an operator's overloads for strings.
        let operands = if name.starts_with('_') { exprs } else { &exprs[..1] };
        let is_on_text = operands.iter().all(|operand| is_text(&operand.ty));
        let is_on_list = operands.iter().any(|operand| operand.ty.parameters("list").is_some());

        let mut result =
            Estimate { cost: call_cost(name, is_on_text, [a, b]), ..Estimate::default() };
        match name {
            "_[_]" if item_type.is_some() => result = Estimate { cost: 1, ..first.part("@items") },
            "_[_]" if ty.parameters("map").is_some() => {
                result = Estimate { cost: 1, ..first.part("@values") }
            }
            "_?_:_" => {
                (result.size, result.item_size) =
                    (largest(&args[1..]), args[1].item_size.max(args[2].item_size))
            }
            "_==_" if matches!(ty, Type::Named(name) if name.contains('.')) => result.cost = 1,
            "@in" if exprs[1].ty.parameters("map").is_none() => result.cost = b,
            "_+_" if is_on_text || is_on_list => {
                result.size = Some(a.saturating_add(b));
                result.item_size = first.item_size.zip(args[1].item_size).map(|(a, b)| a.max(b));
            }
            "bytes" if *ty == Type::STRING => {
                (result.cost, result.size) = (traversal(a), Some(a.saturating_mul(4)))
            }
            "string" if matches!(ty, Type::Named("bytes") | Type::Dyn) => {
                (result.cost, result.size) = (traversal(a), Some(a))
            }
            "containsIP" | "containsCIDR" if is_text(&exprs[1].ty) => {
                result.cost = total([result.cost, traversal(b)])
            }
            "strings.quote" => result.size = Some(total([a, a, 2])),
            "lowerAscii" | "upperAscii" | "substring" | "trim" | "url" | "find" | "findAll"
            | "reverse" | "slice" | "flatten" | "sort" | "distinct" => result.size = Some(a),
            "split" | "lists.range" => {
                let limit = match exprs.last().map(|last| &last.node) {
                    Some(Node::Literal(Value::Int(limit))) => u64::try_from(*limit).ok(),
                    _ => None,
                };
                result.size = limit.or((name == "split").then_some(a));
            }
            "replace" => {
                let (shortest, longest) =
                    (exprs[1].string_literal().map_or(0, |old| old.len() as u64), args[2].max());
                result.size = Some(match shortest {
                    0 => a.saturating_add(1).saturating_mul(longest).saturating_add(a),
                    _ if longest <= shortest => a,
                    _ => a.div_ceil(shortest).saturating_mul(longest),
                });
            }
            "join" => {
                let size =
                    total([a.saturating_mul(item_size()), a.saturating_sub(1).saturating_mul(b)]);
                (result.cost, result.size) = (traversal(size), Some(size));
            }
            "isSorted" | "min" | "max" | "indexOf" | "lastIndexOf"
                if item_type.is_some_and(|ty| is_text(ty) && !ty.is_dyn()) =>
            {
                result.cost = a.saturating_mul(traversal(item_size()) + 1);
            }
            _ => {}
        }
        result
    }

    fn comprehension(&mut self, kind: Macro, variables: &[Str], args: &[Expr]) -> Estimate {
        let range = self.estimate(&args[0]);
        let is_list = args[0].ty.parameters("list").is_some();
        let parts = match (is_list, variables.len()) {
            (true, 1) => ["@items", ""],
            (true, _) => ["@indices", "@items"],
            (false, _) => ["@keys", "@values"],
        };
        let is_optional = matches!(kind, Macro::OptMap | Macro::OptFlatMap);
        let bound =
            parts.map(|part| if is_optional { Estimate::default() } else { range.part(part) });
        let item = self.sized(bound[0].clone(), &Type::Dyn);
        self.locals.extend(variables.iter().cloned().zip(bound));
        let steps: Vec<Estimate> = args[1..].iter().map(|arg| self.estimate(arg)).collect();
        self.locals.truncate(self.locals.len() - variables.len());
        let (once, each) = macro_cost(kind);
        let step = total(steps.iter().map(|step| step.cost).chain([each]));
        let count = if is_optional { 1 } else { range.max() };
        let is_collection =
            !is_optional && !matches!(kind, Macro::All | Macro::Exists | Macro::ExistsOne);
        Estimate {
            cost: total([range.cost, once, step.saturating_mul(count)]),
            size: is_collection.then_some(count),
            item_size: if matches!(kind, Macro::Filter | Macro::SortBy) {
                item.size
            } else {
                steps.last().and_then(|body| body.size)
            },
            path: Vec::new(),
        }
    }
}
