//! `cargo xtask pages`: plays the documentation's pages, as the test of that name does.

use anyhow::Result;
use lexopt::prelude::*;

use crate::process;

/// Plays the pages with a word in their path, or all.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let mut test = process::cargo(["test", "-q", "-p", "scenario", "--test", "it", "--"]);
    test.args(["the_pages", "--nocapture"]);
    while let Some(arg) = args.next()? {
        match arg {
            Long("update") => drop(test.env("UPDATE_EXPECT", "1")),
            Value(word) => drop(test.env("PAGE", word)),
            other => return Err(other.unexpected().into()),
        }
    }
    process::run(&mut test)
}
