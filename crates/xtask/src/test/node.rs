//! The test steps that use Node's test runner.

use std::process::Command;

use anyhow::Result;

use super::Report;
use crate::server::Server;
use crate::{process, tools};

/// Tests JavaScript clients against `orrery serve`, and the build's own Node scripts.
pub fn clients(report: &mut Report) -> Result<()> {
    process::build_native(&["--bin=orrery"])?;
    let mut node = test_runner(&["tests/clients", "tests/tools"])?;
    report.run(node.env("ORRERY", process::native_binary("orrery")))
}

/// Tests the page in `dist/` in Chromium.
pub fn browser(report: &mut Report) -> Result<()> {
    process::build_native(&["--bin=orrery"])?;
    let server = Server::for_tests(false)?;
    let mut node = test_runner(&["tests/browser"])?;
    node.env("ORRERY", process::native_binary("orrery"));
    report.run(node.env("CHROME", tools::chromium()?).env("ORRERY_URL", &server.url))
}

/// Packs the npm package, installs it outside the checkout, and builds the example sites with it.
pub fn package(report: &mut Report) -> Result<()> {
    let tarball = crate::package::npm(crate::build::Mode::Release)?;
    let mut node = test_runner(&["tests/package"])?;
    report.run(node.env("CHROME", tools::chromium()?).env("ORRERY_PACKAGE", tarball))
}

/// Creates a `node --test` command for the tests in `dirs`. Files are listed explicitly, because
/// Node 20 doesn't accept globs and later versions don't accept directories.
pub fn test_runner(dirs: &[&str]) -> Result<Command> {
    tools::node_packages()?;
    let mut files = Vec::new();
    for dir in dirs {
        for entry in std::fs::read_dir(process::root().join(dir))? {
            files.push(entry?.path());
        }
    }
    files.retain(|path| path.to_string_lossy().ends_with(".test.mjs"));
    files.sort();
    let mut node = process::command("node");
    // One page keeps two cores busy, and running files in parallel makes input tests flaky.
    node.args(["--test", "--test-reporter=spec", "--test-concurrency=1"]).args(files);
    Ok(node)
}
