//! Decides what a file or a pasted text is. Every entry point of the page and the binary asks here.

use api::Json;
use api::json::text_at;
use i18n::t;
use manifest::MistakeKind;

use crate::Report;
use crate::import::flatten;

/// What a text is meant to be. The reader for that kind may still find errors in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputKind<'a> {
    /// A link to the page, with its fragment after the `#`.
    Link(&'a str),
    /// A run file or a crash report.
    Run,
    /// A scenario file.
    Scenario,
    /// A lesson file.
    Lesson,
    /// A course file.
    Course,
    /// Objects that an API server returned, as `kubectl get -o yaml` prints them.
    Export,
    /// Handwritten Kubernetes objects.
    Manifests,
    /// Anything else.
    Unknown,
}

/// Classifies a text by its parsed documents.
pub fn classify(text: &str) -> InputKind<'_> {
    if let Some(fragment) = link_fragment(text.trim()) {
        return InputKind::Link(fragment);
    }
    if Report::has_title(text) {
        return InputKind::Run;
    }

    let objects = objects(text).unwrap_or_else(|| vec![salvage_fields(text)]);
    if let Some(kind) = objects.iter().find_map(orrery_kind) {
        kind
    } else if objects.iter().any(is_exported) {
        InputKind::Export
    } else if objects.iter().any(|object| object.get("apiVersion").is_some()) {
        InputKind::Manifests
    } else {
        InputKind::Unknown
    }
}

/// Returns whether `text` is meant to be a scenario or lesson file.
pub fn is_scenario(text: &str) -> bool {
    // The editor asks after every change, so skip the parser where the answer is certain.
    ["orrery.dev", "Scenario", "Lesson"].iter().any(|word| text.contains(word))
        && matches!(classify(text), InputKind::Scenario | InputKind::Lesson)
}

/// Returns whether manifests define a Pod or something that creates Pods.
pub fn has_workloads(text: &str) -> bool {
    let is_workload = |object: &Json| {
        ["containers", "template", "jobTemplate"]
            .iter()
            .any(|field| object.at(&["spec", field]).is_some())
    };
    objects(text).is_some_and(|objects| objects.iter().any(is_workload))
}

/// Says how to fix a YAML mistake, in the interface language.
pub fn explain_mistake(kind: MistakeKind) -> String {
    t!("input-mistake", kind = kind.id(), sentence = kind.sentence())
}

/// Returns the objects of all documents and lists, or `None` after a syntax error.
fn objects(text: &str) -> Option<Vec<Json>> {
    let mut objects = Vec::new();
    for document in manifest::documents(text) {
        flatten(document.ok()?.value, &mut objects);
    }
    Some(objects)
}

fn link_fragment(text: &str) -> Option<&str> {
    let is_address = ["http", "file:", "#"].iter().any(|start| text.starts_with(start));
    if !is_address || text.contains(char::is_whitespace) {
        return None;
    }

    let (_, fragment) = text.split_once('#')?;
    let (_, run) = protocol::Mode::split(fragment);
    let is_route = ["lesson/", "from/", "class/", "scene/", "cluster/"]
        .iter()
        .any(|route| run.starts_with(route));
    (is_route || run.starts_with(|c: char| c.is_ascii_digit())).then_some(fragment)
}

fn orrery_kind(object: &Json) -> Option<InputKind<'static>> {
    let version = text_at(object, &["apiVersion"]);
    let kind = text_at(object, &["kind"]);

    // A custom resource always has a dot in its group, so without one the version is a mistake.
    let is_mistaken = !version.contains('.') && ["Scenario", "Lesson", "Course"].contains(&kind);
    (version.starts_with("orrery.dev/") || is_mistaken).then_some(match kind {
        "Course" => InputKind::Course,
        "Lesson" => InputKind::Lesson,
        _ => InputKind::Scenario,
    })
}

/// Returns whether an object has metadata that only an API server sets.
fn is_exported(object: &Json) -> bool {
    let has = |field| {
        object
            .at(&["metadata", field])
            .is_some_and(|value| !value.is_null() && value.as_str() != Some(""))
    };
    // A truncated List has lost its `kind`, so it wasn't flattened.
    let items = object.get("items").map(Json::items).unwrap_or_default();
    has("uid") || has("resourceVersion") || items.iter().any(is_exported)
}

/// Collects the identifying fields of a text that doesn't parse, so that the right reader reports
/// the error. Of each field, the least indented one counts.
fn salvage_fields(text: &str) -> Json {
    let is_padding = |c: char| c.is_whitespace() || c == '"' || c == '\'';
    let field = |name: &str| {
        let entries = text.lines().flat_map(|line| {
            let indent = line.len() - line.trim_start().len();
            line.split(['{', ',', '}'])
                .filter_map(move |entry| Some((indent, entry.split_once(':')?)))
        });
        let named = entries.filter(|(_, (key, _))| key.trim_matches(is_padding) == name);
        let (_, (_, value)) = named.min_by_key(|(indent, _)| *indent)?;
        Some((name.into(), Json::Str(value.trim_matches(is_padding).into())))
    };

    let metadata = Json::Object(field("resourceVersion").into_iter().collect());
    let fields = [field("apiVersion"), field("kind"), Some(("metadata".into(), metadata))];
    Json::Object(fields.into_iter().flatten().collect())
}

#[cfg(test)]
mod tests {
    use super::InputKind::*;
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: InputKind<'_>) {
        assert_eq!(classify(text), expected);
    }

    #[test]
    fn recognizes_links() {
        check("#lesson/labels/2", Link("lesson/labels/2"));
        check(" https://a.example/orrery/#112.x.y\n", Link("112.x.y"));
        check("#class/lesson/pods", Link("class/lesson/pods"));
        check("https://a.example/#top", Unknown);
        check("https://a.example/", Unknown);
    }

    #[test]
    fn data_and_comments_do_not_decide() {
        for line in
            ["uid: metrics", "resourceVersion: '7'", "kind: List", "apiVersion: orrery.dev/v1"]
        {
            check(
                &format!("# {line}\napiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n    {line}\n"),
                Manifests,
            );
        }
        check("Every object has an apiVersion", Unknown);
    }

    #[test]
    fn a_list_is_what_its_items_are() {
        check("apiVersion: v1\nkind: List\nitems: [{apiVersion: v1, kind: Pod}]", Manifests);
        check("apiVersion: v1\nkind: List\nitems: [{metadata: {uid: 7}}]", Export);
    }

    #[test]
    fn json_and_flow_style_count_like_block_style() {
        check(r#"{"kind": "Lesson", "apiVersion": "orrery.dev\/v1"}"#, Lesson);
        check("{apiVersion: orrery.dev/v1, kind: Course}", Course);
        check("  'apiVersion': orrery.dev/v1\n  kind: Scenario", Scenario);
    }

    #[test]
    fn a_broken_file_keeps_its_kind() {
        check("```yaml\napiVersion: orrery.dev/v1\nkind: Lesson\n```", Lesson);
        check(r#"{"apiVersion":"v1","items":[{"metadata":{"resourceVersion":"7","u"#, Export);
        check("apiVersion:v1\nkind: Pod", Manifests);
        check("\n```\n# A run of Orrery. Op", Run);
    }
}
