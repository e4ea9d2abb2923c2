//! Tests the format's defaults and limits, and the times that are measured.

use protocol::StageCard;

use super::*;

const HEAD: &str =
    "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: own}\ncluster: {nodes: 2}\n";

/// Returns a file whose steps start on line 7.
fn file(steps: &[&str]) -> String {
    format!("{HEAD}scene:\n  steps:\n  - {{{}}}\n", steps.join("}\n  - {"))
}

fn timed(steps: &[&str]) -> Scene {
    Scene::parse(&file(steps)).unwrap().timed().unwrap()
}

fn problems(scene: &Scene) -> String {
    let reports = scene.verify().unwrap();
    Vec::from_iter(reports.into_iter().flat_map(|report| report.problems)).join("\n")
}

#[track_caller]
fn check_error(text: &str, start: &str, words: &str) {
    let error = Scene::parse(text).unwrap_err();
    assert_eq!(Scenario::parse(text).unwrap_err(), error);
    let error = error.to_string();
    assert!(error.starts_with(start) && error.contains(words), "{error}");
}

#[test]
fn only_the_text_is_required() {
    let steps =
        ["text: A", "text: B, stages: [{run: kubectl get pods}, {run: kubectl delete pod a}]"];
    let scene = Scene::parse(&file(&steps)).unwrap();

    let stages = Vec::from_iter(scene.stages(0).map(|(_, it)| (it.text(), it.card.clone())));
    let expected = [("A", None), ("B", Some(StageCard::Output)), ("B", None)];
    assert_eq!(stages, expected.map(|(text, card)| (text.to_owned(), card)));
    assert_eq!(scene.outline.steps[1].name, "2");
}

#[test]
fn a_live_scene_prepares_its_files_unseen_and_without_a_pause() {
    let steps = [
        r#"run: ["cat > a.txt <<'EOF'\nkubectl\nEOF", kubectl get pods]"#,
        "run: [cat a.txt, kubectl get pods]",
        "run: mkdir demo",
    ];
    let scene = Scene::parse(&file(&steps).replace("scene:\n", "scene:\n  live: true\n")).unwrap();

    let setup = Vec::from_iter(scene.stages(0).map(|(_, stage)| stage.setup.join(";")));
    assert_eq!(setup, ["cat > a.txt <<'EOF'\nkubectl\nEOF", "", ""]);

    let timed = scene.timed().unwrap();
    let second_command_at = |stage: usize| timed.steps[stage].timeline[1].at;
    assert!(second_command_at(0) < second_command_at(1));
}

#[test]
fn an_error_names_its_line() {
    for (step, words) in [
        ("run: ls", "\"text\" is missing"),
        ("text: A, rnu: ls", "did you mean \"run\""),
        ("text: A, run: 5", "a command or a list"),
        ("text: A, run: ls, timeline: [{at: 1s, run: ls}]", "not both"),
        ("text: A, run: ls, duration: 0", "within \"duration\""),
        ("text: A, duration: 2000000000h", "at most 1h"),
        ("text: A, run: ls, skip: [{from: 1s, to: 9s}]", "needs a \"duration\""),
    ] {
        check_error(&file(&[step]), "7:", words);
    }
    check_error(&(file(&["text: A"]) + "  docs: javascript:alert(1)\n"), "8:", "https://");
}

#[test]
fn a_file_past_a_limit_is_refused() {
    check_error(&file(&["text: A"; 1_001]), "", "at most 1000 stages");
    check_error(&file(&["text: A, duration: 1h"; 25]), "", "at most 24h");
    check_error(&file(&[&format!("text: {}", "a".repeat(501))]), "7:", "500 characters");
    check_error(&file(&[&format!("text: A, run: [{}]", ["ls"; 51].join(","))]), "7:", "50 actions");
    check_error(&(file(&["text: A"]) + &"#".repeat(Scene::BYTES_MAX)), "", "512 KiB");
}

#[test]
fn every_spelling_of_a_file_has_the_same_scenario() {
    let plain = file(&["text: A"]);
    let json = manifest::parse(&plain).unwrap()[0].value.pretty();
    let windows = format!("\u{feff}{}", plain.replace('\n', "\r\n"));

    for text in [json, windows, plain.replace("scene:", "'scene':"), plain] {
        let scene = Scene::parse(&text).unwrap();
        assert!(is_scene(&text) && !is_scene(&scene.scenario_text), "{text}");
        assert_eq!(Scenario::parse(&scene.scenario_text), Scenario::parse(HEAD));
    }
}

#[test]
fn each_command_waits_for_the_effects_of_the_previous_one() {
    let scene = timed(&[
        "text: A, run: [kubectl create deploy web --image=nginx, kubectl exec deploy/web -- ls]",
    ]);
    assert_eq!(problems(&scene), "");
    assert!(scene.steps[0].duration < Duration::secs(30));
}

#[test]
fn a_pod_that_never_starts_delays_only_its_own_stage() {
    let scene =
        timed(&["text: A, run: kubectl run a --image=ngnix", "text: B, run: kubectl create cm b"]);
    assert!(scene.steps[0].duration < Duration::secs(80));
    assert!(scene.steps[1].duration < Duration::secs(5));
}

