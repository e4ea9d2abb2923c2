//! The state of a lecture: its slides, and the position in them.

mod route;

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use i18n::t;
use protocol::{
    LECTURES, SceneAddress, SceneCommand, SceneMessage, SceneOutline, SceneStatus, StageOutline,
    StepOutline,
};

use super::terminal::screen::TerminalAction;
use super::{Activity, Page, SceneCopy};
pub use route::Route;

/// A sequence of slides: the built-in lecture, or one made from a tutorial's notes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deck {
    /// The title.
    pub title: String,
    /// The slides, in order.
    pub slides: Vec<Slide>,
    /// The `data:` URL of each image in the slides' text, by path.
    pub images: Rc<BTreeMap<String, yew::AttrValue>>,
    /// The files of its own scenes, from the index [`protocol::FIRST_OWN_SCENE`].
    pub scene_files: Rc<Vec<String>>,
}

/// One topic of a lecture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    /// The part of the lecture that it belongs to. May be empty.
    pub group: String,
    /// The title.
    pub title: String,
    /// The index of its scene.
    pub scene: Option<usize>,
    /// The indexes of the steps of that scene that it plays. Empty for all of them.
    pub steps: Vec<usize>,
    /// The step of the deck's commands after which a command that is typed on this slide runs.
    pub last_commands: Option<SceneAddress>,
    /// The speaker notes: paragraphs, with code in backticks.
    pub notes: String,
    /// The text of a tutorial's section, which the room sees before the scene.
    pub text: Vec<protocol::TextNode>,
    /// Whether that text is a slide of a deck, which includes its headings.
    pub is_slide: bool,
    /// The speaker notes of a tutorial's section, which take the place of `notes`.
    pub speaker_notes: Vec<protocol::TextNode>,
}

impl Slide {
    /// Returns the index in the scene of the step at a position, or `None` where the text is shown.
    pub fn scene_step(&self, position: usize) -> Option<usize> {
        self.scene?;
        let index = position.checked_sub(usize::from(!self.text.is_empty()))?;
        Some(self.steps.get(index).copied().unwrap_or(index))
    }
}

/// A stage of a slide. All indexes start at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// The index of the slide.
    pub slide: usize,
    /// The index among the slide's steps. Its text counts as the first.
    pub step: usize,
    /// The index of the stage within the step.
    pub stage: usize,
}

impl Position {
    /// Returns the first stage of a slide.
    pub fn start_of(slide: usize) -> Position {
        Position { slide, step: 0, stage: 0 }
    }

    /// Returns whether both are stages of the same step.
    pub(super) fn is_in_step_of(self, other: Position) -> bool {
        (self.slide, self.step) == (other.slide, other.step)
    }
}

/// A way to move through a lecture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Plays the next stage.
    Next,
    /// Restores the end of the previous stage.
    Previous,
    /// Plays the next slide's first step.
    NextSlide,
    /// Plays the previous slide's first step.
    PreviousSlide,
    /// Plays the current stage again, without what the user has changed in its step.
    Reset,
    /// Plays a stage, which may belong to another lecture.
    To(Position),
}

/// What the page knows about the lecture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LectureState {
    /// The text of the built-in scenes. Empty until the worker sends it.
    pub scenes: Rc<Vec<SceneOutline>>,
    /// The slides.
    pub deck: Rc<Deck>,
    /// Whether the slides come from a tutorial's notes.
    pub is_from_notes: bool,
    /// The current stage. It changes at once, before the worker has opened that stage.
    pub position: Position,
    /// The command for that stage, until the worker has answered it.
    pub request: Option<SceneCommand>,
    /// The choice that the user has picked for each slide's question, by index.
    pub picks: BTreeMap<usize, usize>,
    /// The stage at which a deck continues, once the worker has said which steps its slide has.
    pub resumes_at: Option<Position>,
    /// The scenes of the first lecture that Next and Back lead through.
    pub route: Route,
}

/// The stage that the current run plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SceneRun {
    /// The stage.
    pub address: SceneAddress,
    /// Its progress.
    pub status: SceneStatus,
}

impl LectureState {
    /// Returns the current slide, once the slides are known.
    pub fn slide(&self) -> Option<&Slide> {
        self.deck.slides.get(self.position.slide)
    }

    /// Returns the scene of the slide with this index.
    pub fn scene_of(&self, slide: usize) -> Option<&SceneOutline> {
        self.scenes.get(self.deck.slides.get(slide)?.scene?)
    }

