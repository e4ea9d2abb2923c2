//! Lesson variants. A variant number deterministically selects a value for each `{name}`
//! placeholder in a file.

use std::cell::Cell;

use api::json::Json;
use base::{BTreeSet, Str};

use crate::read::Fields;
use crate::template;

/// Names that lesson text already uses in braces, as suffixes of inline code.
const RESERVED: [&str; 2] = ["run", "copy"];
const VALUES_MAX: usize = 100;

/// The values selected for a file's variables. Empty if it has no variants.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Variant {
    selected: Vec<(Str, Json)>,
    /// The number of possible values of each variable.
    lengths: Vec<u64>,
}

/// Returns the index into each variable's list for variant `number`.
fn indexes(lengths: &[u64], number: u64) -> Vec<u64> {
    let (mut rest, mut place) = (number, 0);
    let draw = |length: &u64| {
        place += rest % length;
        rest /= length;
        place % length
    };
    lengths.iter().map(draw).collect()
}

impl Variant {
    /// Returns the number of distinct variants, or 0 if the file has none.
    pub fn count(&self) -> u64 {
        match &self.lengths[..] {
            [] => 0,
            lengths => lengths.iter().fold(1, |all, length| u64::saturating_mul(all, *length)),
        }
    }

    /// Returns variant numbers that cover every value of every variable, padded to `most` numbers
    /// if there are that many. The first is 0.
    pub fn sample(&self, most: u64) -> Vec<u64> {
        let count = self.count();
        let mut seen = BTreeSet::new();
        let mut sample = BTreeSet::new();
        // Every value has appeared by the time any two adjacent lists have been fully enumerated.
        for number in 0..count.min((VALUES_MAX * VALUES_MAX) as u64) {
            let before = seen.len();
            seen.extend(indexes(&self.lengths, number).into_iter().enumerate());
            if seen.len() > before {
                sample.insert(number);
            }
        }
        let spread = (1..=most).map(|part| part * (count / most.max(1)).max(1));
        let spread = spread.filter(|number| *number < count);
        let left = (most as usize).saturating_sub(sample.len());
        let more: Vec<u64> = spread.filter(|number| !sample.contains(number)).take(left).collect();
        sample.extend(more);
        sample.into_iter().collect()
    }

    /// Selects one value from each list in `variants`, using `number` or else the file's `variant`
    /// field. Every combination occurs, and consecutive numbers differ in every variable except
    /// where a list wraps around. A value may refer to earlier variables. Invalid lists are
    /// reported when the file is parsed.
    pub fn draw(file: &Json, number: Option<u64>) -> Variant {
        let default_number = file.get("variant").and_then(Json::as_i64).unwrap_or_default();
        let lists = file.get("variants").map(Json::fields).unwrap_or_default();
        let lists = || lists.iter().filter(|(_, list)| !list.items().is_empty());
        let lengths = lists().map(|(_, list)| list.items().len() as u64).collect();
        let mut variant = Variant { selected: Vec::new(), lengths };
        let budget = Cell::new(manifest::TEXT_BYTES_MAX);
        let indexes = indexes(&variant.lengths, number.unwrap_or(default_number.max(0) as u64));
        for ((name, list), place) in lists().zip(indexes) {
            let mut value = list.items()[place as usize].clone();
            variant.fill_value(&mut value, &budget);
            variant.selected.push((name.clone(), value));
        }
        variant
    }

    /// Substitutes the selected values everywhere in the file except in `variants` itself.
    pub fn fill(&self, file: &mut Json) {
        // Limit the total size of the substituted text, however often a placeholder repeats.
        let budget = Cell::new(manifest::TEXT_BYTES_MAX);
        if !self.selected.is_empty() {
            let parts = file.fields_mut().iter_mut().filter(|(key, _)| *key != "variants");
            for (key, value) in parts {
                self.fill_value(value, &budget);
                // The keys of these mappings are text too: file names and terms.
                if matches!(&**key, "files" | "glossary") && value.is_object() {
                    for (name, _) in value.fields_mut().iter_mut() {
                        *name = template::fill(name, |path| self.words(path, &budget)).into();
                    }
                }
            }
        }
    }

    fn fill_value(&self, value: &mut Json, budget: &Cell<usize>) {
        let whole = match value {
            Json::Str(text) => {
                let name = text.strip_circumfix('{', '}');
                let whole = name.and_then(|name| self.get(name)).cloned();
                if whole.is_none() && text.contains('{') {
                    *text = template::fill(text, |name| self.words(name, budget)).into();
                }
                whole
            }
            Json::Array(items) => {
                items.iter_mut().for_each(|item| self.fill_value(item, budget));
                None
            }
            // YAML parses an unquoted `{name}` as a mapping with a null value.
            Json::Object(fields) => match &fields[..] {
                [(name, Json::Null)] if self.get(name).is_some() => self.get(name).cloned(),
                _ => {
                    fields.iter_mut().for_each(|(_, value)| self.fill_value(value, budget));
                    None
                }
            },
            _ => None,
        };
        if let Some(whole) = whole {
            *value = whole;
        }
    }

