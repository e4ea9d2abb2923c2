//! The learning path on the Learn page: its sections and units, and the banner that leads to the
//! first unfinished stop.

use i18n::t;
use protocol::{ExamStop, LearningPath, LessonCard, PathSection, PathStop, PathUnit, Place};
use yew::prelude::*;

use super::tracks::{LessonList, banner};
use crate::kit::icon::{self, icon};
use crate::widgets::guide_links;

/// Renders the path along with the user's progress.
pub struct PathList<'a> {
    /// The path.
    pub path: &'a LearningPath,
    /// The built-in lessons and incidents.
    pub cards: &'a [LessonCard],
    /// The user's progress.
    pub list: &'a LessonList<'a>,
    /// Opens the practice exam.
    pub onexam: Callback<MouseEvent>,
}

/// Returns whether the page can open a stop. Not every page has the guide beside it.
pub fn is_offered(stop: &PathStop) -> bool {
    !stop.is_chapter() || guide_links::is_available()
}

/// Returns the keys of the places that the page can open.
pub fn offered_keys<'a>(places: impl Iterator<Item = Place<'a>>) -> Vec<String> {
    places.filter(|place| is_offered(place.stop)).map(|place| place.stop.key()).collect()
}

impl PathList<'_> {
    /// Renders the first unfinished stop, and the overall progress.
    pub fn banner(&self) -> Html {
        let next = self.path.places().find(|place| self.list.is_next(&place.stop.key()));
        let suggestion = match next {
            Some(place) => self.suggestion(place),
            None => html! {
                <div>
                    <p>{ ExamStop::heading() }</p>
                    <h2>{ ExamStop::summary() }</h2>
                    <button type="button" class="button" onclick={self.onexam.clone()}>{ t!("web-path-continue") }</button>
                </div>
            },
        };

        let sections = self.path.sections.iter();
        let groups: Vec<_> = sections.map(|section| offered_keys(section.places())).collect();
        banner(suggestion, &groups, self.list)
    }

    fn suggestion(&self, place: Place<'_>) -> Html {
        let has_begun = self.path.places().any(|place| self.list.has_begun(&place.stop.key()));
        let label = if has_begun { t!("web-path-continue") } else { t!("web-path-start") };

        let (title, control) = match self.card(place.stop) {
            Some(card) => {
                let (title, onclick) = self.list.title_and_handler(card);
                (title, html! { <button type="button" class="button" {onclick}>{ label }</button> })
            }
            None => (
                place.unit.title(),
                html! { <a class="button" href={place.stop.address()}>{ label }</a> },
            ),
        };

        html! {
            <div>
                <p>{ place.label() }</p>
                <h2>{ t!("web-path-stop", verb = place.stop.kind.verb(), title) }</h2>
                { control }
            </div>
        }
    }

    /// Renders the sections, and the exam after them.
    pub fn sections(&self) -> Html {
        html! {
            <>
                { for self.path.sections.iter().map(|section| self.section(section)) }
                <section class="course-wide path-exam">
                    <div class="track-title">
                        { icon(icon::CLOCK) }
                        <h2>{ ExamStop::heading() }</h2>
                        <p class="quiet note">{ ExamStop::summary() }</p>
                    </div>
                    <button type="button" class="button outlined" onclick={self.onexam.clone()}>{ ExamStop::label() }</button>
                </section>
            </>
        }
    }

    /// Renders a section, which is open if it's the core or the user is working in it.
    fn section(&self, section: &PathSection) -> Html {
        let keys = offered_keys(section.places());
        let done = self.list.count_done(&keys);
        let is_open = section.is_core()
            || keys.iter().any(|key| self.list.is_next(key) || self.list.has_begun(key));

        html! {
            <section class="course-wide">
                <details class="path-section" open={is_open}>
                    <summary class="track-title">
                        { icon(section_icon(&section.name)) }
                        <h2>{ section.title() }</h2>
                        <span class="quiet note">{ t!("web-path-progress", done, total = keys.len(), summary = section.summary()) }</span>
                    </summary>
                    <div class="path-units">{ for section.units.iter().map(|unit| self.unit(section, unit)) }</div>
                </details>
            </section>
        }
    }

    fn unit(&self, section: &PathSection, unit: &PathUnit) -> Html {
        let stops = unit.stops.iter().filter(|stop| is_offered(stop));
        let rows: Vec<Html> = stops.map(|stop| self.row(unit, stop)).collect();
        if rows.is_empty() {
            return Html::default();
        }

        html! {
            <div>
                <h3>
                    if let Some(number) = section.number_of(unit) {
                        <i>{ number }</i>{ " " }
                    }
                    { unit.title() }
                </h3>
                <ol class="cards">{ for rows.into_iter() }</ol>
            </div>
        }
    }

    fn row(&self, unit: &PathUnit, stop: &PathStop) -> Html {
        let verb = html! { <small class="verb">{ stop.kind.verb() }</small> };
        if let Some(card) = self.card(stop) {
            return self.list.row(card, verb);
        }

        let key = stop.key();
        let state = self.list.state(&key);
        html! {
            <li>
                <a class={classes!("card", state)} href={stop.address()}>
                    <i class={classes!("check-mark", state)}></i>
                    <span>{ unit.chapter_title() }</span>
                    if self.list.is_done(&key) {
                        <small>{ t!("web-done") }</small>
                    }
                    { verb }
                </a>
            </li>
        }
    }

    /// Returns the card of a lesson or an incident.
    fn card(&self, stop: &PathStop) -> Option<&LessonCard> {
        self.cards.iter().find(|card| !stop.is_chapter() && card.name == stop.name)
    }
}

fn section_icon(section: &str) -> &'static str {
    match section {
        "core" => icon::POD,
        "workloads" => icon::DEPLOYMENT,
        "networking" => icon::SERVICE,
        "configuration" => icon::SLIDERS,
        "security" => icon::SHIELD,
        "scheduling" => icon::NODE,
        "architecture" => icon::COMPONENT,
        "build" => icon::APPLICATION,
        _ => icon::FILE,
    }
}
