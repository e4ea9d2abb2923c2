//! Lists an object as YAML for the Manifest pane: from the user's file or from its fields, with a diff.

use api::{Json, Object};
use base::{BTreeSet, Str};
use i18n::t;
use protocol::LineChange;

use crate::authored::Authored;
use crate::clean::LAST_APPLIED;
use crate::lines::{self, Line};
use crate::structure;

/// What stands in for a Secret's value.
pub const MASK: &str = "••••••";
/// A Secret's values, and its annotations, in which tools keep copies of them.
const MASKED_MAPS: [&[&str]; 2] = [&["data"], &["metadata", "annotations"]];

/// Everything that a [`Listing`] depends on, so that equal sources needn't be listed twice.
#[derive(Clone, Debug, PartialEq)]
pub struct ListingSource {
    /// The object as it is, unless a previewed command would create it.
    pub current: Option<Authored>,
    /// The version to compare it with, unless a previewed command would delete it.
    pub other: Option<Authored>,
    /// Whether `other` comes after `current`, instead of before it.
    pub is_preview: bool,
    /// The paths and contents of the files that may hold the object.
    pub files: Vec<(Str, Str)>,
    /// Whether to hide a Secret's values. That rules out its file, where any comment can have them.
    pub hides_values: bool,
}

/// An object's manifest.
#[derive(Clone, Debug)]
pub struct Listing {
    /// The lines of both versions.
    pub lines: Vec<Line>,
    /// The current version, unless it has hidden values.
    pub text: Option<String>,
    /// The file that `text` is from.
    pub file: Option<String>,
    /// The fields of the current version.
    manifest: Json,
}

impl ListingSource {
    /// Lists the object.
    pub fn list(&self) -> Listing {
        let (mut current, mut other) = self.manifests();
        if self.hides_values {
            let (before, after) = self.in_order(&mut current, &mut other);
            hide_values(after, Some(before));
            hide_values(before, None);
        }

        let (before, after) = self.in_order(lines_of(&current), lines_of(&other));
        let mut listing = Listing {
            lines: lines::diff(before, after),
            text: None,
            file: None,
            manifest: current.clone(),
        };
        if self.hides_values || self.current.is_none() {
            return listing;
        }

        let Some((path, text)) = self.matching_file() else {
            return Listing { text: Some(lines::write(&current)), ..listing };
        };
        let own = lines::read(&text, &current);
        if let Some(changed) = self.other_version(&own, &listing.lines) {
            let (before, after) = self.in_order(own, lines::read(&changed, &other));
            listing.lines = lines::diff(before, after);
        }
        Listing { text: Some(text), file: Some(path.to_string()), ..listing }
    }

    fn in_order<T>(&self, current: T, other: T) -> (T, T) {
        if self.is_preview { (current, other) } else { (other, current) }
    }

    /// Returns the manifests of `current` and `other`. A field that is a default in only one of them is
    /// in both, so that the diff has just the values that change.
    fn manifests(&self) -> (Json, Json) {
        let manifest = |version: &Option<Authored>, kept: &Json| {
            version.as_ref().map(|version| version.manifest(kept)).unwrap_or_default()
        };

        let current = manifest(&self.current, &Json::Null);
        if self.other == self.current {
            return (current.clone(), current);
        }
        let other = manifest(&self.other, &current);
        (manifest(&self.current, &other), other)
    }

    /// Returns the path and the text of the first YAML document that matches the object.
    fn matching_file(&self) -> Option<(&Str, String)> {
        let current = self.current.as_ref()?;
        self.files.iter().find_map(|(path, text)| {
            let document =
                manifest::documents(text).flatten().find(|it| current.matches(&it.value))?;
            let text = document.text().trim_start_matches("---").trim_start_matches(['\r', '\n']);
            Some((path, text.to_owned()))
        })
    }

    /// Carries a diff over to the lines of the user's file, and returns the other version of that file.
    /// Returns `None` if the result is wrong, as for a change inside `{…}`.
    fn other_version(&self, file: &[Line], diff: &[Line]) -> Option<String> {
        let Some(other) = &self.other else { return Some(String::new()) };
        let (own_side, _) = self.in_order(LineChange::Removed, LineChange::Added);
        let mut texts: Vec<String> = file.iter().map(|line| format!("{}\n", line.text)).collect();

        // Each hunk starts with the unchanged line before it.
        for hunk in diff.chunk_by(|_, next| next.change.is_some()).filter(|hunk| hunk.len() > 1) {
            let (own, others): (Vec<&Line>, Vec<&Line>) =
                hunk[1..].iter().partition(|line| line.change == Some(own_side));
            let position = |line: &Line| file.iter().position(|it| it.path == line.path);
            for line in &own {
                if let Some(index) = position(line) {
                    texts[index].clear();
                }
            }

            let mut anchors = own.first().into_iter().copied().chain([&hunk[0]]);
            let (anchor, index) = anchors.find_map(|line| Some((line, position(line)?)))?;
            let file_start = structure::start(&file[index].text);
            let start = structure::start(&anchor.text);
            for line in others {
                let shifted = format!("{}{}\n", " ".repeat(file_start), line.text);
                texts[index] += shifted.get(start..)?;
            }
        }

        let text = texts.concat();
        other.matches(&manifest::documents(&text).next()?.ok()?.value).then_some(text)
    }
}

impl Listing {
    /// Returns the lines that the live object has beyond this manifest.
    pub fn defaults(&self, object: &Object) -> Vec<Line> {
        let manifest = lines_of(&self.manifest);
        let shown: BTreeSet<&str> =
            manifest.iter().chain(&self.lines).map(|it| &*it.path).collect();

        let mut live = object.to_json();
        let metadata = live.entry("metadata");
        metadata.remove("managedFields");
        metadata.entry("annotations").remove(LAST_APPLIED);
        if metadata.entry("annotations").fields().is_empty() {
            metadata.remove("annotations");
        }
        if self.text.is_none() {
            hide_values(&mut live, None);
        }
        lines::excerpt(&lines_of(&live), &|line| !shown.contains(line.path.as_str()))
    }
}

fn lines_of(manifest: &Json) -> Vec<Line> {
    if manifest.is_null() { Vec::new() } else { lines::read(&lines::write(manifest), manifest) }
}

/// Returns a Secret as `kubectl get -o yaml` prints it, but with its values masked.
pub fn masked_yaml(secret: &Object) -> String {
    let mut json = secret.to_json();
    json.entry("metadata").remove("managedFields");
    hide_values(&mut json, None);
    manifest::to_yaml(&json)
}

/// Returns whether the field at `path` in an object of this kind can hold a Secret's value.
pub fn is_masked(kind: &str, path: &str) -> bool {
    kind == "Secret" && MASKED_MAPS.iter().any(|map| path.starts_with(&map.join(".")))
}

/// Masks a Secret's values. A value that differs from the one in `before` says so.
fn hide_values(secret: &mut Json, before: Option<&Json>) {
    for path in MASKED_MAPS {
        let Some(map) = path.iter().try_fold(&mut *secret, |value, key| value.get_mut(key)) else {
            continue;
        };
        for (key, value) in map.fields_mut() {
            let earlier = before.and_then(|before| before.at(path)?.get(key));
            *value = match earlier {
                Some(earlier) if earlier != value => t!("manifest-new-value", mask = MASK).into(),
                _ => MASK.into(),
            };
        }
    }
}
