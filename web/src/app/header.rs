//! The header: the three doors, My cluster, Share and More. In a lesson, a breadcrumb replaces the doors.

use std::rc::Rc;

use i18n::t;
use protocol::{Course, DraftSource, LearningPath, LessonCard};
use yew::prelude::*;

use super::full_app_link;
use crate::activities::learn::breadcrumb;
use crate::activities::{author, tutorial};
use crate::page::{Action, AuthorState, Bus, Screen, TutorialState};
use crate::places::more::more_menu;
use crate::places::my_cluster::MyClusterMenu;
use crate::places::share::share_button;
use crate::platform::{deferred, query};

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// What fills the page.
    pub screen: Screen,
    /// The lesson on screen.
    pub lesson: Option<LessonCard>,
    /// The learning path, which may have that lesson.
    pub path: Rc<LearningPath>,
    /// The course of this site or tab, if there is one.
    pub course: Option<Rc<Course>>,
    /// Whether that lesson leads to others.
    pub can_leave: bool,
    /// The tutorial on screen.
    pub tutorial: Option<TutorialState>,
    /// The draft on screen.
    pub author: Option<AuthorState>,
    /// Whether a preview or another user's cluster is shown.
    pub is_viewing: bool,
}

/// Renders the header.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");

    html! {
        <header class="header">
            <h1 class="brand">
                <svg viewBox="-12 -12 24 24" width="24" height="24" aria-hidden="true">
                    <circle class="sun" r="3.2" /><circle r="9" /><circle class="planet" cx="6.5" cy="-6.3" r="3.2" />
                </svg>
                { "Orrery" }
            </h1>
            if let Some(state) = &props.author {
                { deferred::html(|| author::header(state, &bus)) }
            } else if let Some(state) = &props.tutorial {
                { deferred::html(|| tutorial::breadcrumb(&state.contents, &bus)) }
            } else if let Some(lesson) = &props.lesson {
                { deferred::html(|| breadcrumb(lesson, &props.path, props.course.as_deref(), props.can_leave, &bus)) }
            } else {
                { doors(props.screen, &bus) }
                <span class="space"></span>
            }
            if query::is_figure() {
                { deferred::html(|| full_app_link::full_app_link("")) }
            } else {
                { activity_buttons(props, &bus) }
                <MyClusterMenu is_viewing={props.is_viewing} />
                if props.author.is_none() {
                    { share_button(&bus) }
                }
                { more_menu(&bus) }
            }
        </header>
    }
}

fn doors(current: Screen, bus: &Bus) -> Html {
    let door = |screen: Screen, title: &'static str| {
        let is_open = screen == current || (screen, current) == (Screen::Learn, Screen::Lessons);
        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))} aria-pressed={is_open.to_string()}
                onclick={bus.act.reform(move |_| Action::Screen(screen))}>{ title }</button>
        }
    };

    html! {
        <nav class="tabs doors" aria-label={t!("web-header-doors")}>
            { door(Screen::Play, t!("web-header-playground")) }
            { door(Screen::Learn, t!("web-header-learn")) }
            if !query::is_figure() {
                { door(Screen::Teach, t!("web-header-teach")) }
            }
        </nav>
    }
}

/// Renders the buttons that only a lesson or a tutorial has.
fn activity_buttons(props: &HeaderProps, bus: &Bus) -> Html {
    // The editor shows the solutions, so an exam or an assignment doesn't offer it.
    let can_edit = !props.is_viewing && props.can_leave;
    let is_own = props.lesson.as_ref().is_some_and(|card| card.track.is_empty() && !card.incident);

    html! {
        <>
            if is_own && can_edit {
                <button type="button" class="button wide" onclick={author::open(bus, DraftSource::Lesson)}>{ t!("web-author-edit-lesson") }</button>
            }
            if !props.is_viewing && let Some(state) = &props.tutorial {
                { deferred::html(|| tutorial::present_button(state, bus)) }
            }
            if props.lesson.is_some() || props.tutorial.is_some() {
                <button type="button" class="button to-playground" title={t!("web-header-playground-hint")}
                    onclick={bus.act.reform(|_| Action::Screen(Screen::Play))}>{ t!("web-header-playground") }</button>
            }
        </>
    }
}
