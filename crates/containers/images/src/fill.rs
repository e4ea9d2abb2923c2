//! Expands templates with `{{name}}` and `{{name|default}}` placeholders.

use std::cell::RefCell;

use api::Json;

/// The placeholders that are plain words: first those that are known at startup, then those of a
/// request.
pub const PLACEHOLDERS: [&str; 23] = [
    "host",
    "tag",
    "version",
    "major",
    "semver",
    "name",
    "args",
    "words",
    "port",
    "env",
    "ip",
    "client",
    "method",
    "path",
    "authority",
    "agent",
    "headers",
    "body",
    "now",
    "clock",
    "age",
    "status",
    "bytes",
];

/// The length in bytes after which the rest of a template is dropped.
const OUTPUT_BYTES_MAX: usize = 256 << 10;
/// The space that is reserved for values that are longer than their placeholders.
const GROWTH_BYTES: usize = 64;
/// How deeply defaults can be nested.
const DEPTH_MAX: usize = 16;

/// The result of looking up a placeholder.
pub enum Known {
    /// The value. If it is empty, the placeholder's default is used.
    Value(String),
    /// The placeholder is left unchanged for a later expansion pass.
    Later,
}

/// Expands the placeholders in `text`. Defaults may contain nested placeholders. A `&` before a
/// name escapes its value for HTML, `json ` for a JSON string, and `mysql ` for a MySQL string.
pub fn fill(text: &str, know: &dyn Fn(&str) -> Known) -> String {
    fill_nested(text, know, 0)
}

/// Returns the first placeholder that is a lowercase word, and yet none of [`PLACEHOLDERS`].
pub(crate) fn unknown_placeholder(text: &str) -> Option<String> {
    let unknown = RefCell::new(None);
    fill(text, &|name| {
        let is_word = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase());
        if is_word && !PLACEHOLDERS.contains(&name) {
            unknown.borrow_mut().get_or_insert_with(|| name.to_string());
        }
        Known::Value(String::new())
    });
    unknown.into_inner()
}

fn fill_nested(text: &str, know: &dyn Fn(&str) -> Known, depth: usize) -> String {
    let mut out = String::with_capacity(text.len() + text.len().min(GROWTH_BYTES));
    let mut rest = text;
    while let Some(at) = start(rest) {
        let Some(end) = end(&rest[at + 2..]) else { break };
        if out.len() > OUTPUT_BYTES_MAX || depth > DEPTH_MAX {
            return out;
        }

        out.push_str(&rest[..at]);
        let inner = &rest[at + 2..at + 2 + end];
        let (name, other) = split_default(inner);
        let json_name = name.strip_prefix("json ");
        let mysql_name = name.strip_prefix("mysql ");
        match know(json_name.or(mysql_name).or(name.strip_prefix('&')).unwrap_or(name)) {
            Known::Value(value) if !value.is_empty() && json_name.is_some() => {
                let quoted = Json::str(value.as_str()).to_string();
                out.push_str(&quoted[1..quoted.len() - 1]);
            }
            Known::Value(value) if !value.is_empty() && mysql_name.is_some() => {
                push_mysql_escaped(&mut out, &value);
            }
            Known::Value(value) if !value.is_empty() && name.starts_with('&') => {
                out.push_str(&base::xml::escape(&value).replace("{{", "&#123;&#123;"));
            }
            Known::Value(value) if !value.is_empty() => out.push_str(&value),
            Known::Value(_) => out.push_str(&fill_nested(other, know, depth + 1)),
            Known::Later => out.push_str(&rest[at..at + end + 4]),
        }
        rest = &rest[at + end + 4..];
    }
    out.push_str(rest);
    out
}

#[cold]
fn push_mysql_escaped(out: &mut String, value: &str) {
    for character in value.chars() {
        if matches!(character, '\\' | '\'' | '"') {
            out.push('\\');
        }
        out.push(character);
    }
}

/// Splits a placeholder into its name and its default. A nested placeholder keeps its own default.
fn split_default(inner: &str) -> (&str, &str) {
    if !inner.as_bytes().contains(&b'|') {
        return (inner, "");
    }

    let is_outermost = |at: &usize| {
        let name = &inner[..*at];
        name.matches("{{").count() <= name.matches("}}").count()
    };
    let bar = inner.match_indices('|').map(|(at, _)| at).take(DEPTH_MAX).find(is_outermost);
    bar.map_or((inner, ""), |at| (&inner[..at], &inner[at + 1..]))
}

/// Returns the offset of the first `{{`.
fn start(text: &str) -> Option<usize> {
    let mut rest = text.as_bytes();
    loop {
        match rest {
            [b'{', b'{', ..] => return Some(text.len() - rest.len()),
            [_, tail @ ..] => rest = tail,
            [] => return None,
        }
    }
}

/// Returns the offset of the `}}` that closes the current placeholder.
fn end(text: &str) -> Option<usize> {
    let mut depth = 0;
    let mut rest = text.as_bytes();
    loop {
        rest = match rest {
            [b'}', b'}', ..] if depth == 0 => return Some(text.len() - rest.len()),
            [b'}', b'}', tail @ ..] => {
                depth -= 1;
                tail
            }
            [b'{', b'{', tail @ ..] => {
                depth += 1;
                tail
            }
            [_, tail @ ..] => tail,
            [] => return None,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &str) {
        let know = |name: &str| match name {
            "host" => Known::Value("web-0".into()),
            "path" => Known::Later,
            _ => Known::Value(String::new()),
        };
        assert_eq!(fill(text, &know), want);
    }

    #[test]
    fn placeholders_are_expanded() {
        check("on {{host}}!", "on web-0!");
        check("{{tag|latest}} {{a|{{b|none}}}} {{a|{{host}}}}", "latest none web-0");
        check("{{=m:{{a|v}}}}, {{=m:{{a|v}}|none}}", ", none");
        check("{{path}} of {{host}}", "{{path}} of web-0");
    }

    #[test]
    fn depth_and_length_are_bounded() {
        check(&format!("{}x{}", "{{a|".repeat(5_000), "}}".repeat(5_000)), "");

        let large = |_: &str| Known::Value("x".repeat(100_000));
        assert_eq!(fill(&"{{a}}".repeat(1_000), &large).len(), 300_000);
    }

    #[test]
    fn json_is_left_alone() {
        check(r#"{"a":{"host":"{{host}}"}}"#, r#"{"a":{"host":"web-0"}}"#);
        check("{{ open", "{{ open");
    }
}
