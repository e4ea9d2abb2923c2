//! Reads the fields of a recorded case, and describes how a result differs from it.

use std::sync::Arc;

use api::time::Time;
use api::{Decode, Json, Kind, Object};
use base::Instant;

/// The result of a case. The error describes the mismatch.
pub type Outcome = Result<(), String>;

/// A callback that receives each case's name and result.
pub type Report<'a> = dyn FnMut(&str, Outcome) + 'a;

/// Compares one aspect of a case.
pub fn same(input: &Json, expected: &str, actual: &str) -> Outcome {
    if expected == actual { Ok(()) } else { Err(mismatch(input, expected, actual)) }
}

/// Describes a failed case.
pub fn mismatch(input: &Json, expected: &str, actual: &str) -> String {
    format!("{input}\n    expected {expected}\n    got      {actual}")
}

/// Returns a string field, or `""` if it is missing or not a string.
pub fn text<'a>(case: &'a Json, field: &str) -> &'a str {
    case.get(field).and_then(Json::as_str).unwrap_or("")
}

/// Parses a timestamp field.
pub fn moment(case: &Json, field: &str) -> Option<Instant> {
    Time::parse(case.get(field)?.as_str()?).ok().map(Time::instant)
}

/// Returns the items of an array field, or none if it is missing.
pub fn items<'a>(case: &'a Json, field: &str) -> &'a [Json] {
    case.get(field).map(Json::items).unwrap_or_default()
}

/// Returns the strings in an array field.
pub fn strings<'a>(case: &'a Json, field: &str) -> impl Iterator<Item = &'a str> {
    items(case, field).iter().filter_map(Json::as_str)
}

/// Decodes the objects in an array field.
pub fn objects<K: Kind>(case: &Json, field: &str) -> Vec<Arc<K>> {
    items(case, field).iter().map(object).collect()
}

/// Decodes an object of a known kind.
pub fn object<K: Kind>(json: &Json) -> Arc<K> {
    let object = Object::decode(K::INFO, json.clone(), &mut Decode::new());
    object.arc().expect("the kind asked for")
}
