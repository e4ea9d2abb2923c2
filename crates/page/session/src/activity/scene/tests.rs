//! Plays every stage of the lectures, forward and back.

use diagnosis::fixes::Proof;
use protocol::{
    Clock, Command, FIRST_OWN_SCENE, FollowCommand, LECTURES, PredictionRole, SCENES, SceneAddress,
    SceneCommand, Speed, StageCard, StageOutline, Start, TimeCommand,
};
use scenario::{Scene, TimelineEvent, Timing};

use crate::tests::page::Page;

/// The longest choice that fits on its button.
const CHOICE_CHARS_MAX: usize = 28;
/// The longest that a stage may take in real time, not counting Follow.
const STEP_MS_MAX: u32 = 30_000;
const TICK_MS: u32 = 100;

fn scenes() -> Option<Vec<Scene>> {
    Scene::lecture()
}

fn open(fragment: &str) -> Page {
    Page::open(Start::Share(fragment.into()))
}

/// Opens a stage and waits for its end.
#[track_caller]
pub(super) fn finish(page: &mut Page, command: SceneCommand) {
    watch(page, command, |_| {});
}

/// Like [`finish`], but calls `look` after every time slice.
#[track_caller]
fn watch(page: &mut Page, command: SceneCommand, mut look: impl FnMut(&mut Page)) {
    page.send(Command::Scene(command));
    for _ in 0..STEP_MS_MAX / TICK_MS {
        page.tick(f64::from(TICK_MS));
        page.send(Command::Follow(FollowCommand::End));
        look(page);
        if page.scene.is_finished {
            return;
        }
    }
    panic!("{command:?} takes more than {STEP_MS_MAX} ms");
}

/// Returns the trace hash and the number of commands at the end of a stage, which the page has reached.
fn state_at_end(page: &Page, scene: &Scene, step: usize) -> (u64, usize) {
    let run = page.host.run().unwrap();
    let seek = run.past().seek(run.live(), run.past().live(), scene.start_of(step + 1)).unwrap();
    (seek.finish().trace_hash(), run.live().log().len())
}

fn check(name: &str) {
    let index = SceneAddress::find(name).unwrap();
    let scene = &scenes().unwrap()[index];
    // Measuring would start a second cluster, and the page takes these times from the outline.
    assert!(scene.steps.iter().all(|step| step.timing == Timing::Fixed));
    check_playing(open(&format!("#scene/{name}")), scene, index);
}

pub(super) fn check_file(text: &str) {
    let scene = Scene::parse(text).unwrap().timed().unwrap();
    check_playing(Page::open(Start::File(text.into())), &scene, FIRST_OWN_SCENE);
}

/// Checks that each stage's claims are true, and that the page's commands lead to that same state.
fn check_playing(mut page: Page, scene: &Scene, index: usize) {
    let reports = scene.verify().unwrap();
    let sentences = scene.stages(index).map(|(_, stage)| stage.text());
    for (text, report) in sentences.chain(["The task".to_owned()]).zip(&reports) {
        assert_eq!(report.problems, [""; 0], "{text}\n{}", report.transcript);
        assert_eq!(report.guesses, [""; 0], "{text}");
    }

    let address = |step| scene.stages(index).nth(step).unwrap().0;
    let steps = 0..scene.steps.len();
    let forward = steps.clone().map(|step| (step, SceneCommand::Play(address(step))));
    let back = steps.rev().map(|step| (step, SceneCommand::Restore(address(step))));

    let mut played_futures = vec![None; scene.steps.len()];
    for (step, command) in forward.chain(back) {
        finish(&mut page, command);

        let futures = page.host.run().unwrap().futures();
        let other_trace = futures.map(|futures| futures.other_cluster().trace_hash());
        assert_eq!(other_trace, reports[step].unchanged_trace, "{command:?}");
        assert_eq!(page.futures.is_some(), other_trace.is_some(), "{command:?}");
        assert_eq!(played_futures[step].get_or_insert(page.futures.clone()), &page.futures);

        let expected = (reports[step].trace, scene.log_before(step + 1).len());
        assert_eq!(state_at_end(&page, scene, step), expected, "{command:?}");
        assert!(!page.scene.is_improvised, "{command:?}");
        assert!(!page.host.state.timeline.is_playing(), "{command:?}");
        assert_eq!(page.host.run().unwrap().live().now(), scene.start_of(step + 1), "{command:?}");
        assert_eq!(page.host.state.timeline.clock_state().speed, Speed::Times(1.0), "{command:?}");
    }
}

