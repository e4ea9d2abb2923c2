//! Evaluates JSONPath templates.

use std::cmp::Ordering;

use api::Json;

use super::{Comparison, Node, Operand, Step};

/// The maximum number of results for one path.
const VALUES_MAX: usize = 1_000_000;
/// The maximum number of values that all steps of a template visit.
const VISITS_MAX: usize = 4_000_000;
const TOO_MANY: &str = "the path matches too many values";
const OUTPUT_BYTES_MAX: usize = 8 << 20;

pub(super) fn nodes(
    nodes: &[Node],
    at: &Json,
    allow_missing: bool,
    visits: &mut usize,
    out: &mut String,
) -> Result<(), String> {
    for node in nodes {
        match node {
            Node::Text(text) => out.push_str(text),
            Node::Path(steps) => {
                let values = select(steps, vec![at], allow_missing, visits)?;
                let texts: Vec<String> = values.into_iter().map(text_of).collect();
                out.push_str(&texts.join(" "));
            }
            Node::Range(steps, inner) => {
                for value in select(steps, vec![at], allow_missing, visits)? {
                    self::nodes(inner, value, allow_missing, visits, out)?;
                }
            }
        }
        if out.len() > OUTPUT_BYTES_MAX {
            return Err("the output is too large (the limit is 8 MiB)".into());
        }
    }
    Ok(())
}

/// Formats a result: strings without quotes, and everything else as JSON.
pub(super) fn text_of(value: &Json) -> String {
    match value {
        Json::Str(text) => text.to_string(),
        other => other.clone().sorted().to_string(),
    }
}

pub(super) fn path(steps: &[Step], at: &Json, allow_missing: bool) -> Result<Vec<Json>, String> {
    Ok(select(steps, vec![at], allow_missing, &mut 0)?.into_iter().cloned().collect())
}

/// Applies each step to all results of the one before.
fn select<'a>(
    steps: &'a [Step],
    mut values: Vec<&'a Json>,
    allow_missing: bool,
    visits: &mut usize,
) -> Result<Vec<&'a Json>, String> {
    for step in steps {
        let mut next = Vec::new();
        if let Step::Union(paths) = step {
            for steps in paths {
                next.extend(select(steps, values.clone(), allow_missing, visits)?);
                check_count(&next)?;
            }
        } else {
            for value in &values {
                if !walk(step, value, visits, &mut next)? {
                    break;
                }
                check_count(&next)?;
            }
        }
        *visits += values.len() + next.len();
        match step {
            _ if *visits > VISITS_MAX => return Err(TOO_MANY.into()),
            Step::Field(name) if next.is_empty() && !values.is_empty() && !allow_missing => {
                return Err(format!("{name} is not found"));
            }
            _ => values = next,
        }
    }
    Ok(values)
}

fn check_count(values: &[&Json]) -> Result<(), String> {
    if values.len() > VALUES_MAX { Err(TOO_MANY.into()) } else { Ok(()) }
}

/// Applies a step to one value. Returns whether to go on with the next.
fn walk<'a>(
    step: &'a Step,
    value: &'a Json,
    visits: &mut usize,
    out: &mut Vec<&'a Json>,
) -> Result<bool, String> {
    match (step, value) {
        (Step::Literal(literal), _) => out.push(literal),
        (Step::Field(name), _) => out.extend(value.get(name)),
        (Step::All, Json::Array(items)) => out.extend(items),
        (Step::All, _) => out.extend(sorted(value)),
        (Step::Recurse, _) => recurse(value, 0, out),
        (Step::Union(_), _) | (_, Json::Null) => {}
        (Step::Index(index), Json::Array(items)) => {
            let to = index.checked_add(1).filter(|to| *to != 0);
            out.extend(slice(items, Some(*index), to)?);
        }
        (Step::Slice { from, to, by }, Json::Array(items)) => {
            let items = slice(items, *from, *to)?;
            out.extend(items.iter().step_by(usize::try_from(*by).unwrap_or(usize::MAX)));
            // As upstream, an empty slice also skips the remaining arrays.
            return Ok(!items.is_empty());
        }
        (Step::Filter(left, test), Json::Array(items)) => {
            for item in items {
                out.extend(passes(item, left, test.as_ref(), visits)?.then_some(item));
            }
        }
        (Step::Filter(..), _) => {
            return Err(format!(
                "{} is not array or slice and cannot be filtered",
                api::patch::go_value(value)
            ));
        }
        _ => return Err(format!("{} is not array or slice", go_type(value))),
    }
    Ok(true)
}

