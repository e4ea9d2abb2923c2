//! Takes what the activity doesn't allow out of the diagrams and panels, before they reach any
//! component. The page keeps the originals, so the explanations appear as soon as a step is solved.
//!
//! Some components check the activity for themselves: an object's page in Details, the editor's notes,
//! the summary, the Follow buttons and the links on values. The manifest asks the worker to leave out
//! its causes.

use std::rc::Rc;

use diagram::Board;
use i18n::t;
use protocol::{Command, FollowCommand, TimeCommand, View};

use super::browser::RequestsState;
use super::{Allowed, DetailsState, Diagnosis, Page};

/// A board as components may see it, and what it was made from.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ShownBoard {
    source: Rc<Board>,
    allowed: Allowed,
    shown: Rc<Board>,
}

/// The Browser tab as components may see it, and what that was made from.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ShownTraffic {
    source: RequestsState,
    diagnosis: Diagnosis,
    shown: RequestsState,
}

impl Diagnosis {
    /// Returns whether a command must not be sent, because its answer would explain a fault.
    pub fn refuses(self, command: &Command) -> bool {
        let explains = match command {
            Command::Follow(command) => *command != FollowCommand::End,
            Command::Time(TimeCommand::Who { .. }) | Command::Resilience(_) => true,
            _ => false,
        };
        explains && self.is_off()
    }

    /// Says why there is no diagnosis.
    pub fn off_text(self) -> &'static str {
        match self {
            Diagnosis::Exam => t!("web-exam-no-why"),
            _ => t!("web-problems-hidden"),
        }
    }
}

impl Page {
    /// Returns whether a diagram is withheld, because it can't be drawn without pointing at the
    /// cause. A lesson step keeps the diagram that its author chose.
    pub fn withholds(&self, view: View) -> bool {
        let chosen = self.activity.lesson().and_then(|lesson| lesson.show.as_ref());
        self.allowed().diagnosis.is_off()
            && diagram::explains_faults(view)
            && chosen.is_none_or(|chosen| chosen.view != view)
    }

    /// Returns the state of the Browser tab. Without a diagnosis, it has only what the client saw.
    pub fn shown_traffic(&self) -> RequestsState {
        let source = &self.run.sent_requests;
        let diagnosis = self.allowed().diagnosis;
        match &self.run.diagram_area.concealed_traffic {
            Some(prepared)
                if prepared.diagnosis == diagnosis
                    && Rc::ptr_eq(&prepared.source.browser, &source.browser)
                    && Rc::ptr_eq(&prepared.source.traces, &source.traces) =>
            {
                RequestsState { requests: source.requests, ..prepared.shown.clone() }
            }
            _ => conceal_traffic(source.clone(), diagnosis),
        }
    }

    /// Prepares that tab, so that it isn't copied and concealed again for each frame.
    pub(super) fn prepare_traffic(&mut self) {
        let diagnosis = self.allowed().diagnosis;
        self.run.diagram_area.concealed_traffic =
            (diagnosis != Diagnosis::Shown).then(|| ShownTraffic {
                source: self.run.sent_requests.clone(),
                diagnosis,
                shown: self.shown_traffic(),
            });
    }

    /// Returns the state of Details. Without a diagnosis, it has no problems and no value's origin.
    pub fn shown_details(&self) -> DetailsState {
        let mut details = self.run.details.clone();
        if self.allowed().diagnosis.is_off() {
            details.problems = Rc::default();
            details.written = None;
        }
        details
    }

    /// Returns a view's items, which are empty until the worker sends them.
    pub fn board(&self, view: View) -> Rc<Board> {
        let source = self.run.diagram_area.boards.get(&view);
        source.map(|board| self.shown_board(view, board)).unwrap_or_default()
    }

    /// Returns the current diagram's items in the compared branch or the other future.
    pub fn board_beside(&self) -> Rc<Board> {
        self.shown_board(self.view, &self.run.diagram_area.compared_board)
    }

    /// Prepares the boards on screen, so that one that hasn't changed isn't concealed again.
    pub(super) fn prepare_boards(&mut self) {
        let area = &self.run.diagram_area;
        let own = [View::Cluster, self.view].map(|view| Some((view, area.boards.get(&view)?)));
        let allowed = self.allowed();

        let mut prepared = Vec::new();
        for (view, source) in own.into_iter().flatten().chain([(self.view, &area.compared_board)]) {
            let shown = self.shown_board(view, source);
            if !Rc::ptr_eq(&shown, source) && !self.withholds(view) {
                prepared.push(ShownBoard { source: source.clone(), allowed, shown });
            }
        }
        self.run.diagram_area.concealed_boards = prepared;
    }

    fn shown_board(&self, view: View, source: &Rc<Board>) -> Rc<Board> {
        if self.withholds(view) {
            return Rc::default();
        }

        let allowed = self.allowed();
        let mut prepared = self.run.diagram_area.concealed_boards.iter();
        match prepared.find(|board| Rc::ptr_eq(&board.source, source) && board.allowed == allowed) {
            Some(prepared) => prepared.shown.clone(),
            None => conceal(view, source, allowed),
        }
    }
}

fn conceal(view: View, source: &Rc<Board>, allowed: Allowed) -> Rc<Board> {
    let mut board = source.clone();

    if allowed.diagnosis.is_off() {
        board = Rc::new(diagram::symptoms_only(view, &board));
    }
    if !allowed.handles {
        board = Rc::new(board.without_handles());
    }
    if !allowed.examples && board.answer.example.is_some() {
        Rc::make_mut(&mut Rc::make_mut(&mut board).answer).example = None;
    }
    board
}

fn conceal_traffic(mut traffic: RequestsState, diagnosis: Diagnosis) -> RequestsState {
    if diagnosis != Diagnosis::Shown
        && let Some(web_page) = &mut Rc::make_mut(&mut traffic.browser).page
    {
        web_page.cause.clear();
        web_page.about = None;
        if diagnosis.is_off() {
            web_page.request = None;
        }
    }

    if diagnosis.is_off() {
        for trace in Rc::make_mut(&mut traffic.traces) {
            let trace = Rc::make_mut(trace);
            trace.hops.clear();
            trace.services.clear();
        }
    }
    traffic
}

#[cfg(test)]
mod tests;
