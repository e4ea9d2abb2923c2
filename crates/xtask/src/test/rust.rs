//! The test steps that run Rust tests, natively and on wasm.

use anyhow::{Result, ensure};

use super::Report;
use crate::{cases, process, tidy, tools};

/// Filters for the tests that take a minute or more, which `--quick` skips.
const SLOW_TESTS: &[&str] = &["every_lesson_and_incident_is_valid", "restarts::", "real_kubectl::"];

/// Runs the native tests of the whole workspace, with cargo-nextest if it is installed.
///
/// Tests that need something outside the repository are marked as ignored, so that a plain `cargo
/// test` reports them as skipped. They are included here when their requirement is met.
pub fn native(report: &mut Report) -> Result<()> {
    let mut filters = vec!["--include-ignored"];
    let mut skip = |filter: &'static str, reason: &str| {
        filters.extend(["--skip", filter]);
        report.skipped.push(format!("{filter} ({reason})"));
    };
    if !process::root().join(cases::DIR).is_dir() {
        skip("real_cluster::", "no recordings in ../shared");
    }
    if process::find(&["kubectl"]).is_none() {
        skip("real_kubectl::", "no kubectl on PATH");
    }
    if report.quick {
        SLOW_TESTS.iter().for_each(|filter| skip(filter, "--quick"));
    }
    let runner: &[&str] = match process::find(&["cargo-nextest"]) {
        Some(_) => &["nextest", "run", "--status-level=slow"],
        None => &["test", "--tests"],
    };
    let mut cargo = process::cargo(runner);
    let result = report.run(cargo.args(["--workspace", "--no-fail-fast", "--"]).args(filters));
    result.and(doctests(report))
}

/// Runs the doctests of the crates that have any. Starting rustdoc for every crate takes a minute.
fn doctests(report: &mut Report) -> Result<()> {
    let mut crates = Vec::new();
    for path in tidy::tracked_files()?.iter().filter(|path| path.ends_with(".rs")) {
        let text = std::fs::read_to_string(process::root().join(path)).unwrap_or_default();
        if has_doctest(&text) {
            crates.extend(
                path.strip_prefix("crates/")
                    .and_then(|path| path.split('/').next())
                    .map(str::to_owned),
            );
        }
    }
    crates.dedup();
    if crates.is_empty() {
        return Ok(());
    }
    let mut cargo = process::cargo(["test", "--doc", "--no-fail-fast"]);
    report.run(cargo.args(crates.iter().map(|name| format!("--package={name}"))))
}

fn has_doctest(source: &str) -> bool {
    let docs = source
        .lines()
        .map(str::trim_start)
        .filter_map(|line| line.strip_prefix("/// ").or(line.strip_prefix("//! ")));
    let mut opening_fences = docs.filter_map(|line| line.strip_prefix("```")).step_by(2);
    opening_fences
        .any(|language| ["", "rust", "no_run", "should_panic", "compile_fail"].contains(&language))
}

/// Checks the simulator against recordings of a real cluster, which the repository doesn't hold.
pub fn recorded_cases(report: &mut Report) -> Result<()> {
    let dir = process::root().join(cases::DIR);
    if !dir.is_dir() {
        report.skipped.push(format!("recorded cases (no {})", cases::DIR));
        return Ok(());
    }
    cases::check(&dir, "0")
}

/// Runs every `tests/wasm.rs` in Node.
pub fn wasm(report: &mut Report) -> Result<()> {
    tools::for_wasm_tests()?;
    let files = tidy::tracked_files()?;
    let crates = files
        .iter()
        .filter_map(|path| path.strip_prefix("crates/")?.strip_suffix("/tests/wasm.rs"));
    let packages: Vec<_> = crates.map(|name| format!("--package={name}")).collect();
    ensure!(!packages.is_empty(), "no crate has a tests/wasm.rs");
    let mut cargo = process::cargo(["test", "--target", tools::WASM_TARGET, "--test", "wasm"]);
    report.run(cargo.arg("--no-fail-fast").args(packages))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_rust_blocks_are_doctests() {
        assert!(has_doctest("    /// ```\n    /// f();\n    /// ```\n"));
        assert!(!has_doctest("//! ```text\n//! a\n//! ```\n"));
    }
}
