//! Go's regular expression syntax, matched by the `regex-lite` crate.
//!
//! Known deviations:
//! - `(?i)` only folds ASCII letters.
//! - The only Unicode classes are `L`, `Ll`, `Lu`, `N` and `Nd`. Matching with any other fails.

use regex_lite::{Regex, RegexBuilder};

/// Returns whether `pattern` matches anywhere in `text`, or why the pattern can't be compiled.
pub fn matches(pattern: &str, text: &str) -> Result<bool, String> {
    Ok(compile(pattern, text)?.is_match(text))
}

/// Checks a pattern's syntax.
pub fn check(pattern: &str) -> Result<(), String> {
    // A class that only the simulator lacks is no reason to reject a CRD or a policy.
    match translate(pattern, "") {
        Err(why) if why.starts_with(UNSUPPORTED) => Ok(()),
        _ => compile(pattern, "").map(drop),
    }
}

/// The maximum size of a compiled pattern with up to 16 groups.
const COMPILED_BYTES_MAX: usize = 4 << 20;

const UNSUPPORTED: &str = "the simulator doesn't support";

/// Compiles a pattern for matching `text`. Common errors have Go's wording.
pub(crate) fn compile(pattern: &str, text: &str) -> Result<Regex, String> {
    // Matching needs memory for every group in every state, so more groups leave room for fewer states.
    let limit = COMPILED_BYTES_MAX * 16 / pattern.matches('(').count().max(16);
    RegexBuilder::new(&translate(pattern, text)?).size_limit(limit).build().map_err(|error| {
        let error = error.to_string();
        let from = |start: &str, len: usize| {
            pattern[pattern.find(start).unwrap_or(0)..].chars().take(len).collect()
        };
        let (why, part): (&str, String) = if error.contains("look-around") {
            ("invalid or unsupported Perl syntax", from("(?", 3))
        } else if error.contains("backreference") {
            ("invalid escape sequence", from("\\1", 2))
        } else if error.contains("without closing ')'") {
            ("missing closing )", pattern.into())
        } else if error.contains("without matching '('") {
            ("unexpected )", pattern.into())
        } else if error.contains("closing bracket") {
            ("missing closing ]", from("[", pattern.len()))
        } else if error.contains("must be applied to a sub-expression") {
            ("missing argument to repetition operator", from("*", 1))
        } else {
            (&error, pattern.into())
        };
        format!("error parsing regexp: {why}: `{part}`")
    })
}

/// Escapes the characters that are literals in Go but not in `regex-lite`, and expands Unicode classes.
fn translate(pattern: &str, text: &str) -> Result<String, String> {
    let (mut out, mut chars) = (String::new(), pattern.chars());
    // Where the members of the current character class start in `out`.
    let mut class_start = None;
    while let Some(c) = chars.next() {
        let rest = chars.as_str();
        match (c, class_start) {
            ('\\', _) if rest.starts_with("p{") => {
                let (name, after) = rest[2..].split_once('}').ok_or("missing closing }")?;
                let members = unicode_class(name, text)?;
                out += &if class_start.is_some() { members } else { format!("[{members}]") };
                chars = after.chars();
            }
            ('\\', _) if rest.starts_with(['<', '>']) => out.extend(chars.next()),
            ('\\', _) => {
                out.push(c);
                out.extend(chars.next());
                if class_start.is_some()
                    && rest.starts_with(['d', 's', 'w'])
                    && rest[1..].starts_with('-')
                {
                    out.push('\\');
                    out.extend(chars.next());
                }
            }
            ('[', None) => {
                out.push(c);
                class_start = Some(out.len() + usize::from(rest.starts_with('^')));
            }
            ('[', Some(_)) if rest.starts_with(':') && rest.contains(":]") => {
                let (name, after) = rest.split_once(":]").unwrap_or_default();
                out += &format!("[{name}:]");
                chars = after.chars();
            }
            (']', Some(start)) if out.len() > start => {
                out.push(c);
                class_start = None;
            }
            ('[' | ']' | '&' | '~', Some(_)) => out.extend(['\\', c]),
            ('{', None)
                if !rest.starts_with(|c: char| c.is_ascii_digit()) && !out.ends_with("\\x") =>
            {
                out.push_str("\\{");
            }
            _ => out.push(c),
        }
    }
    Ok(out)
}

/// Lists the members of a Unicode class that occur in `text`, because `regex-lite` has no Unicode tables.
fn unicode_class(name: &str, text: &str) -> Result<String, String> {
    let (ascii, contains): (&str, fn(char) -> bool) = match name {
        "L" => ("a-zA-Z", char::is_alphabetic),
        "Ll" => ("a-z", char::is_lowercase),
        "Lu" => ("A-Z", char::is_uppercase),
        "N" | "Nd" => ("0-9", char::is_numeric),
        _ => return Err(format!("{UNSUPPORTED} the Unicode class \\p{{{name}}}")),
    };
    Ok(text.chars().filter(|c| !c.is_ascii() && contains(*c)).chain(ascii.chars()).collect())
}

#[cfg(test)]
mod tests {
    use super::{compile, matches};

    #[test]
    fn rejects_a_pattern_whose_groups_need_too_much_memory() {
        assert!(compile(&"(a+)".repeat(100), "a").is_ok());
        assert!(compile(&"(a+)".repeat(3_000), "a").unwrap_err().contains("size limit"));
    }

    #[test]
    fn patterns_of_real_definitions_match_as_they_should() {
        let cron = r"^(\d+|\*)(/\d+)?(\s+(\d+|\*)(/\d+)?){4}$";
        let cases = [
            (cron, "* * * * */5", Some(true)),
            (cron, "* * * *", Some(false)),
            ("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", "a-b", Some(true)),
            ("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", "a-", Some(false)),
            ("a{2,3}", "xaay", Some(true)),
            ("^a{2,3}$", "aaaa", Some(false)),
            ("^(?:a|b)+$", "abba", Some(true)),
            ("(?i)a", "A", Some(true)),
            ("(?i)^a$", "b", Some(false)),
            (r"^[\p{L}\p{N}]+$", "größe1", Some(true)),
            (r"^\p{Lu}+$", "Äb", Some(false)),
            (r"^[\w-.[]+{x}$", "a-.[{x}", Some(true)),
            (r"(a)\1", "aa", None),
            ("^[^/]+$", "a/b", Some(false)),
        ];
        for (pattern, text, expected) in cases {
            assert_eq!(matches(pattern, text).ok(), expected, "{pattern} {text}");
        }
    }
}
