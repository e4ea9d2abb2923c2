//! The test steps that lint Rust code, its documentation, its dependencies and the GitHub workflows.

use anyhow::Result;

use super::{Options, Report};
use crate::native::{self, WASM_SPLIT};
use crate::workspace::{self, TargetKind};
use crate::{process, tidy, tools};

/// Checks the formatting of the selected packages.
pub fn rustfmt(options: &Options) -> Result<()> {
    let mut cargo = process::cargo(["fmt", "--check"]);
    match &options.scope {
        Some(scope) => cargo.args(scope.packages.iter().map(|name| format!("--package={name}"))),
        None => cargo.arg("--all"),
    };
    process::run(&mut cargo)
}

/// Checks the crate layers, and the conventions in the selected files.
pub fn conventions(options: &Options) -> Result<()> {
    // A change to xtask can change the rules for all files.
    let scope = options.scope.as_ref().filter(|scope| !scope.packages.contains("xtask"));
    tidy::check(scope.map(|scope| scope.paths.clone()))
}

/// Runs Clippy on the selected packages, including their tests.
pub fn clippy(options: &Options) -> Result<()> {
    let packages = workspace::packages()?;
    let mut selections = Vec::new();

    if packages.iter().all(|package| options.includes(&package.name)) {
        let args = native::WORKSPACE.iter().chain(&["--all-targets"]);
        selections.push(args.map(ToString::to_string).collect());
    } else {
        // Cargo resolves the tests' features only if a test is selected, and the `test` profile adds
        // the unit tests. Every scope has `i18n` with its integration test.
        selections.extend(native::select(&packages, |package, _| options.includes(&package.name)));
        let tests = native::select(&packages, |package, target| {
            options.includes(&package.name) && target.kind != TargetKind::Example
        });
        selections.extend(tests.map(|args| [args, vec!["--profile=test".to_owned()]].concat()));
    }
    if options.includes(WASM_SPLIT) {
        selections.push(["--package", WASM_SPLIT, "--all-targets"].map(String::from).into());
    }

    for selection in selections {
        let mut cargo = options.cargo(&["clippy", "--keep-going"]);
        process::run(cargo.args(selection).args(["--", "-D", "warnings"]))?;
    }
    Ok(())
}

/// Builds the API documentation of every package, and fails on a warning such as a broken link.
pub fn rustdoc(options: &Options) -> Result<()> {
    // Selecting an example turns on the dev-dependencies' features, so Cargo reuses the dependencies
    // that Clippy has checked.
    let workspace = [native::WORKSPACE, &["--lib", "--bins", "--example=cases"]].concat();

    for selection in [workspace, vec!["--package", WASM_SPLIT]] {
        let mut cargo = options.cargo(&["doc", "--no-deps", "--keep-going"]);
        process::run(cargo.args(selection).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

/// Lints the GitHub workflows.
pub fn workflows(report: &mut Report) -> Result<()> {
    if !tools::actionlint() {
        report.skipped.push("actionlint isn't installed".to_owned());
        return Ok(());
    }

    let files = tidy::tracked_files()?.into_iter();
    let workflows = files.filter(|path| path.starts_with(".github/workflows/"));
    let course_template = "crates/teaching/course/src/template/pages.yml";
    process::run(process::command("actionlint").args(workflows).arg(course_template))
}

/// Runs cargo-deny. Skips advisories, which need the network and can change without a commit.
pub fn deny() -> Result<()> {
    tools::cargo_deny()?;
    let args = ["deny", "check", "--hide-inclusion-graph", "licenses", "bans", "sources"];
    process::run(&mut process::cargo(args))
}
