//! Lines of YAML that know their fields: reading, writing, diffs and excerpts.

use api::{Json, KindInfo};
use base::Str;
use protocol::{Field, LineChange, ManifestLine, YamlToken};

use crate::structure::{self, Level};
use crate::{fields, paths};

/// The keys that people write before all others, in that order.
const FIRST_KEYS: &[&str] = &[
    "apiVersion",
    "apiGroup",
    "kind",
    "name",
    "namespace",
    "metadata",
    "image",
    "type",
    "schedule",
    "replicas",
    "selector",
    "podSelector",
    "policyTypes",
    "scaleTargetRef",
    "minReplicas",
    "key",
    "operator",
    "value",
    "command",
    "path",
    "pathType",
    "port",
];

/// The lines of a longer file have no fields after this many.
const FILE_LINES_MAX: usize = 2_000;

/// A line of one YAML document.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Line {
    /// The text, without a line break.
    pub text: String,
    /// The path of the line's innermost key or list item. Empty for a comment.
    pub path: String,
    /// The line's side in a diff.
    pub change: Option<LineChange>,
    /// Whether the line continues a value, such as a block scalar.
    pub is_continuation: bool,
}

impl Line {
    /// Highlights the line, and adds the description of its field.
    pub fn describe(&self, kind: &KindInfo) -> ManifestLine {
        let mut tokens = vec![(YamlToken::Plain, self.text.clone())];
        if !self.is_continuation {
            tokens = scenario::highlight_yaml(&self.text);
            tokens.retain(|(token, _)| *token != YamlToken::Callout);
        }

        let (name, about) = fields::describe(kind, &self.path);
        let path = self.path.clone();
        ManifestLine { tokens, path, name, about, change: self.change, ..ManifestLine::default() }
    }
}

/// A key or list item that later lines can be nested in.
#[derive(Default)]
struct Parent {
    depth: usize,
    path: String,
    items: usize,
}

/// Orders levels by nesting. A list item can have the same indentation as its key.
fn depth(indent: usize, is_item: bool) -> usize {
    2 * indent + usize::from(is_item)
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// Finds the field of each line from its indentation, so the text needn't parse. The names of list
/// items come from `object`.
pub fn read(text: &str, object: &Json) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut parents: Vec<Parent> = Vec::new();
    // The column of the last level, if its value has begun.
    let mut value_column = None;

    for text in text.lines() {
        let is_continuation = value_column.is_some_and(|column| indent(text) > column);
        let levels = if is_continuation { Vec::new() } else { block_levels(text) };

        for level in &levels {
            let depth = depth(level.indent, level.key.is_none());
            parents.retain(|parent| parent.depth < depth);
            let mut root = Parent::default();
            let parent = parents.last_mut().unwrap_or(&mut root);

            let path = match level.key {
                // References and diagrams don't tell apart the maps of a ConfigMap or Secret.
                Some("binaryData" | "stringData") if parent.path.is_empty() => "data".into(),
                Some(key) => paths::field(&parent.path, key),
                None => {
                    let name =
                        paths::text(object, &format!("{}[{}].name", parent.path, parent.items));
                    parent.items += 1;
                    paths::item(&parent.path, parent.items - 1, name)
                }
            };
            parents.push(Parent { depth, path, items: 0 });

            let value =
                if level.key.is_some() { level.value } else { text[level.indent + 1..].trim() };
            let mut words = value.split_whitespace().filter(|word| !word.starts_with(['&', '!']));
            value_column =
                words.next().is_some_and(|it| !it.starts_with('#')).then_some(level.indent);
        }

        let mut line = Line { text: text.into(), is_continuation, ..Line::default() };
        if let Some(parent) = parents.last()
            && (is_continuation || !levels.is_empty())
        {
            line.path = parent.path.clone();
        }
        lines.push(line);
    }
    lines
}

/// Returns a line's levels, without what only looks like a key in a flow collection or in quotes.
fn block_levels(line: &str) -> Vec<Level<'_>> {
    let mut levels = structure::levels(line);
    levels.retain(|level| {
        let key = line[level.indent..].split(": ").next().unwrap_or_default().trim_end_matches(':');
        !key.starts_with(['{', '['])
            && (!key.starts_with(['"', '\'']) || key.ends_with(['"', '\'']))
    });
    levels
}

/// Formats an object like [`manifest::to_yaml`], but with its keys in the usual order.
pub fn write(value: &Json) -> String {
    let is_nested = |value: &Json| value.fields().len() + value.items().len() > 0;
    if !is_nested(value) {
        return manifest::to_yaml(value);
    }

    let mut out = String::new();
    for item in value.items() {
        if is_nested(item) {
            out += &format!("- {}", &indented(&write(item))[2..]);
        } else {
            out += &manifest::to_yaml(&Json::Array(vec![item.clone()]));
        }
    }

    let mut fields: Vec<&(Str, Json)> = value.fields().iter().collect();
    base::sort::by_key(&mut fields, |(key, _)| {
        (FIRST_KEYS.iter().position(|first| key == first).unwrap_or(usize::MAX), key.clone())
    });
    for (key, child) in fields {
        let entry = |value: Json| manifest::to_yaml(&Json::Object(vec![(key.clone(), value)]));
        if is_nested(child) {
            out += entry(Json::Null).trim_end_matches(" null\n");
            out += "\n";
            out += &if child.is_object() { indented(&write(child)) } else { write(child) };
        } else {
            out += &entry(child.clone());
        }
    }
    out
}

