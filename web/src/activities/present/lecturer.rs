//! The content of the notes window: everything that concerns only the lecturer.

use i18n::t;
use protocol::minutes_to_present;
use yew::prelude::*;

use super::timer::Timer;
use super::{controls, notes, notices};
use crate::page::{Bus, LectureState, Page};
use crate::places::share::LocalAddress;
use crate::runs::location::here;
use crate::widgets::toast::toasts;

/// Renders the timer and the notices, the speaker notes, and then the hints and a scene's timeline.
pub fn notes_window_content(page: &Page, bus: &Bus) -> Html {
    let minutes_left = page.lecture().and_then(minutes_left);

    html! {
        <>
            <header class="notes-top">
                <Timer {minutes_left} />
                if let Some(warning) = notices::warning(page) {
                    <p class="notes-warning" role="status">{ warning }</p>
                }
                { for page.lecture().map(notes::cue) }
            </header>
            { notes::of_presentation(page) }
            <div class="notes-hints quiet">
                <p>{ t!("present-hint") }</p>
                { for LocalAddress::of(&here()).map(LocalAddress::hint) }
            </div>
            if page.lecture().is_some() {
                <footer class="notes-timeline">{ controls::slider(page) }</footer>
            }
            { toasts(page, bus) }
        </>
    }
}

/// Estimates the rest of a built-in lecture. Nothing is known about the pace of a user's own slides.
fn minutes_left(lecture: &LectureState) -> Option<usize> {
    if lecture.is_from_notes || lecture.is_scene_file(lecture.position.slide) {
        return None;
    }
    Some(minutes_to_present(lecture.presses_left()))
}
