//! The open stage of a scene: what it emphasizes, and how one stage gives way to the next.

use std::rc::Rc;

use diagram::{Board, Emphasis};
use protocol::{
    GoalOutline, GoalStatus, Key, Micros, SceneAddress, SceneCommand, StageCard, StageOutline,
    Subject, Subscription, View,
};

use super::Page;
use super::terminal::entry::Entry;
use crate::platform::{deferred, query};

/// What the canvas draws.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The diagram.
    pub view: View,
    /// Its items.
    pub board: Rc<Board>,
    /// What a scene's stage changes about it.
    pub emphasis: Option<Rc<Emphasis>>,
}

/// What a run keeps about its open stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct SceneState {
    /// The ID of the last command that the scene ran itself.
    pub last_command: Option<u32>,
    /// The time of the latest frame, which the clock doesn't show during a replay.
    pub frame_at: Micros,
    /// The latest report about a goal, which may be an earlier stage's.
    pub goal: Option<GoalStatus>,
    /// The stage's diagram and its focus.
    diagram: Option<(View, Option<Key>)>,
    transition: Option<Transition>,
}

/// What is on screen until a stage's first frame arrives.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Transition {
    /// The previous stage's picture. The new emphasis wouldn't fit the old items.
    picture: Option<Picture>,
    /// The time at which the stage opens.
    at: Micros,
    /// Whether that picture belongs to another scene.
    is_from_other_scene: bool,
}

impl SceneState {
    /// Handles a frame, and returns the time to show. The clock doesn't show a stage's replay.
    pub fn advance(&mut self, at: Micros, is_drawn: bool) -> Micros {
        self.frame_at = at;
        self.transition.take_if(|transition| is_drawn || at >= transition.at);
        self.transition.as_ref().map_or(at, |transition| transition.at)
    }
}

impl Page {
    /// Returns what the canvas draws.
    pub fn picture(&self) -> Picture {
        if let Some(Transition { picture: Some(picture), .. }) = &self.run.scene.transition {
            return picture.clone();
        }

        let emphasis = deferred::SCENE.run(|| self.emphasis().map(Rc::new)).flatten();
        Picture { view: self.view, board: self.board(self.view), emphasis }
    }

    /// Returns whether the picture is still that of another scene than the slide's.
    pub fn shows_other_scene(&self) -> bool {
        let wanted = self.present.lecture.slide().and_then(|slide| slide.scene);
        self.activity.scene().is_some_and(|open| Some(open.address.scene) != wanted)
            || self.run.scene.transition.as_ref().is_some_and(|it| it.is_from_other_scene)
    }

    /// Returns whether the open scene is a story.
    pub fn is_story(&self) -> bool {
        self.open_stage().is_some_and(|stage| stage.is_in_story)
    }

    /// Returns the goal of the open stage with its state, once that goal has opened.
    pub fn stage_goal(&self) -> Option<(&GoalOutline, &GoalStatus)> {
        let address = self.activity.scene()?.address;
        let status = self.run.scene.goal.as_ref().filter(|it| it.stage == Some(address))?;
        Some((self.open_stage()?.goal.as_ref()?, status))
    }

    /// Returns the last command that the scene ran itself.
    pub fn scene_command(&self) -> Option<&Rc<Entry>> {
        let id = self.run.scene.last_command?;
        self.terminal.tab().entries.iter().rfind(|entry| entry.id == id)
    }

    /// Returns the stage that the worker has opened, while that stage is on screen.
    pub fn emphasized_stage(&self) -> Option<&StageOutline> {
        let scene = self.activity.scene()?;
        let time = &self.run.time;
        let is_live = time.look().is_none() && time.story().is_none() && !time.is_split();
        if scene.status.is_improvised || !is_live || !self.shows_stage_diagram() {
            return None;
        }
        self.present.lecture.stage_at(scene.address)
    }

    /// Returns the stage that the worker has opened, even if the user has changed its cluster or its
    /// diagram since. A task has no stage, and neither has a slide's text.
    pub fn open_stage(&self) -> Option<&StageOutline> {
        if self.present.lecture.text_slide().is_some() {
            return None;
        }

        let scene = self.activity.scene().filter(|scene| scene.status.task.is_none())?;
        self.present.lecture.stage_at(scene.address)
    }

    /// Returns the command whose output the stage shows, until the user runs one. In a story, the
    /// user's commands are the stage's too.
    pub fn stage_command(&self) -> Option<&Entry> {
        let latest = self.terminal.tab().entries.iter().rfind(|entry| !entry.echo)?;
        let is_scenes = Some(latest.id) == self.run.scene.last_command || self.is_story();
        let shows_output = self.open_stage()?.card == Some(StageCard::Output);
        // The replay that leads to the stage runs other commands.
        let has_begun = self.run.scene.transition.is_none();
        (is_scenes && shows_output && has_begun).then_some(latest)
    }

