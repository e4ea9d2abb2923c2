//! Plays a scene without a page, and evaluates what each step claims.

use base::{Duration, Instant};
use cluster::{Cluster, Command, Entry};

use super::limits::{Budget, Part};
use super::{Scene, SceneStep, SceneTask, StepFuture, TaskAttempt, Timing, without_change};
use crate::check::Check;
use crate::{CheckContext, HistoryRecorder, TimelineEvent, Verdict, assumptions, format_span};

/// The ages after a step's end at which its sentence must still be true, because the lecturer may
/// let the clock run on.
const TALKING_TIMES: [Duration; 3] = [Duration::secs(10), Duration::secs(60), Duration::secs(180)];

/// How long a task must stay unsolved while the reader does nothing.
const IDLE_TIME: Duration = Duration::secs(600);

const FAILS_ADVICE: &str = "set \"fails: true\" if that is intended";

/// The result of playing one step, or the task.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepReport {
    /// The commands with their output.
    pub transcript: String,
    /// The false claims and unexpected results. Empty if the step is right.
    pub problems: Vec<String>,
    /// What the simulator has had to guess so far.
    pub guesses: Vec<String>,
    /// The trace hash at the step's end.
    pub trace: u64,
    /// The same for the side without the change, if the step shows two futures.
    pub unchanged_trace: Option<u64>,
}

/// A cluster that plays a scene.
#[derive(Clone)]
struct Player {
    cluster: Cluster,
    recorder: HistoryRecorder,
}

impl Scene {
    /// Plays all steps, and returns a report for each, followed by one for the task if there is one.
    /// Fails if the manifests are rejected, or the scene or its checks exceed a limit.
    pub fn verify(&self) -> Result<Vec<StepReport>, String> {
        if self.steps.iter().any(|step| step.timing != Timing::Fixed) {
            return self.timed()?.verify();
        }

        let mut budget = Budget::default();
        let mut player = budget.spend(self, Part::Setup, || {
            let (cluster, recorder) = HistoryRecorder::start(&self.scenario)?;
            let mut player = Player { cluster, recorder };
            player.run_until(self.start_of(0));
            Ok(player)
        })?;

        let mut reports = Vec::new();
        let mut task_report = None;
        for step in 0..self.steps.len() {
            let verify = || Ok(self.verify_step(step, &mut player));
            reports.push(budget.spend(self, Part::Stage(step), verify)?);
            if let Some(task) = self.chapter.task.as_ref().filter(|task| task.stage == step) {
                let verify = || Ok(verify_task(task, player.clone()));
                task_report = Some(budget.spend(self, Part::Task, verify)?);
            }
        }
        reports.extend(task_report);
        Ok(reports)
    }

    fn verify_step(&self, index: usize, player: &mut Player) -> StepReport {
        let mut log = self.log_of(index);
        let Some(futures) = &self.steps[index].futures else {
            return self.play(index, &log, &[], player);
        };

        let mut other = player.clone();
        let mut report = self.verify_side(index, &log, &futures.changed, player);

        let replacement = without_change(&log[0]);
        log.splice(..1, replacement);
        let unchanged = self.verify_side(index, &log, &futures.unchanged, &mut other);

        report.transcript.push_str(&unchanged.transcript);
        report.problems.extend(unchanged.problems);
        report.guesses.extend(unchanged.guesses);
        StepReport { unchanged_trace: Some(unchanged.trace), ..report }
    }

    /// Plays one of two futures, and checks its requests.
    fn verify_side(
        &self,
        index: usize,
        log: &[Entry],
        side: &StepFuture,
        player: &mut Player,
    ) -> StepReport {
        let (sent_before, failed_before) = player.cluster.asked();
        let mut report = self.play(index, log, &side.checks, player);
        let (sent, failed) = player.cluster.asked();
        let (sent, failed) = (sent - sent_before, failed - failed_before);

        let counts = format!("{failed} of {sent} requests failed");
        report.transcript.push_str(&format!("# {}: {counts}\n", side.title));

        let expected = self.steps[index].futures.as_ref().and_then(|futures| futures.requests);
        if expected.is_some_and(|expected| expected != sent) || side.fails != (failed > 0) {
            report.problems.push(counts);
        }
        for problem in &mut report.problems {
            *problem = format!("{}: {problem}", side.title);
        }
        report
    }

