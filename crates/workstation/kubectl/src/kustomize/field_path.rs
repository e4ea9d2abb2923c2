//! The field paths of replacements and variables, such as `spec.containers.[name=web].image`.

use api::Json;

use crate::failure::{Result, not_simulated};
use crate::json_ext::{object, scalar};

/// Paths can create fields, and so must not nest objects arbitrarily deeply.
const SEGMENTS_MAX: usize = 32;

/// Splits a path at each separator that isn't in brackets or escaped with a backslash.
pub(super) fn split(path: &str, separator: char) -> Result<Vec<String>> {
    let mut segments: Vec<String> = Vec::new();
    for part in path.split(separator) {
        match segments.last_mut() {
            Some(last) if last.ends_with('\\') || last.starts_with('[') && !last.ends_with(']') => {
                last.truncate(last.trim_end_matches('\\').len());
                last.push(separator);
                last.push_str(part);
            }
            _ => segments.push(part.into()),
        }
    }

    segments.retain(|segment| !segment.is_empty());
    if segments.len() > SEGMENTS_MAX {
        return not_simulated(format!(
            "the simulator limits a field path to {SEGMENTS_MAX} segments"
        ));
    }
    Ok(segments)
}

/// One step of a path.
enum Segment<'a> {
    /// A field's name or an item's index.
    Name(&'a str),
    /// The items whose field `key` has a value. An empty key stands for the item itself.
    Filter { key: &'a str, value: &'a str },
}

impl Segment<'_> {
    fn parse(text: &str) -> Segment<'_> {
        let Some(inner) = text.strip_circumfix('[', ']') else {
            return Segment::Name(text);
        };
        match inner.split_once('=') {
            Some((key, value)) => Segment::Filter { key, value },
            None => Segment::Name(inner),
        }
    }
}

/// Returns the text that a filter compares.
fn filtered_text(item: &Json, key: &str) -> Option<String> {
    if key.is_empty() { Some(scalar(item)) } else { item.get(key).map(scalar) }
}

/// Returns the value at a path, as the source of a replacement reads it.
pub(super) fn get<'a>(root: &'a Json, path: &[String]) -> Option<&'a Json> {
    path.iter().try_fold(root, |parent, segment| match (Segment::parse(segment), parent) {
        (Segment::Name("-"), Json::Array(items)) => items.last(),
        (Segment::Name(index), Json::Array(items)) => items.get(index.parse::<usize>().ok()?),
        (Segment::Name(name), _) => parent.get(name),
        (Segment::Filter { key, value }, _) => {
            parent.items().iter().find(|item| filtered_text(item, key).as_deref() == Some(value))
        }
    })
}

/// Returns the values at a path, as the target of a replacement finds them: `*` matches every item,
/// and a filter's value is a regular expression. A field that was just created is null.
pub(super) fn find<'a>(root: &'a mut Json, path: &[String], creates: bool) -> Vec<&'a mut Json> {
    path.iter().fold(vec![root], |parents, segment| {
        parents.into_iter().flat_map(|parent| children(parent, segment, creates)).collect()
    })
}

fn children<'a>(parent: &'a mut Json, text: &str, creates: bool) -> Vec<&'a mut Json> {
    let segment = Segment::parse(text);
    let index = text.parse::<usize>().ok();
    if creates && parent.is_null() {
        let is_list = index.is_some() || matches!(segment, Segment::Filter { .. });
        *parent = if is_list { Json::Array(Vec::new()) } else { Json::object() };
    }

    match (segment, parent) {
        (Segment::Name("*"), Json::Array(items)) => items.iter_mut().collect(),
        (Segment::Name(_), Json::Array(items)) => {
            if creates && index == Some(items.len()) {
                items.push(Json::Null);
            }
            index.and_then(|index| items.get_mut(index)).into_iter().collect()
        }
        (Segment::Name(name), parent @ Json::Object(_)) if creates => vec![parent.entry(name)],
        (Segment::Name(name), parent) => parent.get_mut(name).into_iter().collect(),
        (Segment::Filter { key, value }, Json::Array(items)) => {
            let is_match = |item: &Json| {
                let text = filtered_text(item, key);
                text.is_some_and(|text| base::go_regex::matches(value, &text) == Ok(true))
            };
            if creates && !items.iter().any(is_match) {
                items.push(if key.is_empty() {
                    value.into()
                } else {
                    object([(key, value.into())])
                });
            }
            items.iter_mut().filter(|item| is_match(item)).collect()
        }
        (Segment::Filter { .. }, _) => Vec::new(),
    }
}
