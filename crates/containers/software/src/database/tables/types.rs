//! The types of SQL values, with their conversions and their order.
//!
//! Known deviations:
//! - Arithmetic has the precision of a 64-bit float. The time zone is UTC.

use std::cmp::Ordering;
use std::ops::RangeInclusive;

use api::json::Json;
use api::time::Civil;
use base::Instant;

use super::super::sql::Cell;
use super::{Failure, failure};

/// A family of SQL types that behave alike.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Kind {
    /// A quoted literal or NULL, which takes the type of whatever it's used with.
    Unknown,
    #[default]
    Text,
    Bool,
    Integer,
    BigInt,
    Decimal,
    Float,
    Date,
    Timestamp,
    TimestampTz,
    Json,
    Uuid,
    /// A type whose values are only stored, such as an array.
    Opaque,
}

impl Kind {
    /// Returns the family of a type such as `varchar(20)`.
    pub fn of(name: &str, mysql: bool) -> Kind {
        let name = name.to_lowercase();
        match name.split([' ', '(']).next().unwrap_or_default() {
            _ if name.ends_with(']') => Kind::Opaque,
            "bool" | "boolean" if !mysql => Kind::Bool,
            "bigint" | "int8" | "bigserial" | "signed" | "unsigned" => Kind::BigInt,
            "bool" | "boolean" | "int" | "integer" | "int2" | "int4" | "tinyint" | "smallint"
            | "mediumint" | "serial" | "smallserial" | "year" => Kind::Integer,
            "decimal" | "numeric" => Kind::Decimal,
            "real" | "float" | "float4" | "float8" | "double" => Kind::Float,
            "date" => Kind::Date,
            "timestamptz" => Kind::TimestampTz,
            "timestamp" if name.contains("with ") => Kind::TimestampTz,
            "timestamp" | "datetime" => Kind::Timestamp,
            "json" | "jsonb" => Kind::Json,
            "uuid" => Kind::Uuid,
            "bytea" | "binary" | "varbinary" | "bit" | "interval" | "point" | "money" => {
                Kind::Opaque
            }
            word if word.ends_with("blob") => Kind::Opaque,
            _ => Kind::Text,
        }
    }

    /// Returns PostgreSQL's name for the type.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Unknown | Kind::Text => "text",
            Kind::Bool => "boolean",
            Kind::Integer => "integer",
            Kind::BigInt => "bigint",
            Kind::Decimal => "numeric",
            Kind::Float => "double precision",
            Kind::Date => "date",
            Kind::Timestamp => "timestamp",
            Kind::TimestampTz => "timestamp with time zone",
            Kind::Json => "json",
            Kind::Uuid => "uuid",
            Kind::Opaque => "opaque",
        }
    }

    pub fn is_number(self) -> bool {
        matches!(self, Kind::Integer | Kind::BigInt | Kind::Decimal | Kind::Float)
    }

    pub fn is_time(self) -> bool {
        matches!(self, Kind::Date | Kind::Timestamp | Kind::TimestampTz)
    }
}

/// Returns the values that an integer type such as `smallint unsigned` can hold.
pub fn integer_range(name: &str, mysql: bool) -> RangeInclusive<f64> {
    let bits = match name.split([' ', '(']).next().unwrap_or_default() {
        "tinyint" | "bool" | "boolean" => 8,
        "smallint" | "int2" | "smallserial" => 16,
        "mediumint" => 24,
        "bigint" | "int8" | "bigserial" => 64,
        "serial" if mysql => 64,
        _ => 32,
    };

    let count = 2_f64.powi(bits);
    if name.contains("unsigned") { 0.0..=count - 1.0 } else { -count / 2.0..=count / 2.0 - 1.0 }
}

/// A value in the text form that the database prints, with its type.
#[derive(Clone, Debug, Default)]
pub struct Value {
    pub cell: Cell,
    pub kind: Kind,
}

impl Value {
    pub const NULL: Value = Value { cell: None, kind: Kind::Unknown };

    pub fn new(text: String, kind: Kind) -> Value {
        Value { cell: Some(text), kind }
    }

    /// Returns the result of a condition. MySQL has no Boolean type.
    pub fn truth(truth: Option<bool>, mysql: bool) -> Value {
        let (words, kind) =
            if mysql { (["0", "1"], Kind::BigInt) } else { (["f", "t"], Kind::Bool) };
        Value { cell: truth.map(|truth| words[usize::from(truth)].into()), kind }
    }

    /// Returns a calculated number. `scale` is its number of decimals, unless it's a float.
    pub fn from_number(number: Option<f64>, kind: Kind, scale: usize) -> Value {
        let text = |number: f64| {
            let scale = if kind == Kind::Decimal { scale.min(30) } else { 0 };
            let factor = 10_f64.powi(scale as i32);
            match kind {
                Kind::Float => number.to_string(),
                _ => format!("{:.scale$}", (number * factor).round() / factor + 0.0),
            }
        };
        Value { cell: number.filter(|number| number.is_finite()).map(text), kind }
    }

    pub fn from_time(time: Instant, kind: Kind, mysql: bool) -> Value {
        let Civil { year, month, day, hour, minute, second, micros } = Civil::from(time);
        let mut text = format!("{year:04}-{month:02}-{day:02}");
        if kind != Kind::Date {
            text += &format!(" {hour:02}:{minute:02}:{second:02}");
        }
        if kind != Kind::Date && micros > 0 && !mysql {
            text += format!(".{micros:06}").trim_end_matches('0');
        }
        if kind == Kind::TimestampTz {
            text += "+00";
        }
        Value::new(text, kind)
    }

