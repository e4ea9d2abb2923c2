//! A simulated kubectl v1.36 for the browser's terminal. It turns command lines into API requests
//! and prints the results.
//!
//! A [`Session`] is one command: the host calls [`Session::advance`] until it is done, and serves
//! its requests through [`Server`]. The crate does no I/O: each call passes in the time, and files
//! come from [`Server::file`]. Next to its text, a command returns [`report`]s of what it did.
//!
//! The public modules are what the `terminal` crate builds its other programs on, as the real Helm
//! builds on kubectl's libraries.
//!
//! Known deviations:
//! - Resource names come from the built-in table of kinds and from CRDs, not from discovery.
//! - No plugins.
//! - Following logs and waiting for deletion poll every half second instead of streaming.

pub mod commands;
mod complete;
pub mod custom;
pub mod cx;
mod describe;
mod download;
pub mod failure;
pub mod flags;
mod home;
pub mod json_ext;
pub mod kubeconfig;
mod kustomize;
pub mod load;
pub mod report;
pub mod resource;
pub mod secrets;
mod server;
mod session;
pub mod text;

pub use complete::{Choices, Completion, command_start, complete};
pub use download::DownloadError;
pub use home::{ChartRepository, Home, Port};
pub use kustomize::standalone::kustomize;
pub use load::{IngressManifest, example, example_text};
pub use resource::kind_named;
pub use server::{Headers, Response, Server};
pub use session::{Call, Program, Progress, Session};
