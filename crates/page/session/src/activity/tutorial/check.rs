//! Runs `orrery course check` in the page, between the live cluster's time slices.

use course::Check;
use i18n::t;
use protocol::{CourseCheck, Message, TutorialMessage};

use super::{Tutorial, images};
use crate::outbox::Outbox;
use crate::workspace::CourseFiles;
use crate::workspace::{Fetched, Workspace};

/// Milliseconds of checking between time slices of the live cluster.
const SLICE_MS: f64 = 24.0;

/// A check that hasn't finished.
pub(super) enum CheckJob {
    /// It waits for these files.
    Downloading(Vec<String>),
    /// It plays the chapters. Holds the progress that the page was last told.
    Playing(Box<Check>, Option<(u32, u32)>),
}

impl Tutorial {
    /// Requests every file that a command could read.
    pub(super) fn start_check(&mut self, workspace: &mut Workspace, out: &mut Outbox) {
        let Some(reader) = &self.reader else { return };
        let folder = &reader.progress.folder;
        let mut paths = workspace.folder_paths(folder);
        paths.retain(|path| images::media_type(path).is_none());

        workspace.request(folder, &paths);
        self.check = Some(CheckJob::Downloading(paths));
        send_state(out, CourseCheck::default());
    }

    pub(super) fn close_check(&mut self, out: &mut Outbox) {
        self.check = None;
        out.push(Message::Tutorial(TutorialMessage::Check(None)));
    }

    /// Works on the check for one time slice. Returns whether more work is ready.
    pub(crate) fn advance_check(
        &mut self,
        workspace: &Workspace,
        clock: &dyn Fn() -> f64,
        out: &mut Outbox,
    ) -> bool {
        let Some(job) = self.check.take() else { return false };
        self.check = match job {
            CheckJob::Downloading(paths) => self.await_course_files(paths, workspace, out),
            CheckJob::Playing(check, reported) => play_course(check, reported, clock, out),
        };
        matches!(self.check, Some(CheckJob::Playing(..)))
    }

    fn await_course_files(
        &self,
        mut paths: Vec<String>,
        workspace: &Workspace,
        out: &mut Outbox,
    ) -> Option<CheckJob> {
        let folder = &self.reader.as_ref()?.progress.folder;
        let mut error = None;

        // A result without some of the files would blame the course for a failed download.
        while let Some(path) = paths.last() {
            match workspace.peek(folder, path) {
                Fetched::Pending => return Some(CheckJob::Downloading(paths)),
                Fetched::Failed(reason) if !workspace.is_too_large(folder, path) => {
                    error = Some(t!("tutorial-check-download", path = path, reason));
                }
                Fetched::Text(_) | Fetched::Failed(_) | Fetched::Missing => {}
            }
            paths.pop();
        }

        let check = error.map_or_else(|| Check::new(&CourseFiles::new(workspace, folder)), Err);
        match check {
            Ok(check) => Some(CheckJob::Playing(Box::new(check), None)),
            Err(error) => {
                send_state(out, CourseCheck { error: Some(error), ..CourseCheck::default() });
                None
            }
        }
    }
}

/// Plays the chapters for one time slice. Returns the job, unless it has finished.
fn play_course(
    mut check: Box<Check>,
    reported: Option<(u32, u32)>,
    clock: &dyn Fn() -> f64,
    out: &mut Outbox,
) -> Option<CheckJob> {
    let start_ms = clock();
    let mut is_running = check.step();
    while is_running && clock() - start_ms < SLICE_MS {
        is_running = check.step();
    }

    let progress = Some(check.progress());
    if progress != reported || !is_running {
        let reports = check.reports().to_vec();
        let starter = (!is_running).then(|| check.starter());
        send_state(out, CourseCheck { reports, progress, starter, error: None });
    }
    is_running.then_some(CheckJob::Playing(check, progress))
}

fn send_state(out: &mut Outbox, state: CourseCheck) {
    out.push(Message::Tutorial(TutorialMessage::Check(Some(Box::new(state)))));
}
