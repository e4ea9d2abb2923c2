//! The lesson editor: keeps a run's draft, and records the author's commands into it.
//!
//! A draft is saved with its run. That run is only the author's scratch cluster: to record a step,
//! it's replaced by one in which the solutions of the earlier steps have been played.

mod files;
mod opening;
mod recording;
mod revise;
mod storage;
#[cfg(test)]
mod tests;

use authoring::Draft;
use base::Str;
use i18n::t;
use protocol::{
    AppliedLine, AuthorCommand, AuthorMessage, ClassLink, DraftEdit, DraftField, DraftProblem,
    DraftView, Locks, Message, NamedBytes,
};
use scenario::{Fragment, Origin, Scenario, Share, parse_fragment};

use crate::{Host, export_review};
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
    /// The serialized state, for [`Share::recording`].
    pub stored: Str,
}

/// Text that couldn't be applied. It stays in its field, so that the author can correct it.
struct Rejected {
    step: Option<usize>,
    field: DraftField,
    text: String,
    reason: String,
}

impl Host {
    /// Handles a command of the lesson editor.
    #[inline(never)]
    pub(crate) fn author(&mut self, command: AuthorCommand, wall: f64) {
        let result = match command {
            AuthorCommand::Revise(text) => return self.revise(&text),
            AuthorCommand::Validate(file) => {
                let problems = authoring::validate(&file);
                return self.out.push(Message::Author(AuthorMessage::Validated(problems)));
            }
            AuthorCommand::ValidateLink(link) => {
                return self
                    .out
                    .push(Message::Author(AuthorMessage::Validated(validate_link(&link))));
            }
            AuthorCommand::Package(file, site) => package(&file, site)
                .map(|zip| self.out.push(Message::Author(AuthorMessage::Packaged(zip)))),
            AuthorCommand::Open(source) => self.open_draft(source, wall),
            command => self.change_draft(command, wall),
        };

        if let Err(reason) = result {
            self.notice(&reason);
        }
        self.invalidate_draft();
        self.update_draft();
    }

    /// Reloads the running lesson from the editor's text, or reports in the editor why it can't.
    fn revise(&mut self, text: &str) {
        let Some(problems) = editor::scenario_problems(text) else { return };
        let mut lines = Vec::new();
        if self.run.as_mut().and_then(|run| run.revise(text)).is_some() {
            self.state.lesson = None;
            self.request_refresh();
        } else if problems.is_empty() {
            lines
                .push(AppliedLine { text: t!("lesson-editor-different-lesson").into(), key: None });
        }
        self.out.push(Message::Applied { lines, problems });
    }

    fn change_draft(&mut self, command: AuthorCommand, wall: f64) -> Result<(), String> {
        let is_selected = |step| {
            self.run.iter().flat_map(|run| &run.editor).any(|editor| editor.selected == step)
        };
        let keeps_recording = match &command {
            AuthorCommand::Select(step) => is_selected(*step),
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
            self.stop_recording();
        }

        let Some(editor) = self.editor() else { return Ok(()) };
        match command {
            AuthorCommand::Select(step) => editor.select(step),
            AuthorCommand::Edit(step, edit) => editor.edit(step, edit)?,
            AuthorCommand::IncludeFile(path, true) => {
                let text = self.run.as_ref().and_then(|run| self.state.workspace.read(&path, run));
                self.editor()
                    .map(|editor| editor.include_file(&path, text.as_deref()))
                    .transpose()?;
            }
            AuthorCommand::IncludeFile(path, false) => {
                editor.remember();
                editor.draft.remove_starter_file(&path);
            }
            AuthorCommand::AddStep => {
                let index = editor.draft.steps().len();
                editor.remember();
                editor.draft.insert_step(index);
                editor.selected = Some(index);
                self.start_recording(wall)?;
            }
            AuthorCommand::Record => self.start_recording(wall)?,
            AuthorCommand::Suggest => {
                editor.remember();
                editor.selected.map(|step| editor.suggest(step)).transpose()?;
            }
            AuthorCommand::Undo => {
                if let Some(earlier) = editor.undo.pop() {
                    (editor.draft, editor.selected) = earlier;
                    editor.rejected = None;
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn editor(&mut self) -> Option<&mut LessonEditor> {
        self.run.as_mut()?.editor.as_deref_mut()
    }

    /// Makes the next update send the draft, even if no command has run.
    pub(crate) fn invalidate_draft(&mut self) {
        if let Some(editor) = self.editor() {
            editor.updated_at = None;
        }
    }

    /// Records the commands that have ended, and sends the draft if it may have changed.
    pub(crate) fn update_draft(&mut self) {
        let Some(run) = &mut self.run else { return };
        let progress = (!run.is_fast_forwarding())
            .then(|| (run.live().log().len(), run.running_commands.len()));
        let Some(editor) = &mut run.editor else { return };

        if editor.updated_at.is_none() || editor.updated_at != progress {
            editor.updated_at = progress;
            self.send_draft();
        }
    }

    #[inline(never)]
    fn send_draft(&mut self) {
        let Some(run) = &mut self.run else { return };
        let Some(mut editor) = run.editor.take() else { return };
        let left_out = editor.follow(run, &self.state.workspace);

        let mut view = editor.view();
        view.contents = export_review::lesson_contents(&view.yaml, Some(run.live()));
        files::list(&editor.draft, &self.state.workspace.files(run), &mut view);

        let has_changed = editor.store();
        run.title = view.title.as_str().into();
        run.editor = Some(editor);
        self.out.push(Message::Author(AuthorMessage::Draft(Some(Box::new(view)))));
        self.out.extend(files::left_out_notice(&left_out));
        if has_changed {
            self.request_save();
        }
    }
}

impl LessonEditor {
    fn new(draft: Draft) -> Box<LessonEditor> {
        Box::new(LessonEditor {
            selected: draft.steps().first().map(|_| 0),
            draft,
            recording: None,
            position: None,
            undo: Vec::new(),
            rejected: None,
            updated_at: None,
            stored: Str::default(),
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

fn validate_link(link: &str) -> Vec<DraftProblem> {
    let Ok(Fragment::Share(share)) = parse_fragment(link) else { return Vec::new() };
    let Origin::File(file) = &share.origin else { return Vec::new() };
    authoring::validate(file)
}

fn package(file: &str, site: Vec<NamedBytes>) -> Result<NamedBytes, String> {
    let lesson = Scenario::parse(file).map_err(|error| t!("open-file-error", error))?;
    let fragment = Share::new(Origin::File(file.into())).to_fragment();
    let link = ClassLink { locks: Locks::default(), lesson: fragment }.to_string();

    let bytes = authoring::scorm::package(&lesson, &link, site)?;
    Ok(NamedBytes { name: format!("{}.zip", lesson.name), bytes })
}
