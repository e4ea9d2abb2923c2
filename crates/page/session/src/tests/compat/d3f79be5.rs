//! Opens the links and files that release d3f79be5 saved. See `tests/compat/README.md`.

use protocol::{
    Address, Command, FIRST_OWN_SCENE, FileCommand, FuturesCommand, Mode, PartSelector,
    PredictionRole, SCENES, SceneAddress, SceneCommand, StageCard, Start, StoredFiles, TaskState,
    TimeCommand,
};
use scenario::Scene;

use super::{check, find_link, whole};
use crate::tests::classroom::{grade, submit};
use crate::tests::page::Page;

fn fixture(path: &str) -> String {
    std::fs::read_to_string(format!("../../../tests/compat/d3f79be5/{path}")).expect(path)
}

fn link(name: &str) -> String {
    find_link(&fixture("links.txt"), name)
}

/// Replays a run, and restores its files as the page does.
fn with_files(start: Start, stored: StoredFiles) -> Page {
    let mut page = Page::with_files(start, stored);
    page.until("the run has been replayed", |page| page.repeated.is_some());
    page.pass(500.0);
    assert_eq!((&*page.refused, &page.differences[..]), ("", &[][..]));
    page
}

fn run_file(name: &str) -> Page {
    with_files(Start::File(fixture(name)), StoredFiles::default())
}

/// Returns the link and the files of the run that the browser stored at an address.
fn stored_run(key: &str) -> (Start, StoredFiles) {
    let storage: serde_json::Value = serde_json::from_str(&fixture("storage.json")).unwrap();
    let find = |store: &str, field: &str, value: &serde_json::Value| {
        storage[store].as_array().unwrap().iter().find(|record| record[field] == *value)
    };

    let run = find("runs", "key", &key.into()).expect(key);
    let mut files = find("imported", "id", &run["foldersId"]).cloned().unwrap_or_default();
    files["editor"] = run.get("editor").cloned().unwrap_or_else(|| serde_json::json!({}));
    (Start::Share(run["text"].as_str().unwrap().into()), serde_json::from_value(files).unwrap())
}

#[test]
fn a_backup_and_a_stored_run_keep_their_branches_bookmark_output_and_draft() {
    let (start, files) = stored_run("");
    for mut page in [run_file("branches-run.txt"), with_files(start, files)] {
        let annotations = page.host.state.storage.annotations().cloned().expect("it has output");
        assert_eq!(annotations.bookmarks.len(), 1);
        assert!(annotations.terminal_text().contains("red blue\n"));

        page.file(FileCommand::Open("later.yaml".into()));
        assert_eq!(page.files.file.as_ref().unwrap().text, "note: not-applied-yet\n");

        let command = "kubectl get configmap word kept undone --ignore-not-found -o name";
        check(&mut page, command, "configmap/word\nconfigmap/kept");
        page.send(Command::Time(TimeCommand::Switch(0)));
        page.until("the first branch is live", |page| page.branches.0 == 0);
        check(&mut page, command, "configmap/word\nconfigmap/undone");
    }
}

#[test]
fn a_run_file_keeps_its_two_futures() {
    let command = "kubectl get deployment web -o jsonpath={.spec.replicas}";
    let mut page = run_file("futures-run.txt");
    let futures = page.futures.clone().expect("it has two futures");
    assert_eq!(futures.sides.map(|side| side.is_on), [true, false]);
    check(&mut page, command, "4");

    page.send(Command::Time(TimeCommand::Futures(FuturesCommand::Toggle(0))));
    page.until("the side has been replayed without the change", |page| {
        let side = &page.futures.as_ref().unwrap().sides[0];
        !side.is_on && !side.is_replaying
    });
    check(&mut page, command, "3");
}

#[test]
fn hidden_input_is_replayed_and_stays_hidden() {
    let mut page = whole(Start::Share(link("hidden-input")));
    assert!(!page.terminal.contains("not-a-real-one"));
    check(&mut page, "kubectl get configmap word -o jsonpath={.data.length}", "14");
}

#[test]
fn a_removed_file_is_named_and_the_others_are_there() {
    for start in [Start::Share(link("removed-file")), Start::File(fixture("removed-run.txt"))] {
        let mut page = super::replay(start);
        assert_eq!(page.removed_files, ["app/.env"]);
        check(&mut page, "kubectl get configmap shop -o name", "configmap/shop");
        check(&mut page, "grep -c PASS app/.env", "0");
    }
}

