//! The header of Present mode: the title, one sentence and the audience's QR code.

use i18n::t;
use protocol::{Phrase, StageOutline};
use yew::prelude::*;

use super::{choices, goal, qr};
use crate::page::{Bus, LiveSentence, Page};
use crate::places::diagram::futures;
use crate::widgets::guide_links;

/// The longest title that fits in the largest type.
const TITLE_CHARS_MAX: usize = 35;

/// Renders the area.
pub fn heading(page: &Page, bus: &Bus) -> Html {
    let sentence = sentence(page);
    let title = title(page);
    let title =
        if page.run.time.futures().is_some() { t!("futures-heading", title) } else { title };
    let has_long_title = title.chars().count() > TITLE_CHARS_MAX;
    let has_own_title = page.present.lecture.text_slide().is_some_and(|slide| slide.is_slide);

    html! {
        <header class={classes!("present-heading", has_long_text(page).then_some("grows"))}>
            <div>
                <h1 class={classes!("present-title", has_own_title.then_some("unseen"), has_long_title.then_some("long"))}>{ title }</h1>
                <p id="told" role="status" class={classes!(is_long(&sentence).then_some("long"))}>{ colored_sentence(page) }</p>
            </div>
            { for page.activity.scene().and_then(|scene| guide_links::scene_chapter(scene.address.scene)) }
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

/// Returns the caption: it describes a Follow hop, a scene's stage, or else the whole diagram.
pub fn sentence(page: &Page) -> String {
    if page.lecture().and_then(|lecture| lecture.text_slide()).is_some() {
        return String::new();
    }
    if let Some(story) = page.run.time.story() {
        return story.stops[story.at as usize].text.clone();
    }
    if let Some(stage) = described_stage(page) {
        let answer = goal::sentence(page).or_else(|| choices::explanation(page));
        return answer.unwrap_or_else(|| stage.text());
    }
    if let Some(futures) = page.run.time.futures() {
        return futures::sentence(futures);
    }

    let summary = page.board(page.view).answer.text.clone();
    match (page.live_sentence(), page.present.presentation.now()) {
        (LiveSentence::ExitCode(code), _) => t!("present-command-failed", code),
        (_, Some(bookmark)) => format!("{}. {summary}", bookmark.name),
        (LiveSentence::Nothing, None) => String::new(),
        (LiveSentence::Summary, None) => summary,
    }
}

/// Renders the caption. The words that name parts of the diagram have the colors of those parts.
pub fn colored_sentence(page: &Page) -> Html {
    let text = sentence(page);
    let Some(stage) = described_stage(page).filter(|stage| stage.text() == text) else {
        return html! { <span>{ text }</span> };
    };

    let phrase = |(phrase, color): (&Phrase, Option<usize>)| match color {
        Some(color) => html! { <b class={format!("part-{color}")}>{ &phrase.text }</b> },
        None => Html::from(phrase.text.clone()),
    };
    html! { <span>{ for stage.colored_phrases().map(phrase) }</span> }
}

/// Returns the current stage, unless Follow or the user's own comparison has taken its place.
pub(super) fn described_stage(page: &Page) -> Option<&StageOutline> {
    let time = &page.run.time;
    if time.story().is_some() || time.futures().is_some_and(|futures| !futures.is_scripted) {
        return None;
    }
    page.prepared_stage()
}

/// Returns whether one of the user's scenes has more text than a heading of the usual height can hold.
pub fn has_long_text(page: &Page) -> bool {
    let is_own =
        page.activity.scene().is_some_and(|it| it.address.scene >= protocol::FIRST_OWN_SCENE);
    is_own && described_stage(page).is_some() && is_long(&sentence(page))
}

/// Returns whether a sentence needs two lines, and so smaller type.
fn is_long(sentence: &str) -> bool {
    sentence.chars().count() > StageOutline::LINE_CHARS_MAX
}
