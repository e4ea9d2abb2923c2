//! Plays one command: prepares it as a student would, runs it unless something prevents that, and
//! judges the result.

use base::path::base_name;
use cluster::report::ErrorKind;
use i18n::t;
use protocol::{CommandReport, CommandResult, Finding};

use super::actions::{Action, Expectation, Step};
use super::attempt::Attempt;
use super::command_kind::{changes_state, ends_cluster, needs_cloud, starts_cluster};
use super::result::{self, Judgment};
use super::stand_in::names_stand_in;
use super::student::{self, Line};
use super::{Check, finding, missing_file, output};
use crate::commands::{self, Interaction};
use crate::files::Files;

/// How many obstacles the check removes for one command.
const RECOVERIES_MAX: usize = 3;

impl Check {
    /// Runs a command, unless it needs the student or a file that couldn't be read.
    pub(super) fn play(
        &mut self,
        command: &str,
        step: &Step,
        unread_input: Option<&String>,
        attempt: &mut Attempt,
    ) -> (Judgment, Finding) {
        self.output.clear();
        self.count_placeholders(command);

        let command = self.student.fill_in_namespace(command, &mut self.player);
        let mut command = command.as_str();
        if let Some(name) = commands::edited_file(command) {
            self.student_files.insert(base_name(&name).to_owned());
        }

        let later_steps = &attempt.plan.steps[attempt.position..];
        if self.student.clone_course(command, later_steps, &self.files, &mut self.player) {
            // The rest of the line is judged like any other command.
            let Some((_, rest)) = command.split_once("&&") else {
                return (Judgment::new(CommandResult::Ran, ""), Finding::None);
            };
            command = rest.trim();
        }

        if !self.player.is_in_shell() {
            self.student.define_variables(command, &mut self.player);
        }

        let written = Line::new(command);
        let has_blanks = written.interaction == Some(Interaction::Placeholder);
        let can_fill = has_blanks && !(step.is_optional() && changes_state(command));
        let filled = can_fill.then(|| self.student.fill_in(command, &mut self.player)).flatten();
        let line = filled.unwrap_or(written);

        let unread = unread_input.map(|message| (message.clone(), Finding::Student));
        if let Some((detail, finding)) = unread.or_else(|| self.obstacle(&line, later_steps)) {
            self.player.skip(command);

            // No value for its placeholders would make a cloud tool work.
            let finding = if needs_cloud(command) { Finding::RealCluster } else { finding };
            return (Judgment::new(CommandResult::NotRun, &detail), finding);
        }

        self.student.next_manifest = match later_steps.first().map(|next| &next.action) {
            Some(Action::Show(text)) => Some(text.clone()),
            _ => None,
        };
        let judgment = self.run(&line, step);
        self.student.remember(&line.text);

        if judgment.result == CommandResult::Ran
            && finding::should_have_failed(command, step, &self.output)
        {
            let is_invented = names_stand_in(&commands::words(command), &self.player)
                && !output::shows_stand_in(&self.output);
            let (detail, finding) = match (is_invented, attempt.has_open_task) {
                (true, _) => (t!("course-check-no-failure-stand-in"), Finding::RealCluster),
                (false, true) => (t!("course-check-no-failure"), Finding::Unclear),
                (false, false) => (t!("course-check-no-failure"), Finding::Failure),
            };
            return (Judgment::new(CommandResult::Ran, detail), finding);
        }

        if judgment.result == CommandResult::Ran
            && step.shows_table
            && output::is_empty_list(&self.output)
        {
            return (
                Judgment::new(CommandResult::Ran, t!("course-check-empty-list")),
                Finding::Unclear,
            );
        }

        let context = finding::Context {
            reports: &self.reports,
            files: &self.files,
            prose: &attempt.plan.prose,
            has_open_task: attempt.has_open_task,
        };
        let finding =
            finding::of(&line.text, step, &judgment, &self.output, &context, &mut self.player);

        // The student might have chosen another Pod or node.
        attempt.has_open_task |= has_blanks && changes_state(command) && !command.contains('=');

        if has_blanks && matches!(finding, Finding::Failure | Finding::Unclear) {
            let judgment = Judgment::new(CommandResult::NotRun, t!("course-check-placeholder"));
            return (judgment, Finding::Student);
        }

        if matches!(finding, Finding::Failure | Finding::Unclear)
            && student::lacks_variable(command, &mut self.player)
        {
            let is_needed = changes_state(command);
            return (judgment, if is_needed { Finding::Unclear } else { Finding::Student });
        }
        (judgment, finding)
    }

