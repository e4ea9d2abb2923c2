//! The navigation buttons of notices, such as the one that returns to a replaced cluster.

use i18n::t;
use protocol::{Command, Start};

use crate::autosave::{self, SaveSlot};
use crate::connection::start_from_url;
use crate::page::{Action, Bus, Dialog};
use crate::panel::visit::Guest;

/// What the navigation button of a notice does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoticeAction {
    /// Returns to a saved run.
    To(SaveSlot),
    /// Opens the current URL from the start, ignoring saved work.
    Anew,
    /// Shows the crash report.
    Report,
    /// Opens a saved class run that isn't assigned to any student. Holds its share link.
    Unclaimed(String),
}

impl NoticeAction {
    /// Returns the button's label.
    pub fn words(&self) -> &'static str {
        match self {
            NoticeAction::To(_) => t!("web-notice-back"),
            NoticeAction::Anew => t!("web-notice-reset"),
            NoticeAction::Report => t!("web-notice-report"),
            NoticeAction::Unclaimed(_) => t!("web-notice-view"),
        }
    }

    /// Performs the navigation.
    pub fn go(&self, bus: &Bus) {
        match self {
            NoticeAction::To(SaveSlot::Address(hash)) => autosave::go(hash),
            NoticeAction::To(SaveSlot::Before) => {
                let before = autosave::before().map(Start::Share);
                before.into_iter().for_each(|start| bus.send.emit(Command::Boot { start }));
            }
            NoticeAction::Report => bus.act.emit(Action::Dialog(Some(Dialog::Report))),
            NoticeAction::Anew => bus.send.emit(Command::Boot { start: start_from_url() }),
            NoticeAction::Unclaimed(link) => {
                let name = t!("web-notice-unknown-student").into();
                bus.visit.emit(Some(Guest { name, link: link.clone() }));
            }
        }
    }
}
