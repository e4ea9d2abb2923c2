//! The earlier names of public items, for programs that were written against a release.

pub use crate::DockerCall as Invocation;
