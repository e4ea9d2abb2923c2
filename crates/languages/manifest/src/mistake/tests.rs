//! Makes one mistake at a time in a valid manifest.

use super::MistakeKind::*;
use super::*;

const MANIFEST: &str = "\
kind: Namespace
---
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  paused: false
  template:
    spec:
      containers:
      - name: app
        image: \"nginx\"
        tty: true
";

#[track_caller]
fn check(line: usize, replacement: &str, kind: MistakeKind) {
    let mut lines: Vec<&str> = MANIFEST.split('\n').collect();
    lines[line - 1] = replacement;
    let text = lines.join("\n");

    let error = crate::parse(&text).expect_err(replacement);
    assert_eq!(explain(&text, &error), Some(Mistake { line, kind }), "{error}");
}

#[test]
fn names_missing_punctuation() {
    check(7, "  replicas:2", SpaceAfterColon);
    check(10, "  paused:false", SpaceAfterColon);
    check(14, "      - name:app", SpaceAfterColon);
    check(16, "        tty:true", SpaceAfterColon);
    check(14, "      -name: app", SpaceAfterDash);
    check(7, "  replicas 2", MissingColon);
    check(4, "metadata", MissingColon);
}

#[test]
fn names_the_line_with_the_wrong_indentation() {
    check(7, "replicas: 2", IndentMore);
    check(7, " replicas: 2", IndentMore);
    check(7, "    replicas: 2", IndentLess);
    check(8, "selector:", IndentMore);
    check(8, "   selector:", IndentLess);
    check(10, "paused: false", IndentMore);
    check(15, "          image: nginx", IndentLess);
}

#[test]
fn names_quotes_and_brackets() {
    check(5, "  name: \"web", UnclosedQuote);
    check(5, "  name: 'web", UnclosedQuote);
    check(9, "    matchLabels: {app: web", UnclosedBracket);
    check(5, "  name: echo a: b", NeedsQuotes);
    check(5, "  name: *.example.com", NeedsQuotes);
}

#[test]
fn names_what_came_with_pasted_text() {
    check(1, "```yaml", Fence);
    check(7, "\treplicas: 2", Tab);
    check(7, "  replicas:\u{a0}2", UnicodeSpace);
    check(7, "  {{- if .Values.scale }}", Template);
}

#[test]
fn names_a_comment_in_json() {
    for (text, line) in [
        ("{\n  // note\n  \"a\": 1\n}\n", 2),
        ("{\n  \"a\": \"b // c\",\n  \"d\": 1, /* note */\n  \"e\": 2\n}\n", 3),
        ("// note\n{\n  \"a\": 1\n}\n", 1),
    ] {
        let error = crate::parse(text).expect_err(text);
        assert_eq!(explain(text, &error), Some(Mistake { line, kind: Comment }), "{error}");
    }
}

proptest::proptest! {
    #[test]
    fn the_line_always_exists(text in "(a|é|:| |  |\n|\r|-|---|\"|'|\\[|\\}|\t|#){0,24}") {
        let mistake = crate::parse(&text).err().and_then(|error| explain(&text, &error));
        let lines = 1..=text.split(['\n', '\r']).count();
        assert!(mistake.is_none_or(|mistake| lines.contains(&mistake.line)));
    }
}
