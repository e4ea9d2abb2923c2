//! What a saved run has besides the current branch.
//!
//! All of it is JSON in one comment line, which follows a link or ends a run file. So whatever
//! replays only the current branch, such as `orrery run --replay`, needs to know nothing about it.

use cluster::Entry;
use i18n::t;
use protocol::{ATTACHMENTS, Annotations, FileDraft, Start, TutorialProgress, current_branch};
use scenario::Report;
use serde::{Deserialize, Serialize};

use super::futures::SavedFutures;
use super::question::{QuestionThread, SavedAnswer};
use super::saved_branches::SavedBranches;
use super::{Run, StartError};

/// The last line of a run file, without which it counts as truncated.
const END: &str = "# end\n";

/// The contents of that line. Saved runs have these field names.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Attachments {
    pub branches: Option<SavedBranches>,
    pub futures: Option<SavedFutures>,
    pub annotations: Option<Annotations>,
    /// Whether the run was saved while its link opened, so that the terminal had none of its commands yet.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub lacks_transcript: bool,
    /// The answer that came with the run's link, until the user closes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<SavedAnswer>,
    /// What the user typed in files that the log lacks. The browser stores its drafts separately.
    pub drafts: Vec<FileDraft>,
    /// The open tutorial, if it's one of those files.
    pub tutorial: Option<Box<TutorialProgress>>,
    /// See [`Run::locked_lesson`]. It tells any worker what an export of this run must lack.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub locked_lesson: Option<String>,
}

impl Attachments {
    /// Returns a run's other branches and futures, to be saved beside `log`.
    pub fn of_branches(run: &Run, log: &str) -> Attachments {
        let branches = run.saved_branches(log);
        Attachments { branches, futures: run.saved_futures(), ..Attachments::default() }
    }

    /// Like [`Attachments::of_branches`], with the terminal's output, the bookmarks, an answer and the lock.
    pub fn of(run: &Run, annotations: Option<Annotations>, log: &str) -> Attachments {
        Attachments {
            annotations,
            lacks_transcript: run.opening.record.is_some(),
            answer: run.question.as_ref().and_then(QuestionThread::to_saved),
            locked_lesson: run.locked_lesson.clone(),
            ..Attachments::of_branches(run, log)
        }
    }

    /// Gives a new run its branches, its answer and its two futures.
    pub fn restore(&mut self, run: &mut Run) {
        if let Some(branches) = self.branches.take() {
            run.restore_branches(branches);
        }
        // The run's link may have an answer of its own.
        if let Some(answer) = self.answer.take()
            && run.question.is_none()
        {
            run.question = Some(QuestionThread::from_saved(answer, run));
        }

        run.opening.futures = self.futures.take();
        if !run.is_fast_forwarding() {
            run.reopen_futures();
        }
    }

    /// Adds the line to a link, a run file or a log, unless it would be empty.
    pub fn join(&self, text: &str) -> String {
        if *self == Attachments::default() {
            return text.into();
        }

        let json = serde_json::to_string(self).expect("attachments are plain data");
        match text.strip_suffix(END) {
            Some(body) => format!("{body}{ATTACHMENTS}{json}\n{END}"),
            None => format!("{text}\n{ATTACHMENTS}{json}"),
        }
    }

    /// Reverses [`Attachments::join`].
    pub fn split(text: &str) -> Result<(String, Attachments), StartError> {
        let Some(json) = text.lines().find_map(|line| line.strip_prefix(ATTACHMENTS)) else {
            return Ok((text.into(), Attachments::default()));
        };

        let rest = current_branch(text);
        match serde_json::from_str::<Attachments>(json) {
            Ok(read) if read.branches.as_ref().is_none_or(SavedBranches::is_valid) => {
                Ok((rest, read))
            }
            // The cause may be that the file was cut off.
            _ => Err(match Report::parse(&rest) {
                Err(error) => t!("open-file-error", error),
                Ok(_) => t!("open-attachments-damaged").into(),
            }),
        }
    }

    /// Removes the attachments from whatever saved run `start` has.
    pub fn take_from(start: &mut Start) -> Result<Attachments, StartError> {
        let text = match start {
            Start::Share(text) | Start::Report(text) => text,
            Start::File(text) if Report::has_title(text) => text,
            _ => return Ok(Attachments::default()),
        };

        let (rest, attachments) = Attachments::split(text)?;
        *text = rest;
        Ok(attachments)
    }

    /// Returns the inputs of other branches and futures that the current branch may lack.
    pub fn entries(&self) -> Vec<Entry> {
        let change = self.futures.as_ref().and_then(SavedFutures::change).map(|(_, entry)| entry);
        self.branches.iter().flat_map(SavedBranches::entries).chain(change).collect()
    }

    /// Returns the terminal's commands and output as plain text.
    pub fn output(&self) -> String {
        self.annotations.as_ref().map(Annotations::terminal_text).unwrap_or_default()
    }
}
