//! The commands that follow from the page's state, without the user sending them.

use protocol::{Command, FileCommand};
use yew::prelude::*;

use super::handover::use_handover;
use crate::page::{Bus, Draft, Page, Phase};
use crate::platform::deferred;
use crate::platform::focus::{EDITOR, focus};

/// Tells the worker which views are open, which object is selected and which step to play.
#[hook]
pub fn use_commands(page: &UseReducerHandle<Page>, bus: &Bus) {
    use_handover(page, bus);

    let is_running = page.simulator.phase == Phase::Running;
    let send = bus.send.clone();
    use_effect_with((is_running, page.subscriptions()), move |(is_running, views)| {
        if *is_running {
            send.emit(Command::Subscribe(views.clone()));
        }
    });

    // A deck's own scenes reach each new worker before any request for one of their stages.
    let lecture = &page.present.lecture;
    let is_alive = is_running || page.simulator.phase == Phase::Starting;
    let send = bus.send.clone();
    use_effect_with((is_alive, lecture.deck.scene_files.clone()), move |(is_alive, files)| {
        if *is_alive && !files.is_empty() {
            send.emit(Command::UseScenes(files.to_vec()));
        }
    });

    let send = bus.send.clone();
    use_effect_with(lecture.request, move |request| {
        if let Some(request) = request {
            send.emit(Command::Scene(*request));
        }
    });

    // A scene has no Details, so a tap on an object must not download the worker's code for it.
    let inspects = page.activity.scene().is_none() || deferred::has(deferred::REST);
    let selected = if inspects { page.run.details.selected.clone() } else { None };
    let send = bus.send.clone();
    use_effect_with((is_running, selected), move |(is_running, selected)| {
        if *is_running {
            send.emit(Command::Inspect(selected.clone()));
        }
    });
}

/// Adds the text that the user chose to edit to the run's files, and focuses the editor.
#[hook]
pub fn use_requested_file(draft: &Draft, send: &Callback<Command>) {
    let send = send.clone();
    use_effect_with(draft.clone(), move |draft| {
        if draft.number == 0 {
            return;
        }

        // A command's file is in the tree already.
        if draft.program.is_none() {
            let file =
                FileCommand::Add { name: draft.name.to_string(), text: draft.text.to_string() };
            send.emit(Command::Files(file));
        }
        focus(EDITOR);
    });
}
