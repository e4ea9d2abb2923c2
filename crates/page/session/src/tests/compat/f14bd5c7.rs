//! Opens the links and files that release f14bd5c7 saved. See `tests/compat/README.md`.
//!
//! Those that need the network are in `downloads::links::compat_tests`.

use protocol::{Command, LessonCommand, SceneAddress, Start, StoredFiles, View};
use scenario::Scene;

use super::{check, find_link, whole};
use crate::tests::classroom::open_step;
use crate::tests::page::Page;

macro_rules! fixture {
    ($name:literal) => {
        include_str!(concat!("../../../../../../tests/compat/f14bd5c7/", $name))
    };
}

pub(crate) fn link(name: &str) -> String {
    find_link(fixture!("links.txt"), name)
}

#[test]
fn every_scene_address_names_the_same_step() {
    let scenes = Scene::lecture().expect("the lecture is built in");

    for line in fixture!("scene-addresses.txt").lines() {
        let fields: Vec<&str> = line.splitn(3, ' ').collect();
        let [by_number, by_name, label] = fields[..] else { panic!("{line}") };
        let address = SceneAddress::parse(by_number).expect(line);
        assert_eq!(SceneAddress::parse(by_name), Some(address), "{line}");

        let scene = &scenes[address.scene];
        assert_eq!(by_name.split('/').nth(1), Some(&*scene.scenario.name), "{line}");
        assert_eq!(scene.outline.steps.get(address.step).expect(line).name, label, "{line}");
    }
}

/// Plays a scene file, and checks that the claims of each step hold.
fn check_scene(file: &str) -> Scene {
    let scene = Scene::parse(file).unwrap_or_else(|why| panic!("{why}"));
    for report in scene.verify().expect("the manifests are accepted") {
        assert_eq!(report.problems, [""; 0], "{}", report.transcript);
        assert_eq!(report.guesses, [""; 0]);
    }
    scene
}

#[test]
fn a_scene_file_keeps_its_text_and_checks() {
    let scene = check_scene(fixture!("scenes/09-labels.yaml"));
    assert_eq!((&*scene.outline.title, scene.steps.len()), ("Labels and selectors", 4));
    assert!(scene.steps.iter().all(|step| !step.checks.is_empty()));
}

#[test]
fn a_scene_file_keeps_its_followed_step_and_skipped_wait() {
    let scene = check_scene(fixture!("scenes/01-cluster.yaml"));
    assert!(scene.steps.iter().any(|step| step.follows));
    assert!(scene.steps.iter().any(|step| !step.skips.is_empty()));
}

#[test]
fn a_scene_file_keeps_its_two_futures() {
    let scene = check_scene(fixture!("scenes/11-deployment.yaml"));
    assert!(scene.steps.iter().any(|step| step.futures.is_some() && step.pauses));
}

#[test]
fn a_link_to_an_improvised_scene_keeps_the_steps_and_the_lecturers_changes() {
    let mut page = whole(Start::Share(link("scene")));
    check(&mut page, "kubectl get pods -l '!app' -o name", "pod/web-c");
    check(&mut page, "kubectl get pods -l pier=north -o name", "pod/web-a");
}

/// Drops notes on the page, and returns the number of each section's scene.
fn scene_numbers(notes: &str) -> Vec<Option<usize>> {
    let scenario =
        "{apiVersion: orrery.dev/v1, kind: Scenario, metadata: {name: x}, cluster: {nodes: 1}}";
    let mut page = Page::with_files(Start::File(scenario.into()), StoredFiles::default());
    page.drop_folder(&[("notes.md", notes)]);
    page.pass(300.0);
    page.chapter().sections.iter().map(|section| section.scene.map(|index| index + 1)).collect()
}

#[test]
fn notes_keep_the_scenes_of_their_comments_and_headings() {
    assert_eq!(scene_numbers(fixture!("notes.md")), [None, Some(12), Some(9), None, Some(13)]);
}

#[test]
fn a_copy_of_the_lecture_keeps_its_scenes() {
    let numbers: Vec<_> = scene_numbers(fixture!("lecture.md")).into_iter().flatten().collect();
    assert_eq!(numbers, Vec::from_iter(1..=20));
}

#[test]
fn diagram_names_open_the_same_diagrams() {
    for (name, view) in [
        ("inside-apiserver", View::ApiServer),
        ("inside-etcd", View::Etcd),
        ("inside-controllers", View::Controllers),
        ("inside-scheduler", View::Scheduler),
        ("inside-cloud", View::Cloud),
        ("inside-kubelet", View::Kubelet),
        ("inside-kube-proxy", View::KubeProxy),
        ("request-path", View::RequestPath),
    ] {
        let page = Page::open(Start::Share(link(name)));
        let run = page.host.run().expect(name);
        assert_eq!(run.first_diagram().map(|show| show.view), Some(view));
        assert_eq!(View::named(name), Some(view));
    }
}

#[test]
fn a_lesson_keeps_its_default_for_handles_and_a_steps_exception() {
    for start in [Start::Share(link("lesson")), Start::File(fixture!("lesson.yaml").into())] {
        let mut page = Page::open(start);
        page.pass(1_000.0);
        assert!(page.lesson.as_ref().expect("it is a lesson").has_handles);

        page.finish("kubectl create configmap fares --from-file=fares.txt");
        page.until("the step is done", open_step);
        page.send(Command::Lesson(LessonCommand::Next));
        page.pass(500.0);

        let lesson = page.lesson.expect("it is a lesson");
        assert_eq!((lesson.at, lesson.has_handles), (1, false));
    }
}

#[test]
fn image_descriptions_keep_their_udp_calls_and_known_inputs() {
    let file = Start::File(fixture!("image-description.yaml").into());
    for mut page in [whole(Start::Share(link("described"))), Page::open(file)] {
        page.pass(500.0);
        check(&mut page, "kubectl exec radio -- wget -qO- localhost:8080", "heard buoy");

        let events = page.prints("kubectl get events --field-selector reason=SimulationAssumption");
        let reported = ["--tide", "--wind-speed", "--fog"].map(|flag| events.contains(flag));
        assert_eq!(reported, [false, false, true], "{events}");
    }
}

#[test]
fn withheld_files_keep_their_names_and_sizes_and_stay_unreadable() {
    let file = Start::File(fixture!("withheld-run.txt").into());
    for start in [Start::Share(link("withheld")), file] {
        let mut page = whole(start);
        check(&mut page, "kubectl get configmap berths -o jsonpath={.data.free}", "four");
        check(&mut page, "tail -1 ferry/berths.yaml", "data: {free: four}");

        check(&mut page, "ls ferry/notes", "todo.txt");
        check(&mut page, "stat -c %s ferry/.env", "14");
        let output = page.prints("cat ferry/.env");
        assert!(output.contains(shell::files::WITHHELD), "{output}");
    }
}

#[test]
fn an_etcd_restore_undoes_only_the_changes_between_the_snapshot_and_itself() {
    for start in [Start::Share(link("restore")), Start::File(fixture!("restore-run.txt").into())] {
        let mut page = whole(start);
        check(&mut page, "kubectl get configmap early -o jsonpath={.data.tide}", "high");

        let command = "kubectl get configmap late after --ignore-not-found -o name";
        check(&mut page, command, "configmap/after");
    }
}