    /// Returns the scalar value of `name`, or of `name.field` if the values are objects.
    fn get(&self, path: &str) -> Option<&Json> {
        let (name, field) = path.split_once('.').map_or((path, None), |(n, f)| (n, Some(f)));
        let value = &self.selected.iter().find(|(key, _)| *key == name)?.1;
        let value = field.map_or(Some(value), |field| value.get(field))?;
        is_plain(value).then_some(value)
    }

    fn words(&self, path: &str, budget: &Cell<usize>) -> Option<String> {
        let words = match self.get(path)? {
            Json::Str(text) => text.to_string(),
            other => other.to_string(),
        };
        budget.set(budget.get().checked_sub(words.len())?);
        Some(words)
    }
}

fn is_plain(value: &Json) -> bool {
    !matches!(value, Json::Object(_) | Json::Array(_) | Json::Null)
}

/// Validates the `variant` and `variants` fields.
pub(super) fn check(root: &Fields<'_>) {
    root.integer("variant", 0, i64::MAX);
    let Some(lists) = root.any("variants") else { return };
    if !lists.is_object() {
        root.report_error(
            "variants",
            "\"variants\" must map each variable name to a list of values",
        );
    }
    for (name, list) in lists.fields() {
        let place = format!("variants.{name}");
        if RESERVED.contains(&&**name) || !name.bytes().all(|b| b.is_ascii_alphanumeric()) {
            let why = format!(
                "{:?} is not a valid variable name: use letters and digits; run and copy are reserved",
                &**name
            );
            root.report_error(&place, why);
        }
        let fine = |item: &Json| match item {
            Json::Object(fields) => fields.iter().all(|(_, value)| is_plain(value)),
            item => is_plain(item),
        };
        if !(1..=VALUES_MAX).contains(&list.items().len()) || !list.items().iter().all(fine) {
            let why =
                "expected a list of 1 to 100 values: strings, numbers, or objects with such fields";
            root.report_error(&place, why);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "\
variants:
  app: [web, shop]
  count: [3, 4, 5]
  spot: [{port: 80, word: fine}, {port: 8080, word: wrong}]
a: \"{app}\"
b: {spec: {replicas: {count}}}
c: \"{app}-{count} {spot.port} {spot} {other} {run}\"
";

    fn selected(number: u64) -> String {
        let mut file = manifest::parse(FILE).expect("it is YAML")[0].value.clone();
        let variant = Variant::draw(&file, Some(number));
        assert_eq!(variant.count(), 12);
        variant.fill(&mut file);
        file.remove("variants");
        file.to_string()
    }

    #[test]
    fn substitutes_placeholders() {
        let first =
            r#"{"a":"web","b":{"spec":{"replicas":3}},"c":"web-3 80 {spot} {other} {run}"}"#;
        assert_eq!(selected(0), first);
        let next =
            r#"{"a":"shop","b":{"spec":{"replicas":4}},"c":"shop-4 8080 {spot} {other} {run}"}"#;
        assert_eq!(selected(1), next);
    }

    #[test]
    fn every_combination_comes_up_once_and_then_again() {
        let mut all: Vec<String> = (0..12).map(selected).collect();
        assert_eq!(selected(12), all[0]);
        all.sort();
        all.dedup();
        assert_eq!(all.len(), 12);
    }

    #[test]
    fn a_value_may_name_those_before_it() {
        let text =
            "variants: {app: [web], line: [\"scale {app} {late}\"], late: [x]}\na: \"{line}\"\n";
        let mut file = manifest::parse(text).expect("it is YAML")[0].value.clone();
        Variant::draw(&file, None).fill(&mut file);
        assert_eq!(file.get("a").and_then(Json::as_str), Some("scale web {late}"));
    }

    #[test]
    fn a_sample_shows_every_value() {
        let check = |lengths: &[u64], most: u64, sample: &[u64]| {
            let variant = Variant { selected: Vec::new(), lengths: lengths.to_vec() };
            assert_eq!(variant.sample(most), sample, "{lengths:?}");
        };
        check(&[], 4, &[]);
        check(&[3], 4, &[0, 1, 2]);
        check(&[3, 3], 4, &[0, 1, 2, 4]);
        check(&[2, 4], 4, &[0, 1, 3, 5]);
        check(&[5, 3], 4, &[0, 1, 2, 3, 4]);
    }

    #[test]
    fn repeated_names_do_not_grow_without_end() {
        let long = "x".repeat(1 << 20);
        let text = format!("variants: {{a: [{long}]}}\nb: \"-{}\"\n", "{a}".repeat(1_000));
        let mut file = manifest::parse(&text).expect("it is YAML")[0].value.clone();
        Variant::draw(&file, None).fill(&mut file);
        let filled = file.get("b").and_then(Json::as_str).map(str::len);
        assert!(filled.is_some_and(|length| length < 2 * manifest::TEXT_BYTES_MAX), "{filled:?}");
    }
}
