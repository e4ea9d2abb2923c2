//! `orrery drill`: runs the resilience test on all cores and writes its reports.

mod values;

use std::io::{IsTerminal as _, Write as _};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::{Condvar, Mutex};

use anyhow::{Context as _, Result, anyhow};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use drill::{Class, Options, Report, Runner, Severity, Test, formats};

use crate::{files, manifests};

/// Exits with 0 if there are no findings, 1 if there are, and 2 if the input is unusable or
/// nothing could be tested.
#[derive(clap::Args)]
pub struct Args {
    /// Manifest files or folders, kustomizations or charts. Use - for standard input.
    #[arg(required = true, value_name = "PATH")]
    paths: Vec<PathBuf>,
    /// Print the report as JSON.
    #[arg(long)]
    json: bool,
    /// Also write the report as JUnit XML.
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Also write the report as a web page.
    #[arg(long, value_name = "FILE")]
    html: Option<PathBuf>,
    /// The number of random timings to try.
    #[arg(long, value_name = "N", default_value_t = Options::default().seeds,
        value_parser = clap::value_parser!(u32).range(1..=i64::from(Options::COUNT_MAX)))]
    seeds: u32,
    /// Look only for these classes of finding. Repeat the flag or separate them with commas.
    #[arg(long, value_name = "CLASS", value_delimiter = ',', value_parser = class_parser())]
    only: Vec<Class>,
    /// Don't look for these classes of finding.
    #[arg(long, value_name = "CLASS", value_delimiter = ',', value_parser = class_parser(),
        hide_possible_values = true)]
    ignore: Vec<Class>,
    /// Exit with 1 only for findings of this severity or a higher one.
    #[arg(long, value_name = "SEVERITY", default_value = "info", value_parser = severity_parser())]
    fail_on: Severity,
    /// Print each finding's replay link in the text report. --page implies this.
    #[arg(long)]
    links: bool,
    /// A scenario file, or just its "cluster" section. The default is three nodes in three zones.
    #[arg(long, value_name = "FILE")]
    cluster: Option<PathBuf>,
    /// The address of an Orrery page, to put before each replay link.
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    page: String,
    #[command(flatten, next_help_heading = "Chart values")]
    values: crate::chart::ValueArgs,
}

fn class_parser() -> impl TypedValueParser<Value = Class> {
    let names = PossibleValuesParser::new(Class::ALL.map(|(_, name)| name));
    names.try_map(|name| Class::named(&name).ok_or("unknown class"))
}

fn severity_parser() -> impl TypedValueParser<Value = Severity> {
    let names = PossibleValuesParser::new(Severity::ALL.map(Severity::name));
    names.try_map(|name| Severity::named(&name).ok_or("unknown severity"))
}

pub fn main(args: &Args) -> Result<ExitCode> {
    let page = args.page.trim_end_matches('#');
    let report = match test(args) {
        Ok(report) => report,
        Err(error) => {
            // A CI job reads the reports whatever went wrong.
            let report = Report { errors: vec![format!("{error:#}")], ..Report::default() };
            write_reports(args, &report, page)?;
            return Err(error);
        }
    };

    if !args.json {
        let wants_links = args.links || !page.is_empty();
        print!("{}", formats::text(&report, wants_links.then_some(page)));
    }
    write_reports(args, &report, page)?;
    report.errors.iter().for_each(|error| eprintln!("error: {error}"));

    if report.findings.iter().any(|finding| finding.severity >= args.fail_on) {
        return Ok(ExitCode::from(1));
    }
    let is_unusable = !report.errors.is_empty() || report.is_inconclusive();
    Ok(ExitCode::from(if is_unusable { 2 } else { 0 }))
}

fn test(args: &Args) -> Result<Report> {
    let mut options = Options { seeds: args.seeds, ..Options::default() };
    options.classes.retain(|class| {
        (args.only.is_empty() || args.only.contains(class)) && !args.ignore.contains(class)
    });
    if let Some(file) = &args.cluster {
        options.cluster = files::text_of(file)?;
    }

    let values = args.values.read()?;
    let manifests::Input { sources, upgrades } = manifests::read(&args.paths, &values)?;
    options.upgrades = upgrades;

    let test = Test::new(sources, options.clone()).map_err(|error| anyhow!(error))?;
    let mut report = run(test, &show_progress).report().map_err(|error| anyhow!(error))?;

    if let [path] = &args.paths[..]
        && manifests::is_chart(path)
        && let Ok(chart) = crate::chart::load(path)
    {
        values::suggest(&mut report, &chart, &values, &options);
    }
    Ok(report)
}

/// Writes the requested reports, other than the text.
fn write_reports(args: &Args, report: &Report, page: &str) -> Result<()> {
    if args.json {
        println!("{}", formats::json(report, page).trim_end());
    }

    let outputs = [
        (&args.junit, formats::junit(report, page)),
        (&args.html, formats::html::document(report, page)),
    ];
    for (path, text) in outputs {
        if let Some(path) = path {
            std::fs::write(path, text).with_context(|| format!("writing {}", path.display()))?;
        }
    }
    Ok(())
}

/// Runs the test's jobs on one thread per core.
fn run(test: Test, on_progress: &(dyn Fn(usize, usize) + Sync)) -> Test {
    const HELD: &str = "no thread panics while it holds the test";
    let (shared, changed) = (Mutex::new(test), Condvar::new());
    let work = || {
        let mut runner = Runner::default();
        let mut test = shared.lock().expect(HELD);
        while !test.is_done() {
            let Some(job) = test.next_job() else {
                test = changed.wait(test).expect(HELD);
                continue;
            };
            drop(test);
            // The other threads would wait forever for the result of a job that panicked.
            let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| runner.run(job)));
            let result = result.unwrap_or_else(|_| std::process::exit(101));
            test = shared.lock().expect(HELD);
            let before = test.percent();
            test.finish(result);
            on_progress(before, test.percent());
            changed.notify_all();
        }
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    shared.into_inner().expect(HELD)
}

/// Updates one line on a terminal, or prints a line per quarter to a log.
fn show_progress(before: usize, percent: usize) {
    let mut stderr = std::io::stderr();
    let _ = match (stderr.is_terminal(), percent) {
        (true, 100) => write!(stderr, "\r\x1b[K"),
        (true, _) => write!(stderr, "\rRunning drills: {percent}%"),
        (false, _) if percent / 25 > before / 25 => writeln!(stderr, "Running drills: {percent}%"),
        (false, _) => Ok(()),
    };
}
