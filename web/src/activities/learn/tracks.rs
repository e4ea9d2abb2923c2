//! The course's tracks with their progress, and the banner that suggests the next lesson.

use i18n::t;
use protocol::{LessonCard, LessonCommand};
use yew::prelude::*;

use super::orbits::orbits;
use super::send_on_click;
use super::started::Started;
use crate::kit::icon::{self, icon};
use crate::kit::roving_tabindex::move_focus;
use crate::operations::lessons::open_lesson;
use crate::page::Bus;
use crate::runs::location;

/// Renders lessons along with the user's progress.
pub struct LessonList<'a> {
    /// The page's message bus.
    pub bus: &'a Bus,
    /// The names of the completed lessons.
    pub done: &'a [String],
    /// The lessons that the user has opened.
    pub started: &'a [Started],
    /// The lesson to continue, or else the first one that isn't completed.
    pub next: Option<&'a LessonCard>,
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

    /// Returns where the user left a lesson that they haven't completed.
    fn left_at(&self, card: &LessonCard) -> Option<&Started> {
        self.started.iter().find(|started| started.name == card.name && !self.is_done(card))
    }

    /// Returns the CSS classes for a lesson's progress.
    fn state(&self, card: &LessonCard) -> &'static str {
        if self.is_done(card) {
            return "done";
        }

        let is_next = self.next.is_some_and(|next| next.name == card.name);
        match self.left_at(card) {
            Some(_) if is_next => "started here",
            Some(_) => "started",
            None if is_next => "here",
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

    /// Renders the lesson to continue or to take next, and the overall progress.
    pub fn banner(&self, course: &[&LessonCard]) -> Html {
        let done = self.count_done(course);
        let total = course.len();
        let next = self.next.map(|card| {
            let (title, start) = title_and_handler(card, self.is_viewing, self.bus);
            let started = self.left_at(card);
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

        html! {
            <div class="course-banner">
                { next.unwrap_or_default() }
                { orbits(course, &|card| self.state(card)) }
                <p><b><span>{ done }</span>{ format!(" / {total}") }</b>{ t!("web-course-completed") }</p>
            </div>
        }
    }

    /// Renders one section per track. The lessons of a track must be adjacent in `course`.
    /// `summaries` is empty for the built-in tracks, whose summaries are translated.
    pub fn tracks(&self, course: &[&LessonCard], summaries: &[String]) -> Html {
        let tracks = course.chunk_by(|a, b| a.track == b.track).enumerate();
        tracks.map(|(at, cards)| self.track(cards, summaries.get(at))).collect()
    }

    fn track(&self, cards: &[&LessonCard], summary: Option<&String>) -> Html {
        let track = &cards[0].track;
        let done = self.count_done(cards);
        let total = cards.len();
        let minutes: u32 =
            cards.iter().filter(|card| !self.is_done(card)).map(|card| card.minutes).sum();

        // The built-in incidents are grouped by difficulty within their track.
        let has_levels = summary.is_none() && cards[0].incident;
        let summary = match summary {
            Some(summary) => summary.clone(),
            None if has_levels => t!("web-course-builds-on", track),
            None => t!("web-course-track-summary", track),
        };

        let segment = |card: &&LessonCard| html! { <i class={self.state(card)}></i> };
        html! {
            <section>
                <div class="track-title">
                    { icon(track_icon(track)) }
                    <h2>{ t!("web-course-track", track) }</h2>
                    <p class="quiet note">{ t!("web-course-track-progress", done, total, minutes) }</p>
                </div>
                <p class="quiet">{ summary }</p>
                <p class="steps" aria-hidden="true">{ for cards.iter().map(segment) }</p>
                for cards in cards.chunk_by(|a, b| !has_levels || a.level == b.level) {
                    if has_levels {
                        <h3 class="level">{ t!("web-course-level", level = u32::from(cards[0].level)) }</h3>
                    }
                    { self.rows(cards) }
                }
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
        let (title, start) = title_and_handler(card, self.is_viewing, self.bus);
        let started = self.left_at(card);
        // After a change of language, the row opens the translation that its title promises.
        let prefix = format!("{}{}/", location::LESSON, translated(card, self.bus).address);
        let same_text = started.filter(|started| started.fragment.starts_with(&prefix));
        let onclick = same_text.map_or(start, |started| self.resume(started));

        // Hide an incident's concepts, which would give away the cause.
        let concepts = (!card.incident).then(|| card.concepts.join(", "));
        let status = if self.is_done(card) {
            t!("web-done").to_owned()
        } else if let Some(started) = started
            && !card.incident
        {
            t!("web-course-at-step", step = started.step)
        } else {
            t!("web-course-minutes", count = card.minutes)
        };

        html! {
            <li>
                <button type="button" class={classes!("card", self.state(card))} title={concepts} {onclick}>
                    <i class={classes!("check-mark", self.state(card))}></i>
                    <span>{ title }</span>
                    <small>{ status }</small>
                </button>
            </li>
        }
    }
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

fn track_icon(track: &str) -> &'static str {
    match track {
        "fundamentals" => icon::POD,
        "workloads" => icon::DEPLOYMENT,
        "networking" => icon::SERVICE,
        "storage" => icon::VOLUME,
        "security" => icon::SHIELD,
        "scheduling" => icon::NODE,
        "architecture" => icon::COMPONENT,
        "build" => icon::APPLICATION,
        _ => icon::FILE,
    }
}
