//! Serializes a run for the page to store, share or export, and reports when it outgrows a link.

pub(crate) mod export_review;
pub(crate) mod links;
pub(crate) mod lock;
#[cfg(test)]
mod random_tests;
#[cfg(test)]
mod running_tests;
pub(crate) mod suspend_data;
#[cfg(test)]
mod tests;

use base::{Duration, Instant};
use i18n::t;
use protocol::{Annotations, Message, StoredFiles, TimeMessage};
use scenario::{Fragment, LessonProgress, Report, Share, ViewSpec, parse_fragment};

use crate::downloads;
use crate::observe::actions;
use crate::observe::feed::micros;
use crate::outbox::Outbox;
use crate::run::{Attachments, Run, run_file};
use crate::workspace::{self, Workspace};
use suspend_data::Package;

/// Wall-clock milliseconds between reports that the clock has advanced.
const REPORT_MS: f64 = 1_500.0;
/// Each report makes the page store the whole run. While only the clock advances, reports are
/// spaced so that it stores at most this many bytes per millisecond.
const IDLE_BYTES_PER_MS: f64 = 50.0;
/// How much virtual time after the last action is saved. A reload has to replay all of it.
const IDLE_MAX: Duration = Duration::secs(600);
/// An idle run is reported again once its clock has advanced by one in this many parts of its length.
const IDLE_REPORT_PARTS: u64 = 100;
/// Maximum characters of the last action's description.
const DETAIL_CHARS_MAX: usize = 120;

/// What is saved beside the current run, and what the page has been told about its length.
#[derive(Default)]
pub(crate) struct Storage {
    /// The page's terminal output and bookmarks.
    annotations: Option<Annotations>,
    /// The wall-clock and virtual times of the last report.
    last_report: Option<(f64, Instant)>,
    has_warned: bool,
    sent: SentRun,
}

/// The run as the page last got it.
#[derive(Default)]
struct SentRun {
    bytes: usize,
    entry_count: usize,
    moment: Option<Duration>,
    is_file: bool,
    step: Option<u32>,
    progress: Option<LessonProgress>,
}

impl Storage {
    pub fn new(annotations: Option<Annotations>) -> Storage {
        Storage { annotations, ..Storage::default() }
    }

    pub fn annotations(&self) -> Option<&Annotations> {
        self.annotations.as_ref()
    }

    /// Replaces the annotations.
    pub fn annotate(&mut self, annotations: Annotations, out: &mut Outbox) {
        if self.annotations() != Some(&annotations) {
            self.annotations = Some(annotations);
            out.request_save();
        }
    }

    /// Sends the whole run. Its live branch is a link, or a run file if it's too long for one.
    pub(crate) fn send_run(
        &mut self,
        run: &Run,
        title: &str,
        view: Option<ViewSpec>,
        package: Option<&Package>,
        version: &str,
        out: &mut Outbox,
    ) {
        let share = Share { view, ..run.to_saved_share() };
        let last_queued = if run.is_fast_forwarding() { run.replay().back() } else { None };
        let last_entry = last_queued.or(run.live().log().last());
        let detail = last_entry.map(|entry| actions::describe(&entry.command)).unwrap_or_default();

        // Compressing is most of the work, and waiting doesn't make a run fit into a link.
        let entry_count = run.live().log().len();
        let has_only_waited =
            entry_count == self.sent.entry_count && share.moment >= self.sent.moment;
        let stays_file = self.sent.is_file && has_only_waited;
        let link = if stays_file { None } else { share.to_link() };
        let is_file = link.is_none();
        let is_too_long = is_file
            && !stays_file
            && downloads::without_repositories(share.clone()).to_link().is_none();

        let opens = run.opening_time() - Instant::START;
        let file = || Some(Report::with_start(&share, version, run.seed(), opens).ok()?.write());
        let Some(live) = link.or_else(file) else { return };
        let fragment = Attachments::of(run, self.annotations.clone(), &share.log).join(&live);
        let actions = package.and_then(|package| package.actions(&share));

        let has_progressed = entry_count != self.sent.entry_count
            || share.step != self.sent.step
            || share.standing != self.sent.progress;
        self.sent = SentRun {
            bytes: fragment.len(),
            entry_count,
            moment: share.moment,
            is_file,
            step: share.step,
            progress: share.standing,
        };

        out.push(Message::Time(TimeMessage::Kept {
            actions: actions.or((live != fragment).then_some(live)),
            fragment,
            title: title.into(),
            detail: detail.chars().take(DETAIL_CHARS_MAX).collect(),
            has_progressed,
        }));
        if is_too_long {
            self.warn_too_long(out);
        }
    }

