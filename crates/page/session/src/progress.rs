//! Reports the progress of long work: replaying a run, and starting thousands of Pods.

use base::Duration;
use i18n::t;
use protocol::Progress;

use crate::run::Run;

/// A cluster with more objects than this is large.
const LARGE_OBJECTS: usize = 5_000;
/// The replay of a longer run takes noticeable time, even in a small cluster.
const LONG_RUN: Duration = Duration::mins(60);
/// After this much real time, any replay shows its progress. A short run can have slow programs.
const SLOW_OPENING_MS: f64 = 1_000.0;

impl Run {
    /// Returns whether the displayed cluster is so large that updating the page takes noticeable
    /// time.
    pub(crate) fn is_large(&self) -> bool {
        self.cluster.server().etcd().store().len() > LARGE_OBJECTS
    }

    /// Returns the progress that the page should show, if any.
    pub(crate) fn progress(&mut self) -> Option<Progress> {
        if let Some(loading) = &self.loading {
            let text = t!("progress-loading-branch").into();
            return Some(Progress { text, done: loading.progress(), is_opening: false });
        }

        let (from, now, to) = (self.begun, self.cluster.now(), self.fast_forward_to);
        let is_slow = self.is_large() || to - from > LONG_RUN || self.opening_ms > SLOW_OPENING_MS;
        if self.is_fast_forwarding() && is_slow {
            let text = t!("progress-fast-forwarding").into();
            return Some(Progress {
                text,
                done: history::progress(from, now, to),
                is_opening: true,
            });
        }

        let (ready, wanted) = self.views.starting_pods().filter(|_| self.suspended.is_none())?;
        let text = t!("progress-starting-pods", ready, wanted);
        Some(Progress { text, done: ready as f64 / wanted as f64, is_opening: false })
    }
}
