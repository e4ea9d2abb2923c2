//! Tests saving a run in an LMS, and resuming it.

use std::rc::Rc;

use base::Instant;
use cluster::{Command as Input, Entry, write_log};
use grading::seat;
use i18n::t;
use protocol::{ClassCommand, Command, LessonCommand, Message, TimeCommand, TimeMessage};
use scenario::{Rehearsal, Scenario, catalog};

use super::*;
use crate::Host;
use crate::tests::classroom::open_step;
use crate::tests::compat::f14bd5c7;
use crate::tests::page::{Page, VERSION};

/// SCORM 1.2 allows 4,096 characters, and the adapter uses 14 for the time of the save.
const ACTIONS_CHARS_MAX: usize = 4_096 - 14;

const LESSON: &str = "
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: notes, title: Notes}
cluster: {nodes: 1, addons: []}
files: {note.txt: hello}
steps:
- name: first
  text: Create a ConfigMap named a.
  checks: [{expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}}]
  solution: [kubectl create configmap a --from-file=note.txt]
- name: second
  text: Create a ConfigMap named b.
  checks: [{expect: {apiVersion: v1, kind: ConfigMap, metadata: {name: b}}}]
  solution: [kubectl create configmap b]
";

fn link_to(file: &str) -> String {
    Share::new(Origin::File(file.into())).to_fragment()
}

/// Opens the package of the lesson in `link`, with the LMS's `saved` run if there is one.
fn launch(link: &str, saved: Option<&str>) -> Page {
    let mut host = Host::new(VERSION);
    let package = ClassCommand::Package { lesson: link.into(), name: "Anna".into() };
    host.handle(Command::Class(package), &|| 0.0, &|| 0.0);

    let fresh = Package::new(link, "Anna").start;
    let mut page = Page::open_on(host, saved.map_or(fresh, |text| Start::Share(text.into())));
    page.until("the lesson has opened", |page| page.lesson.is_some() && !page.host.is_opening());
    page.pass(500.0);
    page
}

/// Returns what the page would store in the LMS.
fn actions(page: &mut Page) -> Option<String> {
    page.host.handle(Command::Time(TimeCommand::Keep), &|| 0.0, &|| 0.0);
    page.host.take().into_iter().find_map(|message| match message {
        Message::Time(TimeMessage::Kept { actions, .. }) => actions,
        _ => None,
    })
}

fn actions_after_first_step() -> String {
    let mut page = launch(&link_to(LESSON), None);
    page.finish("kubectl create configmap a --from-file=note.txt");
    page.until("the step is done", open_step);
    page.send(Command::Lesson(LessonCommand::Next));
    actions(&mut page).expect("it is the package's lesson")
}

fn step_number(page: &Page) -> u32 {
    page.lesson.as_ref().expect("a lesson is open").at + 1
}

fn check_resumes(file: &str, saved: &str) {
    let mut page = launch(&link_to(file), Some(saved));
    assert_eq!((step_number(&page), page.notice.as_str()), (2, ""));
    assert_eq!(page.host.run().unwrap().origin().file(), file);

    page.finish("kubectl get configmap a -o yaml");
    assert!(page.terminal.contains("note.txt: hello"), "{}", page.terminal);
}

fn check_starts_over(link: &str, saved: &str) {
    let page = launch(link, Some(saved));
    assert_eq!((step_number(&page), page.notice.as_str()), (1, t!("open-lms-work-mismatch")));
}

/// Returns text that compresses badly.
fn noise(lines: u32) -> String {
    (0..lines).map(|line| format!("{:x} ", base::fnv::fnv64a(&line.to_le_bytes()))).collect()
}

#[test]
fn actions_resume_the_lesson() {
    check_resumes(LESSON, &actions_after_first_step());
}

#[test]
fn actions_resume_a_lesson_whose_text_was_corrected() {
    check_resumes(&LESSON.replace("Create a", "Add a"), &actions_after_first_step());
}

#[test]
fn actions_of_another_lesson_start_over_with_a_notice() {
    let saved = actions_after_first_step();
    check_starts_over(&link_to(&LESSON.replace("name: notes", "name: other")), &saved);
    check_starts_over(&link_to(&LESSON.replace("hello", "goodbye")), &saved);
    check_starts_over(&link_to(LESSON.split("- name: second").next().unwrap()), &saved);
    check_starts_over("lesson/does-not-start", &saved);
}

#[test]
fn truncated_actions_start_over_with_a_notice() {
    let saved = actions_after_first_step();
    check_starts_over(&link_to(LESSON), &saved[..saved.len() / 2]);
}

