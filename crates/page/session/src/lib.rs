//! The application layer: runs a simulated cluster and serves the page's commands.
//!
//! [`Host`] is sans-IO. Its owner passes in commands and the wall-clock time, and delivers its
//! messages, so it can be tested natively. The `worker` crate connects it to the browser.

mod actions;
mod apply;
mod branch;
mod browser;
mod classroom;
#[cfg(test)]
mod classroom_tests;
mod comparison;
#[cfg(test)]
mod compat_tests;
mod course_files;
mod crash_record;
#[cfg(test)]
mod cron_job_tests;
mod decisions;
mod downloads;
mod editor;
#[cfg(test)]
mod examples_tests;
#[cfg(test)]
mod extension_tests;
#[cfg(test)]
mod fault_injection_tests;
mod faults;
mod feed;
mod follow;
#[cfg(test)]
mod follow_tests;
mod futures;
mod goal_markers;
mod history_view;
mod host;
#[cfg(test)]
mod host_tests;
mod import;
#[cfg(test)]
mod large_cluster_tests;
#[cfg(test)]
mod largest_scenario_tests;
mod lesson_control;
mod lesson_editor;
mod lesson_forecast;
#[cfg(test)]
mod lesson_tests;
mod link_contents;
mod milestones;
mod opening;
mod playback;
#[cfg(test)]
mod pod_timeline_tests;
mod progress;
mod questions;
#[cfg(test)]
mod questions_tests;
#[cfg(test)]
mod replay_tests;
mod replica;
mod requests;
mod resilience;
mod resources;
mod resume;
mod run;
mod saving;
#[cfg(test)]
mod saving_tests;
mod scene;
mod sliced_seek;
mod source;
pub mod still;
mod suspend_data;
mod terminal;
mod time_travel;
#[cfg(test)]
mod time_travel_tests;
#[cfg(test)]
mod true_pictures;
mod tutorial;
mod values;
#[cfg(test)]
mod values_tests;
mod why;
mod workspace;

pub use crash_record::CrashRecord;
pub use host::{Host, Next};

i18n::catalog!(
    "../../..",
    "session-actions",
    "session-browser",
    "session-editor",
    "session-notices",
    "session-resilience",
    "session-timeline",
    "session-tutorial",
    "session-why"
);
