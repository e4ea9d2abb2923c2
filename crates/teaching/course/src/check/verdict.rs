//! Gives a chapter its verdict, from the findings of its commands.

use i18n::t;
use protocol::{ChapterReport, ChapterVerdict, CommandReport, CommandResult, Finding};

use super::actions::{Action, Plan};
use super::command_kind::{changes_state, has_word, is_reading, views_application};
use crate::commands::{self, Interaction};

/// A failed look at the cluster is a slip if there are this many working commands for each one.
const RAN_PER_SLIP_MIN: usize = 8;

/// What the check saw in the cluster during a chapter.
#[derive(Default)]
pub(super) struct Observations {
    /// Each command after which a Pod got stuck although the text doesn't expect that, what that
    /// means, and a message.
    pub stuck_pods: Vec<(usize, Finding, String)>,
    /// The indexes of the commands that start or use a container whose program isn't run.
    pub stand_ins: Vec<usize>,
    /// Whether the text has the student view such a container, from a manifest without a command.
    pub shows_stand_in: bool,
    /// The indexes of the commands that let the student see an application.
    pub views: Vec<usize>,
    /// What the check did to the cluster before the first command.
    pub preparation: Option<String>,
    /// The commands that got help that their **Run** buttons don't give, and what that was.
    pub help: Vec<(usize, String)>,
    /// The indexes of the commands that verify the chapter's result.
    pub verifications: Vec<usize>,
    /// The indexes of the commands that would fail without an earlier cause too.
    pub usage_errors: Vec<usize>,
}

impl Observations {
    /// Returns what concerns the commands with these sorted indexes, numbered anew from 0.
    pub fn of_commands(&self, indexes: &[usize]) -> Observations {
        let position = |index: &usize| indexes.binary_search(index).ok();
        let positions = |list: &[usize]| list.iter().filter_map(position).collect::<Vec<_>>();
        let stuck_pods = self.stuck_pods.iter().filter_map(|(index, finding, message)| {
            Some((position(index)?, *finding, message.clone()))
        });
        let help =
            self.help.iter().filter_map(|(index, note)| Some((position(index)?, note.clone())));

        Observations {
            stuck_pods: stuck_pods.collect(),
            stand_ins: positions(&self.stand_ins),
            shows_stand_in: false,
            views: positions(&self.views),
            preparation: self.preparation.clone(),
            help: help.collect(),
            verifications: positions(&self.verifications),
            usage_errors: positions(&self.usage_errors),
        }
    }
}

/// Sets a finished chapter's verdict and first cause, and marks the consequences of that cause.
pub(super) fn conclude(report: &mut ChapterReport, plan: &Plan, observations: &Observations) {
    excuse_first_attempts(&mut report.commands);
    excuse_slips(&mut report.commands, &observations.verifications);

    let blocker = first_blocker(&report.commands);
    let stuck_pod = observations.stuck_pods.first();
    let (verdict, cause, reason) = match (blocker, stuck_pod) {
        (_, Some((index, finding, message))) if blocker.is_none_or(|first| *index < first) => {
            let is_open =
                |it: &CommandReport| it.finding == Finding::Student && changes_state(&it.command);
            let is_unclear = report.commands[..*index].iter().any(is_open);
            let verdict = match finding {
                Finding::Download => ChapterVerdict::NeedsDownload,
                Finding::RealCluster => ChapterVerdict::NeedsRealCluster,
                Finding::Failure if !is_unclear => ChapterVerdict::Fails,
                _ => ChapterVerdict::CantTell,
            };
            (verdict, Some(*index), message.clone())
        }
        (Some(index), _) => of_blocker(&report.commands, index),
        _ => without_blocker(report, plan, observations),
    };

    if !verdict.is_working()
        && let Some(index) = cause
    {
        for (later, command) in report.commands.iter_mut().enumerate().skip(index + 1) {
            if is_failure(command) && !observations.usage_errors.contains(&later) {
                command.finding = Finding::Consequence;
            }
        }
    }

    report.verdict = Some(verdict);
    report.cause = cause.map(|index| index as u32);
    report.reason = reason;
}

fn is_failure(command: &CommandReport) -> bool {
    matches!(command.finding, Finding::Failure | Finding::Unclear)
}

fn is_gap(command: &CommandReport) -> bool {
    matches!(command.finding, Finding::Download | Finding::RealCluster)
}

