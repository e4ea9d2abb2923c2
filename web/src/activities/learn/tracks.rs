//! The lesson list's rows and banner with the user's progress, and the tracks of an author's course.

use i18n::t;
use protocol::{Course, LessonCard, LessonCommand};
use yew::prelude::*;

use super::orbits::orbits;
use super::send_on_click;
use super::started::Started;
use crate::kit::icon::{self, icon};
use crate::kit::roving_tabindex::move_focus;
use crate::operations::lessons::open_lesson;
use crate::page::Bus;
use crate::runs::location;

/// Renders lessons along with the user's progress. A key is a lesson's name or a [`protocol::PathStop::key`].
pub struct LessonList<'a> {
    /// The page's message bus.
    pub bus: &'a Bus,
    /// The keys of what is completed.
    pub done: &'a [String],
    /// The lessons that the user has opened.
    pub started: &'a [Started],
    /// The key of what the banner leads to.
    pub next: Option<String>,
    /// Whether another user's cluster is being viewed, in which case nothing is saved.
    pub is_viewing: bool,
}

impl LessonList<'_> {
    /// Returns how many of `keys` are completed.
    pub fn count_done(&self, keys: &[String]) -> usize {
        keys.iter().filter(|key| self.is_done(key)).count()
    }

    /// Returns whether the user has completed it.
    pub fn is_done(&self, key: &str) -> bool {
        self.done.iter().any(|done| done == key)
    }

    /// Returns whether the banner leads to it.
    pub fn is_next(&self, key: &str) -> bool {
        self.next.as_deref() == Some(key)
    }

    /// Returns whether the user has opened or completed it.
    pub fn has_begun(&self, key: &str) -> bool {
        self.is_done(key) || self.left_at(key).is_some()
    }

    /// Returns where the user left a lesson that they haven't completed.
    fn left_at(&self, key: &str) -> Option<&Started> {
        self.started.iter().find(|started| started.name == key && !self.is_done(key))
    }

    /// Returns the CSS classes for its progress.
    pub fn state(&self, key: &str) -> &'static str {
        if self.is_done(key) {
            return "done";
        }

        match self.left_at(key) {
            Some(_) if self.is_next(key) => "started here",
            Some(_) => "started",
            None if self.is_next(key) => "here",
            None => "",
        }
    }

    /// Returns a handler that opens a started lesson's run, whatever its language and variant.
    fn resume(&self, started: &Started) -> Callback<MouseEvent> {
        let bus = self.bus.clone();
        let fragment = started.fragment.clone();
        let address = fragment.strip_prefix(location::LESSON).unwrap_or(&fragment).to_owned();
        Callback::from(move |_| open_lesson(&address, &bus))
    }

    /// Returns a lesson's title, and a click handler that opens it where the user left it.
    pub fn title_and_handler(&self, card: &LessonCard) -> (String, Callback<MouseEvent>) {
        let (title, start) = title_and_handler(card, self.is_viewing, self.bus);
        // After a change of language, this opens the translation that the title promises.
        let prefix = format!("{}{}/", location::LESSON, translated(card, self.bus).address);
        let started = self.left_at(&card.name);
        let same_text = started.filter(|started| started.fragment.starts_with(&prefix));
        (title, same_text.map_or(start, |started| self.resume(started)))
    }

    /// Renders the lesson of an author's course to continue or to take next, and the overall progress.
    pub fn course_banner(&self, course: &Course) -> Html {
        let next = course.lessons.iter().find(|card| self.is_next(&card.name));
        let suggestion = next.map(|card| {
            let (title, start) = title_and_handler(card, self.is_viewing, self.bus);
            let started = self.left_at(&card.name);
            let track = &card.track;
            html! {
                <div>
                    <p>{ if started.is_some() { t!("web-course-started", track) } else { t!("web-course-next", track) } }</p>
                    <h2>{ title }</h2>
                    <p class="concepts">{ card.concepts.join(" · ") }</p>
                    if let Some(started) = started {
                        <button type="button" class="button" onclick={self.resume(started)}>{ t!("web-course-continue", step = started.step) }</button>
                    } else {
                        <button type="button" class="button" onclick={start}>{ t!("web-course-open") }</button>
                    }
                </div>
            }
        });

        let groups: Vec<_> = tracks(course).map(names).collect();
        banner(suggestion.unwrap_or_default(), &groups, self)
    }

    /// Renders one section per track of an author's course.
    pub fn course_tracks(&self, course: &Course) -> Html {
        let tracks = tracks(course).zip(&course.summaries);
        tracks.map(|(cards, summary)| self.track(cards, summary)).collect()
    }

    fn track(&self, cards: &[LessonCard], summary: &str) -> Html {
        let done = self.count_done(&names(cards));
        let total = cards.len();
        let unfinished = cards.iter().filter(|card| !self.is_done(&card.name));
        let minutes: u32 = unfinished.map(|card| card.minutes).sum();

        let segment = |card: &LessonCard| html! { <i class={self.state(&card.name)}></i> };
        html! {
            <section>
                <div class="track-title">
                    { icon(icon::FILE) }
                    <h2>{ t!("web-course-track", track = &cards[0].track) }</h2>
                    <p class="quiet note">{ t!("web-course-track-progress", done, total, minutes) }</p>
                </div>
                <p class="quiet">{ summary }</p>
                <p class="steps" aria-hidden="true">{ for cards.iter().map(segment) }</p>
                <ol class="cards" onkeydown={Callback::from(move_focus)}>{ for cards.iter().map(|card| self.row(card, Html::default())) }</ol>
            </section>
        }
    }

    /// Renders a list item with the button that opens a lesson. `suffix` ends its label.
    pub fn row(&self, card: &LessonCard, suffix: Html) -> Html {
        let (title, onclick) = self.title_and_handler(card);
        let state = self.state(&card.name);

        // An incident's concepts would give away the cause.
        let tooltip = if card.incident {
            t!("web-course-level", level = u32::from(card.level))
        } else {
            card.concepts.join(", ")
        };
        let status = if self.is_done(&card.name) {
            t!("web-done").to_owned()
        } else if let Some(started) = self.left_at(&card.name)
            && !card.incident
        {
            t!("web-course-at-step", step = started.step)
        } else {
            t!("web-course-minutes", count = card.minutes)
        };

        html! {
            <li>
                <button type="button" class={classes!("card", state)} title={tooltip} {onclick}>
                    <i class={classes!("check-mark", state)}></i>
                    <span>{ title }</span>
                    <small>{ status }</small>
                    { suffix }
                </button>
            </li>
        }
    }
}

