//! Derives the `finding` and `verdict` fields of `--json`, and with them the exit code of `--verdicts`.
//!
//! The report for people doesn't use them. A chapter works only if everything in it was played. It fails
//! only for an error that its text doesn't mention, and that doesn't come after a step that was left undone.
//! The check doesn't judge any other error.

use cluster::report::ErrorKind;
use i18n::t;
use protocol::{ChapterReport, ChapterVerdict, CommandResult, Finding, LabReport};

use super::labs::Lab;
use super::output;
use super::plan::{Plan, Step};
use super::result::Judgment;
use crate::commands;

/// The words with which an English text mentions an error.
const ERROR_WORDS: &str = "fail|error|denied|forbid|reject|refus|blocked|timeout|time out|invalid|\
    not found|not allowed|won't|will not|can't|cannot|crash|broken|stuck";

/// Something that happened in a chapter.
pub(super) struct Observation {
    /// The index of the chapter's top-level node that it concerns.
    pub node: usize,
    /// The index of the command that it concerns.
    pub command: Option<usize>,
    pub finding: Finding,
    pub message: String,
}

impl Observation {
    pub fn new(step: &Step, finding: Finding, message: &str) -> Observation {
        Observation { node: step.node, command: None, finding, message: message.into() }
    }
}

/// The text around a step, and what happened before it.
pub(super) struct Context<'a> {
    sections: &'a [String],
    /// The index of the step's section.
    section: usize,
    /// Whether an earlier step of the chapter failed or wasn't played.
    has_gap_in_chapter: bool,
    /// The same for the earlier chapters.
    has_gap_before_chapter: bool,
}

impl<'a> Context<'a> {
    pub fn new(
        plan: &'a Plan,
        step: &Step,
        observations: &[Observation],
        has_gap_before_chapter: bool,
    ) -> Context<'a> {
        let mut earlier = observations.iter().filter(|observation| observation.node <= step.node);
        Context {
            sections: &plan.sections,
            section: step.section,
            has_gap_in_chapter: earlier.any(|observation| is_obstacle(observation.finding)),
            has_gap_before_chapter,
        }
    }

    fn section_mentions_error(&self) -> bool {
        ERROR_WORDS.split('|').any(|word| self.sections[self.section].contains(word))
    }

    fn chapter_mentions(&self, name: &str) -> bool {
        let name = name.to_lowercase();
        let is_separator = |c: char| !c.is_alphanumeric() && c != '-';
        self.sections.iter().flat_map(|text| text.split(is_separator)).any(|word| word == name)
    }
}

/// Returns the finding of a command that printed `printed`.
pub(super) fn of_command(
    command: &str,
    judgment: &Judgment,
    printed: &str,
    context: &Context<'_>,
) -> Finding {
    match judgment.result {
        CommandResult::Ran if output::shows_stand_in(printed) => Finding::StandIn,
        CommandResult::Ran => Finding::None,
        CommandResult::NotRun => Finding::Student,
        _ if judgment.kind == ErrorKind::DownloadNote => Finding::Download,
        CommandResult::NeedsRealCluster => match judgment.kind {
            ErrorKind::UnavailableProgram | ErrorKind::NotSimulated => Finding::RealCluster,
            _ => Finding::Unclear,
        },
        CommandResult::Failed => of_error(command, judgment, context),
    }
}

fn of_error(command: &str, judgment: &Judgment, context: &Context<'_>) -> Finding {
    let missing = match &judgment.kind {
        ErrorKind::Rejected(rejection) if rejection.reason == "NotFound" => Some(&rejection.name),
        ErrorKind::MissingFile(path) => Some(path),
        _ => None,
    };

    // The object that the command should create is there, or the one that it should delete is gone.
    let is_created =
        output::already_exists(&judgment.detail) && commands::applied_path(command).is_none();
    let is_deleted = matches!(judgment.kind, ErrorKind::Rejected(_))
        && missing.is_some()
        && commands::words(command).contains(&"delete");
    if is_created || is_deleted {
        return Finding::Harmless;
    }

    if context.section_mentions_error() || command.contains("||") {
        return Finding::Expected;
    }

    let is_left_undone = context.has_gap_in_chapter
        || missing
            .is_some_and(|name| context.has_gap_before_chapter || context.chapter_mentions(name));
    let is_usage_error = matches!(judgment.kind, ErrorKind::UnknownFlag(_));
    if is_left_undone && !is_usage_error { Finding::Unclear } else { Finding::Failure }
}

