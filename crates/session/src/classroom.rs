//! Classroom features: a student's lesson variant and submission, and grading for the teacher.

use i18n::t;
use protocol::{Locks, Message};
use scenario::{
    Fragment, Grader, HandIn, LinkError, Origin, Share, catalogue, parse_fragment, seat,
};

use crate::Host;
use crate::run::{Run, StartError};

/// Milliseconds of grading between message checks. This can be long because a grading worker runs
/// no live cluster.
const SLICE_MS: f64 = 100.0;
/// Grading steps between reads of the wall clock.
const STEPS_PER_CLOCK_READ: u32 = 16;

impl Run {
    /// Opens a linked lesson in the variant that the student's name selects.
    pub(crate) fn for_student(link: &str, name: &str) -> Result<Run, StartError> {
        let refused = |error: LinkError| t!("open-link-error", error);
        match parse_fragment(link).map_err(refused)? {
            Fragment::Nothing => Err(t!("open-link-without-lesson").into()),
            Fragment::Lesson { address, .. } => {
                let lesson = catalogue::lesson(&address)
                    .ok_or_else(|| t!("open-unknown-lesson", name = address))?;
                match seat(&Origin::Lesson(address.clone()), &lesson, name) {
                    Origin::Lesson(variant) => Run::lesson(&variant, 1),
                    _ => Run::lesson(&address, 1),
                }
            }
            Fragment::Share(mut share) => {
                // A link with recorded actions keeps the variant that they were recorded in.
                if share.log.is_empty() {
                    let lesson = share.scenario().map_err(refused)?;
                    share.origin = seat(&share.origin, &lesson, name);
                }
                Run::share(&share)
            }
        }
    }

    /// Returns the submission code for the run's current state.
    pub(crate) fn hand_in(&self, name: &str, locks: Locks, version: &str) -> String {
        let share = Share { talk: None, ..self.kept() };
        let hand_in = HandIn {
            name: name.to_owned(),
            locks,
            build: version.to_owned(),
            answer: self.standing().and_then(|standing| standing.answer),
            link: share.to_fragment(),
        };
        hand_in.to_code()
    }
}

impl Host {
    /// Starts grading the submission codes in `text`.
    pub(crate) fn grade(&mut self, text: &str) {
        let grader = Grader::new(text, self.version);
        self.out.push(progress(&grader));
        self.grader = Some(grader);
    }

    /// Grades for one time slice. Returns true while work remains.
    pub(crate) fn advance_grading(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(grader) = &mut self.grader else { return false };
        let (begun, before) = (clock(), grader.progress());
        let mut pieces = 0;
        while grader.work() {
            pieces += 1;
            // Report each submission, so that the page knows which one caused a crash.
            if grader.progress() != before {
                self.out.push(progress(grader));
                return true;
            }
            if pieces % STEPS_PER_CLOCK_READ == 0 && clock() - begun >= SLICE_MS {
                return true;
            }
        }
        let (done, of) = grader.progress();
        let report = Some(Box::new(grader.report()));
        self.out.push(Message::Graded { done: done as u32, of: of as u32, report });
        self.grader = None;
        false
    }
}

fn progress(grader: &Grader) -> Message {
    let (done, of) = grader.progress();
    Message::Graded { done: done as u32, of: of as u32, report: None }
}
