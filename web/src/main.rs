//! The Yew front end. It renders what the simulator worker sends, and turns user input into worker
//! commands.
//!
//! It has no Kubernetes logic, and the `diagram` crate computes the layouts. Its modules are layers.
//! From the bottom up, each imports only those before it:
//!
//! - [`platform`]: the browser's APIs, and the marker for code that loads later.
//! - [`kit`]: small parts that need no state, such as icons, fields and formats.
//! - [`gate`]: the review of everything that leaves the browser.
//! - [`worker`]: the simulator's Web Worker and its messages.
//! - [`runs`]: the addresses of runs, and their saved copies.
//! - [`page`]: the page's state, its reducer, and the [`Bus`](page::Bus) that leads to both it and the worker.
//! - [`operations`]: what the controls of several places do, such as opening a run.
//! - [`connection`]: routes commands and messages between the worker and the state.
//! - [`widgets`]: components that several places show.
//! - [`places`]: one module for each place on the screen. A place doesn't import another place.
//! - [`activities`]: learning, presenting, tutorials, writing a lesson and teaching.
//! - [`app`]: arranges the places and activities.
//! - [`figure`]: the smaller root for a diagram that is embedded in an article.
//!
//! When two places need the same thing, move it down, or let `app` pass it to both.
//!
//! Only two modules know a little about Kubernetes, which `tidy` can't see: the fault menu predicts the
//! effects of faults in nodes and components, and the first visit's tour builds two kubectl commands.
//!
//! To add a panel:
//! 1. Add its messages to `Command` and `Message` in `protocol`, and answer them in `session`, from
//!    `Host::execute`.
//! 2. Put its state in [`page`], and route its messages in `page/messages.rs`.
//! 3. Put its component in [`places`] or [`activities`], and render it through `deferred::panel` in
//!    `app/tabs.rs` or `app/panes.rs`. A new tab also goes in `page/layout.rs` and
//!    `widgets/tab_bar.rs`.
//! 4. List it in `places/more/find/commands.rs`, so that Find offers it.

mod activities;
mod app;
mod connection;
mod figure;
mod gate;
mod kit;
mod operations;
mod page;
mod places;
mod platform;
mod runs;
mod widgets;
mod worker;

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
    platform::deferred::install();
    if platform::query::is_figure() {
        platform::deferred::SCENE.run(figure::render);
        return;
    }
    runs::run_address::migrate();
    platform::theme::show(platform::theme::current());
    yew::Renderer::<app::App>::new().render();
}
