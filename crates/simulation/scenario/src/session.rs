//! Tracks a learner's progress through a lesson.

mod callouts;
mod choices;
pub(crate) mod display;
pub(crate) mod mentions;
mod progress;
mod render;
mod skip_record;
mod step;
mod subject;
mod task;

use std::cell::OnceCell;
use std::rc::Rc;

use base::{Duration, Instant, Str};
use protocol::{Callout, Key, LessonCard, LessonState, StepState};

use crate::catalog;
use crate::check::Mismatch;
use crate::file::{Scenario, TimelineEvent};
use crate::world::World;
use display::StepDisplay;
use step::OpenStep;

pub use mentions::object_named_by;
pub use progress::LessonProgress;
pub use skip_record::{ReplacedCommand, SkipRecord};

/// A lesson in progress.
///
/// A step is complete once all its checks have been true together for the longest of their hold
/// times, and its quiz is answered correctly. A completed step stays complete, whatever happens to
/// the cluster.
#[derive(Clone, Debug)]
pub struct LessonSession {
    scenario: Rc<Scenario>,
    at: usize,
    steps: Vec<OpenStep>,
    /// The step at which the learner started, and when.
    begun: (usize, Instant),
    /// The indexes of the skipped steps, in order.
    skipped: Vec<usize>,
    /// The number of leading steps whose commands were replaced with the solutions.
    rebuilt: usize,
    /// The number of leading steps that were already solved in the class link.
    inherited: usize,
    /// The diagram and file of each step. Grading never needs them.
    displays: Rc<OnceCell<Vec<StepDisplay>>>,
}

/// An alias of [`LessonSession`].
pub type Session = LessonSession;

impl LessonSession {
    /// Opens the first step at time `at`, which may be in the future. Returns `None` for a scenario
    /// without steps.
    pub fn start(scenario: Rc<Scenario>, at: Instant) -> Option<LessonSession> {
        let first = OpenStep::new(scenario.steps.first()?, at);
        Some(LessonSession {
            scenario,
            at: 0,
            steps: vec![first],
            begun: (0, at),
            skipped: Vec::new(),
            rebuilt: 0,
            inherited: 0,
            displays: Rc::default(),
        })
    }

    /// Jumps to the step with index `at`, as a link to that step does. Earlier steps count as
    /// opened.
    pub fn open(&mut self, at: usize, now: Instant) {
        let at = at.min(self.scenario.steps.len() - 1);
        while self.steps.len() <= at {
            self.steps.push(OpenStep::new(&self.scenario.steps[self.steps.len()], now));
        }
        self.at = at;
    }

    /// Sets the step index and time at which the learner started. Earlier commands aren't
    /// attributed to them.
    pub fn set_begun(&mut self, step: usize, at: Instant) {
        self.begun = (step, at);
    }

    /// Returns the progress that can't be derived from the command log.
    pub fn progress(&self) -> LessonProgress {
        let (first, begun) = (self.begun.0, self.begun.1 - Instant::START);
        LessonProgress {
            first,
            begun,
            skipped: self.skipped.clone(),
            rebuilt: self.rebuilt,
            inherited: self.inherited,
            ..self.steps[self.at].progress()
        }
    }

    /// Restores saved progress. Call it once the replay has reached the time at which it was saved.
    pub fn resume(&mut self, kept: &LessonProgress) {
        self.set_begun(kept.first, Instant::START + kept.begun);
        self.steps[self.at].resume(kept);
    }

    /// Returns the indexes of the skipped steps, in order.
    pub fn skipped(&self) -> &[usize] {
        &self.skipped
    }

    /// Marks steps as skipped, so that they need not be completed and earn nothing.
    pub fn mark_skipped(&mut self, indexes: &[usize]) {
        let is_skipped = |index: &usize| indexes.contains(index) || self.skipped.contains(index);
        self.skipped = (0..self.scenario.steps.len()).filter(is_skipped).collect();
    }

    /// Records that the solutions have replaced the commands of the first `steps` steps.
    pub fn mark_rebuilt(&mut self, steps: usize) {
        self.rebuilt = steps;
    }

    /// Records that someone else solved the first `steps` steps, which then earn nothing.
    pub fn mark_inherited(&mut self, steps: usize) {
        self.inherited = steps;
    }

