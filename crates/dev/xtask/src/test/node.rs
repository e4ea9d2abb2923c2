//! The test steps that use Node's test runner.

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use super::{Options, Report};
use crate::server::Server;
use crate::{build, native, process, tools};

/// Precedes `FILE:LINE:COLUMN` in the list of failures that Node prints.
pub const FAILURE_PREFIX: &str = "test at ";
/// The time limit of each test.
pub const TEST_TIMEOUT: Duration = Duration::from_secs(15 * 60);
const TEST_SUFFIX: &str = ".test.mjs";

/// Tests JavaScript clients against `orrery serve`, and the build's own Node scripts.
pub fn clients(report: &mut Report) -> Result<()> {
    native::build(&["--bin=orrery"])?;
    let mut node = test_runner(&["tests/clients", "tests/tools"])?;
    report.run(node.env("ORRERY", native::binary("orrery")))
}

/// Runs the tests of the `selftest` crate on wasm32.
pub fn wasm(options: &Options, report: &mut Report) -> Result<()> {
    let dir = build::node_package(options.wasm_mode(), "selftest")?;
    report.run(test_runner(&["tests/wasm"])?.env("ORRERY_SELFTEST", dir))
}

/// Runs the smoke test in Chromium, Firefox and WebKit. The test skips those that aren't installed.
pub fn engines(report: &mut Report) -> Result<()> {
    tools::web_drivers();
    native::build(&["--bin=orrery"])?;

    let mut node = test_runner(&["tests/engines"])?;
    node.env("ORRERY", native::binary("orrery"));
    test_page(report, node)
}

/// Serves `dist/` while a test runner runs.
pub fn test_page(report: &mut Report, mut node: Command) -> Result<()> {
    let server = Server::for_tests(false)?;
    report.run(node.env("ORRERY_URL", &server.url))
}

/// Packs the npm package, installs it outside the checkout, and builds the example sites with it.
pub fn package(report: &mut Report) -> Result<()> {
    let tarball = crate::package::npm(build::Mode::Release)?;
    let mut node = test_runner(&["tests/package"])?;
    report.run(node.env("CHROME", tools::chromium()?).env("ORRERY_PACKAGE", tarball))
}

/// Creates a `node --test` command for the tests in `dirs`.
fn test_runner(dirs: &[&str]) -> Result<Command> {
    test_runner_with_timeout(dirs, TEST_TIMEOUT)
}

/// Like [`test_runner`], with another time limit for each test.
pub fn test_runner_with_timeout(dirs: &[&str], timeout: Duration) -> Result<Command> {
    let mut node = runner(timeout, 1);
    node.args(test_files(dirs)?);
    Ok(node)
}

/// Installs the tests' packages and lists the test files in `dirs`.
pub fn test_files(dirs: &[&str]) -> Result<Vec<PathBuf>> {
    tools::node_packages()?;
    let mut files = Vec::new();
    for dir in dirs {
        for entry in std::fs::read_dir(process::root().join(dir))? {
            files.push(entry?.path());
        }
    }
    files.retain(|path| path.to_string_lossy().ends_with(TEST_SUFFIX));
    files.sort();
    Ok(files)
}

/// Creates a `node --test` command without files.
pub fn runner(timeout: Duration, concurrency: usize) -> Command {
    let mut node = process::command("node");
    node.args(["--test", "--test-reporter=spec"]).arg(format!("--test-concurrency={concurrency}"));
    // A failed test can leave a server open, and a page can wait forever. Neither may hang the run.
    node.arg("--test-force-exit").arg(format!("--test-timeout={}", timeout.as_millis()));
    node
}
