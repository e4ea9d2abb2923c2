//! Discrete-event simulation: an event queue, and network links with delay, loss and partitions.
//!
//! All types are plain values that can be cloned for a checkpoint. The caller supplies the time and
//! the random stream.

pub mod link;
pub mod queue;

pub use link::Link;
pub use queue::{Queue, Ticket};
