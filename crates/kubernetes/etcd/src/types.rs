//! Key-value pairs and change events.

use crate::LeaseId;
use base::Str;
use std::sync::Arc;

/// One version of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyValue<V> {
    /// The key.
    pub key: Str,
    /// The value written at `mod_revision`.
    pub value: V,
    /// The revision at which the key was last created.
    pub create_revision: i64,
    /// The revision of the last put.
    pub mod_revision: i64,
    /// The number of puts since the key was created, starting at 1.
    pub version: i64,
    /// The lease that the key is attached to, or [`LeaseId::NONE`].
    pub lease: LeaseId,
}

/// A change to one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<V> {
    /// The key that changed.
    pub key: Str,
    /// The revision of the change; the events of one transaction share it.
    pub revision: i64,
    /// The new key-value pair, or `None` if the key was deleted.
    pub kv: Option<Arc<KeyValue<V>>>,
    /// The previous key-value pair, or `None` if the key was created.
    pub prev_kv: Option<Arc<KeyValue<V>>>,
}

impl<V> Event<V> {
    /// Returns `true` if the change created the key.
    pub fn is_create(&self) -> bool {
        self.kv.is_some() && self.prev_kv.is_none()
    }

    /// Returns `true` if the change deleted the key.
    pub fn is_delete(&self) -> bool {
        self.kv.is_none()
    }
}
