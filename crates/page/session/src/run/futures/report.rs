//! Tells the page the state of two futures.

use cluster::{Cluster, CommandOutcome};
use i18n::t;
use protocol::{FutureSide, Message, TimeMessage};

use super::{Futures, Side};
use crate::observe::actions::describe;
use crate::observe::feed::micros;
use crate::run::Run;

impl Futures {
    /// Returns the state, if it has changed. `are_shown` is false at a moment that has only one future.
    pub fn take_update(&mut self, run: &Run, are_shown: bool) -> Option<Message> {
        let state = are_shown.then(|| self.state(run));
        if self.sent == state {
            return None;
        }

        self.sent.clone_from(&state);
        Some(Message::Time(TimeMessage::Futures(state.map(Box::new))))
    }

    fn state(&self, run: &Run) -> protocol::Futures {
        let own_outcomes = self.shared_log.later_outcomes(&run.cluster, self.own_side.has_change);
        let other_outcomes =
            self.shared_log.later_outcomes(&self.other.cluster, self.other_side.has_change);

        let own = FutureSide {
            is_replaying: run.is_fast_forwarding(),
            own_actions: count_own_successes(&own_outcomes, &other_outcomes),
            ..self.describe_side(&self.own_side, &run.cluster)
        };
        let other = FutureSide {
            is_replaying: self.is_replaying,
            own_actions: count_own_successes(&other_outcomes, &own_outcomes),
            ..self.describe_side(&self.other_side, &self.other.cluster)
        };

        protocol::Futures {
            forked: micros(self.fork.now()),
            change: self.shared_log.change().map(|change| describe(&change.command)),
            is_scripted: self.step.is_some(),
            own_side: self.own_position,
            sides: if self.own_position == 0 { [own, other] } else { [other, own] },
        }
    }

    fn describe_side(&self, side: &Side, cluster: &Cluster) -> FutureSide {
        let (title, is_on) = match &self.step {
            Some(step) => {
                let future = if side.has_change { &step.changed } else { &step.unchanged };
                (future.title.as_str(), side.has_change != step.removes)
            }
            None if self.shared_log.change().is_none() => (t!("futures-no-change"), false),
            None if side.has_change => (t!("futures-with-change"), true),
            None => (t!("futures-without-change"), false),
        };

        FutureSide {
            title: title.into(),
            is_on,
            requests: side.requests.since_fork(cluster),
            seconds: side.requests.latest_seconds(cluster),
            ..FutureSide::default()
        }
    }
}

/// Counts the entries that succeeded `here` and failed `there`, such as deleting a Pod that only one
/// side has.
fn count_own_successes(here: &[CommandOutcome], there: &[CommandOutcome]) -> u32 {
    let is_own = |(here, there): &(&CommandOutcome, &CommandOutcome)| {
        here.status == Some(0) && there.status > Some(0)
    };
    here.iter().zip(there).filter(is_own).count() as u32
}
