//! Plays a story on a cluster of its own, without a page, and notes each sentence that is false.

use base::{BTreeMap, Duration, Instant};
use cluster::{Cluster, Command};
use protocol::{GoalState, GoalStatus};

use super::{Story, StoryEvent};
use crate::check::Check;
use crate::scene::verify::{FAILS_ADVICE, error_line};
use crate::scene::{Scene, SceneField, SceneMistake, ScenePlace};
use crate::{CheckContext, HistoryRecorder, TimelineEvent, Verdict, template};

/// A story and its cluster. A clone continues on its own.
#[derive(Clone)]
pub struct StoryRehearsal<'a> {
    scene: &'a Scene,
    cluster: Cluster,
    recorder: HistoryRecorder,
    story: Story,
    /// The latest stage whose claims have been evaluated.
    checked_stage: Option<usize>,
    /// The stage of each shell session that the story has opened.
    sessions: BTreeMap<usize, usize>,
    /// Each report about a goal, in order.
    pub statuses: Vec<GoalStatus>,
    /// The commands with their output, and the replies.
    pub transcript: String,
    /// The claims that were false when their text appeared, and the solutions that didn't work.
    pub mistakes: Vec<SceneMistake>,
    /// The story's own commands that have failed, in stages that don't allow that.
    pub failed_commands: Vec<SceneMistake>,
}

