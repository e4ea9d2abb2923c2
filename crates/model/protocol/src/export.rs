//! The review of whatever is about to leave the browser.

use serde::{Deserialize, Serialize};

/// Something that the user wants to copy, download or show as a QR code.
///
/// The review decodes a link, a run or a lesson as its recipient would. Markup is only for display,
/// so it comes with the values that it was written from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Export {
    /// The fragment of a share link.
    Link(String),
    /// The run file that comes with a share link. It takes the same [`LinkChoices`].
    SharedFile(String),
    /// A run file that is the user's own backup, or a crash report.
    RunFile(String),
    /// A submission code.
    Submission(String),
    /// A lesson file, which may be invalid.
    Lesson(String),
    /// A picture of the current run.
    Rendering {
        /// The SVG or HTML.
        markup: String,
        /// All text that it shows, without escapes.
        text: String,
    },
    /// The report of a resilience test.
    ResilienceReport {
        /// The web page.
        html: String,
        /// The fragments of its findings' links.
        links: Vec<String>,
        /// For each suggested fix, the lines that it quotes from the tested files.
        fixes: Vec<String>,
    },
    /// The terminal's commands and their output, or a manifest, as text.
    Transcript(String),
}

impl Export {
    /// Returns what leaves the browser.
    pub fn into_payload(self) -> String {
        match self {
            Export::Link(payload)
            | Export::SharedFile(payload)
            | Export::RunFile(payload)
            | Export::Submission(payload)
            | Export::Lesson(payload)
            | Export::Rendering { markup: payload, .. }
            | Export::ResilienceReport { html: payload, .. }
            | Export::Transcript(payload) => payload,
        }
    }
}

/// The changes that the user has chosen for a link or a shared file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkChoices {
    /// Those of [`Review::removable`] whose contents stay out.
    pub removed: Vec<String>,
    /// Whether to add [`Review::notes`].
    pub has_notes: bool,
}

/// The answer to [`LinkCommand::Review`](crate::LinkCommand::Review).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Review {
    /// The number of the request.
    pub id: u32,
    /// What leaves in place of the export, if the user's choices or a lesson's lock changed it.
    pub changed_link: Option<String>,
    /// What the export reveals. `None` if it couldn't be read.
    pub contents: Option<LinkContents>,
    /// The paths of the user's own files that it lacks, sorted.
    pub left_out: Vec<String>,
    /// Whether it has an applied text of unknown origin, which may be from one of those files after all.
    pub has_untraced_text: bool,
    /// Whether it's a link or a shared file with manifests that were applied from the editor.
    pub has_applied_manifests: bool,
    /// Whether it lacks its lesson's file, because that is locked.
    pub lacks_lesson: bool,
    /// The paths of the files that the user can take out of a link, sorted.
    pub removable: Vec<String>,
    /// The path of the open notes, if the user can add them to a link.
    pub notes: Option<String>,
}

impl Review {
    /// Returns whether the user has to agree before the export leaves.
    pub fn needs_consent(&self) -> bool {
        self.contents.as_ref().is_none_or(|contents| !contents.credentials.is_empty())
    }
}

/// What an export reveals besides the commands that were typed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkContents {
    /// The files, objects, commands and inputs that hold likely credentials. Files come first, and a
    /// chart's templates and subcharts last. An audience may see these names, so they never have the
    /// credential itself.
    pub credentials: Vec<String>,
    /// For some of those files, the path and where its first credential is, such as `line 3, token`,
    /// or a note that the file counts because of its name.
    pub positions: Vec<(String, String)>,
    /// The paths of its other files, sorted.
    pub files: Vec<String>,
    /// The number of files of which it has only the name and size.
    pub listed_count: usize,
    /// The names of its Secrets, sorted.
    pub secrets: Vec<String>,
    /// The number of lines that were typed into running programs, which may have hidden them.
    pub input_count: usize,
}
