//! Grades a class's submissions by replaying them incrementally, one lesson at a time.

mod attempt;

use std::collections::VecDeque;
use std::rc::Rc;

use base::Instant;
use compat::Compat;
use i18n::t;
use protocol::{ClassReport, Graded, GradedRow as Row};
use scenario::{LessonProgress, Origin, Scenario, Share, catalog};

use crate::assignment::{Assignment, Part};
use crate::identity::{lesson_id, name_in};
use crate::linked_run;
use crate::replay::{Plan, Replay, StartState};
use crate::report::Rows;
use crate::submission::{DecodeError, Submission};
use attempt::{Attempt, Grading};

/// Maximum number of prepared lesson clusters cached for reuse between students.
const START_STATES_MAX: usize = 16;

/// Replays submissions and collects the results.
pub struct Grader {
    /// The version of the running binary.
    version: &'static str,
    assignment: Option<Assignment>,
    /// The submissions that wait, each with its position in the text.
    left: VecDeque<(usize, Result<Submission, DecodeError>)>,
    count: usize,
    /// The number of waiting submissions that [`Grader::prepare`] has looked at.
    prepared: usize,
    start_states: VecDeque<StartState>,
    /// The lessons of the current submission that wait.
    attempts: VecDeque<Attempt>,
    current: Option<(Attempt, Grading)>,
    done: Rows,
    /// The changes that apply, before a submission's release is considered.
    compat: Compat,
}

impl Grader {
    /// Creates a grader for all submission codes in `text`, ignoring anything between them.
    /// `version` is the version of the running binary.
    pub fn new(text: &str, version: &'static str) -> Grader {
        Grader::part(text, version, 0, 1)
    }

    /// Creates a grader for every `of`-th code starting at index `first`, to grade in parallel. See
    /// [`Rows::join`].
    pub fn part(text: &str, version: &'static str, first: usize, of: usize) -> Grader {
        let all = Submission::read_all(text).into_iter().enumerate();
        let left: VecDeque<_> = all.skip(first).step_by(of).collect();
        Grader {
            version,
            assignment: None,
            count: left.len(),
            left,
            prepared: 0,
            start_states: VecDeque::new(),
            attempts: VecDeque::new(),
            current: None,
            done: Rows::default(),
            compat: Compat::CURRENT,
        }
    }

    /// Grades against the assigned lessons, instead of those that the submissions bring along.
    pub fn with_assignment(self, assignment: Option<Assignment>) -> Grader {
        Grader { assignment, ..self }
    }

    /// Applies a change even to the submissions that are older than it.
    #[cfg(test)]
    pub(crate) fn with_change(self, change: compat::Change) -> Grader {
        Grader { compat: self.compat.with(change), ..self }
    }

    /// Takes over the lessons that another grader has started.
    pub fn with_lessons_of(self, other: Option<Grader>) -> Grader {
        Grader { start_states: other.map(|other| other.start_states).unwrap_or_default(), ..self }
    }

    /// Starts the lesson of one more submission, without grading it. Returns false if none is left.
    ///
    /// Only built-in lessons are started: the teacher may yet name the assignment, and then the
    /// lesson file in a submission must not run.
    pub fn prepare(&mut self) -> bool {
        let has_room = self.start_states.len() < START_STATES_MAX;
        let Some((_, submission)) = self.left.get(self.prepared).filter(|_| has_room) else {
            return false;
        };
        self.prepared += 1;

        if let Ok(submission) = submission
            && let Ok(run) = linked_run(&submission.link)
            && matches!(run.origin, Origin::Lesson(_))
            && let Ok(lesson) = load(&run)
        {
            // Grading reports a lesson that doesn't start.
            let _ = self.start_state(Rc::new(lesson), compat::Release::CURRENT);
        }
        true
    }

    /// Returns the number of graded submissions and the total.
    pub fn progress(&self) -> (usize, usize) {
        let is_busy = self.current.is_some() || !self.attempts.is_empty();
        (self.count - self.left.len() - usize::from(is_busy), self.count)
    }

    /// Does one unit of work. Returns false once all submissions are graded.
    pub fn work(&mut self) -> bool {
        if let Some((_, grading)) = &mut self.current {
            let outcome = grading.work();
            if outcome != Ok(true)
                && let Some((attempt, grading)) = self.current.take()
            {
                self.done.0.push(match outcome {
                    Ok(_) => attempt.graded(grading, self.version),
                    Err(why) => attempt.rejected(why),
                });
            }
        } else if let Some(attempt) = self.attempts.pop_front() {
            self.begin(attempt);
        } else if let Some((position, submission)) = self.left.pop_front() {
            match submission {
                Ok(submission) => self.unpack(&Rc::new(submission), position),
                Err(DecodeError { name, why }) => self.reject(name, why, position),
            }
        } else {
            return false;
        }
        true
    }

    /// Queues the lessons of a submission.
    fn unpack(&mut self, submission: &Rc<Submission>, position: usize) {
        let mut reasons = Vec::new();
        for link in [&submission.link].into_iter().chain(&submission.other_links) {
            match linked_run(link).and_then(|run| self.attempt(submission, run, position)) {
                Ok(attempt) => self.attempts.push_back(attempt),
                Err(why) => reasons.push(why),
            }
        }

        // Leaving a lesson out of the code must not raise the total.
        let has_assigned_work = !self.attempts.is_empty();
        for part in self
            .assignment
            .iter()
            .filter(|_| has_assigned_work)
            .flat_map(|assignment| &assignment.parts)
        {
            let origin = &part.start.origin;
            let key = name_in(&lesson_id(origin));
            if self.attempts.iter().all(|attempt| attempt.row.key != key.as_str()) {
                match self.attempt(submission, Share::new(origin.clone()), position) {
                    Ok(attempt) => self.attempts.push_back(attempt),
                    Err(why) => reasons.push(why),
                }
            }
        }

        if self.attempts.len() > 1 {
            self.attempts.iter_mut().for_each(Attempt::count_toward_total);
        }
        for why in reasons {
            self.reject(submission.name.clone(), why, position);
        }
    }

