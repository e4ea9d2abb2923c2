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
use apiserver::validation::{BrokenRule, FieldError};
use apiserver::{defaults, registry, validation};
use base::Instant;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster::report::{ErrorKind, ErrorReport, FieldCause};
use i18n::t;
use manifest::{Document, Located, MistakeKind, Position};
use protocol::Problem;

use crate::explain_mistake;

/// The number of errors after which validation stops.
const PROBLEMS_MAX: usize = 100;
/// Maximum edit distance for a suggestion.
const NEAR: usize = 2;

/// An error in a manifest.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The position, the message and the advice.
    pub problem: Problem,
    cause: Cause,
    /// The cause that a `Status` has for this error, if validation finds it.
    invalid_field: Option<FieldCause>,
}

/// The causes that matter for matching a [`Finding`] with an error of kubectl.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Cause {
    /// The document is indented with spaces that YAML doesn't recognize.
    Indentation,
    /// The name is missing, invalid or outside `metadata`.
    Name,
    /// The API version doesn't serve the kind.
    UnknownKind(ErrorKind),
    /// A value doesn't have its field's type.
    WrongType,
    Other,
}

impl Finding {
    /// Returns whether the finding has advice for an error that kubectl reported.
    pub fn explains(&self, error: &ErrorReport) -> bool {
        match &self.cause {
            // After bad indentation, kubectl may stop at another error than the first one found here.
            Cause::Indentation => true,
            _ if self.problem.advice.is_empty() => false,
            // kubectl rejects an object without a name itself, before the API server can see the cause.
            Cause::Name if error.kind == ErrorKind::MissingName => true,
            _ => self.is_same_error(error),
        }
    }

    /// Returns whether kubectl has reported this very error.
    pub fn is_same_error(&self, error: &ErrorReport) -> bool {
        match (&self.cause, &self.invalid_field, &error.kind) {
            (Cause::UnknownKind(expected), _, kind) => expected == kind,
            (_, Some(field), ErrorKind::Rejected(rejection)) => rejection.causes.contains(field),
            (_, Some(_), _) => false,
            // A `Status` identifies a decoding error only by its message, which comes from the same
            // code as this one.
            (_, None, _) => error.text.contains(&self.problem.message),
        }
    }

    /// Returns whether a value doesn't have its field's type.
    pub fn is_wrong_type(&self) -> bool {
        self.cause == Cause::WrongType
    }

    /// Returns whether the object's kind is misspelled, or in the wrong API version.
    pub fn is_unknown_kind(&self) -> bool {
        matches!(self.cause, Cause::UnknownKind(_))
    }
}

/// Returns the errors that the API server would report for the objects in `text`, with their positions.
///
/// Syntax errors aren't included, and custom resources aren't validated.
pub fn problems(text: &str) -> Vec<Problem> {
    findings(text).into_iter().map(|finding| finding.problem).collect()
}

/// Like [`problems`], for matching the errors with those that kubectl reports.
pub fn findings(text: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    for document in manifest::parse(text).unwrap_or_default() {
        let items = document.value.get("items").filter(|_| is_list(&document.value));
        let objects = items.map_or(std::slice::from_ref(&document.value), Json::items);

        for (index, object) in objects.iter().enumerate() {
            let path = if items.is_some() { format!("items[{index}]") } else { String::new() };
            findings.extend(object_findings(&document, &path, object));
            if findings.len() >= PROBLEMS_MAX {
                return findings;
            }
        }
    }
    findings
}

