//! The report of a course check.

use serde::{Deserialize, Serialize};

use crate::ChapterEntry;

/// What happened when a chapter's commands were played.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterReport {
    /// The chapter.
    pub chapter: ChapterEntry,
    /// One result for each command, in order.
    pub commands: Vec<CommandReport>,
    /// What failed or wasn't played, in the order of the lines.
    pub entries: Vec<ReportEntry>,
    /// What the simulator assumed during this chapter, and what the check did besides running commands.
    pub assumptions: Vec<String>,
    /// What the check couldn't read, and because of which limit. With any, the check doesn't pass.
    pub omissions: Vec<String>,
    /// The summary for programs. `None` until the chapter has been played.
    pub verdict: Option<ChapterVerdict>,
    /// The index of the command that decided the verdict.
    pub cause: Option<u32>,
    /// The message that decided the verdict. Empty if there is none.
    pub reason: String,
    /// How many code blocks have a kubectl command that wasn't played.
    pub unplayed_blocks: u32,
    /// The verdict of each lab, if the chapter has several.
    pub labs: Vec<LabReport>,
}

/// One item in the list that a report shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportEntry {
    /// What happened.
    pub kind: EntryKind,
    /// The line in the chapter's file, from 1. `None` for code from an include or a template.
    pub line: Option<u32>,
    /// The command or the YAML, or an object's kind and name.
    pub code: String,
    /// The command's error, or the check's own message.
    pub message: String,
}

impl ReportEntry {
    /// Returns the first line of the code, with an ellipsis if there are more.
    pub fn first_line(&self) -> String {
        match self.code.trim().split_once('\n') {
            Some((first, _)) => format!("{first} …"),
            None => self.code.trim().into(),
        }
    }
}

/// What a [`ReportEntry`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EntryKind {
    /// A command that ended with an error, or didn't end.
    Failed,
    /// A command that wasn't run, or a manifest that wasn't applied.
    NotPlayed,
    /// A Pod that didn't start, or keeps crashing.
    StuckPod,
}

impl EntryKind {
    /// Returns the name in JSON, in messages and in the style sheet.
    pub fn name(self) -> &'static str {
        match self {
            EntryKind::Failed => "failed",
            EntryKind::NotPlayed => "notPlayed",
            EntryKind::StuckPod => "stuckPod",
        }
    }
}

/// The counts that a report shows for a chapter or a course.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The commands that succeeded.
    pub ran: usize,
    /// The entries of the kind [`EntryKind::Failed`].
    pub failed: usize,
    /// The entries of the kind [`EntryKind::NotPlayed`].
    pub not_played: usize,
    /// The entries of the kind [`EntryKind::StuckPod`].
    pub stuck_pods: usize,
}

impl Tally {
    /// Adds up the chapters.
    pub fn of(reports: &[ChapterReport]) -> Tally {
        let commands = reports.iter().flat_map(|report| &report.commands);
        let ran = commands.filter(|command| command.result == CommandResult::Ran).count();

        let mut tally = Tally { ran, ..Tally::default() };
        for entry in reports.iter().flat_map(|report| &report.entries) {
            match entry.kind {
                EntryKind::Failed => tally.failed += 1,
                EntryKind::NotPlayed => tally.not_played += 1,
                EntryKind::StuckPod => tally.stuck_pods += 1,
            }
        }
        tally
    }
}

/// The verdict of one of several labs in a chapter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabReport {
    /// The lab's heading.
    pub title: String,
    /// The summary for programs.
    pub verdict: ChapterVerdict,
    /// The index of the command that decided the verdict, among the chapter's commands.
    pub cause: Option<u32>,
    /// The message that decided the verdict. Empty if there is none.
    pub reason: String,
}

/// The summary of a chapter or a lab for programs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChapterVerdict {
    /// Every command ran, and every manifest was applied.
    Works,
    /// The same, but a stand-in took the place of a program or a chart.
    WorksWithStandIn,
    /// The same, apart from a harmless error, or after the check has left a shell or restored the cluster.
    WorksWithHelp,
    /// It needs a file from the internet, which the check doesn't download.
    NeedsDownload,
    /// It needs a program, an add-on or a feature that Orrery doesn't have.
    NeedsRealCluster,
    /// A command or a Pod fails, and the text mentions no error.
    Fails,
    /// Something wasn't played, or failed in a way that the check doesn't judge.
    CantTell,
    /// It's a cheat sheet, and wasn't played.
    Reference,
    /// It has nothing to play.
    NoCommands,
}

impl ChapterVerdict {
    /// Returns the name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ChapterVerdict::Works => "works",
            ChapterVerdict::WorksWithStandIn => "worksWithStandIn",
            ChapterVerdict::WorksWithHelp => "worksWithHelp",
            ChapterVerdict::NeedsDownload => "needsDownload",
            ChapterVerdict::NeedsRealCluster => "needsRealCluster",
            ChapterVerdict::Fails => "fails",
            ChapterVerdict::CantTell => "cantTell",
            ChapterVerdict::Reference => "reference",
            ChapterVerdict::NoCommands => "noCommands",
        }
    }
}

/// What a command's result means for its chapter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Finding {
    /// It ran, and there is nothing to add.
    None,
    /// Its output is that of a stand-in.
    StandIn,
    /// It failed, and its section mentions an error.
    Expected,
    /// It failed to create what exists already, or to delete what is gone.
    Harmless,
    /// It wasn't run.
    Student,
    /// It needs a download.
    Download,
    /// It needs something else that Orrery doesn't have.
    RealCluster,
    /// It failed after a step that was left undone, or on a name that Orrery doesn't know.
    Unclear,
    /// It failed in any other way.
    Failure,
}

impl Finding {
    /// Returns the name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Finding::None => "none",
            Finding::StandIn => "standIn",
            Finding::Expected => "expected",
            Finding::Harmless => "harmless",
            Finding::Student => "student",
            Finding::Download => "download",
            Finding::RealCluster => "realCluster",
            Finding::Unclear => "unclear",
            Finding::Failure => "failure",
        }
    }
}

/// What happened to one command of a course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandReport {
    /// The command.
    pub command: String,
    /// The line in the chapter's file, as in [`ReportEntry::line`].
    pub line: Option<u32>,
    /// How it ended.
    pub result: CommandResult,
    /// The error or the reason. Empty if the command ran.
    pub detail: String,
    /// What the result means for the chapter.
    pub finding: Finding,
}

/// How a command of a course ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CommandResult {
    /// It succeeded. Its output isn't compared with the course's text.
    Ran,
    /// It failed, which the course may intend.
    Failed,
    /// It needs a program, an add-on or a download that Orrery doesn't have.
    NeedsRealCluster,
    /// It wasn't run, because it needs the student: a placeholder, an editor or other input.
    NotRun,
}
