//! Saves two futures, and opens them again when the run's replay passes their fork.

use base::Instant;
use cluster::{Command as Input, Entry, read_log, write_log};
use protocol::Micros;
use serde::{Deserialize, Serialize};

use super::{Futures, SharedLog};
use crate::feed::{instant, micros};
use crate::host::Beside;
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
}

impl Run {
    /// Returns the two futures that are open, or about to open again.
    pub(crate) fn saved_futures(&self) -> Option<SavedFutures> {
        let Some(futures) = self.beside.futures() else { return self.coming_futures.clone() };
        let line = futures.shared_log.change().map(|entry| write_log(std::slice::from_ref(entry)));

        Some(SavedFutures {
            forked: micros(futures.fork.now()),
            entry_count: futures.fork.log().len(),
            change: futures.shared_log.change_index().zip(line),
            own_has_change: futures.own_side.has_change,
            other_has_change: futures.other_side.has_change,
            own_position: futures.own_position,
        })
    }

    /// Runs the next event before the fork of saved futures, if that fork is due by `until`. Returns
    /// false if there is none, which at the fork opens them.
    pub(crate) fn step_to_fork(&mut self, until: Instant) -> bool {
        let Some(saved) = &self.coming_futures else { return false };
        let forked = instant(saved.forked).min(self.fast_forward_to).max(self.cluster.now());
        if until < forked {
            return false;
        }

        let is_entry_due = self.cluster.log().len() < saved.entry_count
            || self.replay.front().is_some_and(|entry| entry.at < forked);
        let has_stepped =
            if is_entry_due { self.run_next(forked) } else { self.cluster.skip_before(forked) };
        if !has_stepped {
            self.cluster.run_until(forked);
            self.reopen_futures();
        }
        has_stepped
    }

    /// Opens the saved futures, if there are any, with the present as their fork.
    pub(crate) fn reopen_futures(&mut self) {
        let Some(saved) = self.coming_futures.take() else { return };
        let mut futures = Futures::open(self, None, &[]);
        futures.own_position = saved.own_position.min(1);

        // The owner of a run file may have removed commands, and so the change.
        let log = self.cluster.log().iter().chain(&self.replay).cloned().collect();
        if let Some((index, change)) = saved.change()
            && index >= self.cluster.log().len()
            && change.at >= self.cluster.now()
            && let Some(shared) = SharedLog::of_side(log, saved.own_has_change, index, change)
        {
            futures.own_side.has_change = saved.own_has_change;
            futures.other_side.has_change = saved.other_has_change;
            futures.other.follow_log(&shared.log(saved.other_has_change));
            futures.shared_log = shared;
        }

        // Nothing was beside a run that is opening, so there is no message.
        self.show_beside(Beside::Future(Box::new(futures)), &mut Vec::new());
    }
}