#[test]
fn a_lesson_keeps_its_progress_in_a_run_file_and_the_storage() {
    let (start, files) = stored_run("#lesson/self-heal");
    for mut page in [run_file("lesson-run.txt"), with_files(start, files)] {
        let lesson = page.lesson.as_ref().expect("it is a lesson");
        assert_eq!((&*lesson.card.name, lesson.at, lesson.steps_earned()), ("self-heal", 1, 1));
        assert_eq!(grade(&submit(&mut page, "Student 1")).all[0].done, 1);
    }
}

#[test]
fn an_exam_task_keeps_its_grade_in_a_run_file_and_the_storage() {
    let key = "#class/no-hints/no-solution/part/exam-fix-dns/exam/30/exam-fix-dns\tname:Student 1";
    let (start, files) = stored_run(key);
    for mut page in [run_file("exam-run.txt"), with_files(start, files)] {
        assert_eq!(page.lesson.as_ref().expect("it is a lesson").card.name, "exam-fix-dns");
        assert_eq!(grade(&submit(&mut page, "Student 1")).all[0].percent, 100);
    }
}

/// Describes each slide of the open deck by its title and what it plays.
fn slides(page: &Page) -> Vec<String> {
    let mut slides = Vec::new();
    for section in page.chapter().sections.iter().filter(|section| section.is_slide) {
        let steps: Vec<String> = section.steps.iter().map(|step| (step + 1).to_string()).collect();
        let plays = match section.scene.filter(|_| section.plays_scene) {
            Some(scene) => format!("{}/{}", SCENES.get(scene).unwrap_or(&"own"), steps.join(",")),
            None if section.command_step.is_some() => "commands".into(),
            None => "nothing".into(),
        };
        slides.push(format!("{}: {plays}", section.title));
    }
    slides
}

/// Drops these files on the page, which opens the deck among them.
fn dropped(paths: &[&str]) -> Page {
    let scenario =
        "{apiVersion: orrery.dev/v1, kind: Scenario, metadata: {name: x}, cluster: {nodes: 1}}";
    let mut page = Page::with_files(Start::File(scenario.into()), StoredFiles::default());

    let texts: Vec<String> = paths.iter().map(|path| fixture(path)).collect();
    let names = paths.iter().map(|path| path.split_once('/').expect(path).1);
    page.drop_folder(&Vec::from_iter(names.zip(texts.iter().map(String::as_str))));
    page.pass(300.0);
    page
}

#[test]
fn a_deck_keeps_its_scenes_and_step_ranges_in_a_file_a_link_and_the_storage() {
    let (start, files) = stored_run("#own/1");
    for page in [
        dropped(&["decks/marp.md", "decks/ferry.yaml"]),
        with_files(Start::Share(link("notes")), StoredFiles::default()),
        with_files(start, files),
    ] {
        let expected = [
            "Harbor: nothing",
            "Tides: deployment/2,3",
            "Cargo: job/1,4",
            "Pilots: probes/2",
            "RBAC: rbac/1,2,3,4",
            "Ferries: own/2",
            "Lighthouse: own/1",
            "Berths: commands",
            "Pods: nothing",
        ];
        assert_eq!(slides(&page), expected);
        assert_eq!(page.chapter().scenes[0].text, fixture("decks/ferry.yaml"));
    }
}

#[test]
fn the_decks_of_every_tool_keep_their_slides_and_speaker_notes() {
    for tool in ["reveal", "remark", "slidev"] {
        let page = dropped(&[&format!("decks/{tool}.md")]);
        let sections = &page.chapter().sections;

        let titles: Vec<&str> = sections.iter().map(|section| &*section.title).collect();
        assert_eq!(titles, ["Harbor", "Tides", "Probes"], "{tool}");
        assert!(format!("{:?}", sections[0].notes).contains("Welcome everyone aboard."), "{tool}");
        assert_eq!(sections[2].scene, SceneAddress::find("probes"), "{tool}");
    }
}

#[test]
fn a_new_course_keeps_its_deck_and_scene() {
    let page = dropped(&[
        "new-course/orrery.yaml",
        "new-course/lecture.md",
        "new-course/lab.md",
        "new-course/scenes/self-healing.yaml",
    ]);
    assert_eq!(slides(&page)[2], "What if a Pod is deleted?: own/1,2,3");
}

/// Plays a scene file, and checks that the claims of each stage hold and the task can be solved.
fn check_scene(path: &str) -> Scene {
    let scene = Scene::parse(&fixture(path)).unwrap_or_else(|why| panic!("{path}: {why}"));
    let scene = scene.timed().expect(path);
    let reports = scene.verify().expect("the manifests are accepted");

    // The last report is the task's.
    assert_eq!(reports.len(), scene.steps.len() + 1, "{path}");
    for report in reports {
        assert_eq!(report.problems, [""; 0], "{path}: {}", report.transcript);
    }
    scene
}

