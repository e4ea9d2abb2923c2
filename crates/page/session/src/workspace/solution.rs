//! Shows a lesson's solution as changes to the learner's files, and makes them on request.
//!
//! A lesson file gives its solutions in a form that needs no editor, such as a manifest or a `sed`
//! command. [`plan`] translates that into what the step asks a person to do.

mod manifests;
mod plan;
#[cfg(test)]
mod tests;

use api::json::Json;
use i18n::t;
use protocol::{Message, Remedy, Solution, SolutionAction};
use scenario::TimelineEvent;

use super::{Workspace, is_kubectl_edit};
use crate::run::Run;

/// How many unchanged lines a diff shows on each side of a change.
const CONTEXT_LINES: usize = 3;

/// One thing that the learner does to solve a step.
#[derive(Clone, Debug)]
pub(super) enum Action {
    /// A command, a manifest or a fault, as a lesson file has it.
    Perform(TimelineEvent),
    /// A change to a file.
    EditFile(FileEdit),
    /// A change to the object that `kubectl edit` has opened.
    EditObject { name: String, before: Json, patch: Json },
    /// The end of `kubectl edit`, which the learner confirms in the editor.
    FinishEdit,
}

/// A file's text before and after a change. A missing file counts as empty.
#[derive(Clone, Debug)]
pub(super) struct FileEdit {
    path: String,
    before: String,
    after: String,
}

impl Action {
    fn to_view(&self) -> SolutionAction {
        let change = |name: &str, before: &str, after: &str| SolutionAction::Change {
            name: name.into(),
            diff: base::diff::unified(before, after, CONTEXT_LINES, &|_| false).unwrap_or_default(),
        };

        match self {
            Action::Perform(event) => SolutionAction::Perform(scenario::remedy(event)),
            Action::EditFile(edit) => change(&edit.path, &edit.before, &edit.after),
            Action::EditObject { name, before, patch } => {
                change(name, &manifest::to_yaml(before), &patched_yaml(before, patch))
            }
            Action::FinishEdit => SolutionAction::Perform(Remedy {
                text: t!("solution-finish-edit").into(),
                deed: None,
                manifest: Vec::new(),
            }),
        }
    }
}

impl Workspace {
    /// Compares the current step's solution with the files as the editor shows them.
    pub(super) fn show_solution(&mut self, run: &Run) -> Option<Message> {
        let lesson = run.lesson()?;
        let mut cluster = run.cluster().clone();
        for draft in self.editor.drafts.iter().filter(|draft| !is_kubectl_edit(&draft.path)) {
            if let Some(text) = self.read(&draft.path, run) {
                plan::write(&mut cluster, &draft.path, &text);
            }
        }

        self.solution = plan::actions(lesson, cluster);
        let actions = self.solution.iter().map(Action::to_view).collect();
        Some(Message::Solution(Solution { step: lesson.at() as u32, actions }))
    }

    /// Makes one of the changes that were last shown, or returns why it can't.
    pub(super) fn make_change(&mut self, index: usize, run: &mut Run) -> Result<(), String> {
        match self.solution.get(index).cloned() {
            Some(Action::EditFile(edit)) => self.change_file(edit, run),
            Some(Action::EditObject { before, patch, .. }) => self
                .change_object(&before, &patch, run)
                .ok_or_else(|| t!("solution-needs-kubectl-edit").into()),
            _ => Ok(()),
        }
    }

    fn change_file(&mut self, edit: FileEdit, run: &mut Run) -> Result<(), String> {
        let FileEdit { path, before, after } = edit;
        self.open(&path);
        let current = self.read(&path, run).unwrap_or_default();
        if current == after {
            return Ok(());
        }
        // The learner has agreed to lose only the lines that the diff shows.
        if current != before {
            return Err(t!("solution-file-differs", path));
        }

        self.edit(&path, &before, after, run);
        self.save_unless_private(&path, run);
        Ok(())
    }

    /// Patches the file in which `kubectl edit` has opened `object`, if there is one.
    fn change_object(&mut self, object: &Json, patch: &Json, run: &Run) -> Option<()> {
        let uid = object.at(&["metadata", "uid"]);
        let (path, text, opened) = self.editor.tabs.iter().find_map(|tab| {
            if !is_kubectl_edit(&tab.path) || self.waiting_command(&tab.path).is_none() {
                return None;
            }
            let text = self.read(&tab.path, run)?;
            let opened = manifest::parse(&text).ok()?.pop()?.value;
            (opened.at(&["metadata", "uid"]) == uid).then(|| (tab.path.clone(), text, opened))
        })?;

        let header: String =
            text.split_inclusive('\n').take_while(|line| line.starts_with('#')).collect();
        self.open(&path);
        self.edit(&path, &text, header + &patched_yaml(&opened, patch), run);
        Some(())
    }

    /// Puts the manifests of a step that was just skipped into its files, for the steps that go on
    /// with them. A file that the learner has edited stays as it is.
    pub(super) fn fill_in_skipped_manifest(&mut self, run: &Run) {
        let Some(lesson) = run.lesson() else { return };
        let Some((step_file, manifest)) = lesson.skipped_manifest() else { return };

        let starters = &lesson.scenario().files;
        let edits = manifests::merge(manifest, &self.files(run), starters, Some(step_file));
        for FileEdit { path, before, after } in edits.unwrap_or_default() {
            if self.draft(&path).is_none_or(|draft| !draft.is_typed && !self.is_own(draft)) {
                self.edit(&path, &before, after, run);
                self.mark_edited(&path, false);
            }
        }
    }
}

fn patched_yaml(object: &Json, patch: &Json) -> String {
    let patched = api::patch::merge::apply(object.clone(), patch);
    manifest::to_yaml(patched.as_ref().unwrap_or(object))
}
