//! Go's `text/template`, for `kubectl -o go-template` and Helm.
//!
//! Parse text into a set of [`Templates`], and run one with an [`Executor`]. A [`Library`] adds
//! functions to Go's built-in ones. Work, output and nesting are limited, so any input ends quickly.
//!
//! Known deviations:
//! - Data is JSON-like: there are no structs, pointers or channels, and only one integer type.
//! - No `call` function and no complex numbers.
//! - Errors give the file and line, but no column.

mod builtins;
mod duration;
mod execute;
mod format;
mod lex;
mod number;
mod parse;
mod reads;
#[cfg(test)]
mod tests;
mod value;

use std::fmt;
use std::sync::Arc;

use base::{BTreeMap, Str, ToolError};

pub use builtins::index;
pub use duration::{go_duration, parse_duration};
pub use execute::{Executor, Library, OUTPUT_BYTES_MAX};
pub use format::{quote, sprintf};
pub use reads::Reads;
pub use value::{Dict, Value};

/// A set of named templates that can call each other.
#[derive(Clone, Debug, Default)]
pub struct Templates {
    bodies: BTreeMap<Str, Arc<parse::Body>>,
}

impl Templates {
    /// Parses `text` as the template `name`, along with the templates that it defines. A definition
    /// replaces an earlier one unless it is empty. `has_function` tells which functions exist besides
    /// the built-in ones.
    pub fn parse(
        &mut self,
        name: &str,
        text: &str,
        has_function: &dyn Fn(&str) -> bool,
    ) -> Result<(), Error> {
        parse::file(name, text, has_function).map(|bodies| self.add(bodies))
    }

    fn add(&mut self, bodies: Vec<(Str, parse::Body)>) {
        for (name, body) in bodies {
            if !body.is_blank() || !self.bodies.contains_key(&name) {
                self.bodies.insert(name, Arc::new(body));
            }
        }
    }
}

/// A parse error or an execution error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The name under which the text was parsed. Empty until the executor has added the position.
    pub file: Str,
    /// The line, starting at 1.
    pub line: u32,
    /// The problem, in Go's wording.
    pub message: String,
    /// Whether the cause is one of the simulator's limits.
    pub is_gap: bool,
}

impl From<String> for Error {
    fn from(message: String) -> Error {
        ToolError::from(message).into()
    }
}

impl From<ToolError> for Error {
    fn from(error: ToolError) -> Error {
        Error { file: Str::new(), line: 0, message: error.message, is_gap: error.is_gap }
    }
}

impl From<Error> for ToolError {
    fn from(error: Error) -> ToolError {
        ToolError { message: error.message, is_gap: error.is_gap }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "template: {}:{}: {}", self.file, self.line, self.message)
    }
}
