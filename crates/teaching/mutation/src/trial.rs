//! Runs a solution and its mutants on forks of the cluster, and grades them.
//!
//! Evaluating checks costs more than simulating. Unlike a lesson's `LessonSession`, this ignores hints,
//! stops at the first check that fails, and evaluates at growing intervals.

use std::cell::Cell;

use api::Json;
use api::wire::Trigger;
use base::{BTreeMap, Duration, Instant};
use cluster::{Cluster, Command};
use scenario::{
    Check, CheckContext, Goal, HistoryRecorder, Query, RunningCommand, Scenario, Step,
    TimelineEvent, Verdict, World,
};

use crate::Expected;
use crate::command::here_document;

/// How long the checks may take to pass after a correct solution.
const SOLVE_MAX: Duration = Duration::secs(600);
/// How much longer than the solution a wrong mutant gets.
const MARGIN: Duration = Duration::secs(15);
/// How long to wait for a command. Some never finish, such as `kubectl get --watch`.
const COMMAND_MAX: Duration = Duration::secs(60);
/// The pause between two actions.
const PAUSE: Duration = Duration::secs(2);
/// How long the cluster gets to settle after a step.
const SETTLE: Duration = Duration::secs(60);
/// The range of intervals between evaluations.
const INTERVAL_MIN: Duration = Duration::millis(500);
const INTERVAL_MAX: Duration = Duration::secs(15);

/// When a step counts as solved.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Grading {
    /// As soon as its checks have held, as in a lesson.
    FirstPass,
    /// If they still hold once the cluster has settled, as in the exam.
    FinalState,
}

/// What became of a mutant.
pub enum Outcome {
    Passed,
    /// It stored the same objects as the solution, as when a default is dropped.
    Identical,
    /// It was rejected or didn't pass, for this reason.
    Failed(String),
}

/// A copy of a lesson's cluster, with the history that checks read.
#[derive(Clone)]
pub struct Fork {
    cluster: Cluster,
    recorder: HistoryRecorder,
}

impl Fork {
    /// Runs a lesson's cluster until its first step opens.
    pub fn start(lesson: &Scenario) -> Result<Fork, String> {
        let (mut cluster, mut recorder) = HistoryRecorder::start(lesson)?;
        cluster.run_until(Instant::START + lesson.opens);
        recorder.follow(&mut cluster);
        Ok(Fork { cluster, recorder })
    }

    /// Returns the objects of a kind. An empty namespace or name matches any.
    pub fn objects(&self, kind: &str, namespace: &str, name: &str) -> Vec<Json> {
        self.world().objects(&Query {
            api_version: "".into(),
            kind: kind.into(),
            namespace: namespace.into(),
            name: name.into(),
        })
    }

    fn world(&self) -> CheckContext<'_> {
        CheckContext { cluster: &self.cluster, history: &self.recorder.history }
    }

    fn run_for(&mut self, span: Duration) {
        self.cluster.run_for(span);
        self.recorder.follow(&mut self.cluster);
    }

    /// Performs an action after a pause. Returns its output if it fails.
    fn perform(&mut self, action: &TimelineEvent) -> Result<(), String> {
        let Some(command) = action.command() else { return Ok(()) };
        let is_fault = matches!(command, Command::Fault(_));
        self.run_for(PAUSE);
        self.cluster.take_printed();

        let mut running = RunningCommand::start(&mut self.cluster, command);
        let deadline = self.cluster.now() + COMMAND_MAX;
        while !is_fault && self.cluster.now() < deadline {
            match running.poll(&mut self.cluster) {
                Some(0) => break,
                Some(_) => return Err(running.text.trim().to_owned()),
                None => self.run_for(Duration::millis(250)),
            }
        }
        Ok(())
    }

    /// Returns the desired state of each object that a command has written since `earlier`.
    fn written_since(&self, earlier: &Fork) -> BTreeMap<String, Option<Json>> {
        let server = self.cluster.server();
        let revision = earlier.cluster.server().revision();
        let mut written = BTreeMap::new();
        for write in server.writes() {
            if write.revision > revision && matches!(write.cause.trigger, Trigger::Command(_)) {
                let key = &write.key;
                let object = server.get(write.kind, &key.namespace, &key.name);
                written.insert(
                    format!("{}/{}/{}", write.kind.kind, key.namespace, key.name),
                    object.and_then(|object| desired_state(object.to_json())),
                );
            }
        }
        written
    }
}

/// Strips an object of its status and bookkeeping. Returns `None` if it's being deleted.
fn desired_state(mut object: Json) -> Option<Json> {
    object.remove("status");
    let mut metadata = object.remove("metadata")?;
    metadata.entry("annotations").remove("kubectl.kubernetes.io/last-applied-configuration");
    for field in ["labels", "annotations", "finalizers"] {
        object.set(field, metadata.remove(field).unwrap_or_default());
    }
    metadata.get("deletionTimestamp").is_none().then_some(object)
}

/// A run of a step's own solution, from which the mutants fork.
pub struct Baseline<'a> {
    step: &'a Step,
    grading: Grading,
    /// The cluster before each action, and after the last one.
    forks: Vec<Fork>,
    /// Whether each action succeeded. Some are meant to show an error.
    succeeded: Vec<bool>,
    solved: Fork,
    /// How long the checks took to pass after the last action.
    took: Duration,
    /// The index of the check that failed last, which is the likeliest to fail next.
    last_failed: Cell<usize>,
}

