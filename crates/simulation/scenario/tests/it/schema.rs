//! Keeps the JSON Schema for lesson and scene files in step with the parser, and validates the
//! built-in ones against it.

use api::json::Json;
use scenario::{Scenario, Scene};

const SCHEMA: &str = include_str!("../../../../../web/site/lesson.schema.json");
/// The schema that the entries of `images` refer to. The `images` crate compares it with its parser.
const IMAGE_SCHEMA: &str = include_str!("../../../../../web/site/image.schema.json");
/// A field name and value that is close to no valid one, so that errors list all valid ones.
const PROBE: &str = "zzzzzzzz";

fn schema() -> Json {
    Json::parse(SCHEMA.as_bytes()).expect("the schema is JSON")
}

fn list<'a>(schema: &'a Json, keyword: &str) -> &'a [Json] {
    schema.get(keyword).map_or(&[], Json::items)
}

fn resolve<'a>(root: &'a Json, schema: &'a Json) -> &'a Json {
    let reference = schema.get("$ref").and_then(Json::as_str);
    let Some(reference) = reference.filter(|reference| reference.starts_with('#')) else {
        return schema;
    };
    let path: Vec<&str> = reference.split('/').skip(1).collect();
    root.at(&path).unwrap_or_else(|| panic!("{reference} isn't defined"))
}

/// Validates `value` with the keywords that the schema uses, and returns the path of an error.
fn validate(root: &Json, schema: &Json, value: &Json, path: &str) -> Result<(), String> {
    let schema = resolve(root, schema);
    let number = |limit: &Json| value.as_f64().zip(limit.as_f64());

    for (keyword, rule) in schema.fields() {
        let is_valid = match &**keyword {
            "type" => matches!(
                (rule.as_str().unwrap_or_default(), value),
                ("string", Json::Str(_))
                    | ("integer" | "number", Json::Int(_))
                    | ("number", Json::Float(_))
                    | ("boolean", Json::Bool(_))
                    | ("array", Json::Array(_))
                    | ("object", Json::Object(_))
                    | ("null", Json::Null)
            ),
            "$ref" if rule.as_str() == Some("image.schema.json") => {
                let root = Json::parse(IMAGE_SCHEMA.as_bytes()).expect("the schema is JSON");
                validate(&root, &root, value, path).map(|()| true)?
            }
            "enum" => rule.items().contains(value),
            "minimum" => number(rule).is_none_or(|(value, min)| value >= min),
            "maximum" => number(rule).is_none_or(|(value, max)| value <= max),
            // Only the literal start of a pattern is compared.
            "pattern" => {
                let start =
                    rule.as_str().and_then(|rule| rule.split('[').next()).unwrap_or_default();
                value.as_str().is_none_or(|text| text.starts_with(&start.replace(['^', '\\'], "")))
            }
            "required" => {
                rule.items().iter().flat_map(Json::as_str).all(|key| value.get(key).is_some())
            }
            "allOf" => rule
                .items()
                .iter()
                .try_for_each(|rule| validate(root, rule, value, path))
                .map(|()| true)?,
            "anyOf" => rule.items().iter().any(|rule| validate(root, rule, value, path).is_ok()),
            "items" => value
                .items()
                .iter()
                .try_for_each(|item| validate(root, rule, item, path))
                .map(|()| true)?,
            "additionalProperties" => {
                for (key, field) in value.fields() {
                    let rule = schema.at(&["properties", key]).unwrap_or(rule);
                    validate(root, rule, field, &format!("{path}.{key}"))?;
                }
                true
            }
            "properties" | "definitions" | "description" | "deprecated" | "title" | "$schema" => {
                true
            }
            other => panic!("this validator doesn't know {other}"),
        };
        if !is_valid {
            return Err(format!("{path}: {keyword}"));
        }
    }

    if schema.as_bool() == Some(false) { Err(format!("{path}: unknown field")) } else { Ok(()) }
}

fn check(text: &str) -> Result<(), String> {
    let (root, file) = (schema(), manifest::parse(text).expect("valid YAML").remove(0).value);
    validate(&root, &root, &file, "")
}

#[test]
fn every_built_in_lesson_is_valid() {
    // A name with a dot is a translation, which has another format.
    for (name, text) in lessons::all().iter().filter(|(name, _)| !name.contains('.')) {
        assert_eq!(check(text), Ok(()), "{name}");
    }
    assert_eq!(check(include_str!("../../../../../tests/compat/scenario.yaml")), Ok(()));
}

#[test]
fn every_built_in_scene_is_valid() {
    for scene in Scene::lecture().unwrap() {
        assert_eq!(check(&scene.text), Ok(()), "{}", scene.scenario.name);
    }
    for (name, text) in lessons::stories() {
        assert_eq!(check(&text), Ok(()), "{name}");
    }
}

