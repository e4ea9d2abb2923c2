//! Re-exports of the shell that container scripts run in.

pub use ::shell::{Script, compile, text};

/// Types for the process environment.
pub mod vm {
    pub use ::shell::Env;
}
