//! Runs `orrery course check` in the page, between the live cluster's time slices.

use course::Check;
use i18n::t;
use protocol::{CourseCheck, Message, TutorialMessage};

use super::images;
use crate::Host;
use crate::course_files::CourseFiles;
use crate::workspace::Fetched;

/// Milliseconds of checking between time slices of the live cluster.
const SLICE_MS: f64 = 24.0;

/// A check that hasn't finished.
pub(super) enum CheckJob {
    /// It waits for these files.
    Downloading(Vec<String>),
    /// It plays the chapters. Holds the progress that the page was last told.
    Playing(Box<Check>, Option<(u32, u32)>),
}

impl Host {
    /// Requests every file that a command could read.
    pub(super) fn start_course_check(&mut self) {
        let Some(reader) = &self.tutorial.reader else { return };
        let folder = &reader.progress.folder;
        let mut paths = self.workspace.folder_paths(folder);
        paths.retain(|path| images::media_type(path).is_none());

        self.workspace.request(folder, &paths);
        self.tutorial.check = Some(CheckJob::Downloading(paths));
        self.send_course_check(CourseCheck::default());
    }

    pub(super) fn close_course_check(&mut self) {
        self.tutorial.check = None;
        self.out.push(Message::Tutorial(TutorialMessage::Check(None)));
    }

    /// Works on the check for one time slice. Returns whether more work is ready.
    pub(crate) fn advance_course_check(&mut self, clock: &dyn Fn() -> f64) -> bool {
        let Some(job) = self.tutorial.check.take() else { return false };
        self.tutorial.check = match job {
            CheckJob::Downloading(paths) => self.await_course_files(paths),
            CheckJob::Playing(check, reported) => self.play_course(check, reported, clock),
        };
        matches!(self.tutorial.check, Some(CheckJob::Playing(..)))
    }

    #[inline(never)]
    fn await_course_files(&mut self, mut paths: Vec<String>) -> Option<CheckJob> {
        let folder = &self.tutorial.reader.as_ref()?.progress.folder;
        let mut error = None;

        // A result without some of the files would blame the course for a failed download.
        while let Some(path) = paths.last() {
            match self.workspace.peek(folder, path) {
                Fetched::Pending => return Some(CheckJob::Downloading(paths)),
                Fetched::Failed(reason) if !self.workspace.is_too_large(folder, path) => {
                    error = Some(t!("tutorial-check-download", path = path, reason));
                }
                Fetched::Text(_) | Fetched::Failed(_) | Fetched::Missing => {}
            }
            paths.pop();
        }

        let check =
            error.map_or_else(|| Check::new(&CourseFiles::new(&self.workspace, folder)), Err);
        match check {
            Ok(check) => Some(CheckJob::Playing(Box::new(check), None)),
            Err(error) => {
                self.send_course_check(CourseCheck {
                    error: Some(error),
                    ..CourseCheck::default()
                });
                None
            }
        }
    }

    #[inline(never)]
    fn play_course(
        &mut self,
        mut check: Box<Check>,
        reported: Option<(u32, u32)>,
        clock: &dyn Fn() -> f64,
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
            self.send_course_check(CourseCheck { reports, progress, starter, error: None });
        }
        is_running.then_some(CheckJob::Playing(check, progress))
    }

    fn send_course_check(&mut self, state: CourseCheck) {
        self.out.push(Message::Tutorial(TutorialMessage::Check(Some(Box::new(state)))));
    }
}
