//! Reads the YAML or TOML at the top of a Markdown file.

use api::Json;

/// Splits a file into its front matter, which is an empty object if there is none, and its body.
pub(crate) fn split(text: &str) -> (Json, &str) {
    let parsed = || {
        let (first_line, rest) = text.split_once('\n')?;
        let marker = Some(first_line.trim_end()).filter(|line| matches!(*line, "---" | "+++"))?;
        let (header, rest) = rest.split_once(&format!("\n{marker}"))?;
        let body = rest.split_once('\n').map_or("", |(_, body)| body);

        // Text between two horizontal rules isn't a mapping.
        let fields = if marker == "+++" { parse_toml(header) } else { parse_yaml(header)? };
        fields.is_object().then_some((fields, body))
    };
    parsed().unwrap_or((Json::object(), text))
}

/// Parses the first document of a YAML or JSON file.
pub(crate) fn parse_yaml(text: &str) -> Option<Json> {
    Some(manifest::parse(text).ok()?.into_iter().next()?.value)
}

/// Reads the one-line values of a TOML file as strings, under their dotted names.
pub(crate) fn parse_toml(text: &str) -> Json {
    let mut fields = Json::object();
    let mut table = String::new();
    for line in text.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
        if line.starts_with('[') {
            table = format!("{}.", line.trim_matches(['[', ']']));
        } else if let Some((key, value)) = line.split_once('=') {
            let value = value.trim();
            let value = match value.chars().next() {
                Some(quote @ ('"' | '\'')) => value[1..].split(quote).next(),
                _ => value.split(" #").next(),
            };
            let key = key.trim().trim_matches('"');
            fields.set(format!("{table}{key}"), value.unwrap_or_default());
        }
    }
    fields
}

/// Returns a string, number or boolean as text.
pub(crate) fn scalar(value: &Json) -> Option<String> {
    match value {
        Json::Str(text) => Some(text.to_string()),
        Json::Null | Json::Array(_) | Json::Object(_) => None,
        other => Some(other.to_string()),
    }
}

/// Returns the first of these fields that is set, as text.
pub(crate) fn field(fields: &Json, names: &[&str]) -> Option<String> {
    names.iter().find_map(|name| scalar(fields.get(name)?)).filter(|text| !text.is_empty())
}

/// Returns the scalars of nested mappings under their dotted names, in lowercase.
pub(crate) fn flatten(fields: &Json) -> Vec<(String, String)> {
    let mut entries = Vec::new();
    for (key, value) in fields.fields() {
        let key = key.to_lowercase();
        let nested = flatten(value).into_iter();
        entries.extend(nested.map(|(name, text)| (format!("{key}.{name}"), text)));
        entries.extend(scalar(value).map(|text| (key, text)));
    }
    entries
}
