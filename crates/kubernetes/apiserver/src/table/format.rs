//! Formats table cells: ages, lists and selectors.

use api::Json;
use api::core::v1::Container;
use api::meta::v1::LabelSelector;
use api::object::Object;
use api::selector::Selector;
use api::time::Time;
use base::{List, Str};

use super::Cx;
pub(super) use crate::age::{between, duration};

/// The object's name.
pub(super) fn name(object: &Object) -> Json {
    Json::Str(object.name().clone())
}

/// Formats the creation timestamp.
pub(super) fn created(object: &Object) -> Json {
    let at = object.meta().creation_timestamp;
    at.map_or("<unknown>".to_string(), |at| at.to_string()).into()
}

/// Formats the object's age.
pub(super) fn age(cx: &Cx, object: &Object) -> Json {
    since(cx, object.meta().creation_timestamp).into()
}

/// Formats the time since `at`, or `<unknown>` if it is `None`.
pub(super) fn since(cx: &Cx, at: Option<Time>) -> String {
    at.map_or("<unknown>".to_string(), |at| between(at.instant(), cx.now))
}

/// Returns `text`, or the placeholder `absent` if it is empty.
pub(super) fn or(text: &str, absent: &str) -> Json {
    if text.is_empty() { absent.into() } else { text.into() }
}

/// The names and images of containers.
pub(super) fn containers(containers: &List<Container>) -> [Json; 2] {
    let names = join(containers.iter().map(|container| &container.name));
    let images = join(containers.iter().map(|container| &container.image));
    [names.into(), images.into()]
}

/// Joins strings with commas.
pub(super) fn join<'a>(texts: impl Iterator<Item = &'a Str>) -> String {
    texts.map(Str::as_str).collect::<Vec<_>>().join(",")
}

/// Labels as `a=b,c=d`, or `<none>`.
pub(super) fn labels<'a>(labels: impl Iterator<Item = (&'a Str, &'a Str)>) -> Json {
    let parts: Vec<String> = labels.map(|(key, value)| format!("{key}={value}")).collect();
    or(&parts.join(","), "<none>")
}

/// Formats a label selector, or `<none>` if it has no requirements.
pub(super) fn selector(selector: &LabelSelector) -> Json {
    match Selector::of(selector) {
        Ok(selector) => or(&selector.to_string(), "<none>"),
        Err(_) => "<error>".into(),
    }
}

/// Lists at most `max` strings, followed by the number omitted.
pub(super) fn some(texts: &[String], max: usize, absent: &str) -> Json {
    if texts.is_empty() {
        return absent.into();
    }
    let shown = texts[..texts.len().min(max)].join(",");
    match texts.len().saturating_sub(max) {
        0 => shown.into(),
        more => format!("{shown} + {more} more...").into(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn durations_show_their_largest_units() {
        let cases = [
            (0, "0s"),
            (119, "119s"),
            (120, "2m"),
            (125, "2m5s"),
            (600, "10m"),
            (10_799, "179m"),
            (10_800, "3h"),
            (11_000, "3h3m"),
            (28_800, "8h"),
            (172_800, "2d"),
            (176_400, "2d1h"),
            (691_200, "8d"),
            (63_072_000, "2y"),
            (-1, "0s"),
            (-5, "<invalid>"),
        ];
        for (seconds, text) in cases {
            assert_eq!(super::duration(seconds), text, "{seconds}");
        }
    }
}
