//! The data for a crash report. It is kept outside the [`Host`], which a panic leaves borrowed and
//! inconsistent.

use base::{Duration, Instant};
use cluster::{CommandOutcome, Entry, write_log};
use protocol::{Command, Start};
use scenario::{LessonProgress, Origin, Report, Seen};

use super::Host;
use crate::run::{Attachments, Run};
use crate::storage::lock::opens_locked_run;
use crate::terminal::input;

/// A serialized copy of the command log, and the last known good state.
#[derive(Default)]
pub struct CrashRecord {
    /// The host's count of boots when this record began.
    boots: u32,
    /// The stored draft of the lesson editor, if it is open.
    draft: Option<base::Str>,
    origin: Option<Origin>,
    seed: String,
    log: String,
    /// Number of entries in `log`. While a link replays, this includes entries that haven't run
    /// yet.
    written_count: usize,
    seen: Option<Seen>,
    /// The current lesson step (1-based) and when it was opened.
    step: Option<(u32, Duration)>,
    progress: Option<LessonProgress>,
    /// See [`scenario::places`].
    places: Vec<u32>,
    /// Number of log entries that `places` covers.
    placed_count: usize,
    outcomes: Vec<CommandOutcome>,
    pending_command: String,
    /// The lock, and the other branches and the two futures as of `branches_revision`.
    attachments: Attachments,
    branches_revision: Option<u32>,
}

/// Returns whether a command imports objects from a real cluster.
fn imports_cluster(command: &Command) -> bool {
    matches!(command, Command::Boot { start: Start::File(text) } if !scenario::is_scenario(text))
}

impl CrashRecord {
    /// Records the command that is about to run.
    pub fn before(&mut self, host: &Host, command: &Command) {
        self.pending_command = match (host.run(), input(command)) {
            // A command in a historical view doesn't extend this log, so record it only as a
            // comment.
            (Some(run), Some(_)) if !run.is_live() => format!("# {command:?}\n"),
            (Some(run), Some(input)) => write_log(&[Entry { at: run.now(), command: input }]),
            // Objects from a real cluster are private, so leave them out of the report.
            (_, None) if imports_cluster(command) => "# a copied cluster\n".into(),
            // Another task of the exam, or a class link, can come with its lesson file.
            (Some(run), None) if run.locked_lesson().is_some() => String::new(),
            (_, None) if opens_locked_run(command) => String::new(),
            (_, None) if matches!(command, Command::Boot { .. }) => format!("# {command:?}\n"),
            _ => String::new(),
        };
    }

    /// Records the state after a command or time slice has completed.
    pub fn after(&mut self, host: &Host) {
        self.pending_command.clear();
        let Some(run) = host.run() else { return };
        if self.boots != host.boots {
            *self = CrashRecord::new(run, host.boots);
        }

        let revision = run.branches_revision();
        if self.branches_revision.replace(revision) != Some(revision) {
            // Recovery may cut the live log, so the other branches share none of it.
            self.attachments = Attachments::of_branches(run, "");
        }

        let cluster = run.live();
        let log = cluster.log();
        if self.written_count < log.len() {
            self.log.push_str(&write_log(&log[self.written_count..]));
            self.written_count = log.len();
        }

        if self.placed_count < log.len() && !run.is_fast_forwarding() {
            // Counting positions reads the whole log, so do it only after a command that needs one.
            if !scenario::places(&log[self.placed_count..], cluster).is_empty() {
                self.places = scenario::places(log, cluster);
            }
            self.placed_count = log.len();
        }
        self.outcomes = cluster.outcomes();

        let lesson = run.last_lesson();
        self.step = lesson.map(|lesson| (lesson.at() as u32 + 1, lesson.opened() - Instant::START));
        self.progress =
            run.lesson_progress().or_else(|| Some(LessonProgress::of_releases(cluster.releases())));
        self.attachments.locked_lesson = run.locked_lesson().map(str::to_owned);
        self.draft = run.draft().cloned();
        self.seen = Some(Seen {
            at: cluster.now() - Instant::START,
            trace: cluster.trace_hash(),
            done: log.len(),
        });
    }

    /// Starts the record of a run that has just booted, or whose live branch has changed.
    fn new(run: &Run, boots: u32) -> CrashRecord {
        let mut log: Vec<Entry> = run.live().log().to_vec();
        if run.is_live() {
            log.extend(run.replay().iter().cloned());
        }
        CrashRecord {
            boots,
            origin: Some(run.origin().clone()),
            seed: run.seed().to_string(),
            log: write_log(&log),
            written_count: log.len(),
            places: run.opening_link().map(|share| share.places.clone()).unwrap_or_default(),
            ..CrashRecord::default()
        }
    }

    /// Creates the crash report.
    pub fn report(&self, version: &str, message: &str) -> Report {
        let log = format!("{}{}", self.log, self.pending_command);

        let report = Report {
            build: version.into(),
            seed: self.seed.clone(),
            message: message.into(),
            seen: self.seen.filter(|seen| seen.at > Duration::ZERO),
            step: self.step,
            progress: self.progress.clone(),
            log: self.attachments.join(&log),
            places: self.places.clone(),
            outcomes: self.outcomes.clone(),
            extras: self
                .draft
                .clone()
                .map(|recording| scenario::Share { recording, ..Report::default().to_share() }),
            ..Report::default()
        };
        match &self.origin {
            Some(origin) => report.with_origin(origin),
            None => report,
        }
    }
}
