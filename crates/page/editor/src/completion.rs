//! Completions and field documentation at the editor's cursor.

use api::object::KindInfo;
use api::schema::{Schema, Ty};
use api::wire::WatchSpec;
use apiserver::field_support;
use cluster::Cluster;
use i18n::t;
use protocol::{EditorReply, Hint};

use crate::{fields, structure, support, templates};

/// Maximum number of live object names offered as completions.
const NAMES_MAX: usize = 50;
/// Marks a server-managed field in `values.txt`.
const NOT_WRITTEN: &str = "-";

/// Returns the completions and documentation at a 1-based line and column.
pub fn complete(text: &str, line: usize, column: usize, cluster: Option<&Cluster>) -> EditorReply {
    let (lines, at) = structure::document(text, line.saturating_sub(1));
    let cursor_line = lines[at];
    let cut = cursor_line
        .char_indices()
        .nth(column.saturating_sub(1))
        .map_or(cursor_line.len(), |(byte, _)| byte);
    let typed = &cursor_line[..cut];
    let start = structure::start(typed);
    let cursor = Cursor { lines: &lines, at, cluster };
    let (from, hints) = match typed[start..].split_once(": ") {
        Some((key, value)) => (typed.len() - value.trim_start().len(), cursor.values(start, key)),
        None => (start, cursor.keys(start)),
    };
    let from = typed[..from].chars().count() as u32 + 1;
    EditorReply::Place { from, hints, about: cursor.about().unwrap_or_default() }
}

struct Cursor<'a> {
    /// The lines of the YAML document that contains the cursor.
    lines: &'a [&'a str],
    /// The index of the cursor's line in `lines`.
    at: usize,
    cluster: Option<&'a Cluster>,
}

