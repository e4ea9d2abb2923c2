//! Matches objects against label and field selectors.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/storage/selection_predicate.go`.

use api::object::Object;
use api::selector::{FieldSelector, Selector};
use api::wire::WatchSpec;
use base::Str;

use crate::registry::Row;

/// Returns the value that the selector requires for `field`, if there is exactly one.
pub fn required(fields: &FieldSelector, field: &str) -> Option<Str> {
    fields.exact(field).filter(|value| !value.is_empty()).cloned()
}

/// Returns whether `object` matches the label selector.
pub fn labels(labels: &Selector, object: &Object) -> bool {
    let object_labels = &object.meta().labels;
    labels.is_everything() || labels.matches(|key| object_labels.get(key).map(Str::as_str))
}

/// Returns whether `object` matches the field selector.
pub fn fields(row: &Row, fields: &FieldSelector, object: &Object) -> bool {
    fields.terms().iter().all(|term| {
        let value = row.field(object, &term.field).unwrap_or_default();
        (value == term.value) == term.equal
    })
}

/// Returns whether a watch of `interest` includes `object`.
pub fn matches(row: &Row, interest: &WatchSpec, object: &Object) -> bool {
    (interest.namespace.is_empty() || interest.namespace == *object.namespace())
        && labels(&interest.labels, object)
        && fields(row, &interest.fields, object)
}
