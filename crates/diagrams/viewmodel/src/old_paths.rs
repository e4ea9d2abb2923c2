//! The earlier names of public items, for programs that were written against a release.

use api::Object;
use api::object::Key;
use base::Instant;
use network::Trace;

pub use crate::rule_without_comment as bare;
use crate::{HistorySnapshot, LifecycleEvent, Views};

impl Views {
    /// The earlier name of [`Views::external_request`].
    pub fn visit(&mut self, now: Instant, trace: &Trace) {
        self.external_request(now, trace);
    }

    /// The earlier name of [`Views::termination_step`].
    pub fn passes(&mut self, at: Instant, pod: &Key, what: LifecycleEvent) {
        self.termination_step(at, pod, what);
    }

    /// The earlier name of [`Views::advance_to`].
    pub fn pass(&mut self, now: Instant) {
        self.advance_to(now);
    }

    /// The earlier name of [`Views::jump_to`].
    pub fn turn(
        &mut self,
        now: Instant,
        lists: Vec<(&'static str, Vec<Object>)>,
        then: HistorySnapshot,
    ) {
        self.jump_to(now, lists, then);
    }
}
