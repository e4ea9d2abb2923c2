//! The container runtime of a node: sandboxes and containers as state machines in virtual time.
//!
//! It stands for containerd with its CRI plugin. What a container does is its image's behaviour
//! ([`image::Catalogue`], [`program`]); it survives the kubelet's process and dies with the machine.
//!
//! Known deviations:
//! - A server's memory is a constant of its image; scripts take what their variables and pipes hold.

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
