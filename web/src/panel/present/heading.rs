//! The header of Present mode: the title, one sentence and the audience's QR code.

use i18n::t;
use yew::prelude::*;

use super::qr;
use crate::page::{Bus, Page};
use crate::panel::futures;

/// Renders the area.
pub fn heading(page: &Page, bus: &Bus) -> Html {
    let sentence = sentence(page);

    html! {
        <header class="present-heading">
            <div>
                <h1>{ if page.run.time.futures().is_some() { t!("futures-heading", title = title(page)) } else { title(page) } }</h1>
                <p id="told" role="status" class={classes!(is_long(&sentence).then_some("long"))}>{ sentence }</p>
            </div>
            { qr::corner(page, bus) }
        </header>
    }
}

pub(super) fn title(page: &Page) -> String {
    if let Some(lecture) = page.lecture() {
        return lecture.slide().map(|slide| slide.title.clone()).unwrap_or_default();
    }

    let lesson = page.activity.lesson().map(|lesson| lesson.card.title.clone());
    lesson.unwrap_or_else(|| page.view.row().title.text().into())
}

/// Returns the caption: it describes a Follow hop, a scene's step, or else the whole diagram.
pub fn sentence(page: &Page) -> String {
    if page.lecture().and_then(|lecture| lecture.slide()).is_some_and(|it| it.scene.is_none()) {
        return String::new();
    }
    if let Some(story) = page.run.time.story() {
        return story.stops[story.at as usize].text.clone();
    }
    let futures = page.run.time.futures();
    let is_users = futures.is_some_and(|futures| !futures.is_scripted);
    if let Some(sentence) = page.scene_sentence().filter(|_| !is_users) {
        return sentence.to_owned();
    }
    if let Some(futures) = futures {
        return futures::sentence(futures);
    }

    let summary = page.board(page.view).answer.text.clone();
    match page.present.presentation.now() {
        Some(bookmark) => format!("{}. {summary}", bookmark.name),
        None => summary,
    }
}

/// Returns whether a sentence needs two lines, and so smaller type.
fn is_long(sentence: &str) -> bool {
    const LINE_CHARS_MAX: usize = 88;
    sentence.chars().count() > LINE_CHARS_MAX
}
