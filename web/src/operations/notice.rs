//! Carries out the buttons of notices.

use i18n::t;
use protocol::{Address, Command, Export, FileCommand, TimeCommand};

use crate::gate;
use crate::operations::{backup, open_run, sharing};
use crate::page::{Action, Bus, Dialog, DialogAction, Guest, NoticeAction};
use crate::platform::dom::confirm;
use crate::runs::location;

const OUTPUT_FILE: &str = "orrery-terminal.txt";

/// Does what a notice's button says.
pub fn perform(action: &NoticeAction, bus: &Bus) {
    match action {
        NoticeAction::Return(id) | NoticeAction::Latest(id) => open_run::reopen(bus, id),
        NoticeAction::SaveFile { id, is_in_worker: true } => backup::download_live(bus, id),
        NoticeAction::SaveFile { id, .. } => backup::download_stored(bus, id),
        NoticeAction::Share => sharing::open_share_dialog(bus, false),
        NoticeAction::SaveOutput(text) => {
            let export = Export::Transcript(text.to_string());
            gate::download(&bus.send, export, OUTPUT_FILE.into(), "text/plain");
        }
        NoticeAction::SaveEarlierOutput(text) => gate::download_unchecked(text, OUTPUT_FILE),
        NoticeAction::Retry(run) => {
            if let Some(run) = run {
                location::push(&Address::of_run(run));
            }
            open_run::open_url(bus);
        }
        NoticeAction::Report => bus.act.emit(Action::Dialog(DialogAction::Open(Dialog::Report))),
        NoticeAction::Anew => open_run::open_url_anew(bus),
        NoticeAction::DeleteBranch { id, name } => {
            if confirm(&t!("web-history-delete-confirm", name)) {
                bus.send.emit(Command::Time(TimeCommand::Delete(*id)));
            }
        }
        NoticeAction::DiscardDraft(path) => {
            if confirm(&t!("editor-confirm-discard", name = path)) {
                bus.send.emit(Command::Files(FileCommand::Discard(path.clone())));
            }
        }
        NoticeAction::Unclaimed(link) => {
            let name = t!("web-notice-unknown-student").into();
            bus.visit.emit(Some((Guest::Student(name), link.clone())));
        }
    }
}
