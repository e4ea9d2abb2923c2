//! What images do: their programs, files and clients.
//!
//! [`book`] reads the known ones from `images.txt`; [`own`] has the rules for all others; [`ImageContext`] is what a
//! container asks.

pub mod ask;
pub mod behaviour;
pub mod book;
pub mod fill;
mod folder;
mod inside;
mod language;
mod own;
mod settings;
pub mod store;
#[cfg(test)]
mod tests;

pub use ask::Ask;
pub use folder::is_httpd;
pub use inside::{Act, ImageContext, ProcessEnv, Tree, base_name, wrappers};

use base::Str;

use super::server::Server;
use super::shell::vm::Env;

/// A container without files.
pub(super) struct Nothing;

impl Tree for Nothing {
    fn read(&self, _: &str) -> Option<Str> {
        None
    }

    fn list(&self, _: &str) -> Vec<String> {
        Vec::new()
    }
}

/// The server that a command line starts, if it is one.
pub fn server(words: &[String], env: &Env, hostname: &str) -> Option<Server> {
    let name = words.first()?.rsplit('/').next()?;
    let around = ProcessEnv { env, hostname, files: &Nothing };
    let mut programs = book::book().official().flat_map(|image| image.programs.iter());
    let program = programs.find(|program| program.fits(name, words.get(1)))?;
    match program.act(&behaviour::Line { words, tag: "", around: &around }) {
        Act::Serves(server) => Some(*server),
        _ => None,
    }
}

/// Whether a command belongs to the small userland that images with a shell have.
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

/// Whether an argument is a command of the userland, and no word that programs take for themselves.
pub fn is_command(name: &str) -> bool {
    const WORDS: &[&str] = &[
        "date", "env", "expr", "head", "host", "id", "kill", "sort", "stress", "sync", "tail",
        "test", "top", "watch", "yes",
    ];
    is_userland(name) && !WORDS.contains(&name)
}
