//! Restores lesson progress after a run has been replayed.

use base::Instant;
use scenario::{LessonProgress, LessonSession};

use crate::run::Run;

/// State to restore once the replay finishes.
#[derive(Default)]
pub struct PendingRestore {
    /// The user's progress in the lesson.
    pub progress: Option<LessonProgress>,
}

impl Run {
    /// Returns the active lesson, or else the one that the user last left.
    pub(crate) fn last_lesson(&self) -> Option<&LessonSession> {
        self.branch_state.session.as_ref().or_else(|| self.branch_state.lesson(self.live().now()))
    }

    /// Returns the lesson progress, including progress that is waiting to be restored.
    pub(crate) fn lesson_progress(&self) -> Option<LessonProgress> {
        let pending = self.pending_restore.progress.clone();
        let progress = pending.or_else(|| self.last_lesson().map(LessonSession::progress))?;
        let skip_record = self.skip_record.clone();
        Some(LessonProgress {
            help: self.help.clone(),
            skip_record,
            ..progress.in_cluster(self.live())
        })
    }

    /// Resumes the lesson that the user left.
    pub(crate) fn return_to_lesson(&mut self) {
        self.branch_state.session = self.last_lesson().cloned();
    }

    /// Stores the state to restore after the replay. Until then, every action since the lesson
    /// opened is attributed to the current user.
    pub(crate) fn expect(&mut self, pending_restore: PendingRestore) {
        self.pending_restore = pending_restore;
        if let Some(session) = &mut self.branch_state.session {
            let opens = Instant::START + session.scenario().opens;
            session.set_begun(0, opens.min(session.opened()));
            if let Some(progress) = &self.pending_restore.progress {
                session.mark_skipped(&progress.skipped);
                session.mark_rebuilt(progress.rebuilt);
                session.mark_inherited(progress.inherited);
            }
        }
    }

    /// Restores the pending state. Called when the replay reaches the opening time.
    pub(crate) fn restore_progress(&mut self) {
        let PendingRestore { progress } = std::mem::take(&mut self.pending_restore);
        if let Some((session, progress)) = self.branch_state.session.as_mut().zip(progress) {
            session.resume(&progress);
        }
    }
}
