//! Finds the settings with which an author seems to keep something off the screen, although they have
//! no effect here. They may belong to a plugin, or to another tool.

use base::BTreeSet;

use super::properties::{Properties, property};
use super::rows::{Row, is_hidden};
use super::separators::SEPARATOR_SETTINGS;
use crate::files::is_among;
use crate::markdown::html::Arguments;

const HIDING_KEYS: &str = "hide hidden disabled exclude skip draft";
/// Parts of the names of the settings that change where slides or notes start.
const DIVIDING_WORDS: [&str; 2] = ["separator", "preprocess"];

/// Returns the names of such settings in a deck's front matter, at any depth.
pub(super) fn in_head(head: &str) -> BTreeSet<String> {
    let is_read =
        |line: &&str| property(line).is_some_and(|(key, _)| SEPARATOR_SETTINGS.contains(&key));
    let settings =
        head.lines().filter(|line| !is_read(line)).filter_map(|line| property(line.trim()));
    settings.filter(|(key, _)| divides(key)).map(|(key, _)| key.to_owned()).collect()
}

/// Returns the names of such settings on a slide that is shown: in its properties, its comments and its tag.
pub(super) fn on_slide(properties: &Properties<'_>, rows: &[Row<'_>]) -> Vec<String> {
    let comments = || rows.iter().flat_map(|row| &row.comments).map(|comment| comment.trim());
    let in_comments = comments().flat_map(str::lines).filter_map(|line| property(line.trim()));

    let mut names = Vec::new();
    for (key, value) in properties.0.iter().copied().chain(in_comments) {
        if is_among(key.trim_start_matches('_'), HIDING_KEYS) && value.eq_ignore_ascii_case("true")
        {
            names.push(key.to_owned());
        }
    }
    if comments().filter_map(|comment| comment.strip_prefix(".slide:")).any(is_hidden) {
        names.push("data-visibility".into());
    }
    for tag in rows.iter().filter_map(|row| row.prose().trim_start().strip_prefix("<section")) {
        let keys = Arguments::parse(tag).named.into_iter().map(|(key, _)| key);
        names.extend(keys.filter(|key| divides(key)).map(str::to_owned));
    }
    names
}

fn divides(key: &str) -> bool {
    DIVIDING_WORDS.iter().any(|word| key.to_lowercase().contains(word))
}
