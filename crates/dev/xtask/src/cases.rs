//! `cargo xtask cases`: checks our crates against results recorded from a real cluster.

use std::path::Path;

use anyhow::Result;
use lexopt::prelude::*;

use crate::{native, process, recordings};

/// Runs every crate's cases, and fails if any case fails.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut dir = None;
    let mut show = "0".to_owned();
    while let Some(arg) = args.next()? {
        match arg {
            Long("show") => show = args.value()?.string()?,
            Value(path) => dir = Some(path.into()),
            other => return Err(other.unexpected().into()),
        }
    }

    let Some(dir) = recordings::argument_or(dir, "cases")? else { return Ok(()) };
    check(&dir, &show)
}

/// Runs the cases in `dir`, printing at most `show` failures per file.
pub fn check(dir: &Path, show: &str) -> Result<()> {
    native::build(&["--example=cases"])?;

    let mut cases = process::command(&native::binary("examples/cases"));
    process::run(cases.arg(dir).args(["--show", show]))
}
