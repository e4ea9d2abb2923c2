//! The course's tracks with their progress, and the banner that suggests the next lesson.

use i18n::t;
use protocol::{LessonCard, LessonCommand, StatusIcon};
use yew::prelude::*;

use super::tell;
use crate::autosave;
use crate::page::Bus;
use crate::roving_tabindex::move_focus;
use crate::status_icon::Symbol;

/// Renders lessons along with the user's progress.
pub struct LessonList<'a> {
    /// The page's message bus.
    pub bus: &'a Bus,
    /// The names of the completed lessons.
    pub done: &'a [String],
    /// Whether another user's cluster is being viewed, in which case nothing is saved.
    pub is_viewing: bool,
}

impl LessonList<'_> {
    /// Returns how many of `cards` are completed.
    pub fn count_done(&self, cards: &[&LessonCard]) -> usize {
        cards.iter().filter(|card| self.is_done(card)).count()
    }

    fn is_done(&self, card: &LessonCard) -> bool {
        self.done.contains(&card.name)
    }

    /// Renders the first lesson that isn't completed, and the overall progress.
    pub fn banner(&self, course: &[&LessonCard]) -> Html {
        let (done, total) = (self.count_done(course), course.len());
        let next = course.iter().find(|card| !self.is_done(card)).map(|card| {
            let (title, onclick) = self.title_and_handler(card);
            html! {
                <div>
                    <p>{ t!("web-course-next", track = &card.track) }</p>
                    <h2>{ title }</h2>
                    <button type="button" class="button" {onclick}>{ t!("web-course-open") }</button>
                </div>
            }
        });
        html! {
            <div class="course-banner">
                { next.unwrap_or_default() }
                <p><b>{ format!("{done} / {total}") }</b>{ t!("web-course-completed") }</p>
            </div>
        }
    }

    /// Renders one section per track. The lessons of a track must be adjacent in `course`.
    pub fn tracks(&self, course: &[&LessonCard]) -> Html {
        course.chunk_by(|a, b| a.track == b.track).map(|cards| self.track(cards)).collect()
    }

    fn track(&self, cards: &[&LessonCard]) -> Html {
        let (track, done, total) = (&cards[0].track, self.count_done(cards), cards.len());
        let minutes: u32 =
            cards.iter().filter(|card| !self.is_done(card)).map(|card| card.minutes).sum();
        let segment =
            |card: &&LessonCard| html! { <i class={self.is_done(card).then_some("done")}></i> };
        html! {
            <section>
                <h2>{ t!("web-course-track", track) }</h2>
                <p>{ t!("web-course-track-summary", track) }</p>
                <p class="quiet note">{ t!("web-course-track-progress", done, total, minutes) }</p>
                <p class="steps" aria-hidden="true">{ for cards.iter().map(segment) }</p>
                { self.rows(cards) }
            </section>
        }
    }

    /// Renders a list of buttons that open `cards`.
    pub fn rows(&self, cards: &[&LessonCard]) -> Html {
        html! {
            <ol class="cards" onkeydown={Callback::from(move_focus)}>{ for cards.iter().map(|card| self.row(card)) }</ol>
        }
    }

    fn row(&self, card: &LessonCard) -> Html {
        let (title, onclick) = self.title_and_handler(card);
        let is_done = self.is_done(card);
        // Hide an incident's concepts, which would give away the cause.
        let concepts = (!card.incident).then(|| card.concepts.join(", "));
        let status = match is_done {
            true => t!("web-done").to_owned(),
            false => t!("web-course-minutes", count = card.minutes),
        };
        html! {
            <li>
                <button type="button" class="card" title={concepts} {onclick}>
                    <Symbol mark={if is_done { StatusIcon::Ready } else { StatusIcon::Pending }} />
                    <span>{ title }</span>
                    <small>{ status }</small>
                </button>
            </li>
        }
    }

    /// Returns a lesson's title and a click handler that opens it, in the user's language if there is a
    /// translation. The handler navigates to the lesson's URL, so that saved work is restored and the
    /// browser's Back button works.
    fn title_and_handler(&self, card: &LessonCard) -> (String, Callback<MouseEvent>) {
        let translation = card.languages.iter().find(|(code, _)| *code == *self.bus.language);
        let (title, address) = match translation {
            Some((language, title)) => (title.clone(), format!("{}.{language}", card.name)),
            None => (card.title.clone(), card.name.clone()),
        };
        if self.is_viewing {
            return (title, tell(self.bus, LessonCommand::Start(address)));
        }
        let hash = format!("{}{address}", autosave::LESSON);
        let resume = tell(self.bus, LessonCommand::Return);
        let onclick = Callback::from(move |event| match autosave::hash() == hash {
            true => resume.emit(event),
            false => autosave::go(&hash),
        });
        (title, onclick)
    }
}
