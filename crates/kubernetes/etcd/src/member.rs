//! An etcd member: a replica of the store, and the watches of its clients.
//!
//! Upstream: `server/etcdserver/server.go` in etcd.

use crate::{Command, Outcome, Store, Watches};

/// A member, which applies committed commands in order. Its watches are not replicated.
#[derive(Clone, Debug)]
pub struct Member<V> {
    store: Store<V>,
    watches: Watches<V>,
    applied: u64,
}

impl<V: Clone> Member<V> {
    /// Creates a member from `store`, with no watches.
    pub fn new(store: Store<V>) -> Member<V> {
        Member { store, watches: Watches::default(), applied: 0 }
    }

    /// Applies the next committed command and notifies the watches.
    pub fn apply(&mut self, command: Command<V>) -> Outcome<V> {
        self.applied += 1;
        let number = self.store.history().next();
        let outcome = self.store.apply(command);
        self.watches.publish(&self.store, number);
        outcome
    }

    /// Returns the number of commands applied.
    pub fn applied(&self) -> u64 {
        self.applied
    }

    /// Returns the member's replica of the store.
    pub fn store(&self) -> &Store<V> {
        &self.store
    }

    pub(crate) fn store_mut(&mut self) -> &mut Store<V> {
        &mut self.store
    }

    /// Borrows the store immutably and the watches mutably.
    pub fn parts(&mut self) -> (&Store<V>, &mut Watches<V>) {
        (&self.store, &mut self.watches)
    }
}