    /// Returns why the check doesn't run a command.
    fn obstacle(&self, line: &Line, later_steps: &[Step]) -> Option<(String, Finding)> {
        let command = line.text.as_str();
        if terminal::paste::script(command).is_ok_and(|script| script.is_empty()) {
            return Some((t!("course-check-ignored").into(), Finding::Harmless));
        }

        // A list of commands shows how to delete the cluster, and then goes on using it.
        let mut later = later_steps.iter().filter_map(Step::command);
        let needs_cluster = |it: &&str| starts_cluster(it) || it.starts_with("kubectl ");
        if ends_cluster(command) && later.find(needs_cluster).is_some_and(|it| !starts_cluster(it))
        {
            return Some((t!("course-check-keeps-cluster").into(), Finding::Harmless));
        }

        // A context with made-up credentials would lock the student out.
        let earlier = self.reports.last().map_or(&[][..], |report| &report.commands);
        if command.contains(" config use-context ") && earlier.iter().any(sets_sample_access) {
            return Some((t!("course-check-sample-context").into(), Finding::Harmless));
        }

        let detail = match line.interaction {
            Some(Interaction::Placeholder) => t!("course-check-placeholder").into(),
            Some(Interaction::Editor) => t!("course-check-editor").into(),
            _ if command.starts_with("read ") && !command.contains('<') => {
                t!("course-check-input").into()
            }
            _ => {
                let name = commands::applied_file(command)?;
                if !self.student_files.contains(base_name(&name)) || self.player.has_file(&name) {
                    return None;
                }
                t!("course-check-student-file", name)
            }
        };
        Some((detail, Finding::Student))
    }

    /// Runs a command, and runs it again after removing an obstacle that wouldn't stop a student.
    fn run(&mut self, line: &Line, step: &Step) -> Judgment {
        let mut command = line.text.clone();
        let mut outcome = self.player.run(&command, line.interaction);
        let mut judgment = result::judge(&command, &outcome);

        for _ in 0..RECOVERIES_MAX {
            // The solution of a broken manifest would hide the error that the text is about.
            let is_intended = step.expectation == Expectation::Failure
                || step.expectation == Expectation::PossibleFailure
                    && matches!(&judgment.kind, ErrorKind::Rejected(it) if it.reason != "NotFound");
            let has_error =
                matches!(judgment.result, CommandResult::Failed | CommandResult::NeedsRealCluster);
            if !has_error || is_intended || self.player.is_in_shell() {
                break;
            }

            let next = self.student.recover(&command, &judgment, &self.files, &mut self.player);
            let Some(next) = next else { break };

            command = next;
            self.player.begin_section();
            outcome = self.player.run(&command, line.interaction);
            judgment = result::judge(&command, &outcome);
        }
        self.output = outcome.output;

        if judgment.result != CommandResult::Failed {
            return judgment;
        }
        if !self.player.is_in_shell()
            && let Some(name) =
                missing_file::find(&command, &judgment.detail, &judgment.kind, self.files.paths())
        {
            return Judgment::new(CommandResult::NotRun, &t!("course-check-missing-file", name));
        }
        if matches!(&judgment.kind, ErrorKind::Rejected(it) if student::is_blank(&it.name)) {
            return Judgment::new(CommandResult::NotRun, t!("course-check-placeholder"));
        }
        if self.lacks_image_or_container(&judgment.kind) {
            return Judgment::new(CommandResult::NotRun, t!("course-check-missing-image"));
        }
        judgment
    }

    /// Returns whether an error of Docker follows from an earlier command that the check couldn't run.
    fn lacks_image_or_container(&self, error: &ErrorKind) -> bool {
        let mut earlier = self.reports.iter().flat_map(|report| &report.commands);
        *error == ErrorKind::MissingDockerObject
            && earlier.any(|report| {
                matches!(report.result, CommandResult::NotRun | CommandResult::NeedsRealCluster)
                    && matches!(
                        commands::words(&report.command)[..],
                        ["docker" | "podman" | "docker-compose", ..]
                    )
            })
    }
}

/// Returns whether a command writes an example of a server or a credential to the kubeconfig.
fn sets_sample_access(report: &CommandReport) -> bool {
    let has = |parts: &[&str]| parts.iter().any(|part| report.command.contains(part));
    let is_literal = has(&["--token", "--password", "1.2.3.4", "example.com"]) && !has(&["$", "`"]);
    has(&[" set-credentials ", " set-cluster "])
        && (is_literal || report.finding == Finding::Student)
}
