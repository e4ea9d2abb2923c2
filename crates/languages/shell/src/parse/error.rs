//! The error of a script that doesn't compile.

use std::fmt;

/// A syntax error. Each variant has the message that a shell prints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SyntaxError {
    /// The text ends inside a compound command, a substitution or a here-document.
    UnexpectedEnd(String),
    /// The text ends inside quotes or `${`.
    Unterminated(String),
    /// Any other error, which more text can't fix.
    Invalid(String),
}

impl SyntaxError {
    /// Returns whether more lines could complete the script.
    pub fn is_incomplete(&self) -> bool {
        !matches!(self, SyntaxError::Invalid(_))
    }
}

impl fmt::Display for SyntaxError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Self::UnexpectedEnd(message) | Self::Unterminated(message) | Self::Invalid(message)) =
            self;
        formatter.write_str(message)
    }
}

impl std::error::Error for SyntaxError {}

impl From<&str> for SyntaxError {
    fn from(message: &str) -> SyntaxError {
        SyntaxError::Invalid(message.into())
    }
}

impl From<SyntaxError> for String {
    fn from(error: SyntaxError) -> String {
        error.to_string()
    }
}
