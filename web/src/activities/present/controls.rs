//! The bar at the bottom of Present mode: the steps, the clock and the menus.

use std::rc::Rc;

use i18n::t;
use protocol::{Clock, Command, FuturesCommand, ROWS, View};
use yew::prelude::*;

use super::{notes_window, on_click, on_move, projector, qr, scene_file, skip_wait, steps};
use crate::kit::display::{SPEEDS, minutes, moment, speed};
use crate::kit::icon::{self, icon};
use crate::kit::select::Select;
use crate::operations::sharing;
use crate::page::{
    Action, Bus, DiagramAreaAction, Move, Overlay, Page, Phase, PresentAction, Screen,
};
use crate::places::diagram::picker::chooser;
use crate::places::history::Branches;
use crate::places::history::bookmarks::BookmarksMenu;
use crate::places::share::embed_code;
use crate::places::timeline::{Slider, play};
use crate::platform::focus::focus;
use crate::platform::menus::close_menus;
use crate::platform::{deferred, query};
use crate::widgets::buttons;
use crate::widgets::faults::{FaultGroup, Faults};

/// Renders the bar.
pub fn controls(page: &Page, faults: Rc<Vec<FaultGroup>>, bus: &Bus) -> Html {
    let time = &page.run.time;
    let is_lecture = page.lecture().is_some();
    let position = match page.lecture() {
        Some(lecture) if lecture.is_scene_file(lecture.position.slide) => {
            t!("present-position", number = 1_usize, count = 1_usize)
        }
        Some(lecture) => {
            let (number, count) = lecture.slide_number_and_count();
            t!("present-position", number, count)
        }
        None => t!("present-scenes").into(),
    };

    html! {
        <section class="present-bar" aria-label={t!("present-controls")}>
            <button type="button" id="overview" class="key" title={t!("present-overview")} aria-keyshortcuts="o"
                onclick={on_click(bus, PresentAction::Overlay(Some(Overlay::Overview)))}>
                { icon(icon::GRID) }<span>{ position }</span>
            </button>
            { steps::steps(page, bus) }
            <div class="present-time">
                { play(time.clock.playing, false, bus) }
                if !is_lecture {
                    { slider(page) }
                }
                <output class="time" aria-label={t!("web-timeline-clock")}>
                    { if is_lecture { minutes(time.at) } else { moment(time.at) } }
                </output>
            </div>
            <Branches track={time.track.clone()} look={time.look().map(|look| look.branch)} />
            if !is_lecture {
                if deferred::is_mounted(page.simulator.phase == Phase::Running && page.activity.scene().is_none()) {
                    { deferred::html(|| html! { <BookmarksMenu presentation={page.present.presentation.clone()} track={time.track.clone()} link={page.present.link.clone()} /> }) }
                }
            }
            <Faults id="present-faults" groups={faults} has_selection={page.run.details.selected.is_some()} />
            <button type="button" id="present-type" class="key" aria-label={t!("web-command-bar-type")} title={t!("web-command-bar-type")}
                aria-keyshortcuts="/" onclick={|_| focus("#present-command")}>{ icon(icon::PROMPT) }</button>
            { more(page, bus) }
            <button type="button" id="leave" class="key" aria-label={t!("web-follow-exit")} title={t!("web-follow-exit")}
                onclick={bus.act.reform(|_| Action::Screen(Screen::Play))}>{ icon(icon::CLOSE) }</button>
        </section>
    }
}

/// Renders the timeline's slider. In a lecture, only the notes window has it.
pub fn slider(page: &Page) -> Html {
    let time = &page.run.time;
    html! {
        <Slider at={time.at} look={time.look().cloned()} track={time.track.clone()} filter={page.filter}
            selected={page.run.details.selected.clone()} playing={time.clock.playing} is_scene={page.lecture().is_some()} />
    }
}

