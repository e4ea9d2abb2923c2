//! The state of a lecture: its slides, and the position in them.

use std::collections::BTreeMap;
use std::rc::Rc;

use i18n::t;
use protocol::{SceneAddress, SceneCommand, SceneMessage, SceneOutline, SceneStatus, StepOutline};

use super::{Activity, Page};
use crate::panel::terminal::TerminalAction;

/// A sequence of slides: the built-in lecture, or one made from a tutorial's notes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deck {
    /// The title.
    pub title: String,
    /// The slides, in order.
    pub slides: Vec<Slide>,
    /// The `data:` URL of each image in the slides' text, by path.
    pub images: Rc<BTreeMap<String, yew::AttrValue>>,
}

/// One topic of a lecture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    /// The part of the lecture that it belongs to. May be empty.
    pub group: String,
    /// The title.
    pub title: String,
    /// The index of its scene. A slide without one shows `text` instead of a diagram.
    pub scene: Option<usize>,
    /// The speaker notes: paragraphs, with code in backticks.
    pub notes: String,
    /// The text of a tutorial's section, which takes the place of `notes`.
    pub text: Vec<protocol::TextNode>,
}

/// A step of a slide. Both indexes start at 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// The index of the slide.
    pub slide: usize,
    /// The index of the step.
    pub step: usize,
}

/// A way to move through a lecture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Plays the next step.
    Next,
    /// Restores the end of the previous step.
    Previous,
    /// Plays the next slide's first step.
    NextSlide,
    /// Plays the previous slide's first step.
    PreviousSlide,
    /// Plays the current step again.
    Reset,
    /// Plays a step.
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
    /// The current step. It changes at once, before the worker has opened that step.
    pub position: Position,
    /// The command for that step, until the worker has answered it.
    pub request: Option<SceneCommand>,
}

/// The step that the current run plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SceneRun {
    /// The step.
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

    /// Returns the steps of the slide with this index. A slide without a scene has none.
    pub fn steps_of(&self, slide: usize) -> &[StepOutline] {
        self.scene_of(slide).map_or(&[], |scene| &scene.steps)
    }

    /// Returns the current step.
    pub fn step(&self) -> Option<&StepOutline> {
        self.steps_of(self.position.slide).get(self.position.step)
    }

    /// Returns where a move leads, or `None` if it would leave the lecture.
    pub fn target(&self, movement: Move) -> Option<Position> {
        let Position { slide, step } = self.position;
        let start_of = |slide| Position { slide, step: 0 };

        let target = match movement {
            Move::Next if step + 1 < self.steps_of(slide).len() => {
                Position { slide, step: step + 1 }
            }
            Move::Next | Move::NextSlide => start_of(slide + 1),
            Move::Previous if step > 0 => Position { slide, step: step - 1 },
            Move::Previous => {
                let slide = slide.checked_sub(1)?;
                Position { slide, step: self.steps_of(slide).len().saturating_sub(1) }
            }
            Move::PreviousSlide => start_of(slide.checked_sub(1)?),
            Move::Reset => self.position,
            Move::To(position) => position,
        };
        (target.slide < self.deck.slides.len()).then_some(target)
    }

    pub(super) fn go(&mut self, movement: Move) {
        let Some(target) = self.target(movement) else { return };
        self.position = target;

        let Some(scene) = self.slide().and_then(|slide| slide.scene) else { return };
        let address = SceneAddress { scene, step: target.step };
        self.request = Some(match movement {
            Move::Previous => SceneCommand::Restore(address),
            _ => SceneCommand::Play(address),
        });
    }

    /// Presents a tutorial's notes in place of the built-in slides.
    pub(super) fn use_notes(&mut self, deck: Rc<Deck>, slide: usize) {
        self.deck = deck;
        self.is_from_notes = true;
        self.position = Position { slide, step: 0 };
    }

    /// Handles the worker's report that it has opened a step.
    pub(super) fn opened(&mut self, address: SceneAddress) {
        match self.request {
            Some(SceneCommand::Play(wanted) | SceneCommand::Restore(wanted)) => {
                // After quick key presses, the worker first reports the steps in between.
                self.request.take_if(|_| wanted == address);
            }
            _ if self.is_from_notes => {}
            _ => self.position = Position { slide: address.scene, step: address.step },
        }
    }

    fn set_scenes(&mut self, scenes: Vec<SceneOutline>) {
        if !self.is_from_notes {
            let slide = |(index, scene): (usize, &SceneOutline)| Slide {
                group: scene.group.clone(),
                title: scene.title.clone(),
                scene: Some(index),
                notes: scene.notes.clone(),
                text: Vec::new(),
            };
            let slides = scenes.iter().enumerate().map(slide).collect();
            self.deck =
                Rc::new(Deck { title: t!("lecture-title").into(), slides, ..Deck::default() });
        }
        self.scenes = Rc::new(scenes);
    }
}

impl Page {
    /// Returns the lecture, if the current run is one of its steps. Slides made from notes are
    /// available before their worker has started.
    pub fn lecture(&self) -> Option<&LectureState> {
        let lecture = &self.present.lecture;
        (self.activity.scene().is_some() || lecture.is_from_notes).then_some(lecture)
    }

    /// Returns the current step's sentence, unless it no longer describes the displayed cluster.
    pub fn scene_sentence(&self) -> Option<&str> {
        let is_changed =
            self.activity.scene()?.status.is_improvised || self.run.time.look().is_some();
        let lecture = self.lecture().filter(|lecture| !is_changed || lecture.request.is_some())?;
        lecture.step().map(|step| step.text.as_str())
    }

    /// Enters the lecture, for a run that plays this step.
    pub(super) fn open_scene(&mut self, address: SceneAddress) {
        self.enter(Activity::Lecture(SceneRun { address, status: SceneStatus::default() }));
        self.present.lecture.opened(address);
        self.place.finish_opening();
    }

    pub(super) fn scene_changed(&mut self, message: SceneMessage) {
        match message {
            SceneMessage::Outline(scenes) => self.present.lecture.set_scenes(scenes),
            SceneMessage::Ran { id, line } => {
                let shown = self.shown();
                Rc::make_mut(&mut self.terminal).act(TerminalAction::Run { id, line }, shown);
            }
            SceneMessage::Status(status) => {
                if let Activity::Lecture(scene) = &mut self.activity {
                    scene.status = status;
                }
            }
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
        SceneAddress { scene, step }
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
        assert_eq!(lecture.position, Position { slide: 1, step: 0 });
        lecture.opened(address(1, 0));
        assert_eq!(lecture.request, None);
    }

    #[test]
    fn a_slide_without_a_scene_is_one_step() {
        let slides = [None, Some(1)].map(|scene| Slide { scene, ..Slide::default() });
        let mut lecture = lecture();
        lecture.use_notes(Rc::new(Deck { slides: slides.into(), ..Deck::default() }), 0);

        lecture.go(Move::Next);
        assert_eq!(lecture.request, Some(SceneCommand::Play(address(1, 0))));
        lecture.go(Move::Previous);
        assert_eq!(lecture.position, Position::default());
    }
}
