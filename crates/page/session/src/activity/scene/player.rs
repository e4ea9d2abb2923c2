//! Tracks the progress through a stage, and hands out its cues as the clock reaches them.

use std::collections::VecDeque;

use base::{Duration, Instant, Str};
use cluster::Command as Input;
use diagnosis::fixes::Proof;
use history::BranchId;
use protocol::{FIRST_OWN_SCENE, Message, SceneAddress, SceneMessage, SceneStatus, Speed};
use scenario::{Recording, Scene, SceneStep, SceneTask, StepFutures, TimelineEvent};

use super::SceneChange;
use super::story::StoryPlayer;
use super::task::OpenTask;
use crate::observe::feed::micros;
use crate::outbox::Outbox;
use crate::run::{Run, subscription_of};

/// How many real seconds a skipped wait takes, so that the audience sees the time pass.
const SKIP_SECS: f64 = 2.5;

/// The progress through one stage.
pub(crate) struct ScenePlayer {
    pub(super) address: SceneAddress,
    /// The stage's index in [`Scene::steps`].
    pub(super) index: usize,
    /// The scene's file.
    pub(super) file: Str,
    /// See [`protocol::SceneOutline::link`].
    link: String,
    /// The time at which the stage starts.
    pub(super) start: Instant,
    /// The time at which the stage ends.
    pub(super) end: Instant,
    /// The branch of the run that plays the scene.
    branch: BranchId,
    /// Whether its sentence is only true at that time.
    needs_pause: bool,
    pub(super) status: SceneStatus,
    /// What the page knows of that status.
    sent_status: SceneStatus,
    /// The scene's task, if that is open.
    pub(super) task: Option<OpenTask>,
    /// The reader's progress, if the scene is a story. It then takes the place of `cues`.
    pub(super) story: Option<StoryPlayer>,
    /// What is left to do, in order.
    cues: VecDeque<(Instant, Cue)>,
}

/// Something to do at a fixed time.
pub(crate) enum Cue {
    /// Runs a command or injects a fault.
    Perform(TimelineEvent),
    /// Repeats any other input of a recording.
    Enter(Input),
    /// Interrupts the latest command.
    Interrupt,
    /// Opens two futures.
    Fork(Box<StepFutures>),
    /// Makes the last action the change between them.
    MarkChange,
    /// Follows the last command.
    Follow,
    /// Speeds up the clock for a wait of this length, or returns to real time.
    Skip(Option<Duration>),
    /// Pauses the clock until the user acts.
    Finish,
    /// Shows the diagram of the stage that a story has opened.
    ShowStage,
    /// Sets the speed that a story asks for.
    Speed(Speed),
}

impl ScenePlayer {
    /// Creates a player that first performs the actions of the step's earlier stages.
    pub(super) fn new(scene: &Scene, address: SceneAddress) -> ScenePlayer {
        let mut player = ScenePlayer::without_cues(scene, address);
        let first = player.index - address.stage;
        player.cues = (first..player.index).flat_map(|earlier| cues_of(scene, earlier)).collect();
        player.go_to(scene, address, Instant::START);
        player
    }

    pub(super) fn without_cues(scene: &Scene, address: SceneAddress) -> ScenePlayer {
        let (_, index) = scene.locate(address);
        ScenePlayer {
            address,
            index,
            file: scene.text.clone(),
            link: scene.outline.link.clone(),
            start: Instant::START,
            end: Instant::START,
            branch: BranchId(0),
            needs_pause: false,
            status: SceneStatus::default(),
            sent_status: SceneStatus::default(),
            task: None,
            story: None,
            cues: VecDeque::new(),
        }
    }

    /// Creates a player for a task that starts at the end of this stage, which the run replays.
    pub(super) fn for_task(scene: &Scene, address: SceneAddress, task: &SceneTask) -> ScenePlayer {
        let mut player = ScenePlayer::new(scene, address);
        player.end = SceneTask::start_after(player.end);
        player.cues = VecDeque::from([(player.end, Cue::Finish)]);
        player.task = Some(OpenTask::new(scene, task));
        player
    }

    pub fn address(&self) -> SceneAddress {
        self.address
    }

    /// Returns the scene's own link, if it has one. See [`protocol::SceneOutline::link`].
    pub fn link(&self) -> Option<&str> {
        (!self.link.is_empty()).then_some(&self.link)
    }

