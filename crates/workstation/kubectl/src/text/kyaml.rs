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
    match value {
        Json::Object(_) if !value.fields().is_empty() => write_object(value, depth, out),
        Json::Array(items) => write_array(items, depth, out),
        Json::Str(text) if text.contains('\n') => write_multiline(text, depth, out),
        Json::Str(text) => out.push_str(&quoted(text)),
        other => out.push_str(&other.to_string()),
    }
}

fn write_object(object: &Json, depth: usize, out: &mut String) {
    out.push('{');
    for (key, value) in object.fields() {
        new_line(depth + 1, out);
        out.extend([&key_of(key), ": "]);
        write(value, depth + 1, out);
        out.push(',');
    }
    new_line(depth, out);
    out.push('}');
}

fn write_array(items: &[Json], depth: usize, out: &mut String) {
    out.push('[');

    // Nested braces and brackets go on the same line as the enclosing brackets.
    if items.iter().all(|item| item.is_object() || item.as_array().is_some()) {
        for (index, item) in items.iter().enumerate() {
            out.push_str(if index > 0 { ", " } else { "" });
            write(item, depth, out);
        }
    } else {
        for item in items {
            new_line(depth + 1, out);
            write(item, depth + 1, out);
            out.push(',');
        }
        new_line(depth, out);
    }

    out.push(']');
}

/// Writes one quoted string over several lines, each ending with an escaped line break.
fn write_multiline(text: &str, depth: usize, out: &mut String) {
    out.push_str("\"\\");
    for line in text.split_inclusive('\n') {
        new_line(depth + 1, out);
        let quoted = quoted(line);
        // Escape a leading space, which YAML would otherwise strip.
        out.push(if line.starts_with(' ') { '\\' } else { ' ' });
        out.extend([&quoted[1..quoted.len() - 1], "\\"]);
    }
    new_line(depth + 1, out);
    out.push('"');
}

fn new_line(depth: usize, out: &mut String) {
    out.extend(["\n", &"  ".repeat(depth)]);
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