impl<'a> StoryRehearsal<'a> {
    /// Plays a story until the reader can act in its first stage. Fails if the manifests are rejected.
    pub fn start(scene: &'a Scene) -> Result<StoryRehearsal<'a>, String> {
        let (cluster, recorder) = HistoryRecorder::start(&scene.scenario)?;
        let mut rehearsal = StoryRehearsal {
            scene,
            cluster,
            recorder,
            story: Story::new(scene.start_of(0)),
            checked_stage: None,
            sessions: BTreeMap::new(),
            statuses: Vec::new(),
            transcript: String::new(),
            mistakes: Vec::new(),
            failed_commands: Vec::new(),
        };
        rehearsal.reach(0);
        Ok(rehearsal)
    }

    /// Returns the cluster.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns the reader's progress.
    pub fn story(&self) -> &Story {
        &self.story
    }

    /// Goes on to a stage, and plays until the reader can act in it.
    pub fn reach(&mut self, stage: usize) {
        self.story.reach(stage, self.cluster.now());
        self.play_until(Story::is_ready);
    }

    /// Presses **Show me**, and plays until the current stage is done.
    pub fn show(&mut self) {
        self.story.show(self.story.stage(), self.cluster.now());
        self.play_until(Story::is_stage_done);
    }

    /// Begins some actions of the reader's, each of which waits for the previous one.
    pub fn perform(&mut self, actions: &[TimelineEvent]) {
        self.story.perform(actions, self.cluster.now());
    }

    /// Presses a button of the current goal.
    pub fn press(&mut self, button: usize) {
        self.story.press(self.scene, button, self.cluster.now());
    }

    /// Enters a command of the reader's at once, as a handle does.
    pub fn enter(&mut self, command: Command) {
        let words = TimelineEvent::of(&command).map_or_else(|| command.words(), |it| it.words());
        self.transcript.push_str(&format!("> {words}\n"));
        self.cluster.command(command);
    }

    /// Plays until a condition holds, or for at most `duration`. Returns whether it holds.
    pub fn wait_for(&mut self, duration: Duration, holds: impl Fn(&Story) -> bool) -> bool {
        let end = self.cluster.now() + duration;
        while !holds(&self.story) && self.cluster.now() < end && !base::meter::must_stop() {
            self.step(end);
        }
        holds(&self.story)
    }

    /// Every wait of a story has a limit, so this one needs none of its own.
    fn play_until(&mut self, holds: impl Fn(&Story) -> bool) {
        self.wait_for(crate::Share::RUN_MAX, holds);
    }

    /// Plays up to the story's next look or the time `end`, and does what the story asks for there.
    fn step(&mut self, end: Instant) {
        self.cluster.run_until(self.story.next_look().min(end).max(self.cluster.now()));
        self.recorder.follow(&mut self.cluster);
        self.collect_output();

        loop {
            let world = CheckContext { cluster: &self.cluster, history: &self.recorder.history };
            let event = self.story.next_event(self.scene, &world);
            self.check_stage();
            match event {
                Some(StoryEvent::Perform(action)) => self.enter_action(&action),
                Some(StoryEvent::Goal(status)) => self.note(status),
                Some(StoryEvent::Opened(stage)) => self.note_opening(stage),
                None => return,
            }
        }
    }

    fn note_opening(&mut self, stage: usize) {
        let time = crate::format_span(self.cluster.since_start());
        self.transcript.push_str(&format!("# Stage {} opens at {time}.\n", stage + 1));
    }

    fn enter_action(&mut self, action: &TimelineEvent) {
        let Some(command) = action.command() else { return };
        self.transcript.push_str(&format!("$ {}\n", action.words()));
        self.sessions.insert(self.cluster.sessions(), self.story.stage());
        self.cluster.command(command);
    }

    fn collect_output(&mut self) {
        for output in self.cluster.take_printed() {
            self.transcript.push_str(&output.text);
            if let Some(code) = output.done.filter(|code| *code != 0)
                && let Some(stage) = self.sessions.get(&output.session)
                && !self.scene.steps[*stage].may_fail
            {
                let line = error_line(&self.transcript);
                self.failed_commands.push(SceneMistake {
                    place: ScenePlace::Stage(*stage, SceneField::Whole),
                    message: format!("a command exited with code {code} ({line}); {FAILS_ADVICE}"),
                });
            }
        }
    }

    /// Evaluates the claims of the current stage, at the moment when it has been prepared.
    fn check_stage(&mut self) {
        let stage = self.story.stage();
        let is_prepared = self.story.attempt().is_some() || self.story.is_stage_done();
        let Some(opening) = self.story.opening(stage).filter(|_| is_prepared) else { return };
        if self.checked_stage.replace(stage) == Some(stage) {
            return;
        }

        for (index, check) in self.scene.steps[stage].checks.iter().enumerate() {
            self.check_claim(check, opening.at, SceneField::Check(index));
        }
    }

    fn note(&mut self, status: GoalStatus) {
        let attempt = self.story.attempt().expect("only a goal has a status").clone();
        let previous = self.statuses.last().map(|last| (last.stage, last.reply));

        if let Some((index, reply)) = status.reply.zip(attempt.reply())
            && previous != Some((status.stage, status.reply))
        {
            let value = |name: &str| Some(status.values.iter().find(|it| it.0 == name)?.1.clone());
            let age = crate::format_span(self.cluster.now().since(attempt.start()));
            let text = template::fill(&reply.text, value);
            self.transcript.push_str(&format!("# {:?} after {age}: {text}\n", reply.role));

            for claim in &reply.claims {
                self.check_claim(claim, attempt.start(), SceneField::Reply(index));
            }
        }

        if status.state == GoalState::Failed {
            let (index, why) = attempt.failure().unwrap_or_default();
            let message = format!("a check fails after the solution: {why}");
            self.add_mistake(SceneField::GoalCheck(index), message);
        }
        self.statuses.push(status);
    }

    fn check_claim(&mut self, claim: &Check, since: Instant, field: SceneField) {
        let world = CheckContext { cluster: &self.cluster, history: &self.recorder.history };
        if let Verdict::False(why) = claim.verdict(&world, since) {
            self.add_mistake(field, format!("a check fails: {}: {why}", claim.describe()));
        }
    }

    fn add_mistake(&mut self, field: SceneField, message: String) {
        let place = ScenePlace::Stage(self.story.stage(), field);
        self.mistakes.push(SceneMistake { place, message });
    }
}
