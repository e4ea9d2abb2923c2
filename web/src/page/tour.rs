//! The progress through the tour for a first visit.

use crate::platform::storage;

/// The number of tasks.
pub const TOUR_TASKS: u8 = 4;

/// The key in local storage.
pub const TOUR_SETTING: &str = "guide";

/// The user's progress through the tour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TourState {
    /// The number of tasks done. Saved between visits.
    pub done: u8,
    /// Whether Details shows the tour instead of the problems.
    pub is_open: bool,
    /// Whether the user did the last of them on the current cluster.
    pub is_active: bool,
}

impl TourState {
    /// Loads the progress from local storage.
    pub fn load() -> TourState {
        let done = storage::get(TOUR_SETTING).and_then(|done| done.parse().ok());
        TourState { done: done.unwrap_or(0), ..TourState::default() }
    }

    /// Opens the tour, from its beginning if the user has finished or skipped it.
    pub fn open(&mut self) {
        if self.done >= TOUR_TASKS {
            *self = TourState::default();
        }
        self.is_open = true;
    }

    /// Closes the tour, and keeps the progress.
    pub fn close(&mut self) {
        *self = TourState { done: self.done, ..TourState::default() };
    }
}
