//! Indexing, updates, ordering and arithmetic on JSON values, with jq's rules and error messages.

use std::cmp::Ordering;
use std::ops::Range;

use api::Json;

use super::limits;

/// Converts a number to JSON, as an integer if it has no fraction.
pub(super) fn number(value: f64) -> Json {
    if value == value.trunc() && value.abs() < 1e17 {
        Json::Int(value as i64)
    } else {
        Json::Float(value)
    }
}

pub(super) fn type_name(value: &Json) -> &'static str {
    match value.type_name() {
        "bool" => "boolean",
        other => other,
    }
}

/// Shortens a value for an error message.
pub(super) fn abbreviate(value: &Json) -> String {
    let text = value.to_string();
    limits::spend(text.len() / 8);
    if text.chars().count() > 11 { text.chars().take(10).collect::<String>() + "..." } else { text }
}

pub(super) fn keys(value: &Json) -> Vec<Json> {
    match value {
        Json::Array(items) => (0..items.len() as i64).map(Json::from).collect(),
        other => other.fields().iter().map(|(key, _)| key.clone().into()).collect(),
    }
}

/// Formats an error such as `boolean (true) has no length`.
pub(super) fn error(value: &Json, problem: &str) -> String {
    format!("{} ({}) {problem}", type_name(value), abbreviate(value))
}

pub(super) fn not_iterable(value: &Json) -> String {
    format!("Cannot iterate over {} ({})", type_name(value), abbreviate(value))
}

/// Returns an array's items or an object's values.
pub(super) fn children(value: Json) -> Result<Vec<Json>, String> {
    match value {
        Json::Array(items) => Ok(items),
        Json::Object(fields) => Ok(fields.into_iter().map(|(_, value)| value).collect()),
        other => Err(not_iterable(&other)),
    }
}

/// Resolves an array index. Negative indices count from the end.
fn position(index: &Json, len: usize) -> Option<usize> {
    let index = index.as_f64()?.floor();
    let at = if index < 0.0 { index + len as f64 } else { index };
    (at >= 0.0).then_some(at as usize)
}

/// Resolves a slice key, `{"start": 1, "end": 3}`.
fn span(slice: &Json, len: usize) -> Range<usize> {
    let bound = |name: &str, default: usize| {
        let bound = slice.get(name).filter(|bound| !bound.is_null());
        bound.map_or(default, |bound| position(bound, len).unwrap_or(0)).min(len)
    };
    let start = bound("start", 0);
    start..bound("end", len).max(start)
}

fn cannot_index(value: &Json, key: &Json) -> String {
    match key {
        Json::Str(key) => format!("Cannot index {} with \"{key}\"", type_name(value)),
        _ => format!("Cannot index {} with {}", type_name(value), type_name(key)),
    }
}

/// Evaluates `value[key]`, where `key` is a string, a number or a slice.
pub(super) fn index(value: &Json, key: &Json) -> Result<Json, String> {
    Ok(match (value, key) {
        (Json::Null, _) => Json::Null,
        (Json::Object(_), Json::Str(key)) => value.get(key).cloned().unwrap_or_default(),
        (Json::Array(items), Json::Int(_) | Json::Float(_)) => {
            position(key, items.len()).and_then(|at| items.get(at)).cloned().unwrap_or_default()
        }
        (Json::Array(items), Json::Object(_)) => {
            Json::Array(items[span(key, items.len())].to_vec())
        }
        (Json::Str(text), Json::Object(_)) => {
            limits::spend(text.len() / 32);
            let span = span(key, text.chars().count());
            text.chars().skip(span.start).take(span.len()).collect::<String>().into()
        }
        _ => return Err(cannot_index(value, key)),
    })
}

