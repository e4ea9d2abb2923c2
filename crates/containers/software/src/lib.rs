//! The programs that run in containers in place of an image's own: servers, databases, their
//! clients and network tools.
//!
//! A [`behavior::Behavior`] comes from an image's description. Given an [`invocation::Line`], it
//! becomes a [`server::Server`], a script or a task. [`config`] applies a server's configuration files.
//! Nothing here knows about containers or Pods: `runtime` supplies the files, the log and the network.
//!
//! Register a new program in the `resolve` module of `runtime`.

pub mod assumption;
pub mod behavior;
pub mod config;
pub mod database;
pub mod file_server;
pub mod inputs;
pub mod invocation;
pub mod loopback;
pub mod net;
mod old_paths;
pub mod precheck;
mod privileges;
pub mod server;
pub mod stand_in;
pub mod startup;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