    /// Returns the lesson.
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// Switches to an edited version of the lesson. A step keeps its progress if it has the same
    /// number of checks and hints. Returns false if the new version has no steps.
    pub fn revise(&mut self, scenario: Rc<Scenario>) -> bool {
        let last = scenario.steps.len().checked_sub(1);
        let Some(last) = last else { return false };
        let opened = self.steps.iter().zip(&scenario.steps);
        let opened =
            opened.map(
                |(old, step)| {
                    if old.fits(step) { old.clone() } else { OpenStep::new(step, old.at()) }
                },
            );
        self.steps = opened.collect();
        self.at = self.at.min(last);
        self.scenario = scenario;
        self.displays = Rc::default();
        true
    }

    /// Returns the index of the current step.
    pub fn at(&self) -> usize {
        self.at
    }

    /// Returns the time at which the current step opened.
    pub fn opened(&self) -> Instant {
        self.steps[self.at].at()
    }

    /// Evaluates the current step, and returns whether its visible state changed. Call it whenever
    /// the cluster settles and at [`LessonSession::next_look`].
    pub fn look(&mut self, world: &dyn World) -> bool {
        let before = self.steps[self.at].clone();
        self.steps[self.at].look(&self.scenario.steps[self.at], world);
        before != self.steps[self.at]
    }

    /// Evaluates only what decides when the current step completes. Its messages, hints and
    /// prediction are out of date until the next [`LessonSession::look`].
    pub fn update_completion(&mut self, world: &dyn World) {
        self.steps[self.at].update_completion(&self.scenario.steps[self.at], world);
    }

    /// Treats the current step's checks as having been true for `by` longer, to make up for
    /// infrequent evaluation.
    pub fn backdate(&mut self, by: Duration) {
        self.steps[self.at].backdate(by);
    }

    /// Returns when to evaluate again even without a write: a hold time ends, a hint is due, or a
    /// check needs polling.
    pub fn next_look(&self, now: Instant) -> Option<Instant> {
        self.steps[self.at].next_look(&self.scenario.steps[self.at], now)
    }

    /// Returns whether the current step is complete.
    pub fn is_step_done(&self) -> bool {
        self.steps[self.at].is_done(&self.scenario.steps[self.at])
    }

    /// Returns whether the current step's checks have passed, whatever the quiz answer is.
    pub fn is_checked(&self) -> bool {
        self.steps[self.at].is_checked()
    }

    /// Returns whether all checks of the current step were true when they were last evaluated.
    pub(crate) fn is_holding(&self) -> bool {
        self.steps[self.at].is_holding()
    }

    /// Returns whether the whole lesson is complete.
    pub fn is_done(&self) -> bool {
        self.at + 1 == self.scenario.steps.len() && self.is_step_done()
    }

    /// Returns whether the current step can no longer be completed.
    pub fn has_failed(&self) -> bool {
        self.steps[self.at].has_failed()
    }

    /// Returns whether any check of the current step that earns credit is done.
    pub fn has_progress(&self) -> bool {
        self.steps[self.at].has_progress(&self.scenario.steps[self.at])
    }

    /// Returns whether the outcome of the current step's prediction is known.
    pub fn has_outcome(&self) -> bool {
        self.steps[self.at].has_outcome()
    }

    /// Returns the indexes of the hints to show for the current step.
    pub fn hints(&self, now: Instant) -> Vec<usize> {
        self.steps[self.at].hints(&self.scenario.steps[self.at], now)
    }

    /// Shows the current step's next hint without waiting for its delay.
    pub fn reveal_hint(&mut self, now: Instant) {
        self.steps[self.at].reveal_hint(&self.scenario.steps[self.at], now);
    }

    /// Opens the next step if the current one is complete or skipped. Returns whether it did.
    pub fn next(&mut self, now: Instant) -> bool {
        let is_over = self.is_step_done() || self.skipped.contains(&self.at);
        let may = is_over && self.at + 1 < self.scenario.steps.len();
        if may {
            self.open(self.at + 1, now);
        }
        may
    }

    /// Answers the current step's quiz, and returns whether the answer is correct.
    pub fn answer(&mut self, option: usize) -> bool {
        let Some(quiz) = &self.scenario.steps[self.at].quiz else { return false };
        self.steps[self.at].answer(option);
        option == quiz.answer
    }

