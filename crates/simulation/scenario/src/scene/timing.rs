//! Plays a scene on a cluster of its own, to measure the times that its file leaves out and to
//! enforce its [limits](super::limits).
//!
//! That cluster gets no other input, so the results don't depend on how a stage is reached. A measured
//! stage has a fixed timeline like any other. When a stage of a live scene is recorded, the later ones
//! are measured again.

mod recording;

use api::wire::{Change, WatchSpec};
use base::{BTreeSet, Duration, Instant, Str, meter};
use cluster::{Cluster, Command, Entry};
use diagnosis::verdict::{Snapshot, is_settled};

use super::fitting_view::fitting_view;
use super::limits::{Budget, Part};
use super::{Interrupt, Scene, SceneStep, Skip, Timing, commands};
use crate::{Share, TimelineEvent, is_high_churn};
pub use recording::Recording;

/// The interval between two looks at the cluster.
const TICK: Duration = Duration::millis(250);
/// The time before a stage's first command, in which the audience sees the earlier state.
const LEAD_IN: Duration = Duration::millis(500);
/// The time before each further command, and on both sides of a skipped wait.
const READING_TIME: Duration = Duration::millis(1_500);
/// How long a command may run before it's interrupted.
const COMMAND_MAX: Duration = Duration::secs(120);
/// The same for a watch, or a command that waits for input.
const WATCH_TIME: Duration = Duration::secs(10);
/// How long no object may change, for the cluster to count as settled.
const QUIET_TIME: Duration = Duration::secs(2);
/// The longest wait for the cluster to settle. It's enough for a node to become NotReady.
const SETTLE_MAX: Duration = Duration::secs(75);
/// The longest time without a change that passes in real time.
const IDLE_MAX: Duration = Duration::secs(7);
/// How long the audience watches the effects of one action, before the rest is skipped.
const WATCHED_MAX: Duration = Duration::secs(15);

/// Measures the stages of one scene, in order, and only as far as they are needed.
#[derive(Default)]
pub struct SceneTimer {
    /// The cluster at the start of the next stage to measure, once a stage has needed it.
    trial: Option<Box<Trial>>,
    measured: Vec<MeasuredStage>,
    pub(super) budget: Budget,
    /// Why the next stage can't be measured.
    error: Option<String>,
    has_tried_setup: bool,
}

/// What it takes to measure or record a stage again.
struct MeasuredStage {
    /// The stage as its file has it.
    written: SceneStep,
    /// The number of shell sessions that were opened before it.
    sessions_before: usize,
}

impl Scene {
    /// Returns the scene with all of its times measured. Fails like [`SceneTimer::measure`].
    pub fn timed(&self) -> Result<Scene, String> {
        let mut scene = self.clone();
        SceneTimer::default().measure(&mut scene, self.steps.len() - 1)?;
        Ok(scene)
    }
}

impl SceneTimer {
    /// Fixes the times of [`Scene::steps`] up to and including `index`. Fails if the manifests are
    /// rejected, or the scene exceeds a limit.
    pub fn measure(&mut self, scene: &mut Scene, index: usize) -> Result<(), String> {
        if scene.outline.is_story {
            return self.try_setup(scene);
        }
        while self.measured.len() <= index {
            if let Some(error) = &self.error {
                return Err(error.clone());
            }
            self.error = self.play_next(scene).err();
        }
        Ok(())
    }

    /// Plays what comes before a story's first stage. The rest depends on its reader.
    fn try_setup(&mut self, scene: &Scene) -> Result<(), String> {
        if !std::mem::replace(&mut self.has_tried_setup, true) {
            self.error = self.budget.spend(scene, Part::Setup, || Trial::before(scene, 0)).err();
        }
        self.error.clone().map_or(Ok(()), Err)
    }

    fn play_next(&mut self, scene: &mut Scene) -> Result<(), String> {
        let index = self.measured.len();
        let mut trial = match self.trial.take() {
            Some(trial) => trial,
            None => {
                Box::new(self.budget.spend(scene, Part::Setup, || Trial::before(scene, index))?)
            }
        };

        let step = &scene.steps[index];
        let sessions_before = trial.cluster.sessions();
        let timed = self.budget.spend(scene, Part::Stage(index), || {
            if step.futures.is_some() {
                trial.clone().play_without_change(step)?;
            }
            match &step.recording {
                Some(recording) => trial.play_recording(step, recording.clone()),
                None => trial.play(step),
            }
        })?;
        let written = std::mem::replace(&mut scene.steps[index], timed);
        self.measured.push(MeasuredStage { written, sessions_before });
        self.fit_view(scene, index, &trial.cluster);
        scene.update_outline_times();

        if index + 1 < scene.steps.len() {
            self.trial = Some(trial);
        }
        Ok(())
    }

