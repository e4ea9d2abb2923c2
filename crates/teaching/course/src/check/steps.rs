//! Walks through a chapter's steps, and records each command and its assumptions in the report.

use base::Str;
use base::path::base_name;
use i18n::t;
use protocol::{CommandReport, CommandResult, Finding};

use super::actions::{Action, Role, Step};
use super::attempt::Attempt;
use super::command_kind::{changes_state, ends_cluster, views_application};
use super::result::{self, Judgment};
use super::stand_in::{exposing_services, names_stand_in};
use super::{Check, MEDIA_EXTENSIONS, add_new, output, starter, typo, wording};
use crate::commands;
use crate::files::{Files, has_extension};

impl Check {
    /// Takes the chapter's steps up to its next command. Returns false if there is none.
    pub(super) fn advance(&mut self, attempt: &mut Attempt) -> bool {
        while let Some(step) = attempt.plan.steps.get(attempt.position).cloned() {
            attempt.position += 1;
            match &step.action {
                Action::BeginSection => self.player.begin_section(),
                Action::Edit => attempt.has_open_task |= !step.is_optional(),
                Action::Save { name, text } => self.save(name, text, attempt),
                Action::Mention(command) if !self.can_apply(command) => {
                    self.student.enter_folder(command, &self.files, &mut self.player);
                    self.student.unused.push(step.action.clone());
                }
                Action::Show(_) => self.student.unused.push(step.action.clone()),
                Action::Run(command) | Action::Mention(command) => {
                    self.record(command, &step, attempt);
                    return true;
                }
            }
        }
        false
    }

    /// Plays a command, and adds it to the chapter's report.
    fn record(&mut self, command: &str, step: &Step, attempt: &mut Attempt) {
        if step.role != Role::Cleanup {
            attempt.uncleaned = None;
        } else if attempt.uncleaned.is_none() {
            attempt.uncleaned = Some(Box::new(self.player.clone()));
        }

        if !step.continues_block {
            attempt.is_block_held = step.needs_filling;
            let next = attempt.plan.steps.get(attempt.position);
            let is_block = next.is_some_and(|next| next.continues_block);
            attempt.hurried = is_block.then(|| Box::new(self.player.clone()));
        }

        let unread_inputs = self.player.unread_inputs(command);
        let (judgment, mut finding) = self.play(command, step, unread_inputs.first(), attempt);
        attempt.has_open_task |=
            finding == Finding::Student && !step.is_optional() && changes_state(command);

        if ends_cluster(command) && judgment.result == CommandResult::Ran {
            self.player.unreached_cleanup = attempt.is_block_held.then(|| command.into());
        }
        attempt.is_block_held |= matches!(finding, Finding::Student | Finding::Download);

        let index = attempt.command_nodes.len();
        attempt.command_nodes.push(step.node);
        self.observe_stand_ins(command, index, finding, attempt);

        let mut assumptions = self.take_help(command, step, judgment.result, attempt);
        attempt.observations.help.extend(assumptions.first().map(|note| (index, note.clone())));
        assumptions.extend(self.media_assumptions(command));
        assumptions.extend(self.player.take_assumptions());
        if finding == Finding::None
            && assumptions.iter().any(|it| output::assumes_idle_operator(it))
        {
            finding = Finding::RealCluster;
        }

        let Some(report) = self.reports.last_mut() else { return };
        for pod in &self.player.stuck_pods {
            if attempt.stuck_pods.iter().all(|(name, _)| *name != pod.name) {
                attempt.stuck_pods.push((pod.name.clone(), report.commands.len()));
            }
        }

        if step.role == Role::Verification {
            attempt.observations.verifications.push(report.commands.len());
        }
        if typo::is_usage_error(&judgment.kind) {
            attempt.observations.usage_errors.push(report.commands.len());
        }

        let Judgment { result, detail, .. } = judgment;
        let is_optional = step.is_optional();
        report.commands.push(CommandReport {
            command: command.into(),
            result,
            detail,
            finding,
            is_optional,
        });
        add_new(&mut report.assumptions, assumptions);
        add_new(&mut report.omissions, unread_inputs);
    }

