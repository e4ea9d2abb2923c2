//! Go's regular expressions and Helm's globs, translated for the `regex-lite` crate.
//!
//! Known deviations:
//! - Unicode classes such as `\pL` match only ASCII characters.

use regex_lite::{Regex, RegexBuilder};

const COMPILED_BYTES_MAX: usize = 1 << 20;

/// Compiles a regular expression in Go's syntax.
pub fn regex(pattern: &str) -> Result<Regex, String> {
    // Matching needs memory for every group in every state, so more groups leave room for fewer states.
    let limit = COMPILED_BYTES_MAX * 16 / pattern.matches('(').count().max(16);
    let built = RegexBuilder::new(&translate(pattern)).size_limit(limit).build();
    built.map_err(|why| format!("error parsing regexp: {why}: `{pattern}`"))
}

/// Escapes what is literal in Go but special in Rust.
fn translate(pattern: &str) -> String {
    let (mut out, mut rest, mut in_class) = (String::new(), pattern, false);
    while let Some(c) = rest.chars().next() {
        let mut after = &rest[c.len_utf8()..];
        let mut copy_through = |end: &str, out: &mut String| {
            let length = rest.find(end).map_or(rest.len(), |at| at + end.len());
            out.push_str(&rest[..length]);
            after = &rest[length..];
        };
        match c {
            '\\' if rest.starts_with("\\x{") => copy_through("}", &mut out),
            '[' if in_class && rest.starts_with("[:") => copy_through(":]", &mut out),
            '{' if !in_class && is_repetition(rest) => copy_through("}", &mut out),
            '\\' => after = escape(after, in_class, &mut out),
            '[' if !in_class => {
                let opening = ["[^]", "[]", "[^", "["].into_iter().find(|o| rest.starts_with(o));
                let opening = opening.unwrap_or_default();
                out.push_str(&opening.replace(']', "\\]"));
                (in_class, after) = (true, &rest[opening.len()..]);
            }
            '[' | '{' | '}' | '&' | '~' => out.extend(['\\', c]),
            '-' if in_class && ["\\w", "\\d", "\\s", "-"].iter().any(|end| out.ends_with(end)) => {
                out.push_str("\\-");
            }
            _ => {
                in_class &= c != ']';
                out.push(c);
            }
        }
        rest = after;
    }
    out
}

fn is_repetition(text: &str) -> bool {
    text[1..].split_once('}').is_some_and(|(counts, _)| {
        !counts.is_empty()
            && !counts.starts_with(',')
            && counts.bytes().all(|byte| byte.is_ascii_digit() || byte == b',')
    })
}

/// Translates the escape sequence at the start of `text`, and returns the rest.
fn escape<'a>(text: &'a str, in_class: bool, out: &mut String) -> &'a str {
    let Some(c) = text.chars().next() else {
        out.push('\\');
        return text;
    };
    let rest = &text[c.len_utf8()..];
    match c {
        'Q' => {
            let (literal, rest) = rest.split_once("\\E").unwrap_or((rest, ""));
            out.push_str(&regex_lite::escape(literal));
            return rest;
        }
        'p' => {
            let braced = rest.strip_prefix('{').and_then(|rest| rest.split_once('}'));
            let (name, rest) = braced.or(rest.split_at_checked(1)).unwrap_or_default();
            let class = match name {
                "Lu" => "A-Z",
                "Ll" => "a-z",
                "N" | "Nd" => "0-9",
                "P" | "S" => "[:punct:]",
                "Z" | "Zs" => " ",
                _ => "A-Za-z",
            };
            out.push_str(&if in_class { class.into() } else { format!("[{class}]") });
            return rest;
        }
        '<' | '>' => out.push(c),
        _ => out.extend(['\\', c]),
    }
    rest
}

/// Compiles a glob for whole paths. `*` and `?` stop at slashes, `**` doesn't, and `{a,b}` is a choice.
pub fn glob(pattern: &str) -> Result<Regex, String> {
    let (mut out, mut chars, mut depth) = (String::from("^"), pattern.chars().peekable(), 0);
    while let Some(c) = chars.next() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        match c {
            '*' if chars.next_if_eq(&'*').is_some() => out.push_str(".*"),
            '*' => out.push_str("[^/]*"),
            '?' => out.push_str("[^/]"),
            '{' => out.push_str("(?:"),
            '}' => out.push(')'),
            ',' if depth > 0 => out.push('|'),
            '[' if chars.next_if_eq(&'!').is_some() => out.push_str("[^"),
            '\\' => out.extend(chars.next().map(|c| regex_lite::escape(&c.to_string()))),
            '.' | '+' | '(' | ')' | '|' | '$' => out.extend(['\\', c]),
            _ => out.push(c),
        }
    }
    regex(&(out + "$"))
}

#[cfg(test)]
mod tests {
    use super::regex;

    #[test]
    fn rejects_a_pattern_whose_groups_need_too_much_memory() {
        assert!(regex(&"(a+)".repeat(100)).is_ok());
        assert!(regex(&"(a+)".repeat(3_000)).unwrap_err().contains("size limit"));
    }
}