    /// Returns the time of the next cue, which the clock must not pass. A copy of the past has none,
    /// because it replays its log.
    pub fn next_cue(&self, run: &Run) -> Option<Instant> {
        let at = match &self.story {
            Some(player) => player.story().next_look(),
            None => self.cues.front()?.0,
        };
        run.is_live().then_some(at)
    }

    /// Takes the next cue, if the clock has reached it.
    pub fn take_due_cue(&mut self, run: &mut Run, out: &mut Outbox) -> Option<Cue> {
        self.next_cue(run).filter(|at| *at <= run.now())?;
        if self.story.is_some() {
            return self.take_story_cue(run, out);
        }
        self.cues.pop_front().map(|(_, cue)| cue)
    }

    /// Notes that a wait of this length is being skipped, or that none is. Returns the speed for that.
    pub fn set_skipping(&mut self, length: Option<Duration>) -> Speed {
        self.status.skipping = length.map(|length| length.as_micros().unsigned_abs());
        Speed::Times(length.map_or(1.0, |length| (length.as_secs_f64() / SKIP_SECS).ceil()))
    }

    /// Notes that the stage has ended. Returns whether to pause the clock.
    pub fn finish(&mut self, run: &Run) -> bool {
        self.status.is_finished = true;
        if let Some(task) = &mut self.task {
            task.begin(run);
        }
        // A command that the user has typed in the meantime needs the clock, and so does a task.
        run.is_scripted() && self.task.is_none()
    }

    /// Tells the page if the state of the stage or of the task has changed.
    pub fn send_status(&mut self, run: &Run, out: &mut Outbox) {
        if let Some(task) = &mut self.task {
            task.evaluate(run, out);
        }
        let status = self.status_in(run);
        if std::mem::replace(&mut self.sent_status, status) != status {
            out.push(Message::Scene(SceneMessage::Status(status)));
        }
    }

    /// Notes that the page is about to assume the default status, as it does for each new stage.
    pub(super) fn forget_sent_status(&mut self) {
        self.sent_status = SceneStatus::default();
    }

    /// Sends the times of a stage of the user's. The built-in files state all of theirs.
    pub(super) fn send_times(&self, out: &mut Outbox) {
        if self.address.scene >= FIRST_OWN_SCENE {
            let (address, start, end) = (self.address, micros(self.start), micros(self.end));
            out.push(Message::Scene(SceneMessage::Timed { address, start, end }));
        }
    }

    /// Returns what shows that the repairs in the run's diagrams work.
    pub fn proof_of_repairs(&self, run: &Run) -> Proof {
        if self.story.is_some() {
            // Finding the repair is the reader's part.
            Proof::Missing
        } else if self.address.scene >= FIRST_OWN_SCENE {
            Proof::Trial
        } else if self.is_as_written(run) {
            Proof::SceneTest
        } else {
            Proof::Missing
        }
    }

    fn status_in(&self, run: &Run) -> SceneStatus {
        // A story's sentences are written for whatever the reader does.
        if let Some(player) = &self.story {
            return SceneStatus {
                is_finished: player.story().is_ready(),
                ..SceneStatus::default()
            };
        }

        let has_run_on = run.live().now() > self.end;

        // Undo and a command in the past both start a branch.
        let has_branched = run.past().live() != self.branch;
        let is_outdated = has_run_on && self.needs_pause;
        let task = self.task.as_ref().map(OpenTask::state);
        let is_improvised = run.is_improvised() || task.is_some() || has_branched || is_outdated;
        SceneStatus { is_improvised, has_run_on, task, ..self.status }
    }

    /// Returns whether the cluster is in a state that the scene's timeline leads to.
    fn is_as_written(&self, run: &Run) -> bool {
        let status = self.status_in(run);
        !status.is_improvised && !status.has_run_on
    }

    /// Returns whether nothing has happened in the run but what the scene says, not even a query.
    pub(super) fn follows_script(&self, run: &Run) -> bool {
        self.is_as_written(run) && run.is_scripted()
    }

    /// Ends the stage at the run's present, because the scene has recorded everything up to there.
    pub(super) fn adopt(&mut self, run: &Run) {
        self.end = run.live().now();
        self.branch = run.past().live();
    }

