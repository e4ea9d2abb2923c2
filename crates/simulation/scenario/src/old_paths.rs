//! The earlier names of public items.

pub use crate::scene::GoalAttempt as TaskAttempt;
