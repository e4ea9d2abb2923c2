//! The state of Present mode: the lecture, bookmarks, and the panels open beside the diagram.

use std::rc::Rc;

use i18n::t;
use protocol::Micros;

use super::track::Track;
use super::{Deck, LectureState, Move, Notice, Page, Position, Route, SceneCopy, Still};
use crate::kit::display::{self, minutes};
use crate::runs::presentation::{Bookmark, Presentation};

/// The state of the presentation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PresentState {
    /// The most recent share link, shown as a QR code in Present mode.
    pub link: Option<Rc<str>>,
    /// The presentation's bookmarks.
    pub presentation: Rc<Presentation>,
    /// Whether the user moved the clock or acted since jumping to the current bookmark. Comparing
    /// times wouldn't work, because the simulator may still be seeking.
    pub moved: bool,
    /// Whether the window of the speaker notes is open.
    pub has_notes_window: bool,
    /// Whether the spotlight is on.
    pub spotlight: bool,
    /// The slides and the position in them.
    pub lecture: LectureState,
    /// The full-screen overlay that hides the diagram, if any.
    pub overlay: Option<Overlay>,
    /// Whether a command has opened the editor beside the diagram.
    pub shows_editor: bool,
    /// Whether the lesson's text is shown beside the diagram.
    pub shows_lesson_text: bool,
    /// The ID of the user's first command since the stage or the screen changed, or the output was
    /// closed. Only the output from that command on may appear beside the diagram.
    pub first_improvised: Option<u32>,
    /// The stage at which the user has opened a card, in a step that has none of its own.
    pub card_opened_at: Option<Position>,
    /// The file of a scene that is about to open in the editor.
    pub copied_scene: Option<SceneCopy>,
    /// The still that the page has taken over from, until the user leaves its step.
    pub still: Option<Still>,
}

impl PresentState {
    /// Turns off the spotlight, and closes the editor and the output, when the scene or the screen changes.
    pub(super) fn close_panels(&mut self) {
        self.spotlight = false;
        self.shows_editor = false;
        self.first_improvised = None;
        self.copied_scene = None;

        // The diagram keeps its box for the whole step.
        self.card_opened_at.take_if(|opened_at| !opened_at.is_in_step_of(self.lecture.position));
    }
}

/// A view that fills the screen in Present mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    /// All slides.
    Overview,
    /// The QR code of the scene's address.
    SceneCode,
    /// The QR code of the cluster's share link.
    StateCode,
}

/// An action that changes the presentation.
#[derive(Clone, Debug)]
pub enum PresentAction {
    /// Moves through the lecture.
    Move(Move),
    /// Goes on to the slide's first step, or else opens the deck's cluster below its text.
    ShowCluster,
    /// Picks the choice with this index for the scene's question.
    Pick(usize),
    /// Continues from a still, or with `None`, gives up that still's layout.
    Still(Option<Still>),
    /// Puts the diagram's items where a still has them. See [`diagram::Board::arrange`].
    Arrange(String),
    /// Presents these slides, from this position.
    Deck(Rc<Deck>, Position),
    /// Chooses the scenes of the first lecture that Next leads through.
    Route(Route),
    /// Notes whether the window of the speaker notes is open.
    NotesWindow(bool),
    /// Opens an overlay, or closes it.
    Overlay(Option<Overlay>),
    /// Makes room for the output of the user's commands, for the rest of the step.
    OpenOutput,
    /// Closes that output.
    CloseOutput,
    /// Shows or hides the lesson's text.
    LessonText(bool),
    /// Discards the share link, because a newer one is being created.
    ForgetLink,
    /// Turns the spotlight on or off.
    Spotlight(bool),
    /// Replaces the presentation's bookmarks.
    Presentation(Presentation),
    /// Goes to the bookmark with this index, or to the present for `None`.
    Visit(Option<usize>),
    /// Records that a command changed the displayed time or state, so it no longer matches the
    /// current bookmark.
    Moved,
    /// Bookmarks the time being shown.
    Bookmark,
    /// Adds a bookmark at every milestone on the current branch's timeline.
    BookmarkAll,
}

impl Page {
    /// Returns whether the user has navigated away from the current bookmark.
    pub fn off_bookmark(&self) -> bool {
        let Some(bookmark) = self.present.presentation.now() else { return false };
        self.present.moved
            || self.view != bookmark.view
            || self.run.details.selected.is_some()
            || self.run.time.story().is_some()
    }

