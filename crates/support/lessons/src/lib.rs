//! The built-in lessons: the files in `content/lessons` and `content/incidents`, and their archived
//! editions in `content/archive`. The exam tasks in `content/exam` and the scenes in `content/lecture`
//! are served the same way. The guide's stories in `content/guide` are only for the site's build and for
//! tests, because a story's page gives the worker its file.
//!
//! `cargo xtask archive` archives the editions that a release ships. A lesson that has changed since
//! has the next number, however often it changes. Only earlier editions have a name here, such as
//! `quota@1`, because the current one is `quota`.
//!
//! As in the `assets` crate, a native release embeds them, and a debug build reads them from the
//! checkout. The browser worker is built with the `external-assets` feature and fetches each lesson
//! when it is opened. It gets the metadata for the lesson cards from the startup bundle of `assets`.

#[cfg(content = "checkout")]
mod archive;
#[cfg(content = "checkout")]
mod checkout;
mod edition;
mod parts;
mod scene_card;

pub use edition::Edition;
pub use parts::{head, join, without_field};
pub use scene_card::{SceneCard, scene_diagrams};

/// The name of the asset that holds the metadata of all lessons.
pub const CARDS: &str = "cards.yaml";

/// The name of the asset that holds the [`SceneCard`]s.
pub const SCENE_CARDS: &str = "scene-cards.txt";

/// The prefix of a line in [`CARDS`] that names an earlier edition.
pub const EDITION: &str = "edition: ";

#[cfg(content = "embedded")]
mod source {
    const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

    /// Returns the metadata of every lesson, as YAML documents.
    pub fn cards() -> &'static str {
        include_str!(concat!(env!("OUT_DIR"), "/cards.yaml"))
    }

    /// Returns the card of each scene, one per line.
    pub fn scene_cards() -> &'static str {
        include_str!(concat!(env!("OUT_DIR"), "/scene-cards.txt"))
    }

    /// Returns the file of the scene with this index.
    pub fn scene(index: usize) -> Option<String> {
        const SCENES: &[&str] = include!(concat!(env!("OUT_DIR"), "/scenes.rs"));
        SCENES.get(index).map(|text| (*text).to_owned())
    }

    /// Returns the name and text of each file in `content/guide`, in the order of their names.
    pub fn stories() -> Vec<(String, String)> {
        const STORIES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/stories.rs"));
        STORIES.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned())).collect()
    }

    /// Returns every lesson's name (its file name without the extension) and text.
    pub fn all() -> &'static [(&'static str, &'static str)] {
        LESSONS
    }

    /// Returns a lesson's text by name. `self-heal.de` is the German translation of `self-heal`.
    pub fn lesson(name: &str) -> Option<String> {
        LESSONS.iter().find(|(own, _)| *own == name).map(|(_, text)| (*text).to_owned())
    }
}

#[cfg(content = "checkout")]
mod source {
    use std::sync::LazyLock;

    use crate::checkout::Checkout;

    static CHECKOUT: LazyLock<Checkout> =
        LazyLock::new(|| Checkout::read(env!("ORRERY_CONTENT").as_ref()));

    /// Returns the metadata of every lesson, as YAML documents.
    pub fn cards() -> &'static str {
        static CARDS: LazyLock<String> = LazyLock::new(|| CHECKOUT.cards());
        &CARDS
    }

    /// Returns the card of each scene, one per line.
    pub fn scene_cards() -> &'static str {
        static CARDS: LazyLock<String> = LazyLock::new(|| CHECKOUT.scene_cards());
        &CARDS
    }

    /// Returns the file of the scene with this index.
    pub fn scene(index: usize) -> Option<String> {
        static SCENES: LazyLock<Vec<String>> = LazyLock::new(|| CHECKOUT.scenes());
        SCENES.get(index).cloned()
    }

    /// Returns the name and text of each file in `content/guide`, in the order of their names.
    pub fn stories() -> Vec<(String, String)> {
        CHECKOUT.stories()
    }

    /// Returns every lesson's name (its file name without the extension) and text.
    pub fn all() -> &'static [(&'static str, &'static str)] {
        static LESSONS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| CHECKOUT.all());
        &LESSONS
    }

    /// Returns a lesson's text by name. `self-heal.de` is the German translation of `self-heal`.
    pub fn lesson(name: &str) -> Option<String> {
        CHECKOUT.find(name).map(str::to_owned)
    }
}

#[cfg(content = "host")]
mod source {
    use std::sync::Mutex;

    /// Returns the metadata of every lesson, as YAML documents.
    pub fn cards() -> &'static str {
        assets::text(super::CARDS)
    }

    /// Returns the card of each scene, one per line.
    pub fn scene_cards() -> &'static str {
        assets::text(super::SCENE_CARDS)
    }

    /// Returns the file of the scene with this index, fetching it on first use.
    pub fn scene(index: usize) -> Option<String> {
        lesson(&super::scene_asset(index))
    }

    /// Returns a lesson's text by name, fetching it on first use.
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

pub use source::*;

/// The name of the asset that held all scenes in earlier releases. See [`scene_asset`].
pub const LECTURE: &str = "lecture";

/// Separates the scenes in [`lecture`].
pub const SCENE_SEPARATOR: &str = "\n---\n";

/// Returns the files of all scenes, in order. Prefer [`scene`], which fetches only one.
pub fn lecture() -> Option<&'static str> {
    static JOINED: OnceLock<String> = OnceLock::new();
    let scenes: Vec<String> =
        (0..scene_cards().lines().count()).map(scene).collect::<Option<_>>()?;
    Some(JOINED.get_or_init(|| scenes.join(SCENE_SEPARATOR)).as_str())
}

/// Returns the name under which the scene with this index is fetched, such as `scene.09`.
pub fn scene_asset(index: usize) -> String {
    format!("scene.{:02}", index + 1)
}

/// Returns `content/course.yaml` without its comments. It is the first document of [`cards`].
pub fn course() -> &'static str {
    cards().split("\n---\n").next().unwrap_or_default()
}

/// Returns `content/exam.yaml` without its comments. It is the second document of [`cards`].
pub fn exam() -> &'static str {
    cards().split("\n---\n").nth(1).unwrap_or_default()
}

use std::sync::OnceLock;

/// A function that fetches a lesson by name.
pub type Fetch = fn(&str) -> Option<String>;

static FETCH: OnceLock<Fetch> = OnceLock::new();

/// Sets the function that fetches lessons in builds that don't embed them. Later calls have no
/// effect.
pub fn fetch_with(fetch: Fetch) {
    FETCH.get_or_init(|| fetch);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_has_a_card_unless_it_is_an_exam_task() {
        for (name, text) in all() {
            assert_eq!(lesson(name).as_deref(), Some(*text));
            let card = match name.contains('@') {
                true => format!("{EDITION}{name}\n"),
                false => head(text),
            };
            let is_task = exam().contains(&format!("name: {name},"));
            assert_eq!(cards().contains(&card), !is_task, "{name}");
        }
        assert_eq!(lesson("none"), None);
    }
}
