//! Runs an imported lesson's scripts once, to find out how long its setup takes and what the terminal
//! can't run.

use base::{BTreeSet, Duration, Instant};
use cluster::report::{ErrorKind, Report};
use cluster::{Cluster, Command};
use scenario::{Goal, HistoryRecorder, RunningCommand, Scenario};

/// When the setup starts: as soon as the nodes are ready.
pub const SETUP_AT: Duration = Duration::secs(5);
const SETUP_MAX: Duration = Duration::secs(600);
const VERIFY_MAX: Duration = Duration::secs(60);
/// The time for the Pods that the setup created to start.
const SETTLE: Duration = Duration::secs(20);
/// The shell's error about a command that it doesn't know, for which it has no report.
const NOT_FOUND: &str = ": command not found";

/// The result of a trial run.
pub struct Trial {
    /// The time at which the cluster is ready for the learner, in whole seconds.
    pub opens_secs: i64,
    /// A failed setup, and the commands that the terminal lacks.
    pub problems: Vec<String>,
}

/// Runs `setup` and then each verify script, on the cluster of a lesson that has no timeline yet.
pub fn run(lesson: &Scenario, setup: Option<&str>) -> Result<Trial, String> {
    let (mut cluster, _) = HistoryRecorder::start(lesson)?;
    cluster.run_until(Instant::START + SETUP_AT);

    let mut problems = Vec::new();
    let mut unsupported = BTreeSet::new();
    if let Some(setup) = setup {
        let (code, command) = execute(&mut cluster, setup, SETUP_MAX);
        let last = command.text.lines().rfind(|line| !line.trim().is_empty()).unwrap_or_default();
        match code {
            Some(0) => {}
            Some(code) => {
                problems.push(format!("the rest of the setup, which exits with {code}: {last}"))
            }
            None => problems.push(format!("the rest of the setup, which doesn't finish: {last}")),
        }
        unsupported.extend(missing_programs(&command));
    }

    let opens_secs = (cluster.now() + SETTLE).since(Instant::START).as_secs();
    for check in lesson.steps.iter().flat_map(|step| &step.checks) {
        if let Goal::Script { text, .. } = &check.goal {
            let (_, command) = execute(&mut cluster.clone(), text, VERIFY_MAX);
            unsupported.extend(missing_programs(&command));
        }
    }

    problems.extend(unsupported);
    Ok(Trial { opens_secs, problems })
}

/// Returns the errors that a script printed about programs that the terminal lacks.
fn missing_programs(command: &RunningCommand) -> Vec<String> {
    let errors = command.reports.iter().filter_map(Report::error);
    let unavailable: Vec<&str> = errors
        .filter(|error| error.kind == ErrorKind::UnavailableProgram)
        .map(|error| error.text.trim_end())
        .collect();

    // A script that discards the error has planned for it.
    let is_missing_program = |line: &&str| {
        line.contains(NOT_FOUND) || unavailable.iter().any(|error| line.contains(error))
    };
    command.text.lines().filter(is_missing_program).map(str::to_owned).collect()
}

/// Returns a script's exit code, or `None` after `limit`, and its output.
fn execute(cluster: &mut Cluster, script: &str, limit: Duration) -> (Option<i32>, RunningCommand) {
    let end = cluster.now() + limit;
    let mut running = RunningCommand::start(cluster, Command::Terminal(script.into()));
    loop {
        let code = running.poll(cluster);
        if code.is_some() || !cluster.step_before(end) {
            return (code, running);
        }
    }
}
