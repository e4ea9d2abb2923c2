//! The header: the logo, mode tabs, the lecture, the fault menu, Share and the More menu. In a lesson,
//! it's a breadcrumb and Share, and the rest is in the menu.

use std::rc::Rc;

use i18n::t;
use protocol::{DraftSource, LessonCard};
use yew::prelude::*;

use crate::canvas::{focus, found};
use crate::deferred;
use crate::icon::{self, icon};
use crate::language::{self, LANGUAGES};
use crate::page::{
    Action, AuthorState, Bus, Dialog, DialogAction, LayoutAction, Screen, SideAction, TutorialState,
};
use crate::panel::faults::{Faults, Group};
use crate::panel::share::ask;
use crate::panel::{author, learn, lecture_offer, tutorial};
use crate::theme::{self, Theme};

/// Properties of [`Header`].
#[derive(Clone, PartialEq, Properties)]
pub struct HeaderProps {
    /// The simulated Kubernetes version.
    pub version: AttrValue,
    /// The current mode.
    pub screen: Screen,
    /// Whether the object tree is open.
    pub outline: bool,
    /// Whether the simulator has crashed before.
    pub stopped: bool,
    /// The lesson on screen.
    pub lesson: Option<LessonCard>,
    /// Whether that lesson leads to others.
    pub can_leave: bool,
    /// The tutorial on screen.
    pub tutorial: Option<TutorialState>,
    /// The draft on screen.
    pub author: Option<AuthorState>,
    /// Whether a preview or another user's cluster is shown.
    pub is_viewing: bool,
    /// The sections of the fault menu.
    pub faults: Rc<Vec<Group>>,
}

/// Renders the header.
#[component]
pub fn Header(props: &HeaderProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let tab = |screen: Screen, title: &'static str| {
        let act = bus.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| act.emit(Action::Screen(screen)));
        let open =
            screen == props.screen || (screen, props.screen) == (Screen::Learn, Screen::Lessons);
        html! {
            <button type="button" class={classes!("tab", open.then_some("open"))} {onclick}
                aria-pressed={open.to_string()}>{ title }</button>
        }
    };
    let share = {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| ask(&bus, false))
    };
    let has_breadcrumb =
        props.lesson.is_some() || props.tutorial.is_some() || props.author.is_some();
    let is_own_cluster = !props.is_viewing && !crate::query::is_figure();
    let offers_lecture = is_own_cluster && props.screen == Screen::Play;

    // The editor shows the solutions, so an exam or an assignment doesn't offer it.
    let editable = props.lesson.as_ref().filter(|_| !props.is_viewing && props.can_leave);
    let is_own = editable.is_some_and(|lesson| lesson.track.is_empty() && !lesson.incident);
    let source = props
        .tutorial
        .as_ref()
        .map(|_| DraftSource::Chapter)
        .or(editable.map(|_| DraftSource::Lesson));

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
                { deferred::html(|| breadcrumb(lesson, props.can_leave, &bus)) }
            } else {
                <nav class="tabs" aria-label={t!("web-header-modes")}>
                    { tab(Screen::Play, t!("web-header-play")) }
                    { tab(Screen::Learn, t!("web-header-learn")) }
                    { tab(Screen::Present, t!("web-header-present")) }
                </nav>
                if offers_lecture {
                    { lecture_offer::button() }
                }
                <span class="space"></span>
                <Faults groups={props.faults.clone()} />
            }
            if crate::query::is_figure() {
                if has_breadcrumb {
                    <Faults groups={props.faults.clone()} />
                }
                { deferred::html(|| crate::figure::full_app_link("")) }
            } else {
                if is_own {
                    <button type="button" class="button wide" onclick={author::open(&bus, DraftSource::Lesson)}>{ t!("web-author-edit-lesson") }</button>
                }
                if let Some(state) = props.tutorial.as_ref().filter(|_| !props.is_viewing) {
                    { deferred::html(|| tutorial::present_button(state, &bus)) }
                }
                if props.author.is_none() {
                    <button type="button" class="button soft" onclick={share}>{ icon(icon::LINK) }{ t!("web-header-share") }</button>
                }
                <More {source} version={props.version.clone()} has_side_panel={props.screen == Screen::Play}
                    outline={props.outline} stopped={props.stopped} faults={has_breadcrumb.then(|| props.faults.clone())} />
            }
        </header>
    }
}

