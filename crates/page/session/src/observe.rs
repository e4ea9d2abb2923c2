//! Reads a cluster and puts what it finds into the page's terms. Nothing here knows about a run.

pub(crate) mod actions;
pub(crate) mod apply;
pub(crate) mod apply_messages;
pub(crate) mod conceal;
pub(crate) mod decisions;
pub(crate) mod faults;
pub(crate) mod feed;
pub(crate) mod goal_markers;
pub(crate) mod mentions;
pub(crate) mod outputs;
pub(crate) mod printed;
pub(crate) mod problems;
pub(crate) mod source;
pub(crate) mod values;
