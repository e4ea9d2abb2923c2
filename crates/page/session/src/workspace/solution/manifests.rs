//! Decides which of the learner's files gets each object of a solution's manifest.

use api::json::Json;
use base::Str;
use helm::Files;
use manifest::Document;

use super::FileEdit;
use crate::workspace::{name_after_object, numbered};

/// Returns the edits that put a manifest's objects into `files`, or `None` if it is invalid.
///
/// An object replaces its namesake, preferably in the step's file. A new one joins the manifest's
/// other objects. If all are new, they go into the step's file, or into a new file if that one came
/// with other objects.
pub(super) fn merge(
    manifest: &str,
    files: &Files,
    starters: &[(Str, Str)],
    step_file: Option<&str>,
) -> Option<Vec<FileEdit>> {
    let current = |path: &str| files.get(path).map_or("", Str::as_str);
    let starter = |path: &str| {
        starters.iter().find(|(name, _)| name == path).map_or("", |(_, text)| text.as_str())
    };

    let step_file = step_file.filter(|path| is_standalone_manifest(path));
    let others = files.keys().map(Str::as_str).filter(|path| is_standalone_manifest(path));
    let candidates: Vec<&str> = step_file.into_iter().chain(others).collect();

    let file_of = |object: &Document| {
        let has_namesake = |text| documents(text).any(|other| is_namesake(&other, object));
        candidates
            .iter()
            .copied()
            .find(|path| has_namesake(current(path)) || has_namesake(starter(path)))
    };

    let objects = manifest::parse(manifest).ok()?;
    let new_file = numbered(&name_after_object(manifest), |path| !files.contains_key(path));
    let empty_step_file =
        step_file.filter(|path| documents(starter(path)).all(|document| name(&document).is_none()));
    let default_file = objects.iter().find_map(file_of).or(empty_step_file).unwrap_or(&new_file);

    let mut edits: Vec<FileEdit> = Vec::new();
    for object in &objects {
        let path = file_of(object).unwrap_or(default_file).to_owned();
        let index = edits.iter().position(|edit| edit.path == path).unwrap_or(edits.len());
        if index == edits.len() {
            // The starter still has the objects that a syntax error hides.
            let valid = [current(&path), starter(&path)].into_iter().find(|text| has_objects(text));
            let after = valid.unwrap_or_default().into();
            edits.push(FileEdit { before: current(&path).into(), after, path });
        }
        edits[index].after = with_object(&edits[index].after, object, &objects);
    }
    Some(edits)
}

/// Returns whether `kubectl apply -f` can take a path as it is. A file in a folder may be a
/// template or a patch.
fn is_standalone_manifest(path: &str) -> bool {
    (path.ends_with(".yaml") || path.ends_with(".yml"))
        && path.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c))
}

/// Returns `text` with `object` in place of its namesake, or else at the end. `solution` has all
/// objects of the solution, which don't replace each other.
fn with_object(text: &str, object: &Document, solution: &[Document]) -> String {
    if documents(text).any(|other| other.value == object.value) {
        return text.into();
    }

    let new = format!("{}\n", object.text().trim_end());
    let namespace = |document: &Document| document.value.at(&["metadata", "namespace"]).cloned();
    let replaced = documents(text)
        .filter(|other| is_namesake(other, object))
        .filter(|other| solution.iter().all(|solved| solved.value != other.value))
        .min_by_key(|other| namespace(other) != namespace(object));
    match replaced {
        Some(old) => text.replacen(old.text(), &new, 1),
        None if text.is_empty() => new,
        None => format!("{}\n---\n{new}", text.trim_end()),
    }
}

/// Returns whether a text is valid YAML that consists of one or more named objects.
fn has_objects(text: &str) -> bool {
    let is_object =
        |document: &Document| document.value.get("kind").is_some() && name(document).is_some();
    manifest::parse(text).is_ok_and(|all| !all.is_empty() && all.iter().all(is_object))
}

fn documents(text: &str) -> impl Iterator<Item = Document> {
    manifest::documents(text).flatten()
}

fn name(document: &Document) -> Option<&str> {
    document.value.at(&["metadata", "name"])?.as_str()
}

/// Ignores the namespace and letter case, either of which may be the mistake to fix.
fn is_namesake(a: &Document, b: &Document) -> bool {
    let kind = |document: &Document| {
        document.value.get("kind").and_then(Json::as_str).map(str::to_lowercase)
    };
    kind(a) == kind(b) && name(a).map(str::to_lowercase) == name(b).map(str::to_lowercase)
}
