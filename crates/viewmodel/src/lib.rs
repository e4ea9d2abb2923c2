//! Changes of the cluster and subscriptions to view operations.
//!
//! [`Views`] hears every change of an object, every write with its cause, every request that was
//! made, and
//! what faults did to machines and parts. From that it keeps the diagrams the page subscribed to,
//! and hands
//! out operations: what changed since the last frame, nothing twice, bounded however large the
//! cluster is.
//!
//! The crate knows API objects, not the cluster: whoever runs one feeds [`Views`] and lends a
//! [`Source`] to
//! [`inspect`].

mod canvas;
mod diagrams;
mod facts;
mod find;
mod infra;
mod inspect;
mod item;
mod memory;
mod news;
mod order;
mod probes;
mod races;
mod status;
mod story;
mod tickets;
mod trace;
mod traffic;
mod views;
#[cfg(test)]
mod views_tests;
mod visits;
mod words;
mod world;

pub use facts::{Facts, NoFacts, Usage};
pub use infra::{Component, Infra, Machine, Member};
pub use inspect::{Source, Write, explain, inspect, who};
pub use item::{DEFINED, key_of, key_of_part, kind_of, part_of_key, reference, subject_of};
pub use probes::{Probe, Probed};
pub use races::LifecycleEvent;
pub use status::pod_state;
pub use story::{Thread, of_request};
pub use trace::{bare, trace};
pub use views::{Remembered, Views};

i18n::catalog!(
    "../..",
    "viewmodel-workloads",
    "viewmodel-network",
    "viewmodel-config",
    "viewmodel-cluster",
    "viewmodel-inspector",
    "viewmodel-why",
    "viewmodel-follow"
);
