//! Explains errors caused by text that was pasted from a chat or a web page: a Markdown code fence, a tab or a Unicode space.
//!
//! The YAML parser reports these in terms of its own tokens, and often on a later line.

use manifest::Position;

use crate::read::{Invalid, Problem};

/// Converts a YAML syntax error in `text` into a problem, naming the cause if it is a paste mistake.
pub(super) fn syntax_error(text: &str, error: &manifest::Error) -> Problem {
    let lines = || text.lines().zip(1..);
    let fence = lines().find(|(line, _)| line.starts_with("```")).map(|(_, line)| {
        let message = "found a Markdown code fence; remove the ``` lines around the YAML";
        Problem { position: Some(Position { line, column: 1 }), message: message.into() }
    });
    // The parser fails either on the faulty line or on the next one that has content.
    let error_line = error.position().map_or(1, |at| at.line);
    let has_content =
        |line: &str| !line.trim_matches(' ').is_empty() && !line.trim().starts_with('#');
    let previous =
        lines().take(error_line.saturating_sub(1)).filter(|(l, _)| has_content(l)).last();
    let current = lines().nth(error_line.saturating_sub(1));
    let whitespace = || current.into_iter().chain(previous).find_map(|(l, n)| bad_whitespace(l, n));
    fence
        .or_else(whitespace)
        .unwrap_or_else(|| Problem { position: error.position(), message: error.reason().into() })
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
    line.char_indices().zip(1..).find_map(|((at, c), column)| {
        let is_unicode_space = !c.is_ascii() && (c.is_whitespace() || c == '\u{200b}');
        if c != '\t' && !is_unicode_space {
            return None;
        }
        let before = line[..at].trim_matches(' ');
        let message = match c {
            '\t' if before.is_empty() => "found a tab; indent YAML with spaces".to_owned(),
            '\t' => return None,
            _ if !["", "-"].contains(&before) && !before.ends_with([':', ',', '{']) => return None,
            '\u{a0}' => "found a no-break space (U+00A0); replace it with a plain space".to_owned(),
            c => format!(
                "found a Unicode space (U+{:04X}); replace it with a plain space",
                u32::from(c)
            ),
        };
        Some(Problem { position: Some(Position { line: number, column }), message })
    })
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

    const FILE: &str = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata:\n  name: x\n";

    fn check(text: &str, expected: &str) {
        let error = Scenario::parse(text).unwrap_err().to_string();
        assert!(error.starts_with(expected), "{text:?}: {error}");
    }

    #[test]
    fn names_a_markdown_fence() {
        check(&format!("```yaml\n{FILE}```\n"), "1:1: found a Markdown code fence");
        check(&format!("{FILE}```\n"), "5:1: found a Markdown code fence");
    }

    #[test]
    fn names_a_tab() {
        check(&FILE.replace("  ", "\t"), "4:1: found a tab");
        check(
            &format!("{FILE}manifests: |\n  a:\n  \tb: 1\n"),
            "5:1: invalid YAML in \"manifests\": line 7: found a tab",
        );
    }

    #[test]
    fn names_a_unicode_space() {
        check(&FILE.replacen(' ', "\u{a0}", 1), "1:12: found a no-break space");
        check(&FILE.replace("kind: ", "kind:\u{a0}"), "2:6: found a no-break space");
        check(&FILE.replace("  ", "\u{2003}"), "4:1: found a Unicode space (U+2003)");
    }

    #[test]
    fn accepts_them_inside_text() {
        let text = format!("{FILE}next: |\n  ```\n  Note:\u{a0}a\n  \tb\n  ```\n");
        assert!(Scenario::parse(&text).is_ok());
    }
}
