//! The state of one opened step: its checks, hints, quiz and prediction.

use api::json::Json;
use api::selector::Selector;
use base::{Duration, Instant, Str};
use protocol::{CheckState, Prediction, StepState};

use super::{LessonProgress, choices, render};
use crate::actions;
use crate::check::{Check, Goal, Mismatch, Progress, Verdict};
use crate::file::{Hint, Predict, PredictionAnswer, Scenario, Step};
use crate::world::{Change, Query, World};

/// The learner's progress in one step.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct OpenStep {
    at: Instant,
    progress: Vec<Progress>,
    all_true_since: Option<Instant>,
    checked: bool,
    answered: Option<usize>,
    /// For each hint, whether its `when` condition holds.
    fitting: Vec<bool>,
    /// Hints with at most this delay are shown at once, because the learner asked for them.
    hints_requested: Duration,
    failed: bool,
    /// The diagram keys of the prediction's options.
    choices: Vec<Str>,
    /// The diagram key that the learner predicted.
    picked: Option<Str>,
    /// The name of the prediction's correct answer, once it is known.
    came: Option<Str>,
}

impl OpenStep {
    pub fn new(step: &Step, at: Instant) -> OpenStep {
        OpenStep {
            at,
            progress: vec![Progress::default(); step.checks.len()],
            all_true_since: None,
            checked: false,
            answered: None,
            fitting: step.hints.iter().map(|hint| hint.when.is_none()).collect(),
            hints_requested: Duration::ZERO,
            failed: false,
            choices: Vec::new(),
            picked: None,
            came: None,
        }
    }

    /// Returns whether `step` has the same number of checks and hints as this state.
    pub fn fits(&self, step: &Step) -> bool {
        self.progress.len() == step.checks.len() && self.fitting.len() == step.hints.len()
    }

    pub fn at(&self) -> Instant {
        self.at
    }

    /// Returns whether any check without `keep` is done.
    pub fn has_progress(&self, step: &Step) -> bool {
        self.progress.iter().zip(&step.checks).any(|(progress, check)| progress.done && !check.keep)
    }

    pub fn has_failed(&self) -> bool {
        self.failed
    }

    /// Returns whether the outcome of the prediction is known.
    pub fn has_outcome(&self) -> bool {
        self.came.is_some()
    }

    pub fn answer(&mut self, option: usize) {
        self.answered = Some(option);
    }

    /// Returns the progress to save.
    pub fn progress(&self) -> LessonProgress {
        let (picked, came) = (self.picked.clone(), self.came.clone());
        LessonProgress {
            checked: self.checked,
            answer: self.answered,
            picked,
            came,
            ..LessonProgress::default()
        }
    }

    /// Restores saved progress. A quiz answer given since then takes precedence.
    pub fn resume(&mut self, kept: &LessonProgress) {
        self.answered = self.answered.or(kept.answer);
        self.picked = kept.picked.clone().or(self.picked.take());
        self.came = kept.came.clone().or(self.came.take());
        if kept.checked {
            (self.checked, self.failed) = (true, false);
            self.progress.iter_mut().for_each(|progress| progress.done = true);
        }
    }

    /// Records a prediction, unless the outcome is already known or `key` is the wrong type of
    /// item.
    pub fn predict(&mut self, predict: &Predict, key: Str) -> bool {
        let fits = key.split('/').next() == Some(&*predict.pick);
        let counts = fits && self.came.is_none();
        if counts {
            self.picked = Some(key);
            if let PredictionAnswer::Given(name) = &predict.answer {
                self.came = Some(name.clone());
            }
        }
        counts
    }

    pub fn look(&mut self, step: &Step, world: &dyn World) {
        if world.now() < self.at {
            return;
        }
        if let Some(predict) = step.predict.as_ref().filter(|_| self.came.is_none()) {
            self.came = came(predict, world, self.at);
            if self.picked.is_none() {
                self.choices = choices::of(predict, world);
            }
        }
        if self.checked {
            return;
        }
        for (progress, check) in self.progress.iter_mut().zip(&step.checks) {
            progress.look(check, world, self.at);
        }
        self.update_hold(step, world.now());

        let opened = self.at;
        let is_true = |check: &Check| check.verdict(world, opened) == Verdict::True;
        self.fitting = step.hints.iter().map(|h| h.when.as_ref().is_none_or(is_true)).collect();
        self.failed = !self.checked && step.failed.as_ref().is_some_and(|f| is_true(&f.when));
    }

