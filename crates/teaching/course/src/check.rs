//! Plays a course's commands on a cluster, and lists those that failed or weren't played.
//!
//! The check enters what the **Run** buttons enter, in the order of the text, and all chapters share one
//! cluster. It fills in nothing for the student, and doesn't compare output with the text. A slide deck
//! is played as it's presented: its presses run on a cluster of its own.
//!
//! `plan` lists a chapter's steps, and `source_lines` finds their lines. `playback` takes those steps with
//! the `player`. `result` says how a command ended, and `manifests` whether a manifest was applied.
//! `verdict` sums that up for `--json` and `--verdicts`, with the parts that `labs` finds.

mod labs;
mod manifests;
mod output;
mod plan;
mod playback;
mod player;
mod result;
mod source_lines;
mod starter;
mod verdict;

use base::BTreeMap;
use cluster::Cluster;
use i18n::t;
use protocol::{ChapterEntry, ChapterReport, ChapterVerdict, CommandResult};
use scenario::Scenario;

use crate::commands;
use crate::files::{FileIndex, Files, MemoryFiles, has_extension, is_markdown, stem};
use crate::markdown::{has_exercises, only_exercises};
use crate::settings::has_both_files;
use plan::Mode;
use playback::Playback;
use player::Player;

/// Files that commands rarely read, and that would fill the terminal's disk. They are empty there.
const MEDIA_EXTENSIONS: [&str; 10] =
    ["png", "jpg", "jpeg", "gif", "svg", "webp", "pdf", "mp4", "pptx", "woff2"];
/// The titles of pages that list unrelated commands, in lowercase and without spaces.
const REFERENCE_TITLES: [&str; 3] = ["cheatsheet", "quickreference", "commandreference"];

/// A check of a course, which runs one command at a time.
pub struct Check {
    files: MemoryFiles,
    title: String,
    chapters: Vec<ChapterEntry>,
    /// The message about the chapters past the limit.
    omitted_chapters: Option<String>,
    /// Whether the course is a slide deck that marks its exercises, so that other commands are examples.
    marks_exercises: bool,
    /// Whether the user chose the chapters, so that cheat sheets are played too.
    is_selection: bool,
    player: Player,
    /// The player before the first chapter. Each deck gets a copy.
    initial_player: Player,
    /// The player that the other chapters share, while a deck is being played.
    suspended_player: Option<Player>,
    /// The chapter that is being played. Its report is the last one.
    playback: Option<Playback>,
    reports: Vec<ChapterReport>,
    /// How many commands have each placeholder.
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
        let player = Player::start(&scenario, &files)?;
        Ok(Check {
            initial_player: player.clone(),
            player,
            suspended_player: None,
            files,
            marks_exercises: marked_count * 4 >= outline.chapters.len(),
            title: outline.title,
            chapters: outline.chapters,
            omitted_chapters: outline.omission,
            is_selection: false,
            playback: None,
            reports: Vec::new(),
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
        if let Some(mut playback) = self.playback.take()
            && let Some(report) = self.reports.last_mut()
        {
            if playback.advance(&mut self.player, report) {
                self.playback = Some(playback);
                return true;
            }
            playback.finish(&self.player, report);
        }
        if let Some(player) = self.suspended_player.take() {
            self.replace_player(player);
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
        self.playback.as_ref().map_or("", Playback::output)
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

    /// Starts a chapter's report, and prepares to play it.
    fn open(&mut self, entry: ChapterEntry) {
        let files = ChapterFiles { check: self, path: &entry.path };
        let chapter = crate::chapter(&entry.path, &files);
        let source = FileIndex::new(&files).peek(&entry.path).unwrap_or_default();

        // The exercises that a deck marks are for students, who use the **Run** buttons.
        let is_deck = chapter.sections.iter().any(|section| section.is_slide);
        let mode =
            if is_deck && !self.marks_exercises { Mode::Presentation } else { Mode::Tutorial };
        let plan = plan::plan(&chapter, &source, mode);

        let mut report = ChapterReport {
            chapter: entry,
            omissions: [chapter.omissions, chapter.scene_errors].concat(),
            ..ChapterReport::default()
        };
        self.add_course_notes(&mut report);
        for name in &chapter.missing_includes {
            add_new(&mut report.assumptions, t!("course-check-missing-include", name));
        }

        if self.is_reference(&report.chapter) {
            report.verdict = Some(ChapterVerdict::Reference);
            report.reason = t!("course-check-reference").into();
            return self.reports.push(report);
        }

        for name in plan.texts().flat_map(|text| commands::named_placeholders(text)) {
            *self.placeholders.entry(name.into()).or_default() += 1;
        }

        let mut earlier = self.reports.iter().flat_map(|report| &report.commands);
        let follows_gap =
            mode == Mode::Tutorial && earlier.any(|command| command.result != CommandResult::Ran);

        // Students never get what a lecturer's presses create, so a lab can't rely on it.
        if mode == Mode::Presentation {
            self.suspended_player = Some(self.replace_player(self.initial_player.clone()));
            if plan.commands().next().is_some() {
                report.assumptions.push(t!("course-check-deck").into());
            }
        }
        self.player.begin_chapter(&chapter.folder, plan.commands());
        self.playback = Some(Playback::new(plan, &chapter.nodes, follows_gap));
        self.reports.push(report);
    }

    /// Switches to another player and returns the previous one. The images for the starter carry over.
    fn replace_player(&mut self, mut player: Player) -> Player {
        player.images = std::mem::take(&mut self.player.images);
        std::mem::replace(&mut self.player, player)
    }

    /// Adds what concerns the whole course to the report of its first or its last chapter.
    fn add_course_notes(&self, report: &mut ChapterReport) {
        if self.reports.is_empty() {
            if has_both_files(&self.files) {
                report.assumptions.push(t!("course-check-two-settings").into());
            }
            for path in self.files.paths().iter().filter(|path| is_markdown(path)) {
                if self.files.read(path).is_some_and(|text| text.trim().is_empty()) {
                    report.assumptions.push(t!("course-check-empty-file", path));
                }
            }
            if self.marks_exercises {
                report.assumptions.push(t!("course-check-only-exercises").into());
            }
        }

        if self.reports.len() + 1 == self.chapters.len() {
            report.omissions.extend(self.omitted_chapters.clone());
            if !self.is_selection {
                report.assumptions.extend(crate::Outline::unlisted(&self.files));
            }
        }
    }

    /// Returns whether a chapter is a cheat sheet, whose commands would only disturb the later chapters.
    fn is_reference(&self, entry: &ChapterEntry) -> bool {
        let names = format!("{}/{}", entry.title, stem(&entry.path));
        let names = names.to_lowercase().replace([' ', '-', '_'], "");
        !self.is_selection
            && self.chapters.len() > 1
            && REFERENCE_TITLES.iter().any(|title| names.contains(title))
    }
}

/// A course's files, in which one chapter is reduced to its exercises if the course marks them.
struct ChapterFiles<'a> {
    check: &'a Check,
    path: &'a str,
}

impl Files for ChapterFiles<'_> {
    fn paths(&self) -> &[String] {
        self.check.files.paths()
    }

    fn read(&self, path: &str) -> Option<String> {
        let text = self.check.files.read(path)?;
        let is_reduced = self.check.marks_exercises && path == self.path;
        Some(if is_reduced { only_exercises(&text) } else { text })
    }

    fn failure(&self, path: &str) -> Option<String> {
        self.check.files.failure(path)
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

/// Appends a message, unless the list has it already.
fn add_new(list: &mut Vec<String>, message: String) {
    if !list.contains(&message) {
        list.push(message);
    }
}
