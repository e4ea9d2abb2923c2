//! Which runs have unsaved changes, as `web/storage/runs.js` reports it.

use i18n::t;

/// The browser's storage, as of its last report. It outlasts runs, visits and workers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavingState {
    /// The runs that have unsaved changes, oldest first.
    pub unsaved: Vec<UnsavedRun>,
    /// Whether the last use of the storage failed, even if no run has changed yet.
    pub is_unavailable: bool,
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
