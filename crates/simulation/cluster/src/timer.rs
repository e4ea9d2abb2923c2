//! A one-shot timer in the cluster's event queue.

use base::Instant;
use sim::{Queue, Ticket};

use crate::engine::Event;

/// The single scheduled wake-up of a component, if it has one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timer(Option<(Instant, Ticket)>);

impl Timer {
    /// Returns the time at which the timer fires.
    pub fn due(&self) -> Option<Instant> {
        self.0.map(|(at, _)| at)
    }

    /// Schedules `event` for a time, or cancels the timer for `None`. A timer that is already set
    /// to that time keeps its place in the queue.
    #[inline]
    pub fn set(&mut self, queue: &mut Queue<Event>, due: Option<Instant>, event: Event) {
        if self.due() == due {
            return;
        }

        self.cancel(queue);
        self.0 = due.map(|at| (at, queue.schedule(at, event)));
    }

    /// Removes the timer's event from the queue.
    pub fn cancel(&mut self, queue: &mut Queue<Event>) {
        if let Some((_, ticket)) = self.0.take() {
            queue.cancel(ticket);
        }
    }

    /// Resets the timer after its event has left the queue.
    pub fn clear(&mut self) {
        self.0 = None;
    }
}
