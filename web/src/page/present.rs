//! The state of Present mode: bookmarks, the spotlight and the audience's link.

use std::rc::Rc;

use i18n::t;
use protocol::Micros;

use super::{Notice, Page};
use crate::display;
use crate::panel::bookmarks::name_of;
use crate::presentation::{Bookmark, Presentation};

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
    /// Whether the spotlight is on.
    pub spotlight: bool,
}

/// An action that changes the presentation.
#[derive(Clone, Debug)]
pub enum PresentAction {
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
        let Some(named) = self.present.presentation.now() else { return false };
        self.present.moved
            || self.view != named.view
            || self.run.side.selected.is_some()
            || self.run.story.is_some()
    }

    pub(super) fn apply_present(&mut self, action: PresentAction) {
        match action {
            PresentAction::Spotlight(is_on) => self.present.spotlight = is_on,
            PresentAction::Presentation(presentation) => {
                self.present.presentation = Rc::new(presentation);
            }
            PresentAction::Visit(index) => self.visit(index),
            PresentAction::Moved => {
                self.present.moved = true;
                // A notice without a button describes the previously displayed time.
                self.toasts.notice.take_if(|notice| notice.back.is_none() && notice.undo.is_none());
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

        self.view = bookmark.view;
        self.run.stage.focus.extend(bookmark.focus.map(|focus| (bookmark.view, focus)));
        self.run.stage.return_to_diagram();
        self.run.side.selected = None;
        self.run.side.inspection = None;
    }

    fn bookmark_now(&mut self) {
        let (branch, at) = self.shown();
        let bookmark = self.bookmark(branch, at);
        let text = t!("web-notice-bookmarked", time = display::minutes(at), name = bookmark.name);
        self.toasts.show(Notice::of(text));
        Rc::make_mut(&mut self.present.presentation).add(bookmark);
    }

    fn bookmark_all(&mut self) {
        let runs = self.run.time.track.runs;
        let milestones = self.run.time.track.branch(runs).map(|branch| branch.milestones.clone());
        for milestone in milestones.unwrap_or_default() {
            let bookmark = self.bookmark(runs, milestone.at);
            Rc::make_mut(&mut self.present.presentation).add(bookmark);
        }
    }

    fn bookmark(&self, branch: u32, at: Micros) -> Bookmark {
        let (view, name) = (self.view, name_of(&self.run.time.track, branch, at));
        Bookmark { branch, at, view, focus: self.run.stage.focus.get(&view).cloned(), name }
    }
}
