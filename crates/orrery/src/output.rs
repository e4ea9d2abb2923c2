//! Replacements for `print!`, `println!` and `eprintln!` that don't panic when a pipe is closed.
//!
//! They shadow the standard macros in the whole crate. Output to a closed pipe is dropped and the command finishes, so
//! `orrery export … | head -1` still writes every file and the exit code still reports the result.

use std::fmt::Arguments;
use std::io::{self, ErrorKind, Write as _};

macro_rules! print {
    ($($arg:tt)*) => { $crate::output::stdout(format_args!($($arg)*)) };
}

macro_rules! println {
    ($($arg:tt)*) => { $crate::output::stdout(format_args!("{}\n", format_args!($($arg)*))) };
}

macro_rules! eprintln {
    ($($arg:tt)*) => { $crate::output::stderr(format_args!("{}\n", format_args!($($arg)*))) };
}

/// Writes to stdout. Exits with code 2 on any error other than a closed pipe, such as a full disk.
pub fn stdout(text: Arguments<'_>) {
    let mut out = io::stdout().lock();
    if let Err(error) = out.write_fmt(text).and_then(|()| out.flush())
        && error.kind() != ErrorKind::BrokenPipe
    {
        eprintln!("error: writing to stdout: {error}");
        std::process::exit(2);
    }
}

/// Writes to stderr. Errors are ignored, because there is nowhere left to report them.
pub fn stderr(text: Arguments<'_>) {
    let _ = io::stderr().write_fmt(text);
}
