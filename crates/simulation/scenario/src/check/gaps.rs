//! Works out what a failing check is missing, so that a diagram can highlight it.

use api::json::{Json, text_at};
use base::{Instant, Str};

use super::evaluate::query_of;
use super::pattern::{Matcher, mapping};
use super::{Check, Goal};
use crate::world::{Query, World};

/// Status fields that count Pods.
const COUNTS: [&str; 7] = [
    "readyReplicas",
    "availableReplicas",
    "updatedReplicas",
    "replicas",
    "numberReady",
    "numberAvailable",
    "desiredNumberScheduled",
];
/// Status fields that count existing Pods, ready or not.
const EXISTING: [&str; 2] = ["replicas", "currentNumberScheduled"];

/// Something that is missing or doesn't match a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mismatch {
    /// Objects that don't exist yet.
    Missing {
        /// The kind of the objects.
        kind: Str,
        /// The namespace that they are expected in.
        namespace: Str,
        /// The object name or, for Pods, their owner's name. Empty if any name matches.
        name: Str,
        /// The number of missing objects.
        count: u32,
    },
    /// An object that doesn't match the check.
    Wrong {
        /// The object's kind.
        kind: Str,
        /// The object's namespace, or empty if it is cluster-scoped.
        namespace: Str,
        /// The object's name.
        name: Str,
    },
    /// A component that should be running but isn't, or the reverse.
    Component {
        /// The component name.
        name: Str,
        /// The node it runs on, or empty for the control plane.
        node: Str,
    },
}

impl Check {
    /// Returns what the cluster lacks for this check. Call it only while the check fails.
    pub(crate) fn lacks(&self, world: &dyn World, opened: Instant) -> Vec<Mismatch> {
        match &self.goal {
            Goal::Expect { object, at_least, at_most } => objects(
                Matcher { world, opened, literal: self.literal },
                object,
                *at_least,
                *at_most,
            ),
            Goal::Component { name, node, .. } => {
                vec![Mismatch::Component { name: name.clone(), node: node.clone() }]
            }
            Goal::All(checks) | Goal::Any(checks) => {
                let failing = checks.iter().find(|check| check.failure(world, opened).is_some());
                failing.map(|check| check.lacks(world, opened)).unwrap_or_default()
            }
            // These don't say which object is at fault. A request can fail at any hop behind its Service.
            Goal::Request { .. }
            | Goal::History { .. }
            | Goal::StaysAvailable { .. }
            | Goal::Ran { .. }
            | Goal::Script { .. }
            | Goal::Access(_)
            | Goal::Connections(_) => Vec::new(),
        }
    }
}

fn objects(
    matcher: Matcher<'_>,
    pattern: &Json,
    at_least: u32,
    at_most: Option<u32>,
) -> Vec<Mismatch> {
    let query = query_of(pattern);
    let mut candidates = matcher.world.objects(&query);

    // If the pattern also has a spec or status, its labels select the candidates.
    let asks_more =
        query.name.is_empty() && pattern.get("spec").or(pattern.get("status")).is_some();
    if let Some(labels) = pattern.at(&["metadata", "labels"]).filter(|_| asks_more) {
        let labeled = mapping("metadata", mapping("labels", labels.clone()));
        candidates.retain(|object| matcher.difference(&labeled, object).is_none());
    }

    let (differing, matching): (Vec<&Json>, Vec<&Json>) =
        candidates.iter().partition(|object| matcher.difference(pattern, object).is_some());
    if let Some(max) = at_most.filter(|max| matching.len() > *max as usize) {
        return matching[max as usize..].iter().map(|object| wrong(&query, object)).collect();
    }

    let shortfall = at_least.saturating_sub(matching.len() as u32);
    // Existing objects that don't match yet may still come to match.
    let to_come = shortfall.saturating_sub(differing.len() as u32);
    let label = text_at(pattern, &["metadata", "labels", "app"]);
    let name = if query.name.is_empty() { Str::from(label) } else { query.name.clone() };
    let missing = Mismatch::Missing {
        kind: query.kind.clone(),
        namespace: query.namespace.clone(),
        name,
        count: to_come,
    };

    let to_fix = differing.iter().take(shortfall as usize);
    let mismatches = to_fix.filter_map(|object| differs(matcher, &query, pattern, object));
    mismatches.chain((to_come > 0).then_some(missing)).collect()
}

/// Returns what one object lacks: Pods, or a different value in its spec, data or metadata.
fn differs(matcher: Matcher<'_>, query: &Query, pattern: &Json, object: &Json) -> Option<Mismatch> {
    let number = |from: &Json, field: &&str| from.at(&["status", field]).and_then(Json::as_i64);
    let wanted = COUNTS.iter().filter_map(|field| number(pattern, field)).max();
    let there = EXISTING.iter().find_map(|field| number(object, field)).unwrap_or(0);
    if let Some(count) = wanted.map(|wanted| wanted - there).filter(|count| *count > 0) {
        return Some(Mismatch::Missing {
            kind: "Pod".into(),
            namespace: query.namespace.clone(),
            name: text_at(object, &["metadata", "name"]).into(),
            count: count as u32,
        });
    }
    let difference = matcher.difference(pattern, object)?;
    let is_other = |part: &&&str| difference.expected.get(part).is_some();
    ["spec", "data", "stringData", "metadata"].iter().find(is_other).map(|_| wrong(query, object))
}

fn wrong(query: &Query, object: &Json) -> Mismatch {
    Mismatch::Wrong {
        kind: query.kind.clone(),
        namespace: text_at(object, &["metadata", "namespace"]).into(),
        name: text_at(object, &["metadata", "name"]).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::tests::{Fake, json};

    fn check(pattern: &str, objects: &[&str], want: &str) {
        let world =
            Fake { objects: objects.iter().map(|text| json(text)).collect(), ..Fake::default() };
        let check = Check::from_json(&mapping("expect", json(pattern))).expect("a valid check");
        let lacks = check.lacks(&world, Instant::START).into_iter().map(|lack| match lack {
            Mismatch::Missing { kind, name, count, .. } => format!("{count} {kind} {name}"),
            Mismatch::Wrong { kind, name, .. } => format!("wrong {kind} {name}"),
            Mismatch::Component { name, .. } => format!("part {name}"),
        });
        assert_eq!(lacks.collect::<Vec<_>>().join(", "), want);
    }

    const WEB: &str = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}, spec: {replicas: 3}, status: {replicas: 3, readyReplicas: 1}}";

    #[test]
    fn an_object_that_is_not_there_is_missing() {
        check("{apiVersion: v1, kind: Service, metadata: {name: web}}", &[], "1 Service web");
    }
    #[test]
    fn uncreated_pods_are_missing() {
        let five = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 5}}";
        check(five, &[WEB], "2 Pod web");
    }
    #[test]
    fn unready_pods_are_neither_missing_nor_wrong() {
        let three = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}";
        check(three, &[WEB], "");
    }
    #[test]
    fn a_different_spec_is_wrong() {
        let paused =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {paused: true}}";
        check(paused, &[WEB], "wrong Deployment web");
    }
    #[test]
    fn labels_select_the_candidates() {
        let other = "{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: default, labels: {app: db}}}";
        let fails =
            "{apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}, status: {phase: Failed}}";
        check(fails, &[other], "1 Pod web");
        check(
            "{apiVersion: v1, kind: Pod, metadata: {labels: {app: web}}}",
            &[other],
            "wrong Pod db",
        );
    }
}