/// Renders a suggestion beside the overall progress. `groups` has the keys of each orbit.
pub fn banner(suggestion: Html, groups: &[Vec<String>], list: &LessonList<'_>) -> Html {
    let keys = groups.concat();
    html! {
        <div class="course-banner">
            { suggestion }
            { orbits(groups, &|key| list.state(key)) }
            <p><b><span>{ list.count_done(&keys) }</span>{ format!(" / {}", keys.len()) }</b>{ t!("web-course-completed") }</p>
        </div>
    }
}

/// Returns the names of lessons.
pub fn names(cards: &[LessonCard]) -> Vec<String> {
    cards.iter().map(|card| card.name.clone()).collect()
}

fn tracks(course: &Course) -> impl Iterator<Item = &[LessonCard]> {
    course.lessons.chunk_by(|left, right| left.track == right.track)
}

/// Returns a lesson's title and a click handler that opens it, in the user's language if there is a
/// translation.
pub fn title_and_handler(
    card: &LessonCard,
    is_viewing: bool,
    bus: &Bus,
) -> (String, Callback<MouseEvent>) {
    let Translation { title, address } = translated(card, bus);
    if is_viewing {
        return (title, send_on_click(bus, LessonCommand::Start(address)));
    }

    let bus = bus.clone();
    (title, Callback::from(move |_| open_lesson(&address, &bus)))
}

/// A lesson in one language.
struct Translation {
    title: String,
    /// The lesson's name, followed by the language's code unless this is the original text.
    address: String,
}

/// Returns a lesson's title and address in the user's language, if it has that translation.
fn translated(card: &LessonCard, bus: &Bus) -> Translation {
    match card.languages.iter().find(|(code, _)| *code == *bus.language) {
        Some((language, title)) => {
            Translation { title: title.clone(), address: format!("{}.{language}", card.name) }
        }
        None => Translation { title: card.title.clone(), address: card.name.clone() },
    }
}
