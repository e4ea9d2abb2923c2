//! A simulated Unix shell, with processes, a file system and common command-line tools.
//!
//! Containers and the browser's terminal both run on it. [`Processes`] does no I/O: a [`Host`] runs
//! the commands that the shell doesn't implement and receives the output, and the [`World`]
//! supplies virtual time.
//!
//! Known deviations:
//! - A command substitution runs before the rest of its command is expanded, even in a default value that isn't used.
//! - Errors have BusyBox's wording, and no line number.
//! - Job control is limited to `&`, `wait` and `kill`.

mod alias;
mod arithmetic;
mod braces;
mod cause;
pub mod commands;
mod error_name;
mod expand;
pub mod files;
mod getopt;
mod guess;
mod lex;
pub mod parse;
pub mod process;
pub mod report;
mod step;
pub mod terminal;
mod text;
pub mod tools;
pub mod urls;
mod vm;

#[cfg(test)]
mod tests;

pub use alias::expand_aliases;
pub use error_name::with_shell_name;
pub use files::Files;
pub use getopt::{parse_options, supported as supported_options};
pub use guess::Basis;
pub use parse::{Script, SyntaxError, command, compile};
pub use process::{Env, Handle, Process};
pub use terminal::{Question, Terminal};
pub use vm::{
    Ask, Ended, Host, Processes, ProgramAction, ProgramInfo, ProgramSignal, REST, Start, State,
    World, number as signal_number, signal_name,
};
