//! Builds and follows the paths of [`protocol::Field`].

use api::Json;
use protocol::Field;

/// Appends a key to a path.
pub fn field(path: &str, key: &str) -> String {
    if key.contains(['.', '[']) {
        format!("{path}[{key}]")
    } else if path.is_empty() {
        key.into()
    } else {
        format!("{path}.{key}")
    }
}

/// Appends a list item to a path. `name` is empty if the item has none.
pub fn item(path: &str, index: usize, name: &str) -> String {
    if name.is_empty() || name.contains([']', '=']) || name.parse::<usize>().is_ok() {
        format!("{path}[{index}]")
    } else {
        format!("{path}[{index}={name}]")
    }
}

/// Returns the value at a path whose list items have their indexes.
pub fn value<'a>(document: &'a Json, path: &str) -> Option<&'a Json> {
    Field::steps(path).try_fold(document, |value, step| match value {
        Json::Array(items) => items.get(step.split('=').next()?.parse::<usize>().ok()?),
        _ => value.get(step),
    })
}

/// Returns the string at a path, or an empty one.
pub fn text<'a>(document: &'a Json, path: &str) -> &'a str {
    value(document, path).and_then(Json::as_str).unwrap_or_default()
}

/// Returns the items of the list at a path, with their own paths.
pub fn items<'a>(document: &'a Json, path: &str) -> Vec<(String, &'a Json)> {
    let items = value(document, path).map(Json::items).unwrap_or_default().iter().enumerate();
    items.map(|(index, value)| (item(path, index, text(value, "name")), value)).collect()
}
