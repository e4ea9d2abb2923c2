//! The errors of `openssl`.

use std::fmt;

/// Why an `openssl` command fails. It displays as the text for stderr.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpensslError {
    /// The file at this path, as it was typed, can't be read.
    MissingFile(String),
    /// `req` needs the answers to its [questions](super::QUESTIONS) on stdin.
    NoAnswers,
    /// The real tool would have worked.
    NotSimulated(&'static str),
    /// Any other cause, with its message.
    Other(String),
}

impl fmt::Display for OpensslError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OpensslError::MissingFile(path) => {
                writeln!(f, "Can't open \"{path}\" for reading, No such file or directory")
            }
            OpensslError::NoAnswers => f.write_str(
                "req: only the page's terminal can ask for the subject; set it with \
                 -subj \"/CN=example.com\", or pipe in one answer per line\n",
            ),
            OpensslError::NotSimulated(message) => f.write_str(message),
            OpensslError::Other(message) => f.write_str(message),
        }
    }
}

impl From<String> for OpensslError {
    fn from(message: String) -> OpensslError {
        OpensslError::Other(message)
    }
}

impl From<&str> for OpensslError {
    fn from(message: &str) -> OpensslError {
        OpensslError::Other(message.into())
    }
}
