//! The state behind the timeline: the clock, the branches, their events and their comparison.

use std::collections::VecDeque;
use std::mem::discriminant;
use std::rc::Rc;

use i18n::t;
use protocol::{
    Annotations, Branch, ClockState, Compared, FollowState, Frame, Futures, LogLine, Look, Micros,
    Progress, Speed, TimeMessage,
};
use yew::AttrValue;

use super::notice_action::NoticeAction;
use super::track::Track;
use super::{Notice, Page};
use crate::runs::presentation::Presentation;

const LOG_MAX: usize = 200;
/// With more branches than this, the page asks whether to delete the oldest.
const BRANCHES_MAX: usize = 32;

/// The time and history of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeState {
    /// The simulated time being shown.
    pub at: Micros,
    /// Whether the clock is running, and its speed.
    pub clock: ClockState,
    /// The time from which the clock has been running faster than real time.
    ahead_since: Option<Micros>,
    /// The progress of long work in the worker.
    pub progress: Option<Progress>,
    /// Recent events, oldest first.
    pub log: Rc<VecDeque<LogLine>>,
    /// The run's branches and their events.
    pub track: Rc<Track>,
    /// Only [`Page::display`] changes this.
    displayed: Displayed,
    /// Only [`Page::show_beside`] changes this.
    beside: Beside,
    /// The worker's number for the run, once its annotations have been restored.
    pub run_number: Option<u32>,
}

/// The displayed time.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Displayed {
    Live,
    /// An earlier time, or another branch.
    Past(Look),
    /// A hop of a change or request.
    Following(Rc<FollowState>),
}

/// What is shown beside the displayed cluster.
#[derive(Clone, Debug, PartialEq)]
enum Beside {
    None,
    Branch(Rc<Compared>),
    Future(Rc<Futures>),
}

impl Default for TimeState {
    fn default() -> TimeState {
        TimeState {
            at: 0,
            clock: ClockState { playing: true, speed: Speed::Times(1.0), rate: 0.0 },
            ahead_since: None,
            progress: None,
            log: Rc::default(),
            track: Rc::default(),
            displayed: Displayed::Live,
            beside: Beside::None,
            run_number: None,
        }
    }
}

impl TimeState {
    /// Returns the point in history being viewed.
    pub fn look(&self) -> Option<&Look> {
        if let Displayed::Past(look) = &self.displayed { Some(look) } else { None }
    }

    /// Returns the change or request being followed.
    pub fn story(&self) -> Option<&Rc<FollowState>> {
        if let Displayed::Following(story) = &self.displayed { Some(story) } else { None }
    }

    /// Returns whether two clusters are shown side by side.
    pub fn is_split(&self) -> bool {
        self.beside != Beside::None
    }

    /// Returns the differences from the compared branch.
    pub fn compared(&self) -> Option<&Rc<Compared>> {
        if let Beside::Branch(compared) = &self.beside { Some(compared) } else { None }
    }

    /// Returns the two futures on screen.
    pub fn futures(&self) -> Option<&Rc<Futures>> {
        if let Beside::Future(futures) = &self.beside { Some(futures) } else { None }
    }

    /// Returns how much time has passed since the clock began to run faster than real time.
    pub fn time_ahead(&self) -> Option<Micros> {
        Some(self.at.saturating_sub(self.ahead_since?))
    }

    fn set_clock(&mut self, at: Micros, clock: ClockState) {
        let is_fast = match clock.speed {
            Speed::Times(times) => times > 1.0,
            Speed::Max => true,
        };
        self.ahead_since = (clock.playing && is_fast).then(|| self.ahead_since.unwrap_or(at));
        self.at = at;
        self.clock = clock;
    }

    pub(super) fn apply_frame(&mut self, frame: Frame) {
        self.set_clock(frame.at, frame.clock);
        self.progress = frame.progress;
        if frame.log.is_empty() {
            return;
        }

        let track = Rc::make_mut(&mut self.track);
        for line in &frame.log {
            track.add_event(line);
        }

        let log = Rc::make_mut(&mut self.log);
        log.extend(frame.log);
        log.drain(..log.len().saturating_sub(LOG_MAX));
    }
}

/// Where a command or a request is, if it isn't in the history on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Elsewhere {
    /// It's on another branch.
    OtherBranch,
    /// It comes after the displayed time.
    Later,
}

