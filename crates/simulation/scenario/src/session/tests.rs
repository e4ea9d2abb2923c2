//! Tests of lesson progress tracking.

use super::*;
use crate::check::tests::{Fake, json};
use crate::world::{Change, ChangeKind};
use api::json::Json;
use base::{Duration, lit};

const LESSON: &str = "
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: x, title: X, minutes: 2, concepts: [Deployment]}
steps:
- name: kill
  text: Delete `a`.
  checks:
  - history: {event: Deleted, kind: Pod}
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, status: {readyReplicas: 3}}
    hold: 2s
  hints:
  - {after: 10s, text: help}
  - {when: {expect: {kind: Deployment, metadata: {name: web}, status: {readyReplicas: 0}}}, text: none is left}
  predict: {ask: Which?, pick: pod}
  failed: {when: {expect: {kind: Deployment, metadata: {name: web}, spec: {paused: true}}}, text: Too late.}
  solution: [kubectl delete pod a]
  quiz: {ask: Who?, options: [a, b], answer: 1}
- name: rest
  text: Nothing.
  checks:
  - expect: {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {paused: true}}
  solution: [kubectl rollout pause deployment web]
";

fn at(second: i64) -> Instant {
    Instant::START + Duration::secs(second)
}

fn world(second: i64, ready: i64, deleted: Option<i64>) -> Fake {
    let mut web: Json =
        json("{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}}");
    web.entry("status").set("readyReplicas", ready);
    let change = Change {
        event: ChangeKind::Deleted,
        kind: lit!("Pod"),
        namespace: lit!("default"),
        name: lit!("a"),
        labels: Vec::new(),
        available_replicas: 0,
    };
    let changes = deleted.map(|second| (at(second), change)).into_iter().collect();
    Fake { now: at(second), objects: vec![web], changes, ..Fake::default() }
}

fn session() -> LessonSession {
    LessonSession::start(Rc::new(Scenario::parse(LESSON).unwrap()), at(0)).unwrap()
}

#[test]
fn updating_only_completion_keeps_the_timing_and_the_final_messages() {
    let ready_replicas = [2, 3, 3, 3, 2, 3, 3, 3];
    let mut full = session();
    let mut quick = session();

    for (second, ready) in (0..).zip(ready_replicas) {
        let world = world(second, ready, (second >= 3).then_some(3));
        full.look(&world);
        quick.update_completion(&world);
        assert_eq!(quick.is_checked(), full.is_checked());
        assert_eq!(quick.next_look(at(second)), full.next_look(at(second)));

        let mut submitted = quick.clone();
        submitted.look(&world);
        assert_eq!(submitted.missing(), full.missing());
    }
    assert!(quick.is_checked());
}

#[test]
fn a_step_is_not_done_by_what_was_true_before() {
    let mut session = session();
    for second in 0..10 {
        session.look(&world(second, 3, None));
    }
    assert!(!session.is_step_done());
    assert_eq!(session.missing(), ["A Pod is deleted: Seen 0 of 1."]);
    // The Pod is deleted, but the status doesn't reflect that yet.
    session.look(&world(10, 3, Some(10)));
    assert!(!session.is_step_done());
    session.look(&world(11, 2, Some(10)));
    session.look(&world(13, 3, Some(10)));
    session.look(&world(14, 3, Some(10)));
    assert!(!session.is_step_done());
    session.look(&world(15, 3, Some(10)));
    assert!(session.answer(1) && session.is_step_done());
}

fn solved() -> LessonSession {
    let mut session = session();
    session.look(&world(1, 3, Some(1)));
    assert_eq!(session.next_look(at(1)), Some(at(3)));
    assert!(session.look(&world(3, 3, Some(1))));
    session
}

#[test]
fn a_done_step_stays_done_and_the_question_counts() {
    let mut session = solved();
    assert!(!session.is_step_done() && !session.next(at(4)));
    assert!(!session.answer(0) && !session.is_step_done());
    assert!(session.answer(1));
    session.look(&world(4, 0, None));
    assert!(session.is_step_done());
    assert!(session.next(at(5)) && session.at() == 1 && !session.is_done());
    assert!(!session.next(at(5)));
    let mut world = world(6, 3, None);
    world.objects[0].entry("spec").set("paused", true);
    session.look(&world);
    assert!(session.is_done());
}

