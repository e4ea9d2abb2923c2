//! Verifies a chapter's task: it passes with its solution, and neither without it nor with a wrong move.

use base::{Duration, Instant};
use protocol::GoalState;

use super::{Player, Report, wrong_move_mistake};
use crate::scene::{
    GoalAttempt, Scene, SceneField, SceneGoal, ScenePlace, SceneTask, StepReport, WrongMove,
};
use crate::{CheckContext, TimelineEvent, Verdict, assumptions, format_span};

/// How long a task must stay unsolved while the reader does nothing.
const IDLE_TIME: Duration = Duration::secs(600);

/// A reader who works on a task.
#[derive(Clone)]
struct Reader {
    player: Player,
    attempt: GoalAttempt,
    /// The indexes of the replies that have appeared.
    replies: Vec<usize>,
    report: Report,
}

/// Verifies a task. `player` is at the end of the task's stage.
pub(super) fn verify(scene: &Scene, task: &SceneTask, mut player: Player) -> Report {
    player.run_until(SceneTask::start_after(player.cluster.now()));
    let goal = &task.goal;
    let attempt = goal.attempt(&scene.values, &player.cluster, Duration::ZERO);
    let reader = Reader { player, attempt, replies: Vec::new(), report: Report::default() };

    let mut report = reader.clone().solve(goal);
    for (number, wrong) in goal.wrong.iter().enumerate() {
        let mut tried = reader.clone().make_wrong_move(goal, number, wrong);
        for line in tried.transcript.lines() {
            report.transcript.push_str(&format!("  (wrong move {}) {line}\n", number + 1));
        }
        report.problems.append(&mut tried.problems);
    }

    if let Some((age, state)) = reader.end_without_action() {
        let result = if state == GoalState::Passed { "the checks pass" } else { "the task fails" };
        let message = format!("{result} after {} without any action", format_span(age));
        report.add(ScenePlace::Task(SceneField::Check(0)), message);
    }
    report
}

impl Reader {
    fn solve(mut self, goal: &SceneGoal) -> Report {
        if goal.solution.is_empty() {
            let message = "add a \"solution\", to show that the task can be solved";
            self.report.add(ScenePlace::Task(SceneField::Whole), message);
            return self.report;
        }

        let performed = self.perform_all(&goal.solution);
        match (self.state(), self.attempt.failure()) {
            (GoalState::Passed, _) if performed < goal.solution.len() => {
                let message = "the checks pass before the solution's last action";
                self.report.add(ScenePlace::Task(SceneField::Action(performed)), message);
            }
            (GoalState::Failed, _) => {
                let message = "the solution meets a condition of \"failed\"";
                self.report.add(ScenePlace::Task(SceneField::Action(0)), message);
            }
            (GoalState::Open, Some((index, why))) => {
                let message = format!("a check fails after the solution: {why}");
                self.report.add(ScenePlace::Task(SceneField::Check(index)), message);
            }
            _ => {}
        }

        let cluster = &self.player.cluster;
        StepReport { guesses: assumptions(cluster), trace: cluster.trace_hash(), ..self.report }
    }

    fn make_wrong_move(mut self, goal: &SceneGoal, number: usize, wrong: &WrongMove) -> Report {
        self.perform_all(&wrong.actions);

        let is_answered = self.replies.contains(&wrong.reply);
        if let Some(message) = wrong_move_mistake(goal, wrong, is_answered, self.attempt.status()) {
            self.report.add(ScenePlace::Task(SceneField::WrongMove(number)), message);
        }
        self.report
    }

    /// Returns the time after which the task passes or fails by itself, if it does.
    fn end_without_action(mut self) -> Option<(Duration, GoalState)> {
        let start = self.player.cluster.now();
        let mut age = Duration::ZERO;
        loop {
            self.evaluate_at(start + age);
            if self.state() != GoalState::Open {
                return Some((age, self.state()));
            }
            if age == IDLE_TIME {
                return None;
            }
            // The cluster settles, so the intervals grow.
            let interval = Duration::secs(1 + age.as_micros() / 4_000_000);
            age = (age + interval).min(IDLE_TIME);
        }
    }

    /// Performs actions until the task has passed or failed. Returns how many that took.
    fn perform_all(&mut self, actions: &[TimelineEvent]) -> usize {
        for (index, action) in actions.iter().enumerate() {
            let is_last = index + 1 == actions.len();
            let wait = if is_last { SceneTask::WAIT_MAX } else { SceneTask::ACTION_INTERVAL };
            self.perform(action, wait);
            if self.state() != GoalState::Open {
                return index + 1;
            }
        }
        actions.len()
    }

    fn perform(&mut self, action: &TimelineEvent, wait: Duration) {
        let Some(command) = action.command() else { return };
        self.report.transcript.push_str(&format!("$ {}\n", action.words()));
        self.player.cluster.command(command);

        let start = self.player.cluster.now();
        while self.state() == GoalState::Open && self.player.cluster.now() < start + wait {
            self.evaluate_at(self.player.cluster.now() + SceneTask::CHECK_INTERVAL);
        }
        if self.state() == GoalState::Passed {
            let age = format_span(self.player.cluster.now().since(start));
            self.report.transcript.push_str(&format!("# The checks pass {age} later.\n"));
        }
    }

    /// Evaluates the task, and the claims of a reply that appears for the first time.
    fn evaluate_at(&mut self, time: Instant) {
        self.player.run_until(time);
        for output in self.player.cluster.take_printed() {
            self.report.transcript.push_str(&output.text);
        }

        let Player { cluster, recorder, .. } = &self.player;
        let world = CheckContext { cluster, history: &recorder.history };
        self.attempt.evaluate(&world);

        let shown = self.attempt.status().reply.zip(self.attempt.reply());
        let Some((index, reply)) = shown.filter(|(index, _)| !self.replies.contains(index)) else {
            return;
        };
        self.replies.push(index);
        self.report.transcript.push_str(&format!("# {:?}: {}\n", reply.role, reply.text));
        for claim in &reply.claims {
            if let Verdict::False(why) = claim.verdict(&world, self.attempt.start()) {
                let message = format!("a check fails: {}: {why}", claim.describe());
                self.report.add(ScenePlace::Task(SceneField::Reply(index)), message);
            }
        }
    }

    fn state(&self) -> GoalState {
        self.attempt.status().state
    }
}
