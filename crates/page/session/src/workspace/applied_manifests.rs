//! Gives a link's recipient the manifests that the sender applied from the editor.
//!
//! The log has their texts, but not their file names. They become private drafts, so the run stays
//! as it is. A scenario's own manifests aren't in the log, and so stay hidden.

#[cfg(test)]
mod tests;

use api::json::text_at;
use base::{BTreeSet, Str};
use cluster::{Command as Input, Entry};

use super::Workspace;
use crate::run::Run;

/// The most manifests that get a tab.
const MANIFESTS_MAX: usize = 8;

impl Workspace {
    /// Opens the manifests that a link's `log` applies, with the last one in front.
    pub(super) fn open_applied_manifests(&mut self, log: &[Entry], run: &Run) {
        // Whoever has files in this run already lacks only what an answer has applied.
        let answer_start = run.question().and_then(|question| question.answer_start());
        let has_files = self.has_tabs() || !self.editor.drafts.is_empty();
        let start = if has_files { answer_start.unwrap_or(log.len()) } else { 0 };

        let manifests = latest_manifests(log.get(start..).unwrap_or_default());
        self.open_manifests(&manifests, run);

        // An answer opens on the branch without its commands, and each branch has its own drafts.
        let answer_branch = run.question().and_then(|question| question.answer_branch());
        self.answer_manifests = answer_branch.map(|branch| (branch, manifests));

        // Storing drafts saves the run, which only looking at a link must not do.
        if !has_files && self.has_tabs() {
            self.sent.editor = self.stored_editor();
            self.sent.unstored_since = Some(run.live().log().len());
        }
    }

    /// Opens an answer's manifests if its branch has just become live for the first time, and
    /// returns them.
    pub(super) fn open_answer_manifests(&mut self, run: &Run) -> Vec<Str> {
        let due = self.answer_manifests.take_if(|(branch, _)| *branch == run.past().live());
        let Some((_, manifests)) = due else { return Vec::new() };

        self.open_manifests(&manifests, run);
        manifests
    }

    /// Opens the file that has each text, or else adds one. No file is replaced.
    fn open_manifests(&mut self, manifests: &[Str], run: &Run) {
        for text in manifests {
            if let Some((path, _)) = self.files(run).iter().find(|(_, other)| *other == text) {
                self.open(path);
                continue;
            }

            self.add("", text.to_string(), run);
            let path = self.editor.front.clone();
            self.mark_edited(&path, false);
            // The recipient can also fix the manifest at an earlier time.
            if let Some(draft) = self.editor.drafts.iter_mut().find(|draft| draft.path == path) {
                draft.since = 0;
            }
        }
    }
}

/// Returns the applied texts, oldest first, without those whose objects were all applied again.
fn latest_manifests(log: &[Entry]) -> Vec<Str> {
    let mut manifests = Vec::new();
    let mut seen = BTreeSet::new();

    for entry in log.iter().rev() {
        let Input::Apply(text) = &entry.command else { continue };

        let seen_count = seen.len();
        for document in manifest::parse(text).unwrap_or_default() {
            let field = |path: &[&str]| text_at(&document.value, path).to_owned();
            let namespace = field(&["metadata", "namespace"]);
            seen.insert((field(&["kind"]), namespace, field(&["metadata", "name"])));
        }

        if manifests.is_empty() || seen.len() > seen_count {
            manifests.push(text.clone());
        }
        if manifests.len() == MANIFESTS_MAX {
            break;
        }
    }

    manifests.reverse();
    manifests
}
