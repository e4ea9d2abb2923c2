//! Validates manifests without a cluster, and says in a plain sentence how to fix each error.
//!
//! The editor, `orrery run` and the resilience test share this advice.

mod quantity;

use api::Json;
use api::authentication::v1::UserInfo;
use api::codec::Decode;
use api::object::{KindInfo, Object};
use api::quantity::Quantity;
use api::schema::{Schema, Ty};
use api::wire::Subresource;
use apiserver::{defaults, registry, validation};
use base::Instant;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use i18n::t;
use manifest::{Document, MistakeKind};
use protocol::Problem;

use crate::explain_mistake;

/// The number of errors after which validation stops.
const PROBLEMS_MAX: usize = 100;
/// Maximum edit distance for a suggestion.
const NEAR: usize = 2;

/// Returns the errors that the API server would report for the objects in `text`, with their positions.
///
/// Syntax errors aren't included, and custom resources aren't validated.
pub fn problems(text: &str) -> Vec<Problem> {
    let mut problems = Vec::new();
    for document in manifest::parse(text).unwrap_or_default() {
        let items = document.value.get("items").filter(|_| is_list(&document.value));
        let objects = items.map_or(std::slice::from_ref(&document.value), Json::items);
        for (index, object) in objects.iter().enumerate() {
            let path = if items.is_some() { format!("items[{index}]") } else { String::new() };
            problems.extend(object_problems(&document, &path, object));
            if problems.len() >= PROBLEMS_MAX {
                return problems;
            }
        }
    }
    problems
}

/// Returns the errors of one object. `path` is its place in `document`: empty, or `items[2]` in a `List`.
pub fn object_problems(document: &Document, path: &str, object: &Json) -> Vec<Problem> {
    let mut problems = Vec::new();
    Reader { document, above: path }.object(object, &mut problems);

    // Indentation that YAML doesn't recognize causes all the other errors.
    if let Some(first) = problems.first_mut()
        && let Some(mistake) = document.unicode_indentation()
    {
        first.line = mistake.line as u32;
        first.column = 1;
        first.advice = explain_mistake(mistake.kind);
        problems.truncate(1);
    }
    problems
}

/// Returns whether `problem` has advice for an error that kubectl `printed`.
pub fn explains(problem: &Problem, printed: &str) -> bool {
    // After bad indentation, kubectl may stop at another error than the first one found here.
    let is_indentation = problem.advice == explain_mistake(MistakeKind::UnicodeSpace);

    // kubectl rejects an object without a name itself, before the API server can see the cause.
    let is_about_name = problem.message == "unknown field \"name\""
        || problem.message.starts_with("metadata.name:");
    let lacks_name = is_about_name && printed.contains("resource name may not be empty");

    is_indentation
        || (!problem.advice.is_empty() && (lacks_name || printed.contains(&problem.message)))
}

/// Returns whether `value` is a list of objects, as `kubectl get -o yaml` prints.
fn is_list(value: &Json) -> bool {
    text(value, "kind").ends_with("List")
}

fn text<'a>(value: &'a Json, key: &str) -> &'a str {
    value.get(key).and_then(Json::as_str).unwrap_or_default()
}

struct Reader<'a> {
    document: &'a Document,
    /// The object's path within its document, such as `items[0]`.
    above: &'a str,
}