    /// Plays a step with this `log`, and evaluates its checks and `more_checks`.
    fn play(
        &self,
        index: usize,
        log: &[Entry],
        more_checks: &[Check],
        player: &mut Player,
    ) -> StepReport {
        let step = &self.steps[index];
        let end = self.start_of(index + 1);
        let mut report = StepReport::default();

        for entry in log {
            player.run_until(entry.at);
            player.collect_output(step, &mut report);
            if !matches!(entry.command, Command::Interrupt(_)) {
                report.transcript.push_str(&format!("$ {}\n", words(&entry.command)));
            }
            player.cluster.command(entry.command.clone());
        }
        player.run_until(end);
        player.collect_output(step, &mut report);
        report.trace = player.cluster.trace_hash();
        report.guesses = assumptions(&player.cluster);
        if !step.may_fail && step.interrupts.iter().any(|interrupt| !interrupt.is_expected) {
            report
                .problems
                .push(format!("a command didn't end and was interrupted; {FAILS_ADVICE}"));
        }

        let mut later = player.clone();
        let mut checks: Vec<&Check> = step.checks.iter().chain(more_checks).collect();
        let talking_times =
            TALKING_TIMES.into_iter().filter(|_| !step.pauses && !step.checks.is_empty());
        for age in [Duration::ZERO].into_iter().chain(talking_times) {
            later.run_until(end + age);
            let world = CheckContext { cluster: &later.cluster, history: &later.recorder.history };
            checks.retain(|check| {
                let Verdict::False(why) = check.verdict(&world, self.start_of(index)) else {
                    return true;
                };
                report.problems.push(false_claim(&format!("{}: {why}", check.describe()), age));
                false
            });
        }
        report
    }
}

/// Checks that a task passes with its solution, and not without it.
fn verify_task(task: &SceneTask, mut start: Player) -> StepReport {
    start.run_until(SceneTask::start_after(start.cluster.now()));

    let mut report = start.clone().solve(task);
    if let Some(age) = start.time_to_pass_unaided(task) {
        let age = format_span(age);
        report.problems.push(format!("the checks pass after {age} without any action"));
    }
    report
}

impl Player {
    fn solve(mut self, task: &SceneTask) -> StepReport {
        let mut report = StepReport::default();
        if task.solution.is_empty() {
            report.problems.push("add a \"solution\", to show that the task can be solved".into());
            return report;
        }

        let mut attempt = task.attempt(self.cluster.now());
        for (index, action) in task.solution.iter().enumerate() {
            let Some(command) = action.command() else { continue };
            report.transcript.push_str(&format!("$ {}\n", action.words()));
            self.cluster.command(command);

            let is_last = index + 1 == task.solution.len();
            let wait = if is_last { SceneTask::WAIT_MAX } else { SceneTask::ACTION_INTERVAL };
            let start = self.cluster.now();
            let mut has_passed = false;
            while !has_passed && self.cluster.now() < start + wait {
                let next = self.cluster.now() + SceneTask::CHECK_INTERVAL;
                has_passed = self.passes_at(next, &mut attempt);
            }
            for output in self.cluster.take_printed() {
                report.transcript.push_str(&output.text);
            }

            if has_passed {
                let age = format_span(self.cluster.now().since(start));
                report.transcript.push_str(&format!("# The checks pass {age} later.\n"));
                if !is_last {
                    report
                        .problems
                        .push("the checks pass before the solution's last action".into());
                }
                break;
            }
        }

        let failure = attempt.failure();
        report
            .problems
            .extend(failure.map(|why| format!("a check fails after the solution: {why}")));
        StepReport {
            guesses: assumptions(&self.cluster),
            trace: self.cluster.trace_hash(),
            ..report
        }
    }

    /// Returns the time after which a task passes by itself, if it does.
    fn time_to_pass_unaided(mut self, task: &SceneTask) -> Option<Duration> {
        let start = self.cluster.now();
        let mut attempt = task.attempt(start);
        let mut age = Duration::ZERO;
        while !self.passes_at(start + age, &mut attempt) {
            if age == IDLE_TIME {
                return None;
            }
            // The cluster settles, so the intervals grow.
            let interval = Duration::secs(1 + age.as_micros() / 4_000_000);
            age = (age + interval).min(IDLE_TIME);
        }
        Some(age)
    }

    fn passes_at(&mut self, time: Instant, attempt: &mut TaskAttempt) -> bool {
        self.run_until(time);
        attempt.evaluate(&CheckContext { cluster: &self.cluster, history: &self.recorder.history })
    }

    fn run_until(&mut self, time: Instant) {
        self.cluster.run_until(time);
        self.recorder.follow(&mut self.cluster);
    }

    fn collect_output(&mut self, step: &SceneStep, report: &mut StepReport) {
        for output in self.cluster.take_printed() {
            report.transcript.push_str(&output.text);

            let is_interrupted = step.interrupts.iter().any(|it| it.session == output.session);
            if let Some(code) = output.done
                && code != 0
                && !step.may_fail
                && !is_interrupted
            {
                let line = report.transcript.trim_end().lines().next_back().unwrap_or_default();
                let line = protocol::output::plain_text(line);
                report
                    .problems
                    .push(format!("a command exited with code {code} ({line}); {FAILS_ADVICE}"));
            }
        }
    }
}

/// Describes a check that first fails at this `age` after its step's end.
fn false_claim(failure: &str, age: Duration) -> String {
    if age == Duration::ZERO {
        return format!("a check fails: {failure}");
    }
    let age = format_span(age);
    format!(
        "a check passes at the end, but needs \"pause: true\" because it fails {age} later: {failure}"
    )
}

fn words(command: &Command) -> String {
    TimelineEvent::of(command).map_or_else(|| command.words(), |action| action.words())
}
