//! Lists the credentials that redaction would replace, and leaves them in place.

use std::ops::Range;

use api::Json;
use base::BTreeSet;

use super::walk::{Walker, each_object, is_secret};
use super::{decode, names, remove_annotations, text};

/// Returns the likely credentials in a text of any format.
pub fn in_text(text: &str) -> Vec<String> {
    values_at(text, text::find(text))
}

/// Where a text has a likely credential.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Occurrence<'a> {
    /// The line number, starting at 1.
    pub line: usize,
    /// The name that marks it as a credential, if the line has one right before it.
    pub name: Option<&'a str>,
}

/// Returns the first likely credential in a text that `is_wanted` accepts.
pub fn first_in_text<'a>(
    text: &'a str,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Option<Occurrence<'a>> {
    let ranges = text::find(text).into_iter().filter(|range| is_wanted(&text[range.clone()]));
    let before = &text[..ranges.map(|range| range.start).min()?];

    let line_start = before.rsplit('\n').next().unwrap_or_default();
    let last_word = line_start.rsplit(|c| !text::is_name_character(c)).find(|it| !it.is_empty());
    Some(Occurrence {
        line: before.matches('\n').count() + 1,
        name: last_word.filter(|word| names::suggests_credential(word)),
    })
}

/// Returns the likely credentials in an API object, decoded from base64 where Kubernetes uses it.
pub fn in_object(object: &Json) -> Vec<String> {
    let mut object = object.clone();
    let mut values = Vec::new();
    each_object(&mut object, &mut |nested| {
        for (name, content) in entries(nested, "binaryData") {
            values.extend(in_text(&content));
            if names::suggests_credential(&name) {
                values.extend(in_secret_entry(&name, &content));
            }
        }

        if is_secret(nested) {
            for (key, value) in [entries(nested, "data"), entries(nested, "stringData")].concat() {
                values.extend(in_secret_entry(&key, &value));
            }
            remove_annotations(nested);
            nested.fields_mut().retain(|(field, _)| field != "data");
        }
    });

    let visit = &mut |text: &str, ranges| {
        values.extend(values_at(text, ranges));
        None
    };
    Walker { secret_names: &BTreeSet::new(), visit }.resource(&mut object);
    values
}

/// Returns the likely credentials in one value of a Secret. That is all of it, unless its key names
/// a setting, such as a host, or a configuration file.
pub fn in_secret_entry(key: &str, value: &str) -> Vec<String> {
    let value = value.trim();
    if names::is_setting(key)
        || names::is_harmless(value)
        || matches!(key, ".dockerconfigjson" | ".dockercfg")
    {
        return in_text(value);
    }
    values_at(value, std::iter::once(0..value.len()))
}

/// Returns the keys and plain values of a map of a Secret or ConfigMap.
fn entries(object: &Json, field: &str) -> Vec<(String, String)> {
    let mut entries = Vec::new();
    for (key, value) in object.get(field).map_or(&[][..], Json::fields) {
        let written = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let decoded = if field == "stringData" { None } else { decode(&written) };
        entries.push((key.to_string(), decoded.unwrap_or(written)));
    }
    entries
}

fn values_at(text: &str, ranges: impl IntoIterator<Item = Range<usize>>) -> Vec<String> {
    let values = ranges.into_iter().map(|range| &text[range]);
    values.filter(|value| !is_placeholder(value)).map(str::to_owned).collect()
}

/// Returns whether redaction or documentation has put this value in place of a credential, as in
/// `redacted1`, `password`, `xxxxx` or `<YOUR_KEY>`.
fn is_placeholder(value: &str) -> bool {
    let description = value.strip_circumfix('<', '>');
    value.trim_end_matches(|c: char| c.is_ascii_digit()) == "redacted"
        || value == "password"
        || value.len() >= 4 && value.chars().all(|c| c.eq_ignore_ascii_case(&'x'))
        || description
            .is_some_and(|it| it.chars().all(|c| c.is_ascii_uppercase() || "-_: ".contains(c)))
}
