//! Checks that each built-in scene makes a complete chapter, whose task its handles can solve.

use protocol::{LECTURES, SCENES};
use scenario::{ReplyRole, Scene, catalog};

use crate::task::solve;

fn check(lecture: usize) {
    let scenes = Scene::lecture().unwrap();
    let mut all = Vec::new();
    for index in LECTURES[lecture].clone() {
        all.extend(
            errors(&scenes[index]).iter().map(|error| format!("{}: {error}", SCENES[index])),
        );
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

fn errors(scene: &Scene) -> Vec<String> {
    let chapter = &scene.chapter;
    let Some(task) = &chapter.task else { return vec!["there is no task".into()] };
    let mut errors = solve(scene, task).errors;

    if !catalog::exists(&chapter.lesson) {
        errors.push(format!("there is no lesson {:?}", chapter.lesson));
    }
    for choice in scene.outline.choices.iter().filter(|choice| choice.why.is_empty()) {
        errors.push(format!("the choice {:?} has no why", choice.text));
    }
    for (key, text) in [("summary", &chapter.summary), ("hint", &task.hint)] {
        if text.is_empty() {
            errors.push(format!("there is no {key}"));
        }
    }
    if !task.goal.replies.iter().any(|reply| reply.role == ReplyRole::Success) {
        errors.push("there is no success text".into());
    }
    if task.goal.wrong.iter().all(|wrong| task.goal.replies[wrong.reply].role == ReplyRole::Success)
    {
        errors.push("there is no wrong move that fails".into());
    }
    errors
}

#[test]
fn how_kubernetes_works() {
    check(0);
}

#[test]
fn running_an_application() {
    check(1);
}
