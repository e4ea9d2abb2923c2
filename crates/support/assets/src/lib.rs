//! Data files that the simulator reads, from `content/data/`, and the folders of `content/` that the
//! build packs into one data file each.
//!
//! A native release embeds them, and a debug build reads them from the checkout (see
//! `content_source.rs`). The browser worker is built with the `external-assets` feature and gets them
//! as one bundle instead: a release when the build takes its snapshot, and other builds as a download.
//! The host passes the bundle to [`provide`] before the simulator starts, so runs are identical on
//! every platform. Files that only some commands and the editor need ([`LATER`]) are not in the
//! bundle and are fetched on first use.

#[cfg(content = "checkout")]
mod checkout;
pub mod pack;

use std::sync::OnceLock;

/// Returns the path and text of each file in a packed folder, such as `charts`, sorted by path.
///
/// # Panics
/// Panics if the build doesn't pack that folder.
pub fn folder(name: &str) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
    let mut rest = text(&[name, ".txt"].concat());
    std::iter::from_fn(move || pack::take_first(&mut rest))
}

/// Files that are loaded lazily, because only commands, the editor and a few images read them.
pub const LATER: [&str; 12] = [
    "charts.txt",
    "component-flags.txt",
    "elsewhere.txt",
    "fields.txt",
    "kubectl-help.txt",
    "largest.yaml",
    "manifests.txt",
    "nginx.txt",
    "orbit-cafe.yaml",
    "programs.txt",
    "templates.yaml",
    "values.txt",
];

/// The name under which the page's build adds its version to the bundle.
pub const VERSION: &str = "version.txt";

/// Returns the contents of a data file.
///
/// # Panics
/// Panics if there is no such file, or the host has not provided it.
pub fn text(name: &str) -> &'static str {
    source::find(name).unwrap_or_else(|| panic!("there is no text {name:?}"))
}

/// Returns the bundle of files needed at startup, in the format that [`provide`] accepts.
#[cfg(not(content = "host"))]
pub fn bundle() -> String {
    let mut bundle = String::new();
    for name in source::names().filter(|name| !LATER.contains(name)) {
        pack::append(&mut bundle, name, text(name));
    }
    bundle
}

/// Returns the name and contents of each lazily loaded file.
#[cfg(not(content = "host"))]
pub fn later() -> impl Iterator<Item = (&'static str, &'static str)> {
    LATER.into_iter().map(|name| (name, text(name)))
}

static PROVIDED: OnceLock<Vec<(String, String)>> = OnceLock::new();

/// Installs the fetched bundle. Later calls have no effect. Fails if the bundle is invalid.
pub fn provide(bundle: &str) -> Result<(), String> {
    let texts = read(bundle).ok_or("the texts that belong to the model are damaged")?;
    PROVIDED.get_or_init(|| texts);
    Ok(())
}

/// A function that fetches one of the [`LATER`] files by name.
pub type Fetch = fn(&str) -> Option<String>;

static FETCH: OnceLock<Fetch> = OnceLock::new();

/// Sets the function that fetches [`LATER`] files in builds that don't embed them. Later calls have
/// no effect.
pub fn fetch_with(fetch: Fetch) {
    FETCH.get_or_init(|| fetch);
}

#[cfg(content = "embedded")]
mod source {
    static TEXTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));

    pub fn names() -> impl Iterator<Item = &'static str> {
        TEXTS.iter().map(|(name, _)| *name)
    }

    pub fn find(name: &str) -> Option<&'static str> {
        TEXTS.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
    }
}

#[cfg(content = "checkout")]
mod source {
    use std::sync::{LazyLock, OnceLock};

    use crate::checkout;

    const CONTENT: &str = env!("ORRERY_CONTENT");

    /// Each file is read once, so an edit can't change it in the middle of a run.
    static TEXTS: LazyLock<Vec<(String, OnceLock<String>)>> = LazyLock::new(|| {
        checkout::names(CONTENT.as_ref()).into_iter().map(|name| (name, OnceLock::new())).collect()
    });

    pub fn names() -> impl Iterator<Item = &'static str> {
        TEXTS.iter().map(|(name, _)| name.as_str())
    }

    pub fn find(name: &str) -> Option<&'static str> {
        let (_, text) = TEXTS.iter().find(|(known, _)| known == name)?;
        Some(text.get_or_init(|| checkout::read(CONTENT.as_ref(), name)))
    }
}

#[cfg(content = "host")]
mod source {
    use std::sync::Mutex;

    /// The host retries a failed download, so a file is never silently empty.
    pub fn find(name: &str) -> Option<&'static str> {
        if crate::LATER.contains(&name) {
            return Some(fetched(name).unwrap_or_else(|| panic!("{name} could not be downloaded")));
        }
        let texts = super::PROVIDED.get();
        let texts = texts.expect("the host provides the texts before the model starts");
        texts.iter().find(|(known, _)| known == name).map(|(_, text)| text.as_str())
    }

    fn fetched(name: &str) -> Option<&'static str> {
        static FETCHED: Mutex<Vec<(String, &'static str)>> = Mutex::new(Vec::new());
        let mut fetched = FETCHED.lock().ok()?;
        if let Some((_, text)) = fetched.iter().find(|(own, _)| own == name) {
            return Some(text);
        }
        // Leaking is fine: there are few files, and each is cached until the process exits.
        let text: &'static str = super::FETCH.get()?(name)?.leak();
        fetched.push((name.to_owned(), text));
        Some(text)
    }
}

fn read(mut rest: &str) -> Option<Vec<(String, String)>> {
    let mut texts = Vec::new();
    while !rest.is_empty() {
        let (name, text) = pack::take_first(&mut rest)?;
        texts.push((name.to_owned(), text.to_owned()));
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
    fn a_packed_folder_has_nested_and_hidden_files_but_not_its_readme() {
        let find = |wanted| folder("charts").find(|(path, _)| *path == wanted);
        let on_disk = include_str!("../../../../content/charts/starter/.helmignore");

        assert_eq!(find("starter/.helmignore").unwrap().1, on_disk);
        assert!(find("orbit-cafe-1.0.0/README.md").is_some());
        assert_eq!(find("README.md"), None);
    }

    #[test]
    fn a_bundle_that_was_cut_is_refused() {
        let whole = bundle();
        assert_eq!(read(&whole[..whole.len() - 1]), None);
        assert!(provide("zones.txt").is_err());
    }
}
