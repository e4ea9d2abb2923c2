//! kube-scheduler: the queue, the scheduling cycle, the plugins and preemption.
//!
//! Upstream: `pkg/scheduler/`.
//!
//! Known deviations:
//! - Gang scheduling and extenders aren't simulated.
//! - A cycle takes a fixed time, and up to 64 Pods are scheduled at the same instant.
//! - A Pod that is resized in place counts with its new requests immediately.

mod binding;
pub mod cache;
mod candidate;
#[cfg(test)]
mod component_tests;
pub mod cycle;
mod cycle_report;
pub mod decision;
pub mod devices;
mod evidence;
#[cfg(test)]
mod golden_tests;
pub mod hints;
pub mod memo;
#[cfg(test)]
mod memo_tests;
pub mod needs;
pub mod nominees;
pub mod plugins;
pub mod preemption;
pub mod profile;
pub mod queue;
mod report;
mod scheduler;
#[cfg(test)]
mod testing;
pub mod topology;
pub mod volumes;
mod work;

pub use decision::{Decision, NodeReport};
pub use profile::{Config, Profile};
pub use scheduler::Scheduler;
