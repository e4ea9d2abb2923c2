//! Adds the explanations of [`manifest::explain`] to the problems of a scenario file.

use manifest::Position;

use crate::explain_mistake;
use crate::read::{Invalid, Problem};

/// Converts a YAML syntax error in `text` into a problem, naming the cause if it is a common mistake.
pub(super) fn syntax_error(text: &str, error: &manifest::Error) -> Problem {
    let Some(mistake) = manifest::explain(text, error) else {
        return Problem { position: error.position(), message: error.reason().into() };
    };

    let line = text.lines().nth(mistake.line - 1).unwrap_or_default();
    let reported = error.position().filter(|at| at.line == mistake.line).map_or(1, |at| at.column);
    let column = manifest::bad_whitespace(line).map_or(reported, |(column, _)| column);
    Problem {
        position: Some(Position { line: mistake.line, column }),
        message: format!("{}. {}", error.reason(), advice(mistake.kind)),
    }
}

/// Puts the cause first if a field error is on a line with bad whitespace. Such a line can be valid YAML that means
/// something else.
pub(super) fn explain(text: &str, mut invalid: Invalid) -> Invalid {
    let mut numbers = invalid.0.iter().filter_map(|problem| problem.position).map(|at| at.line);
    let cause = numbers.find_map(|n| bad_whitespace(text.lines().nth(n.checked_sub(1)?)?, n));
    invalid.0.splice(0..0, cause);
    invalid
}

/// Finds a tab in the indentation, or a Unicode space where YAML needs a plain one.
fn bad_whitespace(line: &str, number: usize) -> Option<Problem> {
    let (column, kind) = manifest::bad_whitespace(line)?;
    Some(Problem { position: Some(Position { line: number, column }), message: advice(kind) })
}

/// Problems have no final period, because callers put them into sentences.
fn advice(kind: manifest::MistakeKind) -> String {
    explain_mistake(kind).trim_end_matches('.').into()
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

    const FILE: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata:\n  name: x\n";

    fn check(text: &str, position: &str, cause: &str) {
        let error = Scenario::parse(text).unwrap_err().to_string();
        assert!(error.starts_with(position) && error.contains(cause), "{text:?}: {error}");
    }

    #[test]
    fn names_a_markdown_fence() {
        check(&format!("```yaml\n{FILE}```\n"), "1:1:", "a Markdown code fence");
        check(&format!("{FILE}```\n"), "5:1:", "a Markdown code fence");
    }

    #[test]
    fn names_a_tab() {
        check(&FILE.replace("  ", "\t"), "4:1:", "a tab");
        check(
            &format!("{FILE}manifests: |\n  a:\n  \tb: 1\n"),
            "5:1: invalid YAML in \"manifests\": line 7:",
            "a tab",
        );
    }

    #[test]
    fn names_a_unicode_space() {
        check(&FILE.replacen(' ', "\u{a0}", 1), "1:12:", "a no-break space");
        check(&FILE.replace("kind: ", "kind:\u{a0}"), "2:6:", "a no-break space");
        check(&FILE.replace("  ", "\u{2003}"), "4:1:", "Unicode space");
    }

    #[test]
    fn accepts_them_inside_text() {
        let text = format!("{FILE}next: |\n  ```\n  Note:\u{a0}a\n  \tb\n  ```\n");
        assert!(Scenario::parse(&text).is_ok());
    }
}
