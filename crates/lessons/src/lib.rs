//! The texts of the built-in lessons, which are data and no code: the files of `content/lessons` and
//! `content/incidents`, and former editions of them in `content/archive`.
//!
//! A native program holds them. The page does not grow by them: its worker, whose build has the feature `external-assets`, fetches
//! one when somebody opens it, and gets what their cards say with the texts of [`data`].

mod parts;

pub use parts::{head, join};

/// Where the texts of [`data`] have the heads of all lessons.
pub const CARDS: &str = "cards.yaml";

/// Behind this, a line of the cards names the file of a former edition.
pub const EDITION: &str = "edition: ";

#[cfg(not(all(target_family = "wasm", feature = "external-assets")))]
mod here {
    const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

    /// What each lesson says of itself, as documents of YAML.
    pub fn cards() -> &'static str {
        include_str!(concat!(env!("OUT_DIR"), "/cards.yaml"))
    }

    /// All of them: the names of their files without the ending, and the texts.
    pub fn all() -> &'static [(&'static str, &'static str)] {
        LESSONS
    }

    /// The text of a lesson by its name; `self-heal.de` holds the words of `self-heal` in German.
    pub fn lesson(name: &str) -> Option<String> {
        LESSONS.iter().find(|(own, _)| *own == name).map(|(_, text)| (*text).to_owned())
    }
}

#[cfg(all(target_family = "wasm", feature = "external-assets"))]
mod here {
    use std::sync::Mutex;

    /// What each lesson says of itself, as documents of YAML.
    pub fn cards() -> &'static str {
        assets::text(super::CARDS)
    }

    /// The text of a lesson by its name. It is fetched once.
    pub fn lesson(name: &str) -> Option<String> {
        static FETCHED: Mutex<Vec<(String, String)>> = Mutex::new(Vec::new());
        let mut fetched = FETCHED.lock().ok()?;
        if let Some((_, text)) = fetched.iter().find(|(own, _)| own == name) {
            return Some(text.clone());
        }
        let text = super::FETCH.get()?(name)?;
        fetched.push((name.to_owned(), text.clone()));
        Some(text)
    }
}

pub use here::*;

use std::sync::OnceLock;

/// How a lesson is fetched, by its name.
pub type Fetch = fn(&str) -> Option<String>;

static FETCH: OnceLock<Fetch> = OnceLock::new();

/// Takes the way to the lessons, for a program that does not hold them. A second call changes nothing.
pub fn fetch_with(fetch: Fetch) {
    FETCH.get_or_init(|| fetch);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_has_a_card() {
        for (name, text) in all() {
            assert_eq!(lesson(name).as_deref(), Some(*text));
            let card = match name.contains('@') {
                true => format!("{EDITION}{name}\n"),
                false => head(text),
            };
            assert!(cards().contains(&card), "{name}");
        }
        assert_eq!(lesson("none"), None);
    }
}
