//! Tests of the template language.

use super::*;

struct NoFunctions;

impl Library for NoFunctions {
    fn has(&self, _: &str) -> bool {
        false
    }

    fn call(&self, _: &mut Executor<'_>, _: &str, _: &[Value]) -> Result<Value, Error> {
        unreachable!()
    }
}

fn check(text: &str, expected: &str) {
    let data = api::Json::parse(br#"{"a": {"b": 1}, "list": ["x", "y"], "null": null}"#).unwrap();
    let mut templates = Templates::default();
    let rendered = templates.parse("t", text, &|_| false).and_then(|()| {
        Executor::new(templates, &NoFunctions)
            .missing_key_zero()
            .render("t", &Value::decoded(&data))
    });
    assert_eq!(rendered.unwrap_or_else(|error| error.to_string()), expected);
}

#[test]
fn templates_call_each_other() {
    check(
        r#"{{define "a"}}<{{.}}{{$}}>{{end}}{{template "a" 1}}{{block "b" .a}}{{.b}}{{end}}"#,
        "<11>1",
    );
    check(r#"{{define "a"}}1{{end}}{{define "a"}} {{end}}{{template "a"}}"#, "1");
}

#[test]
fn branches_have_their_own_scope() {
    check("{{$x := 1}}{{if 1}}{{$x := 2}}{{end}}{{$x}}{{if 1}}{{$x = 3}}{{end}}{{$x}}", "13");
    check("{{with .no}}a{{else with $y := .a}}{{.b}}{{$y.b}}{{else}}c{{end}}", "11");
    check("{{with.a}}{{.b}}{{end}}", "1");
    check("{{range $i := 3}}{{$i}}{{end}}{{range .null}}{{else}}none{{end}}", "012none");
}

#[test]
fn a_field_of_a_missing_key_fails_unless_it_is_in_parentheses() {
    check("{{(.no).b.c}}", "<no value>");
    check("\n{{.no.b}}", "template: t:2: at <.no.b>: nil pointer evaluating interface {}.b");
    check("{{and .no .no.b}}{{or 1 .no.b}}", "<no value>1");
}

#[test]
fn literals_follow_go() {
    check(r#"{{0x10}} {{010}} {{1_000}} {{1e3}} {{-0.5}}"#, "16 8 1000 1000 -0.5");
    check(r#"{{0x1p10}} {{0X1.8P-1}} {{-0x_.8p+2}} {{1_0.2_5}} {{0b11}}"#, "1024 0.75 -2 10.25 3");
    check(r#"{{-9223372036854775808}}"#, "-9223372036854775808");
    check(r#"{{'a'}} {{"\u00e9\x41\101}}"}} {{`a\n`}}"#, r"97 éAA}} a\n");
    check("a {{- /* }} */ -}}\n b {{-3}} {{3 -}} c", "ab -3 3c");
}

#[test]
fn printf_reports_mismatches_like_go() {
    check(
        r#"{{printf "%03d|%-3s|%.2s|%q|%v" 7 "a" "abc" .list .a}}"#,
        r#"007|a  |ab|["x" "y"]|map[b:1]"#,
    );
    check(
        r#"{{printf "%d %s %s" .a.b .no}}{{printf "" 1}}"#,
        "%!d(float64=1) %!s(<nil>) %!s(MISSING)%!(EXTRA int=1)",
    );
}

#[test]
fn comparing_a_float_with_an_integer_fails() {
    check("{{eq .a.b 1.0}} {{eq .no 1}}", "true false");
    check(
        "{{eq .a.b 1}}",
        "template: t:1: error calling eq: incompatible types for comparison: float64 and int",
    );
}

#[test]
fn parse_errors_have_a_line() {
    check("\n\n{{.a-b}}", "template: t:3: bad character U+002D '-'");
    check("{{if}}", "template: t:1: missing value for if");
    check("{{(1}}", "template: t:1: unclosed left paren");
    check("{{break}}", "template: t:1: {{break}} outside {{range}}");
}

#[test]
fn recursion_and_growth_are_limited() {
    check(
        r#"{{template "t"}}"#,
        "template: t:1: templates are nested too deeply; does one include itself?",
    );
    check(
        r#"{{$s := "a"}}{{range 99}}{{$s = print $s $s}}{{end}}"#,
        "template: t:1: the result of print exceeded the simulator's limit of 16 MiB",
    );
}

#[test]
fn deep_and_cyclic_values_do_not_overflow_the_stack() {
    let deep = (0..200_000).fold(Value::Nil, |inner, _| Value::list([Value::map([("a", inner)])]));
    assert!(deep.to_json().is_err());
    let cycle = Dict::default();
    cycle.set("self", cycle.clone());
    assert!(Value::Map(cycle).to_string().starts_with("%!v(the value contains itself"));
}