    /// See [`LessonSession::update_completion`](super::LessonSession::update_completion).
    pub fn update_completion(&mut self, step: &Step, world: &dyn World) {
        if world.now() < self.at || self.checked {
            return;
        }

        // Among checks of the same cost, one that was false probably still is.
        let mut checks: Vec<_> = self.progress.iter_mut().zip(&step.checks).collect();
        base::sort::by_key(&mut checks, |(progress, check)| (check.cost(), progress.is_true()));

        let mut is_any_false = false;
        for (progress, check) in checks {
            // The message of a check with a hold time says for how long it has been true.
            if !is_any_false || check.hold > Duration::ZERO {
                progress.look(check, world, self.at);
                is_any_false |= !progress.is_true();
            }
        }
        self.update_hold(step, world.now());
        self.failed &= !self.checked;
    }

    /// Starts, resets or completes the time for which all checks must be true together.
    fn update_hold(&mut self, step: &Step, now: Instant) {
        self.all_true_since = match self.progress.iter().all(Progress::is_true) {
            true => self.all_true_since.or(Some(now)),
            false => None,
        };
        self.checked = self.all_true_since.is_some_and(|since| now.since(since) >= hold(step));
        if self.checked {
            self.progress.iter_mut().for_each(|progress| progress.done = true);
        }
    }

    /// Treats the checks as having become true `by` earlier.
    pub fn backdate(&mut self, by: Duration) {
        self.all_true_since = self.all_true_since.map(|since| since - by);
    }

    pub fn next_look(&self, step: &Step, now: Instant) -> Option<Instant> {
        let hold = self.all_true_since.filter(|_| !self.checked).map(|since| since + hold(step));
        let hints = step.hints.iter().map(|hint| self.at + hint.after);
        // These goals can change without a write, and there are no writes at all while etcd lacks
        // quorum.
        let unwritten = |goal: &Goal| {
            matches!(goal, Goal::Ran { .. } | Goal::Script { .. } | Goal::Component { .. })
        };
        let again = !self.checked
            && step.checks.iter().any(|check| check.goals().into_iter().any(unwritten));
        let again = again.then_some(now + Duration::secs(2));
        hints.chain(hold).chain(again).chain([self.at]).filter(|at| *at > now).min()
    }

    pub fn is_done(&self, step: &Step) -> bool {
        let right = step.quiz.as_ref().is_none_or(|quiz| self.answered == Some(quiz.answer));
        self.checked && right
    }

    pub fn hints(&self, step: &Step, now: Instant) -> Vec<usize> {
        let hints = step.hints.iter().zip(&self.fitting).enumerate();
        let due = hints.filter(|(_, (hint, fits))| **fits && self.is_due(hint, now));
        due.map(|(number, _)| number).collect()
    }

    fn is_due(&self, hint: &Hint, now: Instant) -> bool {
        now >= self.at + hint.after || (now >= self.at && hint.after <= self.hints_requested)
    }

    /// Returns the delays of the hints that apply but aren't shown yet.
    fn pending_hints(&self, step: &Step, now: Instant) -> Vec<Duration> {
        let hints = step.hints.iter().zip(&self.fitting);
        let pending =
            hints.filter(|(hint, fits)| **fits && !self.checked && !self.is_due(hint, now));
        pending.map(|(hint, _)| hint.after).collect()
    }

    pub fn reveal_hint(&mut self, step: &Step, now: Instant) {
        if let Some(delay) = self.pending_hints(step, now).into_iter().min() {
            self.hints_requested = delay;
        }
    }

    pub fn is_checked(&self) -> bool {
        self.checked
    }

    pub fn is_holding(&self) -> bool {
        self.all_true_since.is_some()
    }

    pub fn lacks(&self, step: &Step, world: &dyn World) -> Vec<Mismatch> {
        // The step's failure message says what to do, and a marker could contradict it.
        if self.failed {
            return Vec::new();
        }

        let open = self.progress.iter().zip(&step.checks);
        let open = open.filter(|(progress, _)| !self.checked && !progress.is_true());
        let lacks = open.flat_map(|(_, check)| check.lacks(world, self.at));

        // A marker on one of a prediction's options would give the answer away.
        let predict =
            step.predict.as_ref().filter(|_| self.picked.is_none() && self.came.is_none());
        let is_option = |lack: &Mismatch| match (lack, predict) {
            (Mismatch::Wrong { kind, .. }, Some(predict)) => {
                kind.eq_ignore_ascii_case(&predict.pick)
            }
            _ => false,
        };
        lacks.filter(|lack| !is_option(lack)).collect()
    }

