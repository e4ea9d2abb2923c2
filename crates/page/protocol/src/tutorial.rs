//! Tutorials: a course in plain Markdown, read from an opened folder.
//!
//! Paths are relative to the course's folder.

use std::ops::Range;

use serde::{Deserialize, Serialize};

/// A heading of a chapter, and the text up to the next heading of any level.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterSection {
    /// The heading's text.
    pub title: String,
    /// The heading's anchor. Empty for the text before the first heading.
    pub anchor: String,
    /// The heading's level, or 0 for the text before the first heading.
    pub level: u8,
    /// The index of the section that it's a subsection of.
    pub parent: Option<usize>,
    /// The indexes of its text among the chapter's nodes, without the heading.
    pub text: Range<usize>,
    /// Whether that text has commands to run.
    pub has_commands: bool,
    /// The index of the scene about its topic.
    pub scene: Option<usize>,
}

impl ChapterSection {
    /// Returns the scene to show beside the text. Commands need the student's own cluster instead.
    pub fn live_scene(&self) -> Option<usize> {
        self.scene.filter(|_| !self.has_commands)
    }

    /// Returns whether it's more than a heading.
    pub fn has_content(&self) -> bool {
        !self.text.is_empty() || self.scene.is_some()
    }
}

/// A chapter's entry in a course's table of contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterEntry {
    /// The Markdown file.
    pub path: String,
    /// The title. Until the file has been downloaded, it comes from a link or the path.
    pub title: String,
}

/// What happened to a course's commands when they were played on a new cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChapterReport {
    /// The chapter.
    pub chapter: ChapterEntry,
    /// One result for each command, in order.
    pub commands: Vec<CommandReport>,
    /// What the simulator guessed during this chapter.
    pub assumptions: Vec<String>,
    /// What the check couldn't read, and because of which limit. With any, the check doesn't pass.
    pub omissions: Vec<String>,
}

/// What happened to one command of a course.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandReport {
    /// The command.
    pub command: String,
    /// How it ended.
    pub result: CommandResult,
    /// The error or the reason. Empty if the command ran.
    pub detail: String,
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
