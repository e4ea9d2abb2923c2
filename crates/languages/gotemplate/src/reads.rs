//! Records which parts of a map the templates use.

use std::cell::RefCell;
use std::rc::Rc;

use base::{BTreeSet, Str};

/// The paths that were read through a reference from [`Dict::observed`](crate::Dict::observed).
/// Clones share them.
#[derive(Clone, Default)]
pub struct Reads(Rc<RefCell<BTreeSet<Vec<Str>>>>);

impl Reads {
    /// Returns whether the value at a path was read, by itself or as part of a whole map.
    pub fn covers(&self, path: &[Str]) -> bool {
        let paths = self.0.borrow();
        (0..=path.len()).any(|length| paths.contains(&path[..length]))
    }
}

/// Where the reads of one map are recorded.
pub(crate) struct Observer {
    reads: Reads,
    /// The keys that lead to the map.
    path: Vec<Str>,
}

impl Observer {
    pub(crate) fn new(reads: &Reads) -> Observer {
        Observer { reads: reads.clone(), path: Vec::new() }
    }

    /// Returns the observer of the value under a key.
    pub(crate) fn below(&self, key: &str) -> Observer {
        let mut path = self.path.clone();
        path.push(key.into());
        Observer { reads: self.reads.clone(), path }
    }

    /// Records that the whole value was read.
    pub(crate) fn record(&self) {
        self.reads.0.borrow_mut().insert(self.path.clone());
    }
}
