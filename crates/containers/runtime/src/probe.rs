//! Probe types and results, as recorded in container lifecycle events.

use base::{Duration, Str};

/// The type of a container probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Checks that the container has started. The other probes wait for it.
    Startup,
    /// Checks whether the container must be restarted.
    Liveness,
    /// Checks whether the container is ready for traffic.
    Readiness,
}

impl Kind {
    /// The name that events use for this probe type.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Startup => "Startup",
            Kind::Liveness => "Liveness",
            Kind::Readiness => "Readiness",
        }
    }
}

/// The result of one probe attempt, recorded for the UI's timelines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probed {
    /// The container name.
    pub container: Str,
    /// The probe type.
    pub probe: Kind,
    /// Whether the probe succeeded.
    pub good: bool,
    /// Whether this failure reached `failureThreshold`, so that the container is killed.
    pub fatal: bool,
    /// The probe period, if further attempts are skipped because they would give the same result.
    pub every: Option<Duration>,
}
