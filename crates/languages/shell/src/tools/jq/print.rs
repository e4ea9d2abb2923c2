//! Prints JSON values as jq does, including the `@csv`-style formats.

use api::Json;

use super::operations::{abbreviate, error};

/// Printing stops once the output is longer than this.
pub(super) const OUTPUT_BYTES_MAX: usize = 16 << 20;

/// Appends a value, on one line if `level` is `None`. Otherwise, it has the indentation and the depth.
pub(super) fn write(value: &Json, level: Option<(&str, usize)>, out: &mut String) {
    let line = |level: Option<(&str, usize)>, out: &mut String| {
        if let Some((indent, depth)) = level.filter(|_| out.len() <= OUTPUT_BYTES_MAX) {
            out.push('\n');
            out.extend(std::iter::repeat_n(indent, depth));
        }
    };
    let inner = level.map(|(indent, depth)| (indent, depth + 1));
    match value {
        _ if out.len() > OUTPUT_BYTES_MAX => {}
        Json::Float(number) if number.is_nan() => *out += "null",
        Json::Float(number) if number.is_infinite() => {
            *out += &format!("{}1.7976931348623157e+308", if *number < 0.0 { "-" } else { "" })
        }
        Json::Str(text) => quote(text, out),
        Json::Float(number) => *out += &crate::tools::format::short(*number, 17),
        Json::Array(items) if !items.is_empty() => {
            out.push('[');
            for (i, item) in items.iter().enumerate() {
                *out += if i > 0 { "," } else { "" };
                line(inner, out);
                write(item, inner, out);
            }
            line(level, out);
            out.push(']');
        }
        Json::Object(fields) if !fields.is_empty() => {
            out.push('{');
            for (i, (key, item)) in fields.iter().enumerate() {
                *out += if i > 0 { "," } else { "" };
                line(inner, out);
                quote(key, out);
                *out += if level.is_some() { ": " } else { ":" };
                write(item, inner, out);
            }
            line(level, out);
            out.push('}');
        }
        other => *out += &other.to_string(),
    }
}

fn quote(text: &str, out: &mut String) {
    out.push('"');
    for c in text.chars() {
        match c {
            '"' => *out += "\\\"",
            '\\' => *out += "\\\\",
            '\n' => *out += "\\n",
            '\t' => *out += "\\t",
            '\r' => *out += "\\r",
            c if c < ' ' || c == '\u{7f}' => *out += &format!("\\u{:04x}", c as u32),
            c => out.push(c),
        }
    }
    out.push('"');
}

/// Returns a value as JSON on one line.
pub(super) fn compact(value: &Json) -> String {
    let mut out = String::new();
    write(value, None, &mut out);
    out
}

/// Returns a string's contents, or any other value as compact JSON.
pub(super) fn raw(value: &Json) -> String {
    value.as_str().map_or_else(|| compact(value), String::from)
}

/// Applies a format such as `@csv`. `name` has no `@`.
pub(super) fn format(name: &str, value: &Json) -> Result<String, String> {
    let base64 = |flag: &str| {
        let result =
            crate::tools::run("base64", &[flag], &|_| Some(raw(value))).unwrap_or_default();
        match result.err.is_empty() {
            true => Ok(result.out),
            false => Err(format!("{} is not valid base64 data", abbreviate(value))),
        }
    };
    let row = |quote: fn(&str) -> String, separator: &str, null: &str| {
        let cell = |cell: &Json| match cell {
            Json::Str(text) => quote(text),
            Json::Null => null.into(),
            other => compact(other),
        };
        let cells =
            if value.as_array().is_some() { value.items() } else { std::slice::from_ref(value) };
        cells.iter().map(cell).collect::<Vec<_>>().join(separator)
    };
    Ok(match name {
        "base64" => base64("-w0")?,
        "base64d" => base64("-d")?,
        "csv" | "tsv" if value.as_array().is_none() => {
            return Err(error(value, &format!("cannot be {name}-formatted, only an array can be")));
        }
        "csv" => row(|text| format!("\"{}\"", text.replace('"', "\"\"")), ",", ""),
        "tsv" => row(
            |text| text.replace('\\', "\\\\").replace('\t', "\\t").replace('\n', "\\n"),
            "\t",
            "",
        ),
        "sh" => row(base::words::shell_quote, " ", "null"),
        "uri" => base::url::percent_encode(raw(value).as_bytes()),
        "html" => base::xml::escape(&raw(value)).replace('\'', "&#39;"),
        other => return Err(format!("{other} is not a valid format")),
    })
}
