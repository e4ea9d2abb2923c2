//! The separators that a deck for reveal.js declares, which are regular expressions.
//!
//! Follows `slidify` and `createMarkdownSlide` in reveal.js's Markdown plugin, so they also match inside
//! code and within a line.
//!
//! Known deviations:
//! - Lookahead, lookbehind and backreferences aren't supported.
//! - If the notes' separator matches twice on a slide, reveal.js shows the notes. Here, they stay private.

use api::Json;
use regex_lite::{Regex, RegexBuilder};

use super::properties::Properties;
use super::rows::{Marker, Row, rows};
use crate::files::{FileIndex, ancestors, join};
use crate::front_matter::parse_yaml;

/// The names of the settings, in the front matter and in `reveal-md.json`.
pub(super) const SEPARATOR_SETTINGS: [&str; 3] =
    ["separator", "verticalSeparator", "notesSeparator"];
/// The file in which reveal-md looks for the settings that the front matter lacks.
const REVEAL_MD_FILE: &str = "reveal-md.json";
const DEFAULT_HORIZONTAL: &str = r"\n---\n";
const COMPILED_BYTES_MAX: usize = 64 << 10;

/// A deck's declared separators. Each is `None` if it's missing or invalid.
pub(super) struct Separators {
    pub horizontal: Option<Regex>,
    pub vertical: Option<Regex>,
    pub notes: Option<Regex>,
    /// Matches either of the first two.
    slides: Option<Regex>,
    /// The settings whose expressions are invalid.
    pub invalid: Vec<&'static str>,
}

impl Separators {
    /// Reads the separators of the deck at `path`, from its front matter and the nearest [`REVEAL_MD_FILE`].
    pub fn of_file(head: &Properties<'_>, path: &str, index: &FileIndex<'_>) -> Separators {
        let mut paths = ancestors(path).filter_map(|folder| join(folder, REVEAL_MD_FILE));
        let file = paths.find(|file| index.has_file(file));
        let configuration = file.and_then(|file| parse_yaml(&index.require(&file)?));

        let fields = configuration.iter().flat_map(Json::fields);
        let defaults = fields.filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)));
        Separators::read(&Properties(defaults.chain(head.0.clone()).collect()))
    }

    /// Reads the separators among these settings.
    pub fn read(settings: &Properties<'_>) -> Separators {
        let mut invalid = Vec::new();
        let [horizontal, vertical, notes] = SEPARATOR_SETTINGS.map(|key| {
            // In double quotes, YAML needs two backslashes for one.
            let pattern = settings.get(key)?.replace(r"\\", r"\");
            let regex = compile(&pattern, key == "notesSeparator");
            if regex.is_none() {
                invalid.push(key);
            }
            regex
        });

        let slides = match &vertical {
            Some(vertical) => {
                let first = horizontal.as_ref().map_or(DEFAULT_HORIZONTAL, Regex::as_str);
                compile(&format!("{first}|{vertical}"), false)
            }
            None => horizontal.clone(),
        };
        Separators { horizontal, vertical, notes, slides, invalid }
    }

    /// Returns the rows of a deck, with a marker in place of each separator.
    pub fn rows<'a>(&self, body: &'a str) -> Vec<Row<'a>> {
        let marker = |marker| Row { marker: Some(marker), ..Row::default() };
        let mut all = Vec::new();
        for (slide_index, slide) in split(self.slides.as_ref(), body).into_iter().enumerate() {
            all.extend((slide_index > 0).then(|| marker(Marker::Separator)));
            for (part_index, part) in split(self.notes.as_ref(), slide).into_iter().enumerate() {
                all.extend((part_index > 0).then(|| marker(Marker::Notes)));
                all.extend(rows(part));
            }
        }
        all
    }
}

/// Compiles a pattern, unless it's invalid or matches where there is no text at all.
fn compile(pattern: &str, ignores_case: bool) -> Option<Regex> {
    let mut builder = RegexBuilder::new(pattern);
    builder.multi_line(true).case_insensitive(ignores_case).size_limit(COMPILED_BYTES_MAX);
    builder.build().ok().filter(|regex| !regex.is_match(""))
}

fn split<'a>(separator: Option<&Regex>, text: &'a str) -> Vec<&'a str> {
    separator.map_or_else(|| vec![text], |separator| separator.split(text).collect())
}