/// Renders the menu with the less common controls.
fn more(page: &Page, bus: &Bus) -> Html {
    let row = |id: &'static str, label: &'static str, key: &'static str, onclick| {
        html! { <li><button type="button" {id} {onclick}><span>{ label }</span><kbd>{ key }</kbd></button></li> }
    };
    let board = page.board(page.view);
    let present = &page.present;
    let scene = page.lecture().and_then(|lecture| lecture.slide()?.scene);
    let full_screen = {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| projector::enter_full_screen(&bus))
    };
    let share_state = {
        let bus = bus.clone();
        Callback::from(move |_: MouseEvent| sharing::open_share_dialog(&bus, false))
    };

    html! {
        <details class="menu" id="present-more">
            <summary class="key" aria-label={t!("web-header-more")} title={t!("web-header-more")}>{ icon(icon::MORE) }</summary>
            <div class="popup">
                <ul onclick={|_| close_menus()}>
                    if page.activity.scene().is_some() {
                        { row("reset-step", t!("present-reset"), "r", on_move(bus, Move::Reset)) }
                    } else {
                        { row("skip-wait", t!("present-skip-wait"), "w", skip_wait::on_click(bus)) }
                    }
                    if page.run.time.futures().is_some() {
                        { row("end-futures", t!("web-history-stop-comparing"), "Esc", buttons::on_futures_click(bus, FuturesCommand::Close)) }
                    } else {
                        { row("open-futures", t!("futures-open"), "", buttons::on_futures_click(bus, FuturesCommand::Open)) }
                    }
                    if projector::has_full_screen() {
                        { row("full-screen", t!("present-full-screen"), "F5", full_screen) }
                    }
                    { row("speaker-notes", t!("present-notes"), "s", Callback::from(|_| notes_window::open_notes())) }
                    if page.activity.lesson().is_some() {
                        { row("lesson-text", t!("present-lesson-text"), "", on_click(bus, PresentAction::LessonText(!present.shows_lesson_text))) }
                    }
                    { row("spotlight", t!("web-follow-spotlight"), "", on_click(bus, PresentAction::Spotlight(!present.spotlight))) }
                    if qr::is_reachable() {
                        { row("state-code", t!("present-state-code"), "", qr::show_state(bus)) }
                        if !query::is_figure() {
                            { row("share-state", t!("present-share-state"), "", share_state) }
                        }
                        if let Some(link) = scene.and_then(|scene| present.lecture.own_link(scene)) {
                            { row("link-scene", t!("present-scene-link"), "", scene_file::on_copy_link(link, &present.lecture, bus)) }
                            { row("embed-scene", t!("present-embed"), "", scene_file::on_copy_embed_code(link, page, bus)) }
                        } else if let Some(scene) = scene {
                            { row("embed-scene", t!("present-embed"), "", embed_code::copy_for_scene(scene, bus)) }
                        }
                    }
                    if let Some(scene) = scene && !query::is_figure() {
                        { row("edit-scene", t!("present-scene-edit"), "", scene_file::on_edit_copy(scene, bus)) }
                    }
                </ul>
                <div class="present-options">
                    <label>{ t!("present-diagram") }{ diagram_list(page.view, bus) }</label>
                    { chooser(page.view, &board.choices, board.focus.as_deref(), bus) }
                    <label>{ t!("present-speed") }{ speed_list(page, bus) }</label>
                </div>
            </div>
        </details>
    }
}

fn diagram_list(view: View, bus: &Bus) -> Html {
    let options: Vec<_> =
        ROWS.iter().map(|row| (row.name.into(), row.title.text().into())).collect();
    let show =
        |name: String| Some(Action::DiagramArea(DiagramAreaAction::Show(View::named(&name)?)));
    let show = bus.act.filter_reform(show);

    html! {
        <Select {options} value={view.row().name} onchoose={move |name| { show.emit(name); }} />
    }
}

fn speed_list(page: &Page, bus: &Bus) -> Html {
    // A scene can set a speed that the user can't choose.
    let current = page.run.time.clock.speed;
    let speeds = SPEEDS.into_iter().chain((!SPEEDS.contains(&current)).then_some(current));
    let options: Vec<_> = speeds.map(|it| (speed(it).into(), speed(it).into())).collect();
    let set_speed = bus.send.filter_reform(|chosen: String| {
        let chosen = SPEEDS.iter().find(|it| speed(**it) == chosen)?;
        Some(Command::Clock(Clock::Speed(*chosen)))
    });

    html! {
        <Select id="speed" {options} value={speed(current)}
            onchoose={move |chosen| { set_speed.emit(chosen); }} />
    }
}
