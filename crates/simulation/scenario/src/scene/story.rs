//! Plays a story: a scene whose stages have goals, so that the reader decides what happens.
//!
//! A story is one run, whose clock doesn't stop. A stage first prepares the cluster: it performs its
//! `run`, and waits for its `checks`. Then its goal opens. The next stage opens once that goal has
//! passed and the reader has reached it, and if they go on earlier, the solution is performed for them.
//!
//! [`Story`] does no I/O and changes no cluster. It looks at one at fixed virtual times, and returns
//! what to do, so the worker and a [`StoryRehearsal`] get the same run.

mod rehearsal;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;

use base::{Duration, Instant};
use protocol::{GoalState, GoalStatus, Speed};

use super::{GoalAttempt, Scene, SceneStep, SceneTask, Timing};
use crate::{CheckContext, Event, Fault, TimelineEvent, Verdict, World};
pub use rehearsal::StoryRehearsal;

/// The time between two looks at the cluster, in real time and at least.
const LOOK_INTERVAL: Duration = Duration::millis(500);
/// The same while a hint speeds up the clock, as a share of a real second.
const LOOKS_PER_FAST_SECOND: i64 = 10;
/// How long the next action waits for a command to end.
const COMMAND_WAIT_MAX: Duration = Duration::secs(30);
/// How long a stage waits for its checks before the clock runs ahead.
const PREPARATION_WATCHED: Duration = Duration::secs(4);
const PREPARATION_SPEED: f64 = 10.0;
/// How long a stage waits for its checks, and a solution for its goal's. It covers the eviction of a
/// failed node's Pods. After that the story goes on anyway, so that no reader is locked out.
const WAIT_MAX: Duration = Duration::secs(480);

/// A reader's progress through a story.
#[derive(Clone, Debug)]
pub struct Story {
    /// Where each stage has opened. The last one is the current stage.
    openings: Vec<StageOpening>,
    /// The furthest stage that the reader has gone to.
    reached: usize,
    /// The stage whose goal the reader has asked to be shown.
    asked: Option<usize>,
    phase: Phase,
    /// The actions that wait for their turn.
    actions: VecDeque<TimelineEvent>,
    /// The rest of the stage's `timeline`.
    timeline: VecDeque<(Instant, TimelineEvent)>,
    /// The shell session of the latest action, and when it began.
    command: Option<(usize, Instant)>,
    next_look: Instant,
    evaluated_at: Option<Instant>,
    reported: Option<GoalStatus>,
}

/// The point of a run at which a stage has opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StageOpening {
    /// The time.
    pub at: Instant,
    /// The number of entries in the input log.
    pub log_len: usize,
}

#[derive(Clone, Debug)]
enum Phase {
    /// The stage performs its actions, or waits for its checks.
    Preparing,
    /// Its goal has opened.
    Goal {
        attempt: Box<GoalAttempt>,
        /// When the solution began, if it's performed for the reader.
        shown_at: Option<Instant>,
    },
    /// It has no goal, and has been prepared.
    Prepared,
}

/// What the host of a story has to do next.
#[derive(Clone, Debug, PartialEq)]
pub enum StoryEvent {
    /// Show the stage with this index in [`Scene::steps`].
    Opened(usize),
    /// Run a command or inject a fault, before asking for the next event.
    Perform(TimelineEvent),
    /// Report that the current goal has opened or changed.
    Goal(GoalStatus),
}

impl Story {
    /// Creates a story whose first stage opens at the time `start`.
    pub fn new(start: Instant) -> Story {
        Story {
            openings: Vec::new(),
            reached: 0,
            asked: None,
            phase: Phase::Prepared,
            actions: VecDeque::new(),
            timeline: VecDeque::new(),
            command: None,
            next_look: start,
            evaluated_at: None,
            reported: None,
        }
    }

    /// Returns the story as it was just before a stage opened, and that point of the run.
    pub fn rewound(&self, stage: usize) -> Option<(Story, StageOpening)> {
        let opening = self.opening(stage)?;
        let openings = self.openings[..stage].to_vec();
        Some((Story { openings, reached: stage, ..Story::new(opening.at) }, opening))
    }

    /// Returns where a stage has opened, if it has.
    pub fn opening(&self, stage: usize) -> Option<StageOpening> {
        self.openings.get(stage).copied()
    }

    /// Returns the index of the current stage in [`Scene::steps`].
    pub fn stage(&self) -> usize {
        self.openings.len().saturating_sub(1)
    }

    /// Returns the index of the furthest stage that the reader has gone to.
    pub fn reached(&self) -> usize {
        self.reached
    }

    /// Returns the attempt at the current stage's goal, once that has opened.
    pub fn attempt(&self) -> Option<&GoalAttempt> {
        match &self.phase {
            Phase::Goal { attempt, .. } => Some(attempt),
            _ => None,
        }
    }

