//! Prints JSON values as jq does, including the `@csv`-style formats.

use api::Json;

use super::operations::{abbreviate, error};

/// Printing stops once the output is longer than this.
pub(super) const OUTPUT_BYTES_MAX: usize = 16 << 20;

/// How a value is spread over lines.
#[derive(Clone, Copy)]
pub(super) struct Layout<'a> {
    /// One level of indentation. If it is empty, everything is on one line.
    pub indent: &'a str,
    pub depth: usize,
}

impl Layout<'_> {
    fn is_compact(self) -> bool {
        self.indent.is_empty()
    }

    fn break_line(self, out: &mut String) {
        if !self.is_compact() && out.len() <= OUTPUT_BYTES_MAX {
            out.push('\n');
            out.extend(std::iter::repeat_n(self.indent, self.depth));
        }
    }

    /// Starts an item of an array or a field of an object.
    fn start_element(self, index: usize, out: &mut String) {
        if index > 0 {
            out.push(',');
        }
        self.break_line(out);
    }
}

/// Appends a value.
pub(super) fn write(value: &Json, layout: Layout<'_>, out: &mut String) {
    if out.len() > OUTPUT_BYTES_MAX {
        return;
    }

    let inner = Layout { depth: layout.depth + 1, ..layout };
    match value {
        Json::Float(number) => write_float(*number, out),
        Json::Str(text) => quote(text, out),
        Json::Array(items) if !items.is_empty() => {
            out.push('[');
            for (index, item) in items.iter().enumerate() {
                inner.start_element(index, out);
                write(item, inner, out);
            }
            layout.break_line(out);
            out.push(']');
        }
        Json::Object(fields) if !fields.is_empty() => {
            out.push('{');
            for (index, (key, item)) in fields.iter().enumerate() {
                inner.start_element(index, out);
                quote(key, out);
                *out += if layout.is_compact() { ":" } else { ": " };
                write(item, inner, out);
            }
            layout.break_line(out);
            out.push('}');
        }
        other => *out += &other.to_string(),
    }
}

/// Appends a number. JSON has no NaN or infinity, so jq prints `null` and the largest finite number.
fn write_float(number: f64, out: &mut String) {
    match number {
        f64::INFINITY => *out += "1.7976931348623157e+308",
        f64::NEG_INFINITY => *out += "-1.7976931348623157e+308",
        _ if number.is_nan() => *out += "null",
        _ => *out += &crate::tools::format::short(number, 17),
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
    write(value, Layout { indent: "", depth: 0 }, &mut out);
    out
}

/// Returns a string's contents, or any other value as compact JSON.
pub(super) fn raw(value: &Json) -> String {
    value.as_str().map_or_else(|| compact(value), String::from)
}

/// Applies a format such as `@csv`. `name` has no `@`.
pub(super) fn format(name: &str, value: &Json) -> Result<String, String> {
    Ok(match name {
        "base64" => base64("-w0", value)?,
        "base64d" => base64("-d", value)?,
        "uri" => base::url::percent_encode(raw(value).as_bytes()),
        "html" => base::xml::escape(&raw(value)).replace('\'', "&#39;"),

        "csv" | "tsv" if value.as_array().is_none() => {
            return Err(error(value, &format!("cannot be {name}-formatted, only an array can be")));
        }
        "csv" => cells(value, quote_csv, "").join(","),
        "tsv" => cells(value, escape_tsv, "").join("\t"),
        "sh" => cells(value, base::words::shell_quote, "null").join(" "),

        other => return Err(format!("{other} is not a valid format")),
    })
}

/// Passes a value through the `base64` tool with one option.
fn base64(option: &str, value: &Json) -> Result<String, String> {
    let done = crate::tools::run("base64", &[option], &|_| Some(raw(value))).unwrap_or_default();
    if !done.err.is_empty() {
        return Err(format!("{} is not valid base64 data", abbreviate(value)));
    }
    Ok(done.out)
}

/// Formats the items of an array, or any other value as the only item.
fn cells(value: &Json, quote: fn(&str) -> String, null: &str) -> Vec<String> {
    let items =
        if value.as_array().is_some() { value.items() } else { std::slice::from_ref(value) };
    let cell = |item: &Json| match item {
        Json::Str(text) => quote(text),
        Json::Null => null.into(),
        other => compact(other),
    };
    items.iter().map(cell).collect()
}

fn quote_csv(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\""))
}

fn escape_tsv(text: &str) -> String {
    text.replace('\\', "\\\\").replace('\t', "\\t").replace('\n', "\\n")
}
