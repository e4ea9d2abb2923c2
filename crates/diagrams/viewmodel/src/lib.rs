//! Turns cluster changes into incremental diagram updates for the page.
//!
//! [`Views`] receives every watch event, every write with its cause, every network request, and the
//! effects of faults on nodes and components. From these it maintains the subscribed diagrams and
//! produces frames. A frame contains only what changed since the previous one, and its size is
//! bounded regardless of the cluster's size.
//!
//! The code that runs a cluster feeds [`Views`] and provides a [`Source`] to [`inspect`]. Problems
//! and their causes come from the `diagnosis` crate.

mod absence;
mod activity_log;
mod aftermath;
mod canvas;
mod changes;
mod diagrams;
mod examples;
mod external;
mod facts;
mod find;
mod handles;
mod infra;
mod inspect;
mod item;
mod logs;
mod memory;
mod messages;
mod old_paths;
mod order;
mod pod_lifecycles;
mod probes;
mod problems;
mod resources;
mod scale_up;
mod service_requests;
mod status;
mod story;
mod subject;
mod terminating;
mod trace;
mod traffic;
mod unexposed;
mod verdicts;
mod views;
#[cfg(test)]
mod views_tests;
mod words;
mod world;
mod write_markers;

pub use base::words::abbreviate;
pub use diagrams::drawn_kinds;
pub use diagrams::inside::{Cursor, DecisionSource};
pub use examples::EXAMPLES_URL;
pub use facts::{Assumption, Facts, NoFacts, Usage};
pub use infra::{Component, Infra, Machine, Member};
pub use inspect::{
    Source, Write, explain, inspect, inspect_with, is_kubectl, object_key_of, open_actions, who,
};
pub use item::{
    DEFINED, component_key, key_of, kind_of, parse_component_key, reference, subject_of,
};
pub use old_paths::*;
pub use pod_lifecycles::LifecycleEvent;
pub use probes::{Probe, Probed};
pub use problems::ObjectProblem;
pub use resources::{Column, TableSource};
pub use status::pod_state;
pub use story::{ChangeTracker, of_request};
pub use trace::{rule_without_comment, trace};
pub use views::{HistorySnapshot, Views};

i18n::catalog!(
    "../../..",
    "viewmodel-application",
    "viewmodel-workloads",
    "viewmodel-network",
    "viewmodel-shop",
    "viewmodel-config",
    "viewmodel-handles",
    "viewmodel-cluster",
    "viewmodel-inside-api",
    "viewmodel-inside-controllers",
    "viewmodel-inside-pods",
    "viewmodel-inside-requests",
    "viewmodel-examples",
    "viewmodel-inspector",
    "viewmodel-why",
    "viewmodel-problems",
    "viewmodel-assumptions",
    "viewmodel-follow"
);
