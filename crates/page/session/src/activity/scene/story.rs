//! Plays a story: passes the reader's commands to its [`Story`], and turns that story's events into cues.

use std::rc::Rc;

use base::Instant;
use protocol::{Message, SceneAddress, SceneCommand, SceneMessage, Speed};
use scenario::{Origin, Scene, Story, StoryEvent};

use super::{Cue, Lecture, SceneChange, ScenePlayer, SceneRun};
use crate::outbox::Outbox;
use crate::run::{Run, StartError, subscription_of};

/// The part of a [`ScenePlayer`] that a story needs.
pub(super) struct StoryPlayer {
    scene: Rc<Scene>,
    story: Story,
    /// The speed that the story has last set. The user's own choice lasts until that changes.
    speed: Speed,
}

impl Lecture {
    /// Handles a command for the story that `player` plays. Returns `None` if it isn't one.
    pub(super) fn handle_story(
        &mut self,
        command: SceneCommand,
        run: &Run,
        player: &mut ScenePlayer,
        out: &mut Outbox,
    ) -> Option<Result<SceneChange, StartError>> {
        let address = match command {
            SceneCommand::ShowMe(address) | SceneCommand::Press(address, _) => address,
            command => command.address()?,
        };
        // Another file may have taken the index of the one that this run plays.
        let text = self.library.text(address.scene).ok()?;
        let is_same_scene = address.scene == player.address.scene && text == player.file;
        let StoryPlayer { scene, story, .. } = player.story.as_mut().filter(|_| is_same_scene)?;

        let (address, index) = scene.locate(address);
        let now = run.live().now();
        match command {
            SceneCommand::ShowMe(_) => story.show(index, now),
            SceneCommand::Press(_, button) if index == story.stage() => {
                story.press(scene, button, now);
            }
            SceneCommand::Press(..) => {}
            SceneCommand::Restore(_) if index == story.stage() => player.announce_stage(out),
            _ if story.opening(index).is_none() => story.reach(index, now),
            _ => {
                let rewound = SceneRun::rewound(scene.clone(), story, address, run);
                return Some(rewound.map(|next| SceneChange::NewRun(Box::new(next))));
            }
        }
        Some(Ok(SceneChange::Resumed))
    }
}

impl SceneRun {
    /// Creates a run that plays a story from its start, and does the goals before `address` for the reader.
    pub(super) fn of_story(scene: &Scene, address: SceneAddress) -> Result<SceneRun, StartError> {
        let start = scene.start_of(0);
        let mut story = Story::new(start);
        story.reach(scene.locate(address).1, start);

        let first = SceneAddress::start_of(address.scene);
        let mut next = SceneRun::with_story(Rc::new(scene.clone()), story, first)?;
        next.run.open_after(Vec::new(), start);
        Ok(next)
    }

    /// Creates a run that repeats `run` up to where a stage of its story opened.
    fn rewound(
        scene: Rc<Scene>,
        story: &Story,
        address: SceneAddress,
        run: &Run,
    ) -> Result<SceneRun, StartError> {
        let (story, opening) =
            story.rewound(scene.locate(address).1).expect("the stage has opened");
        // After Undo, the live branch can have other entries than it had then.
        let log = run.live().log().iter().take(opening.log_len);
        let log = log.take_while(|entry| entry.at <= opening.at).cloned().collect();

        let mut next = SceneRun::with_story(scene, story, address)?;
        next.run.open_after(log, opening.at);
        Ok(next)
    }

    fn with_story(
        scene: Rc<Scene>,
        story: Story,
        address: SceneAddress,
    ) -> Result<SceneRun, StartError> {
        let (_, index) = scene.locate(address);
        let mut run = Run::of(&scene.scenario, Origin::File(scene.scenario_text.clone()))?;
        run.set_first_diagram(scene.view_of(index).map(subscription_of).transpose()?);
        run.set_plays_scene(true);

        let mut player = ScenePlayer::without_cues(&scene, address);
        (player.start, player.end) = (story.next_look(), story.next_look());
        player.story = Some(StoryPlayer { scene, story, speed: Speed::Times(1.0) });
        Ok(SceneRun { run, player })
    }
}

impl StoryPlayer {
    pub fn story(&self) -> &Story {
        &self.story
    }
}

impl ScenePlayer {
    /// Returns the time at which a stage of the story has opened.
    pub fn story_opening(&self, address: SceneAddress) -> Option<Instant> {
        let StoryPlayer { scene, story, .. } = self.story.as_ref()?;
        Some(story.opening(scene.locate(address).1)?.at)
    }