impl Reader<'_> {
    fn diagnostic(&self, path: &str, message: String, advice: String) -> Problem {
        let dot = if self.above.is_empty() || path.is_empty() { "" } else { "." };
        let located = self.document.locate(&format!("{}{dot}{path}", self.above));

        // A value such as `app:web` on a line of its own is a mistyped entry, so that line is the one to fix.
        let is_text = message.contains("cannot unmarshal string");
        let position = located.map(|found| if is_text { found.value } else { found.mark() });
        let (line, column) = position.map_or((self.document.line(), 1), |at| (at.line, at.column));
        Problem { line: line as u32, column: column as u32, message, advice }
    }

    fn object(&self, value: &Json, problems: &mut Vec<Problem>) {
        let (version, kind) = (text(value, "apiVersion"), text(value, "kind"));
        for (key, value) in [("apiVersion", version), ("kind", kind)] {
            if value.is_empty() {
                problems.push(self.diagnostic(
                    "",
                    format!("{key} not set"),
                    t!("advice-required", name = key),
                ));
            }
        }
        if version.is_empty() || kind.is_empty() {
            return;
        }
        let Some(info) = KindInfo::find(version, kind) else {
            // Custom resources are validated on apply, against their CRD.
            let is_custom = version
                .split('/')
                .next()
                .is_some_and(|g| g.contains('.') && !g.ends_with(".k8s.io"));
            if !is_custom {
                let (field, advice) = unknown_kind(kind);
                let message = format!("no matches for kind \"{kind}\" in version \"{version}\"");
                problems.push(self.diagnostic(field, message, advice));
            }
            return;
        };
        let mut cx = Decode::new();
        let object = Object::decode(info, value.clone(), &mut cx);
        for path in &cx.unknown {
            let advice = unknown_field(info, value, path);
            problems.push(self.diagnostic(path, format!("unknown field \"{path}\""), advice));
        }
        match cx.error {
            Some(error) => {
                let (path, advice) =
                    wrong_type(Ty::Struct(info.schema), value, "").unwrap_or_default();
                problems.push(self.diagnostic(&path, error, advice));
            }
            None => self.rules(object, problems),
        }
    }

    /// Runs the kind's defaulting and validation, as for a create request.
    fn rules(&self, mut object: Object, problems: &mut Vec<Problem>) {
        let Some(row) = registry::of(object.info()) else { return };
        defaults::apply(&mut object);
        (row.settle)(&mut object);
        if object.name().is_empty() && !object.meta().generate_name.is_empty() {
            let name = format!("{}x", object.meta().generate_name);
            object.edit().meta_mut().name = name.into();
        }
        if row.info.namespaced && object.namespace().is_empty() {
            object.edit().meta_mut().namespace = "default".into();
        }
        let (now, subresource) = (Instant::START, Subresource::None);
        (row.prepare_create)(
            &mut object,
            &registry::Cx { now, user: &UserInfo::default(), subresource, labels_defaulted: false },
        );
        let cx = validation::Ctx { now, subresource, new_events: false };
        for error in validation::create(&object, &cx).into_iter().take(PROBLEMS_MAX) {
            let message = format!("{}: {}", error.field, error.message);
            let advice = invalid_value(&error.field, &error.message);
            problems.push(self.diagnostic(&error.field, message, advice));
        }
    }
}

/// Explains a kind that an API version doesn't serve. Returns the field to fix and the sentence.
fn unknown_kind(kind: &str) -> (&'static str, String) {
    if let Some(info) = api::KINDS.iter().find(|info| info.kind == kind) {
        return ("apiVersion", t!("advice-api-version", kind, version = info.api_version()));
    }

    let sentence = match nearest(kind, api::KINDS.iter().map(|info| info.kind)) {
        Some(known) if known.eq_ignore_ascii_case(kind) => t!("advice-kind-case", kind = known),
        Some(known) => t!("advice-did-you-mean", name = known),
        None => t!("advice-unknown-kind", kind),
    };
    ("kind", sentence)
}

/// Explains a field that the schema doesn't have: it's indented wrongly, or misspelled.
fn unknown_field(info: &KindInfo, object: &Json, path: &str) -> String {
    let (above, name) = path.rsplit_once('.').unwrap_or(("", path));
    let steps: Vec<&str> = field_names(above).collect();
    let schema_at =
        |steps: &[&str]| schema_of(&field_type(Ty::Struct(info.schema), steps.iter().copied())?);
    let siblings = schema_at(&steps).map_or(&[][..], |schema| schema.fields);

    if name.starts_with('-') {
        return explain_mistake(MistakeKind::SpaceAfterDash);
    }

    let is_present =
        |field: &str| value_at(object, above).is_some_and(|map| map.get(field).is_some());
    let parent = siblings
        .iter()
        .filter(|sibling| is_present(sibling.name))
        .find(|sibling| schema_of(&sibling.ty).is_some_and(|schema| schema.field(name).is_some()));
    if let Some(parent) = parent {
        return t!("advice-indent-more", name, parent = parent.name);
    }

    let has_field = |depth: &usize| {
        schema_at(&steps[..*depth]).is_some_and(|schema| schema.field(name).is_some())
    };
    if let Some(depth) = (0..steps.len()).rev().find(has_field) {
        return t!("advice-indent-less", name, sibling = steps[depth]);
    }

    match nearest(name, siblings.iter().map(|field| field.name)) {
        Some(name) => t!("advice-did-you-mean", name),
        None => {
            let topic = [&[info.singular], &steps[..]].concat().join(".");
            t!("advice-unknown-field", name, topic)
        }
    }
}