    /// Goes to a stage, or with `opens_at_end` to its end, within the current run. Returns `None` if that
    /// needs a new run.
    pub(super) fn continue_to(
        &mut self,
        scene: &Scene,
        to: SceneAddress,
        opens_at_end: bool,
        run: &mut Run,
        out: &mut Outbox,
    ) -> Option<SceneChange> {
        let (address, index) = scene.locate(to);
        let show = scene.view_of(index).map(subscription_of).transpose().ok()?;

        // Another file may have taken the index of the one that this run plays.
        let is_same_scene = self.address.scene == to.scene && self.file == scene.text;
        if !is_same_scene || !self.follows_script(run) || run.futures().is_some() {
            return None;
        }

        let skips_to_end = opens_at_end && index == self.index;
        let is_adjacent =
            if opens_at_end { self.can_return_to(scene, index) } else { index == self.index + 1 };
        let is_reachable = skips_to_end || is_adjacent && !run.is_fast_forwarding();
        if !is_reachable {
            return None;
        }

        if skips_to_end {
            run.fast_forward_to(self.end);
        } else {
            self.go_to(scene, address, run.now());
        }
        self.forget_sent_status();
        self.send_times(out);
        run.set_first_diagram(show.clone());
        out.push(Message::Scene(SceneMessage::Continued { address, show }));

        // After an early press, the rest of the previous stage passes at once.
        let speed = if run.now() < self.start { Speed::Max } else { Speed::Times(1.0) };
        Some(SceneChange::Continued((!skips_to_end).then_some(speed)))
    }

    /// Returns whether an earlier stage ends in the state that this one has reached.
    fn can_return_to(&self, scene: &Scene, index: usize) -> bool {
        index < self.index
            && self.status.is_finished
            && scene.start_of(index + 1) == self.end
            && scene.steps[index].futures.is_none()
            // The page no longer has the output of an earlier step.
            && self.index - index <= self.address.stage
    }

    /// Plays what is left of a stage at the time `now`, after the actions that are still pending.
    fn go_to(&mut self, scene: &Scene, address: SceneAddress, now: Instant) {
        (self.address, self.index) = scene.locate(address);
        self.start = scene.start_of(self.index);
        self.end = scene.start_of(self.index + 1);
        self.needs_pause = scene.steps[self.index].pauses;
        self.status = SceneStatus::default();

        self.cues
            .retain(|(_, cue)| matches!(cue, Cue::Perform(_) | Cue::Enter(_) | Cue::Interrupt));
        self.cues.extend(cues_of(scene, self.index).into_iter().filter(|(at, _)| *at >= now));
    }
}

/// Returns the cues of the stage with this index, in order.
fn cues_of(scene: &Scene, index: usize) -> Vec<(Instant, Cue)> {
    let step = &scene.steps[index];
    let start = scene.start_of(index);

    let mut cues = vec![(start, Cue::Skip(None))];
    match &step.recording {
        Some(recording) => cues.extend(recorded_cues(recording, start)),
        None => cues.extend(written_cues(step, start)),
    }
    for skip in step.skips.iter().filter(|skip| skip.from < skip.to) {
        cues.push((start + skip.from, Cue::Skip(Some(skip.to - skip.from))));
        cues.push((start + skip.to, Cue::Skip(None)));
    }
    cues.push((start + step.duration, Cue::Finish));
    base::sort::by_key(&mut cues, |(at, _)| *at);
    cues
}

/// Returns the cues for the actions in a stage's file.
fn written_cues(step: &SceneStep, start: Instant) -> Vec<(Instant, Cue)> {
    let mut cues = Vec::new();
    cues.extend(step.futures.clone().map(|futures| (start, Cue::Fork(Box::new(futures)))));
    for (index, event) in step.timeline.iter().enumerate() {
        let is_change = index == 0 && step.futures.is_some();
        cues.push((start + event.at, Cue::Perform(event.what.clone())));
        cues.extend(is_change.then_some((start + event.at, Cue::MarkChange)));
        cues.extend(step.follows.then_some((start + event.at, Cue::Follow)));
    }
    cues.extend(step.interrupts.iter().map(|interrupt| (start + interrupt.at, Cue::Interrupt)));
    cues
}

/// Returns the cues for a recording. Its command lines appear in the terminal as the scene's own.
fn recorded_cues(recording: &Recording, start: Instant) -> Vec<(Instant, Cue)> {
    let cue = |input: &Input| match input {
        Input::Terminal(line) => Cue::Perform(TimelineEvent::Run(line.clone())),
        input => Cue::Enter(input.clone()),
    };
    recording.inputs.iter().map(|(at, input)| (start + *at, cue(input))).collect()
}
