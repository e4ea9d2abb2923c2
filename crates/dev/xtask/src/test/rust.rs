//! The test steps that run native Rust tests.

use anyhow::Result;

use super::{Options, Report, Suite};
use crate::native::{self, WASM_SPLIT};
use crate::workspace::{self, Source, TargetKind};
use crate::{cases, process, recordings};

/// Filters for the slow tests that `--quick` skips.
const SLOW_TESTS: &[&str] = &["every_lesson_and_incident_is_valid", "real_kubectl::"];

/// Filters for the sweeps that have no short form, and run only with `--full`.
const LONG_SWEEPS: &[&str] = &["restarts::"];

/// Makes `sweep::sample` take every Nth input.
const SAMPLE: &str = "ORRERY_SAMPLE";
const SAMPLE_STEP: usize = 8;

/// One run of the test runner.
struct Run {
    /// Cargo's arguments that select the packages and their targets.
    targets: Vec<String>,
    /// A part of the names of the tests to run.
    filter: Option<&'static str>,
}

/// Runs the native tests of the selected packages, with cargo-nextest if it is installed.
pub fn native(options: &Options, report: &mut Report) -> Result<()> {
    let runner: &[&str] = if process::find(&["cargo-nextest"]).is_some() {
        &["nextest", "run", "--no-fail-fast"]
    } else {
        &["test", "--no-fail-fast"]
    };
    let filters = filters(options, report);

    let mut results = Vec::new();
    for Run { targets, filter } in runs(options)? {
        let mut cargo = options.cargo(runner);
        cargo.args(targets).arg("--").args(filter).args(&filters);
        cargo.env(SAMPLE, sample_step(options).to_string());

        if let Some(folder) = &options.recordings {
            cargo.env(recordings::VARIABLE, folder);
        }
        if options.suite == Suite::Full {
            cargo.env("ORRERY_FULL", "1");
        }
        results.push(report.run(&mut cargo));
    }

    results.push(doctests(options, report));
    results.into_iter().collect()
}

/// Describes the native tests that this run leaves out.
pub fn omitted_tests(options: &Options) -> Vec<&'static str> {
    let mut left = Vec::new();
    if options.scope.is_some() {
        left.push("the lints and tests of the packages that --changed didn't select");
    }
    if sample_step(options) > 1 {
        left.push("the lessons and examples outside the sample");
    }
    left
}

/// Returns N if the sweeps check every Nth lesson and example.
fn sample_step(options: &Options) -> usize {
    // A sample would probably miss the edited lesson.
    let mut changed_paths = options.scope.iter().flat_map(|scope| &scope.paths);
    let has_new_content =
        changed_paths.any(|path| path.starts_with("content/") && !path.ends_with(".ftl"));
    if options.suite == Suite::Full || options.names("native") || has_new_content {
        return 1;
    }

    std::env::var(SAMPLE).ok().and_then(|step| step.parse().ok()).unwrap_or(SAMPLE_STEP)
}

fn runs(options: &Options) -> Result<Vec<Run>> {
    let all_tests_of = |packages: &[&str]| {
        let targets = packages.iter().chain(&["--tests"]).map(ToString::to_string).collect();
        Run { targets, filter: None }
    };
    let mut runs = Vec::new();

    if let Some(scope) = &options.scope {
        let packages = workspace::packages()?;
        let targets = native::select(&packages, |package, target| {
            options.includes(&package.name) && target.kind != TargetKind::Example
        });
        runs.extend(targets.map(|targets| Run { targets, filter: None }));

        for tests in &scope.system_tests {
            let targets = native::select(&packages, |package, target| {
                package.name == tests.package && target.kind == TargetKind::Test
            });
            runs.extend(targets.map(|targets| Run { targets, filter: Some(tests.filter) }));
        }
    } else {
        runs.push(all_tests_of(native::WORKSPACE));
    }

    if options.includes(WASM_SPLIT) {
        runs.push(all_tests_of(&["--package", WASM_SPLIT]));
    }
    Ok(runs)
}

/// Returns the arguments that select tests, and reports the tests that they skip.
///
/// Tests that need something outside the repository are marked as ignored, so that a plain `cargo
/// test` reports them as skipped. They are included here when their requirement is met.
fn filters(options: &Options, report: &mut Report) -> Vec<&'static str> {
    let mut skipped = Vec::new();
    if options.recordings.is_none() {
        skipped.push(("real_cluster::", recordings::MISSING));
    }
    if process::find(&["kubectl"]).is_none() {
        skipped.push(("real_kubectl::", "no kubectl on PATH"));
    }
    if options.suite == Suite::Quick {
        skipped.extend(SLOW_TESTS.iter().map(|filter| (*filter, "--quick")));
    }
    if options.suite != Suite::Full {
        skipped.extend(LONG_SWEEPS.iter().map(|filter| (*filter, "use --full")));
        report.skipped.push("the further seeds and variants of each sweep (use --full)".to_owned());
    }

    let mut args = vec!["--include-ignored"];
    for (filter, reason) in skipped {
        args.extend(["--skip", filter]);
        report.skipped.push(format!("{filter} ({reason})"));
    }
    args
}

/// Runs the doctests of the crates that have any. Starting rustdoc for every crate takes a minute.
fn doctests(options: &Options, report: &mut Report) -> Result<()> {
    let sources = workspace::sources()?;
    let args = native::select(&workspace::packages()?, |package, target| {
        target.kind == TargetKind::Library
            && options.includes(&package.name)
            && sources
                .iter()
                .any(|Source { path, text }| package.contains(path) && has_doctest(text))
    });
    let Some(mut args) = args else { return Ok(()) };

    args.retain(|arg| arg != "--lib");
    report.run(options.cargo(&["test", "--doc", "--no-fail-fast"]).args(args))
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
pub fn recorded_cases(options: &Options, report: &mut Report) -> Result<()> {
    let Some(folder) = &options.recordings else {
        report.skipped.push(format!("recorded cases ({})", recordings::MISSING));
        return Ok(());
    };
    cases::check(&folder.join("cases"), "0")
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
