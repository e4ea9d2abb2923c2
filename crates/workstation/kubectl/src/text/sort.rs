//! Sorting for `--sort-by`.

use std::cmp::Ordering;

use api::{Json, Quantity};
use base::Str;
use shell::tools::natural;

use crate::failure::{Result, fail};
use manifest::jsonpath::Template;

/// Sorts objects by the value at a JSONPath. Numbers and quantities sort by size and strings in
/// natural order. Missing and null values come first.
pub(crate) fn sort<T>(items: &mut [T], path: &str, object: impl Fn(&T) -> &Json) -> Result<()> {
    let template = match Template::relaxed(path) {
        Ok(template) => template,
        Err(error) => return fail(error),
    };

    let key =
        |item: &T| template.find(object(item)).ok().and_then(|values| values.into_iter().next());
    let values: Vec<Option<Json>> = items.iter().map(key).collect();
    if !items.is_empty() && values.iter().all(Option::is_none) {
        return fail(format!(
            "couldn't find any field with path \"{path}\" in the list of objects"
        ));
    }

    // Compare strings as quantities only if all of them are quantities. A mix wouldn't be a total
    // order.
    let texts = values.iter().flatten().filter_map(Json::as_str).filter(|text| !text.is_empty());
    let quantities = texts.into_iter().all(|text| Quantity::parse(text).is_ok());
    let mut keys = values.into_iter().map(|value| Key::of(value.unwrap_or_default(), quantities));
    base::sort::by_cached_key(items, |_| keys.next());
    Ok(())
}

/// A sort key. Keys of different types are ordered by type, so the order is total.
enum Key {
    Nothing,
    Truth(bool),
    Number(f64),
    Amount(Quantity),
    Text(Str),
    /// An array or object. These keep their original order.
    Other,
}

impl Key {
    fn of(value: Json, quantities: bool) -> Key {
        match value {
            Json::Null => Key::Nothing,
            Json::Bool(truth) => Key::Truth(truth),
            Json::Str(text) => match Quantity::parse(&text) {
                Ok(amount) if quantities => Key::Amount(amount),
                _ if text.is_empty() => Key::Nothing,
                _ => Key::Text(text),
            },
            other => other.as_f64().map_or(Key::Other, Key::Number),
        }
    }

    fn rank(&self) -> u8 {
        match self {
            Key::Nothing => 0,
            Key::Truth(_) => 1,
            Key::Number(_) => 2,
            Key::Amount(_) => 3,
            Key::Text(_) => 4,
            Key::Other => 5,
        }
    }
}

impl PartialEq for Key {
    fn eq(&self, other: &Key) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Key {}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Key) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Key {
    fn cmp(&self, other: &Key) -> Ordering {
        match (self, other) {
            (Key::Truth(a), Key::Truth(b)) => a.cmp(b),
            (Key::Number(a), Key::Number(b)) => a.total_cmp(b),
            (Key::Amount(a), Key::Amount(b)) => a.cmp(b),
            (Key::Text(a), Key::Text(b)) => natural(a, b),
            (a, b) => a.rank().cmp(&b.rank()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(values: &str, sorted: &str) {
        let list = Json::parse(values.as_bytes()).expect("JSON");
        let mut items: Vec<Json> = list.items().to_vec();
        sort(&mut items, ".v", |item| item).expect("sorted");
        assert_eq!(Json::Array(items).to_string(), sorted);
    }

    #[test]
    fn numbers_and_quantities_sort_by_size_and_missing_ones_come_first() {
        check(r#"[{"v":10},{"v":9},{}]"#, r#"[{},{"v":9},{"v":10}]"#);
        check(r#"[{"v":"1Gi"},{"v":"500Mi"}]"#, r#"[{"v":"500Mi"},{"v":"1Gi"}]"#);
    }

    #[test]
    fn what_is_null_comes_first_like_what_is_missing() {
        check(r#"[{"v":"b"},{"v":null},{"v":"a"},{}]"#, r#"[{"v":null},{},{"v":"a"},{"v":"b"}]"#);
    }

    #[test]
    fn one_text_that_is_no_quantity_makes_all_of_them_texts() {
        check(r#"[{"v":"x"},{"v":"10"},{"v":"9a"}]"#, r#"[{"v":"9a"},{"v":"10"},{"v":"x"}]"#);
    }

    #[test]
    fn values_of_any_types_have_one_order() {
        let values =
            ["null", "true", "7", "1.5", "\"1Gi\"", "\"900Mi\"", "\"b-2\"", "\"\"", "[1]", "{}"];
        let mut list: Vec<String> =
            (0..200).map(|i| format!("{{\"v\":{}}}", values[i * 7 % 10])).collect();
        list.push("{}".into());
        let list = Json::parse(format!("[{}]", list.join(",")).as_bytes()).expect("JSON");
        let mut once = list.items().to_vec();
        sort(&mut once, ".v", |item| item).expect("sorted");
        let mut twice: Vec<Json> = once.iter().rev().cloned().collect();
        sort(&mut twice, ".v", |item| item).expect("sorted");
        let ranks = |items: &[Json]| -> Vec<u8> {
            items
                .iter()
                .map(|i| Key::of(i.get("v").cloned().unwrap_or_default(), false).rank())
                .collect()
        };
        assert_eq!(ranks(&once), ranks(&twice));
    }

    #[test]
    fn digits_within_texts_count_as_numbers() {
        check(r#"[{"v":"n-10"},{"v":"n-9"}]"#, r#"[{"v":"n-9"},{"v":"n-10"}]"#);
    }

    #[test]
    fn unmatched_sort_path_is_an_error() {
        assert!(sort(&mut [Json::object()], ".nope", |item| item).is_err());
    }
}