/// Returns the errors of one object. `path` is its place in `document`: empty, or `items[2]` in a `List`.
pub fn object_findings(document: &Document, path: &str, object: &Json) -> Vec<Finding> {
    let mut findings = Vec::new();
    Reader { document, above: path }.object(object, &mut findings);

    // Indentation that YAML doesn't recognize causes all the other errors.
    if let Some(first) = findings.first_mut()
        && let Some(mistake) = document.unicode_indentation()
    {
        first.cause = Cause::Indentation;
        first.problem.line = mistake.line as u32;
        first.problem.column = 1;
        first.problem.advice = explain_mistake(mistake.kind);
        findings.truncate(1);
    }
    findings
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
    /// Creates the finding for the field at `path`.
    fn finding(&self, path: &str, message: String, advice: String) -> Finding {
        let position = self.locate(path).map(|found| found.mark());
        let cause =
            if matches!(path, "name" | "metadata.name") { Cause::Name } else { Cause::Other };
        Finding { problem: self.problem(position, message, advice), cause, invalid_field: None }
    }

    fn locate(&self, path: &str) -> Option<Located> {
        let dot = if self.above.is_empty() || path.is_empty() { "" } else { "." };
        self.document.locate(&format!("{}{dot}{path}", self.above))
    }

    fn problem(&self, position: Option<Position>, message: String, advice: String) -> Problem {
        let (line, column) = position.map_or((self.document.line(), 1), |at| (at.line, at.column));
        Problem { line: line as u32, column: column as u32, message, advice }
    }

    fn object(&self, value: &Json, findings: &mut Vec<Finding>) {
        let Some(info) = self.kind(value, findings) else { return };

        let mut cx = Decode::new();
        let object = Object::decode(info, value.clone(), &mut cx);
        for path in &cx.unknown {
            let advice = unknown_field(info, value, path);
            findings.push(self.finding(path, format!("unknown field \"{path}\""), advice));
        }

        match cx.error {
            Some(error) => findings.push(self.type_error(info, value, error)),
            None => self.rules(object, findings),
        }
    }

    /// Looks up an object's built-in kind, and adds the errors in its `apiVersion` and `kind`.
    fn kind(&self, value: &Json, findings: &mut Vec<Finding>) -> Option<&'static KindInfo> {
        let version = text(value, "apiVersion");
        let kind = text(value, "kind");
        for (key, value) in [("apiVersion", version), ("kind", kind)] {
            if value.is_empty() {
                let advice = t!("advice-required", name = key);
                findings.push(self.finding("", format!("{key} not set"), advice));
            }
        }
        if version.is_empty() || kind.is_empty() {
            return None;
        }

        // Custom resources are validated on apply, against their CRD.
        let group = version.split('/').next().unwrap_or_default();
        let is_custom = group.contains('.') && !group.ends_with(".k8s.io");

        let info = KindInfo::find(version, kind);
        if info.is_none() && !is_custom {
            let (field, advice) = unknown_kind(kind);
            let message = format!("no matches for kind \"{kind}\" in version \"{version}\"");
            let error = ErrorKind::UnknownKind { api_version: version.into(), kind: kind.into() };
            let cause = Cause::UnknownKind(error);
            findings.push(Finding { cause, ..self.finding(field, message, advice) });
        }
        info
    }

    /// Explains the decoder's error `message`.
    fn type_error(&self, info: &KindInfo, value: &Json, message: String) -> Finding {
        let mismatch = wrong_type(Ty::Struct(info.schema), value, "").unwrap_or_default();

        // A value such as `app:web` on a line of its own is a mistyped entry, so that line is the one to fix.
        let located = self.locate(&mismatch.path);
        let position =
            located.map(|found| if mismatch.is_stray_text { found.value } else { found.mark() });
        let problem = self.problem(position, message, mismatch.advice);
        Finding { problem, cause: Cause::WrongType, invalid_field: None }
    }

    /// Runs the kind's defaulting and validation, as for a create request.
    fn rules(&self, mut object: Object, findings: &mut Vec<Finding>) {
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

        let cx = validation::Ctx {
            now,
            subresource,
            new_events: false,
            compat: compat::Compat::CURRENT,
        };
        for error in validation::create(&object, &cx).into_iter().take(PROBLEMS_MAX) {
            let message = format!("{}: {}", error.field, error.message);
            let finding = self.finding(&error.field, message, invalid_value(&error));

            let FieldError { reason, field, message, .. } = error;
            let invalid_field = Some(FieldCause { reason: reason.into(), field, message });
            findings.push(Finding { invalid_field, ..finding });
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

/// A value that doesn't have its field's type.
#[derive(Default)]
struct TypeMismatch {
    path: String,
    advice: String,
    /// Whether the value is a string, and the field takes none.
    is_stray_text: bool,
}

/// Finds the first value below `path` that doesn't have the type `ty`.
fn wrong_type(ty: Ty, value: &Json, path: &str) -> Option<TypeMismatch> {
    let dotted_key = path.strip_suffix(']').and_then(|path| path.rsplit_once('['));
    let dotted_key = dotted_key.map(|(_, key)| key).filter(|key| key.contains('.'));
    let name = dotted_key.or(field_names(path).last()).unwrap_or_default();
    let child = |key: &str| match path {
        "" => key.to_owned(),
        _ if key.contains('.') => format!("{path}[{key}]"),
        _ => format!("{path}.{key}"),
    };

    let advice = match (ty, value) {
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

    let is_stray_text = matches!(value, Json::Str(_)) && !matches!(ty, Ty::Quantity | Ty::Bytes);
    Some(TypeMismatch { path: path.to_owned(), advice, is_stray_text })
}

/// Explains a validation error. Returns an empty string if its own message is plain enough.
fn invalid_value(error: &FieldError) -> String {
    let name = field_names(&error.field).last().unwrap_or_default();
    match error.reason {
        // A longer message already says what is required, and when.
        _ if error.rule == Some(BrokenRule::Required) => t!("advice-required", name),
        // Malformed labels are reported at `template.labels` instead.
        "FieldValueInvalid" if error.field == "spec.template.metadata.labels" => {
            t!("advice-selector").into()
        }
        _ if error.rule == Some(BrokenRule::Rfc1123) => t!("advice-name").into(),
        _ => String::new(),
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
