//! A compact player for one scene of the lecture, for an article or beside a tutorial's notes.
//!
//! It fills its container, and uses neither the URL nor window-wide keys. It shares its element IDs
//! with Present mode, so a page shows only one of the two at a time.

use i18n::t;
use yew::prelude::*;

use super::command::{self, CommandLine};
use super::{card, colored_sentence, has_long_text, on_move, sentence, steps};
use crate::kit::display::minutes;
use crate::kit::icon::{self, icon};
use crate::page::{Bus, Move, Page, Picture};
use crate::places::diagram::canvas::Canvas;
use crate::places::diagram::compare;
use crate::places::timeline::play;
use crate::platform::deferred;
use crate::platform::focus::focus;
use crate::widgets::toast::toasts;

/// Renders the scene that `page` plays. `controls` go in the top row, before Reset.
///
/// `bus` must also be the context of the result, and the caller runs
/// [`use_commands`](crate::connection::use_commands) for `page`, which sends the steps to the worker.
pub fn scene_stage(page: &Page, bus: &Bus, controls: Html) -> Html {
    let is_open = page.activity.scene().is_some();
    let clock = page.run.time.clock;
    let stop = page.run.time.story().map(|story| story.stops[story.at as usize].clone());
    let text = if is_open { sentence(page) } else { String::new() };
    let Picture { view, board, emphasis } = page.picture();
    let waiting = page.waiting_text().map(|_| t!("web-loading"));

    html! {
        <div class="scene-stage">
            <header class={classes!(has_long_text(page).then_some("grows"))}>
                <p id="told" role="status" title={text}>{ for is_open.then(|| colored_sentence(page)) }</p>
                <div class="scene-controls">
                    { controls }
                    <button type="button" id="reset-step" class="button" title={t!("present-reset")} disabled={!is_open}
                        onclick={on_move(bus, Move::Reset)}>{ t!("present-reset-short") }</button>
                </div>
            </header>
            if page.run.time.is_split() {
                { deferred::panel_in(deferred::FUTURES, || compare::side_by_side(page, bus, None)) }
            } else {
                <Canvas {view} {board} {emphasis} pane={card::diagram_pane(page)} is_scene=true selected={page.run.details.selected.clone()} playing={clock.playing} speed={clock.speed} {stop}
                    presenting=false spotlight=false whole=true namespace={page.terminal.place.1.clone()} manifest={page.manifest()} {waiting} />
            }
            { card::card_area(page, bus, page.still_pane()) }
            { toasts(page, bus) }
            <CommandLine terminal={page.terminal.clone()} scene={command::scene_line(page, bus)} on_card={card::shown_id(page)}>
                { command::status(page, bus) }
                { type_button() }
            </CommandLine>
            <section class="present-bar" aria-label={t!("web-figure-controls")}>
                { steps_within_scene(page, bus) }
                <div class="scene-clock">
                    { play(clock.playing, !is_open, bus) }
                    <output class="time" aria-label={t!("web-timeline-clock")}>{ minutes(page.run.time.at) }</output>
                </div>
            </section>
        </div>
    }
}

/// Renders the button that reveals the command field.
fn type_button() -> Html {
    let label = t!("web-command-bar-type");

    html! {
        <button type="button" class="button scene-type" aria-label={label} onclick={|_| focus("#present-command")}>
            { icon(icon::PROMPT) }<span class="scene-type-label">{ label }</span>
        </button>
    }
}

/// Renders the steps, with a Back and a Next that don't lead to another scene.
fn steps_within_scene(page: &Page, bus: &Bus) -> Html {
    let Some(lecture) = page.lecture() else { return Html::default() };
    let stays =
        |movement| lecture.target(movement).is_some_and(|it| it.slide == lecture.position.slide);

    // During Follow, the buttons go through its hops first.
    let hop = page.run.time.story().map(|story| story.at);
    let mut steps = steps::current(page, bus);
    steps.back = steps.back.filter(|_| hop.is_some_and(|hop| hop > 0) || stays(Move::Previous));
    steps.next = steps.next.filter(|_| hop.is_some() || stays(Move::Next));
    steps::render(&steps)
}
