//! A simulated learner who works through a lesson at a given clock speed.

use std::rc::Rc;

use base::{BTreeSet, Duration, Instant};
use cluster::{Cluster, Command};

use crate::check::{Check, Verdict};
use crate::file::{Scenario, Step, TimelineEvent};
use crate::outcome::HistoryRecorder;
use crate::session::LessonSession;
use crate::terminal::RunningCommand;
use crate::{CheckContext, History};

/// How long a step's checks may take to pass after its solution has run.
pub(super) const SOLVE_MAX: Duration = Duration::secs(600);
/// How long to wait for a command to finish. Some never do, such as `kubectl get --watch`.
const LINE_MAX: Duration = Duration::secs(60);
/// Maximum number of characters of a command's output to include in a report.
const PRINTED_MAX: usize = 600;

/// The timing of a lesson at one clock speed.
#[derive(Clone, Copy)]
pub(super) struct Speed {
    pub name: &'static str,
    /// The virtual time between the page's check evaluations.
    look: Duration,
    /// The virtual time that the learner takes between commands.
    think: Duration,
}

impl Speed {
    pub const SLOW: Speed =
        Speed { name: "0.25×", look: Duration::millis(30), think: Duration::ZERO };
    pub const NORMAL: Speed =
        Speed { name: "1×", look: Duration::millis(120), think: Duration::secs(2) };
    pub const FAST: Speed =
        Speed { name: "64×", look: Duration::millis(7_680), think: Duration::secs(120) };
    /// The pace for skipping ahead to a later step.
    pub const SKIP: Speed =
        Speed { name: "4×", look: Duration::millis(500), think: Duration::secs(1) };
}

/// A cluster and a simulated learner's progress in its lesson.
#[derive(Clone)]
pub(super) struct Learner {
    cluster: Cluster,
    recorder: HistoryRecorder,
    pub session: LessonSession,
    /// The indexes of the hints shown so far in the current step.
    pub seen: BTreeSet<usize>,
    pace: Speed,
    looked: i64,
    due: Option<Instant>,
}

impl Learner {
    /// Starts a lesson. Fails if the manifests are rejected or there are no steps.
    pub fn start(lesson: &Rc<Scenario>, pace: Speed) -> Result<Learner, String> {
        let (mut cluster, mut recorder) = HistoryRecorder::start(lesson)?;
        cluster.run_until(Instant::START + lesson.opens);
        recorder.follow(&mut cluster);
        let session =
            LessonSession::start(lesson.clone(), cluster.now()).ok_or("the lesson has no steps")?;
        Ok(Learner {
            cluster,
            recorder,
            session,
            seen: BTreeSet::new(),
            pace,
            looked: 0,
            due: None,
        })
    }

    /// Continues from a real learner's state.
    pub fn resume(mut cluster: Cluster, history: History, session: LessonSession) -> Learner {
        // Simulator events come before a command of the same instant, as they do in a replay.
        cluster.run_until(cluster.now());

        // New watches report every existing object as added.
        let mut recorder = HistoryRecorder::new(&mut cluster);
        recorder.follow(&mut cluster);
        recorder.history = history;
        Learner {
            cluster,
            recorder,
            session,
            seen: BTreeSet::new(),
            pace: Speed::SKIP,
            looked: 0,
            due: None,
        }
    }

    /// Runs the cluster for `span`, and evaluates the step only at the end.
    pub fn leap(&mut self, span: Duration) {
        self.cluster.run_for(span);
        self.look();
    }

    /// Evaluates a check now.
    pub fn verdict(&self, check: &Check) -> Verdict {
        check.verdict(&self.world(), self.cluster.now())
    }

    /// Evaluates a check now, counting every change and command since the cluster started.
    pub fn verdict_since_start(&self, check: &Check) -> Verdict {
        check.verdict(&self.world(), Instant::START)
    }

    /// Returns the lesson's cluster.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the cluster as checks see it.
    pub fn world(&self) -> CheckContext<'_> {
        CheckContext { cluster: &self.cluster, history: &self.recorder.history }
    }

    /// Runs until hint `number` is shown. Returns false if that takes longer than `most`.
    pub fn until_hint(&mut self, most: Duration, number: usize) -> bool {
        let end = self.cluster.now() + most;
        while !self.seen.contains(&number) && self.cluster.now() < end {
            self.rest(self.pace.look);
        }
        self.seen.contains(&number)
    }

    /// Runs until `holds` is true and returns the elapsed time, or `None` after `most`.
    pub fn until(
        &mut self,
        most: Duration,
        holds: impl Fn(&LessonSession) -> bool,
    ) -> Option<Duration> {
        let begun = self.cluster.now();
        loop {
            self.cluster.run_for(self.pace.look);
            self.look();
            let (now, passed) = (self.cluster.now(), self.cluster.now().since(begun));
            self.seen.extend(self.session.hints(now));
            if holds(&self.session) {
                return Some(passed);
            }
            if passed >= most {
                return None;
            }
        }
    }

    /// Evaluates the step when the page would: after a write, or when a timer is due.
    fn look(&mut self) {
        self.recorder.follow(&mut self.cluster);
        let (now, revision) = (self.cluster.now(), self.cluster.server().revision());
        if revision != self.looked || self.due.is_some_and(|due| due <= now) {
            let world = CheckContext { cluster: &self.cluster, history: &self.recorder.history };
            self.session.look(&world);
            (self.looked, self.due) = (revision, self.session.next_look(now));
        }
    }

    /// Runs the cluster for `span`.
    pub fn rest(&mut self, span: Duration) {
        self.until(span, |_| false);
    }

    /// Performs an action, waits for it to finish, and returns its output.
    pub fn act(&mut self, what: &TimelineEvent) -> String {
        let Some(command) = what.command() else { return String::new() };
        let is_fault = matches!(command, Command::Fault(_));
        self.cluster.take_printed();
        let mut typing = RunningCommand::start(&mut self.cluster, command);
        let end = self.cluster.now() + LINE_MAX;
        while !is_fault && typing.poll(&mut self.cluster).is_none() && self.cluster.now() < end {
            self.rest(self.pace.look);
        }
        typing.text.chars().take(PRINTED_MAX).collect()
    }

    /// Answers the step's quiz correctly.
    pub fn answer(&mut self, step: &Step) {
        if let Some(quiz) = &step.quiz {
            self.session.answer(quiz.answer);
        }
    }

    /// Performs the step's solution, waits for the checks to pass, and returns the output.
    pub fn solve(&mut self, step: &Step) -> String {
        self.solve_with(step, &step.solution)
    }

    /// Like [`Self::solve`], but performs `actions` instead of the step's solution.
    pub fn solve_with(&mut self, step: &Step, actions: &[TimelineEvent]) -> String {
        self.answer(step);
        let printed = self.perform(actions);
        self.until(SOLVE_MAX, LessonSession::is_step_done);
        printed
    }

    /// Performs the actions one after the other, and returns their output.
    pub fn perform(&mut self, actions: &[TimelineEvent]) -> String {
        let mut printed = String::new();
        for what in actions {
            printed.push_str(&self.act(what));
            self.rest(self.pace.think);
        }
        printed
    }

    /// Opens the next step.
    pub fn next(&mut self) {
        self.session.open(self.session.at() + 1, self.cluster.now());
        self.seen.clear();
        // Force an evaluation of the new step.
        self.looked = 0;
    }
}