    /// Reports from time to time that the live clock has advanced.
    pub(crate) fn report_elapsed(&mut self, run: &Run, wall: f64, out: &mut Outbox) {
        let now = run.live().now();
        let (reported_ms, reported) = *self.last_report.get_or_insert((wall, now));
        let mut interval_ms = REPORT_MS;
        if run.live().log().len() == self.sent.entry_count {
            interval_ms = interval_ms.max(self.sent.bytes as f64 / IDLE_BYTES_PER_MS);
        }
        if wall - reported_ms < interval_ms || now == reported {
            return;
        }

        let acted = run.live().log().last().map_or(Instant::START, |entry| entry.at);
        let is_idle = now - acted.max(run.opening_time()) > IDLE_MAX;
        // An idle run is reported ever more rarely, so that a forgotten tab stops writing.
        if !is_idle || micros(now).abs_diff(micros(reported)) > micros(now) / IDLE_REPORT_PARTS {
            self.last_report = Some((wall, now));
            let unsaved_until = is_idle.then(|| micros(now));
            out.push(Message::Time(TimeMessage::Elapsed { unsaved_until }));
        }
        if now - Instant::START > Share::RUN_MAX {
            self.warn_too_long(out);
        }
    }

    /// Sends the whole run and the workspace's drafts as a run file, which is the user's own backup.
    pub fn send_backup(
        &self,
        run: &mut Run,
        workspace: &Workspace,
        view: Option<ViewSpec>,
        version: &str,
        out: &mut Outbox,
    ) {
        // The file gets the drafts, but the run's own log, and so its later links, must not.
        let original = run.cluster().clone();
        let mut workspace = workspace.clone();
        workspace.write_shared_drafts(run);
        let mut live = run.live().clone();
        live.finish_instant();

        let share = Share { view, ..run.to_backup_share(&live) };
        let mut attachments = Attachments::of(run, self.annotations.clone(), &share.log);
        out.notices(workspace.attach_drafts(&live, &share.origin, &mut attachments));
        match run_file(&share, version) {
            Ok(text) => out.push(Message::Saved { text: attachments.join(&text) }),
            Err(reason) => out.notice(reason),
        }

        *run.cluster_mut() = original;
    }

    fn warn_too_long(&mut self, out: &mut Outbox) {
        if !std::mem::replace(&mut self.has_warned, true) {
            out.push(Message::Time(TimeMessage::TooLong));
        }
    }
}

/// Sends a stored run and its drafts as a run file, without replaying it.
pub(crate) fn export(stored: String, files: &StoredFiles, out: &mut Outbox) {
    let (stored, mut attachments) = match Attachments::split(&stored) {
        Ok(parts) => parts,
        Err(text) => return out.notice(text),
    };
    let file = match parse_fragment(&stored) {
        _ if Report::is_saved(&stored) => Ok(stored),
        // A link doesn't say which version computed its trace hash.
        Ok(Fragment::Share(share)) => run_file(&share, "unknown"),
        Ok(_) => Err(t!("open-file-incomplete").into()),
        Err(error) => Err(t!("open-link-error", error)),
    };

    match file {
        Ok(mut text) => {
            let notice = workspace::add_drafts(&mut text, files, &mut attachments);
            out.notices(notice);
            // The page doesn't know this run's lock, and would offer the file if its review failed.
            let text = attachments.join(&text);
            out.push(Message::Saved { text: lock::conceal_in_file(&text, None).unwrap_or(text) });
        }
        Err(text) => out.notice(text),
    }
}