/// Sets `value[key]`, or deletes it if `new` is `None`. A `null` becomes an object or array as needed.
pub(super) fn set(value: &mut Json, key: &Json, new: Option<Json>) -> Result<(), String> {
    if value.is_null() && new.is_some() {
        *value = if key.as_str().is_some() { Json::object() } else { Json::Array(Vec::new()) };
    }
    match (&mut *value, key, new) {
        (Json::Null, ..) => {}
        (Json::Object(_), Json::Str(key), Some(new)) => *value.entry(key) = new,
        (Json::Object(_), Json::Str(key), None) => drop(value.remove(key)),
        (Json::Array(items), Json::Object(_), new) => {
            drop(items.splice(span(key, items.len()), new.map_or(Ok(Vec::new()), children)?));
        }
        (Json::Array(items), Json::Int(_) | Json::Float(_), new) => {
            let at = position(key, items.len()).ok_or("Out of bounds negative array index")?;
            match new {
                None if at < items.len() => drop(items.remove(at)),
                None => {}
                Some(_) if at >= limits::VALUE_SIZE_MAX => {
                    return Err("Array index too large".into());
                }
                Some(new) => {
                    items.resize(items.len().max(at + 1), Json::Null);
                    items[at] = new;
                }
            }
        }
        _ => return Err(cannot_index(value, key)),
    }
    Ok(())
}

/// Implements `delpaths`. Deletes in reverse order, so that the remaining array indices stay valid.
pub(super) fn delete_paths(value: &Json, paths: &Json) -> Result<Json, String> {
    let mut value = value.clone();
    let mut paths = children(paths.clone())?;
    base::sort::by(&mut paths, compare);
    paths.dedup();
    for path in paths.iter().rev() {
        let Some((last, parents)) = path.items().split_last() else { return Ok(Json::Null) };
        let parent = parents.iter().try_fold(&mut value, |value, key| match (value, key) {
            (Json::Array(items), _) => position(key, items.len()).and_then(|at| items.get_mut(at)),
            (object, Json::Str(key)) => object.get_mut(key),
            _ => None,
        });
        if let Some(parent) = parent {
            set(parent, last, None)?;
        }
    }
    Ok(value)
}

/// Implements `contains`: substrings, array subsets and object subsets, recursively.
pub(super) fn contains(value: &Json, other: &Json) -> bool {
    limits::spend(1 + value.as_str().map_or(0, str::len) / 32)
        && match (value, other) {
            (Json::Str(text), Json::Str(part)) => text.contains(part.as_str()),
            (Json::Array(items), Json::Array(parts)) => {
                parts.iter().all(|part| items.iter().any(|item| contains(item, part)))
            }
            (Json::Object(_), Json::Object(parts)) => parts
                .iter()
                .all(|(key, part)| value.get(key).is_some_and(|value| contains(value, part))),
            _ => value == other,
        }
}

/// Compares values in jq's order: null, false, true, numbers, strings, arrays, objects.
pub(super) fn compare(a: &Json, b: &Json) -> Ordering {
    match (a, b) {
        (Json::Str(a), Json::Str(b)) => a.cmp(b),
        (Json::Array(a), Json::Array(b)) => {
            let orders = a.iter().zip(b).map(|(a, b)| compare(a, b));
            orders.fold(Ordering::Equal, Ordering::then).then(a.len().cmp(&b.len()))
        }
        (Json::Object(_), Json::Object(_)) => compare_objects(a, b),
        _ => match a.as_f64().zip(b.as_f64()) {
            Some((a, b)) => a.total_cmp(&b),
            None => rank(a).cmp(&rank(b)),
        },
    }
}

fn rank(value: &Json) -> u8 {
    match value {
        Json::Null => 0,
        Json::Bool(false) => 1,
        Json::Bool(true) => 2,
        Json::Int(_) | Json::Float(_) => 3,
        Json::Str(_) => 4,
        Json::Array(_) => 5,
        Json::Object(_) => 6,
    }
}

