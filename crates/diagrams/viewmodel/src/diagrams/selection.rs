//! What the Labels and Service diagrams share: a selector, and each Pod's labels compared with it.

use api::core::v1::{Pod, Service};
use api::object::Key;
use api::selector::{Operator, Requirement, Selector};
use base::{Instant, Str};
use i18n::t;
use protocol::model::labels::Label;
use protocol::{Fit, Handle, HandleKind, Item, Kind, Model, Syntax, Tag};

use super::{DiagramContext, Subject};
use crate::handles::Target;
use crate::item::{of_deleted_pod, plain};
use crate::memory::DELETED_POD_SHOWN;
use crate::world::World;

/// In a larger group of Pods, labels get no items of their own.
pub const LABELED_MAX: usize = 40;
/// The label that distinguishes the Pods of a Deployment's revisions.
pub const HASH: &str = "pod-template-hash";
/// The maximum number of label items per Pod.
const LABELS_MAX: usize = 3;
/// The maximum number of deleted Pods shown.
const DELETED_MAX: usize = 8;
/// The value that is offered for a key that only has to exist.
const ANY_VALUE: &str = "true";
/// The maximum number of Pods that are searched for a label.
pub const SCANNED_MAX: usize = 10_000;

/// A selector, and the Service or Deployment that has it. An empty one matches no Pod.
pub struct PodSelector {
    pub selector: Selector,
    pub subject: Subject,
}

/// A Pod's labels, and those that it lacks. The ones that keep it from matching come first.
pub struct PodLabels<'a>(Vec<PodLabel<'a>>);

struct PodLabel<'a> {
    key: &'a str,
    value: &'a str,
    status: Label,
}

impl PodSelector {
    /// Returns a Service's selector. An ExternalName Service ignores it.
    pub fn of_service(service: &Service) -> PodSelector {
        let labels = service.spec.selector.iter();
        let selector = if service.has_pod_selector() {
            Selector::from_labels(labels)
        } else {
            Selector::default()
        };
        PodSelector {
            selector,
            subject: Subject { kind: "Service", key: Key::of(&service.metadata) },
        }
    }

    /// Returns whether the selector matches a Pod in its namespace.
    pub fn matches(&self, pod: &Pod) -> bool {
        let labels = &pod.metadata.labels;
        !self.selector.is_everything()
            && self.selector.matches(|key| labels.get(key).map(Str::as_str))
    }

    /// Returns when a change of labels ended a Pod's match, if one did. Labels that the Pod had
    /// only before the subject got this selector don't count.
    pub fn left_at(&self, world: &World, pod: &Pod) -> Option<Instant> {
        let (_, change) = world.memory.before_relabeling(pod).find(|(old, change)| {
            self.matches(old) && change.selected_by.contains(&self.subject)
        })?;
        (!self.matches(pod)).then_some(change.at)
    }

    /// Returns the matching Pods that were deleted moments ago, as children of `parent`.
    pub fn deleted_pods(&self, cx: &DiagramContext<'_>, parent: &str) -> Vec<Item> {
        let deleted = cx.world.memory.deleted_pods(cx.now, DELETED_POD_SHOWN).map(|(pod, _)| pod);
        let ours = deleted
            .filter(|pod| pod.metadata.namespace == cx.about.key.namespace && self.matches(pod));
        let item = |pod| Item { parent: Some(parent.into()), ..of_deleted_pod(cx.world, pod) };
        ours.take(DELETED_MAX).map(item).collect()
    }

    /// Compares a Pod's labels with the selector. `is_mistaken` says that it was meant to match.
    pub fn labels<'a>(&'a self, pod: &'a Pod, is_mistaken: bool) -> PodLabels<'a> {
        let labels = &pod.metadata.labels;
        let requirements = self.selector.requirements();

        let status = |key: &Str, value: &str| {
            let mut tests = requirements.iter().filter(|test| test.key() == key).peekable();
            if tests.peek().is_none() {
                Label::Untested
            } else if tests.all(|test| test.matches(Some(value))) {
                Label::Matches
            } else if is_mistaken {
                Label::Mistaken
            } else {
                Label::Differs
            }
        };
        let present = labels.iter().map(|(key, value)| PodLabel {
            key: key.as_str(),
            value: value.as_str(),
            status: status(key, value),
        });
        let mut all: Vec<PodLabel<'a>> =
            present.filter(|label| label.key != HASH || label.status != Label::Untested).collect();

        for test in requirements.iter().filter(|test| !test.matches(None)) {
            let key = test.key().as_str();
            if all.iter().all(|label| label.key != key) {
                all.push(PodLabel { key, value: accepted_value(test), status: Label::Missing });
            }
        }

        base::sort::by_key(&mut all, |label| match label.status {
            Label::Mistaken | Label::Differs | Label::Missing => 0,
            Label::Matches => 1,
            Label::Untested => 2,
        });
        PodLabels(all)
    }
}

