//! The fallback describer, which prints an object's fields as an indented tree.

use api::Json;

use super::sheet::Describer;
use crate::json_ext::{JsonExt, scalar};

pub(super) fn describe(object: &Json, sheet: &mut Describer) {
    sheet.field(0, "Name", object.text("metadata.name"));
    sheet.field(0, "Namespace", object.text("metadata.namespace"));
    sheet.labels(object);
    sheet.annotations(object);
    sheet.field(0, "API Version", object.text("apiVersion"));
    sheet.field(0, "Kind", object.text("kind"));

    sheet.line(0, "Metadata:");
    let skip = ["name", "namespace", "labels", "annotations", "managedFields"];
    fields(object.look("metadata"), 1, &skip, sheet);
    fields(object, 0, &["apiVersion", "kind", "metadata"], sheet);
}

fn fields(value: &Json, level: usize, skip: &[&str], sheet: &mut Describer) {
    let mut sorted: Vec<(&str, &Json)> =
        value.fields().iter().map(|(key, value)| (key.as_str(), value)).collect();
    base::sort::by_key(&mut sorted, |field| field.0);
    for (key, value) in sorted {
        if skip.contains(&key) {
            continue;
        }
        let label = title(key);
        match value {
            Json::Object(_) => {
                sheet.line(level, format!("{label}:"));
                fields(value, level + 1, &[], sheet);
            }
            Json::Array(items) => {
                sheet.line(level, format!("{label}:"));
                for item in items {
                    match item {
                        Json::Object(_) => fields(item, level + 1, &[], sheet),
                        Json::Array(_) => sheet.line(level + 1, item.to_string()),
                        item => sheet.line(level + 1, scalar(item)),
                    }
                }
            }
            value => sheet.field(level, &label, scalar(value)),
        }
    }
}

/// Converts a field name to a title, such as `podCIDR` to `Pod CIDR`.
fn title(key: &str) -> String {
    if key.contains(['.', '/', '-']) {
        return key.to_string();
    }

    let chars: Vec<char> = key.chars().collect();
    let mut out = String::new();
    for (i, c) in chars.iter().enumerate() {
        let starts_word = c.is_uppercase()
            && i > 0
            && (!chars[i - 1].is_uppercase()
                || chars.get(i + 1).is_some_and(|next| next.is_lowercase()));
        if starts_word {
            out.push(' ');
        }
        if i == 0 { out.extend(c.to_uppercase()) } else { out.push(*c) }
    }
    out
}
