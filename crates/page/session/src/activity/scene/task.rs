//! Hands a scene's cluster to the reader of its chapter: for the task, or in the playground.

use base::{Duration, Instant, Str};
use cluster::Entry;
use i18n::t;
use protocol::{GoalState, GoalStatus, Message, SCENE, SceneAddress, SceneMessage, TaskState};
use scenario::{GoalAttempt, Scene, SceneGoal, SceneTask, ScriptValues};

use super::{Lecture, ScenePlayer, SceneRun};
use crate::outbox::Outbox;
use crate::run::{Run, StartError};

/// The task that a run plays.
pub(super) struct OpenTask {
    goal: SceneGoal,
    values: ScriptValues,
    /// The reader's attempt, once the run has reached the task's start.
    attempt: Option<GoalAttempt>,
    /// What the page knows of that attempt.
    sent_status: Option<GoalStatus>,
}

/// What it takes to replay a begun task.
pub(super) struct LeftTask {
    /// The scene's file.
    file: Str,
    log: Vec<Entry>,
    at: Instant,
    attempt: GoalAttempt,
}

impl Lecture {
    /// Keeps the user's work on the open task, because its run may be about to be replaced.
    pub(super) fn remember_task(&mut self, run: &Run, player: &ScenePlayer) {
        if let Some(attempt) = player.task.as_ref().and_then(|task| task.attempt.as_ref())
            && !run.is_scripted()
            && !run.is_fast_forwarding()
        {
            self.left_task = Some(LeftTask {
                file: player.file.clone(),
                log: run.live().log().to_vec(),
                at: run.live().now(),
                attempt: attempt.clone(),
            });
        }
    }

    /// Creates the run that starts or resumes the task of the scene with this index.
    pub(super) fn task_run(&mut self, index: usize) -> Result<SceneRun, StartError> {
        let scene = self.library.scene_at(SceneAddress::start_of(index))?;
        let task = scene.chapter.task.clone().ok_or(t!("open-scene-without-task"))?;
        let (address, _) = scene.stages(index).nth(task.stage).expect("the parser checks this");

        let scene = self.library.scene_at(address)?;
        let mut run = SceneRun::new(scene, address)?.run;
        let mut player = ScenePlayer::for_task(scene, address, &task);
        run.open_after(scene.log_before(task.stage + 1), player.end);

        if let Some(left) = self.left_task.as_ref().filter(|left| left.file == scene.text)
            && let Some(task) = &mut player.task
        {
            run.open_after(left.log.clone(), left.at);
            run.note_user_input();
            task.attempt = Some(left.attempt.clone());
        }
        Ok(SceneRun { run, player })
    }

    /// Creates the run for what follows [`protocol::SCENE_CLUSTER`] in a URL fragment. It opens at the
    /// end of that stage, without a player.
    pub(super) fn open_cluster(&mut self, path: &str) -> Result<Run, StartError> {
        let SceneRun { mut run, player } = self.open_address(&format!("{SCENE}{path}"))?;
        let scene = self.library.scene_at(player.address)?;
        run.set_plays_scene(false);

        let index = player.story.as_ref().map_or(player.index, |player| player.story().reached());
        let played = scenario::within_scene_limits(|| scene.log_through(index));
        let (log, end) = played.ok_or(t!("open-story-limit"))??;
        run.open_after(log, end);
        Ok(run)
    }
}

impl OpenTask {
    pub fn new(scene: &Scene, task: &SceneTask) -> OpenTask {
        let (goal, values) = (task.goal.clone(), scene.values.clone());
        OpenTask { goal, values, attempt: None, sent_status: None }
    }

    /// Begins the attempt at the run's present, unless an earlier one is being resumed.
    pub fn begin(&mut self, run: &Run) {
        let attempt = || self.goal.attempt(&self.values, run.live(), Duration::ZERO);
        self.attempt.get_or_insert_with(attempt);
    }

    pub fn state(&self) -> TaskState {
        match self.attempt.as_ref().map(|attempt| attempt.status().state) {
            Some(GoalState::Passed) => TaskState::Passed,
            _ => TaskState::Open,
        }
    }