/// Returns the pairs of a Service's selector, starting with the one that the fewest Pods have.
///
/// A diagram often has space for only one pair, and that one says the most: `role=green` tells two
/// Deployments apart, where `app=shop` doesn't.
pub fn narrowest_first<'a>(world: &World, service: &'a Service) -> Vec<(&'a Str, &'a Str)> {
    let mut pairs: Vec<_> = service.spec.selector.iter().collect();
    if pairs.len() < 2 {
        return pairs;
    }

    base::sort::by_cached_key(&mut pairs, |&(key, value)| {
        let pods = world.within::<Pod>(&service.metadata.namespace).take(SCANNED_MAX);
        pods.filter(|(_, pod)| pod.metadata.labels.get(key) == Some(value)).count()
    });
    pairs
}

/// Returns a value that satisfies a requirement for which the key must exist.
fn accepted_value(requirement: &Requirement) -> &str {
    match (requirement.operator(), requirement.values()) {
        (Operator::Exists, _) | (_, []) => ANY_VALUE,
        (_, [first, ..]) => first,
    }
}

impl PodLabels<'_> {
    /// Drops the labels that the selector doesn't test.
    pub fn retain_tested(&mut self) {
        self.0.retain(|label| label.status != Label::Untested);
    }

    /// Puts the labels that match in the order of these pairs, behind those that don't.
    pub fn order_like(&mut self, pairs: &[(&Str, &Str)]) {
        base::sort::by_key(&mut self.0, |label| {
            let is_match = label.status == Label::Matches;
            pairs.iter().position(|(key, _)| is_match && key.as_str() == label.key)
        });
    }

    /// Among the labels that the selector doesn't test, puts those first that were set after the
    /// Pod was created.
    pub fn prefer_changed(&mut self, world: &World, pod: &Pod) {
        let Some((original, _)) = world.memory.before_relabeling(pod).last() else { return };
        base::sort::by_key(&mut self.0, |label| {
            let is_untested = label.status == Label::Untested;
            let original = original.metadata.labels.get(label.key).map(Str::as_str);
            (is_untested, is_untested && original == Some(label.value))
        });
    }

    /// Returns the labels that the Pod has.
    pub fn tags(&self) -> Vec<Tag> {
        let tag = |label: &PodLabel<'_>| {
            let fit = match label.status {
                Label::Missing => return None,
                Label::Matches => Fit::Fits,
                Label::Mistaken => Fit::Differs,
                Label::Differs | Label::Untested => Fit::Plain,
            };
            Some(Tag { key: label.key.into(), value: label.value.into(), fit })
        };
        self.0.iter().filter_map(tag).collect()
    }

    /// Returns the first labels as children of the Pod's item, each with its Label handle.
    pub fn items(&self, pod: &Item) -> Vec<Item> {
        let key = Key::new(pod.namespace.as_str(), pod.name.as_str());
        let target = Target { resource: "pod", key: &key };

        let item = |(label, rank): (&PodLabel<'_>, i64)| {
            let text = format!("{}={}", label.key, label.value);
            let (handle, spoken) = match label.status {
                Label::Missing => (
                    target.add_label(label.key, label.value, None),
                    t!("labels-view-missing-label", label = text),
                ),
                _ => (target.remove_label(label.key), t!("labels-view-label", label = text)),
            };
            Item {
                parent: Some(pod.key.clone()),
                spoken,
                rank,
                model: Model::Label(label.status),
                handles: vec![handle],
                ..plain(&format!("{}#label/{}", pod.key, label.key), Kind::Cell, &text)
            }
        };
        self.0.iter().take(LABELS_MAX).zip(0..).map(item).collect()
    }
}

/// Returns the handle that replaces a Service's selector.
pub fn selector_handle(service: &Service, key: &Key) -> Handle {
    let label = t!("handle-selector", name = key.name);
    let words = ["set", "selector", "service", &key.name, Handle::INPUT];
    let handle = Target { resource: "service", key }.handle(HandleKind::Selector, label, &words);

    let selector = Selector::from_labels(service.spec.selector.iter()).to_string();
    let is_ignored = service.spec.type_ == "ExternalName";
    handle
        .editing(&selector, Syntax::Labels)
        .unless(is_ignored.then_some(t!("handle-selector-ignored")))
}
