//! Routes an input to its cluster: the live one, a copy of the past or a new branch.

use protocol::{BrowserCommand, Command, TerminalCommand};

use super::{Host, RunState};
use crate::run::ChangeAuthor;
use crate::terminal;

impl Host {
    /// Runs a terminal command, once any downloads that it needs have arrived.
    pub(super) fn route_terminal(&mut self, command: TerminalCommand, wall: f64) {
        if self.downloads.hold(&command, self.run.as_ref(), &mut self.out) {
            self.start_held_commands(wall);
        } else {
            self.execute_input(Command::Terminal(command), wall);
        }
        self.send_files();
    }

    /// Starts the held commands, in order, as far as their downloads have arrived.
    pub(super) fn start_held_commands(&mut self, wall: f64) {
        while let Some(run) = &self.run
            && let Some(command) =
                self.downloads.take_prepared_command(&mut self.state.workspace, run, &mut self.out)
        {
            self.execute_input(Command::Terminal(command), wall);
            // In the past, the command may have run twice: on a copy, and then on a new branch.
            self.state.workspace.set_due_downloads(Vec::new());
            self.out.request_save();
        }
    }

    pub(super) fn route_browser(&mut self, command: BrowserCommand) {
        let Some(run) = &mut self.run else { return };
        let RunState { browser, requests, timeline, .. } = &mut self.state;
        if browser.handle(command, run, requests, &mut self.out) {
            timeline.cancel_timer_lookahead();
        }
    }

    /// Executes a command that may be an input of the cluster. In the past, one that changes something
    /// starts a branch.
    pub(super) fn execute_input(&mut self, command: Command, wall: f64) {
        let input = terminal::input(&command);
        if input.is_none() && !matches!(command, Command::Lesson(_)) {
            return self.act(command);
        }

        let is_in_past = self.with_timeline(wall, |timeline| timeline.prepare_for_input());
        if is_in_past
            && input.is_some()
            && self.with_terminal(|terminal| terminal.try_read_only(&command))
        {
            return;
        }
        self.with_timeline(wall, |timeline| {
            match &input {
                Some(input) if is_in_past => timeline.fork_for(input),
                _ => timeline.return_to_present(),
            }
            timeline.resume_for_input();
        });

        let Some(run) = &mut self.run else { return };
        run.note_user_input();
        if !run.run_for_other_side(&command, &mut self.out) {
            self.act(command);
        }
    }

    /// Executes a command against the displayed cluster, and notes whether it was an action.
    pub(super) fn act(&mut self, command: Command) {
        let Some(run) = &mut self.run else { return };
        let last_action = run.actions().last().map(|action| action.number);

        // Any of these commands can log an input or share the run, and a replay must agree with it.
        run.finish_instant();
        match command {
            Command::Share { from_start } => self.share(from_start),
            Command::Inspect(key) => self.view.inspect(key),
            Command::Lesson(command) => {
                self.state.lesson.handle(&command, run, self.version, &mut self.out)
            }
            command => self.with_terminal(|terminal| terminal.execute(command)),
        }

        let Some(run) = &mut self.run else { return };
        if run.actions().last().map(|action| action.number) > last_action {
            run.mark_improvised();
            run.mark_change(ChangeAuthor::User);
            run.send_branches(&mut self.out);
        }
        self.view.send_question(run, &mut self.out);
        self.out.request_refresh();
    }
}
