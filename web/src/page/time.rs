//! The state behind the timeline: the clock, the branches, their events and their comparison.

use std::collections::VecDeque;
use std::rc::Rc;

use i18n::t;
use protocol::{
    ClockState, Compared, Frame, Futures, LogLine, Look, Micros, Progress, Speed, TimeMessage,
};
use yew::AttrValue;

use super::{Notice, Page};
use crate::notice_action::NoticeAction;
use crate::track::Track;

const LOG_MAX: usize = 200;

/// The time and history of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeState {
    /// The simulated time being shown.
    pub at: Micros,
    /// Whether the clock is running, and its speed.
    pub clock: ClockState,
    /// The progress of long work in the worker.
    pub progress: Option<Progress>,
    /// Recent events, oldest first.
    pub log: Rc<VecDeque<LogLine>>,
    /// The run's branches and their events.
    pub track: Rc<Track>,
    /// The point in history being viewed, or `None` for the present.
    pub look: Option<Look>,
    /// The differences from the compared branch.
    pub compared: Option<Rc<Compared>>,
    /// The two futures that are displayed for comparison.
    pub futures: Option<Rc<Futures>>,
}

impl Default for TimeState {
    fn default() -> TimeState {
        TimeState {
            at: 0,
            clock: ClockState { playing: true, speed: Speed::Times(1.0), rate: 0.0 },
            progress: None,
            log: Rc::default(),
            track: Rc::default(),
            look: None,
            compared: None,
            futures: None,
        }
    }
}

impl TimeState {
    pub(super) fn apply_frame(&mut self, frame: Frame) {
        self.at = frame.at;
        self.clock = frame.clock;
        self.progress = frame.progress;
        if frame.log.is_empty() {
            return;
        }

        let track = Rc::make_mut(&mut self.track);
        frame.log.iter().for_each(|line| track.note(line));

        let log = Rc::make_mut(&mut self.log);
        log.extend(frame.log);
        log.drain(..log.len().saturating_sub(LOG_MAX));
    }
}

impl Page {
    /// Returns the branch and time being shown.
    pub fn shown(&self) -> (u32, Micros) {
        (
            self.run.time.look.as_ref().map_or(self.run.time.track.runs, |look| look.branch),
            self.run.time.at,
        )
    }

    /// Returns the names of the shown branch and the compared branch.
    pub fn names(&self) -> [AttrValue; 2] {
        let (shown, _) = self.shown();
        let other = self.run.time.compared.as_ref().map_or(shown, |compared| compared.branch);
        let name = |id| self.run.time.track.branch(id).map(|branch| branch.name.clone().into());
        [shown, other].map(|id| name(id).unwrap_or_default())
    }

    pub(super) fn time_changed(&mut self, message: TimeMessage) {
        let time = &mut self.run.time;
        match message {
            TimeMessage::Branches { runs, all, undo } => {
                // An Undo button would revert an action that happened on another branch.
                if runs != time.track.runs && time.track.branch(runs).is_some() {
                    self.toasts.dismiss_undo();
                }
                let track = Rc::make_mut(&mut time.track);
                track.set(runs, all);
                track.undo = undo;
            }
            TimeMessage::Look(look) => {
                // In the past, Undo would revert an action that hasn't happened yet.
                if look.is_some() && time.look.is_none() {
                    self.toasts.dismiss_undo();
                }
                time.look = look;
            }
            TimeMessage::Written(written) => self.show_origin(written),
            TimeMessage::Compared(compared) => self.compare(compared.map(Rc::from)),
            TimeMessage::Futures(futures) => {
                if futures.is_some() && time.futures.is_none() {
                    self.run.stage.return_to_diagram();
                }
                time.futures = futures.map(Rc::from);
            }
            // The connection's message handler saves the run.
            TimeMessage::Kept { .. } | TimeMessage::Elapsed { .. } => {}
            TimeMessage::TooLong => {
                let warning = Notice::unsaved(t!("web-notice-too-long"));
                self.toasts.show(warning.with(NoticeAction::SaveFile));
            }
        }
    }

    fn compare(&mut self, compared: Option<Rc<Compared>>) {
        if compared.is_none() {
            self.layout.end_comparison();
            // Otherwise, the second diagram belongs to two futures.
            if self.run.time.compared.is_some() {
                self.run.stage.beside = Rc::default();
            }
        } else if self.run.time.compared.is_none() {
            self.layout.begin_comparison();
        }

        // Highlight the first difference in both diagrams.
        if self.run.side.selected.is_none() {
            let first = compared.as_ref().and_then(|compared| compared.first.as_ref());
            self.run.side.selected = first.map(|(_, key, _)| key.clone());
        }

        self.run.time.compared = compared;
        self.mark_differences();
    }
}
