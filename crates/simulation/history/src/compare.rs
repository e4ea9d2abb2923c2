//! Compares two clusters: where their runs diverged, and which objects differ.

use api::Object;
use api::object::{Key, KindInfo};
use apiserver::ledger::WriteRecord;
use cluster::Cluster;
use etcd::{KeyValue, Range};

use crate::change::{Change, changes, is_noise};

/// Maximum number of objects in each list of a comparison.
const OBJECTS_MAX: usize = 200;
/// Maximum number of changed fields per object.
const FIELDS_MAX: usize = 64;
/// Kinds that change constantly, and so are ignored.
const IGNORED_KINDS: [&str; 2] = ["Event", "Lease"];

/// The differences between two clusters, ignoring Events and Leases.
#[derive(Clone, Debug, Default)]
pub struct Comparison {
    /// Each cluster's write at the first revision where they differ. A side is `None` if it has no
    /// relevant write there.
    pub parted: Option<(Option<WriteRecord>, Option<WriteRecord>)>,
    /// Objects that exist only in the first cluster.
    pub only_one: Truncated<(&'static KindInfo, Key)>,
    /// Objects that exist only in the second cluster.
    pub only_other: Truncated<(&'static KindInfo, Key)>,
    /// Objects that exist in both clusters but differ.
    pub differ: Truncated<Difference>,
}

/// An object that differs. Versions, UIDs and timestamps are listed only if the clusters differ in
/// nothing else.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// The object's kind.
    pub kind: &'static KindInfo,
    /// The object's namespace and name.
    pub key: Key,
    /// The changed fields. `before` is the value in the first cluster, and `after` in the second.
    pub fields: Vec<Change>,
}

/// A truncated list with its full length.
#[derive(Clone, Debug)]
pub struct Truncated<T> {
    /// The first items.
    pub first: Vec<T>,
    /// The total number of items.
    pub count: usize,
}

impl<T> Default for Truncated<T> {
    fn default() -> Truncated<T> {
        Truncated { first: Vec::new(), count: 0 }
    }
}

impl<T> Truncated<T> {
    fn add(&mut self, item: T) {
        self.count += 1;
        if self.first.len() < OBJECTS_MAX {
            self.first.push(item);
        }
    }
}

impl Comparison {
    /// Returns whether the clusters have no differences.
    pub fn is_empty(&self) -> bool {
        self.parted.is_none()
            && self.only_one.count + self.only_other.count + self.differ.count == 0
    }
}

/// Compares two clusters, typically two branches of a run at the same time.
pub fn compare(one: &Cluster, other: &Cluster) -> Comparison {
    let mut found = Comparison { parted: first_divergence(one, other), ..Comparison::default() };
    let mut noise_only = Truncated::default();
    let all = Range::all();
    let (mut left, mut right) = (objects(one, &all).peekable(), objects(other, &all).peekable());
    loop {
        let order = match (left.peek(), right.peek()) {
            (Some(a), Some(b)) => a.key.cmp(&b.key),
            (Some(_), None) => std::cmp::Ordering::Less,
            (None, Some(_)) => std::cmp::Ordering::Greater,
            (None, None) => break,
        };
        let a = if order.is_le() { left.next() } else { None };
        let b = if order.is_ge() { right.next() } else { None };
        match (a, b) {
            (Some(a), Some(b)) if !a.value.same_as(&b.value) => {
                let (kind, key) = name(&a.value);
                let all = changes(&a.value.to_json(), &b.value.to_json(), FIELDS_MAX);
                let (noise, fields): (Vec<_>, Vec<_>) =
                    all.into_iter().partition(|change| is_noise(&change.path));
                if !fields.is_empty() {
                    found.differ.add(Difference { kind, key, fields });
                } else if !noise.is_empty() {
                    noise_only.add(Difference { kind, key, fields: noise });
                }
            }
            (Some(a), None) => found.only_one.add(name(&a.value)),
            (None, Some(b)) => found.only_other.add(name(&b.value)),
            _ => {}
        }
    }
    if found.only_one.count + found.only_other.count + found.differ.count == 0 {
        found.differ = noise_only;
    }
    found
}

fn name(object: &Object) -> (&'static KindInfo, Key) {
    (object.info(), Key::of(object.meta()))
}

/// Returns the stored objects in etcd key order, except Events and Leases.
fn objects<'a>(cluster: &'a Cluster, all: &'a Range) -> impl Iterator<Item = &'a KeyValue<Object>> {
    let all = cluster.server().etcd().store().iter(all).map(|kv| &**kv);
    all.filter(|kv| !IGNORED_KINDS.contains(&kv.value.info().kind))
}

/// Finds the oldest revision at which the two write ledgers differ, ignoring Events and Leases.
fn first_divergence(
    one: &Cluster,
    other: &Cluster,
) -> Option<(Option<WriteRecord>, Option<WriteRecord>)> {
    let (mut left, mut right) =
        (one.server().writes().peekable(), other.server().writes().peekable());
    let mut parted = None;
    // Stop at the end of the shorter ledger. Older records are assumed to predate the fork.
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        let newest = a.revision.max(b.revision);
        let a = left.next_if(|write| write.revision == newest);
        let b = right.next_if(|write| write.revision == newest);
        let same = |a: &WriteRecord, b: &WriteRecord| {
            (a.time, a.verb, a.kind, &a.key) == (b.time, b.verb, b.kind, &b.key)
        };
        let is_same = a.zip(b).is_some_and(|(a, b)| same(a, b));
        let [a, b] = [a, b].map(|write| write.filter(|a| !IGNORED_KINDS.contains(&a.kind.kind)));
        if !is_same && a.or(b).is_some() {
            parted = Some((a, b));
        }
    }
    parted.map(|(a, b)| (a.cloned(), b.cloned()))
}