    /// Returns whether the reader can act: the stage that they have reached is prepared, and no
    /// solution is under way that they could get in the way of.
    pub fn is_ready(&self) -> bool {
        let is_busy = match &self.phase {
            Phase::Preparing => true,
            Phase::Goal { shown_at, .. } => shown_at.is_some() && !self.is_stage_done(),
            Phase::Prepared => false,
        };
        self.openings.len() > self.reached && !is_busy
    }

    /// Returns whether the current stage has nothing left to do.
    pub fn is_stage_done(&self) -> bool {
        let is_over = match &self.phase {
            Phase::Preparing => false,
            Phase::Goal { attempt, .. } => attempt.status().state != GoalState::Open,
            Phase::Prepared => true,
        };
        is_over && self.actions.is_empty()
    }

    /// Returns the time at which [`Story::next_event`] has to be called.
    pub fn next_look(&self) -> Instant {
        self.next_look
    }

    /// Notes that the reader has gone on to a stage. The goals before it are done for them.
    pub fn reach(&mut self, stage: usize, now: Instant) {
        self.reached = self.reached.max(stage);
        self.look_again(now);
    }

    /// Has the goal of a stage done for the reader.
    pub fn show(&mut self, stage: usize, now: Instant) {
        self.asked = Some(stage);
        self.reach(stage, now);
    }

    /// Presses a button of the current goal. That does nothing unless the goal is open, and the
    /// earlier actions have all begun.
    pub fn press(&mut self, scene: &Scene, button: usize, now: Instant) {
        let is_open = self.attempt().is_some_and(|it| it.status().state == GoalState::Open);
        let goal = scene.steps[self.stage()].goal.as_ref();
        if is_open
            && self.is_ready()
            && self.actions.is_empty()
            && let Some(button) = goal.and_then(|goal| goal.buttons.get(button))
        {
            self.perform(&button.actions, now);
        }
    }

    /// Performs actions for the reader, each once the previous one has ended.
    fn perform(&mut self, actions: &[TimelineEvent], now: Instant) {
        // A press takes effect at once, even if an earlier command is still running.
        self.command = None;
        self.actions.extend(actions.iter().cloned());
        self.look_again(now);
    }

    fn look_again(&mut self, now: Instant) {
        // The first stage must not open before its time.
        if !self.openings.is_empty() && self.evaluated_at.is_some() {
            self.next_look = self.next_look.min(now);
        }
    }

    /// Returns the speed at which the clock should run.
    pub fn speed(&self, scene: &Scene, now: Instant) -> Speed {
        let Some(opening) = self.openings.last() else { return Speed::Times(1.0) };
        let step = &scene.steps[self.stage()];

        // A reader who has scrolled past one goal watches it being done, but not several.
        let watched = self.stage() + usize::from(step.goal.is_some());
        if self.reached > watched {
            return Speed::Max;
        }

        let is_kept_waiting = matches!(self.phase, Phase::Preparing)
            && self.timeline.is_empty()
            && now >= opening.at + preparation_time(step) + PREPARATION_WATCHED;
        Speed::Times(if is_kept_waiting { PREPARATION_SPEED } else { self.hint_speed().into() })
    }

    fn hint_speed(&self) -> u32 {
        self.attempt().and_then(GoalAttempt::reply).map_or(1, |reply| reply.speed)
    }

    /// Returns what has to happen now. Call it until it returns `None`.
    pub fn next_event(&mut self, scene: &Scene, world: &CheckContext<'_>) -> Option<StoryEvent> {
        let now = world.now();
        if now < self.next_look {
            return None;
        }

        let event = self.look(scene, world);
        if event.is_none() {
            // The times of the looks don't depend on when the reader has acted.
            let fast_micros = i64::from(self.hint_speed()) * 1_000_000 / LOOKS_PER_FAST_SECOND;
            let interval = LOOK_INTERVAL.as_micros();
            let interval = (fast_micros / interval).max(1) * interval;
            let elapsed = now.since(Instant::START).as_micros();
            self.next_look = now + Duration::micros(interval - elapsed % interval);
        }
        event
    }

    fn look(&mut self, scene: &Scene, world: &CheckContext<'_>) -> Option<StoryEvent> {
        if self.is_stage_done() && self.openings.len() <= self.reached {
            return Some(self.open_next_stage(scene, world));
        }

        self.start_solution(scene, world.now());
        if let Some(action) = self.take_due_action(scene, world) {
            return Some(StoryEvent::Perform(action));
        }

        if self.evaluated_at.replace(world.now()) != Some(world.now()) {
            self.evaluate(scene, world);
        }
        let status = self.goal_status(scene)?;
        (self.reported.replace(status.clone()).as_ref() != Some(&status))
            .then_some(StoryEvent::Goal(status))
    }

    fn open_next_stage(&mut self, scene: &Scene, world: &CheckContext<'_>) -> StoryEvent {
        let now = world.now();
        self.openings.push(StageOpening { at: now, log_len: world.cluster.log().len() });
        self.phase = Phase::Preparing;
        self.command = None;
        self.evaluated_at = None;
        self.timeline.clear();

        let step = &scene.steps[self.stage()];
        if matches!(step.timing, Timing::Sequence { .. }) {
            self.actions.extend(step.timeline.iter().map(|event| event.what.clone()));
        } else if step.goal.is_none() {
            self.start_timeline(step, now);
        }
        StoryEvent::Opened(self.stage())
    }

