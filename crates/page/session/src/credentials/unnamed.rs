//! Finds the user's files in the parts of an export that have no file name.
//!
//! A command reads a file under its name. But the editor's Apply logs only a text, which may be a
//! whole folder's, a scenario file becomes the run's origin, and any file can be pasted.
//!
//! Saved runs have only that text, so recording the names would add a second mechanism without
//! replacing this one.

use api::Json;
use api::json::text_at;
use base::path::base_name;
use base::{BTreeMap, BTreeSet, Str};
use cluster::Command as Input;

/// Begins a comment that names a file of the folder from which a rendering was made. Links contain
/// these comments, and their review reads them.
pub(crate) const SOURCE: &str = "# Source: ";
/// A shorter file can be part of another text by coincidence.
const PASTED_BYTES_MIN: usize = 12;
/// The fields of a scenario that identify it, or that have the user's text.
const SCENARIO_FIELDS: [&str; 5] = ["metadata", "manifests", "files", "timeline", "steps"];

/// The texts of an export that have no file name.
#[derive(Default)]
pub(crate) struct Unnamed {
    applied: BTreeSet<Str>,
    /// The applied texts, the typed ones and the origin, after [`unindented`].
    all: String,
    origin: Json,
}

/// How much of a file an export has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Presence {
    /// Its current text.
    Whole,
    /// What was rendered from it, or an earlier version.
    Derived,
}

/// The result of [`Unnamed::search`].
pub(crate) struct Found<'a> {
    /// The files that the export has, by path.
    pub files: BTreeMap<&'a str, Presence>,
    /// Whether an applied text can't be traced to its files, so that it may be from any of the others.
    pub has_untraced_text: bool,
}

impl Unnamed {
    /// Adds the scenario file that the run starts with.
    pub fn add_origin(&mut self, text: &str) {
        self.all += &unindented(text);
        self.origin = documents(text).pop().unwrap_or_default();
    }

    pub fn add_input(&mut self, input: &Input) {
        if let Input::Apply(text) = input {
            self.applied.insert(text.clone());
        }
        if let Input::Apply(text)
        | Input::Terminal(text)
        | Input::Input { text, .. }
        | Input::Feed { text, .. } = input
        {
            self.all += &unindented(text);
        }
    }

    /// Looks for `files`, given as path and text. In doubt, a file counts as found.
    pub fn search<'a>(&self, files: &'a [(Str, Str)]) -> Found<'a> {
        let mut found = BTreeMap::new();
        let mut other_objects = BTreeSet::new();
        let mut has_untraced_text = false;

        // Trace each applied text to its files. Where that fails, only its objects can give them away.
        for applied in &self.applied {
            let sources: BTreeSet<&str> =
                applied.lines().filter_map(|line| line.strip_prefix(SOURCE)).collect();
            let mut is_explained = false;
            for (path, text) in files {
                let in_folder = path.split_once('/').map_or("", |(_, rest)| rest);
                if text.trim() == applied.trim() || sources.contains(in_folder) {
                    found.insert(path.as_str(), Presence::Derived);
                    is_explained = true;
                }
            }

            if !is_explained || names_only_templates(&sources) {
                has_untraced_text = true;
                other_objects.extend(objects(applied));
            }
        }

        for (path, text) in files {
            // Searching for the names first saves parsing most files.
            let has_other_object =
                other_objects.iter().any(|(_, name)| text.contains(name.as_str()))
                    && objects(text).any(|object| other_objects.contains(&object));

            let lines = unindented(text);
            if lines.len() >= PASTED_BYTES_MIN && self.all.contains(lines.trim_end()) {
                found.insert(path.as_str(), Presence::Whole);
            } else if has_other_object || self.is_origin(path, text) {
                found.insert(path.as_str(), Presence::Derived);
            }
        }
        Found { files: found, has_untraced_text }
    }

    /// Returns whether the origin was made from some version of a file.
    fn is_origin(&self, path: &str, text: &str) -> bool {
        if !course::SETTINGS_FILES.contains(&base_name(path)) && !scenario::is_scenario(text) {
            return false;
        }

        let file = documents(text).pop().unwrap_or_default();
        SCENARIO_FIELDS
            .iter()
            .any(|field| file.get(field).is_some_and(|value| self.origin.get(field) == Some(value)))
    }
}

/// Returns whether the sources of a rendering are only those that Helm names, as in a run of an
/// earlier release. They don't say which values files it was made from.
fn names_only_templates(sources: &BTreeSet<&str>) -> bool {
    sources.iter().any(|path| path.contains("/templates/"))
        && sources.iter().all(|path| base_name(path) != "Chart.yaml")
}

/// Returns the lines of a text that aren't blank, without their indentation.
fn unindented(text: &str) -> String {
    let mut lines = String::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        lines += line;
        lines.push('\n');
    }
    lines
}

fn documents(text: &str) -> Vec<Json> {
    manifest::parse(text).unwrap_or_default().into_iter().map(|document| document.value).collect()
}

/// Iterates over the kinds and names of the objects in manifests.
fn objects(text: &str) -> impl Iterator<Item = (String, String)> {
    let identities = documents(text).into_iter().map(|object| {
        (text_at(&object, &["kind"]).to_owned(), text_at(&object, &["metadata", "name"]).to_owned())
    });
    identities.filter(|(_, name)| !name.is_empty())
}