/// Returns the finding of a Pod that stays in a status such as `Pending`.
pub(super) fn of_stuck_pod(status: &str, context: &Context<'_>) -> Finding {
    if context.section_mentions_error() || context.chapter_mentions(status) {
        Finding::Expected
    } else if context.has_gap_in_chapter || context.has_gap_before_chapter {
        Finding::Unclear
    } else {
        Finding::Failure
    }
}

/// Sets the verdicts of a chapter and its labs, from observations in the order of the text.
pub(super) fn conclude(report: &mut ChapterReport, observations: &[Observation], labs: &[Lab]) {
    for lab in labs {
        let inside =
            observations.iter().filter(|observation| lab.nodes.contains(&observation.node));
        let conclusion = Conclusion::new(inside.collect(), &report.omissions);
        let Conclusion { verdict, cause, reason } = conclusion;
        report.labs.push(LabReport { title: lab.title.clone(), verdict, cause, reason });
    }

    let conclusion = Conclusion::new(observations.iter().collect(), &report.omissions);
    report.verdict = Some(conclusion.verdict);
    report.cause = conclusion.cause;
    report.reason = conclusion.reason;
}

/// A verdict, with the index of the command that decided it and that command's message.
struct Conclusion {
    verdict: ChapterVerdict,
    cause: Option<u32>,
    reason: String,
}

impl Conclusion {
    fn new(observations: Vec<&Observation>, omissions: &[String]) -> Conclusion {
        let first = |finding: Finding| observations.iter().find(|it| it.finding == finding);
        let obstacle = observations.iter().find(|it| is_obstacle(it.finding));
        if let Some(observation) = first(Finding::Failure).or(obstacle) {
            return Conclusion::of(observation);
        }

        if let Some(omission) = omissions.first() {
            let reason = omission.clone();
            return Conclusion { verdict: ChapterVerdict::CantTell, cause: None, reason };
        }

        // A command that shows a stand-in's output says more than the one that started it.
        let reader =
            observations.iter().find(|it| it.finding == Finding::StandIn && it.command.is_some());
        if let Some(observation) = first(Finding::Harmless).or(reader).or(first(Finding::StandIn)) {
            return Conclusion::of(observation);
        }

        let verdict = if observations.is_empty() {
            ChapterVerdict::NoCommands
        } else {
            ChapterVerdict::Works
        };
        Conclusion { verdict, cause: None, reason: String::new() }
    }

    fn of(observation: &Observation) -> Conclusion {
        let verdict = match observation.finding {
            Finding::None => ChapterVerdict::Works,
            Finding::StandIn => ChapterVerdict::WorksWithStandIn,
            Finding::Harmless => ChapterVerdict::WorksWithHelp,
            Finding::Download => ChapterVerdict::NeedsDownload,
            Finding::RealCluster => ChapterVerdict::NeedsRealCluster,
            Finding::Failure => ChapterVerdict::Fails,
            Finding::Expected | Finding::Student | Finding::Unclear => ChapterVerdict::CantTell,
        };

        let reason = match observation.finding {
            Finding::StandIn if observation.command.is_some() => t!("course-check-stand-in").into(),
            _ => observation.message.clone(),
        };
        Conclusion { verdict, cause: observation.command.map(|index| index as u32), reason }
    }
}

/// Returns whether a finding means that a step of the text wasn't done.
fn is_obstacle(finding: Finding) -> bool {
    !matches!(finding, Finding::None | Finding::StandIn | Finding::Harmless)
}
