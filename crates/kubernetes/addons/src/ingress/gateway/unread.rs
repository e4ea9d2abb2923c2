//! Finds the fields of Gateways and HTTPRoutes that the controller doesn't act on as a real one would.

use api::Object;
use api::json::{Json, items_at, text_at};

use super::filter::Filter;
use super::{GATEWAY, ROUTE, spec};

/// Returns the assumption about an object's fields, if it has any such fields.
pub(in crate::ingress) fn assumption(object: &Object) -> Option<String> {
    let paths = match object.info().kind {
        GATEWAY => of_gateway(spec(object)),
        ROUTE => of_route(spec(object)),
        _ => Vec::new(),
    };
    (!paths.is_empty()).then(|| api::unread::fields_message(&paths))
}

fn of_gateway(spec: &Json) -> Vec<String> {
    let mut paths = present(spec, "", &["addresses", "infrastructure", "allowedListeners", "tls"]);
    for (index, listener) in items_at(spec, &["listeners"]).iter().enumerate() {
        let prefix = format!("listeners[{index}].");
        paths.extend(present(listener, &prefix, &["tls.options"]));

        let port = listener.get("port").and_then(Json::as_i64).unwrap_or_default();
        match (text_at(listener, &["protocol"]), port) {
            ("HTTP", 80) | ("HTTPS", 443) => {}
            ("HTTP" | "HTTPS", _) => paths.push(format!("{prefix}port")),
            _ => paths.push(format!("{prefix}protocol")),
        }
        if text_at(listener, &["tls", "mode"]) == "Passthrough" {
            paths.push(format!("{prefix}tls.mode"));
        }

        let kinds = items_at(listener, &["allowedRoutes", "kinds"]);
        if !kinds.is_empty() && !kinds.iter().any(|kind| text_at(kind, &["kind"]) == ROUTE) {
            paths.push(format!("{prefix}allowedRoutes.kinds"));
        }
    }
    paths
}

fn of_route(spec: &Json) -> Vec<String> {
    let mut paths = Vec::new();
    for (index, rule) in items_at(spec, &["rules"]).iter().enumerate() {
        let prefix = format!("rules[{index}].");
        paths.extend(present(rule, &prefix, &["timeouts", "retry", "sessionPersistence"]));

        for (number, filter) in items_at(rule, &["filters"]).iter().enumerate() {
            if Filter::new(filter).is_none() {
                paths.push(format!("{prefix}filters[{number}]"));
            }
        }
        for (number, backend) in items_at(rule, &["backendRefs"]).iter().enumerate() {
            paths.extend(present(
                backend,
                &format!("{prefix}backendRefs[{number}]."),
                &["filters"],
            ));
        }
    }
    paths
}

/// Returns the paths of those fields that are set.
fn present(parent: &Json, prefix: &str, fields: &[&str]) -> Vec<String> {
    let is_set = |field: &&&str| parent.at(&field.split('.').collect::<Vec<_>>()).is_some();
    fields.iter().filter(is_set).map(|field| format!("{prefix}{field}")).collect()
}
