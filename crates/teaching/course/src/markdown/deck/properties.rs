//! Reads the `key: value` lines of front matter, of Marp's directives and of remark's properties.
//!
//! These tools accept much that isn't YAML, so no YAML parser can be used.

use crate::files::is_among;

pub(super) const REMARK_PROPERTIES: &str = "class name layout template count exclude \
    background-image background-position background-size background-repeat background-color";
const MARP_DIRECTIVES: &str = "marp theme style headingDivider size math paginate header footer class \
    color backgroundColor backgroundImage backgroundPosition backgroundRepeat backgroundSize \
    transition page_number";

/// The settings of a deck or a slide.
#[derive(Clone, Default)]
pub(super) struct Properties<'a>(pub Vec<(&'a str, &'a str)>);

impl<'a> Properties<'a> {
    /// Reads front matter. Returns `None` if the lines are a slide's text instead.
    pub fn parse(lines: impl Iterator<Item = &'a str>) -> Option<Properties<'a>> {
        let mut entries = Vec::new();
        for line in lines.filter(|line| !line.trim().is_empty() && !line.starts_with('#')) {
            if entries.is_empty() || !line.starts_with([' ', '\t', '-', '}', ']']) {
                entries.push(property(line)?);
            }
        }
        (!entries.is_empty()).then_some(Properties(entries))
    }

    /// Returns the value of any of these keys, which are separated by spaces.
    pub fn get(&self, keys: &str) -> Option<&'a str> {
        self.0.iter().rfind(|(key, _)| is_among(key, keys)).map(|(_, value)| *value)
    }

    pub fn has(&self, keys: &str) -> bool {
        self.get(keys).is_some()
    }

    pub fn is_true(&self, keys: &str) -> bool {
        self.get(keys).is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }

    /// Returns whether JavaScript takes a YAML value for true, as it does every string, even `no`.
    pub fn is_truthy(&self, key: &str) -> bool {
        let is_falsy = |value: &str| is_among(&value.to_lowercase(), "false null ~ 0");
        self.get(key).is_some_and(|value| !value.is_empty() && !is_falsy(value))
    }
}

/// Splits a line into its key and its value, without quotes.
pub(super) fn property(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once(':')?;
    let key = key.trim_end();
    let is_key = key.starts_with(|c: char| c.is_ascii_lowercase() || "_$".contains(c))
        && key.chars().all(|c| c.is_ascii_alphanumeric() || "_$-".contains(c));
    let value = value.split(" # ").next()?.trim().trim_matches(['"', '\'']);
    (is_key && !value.starts_with("//")).then_some((key, value))
}

/// Returns Marp's directives in a comment.
pub(super) fn directives(comment: &str) -> Properties<'_> {
    let entries = comment.lines().filter_map(|line| property(line.trim()));
    let is_directive = |key: &str| is_among(key.trim_start_matches(['_', '$']), MARP_DIRECTIVES);
    Properties(entries.filter(|(key, _)| is_directive(key)).collect())
}

/// Splits a deck into its front matter and the rest.
pub(super) fn split_head(text: &str) -> (Properties<'_>, &str) {
    let text = text.trim_start_matches('\n');
    let block = text.strip_prefix("---").and_then(|rest| rest.split_once("\n---"));
    let Some((head, rest)) = block else {
        return (Properties::default(), crate::front_matter::split(text).1);
    };

    let entries = Properties(head.lines().filter_map(property).collect());
    let has_heading = head.contains("\n#");
    // A deck may also start with a separator, and to YAML a heading is a comment.
    let is_slide = (has_heading || entries.is_true("layout"))
        && entries.0.iter().all(|(key, _)| is_among(key, REMARK_PROPERTIES));
    let is_head = entries.has("marp theme title")
        || Properties::parse(head.lines()).is_some()
        || crate::front_matter::split(text).1.len() < text.len();
    if is_slide || !is_head {
        return (Properties::default(), text);
    }
    (entries, rest.split_once('\n').unwrap_or_default().1)
}
