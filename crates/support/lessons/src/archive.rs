//! The editions that releases have shipped.
//!
//! A lesson's latest released edition is stored whole, and each earlier one as a unified diff from
//! the next. So the archive doesn't depend on the current lessons, and editing one can't damage it.

use std::collections::{BTreeMap, BTreeSet};

use crate::edition::Edition;

/// The files of `content/archive`, by their names without the extension.
pub struct Archive(pub BTreeMap<String, Stored>);

/// The contents of one of those files.
pub enum Stored {
    /// The edition's text.
    Whole(String),
    /// A unified diff that turns the next edition into this one.
    Patch(String),
}

impl Archive {
    /// Returns the names of the editions that the `current` files have replaced.
    ///
    /// A lesson and its translations count together, because a link has one number for both.
    pub fn earlier_names(&self, current: &BTreeMap<&str, &str>) -> Vec<&str> {
        let mut replaced = BTreeSet::new();
        for (name, stored) in &self.0 {
            let edition = parse(name);
            let current_text = current.get(edition.current_name().as_str());
            let is_current = match stored {
                Stored::Whole(text) => current_text == Some(&text.as_str()),
                Stored::Patch(_) => false,
            };
            if !is_current {
                replaced.insert((edition.lesson, edition.number));
            }
        }

        let is_replaced =
            |edition: Edition<'_>| replaced.contains(&(edition.lesson, edition.number));
        self.0.keys().map(String::as_str).filter(|name| is_replaced(parse(name))).collect()
    }

    /// Returns the text of every edition, by name. Panics if a patch doesn't apply.
    pub fn expand(&self) -> BTreeMap<&str, String> {
        let mut histories: BTreeMap<String, BTreeMap<u32, &str>> = BTreeMap::new();
        for name in self.0.keys() {
            let edition = parse(name);
            histories.entry(edition.current_name()).or_default().insert(edition.number, name);
        }

        let mut texts = BTreeMap::new();
        for history in histories.into_values() {
            let mut text = String::new();
            for name in history.into_values().rev() {
                text = match &self.0[name] {
                    Stored::Whole(whole) => whole.clone(),
                    Stored::Patch(patch) => apply(patch, &text).unwrap_or_else(|| {
                        panic!("content/archive/{name}.patch doesn't apply. Restore the archive.")
                    }),
                };
                texts.insert(name, text.clone());
            }
        }
        texts
    }
}

fn parse(name: &str) -> Edition<'_> {
    Edition::parse(name)
        .unwrap_or_else(|| panic!("content/archive/{name} isn't named like NAME@1 or NAME@1.de"))
}

fn apply(patch: &str, text: &str) -> Option<String> {
    diffy::apply(text, &diffy::Patch::from_str(patch).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Has two editions of `pods`, of which the second is translated, and one of `dns`.
    fn archive() -> Archive {
        let patch = "--- pods@10.yaml\n+++ pods@9.yaml\n@@ -1 +1 @@\n-new\n+old\n";
        let files = [
            ("dns@1", Stored::Whole("names\n".into())),
            ("pods@9", Stored::Patch(patch.into())),
            ("pods@10", Stored::Whole("new\n".into())),
            ("pods@10.de", Stored::Whole("neu\n".into())),
        ];
        Archive(files.into_iter().map(|(name, stored)| (name.to_owned(), stored)).collect())
    }

    /// Checks the earlier editions after `edits` to the released files. An empty text deletes one.
    #[track_caller]
    fn check(edits: &[(&str, &str)], expected: &[&str]) {
        let mut current =
            BTreeMap::from([("dns", "names\n"), ("pods", "new\n"), ("pods.de", "neu\n")]);
        current.extend(edits.iter().copied());
        current.retain(|_, text| !text.is_empty());

        assert_eq!(archive().earlier_names(&current), expected);
    }

    #[test]
    fn an_unchanged_lesson_is_still_its_released_edition() {
        check(&[], &["pods@9"]);
        check(&[("jobs", "x\n"), ("dns.de", "x\n")], &["pods@9"]);
    }

    #[test]
    fn an_edit_replaces_the_released_edition() {
        check(&[("dns", "x\n")], &["dns@1", "pods@9"]);
    }

    #[test]
    fn a_lesson_and_its_translation_are_replaced_together() {
        for edit in [("pods", "x\n"), ("pods.de", "x\n"), ("pods.de", "")] {
            check(&[edit], &["pods@10", "pods@10.de", "pods@9"]);
        }
    }

    #[test]
    fn a_patch_applies_to_the_next_edition() {
        assert_eq!(archive().expand()["pods@9"], "old\n");
    }
}
