//! `cargo xtask test`: everything that CI checks, as named and timed steps.

mod node;
mod rust;
mod trunk;

use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use lexopt::prelude::*;

use crate::{build, lint, process, size, tidy, tools};

struct Step {
    name: &'static str,
    when: When,
    run: fn(&mut Report) -> Result<()>,
}

/// Which runs include a step.
#[derive(Clone, Copy, PartialEq)]
enum When {
    /// Every run, including `--quick`.
    Always,
    FullRun,
    /// Only with `--only`, because the step compiles the simulator for wasm once more.
    OnRequest,
}

/// Cheap checks come first. `size`, `browser` and `engines` use the output of `build`.
const STEPS: &[Step] = &[
    Step { name: "fmt", when: When::Always, run: |_| cargo(&["fmt", "--all", "--check"]) },
    Step { name: "tidy", when: When::Always, run: |_| tidy::check() },
    Step { name: "lint", when: When::Always, run: |_| lint::check() },
    Step { name: "workflows", when: When::FullRun, run: workflows },
    Step { name: "deny", when: When::FullRun, run: |_| deny() },
    Step {
        name: "clippy",
        when: When::Always,
        run: |_| cargo(&["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"]),
    },
    Step { name: "native", when: When::Always, run: rust::native },
    Step { name: "cases", when: When::FullRun, run: rust::recorded_cases },
    Step { name: "clients", when: When::FullRun, run: node::clients },
    Step { name: "wasm", when: When::FullRun, run: rust::wasm },
    Step { name: "build", when: When::FullRun, run: |_| build::page(build::Mode::Release) },
    Step { name: "size", when: When::FullRun, run: |_| size::check() },
    Step { name: "browser", when: When::FullRun, run: node::browser },
    Step { name: "engines", when: When::FullRun, run: node::engines },
    Step { name: "trunk", when: When::OnRequest, run: trunk::check },
    Step { name: "package", when: When::OnRequest, run: node::package },
];

/// The results that a test step adds to the summary.
#[derive(Default)]
struct Report {
    /// Whether `--quick` was given.
    quick: bool,
    /// The summary lines printed by the test runners.
    totals: Vec<String>,
    /// The skipped tests, each with the reason.
    skipped: Vec<String>,
    /// The browser tests that failed and then passed when they ran again.
    flaky: Vec<String>,
}

impl Report {
    /// Runs a test runner and keeps the lines in which it gives totals or names a failure.
    fn run(&mut self, command: &mut std::process::Command) -> Result<()> {
        let (totals, result) = process::run_keeping(command, |line| {
            let line = line.trim_start();
            let cargo = line.starts_with("test result:") && !line.contains(" 0 passed; 0 failed");
            let node = ["ℹ tests ", "ℹ pass ", "ℹ fail ", "ℹ skipped ", node::FAILURE_PREFIX];
            cargo || node.iter().chain(&["Summary [", "FAIL "]).any(|start| line.starts_with(start))
        });
        self.totals.extend(totals);
        result
    }
}

struct Outcome {
    step: &'static str,
    elapsed: Duration,
    report: Report,
    result: Result<()>,
}

/// Runs the selected steps, continuing after a failure, and prints a summary.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let (mut only, mut skip) = (Vec::new(), Vec::new());
    let (mut fail_fast, mut quick) = (false, false);
    while let Some(arg) = args.next()? {
        match arg {
            Long("only") => only.extend(step_names(&args.value()?.string()?)?),
            Long("skip") => skip.extend(step_names(&args.value()?.string()?)?),
            Long("fail-fast") => fail_fast = true,
            Long("quick") => quick = true,
            other => return Err(other.unexpected().into()),
        }
    }
    let is_selected = |step: &&Step| match only.is_empty() {
        true => step.when == When::Always || !quick,
        false => only.contains(&step.name),
    };
    let mut outcomes: Vec<Outcome> = Vec::new();
    for step in STEPS.iter().filter(is_selected).filter(|step| !skip.contains(&step.name)) {
        if fail_fast && outcomes.iter().any(|outcome| outcome.result.is_err()) {
            break;
        }
        println!("\n==> {}", step.name);
        let build_failed = outcomes.iter().any(|o| o.step == "build" && o.result.is_err());
        let (start, mut report) = (Instant::now(), Report { quick, ..Report::default() });
        let result = if step.when == When::OnRequest && !only.contains(&step.name) {
            report.skipped.push(format!("run `cargo xtask test --only {}`", step.name));
            Ok(())
        } else if build_failed {
            report.skipped.push("the page did not build".to_owned());
            Ok(())
        } else {
            (step.run)(&mut report)
        };
        if let Err(error) = &result {
            println!("{}: {error:#}", step.name);
        }
        println!("<== {} took {:.1} s", step.name, start.elapsed().as_secs_f64());
        outcomes.push(Outcome { step: step.name, elapsed: start.elapsed(), report, result });
    }
    summarize(&outcomes)
}

fn summarize(outcomes: &[Outcome]) -> Result<()> {
    println!("\n==> summary");
    for Outcome { step, elapsed, report, result } in outcomes {
        report.totals.iter().for_each(|line| println!("{line}"));
        report.skipped.iter().for_each(|reason| println!("skipped: {reason}"));
        report.flaky.iter().for_each(|test| println!("passed on the second attempt: {test}"));
        let status = match result {
            Err(_) => "FAILED",
            Ok(()) if !report.flaky.is_empty() => "flaky",
            Ok(()) if report.totals.is_empty() && !report.skipped.is_empty() => "skipped",
            Ok(()) => "ok",
        };
        println!("{step:<9} {status:<7} {:>7.1} s", elapsed.as_secs_f64());
    }
    let total: Duration = outcomes.iter().map(|outcome| outcome.elapsed).sum();
    println!("{:<17} {:>7.1} s", "total", total.as_secs_f64());
    let failed: Vec<_> = outcomes.iter().filter(|o| o.result.is_err()).map(|o| o.step).collect();
    if !failed.is_empty() {
        bail!("failed: {}", failed.join(", "));
    }
    Ok(())
}

fn step_names(list: &str) -> Result<Vec<&'static str>> {
    let names: Vec<_> = STEPS.iter().map(|step| step.name).collect();
    let find = |name: &str| match names.iter().find(|known| **known == name) {
        Some(known) => Ok(*known),
        None => bail!("unknown step `{name}`; the steps are {}", names.join(", ")),
    };
    list.split(',').map(find).collect()
}

fn cargo(args: &[&str]) -> Result<()> {
    process::run(&mut process::cargo(args))
}

/// Lints the GitHub workflows.
fn workflows(report: &mut Report) -> Result<()> {
    if !tools::actionlint() {
        report.skipped.push("actionlint isn't installed".to_owned());
        return Ok(());
    }
    let files = crate::tidy::tracked_files()?.into_iter();
    let workflows = files.filter(|path| path.starts_with(".github/workflows/"));
    process::run(process::command("actionlint").args(workflows))
}

/// Runs cargo-deny. Skips advisories, which need the network and can change without a commit.
fn deny() -> Result<()> {
    tools::cargo_deny()?;
    cargo(&["deny", "check", "--hide-inclusion-graph", "licenses", "bans", "sources"])
}