impl Page {
    /// Returns the branch and time being shown.
    pub fn shown(&self) -> (u32, Micros) {
        let time = &self.run.time;
        (time.look().map_or(time.track.running_branch, |look| look.branch), time.at)
    }

    /// Returns why the history on screen lacks what the user did on this branch at this time, or
    /// `None` if it has that.
    pub fn elsewhere(&self, branch: u32, at: Micros) -> Option<Elsewhere> {
        let (shown, now) = self.shown();
        if !self.run.time.track.has_command(shown, branch, at) {
            return Some(Elsewhere::OtherBranch);
        }
        (self.run.time.look().is_some() && at > now).then_some(Elsewhere::Later)
    }

    /// Returns the names of the shown branch and the compared branch.
    pub fn branch_names(&self) -> [AttrValue; 2] {
        let (shown, _) = self.shown();
        let other = self.run.time.compared().map_or(shown, |compared| compared.branch);
        let name = |id| self.run.time.track.branch(id).map(|branch| branch.name.clone().into());
        [shown, other].map(|id| name(id).unwrap_or_default())
    }

    pub(super) fn time_changed(&mut self, message: TimeMessage) {
        match message {
            TimeMessage::Branches { runs, all, undo } => self.set_branches(runs, all, undo),
            TimeMessage::Look(Some(look)) => self.display(Displayed::Past(look)),
            // Follow isn't in the past either, and has its own message to end it.
            TimeMessage::Look(None) if self.run.time.story().is_some() => {}
            TimeMessage::Look(None) => self.display(Displayed::Live),
            TimeMessage::Written(written) => self.show_origin(written),
            TimeMessage::Compared(Some(compared)) => {
                self.show_beside(Beside::Branch(compared.into()))
            }
            TimeMessage::Futures(Some(futures)) => self.show_beside(Beside::Future(futures.into())),
            TimeMessage::Compared(None) | TimeMessage::Futures(None) => {
                self.show_beside(Beside::None)
            }
            TimeMessage::Annotated(run_number, annotations) => {
                self.restore_annotations(annotations);
                self.run.time.run_number = Some(run_number);
            }
            // The connection's message handler saves the run.
            TimeMessage::Kept { .. } | TimeMessage::Elapsed { .. } => {}
            TimeMessage::TooLong => {
                let warning = Notice::unsaved(t!("web-notice-too-long"));
                self.toasts.show(warning.with(NoticeAction::Share));
            }
        }
    }

    /// Changes the displayed time.
    pub(super) fn display(&mut self, next: Displayed) {
        // In the past, Undo would revert an action that hasn't happened yet.
        if matches!(next, Displayed::Past(_)) && self.run.time.look().is_none() {
            self.toasts.dismiss_undo();
        }
        self.run.time.displayed = next;
    }

    /// Opens, updates or closes the second diagram.
    fn show_beside(&mut self, next: Beside) {
        if discriminant(&next) != discriminant(&self.run.time.beside) {
            // Two futures keep their second diagram while a time before their fork is displayed.
            if self.run.time.compared().is_some() {
                self.run.diagram_area.compared_board = Rc::default();
            }
            if next != Beside::None {
                self.run.diagram_area.return_to_diagram();
            }
            match &next {
                // The answer's buttons and commands are in the terminal's pane.
                Beside::Branch(_) if self.shows_answer() => self.begin_view_beside_terminal(),
                Beside::Branch(_) => self.begin_wide_view(),
                Beside::Future(futures) if !futures.is_scripted => self.begin_wide_view(),
                _ => {}
            }
        }

        // Highlight the first difference in both diagrams.
        if let (Beside::Branch(compared), None) = (&next, &self.run.details.selected) {
            self.run.details.selected = compared.first.as_ref().map(|(_, key, _)| key.clone());
        }

        self.run.time.beside = next;
        self.mark_differences();
    }

    fn shows_answer(&self) -> bool {
        self.question.as_ref().is_some_and(|question| question.answer.is_some())
    }

    fn restore_annotations(&mut self, annotations: Option<Annotations>) {
        if let Some(Annotations { terminal, bookmarks }) = annotations {
            Rc::make_mut(&mut self.terminal).restore(&terminal);
            self.present.presentation = Rc::new(Presentation::restore(&bookmarks));
        } else if self.opening.resumed {
            Rc::make_mut(&mut self.terminal).restore_legacy();
            self.run.has_legacy_output = true;
        }
    }

