//! The user's machine: its shells, disk, downloads and container engine, and the programs that the
//! shell doesn't have, such as Helm, curl, ssh and minikube.
//!
//! A cluster stores one [`Workstation`], so that a checkpoint includes it. The functions here reach
//! both through [`ClusterAccess`]. [`programs`] has the table of all programs.

pub mod access;
pub mod download;
pub mod hidden_files;
pub mod invocation;
pub mod paste;
pub mod programs;
pub mod workstation;

pub use access::ClusterAccess;
pub use paste::script;
pub use programs::start;
pub use workstation::Workstation;