    pub(super) fn apply_present(&mut self, action: PresentAction) {
        let open = self.activity.scene().map(|scene| scene.address);
        match action {
            PresentAction::Move(movement)
                if self.lecture().is_some() && !self.navigation.is_opening() =>
            {
                self.present.lecture.go(movement);
                // A slide's text opens no stage, which would close them.
                self.present.close_panels();
                let position = self.present.lecture.position;
                self.present.still.take_if(|still| !still.position().is_in_step_of(position));
                if movement == Move::Reset {
                    self.present.lecture.reset_below_text(open);
                }
                self.record_slide();
            }
            PresentAction::Move(_) => {}
            PresentAction::Route(route) => self.present.lecture.route = route,
            PresentAction::NotesWindow(is_open) => self.present.has_notes_window = is_open,
            PresentAction::ShowCluster => self.present.lecture.show_cluster(open),
            PresentAction::Pick(choice) => self.present.lecture.pick(choice),
            PresentAction::Still(Some(still)) => self.continue_from(still),
            PresentAction::Still(None) => self.present.still = None,
            PresentAction::Arrange(arrangement) => {
                if let Some(board) = self.run.diagram_area.boards.get_mut(&self.view) {
                    Rc::make_mut(board).arrange(&arrangement);
                }
                Rc::make_mut(&mut self.run.diagram_area.compared_board).arrange(&arrangement);
            }
            PresentAction::Deck(deck, position) => {
                self.present.lecture.use_notes(deck, position);
                if self.activity.scene().is_none() {
                    self.present.lecture.leave_start_to_worker();
                }
                self.record_slide();
            }
            PresentAction::Overlay(overlay) => {
                // The link of an earlier state must not stand in for the one that is being created.
                if overlay == Some(Overlay::StateCode) {
                    self.present.link = None;
                }
                self.present.overlay = overlay;
            }
            PresentAction::OpenOutput => self.open_card(),
            PresentAction::CloseOutput => {
                self.present.first_improvised = None;
                self.present.card_opened_at = None;
            }
            PresentAction::LessonText(is_shown) => self.present.shows_lesson_text = is_shown,
            PresentAction::ForgetLink => self.present.link = None,
            PresentAction::Spotlight(is_on) => self.present.spotlight = is_on,
            PresentAction::Presentation(presentation) => {
                self.present.presentation = Rc::new(presentation);
            }
            PresentAction::Visit(index) => self.visit(index),
            PresentAction::Moved => {
                self.present.moved = true;
                // A notice without a button describes the previously displayed time.
                self.toasts
                    .notice
                    .take_if(|notice| notice.button.is_none() && notice.undo.is_none());
            }
            PresentAction::Bookmark => self.bookmark_now(),
            PresentAction::BookmarkAll => self.bookmark_all(),
        }
    }

    /// Goes to a bookmark and restores its diagram and focus.
    fn visit(&mut self, index: Option<usize>) {
        Rc::make_mut(&mut self.present.presentation).at = index;
        let Some(bookmark) = self.present.presentation.now().cloned() else { return };
        self.present.moved = false;
        self.present.spotlight = false;

        self.show_step(protocol::Subscription::new(bookmark.view, bookmark.focus));
        self.run.diagram_area.return_to_diagram();
        self.run.details.selected = None;
        self.run.details.inspection = None;
    }

    fn bookmark_now(&mut self) {
        let (branch, at) = self.shown();
        let bookmark = self.bookmark(branch, at);
        let text = t!("web-notice-bookmarked", time = display::minutes(at), name = bookmark.name);
        self.toasts.show(Notice::of(text));
        Rc::make_mut(&mut self.present.presentation).add(bookmark);
    }

    fn bookmark_all(&mut self) {
        let branch_id = self.run.time.track.running_branch;
        let milestones =
            self.run.time.track.branch(branch_id).map(|branch| branch.milestones.clone());
        for milestone in milestones.unwrap_or_default() {
            let bookmark = self.bookmark(branch_id, milestone.at);
            Rc::make_mut(&mut self.present.presentation).add(bookmark);
        }
    }

    fn bookmark(&self, branch: u32, at: Micros) -> Bookmark {
        let view = self.view;
        let name = default_bookmark_name(&self.run.time.track, branch, at);
        let name = self.present.presentation.distinct_name(name, at);
        let area = &self.run.diagram_area;
        let shown = if area.subject.key.is_some() { self.board(view).focus.clone() } else { None };
        let focus = shown.or_else(|| area.focus.get(&view).cloned());
        Bookmark { branch, at, view, focus, name }
    }
}

/// Returns a bookmark's default name: the last milestone up to `at`, or else the time.
pub fn default_bookmark_name(track: &Track, branch: u32, at: Micros) -> String {
    let milestones = track.branch(branch).map(|branch| &branch.milestones[..]).unwrap_or_default();
    let last = milestones.iter().rfind(|milestone| milestone.at <= at);
    last.map_or_else(|| minutes(at), |milestone| milestone.text.clone())
}