/// Draws the stage's diagram again, and returns the buttons of its summary. `proof` replaces the scene's own.
pub(super) fn buttons(page: &mut Page, proof: Option<Proof>) -> Vec<protocol::Help> {
    let (run, player) = (page.host.run.as_mut().unwrap(), page.host.state.scene.as_ref().unwrap());
    let proof = proof.unwrap_or(player.proof_of_repairs(run));
    let diagram = run.first_diagram().cloned();
    run.feed_mut().set_proof(proof);
    run.subscribe(&[]);
    run.subscribe(diagram.as_slice());
    let (frames, _) = run.frame(run.past().live());
    frames.into_iter().filter_map(|frame| frame.answer).flat_map(|answer| answer.help).collect()
}

/// Checks that the repairs which a scene shows without a trial would pass one, when they appear and at
/// the end of every stage. Returns the number of its buttons.
fn check_repairs(name: &str) -> usize {
    let index = SceneAddress::find(name).unwrap();
    let mut page = open(&format!("#scene/{name}"));
    let mut count = 0;
    let mut previous = Vec::new();
    for (address, _) in scenes().unwrap()[index].stages(index) {
        watch(&mut page, SceneCommand::Play(address), |page| {
            let shown = buttons(page, None);
            if shown == previous && !page.scene.is_finished {
                return;
            }

            // Outside a scene, a repair that fails its trial has no button.
            assert_eq!(buttons(page, Some(Proof::Trial)), shown, "{address}");
            count += shown.len();
            previous = shown;
        });
    }
    count
}

#[test]
fn the_repairs_that_scenes_show_without_a_trial_would_pass_one() {
    let count: usize = SCENES.iter().map(|name| check_repairs(name)).sum();
    assert!(count > 0);
}

#[test]
fn a_changed_scene_offers_no_repair_that_only_a_test_could_have_tried() {
    let index = SceneAddress::find("configmap").unwrap();
    let mut page = open("#scene/configmap");
    let scenes = scenes().unwrap();
    let has_repair = scenes[index].stages(index).any(|(address, _)| {
        finish(&mut page, SceneCommand::Play(address));
        !buttons(&mut page, None).is_empty()
    });
    assert!(has_repair);

    page.finish("kubectl create configmap other");
    assert_eq!(buttons(&mut page, None), []);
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
    containers: "containers",
    manifests: "manifests",
    probes: "probes",
    resources: "resources",
    service_types: "service-types",
    autoscaling: "autoscaling",
    network_policy: "network-policy",
    rbac: "rbac",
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
        // These end with the whole application, or with the failure's fix.
        let closing = ["namespace", "probes", "service-types", "network-policy"];
        let closing_steps = usize::from(closing.contains(&name));
        assert_eq!(failure, Some(texts.len() - 1 - closing_steps), "{name}");
        assert!(
            texts.iter().all(|it| it.text.chars().count() <= StageOutline::LINE_CHARS_MAX),
            "{name}"
        );
        for step in 0..texts.len() {
            let mut stages = scene.stages(0).zip(&scene.steps);
            assert!(stages.any(|((at, _), it)| at.step == step && !it.checks.is_empty()), "{name}");
        }
        assert!(
            scene.steps.iter().all(|it| it.timeline.is_empty() || !it.checks.is_empty()),
            "{name}"
        );
        assert!(scene.outline.docs.starts_with("https://kubernetes.io/docs/"), "{name}");
    }
}

#[test]
fn every_scene_starts_still_and_asks_its_question_before_the_answer() {
    for (scene, name) in scenes().unwrap().iter().zip(SCENES) {
        assert_eq!(scene.start_of(1), scene.start_of(0), "{name}");

        let roles = Vec::from_iter(scene.stages(0).filter_map(|(_, stage)| stage.prediction));
        assert_eq!(roles, [PredictionRole::Ask, PredictionRole::Answer], "{name}");
        for choice in &scene.outline.choices {
            assert!(choice.text.chars().count() <= CHOICE_CHARS_MAX, "{}", choice.text);
            assert!(choice.why.chars().count() <= StageOutline::LINE_CHARS_MAX, "{}", choice.why);
        }
    }
}

