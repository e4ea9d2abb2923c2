//! The application layer: runs a simulated cluster and serves the page's commands.
//!
//! [`Host`] is sans-IO. Its owner passes in commands and the wall-clock time, and delivers its
//! messages, so it can be tested natively. The `worker` crate connects it to the browser.

mod actions;
mod apply;
mod apply_messages;
mod branch;
mod browser;
mod classroom;
mod comparison;
mod conceal;
mod course_files;
mod crash_record;
mod decisions;
mod downloads;
mod export_review;
mod faults;
mod feed;
mod folder;
mod follow;
mod futures;
mod goal_markers;
mod history_view;
mod host;
mod import;
mod inspector;
mod lesson_control;
mod lesson_editor;
mod lesson_forecast;
mod lock;
mod manifest_pane;
mod milestones;
mod opening;
mod outputs;
mod playback;
mod problems;
mod progress;
mod questions;
mod requests;
mod resilience;
mod resources;
mod resume;
mod run;
mod saving;
mod scene;
mod scene_recording;
mod second_cluster;
mod sliced_seek;
mod source;
pub mod still;
mod subject;
mod suspend_data;
mod terminal;
#[cfg(test)]
mod tests;
mod time_travel;
mod timer_lookahead;
mod transcript;
mod tutorial;
mod values;
mod why;
mod workspace;

pub use crash_record::CrashRecord;
pub use export_review::published::{course_warnings, link_warning};
pub use faults::of_page as cluster_fault;
pub use host::{Host, Next};
pub use problems::ProblemWatcher;
pub use scene::{SceneCheck, check_scene};

i18n::catalog!(
    "../../..",
    "session-actions",
    "session-browser",
    "session-editor",
    "session-export",
    "session-notices",
    "session-resilience",
    "session-timeline",
    "session-tutorial",
    "session-why"
);
