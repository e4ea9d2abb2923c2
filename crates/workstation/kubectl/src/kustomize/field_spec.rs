//! Field specs, which tell a transformer where to act: the defaults in `fields.txt`, and those from
//! `configurations`.

use api::Json;

use super::field_path;
use super::resource::Id;
use crate::failure::Result;
use crate::json_ext::JsonExt;

/// The section whose fields hold the name of another object.
pub(super) const NAME_REFERENCE: &str = "nameReference";

/// Selects kinds. A part that is `None` matches everything.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct KindFilter {
    group: Option<String>,
    version: Option<String>,
    kind: Option<String>,
}

/// A field in the objects of some kinds.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct FieldSpec {
    pub holder: KindFilter,
    /// Field names separated by slashes. A list along the way stands for each of its items.
    pub path: String,
    /// Whether to create the field if it is missing.
    pub creates: bool,
    /// For a name reference, the kinds that the field names.
    pub referent: KindFilter,
}

/// The field specs of all transformers, each with the name of its section.
#[derive(Debug)]
pub(super) struct Configuration {
    defaults: &'static [(String, FieldSpec)],
    additions: Vec<(String, FieldSpec)>,
}

impl Default for Configuration {
    fn default() -> Configuration {
        static DEFAULTS: std::sync::OnceLock<Vec<(String, FieldSpec)>> = std::sync::OnceLock::new();
        Configuration { defaults: DEFAULTS.get_or_init(read_defaults), additions: Vec::new() }
    }
}

impl Configuration {
    pub fn section(&self, name: &str) -> Vec<FieldSpec> {
        let all = self.defaults.iter().chain(&self.additions);
        all.filter(|(section, _)| section == name).map(|(_, spec)| spec.clone()).collect()
    }

    /// Adds the contents of a file in `configurations`.
    pub fn add(&mut self, document: &Json) {
        for (section, entries) in document.fields() {
            if *section != *NAME_REFERENCE {
                for spec in FieldSpec::list(entries) {
                    self.insert((section.to_string(), spec));
                }
                continue;
            }

            for entry in entries.items() {
                for spec in FieldSpec::list(entry.look("fieldSpecs")) {
                    let referent = KindFilter::from_json(entry);
                    self.insert((section.to_string(), FieldSpec { referent, ..spec }));
                }
            }
        }
    }

    /// Adds the configuration of a base, which also applies to its overlays.
    pub fn merge(&mut self, base: Configuration) {
        base.additions.into_iter().for_each(|entry| self.insert(entry));
    }

    fn insert(&mut self, entry: (String, FieldSpec)) {
        if !self.additions.contains(&entry) {
            self.additions.push(entry);
        }
    }
}

impl KindFilter {
    fn from_json(value: &Json) -> KindFilter {
        let part = |field| Some(value.text(field).to_string()).filter(|text| !text.is_empty());
        KindFilter { group: part("group"), version: part("version"), kind: part("kind") }
    }

    /// Parses `*`, `KIND` or `GROUP/KIND`.
    fn parse(text: &str) -> KindFilter {
        let (group, kind) = match text.split_once('/') {
            Some((group, kind)) => (Some(group.into()), kind),
            None => (None, text),
        };
        KindFilter { group, version: None, kind: (kind != "*").then(|| kind.into()) }
    }

    pub fn matches(&self, id: &Id) -> bool {
        [(&self.kind, &id.kind), (&self.group, &id.group), (&self.version, &id.version)]
            .into_iter()
            .all(|(wanted, actual)| wanted.as_ref().is_none_or(|wanted| wanted == actual))
    }
}

impl FieldSpec {
    /// Returns the spec for a field that is created in every kind.
    pub fn everywhere(path: &str) -> FieldSpec {
        FieldSpec { path: path.into(), creates: true, ..FieldSpec::default() }
    }

    /// Reads a list of field specs as Kustomize writes them.
    pub fn list(entries: &Json) -> Vec<FieldSpec> {
        let read = |entry: &Json| FieldSpec {
            holder: KindFilter::from_json(entry),
            path: entry.text("path").into(),
            creates: entry.is("create"),
            referent: KindFilter::default(),
        };
        entries.items().iter().map(read).collect()
    }

    /// Returns the occurrences of the field in an object whose identity is `id`. A field that was
    /// just created is null.
    pub fn find<'a>(&self, id: &Id, object: &'a mut Json) -> Result<Vec<&'a mut Json>> {
        if !self.holder.matches(id) {
            return Ok(Vec::new());
        }
        let path = match (self.path.strip_prefix('~'), pod_spec_path(&id.kind)) {
            (Some(rest), Some(pod_spec)) => format!("{pod_spec}/{rest}"),
            (Some(_), None) => return Ok(Vec::new()),
            (None, _) => self.path.clone(),
        };

        let mut fields = Vec::new();
        let segments = field_path::split(path.trim_start_matches('/'), '/')?;
        collect(object, &segments, self.creates, &mut fields);
        Ok(fields)
    }
}

fn collect<'a>(value: &'a mut Json, path: &[String], creates: bool, out: &mut Vec<&'a mut Json>) {
    let Some((segment, rest)) = path.split_first() else { return out.push(value) };
    let name = segment.trim_end_matches("[]");
    let creates_field = creates && name == segment;

    match value {
        Json::Array(items) => items.iter_mut().for_each(|item| collect(item, path, creates, out)),
        Json::Object(_) | Json::Null if creates_field => {
            collect(value.entry(name), rest, creates, out);
        }
        _ => {
            if let Some(field) = value.get_mut(name).filter(|field| !field.is_null()) {
                collect(field, rest, creates, out);
            }
        }
    }
}

fn pod_spec_path(kind: &str) -> Option<&'static str> {
    match kind {
        "Pod" => Some("spec"),
        "PodTemplate" => Some("template/spec"),
        "CronJob" => Some("spec/jobTemplate/spec/template/spec"),
        "Deployment" | "ReplicaSet" | "ReplicationController" => Some("spec/template/spec"),
        "DaemonSet" | "StatefulSet" | "Job" => Some("spec/template/spec"),
        _ => None,
    }
}

/// Parses `fields.txt`, whose header describes the format.
fn read_defaults() -> Vec<(String, FieldSpec)> {
    let mut specs = Vec::new();
    for block in include_str!("fields.txt").split("\n[").skip(1) {
        let (header, body) = block.split_once(']').unwrap_or_default();
        let (section, referents) = header.split_once(' ').unwrap_or((header, "*"));

        for referent in referents.split(' ').map(KindFilter::parse) {
            for (kinds, paths) in body.lines().filter_map(|line| line.split_once(' ')) {
                for path in paths.split(' ').flat_map(alternatives) {
                    let spec = |kind| FieldSpec {
                        holder: KindFilter::parse(kind),
                        path: path.trim_end_matches('+').into(),
                        creates: path.ends_with('+'),
                        referent: referent.clone(),
                    };
                    specs.extend(kinds.split(',').map(|kind| (section.into(), spec(kind))));
                }
            }
        }
    }
    specs
}

/// Expands each `{a,b}` in a path.
fn alternatives(path: &str) -> Vec<String> {
    let Some((start, rest)) = path.split_once('{') else { return vec![path.into()] };
    let (choices, end) = rest.split_once('}').unwrap_or_default();
    choices.split(',').flat_map(|choice| alternatives(&format!("{start}{choice}{end}"))).collect()
}
