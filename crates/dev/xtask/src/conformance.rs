//! `cargo xtask conformance`: runs Kubernetes' conformance suite against `orrery serve`.
//!
//! The user supplies the suite, as an `e2e.test` binary. docs/development/conformance.md has the
//! method.

mod expected;
mod isolation;
mod schedule;
mod server;
mod suite;

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use lexopt::prelude::*;

use crate::process;
use expected::Expected;
use server::Server;
use suite::{Outcome, Suite};

/// The outcome of each test, by name.
type Outcomes = BTreeMap<String, Outcome>;

struct Options {
    suite: PathBuf,
    orrery: Option<PathBuf>,
    /// The folder for the suite's logs.
    out: PathBuf,
    /// Parts of names. If there are any, a test runs only if its name contains one.
    only: Vec<String>,
    /// A file with the full names of the tests to run, in place of those with the Conformance label.
    tests: Option<PathBuf>,
    groups: usize,
    minutes_max: u32,
    repeats_failures: bool,
    updates_expected: bool,
}

/// Runs the suite, and fails if a result differs from the expected one.
pub fn run(args: lexopt::Parser) -> Result<()> {
    let options = Options::parse(args)?;

    if !isolation::is_entered() {
        // Cargo may need the network, so build first.
        if options.orrery.is_none() {
            process::run(&mut process::cargo(["build", "--profile=fast", "--package=orrery"]))?;
        }
        return isolation::run_again_inside();
    }
    isolation::prepare()?;

    std::fs::create_dir_all(&options.out)?;
    let suite = Suite { binary: options.suite.clone(), minutes_max: options.minutes_max };
    let mut tests = match &options.tests {
        Some(file) => std::fs::read_to_string(file)?.lines().map(str::to_owned).collect(),
        None => suite.list(&options.out)?,
    };
    tests.retain(|name| !name.is_empty() && options.selects(name));
    ensure!(!tests.is_empty(), "the suite has no conformance test with that name");

    let mut expected = Expected::read()?;
    let mut outcomes = run_tests(&options, &suite, &tests, &expected);
    if options.repeats_failures {
        repeat_new_failures(&options, &suite, &expected, &mut outcomes);
    }

    let passed = outcomes.values().filter(|outcome| **outcome == Outcome::Passed).count();
    println!("\n{passed} of {} tests passed. Logs: {}", tests.len(), options.out.display());

    // The list has only the conformance tests.
    if options.tests.is_some() {
        ensure!(passed == tests.len(), "some tests didn't pass");
        return Ok(());
    }

    let differences = expected.differences(&outcomes);
    for difference in &differences {
        println!("{difference}");
    }

    if options.updates_expected {
        expected.update(&outcomes);
        return expected.write();
    }
    ensure!(differences.is_empty(), "the results differ from {}", expected::FILE);
    Ok(())
}

fn run_tests(options: &Options, suite: &Suite, tests: &[String], expected: &Expected) -> Outcomes {
    // A test that fails usually waits for a timeout, which shouldn't delay other tests.
    let is_slow = |name: &str| name.contains("[Slow]") || !expected.passes(name);
    let batches = schedule::batches(tests, options.groups, is_slow);

    schedule::run(batches, options.groups, |number, batch| {
        run_batch(options, suite, &format!("batch-{number}"), batch)
    })
}

/// Repeats each unexpected failure with nothing else running, because a busy machine causes some.
fn repeat_new_failures(
    options: &Options,
    suite: &Suite,
    expected: &Expected,
    outcomes: &mut Outcomes,
) {
    let is_new_failure = |(name, outcome): &(&String, &Outcome)| {
        expected.passes(name) && **outcome != Outcome::Passed
    };
    let batches: Vec<_> =
        outcomes.iter().filter(is_new_failure).map(|(name, _)| vec![name.clone()]).collect();

    if !batches.is_empty() {
        println!("\nRepeating each new failure alone");
        outcomes.extend(schedule::run(batches, 1, |number, batch| {
            run_batch(options, suite, &format!("repeat-{number}"), batch)
        }));
    }
}

/// Runs tests one after the other on a new server. Logs go to the folder `name`.
fn run_batch(options: &Options, suite: &Suite, name: &str, tests: &[String]) -> Result<Outcomes> {
    let folder = options.out.join(name);
    std::fs::create_dir_all(&folder)?;

    let built = process::target_dir().join("fast/orrery");
    let server = Server::start(options.orrery.as_ref().unwrap_or(&built), &folder)?;
    suite.run(tests, &server.kubeconfig, &folder)
}

impl Options {
    fn parse(mut args: lexopt::Parser) -> Result<Options> {
        let mut suite = None;
        let mut options = Options {
            suite: PathBuf::new(),
            orrery: None,
            out: process::target_dir().join("conformance"),
            only: Vec::new(),
            tests: None,
            groups: 20,
            minutes_max: 20,
            repeats_failures: true,
            updates_expected: false,
        };

        while let Some(arg) = args.next()? {
            match arg {
                Long("suite") => suite = Some(existing_file(args.value()?.into())?),
                Long("orrery") => options.orrery = Some(existing_file(args.value()?.into())?),
                Long("out") => options.out = std::path::absolute(args.value()?)?,
                Long("only") => options.only.push(args.value()?.string()?),
                Long("tests") => options.tests = Some(existing_file(args.value()?.into())?),
                Long("groups") => options.groups = args.value()?.parse()?,
                Long("minutes") => options.minutes_max = args.value()?.parse()?,
                Long("no-repeat") => options.repeats_failures = false,
                Long("update") => options.updates_expected = true,
                other => return Err(other.unexpected().into()),
            }
        }

        options.suite = suite.with_context(|| {
            format!("missing --suite PATH, the e2e.test of Kubernetes {}", crate::kubernetes::SHORT)
        })?;
        ensure!(options.groups > 0, "--groups must be at least 1");
        ensure!(options.minutes_max > 0, "--minutes must be at least 1");
        ensure!(process::find(&["kubectl"]).is_some(), "the suite needs kubectl on PATH");
        Ok(options)
    }

    fn selects(&self, name: &str) -> bool {
        self.only.is_empty() || self.only.iter().any(|part| name.contains(part))
    }
}

fn existing_file(path: PathBuf) -> Result<PathBuf> {
    ensure!(path.is_file(), "{} isn't a file", path.display());
    Ok(std::path::absolute(path)?)
}
