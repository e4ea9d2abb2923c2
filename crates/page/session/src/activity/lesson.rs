//! Serves the lesson panel: evaluates the open step, and handles its buttons.

mod forecast;
pub(crate) mod steps;

use base::Instant;
use grading::Submission;
use protocol::{Clock, LessonCommand, LessonState, Locks, Message};

use crate::outbox::Outbox;
use crate::run::Run;
use crate::timeline::Timeline;
use forecast::Forecast;

/// What the page knows about the run's lesson.
#[derive(Default)]
pub(crate) struct LessonPanel {
    sent: Option<LessonState>,
    /// When to evaluate the lesson next, even if the cluster doesn't change.
    due: Option<Instant>,
    forecast: Forecast,
}

impl LessonPanel {
    /// Returns the lesson's state, as last sent to the page.
    pub fn state(&self) -> Option<&LessonState> {
        self.sent.as_ref()
    }

    /// Makes the next refresh send the state, even if it's the same.
    pub fn forget(&mut self) {
        self.sent = None;
        self.due = None;
    }

    /// Evaluates the lesson if the cluster has changed or a check is due, and sends a new state.
    pub fn refresh(
        &mut self,
        has_cluster_changed: bool,
        run: &mut Run,
        timeline: &Timeline,
        out: &mut Outbox,
    ) {
        let is_due = has_cluster_changed || self.due.is_some_and(|at| at <= run.now());
        if !is_due || timeline.is_following() {
            return;
        }

        let past_branch = timeline.past_branch();
        let Some((mut state, due)) = run.lesson_state(past_branch) else { return };
        if past_branch.is_none() {
            self.forecast.annotate(&mut state, run.cluster());
        }
        self.due = due;
        if self.sent.as_ref() == Some(&state) {
            return;
        }

        out.push(Message::Lesson(Some(Box::new(state.clone()))));
        if past_branch.is_none() {
            run.note_lesson();
            // The timeline has a marker for each step.
            if self.sent.as_ref().map(|sent| sent.at) != Some(state.at) {
                run.send_branches(out);
            }
        }
        self.sent = Some(state);
    }

    /// Works on the forecast for a moment. Returns whether there was any work. `boots` tells one log
    /// from another.
    pub fn advance_forecast(&mut self, run: &Run, boots: u32, out: &mut Outbox) -> bool {
        self.forecast.restart_if_outdated(run, boots);
        let was_running = self.forecast.is_running();
        if self.forecast.advance() {
            out.request_refresh();
        }
        was_running
    }

    /// Returns the command that speeds up the clock until the checks will pass.
    pub fn fast_forward(&self, run: &Run) -> Option<Clock> {
        self.forecast.fast_forward(run.now())
    }

    /// Handles a command that keeps the run and its clock as they are.
    pub fn handle(
        &mut self,
        command: &LessonCommand,
        run: &mut Run,
        version: &str,
        out: &mut Outbox,
    ) {
        self.forget();
        let now = run.now();
        match (command, run.lesson_mut()) {
            (LessonCommand::Hint, _) => {
                // The next refresh sends the hint. The state below has no goal markers, so their
                // legend would disappear, come back and push the hint out of view.
                return run.reveal_hint();
            }
            (LessonCommand::Predict(key), Some(lesson)) => {
                lesson.predict(key);
            }
            (LessonCommand::Next, Some(lesson)) => {
                lesson.next(now);
            }
            (LessonCommand::Submit { name, locks }, _) => {
                match submission_code(run, name, *locks, version) {
                    Ok(code) => out.push(Message::Submission { code }),
                    Err(reason) => out.notice(reason),
                }
            }
            (LessonCommand::Leave, _) => run.leave_lesson(),
            (LessonCommand::Return, _) => run.return_to_lesson(),
            (LessonCommand::Answer(option), _) => run.answer_quiz(*option as usize),
            _ => {}
        }
        out.push(state_message(run));
    }
}

/// Returns the message with the lesson's state, without evaluating its checks.
pub(crate) fn state_message(run: &Run) -> Message {
    Message::Lesson(run.lesson().map(|lesson| Box::new(lesson.state(run.now()))))
}

/// Returns the submission code for the run's current state, or why it can't be submitted.
fn submission_code(run: &Run, name: &str, locks: Locks, version: &str) -> Result<String, String> {
    let submission = Submission {
        name: name.to_owned(),
        locks,
        build: version.to_owned(),
        answer: run.lesson_progress().and_then(|progress| progress.answer),
        link: grading::submitted_link(run.to_saved_share(), run.title())?,
        ..Submission::default()
    };
    Ok(submission.to_code())
}
