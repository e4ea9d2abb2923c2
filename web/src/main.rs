//! The Yew front end. It renders what the simulator worker sends, and turns user input into worker
//! commands.
//!
//! It has no Kubernetes logic. [`page`] holds the state, the `diagram` crate computes the layout,
//! and [`stage`] and [`panel`] render the interface.

mod about;
mod address;
mod app;
mod back;
mod board;
mod breath;
mod clipboard;
mod field;
mod figure;
mod handed;
mod kept;
mod keys;
mod language;
mod link;
mod lms;
mod mark;
mod page;
mod panel;
mod pick;
mod rove;
mod session;
mod stage;
mod student;
mod theme;
mod timeline;
mod tour;
mod track;
mod wire;
mod words;

i18n::catalog!(
    "..",
    "web-page",
    "web-panels",
    "web-diagram",
    "web-timeline",
    "web-share",
    "web-learn"
);

fn main() {
    if address::is_figure() {
        // The host page chooses the theme.
        yew::Renderer::<figure::Figure>::new().render();
        return;
    }
    session::migrate();
    theme::show(theme::current());
    yew::Renderer::<app::App>::new().render();
}
