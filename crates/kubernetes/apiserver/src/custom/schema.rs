//! Accessors for the OpenAPI schema of a custom kind, which is kept as JSON.

use api::Json;

pub(super) const EMBEDDED: &str = "x-kubernetes-embedded-resource";
pub(super) const INT_OR_STRING: &str = "x-kubernetes-int-or-string";
pub(super) const LIST_TYPE: &str = "x-kubernetes-list-type";
pub(super) const PRESERVE_UNKNOWN: &str = "x-kubernetes-preserve-unknown-fields";

/// A node of a schema.
#[derive(Clone, Copy)]
pub(super) struct Schema<'a>(pub &'a Json);

impl<'a> Schema<'a> {
    pub fn flag(self, key: &str) -> bool {
        self.0.get(key).and_then(Json::as_bool) == Some(true)
    }

    pub fn text(self, key: &str) -> &'a str {
        self.0.get(key).and_then(Json::as_str).unwrap_or_default()
    }

    pub fn list(self, key: &str) -> &'a [Json] {
        self.0.get(key).map_or(&[], Json::items)
    }

    /// Returns a limit such as `maxItems`.
    pub fn limit(self, key: &str) -> Option<u64> {
        self.0.get(key).and_then(Json::as_i64).map(|limit| limit.max(0) as u64)
    }

    /// Returns the schema under a keyword such as `items` or `additionalProperties`.
    pub fn child(self, key: &str) -> Option<Schema<'a>> {
        self.0.get(key).filter(|child| child.is_object()).map(Schema)
    }

    pub fn properties(self) -> impl Iterator<Item = (&'a str, Schema<'a>)> {
        let fields = self.0.get("properties").map_or(&[][..], Json::fields);
        fields.iter().map(|(name, schema)| (name.as_str(), Schema(schema)))
    }

    pub fn property(self, name: &str) -> Option<Schema<'a>> {
        self.child("properties")?.child(name)
    }

    /// Returns the schema of a property or a map entry.
    pub fn field(self, name: &str) -> Option<Schema<'a>> {
        self.property(name).or_else(|| self.child("additionalProperties"))
    }

    pub fn map_keys(self) -> impl Iterator<Item = &'a str> {
        self.list("x-kubernetes-list-map-keys").iter().filter_map(Json::as_str)
    }

    /// Finds the earlier state of an item of this list. Only the items of a map list have one.
    pub fn old_item<'v>(self, item: &Json, old_list: Option<&'v Json>) -> Option<&'v Json> {
        let old_items = old_list.filter(|_| self.text(LIST_TYPE) == "map")?.items();
        old_items.iter().find(|old| self.map_keys().all(|key| old.get(key) == item.get(key)))
    }
}

/// Appends a field name to a path, which is empty at the root.
pub(super) fn join(path: &str, name: &str) -> String {
    if path.is_empty() { name.into() } else { format!("{path}.{name}") }
}
