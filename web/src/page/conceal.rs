//! Takes what the activity doesn't allow out of the diagrams, before they reach any component.

use std::rc::Rc;

use protocol::{StatusIcon, View};

use super::{Allowed, Page};
use crate::board::Board;

/// A board as components may see it, and what it was made from.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct ShownBoard {
    source: Rc<Board>,
    allowed: Allowed,
    shown: Rc<Board>,
}

impl Page {
    /// Returns a view's items, which are empty until the worker sends them.
    pub fn board(&self, view: View) -> Rc<Board> {
        self.run
            .stage
            .boards
            .get(&view)
            .map(|board| self.shown_board(view, board))
            .unwrap_or_default()
    }

    /// Returns the current diagram's items in the compared branch or the other future.
    pub fn board_beside(&self) -> Rc<Board> {
        self.shown_board(self.view, &self.run.stage.beside)
    }

    /// Prepares the boards on screen, so that one that hasn't changed isn't concealed again.
    pub(super) fn prepare_boards(&mut self) {
        let stage = &self.run.stage;
        let own = [View::Cluster, self.view].map(|view| Some((view, stage.boards.get(&view)?)));
        let allowed = self.allowed();

        let mut prepared = Vec::new();
        for (view, source) in own.into_iter().flatten().chain([(self.view, &stage.beside)]) {
            let shown = self.shown_board(view, source);
            if !Rc::ptr_eq(&shown, source) {
                prepared.push(ShownBoard { source: source.clone(), allowed, shown });
            }
        }
        self.run.stage.shown = prepared;
    }

    fn shown_board(&self, view: View, source: &Rc<Board>) -> Rc<Board> {
        let allowed = self.allowed();
        let mut prepared = self.run.stage.shown.iter();
        match prepared.find(|it| Rc::ptr_eq(&it.source, source) && it.allowed == allowed) {
            Some(prepared) => prepared.shown.clone(),
            None => conceal(view, source, allowed),
        }
    }
}

fn conceal(view: View, source: &Rc<Board>, allowed: Allowed) -> Rc<Board> {
    let mut board = source.clone();

    if allowed.diagnosis.is_off() {
        let mut symptoms = diagram::symptoms_only(view, &board);
        let answer = Rc::make_mut(&mut symptoms.answer);
        answer.text.clear();
        answer.mark = StatusIcon::Plain;
        board = Rc::new(symptoms);
    }
    if !allowed.handles {
        board = Rc::new(board.without_handles());
    }
    if !allowed.examples && board.answer.example.is_some() {
        Rc::make_mut(&mut Rc::make_mut(&mut board).answer).example = None;
    }
    board
}
