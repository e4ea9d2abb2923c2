//! Reads and writes the JSONPaths of a CRD: printer columns, selectable fields and the scale subresource.

use api::Json;
use manifest::jsonpath::Template;

/// Returns all values at `path`, such as `.status.conditions[?(@.type=="Ready")].status`. An invalid path finds none.
pub(super) fn find(json: &Json, path: &str) -> Vec<Json> {
    Template::relaxed(path).and_then(|template| template.find(json)).unwrap_or_default()
}

/// Writes a value at a path of plain fields.
pub(super) fn set(json: &mut Json, path: &str, value: Json) {
    let names: Vec<&str> = path.split('.').filter(|name| !name.is_empty()).collect();
    let Some((last, above)) = names.split_last() else { return };
    let mut at = json;
    for name in above {
        at = at.entry(name);
    }
    at.set(*last, value);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(path: &str, expected: &str) {
        let text = r#"{"spec":{"n":3,"list":[{"type":"A","v":1},{"type":"B","v":2}]},"metadata":{"labels":{"a.b/c":"x"}}}"#;
        let json = Json::parse(text.as_bytes()).unwrap();
        let found: Vec<String> = find(&json, path).iter().map(Json::to_string).collect();
        assert_eq!(found.join(" "), expected, "{path}");
    }

    #[test]
    fn fields_indices_stars_and_filters_are_followed() {
        check(".spec.n", "3");
        check(".spec.list[1].v", "2");
        check(".spec.list[*].type", r#""A" "B""#);
        check(r#".spec.list[?(@.type=="B")].v"#, "2");
        check(r".metadata.labels['a\.b/c']", r#""x""#);
        check(r".metadata.labels.a\.b/c", r#""x""#);
        check(".spec.nope.x", "");
    }
}