    fn start_timeline(&mut self, step: &SceneStep, now: Instant) {
        let timed = |event: &Event| (now + event.at, event.what.clone());
        self.timeline = step.timeline.iter().map(timed).collect();
    }

    /// Begins the solution, if the reader has asked for it or has gone on without it.
    fn start_solution(&mut self, scene: &Scene, now: Instant) {
        let stage = self.stage();
        let is_wanted = self.asked == Some(stage) || self.reached > stage;
        if is_wanted
            && let Phase::Goal { attempt, shown_at: shown_at @ None } = &mut self.phase
            && attempt.status().state == GoalState::Open
            && let Some(goal) = &scene.steps[stage].goal
        {
            *shown_at = Some(now);
            // The solution waits for a button's remaining actions, but not for a command alone.
            self.command.take_if(|_| self.actions.is_empty());
            self.actions.extend(goal.solution.iter().cloned());
        }
    }

    /// Takes the next action whose time has come, and passes over those that would change nothing.
    fn take_due_action(
        &mut self,
        scene: &Scene,
        world: &CheckContext<'_>,
    ) -> Option<TimelineEvent> {
        let now = world.now();
        loop {
            let (written, is_in_sequence) = match self.timeline.pop_front_if(|(at, _)| *at <= now) {
                Some((_, action)) => (action, false),
                None if self.is_command_running(world) => return None,
                None => (self.actions.pop_front()?, true),
            };
            let Some(action) = scene.values.fill_action(&written, world) else { continue };
            if is_in_effect(&action, world) {
                continue;
            }

            if is_in_sequence && matches!(action, TimelineEvent::Run(_) | TimelineEvent::Apply(_)) {
                self.command = Some((world.cluster.sessions(), now));
            }
            return Some(action);
        }
    }

    fn is_command_running(&self, world: &CheckContext<'_>) -> bool {
        self.command.is_some_and(|(session, start)| {
            !world.cluster.has_session_ended(session) && world.now() < start + COMMAND_WAIT_MAX
        })
    }

    fn evaluate(&mut self, scene: &Scene, world: &CheckContext<'_>) {
        let now = world.now();
        let step = &scene.steps[self.stage()];

        if matches!(self.phase, Phase::Preparing) && self.is_prepared(step, world) {
            self.phase = match &step.goal {
                Some(goal) => {
                    let attempt = goal.attempt(&scene.values, world.cluster, step.duration);
                    Phase::Goal { attempt: Box::new(attempt), shown_at: None }
                }
                None => Phase::Prepared,
            };
            if step.goal.is_some() && !matches!(step.timing, Timing::Sequence { .. }) {
                self.start_timeline(step, now);
            }
        }

        if let Phase::Goal { attempt, shown_at } = &mut self.phase {
            attempt.look(world);
            let is_overdue = shown_at.is_some_and(|start| now >= start + step.duration + WAIT_MAX);
            if is_overdue && attempt.status().state == GoalState::Open {
                attempt.give_up();
            }
        }
    }

    fn is_prepared(&self, step: &SceneStep, world: &CheckContext<'_>) -> bool {
        let now = world.now();
        let opened = self.openings[self.stage()].at;
        let has_acted =
            self.actions.is_empty() && self.timeline.is_empty() && !self.is_command_running(world);
        let end = opened + preparation_time(step);
        if !has_acted || now < end || now < SceneTask::start_after(now) {
            return false;
        }

        let passes = |check: &crate::Check| check.verdict(world, opened) == Verdict::True;
        now >= end + WAIT_MAX || step.checks.iter().all(passes)
    }

    fn goal_status(&self, scene: &Scene) -> Option<GoalStatus> {
        let Phase::Goal { attempt, shown_at } = &self.phase else { return None };
        let (address, _) = scene.stages(0).nth(self.stage())?;
        let was_shown = shown_at.is_some();
        Some(GoalStatus { stage: Some(address), was_shown, ..attempt.status().clone() })
    }
}

/// Returns the least time that a stage prepares for. With a goal, `duration` is the goal's instead.
fn preparation_time(step: &SceneStep) -> Duration {
    if step.goal.is_some() { Duration::ZERO } else { step.duration }
}

/// Returns whether an action is a fault that is already there, or the fix of one that isn't. A
/// stage lists such actions for whatever the reader may have done before it.
fn is_in_effect(action: &TimelineEvent, world: &CheckContext<'_>) -> bool {
    let (fault, should_work) = match action {
        TimelineEvent::Fail(fault) => (fault, false),
        TimelineEvent::Fix(fault) => (fault, true),
        TimelineEvent::Apply(_) | TimelineEvent::Run(_) => return false,
    };
    match fault {
        Fault::Node(node) => world.cluster.has_power(node) == should_work,
        Fault::ComponentKind(name, node) => world.runs(name, node) == should_work,
        _ => false,
    }
}
