//! Connects the page's [place](crate::page::NavigationState) to the browser's address, history and title.

use i18n::t;
use protocol::{Address, Mode, SceneAddress};
use yew::prelude::*;

use crate::activities::tutorial;
use crate::operations::open_run;
use crate::page::{
    Action, Bus, DialogAction, Guest, Move, NavigationAction, Notice, Page, Phase, Position,
    PresentAction, Request,
};
use crate::platform::query::is_figure;
use crate::platform::storage::session_storage;
use crate::platform::window_events::use_window_event;
use crate::platform::{deferred, dom};
use crate::runs::location::{self, address};
use crate::runs::run_address;

/// The keys in the tab's storage of the playground's run, and of the run that a scene came from.
const HOME_KEY: &str = "orrery:home";
const SCENE_ORIGIN_KEY: &str = "orrery:scene-origin";

/// Follows the browser's address, carries out the page's requests, and sets the window's title.
#[hook]
pub fn use_navigation(page: &Page, bus: &Bus) {
    // The page may already have changed its address while it started the worker.
    let act = bus.act.clone();
    use_effect_with((), move |()| act.emit(arrival()));
    let act = bus.act.clone();
    use_window_event(location::CHANGED_EVENT, move |_| act.emit(arrival()));

    let handler_bus = bus.clone();
    use_window_event("hashchange", move |_| {
        let previous = location::mark_handled();
        handler_bus.act.emit(arrival());
        // A dialog belongs to the screen below it.
        handler_bus.act.emit(Action::Dialog(DialogAction::Close));

        if previous == address() && is_figure() {
            // The embed element loads the same address again to reset its figure.
            open_run::open_url(&handler_bus);
        } else if run_address::names_unknown_run() && run_address::saved_run().is_none() {
            refuse_unknown_run(&handler_bus);
        } else if let Some(slide) = other_slide(&previous, &address()) {
            let position = position_in(slide);
            handler_bus.act.emit(Action::Present(PresentAction::Move(Move::To(position))));
        } else {
            leave(&previous, &handler_bus);
        }
    });

    let handler_bus = bus.clone();
    use_effect_with(page.navigation.requests.clone(), move |requests| {
        for request in requests {
            carry_out(request, &handler_bus);
        }
    });

    use_visits(page, bus);
    use_slide_position(page);

    // After a reload, Exit still finds the run that has a scene's file in its editor.
    let navigation = &page.navigation;
    let is_own_scene = SceneAddress::parse_own(&navigation.address.run).is_some();
    let origin = is_own_scene.then(|| navigation.before_lecture.clone());
    use_remembered_run(SCENE_ORIGIN_KEY, origin, NavigationAction::CameFrom, bus);

    // And a lesson still leads back to the playground's run.
    use_remembered_run(HOME_KEY, Some(navigation.home.clone()), NavigationAction::HadHome, bus);

    use_effect_with(page.title(), |title| {
        if let Some(document) = dom::document() {
            document.set_title(title);
        }
    });
}

/// Keeps a run's address in the tab's storage, and hands the stored one to `restore` when the page
/// has loaded. While `run` is `None`, it does neither.
#[hook]
fn use_remembered_run(
    key: &'static str,
    run: Option<String>,
    restore: fn(String) -> NavigationAction,
    bus: &Bus,
) {
    let is_wanted = run.is_some();
    let act = bus.act.clone();
    use_effect_with((), move |()| {
        if is_wanted && let Some(run) = session_storage().and_then(|tab| tab.get_item(key).ok()?) {
            act.emit(Action::Navigation(restore(run)));
        }
    });

    use_effect_with(run, move |run| {
        if let (Some(run), Some(tab)) = (run, session_storage()) {
            // If storage is full, the way back leads to the default run.
            let _ = tab.set_item(key, run);
        }
    });
}

fn arrival() -> Action {
    Action::Navigation(NavigationAction::Arrived(location::handled()))
}

/// Returns the slide of the next address, if both addresses name slides of the same deck.
fn other_slide(previous: &Address, next: &Address) -> Option<usize> {
    let (Some(Mode::Slide(from)), Some(Mode::Slide(to))) = (previous.mode, next.mode) else {
        return None;
    };
    (previous.run == next.run && from != to).then_some(to)
}

/// Ends what belonged to the previous address, and opens the current one's run.
fn leave(previous: &Address, bus: &Bus) {
    bus.visit.emit(None);
    if previous.run != address().run {
        open_run::open_url(bus);
    }
}

/// Says that this browser lacks the address's run, and returns to the one that is open.
fn refuse_unknown_run(bus: &Bus) {
    bus.visit.emit(None);
    bus.act.emit(Action::toast(Notice::bad(t!("web-notice-unknown-run"))));
    bus.act.emit(Action::Navigation(NavigationAction::Refused(run_address::current_run())));
}

fn carry_out(request: &Request, bus: &Bus) {
    match request {
        Request::Push(next) => {
            let previous = address();
            location::push(next);
            leave(&previous, bus);
        }
        Request::Replace(next) => location::replace(next),
        Request::Send(command) => bus.send.emit((**command).clone()),
    }
}

/// Opens the slide or the visit that the address names, once the user's own run has loaded.
#[hook]
fn use_visits(page: &Page, bus: &Bus) {
    let is_ready = page.simulator.phase == Phase::Running
        && !page.navigation.is_opening()
        && page.visit.is_none()
        && deferred::has(deferred::REST);
    let mode = if is_ready { page.navigation.address.mode } else { None };
    let notes = page.activity.tutorial().filter(|notes| notes.is_loaded).cloned();

    let bus = bus.clone();
    let has_commands = notes.as_ref().map(|notes| notes.command_scene.is_some());
    use_effect_with((mode, has_commands), move |_| match (mode, notes) {
        (Some(Mode::Slide(slide)), Some(notes)) => {
            let position = position_in(slide);
            deferred::REST.run(|| tutorial::present(&notes, position, &bus));
        }
        (Some(Mode::Visit), _) => match recorded_visit() {
            Some(visit) => bus.visit.emit(Some(visit)),
            // The address was copied from another tab.
            None => location::replace(&address().with_mode(None)),
        },
        _ => {}
    });
}

fn recorded_visit() -> Option<(Guest, String)> {
    Guest::decode(&location::entry_state()?)
}

/// Keeps the step of a deck's slide in its history entry, because the address has only the slide.
#[hook]
fn use_slide_position(page: &Page) {
    let lecture = &page.present.lecture;
    let position = lecture.is_from_notes.then(|| lecture.resumes_at.unwrap_or(lecture.position));

    use_effect_with((position, page.navigation.address.mode), |(position, _)| {
        if let Some(Position { slide, step, stage }) = *position
            && address().mode == Some(Mode::Slide(slide))
        {
            location::set_entry_state(&format!("{step}/{stage}"));
        }
    });
}

/// Returns the position at which a slide opens: where it was left, or else at its start.
fn position_in(slide: usize) -> Position {
    recorded_position(slide).unwrap_or(Position::start_of(slide))
}

fn recorded_position(slide: usize) -> Option<Position> {
    let state = location::entry_state()?;
    let (step, stage) = state.split_once('/')?;
    Some(Position { slide, step: step.parse().ok()?, stage: stage.parse().ok()? })
}
