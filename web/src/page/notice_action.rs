//! The buttons of notices, such as the one that returns to a replaced cluster.

use std::rc::Rc;

use i18n::t;

/// What the button of a notice does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoticeAction {
    /// Returns to the saved run with this ID.
    Return(String),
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
    pub fn label(&self) -> &'static str {
        match self {
            NoticeAction::Return(_) => t!("web-notice-back"),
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
}
