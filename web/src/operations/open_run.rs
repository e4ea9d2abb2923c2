//! Opens a run: the one that the URL names, a saved one or a new one.

use protocol::{Address, Command, Mode, Start};

use crate::page::{Action, Bus, DialogAction, SimulatorAction};
use crate::runs::location::{self, DRAFT, hash};
use crate::runs::run_address::{
    current_run, fragment_of, new_draft_key, saved_run, take_address, unused_fragment,
};
use crate::runs::saved_runs::call;
use crate::runs::start::start_from_url;

/// Opens the current URL: its saved run, or else the cluster that it names.
pub fn open_url(bus: &Bus) {
    let Some(saved) = saved_run() else { return open_url_anew(bus) };
    bus.act.emit(Action::Simulator(SimulatorAction::Resumed));
    bus.send.emit(Command::Boot { start: Start::Share(saved) });
}

/// Opens the cluster that the current URL names, ignoring saved work.
pub fn open_url_anew(bus: &Bus) {
    match take_address(&current_run().unwrap_or_default()) {
        Some(address) => bus.act.emit(Action::Dialog(DialogAction::OpenAddress(address.into()))),
        None => bus.send.emit(Command::Boot { start: start_from_url() }),
    }
}

/// Leaves the current run, even if it's still opening, for the default cluster. The run keeps its URL
/// and its saved copy, so the browser's Back button opens it again.
pub fn open_new_run(bus: &Bus) {
    location::push(&Address::of_run(unused_fragment()));
    open_url(bus);
}

/// Opens a saved run at its URL.
pub fn reopen(bus: &Bus, id: &str) {
    let Some(run) = call("choose", &[id.into()]) else { return };
    // Saving is suspended while another user's cluster is viewed.
    bus.visit.emit(None);
    location::push(&Address::of_run(fragment_of(&run.text("key"))));
    open_url(bus);
}

/// Closes the lesson editor, and shows the Teach page.
pub fn leave_draft(bus: &Bus) {
    // A draft from a run file or an earlier release has no URL of its own yet.
    if !hash().starts_with(DRAFT) {
        call("moveCurrent", &[new_draft_key().into()]);
    }
    location::push(&Address::default().with_mode(Some(Mode::Teach)));
    open_url(bus);
}