impl<'a> Baseline<'a> {
    /// Runs the solution. Fails with the check that doesn't pass.
    pub fn play(mut fork: Fork, step: &'a Step, grading: Grading) -> Result<Self, String> {
        let mut forks = vec![fork.clone()];
        let mut succeeded = Vec::new();
        for action in &step.solution {
            succeeded.push(fork.perform(action).is_ok());
            forks.push(fork.clone());
        }

        let baseline = Baseline {
            step,
            grading,
            forks,
            succeeded,
            solved: fork.clone(),
            took: Duration::ZERO,
            last_failed: Cell::new(0),
        };
        let took = baseline.grade(&mut fork, SOLVE_MAX)?;
        Ok(Baseline { solved: fork, took, ..baseline })
    }

    /// Returns the cluster before the action with this index.
    pub fn before(&self, action: usize) -> &Fork {
        &self.forks[action]
    }

    /// Returns the cluster once the checks have passed.
    pub fn solved(&self) -> &Fork {
        &self.solved
    }

    /// Returns whether the action with this index writes to the API server.
    pub fn writes(&self, action: usize) -> bool {
        self.forks
            .get(action + 1)
            .is_some_and(|after| !after.written_since(&self.forks[action]).is_empty())
    }

    /// Returns whether an action's effect shows in API objects: it writes them, or writes a manifest
    /// for a later action.
    fn shapes_objects(&self, action: usize) -> bool {
        let solution = &self.step.solution;
        let is_manifest = matches!(solution.get(action), Some(TimelineEvent::Run(line)) if here_document(line).is_some());
        self.writes(action)
            || (is_manifest && (action..solution.len()).any(|later| self.writes(later)))
    }

    /// Returns the cluster on which the next step opens.
    pub fn into_next_step(mut self) -> Fork {
        self.solved.run_for(SETTLE);
        self.solved
    }

    /// Runs `actions` in place of the solution, from the first one that differs.
    pub fn attempt(&self, actions: &[TimelineEvent], expected: Expected) -> Outcome {
        let solution = &self.step.solution;
        let changed = actions.iter().zip(solution).take_while(|(new, old)| new == old).count();
        let mut fork = self.forks[changed].clone();
        for (index, action) in actions.iter().enumerate().skip(changed) {
            let is_edited = index == changed && actions.len() == solution.len();

            // A rejected write amounts to dropping it, which is a mutant of its own.
            if let Err(output) = fork.perform(action)
                && is_edited
                && self.succeeded[index]
                && self.writes(index)
            {
                return Outcome::Failed(output);
            }
        }

        let written = |fork: &Fork| fork.written_since(&self.forks[0]);
        let mut goals = self.step.checks.iter().flat_map(Check::goals);
        let spelling_matters =
            expected == Expected::Pass && goals.any(|goal| matches!(goal, Goal::Ran { .. }));
        if !spelling_matters
            && self.shapes_objects(changed)
            && written(&fork) == written(&self.forks[solution.len()])
        {
            return Outcome::Identical;
        }

        let limit = if expected == Expected::Pass { SOLVE_MAX } else { self.took + MARGIN };
        self.grade(&mut fork, limit).map_or_else(Outcome::Failed, |_| Outcome::Passed)
    }

    /// Runs until the step is solved, and returns how long the checks took to become true.
    fn grade(&self, fork: &mut Fork, limit: Duration) -> Result<Duration, String> {
        let hold = self.step.checks.iter().map(|check| check.hold).max().unwrap_or_default();
        let hold = if self.grading == Grading::FinalState { hold.max(SETTLE) } else { hold };
        let start = fork.cluster.now();
        fork.run_for(INTERVAL_MIN);
        loop {
            let waited = fork.cluster.now().since(start);
            match self.evaluate(fork).and_then(|()| self.hold(fork, hold)) {
                Ok(()) => return Ok(waited),
                Err(why) if waited >= limit => return Err(why),
                Err(_) => fork.run_for((waited + waited).min(INTERVAL_MAX)),
            }
        }
    }

    /// Runs for `span`, and fails if a check stops being true.
    fn hold(&self, fork: &mut Fork, span: Duration) -> Result<(), String> {
        let end = fork.cluster.now() + span;
        let interval = match self.grading {
            Grading::FirstPass => PAUSE,
            Grading::FinalState => span,
        };
        while fork.cluster.now() < end {
            fork.run_for(interval.min(end.since(fork.cluster.now())));
            self.evaluate(fork)?;
        }
        Ok(())
    }

    fn evaluate(&self, fork: &Fork) -> Result<(), String> {
        let checks = &self.step.checks;
        let opened = self.forks[0].cluster.now();
        let first = self.last_failed.get();
        for index in (first..checks.len()).chain(0..first) {
            if let Verdict::False(why) = checks[index].verdict(&fork.world(), opened) {
                self.last_failed.set(index);
                return Err(format!("{}: {why}", checks[index].describe()));
            }
        }
        Ok(())
    }
}
