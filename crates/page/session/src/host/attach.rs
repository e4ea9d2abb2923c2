//! Attaches the page's terminal to commands that run although the page didn't start them.
//!
//! A replay starts every command of its log again, and another branch has commands of its own. The
//! host doesn't list those occasions. Whenever it routes output, it looks for a running command
//! that has no place in the terminal. Attaching only observes, so the log doesn't change.

use base::BTreeMap;
use cluster::{Cluster, RunningSession, TerminalOutput};
use i18n::t;
use protocol::{AttachedCommand, Command, Message, TerminalCommand, TerminalMessage};

use super::{CommandContext, Host};
use crate::run::{OutputTarget, Run};
use crate::terminal;

/// The ID of a run's first attached command. The page counts its own from 1, and those of figures
/// and scenes are higher still.
const ID_MIN: u32 = 1 << 29;
/// How much of a command's earlier output is kept for a terminal that has none of it.
const BACKLOG_BYTES_MAX: usize = 8 << 10;

/// What a run needs to attach its commands.
#[derive(Default)]
pub(crate) struct Attaching {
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
    pub(crate) fn keep(&mut self, output: &TerminalOutput, cluster: &Cluster) {
        if cluster.has_session_ended(output.session) {
            return;
        }

        let backlog = self.backlogs.entry(output.session).or_default();
        if output.fresh {
            backlog.clear();
        }
        backlog.extend([output.job_notice.as_str(), output.text.as_str()]);

        // A cut within a line could separate a credential from the name that reveals it.
        if let Some(surplus) = backlog.len().checked_sub(BACKLOG_BYTES_MAX) {
            let newline = backlog.bytes().skip(surplus).position(|byte| byte == b'\n');
            backlog.drain(..newline.map_or(backlog.len(), |at| surplus + at + 1));
        }
    }
}

impl CommandContext<'_> {
    /// Gives each running command of the live cluster that lacks an ID a new one, and tells the page.
    pub(super) fn attach_commands(&mut self) {
        let run = &mut *self.run;
        // A scene shows the commands of its script itself.
        if run.is_fast_forwarding() || run.is_scripted() {
            return;
        }

        let mut commands = Vec::new();
        for (running, line) in run.cluster.running_lines() {
            if !run.is_attached(&running) {
                commands.push(run.attach(&running, line.to_string()));
            }
        }
        run.attaching.backlogs.clear();

        let is_first_report = !std::mem::replace(&mut run.attaching.has_reported, true);
        if is_first_report {
            run.attaching.has_opened_with_reader = commands.iter().any(|it| it.reads.is_some());
        }
        if is_first_report || !commands.is_empty() {
            self.out.push(Message::Terminal(TerminalMessage::Attached(commands)));
        }
    }
}

impl Host {
    /// Refuses the lines that the user typed while the run opened, if a command there reads input.
    /// An `rm` that was meant for a Pod's shell must not run in the terminal's own.
    pub(super) fn refuse_early_lines(&mut self) {
        let Some(run) = &mut self.run else { return };
        if !std::mem::take(&mut run.attaching.has_opened_with_reader) {
            return;
        }

        self.waiting.retain(|command| match command {
            Command::Terminal(TerminalCommand::Run { id, .. }) if *id < ID_MIN => {
                self.out.push(terminal::refused(*id, t!("open-line-before-session")));
                false
            }
            _ => true,
        });
    }
}

impl Run {
    /// Returns whether the terminal shows a session's output and, unless it's a job, can interrupt it.
    fn is_attached(&self, running: &RunningSession) -> bool {
        let session = running.session;
        self.running_commands.contains_key(&session)
            || (running.is_background && self.background_commands.contains_key(&session))
            || self.beside.futures().is_some_and(|futures| futures.shows_other_output(session))
    }

    fn attach(&mut self, running: &RunningSession, line: String) -> AttachedCommand {
        let RunningSession { session, is_background, .. } = *running;
        let id = ID_MIN + self.attaching.attached_count;
        self.attaching.attached_count += 1;
        // The replay's requests aren't this command's latest ones.
        self.decisions.skip_earlier(&self.cluster);

        let mut reads = None;
        if is_background {
            self.background_commands.insert(session, id);
        } else {
            self.background_commands.remove(&session);
            self.running_commands.insert(session, OutputTarget::Line(id));
            reads = terminal::reads(self.cluster.question(session), running.reads);
        }

        let text = self.attaching.backlogs.remove(&session).unwrap_or_default();
        AttachedCommand { id, line, text, reads, is_background }
    }
}