#[test]
fn the_releases_scene_files_still_play() {
    let scene = check_scene("scenes/04-scheduler.yaml");
    assert!(scene.stages(0).any(|(_, stage)| stage.decision.is_some()));

    let scene = check_scene("scenes/27-network-policy.yaml");
    assert_eq!((scene.outline.steps.len(), scene.steps.len()), (5, 12));
}

#[test]
fn a_scene_file_keeps_its_stages_parts_prediction_and_chapter() {
    let scene = check_scene("decks/ferry.yaml");
    let stages: Vec<_> = scene.stages(0).map(|(_, stage)| stage).collect();
    let stage_counts: Vec<_> = scene.outline.steps.iter().map(|step| step.stages.len()).collect();
    assert_eq!(stage_counts, [3, 2, 3]);

    let parts = |index: usize| -> Vec<PartSelector> {
        stages[index].sentence.iter().flat_map(|phrase| phrase.parts.clone()).collect()
    };
    let pods = PartSelector::Item("pod/default/ferry-*".into());
    assert_eq!(parts(0), [PartSelector::Item("deployment/default/ferry".into()), pods.clone()]);
    assert!(matches!(parts(1)[..], [PartSelector::Field(_)]));
    assert!(matches!(parts(3)[..], [PartSelector::Text { .. }, PartSelector::BoxAround(_)]));
    assert_eq!((&stages[1].show[..], stages[1].point.len()), (&[PartSelector::All][..], 1));
    assert_eq!(stages[5].hide, [pods]);

    assert!(matches!(stages[5].card, Some(StageCard::Manifest { .. })));
    assert_eq!(stages[7].card, Some(StageCard::Output));

    let roles = [stages[2].prediction, stages[4].prediction];
    assert_eq!(roles, [Some(PredictionRole::Ask), Some(PredictionRole::Answer)]);
    assert_eq!(scene.outline.choices.iter().position(|choice| choice.is_right), Some(1));

    assert_eq!((&*scene.chapter.title, &*scene.chapter.lesson), ("Running a ferry", "self-heal"));
    assert_eq!(scene.passage(0), "A **Deployment** starts [its Pods](#part-2).");
    assert_eq!(scene.chapter.task.map(|task| task.stage), Some(1));
}

const FERRY_REPLICAS: &str = "kubectl get deployment ferry -o jsonpath={.spec.replicas}";

#[test]
fn a_link_with_a_scene_opens_its_stage_and_has_its_task() {
    for (name, replicas) in [("scene", "1"), ("scene-stage", "2")] {
        let mut page = Page::open(Start::Share(link(name)));
        page.until("the stage has ended", |page| page.scene.is_finished);
        check(&mut page, FERRY_REPLICAS, replicas);

        page.send(Command::Scene(SceneCommand::Task(FIRST_OWN_SCENE)));
        page.until("the task has started", |page| page.scene.task == Some(TaskState::Open));
        page.finish("kubectl scale deployment ferry --replicas=3");
        page.until("the task has passed", |page| page.scene.task == Some(TaskState::Passed));
    }
}

#[test]
fn a_cluster_address_opens_the_end_of_its_stage() {
    for (name, command, output) in [
        ("own-cluster", FERRY_REPLICAS, "2"),
        ("built-in-cluster", "kubectl get networkpolicy -o jsonpath={..name}", "db-in deny-all"),
    ] {
        let mut page = Page::open(Start::Share(link(name)));
        check(&mut page, command, output);
        assert!(page.host.state.scene.is_none());
    }
}

#[test]
fn every_stage_address_names_a_stage_of_the_same_step() {
    let scenes = Scene::lecture().expect("the lecture is built in");

    for line in fixture("scene-addresses.txt").lines() {
        let fields: Vec<&str> = line.splitn(3, ' ').collect();
        let [by_number, by_name, label] = fields[..] else { panic!("{line}") };
        let address = SceneAddress::parse(by_number).expect(line);
        assert_eq!(SceneAddress::parse(by_name), Some(address), "{line}");

        let step = scenes[address.scene].outline.steps.get(address.step).expect(line);
        assert_eq!(step.name, label, "{line}");
        assert!(address.stage < step.stages.len(), "{line}");
    }
}

#[test]
fn a_slides_address_keeps_its_slide_and_its_run() {
    let expected = Address { run: "#own/1".into(), mode: Some(Mode::Slide(1)) };
    assert_eq!(Address::parse(&link("slide")), expected);
}
