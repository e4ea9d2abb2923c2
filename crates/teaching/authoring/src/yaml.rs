//! Writes a lesson as a person would: keys in the documented order, short collections on one line
//! and text in block scalars. `manifest::to_yaml` sorts keys and folds lines, as kubectl does.

use api::json::Json;

use crate::is_among;

/// The longest line that a flow collection may produce.
const WIDTH: usize = 110;

/// The keys that come first in a mapping, by the key that holds it. Others keep their order.
const KEY_ORDER: [(&str, &str); 8] = [
    (
        "",
        "apiVersion kind metadata cluster seed opens view scene handles variant variants glossary images outside files \
         manifests timeline symptom checks steps next",
    ),
    ("metadata", "name title minutes concepts"),
    (
        "steps",
        "name text view file hideDiagnosis handles unchecked checks hints predict failed solution alternatives wrong accepted quiz",
    ),
    (
        "checks",
        "expect history request ran component part script output access connections all any atLeast atMost \
         hold keep text why",
    ),
    ("expect", "apiVersion kind metadata spec"),
    ("hints", "after when text"),
    ("quiz", "ask options answer explain"),
    ("timeline", "at"),
];
/// The collections that always have a line for each entry.
const BLOCK_KEYS: &str = "steps checks hints solution quiz explain files glossary timeline wrong";

/// Serializes the value of `key`, which is empty for a whole file.
pub(crate) fn write(key: &str, value: &Json) -> String {
    let mut out = String::new();
    block(key, value, 0, &mut out);
    out
}

/// Writes a collection's entries. The first one continues the current line.
fn block(key: &str, value: &Json, indent: usize, out: &mut String) {
    let margin = " ".repeat(indent);

    for (index, (name, child)) in ordered(key, value).into_iter().enumerate() {
        out.push_str(if index > 0 { &margin } else { "" });
        out.push_str(&one_line(name, false).unwrap_or_else(|| Json::str(name).to_string()));
        out.push(':');

        if !inline(name, child, indent, indent + name.len(), out) {
            let indent = if child.is_object() { indent + 2 } else { indent };
            out.push('\n');
            out.push_str(&" ".repeat(indent));
            block(name, child, indent, out);
        }
    }

    for (index, item) in value.items().iter().enumerate() {
        out.push_str(if index > 0 { &margin } else { "" });
        out.push('-');

        if !inline(key, item, indent, indent, out) {
            out.push(' ');
            block(key, item, indent + 2, out);
        }
    }
}

/// Ends the line with a scalar or a flow collection. Returns false if the value needs a block.
fn inline(key: &str, value: &Json, indent: usize, column: usize, out: &mut String) -> bool {
    let is_leaf = value.fields().is_empty() && value.items().is_empty();
    let may_flow = !is_among(key, BLOCK_KEYS) || key == "timeline" && value.is_object();
    let fits = |text: &String| is_leaf || may_flow && column + text.len() < WIDTH;
    let text = match value {
        Json::Str(text) => Some(one_line(text, false).unwrap_or_else(|| multiline(text))),
        _ => flow(key, value).filter(fits),
    };
    let Some(text) = text else { return false };

    for (index, line) in text.split_terminator('\n').enumerate() {
        if !line.is_empty() {
            out.push_str(&" ".repeat(if index == 0 { 1 } else { indent }));
        }
        out.push_str(line);
        out.push('\n');
    }
    true
}

fn flow(key: &str, value: &Json) -> Option<String> {
    let mut entries = Vec::new();
    for (name, child) in ordered(key, value) {
        entries.push(format!("{}: {}", one_line(name, true)?, flow(name, child)?));
    }
    for item in value.items() {
        entries.push(flow(key, item)?);
    }

    match value {
        Json::Object(_) => Some(format!("{{{}}}", entries.join(", "))),
        Json::Array(_) => Some(format!("[{}]", entries.join(", "))),
        Json::Str(text) => one_line(text, true),
        _ => Some(manifest::to_yaml(value).trim_end().to_owned()),
    }
}

/// Returns a string as a plain or single-quoted scalar, unless it needs escapes or several lines.
fn one_line(text: &str, is_in_flow: bool) -> Option<String> {
    if text.contains(needs_escape) {
        return None;
    }

    let needs_quotes = manifest::to_yaml(&Json::str(text)).starts_with(['"', '\''])
        || is_in_flow && text.contains([',', '[', ']', '{', '}', ':', '?']);
    Some(if needs_quotes { format!("'{}'", text.replace('\'', "''")) } else { text.to_owned() })
}

fn multiline(text: &str) -> String {
    let is_simple = !text.starts_with(char::is_whitespace)
        && !text.strip_suffix('\n').unwrap_or(text).ends_with(char::is_whitespace)
        && !text.contains(|c| c != '\n' && needs_escape(c));
    if !is_simple {
        return manifest::to_yaml(&Json::str(text));
    }

    let mut out = String::from(if text.ends_with('\n') { "|" } else { "|-" });
    for line in text.lines() {
        out.push_str(if line.is_empty() { "\n" } else { "\n  " });
        out.push_str(line);
    }
    out
}

fn needs_escape(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}')
}

fn ordered<'a>(key: &str, value: &'a Json) -> Vec<(&'a str, &'a Json)> {
    let order = KEY_ORDER.iter().find(|(parent, _)| *parent == key).map_or("", |(_, order)| order);
    let known = order.split(' ').filter_map(|name| Some((name, value.get(name)?)));
    let others = value.fields().iter().map(|(name, child)| (name.as_str(), child));
    known.chain(others.filter(|(name, _)| !is_among(name, order))).collect()
}
