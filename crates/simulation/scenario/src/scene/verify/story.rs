//! Verifies a story: each goal needs the reader, replies to its wrong moves and passes with its solution.

use base::Duration;
use protocol::GoalState;

use super::{Report, mistake_at, wrong_move_mistake};
use crate::assumptions;
use crate::scene::limits::{Budget, Part};
use crate::scene::{
    Scene, SceneField, SceneGoal, SceneMistake, ScenePlace, SceneTask, Story, StoryRehearsal,
};

/// How long a goal must stay open while the reader does nothing.
const IDLE_TIME: Duration = Duration::secs(30);

/// Plays a story with **Show me** alone, and returns a report for each stage.
pub(super) fn verify(scene: &Scene) -> Result<Vec<Report>, SceneMistake> {
    let mut budget = Budget::default();
    let started = budget.spend(scene, Part::Setup, || StoryRehearsal::start(scene));
    let mut rehearsal = started.map_err(mistake_at(ScenePlace::Setup))?;

    let mut reports = Vec::new();
    for index in 0..scene.steps.len() {
        let verify = || Ok(verify_stage(scene, index, &mut rehearsal));
        let report = budget.spend(scene, Part::Stage(index), verify);
        reports.push(report.map_err(mistake_at(ScenePlace::Stage(index, SceneField::Whole)))?);
    }
    Ok(reports)
}

fn verify_stage(scene: &Scene, index: usize, rehearsal: &mut StoryRehearsal<'_>) -> Report {
    let mut report = Report::default();
    rehearsal.reach(index);
    collect(rehearsal, &mut report);

    let step = &scene.steps[index];
    if let Some(goal) = &step.goal {
        // A goal with a duration is meant to end by itself.
        if step.duration == Duration::ZERO && rehearsal.clone().wait_for(IDLE_TIME, has_passed) {
            let place = ScenePlace::Stage(index, SceneField::GoalCheck(0));
            report.add(place, "the goal passes without any action");
        }
        for number in 0..goal.wrong.len() {
            verify_wrong_move(goal, number, rehearsal.clone(), &mut report);
        }
        rehearsal.show();
        collect(rehearsal, &mut report);
    }

    report.trace = rehearsal.cluster().trace_hash();
    report.guesses = assumptions(rehearsal.cluster());
    report
}

/// Checks that a wrong move gets its reply, and that **Show me** still works after it.
fn verify_wrong_move(
    goal: &SceneGoal,
    number: usize,
    mut rehearsal: StoryRehearsal<'_>,
    report: &mut Report,
) {
    let wrong = &goal.wrong[number];
    let status = |story: &Story| story.attempt().map(|it| it.status().clone()).unwrap_or_default();

    rehearsal.perform(&wrong.actions);
    let is_answered = |story: &Story| status(story).reply == Some(wrong.reply);
    rehearsal.wait_for(SceneTask::WAIT_MAX, |story| is_answered(story) || has_passed(story));

    let story = rehearsal.story();
    let place = ScenePlace::Stage(story.stage(), SceneField::WrongMove(number));
    if let Some(message) = wrong_move_mistake(goal, wrong, is_answered(story), &status(story)) {
        report.add(place, message);
    }

    rehearsal.show();
    for line in rehearsal.transcript.lines() {
        report.transcript.push_str(&format!("  (wrong move {}) {line}\n", number + 1));
    }
    for mistake in rehearsal.mistakes {
        report.add(place, format!("after this wrong move, {}", mistake.message));
    }
}

fn has_passed(story: &Story) -> bool {
    story.attempt().is_some_and(|attempt| attempt.status().state == GoalState::Passed)
}

/// Moves what a rehearsal has noted so far to a report.
fn collect(rehearsal: &mut StoryRehearsal<'_>, report: &mut Report) {
    report.transcript.push_str(&std::mem::take(&mut rehearsal.transcript));
    report.problems.append(&mut rehearsal.mistakes);
    report.problems.append(&mut rehearsal.failed_commands);
}
