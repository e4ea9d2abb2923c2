//! Present mode, for the lecture and for any cluster. The title is at the top and the command
//! and controls are at the bottom, so that nothing covers the diagram.

pub mod card;
mod choices;
pub mod command;
mod controls;
pub mod copy_lecture;
mod goal;
mod heading;
mod keys;
mod lecturer;
mod notes;
mod notes_window;
mod notices;
mod overview;
mod projector;
mod qr;
mod route;
mod scene_file;
pub mod scene_stage;
mod skip_wait;
mod slide_text;
mod steps;
mod timer;

use std::rc::Rc;

use yew::prelude::*;

use crate::operations::lectures::remember_step;
use crate::page::{Action, Bus, Move, Overlay, Page, Phase, PresentAction, Screen};
use crate::places::history::bookmarks;
use crate::places::terminal::commands_elsewhere;
use crate::platform::deferred;
use crate::platform::focus::{DIAGRAM, focus};
use crate::widgets::faults::FaultGroup;
use command::CommandLine;
pub use heading::{colored_sentence, has_long_text, heading, sentence};
use keys::Presented;
pub use notes::text_slide;
use scene_file::OpenCopy;

/// Renders everything below the diagram, and the overlays.
pub fn footer(page: &Page, faults: Rc<Vec<FaultGroup>>, bus: &Bus) -> Html {
    html! {
        <>
            <CommandLine terminal={page.terminal.clone()} scene={command::scene_line(page, bus)} on_card={card::shown_id(page)} skipped={commands_elsewhere(page)}>
                { command::status(page, bus) }
            </CommandLine>
            { controls::controls(page, faults, bus) }
            <keys::Keys presented={Presented::of(page)} has_notes={page.present.has_notes_window}>
                if page.present.has_notes_window && deferred::has(deferred::REST) {
                    { deferred::html(|| lecturer::notes_window_content(page, bus)) }
                }
            </keys::Keys>
            if let Some(copy) = page.present.copied_scene.clone() {
                { deferred::html(|| html! { <OpenCopy {copy} is_from_notes={page.present.lecture.is_from_notes} /> }) }
            }
            { match page.present.overlay {
                Some(Overlay::Overview) => deferred::REST.run(|| overview::overview(page)).unwrap_or_else(|| qr::loading(bus)),
                Some(Overlay::SceneCode) => deferred::REST.run(|| qr::scene_overlay(page, bus)).unwrap_or_else(|| qr::loading(bus)),
                Some(Overlay::StateCode) => deferred::REST.run(|| qr::state_overlay(page, bus)).unwrap_or_else(|| qr::loading(bus)),
                None => Html::default(),
            } }
        </>
    }
}

/// Returns a click handler that dispatches an action.
fn on_click(bus: &Bus, action: PresentAction) -> Callback<MouseEvent> {
    bus.act.reform(move |_| Action::Present(action.clone()))
}

/// Returns a click handler that moves through the lecture.
pub fn on_move(bus: &Bus, movement: Move) -> Callback<MouseEvent> {
    on_click(bus, PresentAction::Move(movement))
}

/// On entering Present mode, focuses the diagram and returns to the current bookmark.
#[hook]
pub fn use_present_mode(page: &Page, bus: &Bus) {
    route::use_remembered_route(bus);

    let bus = bus.clone();
    let presentation = page.present.presentation.clone();
    if let (Some(scene), None) = (page.activity.scene(), &page.visit)
        && scene.address.scene < protocol::FIRST_OWN_SCENE
    {
        remember_step(scene.address);
    }

    let is_running = page.simulator.phase == Phase::Running;
    use_effect_with(is_running && page.screen() == Screen::Present, move |is_presenting| {
        if !is_presenting {
            return;
        }
        if presentation.at.is_some() {
            bookmarks::go(&bus, &presentation, presentation.at);
        }
        focus(DIAGRAM);
    });
}
