//! The view model of the CronJob diagram.

use serde::{Deserialize, Serialize};

use crate::Micros;

/// A CronJob and the range of its timeline.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CronJob {
    /// The cron expression.
    pub schedule: String,
    /// The schedule in words, and the `concurrencyPolicy`.
    pub summary: String,
    /// A sentence about the history limits.
    pub history: String,
    /// The start of the timeline.
    pub from: Micros,
    /// The end of the timeline, or 0 if the schedule never matches.
    pub to: Micros,
    /// The current time.
    pub now: Micros,
}

/// A Job of a CronJob, or a scheduled time without one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    /// The time that it started or was due.
    pub from: Micros,
    /// The time that it ended. For a running Job, this is the current time.
    pub to: Micros,
}
