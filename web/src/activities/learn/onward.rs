//! Where the open lesson is on the learning path or in an author's course, and what follows it.

use i18n::t;
use protocol::{ExamStop, LearningPath, LessonCard, PathStop, Place};
use yew::prelude::*;

use super::tracks::title_and_handler;
use super::{LearnProps, course, listed_name, path};
use crate::kit::icon::{self, icon};
use crate::operations::lessons;
use crate::page::Bus;
use crate::platform::query;
use crate::runs::location;

/// What follows a lesson.
#[derive(Clone, PartialEq)]
pub enum Next {
    /// A chapter of the guide.
    Chapter {
        /// Its address.
        address: String,
        /// The title of its unit.
        title: String,
    },
    /// A lesson or an incident on the path.
    Stop(LessonCard),
    /// The practice exam, which ends the path.
    Exam,
    /// The next entry of a list that isn't the path, such as an author's course.
    Listed(LessonCard),
    /// Nothing, so the way leads back to the lesson list.
    List,
}

/// Returns a lesson's place on the path, unless it was opened as part of something else: an author's
/// course, a class or another site's page.
pub fn place<'a>(
    path: &'a LearningPath,
    own: Option<&protocol::Course>,
    lesson: &LessonCard,
) -> Option<Place<'a>> {
    let name = listed_name(&lesson.name);
    let is_in_own = own.is_some_and(|own| own.lessons.iter().any(|card| card.name == name));
    if is_in_own || query::is_figure() || location::class_link().is_some() {
        return None;
    }
    path.lesson(&name)
}

impl Next {
    /// Returns what follows `lesson`.
    pub fn after(lesson: &LessonCard, props: &LearnProps) -> Next {
        let Some(place) = place(&props.path, props.course.as_deref(), lesson) else {
            return listed_after(lesson, props).map_or(Next::List, Next::Listed);
        };

        match props.path.after(place.stop).find(|next| path::is_offered(next.stop)) {
            None => Next::Exam,
            Some(next) if next.stop.is_chapter() => {
                Next::Chapter { address: next.stop.address(), title: next.unit.title() }
            }
            Some(next) => {
                let card = props.lessons.iter().find(|card| card.name == next.stop.name);
                card.cloned().map_or(Next::List, Next::Stop)
            }
        }
    }

    /// Renders the button that leads there, which works once the lesson is over.
    pub fn button(&self, is_over: bool, is_viewing: bool, bus: &Bus) -> Html {
        let open = |card| title_and_handler(card, is_viewing, bus).1;
        let (label, onclick) = match self {
            Next::Chapter { address, .. } if is_over => {
                return html! { <a class="button primary" href={address.clone()}>{ t!("web-path-next") }{ icon(icon::RIGHT) }</a> };
            }
            Next::Chapter { .. } => (t!("web-path-next"), Callback::noop()),
            Next::Stop(card) => (t!("web-path-next"), open(card)),
            Next::Exam => {
                let show_exam = lessons::show_list(bus).reform(|event: MouseEvent| {
                    course::open_exam_setup();
                    event
                });
                (t!("web-path-next"), show_exam)
            }
            Next::Listed(card) if card.incident => (t!("web-lesson-next-incident"), open(card)),
            Next::Listed(card) => (t!("web-lesson-next-lesson"), open(card)),
            Next::List => (t!("web-lesson-all"), lessons::show_list(bus)),
        };

        html! { <button type="button" class="button primary" disabled={!is_over} {onclick}>{ label }{ icon(icon::RIGHT) }</button> }
    }

    /// Renders the line that says where the path's Next button leads.
    pub fn announcement(&self, bus: &Bus) -> Html {
        let text = match self {
            Next::Chapter { title, .. } => t!("web-path-next-chapter", title),
            Next::Stop(card) => {
                let title = title_and_handler(card, false, bus).0;
                if card.incident {
                    t!("web-path-next-incident", title)
                } else {
                    t!("web-path-next-lesson", title)
                }
            }
            Next::Exam => t!("web-path-next-exam", summary = ExamStop::summary()),
            Next::Listed(_) | Next::List => return Html::default(),
        };
        html! { <p class="path-next">{ text }</p> }
    }
}

/// Returns the lesson after `current` in the author's course, or else among the built-in ones.
fn listed_after(current: &LessonCard, props: &LearnProps) -> Option<LessonCard> {
    let name = listed_name(&current.name);
    let position = |cards: &[LessonCard]| cards.iter().position(|card| card.name == name);
    if let Some(course) = &props.course
        && let Some(index) = position(&course.lessons)
    {
        return course.lessons.get(index + 1).cloned();
    }
    props.lessons.get(position(&props.lessons)? + 1).cloned()
}

/// Renders the unit's name and its phases, of which the chapter is a link.
pub fn place_line(place: Place<'_>) -> Html {
    let phase = |stop: &PathStop| {
        let verb = stop.kind.verb();
        if stop == place.stop {
            html! { <li aria-current="step">{ verb }</li> }
        } else if stop.is_chapter() {
            html! { <li><a href={stop.address()}>{ verb }</a></li> }
        } else {
            html! { <li>{ verb }</li> }
        }
    };

    let phases = place.phases().into_iter().filter(|stop| path::is_offered(stop));
    html! {
        <div class="path-place">
            <span>{ place.label() }</span>
            <ol>{ for phases.map(phase) }</ol>
        </div>
    }
}
