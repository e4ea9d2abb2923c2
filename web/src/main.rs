//! The Yew front end. It renders what the simulator worker sends, and turns user input into worker
//! commands.
//!
//! It has no Kubernetes logic. [`page`] holds the state, the `diagram` crate computes the layout,
//! and [`canvas`] and [`panel`] render the interface.

mod about;
mod app;
mod autosave;
mod backup;
mod board;
mod canvas;
mod clipboard;
mod connection;
mod deferred;
mod display;
mod early_message;
mod field;
mod figure;
mod frame_pacing;
mod handover;
mod icon;
mod import;
mod js;
mod keys;
mod language;
mod lms;
mod navigation;
mod notice_action;
mod page;
mod panel;
mod presentation;
mod prompt;
mod query;
mod readline;
mod roving_tabindex;
mod run_address;
mod saved_runs;
mod saving;
mod select;
mod status_icon;
mod storage;
mod stored_files;
mod student;
mod theme;
mod timeline;
mod track;
mod unanswered;
mod window_events;
mod worker_handle;

i18n::catalog!(
    "..",
    "web-author",
    "web-browser",
    "web-class",
    "web-details",
    "web-futures",
    "web-guide",
    "web-page",
    "web-present",
    "web-panels",
    "web-problems",
    "web-workspace",
    "web-diagram",
    "web-timeline",
    "web-share",
    "web-storage",
    "web-tutorial",
    "web-learn"
);

fn main() {
    deferred::install();
    if query::is_figure() {
        deferred::SCENE.run(figure::render);
        return;
    }
    run_address::migrate();
    theme::show(theme::current());
    yew::Renderer::<app::App>::new().render();
}
