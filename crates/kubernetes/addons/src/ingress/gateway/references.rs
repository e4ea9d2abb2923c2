//! Resolves what Gateways and HTTPRoutes refer to: Services, Secrets, namespaces and ReferenceGrants.

use api::json::Json;
use api::selector::Selector;
use api::{Key, Map};
use base::{BTreeMap, Str};

use super::table::ObjectView;
use super::{GROUP, text};

/// The objects that a routing table depends on, besides Gateways and routes.
#[derive(Clone, Copy)]
pub struct References<'a> {
    /// Checks whether a Service has a port.
    pub has_port: &'a dyn Fn(&Key, u16) -> bool,
    /// Checks whether a Secret exists, unless listeners work without one.
    pub has_secret: Option<&'a dyn Fn(&Key) -> bool>,
    /// The labels of each namespace.
    pub namespaces: &'a BTreeMap<Str, Map<Str>>,
    /// All ReferenceGrants.
    pub grants: &'a [ObjectView<'a>],
}

impl References<'_> {
    /// Returns whether a namespace's labels match a selector.
    pub fn selects(&self, selector: &Selector, namespace: &Str) -> bool {
        let labels = self.namespaces.get(namespace);
        selector.matches(|label| labels?.text(label))
    }

    /// Returns whether an object of a Gateway API kind in `namespace` may refer to a core object.
    /// Across namespaces, that takes a ReferenceGrant next to the target.
    pub fn permits(&self, kind: &str, namespace: &Str, target_kind: &str, target: &Key) -> bool {
        let is_source = |from: &Json| {
            text(from, "group") == GROUP
                && text(from, "kind") == kind
                && text(from, "namespace") == *namespace
        };
        let is_target = |to: &Json| {
            text(to, "group").is_empty()
                && text(to, "kind") == target_kind
                && (text(to, "name").is_empty() || text(to, "name") == target.name)
        };
        let allows = |grant: &ObjectView<'_>| {
            let list = |name| grant.spec.get(name).into_iter().flat_map(Json::items);
            grant.meta.namespace == target.namespace
                && list("from").any(is_source)
                && list("to").any(is_target)
        };
        target.namespace == *namespace || self.grants.iter().any(allows)
    }
}

/// Returns the object that a reference names. Its namespace defaults to the referrer's.
pub fn target(reference: &Json, referrer_namespace: &Str) -> Key {
    let namespace = Some(text(reference, "namespace")).filter(|name| !name.is_empty());
    Key::new(namespace.unwrap_or_else(|| referrer_namespace.clone()), text(reference, "name"))
}
