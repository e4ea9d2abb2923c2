//! What the page says about saving. All of it follows from what `web/storage/runs.js` reports about
//! its writes.

use std::rc::Rc;

use i18n::t;

use super::{Notice, Page, Phase};
use crate::notice_action::NoticeAction;

/// The browser's storage, as of its last report. It outlasts runs, visits and workers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavingState {
    /// The runs that have unsaved changes, oldest first.
    pub unsaved: Vec<UnsavedRun>,
    /// Whether the last use of the storage failed, even if no run has changed yet.
    pub is_unavailable: bool,
}

/// A run with changes that the storage lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnsavedRun {
    /// Its ID among the saved runs.
    pub id: String,
    /// Why they aren't stored.
    pub status: WriteStatus,
    /// Whether it's this tab's current run.
    pub is_open: bool,
    /// Whether the user has a file with all of its changes.
    pub is_downloaded: bool,
}

/// Why a change isn't stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteStatus {
    /// Its write is under way, or about to start.
    Pending,
    /// Its writes keep timing out.
    Stalled,
    /// The storage has refused its write, which is repeated.
    Failed,
}

impl SavingState {
    /// Returns why a run isn't saved, or `None` if it is.
    pub fn status_of(&self, id: &str) -> Option<WriteStatus> {
        self.unsaved.iter().find(|run| run.id == id).map(|run| run.status)
    }

    /// Returns whether the user has a file with a run's unsaved changes.
    pub fn is_downloaded(&self, id: &str) -> bool {
        self.unsaved.iter().any(|run| run.id == id && run.is_downloaded)
    }

    /// Like [`SavingState::status_of`], for the current run.
    pub fn status_of_open_run(&self) -> Option<WriteStatus> {
        self.unsaved.iter().find(|run| run.is_open).map(|run| run.status)
    }

    /// Returns whether the page may say that it saves the user's work.
    pub fn is_working(&self) -> bool {
        !self.is_unavailable && self.unsaved.iter().all(|run| run.status == WriteStatus::Pending)
    }

    /// Returns the warning about the runs that only this tab has, and the one that its button
    /// downloads: the open run, or else the oldest.
    pub fn warning(&self) -> Option<(String, &UnsavedRun)> {
        let is_at_risk =
            |run: &&UnsavedRun| run.status != WriteStatus::Pending && !run.is_downloaded;
        let at_risk = self.unsaved.iter().filter(is_at_risk);
        let count = at_risk.clone().count();
        let first = at_risk.min_by_key(|run| !run.is_open)?;

        let text = match first.status {
            _ if count > 1 => t!("web-notice-save-failed-several", count),
            _ if !first.is_open => t!("web-notice-save-failed-earlier").into(),
            WriteStatus::Stalled => t!("web-notice-save-stalled").into(),
            _ => t!("web-notice-save-failed").into(),
        };
        Some((text, first))
    }

    /// Returns the notice about a run that the user has just left.
    pub(super) fn notice_of_left_run(&self, id: String) -> Notice {
        let text = match self.status_of(&id) {
            None => t!("web-notice-previous-saved"),
            Some(WriteStatus::Pending) => t!("web-notice-previous-saving"),
            Some(WriteStatus::Stalled | WriteStatus::Failed) => t!("web-notice-previous-unsaved"),
        };
        Notice { is_about_left_run: true, ..Notice::of(text).with(NoticeAction::To(id)) }
    }
}

impl Page {
    /// Returns the warning that stays until each run is stored or downloaded.
    pub fn saving_warning(&self) -> Option<Notice> {
        let (text, run) = self.saving.warning()?;
        let is_in_worker = run.is_open
            && self.allowed().saving
            && self.simulator.phase == Phase::Running
            && !self.place.is_opening();
        Some(Notice::bad(text).with(NoticeAction::SaveFile { id: run.id.clone(), is_in_worker }))
    }

    pub(super) fn set_saving(&mut self, saving: SavingState) {
        self.saving = Rc::new(saving);

        if let Some(notice) = &mut self.toasts.notice
            && notice.is_about_left_run
            && let Some(NoticeAction::To(id)) = notice.back.clone()
        {
            *notice = self.saving.notice_of_left_run(id);
        }
    }
}
