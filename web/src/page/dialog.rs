//! The open dialog, and the state that the dialogs show.

use std::rc::Rc;

use diagram::Board;
use protocol::{Found, LinkCommand, Message};
use yew::AttrValue;

use super::{Page, Phase, Screen, class};

/// The state of the dialogs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DialogState {
    /// The open dialog.
    pub open: Option<Dialog>,
    /// The address that the Open from address dialog starts with.
    pub address: AttrValue,
    /// The progress of the `#from/` address at which the page has loaded. Until that opens, the
    /// playground is covered, because it isn't what the visitor came for.
    pub first_address: Option<FirstAddress>,
    /// The share link that a dialog requested. The Teach page offers to assign it.
    pub share: ShareState,
    /// The latest search results.
    pub found: Option<Rc<Found>>,
}

/// The progress of the address at which the page has loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstAddress {
    /// The dialog is downloading its file, or has stopped to ask or to show an error.
    Downloading,
    /// The worker has the file, and has yet to answer.
    Opening,
}

/// A modal dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    /// Creates a share link.
    Share,
    /// Creates a link that answers a question.
    Answer,
    /// Explains what is simulated.
    Fidelity,
    /// Lists the keyboard shortcuts, and leads to other help.
    Help,
    /// Chooses the theme and the language.
    Settings,
    /// Configures a new cluster.
    NewCluster,
    /// Opens a file, a folder or an address.
    OpenAddress,
    /// Lists the saved runs.
    MyClusters,
    /// Searches for objects, places and commands.
    Find,
    /// Shows the latest crash report.
    Report,
}

/// The state of the share link that a dialog requested.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShareState {
    /// Whether the link opens at the start of the run instead of the current time.
    pub from_start: bool,
    /// The URL fragment, once the worker has created it.
    pub fragment: Option<Rc<str>>,
    /// The same as a run file, if there is one.
    pub file: Option<Rc<str>>,
    /// The command that added a question or an answer to the link, if one did.
    pub message: Option<LinkCommand>,
    /// Whether the worker has yet to replace the link by one with that message.
    pub is_renewing: bool,
    /// The running lesson from its start, for a class link.
    pub lesson: Option<Rc<class::LessonLink>>,
    /// The diagram's items when the link was requested.
    pub board: Rc<Board>,
}

impl ShareState {
    /// Returns whether there is a lesson or a cluster to make a class link of.
    pub fn has_assignment(&self) -> bool {
        self.lesson.is_some() || self.fragment.is_some()
    }
}

/// An action that opens or closes a dialog.
#[derive(Clone, Debug)]
pub enum DialogAction {
    /// Opens a dialog.
    Open(Dialog),
    /// Closes the open dialog.
    Close,
    /// Opens the Open from address dialog, which starts downloading unless the address is empty.
    OpenAddress(AttrValue),
    /// Closes that dialog, because its file is on the way to the worker.
    Downloaded,
    /// Goes to the Teach page to assign the lesson at this URL fragment.
    Assign(String),
    /// Goes from the Share dialog to the Teach page, to assign what it was about to share.
    AssignShared,
    /// Opens the Share dialog.
    Share {
        /// Whether the link opens at the start of the run instead of the current time.
        from_start: bool,
    },
    /// Opens the Answer dialog, whose link this command requests.
    Answer(LinkCommand),
    /// Notes that the link is being replaced by one with another question or answer.
    RenewLink(Option<LinkCommand>),
}

impl DialogState {
    fn switch_to(&mut self, dialog: Option<Dialog>, keeps_share: bool) {
        if !keeps_share {
            self.share = ShareState::default();
        }
        self.open = dialog;
        self.found = None;
    }
}

impl Page {
    pub(super) fn apply_dialog(&mut self, action: DialogAction) {
        let share = ShareState { board: self.board(self.view), ..ShareState::default() };
        let keeps_share = self.screen() == Screen::Teach;
        let dialogs = &mut self.dialogs;

        match action {
            DialogAction::Open(dialog) => dialogs.switch_to(Some(dialog), keeps_share),
            DialogAction::Close => {
                dialogs.switch_to(None, keeps_share);
                dialogs.first_address.take_if(|state| *state == FirstAddress::Downloading);
            }
            DialogAction::Downloaded => {
                dialogs.switch_to(None, keeps_share);
                if let Some(state) = &mut dialogs.first_address {
                    *state = FirstAddress::Opening;
                }
            }
            DialogAction::OpenAddress(address) => {
                if self.simulator.phase == Phase::Starting && !address.is_empty() {
                    dialogs.first_address = Some(FirstAddress::Downloading);
                }
                dialogs.open = Some(Dialog::OpenAddress);
                dialogs.address = address;
            }
            DialogAction::Assign(fragment) => self.assign(fragment),
            DialogAction::AssignShared => {
                dialogs.open = None;
                self.switch_screen(Screen::Teach);
            }
            DialogAction::Share { from_start } => {
                dialogs.open = Some(Dialog::Share);
                dialogs.share = ShareState { from_start, ..share };
            }
            DialogAction::Answer(message) => {
                dialogs.open = Some(Dialog::Answer);
                dialogs.share = ShareState { message: Some(message), ..share };
            }
            DialogAction::RenewLink(message) => {
                dialogs.share.message = message;
                dialogs.share.is_renewing = true;
            }
        }
    }

    /// Uncovers the page, if a message is the worker's answer to the file of the first address.
    pub(super) fn follow_first_address(&mut self, message: &Message) {
        let is_answer = match message {
            // The playground boots first, and only then is the version known.
            Message::Ready { .. } => !self.simulator.version.is_empty(),
            Message::Refused { .. } | Message::Course(_) | Message::Crashed { .. } => true,
            _ => false,
        };
        if is_answer && self.dialogs.first_address == Some(FirstAddress::Opening) {
            self.dialogs.first_address = None;
        }
    }

    pub(super) fn set_share_link(&mut self, fragment: Rc<str>, file: Option<Rc<str>>) {
        self.present.link = Some(fragment.clone());
        self.dialogs.share.fragment = Some(fragment);
        self.dialogs.share.file = file;
        self.dialogs.share.is_renewing = false;
    }
}
