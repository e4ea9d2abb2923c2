//! Reads, copies and compares the top-level fields of an object, such as `spec` and `status`.

use api::codec::{Shaped, Value};
use api::object::Object;

/// Returns a top-level field such as `spec`.
pub(crate) fn part<'a>(object: &'a Object, name: &str) -> Option<&'a dyn Shaped> {
    let record = object.resource();
    record.schema().index_of(name).map(|at| record.field(at))
}

/// Copies a top-level field from `from`; the two objects share it from then on.
pub(crate) fn copy_field(to: &mut Object, from: &Object, name: &str) {
    if let Some(at) = to.resource().schema().index_of(name) {
        to.edit().copy_field(at, from.resource());
    }
}

/// Empties a top-level field.
pub(crate) fn clear_field(object: &mut Object, name: &str) {
    let Some(at) = object.resource().schema().index_of(name) else { return };
    if !object.resource().field(at).is_zero() {
        let empty = (object.info().new)(object.info());
        object.edit().copy_field(at, empty.resource());
    }
}

/// Returns whether all top-level fields except `metadata` and `status` are equal.
pub(crate) fn same_desired_state(a: &Object, b: &Object) -> bool {
    if !std::ptr::eq(a.resource().schema(), b.resource().schema()) {
        // The CRD's schema changed between the two versions.
        let (mut a, mut b) = (a.to_json(), b.to_json());
        [&mut a, &mut b].into_iter().for_each(|json| {
            json.remove("metadata");
            json.remove("status");
        });
        return a == b;
    }
    let (a, b) = (a.resource(), b.resource());
    let fields = a.schema().fields.iter().enumerate();
    fields
        .filter(|(_, field)| field.name != "metadata" && field.name != "status")
        .all(|(at, _)| a.field(at).same(b.field(at)))
}
