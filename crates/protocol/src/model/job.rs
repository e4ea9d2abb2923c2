//! The view model of the Job diagram.

use serde::{Deserialize, Serialize};

/// A Job's progress and failures.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    /// The required completions.
    pub completions: u32,
    /// `parallelism`.
    pub parallelism: u32,
    /// The number of Pods that succeeded.
    pub succeeded: u32,
    /// The number of Pods that failed.
    pub failed: u32,
    /// `backoffLimit`.
    pub backoff_limit: u32,
    /// The exit codes of the first failures, if all failed Pods still exist.
    pub exit_codes: Vec<i32>,
    /// The backoff delays that the next failures would cause.
    pub delays: Vec<String>,
    /// The label selector.
    pub selector: String,
}

/// One completion of a Job. Its children are the Pods that attempted it, ranked by age.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Completion {
    /// When the next attempt starts. Empty if none is due.
    pub retry: String,
}

/// A Pod of a Job.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// The time since the previous attempt ended. Empty for the first.
    pub waited: String,
}