    fn set_branches(&mut self, running_branch: u32, all: Vec<Branch>, undo: [Option<String>; 2]) {
        self.move_bookmarks_to(&all);
        let track = Rc::make_mut(&mut self.run.time.track);
        // An Undo button would revert an action that happened on another branch.
        if running_branch != track.running_branch && track.branch(running_branch).is_some() {
            self.toasts.dismiss_undo();
        }

        let has_other_count = all.len() != track.branches.len();
        track.set(running_branch, all);
        track.undo = undo;
        if has_other_count {
            self.ask_about_surplus_branch();
        }
    }

    /// Moves the bookmarks of a deleted branch to one that has their moment too, if there is one.
    fn move_bookmarks_to(&mut self, remaining: &[Branch]) {
        let track = &self.run.time.track;
        Rc::make_mut(&mut self.present.presentation).bookmarks.retain_mut(|bookmark| {
            if remaining.iter().any(|branch| branch.id == bookmark.branch) {
                return true;
            }
            let has_moment =
                |branch: &&Branch| track.is_on(branch.id, bookmark.branch, bookmark.at);
            let Some(other) = remaining.iter().find(has_moment) else { return false };
            bookmark.branch = other.id;
            true
        });
    }

    /// Offers to delete the oldest branch while there are too many. Nothing is deleted unasked.
    fn ask_about_surplus_branch(&mut self) {
        let warnings = &mut self.toasts.warnings;
        warnings.retain(|notice| !matches!(notice.button, Some(NoticeAction::DeleteBranch { .. })));

        let track = &self.run.time.track;
        if track.branches.len() > BRANCHES_MAX
            && let Some(Branch { id, name, .. }) =
                track.branches.iter().find(|branch| branch.id != track.running_branch)
        {
            let question = Notice::of(t!("web-history-too-many", max = BRANCHES_MAX, name));
            warnings
                .push(question.with(NoticeAction::DeleteBranch { id: *id, name: name.clone() }));
        }
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Difference, View};

    use super::*;

    #[test]
    fn each_side_of_a_comparison_marks_only_the_objects_that_it_has() {
        let added = ("service/default/new".to_owned(), Difference::Added);
        let removed = ("service/default/old".to_owned(), Difference::Removed);
        let changed = ("service/default/web".to_owned(), Difference::Changed);
        let mut page = Page::default();
        page.run.diagram_area.boards.entry(View::Application).or_default();

        page.show_beside(Beside::Branch(Rc::new(Compared {
            branch: 1,
            parted: 0,
            first: None,
            differs: Vec::new(),
            marks: vec![added.clone(), removed.clone(), changed.clone()],
            count: 3,
            requests: Default::default(),
        })));

        let area = &page.run.diagram_area;
        assert_eq!(*area.boards[&View::Application].differences, [removed, changed.clone()]);
        assert_eq!(*area.compared_board.differences, [added, changed]);
    }

    /// Lists branches that all fork from the first one at time 10.
    fn list(page: &mut Page, ids: std::ops::RangeInclusive<u32>) {
        let running_branch = *ids.end();
        let all = ids.map(|id| Branch {
            id,
            name: "a".into(),
            from: (id > 0).then_some((0, 10)),
            end: 30,
            milestones: Vec::new(),
        });
        page.set_branches(running_branch, all.collect(), [None, None]);
    }

    #[test]
    fn past_the_limit_the_page_asks_about_the_oldest_branch() {
        let mut page = Page::default();
        list(&mut page, 0..=BRANCHES_MAX as u32);
        let action = page.toasts.warnings[0].button.clone();
        assert_eq!(action, Some(NoticeAction::DeleteBranch { id: 0, name: "a".into() }));

        list(&mut page, 1..=BRANCHES_MAX as u32);
        assert_eq!(page.toasts.warnings, []);
    }

    #[test]
    fn a_bookmark_before_the_fork_outlives_its_branch() {
        let mut page = Page::default();
        let bookmarks = vec![(0, "5.pod..shared".into()), (0, "20.pod..own".into())];
        page.restore_annotations(Some(Annotations { bookmarks, ..Annotations::default() }));
        list(&mut page, 0..=1);
        list(&mut page, 1..=1);
        assert_eq!(page.present.presentation.save(), [(1, "5.pod..shared".into())]);
    }
}
