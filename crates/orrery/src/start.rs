//! Turns whatever a command is given into a cluster and its log.
//!
//! `run`, `why`, `problems`, `trace` and `export` all begin with [`Start::open`], so they accept the
//! same inputs and reach the same state.

mod input;
mod rejection;

use std::path::Path;

use anyhow::{Context as _, Result, anyhow, bail};
use base::{Duration, Instant};
use cluster::{ApplyError, Cluster, Command, Entry};
use scenario::{Replayer, Report, Scenario, Script, ScriptOutput};

use crate::download::Downloader;
use input::{Contents, Input};
use rejection::ManifestFile;

/// How long a cluster runs by default, if its input has no end of its own.
const SETTLING_TIME: Duration = Duration::secs(30);

/// What a cluster starts from, and the commands that follow.
pub struct Start {
    /// The input's name, for messages.
    pub name: String,
    pub scenario: Scenario,
    /// The commands. Those of a crash report include the one that crashed.
    pub log: Vec<Entry>,
    pub replayer: Replayer,
    pub source: Source,
    /// The files that the scenario's manifests come from.
    manifest_files: Vec<ManifestFile>,
}

/// Where the log comes from.
pub enum Source {
    /// A scenario, a lesson or manifests, which have none.
    Setup,
    /// The steps of a scene, or the solutions of a lesson's earlier steps.
    Steps { end: Instant },
    /// A Markdown script, which had to be played to find its times.
    Script { written: String, played: Box<ScriptOutput> },
    /// A run file, a crash report, a link to a moment or a bare log.
    Recording(Box<Report>),
}

/// What only `orrery run` can ask for.
#[derive(Clone, Copy, Default)]
pub struct Options<'a> {
    /// Whether the input was passed with `--replay`, so that it's a log unless it's anything else.
    pub is_replay: bool,
    /// A file whose scenario replaces that of the input.
    pub scenario: Option<&'a Path>,
    /// Whether a script's commands may download.
    pub allows_downloads: bool,
}

impl Start {
    /// Reads a file, a folder or a link.
    pub fn open(path: &Path, options: Options<'_>) -> Result<Start> {
        let Input { name, contents } = Input::read(path, options.is_replay)?;
        let setup = options.scenario.map(|path| Input::read(path, false)).transpose()?;
        Start::of(&name, contents, setup, options.allows_downloads).context(name)
    }

    fn of(
        name: &str,
        contents: Contents,
        setup: Option<Input>,
        allows_downloads: bool,
    ) -> Result<Start> {
        let shown_name = setup.as_ref().map_or(name, |setup| &setup.name).to_owned();
        let (scenario, manifest_files) = match setup {
            Some(Input { name, contents: Contents::Recording(_) }) => {
                bail!("{name} is a recorded run too; pass a scenario file with it, or nothing")
            }
            Some(setup) => setup.contents.in_variant_of(&contents)?.scenario(&setup.name)?,
            None => contents.scenario(name)?,
        };

        let mut replayer = Replayer::default();
        let (log, source) = match contents {
            Contents::Scenario { .. } | Contents::Manifests { .. } => (Vec::new(), Source::Setup),
            Contents::Lesson { lesson, step } => {
                let way = scenario::way_to(&lesson.into(), step);
                let way = way.context("the solutions of the lesson's earlier steps don't work")?;
                (way.log, Source::Steps { end: way.at })
            }
            Contents::Scene { mut scene, last } => {
                let mut timer = scenario::SceneTimer::default();
                timer.measure(&mut scene, last).map_err(|error| anyhow!(error))?;

                let played = scenario::within_scene_limits(|| scene.log_through(last)).context(
                    "the story's goals exceed a scene's limits; `orrery lesson check` shows which",
                )?;
                let (log, end) = played.map_err(|error| anyhow!(error))?;
                (log, Source::Steps { end })
            }
            Contents::Script { script, written } => {
                let played = Box::new(play_script(name, &script, allows_downloads)?);
                (played.cluster.log().to_vec(), Source::Script { written, played })
            }
            Contents::Recording(report) => {
                // A bare log has nothing to compare with, and its names are taken as they are.
                if report.seen.is_some() {
                    replayer = Replayer::new(&report.to_share());
                }
                (cluster::read_log(&report.log)?, Source::Recording(report))
            }
        };

        Ok(Start { name: shown_name, scenario, log, replayer, source, manifest_files })
    }

