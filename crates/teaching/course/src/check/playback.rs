//! Takes the steps of one chapter, and records what happened in its report.

use base::Str;
use i18n::t;
use protocol::{
    ChapterReport, CommandBlock, CommandReport, CommandResult, EntryKind, Finding, ReportEntry,
    TextNode,
};

use super::labs::{self, Lab};
use super::manifests::Manifests;
use super::plan::{Action, Mode, Plan, SkipReason, Step};
use super::player::Player;
use super::result::{self, Judgment};
use super::verdict::{self, Context, Observation};
use super::{add_new, output};
use crate::ShownFiles;
use crate::commands::{self, Interaction};
use crate::presses::Exclusion;

/// The state of the chapter that is being played.
pub(super) struct Playback {
    plan: Plan,
    /// The index of the next step.
    position: usize,
    shown_files: ShownFiles,
    manifests: Manifests,
    labs: Vec<Lab>,
    /// Whether a command of an earlier chapter failed or wasn't played.
    follows_gap: bool,
    /// The output of the last command.
    output: String,
    /// What the verdicts are derived from.
    observations: Vec<Observation>,
    stuck_pods: Vec<StuckAfter>,
}

/// A Pod that got stuck, and the command that the check had just run.
struct StuckAfter {
    pod: Str,
    step: Step,
    /// The index among the chapter's commands.
    command: usize,
}

impl Playback {
    pub fn new(plan: Plan, nodes: &[TextNode], follows_gap: bool) -> Playback {
        // A press saves its own files.
        let shown_files = match plan.mode {
            Mode::Tutorial => ShownFiles::new(nodes),
            Mode::Presentation => ShownFiles::default(),
        };
        Playback {
            shown_files,
            manifests: Manifests::new(&plan),
            labs: labs::find(nodes, &plan),
            plan,
            position: 0,
            follows_gap,
            output: String::new(),
            observations: Vec::new(),
            stuck_pods: Vec::new(),
        }
    }

    pub fn output(&self) -> &str {
        &self.output
    }

    /// Takes the steps up to and including the next command. Returns false if there is none.
    pub fn advance(&mut self, player: &mut Player, report: &mut ChapterReport) -> bool {
        while let Some(step) = self.plan.steps.get(self.position).cloned() {
            let previous = self.plan.steps[..self.position].last();
            if previous.is_some_and(|previous| previous.section != step.section) {
                player.begin_section();
            }
            self.position += 1;

            match &step.action {
                Action::BeginBlock(block) => self.begin_block(block, player, report),
                Action::Prepare(script) => player.prepare(script),
                Action::Expect(_) => {}
                Action::Skip(code, reason) => self.skip(code, *reason, &step, report),
                Action::Run(command) => {
                    let judgment = self.run(command, player, report);
                    self.record(command, judgment, &step, player, report);
                    return true;
                }
                Action::Exclude(command, exclusion) => {
                    self.output.clear();
                    let judgment = Judgment::not_run(describe_exclusion(*exclusion));
                    self.record(command, judgment, &step, player, report);
                    return true;
                }
            }
        }
        false
    }

    /// Adds what only the end of the chapter shows, and the verdicts.
    pub fn finish(mut self, player: &Player, report: &mut ChapterReport) {
        for object in self.manifests.into_unapplied(player) {
            let text = format!("{} {}", object.kind, object.name);
            let message = t!("course-check-unapplied");
            report.entries.push(entry(EntryKind::NotPlayed, &object.step, &text, message));
            self.observations.push(Observation::new(&object.step, Finding::Student, message));
        }

        for StuckAfter { pod, step, command } in &self.stuck_pods {
            let Some(status) = player.stuck_pods.get(pod) else { continue };
            let message = t!("course-check-stuck-pod", name = pod, status);
            report.entries.push(entry(EntryKind::StuckPod, step, &format!("Pod {pod}"), &message));

            let context = Context::new(&self.plan, step, &self.observations, self.follows_gap);
            let finding = verdict::of_stuck_pod(status, &context);
            let observation = Observation::new(step, finding, &message);
            self.observations.push(Observation { command: Some(*command), ..observation });
        }

        base::sort::by_key(&mut report.entries, |entry| entry.line.unwrap_or(u32::MAX));
        base::sort::by_key(&mut self.observations, |observation| observation.node);
        report.unplayed_blocks = self.plan.unplayed_blocks;
        verdict::conclude(report, &self.observations, &self.labs);
    }

