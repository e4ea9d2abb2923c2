//! `orrery run`: runs a scenario or a script to the end, as fast as possible.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Result, anyhow, bail};
use api::Json;
use base::{Duration, Instant};
use cluster::Entry;
use scenario::{Report, Scenario, Script, Seen};

/// The default duration of a run.
const UNTIL: Duration = Duration::secs(300);
/// How long a replay continues after its last command or checkpoint.
const REPLAY_TAIL: Duration = Duration::secs(60);

/// Arguments of `orrery run`.
#[derive(clap::Args)]
pub struct Args {
    /// Scenario file, lesson file, Kubernetes manifests or Markdown script (.md). Optional if the --replay file includes
    /// its scenario.
    #[arg(required_unless_present = "replay")]
    file: Option<PathBuf>,
    /// Simulated time to run for, such as 90s, 5m or 1h30m [default: 5m, or 1m past the end of the
    /// replayed log if that's later].
    #[arg(long, value_parser = span)]
    until: Option<Duration>,
    /// Output format of the final state.
    #[arg(short, long, default_value = "yaml")]
    output: Output,
    /// Replay a command log, saved run or crash report.
    #[arg(long)]
    replay: Option<PathBuf>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Output {
    Json,
    Yaml,
    Table,
}

/// Reads and parses a scenario file. Errors include the path and position.
pub fn read_scenario(path: &Path) -> Result<Scenario> {
    let text = crate::files::text_of(path)?;
    Scenario::parse(&text).map_err(|error| anyhow::anyhow!("{}: {error}", path.display()))
}

/// Reads a scenario file, or Kubernetes manifests to apply to a default cluster.
fn read_input(path: &Path) -> Result<Scenario> {
    let text = crate::files::text_of(path)?;
    let field = |value: &Json, name| value.get(name).and_then(Json::as_str).map(str::to_string);
    let is_object = |value: &Json| {
        field(value, "apiVersion").is_some_and(|version| !version.starts_with("orrery"))
            && field(value, "kind").is_some_and(|kind| kind != "Scenario" && kind != "Lesson")
    };
    let first = manifest::documents(&text).next();
    match first {
        Some(Ok(document)) if is_object(&document.value) => {
            Ok(Scenario::bare(Default::default(), 1, text.as_str().into()))
        }
        _ => read_scenario(path),
    }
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
        return play(path);
    }
    let text = match &args.replay {
        None => String::new(),
        Some(path) => crate::files::read(path)?,
    };
    let (embedded, seen) = Report::read(&text);
    let scenario = match (&args.file, embedded) {
        (Some(path), _) => read_input(path)?,
        (None, Some(embedded)) => {
            Scenario::parse(&embedded).map_err(|e| anyhow!("the scenario in the log: {e}"))?
        }
        (None, None) => bail!("the log doesn't include a scenario; pass the scenario file too"),
    };
    let log = cluster::read_log(&text).map_err(|e| anyhow!("{}: {e}", place(&args)))?;
    if let Some(seen) = seen {
        compare(&scenario, &log, seen)?;
    }
    let until = args.until.unwrap_or_else(|| {
        let done = log.iter().map(|entry| entry.at - Instant::START);
        let known = done.chain(seen.map(|seen| seen.at)).max();
        known.map_or(UNTIL, |known| UNTIL.max(known + REPLAY_TAIL))
    });
    let outcome = scenario::run(&scenario, &log, until).map_err(|e| anyhow!("{e}"))?;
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

fn place(args: &Args) -> String {
    args.replay.as_ref().map(|path| path.display().to_string()).unwrap_or_default()
}

/// Replays up to the report's last checkpoint, and prints whether the trace hash matches.
fn compare(scenario: &Scenario, log: &[Entry], seen: Seen) -> Result<()> {
    let done = &log[..seen.done.min(log.len())];
    let outcome = scenario::run(scenario, done, seen.at).map_err(|e| anyhow!("{e}"))?;
    let verdict = if outcome.trace == seen.trace {
        "as reported"
    } else {
        "differs from the report, which may come from another version"
    };
    eprintln!("trace {:016x} at {}, {verdict}", outcome.trace, outcome.at);
    Ok(())
}

/// Runs a script. Exits with code 1 if the output differs from what the script records.
fn play(path: &Path) -> Result<ExitCode> {
    let written = crate::files::read(path)?;
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let script =
        Script::parse(&name, &written).map_err(|error| anyhow!("{}: {error}", path.display()))?;
    let played = script.play().map_err(|why| anyhow!("{why}"))?;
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
