//! Tests what each kind of excess counts as, and that real scenes stay far from the limits.

use super::*;
use crate::SceneTimer;

fn parse(fields: &str, step: &str) -> Scene {
    let head = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: own}";
    let steps = format!("scene: {{steps: [{{text: A}}, {{name: heavy, text: B, {step}}}]}}");
    Scene::parse(&format!("{head}\n{fields}\n{steps}")).unwrap()
}

/// Measures a scene that has already used most of each limit, so that an excess shows quickly.
fn refusal(scene: &mut Scene) -> String {
    let mut timer = SceneTimer::default();
    timer.budget.usage = Usage {
        events: WORK_MAX - 100_000,
        output_bytes: OUTPUT_BYTES_MAX - (1 << 20),
        stored_bytes: STORED_BYTES_MAX - (1 << 20),
        ..Usage::default()
    };
    timer.measure(scene, 1).err().unwrap_or_default()
}

#[track_caller]
fn check(line: &str, limit: &str) {
    let step = format!("run: {line:?}, duration: 1h");
    let refusal = refusal(&mut parse("cluster: {nodes: 1, addons: []}", &step));
    assert!(refusal.starts_with("step 2 (heavy) exceeds"), "{line}: {refusal}");
    assert!(refusal.contains(limit), "{line}: {refusal}");
}

fn in_pod(script: &str) -> String {
    format!("kubectl run a --image=busybox -- sh -c '{script}'")
}

#[test]
fn a_quiet_hour_passes() {
    assert_eq!(refusal(&mut parse("cluster: {nodes: 1, addons: []}", "run: ls, duration: 1h")), "");
}

#[test]
fn endless_output_is_refused() {
    check("yes", "terminal output");
    check("yes >&2 &", "terminal output");
}

#[test]
fn endless_work_is_refused() {
    for line in [
        "while true; do :; done",
        "yes > /dev/null",
        "while true; do awk 'BEGIN { while (1) i++ }'; done 2> /dev/null",
        "while true; do jq -n 'last(range(1e9))'; done 2> /dev/null",
        "while true; do kubectl get clusterroles -o yaml; done > /dev/null",
        &in_pod("while true; do :; done"),
        &in_pod("yes"),
        &in_pod("while true; do wget -qO- localhost; done 2> /dev/null"),
    ] {
        check(line, "simulated work");
    }
}

#[test]
fn growing_data_is_refused() {
    for line in [
        "x=a; for i in $(seq 19); do x=$x$x; done; a=1$x b=2$x; sleep 9",
        "seq 100000 > a; kubectl create cm a --from-file=a",
        &in_pod("for i in 1 2; do seq 100000 > /tmp/$i; done"),
        &in_pod("yes $(seq 200)"),
    ] {
        check(line, "files, logs, variables and objects");
    }
}

#[test]
fn a_stage_with_fixed_times_has_limits_in_both_futures() {
    let step = "timeline: [{at: 1s, run: touch a}, {at: 2s, run: 'test -f a || yes'}], duration: 9s, \
                pause: true, futures: {changed: {title: A}, unchanged: {title: B}}";
    let refusal = parse("", &format!("stages: [{{}}, {{{step}}}]")).timed().unwrap_err();
    assert!(refusal.starts_with("stage 2 of step 2 (heavy) exceeds"), "{refusal}");
}

#[test]
fn the_setup_has_the_same_limits() {
    for fields in [
        "cluster: {nodes: 2001}",
        "cluster: {provider: aws, groups: [{name: a, nodes: 2000, max: 2000}]}",
        "timeline: [{at: 1s, run: 'yes'}]",
        "timeline: [{at: 1s, run: 'yes'}]\nmanifests: '{apiVersion: v1, kind: Secret, metadata: {name: a}}'",
    ] {
        let refusal = parse(fields, "run: ls").timed().unwrap_err();
        assert!(refusal.starts_with("the setup before step 1 exceeds"), "{fields}: {refusal}");
    }
}

#[test]
fn a_check_has_the_same_limits() {
    let refusal = parse("", "checks: [{script: 'yes'}]").verify().unwrap_err();
    assert!(refusal.starts_with("step 2 (heavy) exceeds"), "{refusal}");
}

#[test]
fn pods_count_as_objects() {
    let mut scene = parse("", "run: kubectl create deploy a --image=nginx --replicas=200");
    let mut timer = SceneTimer::default();
    timer.measure(&mut scene, 0).unwrap();
    let before = timer.budget.usage.objects;

    timer.measure(&mut scene, 1).unwrap();
    assert!(timer.budget.usage.objects > before + 200);
}

#[test]
fn built_in_scenes_use_less_than_a_tenth_of_each_limit() {
    for mut scene in Scene::lecture().unwrap() {
        let mut timer = SceneTimer::default();
        let last = scene.steps.len() - 1;
        timer.measure(&mut scene, last).unwrap();

        let usage = timer.budget.usage;
        let shares = [
            (work(&usage), WORK_MAX),
            (usage.objects, OBJECTS_MAX),
            (usage.output_bytes, OUTPUT_BYTES_MAX),
            (usage.stored_bytes, STORED_BYTES_MAX),
        ];
        let name = &scene.scenario.name;
        assert!(shares.iter().all(|(used, max)| used * 10 < *max), "{name}: {shares:?}");
    }
}