/// Returns a range of an array. A negative index counts from the end.
fn slice(items: &[Json], from: Option<i64>, to: Option<i64>) -> Result<&[Json], String> {
    let length = items.len() as i64;
    let absolute = |index: i64| if index < 0 { index + length } else { index };
    let (from, to) = (absolute(from.unwrap_or(0)), absolute(to.unwrap_or(length)));
    let out_of_bounds =
        |index| Err(format!("array index out of bounds: index {index}, length {length}"));
    match () {
        () if from == to => Ok(&[]),
        () if !(0..length).contains(&from) => out_of_bounds(from),
        () if !(0..=length).contains(&to) => out_of_bounds(to.saturating_sub(1)),
        () if from > to => Err(format!("starting index {from} is greater than ending index {to}")),
        () => Ok(&items[from as usize..to as usize]),
    }
}

fn go_type(value: &Json) -> &'static str {
    match value {
        Json::Str(_) => "string",
        Json::Bool(_) => "bool",
        Json::Int(_) => "int64",
        Json::Float(_) => "float64",
        _ => "map[string]interface {}",
    }
}

fn sorted(value: &Json) -> Vec<&Json> {
    let mut fields: Vec<_> = value.fields().iter().collect();
    base::sort::by(&mut fields, |a, b| a.0.cmp(&b.0));
    fields.into_iter().map(|(_, value)| value).collect()
}

/// Collects every object at or below `value`, for the `..` operator.
fn recurse<'a>(value: &'a Json, depth: usize, out: &mut Vec<&'a Json>) {
    if depth > 200 || out.len() > VALUES_MAX {
        return;
    }
    match value {
        Json::Array(items) => items.iter().for_each(|item| recurse(item, depth + 1, out)),
        Json::Object(_) => {
            out.push(value);
            sorted(value).into_iter().for_each(|item| recurse(item, depth + 1, out));
        }
        _ => {}
    }
}

fn passes<'a>(
    item: &'a Json,
    left: &'a Operand,
    test: Option<&'a (Comparison, Operand)>,
    visits: &mut usize,
) -> Result<bool, String> {
    let mut values = |operand: &'a Operand| match operand {
        Operand::Literal(value) => Ok(vec![value]),
        Operand::Path(steps) => select(steps, vec![item], true, visits),
    };
    let Some((operator, right)) = test else {
        return Ok(values(left).is_ok_and(|found| !found.is_empty()));
    };
    let order = match (values(left)?.as_slice(), values(right)?.as_slice()) {
        ([], _) | ([_], []) => return Ok(false),
        ([left], [right]) => compare(left, right)?,
        _ => return Err("can only compare one element at a time".into()),
    };
    Ok(match operator {
        Comparison::Eq => order.is_eq(),
        Comparison::Ne => order.is_ne(),
        Comparison::Lt => order.is_lt(),
        Comparison::Le => order.is_le(),
        Comparison::Gt => order.is_gt(),
        Comparison::Ge => order.is_ge(),
    })
}

fn compare(left: &Json, right: &Json) -> Result<Ordering, &'static str> {
    let is_basic = |value: &Json| !matches!(value, Json::Null | Json::Array(_) | Json::Object(_));
    match (left, right) {
        (Json::Str(a), Json::Str(b)) => Ok(a.cmp(b)),
        (Json::Bool(a), Json::Bool(b)) => Ok(a.cmp(b)),
        (Json::Int(a), Json::Int(b)) => Ok(a.cmp(b)),
        (Json::Float(a), Json::Float(b)) => Ok(a.total_cmp(b)),
        _ if is_basic(left) && is_basic(right) => Err("incompatible types for comparison"),
        _ => Err("invalid type for comparison"),
    }
}