fn indented(text: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.flat_map(|line| [if line == "\n" { "" } else { "  " }, line]).collect()
}

/// Joins lines into a text.
pub fn join(lines: &[Line]) -> String {
    lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect()
}

/// Merges two versions into one list, in which the lines that differ are marked.
pub fn diff(before: Vec<Line>, after: Vec<Line>) -> Vec<Line> {
    let context = before.len() + 1;
    let hunk = base::diff::unified(&join(&before), &join(&after), context, &|_| false);
    let Some(hunk) = hunk.filter(|hunk| !hunk.is_empty()) else { return after };

    let mut before = before.into_iter();
    let mut after = after.into_iter();
    let merge = |text: &str| match text.chars().next()? {
        '-' => Some(Line { change: Some(LineChange::Removed), ..before.next()? }),
        '+' => Some(Line { change: Some(LineChange::Added), ..after.next()? }),
        ' ' => before.next().and(after.next()),
        _ => None,
    };
    hunk.lines().filter_map(merge).collect()
}

/// Returns the wanted lines, and those that they are nested in.
pub fn excerpt(lines: &[Line], is_wanted: &dyn Fn(&Line) -> bool) -> Vec<Line> {
    let mut kept = Vec::new();
    let mut inner_depth = 0;
    for line in lines.iter().rev().filter(|line| !line.path.is_empty()) {
        let depth = depth(indent(&line.text), line.text.trim_start().starts_with("- "));
        if is_wanted(line) || depth < inner_depth && !line.is_continuation {
            kept.push(line.clone());
            inner_depth = depth;
        }
    }
    kept.reverse();
    kept
}

/// Returns the field on each line of a file that is being edited. `namespace` is for objects without one.
pub fn fields_of_file(text: &str, namespace: &str) -> Vec<Option<Field>> {
    let all: Vec<&str> = text.lines().take(FILE_LINES_MAX).collect();
    let mut fields = Vec::new();

    for document in all.split_inclusive(|line| line.trim_end() == "---") {
        let text = document.join("\n") + "\n";
        let parsed = manifest::documents(&text).next().and_then(Result::ok);
        let object = parsed.map(|document| document.value).unwrap_or_default();
        let lines = read(&text, &object);

        let scalar = |path: &str| match paths::value(&object, path) {
            Some(value) => value.as_str(),
            None => {
                let line = lines.iter().find(|line| line.path == path)?;
                Some(structure::levels(&line.text).pop()?.value)
            }
        };
        let key = scalar("kind").zip(scalar("metadata.name")).map(|(kind, name)| {
            let singular = kind.to_lowercase();
            if api::KINDS.iter().any(|info| info.kind == kind && !info.namespaced) {
                return format!("{singular}/{name}");
            }
            format!("{singular}/{}/{name}", scalar("metadata.namespace").unwrap_or(namespace))
        });

        for line in &lines {
            let field = key.as_ref().map(|key| Field::new(key, &line.path));
            fields.push(field.filter(|field| !field.path.is_empty()));
        }
    }
    fields
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, want: &[&str]) {
        let lines = read(text, &manifest::parse(text).unwrap()[0].value);
        assert_eq!(lines.iter().map(|line| &line.path).collect::<Vec<_>>(), want);
    }

    #[test]
    fn list_items_have_their_index_and_name() {
        check(
            "a:\n- b: 1\n  name: x\n# c\n- b: 2\nd: 3",
            &["a", "a[0=x].b", "a[0=x].name", "", "a[1].b", "d"],
        );
        check("a: # c\n    -\n      b.c: 1", &["a", "a[0]", "a[0][b.c]"]);
    }

    #[test]
    fn values_that_look_like_keys_belong_to_their_field() {
        check("a: |\n  b: 1\n\n  - c\nd: 1", &["a", "a", "", "a", "d"]);
        check("a:\n- {name: x,\n  b: 1}\n- 'c: d'", &["a", "a[0=x]", "a[0=x]", "a[1]"]);
    }

    #[test]
    fn written_yaml_reads_back_the_same() {
        let json = br#"{"a": [{"on": {"b": " x\n\ny\n\n"}, "name": "1"}, ["c\nd", {}], "e: f"]}"#;
        let value = Json::parse(json).unwrap();
        assert_eq!(manifest::parse(&write(&value)).unwrap()[0].value, value);
    }

    #[test]
    fn a_file_has_fields_while_it_does_not_parse() {
        let text = "kind: Node\nmetadata: {name: a}\n---\nkind: Pod\nmetadata:\n  name: b\nspec: [";
        let fields = fields_of_file(text, "shop");
        assert_eq!(fields[1..3], [Some(Field::new("node/a", "metadata")), None]);
        assert_eq!(fields[6], Some(Field::new("pod/shop/b", "spec")));
    }
}
