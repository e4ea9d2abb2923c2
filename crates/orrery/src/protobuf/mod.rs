//! Converts request bodies from Kubernetes' protobuf encoding to JSON.
//!
//! Implements apimachinery's `application/vnd.kubernetes.protobuf`: the prefix `k8s\0`, then an
//! envelope with the kind and the object. kubectl's generators and client-go's typed clients send
//! this format. The field numbers are in `fields.txt`, which `cargo xtask protobuf` generates.
//!
//! Known deviations:
//! - Responses are JSON, which all of these clients accept. The exception is the OpenAPI document
//!   ([`openapi`]).
//! - Ten fields added in v1.36 have no number here and are dropped. `cargo xtask protobuf` lists
//!   them.

pub mod openapi;
pub mod order;
mod reader;
mod table;

use api::Json;
use api::meta::v1::Status;
use api::wire::failure;
use apiserver::http::HttpRequest;

use reader::{Reader, Wire};
use table::Table;

const MEDIA_TYPE: &str = "application/vnd.kubernetes.protobuf";
/// The prefix of every protobuf body.
const MAGIC: &[u8] = b"k8s\0";

/// Replaces a protobuf request body with JSON. Other content types, and kinds without a protobuf
/// form, are left unchanged. Fails if the body is malformed.
pub fn to_json(request: &mut HttpRequest) -> Result<(), Box<Status>> {
    let media = request.value("content-type").unwrap_or_default();
    let is_protobuf = media.split(';').next().unwrap_or_default().trim() == MEDIA_TYPE;
    if !is_protobuf || request.body.is_empty() {
        return Ok(());
    }
    let Some(json) = decode(&request.body).map_err(|error| refusal(request, &error))? else {
        return Ok(());
    };
    request.body.clear();
    json.write(&mut request.body);
    for (name, value) in &mut request.headers {
        if name.eq_ignore_ascii_case("content-type") {
            *value = "application/json".into();
        }
    }
    Ok(())
}

/// A decoding error.
#[derive(Debug, PartialEq, Eq)]
struct Malformed {
    /// The kind and version, if they could be decoded.
    object: Option<(String, String)>,
    text: String,
}

/// Decodes the object in a body. Returns `None` if its kind is unknown.
fn decode(body: &[u8]) -> Result<Option<Json>, Malformed> {
    let Some(envelope) = body.strip_prefix(MAGIC) else {
        let text = "provided data does not appear to be a protobuf message, expected prefix \
                    [107 56 115 0]";
        return Err(Malformed { object: None, text: text.into() });
    };
    let broken = |text: &str| Malformed { object: None, text: text.into() };
    let (mut api_version, mut kind, mut raw) = (String::new(), String::new(), &[][..]);
    let mut fields = Reader::new(envelope);
    while let Some((number, value)) = fields.field().map_err(broken)? {
        match (number, value) {
            (1, Wire::Bytes(names)) => {
                let mut names = Reader::new(names);
                while let Some((number, value)) = names.field().map_err(broken)? {
                    match (number, value) {
                        (1, Wire::Bytes(text)) => api_version = reader::text(text),
                        (2, Wire::Bytes(text)) => kind = reader::text(text),
                        _ => {}
                    }
                }
            }
            (2, Wire::Bytes(object)) => raw = object,
            _ => {}
        }
    }
    let (group, version) = api_version.rsplit_once('/').unwrap_or(("", &api_version));
    let Some(message) = Table::shared().of_kind(group, version, &kind) else { return Ok(None) };
    let read = message.read(raw, 0).map_err(|text| Malformed {
        object: Some((kind.clone(), version.to_string())),
        text: text.into(),
    })?;
    let mut json = Json::object();
    json.set("apiVersion", api_version);
    json.set("kind", kind);
    for (key, value) in read.fields() {
        json.set(key.clone(), value.clone());
    }
    Ok(Some(json))
}

fn refusal(request: &HttpRequest, error: &Malformed) -> Box<Status> {
    let text = match &error.object {
        Some((kind, version)) => {
            format!("{kind} in version {version:?} cannot be handled as a {kind}: {}", error.text)
        }
        None => {
            const MAX: usize = 30;
            let cut = &request.body[..request.body.len().min(MAX)];
            let start: String = cut.iter().map(|byte| format!("{byte:02x}")).collect();
            let more = if request.body.len() > MAX { " ..." } else { "" };
            format!(
                "the object provided is unrecognized (must be of type {}): {} ({start}{more})",
                kind_of_path(&request.path),
                error.text
            )
        }
    };
    failure(400, "BadRequest", text)
}

/// Returns the kind of the resource in a request path.
fn kind_of_path(path: &str) -> &'static str {
    let words: Vec<&str> = path.split('/').collect();
    let of = |word: &&str| api::KINDS.iter().find(|kind| kind.plural == *word);
    words.iter().rev().find_map(of).map_or("", |kind| kind.kind)
}

#[cfg(test)]
mod tests;
