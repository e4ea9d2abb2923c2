//! Two clusters side by side: where their runs parted, and what is different since.

use api::Object;
use api::object::{Key, KindInfo};
use apiserver::ledger::WriteRecord;
use cluster::Cluster;
use etcd::{KeyValue, Range};

use crate::change::{Change, changes, is_noise};

/// So many objects are listed of each sort.
const OBJECTS_MAX: usize = 200;
/// So many fields of an object are looked at.
const FIELDS_MAX: usize = 64;
/// They come and go by themselves.
const RESTLESS: [&str; 2] = ["Event", "Lease"];

/// What differs between two clusters. Events and leases are left out.
#[derive(Clone, Debug, Default)]
pub struct Comparison {
    /// The first write that only one has made, or that both have made otherwise; on each side, if it has one there.
    pub parted: Option<(Option<WriteRecord>, Option<WriteRecord>)>,
    /// Objects that only the first has.
    pub only_one: Listed<(&'static KindInfo, Key)>,
    /// Objects that only the other has.
    pub only_other: Listed<(&'static KindInfo, Key)>,
    /// Objects that both have, and not alike.
    pub differ: Listed<Difference>,
}

/// An object that differs, and its fields. Where nothing else differs at all, these are versions, identities and times.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// The object's kind.
    pub kind: &'static KindInfo,
    /// The object.
    pub key: Key,
    /// Its fields: `before` is the value in the first cluster, `after` that in the other.
    pub fields: Vec<Change>,
}

/// A list that ends somewhere.
#[derive(Clone, Debug)]
pub struct Listed<T> {
    /// The first of them.
    pub first: Vec<T>,
    /// How many there are in all.
    pub count: usize,
}

impl<T> Default for Listed<T> {
    fn default() -> Listed<T> {
        Listed { first: Vec::new(), count: 0 }
    }
}

impl<T> Listed<T> {
    fn add(&mut self, item: T) {
        self.count += 1;
        if self.first.len() < OBJECTS_MAX {
            self.first.push(item);
        }
    }
}

impl Comparison {
    /// Whether both are alike.
    pub fn is_empty(&self) -> bool {
        self.parted.is_none()
            && self.only_one.count + self.only_other.count + self.differ.count == 0
    }
}

/// Compares two clusters, as two branches of a run at one moment.
pub fn compare(one: &Cluster, other: &Cluster) -> Comparison {
    let mut found = Comparison { parted: parting(one, other), ..Comparison::default() };
    let mut restless = Listed::default();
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
                    restless.add(Difference { kind, key, fields: noise });
                }
            }
            (Some(a), None) => found.only_one.add(name(&a.value)),
            (None, Some(b)) => found.only_other.add(name(&b.value)),
            _ => {}
        }
    }
    if found.only_one.count + found.only_other.count + found.differ.count == 0 {
        found.differ = restless;
    }
    found
}

fn name(object: &Object) -> (&'static KindInfo, Key) {
    (object.info(), Key::of(object.meta()))
}

/// Everything that is stored, in the order of the store's keys.
fn objects<'a>(cluster: &'a Cluster, all: &'a Range) -> impl Iterator<Item = &'a KeyValue<Object>> {
    let all = cluster.server().etcd().store().iter(all).map(|kv| &**kv);
    all.filter(|kv| !RESTLESS.contains(&kv.value.info().kind))
}

/// The oldest write of either ledger that the other does not have, but for those that come and go by themselves.
fn parting(one: &Cluster, other: &Cluster) -> Option<(Option<WriteRecord>, Option<WriteRecord>)> {
    let (mut left, mut right) =
        (one.server().writes().peekable(), other.server().writes().peekable());
    let mut parted = None;
    // What only one of them remembers is older than what both do, and was there before they parted.
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        let newest = a.revision.max(b.revision);
        let a = left.next_if(|write| write.revision == newest);
        let b = right.next_if(|write| write.revision == newest);
        let same = |a: &WriteRecord, b: &WriteRecord| {
            (a.time, a.verb, a.kind, &a.key) == (b.time, b.verb, b.kind, &b.key)
        };
        let is_same = a.zip(b).is_some_and(|(a, b)| same(a, b));
        let [a, b] = [a, b].map(|write| write.filter(|a| !RESTLESS.contains(&a.kind.kind)));
        if !is_same && a.or(b).is_some() {
            parted = Some((a, b));
        }
    }
    parted.map(|(a, b)| (a.cloned(), b.cloned()))
}