    fn emphasis(&self) -> Option<Emphasis> {
        let stage = self.emphasized_stage()?.clone();
        let output = self.stage_command().map(Entry::text).unwrap_or_default();
        // A still stage would otherwise be drawn twice.
        let is_still = stage.start == stage.end && !stage.is_in_story;
        let is_finished = self.activity.scene()?.status.is_finished || is_still;
        Some(Emphasis { stage, output, is_finished })
    }

    fn diagram_and_focus(&self) -> (View, Option<Key>) {
        (self.view, self.run.diagram_area.focus.get(&self.view).cloned())
    }

    fn shows_stage_diagram(&self) -> bool {
        self.run.scene.diagram == Some(self.diagram_and_focus())
    }

    /// Returns what to show while a stage opens. Call this before anything has changed.
    pub(super) fn transition_to(&self, address: SceneAddress) -> Transition {
        let lecture = &self.present.lecture;
        let open = self.activity.scene();
        let at = match (lecture.stage_at(address), lecture.request) {
            (Some(stage), Some(SceneCommand::Restore(_))) => stage.end,
            // An article asks the worker directly, and may have asked for the stage's end.
            (Some(stage), None) if open.is_some() && query::is_figure() => stage.end,
            (Some(stage), _) => stage.start,
            (None, _) => 0,
        };
        let is_from_other_scene = open.is_some_and(|it| it.address.scene != address.scene);
        Transition { picture: open.map(|_| self.picture()), at, is_from_other_scene }
    }

    /// Records that the current diagram is that of a stage that has just opened.
    pub(super) fn begin_stage(&mut self, transition: Option<Transition>) {
        self.run.scene.diagram = Some(self.diagram_and_focus());
        if let Some(transition) = transition {
            self.run.time.at = transition.at;
            self.run.scene.transition = Some(transition);
        }
    }

    /// Moves on to another stage of the current run.
    pub(super) fn continue_scene(&mut self, address: SceneAddress, show: Option<Subscription>) {
        let Some(previous) = self.activity.scene() else { return };
        let transition = self.transition_to(address);
        let previous_diagram = self.diagram_and_focus();

        if previous.address.step != address.step {
            Rc::make_mut(&mut self.terminal).clear_all();
        }
        self.open_scene(address);
        self.present.close_panels();
        self.select(None);

        self.run.diagram_area.return_to_diagram();
        self.run.diagram_area.focus.clear();
        self.run.diagram_area.subject = Subject::default();
        if let Some(show) = show {
            self.show_step(show);
        }

        // The same diagram's items are up to date, and no frame may follow.
        let awaits_items = self.diagram_and_focus() != previous_diagram;
        self.begin_stage(awaits_items.then_some(transition));
    }
}

#[cfg(test)]
mod tests {
    use protocol::{
        FIRST_OWN_SCENE, Message, SceneMessage, SceneOutline, SceneStatus, StepOutline,
        TerminalMessage,
    };

    use super::*;
    use crate::page::terminal::screen::TerminalAction;
    use crate::page::{Move, PresentAction, Tab};

    fn address(step: usize, stage: usize) -> SceneAddress {
        SceneAddress { scene: 0, step, stage }
    }

    /// Opens a scene whose first step has stages at the times 10 and 20, and its second one at 30.
    fn page() -> Page {
        let stage = |start: Micros| StageOutline { start, end: start + 10, ..Default::default() };
        let step = |stages| StepOutline { stages, ..StepOutline::default() };
        let steps = vec![step(vec![stage(10), stage(20)]), step(vec![stage(30)])];

        let mut page = Page::default();
        page.scene_changed(SceneMessage::Outline(vec![SceneOutline {
            steps,
            ..Default::default()
        }]));
        page.open_run(None, Some(address(0, 0)));
        page.run.scene.advance(10, true);
        page
    }

    fn go(page: &mut Page, movement: Move) -> Option<SceneCommand> {
        page.apply_present(PresentAction::Move(movement));
        page.present.lecture.request
    }

    fn emphasized_start(page: &Page) -> Option<Micros> {
        page.picture().emphasis.map(|emphasis| emphasis.stage.start)
    }

    #[test]
    fn next_and_previous_go_stage_by_stage() {
        let mut page = page();
        assert_eq!(go(&mut page, Move::Next), Some(SceneCommand::Play(address(0, 1))));
        assert_eq!(go(&mut page, Move::Next), Some(SceneCommand::Play(address(1, 0))));
        assert_eq!(go(&mut page, Move::Previous), Some(SceneCommand::Restore(address(0, 1))));
        assert_eq!(page.navigation.address.run, "#scene/1/1/2");
    }