    /// Returns what the check did for the last command that its **Run** button wouldn't have done.
    fn take_help(
        &mut self,
        command: &str,
        step: &Step,
        result: CommandResult,
        attempt: &mut Attempt,
    ) -> Vec<String> {
        let mut help = std::mem::take(&mut self.student.notes);
        help.append(&mut self.player.notes);
        for name in self.unsaved_files.iter().filter(|name| command.contains(name.as_str())) {
            help.push(t!("course-check-saved-file", name));
        }
        if matches!(step.action, Action::Mention(_)) || attempt.plan.has_no_blocks {
            help.push(t!("course-check-ran-mention", command));
        }

        if let Some(mut player) = attempt.hurried.take()
            && help.is_empty()
            && result != CommandResult::NotRun
        {
            player.is_hurried = true;
            let outcome = player.run(command, commands::interaction(command));
            if result == CommandResult::Ran && result::judge(command, &outcome).result != result {
                help.push(t!("course-check-waited", command));
            } else {
                attempt.hurried = Some(player);
            }
        }
        help
    }

    /// Notes whether a command gives the chapter a stand-in, and whether the student would see it.
    fn observe_stand_ins(
        &self,
        command: &str,
        index: usize,
        finding: Finding,
        attempt: &mut Attempt,
    ) {
        let words = commands::words(command);
        let is_new = |name: &Str| !attempt.earlier_stand_ins.contains(name);
        let is_exposed = words.contains(&"expose") || views_application(&words);

        // The workload of a broken manifest starts only once the student has repaired it.
        let manifest = commands::applied_file(command).and_then(|it| self.player.read_file(&it));
        let starts_later = manifest.is_some_and(|manifest| {
            wording::asks_for_repair(&attempt.plan.prose)
                && starter::has_unknown_image(self, &manifest)
        });

        let stand_ins = self.player.stand_ins();
        let services = exposing_services(&self.player);
        let has_new_service = services.iter().any(|uid| !attempt.earlier_services.contains(uid));
        if starts_later
            || has_new_service
            || stand_ins.iter().any(is_new)
            || is_exposed && names_stand_in(&words, &self.player)
        {
            attempt.observations.stand_ins.push(index);
        }
        if has_new_service
            || finding == Finding::Student && views_application(&words)
            || matches!(words[..], ["minikube", "service", ..])
        {
            attempt.observations.views.push(index);
        }

        attempt.earlier_stand_ins = stand_ins;
        attempt.earlier_services = services;
    }

    /// Returns a note for each image or other media file that a command names.
    fn media_assumptions(&self, command: &str) -> Vec<String> {
        let words = command.split(|c: char| c.is_whitespace() || "='\"<@".contains(c));
        let mut names: Vec<&str> = words.map(base_name).collect();
        names.retain(|name| {
            has_extension(name, &MEDIA_EXTENSIONS)
                && self.files.paths().iter().any(|path| base_name(path) == *name)
        });
        names.into_iter().map(|name| t!("course-check-empty-media", name)).collect()
    }

    fn can_apply(&self, command: &str) -> bool {
        command.starts_with("kubectl apply ")
            && commands::applied_path(command).is_some_and(|path| self.player.has_path(path))
    }

    /// Saves a file that the text shows, unless the student would have to complete it.
    fn save(&mut self, name: &str, text: &str, attempt: &Attempt) {
        self.count_placeholders(text);
        let text = self.student.fill_in_namespace(text, &mut self.player);
        if !commands::named_placeholders(&text).is_empty() {
            self.student_files.insert(base_name(name).to_owned());
            return;
        }

        self.student_files.remove(base_name(name));
        let current = self.player.read_file(name).unwrap_or_default();
        if current.trim() == text.trim() {
            return;
        }

        let has_button =
            attempt.plan.steps[attempt.position..].iter().any(|step| step.command().is_some());
        if !has_button || !attempt.shown_files.may_replace(name, &current) {
            self.unsaved_files.insert(name.into());
            self.student.notes.push(t!("course-check-saved-file", name));
        } else if let Some(report) = self.reports.last_mut() {
            add_new(&mut report.assumptions, vec![t!("course-check-shown-file", name)]);
        }
        self.player.save(name, &text);
    }

    pub(super) fn count_placeholders(&mut self, text: &str) {
        // The chapter's first try has counted them.
        if self.retry.is_some() {
            return;
        }

        for name in commands::named_placeholders(text) {
            *self.placeholders.entry(name.to_string()).or_default() += 1;
        }
    }
}
