//! Executes the page's commands against a cluster, and routes their output.

use cluster::report::Report;
use cluster::{Command as Input, Fault, TerminalOutput};
use i18n::t;
use protocol::{Command, DecisionId, FROM, LessonCommand, LogLine, Message, View};
use scenario::{Share, ViewSpec};

use super::Frames;
use crate::browser::Browser;
use crate::decisions::LINKED_VIEWS;
use crate::requests::RecentRequests;
use crate::run::{OutputTarget, Run};
use crate::scene::COMMAND_ID_MIN;
use crate::workspace::Workspace;
use crate::{actions, apply, downloads, faults, feed, terminal};

/// Converts a page command to a cluster input. Returns `None` for commands that aren't one.
pub(crate) fn input(command: &Command) -> Option<Input> {
    Some(match command {
        Command::Apply { yaml } => Input::Apply(yaml.as_str().into()),
        Command::Terminal(command) => return terminal::input(command),
        Command::Fault(fault) => Input::Fault(faults::of_page(fault)?),
        Command::Request { from, url } => {
            Input::Request { from: sender(from).into(), url: url.as_str().into() }
        }
        _ => return None,
    })
}

/// Converts a diagram key to the network's sender name: `namespace/pod`, a node, or empty for an
/// external client.
pub(crate) fn sender(from: &str) -> &str {
    match from.split_once('/') {
        Some(("pod" | "client", pod)) if pod.contains('/') => pod,
        Some(("node", node)) => node,
        _ => "",
    }
}

/// The parts of a [`Host`] that executing a command needs: the run and the outgoing messages.
pub(crate) struct CommandContext<'a> {
    pub(super) version: &'static str,
    pub(crate) run: &'a mut Run,
    pub(crate) out: &'a mut Vec<Message>,
    pub(super) frames: &'a mut Frames,
    pub(super) browser: &'a Browser,
    pub(crate) requests: &'a mut RecentRequests,
    pub(crate) workspace: &'a mut Workspace,
}