impl Cursor<'_> {
    fn kind(&self) -> Option<&'static KindInfo> {
        let root = |key| structure::root(self.lines, key);
        KindInfo::find(root("apiVersion"), root("kind"))
    }

    /// Describes a field below the keys `above`, and what the simulator does with it.
    fn describe(&self, above: &[&str], schema: &Schema, field: &str) -> String {
        let mut names = above.to_vec();
        names.push(field);
        let answer = self.kind().and_then(|kind| field_support::of(kind, &names));
        support::append(fields::description(schema, field), answer)
    }

    /// Returns the schema of the mapping whose keys start at column `indent` of the cursor's line.
    fn schema(&self, indent: usize) -> Option<&'static Schema> {
        let info = self.kind()?;
        let above = structure::above(self.lines, self.at, indent);
        scenario::advice::schema_of(&scenario::advice::field_type(Ty::Struct(info.schema), above)?)
    }

    fn keys(&self, indent: usize) -> Vec<Hint> {
        let Some(schema) = self.schema(indent) else {
            // In a document without a kind, offer the manifest templates.
            let is_new = indent == 0 && structure::root(self.lines, "kind").is_empty();
            if !is_new {
                return Vec::new();
            }
            let offer = |template: protocol::Template| Hint {
                label: template.kind,
                text: template.text,
                detail: t!("completion-template").into(),
                about: template.about,
            };
            return templates().into_iter().map(offer).collect();
        };

        let above = structure::above(self.lines, self.at, indent);
        let present = structure::sibling_keys(self.lines, self.at, indent);
        let mut hints = Vec::new();
        for field in schema.fields.iter().filter(|field| !present.contains(&field.name)) {
            if field.name.is_empty() || fields::values(schema, field.name) == NOT_WRITTEN {
                continue;
            }

            let inner = match field.ty {
                Ty::Struct(_) | Ty::Map(_) => format!("\n{}", " ".repeat(indent + 2)),
                Ty::List(_) => format!("\n{}- ", " ".repeat(indent)),
                _ => " ".into(),
            };
            let type_name = fields::type_name(field);
            hints.push(Hint {
                label: field.name.into(),
                text: format!("{}:{inner}", field.name),
                detail: if field.required {
                    t!("completion-required", schema = type_name)
                } else {
                    type_name
                },
                about: self.describe(&above, schema, field.name),
            });
        }
        hints
    }

    fn values(&self, indent: usize, key: &str) -> Vec<Hint> {
        let plain = |text: String| Hint {
            label: text.clone(),
            text,
            detail: String::new(),
            about: String::new(),
        };
        let mut values: Vec<String> = match (indent, key) {
            (0, "kind") => api::KINDS.iter().map(|info| info.kind.into()).collect(),
            (0, "apiVersion") => {
                let kind = structure::root(self.lines, "kind");
                let fits = |info: &&&api::object::KindInfo| kind.is_empty() || info.kind == kind;
                api::KINDS.iter().filter(fits).map(|info| info.api_version()).collect()
            }
            _ => self.schema(indent).map(|schema| self.values_of(schema, key)).unwrap_or_default(),
        };
        values.dedup();
        values.into_iter().map(plain).collect()
    }

    fn values_of(&self, schema: &Schema, key: &str) -> Vec<String> {
        let Some(field) = schema.field(key) else { return Vec::new() };
        if matches!(field.ty, Ty::Bool) {
            return vec!["true".into(), "false".into()];
        }
        let values = fields::values(schema, key);
        let Some(resource) = values.strip_prefix('@') else {
            let known =
                values.split(',').filter(|value| !value.is_empty() && *value != NOT_WRITTEN);
            return known.map(str::to_owned).collect();
        };
        let info = api::KINDS.iter().copied().find(|info| info.plural == resource);
        let live = info
            .zip(self.cluster)
            .and_then(|(info, cluster)| cluster.server().list(&WatchSpec::all(info)).ok());
        let items = live.map(|list| list.items).unwrap_or_default();
        items.iter().take(NAMES_MAX).map(|object| object.name().to_string()).collect()
    }

    /// Returns the type and description of the key on the cursor's line.
    fn about(&self) -> Option<String> {
        let level = structure::levels(self.lines[self.at]).pop()?;
        let schema = self.schema(level.indent)?;
        let field = schema.field(level.key?)?;
        let above = structure::above(self.lines, self.at, level.indent);
        let about = self.describe(&above, schema, field.name);
        Some(format!("{}: {}\n{about}", field.name, fields::type_name(field)).trim_end().to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `|` in the text marks the cursor.
    fn at(text: &str) -> (u32, Vec<String>, String) {
        let line = text.split('\n').position(|line| line.contains('|')).unwrap();
        let column = text.split('\n').nth(line).unwrap().chars().position(|c| c == '|').unwrap();
        match complete(&text.replace('|', ""), line + 1, column + 1, None) {
            EditorReply::Place { from, hints, about } => {
                (from, hints.into_iter().map(|hint| hint.text).collect(), about)
            }
            other => panic!("{other:?}"),
        }
    }

    const HEAD: &str = "apiVersion: apps/v1\nkind: Deployment\nspec:\n";

    #[test]
    fn offers_fields_that_are_not_yet_set() {
        let (from, hints, _) = at(&format!("{HEAD}  replicas: 2\n  s|\n  paused: true\n"));
        assert_eq!(from, 3);
        let want = [
            "minReadySeconds: ",
            "progressDeadlineSeconds: ",
            "revisionHistoryLimit: ",
            "selector:\n    ",
            "strategy:\n    ",
            "template:\n    ",
        ];
        assert_eq!(hints, want);
    }
    #[test]
    fn omits_server_managed_fields() {
        let (_, hints, _) = at(&format!("{HEAD}  replicas: 2\n|"));
        assert_eq!(hints, ["metadata:\n  "]);
    }
    #[test]
    fn the_values_of_a_field_are_offered() {
        let text =
            format!("{HEAD}  template:\n    spec:\n      containers:\n      - imagePullPolicy: I|");
        let (from, hints, about) = at(&text);
        assert_eq!((from, hints.len()), (26, 3));
        assert!(about.starts_with("imagePullPolicy: string\n"), "{about}");
        assert_eq!(at("kind: Deployment\napiVersion: |").1, ["apps/v1"]);
    }
    #[test]
    fn an_empty_document_offers_templates() {
        let (_, hints, _) = at("a: b\n---\n|");
        assert!(hints.iter().any(|text| text.contains("\nkind: Deployment\n")));
    }
    #[test]
    fn unknown_kinds_have_no_completions() {
        assert_eq!(at("kind: Own\napiVersion: example.com/v1\nspec:\n  |").1, [""; 0]);
    }
}
