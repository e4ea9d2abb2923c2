//! Tests of jq's language and of its limits.

fn run(program: &str) -> crate::tools::Done {
    crate::tools::run("jq", &["-nc", "--", program], &|_| Some("1 2 3".into())).expect("jq exists")
}

#[track_caller]
fn check(program: &str, expected: &str) {
    let result = run(program);
    assert_eq!((result.out + &result.err).trim_end(), expected, "{program}");
}

#[track_caller]
fn check_fails(program: &str, message: &str) {
    let result = run(program);
    assert!(result.status != 0 && result.err.contains(message), "{program}: {}", result.err);
}

#[test]
fn supports_functions_folds_and_generators() {
    check("def fac: if . < 2 then 1 else . * (. - 1 | fac) end; 10 | fac", "3628800");
    check("reduce inputs as $x (0; . + $x)", "6");
    check("[foreach (1, 2, 3) as $x (0; . + $x)]", "[1,3,6]");
    check("[limit(3; range(1e18))], (0 | until(. == 2000; . + 1))", "[0,1,2]\n2000");
    check(
        "try error(\"x\") catch ., ({a: {b: 1}} | [paths], [.. | objects | keys])",
        "\"x\"\n[[\"a\"],[\"a\",\"b\"]]\n[[\"a\"],[\"b\"]]",
    );
}

#[test]
fn updates_follow_jq() {
    check("{} | .a.b[1] = 1", r#"{"a":{"b":[null,1]}}"#);
    check("{a: 1, b: 2, c: 3} | del(.a, .x.y)", r#"{"b":2,"c":3}"#);
    check("[0, 1, 2, 3] | del(.[0], .[2]), del(.[1:3]), (.[1:] = [9])", "[1,3]\n[0,3]\n[0,9]");
    check("def a: .a; {a: 1} | a += 1 | with_entries(.key |= ascii_upcase)", r#"{"A":2}"#);
    check(r#"[{name: "a", value: false}] | from_entries"#, r#"{"a":false}"#);
}

#[test]
fn supports_regexes_and_formats() {
    check(
        r#""web-12" | capture("(?<n>\\d+)"), test("WEB"; "i"), gsub("\\d"; "x")"#,
        "{\"n\":\"12\"}\ntrue\n\"web-xx\"",
    );
    check(
        r#"["a b", null, 1] | join("-"), @sh, (.[0] | @uri)"#,
        "\"a b--1\"\n\"'a b' null 1\"\n\"a%20b\"",
    );
}

#[test]
fn reports_invalid_programs() {
    check_fails(".[", "syntax error");
    check_fails("nope(1)", "nope/1 is not defined");
    check_fails(&"[".repeat(5_000), "too deeply nested");
    check_fails(&("-".repeat(5_000) + "1"), "too deeply nested");
}

#[test]
fn endless_loops_fail() {
    check_fails("repeat(try error catch empty)", "limit on steps");
    check_fails("try (range(1e18) | empty) catch 1", "limit on steps");
}

#[test]
fn unbounded_recursion_fails() {
    for program in [
        "def f: 1 + f; f",
        "def f: try f catch f; f",
        "def f(g): f(g | g); f(.)",
        "recurse(.a) |= .",
    ] {
        check_fails(program, "limit on recursion depth");
    }
}

#[test]
fn huge_values_fail() {
    for program in
        ["\"x\" * 1e12", "\"x\" | until(false; . + .)", "until(false; [.])", "until(false; [., .])"]
    {
        check_fails(program, "limit on value size");
    }
}
