//! Simulates containerd and its CRI plugin: Pod sandboxes and containers as state machines in
//! virtual time.
//!
//! A container's behavior is defined by its image ([`image::Catalogue`], [`program`]). Containers
//! survive a kubelet restart, but not a node power loss.
//!
//! Known deviations:
//! - A server's memory usage is a constant of its image. Scripts use the memory held by their
//!   variables and pipes.

pub mod container;
pub mod ground;
pub mod image;
pub mod images;
pub mod inner;
pub mod log;
pub mod machine;
pub mod net;
pub mod probe;
pub mod processor;
pub mod program;
pub mod server;
pub mod shell;
pub mod spec;
pub mod streams;
pub mod tokens;

pub use ::shell::{bytes, files};
pub use container::{Container, Exit, Requests, Sandbox, Slot};
pub use image::{Catalogue, Image, Reference};
pub use log::LogOptions;
pub use machine::{Disks, LifecycleEvent, Machine, Moment, SiteChange};
pub use program::Program;
pub use server::{DefaultResponse, Server, Term};