#[test]
fn the_scene_in_the_manual_is_valid_and_true() {
    let manual = include_str!("../../../../../docs/teaching/scenes.md");
    let blocks = manual.split("```yaml\n").skip(1).map(|rest| rest.split_once("```").unwrap().0);
    let [text, goal_step] = Vec::from_iter(blocks)[..] else { panic!("expected two examples") };
    assert_eq!(check(text), Ok(()));
    assert_eq!(
        check(&text.replace("fails:", "fail:")).unwrap_err(),
        ".scene.steps.fail: unknown field"
    );

    let story = format!("{text}{goal_step}");
    assert_eq!(check(&story), Ok(()));

    for text in [text, &story] {
        let reports = Scene::parse(text).unwrap().verify().unwrap();
        assert!(reports.iter().all(|report| report.problems.is_empty()), "{reports:?}");
    }
}

#[test]
fn every_built_in_image_is_valid() {
    let root = Json::parse(IMAGE_SCHEMA.as_bytes()).expect("the schema is JSON");
    for file in images::catalog::FILES {
        for entry in manifest::parse(assets::text(file)).unwrap()[0].value.items() {
            assert_eq!(validate(&root, &root, entry, ""), Ok(()), "{entry}");
        }
    }
}

#[test]
fn mistakes_are_invalid() {
    let head = "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: a}\n";
    let error = |rest: &str| check(&format!("{head}{rest}")).unwrap_err();
    assert_eq!(error("steps: [{name: a, text: b, hint: c}]"), ".steps.hint: unknown field");
    assert_eq!(error("steps: [{name: a}]"), ".steps: required");
    assert_eq!(error("images: [{name: a, port: 80}]"), ".images.port: unknown field");
    assert_eq!(error("cluster: {nodes: many}"), ".cluster.nodes: anyOf");
}

/// Returns what the parser says after one of `starts` about a file that has `fields` at the `*` in
/// `template`.
fn complaint(template: &str, fields: &str, starts: &[&str]) -> Option<String> {
    let error = Scenario::parse(&template.replace('*', fields)).unwrap_err().to_string();
    let about_probe = error.lines().filter(|line| line.contains(PROBE));
    let mut rests =
        about_probe.flat_map(|line| starts.iter().filter_map(|start| line.split_once(start)));
    rests.next().map(|(_, rest)| rest.split(", not ").next().unwrap_or_default().to_owned())
}

/// Compares the fields, enums and ranges of `schema` and everything below it with the parser's
/// error messages. Returns the number of objects compared.
fn compare(root: &Json, schema: &Json, template: &str) -> usize {
    let schema = resolve(root, schema);
    let choices = list(schema, "allOf").iter().chain(list(schema, "anyOf"));
    let mut count: usize = choices.map(|choice| compare(root, choice, template)).sum();
    count +=
        schema.get("items").map_or(0, |items| compare(root, items, &template.replace('*', "[*]")));
    let Some(properties) = schema.get("properties") else { return count };

    // The parser reads these fields only if they're set, and `atLeast` only next to `expect`.
    let set = [
        ("expect", "expect: {kind: Pod}, "),
        ("addons", "addons: [], "),
        ("listens", "listens: [], "),
    ];
    let context = set.iter().find(|(key, _)| properties.get(key).is_some()).map_or("", |set| set.1);
    let template = template.replace('*', &format!("{{{context}*}}"));

    let known =
        complaint(&template, &format!("{PROBE}: 1"), &["; expected one of ", "valid fields are "]);
    let mut known: Vec<&str> = known.iter().flat_map(|known| known.split(", ")).collect();
    // A goal and a task share their parser, which reads the other's field only to reject it.
    for (owner, key) in [("goal: {*}", "failed"), ("task: {*}", "buttons")] {
        if template.contains(owner) {
            known.retain(|known| *known != key);
        }
    }
    let current = properties.fields().iter().filter(|(_, rule)| rule.get("deprecated").is_none());
    let mut listed: Vec<&str> =
        current.map(|(key, _)| &**key).filter(|key| *key != "base").collect();
    known.sort_unstable();
    known.dedup();
    listed.sort_unstable();
    assert_eq!(listed, known, "the fields of {template}");

    // A pattern has any fields, and `all` and `any` contain checks again.
    let is_compared = |key: &str| !matches!(key, "expect" | "all" | "any");
    for (key, rule) in properties.fields().iter().filter(|(key, _)| is_compared(key)) {
        let template = template.replace('*', &format!("{key}: *"));
        let rule = resolve(root, rule);
        compare_values(list(rule, "anyOf").first().unwrap_or(rule), &template);
        count += compare(root, rule, &template);
    }
    count + 1
}

fn compare_values(rule: &Json, template: &str) {
    if let Some(words) = complaint(template, PROBE, &["must be one of "]) {
        let listed: Vec<&str> = list(rule, "enum").iter().flat_map(Json::as_str).collect();
        assert_eq!(listed.join(", "), words, "{template}");
    }
    // The range of a quiz's answer depends on its options.
    let range = complaint(template, PROBE, &["must be an integer from "]);
    if let Some(range) = range.filter(|_| !template.contains("answer")) {
        let [min, max] = ["minimum", "maximum"].map(|limit| rule.get(limit).unwrap_or(&Json::Null));
        assert_eq!(format!("{min} to {max}"), range, "{template}");
    }
}

#[test]
fn the_schema_has_the_fields_enums_and_ranges_of_the_parser() {
    let root = schema();
    let count = compare(&root, &root, "*");
    assert!(count > 30, "only {count} objects were compared");
}
