//! The way back to a cluster that another one has replaced, and to what a link shows at first.

use i18n::t;
use protocol::{Command, Start};

use crate::page::{Act, Bus, Dialog};
use crate::panel::visit::Guest;
use crate::session::{self, Left};
use crate::wire::wanted;

/// Where a notice leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Back {
    /// To the run that was left.
    To(Left),
    /// To what the address shows whoever was never there.
    Anew,
    /// To what the model said when it stopped.
    Report,
    /// Views a saved class run whose student is unknown. Holds its share link.
    Unclaimed(String),
}

impl Back {
    /// The words of its button.
    pub fn words(&self) -> &'static str {
        match self {
            Back::To(_) => t!("web-notice-back"),
            Back::Anew => t!("web-notice-reset"),
            Back::Report => t!("web-notice-report"),
            Back::Unclaimed(_) => t!("web-notice-view"),
        }
    }

    /// Goes there.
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