impl CommandContext<'_> {
    pub(super) fn apply(&mut self, yaml: &str, input: Input) {
        let problems =
            editor::scenario_problems(yaml).unwrap_or_else(|| editor::syntax_problems(yaml));
        if !problems.is_empty() {
            self.out.push(Message::Applied { lines: Vec::new(), problems });
            return;
        }
        let session = self.run.cluster.sessions();
        self.run.running_commands.insert(session, OutputTarget::Editor(yaml.into(), Vec::new()));
        self.change(input, None);
        self.expect_subject(session);
        self.printed();
    }

    /// Executes a cluster input, and notifies the page if it made a change that can be traced in
    /// Follow mode.
    pub(crate) fn change(&mut self, input: Input, line: Option<u32>) {
        let number = self.run.command(input);
        if self.run.suspended.is_some() {
            return;
        }
        if let (Some(..COMMAND_ID_MIN), Some(player)) = (line, &mut self.run.scene) {
            player.user_commands.push(number);
        }

        if actions::has_written(&self.run.cluster, number)
            && let Some(action) = self.run.branch_state.actions.last()
        {
            let at = feed::micros(action.at);
            let text = t!("user-action-log-line", action = action.text());
            self.frames.announce(LogLine { at, text, about: None, warning: false });
            self.out.push(Message::Changed { line, number, at });
        }
    }

    /// Routes the output of shell sessions to the terminal or the editor.
    pub(crate) fn printed(&mut self) {
        self.report_presence();
        self.send_edits();
        let is_live = self.run.suspended.is_none();
        for mut output in self.run.cluster.take_printed() {
            if output.opens_resources {
                self.open_resources(&mut output);
            }
            if let Some(format) = output.problems {
                self.run.answer_problems(&mut output, format);
            }
            if is_live {
                self.run.branch_state.outputs.add(&output);
            }
            self.count_workloads(output.session, &output.reports, output.done.is_some());
            self.report_subject(&output);
            match self.run.running_commands.get_mut(&output.session) {
                Some(OutputTarget::Line(id)) => {
                    let id = *id;
                    self.out.push(terminal::printed(&self.run.cluster, id, &output));
                    if id < COMMAND_ID_MIN {
                        self.out.extend(terminal::paged(&output));
                        self.run.mark_late_change();
                    }
                    let expects_refusals = self.expects_refusals(&output);
                    match output.asked {
                        Some(asked) => self.asked(id, *asked),
                        None => self.report_container_request(),
                    }
                    self.link_decisions(id, expects_refusals);
                }
                Some(OutputTarget::Editor(yaml, reports)) => {
                    reports.extend(output.reports);
                    if output.done.is_some() {
                        let (lines, problems) = apply::outcome(yaml, reports, &self.run.cluster);
                        self.out.push(Message::Applied { lines, problems });
                    }
                }
                None if is_live => match self.run.background_commands.get(&output.session) {
                    Some(id) => self.out.push(terminal::printed(&self.run.cluster, *id, &output)),
                    None => self.run.attaching.keep(&output, &self.run.cluster),
                },
                None => {}
            }
            if output.done.is_some()
                && let Some(OutputTarget::Line(id)) =
                    self.run.running_commands.remove(&output.session)
                && is_live
            {
                self.run.background_commands.insert(output.session, id);
            }
        }

        if is_live {
            let cluster = &self.run.cluster;
            self.run.background_commands.retain(|session, _| !cluster.has_session_ended(*session));
            self.attach_commands();
        }
    }

    /// Returns whether `output` is from kubectl or Helm, and has no error. Both send requests that
    /// normally fail, such as to delete an object that may be left over.
    fn expects_refusals(&self, output: &TerminalOutput) -> bool {
        let commands = self.run.cluster.invocations().of_session(output.session);
        commands.iter().any(|record| record.invocation.is_api_client())
            && output.done.is_none_or(|code| code == 0)
            && output.reports.iter().all(|report| !matches!(report, Report::Error(_)))
    }

    /// Links a command that has just printed to the API server's refusal of its request, or to the
    /// path of a request that it sent from a container.
    fn link_decisions(&mut self, line: u32, expects_refusals: bool) {
        // A command in the past runs on a copy that history doesn't have.
        if self.run.copy_ends().is_some() {
            return;
        }

        for view in LINKED_VIEWS {
            let Some(position) = self.run.decisions.take_new(&self.run.cluster, view) else {
                continue;
            };
            if view == View::ApiServer && expects_refusals {
                continue;
            }

            let decision =
                DecisionId { view, at: feed::micros(position.at), number: position.number };
            self.out.push(Message::Decided { line, decision });
        }
    }

    /// Tells the page when one of its commands ends after creating several workloads.
    fn count_workloads(&mut self, session: usize, reports: &[Report], is_done: bool) {
        let before = self.run.created_workloads.remove(&session).unwrap_or(0);
        let created = before + apply::created_workloads(reports);
        if created == 0 || !self.run.running_commands.contains_key(&session) {
            return;
        }
        if !is_done {
            self.run.created_workloads.insert(session, created);
        } else if created > 1 && !self.run.is_scripted() {
            self.out.push(Message::WorkloadsCreated);
        }
    }

    pub(super) fn fault(&mut self, fault: Fault) {
        let text = faults::describe(&fault);
        if self.run.scene.is_some() {
            // The scene's last command would otherwise seem to have caused what follows.
            let line = format!("# {text}");
            self.out.push(Message::Terminal(protocol::TerminalMessage::Echo { line }));
        }

        let at = feed::micros(self.run.cluster.now());
        self.frames.announce(LogLine { at, text, about: None, warning: true });
        self.change(Input::Fault(fault), None);
    }

    pub(super) fn share(&mut self, from_start: bool, view: Option<ViewSpec>) {
        let start = Share::new(self.run.origin.clone());
        if self.run.branch_state.session.is_some() {
            let link = start.short().unwrap_or_else(|| start.to_fragment());
            self.out.push(Message::Class(protocol::ClassMessage::LessonLink(link)));
        }

        if !from_start {
            let cluster = self.browser.cluster_to_share(&self.run.cluster);
            let share = Share { view, ..self.run.share_at(&cluster) };
            return self.run.send_link(share, self.version, self.out);
        }

        let course = downloads::opened_course(self.run.live());
        let address =
            course.and_then(|course| downloads::class_address(self.workspace, &course.directory));
        let (fragment, file) = match address {
            Some(address) => (format!("{FROM}{address}"), None),
            None => (self.run.link_to_start(), self.run.shared_file(&start, self.version)),
        };
        self.out.push(Message::Share { fragment, file, moment: None });
    }

    pub(super) fn lesson(&mut self, command: &LessonCommand) {
        let now = self.run.cluster.now();
        match command {
            // These replace the run or set its clock, so the host handles them.
            LessonCommand::Start(_)
            | LessonCommand::Again
            | LessonCommand::Anew
            | LessonCommand::Skip
            | LessonCommand::FastForward => {}
            LessonCommand::Hint => {
                self.run.reveal_hint();
                // The next refresh sends the hint. The state below has no goal markers, so their
                // legend would disappear, come back and push the hint out of view.
                return;
            }
            LessonCommand::Predict(key) => {
                if let Some(session) = &mut self.run.branch_state.session {
                    session.predict(key);
                }
            }
            LessonCommand::Submit { name, locks } => {
                self.out.push(match self.run.submission_code(name, *locks, self.version) {
                    Ok(code) => Message::Submission { code },
                    Err(text) => Message::Notice { text },
                });
            }
            LessonCommand::Leave => {
                self.run.branch_state.session = None;
                self.run.locked_lesson = None;
            }
            LessonCommand::Return => self.run.return_to_lesson(),
            LessonCommand::Next => {
                if let Some(session) = &mut self.run.branch_state.session {
                    session.next(now);
                }
            }
            LessonCommand::Answer(option) => self.run.answer_quiz(*option as usize),
        }

        let state =
            self.run.branch_state.session.as_ref().map(|session| Box::new(session.state(now)));
        self.out.push(Message::Lesson(state));
    }
}