    /// Returns how many steps the slide with this index has. A slide without a scene has none.
    pub fn step_count(&self, index: usize) -> usize {
        let Some(slide) = self.deck.slides.get(index).filter(|slide| slide.scene.is_some()) else {
            return 0;
        };
        let played = match slide.steps.len() {
            0 => self.scene_of(index).map_or(1, |scene| scene.steps.len()),
            count => count,
        };
        usize::from(!slide.text.is_empty()) + played
    }

    /// Returns a step of a slide, unless that step is the slide's text.
    pub fn step_at(&self, slide: usize, step: usize) -> Option<&StepOutline> {
        self.scene_of(slide)?.steps.get(self.deck.slides[slide].scene_step(step)?)
    }

    /// Returns the current step.
    pub fn step(&self) -> Option<&StepOutline> {
        self.step_at(self.position.slide, self.position.step)
    }

    /// Returns the current slide while the room sees its text.
    pub fn text_slide(&self) -> Option<&Slide> {
        self.slide().filter(|slide| slide.scene_step(self.position.step).is_none())
    }

    /// Returns the address of the current stage, unless the room sees a text.
    pub(super) fn address(&self) -> Option<SceneAddress> {
        let slide = self.slide()?;
        let step = slide.scene_step(self.position.step)?;
        Some(SceneAddress { scene: slide.scene?, step, stage: self.position.stage })
    }

    /// Returns the current stage.
    pub fn stage(&self) -> Option<&StageOutline> {
        self.step()?.stages.get(self.position.stage)
    }

    /// Returns the stage that the next press plays, unless that press shows a text.
    pub fn next_stage(&self) -> Option<&StageOutline> {
        let next = self.target(Move::Next)?;
        self.step_at(next.slide, next.step)?.stages.get(next.stage)
    }

    /// Returns the stage at an address.
    pub(super) fn stage_at(&self, address: SceneAddress) -> Option<&StageOutline> {
        self.scenes.get(address.scene)?.steps.get(address.step)?.stages.get(address.stage)
    }

    /// Returns the indexes of the current lecture's slides. A tutorial's notes are one lecture.
    pub fn slide_range(&self) -> Range<usize> {
        let count = self.deck.slides.len();
        match LECTURES.into_iter().find(|range| range.contains(&self.position.slide)) {
            Some(range) if !self.is_from_notes => range.start.min(count)..range.end.min(count),
            None if self.is_scene_file(self.position.slide) => protocol::FIRST_OWN_SCENE..count,
            _ => 0..count,
        }
    }

    /// Returns the index of the choice that the user has picked on the current slide.
    pub fn picked(&self) -> Option<usize> {
        self.picks.get(&self.position.slide).copied()
    }

    pub(super) fn pick(&mut self, choice: usize) {
        self.picks.insert(self.position.slide, choice);
    }

    /// Returns where a move leads, or `None` if it would leave the lecture.
    pub fn target(&self, movement: Move) -> Option<Position> {
        const LAST: usize = usize::MAX;
        let Position { slide, step, stage } = self.position;
        let stage_count = self.step().map_or(0, |step| step.stages.len());

        let target = match movement {
            Move::Next if stage + 1 < stage_count => Position { slide, step, stage: stage + 1 },
            Move::Next if step + 1 < self.step_count(slide) => {
                Position { slide, step: step + 1, stage: 0 }
            }
            Move::Next | Move::NextSlide => Position::start_of(self.slide_after(slide)?),
            Move::Previous if stage > 0 => Position { slide, step, stage: stage - 1 },
            Move::Previous if step > 0 => Position { slide, step: step - 1, stage: LAST },
            Move::Previous => {
                Position { slide: self.slide_before(slide)?, step: LAST, stage: LAST }
            }
            Move::PreviousSlide => Position::start_of(self.slide_before(slide)?),
            Move::Reset => self.position,
            Move::To(position) => position,
        };

        let slides = match movement {
            Move::To(_) => 0..self.deck.slides.len(),
            _ => self.slide_range(),
        };
        slides.contains(&target.slide).then(|| self.nearest(target))
    }

    /// Returns the nearest stage that exists, so that the worker's answer matches the request.
    fn nearest(&self, position: Position) -> Position {
        let step = position.step.min(self.step_count(position.slide).saturating_sub(1));
        let last_stage = self
            .step_at(position.slide, step)
            .map_or(0, |step| step.stages.len().saturating_sub(1));
        Position { step, stage: position.stage.min(last_stage), ..position }
    }

