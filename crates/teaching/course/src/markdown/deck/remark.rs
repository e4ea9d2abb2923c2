//! Reads what only remark has: the properties at the top of a slide, and templates.

use super::Reader;
use super::properties::{Properties, property};
use super::rows::Row;

/// Where a template of remark puts a slide's own text.
const CONTENT: &str = "{{content}}";

impl Reader<'_> {
    /// Puts a slide of remark into its template, and keeps it as a template for later ones.
    pub(super) fn apply_template(&mut self, text: &mut String, properties: &Properties<'_>) {
        if properties.has("layout") {
            self.layout.clear();
        }
        let named = properties.get("template").and_then(|name| self.templates.get(name));
        let template = named.unwrap_or(&self.layout).as_str();
        let (above, below) = template.split_once(CONTENT).unwrap_or((template, ""));
        let whole = format!("{above}\n{text}\n{below}");
        self.bytes += template.len();

        *text = whole.replace(CONTENT, "");
        if let Some(name) = properties.get("name") {
            *text = text.replacen("{{name}}", name, 1);
            self.templates.insert(name.into(), whole.clone());
        }
        if properties.is_true("layout") {
            self.layout = whole;
        }
    }
}

/// Splits the properties off the top of a slide of remark.
pub(super) fn split_properties<'r, 'a>(part: &'r [Row<'a>]) -> (Properties<'r>, &'r [Row<'a>]) {
    let is_property = |row: &&Row<'a>| {
        row.comments.is_empty() && (row.is_blank() || property(row.prose()).is_some())
    };
    let (top, rest) = part.split_at(part.iter().take_while(is_property).count());
    (Properties(top.iter().filter_map(|row| property(row.prose())).collect()), rest)
}
