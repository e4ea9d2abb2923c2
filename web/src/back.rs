//! The navigation buttons of notices, such as the one that returns to a replaced cluster.

use i18n::t;
use protocol::{Command, Start};

use crate::page::{Act, Bus, Dialog};
use crate::panel::visit::Guest;
use crate::session::{self, Left};
use crate::wire::wanted;

/// What the navigation button of a notice does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Back {
    /// Returns to a saved run.
    To(Left),
    /// Opens the current URL from the start, ignoring saved work.
    Anew,
    /// Shows the crash report.
    Report,
    /// Views a saved class run whose student is unknown. Holds its share link.
    Unclaimed(String),
}

impl Back {
    /// Returns the button's label.
    pub fn words(&self) -> &'static str {
        match self {
            Back::To(_) => t!("web-notice-back"),
            Back::Anew => t!("web-notice-reset"),
            Back::Report => t!("web-notice-report"),
            Back::Unclaimed(_) => t!("web-notice-view"),
        }
    }

    /// Performs the navigation.
    pub fn go(&self, bus: &Bus) {
        match self {
            Back::To(Left::Address(hash)) => session::go(hash),
            Back::To(Left::Before) => {
                let before = session::before().map(Start::Share);
                before.into_iter().for_each(|start| bus.send.emit(Command::Boot { start }));
            }
            Back::Report => bus.act.emit(Act::Dialog(Some(Dialog::Report))),
            Back::Anew => bus.send.emit(Command::Boot { start: wanted() }),
            Back::Unclaimed(link) => {
                let name = t!("web-notice-unknown-student").into();
                bus.visit.emit(Some(Guest { name, link: link.clone() }));
            }
        }
    }
}