    /// Saves the files that the text shows above a block, as its **Run** button does.
    fn begin_block(&self, block: &CommandBlock, player: &mut Player, report: &mut ChapterReport) {
        for (name, text) in self.shown_files.above(block.index) {
            if self.shown_files.may_replace(name, &player.read_file(name).unwrap_or_default()) {
                player.save(name, text);
            }
        }

        for (name, path) in &block.found_files {
            add_new(&mut report.assumptions, t!("course-check-looked-up", name, path));
        }
    }

    fn skip(&mut self, code: &str, reason: SkipReason, step: &Step, report: &mut ChapterReport) {
        report.entries.push(entry(EntryKind::NotPlayed, step, code, reason.message()));

        // A student follows only one tab too.
        if reason != SkipReason::InOtherTab {
            self.observations.push(Observation::new(step, Finding::Student, reason.message()));
        }
    }

    /// Adds a command and what followed from it to the report.
    fn record(
        &mut self,
        command: &str,
        judgment: Judgment,
        step: &Step,
        player: &mut Player,
        report: &mut ChapterReport,
    ) {
        let context = Context::new(&self.plan, step, &self.observations, self.follows_gap);
        let finding = verdict::of_command(command, &judgment, &self.output, &context);
        let Judgment { result, detail, .. } = judgment;

        let index = report.commands.len();
        let observation = Observation::new(step, finding, &detail);
        self.observations.push(Observation { command: Some(index), ..observation });
        self.record_notes(step, player, report);

        for pod in player.stuck_pods.keys() {
            if self.stuck_pods.iter().all(|known| known.pod != *pod) {
                let step = step.clone();
                self.stuck_pods.push(StuckAfter { pod: pod.clone(), step, command: index });
            }
        }

        match result {
            CommandResult::Ran => {}
            CommandResult::NotRun => {
                report.entries.push(entry(EntryKind::NotPlayed, step, command, &detail));
            }
            CommandResult::Failed | CommandResult::NeedsRealCluster => {
                report.entries.push(entry(EntryKind::Failed, step, command, &detail));
            }
        }
        report.commands.push(CommandReport {
            command: command.into(),
            line: step.line,
            result,
            detail,
            finding,
        });
    }

    /// Runs a command, unless it needs the student or a file that couldn't be read.
    fn run(&mut self, command: &str, player: &mut Player, report: &mut ChapterReport) -> Judgment {
        self.output.clear();

        let unread_inputs = player.unread_inputs(command);
        for message in &unread_inputs {
            add_new(&mut report.omissions, message.clone());
        }

        let interaction = commands::interaction(command);
        let obstacle = unread_inputs.first().map(String::as_str);
        if let Some(message) = obstacle.or_else(|| need_for_student(command, interaction)) {
            player.skip(command);
            return Judgment::not_run(message);
        }

        for name in player.media_inputs(command) {
            add_new(&mut report.assumptions, t!("course-check-empty-media", name));
        }

        let outcome = player.run(command, interaction);
        self.manifests.observe(command, &outcome.output, player);
        let judgment = result::judge(command, &outcome);
        self.output = outcome.output;
        judgment
    }

    /// Records what the player did besides the last command, and what the simulator assumed.
    fn record_notes(&mut self, step: &Step, player: &mut Player, report: &mut ChapterReport) {
        for note in std::mem::take(&mut player.notes) {
            self.observations.push(Observation::new(step, Finding::Harmless, &note));
            add_new(&mut report.assumptions, note);
        }

        for assumption in player.take_assumptions() {
            if output::assumes_stand_in(&assumption) {
                self.observations.push(Observation::new(step, Finding::StandIn, &assumption));
            }
            add_new(&mut report.assumptions, assumption);
        }
    }
}

/// Returns why only a student can run a command.
fn need_for_student(command: &str, interaction: Option<Interaction>) -> Option<&'static str> {
    match interaction {
        Some(Interaction::Placeholder) => Some(t!("course-check-placeholder")),
        Some(Interaction::Editor) => Some(t!("course-check-editor")),
        _ if command.starts_with("read ") && !command.contains('<') => {
            Some(t!("course-check-input"))
        }
        _ => None,
    }
}

/// Returns why a presented deck doesn't run a command.
fn describe_exclusion(exclusion: Option<Exclusion>) -> &'static str {
    match exclusion {
        Some(Exclusion::Placeholder) => t!("course-check-placeholder"),
        Some(Exclusion::Editor) => t!("course-check-editor"),
        Some(Exclusion::Shell) => t!("course-check-deck-shell"),
        Some(Exclusion::Installation) => t!("course-check-deck-installation"),
        None => t!("course-check-deck-block"),
    }
}

fn entry(kind: EntryKind, step: &Step, code: &str, message: &str) -> ReportEntry {
    ReportEntry { kind, line: step.line, code: code.into(), message: message.into() }
}
