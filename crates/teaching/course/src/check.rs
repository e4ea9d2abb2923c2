//! Plays a course's commands on a cluster, as a student would, and reports what happened to each.
//!
//! The chapters share one cluster, because later ones often build on earlier ones. One that doesn't work
//! there is tried again on a fresh cluster, and without the previous chapter's cleanup. Output isn't
//! compared with the course's text.
//!
//! `actions` plans a chapter, `attempt` opens and closes it, and `steps` walks through it. `execution` runs
//! each command with `player` and `student`. `result` says how a command ended, `finding` what that means,
//! and `verdict` whether the chapter works. `labs` asks that for each lab of a chapter with several.

mod actions;
mod attempt;
pub(crate) mod command_kind;
mod execution;
mod finding;
mod labs;
mod missing_file;
mod output;
mod player;
mod prerequisite;
mod result;
mod stand_in;
mod starter;
mod steps;
mod student;
mod typo;
mod verdict;
mod wording;

use base::{BTreeMap, BTreeSet};
use cluster::Cluster;
use i18n::t;
use protocol::{ChapterEntry, ChapterReport};
use scenario::Scenario;

use crate::files::{Files, MemoryFiles, has_extension};
use crate::markdown::has_exercises;
use attempt::{Attempt, Retry};
use player::Player;
use student::Student;

/// Files that commands rarely read, and that would fill the terminal's disk. They are empty there.
const MEDIA_EXTENSIONS: [&str; 10] =
    ["png", "jpg", "jpeg", "gif", "svg", "webp", "pdf", "mp4", "pptx", "woff2"];

/// A check of a course, which runs one command at a time.
pub struct Check {
    files: MemoryFiles,
    title: String,
    chapters: Vec<ChapterEntry>,
    /// The message about the chapters past the limit.
    omitted_chapters: Option<String>,
    /// Whether the course is a slide deck that marks its exercises, so that other commands are examples.
    marks_exercises: bool,
    player: Player,
    student: Student,
    /// Whether the user chose the chapters, so that reference pages are played too.
    is_selection: bool,
    /// Whether an earlier chapter has run commands on the cluster.
    has_leftovers: bool,
    attempt: Option<Attempt>,
    /// The state before the previous chapter's final cleanup.
    uncleaned: Option<Box<Player>>,
    retry: Option<Box<Retry>>,
    reports: Vec<ChapterReport>,
    /// The output of the last command.
    output: String,
    /// The names of the files that the student would have written by now.
    student_files: BTreeSet<String>,
    /// The files that the check has saved and no **Run** button would have.
    unsaved_files: BTreeSet<String>,
    /// How many commands had each placeholder.
    placeholders: BTreeMap<String, usize>,
    is_finished: bool,
}

impl Check {
    /// Starts the course's cluster. Every file must have been downloaded, or have a [`Files::failure`].
    pub fn new(source: &dyn Files) -> Result<Check, String> {
        let mut files = MemoryFiles::default();
        for path in source.paths() {
            let text = match source.failure(path) {
                _ if has_extension(path, &MEDIA_EXTENSIONS) => Ok(String::new()),
                Some(reason) => Err(reason),
                None => Ok(source.read(path).unwrap_or_default()),
            };
            files.add(path, text);
        }

        let outline = crate::outline(&files);
        if outline.chapters.is_empty() {
            return Err(t!("course-no-chapters").into());
        }

        let is_marked = |entry: &&ChapterEntry| {
            files.read(&entry.path).is_some_and(|text| has_exercises(&text))
        };
        let marked_count = outline.chapters.iter().filter(is_marked).count();

        let scenario =
            Scenario::parse(&crate::scenario(&files)?).map_err(|error| error.to_string())?;
        Ok(Check {
            player: Player::start(&scenario, &files)?,
            student: Student::new(&files),
            files,
            marks_exercises: marked_count * 4 >= outline.chapters.len(),
            title: outline.title,
            chapters: outline.chapters,
            omitted_chapters: outline.omission,
            is_selection: false,
            has_leftovers: false,
            attempt: None,
            uncleaned: None,
            retry: None,
            reports: Vec::new(),
            output: String::new(),
            student_files: BTreeSet::new(),
            unsaved_files: BTreeSet::new(),
            placeholders: BTreeMap::new(),
            is_finished: false,
        })
    }

    /// Returns the chapters to play.
    pub fn chapters(&self) -> &[ChapterEntry] {
        &self.chapters
    }

    /// Replaces the chapters to play. Call this before the first step.
    pub fn select(&mut self, chapters: Vec<ChapterEntry>) {
        self.chapters = chapters;
        self.omitted_chapters = None;
        self.is_selection = true;
    }

    /// Plays the next command, or opens the next chapter. Returns false when the check has finished.
    pub fn step(&mut self) -> bool {
        if let Some(mut attempt) = self.attempt.take() {
            if self.advance(&mut attempt) {
                self.attempt = Some(attempt);
                return true;
            }
            self.close(attempt);
        }

        match self.chapters.get(self.reports.len()) {
            Some(entry) => self.open(entry.clone()),
            None => self.is_finished = true,
        }
        !self.is_finished
    }

    /// Returns the reports of the chapters so far. The last one grows until its chapter ends.
    pub fn reports(&self) -> &[ChapterReport] {
        &self.reports
    }

    /// Returns what the last command printed.
    pub fn output(&self) -> &str {
        &self.output
    }

    /// Returns the number of finished chapters, and the number of all chapters.
    pub fn progress(&self) -> (u32, u32) {
        let finished = self.reports.len().saturating_sub(usize::from(!self.is_finished));
        (finished as u32, self.chapters.len() as u32)
    }

    /// Returns a starter `orrery.yaml`: the cluster, the chapters, and entries to fill in for the
    /// placeholders and unknown images that the check has met.
    pub fn starter(&self) -> String {
        starter::write(self)
    }
}

/// Returns where **Open in editor** and the check save a file that a chapter names: in the terminal's
/// working directory, where the next command looks for it. The result is a name for `Command::File`.
pub fn saved_path(cluster: &Cluster, name: &str) -> String {
    // Only a name relative to the home directory can be in one of the course's folders.
    let path = cluster.terminal_path(name);
    let home = cluster.terminal_path("~") + "/";
    path.strip_prefix(&home).unwrap_or(&path).into()
}

/// Appends the messages that a list doesn't have yet.
fn add_new(list: &mut Vec<String>, messages: Vec<String>) {
    for message in messages {
        if !list.contains(&message) {
            list.push(message);
        }
    }
}
