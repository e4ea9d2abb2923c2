//! A simulated kubectl v1.36 for the browser's terminal. It turns command lines into API requests
//! and prints the results.
//!
//! A [`Session`] is one command: the host calls [`Session::advance`] until it is done, and serves
//! its requests through [`Server`]. The crate does no I/O: each call passes in the time, and files
//! come from [`Server::file`].
//!
//! Known deviations:
//! - Resource names come from the built-in table of kinds and from CRDs, not from discovery.
//! - No plugins.
//! - Following logs and waiting for deletion poll every half second instead of streaming.

mod commands;
mod complete;
mod custom;
mod cx;
mod describe;
mod failure;
mod flags;
mod home;
mod json_ext;
mod kustomize;
mod load;
mod paste;
mod resource;
mod server;
mod session;
mod text;

pub use commands::{answers, knows, reads_input};
pub use complete::{Completion, complete};
pub use home::Home;
pub use kustomize::standalone::kustomize;
pub use load::example;
pub use paste::script;
pub use resource::kind_named;
pub use server::{Headers, Question, Reply, Response, Server, Trust};
pub use session::{Call, Progress, Session};
