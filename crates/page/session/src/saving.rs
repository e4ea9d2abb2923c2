//! Serializes the run for the page to store, and reports when it outgrows a link.

use base::{Duration, Instant};
use i18n::t;
use protocol::{Message, StoredFiles, TimeMessage};
use scenario::{Fragment, Report, Share, parse_fragment};

use crate::feed::micros;
use crate::run::StartError;
use crate::{Host, actions, downloads, workspace};

/// Wall-clock milliseconds between reports that the clock has advanced.
const REPORT_MS: f64 = 1_500.0;
/// How much virtual time after the last action is saved. A reload has to replay all of it.
const IDLE_MAX: Duration = Duration::secs(600);
/// Maximum characters of the last action's description.
const DETAIL_CHARS_MAX: usize = 120;

/// What the page has been told about the current run's length.
#[derive(Default)]
pub(crate) struct SaveReports {
    /// The wall-clock and virtual times of the last report.
    last: Option<(f64, Instant)>,
    has_warned: bool,
}

impl Host {
    /// Sends the live run as a link, or as a run file if it's too long for one.
    pub(crate) fn keep(&mut self) {
        let view = self.shown();
        let Some(run) = &self.run else { return };
        let share = Share { view, ..run.kept() };
        let last = run.replay.back().filter(|_| run.is_fast_forwarding());
        let last = last.or(run.live().log().last()).map(|entry| actions::describe(&entry.command));
        let link = share.to_link();
        let is_too_long =
            link.is_none() && downloads::without_repositories(share.clone()).to_link().is_none();
        let Ok(fragment) = link.map_or_else(|| run_file(&share, self.version), Ok) else { return };
        self.out.push(Message::Time(TimeMessage::Kept {
            fragment,
            actions: self.classroom.package.as_ref().and_then(|package| package.actions(&share)),
            title: run.title.to_string(),
            detail: last.unwrap_or_default().chars().take(DETAIL_CHARS_MAX).collect(),
        }));
        if is_too_long {
            self.warn_too_long();
        }
    }

    /// Sends a stored run and its drafts as a run file, without replaying it.
    pub(crate) fn export(&mut self, stored: String, files: &StoredFiles) {
        let file = match parse_fragment(&stored) {
            _ if Report::is_saved(&stored) => Ok(stored),
            // A link doesn't say which version computed its trace hash.
            Ok(Fragment::Share(share)) => run_file(&share, "unknown"),
            Ok(_) => Err(t!("open-file-incomplete").into()),
            Err(error) => Err(t!("open-link-error", error)),
        };

        match file {
            Ok(mut text) => {
                let notice = workspace::add_drafts(&mut text, files);
                self.out.extend(notice.map(|text| Message::Notice { text }));
                self.out.push(Message::Saved { text });
            }
            Err(text) => self.out.push(Message::Notice { text }),
        }
    }

    /// Tells the page that the run has changed since it last asked for it.
    pub(crate) fn request_save(&mut self) {
        self.out.push(Message::Time(TimeMessage::Elapsed { unsaved_until: None }));
    }

    /// Reports from time to time that the live clock has advanced.
    pub(crate) fn report_elapsed(&mut self, wall: f64) {
        let Some(run) = &self.run else { return };
        let now = run.live().now();
        let (reported_ms, reported) = *self.save_reports.last.get_or_insert((wall, now));
        if wall - reported_ms < REPORT_MS || now == reported {
            return;
        }
        let acted = run.live().log().last().map_or(Instant::START, |entry| entry.at);
        let is_idle = now - acted.max(run.fast_forward_to) > IDLE_MAX;
        // An idle run is reported ever more rarely, so that a forgotten tab stops writing.
        if !is_idle || micros(now).abs_diff(micros(reported)) > micros(now) / 100 {
            self.save_reports.last = Some((wall, now));
            let unsaved_until = is_idle.then(|| micros(now));
            self.out.push(Message::Time(TimeMessage::Elapsed { unsaved_until }));
        }
        if now - Instant::START > Share::RUN_MAX {
            self.warn_too_long();
        }
    }

    fn warn_too_long(&mut self) {
        if !std::mem::replace(&mut self.save_reports.has_warned, true) {
            self.out.push(Message::Time(TimeMessage::TooLong));
        }
    }
}

/// Serializes a share as a run file.
pub(crate) fn run_file(share: &Share, version: &str) -> Result<String, StartError> {
    let report = Report::of(share, version).map_err(|error| t!("open-link-error", error))?;
    Ok(report.write())
}