    /// Lets the story look at the cluster, and returns the next thing that the host has to do.
    pub(super) fn take_story_cue(&mut self, run: &mut Run, out: &mut Outbox) -> Option<Cue> {
        // The checks read the history of changes, which is only recorded here.
        run.drain();

        loop {
            let StoryPlayer { scene, story, speed } = self.story.as_mut()?;
            match story.next_event(scene, &run.check_context()) {
                Some(StoryEvent::Perform(action)) => return Some(Cue::Perform(action)),
                Some(StoryEvent::Goal(mut status)) => {
                    status.stage = Some(self.address);
                    out.push(Message::Scene(SceneMessage::Goal(status)));
                }
                // A new run has announced its first stage itself.
                Some(StoryEvent::Opened(index)) if index == self.index => {}
                Some(StoryEvent::Opened(index)) => {
                    (self.address, _) = scene.stages(self.address.scene).nth(index)?;
                    self.index = index;
                    (self.start, self.end) = (run.now(), run.now());
                    run.set_first_diagram(self.story_diagram());
                    self.announce_stage(out);
                    return Some(Cue::ShowStage);
                }
                None => {
                    let wanted = story.speed(scene, run.now());
                    let has_changed = std::mem::replace(speed, wanted) != wanted;
                    return has_changed.then_some(Cue::Speed(wanted));
                }
            }
        }
    }

    fn announce_stage(&mut self, out: &mut Outbox) {
        self.forget_sent_status();
        self.send_times(out);
        let (address, show) = (self.address, self.story_diagram());
        out.push(Message::Scene(SceneMessage::Continued { address, show }));
    }

    fn story_diagram(&self) -> Option<protocol::Subscription> {
        subscription_of(self.story.as_ref()?.scene.view_of(self.index)?).ok()
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Command, FIRST_OWN_SCENE, GoalState, Start};

    use super::*;
    use crate::tests::page::Page;

    const FILE: &str = "apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: a}
cluster: {nodes: 1, addons: []}
scene:
  steps:
  - text: First.
    goal:
      text: Create a.
      checks: [{expect: {kind: ConfigMap, metadata: {name: a}}}]
      solution: kubectl create cm a
  - text: Second.
    run: kubectl create cm prepared
    goal:
      text: Create b.
      buttons: [{text: Create it, run: kubectl create cm b}]
      checks: [{expect: {kind: ConfigMap, metadata: {name: b}}}]
  - text: Third.
";

    fn step(step: usize) -> SceneAddress {
        SceneAddress { scene: FIRST_OWN_SCENE, step, stage: 0 }
    }

    fn open() -> Page {
        let mut page = Page::open(Start::File(FILE.into()));
        page.until("the first goal opens", |page| page.scene.is_finished);
        page
    }

    fn go(page: &mut Page, command: SceneCommand) {
        page.send(Command::Scene(command));
        page.until("the reader can act", |page| page.scene.is_finished);
    }

    fn has_passed(page: &Page, number: usize) -> bool {
        let is_pass = |it: &protocol::GoalStatus| it.state == GoalState::Passed;
        page.goals.iter().any(|status| status.stage == Some(step(number)) && is_pass(status))
    }

    fn config_maps(page: &Page) -> String {
        let world = page.host.run.as_ref().unwrap().check_context();
        let names = scenario::World::script(&world, "kubectl get cm -o name").unwrap();
        let names = names.lines().filter_map(|name| name.strip_prefix("configmap/"));
        Vec::from_iter(names.filter(|name| !name.starts_with("kube-"))).join(" ")
    }

    #[test]
    fn the_reader_passes_goals_with_commands_and_buttons_in_one_run() {
        let mut page = open();
        page.finish("kubectl create cm own && kubectl create cm a");
        page.until("the first goal passes", |page| has_passed(page, 0));

        go(&mut page, SceneCommand::Play(step(1)));
        page.send(Command::Scene(SceneCommand::Press(step(1), 0)));
        page.until("the second goal passes", |page| has_passed(page, 1));

        assert_eq!(config_maps(&page), "a b own prepared");
        assert!(page.goals.iter().all(|status| !status.was_shown));
        assert!(!page.scene.is_improvised);
    }

    #[test]
    fn going_on_does_the_goals_on_the_way() {
        let mut page = open();
        go(&mut page, SceneCommand::Play(step(2)));

        assert_eq!(config_maps(&page), "a b prepared");
        assert!(has_passed(&page, 0) && has_passed(&page, 1));
        assert_eq!(page.host.state.timeline.clock_state().speed, Speed::Times(1.0));
    }

    #[test]
    fn a_stage_starts_again_with_what_the_reader_did_before_it() {
        let mut page = open();
        page.finish("kubectl create cm before");
        go(&mut page, SceneCommand::Play(step(1)));
        page.finish("kubectl create cm within");

        page.send(Command::Scene(SceneCommand::Reset(step(1))));
        page.goals.clear();
        page.until("the goal opens again", |page| !page.goals.is_empty());
        assert_eq!(config_maps(&page), "a before prepared");
    }

    #[test]
    fn a_cluster_address_has_the_goals_up_to_its_stage_done() {
        let link = Scene::parse(FILE).unwrap().link().unwrap();
        let mut page = Page::open(Start::Share(step(1).to_cluster_fragment(&link)));
        page.finish("true");
        assert_eq!(config_maps(&page), "a b prepared");
    }
}
