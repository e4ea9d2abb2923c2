//! Classifies requests by the etcd access they need, so that a multi-member cluster knows which
//! must wait for quorum.

use api::wire::{Request, Verb};

use crate::registry;

/// The etcd access that a request needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// None: the request is about the server itself or can be served from the watch cache.
    Nothing,
    /// A consistent read.
    Read,
    /// A write.
    Write,
}

impl Needs {
    /// Returns the etcd access that a typed request needs.
    pub fn of(request: &Request) -> Needs {
        let is_review = |row: &registry::Row| row.virtual_create.is_some();
        match &request.verb {
            Verb::Create(_) if registry::of(request.kind).is_some_and(is_review) => Needs::Nothing,
            Verb::Get | Verb::List(_) => Needs::Read,
            _ if request.dry_run => Needs::Read,
            _ => Needs::Write,
        }
    }
}
