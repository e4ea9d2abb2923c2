//! Holds back a terminal command until its downloads have arrived.

use cluster::download::Preparation;
use protocol::TerminalCommand;

use super::{Downloads, opened_course};
use crate::observe::printed;
use crate::outbox::Outbox;
use crate::run::Run;
use crate::workspace::{Workspace, explain_download};

/// A command line that hasn't started.
pub(super) struct HeldCommand {
    pub id: u32,
    line: String,
    /// `None` until the commands before it have started.
    preparation: Option<Preparation>,
}

impl Downloads {
    /// Takes over a command if it concerns a line that may download. Returns whether it did.
    pub(crate) fn hold(
        &mut self,
        command: &TerminalCommand,
        run: Option<&Run>,
        out: &mut Outbox,
    ) -> bool {
        let Some(run) = run else { return false };
        if !self.is_enabled {
            return false;
        }

        let held = &mut self.commands;
        match command {
            TerminalCommand::Run { id, line }
                if !held.is_empty() || run.cluster().may_download(line) =>
            {
                held.push_back(HeldCommand { id: *id, line: line.clone(), preparation: None });
            }
            TerminalCommand::Interrupt { id } if held.iter().any(|command| command.id == *id) => {
                held.retain(|command| command.id != *id);
                out.push(printed::ended(*id));
            }
            _ => return false,
        }
        true
    }

    /// Takes the first held command, once its downloads have arrived. The workspace gets those, to log
    /// them just before the command.
    pub fn take_prepared_command(
        &mut self,
        workspace: &mut Workspace,
        run: &Run,
        out: &mut Outbox,
    ) -> Option<TerminalCommand> {
        let Downloads { client, commands, .. } = self;
        let HeldCommand { line, preparation, .. } = commands.front_mut()?;
        let preparation = preparation.get_or_insert_with(|| {
            client.resolver.expire();
            Preparation::default()
        });

        let files = workspace.inputs_for_trial(line, run);
        let course = opened_course(run.live()).map(|course| &*course.listing);
        let mut fetch = |name: &str| match workspace.downloaded_file(name) {
            Some(text) => Some(Ok(text)),
            None => client.fetch_in_course(name, course, out),
        };
        if !preparation.advance(run.cluster(), line, &files, &mut fetch) {
            return None;
        }

        out.notices(preparation.failed_file().map(|(name, error)| explain_download(name, error)));
        workspace.set_due_downloads(preparation.inputs(run.cluster()));

        let HeldCommand { id, line, .. } = commands.pop_front()?;
        Some(TerminalCommand::Run { id, line })
    }
}
