//! Applies commands and their output to the terminal, and decides when it opens.

use std::rc::Rc;

use protocol::{FollowCommand, TerminalMessage};

use super::{BottomTab, Page};
use crate::panel::terminal::TerminalAction;

impl Page {
    pub(super) fn apply_terminal(&mut self, action: TerminalAction) {
        if matches!(action, TerminalAction::Run { .. }) {
            self.open_bottom_tab(BottomTab::Terminal);
        }
        let shown = self.shown();
        Rc::make_mut(&mut self.terminal).act(action, shown);
    }

    pub(super) fn terminal_changed(&mut self, message: TerminalMessage) {
        if let TerminalMessage::Edit { name, text, program } = message {
            self.edit(&name, &text);
            self.editor.draft.program = program;
            return;
        }

        let shown = self.shown();
        Rc::make_mut(&mut self.terminal).hear(message, shown);
    }

    /// Records a change to the cluster, for the Follow button of the command or the editor.
    pub(super) fn cluster_changed(&mut self, command_id: Option<u32>, number: u32) {
        self.run.side.has_acted = true;
        match command_id {
            Some(id) => self.offer_follow(id, FollowCommand::Change(Some(number))),
            None => self.run.edited = Some(number),
        }
    }

    pub(super) fn offer_follow(&mut self, command_id: u32, target: FollowCommand) {
        Rc::make_mut(&mut self.terminal).leads(command_id, target);
    }
}
