//! `string.format`, as in version 2 of cel-go's strings extension, with the `en_US` locale.

use api::selector::quote;

use super::{Outcome, convert, show};
use crate::Value::{self, *};

const PRECISION_MAX: usize = 100;

/// A conversion such as `%.2f`, with the text before it.
pub(crate) struct Clause {
    before: String,
    verb: char,
    precision: usize,
}

/// Splits a format string for `count` arguments into its clauses and the text after the last.
pub(crate) fn parse(mut rest: &str, count: usize) -> Result<(Vec<Clause>, String), String> {
    let (mut clauses, mut text) = (Vec::new(), String::new());
    let invalid = |why: &str| format!("could not parse formatting clause: {why}");
    while let Some((before, after)) = rest.split_once('%') {
        text += before;
        if let Some(after) = after.strip_prefix('%') {
            text.push('%');
            rest = after;
            continue;
        }
        if clauses.len() >= count {
            return Err(format!("index {} out of range", clauses.len()));
        }
        let digits = after.strip_prefix('.');
        let mut chars = digits
            .map_or(after, |digits| digits.trim_start_matches(|c: char| c.is_ascii_digit()))
            .chars();
        let precision = digits
            .map_or(Some(6), |digits| digits[..digits.len() - chars.as_str().len()].parse().ok());
        let precision = precision
            .filter(|n| *n <= PRECISION_MAX)
            .ok_or_else(|| invalid("error while parsing precision"))?;
        let verb = chars.next().ok_or("unexpected end of string")?;
        if !"sdfebxXo".contains(verb) {
            return Err(invalid(&format!("unrecognized formatting clause \"{verb}\"")));
        }
        clauses.push(Clause { before: std::mem::take(&mut text), verb, precision });
        rest = chars.as_str();
    }
    Ok((clauses, text + rest))
}

pub(super) fn apply(format: &str, args: &[Value]) -> Outcome {
    let (clauses, end) = parse(format, args.len())?;
    let mut out = String::new();
    for (clause, arg) in clauses.iter().zip(args) {
        clause.accepts(arg.type_name())?;
        out += &clause.before;
        out += &clause.format(arg);
    }
    Ok(Value::str(out + &end))
}

impl Clause {
    /// Checks that the clause can format a value of the named type.
    pub(crate) fn accepts(&self, ty: &str) -> Result<(), String> {
        let is_integer = matches!(ty, "int" | "uint");
        let (fits, rule) = match self.verb {
            'd' => (is_integer, "decimal clause can only be used on integers"),
            'o' => (is_integer, "octal clause can only be used on integers"),
            'b' => {
                (is_integer || ty == "bool", "only integers and bools can be formatted as binary")
            }
            'f' => (ty == "double", "fixed-point clause can only be used on doubles"),
            'e' => (ty == "double", "scientific clause can only be used on doubles"),
            's' => (
                ty != "optional_type" && (!ty.contains('.') || ty.starts_with("google.")),
                "string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps",
            ),
            _ => (
                is_integer || matches!(ty, "string" | "bytes"),
                "only integers, byte buffers, and strings can be formatted as hex",
            ),
        };
        if fits { Ok(()) } else { Err(format!("error during formatting: {rule}, was given {ty}")) }
    }

    fn format(&self, value: &Value) -> String {
        let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        let integer = |negative: bool, n: u64| {
            let sign = if negative { "-" } else { "" };
            match self.verb {
                'b' => format!("{sign}{n:b}"),
                'o' => format!("{sign}{n:o}"),
                _ => format!("{sign}{n:x}"),
            }
        };
        let text = match (self.verb, value) {
            ('s' | 'd', _) => plain(value),
            ('f', Double(n)) => grouped(&format!("{n:.*}", self.precision)),
            (_, Double(n)) => scientific(&format!("{n:.*e}", self.precision)),
            (_, Bool(value)) => integer(false, u64::from(*value)),
            (_, Int(n)) => integer(*n < 0, n.unsigned_abs()),
            (_, Uint(n)) => integer(false, *n),
            (_, Bytes(bytes)) => hex(bytes),
            _ => hex(show(value).as_bytes()),
        };
        if self.verb == 'X' { text.to_ascii_uppercase() } else { text }
    }
}

/// Puts commas between the thousands of a decimal number.
fn grouped(number: &str) -> String {
    let mut out = number.to_string();
    let mut at = number.find('.').unwrap_or(number.len());
    while at > 3 + usize::from(number.starts_with('-')) {
        at -= 3;
        out.insert(at, ',');
    }
    out
}

/// Rewrites `1.5e3` as `1.5 × 10⁰³`.
fn scientific(number: &str) -> String {
    let Some((digits, power)) = number.split_once('e') else { return number.into() };
    let (sign, power) = power.strip_prefix('-').map_or(("", power), |power| ("⁻", power));
    let raised = |digit: char| "⁰¹²³⁴⁵⁶⁷⁸⁹".chars().nth(digit.to_digit(10)? as usize);
    let power: String = format!("{power:0>2}").chars().filter_map(raised).collect();
    format!("{digits}\u{202f}×\u{202f}10{sign}{power}")
}

fn plain(value: &Value) -> String {
    match value {
        Null => "null".into(),
        Type(name) => name.to_string(),
        List(list) => {
            format!("[{}]", list.items.iter().map(literal).collect::<Vec<_>>().join(", "))
        }
        Map(map) => {
            let entries = map
                .keys
                .iter()
                .zip(&map.items)
                .map(|(key, value)| format!("{}:{}", literal(key), literal(value)));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
        }
        _ => show(value).to_string(),
    }
}

/// Formats an item of a list or map as CEL source.
fn literal(value: &Value) -> String {
    let quoted = || quote(&convert::to_string(value).unwrap_or_default());
    match value {
        Str(_) => quoted(),
        Bytes(_) => format!("b{}", quoted()),
        Double(n) => format!("{n:.6}"),
        Duration(_) => format!("duration({})", quoted()),
        Timestamp(..) => format!("timestamp({})", quoted()),
        _ => plain(value),
    }
}
