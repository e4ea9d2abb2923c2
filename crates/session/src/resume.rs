//! Restores lesson progress and an unfinished lesson recording after a run has been replayed.

use base::{Instant, Str};
use protocol::{Message, Start};
use scenario::{LessonProgress, Recorder, Session, Share};

use crate::Host;
use crate::run::Run;

/// State to restore once the replay finishes.
#[derive(Default)]
pub struct Waits {
    /// The user's progress in the lesson.
    pub standing: Option<LessonProgress>,
    /// The serialized lesson recording. Empty if there is none.
    pub recording: Str,
}

impl Run {
    /// Returns the active lesson, or else the one that the user last left.
    pub(crate) fn last_lesson(&self) -> Option<&Session> {
        self.own.session.as_ref().or_else(|| self.own.lesson(self.live().now()))
    }

    /// Returns the lesson progress, including progress that is waiting to be restored.
    pub(crate) fn standing(&self) -> Option<LessonProgress> {
        self.waits.standing.clone().or_else(|| self.last_lesson().map(Session::standing))
    }

    /// Resumes the lesson that the user left.
    pub(crate) fn return_to_lesson(&mut self) {
        self.own.session = self.last_lesson().cloned();
    }

    /// Stores the state to restore after the replay. Until then, all actions since the lesson
    /// opened count as this user's.
    pub(crate) fn expect(&mut self, waits: Waits) {
        self.waits = waits;
        if let Some(session) = &mut self.own.session {
            let opens = Instant::START + session.scenario().opens;
            session.set_begun(0, opens.min(session.opened()));
        }
    }

    fn resume_recording(&self, kept: &str) -> Option<Recorder> {
        Recorder::resume(kept, |done| {
            let next = u32::try_from(done).ok()?.checked_add(1)?;
            Some(match self.way_before(next) {
                Some(seek) => self.just_before(next, seek.arrived()),
                None => self.cluster.clone(),
            })
        })
    }
}

impl Host {
    /// Restores the pending state. Called when the replay reaches the opening time.
    pub(crate) fn resume(&mut self) {
        let Some(run) = &mut self.run else { return };
        let Waits { standing, recording } = std::mem::take(&mut run.waits);
        if let Some((session, standing)) = run.own.session.as_mut().zip(standing) {
            session.resume(&standing);
        }
        if let Some(recorder) = run.resume_recording(&recording) {
            (run.recorder, run.own.session) = (Some(recorder), None);
            self.out.push(Message::Lesson(None));
            self.tell_recording();
        }
        self.show_anew();
    }

    /// Restarts the lesson with the same variant and text.
    pub(crate) fn anew(&mut self, wall: f64) {
        let Some(run) = &self.run else { return };
        let start = Share::new(run.kept().origin).to_fragment();
        self.boot(&Start::Share(start), wall);
    }
}
