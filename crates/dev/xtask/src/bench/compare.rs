//! `cargo xtask bench --against COMMIT`: runs each case on both builds in turn, so that both meet
//! the same conditions.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};

use super::browser::Browser;
use super::builds::{self, Commit};
use super::driver::{self, Driver};
use super::native::Native;
use super::options::Options;
use super::plan::{self, Benchmark, Case};
use super::report::{Cell, Platform, Report, Row};

/// The old build skips larger clusters unless `--old-max-pods` is given, because they take minutes.
const OLD_PODS_MAX: usize = 30_000;
/// A case is repeated, up to [`RUNS_MAX`] times, until it has taken this long on both builds
/// together. The best result counts.
const CASE_BUDGET: Duration = Duration::from_secs(3);
const RUNS_MAX: u32 = 5;

/// Builds both versions, runs the selected cases and prints the results.
pub fn run(against: &str, options: &Options) -> Result<()> {
    let cases = plan::cases(options);
    let platforms: Vec<Platform> = [Platform::Native, Platform::Chromium]
        .into_iter()
        .filter(|platform| options.platform.is_none_or(|only| only == *platform))
        .filter(|platform| cases.iter().any(|case| case.runs_on(*platform)))
        .collect();
    ensure!(
        !platforms.is_empty(),
        "these options select no benchmark; see docs/development/benchmarks.md"
    );

    let mut commit = Commit::resolve(against)?;
    let (old, new) = (&options.old, &options.new);
    let mut builds: Vec<(Platform, [Box<dyn Driver>; 2])> = Vec::new();
    let mut binaries = [None, None];

    // Each page grades submissions from the binary of its own version.
    let has_grading = cases.iter().any(|case| case.benchmark == Benchmark::Grading);
    if has_grading || platforms.contains(&Platform::Native) {
        binaries = [
            Some(old.binary.clone().map_or_else(|| commit.binary(), Ok)?),
            Some(new.binary.clone().map_or_else(builds::current_binary, Ok)?),
        ];
    }
    if platforms.contains(&Platform::Native)
        && let [Some(old), Some(new)] = binaries.clone()
    {
        builds.push((Platform::Native, [Box::new(Native::new(old)), Box::new(Native::new(new))]));
    }
    if platforms.contains(&Platform::Chromium) {
        let [old_binary, new_binary] = binaries;
        let old = Browser::open(old.dist.clone().map_or_else(|| commit.dist(), Ok)?, old_binary)?;
        let new =
            Browser::open(new.dist.clone().map_or_else(builds::current_dist, Ok)?, new_binary)?;
        builds.push((Platform::Chromium, [Box::new(old), Box::new(new)]));
    }
    drop(commit);

    let mut report = Report::start(against, options.json);
    for (platform, mut drivers) in builds {
        for case in cases.iter().filter(|case| case.runs_on(platform)) {
            for row in compare(platform, case, &mut drivers, options) {
                report.add(row);
            }
        }
    }
    report.finish()
}

/// Runs a case on the old and the new build, and returns a row for each of its metrics.
fn compare(
    platform: Platform,
    case: &Case,
    drivers: &mut [Box<dyn Driver>; 2],
    options: &Options,
) -> Vec<Row> {
    let (metrics, measure) = driver::definition(case);
    let new_row = |metric| Row { platform, case: *case, metric, cells: [Cell::Skipped; 2] };
    let mut rows: Vec<Row> = metrics.into_iter().map(new_row).collect();
    let skips_old = case.pods > options.old_max_pods.unwrap_or(OLD_PODS_MAX);

    for driver in drivers.iter_mut() {
        // The measurement then fails too, which marks the rows.
        if let Err(error) = driver.prepare(case) {
            eprintln!("error preparing {}: {error:#}", case.benchmark.name());
        }
    }

    let begun = Instant::now();
    for _ in 0..options.runs.map_or(RUNS_MAX, u32::from) {
        for side in usize::from(skips_old)..2 {
            let result = measure(&mut *drivers[side], case);
            if let Err(error) = &result {
                eprintln!("error in the {} build: {error:#}", ["old", "new"][side]);
            }
            for (at, row) in rows.iter_mut().enumerate() {
                let cell = match &result {
                    Ok(values) => values.get(at).copied().map_or(Cell::Missing, Cell::measured),
                    Err(_) => Cell::Failed,
                };
                row.record(side, cell);
            }
        }

        let is_over_budget = options.runs.is_none() && begun.elapsed() >= CASE_BUDGET;
        if is_over_budget || rows.iter().any(Row::has_failed) {
            break;
        }
    }
    rows
}