    pub(super) fn go(&mut self, movement: Move) {
        let Some(target) = self.target(movement) else { return };
        self.position = target;
        self.resumes_at = None;

        let Some(address) = self.address() else { return };
        self.request = Some(match movement {
            Move::Previous => SceneCommand::Restore(address),
            Move::Reset => SceneCommand::Reset(address),
            _ => SceneCommand::Play(address),
        });
    }

    /// Gets a cluster ready for a command, if the room sees a text. `open` is the current run's stage.
    pub(super) fn show_cluster(&mut self, open: Option<SceneAddress>) {
        let Some(slide) = self.text_slide() else { return };
        if slide.scene.is_some() {
            return self.go(Move::Next);
        }

        let Some(address) = slide.last_commands else { return };
        let step = self.scenes.get(address.scene).and_then(|scene| scene.steps.get(address.step));
        let stage = step.map_or(0, |step| step.stages.len().saturating_sub(1));
        let end = SceneAddress { stage, ..address };
        if open != Some(end) {
            self.request = Some(SceneCommand::Restore(end));
        }
    }

    /// Discards what was typed below a text, which belongs to the `open` stage.
    pub(super) fn reset_below_text(&mut self, open: Option<SceneAddress>) {
        if self.text_slide().is_some() {
            self.request = open.map(SceneCommand::Reset);
        }
    }

    /// Presents a tutorial's notes in place of the built-in slides.
    pub(super) fn use_notes(&mut self, deck: Rc<Deck>, position: Position) {
        self.deck = deck;
        self.is_from_notes = true;
        self.picks.clear();

        let start = Position::start_of(position.slide);
        self.go(Move::To(start));
        self.resumes_at = (position != start).then_some(position);
    }

    /// Drops a request for the start of a built-in scene, which a deck's new worker opens by itself.
    pub(super) fn leave_start_to_worker(&mut self) {
        let is_start =
            |address: SceneAddress| address.scene < protocol::FIRST_OWN_SCENE && address.step == 0;
        if self.address().is_some_and(is_start) {
            self.request = None;
        }
    }

    /// Returns the state for a new worker, which can't start in a deck's own scene.
    pub(super) fn restarted(self) -> LectureState {
        let own = self
            .address()
            .filter(|address| self.is_from_notes && address.scene >= protocol::FIRST_OWN_SCENE);
        LectureState { request: own.map(SceneCommand::Play), ..self }
    }

    fn stage_mut(&mut self, address: SceneAddress) -> Option<&mut StageOutline> {
        let scene = Rc::make_mut(&mut self.scenes).get_mut(address.scene)?;
        scene.steps.get_mut(address.step)?.stages.get_mut(address.stage)
    }

    /// Handles the worker's report that it has opened a stage.
    pub(super) fn opened(&mut self, address: SceneAddress) {
        match self.request.and_then(SceneCommand::address) {
            Some(wanted) => {
                // After quick key presses, the worker first reports the stages in between.
                if wanted == address {
                    self.request = None;
                }
            }
            _ if self.is_from_notes => {}
            _ => {
                self.position =
                    Position { slide: address.scene, step: address.step, stage: address.stage }
            }
        }
    }

    fn set_scenes(&mut self, scenes: Vec<SceneOutline>) {
        if !self.is_from_notes {
            // The user's scene may be another file now.
            self.picks.remove(&protocol::FIRST_OWN_SCENE);

            let slide = |(index, scene): (usize, &SceneOutline)| Slide {
                group: scene.group.clone(),
                title: scene.title.clone(),
                scene: Some(index),
                notes: scene.notes.clone(),
                ..Slide::default()
            };
            let slides = scenes.iter().enumerate().map(slide).collect();
            self.deck =
                Rc::new(Deck { title: t!("lecture-title").into(), slides, ..Deck::default() });
        }
        self.scenes = Rc::new(scenes);

        if let Some(position) = self.resumes_at
            && self.scene_of(position.slide).is_some()
        {
            self.go(Move::To(position));
        }
    }
}

impl Page {
    /// Returns the lecture, if the current run is one of its steps. Slides made from notes are
    /// available before their worker has started.
    pub fn lecture(&self) -> Option<&LectureState> {
        let lecture = &self.present.lecture;
        (self.activity.scene().is_some() || lecture.is_from_notes).then_some(lecture)
    }