    /// Records the learner's prediction, given as the key of a diagram item. Returns whether it was
    /// accepted.
    pub fn predict(&mut self, key: &str) -> bool {
        let predict = self.scenario.steps[self.at].predict.as_ref();
        predict.is_some_and(|predict| self.steps[self.at].predict(predict, Str::from(key)))
    }

    /// Returns a message for each check of the current step that hasn't passed.
    pub fn missing(&self) -> Vec<String> {
        self.steps[self.at].missing(&self.scenario.steps[self.at])
    }

    /// Returns what the cluster still lacks for the current step.
    pub fn lacks(&self, world: &dyn World) -> Vec<Mismatch> {
        self.steps[self.at].lacks(&self.scenario.steps[self.at], world)
    }

    /// Returns the number of actions in the solutions, from the step at which the learner started.
    pub fn solution_action_count(&self) -> usize {
        self.scenario.steps.iter().skip(self.begun.0).map(|step| step.solution.len()).sum()
    }

    /// An earlier name of [`LessonSession::solution_action_count`].
    #[deprecated(note = "use `LessonSession::solution_action_count`")]
    pub fn shortest(&self) -> usize {
        self.solution_action_count()
    }

    /// Returns the time at which the learner started.
    pub fn begun(&self) -> Instant {
        self.begun.1
    }

    /// Returns the objects whose faults a later step asks the learner to find.
    pub fn later_faults(&self) -> &[Key] {
        &self.display().later_faults
    }

    /// Returns the current step's callouts for the file `path`, whose contents are `text`.
    pub fn callouts(&self, path: &str, text: &str) -> Vec<Callout> {
        callouts::place(&self.scenario, &self.scenario.steps[self.at], path, text)
    }

    /// Returns the file that the previous step had the learner write, with its solution, if that
    /// step was skipped.
    pub fn skipped_manifest(&self) -> Option<(&str, &str)> {
        let previous = self.at.checked_sub(1).filter(|index| self.skipped.contains(index))?;
        let path = self.displays()[previous].file.as_deref()?;
        match &self.scenario.steps[previous].solution[..] {
            [TimelineEvent::Apply(manifest)] => Some((path, manifest)),
            _ => None,
        }
    }

    fn displays(&self) -> &[StepDisplay] {
        self.displays.get_or_init(|| display::of_steps(&self.scenario))
    }

    fn display(&self) -> &StepDisplay {
        &self.displays()[self.at]
    }

    /// Returns the lesson state for the page to render.
    pub fn state(&self, now: Instant) -> LessonState {
        let shown = self.scenario.steps.iter().zip(&self.steps).take(self.at + 1);
        let steps = shown.enumerate().map(|(index, (step, opened))| StepState {
            skipped: self.skipped.contains(&index)
                || (index < self.inherited && (index < self.at || opened.is_done(step))),
            task: self.displays()[index].task.clone(),
            ..opened.state(&self.scenario, step, now)
        });
        let display = self.display();

        LessonState {
            card: card(&self.scenario),
            at: self.at as u32,
            steps: steps.collect(),
            count: self.scenario.steps.len() as u32,
            next: render::blocks(&self.scenario, &self.scenario.next),
            done: self.is_done(),
            aims: Vec::new(),
            effort: (0, 0),
            show: display.diagram.clone(),
            file: display.file.clone(),
            has_handles: display.has_handles,
            wait: None,
        }
    }
}

/// Builds a lesson's summary card.
pub(crate) fn card(scenario: &Scenario) -> LessonCard {
    let entry = catalog::entry(&scenario.name);
    LessonCard {
        name: scenario.name.to_string(),
        title: scenario.title.to_string(),
        minutes: scenario.minutes,
        concepts: scenario.concepts.iter().map(|c| c.to_string()).collect(),
        incident: entry.is_some_and(|entry| entry.incident),
        track: entry.map(|entry| entry.track.clone()).unwrap_or_default(),
        level: entry.map_or(0, |entry| entry.level),
        number: entry.map_or(0, |entry| entry.number),
        languages: Vec::new(),
    }
}

#[cfg(test)]
mod tests;
