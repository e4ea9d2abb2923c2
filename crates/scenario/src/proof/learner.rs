//! Somebody who follows a lesson, at some speed of the clock.

use std::rc::Rc;

use base::{BTreeSet, Duration, Instant};
use cluster::{Cluster, Command};

use crate::Looking;
use crate::check::{Check, Verdict};
use crate::file::{Scenario, Step, TimelineEvent};
use crate::outcome::Follower;
use crate::session::Session;
use crate::typing::Typing;

/// How long the solution of a step may take.
const SOLVE_MAX: Duration = Duration::secs(600);
/// Whoever types waits for the end of the line before, but not for that of `kubectl get --watch`.
const LINE_MAX: Duration = Duration::secs(60);
/// What is told of an answer.
const PRINTED_MAX: usize = 600;

/// What a speed of the clock means for a lesson.
#[derive(Clone, Copy)]
pub(super) struct Pace {
    pub name: &'static str,
    /// The page looks at the cluster once in so much virtual time.
    look: Duration,
    /// And a person needs so much for the next command.
    think: Duration,
}

impl Pace {
    pub const SLOW: Pace =
        Pace { name: "0.25×", look: Duration::millis(30), think: Duration::ZERO };
    pub const USUAL: Pace =
        Pace { name: "1×", look: Duration::millis(120), think: Duration::secs(2) };
    pub const FAST: Pace =
        Pace { name: "64×", look: Duration::millis(7_680), think: Duration::secs(120) };
    /// Of whoever does it only to get further.
    pub const BRISK: Pace =
        Pace { name: "4×", look: Duration::millis(500), think: Duration::secs(1) };
}

/// A cluster and how far somebody is in its lesson.
#[derive(Clone)]
pub(super) struct Learner {
    cluster: Cluster,
    follower: Follower,
    pub session: Session,
    /// The hints of the open step that were shown.
    pub seen: BTreeSet<usize>,
    pace: Pace,
    looked: i64,
    due: Option<Instant>,
}

impl Learner {
    /// Opens a lesson. The error says why the manifests were rejected.
    pub fn sit_down(lesson: &Rc<Scenario>, pace: Pace) -> Result<Learner, String> {
        let (mut cluster, mut follower) = Follower::start(lesson)?;
        cluster.run_until(Instant::START + lesson.opens);
        follower.follow(&mut cluster);
        let session = Session::start(lesson.clone(), cluster.now()).ok_or("the lesson has no steps")?;
        Ok(Learner {
            cluster,
            follower,
            session,
            seen: BTreeSet::new(),
            pace,
            looked: 0,
            due: None,
        })
    }

    /// What a look at the cluster shows now.
    pub fn verdict(&self, check: &Check) -> Verdict {
        check.verdict(&self.world(), self.cluster.now())
    }

    /// The cluster.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    fn world(&self) -> Looking<'_> {
        Looking { cluster: &self.cluster, history: &self.follower.history }
    }

    /// Lets time pass until a hint is shown; false if it is not in time.
    pub fn until_hint(&mut self, most: Duration, number: usize) -> bool {
        let end = self.cluster.now() + most;
        while !self.seen.contains(&number) && self.cluster.now() < end {
            self.rest(self.pace.look);
        }
        self.seen.contains(&number)
    }

    /// Lets time pass until something holds of the lesson, and tells how long that took.
    pub fn until(&mut self, most: Duration, holds: impl Fn(&Session) -> bool) -> Option<Duration> {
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

    /// Looks as the page does: when something was written, or a moment has come for which the lesson waits.
    fn look(&mut self) {
        self.follower.follow(&mut self.cluster);
        let (now, revision) = (self.cluster.now(), self.cluster.server().revision());
        if revision != self.looked || self.due.is_some_and(|due| due <= now) {
            let world = Looking { cluster: &self.cluster, history: &self.follower.history };
            self.session.look(&world);
            (self.looked, self.due) = (revision, self.session.next_look(now));
        }
    }

    /// Lets time pass.
    pub fn rest(&mut self, span: Duration) {
        self.until(span, |_| false);
    }

    /// Does something and waits for its end; what it printed.
    pub fn act(&mut self, what: &TimelineEvent) -> String {
        let Some(command) = what.command() else { return String::new() };
        let is_fault = matches!(command, Command::Fault(_));
        self.cluster.take_printed();
        let mut typing = Typing::start(&mut self.cluster, command);
        let end = self.cluster.now() + LINE_MAX;
        while !is_fault && typing.hear(&mut self.cluster).is_none() && self.cluster.now() < end {
            self.rest(self.pace.look);
        }
        typing.text.chars().take(PRINTED_MAX).collect()
    }

    /// Answers the question of a step rightly.
    pub fn answer(&mut self, step: &Step) {
        if let Some(quiz) = &step.quiz {
            self.session.answer(quiz.answer);
        }
    }

    /// Does what the solution of the open step says; what was printed.
    pub fn solve(&mut self, step: &Step) -> String {
        self.answer(step);
        let mut printed = String::new();
        for what in &step.solution {
            printed.push_str(&self.act(what));
            self.rest(self.pace.think);
        }
        self.until(SOLVE_MAX, Session::is_step_done);
        printed
    }

    /// Opens the next step.
    pub fn next(&mut self) {
        self.session.next(self.cluster.now());
        self.seen.clear();
        // The step that was opened has not been looked at.
        self.looked = 0;
    }
}
