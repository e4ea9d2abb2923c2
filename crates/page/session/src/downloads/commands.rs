//! Holds back a terminal command until its downloads have arrived.

use cluster::download::Preparation;
use protocol::{Command, Message, TerminalCommand};

use super::{Downloads, explain, opened_course};
use crate::Host;

/// A command line that hasn't started.
pub(super) struct HeldCommand {
    pub id: u32,
    line: String,
    /// `None` until the commands before it have started.
    preparation: Option<Preparation>,
}

impl Host {
    /// Takes over a command if it concerns a line that may download. Returns whether it did.
    pub(crate) fn hold_for_downloads(&mut self, command: &Command, wall: f64) -> bool {
        let Some(run) = self.run.as_ref().filter(|_| self.downloads.is_enabled) else {
            return false;
        };

        let held = &mut self.downloads.commands;
        match command {
            Command::Terminal(TerminalCommand::Run { id, line })
                if !held.is_empty() || run.cluster.may_download(line) =>
            {
                held.push_back(HeldCommand { id: *id, line: line.clone(), preparation: None });
            }
            Command::Terminal(TerminalCommand::Interrupt { id })
                if held.iter().any(|command| command.id == *id) =>
            {
                held.retain(|command| command.id != *id);
                self.out.push(crate::terminal::ended(*id));
            }
            _ => return false,
        }

        self.advance_held_commands(wall);
        true
    }

    /// Starts the held commands, in order, as far as their downloads have arrived.
    #[inline(never)]
    pub(super) fn advance_held_commands(&mut self, wall: f64) {
        while let Some((id, line, preparation)) = self.take_prepared_command() {
            let failure = preparation.failed_file().map(|(name, error)| explain(name, error));
            self.out.extend(failure.map(|text| Message::Notice { text }));

            // In the past, the command may run twice: on a copy, and then on a new branch.
            let inputs = self.run.as_ref().map(|run| preparation.inputs(&run.cluster));
            self.workspace.due_downloads = inputs.unwrap_or_default();
            self.execute_input(Command::Terminal(TerminalCommand::Run { id, line }), wall);
            self.workspace.due_downloads.clear();
            self.request_save();
        }
    }

    fn take_prepared_command(&mut self) -> Option<(u32, String, Preparation)> {
        let Downloads { client, commands, .. } = &mut self.downloads;
        let HeldCommand { line, preparation, .. } = commands.front_mut()?;
        let run = self.run.as_ref()?;
        let preparation = preparation.get_or_insert_with(|| {
            client.resolver.expire();
            Preparation::default()
        });

        let files = self.workspace.inputs_for_trial(line, run);
        let course = opened_course(run.live()).map(|course| &*course.listing);
        let mut fetch = |name: &str| match self.workspace.downloaded_file(name) {
            Some(text) => Some(Ok(text)),
            None => client.fetch_in_course(name, course, &mut self.out),
        };
        if !preparation.advance(&run.cluster, line, &files, &mut fetch) {
            return None;
        }

        let HeldCommand { id, line, preparation } = commands.pop_front()?;
        Some((id, line, preparation?))
    }
}
