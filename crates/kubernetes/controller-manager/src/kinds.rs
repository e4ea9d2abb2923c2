//! The stored kinds, for controllers that watch all of them.

use api::object::KindInfo;
use client::Cx;

/// Virtual kinds that aren't stored, and aliases of stored kinds.
const NOT_STORED: [(&str, &str); 12] = [
    ("", "Binding"),
    ("", "ComponentStatus"),
    ("authentication.k8s.io", "SelfSubjectReview"),
    ("authentication.k8s.io", "TokenRequest"),
    ("authentication.k8s.io", "TokenReview"),
    ("authorization.k8s.io", "LocalSubjectAccessReview"),
    ("authorization.k8s.io", "SelfSubjectAccessReview"),
    ("authorization.k8s.io", "SelfSubjectRulesReview"),
    ("authorization.k8s.io", "SubjectAccessReview"),
    ("autoscaling", "Scale"),
    ("events.k8s.io", "Event"),
    ("policy", "Eviction"),
];

/// Returns all stored kinds except Events, which are numerous and have no owners.
pub fn followed() -> Vec<&'static KindInfo> {
    let stored = |kind: &&'static KindInfo| {
        !NOT_STORED.contains(&(kind.group, kind.kind))
            && kind.kind != "Event"
            && (kind.group, kind.version) != ("autoscaling", "v1")
    };
    api::KINDS.iter().copied().filter(stored).collect()
}

/// Returns the watched custom kinds.
pub fn custom<'a>(cx: &Cx<'a>) -> impl Iterator<Item = &'static KindInfo> + 'a {
    cx.caches.kinds().filter(|kind| is_custom(kind))
}

/// Whether a CustomResourceDefinition defines the kind.
pub fn is_custom(kind: &'static KindInfo) -> bool {
    !api::KINDS.contains(&kind)
}

/// The stored kind that a reference names, whatever its version.
pub fn named(cx: &Cx<'_>, api_version: &str, kind: &str) -> Option<&'static KindInfo> {
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    let is_match = |info: &&'static KindInfo| info.kind == kind && info.group == group;
    let preferred = |info: &KindInfo| (info.group, info.version) != ("autoscaling", "v1");
    let builtin = api::KINDS.iter().copied().filter(is_match).find(|info| preferred(info));
    builtin.or_else(|| custom(cx).find(|info| is_match(info)))
}
