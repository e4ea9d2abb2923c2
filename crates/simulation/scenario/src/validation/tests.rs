//! Checks that the built-in lessons give no credit after a move that they call a dead end.

use super::*;
use crate::catalog;

/// Returns the wrong moves that fail a step, and after which its solution still completes it.
fn forgiven_failures(name: &str) -> Vec<String> {
    let lesson = Rc::new(catalog::lesson(name).expect("a built-in lesson"));
    let Some(last) = lesson.steps.iter().rposition(|step| step.failed.is_some()) else {
        return Vec::new();
    };

    let mut learner = Learner::start(&lesson, Speed::NORMAL).expect("a built-in lesson starts");
    let mut forgiven = Vec::new();
    for step in &lesson.steps[..=last] {
        for wrong in step.wrong.iter().filter(|wrong| wrong.feedback == Feedback::Failed) {
            let mut learner = learner.clone();
            learner.act(&wrong.what);
            learner.until(FEEDBACK_MAX, LessonSession::has_failed);
            learner.rest(SETTLE);

            learner.solve(step);
            if learner.session.is_step_done() {
                forgiven.push(format!("{name}, step {}: {}", step.name, wrong.what.words()));
            }
        }

        learner.solve(step);
        learner.next();
    }
    forgiven
}

#[test]
fn the_solution_does_not_complete_a_step_that_has_failed() {
    guest_native::install();
    let forgiven = sweep::in_parallel(catalog::names(), forgiven_failures).concat();
    assert!(forgiven.is_empty(), "a check has to notice these:\n{}", forgiven.join("\n"));
}
