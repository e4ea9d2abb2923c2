//! Evaluates templates against a small sample document.

use api::Json;

use super::Template;

const DOCUMENT: &str = r#"{"kind":"Shelf","items":[
  {"metadata":{"name":"green.tea","labels":{"a.b/c":"x"}},"status":{"stock":{"tins":"3"},"n":1}},
  {"metadata":{"name":"black.tea"},"status":{"stock":{"tins":"12"},"n":2}}],
  "vendors":[{"name":"ann","contact":{}},{"name":"bob","contact":{"city":"Oslo","phone":"555"}}]}"#;

fn check(template: &str, text: &str) {
    let document = Json::parse(DOCUMENT.as_bytes()).expect("JSON");
    let printed = Template::parse(template).and_then(|t| t.print(&document));
    assert_eq!(printed.unwrap_or_else(|error| format!("!{error}")), text, "{template}");
}

#[test]
fn paths_find_fields_and_items() {
    check("kind is {.kind}", "kind is Shelf");
    check("{.items[*].metadata.name}", "green.tea black.tea");
    check("{.items[0].status.n}", "1");
    check("{.items[-1].metadata['name']}", "black.tea");
    check("{.items[0:1].status.n}", "1");
    check("{.vendors[0,1].name}", "ann bob");
    check(r"{.items[0].metadata.labels.a\.b/c}", "x");
}

#[test]
fn whole_objects_print_as_json() {
    check("{.items[*]['status'].stock}", r#"{"tins":"3"} {"tins":"12"}"#);
}

#[test]
fn filters_compare_texts_and_numbers() {
    check(r#"{.vendors[?(@.name=="bob")].contact.phone}"#, "555");
    check("{.items[?(@.status.n>1)].metadata.name}", "black.tea");
    check("{.vendors[?(@.contact.city)].name}", "bob");
}

#[test]
fn ranges_repeat_their_text_for_each_value() {
    check(
        r#"{range .items[*]}{.metadata.name}{"\t"}{.status.stock.tins}{"\n"}{end}"#,
        "green.tea\t3\nblack.tea\t12\n",
    );
}

#[test]
fn two_dots_search_everywhere() {
    check("{..tins}", "3 12");
    check("{..name}", "green.tea black.tea ann bob");
    check("{..nope}", "!nope is not found");
}

#[test]
fn what_is_missing_or_malformed_is_said() {
    check("{.nope}", "!nope is not found");
    check("{.bad", "!unclosed action");
    check("{.items[9]}", "!array index out of bounds: index 9, length 2");
    check("{end}", "!not in range, nothing to end");
}

#[test]
fn a_relaxed_path_can_start_with_recursion() {
    let document = Json::parse(DOCUMENT.as_bytes()).expect("JSON");
    let found = Template::relaxed("..tins").and_then(|template| template.find(&document));
    assert_eq!(found, Ok(vec!["3".into(), "12".into()]));
}

#[test]
fn repeated_recursion_is_limited() {
    check(&format!("{{.items{}}}", "..".repeat(1_500)), "!the path matches too many values");
}

/// Each case is a template, and then `= ` with what kubectl v1.36 printed for it, or `= error`.
#[test]
fn results_match_kubectl() {
    let document = Json::parse(include_bytes!("../../tests/jsonpath.json")).expect("JSON");
    let lines: Vec<&str> = include_str!("../../tests/jsonpath.txt").lines().collect();
    let mut wrong = Vec::new();
    for case in lines.chunks(2) {
        let template =
            Template::parse(case[0]).map(|template| Template { allow_missing: true, ..template });
        let printed = template.and_then(|template| template.print(&document));
        let got = printed.map_or("= error".into(), |text| format!("= {text:?}"));
        if got != case[1] {
            wrong.push(format!("{}\n  real {}\n  ours {got}", case[0], case[1]));
        }
    }
    assert!(lines.len() > 400 && wrong.is_empty(), "{}", wrong.join("\n"));
}
