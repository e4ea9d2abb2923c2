//! What a request needs of etcd: whoever runs several members of it knows by that what has to wait for them.

use api::wire::{Request, Verb};

use crate::registry;

/// What a request needs of etcd.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// Nothing: it is about the server itself, or the server's cache is good enough.
    Nothing,
    /// The newest state.
    Read,
    /// To change something.
    Write,
}

impl Needs {
    /// The needs of a part's request.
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