    /// Gives a live scene's stage a diagram, unless its file names one. `cluster` is at the stage's end.
    fn fit_view(&self, scene: &mut Scene, index: usize, cluster: &Cluster) {
        let has_view = self.measured[index].written.view.is_some() || scene.scenario.view.is_some();
        if scene.outline.is_live && !has_view {
            let previous = index.checked_sub(1).and_then(|previous| scene.view_of(previous));
            scene.steps[index].view = Some(fitting_view(cluster, scene.start_of(index), previous));
        }
    }
}

/// A cluster that plays a scene, and what has happened in it since the latest action.
#[derive(Clone)]
struct Trial {
    cluster: Cluster,
    watches: Vec<apiserver::WatchId>,
    /// The UIDs of the objects that haven't reached their desired state.
    unsettled: BTreeSet<Str>,
    /// Those that hadn't before the action. Their retries don't count as changes.
    stuck: BTreeSet<Str>,
    /// The times of the action and of the changes after it.
    changes: Vec<Instant>,
}

impl Trial {
    /// Plays a scene up to the start of the stage with this index. The earlier ones must be measured.
    fn before(scene: &Scene, index: usize) -> Result<Trial, String> {
        let mut trial = Trial::on(scene.scenario.start()?);
        trial.replay(scene.log_before(index), scene.start_of(index))?;
        Ok(trial)
    }

    fn on(mut cluster: Cluster) -> Trial {
        let kinds = api::KINDS.iter().filter(|kind| !is_high_churn(kind.kind));
        let watches = kinds.filter_map(|kind| cluster.watch(WatchSpec::all(kind))).collect();
        Trial {
            cluster,
            watches,
            unsettled: BTreeSet::new(),
            stuck: BTreeSet::new(),
            changes: Vec::new(),
        }
    }

    fn replay(&mut self, log: Vec<Entry>, end: Instant) -> Result<(), String> {
        for entry in log {
            self.run_until(entry.at)?;
            self.cluster.command(entry.command);
        }
        self.run_until(end)
    }

    /// Plays a stage, and returns it with fixed times.
    fn play(&mut self, step: &SceneStep) -> Result<SceneStep, String> {
        let start = self.cluster.now();
        let mut timed = SceneStep { timing: Timing::Fixed, ..step.clone() };
        let mut waits = Vec::new();
        self.changes = vec![start];

        for (index, event) in step.timeline.iter().enumerate() {
            self.run_until(match step.timing {
                Timing::Sequence { .. } if index == 0 => start + LEAD_IN,
                Timing::Sequence { .. } if index <= step.setup_count => self.cluster.now(),
                Timing::Sequence { .. } => self.cluster.now() + READING_TIME,
                Timing::Fixed | Timing::OpenEnded => start + event.at,
            })?;
            waits.extend(self.take_waits(start));
            timed.timeline[index].at = self.cluster.now() - start;

            let session = self.perform(&event.what);
            let is_last = index + 1 == step.timeline.len();
            match step.timing {
                Timing::Fixed => {}
                Timing::OpenEnded if !is_last => {}
                Timing::Sequence { last: Some(duration) } if is_last => self.run_for(duration)?,
                Timing::OpenEnded | Timing::Sequence { .. } => {
                    if let Some(session) = session {
                        timed.interrupts.extend(self.await_exit(&event.what, session, start)?);
                    }
                    self.settle(&event.what)?;
                }
            }
        }

        if step.timing == Timing::Fixed {
            self.run_until(start + step.duration)?;
        } else if step.skips.is_empty() {
            waits.extend(self.take_waits(start));
            timed.skips = waits;
        }
        timed.duration = self.cluster.now() - start;
        Ok(timed)
    }

    /// Plays the other one of a stage's two futures.
    fn play_without_change(&mut self, step: &SceneStep) -> Result<SceneStep, String> {
        let mut unchanged = step.clone();
        unchanged.timeline[0].what = TimelineEvent::Run("true".into());
        self.play(&unchanged)
    }

    /// Starts an action. Returns its shell session, if it has one.
    fn perform(&mut self, action: &TimelineEvent) -> Option<usize> {
        self.stuck = self.unsettled.clone();
        self.cluster.take_printed();

        let session = self.cluster.sessions();
        self.cluster.command(action.command()?);
        (self.cluster.sessions() > session).then_some(session)
    }

