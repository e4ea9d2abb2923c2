//! Asks the worker for the links of the Share and Answer dialogs.

use protocol::{Command, LinkCommand};

use crate::page::{Action, Bus, DialogAction};

/// Opens the Share dialog and requests a link from the worker.
pub fn open_share_dialog(bus: &Bus, from_start: bool) {
    bus.act.emit(Action::Dialog(DialogAction::Share { from_start }));
    bus.send.emit(Command::Share { from_start });
}

/// Opens the Answer dialog and requests a link with the commands since the question.
pub fn open_answer_dialog(bus: &Bus) {
    let command = LinkCommand::Answer { says: String::new(), by: String::new() };
    bus.act.emit(Action::Dialog(DialogAction::Answer(command.clone())));
    bus.send.emit(Command::Link(command));
}
