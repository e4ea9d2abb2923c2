//! `orrery run`: runs a scenario or a script to the end, as fast as possible.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Result, bail};
use api::Json;
use base::{Duration, Instant};
use scenario::{Checkpoint, Report, ScriptOutput, Verification};

use crate::start::{self, Options, Source, Start};

/// The default duration of a run.
const UNTIL: Duration = Duration::secs(300);
/// How long a replay continues after its last command or checkpoint.
const REPLAY_TAIL: Duration = Duration::secs(60);

/// Arguments of `orrery run`.
#[derive(clap::Args)]
pub struct Args {
    /// Kubernetes manifests, a folder, chart or kustomization, a scenario, scene or lesson file, a
    /// Markdown script (.md), a run file, a crash report or a link. Optional if the --replay file
    /// includes its scenario.
    #[arg(required_unless_present = "replay")]
    file: Option<PathBuf>,
    /// Simulated time to run for, such as 90s, 5m or 1h30m [default: 5m, or 1m past the end of the
    /// replayed log if that's later, or the end of a scene].
    #[arg(long, value_parser = span)]
    until: Option<Duration>,
    /// Output format of the final state.
    #[arg(short, long, default_value = "yaml")]
    output: Output,
    /// Replay a command log, saved run or crash report, or a share link.
    #[arg(long)]
    replay: Option<PathBuf>,
    /// Let the terminal commands of a script download from the real internet, with the system's curl.
    #[arg(long, conflicts_with = "replay")]
    allow_downloads: bool,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Output {
    Json,
    Yaml,
    Table,
}

fn print_assumptions(assumptions: &[String]) {
    for assumption in assumptions {
        eprintln!("assumed: {assumption}");
    }
}

/// Runs the scenario and prints the final state. Exits with code 1 if a check fails.
pub fn main(args: Args) -> Result<ExitCode> {
    let options = Options {
        is_replay: args.replay.is_some(),
        scenario: args.replay.as_ref().and(args.file.as_deref()),
        allows_downloads: args.allow_downloads,
    };
    let path = args.replay.as_ref().or(args.file.as_ref()).expect("clap requires one of them");
    let start = Start::open(path, options)?;

    let (seen, build, steps_end) = match &start.source {
        Source::Script { written, played } => {
            return Ok(compare_script(&start.name, written, played));
        }
        Source::Recording(report) => (report.seen, report.build.as_str(), None),
        Source::Steps { end } => (None, "", Some(*end - Instant::START)),
        Source::Setup => (None, "", None),
    };

    let times = start.log.iter().map(|entry| entry.at - Instant::START);
    let length = times.chain(seen.map(|seen| seen.at)).max().unwrap_or_default();
    if length > Report::RUN_MAX && args.until.is_none() {
        bail!("{}; pass --until to replay a part of it", start::too_long());
    }

    // The comparison replays up to the recorded moment, even if that is after `until`.
    let seen = seen.filter(|seen| seen.at <= Report::RUN_MAX);
    let until = args.until.or(steps_end).unwrap_or_else(|| UNTIL.max(length + REPLAY_TAIL));
    let mut compare = |checkpoint| print_comparison(checkpoint, build);
    let replayer = start.replayer.clone();
    let outcome =
        scenario::replay(&start.scenario, &start.log, replayer, until, seen, &mut compare)
            .map_err(|error| start.rejection(&error))?;

    let list = Json::Object(vec![
        ("apiVersion".into(), Json::Str("v1".into())),
        ("kind".into(), Json::Str("List".into())),
        ("items".into(), Json::Array(outcome.objects)),
    ]);
    match args.output {
        Output::Json => println!("{}", list.pretty()),
        Output::Yaml => print!("{}", manifest::to_yaml(&list)),
        Output::Table => print!("{}", outcome.table),
    }
    eprintln!("trace {:016x} at {}", outcome.trace, outcome.at);
    print_assumptions(&outcome.assumptions);
    for failed in &outcome.failed {
        eprintln!("check failed: {failed}");
    }
    Ok(if outcome.failed.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(1) })
}

/// Prints whether the replay matches the report, and which commands behave differently.
fn print_comparison(checkpoint: Checkpoint, build: &str) {
    let Verification { same_trace, has_outcomes, differences } = checkpoint.verification;

    let verdict = match same_trace {
        _ if has_outcomes && !differences.is_empty() => ", differs from the report",
        Some(true) => ", as reported",
        Some(false) if build == version::VERSION => ", differs from the report",
        Some(false) if !has_outcomes => ", from a version that recorded no outcomes to compare",
        _ => "",
    };
    eprintln!("trace {:016x} at {}{verdict}", checkpoint.trace, checkpoint.at);
    for difference in differences {
        eprintln!("{}", difference.describe(cluster::Command::words));
    }
}

/// Prints a script with its output. Exits with code 1 if that differs from what the script records.
fn compare_script(name: &str, written: &str, played: &ScriptOutput) -> ExitCode {
    print!("{}", played.text);
    print_assumptions(&scenario::assumptions(&played.cluster));
    if played.text == written {
        return ExitCode::SUCCESS;
    }

    let same = written.lines().zip(played.text.lines()).take_while(|(a, b)| a == b).count();
    eprintln!("{name}: the output differs from the script, starting at line {}", same + 1);
    ExitCode::from(1)
}

/// Reads a duration such as `90s`.
pub fn span(text: &str) -> Result<Duration, String> {
    scenario::parse_span(text)
        .ok_or_else(|| format!("{text:?} is not a duration such as 90s, 5m or 1h30m"))
}
