//! Limits the number of objects that a diagram sends, and counts the rest.

use api::core::v1::Pod;
use protocol::model::cluster::PlacedPod;
use protocol::{Item, Kind, Listing, Model, Overflow, StatusIcon};

use super::ADDON;
use crate::item::{of_pod, plain};
use crate::status::{is_failing, pod_problem};

/// Returns whether a "+N more" button counts an object with this status as failing.
pub fn has_problem(mark: StatusIcon) -> bool {
    is_failing(mark) || matches!(mark, StatusIcon::NotReady | StatusIcon::Pending | StatusIcon::Off)
}

/// Returns an overflow of no objects that lists a kind in a namespace.
pub fn none_of(kind: &str, namespace: &str) -> Overflow {
    let listing = Listing { kind: kind.into(), namespace: namespace.into(), ..Listing::default() };
    Overflow { listing, ..Overflow::default() }
}

/// Keeps at most `most` objects, in their order, and counts the others in `omitted`. Objects with a
/// problem are kept first.
pub fn keep<T>(all: &mut Vec<T>, most: usize, omitted: &mut Overflow, fails: impl Fn(&T) -> bool) {
    if all.len() <= most {
        return;
    }
    let fails: Vec<bool> = all.iter().map(fails).collect();
    let failing = fails.iter().filter(|fails| **fails).count();
    omitted.hidden += (all.len() - most) as u32;
    omitted.failing += failing.saturating_sub(most) as u32;
    let (mut left, mut fails) = ([most.saturating_sub(failing), most], fails.into_iter());
    all.retain(|_| {
        let left = &mut left[usize::from(fails.next() == Some(true))];
        std::mem::replace(left, left.saturating_sub(1)) > 0
    });
}

/// Like [`keep`], for items.
pub fn keep_items(all: &mut Vec<Item>, most: usize, omitted: &mut Overflow) {
    keep(all, most, omitted, |item| has_problem(item.state.mark));
}

/// Like [`keep`], for Pods.
pub fn keep_pods(all: &mut Vec<&Pod>, most: usize, omitted: &mut Overflow) {
    keep(all, most, omitted, |pod| pod_problem(pod).is_some());
}

/// Creates the item that counts objects that aren't sent.
pub fn overflow_item(key: &str, hidden: usize, failing: usize) -> Item {
    let (hidden, failing) = (hidden as u32, failing as u32);
    let model = Model::Overflow(Overflow { hidden, failing, ..Overflow::default() });
    Item { model, ..plain(key, Kind::More, &i18n::t!("shared-view-more", count = hidden)) }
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

    /// Keeps `most` letters, of which the capitals are failing.
    fn check(all: &str, most: usize, want: (&str, u32, u32)) {
        let (mut all, mut omitted) = (all.chars().collect(), Overflow::default());
        keep(&mut all, most, &mut omitted, char::is_ascii_uppercase);
        assert_eq!((String::from_iter(all).as_str(), omitted.hidden, omitted.failing), want);
    }

    #[test]
    fn failing_objects_are_kept_first() {
        check("abc", 3, ("abc", 0, 0));
        check("abcD", 2, ("aD", 2, 0));
        check("aBCD", 2, ("BC", 2, 1));
    }
}
