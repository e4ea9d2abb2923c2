//! A lesson that somebody follows.

mod choices;
mod opened;
mod standing;

use std::rc::Rc;

use base::{Duration, Instant, Str};
use protocol::{LessonCard, LessonState};

use crate::catalogue;
use crate::check::Lack;
use crate::file::Scenario;
use crate::prose;
use crate::world::World;
use opened::Opened;

pub use standing::LessonProgress;

/// How far somebody is in a lesson.
///
/// A step is done once all its checks were true at the same time, for as long as the longest of
/// them has to hold, and its question is answered right. A done step stays done whatever happens to
/// the cluster.
#[derive(Clone, Debug)]
pub struct Session {
    scenario: Rc<Scenario>,
    at: usize,
    steps: Vec<Opened>,
    /// The step at which somebody began, and when.
    begun: (usize, Instant),
}

impl Session {
    /// Opens the first step at a moment, which may be to come. `None` for a scenario without steps.
    pub fn start(scenario: Rc<Scenario>, at: Instant) -> Option<Session> {
        let first = Opened::new(scenario.steps.first()?, at);
        Some(Session { scenario, at: 0, steps: vec![first], begun: (0, at) })
    }

    /// Opens the step with this number at once, as a link to it does; the steps before it count as
    /// seen.
    pub fn open(&mut self, at: usize, now: Instant) {
        let at = at.min(self.scenario.steps.len() - 1);
        while self.steps.len() <= at {
            self.steps.push(Opened::new(&self.scenario.steps[self.steps.len()], now));
        }
        self.at = at;
    }

    /// Says at which step somebody began, counted from 0, and when: what was done before is not theirs.
    pub fn set_begun(&mut self, step: usize, at: Instant) {
        self.begun = (step, at);
    }

    /// What the log of the cluster does not tell of it.
    pub fn standing(&self) -> LessonProgress {
        let (first, begun) = (self.begun.0, self.begun.1 - Instant::START);
        LessonProgress { first, begun, ..self.steps[self.at].standing() }
    }

    /// Takes that over, once the run is where it was then.
    pub fn resume(&mut self, kept: &LessonProgress) {
        self.set_begun(kept.first, Instant::START + kept.begun);
        self.steps[self.at].resume(kept);
    }

    /// The lesson.
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// Goes on with another text of the lesson: its steps stay as far as they are, where they check as much as before. False
    /// where it has none.
    pub fn revise(&mut self, scenario: Rc<Scenario>) -> bool {
        let last = scenario.steps.len().checked_sub(1);
        let Some(last) = last else { return false };
        let opened = self.steps.iter().zip(&scenario.steps);
        let opened =
            opened.map(
                |(old, step)| {
                    if old.fits(step) { old.clone() } else { Opened::new(step, old.at()) }
                },
            );
        self.steps = opened.collect();
        self.at = self.at.min(last);
        self.scenario = scenario;
        true
    }

    /// The open step, counted from 0.
    pub fn at(&self) -> usize {
        self.at
    }

    /// Since when the open step is open.
    pub fn opened(&self) -> Instant {
        self.steps[self.at].at()
    }

    /// Looks at the cluster: to be called on every settled instant and at [`Session::next_look`].
    /// Tells whether anything that is shown changed.
    pub fn look(&mut self, world: &dyn World) -> bool {
        let before = self.steps[self.at].clone();
        self.steps[self.at].look(&self.scenario.steps[self.at], world);
        before != self.steps[self.at]
    }

    /// Takes the checks of the open step to hold for so much longer than was seen, for somebody who looks that late.
    pub(crate) fn backdate(&mut self, by: Duration) {
        self.steps[self.at].backdate(by);
    }

    /// When to look again although nothing happens: a hold ends, a hint is due, or a check needs no write.
    pub fn next_look(&self, now: Instant) -> Option<Instant> {
        self.steps[self.at].next_look(&self.scenario.steps[self.at], now)
    }

    /// Whether the open step is done.
    pub fn is_step_done(&self) -> bool {
        self.steps[self.at].is_done(&self.scenario.steps[self.at])
    }

    /// Whether the last step is done.
    pub fn is_done(&self) -> bool {
        self.at + 1 == self.scenario.steps.len() && self.is_step_done()
    }

    /// Whether the open step cannot be won any more.
    pub fn has_failed(&self) -> bool {
        self.steps[self.at].has_failed()
    }

    /// Whether the cluster has answered the prediction of the open step.
    pub fn has_come(&self) -> bool {
        self.steps[self.at].has_come()
    }

    /// Which hints of the open step are shown, counted from 0.
    pub fn hints(&self, now: Instant) -> Vec<usize> {
        self.steps[self.at].hints(&self.scenario.steps[self.at], now)
    }

    /// Opens the next step if this one is done.
    pub fn next(&mut self, now: Instant) -> bool {
        let may = self.is_step_done() && self.at + 1 < self.scenario.steps.len();
        if may {
            self.open(self.at + 1, now);
        }
        may
    }

    /// Answers the question of the open step; tells whether that was right.
    pub fn answer(&mut self, option: usize) -> bool {
        let Some(quiz) = &self.scenario.steps[self.at].quiz else { return false };
        self.steps[self.at].answer(option);
        option == quiz.answer
    }

    /// Foretells what the open step asks for, by the key of an item of the stage; tells whether it still counts.
    pub fn predict(&mut self, key: &str) -> bool {
        let predict = self.scenario.steps[self.at].predict.as_ref();
        predict.is_some_and(|predict| self.steps[self.at].predict(predict, Str::from(key)))
    }

    /// Why the checks of the open step are not done yet.
    pub fn missing(&self) -> Vec<String> {
        self.steps[self.at].missing(&self.scenario.steps[self.at])
    }

    /// What the cluster still lacks for the open step.
    pub fn lacks(&self, world: &dyn World) -> Vec<Lack> {
        self.steps[self.at].lacks(&self.scenario.steps[self.at], world)
    }

    /// How many things the solutions do, from the step at which somebody began.
    pub fn shortest(&self) -> usize {
        self.scenario.steps.iter().skip(self.begun.0).map(|step| step.solution.len()).sum()
    }

    /// When somebody began.
    pub fn begun(&self) -> Instant {
        self.begun.1
    }

    /// What the page shows.
    pub fn state(&self, now: Instant) -> LessonState {
        let shown = self.scenario.steps.iter().zip(&self.steps).take(self.at + 1);
        LessonState {
            card: card(&self.scenario),
            at: self.at as u32,
            steps: shown.map(|(step, opened)| opened.state(step, now)).collect(),
            count: self.scenario.steps.len() as u32,
            next: prose::blocks(&self.scenario.next),
            done: self.is_done(),
            aims: Vec::new(),
            effort: (0, 0),
        }
    }
}

/// The card of a lesson.
pub(crate) fn card(scenario: &Scenario) -> LessonCard {
    LessonCard {
        name: scenario.name.to_string(),
        title: scenario.title.to_string(),
        minutes: scenario.minutes,
        concepts: scenario.concepts.iter().map(|c| c.to_string()).collect(),
        incident: catalogue::INCIDENTS.contains(&&*scenario.name),
        number: catalogue::number(&scenario.name),
        languages: Vec::new(),
    }
}

#[cfg(test)]
mod tests;
