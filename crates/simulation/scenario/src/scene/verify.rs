//! Plays a scene without a page, and evaluates what each step claims.

mod story;
mod task;

use base::{BTreeMap, Duration, Instant};
use cluster::{Cluster, Command, Entry};
use protocol::{GoalState, GoalStatus};

use super::limits::{Budget, Part};
use super::{
    ReplyRole, Scene, SceneField, SceneGoal, SceneMistake, ScenePlace, StepFutures, Timing,
    WrongMove, without_change,
};
use crate::check::Check;
use crate::{CheckContext, HistoryRecorder, TimelineEvent, Verdict, assumptions, format_span};

/// The ages after a step's end at which its sentence must still be true, because the lecturer may
/// let the clock run on.
const TALKING_TIMES: [Duration; 3] = [Duration::secs(10), Duration::secs(60), Duration::secs(180)];

pub(super) const FAILS_ADVICE: &str = "set \"fails: true\" if that is intended";

/// The result of playing one step, or the task.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepReport<Problem = String> {
    /// The commands with their output.
    pub transcript: String,
    /// The false claims and unexpected results. Empty if the step is right.
    pub problems: Vec<Problem>,
    /// What the simulator has had to guess so far.
    pub guesses: Vec<String>,
    /// The trace hash at the step's end.
    pub trace: u64,
    /// The same for the side without the change, if the step shows two futures.
    pub unchanged_trace: Option<u64>,
}

/// A report whose problems have their places in the file.
type Report = StepReport<SceneMistake>;

impl Report {
    fn add(&mut self, place: ScenePlace, message: impl Into<String>) {
        self.problems.push(SceneMistake { place, message: message.into() });
    }

    fn without_places(self) -> StepReport {
        let StepReport { transcript, problems, guesses, trace, unchanged_trace } = self;
        let problems = problems.into_iter().map(|mistake| mistake.message).collect();
        StepReport { transcript, problems, guesses, trace, unchanged_trace }
    }
}

/// A cluster that plays a scene.
#[derive(Clone)]
struct Player {
    cluster: Cluster,
    recorder: HistoryRecorder,
    /// The action that has opened each shell session.
    actions: BTreeMap<usize, ScenePlace>,
}

impl Scene {
    /// Plays all steps, and returns a report for each, followed by one for the task if there is one.
    /// Fails if the manifests are rejected, or the scene or its checks exceed a limit.
    pub fn verify(&self) -> Result<Vec<StepReport>, String> {
        let reports = self.verify_with_places().map_err(|mistake| mistake.message)?;
        Ok(reports.into_iter().map(Report::without_places).collect())
    }

    /// Like [`Scene::verify`], and says which part of the file each problem is about.
    pub fn verify_with_places(&self) -> Result<Vec<StepReport<SceneMistake>>, SceneMistake> {
        if self.outline.is_story {
            return story::verify(self);
        }
        if self.steps.iter().any(|step| step.timing != Timing::Fixed) {
            return self.timed().map_err(mistake_at(ScenePlace::Scene))?.verify_with_places();
        }

        let mut budget = Budget::default();
        let mut player = self.start_player(&mut budget)?;

        let mut reports = Vec::new();
        let mut task_report = None;
        for step in 0..self.steps.len() {
            let verify = || Ok(self.verify_step(step, &mut player));
            let report = budget.spend(self, Part::Stage(step), verify);
            reports.push(report.map_err(mistake_at(ScenePlace::Stage(step, SceneField::Whole)))?);

            if let Some(task) = self.chapter.task.as_ref().filter(|task| task.stage == step) {
                let verify = || Ok(task::verify(self, task, player.clone()));
                let report = budget.spend(self, Part::Task, verify);
                task_report =
                    Some(report.map_err(mistake_at(ScenePlace::Task(SceneField::Whole)))?);
            }
        }
        reports.extend(task_report);
        Ok(reports)
    }

