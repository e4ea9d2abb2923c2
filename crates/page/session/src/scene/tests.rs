//! Plays every step of the lecture, forward and back.

use protocol::{
    Command, FollowCommand, SCENES, SceneAddress, SceneCommand, Speed, Start, TimeCommand,
};
use scenario::Scene;

use super::scenes;
use crate::tests::page::Page;

/// The longest sentence that fits on one line above the diagram, in characters.
const SENTENCE_CHARS_MAX: usize = 88;
/// The longest that a step may take in real time, not counting Follow.
const STEP_MS_MAX: u32 = 30_000;
const TICK_MS: u32 = 100;

fn open(fragment: &str) -> Page {
    Page::open(Start::Share(fragment.into()))
}

/// Opens a step and waits for its end.
#[track_caller]
fn finish(page: &mut Page, command: SceneCommand) {
    page.send(Command::Scene(command));
    for _ in 0..STEP_MS_MAX / TICK_MS {
        page.tick(f64::from(TICK_MS));
        page.send(Command::Follow(FollowCommand::End));
        if page.scene.is_finished {
            return;
        }
    }
    panic!("{command:?} takes more than {STEP_MS_MAX} ms");
}

/// Returns the trace hash and the number of commands at the end of a step, which the page has reached.
fn state_at_end(page: &Page, scene: &Scene, step: usize) -> (u64, usize) {
    let run = page.host.run().unwrap();
    let seek = run.past.seek(run.live(), run.past.live(), scene.start_of(step + 1)).unwrap();
    (seek.finish().trace_hash(), run.live().log().len())
}

/// Checks that each step's claims are true, and that the page's commands lead to that same state.
fn check(name: &str) {
    let index = SceneAddress::find(name).unwrap();
    let scene = &scenes().unwrap()[index];
    let reports = scene.verify().unwrap();
    for (step, report) in scene.outline.steps.iter().zip(&reports) {
        assert_eq!(report.problems, [""; 0], "{}\n{}", step.text, report.transcript);
    }

    let mut page = open(&format!("#scene/{name}"));
    let address = |step| SceneAddress { scene: index, step };
    let steps = 0..scene.steps.len();
    let forward = steps.clone().map(|step| (step, SceneCommand::Play(address(step))));
    let back = steps.rev().map(|step| (step, SceneCommand::Restore(address(step))));

    let mut played_futures = vec![None; scene.steps.len()];
    for (step, command) in forward.chain(back) {
        finish(&mut page, command);

        let futures = page.host.run().unwrap().beside.futures();
        let other_trace = futures.map(|futures| futures.other.cluster.trace_hash());
        assert_eq!(other_trace, reports[step].unchanged_trace, "{command:?}");
        assert_eq!(page.futures.is_some(), other_trace.is_some(), "{command:?}");
        assert_eq!(played_futures[step].get_or_insert(page.futures.clone()), &page.futures);

        let expected = (reports[step].trace, scene.log_before(step + 1).len());
        assert_eq!(state_at_end(&page, scene, step), expected, "{command:?}");
        assert!(!page.scene.is_improvised, "{command:?}");
        assert_eq!(page.host.state.playback.state().speed, Speed::Times(1.0), "{command:?}");
    }
}

macro_rules! scene_tests {
    ($($test:ident: $name:literal,)*) => {
        $(#[test] fn $test() { check($name); })*

        #[test]
        fn every_scene_is_tested() {
            assert_eq!([$($name),*], SCENES);
        }
    };
}

scene_tests! {
    cluster: "cluster",
    api_server: "api-server",
    controller_manager: "controller-manager",
    scheduler: "scheduler",
    cloud_controller_manager: "cloud-controller-manager",
    etcd: "etcd",
    kubelet: "kubelet",
    kube_proxy: "kube-proxy",
    labels: "labels",
    pod: "pod",
    deployment: "deployment",
    daemon_set: "daemonset",
    stateful_set: "statefulset",
    job: "job",
    service: "service",
    ingress: "ingress",
    config_map: "configmap",
    secret: "secret",
    storage: "storage",
    namespace: "namespace",
}

#[test]
fn every_scene_has_checked_steps_and_ends_with_its_failure() {
    let scenes = scenes().unwrap();
    let names: Vec<&str> = scenes.iter().map(|scene| &*scene.scenario.name).collect();
    assert_eq!(names, SCENES);

    for (scene, name) in scenes.iter().zip(SCENES) {
        let texts = &scene.outline.steps;
        let failure = texts.iter().position(|step| step.is_failure);

        assert!((3..=5).contains(&texts.len()), "{name}");
        assert_eq!(failure, Some(texts.len() - 1), "{name}");
        assert!(texts.iter().all(|it| it.text.chars().count() <= SENTENCE_CHARS_MAX), "{name}");
        assert!(scene.steps.iter().all(|step| !step.checks.is_empty()), "{name}");
        assert!(scene.outline.docs.starts_with("https://kubernetes.io/docs/"), "{name}");
    }
}

#[test]
fn only_a_change_counts_as_improvising_and_the_next_step_discards_it() {
    let mut page = open("#scene/labels");
    page.finish("kubectl get pods");
    assert!(!page.scene.is_improvised);

    page.finish("kubectl create configmap own");
    page.pass(100.0);
    assert!(page.scene.is_improvised);

    finish(&mut page, SceneCommand::Play(SceneAddress::parse("#scene/labels/2").unwrap()));
    page.finish("kubectl get configmap own");
    assert!(page.terminal.contains("not found"), "{}", page.terminal);
    assert!(!page.scene.is_improvised);
}

#[test]
fn undoing_the_command_of_a_step_counts_as_improvising() {
    let mut page = open("#scene/labels/2");
    page.until("the step's end", |page| page.scene.is_finished);

    page.send(Command::Time(TimeCommand::Undo));
    page.until("the undo", |page| page.scene.is_improvised);
}

#[test]
fn a_link_to_an_improvised_state_opens_without_the_lecture() {
    let mut page = open("#scene/labels/3");
    page.finish("kubectl delete pod web-a --wait=false");
    page.send(Command::Share { from_start: false });

    let mut student = open(&page.fragment);
    student.until("the replay", |page| page.repeated.is_some());
    assert_eq!(student.repeated, Some((page.moment.unwrap(), Some(true))));
    assert_eq!(student.host.run().unwrap().scene_address(), None);
}

#[test]
fn an_unknown_scene_is_refused_and_an_unknown_step_is_the_last() {
    assert!(open("#scene/21").refused.contains("#scene/1 to #scene/20"));

    let address = open("#scene/labels/9").host.run().unwrap().scene_address();
    assert_eq!(address, SceneAddress::parse("#scene/labels/4"));
}