#[test]
fn hints_come_when_they_are_due() {
    let session = session();
    assert_eq!(session.next_look(at(0)), Some(at(10)));
    assert!(session.state(at(9)).steps[0].hints.is_empty());
    assert_eq!(session.hints(at(10)), [0]);
    assert_eq!(session.next_look(at(10)), None);
}

#[test]
fn hints_look_at_the_cluster() {
    let mut session = session();
    session.look(&world(1, 0, None));
    assert_eq!(session.hints(at(1)), [1]);
    session.look(&world(2, 1, None));
    assert!(session.hints(at(2)).is_empty());
}

#[test]
fn a_failed_step_gives_no_reasons_and_marks_nothing() {
    let mut session = session();
    let mut world = world(1, 0, None);
    let has_reasons = |session: &LessonSession| {
        session.state(at(1)).steps[0].checks.iter().any(|check| !check.why.is_empty())
    };
    world.objects[0].entry("status").set("replicas", 0);
    session.look(&world);
    assert!(has_reasons(&session) && !session.lacks(&world).is_empty());

    world.objects[0].entry("spec").set("paused", true);
    session.look(&world);
    assert!(!has_reasons(&session) && session.lacks(&world).is_empty());
}

#[test]
fn a_failed_step_can_recover() {
    let mut session = session();
    let mut world = world(1, 3, None);
    world.objects[0].entry("spec").set("paused", true);
    session.look(&world);
    assert!(session.has_failed() && session.state(at(1)).steps[0].failed.is_some());
    world.objects[0].entry("spec").set("paused", false);
    session.look(&world);
    assert!(!session.has_failed());
}

#[test]
fn the_run_resolves_a_prediction() {
    let mut predicted = session();
    assert!(!predicted.predict("node/node-1") && predicted.predict("pod/default/a"));
    predicted.look(&world(2, 3, Some(1)));
    let prediction =
        |session: &LessonSession| session.state(at(2)).steps[0].predict.clone().unwrap();
    let seen = prediction(&predicted);
    assert_eq!(
        (seen.picked.as_deref(), seen.came.as_deref(), seen.right),
        (Some("a"), Some("a"), true)
    );
    let mut late = session();
    late.look(&world(2, 3, Some(1)));
    assert!(!late.predict("pod/default/a") && !prediction(&late).right);
}

#[test]
fn nothing_counts_before_the_first_step_is_open() {
    let mut session =
        LessonSession::start(Rc::new(Scenario::parse(LESSON).unwrap()), at(20)).unwrap();
    assert!(!session.look(&world(5, 3, Some(4))));
    assert_eq!(session.next_look(at(5)), Some(at(20)));
}

#[test]
fn the_page_sees_the_steps_up_to_the_open_one() {
    let mut session = solved();
    session.answer(0);
    let state = session.state(at(3));
    assert_eq!((state.at, state.count, state.steps.len(), state.done), (0, 2, 1, false));
    let step = &state.steps[0];
    assert!(step.checks.iter().all(|check| check.done) && !step.done);
    assert_eq!(step.quiz.as_ref().and_then(|quiz| quiz.answered), Some((0, false)));
    session.open(7, at(4));
    assert_eq!(session.state(at(4)).steps.len(), 2);
    assert_eq!(session.state(at(4)).at, 1);
}

#[test]
fn a_scenario_without_steps_is_no_session() {
    let bare = Scenario::bare(Default::default(), 1, lit!(""));
    assert!(LessonSession::start(Rc::new(bare), at(0)).is_none());
}

#[test]
fn the_diagnosis_is_hidden_until_the_step_is_complete() {
    let lesson = LESSON.replace("- name: kill\n", "- name: kill\n  hideDiagnosis: true\n");
    let mut session =
        LessonSession::start(Rc::new(Scenario::parse(&lesson).unwrap()), at(0)).unwrap();
    let is_hidden = |session: &LessonSession| session.state(at(9)).steps[0].hide_diagnosis;
    for second in 2..9 {
        session.look(&world(second, 3, Some(1)));
    }
    assert!(is_hidden(&session), "the quiz is still open");
    session.answer(1);
    assert!(!is_hidden(&session));
}
