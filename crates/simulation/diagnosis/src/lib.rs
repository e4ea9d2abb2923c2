//! Answers "what is wrong?" for every view of a cluster.
//!
//! [`findings`] turns the evidence that components recorded, and the cluster's state, into a chain
//! from a symptom to its deepest known [`Cause`]. [`explain`] puts a chain into words,
//! [`problems::scan`] lists the objects that need one, and [`fixes`] offers commands that worked on
//! a fork. [`findings_and_risks`] also looks for faults that no traffic has exposed yet.
//! [`diagnose`] adds the symptoms that no rule explains, and alone decides that an object is healthy.
//!
//! A rule never parses a message. Where the evidence names no deciding input, the cause is unknown.

mod access;
pub mod addresses;
mod built_images;
mod cause;
mod chain;
pub mod commands;
mod failures;
mod field_ref;
mod finding;
pub mod fixes;
mod health;
mod hints;
pub mod inside;
pub mod lookup;
mod path;
pub mod problems;
mod references;
mod revision;
mod risks;
mod rules;
mod scope;
mod secrets;
pub mod suggest;
mod unsimulated;
pub mod verdict;
mod wording;

pub use access::is_allowed;
pub use cause::{Cause, NodeFault, PolicyFlaw, Severity};
pub use chain::{findings, findings_of, is_derived, root_failure};
pub use failures::churn::is_repetition;
pub use field_ref::{FieldRef, FieldRefError};
pub use finding::{Finding, Observation, Stage};
pub use health::diagnose;
pub use path::{Path, PathError, Step, names as item_names};

pub use risks::findings_and_risks;
pub use rules::ingresses::{Backend, backends};
pub use rules::refusals::{describe_refusal, has_unrepaired_failure};
pub use rules::requests::{Visit, of_visit};
pub use rules::services::{intended_workload, selects_member};
pub use scope::unchecked;
pub use secrets::hide_secrets;
pub use unsimulated::unsimulated;
pub use verdict::{ServiceFault, ServiceVerdict as ServiceHealth, is_for_monitoring, pod_status};
pub use wording::{
    Explanation, certificate_problem, elaborate, explain, filter_text, listed, qualified_name,
    sentence,
};

i18n::catalog!("../../..", "diagnosis");
