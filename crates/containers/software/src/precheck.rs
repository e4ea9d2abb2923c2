//! Programs such as `nginx -t`, which look up the names in a server's configuration before they act.

use base::Str;

use crate::startup::Requirement;

/// A program that fails unless some names resolve.
#[derive(Clone, Debug)]
pub struct Precheck {
    /// The names that are still to be looked up, in order. It's never empty.
    pub names: Vec<Requirement>,
    /// What the program does once all have resolved.
    pub then: Checked,
}

/// What a program does after its [`Precheck`].
#[derive(Clone, Debug)]
pub enum Checked {
    /// Prints this text and exits with this code.
    Ends(Str, i32),
    /// Sends this signal to the container's server.
    Signals(Str),
}
