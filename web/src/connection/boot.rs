//! Starts a worker, and chooses the cluster that it opens.

use i18n::t;
use protocol::{Command, Start};
use yew::Callback;

use super::Connection;
use super::messages::Receiver;
use crate::page::{Action, DialogAction, Notice, NoticeAction, SimulatorAction};
use crate::runs::start::start_from_url;
use crate::runs::{lms, run_address};
use crate::worker::handle::WorkerHandle;

/// Starts a worker and boots `requested` if given, else the saved run, else the cluster that the URL
/// names.
pub fn start_worker(connection: &Connection, requested: Option<Start>) {
    let Connection { worker, act, autosave, .. } = connection;

    let receiver = Receiver::new(connection, matches!(requested, Some(Start::Report(_))));
    let on_message = Callback::from(move |message| receiver.receive(message));
    let on_lost = act.reform(|reason| Action::Simulator(SimulatorAction::Lost(reason)));
    let handle = match WorkerHandle::start(on_message, on_lost.clone(), autosave.is_suspended()) {
        Ok(handle) => handle,
        Err(reason) => return on_lost.emit(reason),
    };

    let start = requested.unwrap_or_else(|| choose_start(act));
    autosave.begin(&start);
    act.emit(booting(&start));
    if let Some(package) = lms::package_command() {
        handle.send(package);
    }
    handle.send(Command::Boot { start });
    *worker.borrow_mut() = Some(handle);
}

/// Returns the URL's saved run, or else the cluster that it names. Tells the user if they may have
/// expected another one.
fn choose_start(act: &Callback<Action>) -> Start {
    if run_address::saved_run().is_none()
        && let Some(address) = run_address::take_address("")
    {
        act.emit(Action::Dialog(DialogAction::OpenAddress(address.into())));
    }

    // Taking the address has changed the URL, and with it the saved run.
    let saved = run_address::saved_run();
    if saved.is_some() {
        act.emit(Action::Simulator(SimulatorAction::Resumed));
    } else if let Some(link) = run_address::unclaimed() {
        let notice = Notice::of(t!("web-notice-unclaimed")).with(NoticeAction::Unclaimed(link));
        act.emit(Action::toast(notice));
    } else if run_address::names_unknown_run() {
        act.emit(Action::toast(Notice::bad(t!("web-notice-unknown-run"))));
    }

    if let Some(id) = run_address::latest_elsewhere() {
        act.emit(Action::toast(Notice::of(t!("web-notice-latest")).with(NoticeAction::Latest(id))));
    }
    saved.map_or_else(start_from_url, Start::Share)
}

/// Returns the action that tells the page that a run is opening.
pub fn booting(start: &Start) -> Action {
    Action::Simulator(SimulatorAction::Booting { is_default: matches!(start, Start::Default) })
}
