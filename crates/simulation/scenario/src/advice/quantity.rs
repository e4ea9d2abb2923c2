//! Suggests the spelling of a quantity that Kubernetes can't parse.

use api::quantity::Quantity;
use i18n::t;

/// The binary suffixes, each with the words that people write for it besides `G`, `GB` and `GiB`.
const SIZES: [(&str, [&str; 2]); 5] = [
    ("Ki", ["kilo", "kibi"]),
    ("Mi", ["meg", "mebi"]),
    ("Gi", ["gig", "gibi"]),
    ("Ti", ["tera", "tebi"]),
    ("Pi", ["peta", "pebi"]),
];

/// Says how to write the value `text` of the field `name`.
pub(super) fn advice(name: &str, text: &str) -> String {
    let is_cpu = name.ends_with("cpu");
    match respell(text, is_cpu) {
        Some(spelling) => t!("advice-quantity-spelling", text, spelling),
        None if is_cpu => t!("advice-quantity-cpu", name),
        None => t!("advice-quantity", name),
    }
}

fn respell(text: &str, is_cpu: bool) -> Option<String> {
    let text = text.trim();
    let end = text.find(|c: char| !c.is_ascii_digit() && !".,".contains(c)).unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    let unit = unit.trim().to_ascii_lowercase();

    // A comma separates thousands in `1,024`, and decimals in `0,5`.
    let is_thousands = |(whole, rest): (&str, &str)| whole != "0" && rest.len() == 3;
    let comma = if number.rsplit_once(',').is_some_and(is_thousands) { "" } else { "." };
    let number = number.replace(',', comma);

    let suffix = if is_cpu { cpu_suffix(&unit) } else { size_suffix(&unit) }?;
    let spelling = format!("{number}{suffix}");
    (!number.is_empty() && Quantity::parse(&spelling).is_ok()).then_some(spelling)
}

fn cpu_suffix(unit: &str) -> Option<&'static str> {
    match unit.trim_end_matches('s') {
        "" | "c" | "core" | "cpu" | "vcpu" => Some(""),
        "m" | "mc" | "mcpu" | "mcore" | "milli" | "millicore" | "millicpu" => Some("m"),
        _ => None,
    }
}

fn size_suffix(unit: &str) -> Option<&'static str> {
    if matches!(unit, "" | "b" | "byte" | "bytes") {
        return Some("");
    }

    let is_meant = |(suffix, words): &&(&str, [&str; 2])| {
        let rest = unit.strip_prefix(&suffix[..1].to_ascii_lowercase());
        matches!(rest, Some("" | "b" | "i" | "ib"))
            || words.iter().any(|word| unit.starts_with(word))
    };
    SIZES.iter().find(is_meant).map(|(suffix, _)| *suffix)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn respells_sizes() {
        for text in ["2GB", "2gb", "2 Gi", "2GiB", "2gi", "2g", "2 gigabytes"] {
            assert_eq!(respell(text, false).as_deref(), Some("2Gi"), "{text}");
        }
        assert_eq!(respell("1,5Gi", false).as_deref(), Some("1.5Gi"));
        assert_eq!(respell("1,024MB", false).as_deref(), Some("1024Mi"));
    }

    #[test]
    fn respells_cpu() {
        for (text, expected) in [("2 cores", "2"), ("0,5", "0.5"), ("250 millicores", "250m")] {
            assert_eq!(respell(text, true).as_deref(), Some(expected), "{text}");
        }
    }

    #[test]
    fn does_not_guess() {
        for text in ["", "lots", "GB", "50%", "1.2.3Gi", "2 ü"] {
            assert_eq!(respell(text, false), None, "{text}");
        }
        assert_eq!(respell("2GB", true), None);
    }
}
