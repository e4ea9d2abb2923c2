//! `cargo xtask cases`: checks our crates against results recorded from a real cluster.

use std::path::Path;

use anyhow::{Result, bail};
use lexopt::prelude::*;

use crate::{native, process};

/// Each crate with the example that runs its cases. An example takes a directory and `--show N`,
/// and prints `name passed/total` for each file that it recognizes.
const PACKAGES: &[(&str, &str)] = &[
    ("api", "cases"),
    ("kube-proxy", "kube-proxy-cases"),
    ("addons", "addons-cases"),
    ("controller-manager", "controller-manager-cases"),
    ("kubectl", "kubectl-cases"),
    ("scheduler", "scheduler-cases"),
];

/// The default directory of the cases, relative to the repository root.
pub const DIR: &str = "../shared/cases";

/// Runs every crate's cases, and fails if any case fails.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let (mut dir, mut show) = (DIR.into(), "0".to_owned());
    while let Some(arg) = args.next()? {
        match arg {
            Long("show") => show = args.value()?.string()?,
            Value(path) => dir = path,
            other => return Err(other.unexpected().into()),
        }
    }
    check(Path::new(&dir), &show)
}

/// Runs the cases in `dir`, printing at most `show` failures per file.
pub fn check(dir: &Path, show: &str) -> Result<()> {
    let examples: Vec<_> =
        PACKAGES.iter().map(|(_, example)| format!("--example={example}")).collect();
    native::build(&examples.iter().map(String::as_str).collect::<Vec<_>>())?;
    let mut failed = Vec::new();
    for (package, example) in PACKAGES {
        let mut cases = process::command(&native::binary(&format!("examples/{example}")));
        if process::run(cases.arg(dir).args(["--show", show])).is_err() {
            failed.push(*package);
        }
    }
    if !failed.is_empty() {
        bail!("cases failed in {}; use --show N to print them", failed.join(", "));
    }
    Ok(())
}
