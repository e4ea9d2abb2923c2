//! The page: draws what the worker sends, and asks the worker for what a person does.
//!
//! It holds no Kubernetes logic. State is in [`page`], one view's items in [`board`], their places
//! in
//! the crate `drawing` (pure, tested natively), and everything a person sees in [`stage`] and [`panel`].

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
        // The article has chosen the palette.
        yew::Renderer::<figure::Figure>::new().render();
        return;
    }
    session::migrate();
    theme::show(theme::current());
    yew::Renderer::<app::App>::new().render();
}
