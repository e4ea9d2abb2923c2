//! The navigation buttons of notices, such as the one that returns to a replaced cluster.

use i18n::t;
use protocol::{Command, LinkCommand};

use crate::autosave;
use crate::page::{Action, Bus, Dialog};
use crate::panel::visit::Guest;

/// What the navigation button of a notice does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoticeAction {
    /// Returns to the saved run with this ID.
    To(String),
    /// Downloads the run as a file.
    SaveFile,
    /// Opens the current URL again after a failed download.
    Retry,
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
            NoticeAction::SaveFile => t!("web-share-save"),
            NoticeAction::Retry => t!("web-crash-retry"),
            NoticeAction::Anew => t!("web-notice-reset"),
            NoticeAction::Report => t!("web-notice-report"),
            NoticeAction::Unclaimed(_) => t!("web-notice-view"),
        }
    }

    /// Performs the navigation.
    pub fn go(&self, bus: &Bus) {
        match self {
            NoticeAction::To(id) => autosave::reopen(bus, id),
            NoticeAction::SaveFile => bus.send.emit(Command::Link(LinkCommand::Save)),
            NoticeAction::Retry => autosave::open_url(bus),
            NoticeAction::Report => bus.act.emit(Action::Dialog(Some(Dialog::Report))),
            NoticeAction::Anew => autosave::open_url_anew(bus),
            NoticeAction::Unclaimed(link) => {
                let name = t!("web-notice-unknown-student").into();
                bus.visit.emit(Some(Guest { name, link: link.clone() }));
            }
        }
    }
}
