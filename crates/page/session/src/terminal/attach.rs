//! Attaches the page's terminal to commands that run although the page didn't start them.
//!
//! A replay starts every command of its log again, and another branch has commands of its own. The
//! host doesn't list those occasions. Whenever it routes output, it looks for a running command
//! that has no place in the terminal. Attaching only observes, so the log doesn't change.

use std::collections::VecDeque;

use base::BTreeMap;
use cluster::{Cluster, RunningSession, TerminalOutput};
use i18n::t;
use protocol::{AttachedCommand, Command, Message, TerminalCommand, TerminalMessage};

use super::{OutputTarget, TerminalContext, Terminals};
use crate::observe::outputs::line_boundary;
use crate::observe::printed;
use crate::outbox::Outbox;

/// The ID of a run's first attached command. The page counts its own from 1, and those of figures
/// and scenes are higher still.
const ID_MIN: u32 = 1 << 29;
/// How much of a command's earlier output is kept for a terminal that has none of it.
const BACKLOG_BYTES_MAX: usize = 8 << 10;

/// What a run needs to attach its commands.
#[derive(Default)]
pub(super) struct Attaching {
    /// The latest output of the running sessions that have no place in the terminal yet.
    backlogs: BTreeMap<usize, String>,
    attached_count: u32,
    /// Whether the page has been told which commands were running when the run opened.
    has_reported: bool,
    /// Whether one of those reads input, until the lines that waited for the run have been refused.
    has_opened_with_reader: bool,
}

impl Attaching {
    /// Keeps output that has no place in the terminal yet.
    pub(super) fn keep(&mut self, output: &TerminalOutput, cluster: &Cluster) {
        if cluster.has_session_ended(output.session) {
            return;
        }

        let backlog = self.backlogs.entry(output.session).or_default();
        if output.fresh {
            backlog.clear();
        }
        backlog.extend([output.job_notice.as_str(), output.text.as_str()]);

        if let Some(surplus) = backlog.len().checked_sub(BACKLOG_BYTES_MAX) {
            backlog.drain(..line_boundary(backlog, surplus));
        }
    }
}

impl TerminalContext<'_> {
    /// Gives each running command of the live cluster that lacks an ID a new one, and tells the page.
    pub(super) fn attach_commands(&mut self) {
        // A scene shows the commands of its script itself.
        if self.run.is_fast_forwarding() || self.run.is_scripted() {
            return;
        }

        let mut commands = Vec::new();
        for (running, line) in self.run.cluster().running_lines() {
            if !self.is_attached(&running) {
                commands.push(self.attach(&running, line.to_string()));
            }
        }

        let attaching = &mut self.terminals.attaching;
        attaching.backlogs.clear();
        let is_first_report = !std::mem::replace(&mut attaching.has_reported, true);
        if is_first_report {
            attaching.has_opened_with_reader =
                commands.iter().any(|command| command.reads.is_some());
        }
        if is_first_report || !commands.is_empty() {
            self.out.push(Message::Terminal(TerminalMessage::Attached(commands)));
        }
    }

    /// Returns whether the terminal shows a session's output and, unless it's a job, can interrupt it.
    fn is_attached(&self, running: &RunningSession) -> bool {
        let session = running.session;
        self.terminals.running.contains_key(&session)
            || (running.is_background && self.terminals.background.contains_key(&session))
            || self.run.futures().is_some_and(|futures| futures.shows_other_output(session))
    }

    fn attach(&mut self, running: &RunningSession, line: String) -> AttachedCommand {
        let RunningSession { session, is_background, .. } = *running;
        let id = ID_MIN + self.terminals.attaching.attached_count;
        self.terminals.attaching.attached_count += 1;
        // The replay's requests aren't this command's latest ones.
        self.run.skip_earlier_decisions();

        let mut reads = None;
        if is_background {
            self.terminals.background.insert(session, id);
        } else {
            self.terminals.background.remove(&session);
            self.terminals.running.insert(session, OutputTarget::Line(id));
            reads = printed::reads(self.run.cluster().question(session), running.reads);
        }

        let text = self.terminals.attaching.backlogs.remove(&session).unwrap_or_default();
        AttachedCommand { id, line, text, reads, is_background }
    }
}

impl Terminals {
    /// Refuses the lines that the user typed while the run opened, if a command there reads input.
    /// An `rm` that was meant for a Pod's shell must not run in the terminal's own.
    pub fn refuse_early_lines(&mut self, waiting: &mut VecDeque<Command>, out: &mut Outbox) {
        if !std::mem::take(&mut self.attaching.has_opened_with_reader) {
            return;
        }

        waiting.retain(|command| match command {
            Command::Terminal(TerminalCommand::Run { id, .. }) if *id < ID_MIN => {
                out.push(printed::refused(*id, t!("open-line-before-session")));
                false
            }
            _ => true,
        });
    }
}