    /// Evaluates the task once the reader has done something, and tells the page what has changed.
    pub fn evaluate(&mut self, run: &Run, out: &mut Outbox) {
        let Some(attempt) = &mut self.attempt else { return };
        if !run.is_scripted() && run.is_live() && !run.is_fast_forwarding() {
            attempt.evaluate(&run.check_context());
        }

        let status = attempt.status();
        if self.sent_status.as_ref() != Some(status) {
            self.sent_status = Some(status.clone());
            out.push(Message::Scene(SceneMessage::Goal(status.clone())));
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Command, FIRST_OWN_SCENE, SceneCommand, Start};

    use super::*;
    use crate::activity::scene::tests::finish;
    use crate::tests::page::Page;

    const FILE: &str = "apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 1, addons: []}
scene:
  steps:
  - {text: First., run: kubectl create cm first}
  chapter:
    task:
      text: Label it.
      checks:
      - expect: {kind: ConfigMap, metadata: {name: first, labels: {a: b}}}
      success: It has the label.
";

    #[test]
    fn a_task_passes_when_it_is_solved_and_can_start_again() {
        let mut page = Page::open(Start::File(FILE.into()));
        for _ in 0..2 {
            finish(&mut page, SceneCommand::Task(FIRST_OWN_SCENE));
            assert!(page.host.state.timeline.is_playing());

            page.finish("kubectl label cm first c=d");
            page.pass(3_000.0);
            assert_eq!(page.scene.task, Some(TaskState::Open));

            page.finish("kubectl label cm first a=b");
            page.until("the task passes", |page| page.scene.task == Some(TaskState::Passed));
        }

        finish(&mut page, SceneCommand::Restore(SceneAddress::start_of(FIRST_OWN_SCENE)));
        assert_eq!(page.scene.task, None);
    }

    #[test]
    fn a_task_resumes_with_the_readers_changes_and_its_result() {
        let reread = |page: &mut Page| {
            finish(page, SceneCommand::Restore(SceneAddress::start_of(FIRST_OWN_SCENE)));
            finish(page, SceneCommand::ResumeTask(FIRST_OWN_SCENE));
        };
        let mut page = Page::open(Start::File(FILE.into()));
        reread(&mut page);
        page.finish("kubectl label cm first c=d");

        reread(&mut page);
        assert_eq!(page.scene.task, Some(TaskState::Open));
        page.finish("kubectl label cm -l c=d a=b");
        page.until("the task passes", |page| page.scene.task == Some(TaskState::Passed));

        reread(&mut page);
        assert_eq!(page.scene.task, Some(TaskState::Passed));
    }

    #[test]
    fn the_success_text_goes_when_it_is_no_longer_true() {
        let reply = |page: &Page| page.goals.last().and_then(|status| status.reply);
        let mut page = Page::open(Start::File(FILE.into()));
        finish(&mut page, SceneCommand::Task(FIRST_OWN_SCENE));
        page.finish("kubectl label cm first a=b");
        page.until("the text appears", |page| reply(page).is_some());

        page.finish("kubectl label cm first a-");
        page.until("the text goes", |page| reply(page).is_none());
        assert_eq!(page.scene.task, Some(TaskState::Passed));
    }

    #[test]
    fn a_scene_without_a_task_says_so() {
        let mut page = Page::open(Start::File(FILE.split_once("  chapter").unwrap().0.into()));
        page.send(Command::Scene(SceneCommand::Task(FIRST_OWN_SCENE)));
        assert!(page.refused.contains("no task"), "{}", page.refused);
    }

    #[test]
    fn a_cluster_address_opens_the_end_of_a_stage_without_the_scene() {
        let link = scenario::Scene::parse(FILE).unwrap().link().unwrap();
        let address = SceneAddress::start_of(FIRST_OWN_SCENE).to_cluster_fragment(&link);

        let mut page = Page::open(Start::Share(address));
        page.finish("kubectl get cm -o name");
        assert!(page.terminal.contains("configmap/first"), "{}", page.terminal);
        assert!(page.host.state.scene.is_none());
    }
}
