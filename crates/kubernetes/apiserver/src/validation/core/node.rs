//! Validation for Nodes.
//!
//! Follows `ValidateNode`.
//!
//! Known deviations: none.

use api::core::v1::{Node, Taint};
use api::selector::quote;
use api::{Object, names};
use base::{HashSet, Str};

use super::{resources, scheduling};
use crate::validation::check::Errors;
use crate::validation::ip;
use crate::validation::path::Path;

/// Validates a Node, excluding its metadata.
pub fn node(e: &mut Errors, node: &Node) {
    taints(e, &node.spec.taints, &Path::root("spec.taints"));
    let list = Path::root("spec.podCIDRs");
    for (i, range) in node.spec.pod_cidrs.iter().enumerate() {
        ip::range(e, &list.index(i), range);
    }
    status(e, node);
}

/// Validates a Node's status.
pub fn status(e: &mut Errors, node: &Node) {
    let at = Path::root("status");
    for (field, list) in
        [("capacity", &node.status.capacity), ("allocatable", &node.status.allocatable)]
    {
        for (name, value) in list.iter() {
            resources::amount(e, name, value, &at.child(field).key(name));
        }
    }
    let mut seen = HashSet::default();
    for (i, address) in node.status.addresses.iter().enumerate() {
        if !seen.insert((&address.type_, &address.address)) {
            let at = at.child("addresses");
            e.duplicate(&at.index(i), &crate::validation::check::json(address));
        }
    }

    // Every heartbeat repeats the list.
    let features = &node.status.declared_features;
    let stored = e.old.as_ref().and_then(Object::get::<Node>);
    if e.is_strict() && stored.is_none_or(|old| old.status.declared_features != *features) {
        declared_features(e, features, &at.child("declaredFeatures"));
    }
}

fn declared_features(e: &mut Errors, features: &[Str], list: &Path) {
    const LENGTH_MAX: usize = 253;

    for (i, feature) in features.iter().enumerate() {
        let prefix = format!("invalid feature name {}", quote(feature));
        if feature.len() > LENGTH_MAX {
            let why = format!("{prefix}: must be no more than {LENGTH_MAX} characters");
            e.invalid(&list.index(i), feature, &why);
        } else if !is_feature_name(feature) {
            let why = format!(
                "{prefix}: must start with an UpperCamelCase segment, with subsequent segments \
                 separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only \
                 alphanumeric characters and slashes"
            );
            e.invalid(&list.index(i), feature, &why);
        }

        let Some(next) = features.get(i + 1) else { continue };
        if next == feature {
            e.duplicate(&list.index(i + 1), next);
        } else if next < feature {
            e.invalid(&list.index(i + 1), next, "list must be sorted alphabetically");
        }
    }
}

fn is_feature_name(name: &str) -> bool {
    let is_segment = |segment: &str| {
        segment.starts_with(|first: char| first.is_ascii_alphabetic())
            && segment.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    name.starts_with(|first: char| first.is_ascii_uppercase()) && name.split('/').all(is_segment)
}

fn taints(e: &mut Errors, taints: &[Taint], list: &Path) {
    let mut seen = HashSet::default();
    for (i, taint) in taints.iter().enumerate() {
        let at = list.index(i);
        e.qualified(&at.child("key"), &taint.key);
        let complaints = names::label_value(&taint.value);
        if !complaints.is_empty() {
            e.invalid(&at.child("value"), &taint.value, &complaints.join(";"));
        }
        scheduling::effect(e, &taint.effect, &at.child("effect"));
        if !seen.insert((&taint.key, &taint.effect)) {
            let shown = crate::validation::check::json(taint);
            e.duplicate(&at, &shown);
        }
    }
}
