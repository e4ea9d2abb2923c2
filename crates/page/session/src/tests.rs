//! Tests that span several modules and look inside the host, and the helpers that they share.
//!
//! Tests that need only the public API are in `tests/it`.

mod background_jobs;
pub(crate) mod classroom;
pub(crate) mod compat;
mod cron_job;
mod dashboard;
mod examples;
mod fault_injection;
mod follow;
mod host;
mod inspector_problems;
mod largest_scenario;
mod lesson;
mod offered_commands;
mod oracle;
mod own_workloads;
pub(crate) mod page;
mod pod_timeline;
mod problems;
mod questions;
mod replay;
mod saving;
mod stories;
mod story_links;
mod subject;
mod time_travel;
mod true_pictures;
mod values;
mod why_tab;