fn count_ran(commands: &[CommandReport]) -> usize {
    commands
        .iter()
        .filter(|it| it.result == CommandResult::Ran || it.finding == Finding::Expected)
        .filter(|it| !is_failure(it))
        .count()
}

/// Accepts the error of a command that works later, since the text is about what changed in between.
fn excuse_first_attempts(commands: &mut [CommandReport]) {
    for index in 0..commands.len() {
        let command = &commands[index];
        let is_success = |later: &CommandReport| {
            later.result == CommandResult::Ran && later.command == command.command
        };

        // A promised error that didn't happen is a failure too, and a later success doesn't excuse it.
        let has_error = is_failure(command) && command.result != CommandResult::Ran;
        if has_error && commands[index..].iter().any(is_success) {
            commands[index].finding = Finding::Harmless;
        }
    }
}

/// Lets a chapter pass in which only a rare `kubectl get` or `cat` fails, since a student goes on,
/// unless that command verifies the result.
fn excuse_slips(commands: &mut [CommandReport], verifications: &[usize]) {
    if verifications.iter().any(|index| commands[*index].finding == Finding::Failure) {
        return;
    }

    let ran = count_ran(commands);
    let mut problems: Vec<&mut CommandReport> = commands
        .iter_mut()
        .filter(|it| !it.is_optional && (is_failure(it) || is_gap(it)))
        .collect();

    let is_slip = |it: &&mut CommandReport| {
        let lacks_match = it.finding == Finding::Unclear
            && (it.result != CommandResult::Failed || it.command.contains("grep "));
        is_failure(it) && !lacks_match && is_reading(&commands::words(&it.command))
    };
    if problems.len() * RAN_PER_SLIP_MIN > ran || !problems.iter().all(is_slip) {
        return;
    }

    problems.iter_mut().for_each(|problem| problem.finding = Finding::Harmless);
}

/// Returns the index of the first command that keeps the chapter from working.
fn first_blocker(commands: &[CommandReport]) -> Option<usize> {
    let first = commands.iter().position(|it| !it.is_optional && (is_failure(it) || is_gap(it)))?;
    if is_gap(&commands[first]) {
        return Some(first);
    }

    // An optional step may have been needed after all. And a chapter often starts by looking for
    // what it then installs.
    let is_certain =
        commands[first].finding == Finding::Failure && changes_state(&commands[first].command);
    let later_gap =
        commands.iter().position(|it| !it.is_optional && is_gap(it)).filter(|_| !is_certain);
    commands[..first].iter().position(is_gap).or(later_gap).or(Some(first))
}

fn of_blocker(commands: &[CommandReport], index: usize) -> (ChapterVerdict, Option<usize>, String) {
    let detail = commands[index].detail.clone();
    let needs_more = || {
        commands[index..].iter().any(|it| {
            !it.is_optional
                && it.finding == Finding::RealCluster
                && it.result == CommandResult::NeedsRealCluster
        })
    };

    let (verdict, reason) = match commands[index].finding {
        Finding::Download => {
            let mut reason = String::from(t!("course-verdict-download"));
            if needs_more() {
                reason.extend([" ", t!("course-verdict-add-on")]);
            }
            (ChapterVerdict::NeedsDownload, reason)
        }
        Finding::RealCluster if detail.is_empty() => {
            (ChapterVerdict::NeedsRealCluster, t!("course-verdict-stand-in-ignores").into())
        }
        Finding::RealCluster => (ChapterVerdict::NeedsRealCluster, detail),
        Finding::Unclear if commands[index].result == CommandResult::NeedsRealCluster => {
            (ChapterVerdict::CantTell, t!("course-verdict-unknown", detail))
        }
        Finding::Unclear => (ChapterVerdict::CantTell, t!("course-verdict-unclear", detail)),
        _ => (ChapterVerdict::Fails, detail),
    };
    (verdict, Some(index), reason)
}

