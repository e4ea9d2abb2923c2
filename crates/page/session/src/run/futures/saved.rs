//! Saves two futures, and opens them again when the run's replay passes their fork.

use base::Instant;
use cluster::{Command as Input, Entry, read_log, write_log};
use protocol::Micros;
use serde::{Deserialize, Serialize};

use super::{Futures, SharedLog};
use crate::observe::feed::{instant, micros};
use crate::run::Run;

/// What two futures add to the live branch's log. Saved runs have these field names.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedFutures {
    forked: Micros,
    /// The number of log entries before the fork.
    entry_count: usize,
    /// The change's index in the log, and its line.
    change: Option<(usize, String)>,
    own_has_change: bool,
    other_has_change: bool,
    own_position: usize,
}

impl SavedFutures {
    pub(crate) fn change(&self) -> Option<(usize, Entry)> {
        let (index, line) = self.change.as_ref()?;
        let entry = read_log(line).ok()?.pop()?;
        (!matches!(entry.command, Input::Panic(_))).then_some((*index, entry))
    }

    pub fn forked(&self) -> Instant {
        instant(self.forked)
    }

    /// Returns the number of log entries before the fork.
    pub fn entry_count(&self) -> usize {
        self.entry_count
    }
}

impl Futures {
    pub fn to_saved(&self) -> SavedFutures {
        let line = self.shared_log.change().map(|entry| write_log(std::slice::from_ref(entry)));
        SavedFutures {
            forked: micros(self.fork.now()),
            entry_count: self.fork.log().len(),
            change: self.shared_log.change_index().zip(line),
            own_has_change: self.own_side.has_change,
            other_has_change: self.other_side.has_change,
            own_position: self.own_position,
        }
    }

    /// Opens saved futures, with the run's present as their fork.
    pub fn from_saved(saved: &SavedFutures, run: &mut Run) -> Futures {
        let mut futures = Futures::open(run, None);
        futures.own_position = saved.own_position.min(1);

        // The owner of a run file may have removed commands, and so the change.
        let log = run.cluster.log().iter().chain(&run.replay).cloned().collect();
        if let Some((index, change)) = saved.change()
            && index >= run.cluster.log().len()
            && change.at >= run.now()
            && let Some(shared) = SharedLog::of_side(log, saved.own_has_change, index, change)
        {
            futures.own_side.has_change = saved.own_has_change;
            futures.other_side.has_change = saved.other_has_change;
            futures.other.follow_log(&shared.log(saved.other_has_change));
            futures.shared_log = shared;
        }
        futures
    }
}
