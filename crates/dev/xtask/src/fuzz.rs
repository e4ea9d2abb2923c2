//! `cargo xtask fuzz`: runs the `fuzz` crate, which has the options.

use anyhow::Result;

use crate::process;

/// Runs the fuzzer in the development profile, whose overflow checks turn silent errors into panics.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut fuzz = process::cargo(["run", "--quiet", "--package", "fuzz", "--"]);
    process::run(fuzz.args(args.raw_args()?))
}
