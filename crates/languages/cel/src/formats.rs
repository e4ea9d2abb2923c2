//! The string formats of OpenAPI schemas. Follows kube-openapi's `strfmt` package.

use base::go_regex;
use core::net::{IpAddr, Ipv6Addr};

use api::names;
use base64::Engine as _;

use crate::Value;
use crate::library::{net, time, url};

/// Returns whether a string has a format. Unknown formats accept anything, as upstream.
pub fn is_valid(format: &str, text: &str) -> bool {
    check(format, text).unwrap_or(true)
}

/// Returns whether Kubernetes knows a string format.
pub fn is_known(format: &str) -> bool {
    check(format, "").is_some()
}

/// Returns whether a string has a format, or `None` if the format is unknown.
fn check(format: &str, text: &str) -> Option<bool> {
    let matches = |pattern: &str| go_regex::matches(pattern, text) == Ok(true);
    let uuid = |version: &str, variant: &str| {
        matches(&format!(
            "(?i)^[0-9a-f]{{8}}-?[0-9a-f]{{4}}-?{version}[0-9a-f]{{3}}-?{variant}[0-9a-f]{{3}}-?[0-9a-f]{{12}}$"
        ))
    };
    Some(match format.replace('-', "").as_str() {
        "byte" | "date" | "datetime" | "duration" => decode(format, text).is_some(),
        "uri" => url::Url::parse(text).is_ok(),
        "email" => matches(r#"^([^<>@]*<)?([^\s@<>(),;:"]+|"[^"]*")@[^\s@<>(),;:"]+>?$"#),
        "hostname" => {
            text.len() <= 255
                && matches(
                    r"^[\p{L}\d]([-\p{L}\d]{0,61}[\p{L}\d])?((\.[\p{L}\d]([-\p{L}\d]{0,61}[\p{L}\d])?)*\.\p{L}{2,63})?$",
                )
        }
        "ipv4" => text.contains('.') && (text.parse::<IpAddr>().is_ok() || is_padded_ipv4(text)),
        "ipv6" => text.parse::<Ipv6Addr>().is_ok(),
        "cidr" => net::parse_prefix(text).is_ok(),
        "mac" => matches(
            r"(?i)^([0-9a-f]{2}([:-][0-9a-f]{2}){5}(([:-][0-9a-f]{2}){2})?|[0-9a-f]{4}(\.[0-9a-f]{4}){2,3})$",
        ),
        "uuid" => uuid("[0-9a-f]", "[0-9a-f]"),
        "uuid3" => uuid("3", "[0-9a-f]"),
        "uuid4" => uuid("4", "[89ab]"),
        "uuid5" => uuid("5", "[89ab]"),
        "bsonobjectid" => matches("(?i)^[0-9a-f]{24}$"),
        "isbn" => is_valid("isbn10", text) || is_valid("isbn13", text),
        "isbn10" => checksum(text, 10..=10, 11, |at, digit| (at + 1) * digit),
        "isbn13" => checksum(text, 13..=13, 10, |at, digit| (1 + at % 2 * 2) * digit),
        "creditcard" => checksum(text, 13..=16, 10, |at, digit| {
            if at % 2 == 1 { digit * 2 % 10 + digit / 5 } else { digit }
        }),
        "ssn" => matches(r"^\d{3}[- ]\d{2}[- ]\d{4}$"),
        "hexcolor" => matches("(?i)^#?([0-9a-f]{3}|[0-9a-f]{6})$"),
        "rgbcolor" => matches(
            r"^rgb\((\s*(0|[1-9]\d?|1\d\d|2[0-4]\d|25[0-5])\s*,){2}\s*(0|[1-9]\d?|1\d\d|2[0-4]\d|25[0-5])\s*\)$",
        ),
        "k8sshortname" => names::dns1123_label(text).is_empty(),
        "k8slongname" => names::dns1123_subdomain(text).is_empty(),
        "password" => true,
        _ => return None,
    })
}

/// Converts a string of the format `byte`, `date`, `date-time` or `duration` to its CEL value.
pub fn decode(format: &str, text: &str) -> Option<Value> {
    match format {
        "byte" => base64::engine::general_purpose::STANDARD
            .decode(text)
            .ok()
            .map(|bytes| Value::Bytes(bytes.into())),
        "date" => time::parse_timestamp(&format!("{text}T00:00:00Z")),
        "date-time" | "datetime" => time::parse_timestamp(&text.to_ascii_uppercase()),
        "duration" => time::parse_duration(text).or_else(|| spelled_duration(text)),
        _ => None,
    }
}

/// Parses a duration such as `3 days` or `1w`.
fn spelled_duration(text: &str) -> Option<Value> {
    const UNITS: [(&str, &str, i64); 8] = [
        ("ns", "nano", 1),
        ("us", "micro", 1_000),
        ("ms", "milli", 1_000_000),
        ("s", "sec", 1_000_000_000),
        ("m", "min", 60_000_000_000),
        ("h", "hour", 3_600_000_000_000),
        ("d", "day", 86_400_000_000_000),
        ("w", "week", 604_800_000_000_000),
    ];
    let mut total = None;
    for found in go_regex::compile(r"(\d+)\s*([A-Za-z]+)", "").ok()?.captures_iter(text) {
        let unit = found[2].to_ascii_lowercase();
        if let Some((.., nanos)) =
            UNITS.iter().find(|(short, long, _)| unit == *short || unit.starts_with(long))
        {
            total = Some(
                found[1]
                    .parse::<i64>()
                    .ok()?
                    .checked_mul(*nanos)?
                    .checked_add(total.unwrap_or(0))?,
            );
        }
    }
    total.map(Value::Duration)
}

fn is_padded_ipv4(text: &str) -> bool {
    text.split('.').count() == 4
        && text.split('.').all(|part| !part.starts_with('+') && part.parse::<u8>().is_ok())
}

/// Checks a number with a check digit. `term` weighs a digit by its position from the right.
fn checksum(
    text: &str,
    lengths: std::ops::RangeInclusive<usize>,
    modulus: usize,
    term: fn(usize, usize) -> usize,
) -> bool {
    let digit = |(at, c): (usize, char)| match c {
        'X' if at == 0 && modulus == 11 => Some(10),
        _ => Some(term(at, c.to_digit(10)? as usize)),
    };
    let terms: Option<Vec<usize>> =
        text.chars().rev().filter(|c| !" -".contains(*c)).enumerate().map(digit).collect();
    terms.is_some_and(|terms| {
        lengths.contains(&terms.len()) && terms.iter().sum::<usize>() % modulus == 0
    })
}
