//! Decodes JSON and YAML request bodies into typed objects, honoring `fieldValidation`.
//!
//! Upstream: `staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json/json.go`.

use api::Json;
use api::codec::Decode;
use api::meta::v1::DeleteOptions;
use api::object::{KindInfo, Object};
use base::Str;

use super::query::Query;
use super::{HttpRequest, bad, unsupported_media_type};
use crate::Strictness;
use crate::errors::Refusal;
use crate::registry;

const ACCEPTED: &str = "application/json, application/yaml, application/vnd.kubernetes.protobuf";

/// Parses the `fieldValidation` parameter.
pub(super) fn strictness(request: &HttpRequest, query: &Query) -> Result<Strictness, Refusal> {
    Ok(match query.text("fieldValidation") {
        "" | "Warn" => Strictness::Warn,
        "Ignore" => Strictness::Ignore,
        "Strict" => Strictness::Strict,
        other => {
            return Err(super::resource::invalid_options(
                request,
                "fieldValidation",
                &format!(
                    "Unsupported value: {other:?}: supported values: \"\", \"Ignore\", \"Strict\", \"Warn\""
                ),
            ));
        }
    })
}

fn is_yaml(request: &HttpRequest) -> Result<bool, Refusal> {
    let header = request.value("content-type").unwrap_or("application/json");
    let media = header.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
    match media.as_str() {
        "" | "application/json" => Ok(false),
        "application/yaml" => Ok(true),
        _ => Err(unsupported_media_type(ACCEPTED)),
    }
}

/// The maximum body size in bytes.
const BODY_MAX: usize = 3 * 1024 * 1024;

/// Rejects a body that is too large.
pub(super) fn fits(request: &HttpRequest) -> Result<(), Refusal> {
    if request.body.len() <= BODY_MAX {
        return Ok(());
    }
    let text = format!("Request entity too large: limit is {BODY_MAX}");
    Err(api::wire::failure(413, "RequestEntityTooLarge", text))
}

/// A parsed request body.
#[derive(Default)]
struct Parsed {
    json: Json,
    /// Strict decoding errors that are visible only in the source text.
    strict: Vec<String>,
    /// The original spelling of numbers, keyed by their bits, where it differs from ours.
    numbers: Vec<(u64, Str)>,
}

/// Parses the body into JSON.
fn parse(request: &HttpRequest, kind: &str) -> Result<Parsed, Refusal> {
    let refuse = |error: String| {
        bad(format!(
            "the object provided is unrecognized (must be of type {kind}): {error} ({})",
            summary(&request.body)
        ))
    };

    let is_yaml = is_yaml(request)?;
    fits(request)?;
    if is_yaml {
        let text = String::from_utf8_lossy(&request.body);
        let (json, strict) = yaml(&text).map_err(refuse)?;
        return Ok(Parsed { json, strict, ..Parsed::default() });
    }
    let (json, numbers) = Json::parse_with_numbers(&request.body)
        .map_err(|error| refuse(format!("couldn't get version/kind; json parse error: {error}")))?;
    Ok(Parsed { json, numbers, ..Parsed::default() })
}

/// Returns the start of a body, for error messages.
fn summary(body: &[u8]) -> String {
    const MAX: usize = 30;
    let cut = &body[..body.len().min(MAX)];
    let more = if body.len() > MAX { " ..." } else { "" };
    match std::str::from_utf8(cut) {
        Ok(text) if text.chars().all(|c| !c.is_control()) => format!("{text}{more}"),
        _ => cut.iter().map(|byte| format!("{byte:02x}")).collect::<String>() + more,
    }
}

/// Converts one YAML document to JSON, and also returns its duplicate keys.
pub(super) fn yaml(text: &str) -> Result<(Json, Vec<String>), String> {
    let documents =
        manifest::parse(text).map_err(|error| format!("error converting YAML to JSON: {error}"))?;
    let Some(document) = documents.into_iter().next() else { return Ok((Json::Null, Vec::new())) };
    let strict = document
        .duplicates
        .iter()
        .map(|duplicate| {
            format!(
                "line {}: key {:?} already set in map",
                duplicate.position.line, &*duplicate.key
            )
        })
        .collect();
    Ok((document.value, strict))
}

/// Formats the duplicate keys of a YAML document as one error.
pub(super) fn of_yaml(duplicates: &[String]) -> String {
    format!("yaml: unmarshal errors:\n  {}", duplicates.join("\n  "))
}

