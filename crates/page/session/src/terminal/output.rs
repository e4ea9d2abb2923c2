//! Routes the output of shell sessions to the terminal or the editor.

use cluster::report::Report;
use cluster::{Command as Input, EditRequest, ProblemsFormat, TerminalOutput};
use i18n::t;
use protocol::{DecisionId, Message, TerminalMessage, View};

use super::{OutputTarget, SCENE_ID_MIN, TerminalContext};
use crate::observe::decisions::LINKED_VIEWS;
use crate::observe::{apply, feed, printed, problems};

impl TerminalContext<'_> {
    /// Sends what the displayed cluster's shell sessions have printed since the last call.
    pub fn route_output(&mut self) {
        self.report_presence();
        self.send_edits();
        for output in self.run.cluster_mut().take_printed() {
            self.route(output);
        }

        if self.run.is_live() {
            let cluster = self.run.cluster();
            self.terminals.background.retain(|session, _| !cluster.has_session_ended(*session));
            self.attach_commands();
        }
    }

    fn route(&mut self, mut output: TerminalOutput) {
        let is_live = self.run.is_live();
        let session = output.session;
        let is_done = output.done.is_some();

        self.open_resources(&mut output);
        self.answer_problems(&mut output);
        if is_live {
            self.run.outputs_mut().add(&output);
        }
        self.count_workloads(session, &output.reports, is_done);
        self.report_subject(&output);

        let cluster = self.run.cluster();
        match self.terminals.displayed(self.run).get_mut(&session) {
            Some(&mut OutputTarget::Line(id)) => self.print(id, output),
            Some(OutputTarget::Editor(yaml, reports)) => {
                reports.extend(output.reports);
                if is_done {
                    let (lines, problems) = apply::outcome(yaml, reports, cluster);
                    self.out.push(Message::Applied { lines, problems });
                }
            }
            None if is_live => match self.terminals.background.get(&session) {
                Some(id) => self.out.push(printed::output(cluster, *id, &output)),
                None => self.terminals.attaching.keep(&output, cluster),
            },
            None => {}
        }

        // A command that has exited may still have background jobs.
        if is_done
            && let Some(OutputTarget::Line(id)) = self.running().remove(&session)
            && is_live
        {
            self.terminals.background.insert(session, id);
        }
    }

    /// Sends the output of the running terminal command `id`, and links it to its requests.
    fn print(&mut self, id: u32, output: TerminalOutput) {
        self.out.push(printed::output(self.run.cluster(), id, &output));
        if id < SCENE_ID_MIN {
            self.out.extend(printed::paged(&output));
            self.run.mark_late_change();
            // The editor covers the terminal, so nothing else shows that the change has failed.
            if output.reports.contains(&Report::EditReopened) {
                self.out.notice(t!("file-edit-rejected"));
            }
        }

        let expects_refusals = self.expects_refusals(&output);
        match output.asked {
            Some(asked) => self.requests.report_asked(id, *asked, self.run, self.out),
            None => self.requests.report_from_container(self.run, self.out),
        }
        self.link_decisions(id, expects_refusals);
    }

    /// Returns whether `output` is from kubectl or Helm, and has no error. Both send requests that
    /// normally fail, such as to delete an object that may be left over.
    fn expects_refusals(&self, output: &TerminalOutput) -> bool {
        let commands = self.run.cluster().invocations().of_session(output.session);
        commands.iter().any(|record| record.invocation.is_api_client())
            && output.done.is_none_or(|code| code == 0)
            && output.reports.iter().all(|report| !matches!(report, Report::Error(_)))
    }

    /// Links a command that has just printed to the API server's refusal of its request, or to the
    /// path of a request that it sent from a container.
    fn link_decisions(&mut self, line: u32, expects_refusals: bool) {
        // A command in the past runs on a copy that history doesn't have.
        if !self.run.is_live() {
            return;
        }

        for view in LINKED_VIEWS {
            let Some(position) = self.run.take_new_decision(view) else {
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
        let before = self.terminals.created_workloads.remove(&session).unwrap_or(0);
        let created = before + apply::created_workloads(reports);
        if created == 0 || !self.running().contains_key(&session) {
            return;
        }
        if !is_done {
            self.terminals.created_workloads.insert(session, created);
        } else if created > 1 && !self.run.is_scripted() {
            self.out.push(Message::WorkloadsCreated);
        }
    }

    /// Sends the files that the page's commands opened in the editor, and tells the commands that
    /// wait for it.
    fn send_edits(&mut self) {
        for request in self.run.cluster_mut().take_edits() {
            let EditRequest { session, waits, .. } = request;
            let Some(&OutputTarget::Line(id @ ..SCENE_ID_MIN)) = self.running().get(&session)
            else {
                continue;
            };
            // A copy of the past is discarded, so its commands can't wait.
            let command = (waits && self.run.is_live()).then_some(id);
            if command.is_some() {
                let text = cluster::EDITOR_OPENED.into();
                self.run.cluster_mut().command(Input::Input { session, text });
            }

            let program = Some(self.workspace.start_program(&request, command, self.run));
            let EditRequest { name, text, .. } = request;
            self.out.push(Message::Terminal(TerminalMessage::Edit { name, text, program }));
        }
    }

    /// Opens the Resources table and adds that to the output, if the user has entered the command on
    /// this page. A replayed command or a scene's opens nothing.
    fn open_resources(&mut self, output: &mut TerminalOutput) {
        if !output.opens_resources {
            return;
        }

        let id = match self.running().get(&output.session).map(OutputTarget::id) {
            Some(id) => id,
            None if self.run.is_live() => self.terminals.background.get(&output.session).copied(),
            None => None,
        };
        if id.is_some_and(|id| id < SCENE_ID_MIN) {
            output.text += "* Opened the Resources table.\n";
            self.out.push(Message::OpenResources);
        }
    }

    /// Replaces the output of `problems` with the list, or with the reason that it's hidden.
    pub(super) fn answer_problems(&mut self, output: &mut TerminalOutput) {
        if let Some(format) = output.problems {
            output.text = self.problems_text(output.session, format);
        }
    }

    fn problems_text(&mut self, session: usize, format: ProblemsFormat) -> String {
        // The output of a replayed command is about an earlier time, which the views have left.
        let is_awaited = self.running().contains_key(&session)
            || self.terminals.background.contains_key(&session);
        if !is_awaited {
            return format!("problems: {}\n", t!("problems-not-replayed"));
        }

        match self.run.reason_to_hide_problems() {
            Some(reason) => format!("problems: {reason}\n"),
            None => problems::print(&self.run.list_problems(), self.run.now(), format),
        }
    }
}
