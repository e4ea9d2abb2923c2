//! Checks a pattern as Go's `regexp.Compile` does, including the rules on character ranges and
//! repetitions that [`go_regex`] leaves to its more lenient engine.

use base::go_regex;

/// The greatest count of a repetition such as `a{2,5}`.
const COUNT_MAX: u64 = 1000;

/// Checks a pattern's syntax. The error has Go's wording.
pub fn check(pattern: &str) -> Result<(), String> {
    let mut rest = pattern;
    while let Some(first) = rest.chars().next() {
        rest = match first {
            '\\' => skip_escape(rest)?,
            '[' => skip_class(&rest[1..])?,
            _ => skip_repetition(rest)?.unwrap_or(&rest[first.len_utf8()..]),
        };
    }

    go_regex::check(pattern)
}

fn error(problem: &str, part: &str) -> String {
    format!("error parsing regexp: {problem}: `{part}`")
}

/// Returns the text after the escape sequence at the start of `text`.
fn skip_escape(text: &str) -> Result<&str, String> {
    let mut chars = text[1..].chars();
    let letter =
        chars.next().ok_or_else(|| error("trailing backslash at end of expression", ""))?;
    let rest = chars.as_str();
    let after = |end| rest.split_once(end).map_or("", |(_, after)| after);

    Ok(match letter {
        'Q' => after("\\E"),
        'p' | 'P' | 'x' if rest.starts_with('{') => after("}"),
        'x' => rest.get(2..).unwrap_or_default(),
        _ => rest,
    })
}

/// Returns the text after a character class. `members` starts after its opening bracket.
fn skip_class(members: &str) -> Result<&str, String> {
    let members = members.strip_prefix('^').unwrap_or(members);
    let mut rest = members;
    loop {
        let mut chars = rest.chars();
        rest = match [chars.next(), chars.next(), chars.next()] {
            [None, ..] => return Ok(rest),
            [Some(']'), ..] if rest.len() < members.len() => return Ok(&rest[1..]),
            [Some('\\'), ..] => {
                // Skip the end of a range too, so that it isn't taken for the start of another.
                let after = skip_escape(rest)?;
                let end = after.strip_prefix('-').filter(|end| !end.starts_with([']', '\\']));
                end.and_then(|end| end.get(1..)).unwrap_or(after)
            }
            [Some('['), Some(':'), _] => rest.split_once(":]").map_or(&rest[1..], |parts| parts.1),
            [Some(low), Some('-'), Some(high)] if !matches!(high, ']' | '\\') => {
                if high < low {
                    return Err(error("invalid character class range", &format!("{low}-{high}")));
                }
                chars.as_str()
            }
            [Some(member), ..] => &rest[member.len_utf8()..],
        };
    }
}

/// Returns the text after the repetition operator at the start of `text`, if there is one.
fn skip_repetition(text: &str) -> Result<Option<&str>, String> {
    let Some((counts, rest)) = repetition(text) else { return Ok(None) };
    let through = |rest: &str| &text[..text.len() - rest.len()];

    if !counts.is_sorted() || counts[1] > COUNT_MAX {
        return Err(error("invalid repeat count", through(rest)));
    }
    match repetition(rest) {
        Some((_, rest)) => Err(error("invalid nested repetition operator", through(rest))),
        None => Ok(Some(rest)),
    }
}

/// Parses a repetition operator into its least and greatest written count, and the text after it.
fn repetition(text: &str) -> Option<([u64; 2], &str)> {
    let (counts, rest) = match text.strip_prefix(['*', '+', '?']) {
        Some(rest) => ([0, 0], rest),
        None => {
            let (counts, rest) = text.strip_prefix('{')?.split_once('}')?;
            let (least, most) = counts.split_once(',').unwrap_or((counts, ""));
            let most = if most.is_empty() { least } else { most };
            ([least.parse().ok()?, most.parse().ok()?], rest)
        }
    };
    Some((counts, rest.strip_prefix('?').unwrap_or(rest)))
}

#[cfg(test)]
mod tests {
    fn check(pattern: &str, expected: &str) {
        let error = super::check(pattern).err().unwrap_or_default();
        assert_eq!(error.trim_start_matches("error parsing regexp: "), expected, "{pattern}");
    }

    #[test]
    fn accepts_valid_patterns() {
        check(r"^(?i)[-a-z0-9_.-]*?[]*+][^]][[:alpha:]-]\*+\p{L}{2,}(?:a|b)?$", "");
        check(r"[\x20-\x7e\w-.]\Q**\E", "");
    }

    #[test]
    fn rejects_ranges_and_repetitions_as_go_does() {
        check("[z-a]", "invalid character class range: `z-a`");
        check("a**", "invalid nested repetition operator: `**`");
        check("a{3,2}", "invalid repeat count: `{3,2}`");
        check("a{1001}", "invalid repeat count: `{1001}`");
        check("a\\", "trailing backslash at end of expression: ``");
        check("(a", "missing closing ): `(a`");
    }
}
