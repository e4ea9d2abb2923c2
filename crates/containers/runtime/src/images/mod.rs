//! The simulated behavior of container images: their programs, files and clients.
//!
//! [`catalog`] loads well-known images from their descriptions, and `unknown` has heuristics for all
//! others. Containers use both through [`ImageContext`].

pub mod behavior;
mod built_programs;
pub mod catalog;
pub mod client;
mod configured_ports;
mod context;
mod coredns;
pub mod dependencies;
pub mod description;
mod entrypoint;
mod file_server;
mod haproxy;
mod language;
mod loopback;
pub mod memo;
mod mongod;
pub(crate) mod nginx;
mod nodejs;
mod own_programs;
mod ports;
mod repackaged;
mod settings;
pub mod store;
#[cfg(test)]
mod tests;
pub mod tools;
pub mod triggers;
pub(crate) mod unknown;

pub use ::images::fill;
pub use client::Ask;
pub use context::{ImageContext, ProcessEnv, ProgramAction, Tree, base_name, not_found, wrappers};

#[cfg(test)]
use base::Str;

/// An empty filesystem.
#[cfg(test)]
struct EmptyTree;

#[cfg(test)]
impl Tree for EmptyTree {
    fn read(&self, _: &str) -> Option<Str> {
        None
    }

    fn list(&self, _: &str) -> Vec<String> {
        Vec::new()
    }
}

/// Returns whether a command is one of the standard Unix tools in images that have a shell.
pub fn is_userland(name: &str) -> bool {
    const NAMES: &[&str] = &[
        "sh", "bash", "ash", "dash", "zsh", "true", "false", "sleep", "echo", "printf", "date",
        "hostname", "env", "printenv", "cat", "ls", "touch", "mkdir", "rm", "cp", "mv", "tee",
        "tail", "head", "wc", "grep", "cut", "tr", "sort", "uniq", "sed", "awk", "seq", "expr",
        "test", "[", "id", "whoami", "uname", "nproc", "pwd", "wget", "curl", "nc", "netcat",
        "telnet", "nslookup", "dig", "getent", "host", "ping", "dd", "stress", "yes", "top",
        "watch", "timeout", "kill", "chmod", "chown", "ln", "basename", "dirname", "apk",
        "apt-get", "apt", "nohup", "usleep", "sync", "rmdir", "sysctl",
    ];
    NAMES.contains(&name)
}

/// Returns whether an argument names a Unix tool and is not also a common subcommand, such as
/// `test` or `sync`.
pub fn is_command(name: &str) -> bool {
    const WORDS: &[&str] = &[
        "date", "env", "expr", "head", "host", "id", "kill", "sort", "stress", "sync", "tail",
        "test", "top", "watch", "yes",
    ];
    is_userland(name) && !WORDS.contains(&name)
}
