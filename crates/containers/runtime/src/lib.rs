//! Simulates containerd and its CRI plugin: Pod sandboxes and containers as state machines in
//! virtual time.
//!
//! [`registry`] has the images that can be pulled, and [`resolve`] decides what a command line runs in one:
//! a shell script, a program of [`software`], or [`nodejs`]. Containers survive a kubelet restart, but not
//! a node power loss.
//!
//! Known deviations:
//! - A script, probe or hook that fails because of a guess is assumed to work (`container::assumed`).
//! - A server's memory usage is a constant of its image. Scripts use the memory held by their
//!   variables and pipes.
//! - Only shell scripts and Node.js programs ([`nodejs`]) really run.

mod cgroup;
pub mod components;
pub mod container;
pub mod cpu;
pub mod etcd_files;
mod guesses;
pub mod kernel;
pub mod log;
pub mod machine;
pub mod node_files;
pub mod node_tools;
pub mod packages;
pub mod probe;
pub mod process_table;
pub mod program;
pub mod registry;
pub mod resolve;
pub mod resources;
pub mod rootfs;
pub mod spec;
pub mod streams;
pub mod tokens;

pub use container::{Container, ExecIo, Exit, Sandbox, Slot};
pub use images::ScenarioImage;
pub use log::LogOptions;
pub use machine::{Disks, LifecycleEvent, Machine, PodEvent, PodIpChange};
pub use program::Program;
pub use registry::{Image, ImageRegistry, Reference};
pub use software::server::error_log::ErrorEntry;
pub use software::server::{DefaultResponse, Requests, Server, Term};