#[test]
fn a_run_of_another_file_is_saved_as_a_link() {
    let other = link_to(&LESSON.replace("Notes", "Other notes"));
    assert_eq!(actions(&mut launch(&link_to(LESSON), Some(&other))), None);
}

#[test]
fn an_edit_of_a_large_starter_file_stays_small() {
    let starter = noise(1_000);
    let file = LESSON.replace("hello", &format!("'{starter}'"));
    let edit = Input::File { name: "note.txt".into(), text: format!("{starter}edited").into() };
    let run = Share {
        log: write_log(&[Entry { at: Instant::START, command: edit }]).into(),
        ..Share::new(Origin::File(file.as_str().into()))
    };

    let package = Package::new(&link_to(&file), "Anna");
    let saved = package.actions(&run).unwrap();
    assert!(run.to_fragment().len() > 10_000 && saved.len() < 500, "{saved}");
    assert_eq!(Share::from_actions(&saved, &file), Some(run));
}

#[test]
fn suspend_data_of_f2b31c35_resumes() {
    let data =
        std::fs::read_to_string("../../../tests/compat/f2b31c35/scorm-suspend-data.txt").unwrap();
    let (_, link) = data.trim().split_once(' ').unwrap();
    let Ok(Fragment::Share(run)) = parse_fragment(link) else { panic!("{link}") };

    let mut page = launch(&link_to(&run.origin.file()), Some(link));
    assert_eq!(step_number(&page), 2);
    page.finish("kubectl get configmap timetable -o yaml");
    assert!(page.terminal.contains("Ferries leave hourly"), "{}", page.terminal);
    assert!(actions(&mut page).unwrap().len() < link.len());
}

#[test]
fn actions_of_f14bd5c7_resume() {
    let record = std::fs::read("../../../tests/compat/f14bd5c7/scorm-record.json").unwrap();
    let record = api::Json::parse(&record).unwrap();
    let data = record.get("cmi.suspend_data").and_then(api::Json::as_str).unwrap();
    let (_, saved) = data.split_once(' ').unwrap();

    let mut page = launch(&f14bd5c7::link("lesson"), Some(saved));
    assert_eq!(step_number(&page), 2);
    page.finish("kubectl get configmap fares -o yaml");
    assert!(page.terminal.contains("Adults pay 3"), "{}", page.terminal);
}

/// Plays the solutions of a built-in lesson as if it were a teacher's file.
fn solved_run(file: &str) -> Share {
    let origin = seat(&Origin::File(file.into()), &Scenario::parse(file).unwrap(), "Anna");
    let lesson = Rc::new(Share::new(origin.clone()).scenario().unwrap());
    let solved = Rehearsal::from_solutions(&lesson, lesson.steps.len()).unwrap();
    Share {
        step: Some(lesson.steps.len() as u32),
        opened: Some(solved.session().opened() - Instant::START),
        standing: Some(solved.session().progress()),
        ..Share::of_run(origin, solved.cluster())
    }
}

/// With `--nocapture`, prints the length of the actions and of the link for each lesson.
#[test]
fn solved_lesson_files_fit_in_suspend_data() {
    guest_native::install();
    let names = match std::env::var_os("ORRERY_FULL") {
        Some(_) => catalog::lesson_names().collect(),
        None => vec!["self-heal", "configmap", "never-the-same"],
    };

    for name in names {
        let file = catalog::text(name).unwrap();
        let run = solved_run(&file);
        let package = Package::new(&link_to(&file), "Anna");
        let saved = package.actions(&run).unwrap();

        println!("{name}: {} of {}", saved.len(), run.to_fragment().len());
        assert!(saved.len() <= ACTIONS_CHARS_MAX, "{name} needs {}", saved.len());
        assert_eq!(Share::from_actions(&saved, &file), Some(run), "{name}");
    }
}

#[test]
fn a_save_says_whether_it_has_more_than_the_one_before() {
    let has_progressed = |page: &mut Page| {
        page.host.handle(Command::Time(TimeCommand::Keep), &|| 0.0, &|| 0.0);
        page.host.take().into_iter().any(|message| {
            matches!(message, Message::Time(TimeMessage::Kept { has_progressed: true, .. }))
        })
    };

    let mut page = launch(&link_to(LESSON), None);
    page.finish("kubectl create configmap a --from-file=note.txt");
    page.until("the step is done", open_step);
    assert!(has_progressed(&mut page));

    page.pass(2_000.0);
    assert!(!has_progressed(&mut page));

    page.send(Command::Lesson(LessonCommand::Next));
    assert!(has_progressed(&mut page));
}