    /// Plays only what comes before the first step. Fails if the manifests are rejected, or that
    /// exceeds a limit.
    pub fn verify_setup(&self) -> Result<(), SceneMistake> {
        self.start_player(&mut Budget::default()).map(drop)
    }

    fn start_player(&self, budget: &mut Budget) -> Result<Player, SceneMistake> {
        let start = || {
            let (cluster, recorder) = HistoryRecorder::start(&self.scenario)?;
            let mut player = Player { cluster, recorder, actions: BTreeMap::new() };
            player.run_until(self.start_of(0));
            Ok(player)
        };
        budget.spend(self, Part::Setup, start).map_err(mistake_at(ScenePlace::Setup))
    }

    fn verify_step(&self, index: usize, player: &mut Player) -> Report {
        let Some(futures) = &self.steps[index].futures else {
            return self.play(index, &self.log_of(index), Vec::new(), player);
        };

        let mut other = player.clone();
        let mut report = self.verify_side(index, futures, true, player);
        let unchanged = self.verify_side(index, futures, false, &mut other);

        report.transcript.push_str(&unchanged.transcript);
        report.problems.extend(unchanged.problems);
        report.guesses.extend(unchanged.guesses);
        StepReport { unchanged_trace: Some(unchanged.trace), ..report }
    }

    /// Plays one of two futures, and checks its requests.
    fn verify_side(
        &self,
        index: usize,
        futures: &StepFutures,
        is_changed: bool,
        player: &mut Player,
    ) -> Report {
        let side = if is_changed { &futures.changed } else { &futures.unchanged };
        let field = |check| SceneField::Future { is_changed, check };
        let checks = side.checks.iter().enumerate();
        let checks = checks.map(|(number, check)| (field(Some(number)), check)).collect();

        let mut log = self.log_of(index);
        if !is_changed {
            let replacement = without_change(&log[0]);
            log.splice(..1, replacement);
        }

        let (sent_before, failed_before) = player.cluster.asked();
        let mut report = self.play(index, &log, checks, player);
        let (sent, failed) = player.cluster.asked();
        let (sent, failed) = (sent - sent_before, failed - failed_before);

        let counts = format!("{failed} of {sent} requests failed");
        report.transcript.push_str(&format!("# {}: {counts}\n", side.title));

        if futures.requests.is_some_and(|expected| expected != sent) || side.fails != (failed > 0) {
            report.add(ScenePlace::Stage(index, field(None)), counts);
        }
        for problem in &mut report.problems {
            problem.message = format!("{}: {}", side.title, problem.message);
        }
        report
    }

    /// Plays a step with this `log`, and evaluates its checks and `more_checks`.
    fn play(
        &self,
        index: usize,
        log: &[Entry],
        more_checks: Vec<(SceneField, &Check)>,
        player: &mut Player,
    ) -> Report {
        let step = &self.steps[index];
        let mut report = Report::default();

        // The log of a future without the change may lack the step's first action.
        let is_action = |entry: &Entry| !matches!(entry.command, Command::Interrupt(_));
        let mut action = step.timeline.len() - log.iter().filter(|entry| is_action(entry)).count();
        for entry in log {
            player.run_until(entry.at);
            self.collect_output(index, player, &mut report);
            if is_action(entry) {
                report.transcript.push_str(&format!("$ {}\n", words(&entry.command)));
                let place = ScenePlace::Stage(index, SceneField::Action(action));
                player.actions.insert(player.cluster.sessions(), place);
                action += 1;
            }
            player.cluster.command(entry.command.clone());
        }
        player.run_until(self.start_of(index + 1));
        self.collect_output(index, player, &mut report);
        report.trace = player.cluster.trace_hash();
        report.guesses = assumptions(&player.cluster);

        if !step.may_fail
            && let Some(interrupt) = step.interrupts.iter().find(|interrupt| !interrupt.is_expected)
        {
            let message = format!("a command didn't end and was interrupted; {FAILS_ADVICE}");
            report.add(player.action_of(interrupt.session, index), message);
        }

        let checks = step.checks.iter().enumerate();
        let checks = checks.map(|(number, check)| (SceneField::Check(number), check));
        self.evaluate(index, checks.chain(more_checks).collect(), player.clone(), &mut report);
        report
    }

