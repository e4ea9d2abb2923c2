//! The application layer: runs a simulated cluster and serves the page's commands.
//!
//! [`Host`] is sans-IO. Its owner passes in commands and the wall-clock time, and delivers its
//! messages, so it can be tested natively. The `worker` crate connects it to the browser.

mod actions;
mod apply;
#[cfg(test)]
mod author_tests;
mod authoring;
mod bench;
mod branch;
#[cfg(test)]
mod class_tests;
mod classroom;
mod comparison;
mod crash_record;
#[cfg(test)]
mod crowds_tests;
#[cfg(test)]
mod drafts_tests;
mod editor;
mod faults;
mod feed;
#[cfg(test)]
mod firings_tests;
mod follow;
#[cfg(test)]
mod follow_tests;
mod goal_markers;
#[cfg(test)]
mod harms_tests;
mod history_view;
mod host;
#[cfg(test)]
mod host_tests;
mod milestones;
mod playback;
mod questions;
#[cfg(test)]
mod races_tests;
mod requests;
mod resume;
mod run;
#[cfg(test)]
mod situations_tests;
mod sliced_seek;
mod source;
#[cfg(test)]
mod talk_tests;
mod terminal;
mod time_travel;
mod values;
#[cfg(test)]
mod values_tests;
#[cfg(test)]
mod walk_tests;
mod why;

pub use crash_record::CrashRecord;
pub use host::{Host, Next};

i18n::catalog!(
    "../..",
    "session-actions",
    "session-editor",
    "session-notices",
    "session-timeline",
    "session-why"
);
