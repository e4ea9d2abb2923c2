//! Question and answer links: share links that ask about a point in a run, or reply to such a
//! question.

use serde::{Deserialize, Serialize};

use crate::{Export, Key, LinkChoices, Remedy, StoredFiles};

/// Link commands other than [`Command::Share`](crate::Command::Share).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LinkCommand {
    /// Creates a link to the current time with a question attached.
    Ask {
        /// The question.
        asks: String,
        /// The diagram item that the question is about.
        about: Option<Key>,
    },
    /// Creates an answer link with all actions taken since the open question was asked.
    Answer {
        /// The answer's text. May be empty.
        says: String,
        /// The author's name. May be empty.
        by: String,
    },
    /// Serializes the run with its drafts and branches, as a backup for the user.
    Save,
    /// Converts a stored run and its drafts to such a file, without opening it.
    Export(String, Box<StoredFiles>),
    /// Lists what an export reveals. This needs no cluster.
    Review {
        /// A number that the answer repeats.
        id: u32,
        /// What is about to leave the browser.
        export: Export,
        /// The changes to make first, if it's a link or a shared file.
        choices: LinkChoices,
    },
    /// Dismisses the question or answer, and keeps the cluster.
    Close,
}

/// A question from a link, with its answer if it has one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// The question.
    pub asks: String,
    /// The diagram item that the question is about.
    pub about: Option<Key>,
    /// The actions taken since the question, in order.
    pub done: Vec<Remedy>,
    /// The answer, once there is one.
    pub answer: Option<Reply>,
}

/// An alias of [`Question`].
pub type Talk = Question;

/// The answer to a question link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// The answer's text. May be empty.
    pub says: String,
    /// The author's name. May be empty.
    pub by: String,
    /// The branch with the answer's actions, which is compared with the branch without them. `None`
    /// if there are no actions, or while they are being replayed.
    pub branch: Option<u32>,
}
