//! What somebody had besides the cluster comes back with a run: where they stood in a lesson, and what they recorded.

use base::{Instant, Str};
use protocol::{Message, Start};
use scenario::{LessonProgress, Recorder, Session, Share};

use crate::Host;
use crate::run::Run;

/// What waits until a run is repeated.
#[derive(Default)]
pub struct Waits {
    /// Where somebody stood in the lesson.
    pub standing: Option<LessonProgress>,
    /// What they recorded; empty for nothing.
    pub recording: Str,
}

impl Run {
    /// The lesson that is followed, or the one that was left.
    pub(crate) fn last_lesson(&self) -> Option<&Session> {
        self.own.session.as_ref().or_else(|| self.own.lesson(self.live().now()))
    }

    /// Where somebody stands in it, or will once the run is repeated.
    pub(crate) fn standing(&self) -> Option<LessonProgress> {
        self.waits.standing.clone().or_else(|| self.last_lesson().map(Session::standing))
    }

    /// Goes on with the lesson that was left.
    pub(crate) fn return_to_lesson(&mut self) {
        self.own.session = self.last_lesson().cloned();
    }

    /// Says that all that was done since the lesson opens is of one person, unless more is known once the run is repeated.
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
    /// A run is repeated to where it opens.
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

    /// Begins the lesson anew, in the same variant and with the same text.
    pub(crate) fn anew(&mut self, wall: f64) {
        let Some(run) = &self.run else { return };
        let start = Share::new(run.kept().origin).to_fragment();
        self.boot(&Start::Share(start), wall);
    }
}