/// Compares objects by their sorted keys, and then by their values in that order.
fn compare_objects(a: &Json, b: &Json) -> Ordering {
    let a = sorted_fields(a);
    let b = sorted_fields(b);

    let by_keys = a.iter().map(|(key, _)| key).cmp(b.iter().map(|(key, _)| key));
    by_keys.then_with(|| {
        let orders = a.iter().zip(&b).map(|((_, a), (_, b))| compare(a, b));
        orders.fold(Ordering::Equal, Ordering::then)
    })
}

fn sorted_fields(object: &Json) -> Vec<&(base::Str, Json)> {
    limits::spend(object.fields().len());
    let mut fields: Vec<_> = object.fields().iter().collect();
    base::sort::by(&mut fields, |a, b| a.0.cmp(&b.0));
    fields
}

/// Applies `+`, `-`, `*`, `/` or `%`.
pub(super) fn arithmetic(op: &str, a: &Json, b: &Json) -> Result<Json, String> {
    Ok(match (op, a, b) {
        ("+", Json::Null, other) | ("+", other, Json::Null) => other.clone(),
        ("+", Json::Str(a), Json::Str(b)) => format!("{a}{b}").into(),
        ("+", Json::Array(a), Json::Array(b)) => Json::Array([a.as_slice(), b].concat()),
        ("-", Json::Array(a), Json::Array(b)) => {
            let kept = a.iter().filter(|item| limits::spend(b.len()) && !b.contains(item));
            Json::Array(kept.cloned().collect())
        }
        ("+" | "*", Json::Object(_), Json::Object(_)) => merge(a, b, op == "*"),
        ("*", Json::Str(text), Json::Int(count)) => repeat(text, *count),
        ("/", Json::Str(text), Json::Str(separator)) => split(text, separator),
        _ => return numeric(op, a, b),
    })
}

/// Sets the fields of one object in another. With `is_recursive`, nested objects are merged too.
fn merge(base: &Json, overrides: &Json, is_recursive: bool) -> Json {
    let mut merged = base.clone();
    for (key, value) in
        overrides.fields().iter().take_while(|_| limits::spend(base.fields().len() / 8))
    {
        let new = match merged.get(key) {
            Some(old) if is_recursive && old.is_object() && value.is_object() => {
                merge(old, value, true)
            }
            _ => value.clone(),
        };
        merged.set(key.clone(), new);
    }
    merged
}

fn repeat(text: &str, count: i64) -> Json {
    if count <= 0 {
        return Json::Null;
    }
    if (text.len() as i64).saturating_mul(count) / 32 > limits::VALUE_SIZE_MAX as i64 {
        limits::exceed(limits::TOO_LARGE);
        return Json::Null;
    }
    text.repeat(count as usize).into()
}

/// Splits a string. An empty separator gives its characters.
fn split(text: &str, separator: &str) -> Json {
    if text.is_empty() {
        return Json::Array(Vec::new());
    }

    let parts = text.split(separator).filter(|part| !(separator.is_empty() && part.is_empty()));
    Json::Array(parts.take(limits::VALUE_SIZE_MAX).map(Json::from).collect())
}

/// Applies an operator to two numbers, and fails for any other operands.
fn numeric(op: &str, a: &Json, b: &Json) -> Result<Json, String> {
    let Some((left, right)) = a.as_f64().zip(b.as_f64()) else {
        let verb = match op {
            "+" => "added",
            "-" => "subtracted",
            "*" => "multiplied",
            _ => "divided",
        };
        let describe = |value| format!("{} ({})", type_name(value), abbreviate(value));
        return Err(format!("{} and {} cannot be {verb}", describe(a), describe(b)));
    };

    if matches!(op, "/" | "%") && right == 0.0 {
        return Err(format!(
            "{} ({a}) and {} ({b}) cannot be divided because the divisor is zero",
            type_name(a),
            type_name(b)
        ));
    }

    Ok(number(match op {
        "+" => left + right,
        "-" => left - right,
        "*" => left * right,
        "/" => left / right,
        _ => left.trunc() % right.trunc(),
    }))
}
