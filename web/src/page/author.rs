//! The page's copy of the lesson that is being written.

use std::rc::Rc;

use protocol::{AuthorMessage, DraftProblem, DraftSource, DraftView, Subscription, View};

use super::{Activity, Page, Screen};

/// The open draft.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AuthorState {
    /// What the worker sent last.
    pub draft: Rc<DraftView>,
    /// The errors that playing the draft's current file has found. `None` until that has finished.
    pub errors: Option<Rc<[DraftProblem]>>,
}

impl AuthorState {
    /// Returns all errors and warnings that are known so far.
    pub fn problems(&self) -> impl Iterator<Item = &DraftProblem> {
        self.errors.as_deref().unwrap_or_default().iter().chain(&self.draft.problems)
    }

    /// Returns whether the lesson can be given to students.
    pub fn is_valid(&self) -> bool {
        self.errors.is_some() && self.problems().all(|problem| problem.is_warning)
    }
}

impl Page {
    /// Returns whether the lesson editor may open. It shows the solutions, and saves its draft.
    pub fn can_author(&self) -> bool {
        self.allowed().other_lessons && self.visit.is_none()
    }

    /// Returns the lesson or the chapter that the user may copy into the lesson editor.
    pub fn draft_source(&self) -> Option<DraftSource> {
        match self.activity {
            Activity::Lesson(_) if self.can_author() => Some(DraftSource::Lesson),
            Activity::Tutorial(_) if self.can_author() => Some(DraftSource::Chapter),
            _ => None,
        }
    }

    /// Returns the draft, if it's what the Learn panel shows.
    pub fn shown_author(&self) -> Option<&AuthorState> {
        if self.screen() == Screen::Learn { self.activity.author() } else { None }
    }

    pub(super) fn author_changed(&mut self, message: AuthorMessage) {
        // The other messages come from the workers that the editor starts.
        let AuthorMessage::Draft(draft) = message else { return };
        let previous = self.activity.author().cloned();
        let Some(draft) = draft.map(Rc::<DraftView>::from) else {
            if previous.is_some() {
                self.enter(Activity::Playground);
            }
            return;
        };

        let previous = previous.unwrap_or_default();
        let errors = if previous.draft.yaml == draft.yaml { previous.errors } else { None };
        self.enter(Activity::Authoring(AuthorState { draft: draft.clone(), errors }));

        // Recording can replace the cluster, which resets the diagram's focus.
        let has_begun_recording = draft.is_recording && !previous.draft.is_recording;
        if draft.show != previous.draft.show || has_begun_recording {
            self.show_step(
                draft.show.clone().unwrap_or(Subscription::new(View::Application, None)),
            );
        }
    }

    /// Stores the result of validating `file`, unless the draft has changed since.
    pub(super) fn draft_validated(&mut self, file: &str, errors: Vec<DraftProblem>) {
        if let Activity::Authoring(author) = &mut self.activity
            && author.draft.yaml == file
        {
            author.errors = Some(errors.into());
        }
    }
}
