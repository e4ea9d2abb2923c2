//! The lesson editor: keeps a run's draft, and records the author's commands into it.
//!
//! A draft is saved with its run. That run is only the author's scratch cluster: to record a step,
//! it's replaced by one in which the solutions of the earlier steps have been played.

mod files;
mod opening;
mod recording;
mod storage;
#[cfg(test)]
mod tests;

use authoring::Draft;
use i18n::t;
use protocol::{
    AppliedLine, AuthorCommand, AuthorMessage, ClassLink, DraftEdit, DraftField, DraftProblem,
    DraftView, Locks, Message, NamedBytes,
};
use scenario::{Fragment, Origin, Scenario, Share, parse_fragment};

use crate::credentials::lesson_contents;
use crate::outbox::Outbox;
use crate::run::Run;
use crate::workspace::Workspace;
pub(crate) use opening::open;
use recording::{Position, Recording};

const UNDO_MAX: usize = 20;

/// A draft, and what its author is doing with it.
pub(crate) struct LessonEditor {
    draft: Draft,
    /// The step on screen, or `None` for the starting cluster.
    selected: Option<usize>,
    recording: Option<Recording>,
    position: Option<Position>,
    /// Earlier versions of `draft` and `selected`, oldest first.
    undo: Vec<(Draft, Option<usize>)>,
    rejected: Option<Rejected>,
    /// The length of the log and the number of running commands at the last update. `None` forces one.
    updated_at: Option<(usize, usize)>,
}

/// Text that couldn't be applied. It stays in its field, so that the author can correct it.
struct Rejected {
    step: Option<usize>,
    field: DraftField,
    text: String,
    reason: String,
}

/// The author's scratch cluster, from which a draft is recorded.
pub(crate) struct Scratch<'a> {
    pub run: &'a mut Run,
    pub workspace: &'a mut Workspace,
    /// The number of the run's commands that haven't ended.
    pub running_count: usize,
}

impl LessonEditor {
    /// Changes the draft. Returns whether to start recording the selected step.
    pub fn change(
        &mut self,
        command: AuthorCommand,
        scratch: &mut Scratch<'_>,
        out: &mut Outbox,
    ) -> Result<bool, String> {
        let keeps_recording = match &command {
            AuthorCommand::Select(step) => self.selected == *step,
            AuthorCommand::Edit(step, DraftEdit::Set(DraftField::Other, _)) => step.is_some(),
            AuthorCommand::Edit(_, edit) => !matches!(
                edit,
                DraftEdit::MoveStep(_)
                    | DraftEdit::DeleteStep
                    | DraftEdit::Set(DraftField::Solution, _)
            ),
            _ => false,
        };
        if !keeps_recording {
            self.stop_recording(scratch, out);
        }

        match command {
            AuthorCommand::Select(step) => self.select(step),
            AuthorCommand::Edit(step, edit) => self.edit(step, edit)?,
            AuthorCommand::IncludeFile(path, true) => {
                let text = scratch.workspace.read(&path, scratch.run);
                self.include_file(&path, text.as_deref())?;
            }
            AuthorCommand::IncludeFile(path, false) => {
                self.remember();
                self.draft.remove_starter_file(&path);
            }
            AuthorCommand::AddStep => {
                let index = self.draft.steps().len();
                self.remember();
                self.draft.insert_step(index);
                self.selected = Some(index);
                return Ok(true);
            }
            AuthorCommand::Record => return Ok(true),
            AuthorCommand::Suggest => {
                self.remember();
                self.selected.map(|step| self.suggest(step)).transpose()?;
            }
            AuthorCommand::Undo => {
                if let Some(earlier) = self.undo.pop() {
                    (self.draft, self.selected) = earlier;
                    self.rejected = None;
                }
            }
            _ => {}
        }
        Ok(false)
    }

    /// Makes the next update send the draft, even if no command has run.
    pub fn invalidate(&mut self) {
        self.updated_at = None;
    }

    /// Records the commands that have ended, and sends the draft if it may have changed.
    pub fn update(&mut self, scratch: &mut Scratch<'_>, out: &mut Outbox) {
        let progress = (!scratch.run.is_fast_forwarding()).then(|| scratch.progress());
        if self.updated_at.is_none() || self.updated_at != progress {
            self.updated_at = progress;
            self.send(scratch, out);
        }
    }

