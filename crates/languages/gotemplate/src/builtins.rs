//! The functions that every Go template has.

use std::cmp::Ordering;
use std::fmt::Write as _;

use crate::{Value, sprintf};

/// The names of the built-in functions.
pub const NAMES: [&str; 18] = [
    "and", "or", "not", "len", "index", "slice", "print", "println", "printf", "eq", "ne", "lt",
    "le", "gt", "ge", "html", "js", "urlquery",
];

/// Calls a built-in function. Returns `None` if there is none with this name.
pub fn call(name: &str, arguments: &[Value]) -> Option<Result<Value, String>> {
    let ordered =
        |a, b, holds: fn(Ordering) -> bool| compare(a, b).map(|order| holds(order).into());

    Some(match (name, arguments) {
        // The executor has already stopped at an earlier argument that decides the result.
        ("and" | "or", [.., last]) => Ok(last.clone()),
        ("not", [value]) => Ok((!value.is_true()).into()),
        ("len", [value]) => length(value),
        ("index", [value, keys @ ..]) => {
            keys.iter().try_fold(value.clone(), |value, key| index(&value, key))
        }
        ("slice", [value, bounds @ ..]) => slice(value, bounds),
        ("print", _) => Ok(print(arguments).into()),
        ("println", _) => Ok(print_line(arguments).into()),
        ("printf", [Value::Str(format), rest @ ..]) => Ok(sprintf(format, rest).into()),
        ("eq", [a, others @ ..]) if !others.is_empty() => {
            others.iter().try_fold(false, |found, b| Ok(found || equal(a, b)?)).map(Value::Bool)
        }
        ("ne", [a, b]) => equal(a, b).map(|is_equal| (!is_equal).into()),
        ("lt", [a, b]) => ordered(a, b, Ordering::is_lt),
        ("le", [a, b]) => ordered(a, b, Ordering::is_le),
        ("gt", [a, b]) => ordered(a, b, Ordering::is_gt),
        ("ge", [a, b]) => ordered(a, b, Ordering::is_ge),
        ("html" | "js" | "urlquery", _) => Ok(escape(name, &print(arguments)).into()),
        _ if NAMES.contains(&name) => {
            Err(format!("wrong number or type of arguments: got {}", arguments.len()))
        }
        _ => return None,
    })
}

fn length(value: &Value) -> Result<Value, String> {
    match (value, value.length()) {
        (Value::Nil, _) => Err("len of nil pointer".into()),
        (_, Some(length)) => Ok(Value::Int(length as i64)),
        (_, None) => Err(format!("len of type {}", value.type_name())),
    }
}

/// Returns an element of a map, slice or string.
pub fn index(value: &Value, key: &Value) -> Result<Value, String> {
    let out_of_range = |at: &i64| format!("index out of range: {at}");
    let position = |at: &i64| usize::try_from(*at).unwrap_or(usize::MAX);

    match (value.plain(), key) {
        (Value::Nil, _) => Err("index of untyped nil".into()),
        (Value::Map(dict), Value::Str(key)) => Ok(dict.get(key).unwrap_or_default()),
        (Value::Map(_), key) => {
            Err(format!("value has type {}; should be string", key.type_name()))
        }
        (Value::List(_), Value::Int(at)) => value
            .as_list()
            .and_then(|items| items.get(position(at)))
            .cloned()
            .ok_or_else(|| out_of_range(at)),
        (Value::Str(text), Value::Int(at)) => text
            .as_bytes()
            .get(position(at))
            .map(|byte| Value::Int((*byte).into()))
            .ok_or_else(|| out_of_range(at)),
        (Value::List(_) | Value::Str(_), key) => {
            Err(format!("cannot index slice/array with type {}", key.type_name()))
        }
        _ => Err(format!("can't index item of type {}", value.type_name())),
    }
}

fn slice(value: &Value, bounds: &[Value]) -> Result<Value, String> {
    let bound = |at: usize, default: usize| match bounds.get(at) {
        None => default,
        Some(Value::Int(number)) => usize::try_from(*number).unwrap_or(usize::MAX),
        Some(Value::Float(number)) => *number as usize,
        Some(_) => usize::MAX,
    };
    let range = bound(0, 0)..bound(1, value.length().unwrap_or(0));

    let sliced = match (value, value.as_list()) {
        (Value::Str(text), _) => {
            base::bytes::bytes(text).get(range).map(|part| base::bytes::text(part).into())
        }
        (_, Some([])) => Some(Value::Nil),
        (_, Some(items)) => items.get(range).map(|items| Value::list(items.to_vec())),
        _ => return Err(format!("can't slice item of type {}", value.type_name())),
    };
    sliced.ok_or_else(|| "index out of range".into())
}

/// Formats like `fmt.Sprint`, which puts a space between two operands if neither is a string.
fn print(arguments: &[Value]) -> String {
    let mut out = String::new();
    let mut after_string = true;
    for value in arguments {
        let is_string = matches!(value, Value::Str(_));
        let _ = write!(out, "{}{value}", if is_string || after_string { "" } else { " " });
        after_string = is_string;
    }
    out
}

/// Formats like `fmt.Sprintln`.
fn print_line(arguments: &[Value]) -> String {
    arguments.iter().map(Value::to_string).collect::<Vec<_>>().join(" ") + "\n"
}

fn equal(a: &Value, b: &Value) -> Result<bool, String> {
    match (a.plain(), b.plain()) {
        (Value::Nil, other) | (other, Value::Nil) => Ok(matches!(other, Value::Nil)),
        (Value::Bool(a), Value::Bool(b)) => Ok(a == b),
        _ => compare(a, b).map(Ordering::is_eq),
    }
}

fn compare(a: &Value, b: &Value) -> Result<Ordering, String> {
    match (a.plain(), b.plain()) {
        (Value::Int(a), Value::Int(b)) => Ok(a.cmp(b)),
        (Value::Float(a), Value::Float(b)) => Ok(a.partial_cmp(b).unwrap_or(Ordering::Less)),
        (Value::Str(a), Value::Str(b)) => Ok(a.cmp(b)),
        _ if a.type_name() == b.type_name() => Err("invalid type for comparison".into()),
        _ => Err(format!(
            "incompatible types for comparison: {} and {}",
            a.type_name(),
            b.type_name()
        )),
    }
}

fn escape(style: &str, text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        let _ = match (style, c) {
            ("html", '<' | '>' | '&') => {
                base::xml::push_escaped(&mut out, c);
                Ok(())
            }
            ("html", '"' | '\'') => write!(out, "&#{};", c as u32),
            ("js", '\\' | '"' | '\'') => write!(out, "\\{c}"),
            ("js", '<' | '>' | '&' | '=' | '\0'..' ') => write!(out, "\\u{:04X}", c as u32),
            ("urlquery", ' ') => out.write_char('+'),
            ("urlquery", _) if !c.is_ascii_alphanumeric() && !"-_.~".contains(c) => {
                c.to_string().bytes().try_for_each(|byte| write!(out, "%{byte:02X}"))
            }
            _ => out.write_char(c),
        };
    }
    out
}
