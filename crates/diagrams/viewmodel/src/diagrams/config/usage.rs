//! Compares the values that a Pod's containers have with those of the ConfigMap or Secret.

use api::core::v1::Pod;
use base::Str;
use diagnosis::inside::RunningContainer;
use i18n::t;
use protocol::model::config::{ConfigReference, Delivery};
use protocol::{Edge, Item, Kind, Model, State, StatusIcon};

use super::references::{self, Reference};
use super::source::{Source, item_key};
use crate::item::{fact, plain, state};

/// How current the value of a reference is, from the least to the most noteworthy.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Freshness {
    /// The container isn't running.
    NotStarted,
    /// The values can't be compared, or something else takes precedence.
    Unknown,
    Current,
    /// The kubelet has updated the file since the container started.
    Updated,
    /// The kubelet has yet to update the file.
    Updating,
    /// The container keeps an old value.
    Stale,
    /// The key or the object doesn't exist, and isn't optional.
    Missing,
}

/// A reference, with what its container has.
pub struct Usage<'a> {
    pub reference: Reference,
    pub freshness: Freshness,
    value: Option<&'a Str>,
}

/// A Pod that uses the ConfigMap or Secret.
pub struct User<'a> {
    pub pod: &'a Pod,
    pub usages: Vec<Usage<'a>>,
}

impl<'a> User<'a> {
    /// Returns `None` if the Pod doesn't use the object.
    pub fn of(source: &Source<'a>, pod: &'a Pod) -> Option<User<'a>> {
        let references = references::of_spec(&pod.spec, source.cx.about, &source.keys).into_iter();
        let usages: Vec<_> = references.map(|it| Usage::observe(source, pod, it)).collect();
        (!usages.is_empty()).then_some(User { pod, usages })
    }

    /// Returns the references of one freshness.
    pub fn with(&self, freshness: Freshness) -> impl Iterator<Item = &Reference> {
        let matching = self.usages.iter().filter(move |usage| usage.freshness == freshness);
        matching.map(|usage| &usage.reference)
    }

    /// Returns whether the Pod has a current value, and no running container has one that differs.
    pub fn is_current(&self) -> bool {
        let is_unknown = |it: &Usage<'_>| it.freshness == Freshness::Unknown && it.value.is_some();
        matches!(self.worst(), Some(Freshness::Current | Freshness::Updated))
            && !self.usages.iter().any(is_unknown)
    }

    pub fn worst(&self) -> Option<Freshness> {
        self.usages.iter().map(|usage| usage.freshness).max()
    }
}

impl<'a> Usage<'a> {
    fn observe(source: &Source<'a>, pod: &Pod, mut reference: Reference) -> Usage<'a> {
        if source.is_immutable && reference.delivery == Delivery::File {
            reference.delivery = Delivery::ImmutableFile;
        }

        let container = source.cx.facts.container(pod, &reference.container);
        let value = container.and_then(|container| match reference.delivery {
            Delivery::Variable => container.variable(&reference.name),
            _ => container.mounted_file(&reference.name),
        });

        let exists = source.object.is_some()
            && reference.key.as_ref().is_none_or(|key| source.keys.contains(key));
        let freshness = match container {
            _ if !exists && !reference.is_optional => Freshness::Missing,
            Some(container) => compare(source, &reference, container, value),
            None => Freshness::NotStarted,
        };
        Usage { reference, freshness, value }
    }

    /// Creates the item of the variable or file. `parent` is the key of its container's item.
    pub fn item(&self, source: &Source<'_>, parent: &str) -> Item {
        let Reference { name, key, delivery, path, .. } = &self.reference;
        let mut item = plain(&format!("use/{parent}/{name}"), Kind::Cell, name);
        item.parent = Some(parent.into());
        item.state = self.state(source);

        if let Some(key) = key {
            item.facts.push(fact("key", key.as_str()));
            // If the key doesn't exist, point to a key with a similar spelling.
            let existing =
                source.keys.iter().find(|name| *name == key).or_else(|| source.near(key));
            let live = self.freshness < Freshness::Stale;
            item.edges.extend(existing.map(|to| Edge {
                to: item_key(to),
                word: key.to_string(),
                live,
            }));
        }

        let is_binary =
            key.as_ref().is_some_and(|key| source.keys.contains(key) && source.text(key).is_none());
        let shown = self.value.map(|value| source.display((!is_binary).then_some(value.as_str())));
        item.facts.extend(shown.as_deref().map(|value| fact("value", value)));

        let model = ConfigReference {
            delivery: *delivery,
            path: path.clone(),
            value: shown.unwrap_or_default(),
        };
        Item { model: Model::ConfigReference(model), ..item }
    }

    fn state(&self, source: &Source<'_>) -> State {
        match (self.freshness, &self.reference.key) {
            (Freshness::Missing, Some(key)) if source.object.is_some() => {
                state(StatusIcon::Failed, t!("config-view-no-key", key))
            }
            (Freshness::Missing, _) => {
                state(StatusIcon::Failed, t!("config-view-no-object", kind = source.cx.about.kind))
            }
            (Freshness::Stale, _) if self.reference.delivery == Delivery::ImmutableFile => {
                state(StatusIcon::NotReady, t!("config-view-stale-pod"))
            }
            (Freshness::Stale, _) if self.reference.delivery == Delivery::File => {
                state(StatusIcon::NotReady, t!("config-view-stale-server"))
            }
            (Freshness::Stale, _) => state(StatusIcon::NotReady, t!("config-view-stale")),
            (Freshness::Updating, _) => state(StatusIcon::Creating, t!("config-view-updating")),
            (Freshness::Updated, _) => state(StatusIcon::Ready, t!("config-view-updated")),
            (Freshness::Current, _) => state(StatusIcon::Plain, t!("config-view-current")),
            (Freshness::NotStarted, _) => state(StatusIcon::Plain, t!("config-view-not-running")),
            (Freshness::Unknown, _) if self.value.is_none() => {
                state(StatusIcon::Plain, t!("config-view-no-value"))
            }
            (Freshness::Unknown, _) => state(StatusIcon::Plain, ""),
        }
    }
}

/// Compares the value that a running container has with the object's.
fn compare(
    source: &Source<'_>,
    reference: &Reference,
    container: RunningContainer<'_>,
    value: Option<&Str>,
) -> Freshness {
    let Some(key) = &reference.key else { return Freshness::Unknown };
    let Some(wanted) = source.text(key) else { return Freshness::Unknown };

    let edited = source.last_change(key).map(|change| change.at);
    let is_newer = edited.or(source.created()) > Some(container.started());
    let is_synced = reference.delivery == Delivery::File;

    if value.is_some_and(|value| value == wanted) {
        if reference.value_in_use(container) != value {
            return Freshness::Stale;
        }

        let is_updated = is_synced && is_newer && edited.is_some();
        return if is_updated { Freshness::Updated } else { Freshness::Current };
    }

    // A restarted container still has its Pod's old files.
    if is_synced && (is_newer || edited.is_some()) {
        Freshness::Updating
    } else if is_newer || edited.is_some() && reference.delivery == Delivery::SubPath {
        Freshness::Stale
    } else {
        Freshness::Unknown
    }
}