    /// Waits until a command has exited, or else interrupts it. `start` is that of the stage.
    fn await_exit(
        &mut self,
        action: &TimelineEvent,
        session: usize,
        start: Instant,
    ) -> Result<Option<Interrupt>, String> {
        let mut is_expected =
            matches!(action, TimelineEvent::Run(line) if commands::is_watch(line));
        let mut deadline = self.cluster.now() + if is_expected { WATCH_TIME } else { COMMAND_MAX };

        while self.cluster.now() < deadline {
            self.run_for(TICK)?;
            for output in
                self.cluster.take_printed().iter().filter(|output| output.session == session)
            {
                if output.done.is_some() {
                    return Ok(None);
                }
                if output.reads {
                    is_expected = true;
                    deadline = deadline.min(self.cluster.now() + WATCH_TIME);
                }
            }
        }

        let at = self.cluster.now() - start;
        self.cluster.command(Command::Interrupt(session));
        self.run_for(TICK)?;
        Ok(Some(Interrupt { at, session, is_expected }))
    }

    /// Runs until every object has reached its desired state. If one doesn't, stops after the last
    /// change instead.
    fn settle(&mut self, action: &TimelineEvent) -> Result<(), String> {
        if matches!(action, TimelineEvent::Run(line) if commands::only_reads(line)) {
            return Ok(());
        }

        // After a fault, all objects look settled until the control plane notices it.
        let is_fault = matches!(action, TimelineEvent::Fail(_) | TimelineEvent::Fix(_));
        let deadline = self.cluster.now() + SETTLE_MAX;
        let mut ahead = self.clone();
        while ahead.cluster.now() < deadline {
            if !is_fault && ahead.unsettled.is_empty() && ahead.cluster.now() >= ahead.quiet_at() {
                *self = ahead;
                return Ok(());
            }
            ahead.run_for(TICK)?;
        }

        self.run_until(ahead.quiet_at().clamp(self.cluster.now(), deadline))
    }

    fn quiet_at(&self) -> Instant {
        self.changes.last().copied().unwrap_or_default() + QUIET_TIME
    }

    fn run_for(&mut self, span: Duration) -> Result<(), String> {
        self.run_until(self.cluster.now() + span)
    }

    fn run_until(&mut self, end: Instant) -> Result<(), String> {
        if end > Instant::START + Share::RUN_MAX {
            return Err("the stages together must last at most 24h".into());
        }

        loop {
            self.cluster.run_until(end.min(self.cluster.now() + TICK));
            self.observe();
            if meter::must_stop() {
                return Err("the scene exceeds a limit".into());
            }
            if self.cluster.now() >= end {
                return Ok(());
            }
        }
    }

    fn observe(&mut self) {
        let watched = self.watches.iter().flat_map(|watch| self.cluster.take_watched(*watch));
        let events: Vec<_> = watched.collect();
        let (objects, now) = (Snapshot::new(&self.cluster), self.cluster.now());

        let mut has_changed = false;
        for event in events {
            if event.change == Change::Bookmark {
                continue;
            }

            let uid = &event.object.meta().uid;
            if event.change == Change::Deleted || is_settled(&objects, &event.object, now) {
                self.unsettled.remove(uid);
                has_changed = true;
            } else {
                self.unsettled.insert(uid.clone());
                has_changed |= !self.stuck.contains(uid);
            }
        }

        if has_changed {
            self.changes.push(self.cluster.now());
        }
    }

    /// Returns the waits to skip since the latest action, and starts over for the next one.
    fn take_waits(&mut self, start: Instant) -> Vec<Skip> {
        let now = self.cluster.now();
        let changes = std::mem::replace(&mut self.changes, vec![now]);
        let times: Vec<Duration> =
            changes.into_iter().chain([now]).map(|time| time - start).collect();
        Skip::between(&times)
    }
}

impl Skip {
    /// Chooses what to skip, given the times of an action, of its effects, and of the end.
    pub fn between(times: &[Duration]) -> Vec<Skip> {
        let end = times.last().copied().unwrap_or_default();
        let mut waits = Vec::new();
        let mut watched = Duration::ZERO;

        for (&from, &next) in times.iter().zip(times.iter().skip(1)) {
            let to = if watched < WATCHED_MAX { next } else { end };
            if to - from > IDLE_MAX {
                waits.push(Skip { from: from + READING_TIME, to: to - READING_TIME });
            }
            if to == end {
                break;
            }
            watched = watched + (to - from).min(IDLE_MAX);
        }
        waits
    }
}
