//! Probe types and results, as recorded in container lifecycle events.

use base::{Duration, Str};

/// What a probe decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Whether the container has started: until then nobody else asks it.
    Startup,
    /// Whether it is to be started again.
    Liveness,
    /// Whether it gets requests.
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

/// A single answer to a probe, for whoever tells the story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Probed {
    /// The container.
    pub container: Str,
    /// What was asked.
    pub probe: Kind,
    /// The container passed.
    pub good: bool,
    /// It was one failure too many: the container is ended.
    pub fatal: bool,
    /// Until something changes the same would come back at this distance, so it is not looked at again.
    pub every: Option<Duration>,
}