#[test]
fn a_step_shows_each_file_that_it_applies() {
    for (index, scene) in scenes().unwrap().iter().enumerate() {
        for ((address, _), stage) in scene.stages(index).zip(&scene.steps) {
            let is_shown = |name: &str| {
                scene.outline.steps[address.step].stages.iter().any(
                    |it| matches!(&it.card, Some(StageCard::Manifest { file, .. }) if file == name),
                )
            };
            for event in &stage.timeline {
                let TimelineEvent::Run(line) = &event.what else { continue };
                let names = scene.scenario.files.iter().map(|(name, _)| name);
                for name in names.filter(|name| line.contains(&format!("-f {name}"))) {
                    assert!(is_shown(name), "{address} doesn't show {name}");
                }
            }
        }
    }
}

/// The Teach page and the manual state these durations in words.
#[test]
fn the_lectures_take_as_long_as_they_say() {
    let outlines = Scene::blank_outlines();
    let minutes = |scenes: &[usize]| {
        let presses = scenes.iter().map(|scene| outlines[*scene].stage_count()).sum();
        protocol::minutes_to_present(presses)
    };
    let [first, second] = LECTURES.map(Vec::from_iter);

    assert!((110..=130).contains(&minutes(&first)), "{}", minutes(&first));
    assert!((45..=60).contains(&minutes(&second)), "{}", minutes(&second));
    let short_route = minutes(&protocol::ONE_HOUR_SCENES);
    assert!((50..=60).contains(&short_route), "{short_route}");
}

#[test]
fn early_presses_continue_the_run_and_reach_the_same_state() {
    let scene = &scenes().unwrap()[0];
    let mut page = open("#scene/1");
    page.until("the first stage", |page| page.scene.is_finished);
    let boots = page.host.boots;

    for (address, _) in scene.stages(0).skip(1) {
        page.send(Command::Scene(SceneCommand::Play(address)));
    }
    page.until("the last stage", |page| page.scene.is_finished);

    let trace = scene.verify().unwrap()[scene.steps.len() - 1].trace;
    assert_eq!((page.host.boots, page.host.run().unwrap().live().trace_hash()), (boots, trace));
}

#[test]
fn a_released_scene_file_with_a_followed_step_still_plays() {
    let file = include_str!("../../../../../../tests/compat/f14bd5c7/scenes/01-cluster.yaml");
    check_file(file);
}

#[test]
fn the_clock_waits_for_the_lecturer_and_reports_running_on() {
    let mut page = open("#scene/labels/2");
    page.pass(60_000.0);
    assert!(page.scene.is_finished && !page.scene.has_run_on);

    page.send(Command::Clock(Clock::Play));
    page.until("the report", |page| page.scene.has_run_on);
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
fn a_change_after_a_wait_counts_as_improvising() {
    let mut page = open("#scene/labels");
    page.finish("sleep 1; kubectl create configmap own");
    page.pass(100.0);
    assert!(page.scene.is_improvised);
}

#[test]
fn a_paused_diagram_shows_the_time_of_the_pause() {
    let mut page = open("#scene/pod/2");
    page.until("the stage's end", |page| page.scene.is_finished);
    page.look_at(protocol::View::Pod);
    page.pass(100.0);

    page.send(Command::Clock(Clock::Play));
    page.pass(700.0);
    page.send(Command::Clock(Clock::Pause));
    page.pass(100.0);
    let paused = page.items.clone();

    page.host.run.as_mut().unwrap().views_mut().refresh(protocol::View::Pod);
    page.pass(100.0);
    assert_eq!(page.items, paused);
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
    assert_eq!(student.host.state.scene.as_ref().map(super::ScenePlayer::address), None);
}

#[test]
fn an_unknown_scene_is_refused_and_an_unknown_step_is_the_last() {
    assert!(open("#scene/29").refused.contains("#scene/1 to #scene/28"));

    let address =
        open("#scene/labels/9").host.state.scene.as_ref().map(super::ScenePlayer::address);
    assert_eq!(address, SceneAddress::parse("#scene/labels/4"));
}

#[test]
fn restoring_the_open_stage_keeps_its_run() {
    let scene = &scenes().unwrap()[8];
    let step = scene.steps.iter().position(|step| !step.timeline.is_empty()).unwrap();
    let (address, _) = scene.stages(8).nth(step).unwrap();

    let mut page = open(&address.to_string());
    let boots = page.host.boots;
    finish(&mut page, SceneCommand::Restore(address));

    assert_eq!(page.host.boots, boots);
    assert_eq!(state_at_end(&page, scene, step).0, scene.verify().unwrap()[step].trace);
    assert!(!page.host.state.timeline.is_playing());
}