/// Decodes the object of a create or update request.
pub(super) fn object(
    request: &HttpRequest,
    info: &'static KindInfo,
    strictness: Strictness,
    warnings: &mut Vec<String>,
) -> Result<Object, Refusal> {
    let Parsed { mut json, strict: duplicates, numbers } = parse(request, info.kind)?;
    let mut strict = Vec::new();
    let declared = identity(&json);
    let custom = registry::of(info).and_then(|row| row.custom);
    match custom {
        Some(_) => check_custom_identity(&declared, info, &json)?,
        None => check_identity(&declared, info)?,
    }

    let mut cx = Decode::new();
    if custom.is_some()
        && let Some((_, text)) =
            numbers.iter().find(|(bits, _)| f64::from_bits(*bits).is_infinite())
    {
        let text = format!("json: cannot unmarshal number {text} into Go value of type float64");
        return Err(bad(text));
    }
    cx.numbers = numbers;
    if let Some(custom) = custom {
        strict.extend(custom.prune(&mut json));
        cx.error = custom.embedded_decoding_error(&json);
    }

    let object = Object::decode(info, json, &mut cx);
    let refuse = |error: &str| {
        bad(format!(
            "{} in version {:?} cannot be handled as a {}: {error}",
            info.kind, info.version, info.kind
        ))
    };
    if let Some(error) = &cx.error {
        return Err(refuse(error));
    }

    strict.extend(cx.strict);
    match strictness {
        _ if strict.is_empty() && duplicates.is_empty() => {}
        Strictness::Ignore => {}
        Strictness::Warn => warnings.extend(duplicates.into_iter().chain(strict)),
        Strictness::Strict => {
            if !duplicates.is_empty() {
                strict.insert(0, of_yaml(&duplicates));
            }
            return Err(refuse(&format!("strict decoding error: {}", strict.join(", "))));
        }
    }
    Ok(object)
}

/// The `apiVersion` and `kind` declared in a body.
struct Identity {
    api_version: Str,
    kind: Str,
}

fn identity(json: &Json) -> Identity {
    let field = |key: &str| json.get(key).and_then(Json::as_str).map(Str::from).unwrap_or_default();
    Identity { api_version: field("apiVersion"), kind: field("kind") }
}

/// A custom object of any kind can be decoded, so a wrong kind is a validation error.
fn check_custom_identity(declared: &Identity, info: &KindInfo, json: &Json) -> Result<(), Refusal> {
    if !declared.api_version.is_empty() && *declared.api_version != *info.api_version() {
        return Err(wrong_version(declared, info));
    }
    crate::custom::check_kind(info, json)
}

fn wrong_version(declared: &Identity, info: &KindInfo) -> Refusal {
    bad(format!(
        "the API version in the data ({}) does not match the expected API version ({})",
        declared.api_version,
        info.api_version()
    ))
}

fn check_identity(declared: &Identity, info: &KindInfo) -> Result<(), Refusal> {
    let expected = info.api_version();
    let version_fits = declared.api_version.is_empty() || *declared.api_version == *expected;
    if (declared.kind.is_empty() || declared.kind == info.kind) && version_fits {
        return Ok(());
    }

    let (group, version) =
        declared.api_version.rsplit_once('/').unwrap_or(("", &declared.api_version));
    if declared.kind == info.kind && group == info.group {
        return Err(wrong_version(declared, info));
    }

    let known = api::KINDS
        .iter()
        .any(|kind| kind.kind == declared.kind && kind.group == group && kind.version == version);
    let why = if known {
        let package = match info.group.split('.').next().unwrap_or_default() {
            "" => "core",
            package => package,
        };
        let from = &declared.kind;
        let to = info.kind;
        format!("converting ({version}.{from}) to ({package}.{to}): unknown conversion")
    } else {
        format!(
            "no kind {:?} is registered for version {:?} in scheme \"pkg/api/legacyscheme/scheme.go:30\"",
            &*declared.kind, &*declared.api_version
        )
    };
    Err(bad(format!(
        "{} in version {version:?} cannot be handled as a {}: {why}",
        declared.kind, info.kind
    )))
}

/// Checks the kind of a DeleteOptions body. Any group is accepted, for old clients.
fn check_delete_identity(declared: &Identity) -> Result<(), Refusal> {
    let version = match declared.api_version.as_str() {
        "" => "v1",
        version => version,
    };
    let kind = match declared.kind.as_str() {
        "" => "DeleteOptions",
        kind => kind,
    };

    let known = matches!(version, "v1" | "meta.k8s.io/v1")
        || api::KINDS.iter().any(|kind| kind.api_version() == version);
    if kind == "DeleteOptions" && known {
        return Ok(());
    }
    let text = format!(
        "no kind {kind:?} is registered for version {version:?} in scheme \
         \"pkg/apis/meta/internalversion/scheme/register.go:27\""
    );
    Err(api::wire::failure(500, "", text))
}

/// Reads the DeleteOptions from the body or the query.
pub(super) fn delete_options(
    request: &HttpRequest,
    query: &Query,
) -> Result<DeleteOptions, Refusal> {
    let mut options = DeleteOptions::default();
    if !request.body.is_empty() {
        let Parsed { json, numbers, .. } = parse(request, "DeleteOptions")?;
        check_delete_identity(&identity(&json))?;
        let mut cx = Decode::new();
        cx.numbers = numbers;
        api::Value::take(&mut options, json, &mut cx);
        if let Some(error) = cx.error {
            return Err(bad(error));
        }
        return Ok(options);
    }

    if query.has("gracePeriodSeconds") {
        options.grace_period_seconds = Some(query.int("gracePeriodSeconds")?);
    }
    if query.has("propagationPolicy") {
        options.propagation_policy = Some(query.text("propagationPolicy").into());
    }
    if query.has("orphanDependents") {
        options.orphan_dependents = Some(query.flag("orphanDependents"));
    }
    Ok(options)
}
