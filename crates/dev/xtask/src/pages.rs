//! `cargo xtask pages`: runs the test that replays the Kubernetes documentation pages in
//! `tests/k8s-docs`.

use anyhow::Result;
use lexopt::prelude::*;

use crate::process;

/// Replays the pages whose path contains the given word, or all pages.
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
