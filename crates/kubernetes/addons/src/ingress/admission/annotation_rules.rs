//! The risk of each ingress-nginx annotation, and the values that it accepts.

use base::Str;

use crate::ingress::annotations::{Annotations, parse_range};

const TABLE: &str = include_str!("annotations.txt");
/// The punctuation that most kinds of values allow, besides letters and digits.
const BASIC: &str = "-._~/:";

/// How much of nginx's configuration an annotation lets a user write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Risk {
    Low,
    Medium,
    High,
    Critical,
}

impl Risk {
    /// Parses a level. As in ingress-nginx, an unknown one is the lowest.
    pub(super) fn parse(text: &str) -> Risk {
        match text.to_ascii_lowercase().as_str() {
            "critical" => Risk::Critical,
            "high" => Risk::High,
            "medium" => Risk::Medium,
            _ => Risk::Low,
        }
    }
}

/// What the table says about one annotation of an Ingress.
pub(super) struct Finding {
    /// The annotation's name, without the prefix.
    pub name: &'static str,
    pub group: &'static str,
    pub risk: Risk,
    pub is_valid: bool,
    /// Whether an invalid value makes the controller reject the whole Ingress.
    pub is_strict: bool,
}

/// Looks up the annotations of an Ingress.
pub(super) fn findings(annotations: Annotations<'_>) -> Vec<Finding> {
    if annotations.all().next().is_none() {
        return Vec::new();
    }

    let finding = |line: &'static str| {
        let mut columns = line.split_whitespace();
        let name = columns.next()?;
        let value: Str = annotations.text(name)?;
        Some(Finding {
            name,
            group: columns.next()?,
            risk: Risk::parse(columns.next()?),
            is_valid: columns.next().is_none_or(|kind| value.is_empty() || is_valid(kind, &value)),
            is_strict: columns.next() == Some("rejects"),
        })
    };
    TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(finding).collect()
}

/// Returns whether a value is of a kind that the table names.
fn is_valid(kind: &str, value: &str) -> bool {
    let has_only = |punctuation: &[&str]| {
        let is_listed = |c: char| punctuation.iter().any(|listed| listed.contains(c));
        value.chars().all(|c| c.is_ascii_alphanumeric() || is_listed(c))
    };
    let mut items = value.split(',').map(str::trim);

    match kind {
        "boolean" => Annotations::parse_flag(value).is_some(),
        "integer" => value.parse::<i64>().is_ok(),
        "size" => {
            let size = value.replace(' ', "").to_ascii_lowercase();
            size.strip_suffix(['b', 'k', 'm', 'g']).unwrap_or(&size).parse::<u64>().is_ok()
        }
        "cidrs" => items.all(|range| parse_range(range).is_some()),
        "error-codes" => {
            items.all(|code| code.is_empty() || matches!(code.parse::<u16>(), Ok(400..600)))
        }
        "service" => {
            value.starts_with(|c: char| c.is_ascii_lowercase())
                && value.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'))
        }
        "name" => has_only(&[BASIC, " "]),
        "url" => has_only(&[BASIC, ",?&="]),
        "url-template" => has_only(&[BASIC, ",?&=$ "]),
        "path-template" => has_only(&[BASIC, "$"]),
        "variables" => has_only(&["-_${} "]),
        "pattern" => has_only(&[BASIC, r"^$[](){}*+?|&=\"]),
        "server-names" => items.all(|name| is_valid("pattern", name)),
        options => options.split('|').any(|option| option == value.trim()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_names_a_risk_and_a_known_kind_of_value() {
        let examples = ["true", "404", "1m", "10.0.0.0/8", "web"];
        for line in TABLE.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let columns: Vec<&str> = line.split_whitespace().collect();
            assert_eq!(format!("{:?}", Risk::parse(columns[2])), columns[2], "{line}");

            let [_, _, _, kind, effect] = columns[..] else {
                assert_eq!(columns.len(), 3, "{line}");
                continue;
            };
            assert!(matches!(effect, "rejects" | "skips"), "{line}");
            assert!(kind.contains('|') || examples.iter().any(|it| is_valid(kind, it)), "{line}");
        }
    }
}
