//! Renders results as objects, lists, tables or partial metadata.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/endpoints/handlers/response.go`.

use api::Json;
use api::object::KindInfo;
use api::wire::{Answer, ObjectList};
use base::Instant;

use super::negotiate::Format;
use super::query::Query;
use super::{Content, List, status_json};
use crate::table::{self, metadata_only};

/// Renders a successful result in the requested format.
pub(super) fn answer(
    now: Instant,
    kind: &'static KindInfo,
    answer: &Answer,
    format: Format,
    query: &Query,
) -> Content {
    match answer {
        Answer::Status(status) => Content::Json(status_json(status)),
        Answer::Object(object, _) => match format {
            Format::Whole => Content::Object(object.clone()),
            Format::Metadata => Content::Json(metadata_only(object)),
            Format::Table => {
                let items = std::slice::from_ref(object);
                let meta = list_meta(&object.meta().resource_version, "", None);
                Content::Json(table::of(now, object.info(), items, meta, include(query), true))
            }
        },
        Answer::List(list) => list_of(now, kind, list, format, query),
    }
}

fn list_of(
    now: Instant,
    kind: &'static KindInfo,
    list: &ObjectList,
    format: Format,
    query: &Query,
) -> Content {
    let revision = list.revision.to_string();
    let metadata = list_meta(&revision, &list.continue_token, list.remaining);

    match format {
        Format::Table => {
            Content::Json(table::of(now, kind, &list.items, metadata, include(query), true))
        }
        Format::Whole => Content::List(List {
            kind: format!("{}List", kind.kind),
            api_version: kind.api_version(),
            metadata,
            items: list.items.clone(),
            // List items omit `kind` and `apiVersion`, except for custom resources.
            kind_in_items: crate::registry::of(kind).is_some_and(|row| row.custom.is_some()),
        }),
        Format::Metadata => {
            let items: Vec<Json> = list.items.iter().map(metadata_only).collect();
            let kind = "PartialObjectMetadataList";
            Content::Json(list_document(kind, "meta.k8s.io/v1", metadata, items))
        }
    }
}

/// A list as a JSON tree.
pub(super) fn list_document(
    kind: &str,
    api_version: &str,
    metadata: Json,
    items: Vec<Json>,
) -> Json {
    let mut json = Json::object();
    json.set("kind", kind);
    json.set("apiVersion", api_version);
    json.set("metadata", metadata);
    json.set("items", Json::Array(items));
    json
}

pub(super) fn include(query: &Query) -> table::Include {
    match query.text("includeObject") {
        "None" => table::Include::None,
        "Object" => table::Include::Object,
        _ => table::Include::Metadata,
    }
}

fn list_meta(revision: &str, token: &str, remaining: Option<i64>) -> Json {
    let mut meta = Json::object();
    // Objects that are not stored have no resourceVersion.
    if !matches!(revision, "" | "0") {
        meta.set("resourceVersion", revision);
    }
    if !token.is_empty() {
        meta.set("continue", token);
    }
    if let Some(remaining) = remaining {
        meta.set("remainingItemCount", remaining);
    }
    meta
}
