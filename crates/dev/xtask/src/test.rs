//! `cargo xtask test`: runs named steps, and prints each one's result and time.

mod browser;
mod changed;
mod lints;
mod node;
mod rust;
mod steps;
mod trunk;

use std::time::{Duration, Instant};

use anyhow::{Result, anyhow, bail};

use crate::prerequisites::{self, Need};
use crate::{process, tools};
use browser::Coverage;
use steps::{Options, Suite};

/// The results that a test step adds to the summary.
#[derive(Default)]
struct Report {
    /// The summary lines printed by the test runners.
    totals: Vec<String>,
    /// The skipped tests, each with the reason.
    skipped: Vec<String>,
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
pub fn run(args: lexopt::Parser) -> Result<()> {
    let options = Options::parse(args)?;
    prerequisites::check(&options.needs())?;
    let browser_problem = find_browser(&options)?;

    let mut outcomes = Vec::new();
    let mut page_failed = false;

    for step in options.steps() {
        println!("\n==> {}", step.name);
        let start = Instant::now();
        let mut report = Report::default();
        let result = if page_failed {
            report.skipped.push("the page did not build".to_owned());
            Ok(())
        } else if let Some(problem) = &browser_problem
            && step.needs().contains(&Need::Browser)
        {
            if requires_browser(&options, step.name) {
                Err(anyhow!("{problem}"))
            } else {
                report.skipped.push(format!("the `{}` step, because {problem}", step.name));
                Ok(())
            }
        } else {
            (step.run)(&options, &mut report)
        };

        if let Err(error) = &result {
            println!("{}: {error:#}", step.name);
        }
        println!("<== {} took {:.1} s", step.name, start.elapsed().as_secs_f64());

        let failed = result.is_err();
        page_failed |= failed && step.builds_page();
        outcomes.push(Outcome { step: step.name, elapsed: start.elapsed(), report, result });
        if failed && options.fail_fast {
            break;
        }
    }

    summarize(&outcomes, &options)
}

/// Looks for a browser before the long steps, and returns why there is none, if the run needs one.
fn find_browser(options: &Options) -> Result<Option<String>> {
    if !options.needs().contains(&Need::Browser) {
        return Ok(None);
    }

    match tools::chromium() {
        Ok(_) => Ok(None),
        // A typo must not turn tests off.
        Err(error) if tools::chosen_chromium().is_some() => Err(error.context("CHROME is wrong")),
        Err(error) => {
            let outcome = if requires_browser(options, "browser") { "fail" } else { "be skipped" };
            println!("warning: {error}.\nThe browser tests will {outcome}. The others still run.");
            Ok(Some(error.to_string()))
        }
    }
}

/// Returns whether a step that has no browser fails, instead of being skipped.
fn requires_browser(options: &Options, step: &str) -> bool {
    let is_ci =
        std::env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&value.as_str()));
    is_ci || options.suite == Suite::Full || options.names(step)
}

fn summarize(outcomes: &[Outcome], options: &Options) -> Result<()> {
    println!("\n==> summary");
    for Outcome { step, elapsed, report, result } in outcomes {
        report.totals.iter().for_each(|line| println!("{line}"));
        report.skipped.iter().for_each(|reason| println!("skipped: {reason}"));
        let status = match result {
            Err(_) => "FAILED",
            Ok(()) if report.totals.is_empty() && !report.skipped.is_empty() => "skipped",
            Ok(()) => "ok",
        };
        println!("{step:<9} {status:<7} {:>7.1} s", elapsed.as_secs_f64());
    }

    let total: Duration = outcomes.iter().map(|outcome| outcome.elapsed).sum();
    println!("{:<17} {:>7.1} s", "total", total.as_secs_f64());
    print_omitted(options);

    let failed: Vec<_> = outcomes.iter().filter(|o| o.result.is_err()).map(|o| o.step).collect();
    if !failed.is_empty() {
        bail!("failed: {}", failed.join(", "));
    }
    Ok(())
}

/// Names what this run left out.
fn print_omitted(options: &Options) {
    let mut omitted = options.omitted_steps();
    if !omitted.contains(&"native") {
        omitted.extend(rust::omitted_tests(options));
    }
    if !omitted.contains(&"browser") {
        match options.browser_coverage() {
            Coverage::MainUses => omitted.push("the browser tests beyond the main uses"),
            Coverage::Others => omitted.push("the browser tests of the main uses"),
            Coverage::All => {}
        }
    }

    if !omitted.is_empty() {
        println!("\nNot run: {}.", omitted.join(", "));
        println!("`cargo xtask test --full` runs everything.");
    }
}
