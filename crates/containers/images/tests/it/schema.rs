//! Keeps the JSON Schema for descriptions in step with the parser, by comparing it with the parser's
//! error messages.

use api::json::Json;

use crate::parse;

const SCHEMA: &str = include_str!("../../../../../web/site/image.schema.json");
/// A field name and value that is close to no valid one, so that errors list all valid ones.
const PROBE: &str = "zzzzzzzz";

/// Returns the alternatives that a schema allows, without references.
fn choices<'a>(root: &'a Json, schema: &'a Json) -> Vec<&'a Json> {
    if let Some(reference) = schema.get("$ref").and_then(Json::as_str) {
        let path: Vec<&str> = reference.split('/').skip(1).collect();
        return choices(
            root,
            root.at(&path).unwrap_or_else(|| panic!("{reference} isn't defined")),
        );
    }

    match schema.get("anyOf").or(schema.get("allOf")) {
        Some(list) => list.items().iter().flat_map(|choice| choices(root, choice)).collect(),
        None => vec![schema],
    }
}

/// Returns what the parser says after `start` about a description with `value` at the `*` in `template`.
fn complaint(template: &str, value: &str, start: &str) -> Option<String> {
    let error = parse(&template.replace('*', value)).err()?;
    Some(error.split_once(start)?.1.into())
}

fn joined(words: &Json) -> String {
    words.items().iter().flat_map(Json::as_str).collect::<Vec<_>>().join(", ")
}

/// Compares a schema and everything below it with the parser. Returns the number of objects compared.
fn compare(root: &Json, schema: &Json, template: &str) -> usize {
    let choices = choices(root, schema);
    let keyword = |name: &str| choices.iter().find_map(|choice| choice.get(name));

    let words = keyword("enum").map(joined).filter(|words| !words.is_empty());
    assert_eq!(words, complaint(template, PROBE, "must be one of "), "{template}");

    if let Some(range) = complaint(template, PROBE, "must be an integer from ") {
        let [min, max] = ["minimum", "maximum"].map(|limit| keyword(limit).unwrap_or(&Json::Null));
        assert_eq!(format!("{min} to {max}"), range, "{template}");
    }

    let wants_list = complaint(template, PROBE, "must be a list").is_some();
    assert_eq!(
        choices.iter().all(|choice| choice.get("items").is_some()),
        wants_list,
        "{template}"
    );

    let in_items =
        keyword("items").map_or(0, |items| compare(root, items, &template.replace('*', "[*]")));
    let in_fields =
        keyword("properties").map_or(0, |fields| 1 + compare_fields(root, fields, template));
    in_items + in_fields
}

fn compare_fields(root: &Json, properties: &Json, template: &str) -> usize {
    let known =
        complaint(template, &format!("{{{PROBE}: 1}}"), "expected one of ").unwrap_or_default();
    let mut known: Vec<&str> = known.split(", ").collect();
    let mut listed: Vec<&str> = properties.fields().iter().map(|(key, _)| key.as_str()).collect();
    known.sort_unstable();
    listed.sort_unstable();
    assert_eq!(listed, known, "the fields of {template}");

    // A field that refers to one at the top level is compared there.
    let is_shared = |rule: &Json| rule.get("$ref").is_some();
    let fields = properties.fields().iter().filter(|(_, rule)| !is_shared(rule));
    fields
        .map(|(key, rule)| compare(root, rule, &template.replace('*', &format!("{{{key}: *}}"))))
        .sum()
}

#[test]
fn the_schema_has_the_fields_enums_and_ranges_of_the_parser() {
    let root = Json::parse(SCHEMA.as_bytes()).expect("the schema is JSON");
    let count = compare(&root, &root, "*");
    assert!(count > 15, "only {count} objects were compared");
}
