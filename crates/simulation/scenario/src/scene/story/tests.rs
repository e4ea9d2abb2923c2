//! Tests goals and stories on small files.

use super::*;
use crate::SceneField;

const HEAD: &str = "apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: own}
cluster: {nodes: 2, addons: []}
scene:
  values: {first: \"kubectl get cm -l own -o jsonpath='{.items[*].metadata.name}'\"}
  steps:
";

const HAS_A: &str = "{expect: {kind: ConfigMap, metadata: {name: a}}}";
const HAS_B: &str = "{expect: {kind: ConfigMap, metadata: {name: b}}}";

/// Returns a file with one stage, whose goal wants the ConfigMap `a` and has these further fields.
fn file(stage: &str, goal: &str) -> String {
    format!("{HEAD}  - {{text: S, {stage} goal: {{text: G, checks: [{HAS_A}], {goal}}}}}\n")
}

fn verify(text: &str) -> (String, String) {
    let reports = Scene::parse(text).unwrap().verify().unwrap();
    let transcript = reports.iter().map(|report| report.transcript.as_str()).collect();
    (Vec::from_iter(reports.into_iter().flat_map(|report| report.problems)).join("\n"), transcript)
}

#[track_caller]
fn check(stage: &str, goal: &str, problem: &str) {
    let (problems, transcript) = verify(&file(stage, goal));
    let is_expected =
        if problem.is_empty() { problems.is_empty() } else { problems.contains(problem) };
    assert!(is_expected, "{problems}\n{transcript}");
}

#[test]
fn a_goal_passes_with_its_solution_and_not_by_itself() {
    check("", "solution: kubectl create cm a", "");
    check("", "buttons: [{text: B, run: kubectl create cm a}]", "");
    check("", "solution: kubectl create cm b", "a check fails after the solution");
    check("run: kubectl create cm a,", "solution: kubectl get cm", "without any action");
}

#[test]
fn a_wrong_move_must_get_its_own_reply() {
    let goal = |wrong: &str| {
        let hints = format!("hints: [{{when: {HAS_B}, text: That is b.}}]");
        format!("solution: kubectl create cm a, {hints}, wrong: [{{run: {wrong}, reply: That}}]")
    };
    check("", &goal("kubectl create cm b"), "");
    check("", &goal("kubectl create cm c"), "gets no reply");
    check("", &goal("kubectl create cm a"), "the checks pass after this wrong move");
}

#[test]
fn an_accidental_solution_gets_its_own_success_text() {
    let success = format!("success: [{{when: {HAS_B}, text: Both.}}, {{text: Only a.}}]");
    let wrong = "wrong: [{run: [kubectl create cm b, kubectl create cm a], reply: Both}]";
    let (problems, transcript) =
        verify(&file("", &format!("solution: kubectl create cm a, {success}, {wrong}")));

    assert_eq!(problems, "");
    assert!(transcript.contains("Both.") && transcript.contains("Only a."), "{transcript}");
}

#[test]
fn a_false_claim_is_reported_on_its_line() {
    let goal =
        format!("solution: kubectl create cm a,\n    success: [{{text: T, checks: [{HAS_B}]}}]");
    let scene = Scene::parse(&file("", &goal)).unwrap();

    let place = scene.verify_with_places().unwrap()[0].problems[0].place;
    assert_eq!(place, crate::ScenePlace::Stage(0, SceneField::Reply(0)));
    assert_eq!(scene.source_map().position(place).line, 9);
}

#[test]
fn placeholders_have_the_values_of_the_run() {
    let stage = "run: [kubectl create cm mine, kubectl label cm mine own=yes],";
    let goal = "solution: ['kubectl annotate cm {first} seen=yes', kubectl create cm a], \
        success: '{first} saw {failed|failure|failures}, {percent}% and {other}.'";
    let (problems, transcript) = verify(&file(stage, goal));

    assert_eq!(problems, "");
    assert!(transcript.contains("mine saw 0 failures, ?% and {other}."), "{transcript}");
}

#[test]
fn a_player_without_an_article_gets_the_reply_as_plain_text() {
    let success = "'A [**Pod**](pod/*) lost `{failed|request|requests}`.'";
    let scene =
        Scene::parse(&file("", &format!("solution: kubectl create cm a, success: {success}")));
    let scene = scene.unwrap();
    let mut rehearsal = StoryRehearsal::start(&scene).unwrap();
    rehearsal.show();

    let goal = scene.outline.steps[0].stages[0].goal.as_ref().unwrap();
    let reply = goal.reply(rehearsal.statuses.last().unwrap());
    assert_eq!(reply.as_deref(), Some("A Pod lost 0 requests."));
}

#[test]
fn an_action_that_would_change_nothing_is_left_out() {
    let stage =
        "run: [{fix: {node: node-1}}, 'kubectl delete cm {first}', {fail: {node: node-2}}],";
    let scene = Scene::parse(&file(stage, "solution: kubectl create cm a")).unwrap();
    assert_eq!(StoryRehearsal::start(&scene).unwrap().cluster().log().len(), 1);
}

#[test]
fn a_hint_speeds_up_the_clock_while_it_applies() {
    let hints = format!("hints: [{{when: {HAS_B}, text: Wait., speed: 60}}]");
    let scene =
        Scene::parse(&file("", &format!("solution: kubectl create cm a, {hints}"))).unwrap();
    let mut rehearsal = StoryRehearsal::start(&scene).unwrap();
    let speed = |it: &StoryRehearsal<'_>| it.story().speed(&scene, it.cluster().now());
    assert_eq!(speed(&rehearsal), Speed::Times(1.0));

    rehearsal.perform(&[TimelineEvent::Run("kubectl create cm b".into())]);
    rehearsal.wait_for(Duration::secs(2), |_| false);
    assert_eq!(speed(&rehearsal), Speed::Times(60.0));

    rehearsal.show();
    assert_eq!(speed(&rehearsal), Speed::Times(1.0));
}

#[test]
fn a_goal_that_its_solution_cannot_pass_locks_nobody_out() {
    let text = file("", "solution: kubectl get cm") + "  - text: Last.\n";
    let scene = Scene::parse(&text).unwrap();
    let mut rehearsal = StoryRehearsal::start(&scene).unwrap();
    rehearsal.reach(1);

    assert!(rehearsal.story().is_ready() && rehearsal.story().stage() == 1);
    assert_eq!(rehearsal.statuses.last().unwrap().state, GoalState::Failed);
}

#[test]
fn a_goal_with_a_duration_plays_its_timeline_and_ends_by_itself() {
    let stage = "duration: 10s, timeline: [{at: 2s, run: kubectl create cm a}]";
    let goal = "{text: G, success: '{seconds|second|seconds}'}";
    let (problems, transcript) = verify(&format!("{HEAD}  - {{text: S, {stage}, goal: {goal}}}\n"));

    assert_eq!(problems, "");
    assert!(transcript.contains("created") && transcript.contains("10 seconds"), "{transcript}");
}

#[test]
fn mistakes_in_a_goal_are_named() {
    for (stage, goal, words) in [
        ("", "hints: []", "\"solution\" is missing"),
        ("pause: true,", "solution: a", "can't have \"pause\""),
        ("", "solution: a, hints: [{text: H}]", "a hint needs"),
        ("", "solution: a, wrong: [{run: b, reply: No such}]", "0 of the replies begin"),
        ("", "solution: a, failed: [{text: F}]", "only a task can have"),
        ("", "solution: a, unheard: x", "one of hints, success,"),
        ("listing: a.yaml,", "solution: a", "one of the \"files\""),
    ] {
        let error = Scene::parse(&file(stage, goal)).unwrap_err().to_string();
        assert!(error.contains(words), "{error}");
    }
}
