//! What repeats the run, kept outside the host: a crash leaves the host as it was in the middle of its work.

use base::{Duration, Instant};
use cluster::{Entry, write_log};
use protocol::{Command, Start};
use scenario::{LessonProgress, Report, Seen};

use crate::Host;
use crate::apply;
use crate::host::input;
use crate::run::Run;

/// The log of one cluster as text, and the last moment at which all was well.
#[derive(Default)]
pub struct Record {
    boot: u32,
    scenario: String,
    seed: String,
    log: String,
    /// Entries that the text holds; more than are done while a link is repeated.
    written: usize,
    seen: Option<Seen>,
    /// The open step of the lesson, and where somebody stands in it.
    step: Option<(u32, Duration)>,
    standing: Option<LessonProgress>,
    under_way: String,
}

/// Whether a command opens what belongs to a real cluster.
fn is_copy(command: &Command) -> bool {
    matches!(command, Command::Boot { start: Start::File(text) } if !apply::is_scenario(text))
}

impl Record {
    /// A command is about to be carried out.
    pub fn before(&mut self, host: &Host, command: &Command) {
        self.under_way = match (host.run(), input(command)) {
            // Where one looks at another moment the log does not go on: it begins anew.
            (Some(run), Some(_)) if run.copy_ends().is_some() => format!("# {command:?}\n"),
            (Some(run), Some(input)) => {
                write_log(&[Entry { at: run.cluster.now(), command: input }])
            }
            // What somebody has copied from a real cluster is nobody else's business.
            (_, None) if is_copy(command) => "# a copied cluster\n".into(),
            (_, None) if matches!(command, Command::Boot { .. }) => format!("# {command:?}\n"),
            _ => String::new(),
        };
    }

    /// What was to be done is done.
    pub fn after(&mut self, host: &Host) {
        self.under_way.clear();
        let Some(run) = host.run() else { return };
        if self.boot != host.boots() {
            *self = Record::of(run, host.boots());
        }
        let cluster = run.live();
        let log = cluster.log();
        if self.written < log.len() {
            self.log.push_str(&write_log(&log[self.written..]));
            self.written = log.len();
        }
        let lesson = run.last_lesson();
        self.step = lesson.map(|lesson| (lesson.at() as u32 + 1, lesson.opened() - Instant::START));
        self.standing = run.standing();
        self.seen = Some(Seen {
            at: cluster.now() - Instant::START,
            trace: cluster.trace_hash(),
            done: log.len(),
        });
    }

    fn of(run: &Run, boot: u32) -> Record {
        let mut log: Vec<Entry> = run.live().log().to_vec();
        if run.copy_ends().is_none() {
            log.extend(run.replay.iter().cloned());
        }
        Record {
            boot,
            scenario: run.scenario_text(),
            seed: run.seed.to_string(),
            log: write_log(&log),
            written: log.len(),
            ..Record::default()
        }
    }

    /// The report of a crash.
    pub fn report(&self, version: &str, message: &str) -> Report {
        Report {
            build: version.into(),
            seed: self.seed.clone(),
            message: message.into(),
            seen: self.seen.filter(|seen| seen.at > Duration::ZERO),
            step: self.step,
            standing: self.standing.clone(),
            scenario: self.scenario.clone(),
            log: format!("{}{}", self.log, self.under_way),
        }
    }
}
