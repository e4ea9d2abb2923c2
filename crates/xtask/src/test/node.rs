//! The test steps that use Node's test runner.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use super::Report;
use crate::server::Server;
use crate::{process, tools};

/// Precedes `FILE:LINE:COLUMN` in the list of failures that Node prints.
pub const FAILURE_PREFIX: &str = "test at ";
/// With more failures than this, the page is broken, and a second attempt would only waste time.
const RETRIED_MAX: usize = 5;
/// The time limit of each test file. The slowest one takes about three minutes.
const FILE_TIMEOUT: Duration = Duration::from_secs(15 * 60);
/// The most test files that run at once, each with its own Chromium.
const BROWSERS_MAX: usize = 4;
const TEST_SUFFIX: &str = ".test.mjs";

/// Tests JavaScript clients against `orrery serve`, and the build's own Node scripts.
pub fn clients(report: &mut Report) -> Result<()> {
    process::build_native(&["--bin=orrery"])?;
    let mut node = test_runner(&["tests/clients", "tests/tools"])?;
    report.run(node.env("ORRERY", process::native_binary("orrery")))
}

/// Tests the page in `dist/` in Chromium.
pub fn browser(report: &mut Report) -> Result<()> {
    process::build_native(&["--bin=orrery"])?;
    let chromium = tools::chromium()?;
    // A test often waits for its cluster, so one file per core keeps the cores busy.
    let concurrency = std::thread::available_parallelism()?.get().min(BROWSERS_MAX);
    test_page(report, "tests/browser", concurrency, |node| {
        node.env("ORRERY", process::native_binary("orrery")).env("CHROME", &chromium);
    })
}

/// Runs the smoke test in Chromium, Firefox and WebKit. The test skips those that aren't installed.
pub fn engines(report: &mut Report) -> Result<()> {
    tools::web_drivers();
    test_page(report, "tests/engines", 1, |_| {})
}

/// Runs the tests in `dir` against `dist/`. They drive a cluster that runs in real time, so files
/// with a failure run once more, alone, and a test that passes then is reported as flaky.
fn test_page(
    report: &mut Report,
    dir: &str,
    concurrency: usize,
    configure: impl Fn(&mut Command),
) -> Result<()> {
    let server = Server::for_tests(false)?;
    let run = |report: &mut Report, mut node: Command| {
        configure(&mut node);
        report.run(node.env("ORRERY_URL", &server.url))
    };
    let first = runner_for(test_files(&[dir])?, FILE_TIMEOUT, concurrency);
    let Err(error) = run(report, first) else { return Ok(()) };
    let failures = report.totals.iter().filter_map(|line| line.strip_prefix(FAILURE_PREFIX));
    let failures: Vec<String> = failures.map(str::to_owned).collect();
    if failures.is_empty() || failures.len() > RETRIED_MAX {
        return Err(error);
    }
    let files = failures.iter().filter_map(|place| place.rsplitn(3, ':').last());
    // A failure in a shared module names that module, so its test file is unknown.
    let files: BTreeSet<&str> = files.collect();
    if !files.iter().all(|file| file.ends_with(TEST_SUFFIX)) {
        return Err(error);
    }
    run(report, runner_for(files.into_iter().map(PathBuf::from), FILE_TIMEOUT, 1))?;
    report.flaky = failures;
    Ok(())
}

/// Packs the npm package, installs it outside the checkout, and builds the example sites with it.
pub fn package(report: &mut Report) -> Result<()> {
    let tarball = crate::package::npm(crate::build::Mode::Release)?;
    let mut node = test_runner(&["tests/package"])?;
    report.run(node.env("CHROME", tools::chromium()?).env("ORRERY_PACKAGE", tarball))
}

/// Creates a `node --test` command for the tests in `dirs`.
fn test_runner(dirs: &[&str]) -> Result<Command> {
    test_runner_with_timeout(dirs, FILE_TIMEOUT)
}

/// Like [`test_runner`], with another time limit for each file.
pub fn test_runner_with_timeout(dirs: &[&str], timeout: Duration) -> Result<Command> {
    Ok(runner_for(test_files(dirs)?, timeout, 1))
}

/// Installs the tests' packages and lists the test files in `dirs`. Node 20 doesn't accept globs,
/// and later versions don't accept directories.
fn test_files(dirs: &[&str]) -> Result<Vec<PathBuf>> {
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

fn runner_for(
    files: impl IntoIterator<Item = PathBuf>,
    timeout: Duration,
    concurrency: usize,
) -> Command {
    let mut node = process::command("node");
    node.args(["--test", "--test-reporter=spec"]).arg(format!("--test-concurrency={concurrency}"));
    // A failed test can leave a server open, and a page can wait forever. Neither may hang the run.
    node.arg("--test-force-exit").arg(format!("--test-timeout={}", timeout.as_millis()));
    node.args(files);
    node
}
