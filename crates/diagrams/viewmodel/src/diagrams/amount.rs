//! Formats storage sizes in the unit family of the manifest: `8 GB` for `8G`, `8 GiB` for `8Gi`.

use api::quantity::{Format, Quantity};
use i18n::t;

const MIB: i64 = 1 << 20;
const GIB: i64 = 1 << 30;

/// Formats a quantity as a size, such as `8 GB`.
pub fn size(quantity: &Quantity) -> String {
    let (unit, name) = unit_of(quantity);
    format!("{} {name}", number(quantity, unit))
}

/// Formats usage against a total, in the total's unit: `3.5 of 8 GB`.
pub fn share(used: &Quantity, all: &Quantity) -> String {
    let (unit, name) = unit_of(all);
    t!("shared-view-share", used = number(used, unit), all = number(all, unit), unit = name)
}

/// Formats `bytes` in the unit of `all`, such as `8.1 GB`. Returns `None` if that rounds to zero.
pub fn part(bytes: u64, all: &Quantity) -> Option<String> {
    let (unit, name) = unit_of(all);
    let tenths = (bytes as f64 / unit * 10.0).round();
    (tenths > 0.0).then(|| format!("{} {name}", tenths / 10.0))
}

/// Returns the size in bytes and the symbol of the unit that suits a quantity.
fn unit_of(quantity: &Quantity) -> (f64, &'static str) {
    let value = quantity.value();
    match quantity.format() {
        Format::BinarySI if value < GIB => (MIB as f64, "MiB"),
        Format::BinarySI => (GIB as f64, "GiB"),
        _ if value < 1_000_000_000 => (1e6, "MB"),
        _ => (1e9, "GB"),
    }
}

/// Formats a quantity as a multiple of `unit`, with at most one decimal.
fn number(quantity: &Quantity, unit: f64) -> String {
    let text = format!("{:.1}", quantity.value() as f64 / unit);
    text.trim_end_matches(".0").to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(used: &str, all: &str, want: &str) {
        let parse = |text| Quantity::parse(text).unwrap();
        assert_eq!(share(&parse(used), &parse(all)), want);
    }

    #[test]
    fn usage_has_the_unit_of_the_total() {
        check("3500M", "8G", "3.5 of 8 GB");
        check("3548Mi", "8Gi", "3.5 of 8 GiB");
        check("0", "500Mi", "0 of 500 MiB");
        assert_eq!(size(&Quantity::parse("10G").unwrap()), "10 GB");
    }
    #[test]
    fn bytes_are_formatted_in_the_unit_of_the_total() {
        let all = Quantity::parse("10G").unwrap();
        assert_eq!(part(8_100_000_000, &all).as_deref(), Some("8.1 GB"));
        assert_eq!(part(4_096, &all), None);
    }
}
