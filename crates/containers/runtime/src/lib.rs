//! Simulates containerd and its CRI plugin: Pod sandboxes and containers as state machines in
//! virtual time.
//!
//! A container's behavior is defined by its image ([`image::ImageRegistry`], [`program`]). Containers
//! survive a kubelet restart, but not a node power loss.
//!
//! Known deviations:
//! - A script, probe or hook that fails because of a guess is assumed to work (`container::assumed`).
//! - A server's memory usage is a constant of its image. Scripts use the memory held by their
//!   variables and pipes.
//! - Only shell scripts and Node.js programs ([`nodejs`]) really run.

pub mod components;
pub mod container;
pub mod cpu;
mod guesses;
pub mod image;
pub mod images;
pub mod log;
pub mod machine;
pub mod net;
pub mod node_files;
pub mod node_tools;
pub mod nodejs;
pub mod probe;
pub mod process_table;
pub mod program;
pub mod rootfs;
pub mod server;
pub mod shell;
pub mod sockets;
pub mod spec;
pub mod stand_in;
pub mod startup;
pub mod streams;
pub mod tokens;

pub use ::images::ScenarioImage;
pub use ::shell::{bytes, files};
pub use container::{Container, ExecIo, Exit, Requests, Sandbox, Slot};
pub use image::{Image, ImageRegistry, Reference};
pub use log::LogOptions;
pub use machine::{Disks, LifecycleEvent, Machine, PodEvent, PodIpChange};
pub use program::Program;
pub use server::{DefaultResponse, Server, Term};