    /// Returns the time at which the steps or the recording end, if that is known.
    pub fn end(&self) -> Option<Instant> {
        match &self.source {
            Source::Setup => None,
            Source::Steps { end } => Some(*end),
            Source::Script { played, .. } => Some(played.cluster.now()),
            Source::Recording(report) => report.seen.map(|seen| Instant::START + seen.at),
        }
    }

    /// Runs the cluster through its log, and then for `after`. That's no time by default, unless the
    /// input has no end.
    ///
    /// `observe` gets the cluster at its start, after each event and before each command. It may
    /// open and drain watches, but must not change the run.
    pub fn play(
        &self,
        after: Option<Duration>,
        observe: &mut dyn FnMut(&mut Cluster),
    ) -> Result<Cluster> {
        let log = self.log_before_crash();
        let last = log.iter().map(|entry| entry.at).chain(self.end()).max();
        if last.is_some_and(|last| last > Instant::START + Report::RUN_MAX) {
            bail!("{}: {}", self.name, too_long());
        }

        let mut replayer = self.replayer.clone();
        let mut cluster = replayer.start(&self.scenario).map_err(|error| self.rejection(&error))?;
        observe(&mut cluster);

        let mut run_until = |cluster: &mut Cluster, until| {
            while cluster.step_before(until) {
                observe(cluster);
            }
            cluster.run_until(until);
            observe(cluster);
        };
        for entry in log {
            run_until(&mut cluster, entry.at);
            replayer.issue(entry.clone(), &mut cluster);
        }

        let default = if self.end().is_some() { Duration::ZERO } else { SETTLING_TIME };
        let end = cluster.now().max(last.unwrap_or(Instant::START)) + after.unwrap_or(default);
        run_until(&mut cluster, end);

        if matches!(self.source, Source::Recording(_)) && after.is_none() {
            for difference in replayer.verify(&cluster).differences {
                eprintln!("{}", difference.describe(Command::words));
            }
        }
        Ok(cluster)
    }

    /// Returns the commands up to a recording's last checkpoint, and says so if it has more.
    fn log_before_crash(&self) -> &[Entry] {
        let Source::Recording(report) = &self.source else { return &self.log };
        let crash = self.log.iter().position(|entry| matches!(entry.command, Command::Panic(_)));
        let checkpoint = report.seen.map(|seen| seen.done);
        let count = crash.into_iter().chain(checkpoint).fold(self.log.len(), usize::min);

        if let Some(entry) = self.log.get(count) {
            eprintln!(
                "note: the replay stops before command {} ({}), which may crash; `orrery run` repeats it",
                count + 1,
                entry.command.words()
            );
        }
        &self.log[..count]
    }

    /// Converts the errors of `kubectl apply` into one that names the file and says how to fix it.
    pub fn rejection(&self, error: &ApplyError) -> anyhow::Error {
        rejection::explain(error, &self.name, &self.manifest_files)
    }
}

/// Returns the message for a log that is longer than [`Report::RUN_MAX`].
pub fn too_long() -> String {
    let days = Report::RUN_MAX.as_secs() / (24 * 3_600);
    format!("the run is longer than the limit of {days} days")
}

fn play_script(name: &str, script: &Script, allows_downloads: bool) -> Result<ScriptOutput> {
    let played = if allows_downloads {
        let mut downloader = Downloader::new()?;
        script.play_with(&mut |cluster, line| downloader.prepare(cluster, line))
    } else {
        script.play()
    };
    let played = played.map_err(|error| anyhow!(error))?;

    let is_file = |entry: &Entry| matches!(entry.command, Command::File { .. });
    if played.runs.is_empty() && played.cluster.log().iter().all(is_file) {
        eprintln!(
            "note: {name} has no commands in a `console` block, so none ran; \
             `orrery course check` plays a chapter or a deck"
        );
    }
    Ok(played)
}
