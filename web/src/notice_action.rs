//! The buttons of notices, such as the one that returns to a replaced cluster.

use std::rc::Rc;

use i18n::t;
use protocol::{Address, Command, Export, FileCommand, TimeCommand};

use crate::page::{Action, Bus, Dialog, DialogAction, Guest};
use crate::panel::{gate, share};
use crate::{backup, navigation, run_address};

const OUTPUT_FILE: &str = "orrery-terminal.txt";

/// What the button of a notice does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoticeAction {
    /// Returns to the saved run with this ID.
    To(String),
    /// Opens the saved run with this ID, which the user changed last.
    Latest(String),
    /// Downloads a run as a file, with the user's drafts and branches.
    SaveFile {
        /// Its ID among the saved runs.
        id: String,
        /// Whether the worker has it, with changes that the page may not have received yet.
        is_in_worker: bool,
    },
    /// Opens the Share dialog.
    Share,
    /// Downloads this terminal output as a file.
    SaveOutput(Rc<str>),
    /// Downloads the terminal output of a run that is no longer open.
    SaveEarlierOutput(Rc<str>),
    /// Opens the run at this address, or else at the current one, after a failed download.
    Retry(Option<String>),
    /// Opens the current URL from the start, ignoring saved work.
    Anew,
    /// Shows the crash report.
    Report,
    /// Opens a saved class run that isn't assigned to any student. Holds its share link.
    Unclaimed(String),
    /// Discards the draft of the file with this path, once the user confirms.
    DiscardDraft(String),
    /// Deletes a branch, once the user confirms.
    DeleteBranch {
        /// The branch ID.
        id: u32,
        /// Its display name.
        name: String,
    },
}

impl NoticeAction {
    /// Returns the button's label.
    pub fn words(&self) -> &'static str {
        match self {
            NoticeAction::To(_) => t!("web-notice-back"),
            NoticeAction::Latest(_) => t!("web-clusters-open"),
            NoticeAction::SaveFile { .. } => t!("web-share-save"),
            NoticeAction::Share => t!("web-header-share"),
            NoticeAction::SaveOutput(_) | NoticeAction::SaveEarlierOutput(_) => {
                t!("web-clusters-download")
            }
            NoticeAction::Retry(_) => t!("web-crash-retry"),
            NoticeAction::Anew => t!("web-notice-reset"),
            NoticeAction::Report => t!("web-notice-report"),
            NoticeAction::Unclaimed(_) => t!("web-notice-view"),
            NoticeAction::DiscardDraft(_) => t!("editor-discard"),
            NoticeAction::DeleteBranch { .. } => t!("web-history-delete"),
        }
    }

    /// Returns whether the button leads somewhere, and so also makes sense on the next notice.
    pub fn is_navigation(&self) -> bool {
        !matches!(self, NoticeAction::DiscardDraft(_))
    }

    /// Performs the action.
    pub fn go(&self, bus: &Bus) {
        match self {
            NoticeAction::To(id) | NoticeAction::Latest(id) => run_address::reopen(bus, id),
            NoticeAction::SaveFile { id, is_in_worker: true } => backup::download_live(bus, id),
            NoticeAction::SaveFile { id, .. } => backup::download_stored(bus, id),
            NoticeAction::Share => share::ask(bus, false),
            NoticeAction::SaveOutput(text) => {
                let export = Export::Transcript(text.to_string());
                gate::download(&bus.send, export, OUTPUT_FILE.into(), "text/plain");
            }
            NoticeAction::SaveEarlierOutput(text) => gate::download_unchecked(text, OUTPUT_FILE),
            NoticeAction::Retry(run) => {
                if let Some(run) = run {
                    navigation::push(&Address::of_run(run));
                }
                run_address::open_url(bus);
            }
            NoticeAction::Report => {
                bus.act.emit(Action::Dialog(DialogAction::Open(Dialog::Report)))
            }
            NoticeAction::Anew => run_address::open_url_anew(bus),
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
}

/// Asks a question in the browser's own dialog, and returns whether the user agreed.
pub fn confirm(question: &str) -> bool {
    matches!(web_sys::window().map(|window| window.confirm_with_message(question)), Some(Ok(true)))
}