    /// Returns the current stage, unless it no longer describes the displayed cluster.
    pub fn prepared_stage(&self) -> Option<&StageOutline> {
        // A story opens the next stage only after the goal of this one, which can take a while.
        if self.is_story() {
            return self.open_stage();
        }

        let is_changed =
            self.activity.scene()?.status.is_improvised || self.run.time.look().is_some();
        let lecture = self.lecture().filter(|lecture| !is_changed || lecture.request.is_some())?;
        lecture.stage().filter(|stage| !stage.shows_summary)
    }

    /// Returns whether the open scene keeps the user's changes when they go on.
    pub fn is_scene_live(&self) -> bool {
        let scenes = &self.present.lecture.scenes;
        let open = self.activity.scene().and_then(|open| scenes.get(open.address.scene));
        open.is_some_and(|scene| scene.is_live)
    }

    /// Enters the lecture, for a run that plays this stage.
    pub(super) fn open_scene(&mut self, address: SceneAddress) {
        self.enter(Activity::Lecture(SceneRun { address, status: SceneStatus::default() }));
        self.present.lecture.opened(address);
        self.navigation.finish_opening();
    }

    pub(super) fn scene_changed(&mut self, message: SceneMessage) {
        match message {
            SceneMessage::Outline(scenes) => self.present.lecture.set_scenes(scenes),
            SceneMessage::Continued { address, show } => self.continue_scene(address, show),
            SceneMessage::File { text, line, .. } => {
                self.present.copied_scene = Some(SceneCopy { text: text.into(), line });
            }
            // The connection's message handler changes the address.
            SceneMessage::Redirected(_) => {}
            SceneMessage::Timed { address, start, end } => {
                if let Some(stage) = self.present.lecture.stage_mut(address) {
                    (stage.start, stage.end) = (start, end);
                }
            }
            SceneMessage::Ran { id, line } => {
                self.run.scene.last_command = Some(id);
                let shown = self.shown();
                Rc::make_mut(&mut self.terminal).act(TerminalAction::Run { id, line }, shown);
            }
            SceneMessage::Status(status) => {
                if let Activity::Lecture(scene) = &mut self.activity {
                    scene.status = status;
                }
            }
            SceneMessage::Goal(status) => self.run.scene.goal = Some(status),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a lecture whose scenes have two and three steps.
    fn lecture() -> LectureState {
        let scene = |count| SceneOutline {
            steps: vec![StepOutline::default(); count],
            ..SceneOutline::default()
        };
        let mut lecture = LectureState::default();
        lecture.set_scenes(vec![scene(2), scene(3)]);
        lecture
    }

    #[track_caller]
    fn check(moves: &[Move], expected: SceneCommand) {
        let mut lecture = lecture();
        moves.iter().for_each(|movement| lecture.go(*movement));
        assert_eq!(lecture.request, Some(expected));
    }

    fn address(scene: usize, step: usize) -> SceneAddress {
        SceneAddress { scene, step, stage: 0 }
    }

    #[test]
    fn moves_stay_within_a_lecture() {
        let mut lecture = LectureState::default();
        lecture.set_scenes(vec![SceneOutline::default(); protocol::SCENES.len()]);
        let [first, second] = LECTURES;

        lecture.go(Move::To(Position::start_of(first.end - 1)));
        assert_eq!(lecture.target(Move::Next), None);
        lecture.go(Move::To(Position::start_of(second.start)));
        assert_eq!(lecture.target(Move::Previous), None);
        assert_eq!(lecture.slide_range(), second);
    }

    #[test]
    fn a_pick_is_remembered_for_its_scene() {
        let mut lecture = lecture();
        lecture.pick(1);
        lecture.go(Move::NextSlide);
        assert_eq!(lecture.picked(), None);

        lecture.go(Move::Previous);
        assert_eq!(lecture.picked(), Some(1));
        lecture.pick(0);
        assert_eq!(lecture.picked(), Some(0));
    }

    #[test]
    fn next_plays_each_step_and_stops_at_the_end() {
        check(&[Move::Next], SceneCommand::Play(address(0, 1)));
        check(&[Move::Next; 2], SceneCommand::Play(address(1, 0)));
        check(&[Move::Next; 9], SceneCommand::Play(address(1, 2)));
    }

    #[test]
    fn previous_restores_the_last_step_of_the_earlier_scene() {
        check(&[Move::NextSlide, Move::Previous], SceneCommand::Restore(address(0, 1)));
        check(&[Move::NextSlide, Move::PreviousSlide], SceneCommand::Play(address(0, 0)));
    }

    #[test]
    fn the_answer_to_an_earlier_key_press_keeps_the_position() {
        let mut lecture = lecture();
        lecture.go(Move::Next);
        lecture.go(Move::Next);

        lecture.opened(address(0, 1));
        assert_eq!(lecture.position, Position::start_of(1));
        lecture.opened(address(1, 0));
        assert_eq!(lecture.request, None);
    }

    #[test]
    fn a_slide_shows_its_text_and_then_its_own_steps() {
        let text = vec![protocol::TextNode::Text("Mine".into())];
        let slides = vec![Slide { scene: Some(1), steps: vec![0, 2], text, ..Slide::default() }];
        let mut lecture = lecture();
        lecture.use_notes(Rc::new(Deck { slides, ..Deck::default() }), Position::default());
        assert!(lecture.text_slide().is_some() && lecture.request.is_none());

        for step in [0, 2] {
            lecture.go(Move::Next);
            assert_eq!(lecture.request, Some(SceneCommand::Play(address(1, step))));
        }
        assert_eq!(lecture.target(Move::Next), None);

        lecture.go(Move::Previous);
        lecture.go(Move::Previous);
        assert!(lecture.text_slide().is_some());
    }

    #[test]
    fn a_command_below_a_text_gets_the_cluster_of_the_slides_before_it() {
        let text = vec![protocol::TextNode::Text("Mine".into())];
        let slides = vec![Slide { last_commands: Some(address(1, 2)), text, ..Slide::default() }];
        let mut lecture = lecture();
        lecture.use_notes(Rc::new(Deck { slides, ..Deck::default() }), Position::default());

        lecture.show_cluster(Some(address(1, 2)));
        assert_eq!(lecture.request, None);
        lecture.show_cluster(Some(address(0, 1)));
        assert_eq!(lecture.request, Some(SceneCommand::Restore(address(1, 2))));

        lecture.reset_below_text(Some(address(1, 2)));
        assert_eq!(lecture.request, Some(SceneCommand::Reset(address(1, 2))));
    }

    #[test]
    fn the_next_stage_is_known_while_a_slide_shows_its_text() {
        let stage = StageOutline { decision: Some(1), ..StageOutline::default() };
        let step = StepOutline { stages: vec![stage.clone()], ..StepOutline::default() };
        let text = vec![protocol::TextNode::Text("Mine".into())];
        let slides = vec![Slide { scene: Some(0), text, ..Slide::default() }];

        let mut lecture = LectureState::default();
        lecture.set_scenes(vec![SceneOutline { steps: vec![step], ..SceneOutline::default() }]);
        lecture.use_notes(Rc::new(Deck { slides, ..Deck::default() }), Position::default());
        assert_eq!((lecture.stage(), lecture.next_stage()), (None, Some(&stage)));
    }

    #[test]
    fn a_deck_continues_at_its_step_once_the_scene_is_known() {
        let resumed_at = |step| {
            let slides = vec![Slide { scene: Some(1), ..Slide::default() }];
            let mut resumed = LectureState::default();
            let deck = Rc::new(Deck { slides, ..Deck::default() });
            resumed.use_notes(deck, Position { step, ..Position::default() });
            resumed.set_scenes(lecture().scenes[..1].to_vec());
            resumed.set_scenes(lecture().scenes.to_vec());
            resumed.request
        };
        assert_eq!(resumed_at(1), Some(SceneCommand::Play(address(1, 1))));
        // The notes may have become shorter.
        assert_eq!(resumed_at(7), Some(SceneCommand::Play(address(1, 2))));
    }

    #[test]
    fn a_slide_without_a_scene_is_one_step() {
        let slides = [None, Some(1)].map(|scene| Slide { scene, ..Slide::default() });
        let mut lecture = lecture();
        lecture.use_notes(
            Rc::new(Deck { slides: slides.into(), ..Deck::default() }),
            Position::default(),
        );

        lecture.go(Move::Next);
        assert_eq!(lecture.request, Some(SceneCommand::Play(address(1, 0))));
        lecture.go(Move::Previous);
        assert_eq!(lecture.position, Position::default());
    }
}