    fn send(&mut self, scratch: &mut Scratch<'_>, out: &mut Outbox) {
        let left_out = self.follow(scratch);
        let run = &mut *scratch.run;

        let mut view = self.view();
        view.contents = lesson_contents(&view.yaml, Some(run.live()));
        files::list(&self.draft, &scratch.workspace.files(run), &mut view);

        let has_changed = self.store(run);
        run.set_title(&view.title);
        out.push(Message::Author(AuthorMessage::Draft(Some(Box::new(view)))));
        out.extend(files::left_out_notice(&left_out));
        if has_changed {
            out.request_save();
        }
    }

    fn new(draft: Draft) -> Box<LessonEditor> {
        Box::new(LessonEditor {
            selected: draft.steps().first().map(|_| 0),
            draft,
            recording: None,
            position: None,
            undo: Vec::new(),
            rejected: None,
            updated_at: None,
        })
    }

    fn select(&mut self, step: Option<usize>) {
        let last = self.draft.steps().len().checked_sub(1);
        self.selected = step.min(last);
    }

    fn remember(&mut self) {
        if self.undo.len() == UNDO_MAX {
            self.undo.remove(0);
        }
        self.undo.push((self.draft.clone(), self.selected));
    }

    fn edit(&mut self, step: Option<usize>, edit: DraftEdit) -> Result<(), String> {
        if matches!(edit, DraftEdit::Delete(_) | DraftEdit::DeleteStep | DraftEdit::MoveStep(_)) {
            self.remember();
            self.rejected = None;
        } else {
            // Restoring an earlier draft would now lose this change.
            self.undo.clear();
        }

        match (self.draft.edit(step, &edit), edit) {
            (Err(reason), DraftEdit::Set(field, text)) => {
                self.rejected = Some(Rejected { step, field, text, reason });
            }
            (Ok(()), DraftEdit::Set(field, _)) => {
                self.rejected.take_if(|rejected| (rejected.step, rejected.field) == (step, field));
                let step = step.filter(|step| {
                    field == DraftField::Solution && self.draft.follows_solution(*step)
                });
                step.map(|step| self.suggest(step)).transpose()?;
            }
            (Ok(()), DraftEdit::MoveStep(target)) => self.select(Some(target)),
            (result, _) => result?,
        }
        self.select(self.selected);
        Ok(())
    }

    fn suggest(&mut self, step: usize) -> Result<(), String> {
        let mut cluster = self.draft.cluster_at(step)?;
        self.draft.suggest_checks(step, &mut cluster)
    }

    fn view(&self) -> DraftView {
        let mut view = self.draft.view(self.selected);
        view.is_recording = self.recording.is_some();
        view.can_undo = !self.undo.is_empty();

        if let Some(Rejected { step, field, text, reason }) = &self.rejected {
            let problem = t!("lesson-editor-rejected", reason);
            view.problems.push(DraftProblem { step: *step, text: problem, ..Default::default() });
            if *step == self.selected {
                view.fields.insert(0, (*field, text.clone()));
                view.rejected = Some((*field, reason.clone()));
            }
        }
        view
    }
}

impl Scratch<'_> {
    /// Returns the length of the log and the number of running commands.
    fn progress(&self) -> (usize, usize) {
        (self.run.live().log().len(), self.running_count)
    }
}

/// Reloads the running lesson from the editor's text, or reports in the editor why it can't. Returns
/// whether it has.
pub(crate) fn revise(text: &str, run: Option<&mut Run>, out: &mut Outbox) -> bool {
    let Some(problems) = editor::scenario_problems(text) else { return false };
    let is_revised = run.and_then(|run| run.revise_lesson(text)).is_some();

    let mut lines = Vec::new();
    if !is_revised && problems.is_empty() {
        lines.push(AppliedLine { text: t!("lesson-editor-different-lesson").into(), key: None });
    }
    out.push(Message::Applied { lines, problems });
    is_revised
}

/// Returns the problems of the lesson file in a link.
pub(crate) fn validate_link(link: &str) -> Vec<DraftProblem> {
    let Ok(Fragment::Share(share)) = parse_fragment(link) else { return Vec::new() };
    let Origin::File(file) = &share.origin else { return Vec::new() };
    authoring::validate(file)
}

/// Returns a lesson file as a SCORM package.
pub(crate) fn package(file: &str, site: Vec<NamedBytes>) -> Result<NamedBytes, String> {
    let lesson = Scenario::parse(file).map_err(|error| t!("open-file-error", error))?;
    let fragment = Share::new(Origin::File(file.into())).to_fragment();
    let link = ClassLink { locks: Locks::default(), lesson: fragment }.to_string();

    let bytes = authoring::scorm::package(&lesson, &link, site)?;
    Ok(NamedBytes { name: format!("{}.zip", lesson.name), bytes })
}
