//! The test steps that lint Rust code, its dependencies and the GitHub workflows.

use anyhow::Result;

use super::{Report, Suite, rust};
use crate::{process, tidy, tools};

/// Checks the formatting of every crate.
pub fn rustfmt() -> Result<()> {
    process::run(&mut process::cargo(["fmt", "--all", "--check"]))
}

/// Runs Clippy on all code, including tests.
pub fn clippy(suite: Suite) -> Result<()> {
    let args = ["clippy", "--workspace", "--all-targets", "--keep-going", "--", "-D", "warnings"];
    process::run(&mut rust::cargo(suite, &args))
}

/// Lints the GitHub workflows.
pub fn workflows(report: &mut Report) -> Result<()> {
    if !tools::actionlint() {
        report.skipped.push("actionlint isn't installed".to_owned());
        return Ok(());
    }

    let files = tidy::tracked_files()?.into_iter();
    let workflows = files.filter(|path| path.starts_with(".github/workflows/"));
    process::run(process::command("actionlint").args(workflows))
}

/// Runs cargo-deny. Skips advisories, which need the network and can change without a commit.
pub fn deny() -> Result<()> {
    tools::cargo_deny()?;
    let args = ["deny", "check", "--hide-inclusion-graph", "licenses", "bans", "sources"];
    process::run(&mut process::cargo(args))
}
