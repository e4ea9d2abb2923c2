//! Serves the prompts of running commands: completions, the history, and the report that a user is there.

use cluster::Command as Input;
use protocol::{Completion, Message, TerminalMessage};

use super::{SCENE_ID_MIN, TerminalContext, Terminals};
use crate::run::Run;

impl TerminalContext<'_> {
    /// Sends the prompt's context and namespace.
    pub(crate) fn send_prompt(&mut self) {
        let (context, namespace) = self.run.cluster().terminal_context();
        self.out.push(Message::Terminal(TerminalMessage::Prompt {
            context: context.to_string(),
            namespace: namespace.to_string(),
        }));
    }

    /// Sends the tab completions for a line of the terminal's own shell.
    pub(super) fn complete(&mut self, id: u32, line: &str) {
        let mut copy = self.workspace.for_completion(line, self.run);
        let found = copy.as_mut().unwrap_or(self.run.cluster_mut()).complete(line);
        self.send_choices(id, found.from, found.choices);
    }

    /// Sends the tab completions for a line of a running command's shell.
    pub(super) fn complete_input(&mut self, id: u32, command: u32, line: &str) {
        let session = self.session_of(command);
        let found = session.map(|session| self.run.cluster().complete_input(session, line));
        let found = found.unwrap_or_default();
        self.send_choices(id, found.from, found.choices);
    }

    /// Sends the history of a running command's shell, or with `None` the terminal's.
    pub(super) fn send_history(&mut self, id: u32, command: Option<u32>) {
        let session = command.and_then(|command| self.session_of(command));
        if command.is_some() && session.is_none() {
            return self.send_choices(id, 1, Vec::new());
        }

        let history = self.run.cluster().shell_history(session);
        let lines = history.lines.iter().map(|line| (line.to_string(), String::new()));
        self.send_choices(id, history.dropped + 1, lines.collect());
    }

    /// Answers request `id` with choices, each of which is a text and a hint.
    fn send_choices(&mut self, id: u32, from: usize, choices: Vec<(String, String)>) {
        let choices = choices.into_iter().map(|(text, hint)| Completion { text, hint }).collect();
        let from = from as u32;
        self.out.push(Message::Terminal(TerminalMessage::Completions { id, from, choices }));
    }

    /// Lets the page's commands ask their questions.
    pub(super) fn report_presence(&mut self) {
        while let Some((id, input)) = self.terminals.presence_report(self.run) {
            self.run.finish_instant();
            self.out.notices(self.workspace.hand_over_for_input(&input, self.run));
            self.enter(input, Some(id));
        }
    }
}

impl Terminals {
    /// Returns the ID of a command that waits to learn if a user is there, and the input that says so.
    pub fn presence_report(&self, run: &Run) -> Option<(u32, Input)> {
        // A copy of the past is discarded, so its commands can't wait.
        if !run.is_live() {
            return None;
        }

        self.running.iter().find_map(|(session, target)| {
            // A scene's commands run as they do in a replay, without a user.
            let id = target.id().filter(|id| *id < SCENE_ID_MIN)?;
            Some((id, run.cluster().presence_report(*session)?))
        })
    }
}

#[cfg(test)]
mod tests {
    use protocol::{Command, TerminalCommand};

    use crate::tests::page::running;

    #[test]
    fn ssh_completes_the_names_of_nodes() {
        let mut cluster = cluster::Cluster::new(cluster::Config { nodes: 1, ..Default::default() });
        cluster.run_for(base::Duration::secs(10));
        assert_eq!(cluster.complete("ssh no").choices[0].0, "node-1");
    }

    #[test]
    fn a_question_is_asked_even_if_the_clock_jumps() {
        let mut page = running();
        page.run("touch a; sleep 1; rm -iv a");
        page.tick(20_000.0);
        page.until("the question", |page| page.terminal.ends_with("rm: remove 'a'? "));

        page.send(Command::Terminal(TerminalCommand::Input { id: 1, text: "y\n".into() }));
        page.until("the removal", |page| page.terminal.ends_with("removed 'a'\n"));
    }
}
