//! Decides which requests a policy, a binding or a webhook applies to.
//!
//! Upstream: `staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/matching/matching.go`.

use api::core::v1::Namespace;
use api::meta::v1::LabelSelector;
use api::selector::Selector;
use api::{Json, KindInfo, Object};

use super::Attributes;
use super::config::{items, text};
use crate::{ApiServer, select};

/// Resource rules and label selectors.
#[derive(Debug)]
pub(super) struct Matcher {
    /// `None` matches any resource.
    rules: Option<Vec<Json>>,
    excluded: Vec<Json>,
    namespaces: Selector,
    objects: Selector,
    /// Whether a rule for one version of a resource also matches the others.
    is_equivalent: bool,
}

/// Parses a label selector. A missing one matches everything.
pub(super) fn selector(json: Option<&Json>) -> Selector {
    let mut selector = LabelSelector::default();
    api::Value::take(&mut selector, json.cloned().unwrap_or_default(), &mut api::Decode::new());
    Selector::of(&selector).unwrap_or(Selector::nothing())
}

impl Matcher {
    pub(super) fn new(json: &Json, rules_key: &str) -> Matcher {
        Matcher {
            rules: Some(items(json, rules_key).to_vec()),
            excluded: items(json, "excludeResourceRules").to_vec(),
            namespaces: selector(json.get("namespaceSelector")),
            objects: selector(json.get("objectSelector")),
            is_equivalent: text(json, "matchPolicy") != "Exact",
        }
    }

    /// Makes an empty list of rules match any resource, as it does in a binding.
    pub(super) fn or_any_resource(self) -> Matcher {
        Matcher { rules: self.rules.filter(|rules| !rules.is_empty()), ..self }
    }

    /// Lists the resources that the rules name, without their subresources. `*` stands for all.
    pub(super) fn resources(&self) -> impl Iterator<Item = &str> {
        let listed = self.rules.iter().flatten().flat_map(|rule| items(rule, "resources"));
        listed.filter_map(|resource| resource.as_str()?.split('/').next())
    }

    /// Returns the version of the resource in which the request matches, if it does.
    pub(super) fn matches(
        &self,
        server: &ApiServer,
        request: &Attributes,
    ) -> Option<&'static KindInfo> {
        let version = match &self.rules {
            Some(rules) => self.version(server, rules, request)?,
            None => request.requested,
        };
        let is_selected = |object: &Option<Object>| {
            object.as_ref().is_some_and(|object| select::labels(&self.objects, object))
        };
        let fits = self.version(server, &self.excluded, request).is_none()
            && (self.objects.is_everything()
                || is_selected(&request.object)
                || is_selected(&request.old))
            && self.selects_namespace(server, request);
        fits.then_some(version)
    }

    fn selects_namespace(&self, server: &ApiServer, request: &Attributes) -> bool {
        // A request for a Namespace is matched against that object's labels. Other cluster-scoped
        // objects always match.
        let subject =
            request.object.as_ref().or(request.old.as_ref()).and_then(Object::get::<Namespace>);
        let namespace = subject.or_else(|| server.namespace(&request.namespace));
        namespace.is_none_or(|namespace| {
            self.namespaces.matches(|key| namespace.metadata.labels.text(key))
        })
    }

    fn version(
        &self,
        server: &ApiServer,
        rules: &[Json],
        request: &Attributes,
    ) -> Option<&'static KindInfo> {
        let rules: Vec<&Json> = rules.iter().filter(|rule| covers_request(rule, request)).collect();
        let is_covered = |info: &&'static KindInfo| {
            rules.iter().any(|rule| {
                lists(rule, "apiGroups", info.group) && lists(rule, "apiVersions", info.version)
            })
        };
        if rules.is_empty() || is_covered(&request.requested) {
            return Some(request.requested).filter(is_covered);
        }
        let versions = server.all_rows().filter(|row| {
            row.stored.as_ref().map_or(row.info, |stored| stored.info) == request.row.info
        });
        versions.map(|row| row.info).filter(|_| self.is_equivalent).find(is_covered)
    }
}

fn lists(rule: &Json, key: &str, value: &str) -> bool {
    items(rule, key).iter().filter_map(Json::as_str).any(|listed| listed == "*" || listed == value)
}

/// Returns whether a rule covers a request, apart from its group and version.
fn covers_request(rule: &Json, request: &Attributes) -> bool {
    let info = request.row.info;
    let is_resource = |listed: &str| {
        let (resource, subresource) = listed.split_once('/').unwrap_or((listed, ""));
        (resource == "*" || resource == info.plural)
            && (subresource == "*" || subresource == request.subresource)
    };
    let names = items(rule, "resourceNames");
    items(rule, "resources").iter().filter_map(Json::as_str).any(is_resource)
        && lists(rule, "operations", request.operation.name())
        && text(rule, "scope") != if info.namespaced { "Cluster" } else { "Namespaced" }
        && (names.is_empty() || names.iter().any(|name| name.as_str() == Some(&request.name)))
}