fn without_blocker(
    report: &ChapterReport,
    plan: &Plan,
    observations: &Observations,
) -> (ChapterVerdict, Option<usize>, String) {
    let commands = &report.commands;
    if let Some(omission) = report.omissions.first() {
        return (ChapterVerdict::CantTell, None, omission.clone());
    }

    let ran = count_ran(commands);
    let has_manifest =
        plan.steps.iter().any(|it| matches!(it.action, Action::Show(_) | Action::Save { .. }));
    if plan.unplayed_blocks as usize > ran || commands.is_empty() && has_manifest {
        return (ChapterVerdict::CantTell, None, t!("course-verdict-unplayed").into());
    } else if commands.is_empty() {
        return (ChapterVerdict::NoCommands, None, String::new());
    }

    if plan.has_no_blocks && !commands.iter().any(|it| changes_state(&it.command)) {
        return (ChapterVerdict::CantTell, None, t!("course-verdict-only-mentions").into());
    }

    // A step that changes something weighs more than one that only looks.
    let is_left = |it: &CommandReport| !it.is_optional && it.finding == Finding::Student;
    let weight = |it: &CommandReport| if changes_state(&it.command) { 4 } else { 1 };
    if commands.iter().filter(|it| is_left(it)).map(weight).sum::<usize>() > 2 * ran {
        let reason = t!("course-verdict-student").into();
        return (ChapterVerdict::CantTell, commands.iter().position(is_left), reason);
    }

    if plan.has_outside_result {
        return (ChapterVerdict::NeedsRealCluster, None, t!("course-verdict-outside").into());
    }

    // A request to the student's own address only repeats what the cluster has shown.
    let is_unplayed = |index: &usize| {
        is_left(&commands[*index])
            && !views_application(&commands::words(&commands[*index].command))
    };
    let verifications = &observations.verifications;
    if plan.has_unplayed_verification
        || !verifications.is_empty() && verifications.iter().all(is_unplayed)
    {
        let reason = t!("course-verdict-unverified").into();
        return (ChapterVerdict::CantTell, verifications.first().copied(), reason);
    }

    let reader = commands.iter().position(|it| !it.is_optional && it.finding == Finding::StandIn);
    let has_stand_in = observations.shows_stand_in || !observations.stand_ins.is_empty();
    let is_viewed = plan.opens_browser || !observations.views.is_empty();
    let sees_stand_in = reader.is_some() || has_stand_in && is_viewed;
    let stand_in_reason = stand_in_reason(commands, has_stand_in && is_viewed);

    if let Some((cause, mut reason)) = first_help(commands, plan, observations) {
        if sees_stand_in {
            reason = [stand_in_reason, reason].join(" ");
        }
        (ChapterVerdict::WorksWithHelp, cause, reason)
    } else if sees_stand_in {
        (ChapterVerdict::WorksWithStandIn, reader, stand_in_reason)
    } else {
        (ChapterVerdict::Works, None, String::new())
    }
}

/// Says whether students see a stand-in for a Helm chart, for an image's program, or for both.
fn stand_in_reason(commands: &[CommandReport], views_image: bool) -> String {
    let readers = commands.iter().filter(|it| !it.is_optional && it.finding == Finding::StandIn);
    let (of_charts, of_images): (Vec<_>, Vec<_>) =
        readers.partition(|it| has_word(&commands::words(&it.command), "helm"));

    let mut sentences = Vec::new();
    if !of_charts.is_empty() {
        sentences.push(t!("course-verdict-stand-in-chart"));
    }
    if views_image || !of_images.is_empty() {
        sentences.push(t!("course-verdict-stand-in"));
    }
    sentences.join(" ")
}

/// Returns the first reason why pressing each **Run** in order isn't enough, and the command it's about.
fn first_help(
    commands: &[CommandReport],
    plan: &Plan,
    observations: &Observations,
) -> Option<(Option<usize>, String)> {
    if let Some(note) = &observations.preparation {
        return Some((None, note.clone()));
    } else if plan.is_reordered {
        return Some((None, t!("course-check-reordered").into()));
    }

    let skipped = commands.iter().position(was_passed_over).map(|index| {
        (index, t!("course-verdict-passed-over", detail = commands[index].detail.as_str()))
    });
    let first = skipped
        .into_iter()
        .chain(observations.help.first().cloned())
        .min_by_key(|(index, _)| *index);
    first.map(|(index, reason)| (Some(index), reason))
}

/// Returns whether the check went on after a command whose **Run** button wouldn't succeed.
fn was_passed_over(report: &CommandReport) -> bool {
    match report.result {
        CommandResult::Ran => false,
        CommandResult::Failed | CommandResult::NeedsRealCluster => {
            report.finding != Finding::Expected
        }
        // The page has **Fill in** for a placeholder, and an editor.
        CommandResult::NotRun => !matches!(
            commands::interaction(&report.command),
            Some(Interaction::Placeholder | Interaction::Editor)
        ),
    }
}
