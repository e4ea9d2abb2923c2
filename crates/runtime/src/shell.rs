//! The shell that containers run in.

pub use ::shell::{Script, compile, text};

/// What processes see.
pub mod vm {
    pub use ::shell::Env;
}