/// Renders the path from the lesson list to a lesson. An exam or an assignment has no way back.
fn breadcrumb(lesson: &LessonCard, can_leave: bool, bus: &Bus) -> Html {
    let leave = learn::show_list(bus);
    let track = learn::track_title(lesson);

    html! {
        <nav class="breadcrumb" aria-label={t!("web-header-breadcrumb")}>
            if can_leave {
                <button type="button" onclick={leave.clone()}>{ t!("web-header-learn") }</button>
                if !track.is_empty() {
                    <button type="button" class="wide" onclick={leave}>{ track }</button>
                }
            }
            <h2 aria-current="page" title={lesson.title.clone()}>{ &lesson.title }</h2>
        </nav>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct MoreProps {
    /// The sections of the fault menu, if this menu holds it and the modes.
    faults: Option<Rc<Vec<Group>>>,
    /// What the menu offers to open in the lesson editor.
    source: Option<DraftSource>,
    version: AttrValue,
    /// Whether the layout has a right panel, whose tabs the menu then opens.
    has_side_panel: bool,
    stopped: bool,
    outline: bool,
}

/// Renders the More menu: the diagram's options, theme, language, the object tree and links to dialogs.
#[component]
fn More(props: &MoreProps) -> Html {
    let bus = use_context::<Bus>().expect("the app provides the bus");
    let chosen = use_state(theme::current);
    let palette = |(theme, _, words): (Theme, &str, i18n::Message)| {
        let chosen = chosen.clone();
        let open = *chosen == theme;
        let onclick = Callback::from(move |_: MouseEvent| {
            theme::set(theme);
            chosen.set(theme);
        });
        html! {
            <button type="button" class={classes!(open.then_some("open"))} aria-pressed={open.to_string()} {onclick}>
                { words.text() }
            </button>
        }
    };
    let row = |words: &'static str, key: &str, act: Action| {
        let bus = bus.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            crate::app::close_menus();
            // The focused button disappears with the menu. A dialog gives the focus back to this one.
            let _ = found("#more > summary").map(|summary| summary.focus());
            bus.act.emit(act.clone());
            if matches!(act, Action::Side(_)) {
                focus("#inspector");
            }
        });
        html! { <li><button type="button" {onclick}><span>{ words }</span><kbd>{ key }</kbd></button></li> }
    };
    let outline = if props.outline { t!("web-header-close-tree") } else { t!("web-tree") };
    html! {
        <details class="menu" id="more">
            <summary class="button icon" aria-label={t!("web-header-more")}>
                <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
                    <path d="M3 8h.01M8 8h.01M13 8h.01" stroke-width="2.5" />
                </svg>
            </summary>
            <div class="popup">
                <div>
                    if let Some(groups) = props.faults.clone() {
                        <Faults {groups} />
                        <ul>
                            if let Some(source) = props.source.clone() {
                                <li onclick={|_| crate::app::close_menus()}>
                                    <button type="button" onclick={author::open(&bus, source.clone())}>
                                        { if source == DraftSource::Chapter { t!("web-author-edit-chapter") } else { t!("web-author-edit-lesson") } }
                                    </button>
                                </li>
                            }
                            { row(t!("web-header-play"), "", Action::Screen(Screen::Play)) }
                            { row(t!("web-header-present"), "", Action::Screen(Screen::Present)) }
                        </ul>
                    }
                    <ul>
                        { row(t!("web-header-find-object"), "Ctrl-K", Action::Dialog(DialogAction::Open(Dialog::Find))) }
                        if props.has_side_panel {
                            { row(t!("guide-start"), "", Action::Side(SideAction::StartTour)) }
                        }
                        { row(t!("web-new-cluster"), "", Action::Dialog(DialogAction::Open(Dialog::NewCluster))) }
                        { row(t!("web-clusters"), "", Action::Dialog(DialogAction::Open(Dialog::MyClusters))) }
                        { row(t!("web-remote"), "", Action::Dialog(DialogAction::OpenAddress(AttrValue::default()))) }
                        { row(t!("web-teach"), "", Action::Dialog(DialogAction::Open(Dialog::Teach))) }
                        { row(outline, "f", Action::Layout(LayoutAction::ObjectTree(!props.outline))) }
                        { row(t!("web-shortcuts"), "?", Action::Dialog(DialogAction::Open(Dialog::Help))) }
                        { row(t!("web-fidelity"), &props.version, Action::Dialog(DialogAction::Open(Dialog::Fidelity))) }
                        if props.stopped {
                            { row(t!("web-header-crash-report"), "", Action::Dialog(DialogAction::Open(Dialog::Report))) }
                        }
                    </ul>
                    <h2 id="theme-title">{ t!("web-header-theme") }</h2>
                    <div class="choice" role="group" aria-labelledby="theme-title">{ for Theme::ALL.into_iter().map(palette) }</div>
                    <h2 id="language-title">{ t!("web-header-language") }</h2>
                    <div class="choice" role="group" aria-labelledby="language-title">
                        { for LANGUAGES.into_iter().map(|(code, name)| language::button(code, name, &bus)) }
                    </div>
                </div>
                // The canvas renders its options into this element.
                <div id="diagram-options" class="diagram-options"></div>
            </div>
        </details>
    }
}