#[test]
fn a_fault_lasts_until_it_is_noticed_and_the_wait_is_skipped() {
    let scene = timed(&[
        "text: A, run: [{fail: {node: node-1}}], checks: [{script: kubectl get nodes | grep NotReady}]",
    ]);
    assert_eq!(problems(&scene), "");
    assert!(!scene.steps[0].skips.is_empty());
}

#[test]
fn only_a_watch_is_expected_to_be_interrupted() {
    let watch = timed(&["text: A, run: kubectl get pods -w"]);
    assert_eq!(problems(&watch), "");
    assert!(watch.steps[0].duration < Duration::secs(12));

    assert!(problems(&timed(&["text: A, run: sleep 9999"])).contains("didn't end"));
}

#[test]
fn later_stages_are_measured_only_when_needed() {
    let mut scene = Scene::parse(&file(&["text: A, run: sleep 3"; 3])).unwrap();
    let whole = scene.timed().unwrap();

    let mut timer = SceneTimer::default();
    timer.measure(&mut scene, 0).unwrap();
    assert_ne!(scene.steps[1].timing, Timing::Fixed);
    timer.measure(&mut scene, 2).unwrap();
    assert_eq!(scene, whole);
}

#[test]
fn a_copy_of_a_built_in_file_is_the_same_scene() {
    for scene in Scene::lecture().unwrap() {
        assert_eq!(Scene::parse(&scene.text).unwrap(), scene);
    }
}

/// Returns a file with three stages, whose task is on line 9 and wants the ConfigMap `a`.
fn file_with_task(fields: &str) -> String {
    let steps = file(&["text: A, stages: [{}, {}]", "text: B, run: kubectl create cm a"]);
    let checks = "[{expect: {kind: ConfigMap, metadata: {name: a}}}]";
    format!("{steps}  chapter: {{task: {{text: T, checks: {checks}, {fields}}}}}\n")
}

#[test]
fn a_task_starts_after_the_stage_or_step_that_it_names() {
    for (fields, stage) in [("from: '1/1'", 0), ("from: '1'", 1), ("hint: H", 2)] {
        let scene = Scene::parse(&file_with_task(fields)).unwrap();
        assert_eq!(scene.chapter.task.unwrap().stage, stage, "{fields}");
    }
}

#[test]
fn an_invalid_chapter_is_refused() {
    for from in ["'1/3'", "'3'", "'0'", "''", "last", "1"] {
        check_error(&file_with_task(&format!("from: {from}")), "9:", "an existing step or stage");
    }
    check_error(&file_with_task(&format!("hint: {}", "a".repeat(8_001))), "9:", "8000 characters");

    for (chapter, words) in [("task: {text: T}", "1 to 20"), ("lesson: a/b", "a lesson's name")] {
        check_error(&format!("{}  chapter: {{{chapter}}}\n", file(&["text: A"])), "8:", words);
    }
}

#[test]
fn a_task_must_pass_with_its_solution_and_only_with_it() {
    let verify = |fields: &str| problems(&Scene::parse(&file_with_task(fields)).unwrap());

    assert_eq!(verify("from: '1', solution: kubectl create cm a"), "");
    assert!(verify("from: '1', solution: ls").contains("fails after the solution"));
    assert!(verify("from: '1', solution: [kubectl create cm a, ls]").contains("last action"));
    assert!(verify("from: '1'").contains("add a \"solution\""));
    assert!(verify("solution: ls").contains("without any action"));
}

#[test]
fn a_passage_takes_its_colors_from_the_sentence() {
    let unchanged = "[d](https://k8s.io) [e](../pod/) `f[0](g)` h](";
    let stage = format!(
        "text: \"[A](pod/a) [B]('(b)' | x)\", passage: \"[b]('(b)') [c](pod/c) {unchanged}\""
    );
    let scene = Scene::parse(&file(&[&stage])).unwrap();
    assert_eq!(scene.passage(0), format!("[b](#part-2) c {unchanged}"));
}

#[test]
fn a_task_names_a_destructive_solution_instead_of_passing() {
    let failed = "failed: [{when: {history: {event: Added, kind: Secret}}, text: Too much.}]";
    let verify = |wrong: &str| {
        let wrong = format!("wrong: [{{run: [{wrong}kubectl create cm a], reply: Too}}]");
        let fields = format!("from: '1/1', solution: kubectl create cm a, {failed}, {wrong}");
        problems(&Scene::parse(&file_with_task(&fields)).unwrap())
    };
    assert_eq!(verify("kubectl create secret generic s, "), "");
    assert_eq!(verify(""), "the checks pass after this wrong move");
}

#[test]
fn an_object_from_the_first_second_of_a_task_is_not_original() {
    let check = "{expect: {kind: ConfigMap, metadata: {name: a, $original: false}}}";
    let task = format!("text: T, checks: [{check}], solution: kubectl create cm a");
    let text = format!("{}  chapter: {{task: {{{task}}}}}\n", file(&["text: A, duration: 300ms"]));
    assert_eq!(problems(&Scene::parse(&text).unwrap()), "");
}
