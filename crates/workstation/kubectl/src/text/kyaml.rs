//! KYAML output: flow-style YAML in which every string value is quoted.

use api::Json;

/// Keys that need quotes, because YAML wouldn't parse them as strings.
const AMBIGUOUS: [&str; 9] = ["null", "true", "false", "yes", "no", "on", "off", "y", "n"];

/// Formats a document with its keys sorted, as kubectl does.
pub(crate) fn document(value: &Json) -> String {
    let mut out = String::from("---\n");
    write(&value.clone().sorted(), 0, &mut out);
    out + "\n"
}

fn write(value: &Json, depth: usize, out: &mut String) {
    let line = |depth: usize, out: &mut String| out.extend(["\n", &"  ".repeat(depth)]);
    match value {
        Json::Object(_) if !value.fields().is_empty() => {
            out.push('{');
            for (key, inner) in value.fields() {
                line(depth + 1, out);
                out.extend([&key_of(key), ": "]);
                write(inner, depth + 1, out);
                out.push(',');
            }
            line(depth, out);
            out.push('}');
        }
        // Nested braces and brackets go on the same line as the enclosing brackets.
        Json::Array(items)
            if items.iter().all(|item| item.is_object() || item.as_array().is_some()) =>
        {
            out.push('[');
            for (at, item) in items.iter().enumerate() {
                out.push_str(if at > 0 { ", " } else { "" });
                write(item, depth, out);
            }
            out.push(']');
        }
        Json::Array(items) => {
            out.push('[');
            for item in items {
                line(depth + 1, out);
                write(item, depth + 1, out);
                out.push(',');
            }
            line(depth, out);
            out.push(']');
        }
        Json::Str(text) if text.contains('\n') => {
            out.push_str("\"\\");
            for row in text.split_inclusive('\n') {
                line(depth + 1, out);
                let quoted = quoted(row);
                // Escape a leading space, which YAML would otherwise strip.
                out.push(if row.starts_with(' ') { '\\' } else { ' ' });
                out.extend([&quoted[1..quoted.len() - 1], "\\"]);
            }
            line(depth + 1, out);
            out.push('"');
        }
        Json::Str(text) => out.push_str(&quoted(text)),
        other => out.push_str(&other.to_string()),
    }
}

fn key_of(key: &str) -> String {
    let is_plain = key.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && key.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c))
        && !AMBIGUOUS.contains(&key.to_ascii_lowercase().as_str());
    if is_plain { key.into() } else { quoted(key) }
}

fn quoted(text: &str) -> String {
    let mut out = String::from('"');
    for c in text.chars() {
        match c {
            '"' | '\\' | '\n' | '\t' | '\r' => out.extend(c.escape_default()),
            c if c.is_control() => out += &format!("\\x{:02x}", u32::from(c)),
            c => out.push(c),
        }
    }
    out + "\""
}
