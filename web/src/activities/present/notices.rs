//! What the lecturer has to know before the next press.

use i18n::t;

use crate::kit::display::minutes;
use crate::page::{Move, Page, Screen};

/// Returns the [`warning`] for the projector, which shows it only while there is no notes window.
pub fn projected_warning(page: &Page) -> Option<String> {
    if page.present.has_notes_window { None } else { warning(page) }
}

/// Returns what Next is going to undo, or why there is no Next.
pub fn warning(page: &Page) -> Option<String> {
    let status = page.activity.scene()?.status;
    let lecture = page.lecture()?;
    let Some(next) = lecture.target(Move::Next) else {
        // The reader's scene pane and a single scene file aren't lectures, so they announce no end.
        if lecture.is_from_notes && page.visit.is_none()
            || lecture.is_scene_file(lecture.position.slide)
        {
            return None;
        }
        let has_ended = status.is_finished && page.screen() == Screen::Present;
        let has_more = lecture.slide_range().end < lecture.deck.slides.len();
        let text = if has_more { t!("present-end-of-first") } else { t!("present-end") };
        return has_ended.then(|| text.into());
    };
    // During Follow, Next goes to the next hop.
    if lecture.request.is_some() || page.run.time.story().is_some() || page.is_scene_live() {
        return None;
    }
    if status.is_improvised {
        return Some(t!("present-next-discards").into());
    }

    let time = minutes(lecture.stage()?.end);
    let rewinds = status.has_run_on && next.slide == lecture.position.slide;
    rewinds.then(|| t!("present-next-rewinds", time))
}
