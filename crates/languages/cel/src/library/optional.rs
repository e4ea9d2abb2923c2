//! Optional values. The evaluator handles `or` and `orValue`, which short-circuit.

use super::Outcome;
use crate::Value::{self, *};

pub(super) fn call(name: &str, args: &[Value]) -> Option<Outcome> {
    Some(Ok(match (name, args) {
        ("optional.none", []) => Value::optional(None),
        ("optional.of", [value]) => Value::optional(Some(value.clone())),
        ("optional.ofNonZeroValue", [value]) => {
            let is_zero =
                value.size() == Some(0) || [Null, Bool(false), Int(0), Duration(0)].contains(value);
            Value::optional((!is_zero).then(|| value.clone()))
        }
        ("hasValue", [Optional(inner)]) => Bool(!inner.items.is_empty()),
        ("value", [Optional(inner)]) => {
            return Some(
                inner.items.first().cloned().ok_or_else(|| "optional.none() dereference".into()),
            );
        }
        ("first", [List(list)]) => Value::optional(list.items.first().cloned()),
        ("last", [List(list)]) => Value::optional(list.items.last().cloned()),
        ("optional.unwrap" | "unwrapOpt", [List(list)]) => {
            let mut values = Vec::new();
            for item in &list.items {
                let Optional(inner) = item else { return None };
                values.extend(inner.items.iter().cloned());
            }
            Value::list(values)
        }
        _ => return None,
    }))
}
