//! Finds or adds the file in which the user edits a live object.

use api::json::text_at;
use base::Str;
use diagnosis::{FieldRef, Path};
use editor::{Authored, ListingSource};
use i18n::t;

use super::Workspace;
use crate::run::Run;

impl Workspace {
    /// Opens an object's file at the field that makes the object fail, if that is known.
    pub(super) fn open_problem(&mut self, key: &str, run: &Run) -> Option<String> {
        let place = FieldRef::read(run.cluster(), key, "").ok()?;
        let chain = diagnosis::findings(run.cluster(), &place);
        let inputs = diagnosis::root_failure(&chain).map_or(&[][..], |failure| &failure.inputs);

        let mut fields = Vec::new();
        for input in inputs {
            if input.is_of(place.kind, &place.key) {
                fields.push(input.path.clone());
            } else if input.kind.kind == "Pod" {
                fields.push(Path::default().field("spec").field("template").then(&input.path));
            }
        }
        self.open_object(key, &fields, run)
    }

    /// Opens an object's file, with the cursor on the first of `fields` that the file has, or else on
    /// the object's first line. Returns the notice of [`Workspace::open_file_of`].
    pub(super) fn open_object(&mut self, key: &str, fields: &[Path], run: &Run) -> Option<String> {
        let place = FieldRef::read(run.cluster(), key, "").ok()?;
        let notice = self.open_file_of(key, &place, run);

        let path = self.editor.front.clone();
        if let Some(line) = self.read(&path, run).and_then(|text| line_of(&text, &place, fields)) {
            self.move_cursor(path, line as u32);
        }
        notice
    }

    /// Opens the file that matches an object, or else the one named after it. That one is brought up to
    /// date unless the user's text would be lost, in which case this returns a notice.
    fn open_file_of(&mut self, key: &str, place: &FieldRef, run: &Run) -> Option<String> {
        let object = Authored::of(&place.get(run.cluster())?);
        let source = ListingSource {
            current: Some(object.clone()),
            other: Some(object.clone()),
            is_preview: false,
            files: self.files_naming(place, run),
            hides_values: false,
        };
        let listing = source.list();
        if let Some(path) = &listing.file {
            self.open(path);
            self.matched.insert(key.into(), path.clone());
            return None;
        }

        let text = listing.text?;
        // A file that has stopped matching stays the object's file, because it can have unapplied edits.
        let path = match self.matched.get(key) {
            Some(path) if source.files.iter().any(|(other, _)| other.as_str() == path) => {
                path.clone()
            }
            _ => file_name(place),
        };
        let Some(existing) = self.read(&path, run) else {
            self.add(&path, text.clone(), run);
            self.generated.insert(self.editor.front.clone(), text);
            return None;
        };

        self.open(&path);
        match self.generated.get(&path).cloned() {
            Some(generated) if generated == existing || object.was_applied_from(&existing) => {
                self.edit(&path, &existing, text.clone(), run);
                self.generated.insert(path, text);
                None
            }
            // The user's edits are based on the object as it still is.
            Some(generated) if generated == text => None,
            _ => Some(t!("file-differs-from-object", path)),
        }
    }

    /// Returns the paths and contents of the files that may hold an object.
    pub fn files_naming(&self, place: &FieldRef, run: &Run) -> Vec<(Str, Str)> {
        // While a draft differs from the object, the file on the disk can still match.
        let files = self.files(run).into_iter().chain(run.cluster().home_files());
        let yaml = files.filter(|(path, _)| path.ends_with(".yaml") || path.ends_with(".yml"));
        yaml.filter(|(_, text)| text.contains(place.kind.kind) && text.contains(&*place.key.name))
            .collect()
    }
}

/// Returns the line of the first of an object's `fields` that `text` has, or else the object's first line.
fn line_of(text: &str, place: &FieldRef, fields: &[Path]) -> Option<usize> {
    let documents = manifest::parse(text).ok()?;
    let document = documents.iter().find(|document| {
        let namespace = text_at(&document.value, &["metadata", "namespace"]);
        text_at(&document.value, &["kind"]) == place.kind.kind
            && text_at(&document.value, &["metadata", "name"]) == place.key.name.as_str()
            && (namespace.is_empty() || namespace == place.key.namespace.as_str())
    })?;

    let located = fields.iter().find_map(|field| {
        let path = field.by_index(&document.value)?;
        document.locate(&path.to_string()).filter(|located| located.exact)
    });
    Some(located.map_or(document.line(), |located| located.mark().line))
}

/// Returns `service-web.yaml`, or `service-web_shop.yaml` in the namespace `shop`.
fn file_name(place: &FieldRef) -> String {
    let stem = format!("{}-{}", place.kind.singular, place.key.name);
    match place.key.namespace.as_str() {
        "" | "default" => format!("{stem}.yaml"),
        namespace => format!("{stem}_{namespace}.yaml"),
    }
}