    /// Returns the value as a condition. NULL is neither true nor false.
    pub fn holds(&self) -> Option<bool> {
        Some(parse_bool(self.cell.as_deref()?).unwrap_or(self.number() != Some(0.0)))
    }

    /// Returns the value as a number. As in MySQL, other text is 0.
    pub fn number(&self) -> Option<f64> {
        Some(self.cell.as_deref()?.trim().parse().unwrap_or(0.0))
    }

    /// Returns the number of decimals.
    pub fn scale(&self) -> usize {
        let parts = self.cell.as_deref().and_then(|text| text.split_once('.'));
        parts.map_or(0, |(_, decimals)| decimals.len())
    }

    /// Converts the value to another type, as an assignment or a cast does.
    pub fn convert(&self, kind: Kind, mysql: bool) -> Result<Value, Failure> {
        let Some(text) = &self.cell else { return Ok(Value { cell: None, kind }) };
        let number = text.trim().parse::<f64>().ok().filter(|number| number.is_finite());
        let unchanged = Value::new(text.clone(), kind);

        let converted = match kind {
            Kind::Integer | Kind::BigInt => match text.trim().parse::<i64>() {
                Ok(integer) => Some(Value::new(integer.to_string(), kind)),
                Err(_) if self.kind == Kind::Bool => {
                    Some(Value::from_number(self.holds().map(f64::from), kind, 0))
                }
                Err(_) if self.kind.is_number() || mysql => {
                    number.map(|_| Value::from_number(number, kind, 0))
                }
                Err(_) => None,
            },
            Kind::Decimal => number.map(|_| unchanged),
            Kind::Float => number.map(|_| Value::from_number(number, kind, 0)),
            Kind::Bool => parse_bool(text).map(|truth| Value::truth(Some(truth), false)),
            Kind::Date | Kind::Timestamp | Kind::TimestampTz => match parse_time(text) {
                Some(time) => Some(Value::from_time(time, kind, mysql)),
                // The real databases read many more formats.
                None if text.is_empty() => None,
                None => return Err(super::unsupported(&format!("the date format of '{text}'"))),
            },
            Kind::Json => Json::parse(text.as_bytes()).is_ok().then_some(unchanged),
            Kind::Uuid => {
                let digits = text.chars().filter(char::is_ascii_hexdigit).count();
                (digits == 32).then(|| Value::new(text.to_lowercase(), kind))
            }
            Kind::Unknown | Kind::Text | Kind::Opaque => Some(unchanged),
        };

        converted.ok_or_else(|| {
            let name = kind.name();
            let postgres = format!("invalid input syntax for type {name}: \"{text}\"");
            failure(1366, "HY000", format!("Incorrect {name} value: '{text}'"), postgres)
        })
    }

    /// Compares two values, or returns `None` if either is NULL.
    pub fn compare(&self, other: &Value, mysql: bool) -> Option<Ordering> {
        let (left, right) = (self.cell.as_deref()?, other.cell.as_deref()?);
        if self.kind.is_number() || other.kind.is_number() {
            return self.number()?.partial_cmp(&other.number()?);
        }
        if self.kind.is_time() || other.kind.is_time() {
            return Some(parse_time(left)?.cmp(&parse_time(right)?));
        }

        // The default collations sort without regard to case, and MySQL's also compares that way.
        let order = left.to_lowercase().cmp(&right.to_lowercase());
        Some(if mysql { order } else { order.then(right.cmp(left)) })
    }
}

fn parse_bool(text: &str) -> Option<bool> {
    match text.to_lowercase().as_str() {
        "t" | "true" | "1" | "yes" | "y" | "on" => Some(true),
        "f" | "false" | "0" | "no" | "n" | "off" => Some(false),
        _ => None,
    }
}

/// Parses an ISO 8601 date, with an optional time and offset.
fn parse_time(text: &str) -> Option<Instant> {
    let text = text.trim().trim_end_matches('Z');
    let (date, time) = text.split_once([' ', 'T']).unwrap_or((text, "0"));
    let (clock, offset) = time.split_at(time.find(['+', '-']).unwrap_or(time.len()));

    let date: Vec<u32> = date.split('-').map(|part| part.parse().unwrap_or(0)).collect();
    let [year @ 1000..=9999, month @ 1..=12, day @ 1..=31] = date[..] else { return None };
    let midnight =
        Civil { year: year as i32, month, day, hour: 0, minute: 0, second: 0, micros: 0 };
    let midnight = midnight.instant();
    // A day that the month lacks would roll over into the next one.
    if Civil::from(midnight).day != day {
        return None;
    }

    let micros = |clock: &str| {
        let mut total = 0.0_f64;
        for (part, unit) in clock.split(':').zip([3_600e6_f64, 60e6, 1e6]) {
            total +=
                unit * part.parse::<f64>().ok().filter(|count| (0.0..=60.0).contains(count))?;
        }
        Some(total.round() as i64)
    };
    let offset = match offset.split_at_checked(1) {
        Some(("-", hours)) => -micros(hours)?,
        Some((_, hours)) => micros(hours)?,
        None => 0,
    };
    Some(Instant(midnight.0 + micros(clock.trim_end())? - offset))
}
