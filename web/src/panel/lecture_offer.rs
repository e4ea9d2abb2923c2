//! The ways into the built-in scenes: a button in the header, and a banner above the lessons.

use i18n::t;
use protocol::{LECTURES, SCENES};
use yew::prelude::*;

use crate::icon::{self, icon};
use crate::panel::guide_links;
use crate::panel::present::resume_lecture;

/// Returns the title of the lecture with this index in [`LECTURES`].
pub fn title(lecture: usize) -> &'static str {
    if lecture == 0 { t!("lecture-title") } else { t!("lecture-title-running") }
}

/// Returns a click handler that opens the lecture. It works before the deferred code has loaded.
fn on_click() -> Callback<MouseEvent> {
    Callback::from(|_| resume_lecture())
}

/// Renders the header's button. A narrow window has room for only one word.
pub fn button() -> Html {
    html! {
        <button type="button" class="button primary give-lecture" aria-label={t!("lecture-give")} title={t!("lecture-title")} onclick={on_click()}>
            { icon(icon::PLAY) }
            <span class="wide">{ t!("lecture-give") }</span>
            <span class="narrow">{ t!("present-scenes") }</span>
        </button>
    }
}

/// Renders the banner, which leads to the guide. Where there is none, it leads to the lecture.
pub fn banner() -> Html {
    let (summary, action) = match guide_links::contents("button primary") {
        Some(link) => (t!("guide-summary", count = SCENES.len()), link),
        None => (
            t!("lecture-summary", count = LECTURES[0].len()),
            html! { <button type="button" class="button primary" onclick={on_click()}>{ icon(icon::PLAY) }{ t!("lecture-open") }</button> },
        ),
    };

    html! {
        <div class="lecture-banner">
            <p><b>{ t!("lecture-title") }</b>{ " " }<span>{ summary }</span></p>
            { action }
        </div>
    }
}