    /// Evaluates checks at the end of a step, which `player` has reached, and while the lecturer talks.
    fn evaluate(
        &self,
        index: usize,
        mut checks: Vec<(SceneField, &Check)>,
        mut player: Player,
        report: &mut Report,
    ) {
        let step = &self.steps[index];
        let mut ages = vec![Duration::ZERO];
        if !step.pauses && !step.checks.is_empty() {
            ages.extend(TALKING_TIMES);
        }

        for age in ages {
            player.run_until(self.start_of(index + 1) + age);
            let world =
                CheckContext { cluster: &player.cluster, history: &player.recorder.history };
            checks.retain(|(field, check)| {
                let Verdict::False(why) = check.verdict(&world, self.start_of(index)) else {
                    return true;
                };
                let message = false_claim(&format!("{}: {why}", check.describe()), age);
                report.add(ScenePlace::Stage(index, *field), message);
                false
            });
        }
    }

    /// Adds what has been printed to a step's report, and the commands that have failed.
    fn collect_output(&self, index: usize, player: &mut Player, report: &mut Report) {
        let step = &self.steps[index];
        for output in player.cluster.take_printed() {
            report.transcript.push_str(&output.text);

            let is_interrupted = step.interrupts.iter().any(|it| it.session == output.session);
            if let Some(code) = output.done
                && code != 0
                && !step.may_fail
                && !is_interrupted
            {
                let line = error_line(&report.transcript);
                let message = format!("a command exited with code {code} ({line}); {FAILS_ADVICE}");
                report.add(player.action_of(output.session, index), message);
            }
        }
    }
}

/// Returns the line that says why the last command of a transcript has failed.
pub(super) fn error_line(transcript: &str) -> String {
    let output = transcript.rsplit("\n$ ").next().unwrap_or_default();
    let output = protocol::output::plain_text(output);

    // kubectl can follow its error with a hint, such as "See 'kubectl get --help' for usage."
    let error = output.lines().rfind(|line| line.starts_with("error") || line.starts_with("Error"));
    error.or(output.trim_end().lines().next_back()).unwrap_or_default().to_owned()
}

/// Returns a function that turns an error into a mistake at `place`.
fn mistake_at(place: ScenePlace) -> impl Fn(String) -> SceneMistake {
    move |message| SceneMistake { place, message }
}

/// Describes how a goal has mistreated a wrong move, if it has. `status` is its state afterward.
fn wrong_move_mistake(
    goal: &SceneGoal,
    wrong: &WrongMove,
    is_answered: bool,
    status: &GoalStatus,
) -> Option<String> {
    let may_pass = goal.replies[wrong.reply].role == ReplyRole::Success;
    if status.state == GoalState::Passed && !may_pass {
        return Some("the checks pass after this wrong move".into());
    }
    if is_answered {
        return None;
    }
    Some(match status.reply {
        Some(other) => format!("this wrong move gets the reply {:?}", goal.replies[other].text),
        None => "this wrong move gets no reply".into(),
    })
}

impl Player {
    /// Returns the action that has opened a shell session, if it's one of the step with this index.
    /// Otherwise, returns that step, because its `fails` decides whether the command may fail.
    fn action_of(&self, session: usize, index: usize) -> ScenePlace {
        match self.actions.get(&session) {
            Some(place @ ScenePlace::Stage(stage, _)) if *stage == index => *place,
            _ => ScenePlace::Stage(index, SceneField::Whole),
        }
    }

    fn run_until(&mut self, time: Instant) {
        self.cluster.run_until(time);
        self.recorder.follow(&mut self.cluster);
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
