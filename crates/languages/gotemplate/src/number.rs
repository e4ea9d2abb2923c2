//! Go's number literals.
//!
//! Known deviations:
//! - No imaginary numbers.

use crate::lex::Literal;

/// Parses an integer or floating-point literal, with an optional sign.
pub(crate) fn parse(text: &str) -> Result<Literal, String> {
    let sign = if text.starts_with('-') { "-" } else { "" };
    let digits =
        text.strip_prefix(['+', '-']).unwrap_or(text).replace('_', "").to_ascii_lowercase();

    let prefixes = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)];
    let integer = prefixes.iter().find_map(|(prefix, radix)| {
        i64::from_str_radix(&format!("{sign}{}", digits.strip_prefix(prefix)?), *radix).ok()
    });
    if let Some(number) = integer {
        return Ok(Literal::Int(number));
    }

    let magnitude = match digits.strip_prefix("0x") {
        Some(hexadecimal) => hexadecimal_float(hexadecimal),
        None => digits.parse().ok(),
    };
    match magnitude.filter(|number| number.is_finite()) {
        Some(number) => Ok(Literal::Float(if sign.is_empty() { number } else { -number })),
        None => Err(format!("bad number syntax: \"{text}\"")),
    }
}

/// Parses what follows `0x` in a literal such as `0x1.8p3`, whose exponent is a power of two.
fn hexadecimal_float(text: &str) -> Option<f64> {
    let (mantissa, exponent) = text.split_once('p')?;
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let significand = u128::from_str_radix(&format!("{whole}{fraction}"), 16).ok()?;
    let exponent =
        i32::from(exponent.parse::<i16>().ok()?) - 4 * i32::try_from(fraction.len()).ok()?;

    // Repeated multiplication is exact, and so the same on every platform.
    let factor = if exponent < 0 { 0.5 } else { 2.0 };
    Some((0..exponent.abs()).fold(significand as f64, |number, _| number * factor))
}