    #[test]
    fn a_continued_run_answers_the_request_and_clears_the_selection() {
        let mut page = page();
        page.select(Some("pod/default/web".into()));
        go(&mut page, Move::Next);
        assert_eq!(emphasized_start(&page), Some(10));

        page.continue_scene(address(0, 1), None);
        assert_eq!(emphasized_start(&page), Some(20));
        assert_eq!(page.present.lecture.request, None);
        assert_eq!(page.run.details.selected, None);
    }

    #[test]
    fn a_replay_shows_in_neither_the_clock_nor_the_picture() {
        let mut page = page();
        page.open_run(None, Some(address(1, 0)));
        assert_eq!(page.run.time.at, 30);
        assert_eq!(page.run.scene.advance(5, false), 30);
        assert_eq!(emphasized_start(&page), Some(10));

        assert_eq!(page.run.scene.advance(31, true), 31);
        assert_eq!(emphasized_start(&page), Some(30));
    }

    #[test]
    fn another_diagram_or_a_change_ends_the_emphasis() {
        let mut page = page();
        page.show(View::Pod);
        assert_eq!(emphasized_start(&page), None);
        page.show(View::Cluster);
        assert_eq!(emphasized_start(&page), Some(10));

        let status = SceneStatus { is_improvised: true, ..SceneStatus::default() };
        page.scene_changed(SceneMessage::Status(status));
        assert_eq!(emphasized_start(&page), None);
    }

    /// Opens one of the user's scenes, whose only stage shows this output.
    fn page_with_output(text: &str, is_in_story: bool) -> Page {
        let card = Some(StageCard::Output);
        let stages = vec![StageOutline { card, is_in_story, ..Default::default() }; 2];
        let steps = vec![StepOutline { stages, ..StepOutline::default() }];
        let scenes = vec![SceneOutline { steps, ..Default::default() }; FIRST_OWN_SCENE + 1];

        let mut page = Page::default();
        page.scene_changed(SceneMessage::Outline(scenes));
        page.open_run(None, Some(SceneAddress::start_of(FIRST_OWN_SCENE)));
        // The stage begins with its first frame.
        page.run.scene.advance(0, true);
        page.scene_changed(SceneMessage::Ran { id: 7, line: "kubectl get pods".into() });
        page.terminal_changed(TerminalMessage::Printed {
            id: 7,
            text: text.into(),
            mentions: Vec::new(),
            fresh: false,
            reads: None,
            code: Some(0),
        });
        page
    }

    #[test]
    fn a_stage_shows_its_output_until_the_user_runs_a_command() {
        let mut page = page_with_output("web\n", false);
        assert_eq!(page.stage_command().map(Entry::text).as_deref(), Some("web\n"));

        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl get nodes".into() });
        assert_eq!((page.stage_command(), page.present.first_improvised), (None, Some(1)));
    }

    #[test]
    fn the_next_stage_closes_the_output_of_the_user() {
        let mut page = page();
        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl get nodes".into() });
        page.continue_scene(address(0, 1), None);
        assert_eq!(page.present.first_improvised, None);
    }

    #[test]
    fn the_editor_gives_way_to_the_next_slide_but_not_to_the_terminal() {
        let mut page = page();
        page.edit("web.yaml", "");
        page.present.shows_editor = true;

        page.reveal(Tab::Terminal);
        assert_eq!(page.layout.tab, Tab::Files);
        go(&mut page, Move::Next);
        assert!(!page.present.shows_editor);
    }

    #[test]
    fn a_story_keeps_its_card_and_its_subject_while_the_reader_acts() {
        let mut page = page_with_output("web\n", true);
        page.apply_terminal(TerminalAction::Run { id: 1, line: "kubectl delete pod web".into() });
        page.receive(Message::Subject(Subject::object(Some("pod/default/web".into()))));

        assert_eq!(page.stage_command().map(|entry| entry.id), Some(1));
        assert_eq!(page.run.diagram_area.subject, Subject::default());
    }

    #[test]
    fn a_story_keeps_its_sentence_while_next_does_the_goal() {
        let mut page = page_with_output("", true);
        let stages = &mut Rc::make_mut(&mut page.present.lecture.scenes)[FIRST_OWN_SCENE].steps[0];
        stages.stages[1].start = 20;

        assert!(go(&mut page, Move::Next).is_some());
        assert_eq!(page.prepared_stage().map(|stage| stage.start), Some(0));
    }

    #[test]
    fn a_command_stays_until_its_step_ends() {
        let mut page = page();
        page.scene_changed(SceneMessage::Ran { id: 7, line: "kubectl get pods".into() });
        page.continue_scene(address(0, 1), None);
        assert!(page.scene_command().is_some());
        page.continue_scene(address(1, 0), None);
        assert!(page.scene_command().is_none());
    }
}