    /// Decides which lesson a run is graded against.
    fn attempt(
        &self,
        submission: &Rc<Submission>,
        mut run: Share,
        position: usize,
    ) -> Result<Attempt, String> {
        let mut lesson = load(&run)?;
        let mut notes: Vec<&str> = Vec::new();
        let mut is_regraded = false;

        if let Some(assignment) = &self.assignment {
            let start = assigned_part(assignment, &run, &lesson)?.start_for(&submission.name)?;
            let assigned = load(&start)?;
            let is_built_in =
                matches!((&run.origin, &start.origin), (Origin::Lesson(_), Origin::Lesson(_)));
            if lesson_id(&run.origin) == lesson_id(&start.origin) {
                let is_other_variant = lesson.variant != assigned.variant && !run.log.is_empty();
                notes.extend(is_other_variant.then(|| t!("grade-other-variant")));
            } else if is_built_in {
                notes.push(t!("grade-other-edition"));
            } else {
                notes.extend((!run.log.is_empty()).then(|| t!("grade-regraded")));
                run.origin = start.origin.clone();
                lesson = assigned;
                is_regraded = true;
            }

            if let Some(progress) = start.progress().filter(|_| run.log.starts_with(&*start.log)) {
                run.progress_or_insert(LessonProgress::default()).inherited = progress.inherited;
            }
            let (wanted, actual) = (assignment.locks, submission.locks);
            if (wanted.hints && !actual.hints) || (wanted.solution && !actual.solution) {
                notes.push(t!("grade-locks-removed"));
            }
        } else if imitates_built_in(&run, &lesson) {
            notes.push(t!("grade-not-built-in"));
        }

        let is_shortened = run.shorten_pauses();
        notes.extend(is_shortened.then(|| t!("grade-pauses-shortened")));

        let mut attempt = Attempt::new(submission.clone(), run, lesson, self.compat);
        attempt.may_differ = is_regraded || is_shortened;
        attempt.row.position = position;
        attempt.row.is_assigned = self.assignment.is_some();
        attempt.row.graded.notes = notes.into_iter().map(str::to_owned).collect();
        Ok(attempt)
    }

    fn begin(&mut self, attempt: Attempt) {
        if !attempt.is_started() {
            return self.done.0.push(attempt.not_started());
        }
        match self.replay(&attempt) {
            Ok(mut replay) => {
                replay.set_compat(self.compat);
                let grading = attempt.grading(replay, self.version);
                self.current = Some((attempt, grading));
            }
            Err(why) => self.done.0.push(attempt.rejected(why)),
        }
    }

    fn replay(&mut self, attempt: &Attempt) -> Result<Replay, String> {
        let lesson = attempt.lesson.clone();
        let plan = Plan::new(&attempt.run, &lesson)?;

        let start = if plan.begins() < Instant::START + lesson.opens {
            StartState::new(lesson, plan.first_release(), self.compat, plan.begins())?
        } else {
            self.start_state(lesson, plan.first_release())?
        };
        Replay::new(attempt.answer(), start, plan).ok_or_else(|| t!("grade-no-lesson").into())
    }

    /// Returns a copy of the cluster in which a lesson opens.
    fn start_state(
        &mut self,
        lesson: Rc<Scenario>,
        release: compat::Release,
    ) -> Result<StartState, String> {
        let is_same = |start: &&StartState| start.release == release && start.lesson == lesson;
        if let Some(start) = self.start_states.iter().find(is_same) {
            return Ok(start.clone());
        }

        let start = StartState::new(lesson, release, self.compat, Instant(i64::MAX))?;
        self.start_states.truncate(START_STATES_MAX - 1);
        self.start_states.push_front(start.clone());
        Ok(start)
    }

    fn reject(&mut self, name: String, why: String, position: usize) {
        let graded = Graded { name, notes: vec![why], ..Graded::default() };
        self.done.0.push(Row { graded, position, ..Row::default() });
    }

    /// Returns the report for the submissions graded so far.
    pub fn report(&self) -> ClassReport {
        self.done.report()
    }

    /// Returns the results, for merging with [`Rows::join`].
    pub fn into_rows(self) -> Rows {
        self.done
    }
}

fn load(run: &Share) -> Result<Scenario, String> {
    let lesson = run.scenario().map_err(|why| t!("grade-unreadable", why))?;
    if lesson.steps.is_empty() { Err(t!("grade-no-lesson").into()) } else { Ok(lesson) }
}

/// Finds the assigned lesson with the same text as the run's, or else with the same name.
fn assigned_part<'a>(
    assignment: &'a Assignment,
    run: &Share,
    lesson: &Scenario,
) -> Result<&'a Part, String> {
    let id = lesson_id(&run.origin);
    let mut namesakes = assignment.parts.iter().filter(|part| part.name == lesson.name);
    let same = namesakes.clone().find(|part| lesson_id(&part.start.origin) == id);
    same.or_else(|| namesakes.next()).ok_or_else(|| t!("grade-not-assigned", title = lesson.title))
}

/// Returns whether a lesson file has the name or title of a built-in lesson.
fn imitates_built_in(run: &Share, lesson: &Scenario) -> bool {
    matches!(run.origin, Origin::File(_))
        && (catalog::exists(&lesson.name)
            || catalog::cards().iter().any(|card| card.title == *lesson.title))
}