    pub fn missing(&self, step: &Step) -> Vec<String> {
        let open = self.progress.iter().zip(&step.checks);
        open.filter(|(progress, _)| !progress.done)
            .map(|(progress, check)| format!("{}: {}", check.describe(), progress.why))
            .collect()
    }

    /// Returns what the learner is told about a check that doesn't pass.
    fn reason(&self, step: &Step, check: &Check, progress: &Progress) -> String {
        if self.failed {
            // The author's reason describes the step's usual state, and may now be false.
            String::new()
        } else if step.hide_diagnosis && check.has_why() {
            // In a diagnosis, the actual value is often the fault that the learner has to find.
            progress.why.clone()
        } else {
            progress.feedback(check)
        }
    }

    pub fn state(&self, lesson: &Scenario, step: &Step, now: Instant) -> StepState {
        let checks = step.checks.iter().zip(&self.progress).map(|(check, progress)| CheckState {
            text: check.describe(),
            done: progress.done && (self.checked || !check.keep),
            kept: check.keep && progress.is_true() && !self.checked,
            why: self.reason(step, check, progress),
        });

        let shown_hints = self.hints(step, now).into_iter();
        let hints = shown_hints.map(|index| render::spans(lesson, &step.hints[index].text));
        let failed = step.failed.as_ref().filter(|_| self.failed);

        StepState {
            name: step.name.to_string(),
            text: render::blocks(lesson, &step.text),
            task: None,
            checks: checks.collect(),
            hints: hints.filter(|_| !self.checked).collect(),
            hints_left: self.pending_hints(step, now).len() as u32,
            skipped: false,
            predict: step.predict.as_ref().map(|predict| self.prediction(predict)),
            failed: failed.map(|failed| render::spans(lesson, &failed.text)),
            solution: step.solution.iter().map(actions::remedy).collect(),
            quiz: step.quiz.as_ref().map(|quiz| render::quiz(lesson, quiz, self.answered)),
            hide_diagnosis: step.hide_diagnosis && !self.is_done(step),
            done: self.is_done(step),
        }
    }

    fn prediction(&self, predict: &Predict) -> Prediction {
        let is_open = self.picked.is_none() && self.came.is_none();
        Prediction {
            ask: predict.ask.to_string(),
            pick: predict.pick.to_string(),
            choices: self.choices.iter().filter(|_| is_open).map(|key| key.to_string()).collect(),
            picked: self.picked.as_deref().map(Prediction::called),
            came: self.came.as_ref().map(|name| name.to_string()),
            right: self
                .picked
                .as_ref()
                .zip(self.came.as_ref())
                .is_some_and(|(key, name)| choices::refers_to(key, name)),
        }
    }
}

/// Returns how long all checks must be true together: the longest of their hold times.
fn hold(step: &Step) -> Duration {
    step.checks.iter().map(|check| check.hold).max().unwrap_or(Duration::ZERO)
}

/// Returns the outcome of a prediction once it has happened in the cluster.
fn came(predict: &Predict, world: &dyn World, opened: Instant) -> Option<Str> {
    let PredictionAnswer::First { event, kind, selector, namespace } = &predict.answer else {
        return None;
    };
    let selector = Selector::parse(selector).unwrap_or_default();
    let fits = |change: &&Change| {
        change.event == *event && change.is_in(namespace) && change.matches_selector(&selector)
    };
    let changes = world.history(kind, opened);
    let mut fitting = changes.iter().filter(fits);
    if predict.pick == "node" && &**kind == "Pod" {
        return fitting.find_map(|pod| node_of(world, pod)).filter(|node| !node.is_empty());
    }
    fitting.next().map(|change| change.name.clone())
}

/// Returns a Pod's node name, which is empty while it is unscheduled, or `None` if the Pod no
/// longer exists.
fn node_of(world: &dyn World, pod: &Change) -> Option<Str> {
    let query = Query {
        api_version: Str::from("v1"),
        kind: pod.kind.clone(),
        namespace: pod.namespace.clone(),
        name: pod.name.clone(),
    };
    let found = world.objects(&query);
    let node = found.first()?.at(&["spec", "nodeName"]);
    Some(Str::from(node.and_then(Json::as_str).unwrap_or_default()))
}
