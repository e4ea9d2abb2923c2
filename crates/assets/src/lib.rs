//! Texts that the model reads: rows of data, not code. Each is a file of `texts/`.
//!
//! A native program holds them. The browser fetches them as one file beside the worker, whose build
//! has the feature `external-assets`: they do not count as code there, and load while the code compiles. The
//! host hands that file to [`provide`] before the model starts, so a run is the same everywhere. Those that only some
//! commands and the editor read ([`LATER`]) stay out of it, and are fetched when they are first read.

/// The texts that nothing reads until somebody types.
pub const LATER: [&str; 5] =
    ["elsewhere.txt", "examples.txt", "fields.txt", "templates.yaml", "values.txt"];

#[cfg(not(all(target_family = "wasm", feature = "external-assets")))]
mod here {
    const TEXTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));

    /// The text of a file.
    ///
    /// # Panics
    /// If there is no such file.
    pub fn text(name: &str) -> &'static str {
        let found = TEXTS.iter().find(|(own, _)| *own == name);
        found.unwrap_or_else(|| panic!("there is no text {name:?}")).1
    }

    /// The texts that are read at the start in one, as [`crate::provide`] takes them.
    pub fn bundle() -> String {
        let mut out = String::new();
        for (name, text) in TEXTS.iter().filter(|(name, _)| !crate::LATER.contains(name)) {
            out.push_str(&format!("{name} {}\n{text}", text.len()));
        }
        out
    }

    /// All others, by name.
    pub fn later() -> impl Iterator<Item = (&'static str, &'static str)> {
        crate::LATER.into_iter().map(|name| (name, text(name)))
    }
}

#[cfg(not(all(target_family = "wasm", feature = "external-assets")))]
pub use here::{bundle, later, text};

use std::sync::OnceLock;

static PROVIDED: OnceLock<Vec<(String, String)>> = OnceLock::new();

/// Takes the texts that were fetched. A second call changes nothing. The error says what is wrong
/// with the bundle.
pub fn provide(bundle: &str) -> Result<(), String> {
    let texts = read(bundle).ok_or("the texts that belong to the model are damaged")?;
    PROVIDED.get_or_init(|| texts);
    Ok(())
}

/// How a text of [`LATER`] is fetched, by its name.
pub type Fetch = fn(&str) -> Option<String>;

static FETCH: OnceLock<Fetch> = OnceLock::new();

/// Takes the way to the texts of [`LATER`], for a program that does not hold them. A second call changes nothing.
pub fn fetch_with(fetch: Fetch) {
    FETCH.get_or_init(|| fetch);
}

#[cfg(all(target_family = "wasm", feature = "external-assets"))]
mod beside {
    use std::sync::Mutex;

    /// The text of a file. One that cannot be fetched is empty, and is asked for again next time.
    ///
    /// # Panics
    /// If the host has not provided it.
    pub fn text(name: &str) -> &'static str {
        if crate::LATER.contains(&name) {
            return fetched(name).unwrap_or_default();
        }
        let texts = super::PROVIDED.get();
        let texts = texts.expect("the host provides the texts before the model starts");
        let found = texts.iter().find(|(own, _)| own == name);
        &found.unwrap_or_else(|| panic!("there is no text {name:?}")).1
    }

    fn fetched(name: &str) -> Option<&'static str> {
        static FETCHED: Mutex<Vec<(String, &'static str)>> = Mutex::new(Vec::new());
        let mut fetched = FETCHED.lock().ok()?;
        if let Some((_, text)) = fetched.iter().find(|(own, _)| own == name) {
            return Some(text);
        }
        // There are few, and each is kept for as long as the program lives.
        let text: &'static str = super::FETCH.get()?(name)?.leak();
        fetched.push((name.to_owned(), text));
        Some(text)
    }
}

#[cfg(all(target_family = "wasm", feature = "external-assets"))]
pub use beside::text;

fn read(mut rest: &str) -> Option<Vec<(String, String)>> {
    let mut texts = Vec::new();
    while !rest.is_empty() {
        let (head, body) = rest.split_once('\n')?;
        let (name, length) = head.rsplit_once(' ')?;
        let (text, after) = body.split_at_checked(length.parse().ok()?)?;
        texts.push((name.to_owned(), text.to_owned()));
        rest = after;
    }
    Some(texts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bundle_gives_back_every_text() {
        let texts = read(&bundle()).expect("a bundle of our own can be read");
        assert!(texts.iter().any(|(name, _)| name == "zones.txt"));
        for (name, content) in &texts {
            assert_eq!(content, text(name));
        }
        assert!(later().all(|(name, _)| texts.iter().all(|(own, _)| own != name)));
    }

    #[test]
    fn a_bundle_that_was_cut_is_refused() {
        let whole = bundle();
        assert_eq!(read(&whole[..whole.len() - 1]), None);
        assert!(provide("zones.txt").is_err());
    }
}
