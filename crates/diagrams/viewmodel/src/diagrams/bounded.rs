//! Limits the number of objects that a diagram sends, and counts the rest.

use api::core::v1::Pod;
use api::meta::v1::LabelSelector;
use api::object::Key;
use api::selector::Selector;
use i18n::t;
use protocol::model::cluster::PlacedPod;
use protocol::{Item, Kind, Listing, Model, Overflow, StatusIcon};

use super::ADDON;
use crate::item::{key_of, of_pod, plain};
use crate::status::{is_failing, pod_problem};
use crate::world::World;

/// Returns whether a "+N more" button counts an object with this status as failing.
pub fn has_problem(mark: StatusIcon) -> bool {
    is_failing(mark) || matches!(mark, StatusIcon::NotReady | StatusIcon::Pending | StatusIcon::Off)
}

/// Returns an overflow of no objects that lists a kind in a namespace.
pub fn none_of(kind: &str, namespace: &str) -> Overflow {
    Overflow { listing: listing(kind, namespace, ""), ..Overflow::default() }
}

/// Returns whether an object is the page's subject.
pub fn is_subject(world: &World, object: &dyn api::Resource) -> bool {
    // Comparing the name first saves formatting a key for each of thousands of Pods.
    let name = object.meta().name.as_str();
    world.subject.key.as_deref().is_some_and(|key| key.ends_with(name))
        && world.is_subject(&key_of(object.info(), &Key::of(object.meta())))
}

/// Shortens `all` to `most` entries in their original order. Keeps the first that has the subject,
/// then failing ones. Returns what was dropped.
pub fn truncate<T>(
    all: &mut Vec<T>,
    most: usize,
    has_subject: impl Fn(&T) -> bool,
    is_failing: impl Fn(&T) -> bool,
) -> Overflow {
    if all.len() <= most {
        return Overflow::default();
    }

    let hidden = (all.len() - most) as u32;
    let subject = if most == 0 { None } else { all.iter().position(has_subject) };
    let places = most - usize::from(subject.is_some());

    // The subject has its place already, so it doesn't count as failing.
    let mut failing_flags: Vec<bool> = all.iter().map(is_failing).collect();
    if let Some(index) = subject {
        failing_flags[index] = false;
    }
    let failing = failing_flags.iter().filter(|flag| **flag).count();

    let mut failing_left = places;
    let mut healthy_left = places.saturating_sub(failing);
    let mut failing_flags = failing_flags.into_iter().enumerate();
    all.retain(|_| {
        let left = match failing_flags.next() {
            Some((index, _)) if Some(index) == subject => return true,
            Some((_, true)) => &mut failing_left,
            _ => &mut healthy_left,
        };
        let is_kept = *left > 0;
        *left = left.saturating_sub(1);
        is_kept
    });
    Overflow { hidden, failing: failing.saturating_sub(places) as u32, ..Overflow::default() }
}

/// Like [`truncate`], for Pods.
pub fn truncate_pods(world: &World, all: &mut Vec<&Pod>, most: usize) -> Overflow {
    truncate(all, most, |pod| is_subject(world, *pod), |pod| pod_problem(pod).is_some())
}

/// Like [`truncate`], but adds what was dropped to `omitted`.
pub fn keep<T>(
    all: &mut Vec<T>,
    most: usize,
    omitted: &mut Overflow,
    has_subject: impl Fn(&T) -> bool,
    fails: impl Fn(&T) -> bool,
) {
    add_counts(omitted, &truncate(all, most, has_subject, fails));
}

fn add_counts(omitted: &mut Overflow, dropped: &Overflow) {
    omitted.hidden += dropped.hidden;
    omitted.failing += dropped.failing;
}

/// Like [`keep`], for items.
pub fn keep_items(world: &World, all: &mut Vec<Item>, most: usize, omitted: &mut Overflow) {
    keep(
        all,
        most,
        omitted,
        |item| world.is_subject(&item.key),
        |item| has_problem(item.state.mark),
    );
}

/// Like [`keep`], for Pods.
pub fn keep_pods(world: &World, all: &mut Vec<&Pod>, most: usize, omitted: &mut Overflow) {
    add_counts(omitted, &truncate_pods(world, all, most));
}

/// Creates the item that counts objects that aren't sent.
pub fn overflow_item(key: &str, hidden: usize, failing: usize) -> Item {
    let hidden = hidden as u32;
    let failing = failing as u32;
    let model = Model::Overflow(Overflow { hidden, failing, ..Overflow::default() });
    Item { model, ..plain(key, Kind::More, &t!("shared-view-more", count = hidden)) }
}

/// Returns the item that counts the dropped objects of a listing, or `None` if there are none.
pub fn dropped_item(parent: Option<&str>, dropped: Overflow, listing: Listing) -> Option<Item> {
    (dropped.hidden > 0).then(|| {
        let key = format!("more/{}/{}", listing.kind, parent.unwrap_or_default());
        let item = plain(&key, Kind::More, &t!("shared-view-more", count = dropped.hidden));
        let model = Model::Overflow(Overflow { listing, ..dropped });
        Item { parent: parent.map(Into::into), model, ..item }
    })
}

/// Returns the listing of a kind's objects that match a label selector.
pub fn listing(kind: &str, namespace: &str, selector: &str) -> Listing {
    Listing {
        kind: kind.into(),
        namespace: namespace.into(),
        selector: selector.into(),
        filter: String::new(),
    }
}

/// Formats a label selector as `kubectl get -l` takes it.
pub fn selector_text(selector: Option<&LabelSelector>) -> String {
    let selector = selector.and_then(|selector| Selector::of(selector).ok());
    selector.map(|selector| selector.to_string()).unwrap_or_default()
}

/// Converts a count from an API object, which validation keeps from being negative.
pub fn count(number: i32) -> u32 {
    number.max(0) as u32
}

/// Returns whether a namespace belongs to Kubernetes or an add-on.
pub fn is_system(namespace: &str) -> bool {
    namespace.starts_with("kube-") || namespace == ADDON
}

/// Creates the item for a Pod that is drawn inside `parent`.
pub fn placed_pod(pod: &Pod, parent: &str) -> Item {
    let item = of_pod(pod);
    let placed = PlacedPod { system: is_system(&item.namespace) };
    Item { parent: Some(parent.into()), model: Model::PlacedPod(placed), ..item }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Keeps `most` letters, of which the capitals are failing and `s` is the subject.
    fn check(all: &str, most: usize, want: (&str, u32, u32)) {
        let (mut all, mut omitted) = (all.chars().collect(), Overflow::default());
        keep(
            &mut all,
            most,
            &mut omitted,
            |letter: &char| "sS".contains(*letter),
            char::is_ascii_uppercase,
        );
        assert_eq!((String::from_iter(all).as_str(), omitted.hidden, omitted.failing), want);
    }

    #[test]
    fn failing_objects_are_kept_first() {
        check("abc", 3, ("abc", 0, 0));
        check("abcD", 2, ("aD", 2, 0));
        check("aBCD", 2, ("BC", 2, 1));
    }

    #[test]
    fn the_subject_is_kept_before_failing_objects() {
        check("abcs", 2, ("as", 2, 0));
        check("ABCs", 2, ("As", 2, 2));
        check("abCS", 3, ("aCS", 1, 0));
        check("aS", 0, ("", 2, 1));
    }
}
