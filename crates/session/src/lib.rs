//! The application layer: runs a simulated cluster and serves the page's commands.
//!
//! [`Host`] is sans-IO. Its owner passes in commands and the wall-clock time, and delivers its
//! messages, so it can be tested natively. The `worker` crate connects it to the browser.

mod aims;
mod apply;
mod author;
#[cfg(test)]
mod author_tests;
mod bench;
mod beside;
mod branch;
mod class;
#[cfg(test)]
mod class_tests;
#[cfg(test)]
mod crowds_tests;
mod deeds;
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
#[cfg(test)]
mod harms_tests;
mod host;
#[cfg(test)]
mod host_tests;
mod milestones;
mod pace;
#[cfg(test)]
mod races_tests;
mod record;
mod requests;
mod resume;
mod run;
#[cfg(test)]
mod situations_tests;
mod source;
mod talk;
#[cfg(test)]
mod talk_tests;
mod terminal;
mod trip;
mod values;
#[cfg(test)]
mod values_tests;
mod walk;
#[cfg(test)]
mod walk_tests;
mod way;
mod written;

pub use host::{Host, Next};
pub use record::Record;

i18n::catalog!(
    "../..",
    "session-actions",
    "session-editor",
    "session-notices",
    "session-timeline",
    "session-why"
);
