//! The application layer: runs a simulated cluster and serves the page's commands.
//!
//! [`Host`] is sans-IO. Its owner passes in commands and the wall-clock time, and delivers its
//! messages, so it can be tested natively. The `worker` crate connects it to the browser.
//!
//! The modules are listed in layers, from the bottom up. Each uses only those of earlier layers, which
//! `cargo xtask tidy` enforces.

mod observe;
mod outbox;

mod credentials;

mod run;

mod browser;
mod workspace;

mod downloads;
mod terminal;
mod timeline;

mod storage;

mod activity;
mod import;
mod view;

mod host;

pub mod still;

#[cfg(test)]
mod tests;

pub use credentials::published::{course_warnings, link_warning};
pub use host::{CrashRecord, Host, Next};
pub use observe::faults::of_page as cluster_fault;
pub use observe::problems::ProblemWatcher;
pub use still::scene_check::{SceneCheck, check_scene};
pub use still::scene_preview::preview_scene;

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
