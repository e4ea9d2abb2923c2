//! Bounds the number of objects that a diagram sends to the page, without dropping failing ones.

use api::meta::v1::LabelSelector;
use api::selector::Selector;
use i18n::t;
use protocol::{Item, Kind, Listing, Model, Overflow, StatusIcon};

use crate::item::plain;

/// Returns whether an object with this status counts as failing in a "+N more" button.
pub fn has_problem(mark: StatusIcon) -> bool {
    use StatusIcon::{CrashLoop, Failed, NotReady, Off, Pending};
    matches!(mark, CrashLoop | Failed | NotReady | Off | Pending)
}

/// Shortens `all` to `most` entries in their original order, dropping healthy ones first. Returns
/// what was dropped.
pub fn truncate<T>(all: &mut Vec<T>, most: usize, is_failing: impl Fn(&T) -> bool) -> Overflow {
    if all.len() <= most {
        return Overflow::default();
    }
    let flags: Vec<bool> = all.iter().map(is_failing).collect();
    let failing = flags.iter().filter(|flag| **flag).count();
    let hidden = (all.len() - most) as u32;
    let mut room = [most.saturating_sub(failing), most];
    let mut flags = flags.into_iter();
    all.retain(|_| {
        let left = &mut room[usize::from(flags.next() == Some(true))];
        left.checked_sub(1).map(|less| *left = less).is_some()
    });
    Overflow { hidden, failing: failing.saturating_sub(most) as u32, ..Overflow::default() }
}

/// Returns the item that counts the dropped objects of a listing, or `None` if there are none.
pub fn overflow_item(parent: Option<&str>, dropped: Overflow, listing: Listing) -> Option<Item> {
    (dropped.hidden > 0).then(|| {
        let key = format!("more/{}/{}", listing.kind, parent.unwrap_or_default());
        let item = plain(&key, Kind::More, &t!("shared-view-more", count = dropped.hidden));
        let model = Model::Overflow(Overflow { listing, ..dropped });
        Item { parent: parent.map(Into::into), model, ..item }
    })
}

/// Returns the listing of a kind's objects that match a label selector.
pub fn listing(kind: &str, namespace: &str, selector: &str) -> Listing {
    let (kind, namespace, selector) = (kind.into(), namespace.into(), selector.into());
    Listing { kind, namespace, selector, filter: String::new() }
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

#[cfg(test)]
mod tests {
    use super::*;

    /// Capital letters are failing.
    fn check(all: &str, most: usize, want: (&str, u32, u32)) {
        let mut all: Vec<char> = all.chars().collect();
        let dropped = truncate(&mut all, most, char::is_ascii_uppercase);
        assert_eq!((String::from_iter(all).as_str(), dropped.hidden, dropped.failing), want);
    }

    #[test]
    fn failing_entries_are_dropped_last() {
        check("abC", 3, ("abC", 0, 0));
        check("abcDe", 3, ("abD", 2, 0));
        check("aBCD", 2, ("BC", 2, 1));
    }
}
