//! Go's `fmt.Sprintf` and `strconv.Quote`.

use std::fmt::Write as _;

use crate::Value;

/// Go ignores a larger width or precision.
const WIDTH_MAX: usize = 1_000_000;

/// The flags, width and precision of one verb.
#[derive(Default)]
struct Spec {
    flags: String,
    width: usize,
    precision: Option<usize>,
}

/// Formats like `fmt.Sprintf`, including its notes on missing, extra and mismatched arguments.
pub fn sprintf(format: &str, arguments: &[Value]) -> String {
    let mut out = String::new();
    let mut rest = format;
    let mut next = 0;
    let mut is_reordered = false;
    while let Some((before, after)) = rest.split_once('%') {
        out.push_str(before);
        rest = after;
        let spec = Spec::parse(&mut rest);
        if let Some(index) = argument_index(&mut rest) {
            next = index;
            is_reordered = true;
        }

        let Some(verb) = rest.chars().next() else { return out + "%!(NOVERB)" };
        rest = &rest[verb.len_utf8()..];
        match (verb, arguments.get(next)) {
            ('%', _) => out.push('%'),
            (_, None) => drop(write!(out, "%!{verb}(MISSING)")),
            (_, Some(argument)) => {
                out.push_str(&pad(&apply(verb, &spec, argument), &spec));
                next += 1;
            }
        }
        if out.len() > crate::OUTPUT_BYTES_MAX {
            break;
        }
    }

    out.push_str(rest);
    if next < arguments.len() && !is_reordered {
        let extra: Vec<_> = arguments[next..].iter().map(with_type).collect();
        let _ = write!(out, "%!(EXTRA {})", extra.join(", "));
    }
    out
}

impl Spec {
    /// Consumes the flags, width and precision at the start of `text`.
    fn parse(text: &mut &str) -> Spec {
        let after_flags = text.trim_start_matches(['-', '+', '#', ' ', '0']);
        let flags = text[..text.len() - after_flags.len()].into();
        *text = after_flags;

        let width = number(text);
        let mut precision = None;
        if let Some(after_dot) = text.strip_prefix('.') {
            *text = after_dot;
            precision = Some(number(text));
        }
        Spec { flags, width, precision }
    }
}

/// Consumes an explicit argument index such as `[2]`, and returns it counted from 0.
fn argument_index(text: &mut &str) -> Option<usize> {
    let (position, rest) = text.strip_prefix('[')?.split_once(']')?;
    *text = rest;
    Some(position.parse().unwrap_or(1usize).saturating_sub(1))
}

fn number(text: &mut &str) -> usize {
    let (digits, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    *text = rest;
    digits.parse().ok().filter(|number| *number <= WIDTH_MAX).unwrap_or(0)
}

fn with_type(value: &Value) -> String {
    match value {
        Value::Nil => "<nil>".into(),
        other => format!("{}={other}", other.type_name()),
    }
}

/// Formats a value for one verb, without padding. Lists and maps apply the verb to their elements.
fn apply(verb: char, spec: &Spec, value: &Value) -> String {
    let sign = |is_negative: bool| if spec.flags.contains('+') && !is_negative { "+" } else { "" };
    let digits = spec.precision.unwrap_or(6).min(300);

    match (verb, value.plain()) {
        ('T', _) => value.type_name().into(),
        ('s' | 'v', Value::Str(text)) => {
            text.chars().take(spec.precision.unwrap_or(usize::MAX)).collect()
        }
        ('v', _) | ('t', Value::Bool(_)) | ('g', Value::Float(_)) => value.to_string(),
        ('q', Value::Str(text)) => quote(text),
        ('x', Value::Str(text)) => text.bytes().map(|byte| format!("{byte:02x}")).collect(),
        ('d', Value::Int(number)) => format!("{}{number}", sign(*number < 0)),
        ('x', Value::Int(number)) => format!("{number:x}"),
        ('X', Value::Int(number)) => format!("{number:X}"),
        ('o', Value::Int(number)) => format!("{number:o}"),
        ('b', Value::Int(number)) => format!("{number:b}"),
        ('c', Value::Int(number)) => char::from_u32(*number as u32).unwrap_or('\u{fffd}').into(),
        ('f' | 'F', Value::Float(number)) => format!("{}{number:.digits$}", sign(*number < 0.0)),
        ('e', Value::Float(number)) => with_exponent(&format!("{number:.digits$e}")),
        (_, Value::List(_) | Value::Map(_)) if value.check_size().is_err() => value.to_string(),
        (_, Value::List(_)) => {
            let items =
                value.as_list().unwrap_or_default().iter().map(|item| apply(verb, spec, item));
            format!("[{}]", items.collect::<Vec<_>>().join(" "))
        }
        (_, Value::Map(dict)) => {
            let entry = |(key, value): (base::Str, _)| {
                format!("{}:{}", apply(verb, spec, &key.into()), apply(verb, spec, &value))
            };
            format!("map[{}]", dict.entries().into_iter().map(entry).collect::<Vec<_>>().join(" "))
        }
        _ => format!("%!{verb}({})", with_type(value)),
    }
}

fn pad(text: &str, spec: &Spec) -> String {
    let missing = spec.width.saturating_sub(text.chars().count());
    if spec.flags.contains('-') {
        format!("{text}{}", " ".repeat(missing))
    } else if spec.flags.contains('0') {
        let (sign, digits) = text.split_at(usize::from(text.starts_with(['-', '+'])));
        format!("{sign}{}{digits}", "0".repeat(missing))
    } else {
        format!("{}{text}", " ".repeat(missing))
    }
}

/// Formats a float like `%v`: in the fewest digits, with an exponent below 1e-4 and from 1e6 on.
pub(crate) fn shortest(number: f64) -> String {
    let is_plain = number == 0.0 || !number.is_finite() || (1e-4..1e6).contains(&number.abs());
    if is_plain { number.to_string() } else { with_exponent(&format!("{number:e}")) }
}

/// Rewrites Rust's `1.5e7` as Go's `1.5e+07`.
fn with_exponent(text: &str) -> String {
    let Some((mantissa, exponent)) = text.split_once('e') else { return text.into() };
    format!("{mantissa}e{:+03}", exponent.parse().unwrap_or(0))
}

/// Returns a double-quoted Go string literal.
pub fn quote(text: &str) -> String {
    let mut out = String::from('"');
    for c in text.chars() {
        match "\"\\\n\r\t\u{7}\u{8}\u{c}\u{b}".find(c) {
            Some(at) => out.extend(['\\', char::from(b"\"\\nrtabfv"[at])]),
            None if c.is_ascii_control() => drop(write!(out, "\\x{:02x}", c as u32)),
            None if c.is_control() || c == '\u{a0}' => drop(write!(out, "\\u{:04x}", c as u32)),
            None => out.push(c),
        }
    }
    out + "\""
}