/// Finds the first value below `path` that doesn't have the type `ty`. Returns its path and the sentence.
fn wrong_type(ty: Ty, value: &Json, path: &str) -> Option<(String, String)> {
    let dotted_key = path.strip_suffix(']').and_then(|path| path.rsplit_once('['));
    let dotted_key = dotted_key.map(|(_, key)| key).filter(|key| key.contains('.'));
    let name = dotted_key.or(field_names(path).last()).unwrap_or_default();
    let child = |key: &str| match path {
        "" => key.to_owned(),
        _ if key.contains('.') => format!("{path}[{key}]"),
        _ => format!("{path}.{key}"),
    };

    let sentence = match (ty, value) {
        (_, Json::Null) => return None,
        (Ty::Struct(schema), Json::Object(entries)) => {
            let mut entries = entries.iter();
            return entries
                .find_map(|(key, value)| wrong_type(schema.field(key)?.ty, value, &child(key)));
        }
        (Ty::Map(item), Json::Object(entries)) => {
            return entries.iter().find_map(|(key, value)| wrong_type(*item, value, &child(key)));
        }
        (Ty::List(item), Json::Array(items)) => {
            let mut items = items.iter().enumerate();
            return items
                .find_map(|(at, value)| wrong_type(*item, value, &format!("{path}[{at}]")));
        }
        (Ty::List(_), _) => t!("advice-list", name),
        (Ty::Struct(_) | Ty::Map(_), Json::Array(_)) => t!("advice-no-list", name),
        (Ty::Struct(_) | Ty::Map(_), Json::Str(text)) if text.contains(':') => {
            explain_mistake(MistakeKind::SpaceAfterColon)
        }
        (Ty::Struct(_) | Ty::Map(_), _) => t!("advice-mapping", name),
        (
            Ty::Str | Ty::Bytes | Ty::IntOrString | Ty::Quantity,
            Json::Array(_) | Json::Object(_),
        ) => {
            t!("advice-single-value", name)
        }
        (Ty::Str | Ty::Bytes, Json::Bool(_) | Json::Int(_) | Json::Float(_)) => {
            t!("advice-string", name)
        }
        (Ty::Quantity, Json::Str(text)) if Quantity::parse(text.trim()).is_err() => {
            quantity::advice(name, text)
        }
        (Ty::Quantity, Json::Bool(_)) => quantity::advice(name, ""),
        (Ty::Bytes, Json::Str(text))
            if STANDARD.decode(text.replace(['\r', '\n'], "")).is_err() =>
        {
            t!("advice-base64", name)
        }
        (Ty::Int32 | Ty::Int64, Json::Int(_)) | (Ty::Bool, Json::Bool(_)) => return None,
        (Ty::Int32 | Ty::Int64, _) => t!("advice-integer", name),
        (Ty::Bool, _) => t!("advice-boolean", name),
        _ => return None,
    };
    Some((path.to_owned(), sentence))
}

/// Explains a validation error. Returns an empty string if its own message is plain enough.
fn invalid_value(path: &str, message: &str) -> String {
    let name = field_names(path).last().unwrap_or_default();
    if message == "Required value" {
        t!("advice-required", name)
    } else if message.contains("does not match template") {
        t!("advice-selector").into()
    } else if message.contains("lowercase RFC 1123") {
        t!("advice-name").into()
    } else {
        String::new()
    }
}

fn nearest<'a>(word: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let distance =
        |name: &str| base::words::edit_distance(&name.to_lowercase(), &word.to_lowercase());
    names.min_by_key(|name| distance(name)).filter(|name| distance(name) <= NEAR)
}

/// Returns the steps of a path such as `spec.containers[0].image`, without its indexes.
fn field_names(path: &str) -> impl Iterator<Item = &str> {
    path.split(['.', '[']).filter(|step| !step.is_empty() && !step.ends_with(']'))
}

fn value_at<'a>(object: &'a Json, path: &str) -> Option<&'a Json> {
    let mut steps = path.split(['.', '[']).filter(|step| !step.is_empty());
    steps.try_fold(object, |value, step| match step.strip_suffix(']') {
        Some(index) => value.items().get(index.parse::<usize>().ok()?),
        None => value.get(step),
    })
}

/// Returns the type at a path of field names, descending through lists and maps.
pub fn field_type<'a>(ty: Ty, steps: impl IntoIterator<Item = &'a str>) -> Option<Ty> {
    steps.into_iter().try_fold(ty, |ty, step| match ty {
        Ty::Map(inner) => Some(*inner),
        ty => schema_of(&ty)?.field(step).map(|field| field.ty),
    })
}

/// Returns the schema of a struct type, or of the items of a list of structs.
pub fn schema_of(ty: &Ty) -> Option<&'static Schema> {
    match ty {
        Ty::Struct(schema) => Some(schema),
        Ty::List(item) => schema_of(item),
        _ => None,
    }
}
