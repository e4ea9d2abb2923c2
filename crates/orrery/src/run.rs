//! `orrery run`: runs a scenario or a script to the end, as fast as possible.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context as _, Result, anyhow, bail};
use api::Json;
use base::{Duration, Instant};
use cluster::ApplyError;
use scenario::{Checkpoint, Fragment, InputKind, Replayer, Report, Script, Verification};

use crate::download::Downloader;
use crate::files::StartFile;

/// The default duration of a run.
const UNTIL: Duration = Duration::secs(300);
/// How long a replay continues after its last command or checkpoint.
const REPLAY_TAIL: Duration = Duration::secs(60);

/// Arguments of `orrery run`.
#[derive(clap::Args)]
pub struct Args {
    /// Scenario, scene or lesson file, Kubernetes manifests or Markdown script (.md). Optional if the --replay file includes
    /// its scenario.
    #[arg(required_unless_present = "replay")]
    file: Option<PathBuf>,
    /// Simulated time to run for, such as 90s, 5m or 1h30m [default: 5m, or 1m past the end of the
    /// replayed log if that's later, or the end of a scene].
    #[arg(long, value_parser = span)]
    until: Option<Duration>,
    /// Output format of the final state.
    #[arg(short, long, default_value = "yaml")]
    output: Output,
    /// Replay a command log, saved run or crash report, or a file that holds a share link.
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
    let is_script = |path: &&PathBuf| crate::files::has_extension(path, &["md", "markdown"]);
    if let Some(path) = args.file.as_ref().filter(is_script) {
        return play(path, args.allow_downloads);
    }

    let report = args.replay.as_deref().map(read_report).transpose()?.unwrap_or_default();
    let file = args.file.as_deref().map(StartFile::read).transpose()?;
    let explain = |error: ApplyError| match &file {
        Some(start) => start.rejection(&error),
        None => anyhow!(error),
    };
    let scenario = match &file {
        Some(start) => start.scenario_of(&report)?,
        None if report == Report::default() => {
            bail!(
                "the replay file is empty: it has no scenario and no commands; save the run again"
            )
        }
        None if report.origin().is_none() => {
            bail!("the log doesn't include a scenario; pass the scenario file too")
        }
        None => report.to_share().scenario().context("the scenario in the log")?,
    };

    // A recorded run of a scene has the scene's commands already.
    let scene = match &file {
        Some(start) if args.replay.is_none() => start.scene()?,
        _ => None,
    };
    let log = match &scene {
        Some(scene) => scene.log_before(scene.steps.len()),
        None => cluster::read_log(&report.log)?,
    };
    let scene_end = scene.map(|scene| scene.start_of(scene.steps.len()) - Instant::START);

    // A bare log has nothing to compare with, and its names are taken as they are.
    let seen = report.seen;
    let replayer = seen.map(|_| Replayer::new(&report.to_share())).unwrap_or_default();

    let times = log.iter().map(|entry| entry.at - Instant::START);
    let length = times.chain(seen.map(|seen| seen.at)).max().unwrap_or_default();
    if length > Report::RUN_MAX && args.until.is_none() {
        let days = Report::RUN_MAX.as_secs() / (24 * 3_600);
        bail!(
            "the run is longer than the limit of {days} days; pass --until to replay a part of it"
        );
    }

    // The comparison replays up to the recorded moment, even if that is after `until`.
    let seen = seen.filter(|seen| seen.at <= Report::RUN_MAX);
    let until = args.until.or(scene_end).unwrap_or_else(|| UNTIL.max(length + REPLAY_TAIL));
    let mut compare = |checkpoint| print_comparison(checkpoint, &report.build);
    let outcome =
        scenario::replay(&scenario, &log, replayer, until, seen, &mut compare).map_err(explain)?;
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

fn read_report(path: &Path) -> Result<Report> {
    parse_report(&crate::files::read(path)?).with_context(|| path.display().to_string())
}

fn parse_report(text: &str) -> Result<Report> {
    let InputKind::Link(fragment) = scenario::classify(text) else {
        return Ok(Report::parse(text)?);
    };
    let Fragment::Share(share) = scenario::parse_fragment(fragment)? else {
        bail!("the link has no recorded run")
    };

    // The limits on links apply here as in the page.
    share.run()?;
    Ok(Report::of(&share, "unknown")?)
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

/// Runs a script. Exits with code 1 if the output differs from what the script records.
fn play(path: &Path, allows_downloads: bool) -> Result<ExitCode> {
    let written = crate::files::read(path)?;
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let script =
        Script::parse(&name, &written).map_err(|error| anyhow!("{}: {error}", path.display()))?;
    let played = if allows_downloads {
        let mut downloader = Downloader::new()?;
        script.play_with(&mut |cluster, line| downloader.prepare(cluster, line))
    } else {
        script.play()
    };
    let played = played.map_err(|why| anyhow!("{why}"))?;
    print!("{}", played.text);
    print_assumptions(&scenario::assumptions(&played.cluster));
    if played.text == written {
        return Ok(ExitCode::SUCCESS);
    }
    let same = written.lines().zip(played.text.lines()).take_while(|(a, b)| a == b).count();
    eprintln!(
        "{}: the output differs from the script, starting at line {}",
        path.display(),
        same + 1
    );
    Ok(ExitCode::from(1))
}

/// Reads a duration such as `90s`.
pub fn span(text: &str) -> Result<Duration, String> {
    scenario::parse_span(text)
        .ok_or_else(|| format!("{text:?} is not a duration such as 90s, 5m or 1h30m"))
}
