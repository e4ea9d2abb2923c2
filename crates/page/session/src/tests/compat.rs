//! Opens the links and files that release 6a373d20 saved. See `tests/compat/README.md`.

mod d3f79be5;
mod editions;
pub(crate) mod f14bd5c7;
pub(crate) mod f2b31c35;
mod r9a0c7461;
mod releases;

use api::Json;
use protocol::{ClassLink, Exam, Locks, Start};

use crate::tests::page::Page;

const LINKS: &str = include_str!("../../../../../tests/compat/6a373d20/links.txt");
const RUN: &str = include_str!("../../../../../tests/compat/6a373d20/run.txt");
const COURSE: &str = include_str!("../../../../../tests/compat/6a373d20/course.yaml");
const STORAGE: &[u8] = include_bytes!("../../../../../tests/compat/6a373d20/storage.json");

fn link(name: &str) -> String {
    find_link(LINKS, name)
}

/// Returns the link with this name in the text of a `links.txt`.
fn find_link(links: &str, name: &str) -> String {
    let fragment = links.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    fragment.expect("the fixture has the link").to_owned()
}

fn replay(start: Start) -> Page {
    let mut page = Page::open(start);
    assert_eq!(page.refused, "");

    page.until("the run has been replayed", |page| page.repeated.is_some());
    page.pass(500.0);
    page
}

/// Replays a run, and checks that each command ends as it did in the release.
fn whole(start: Start) -> Page {
    let page = replay(start);
    assert_eq!(page.differences, [""; 0]);
    page
}

fn check(page: &mut Page, command: &str, output: &str) {
    page.finish(command);
    assert_eq!(page.terminal.trim(), output, "{command}");
}

#[test]
fn a_link_and_a_run_file_keep_their_objects() {
    for start in [Start::Share(link("plain")), Start::File(RUN.into())] {
        let mut page = replay(start);
        check(&mut page, "kubectl get deployment web -o jsonpath={.status.readyReplicas}", "5");
        check(&mut page, "kubectl get configmap settings -o jsonpath={.data.color}", "blue");
        check(&mut page, "kubectl get secret token -o jsonpath={.data.value}", "ZXhhbXBsZQ==");
    }
}

#[test]
fn a_generated_name_still_means_the_second_pod() {
    let command = "kubectl get pods -l app=api --sort-by=.metadata.creationTimestamp \
                   --no-headers -o custom-columns=CHOSEN:.metadata.labels.chosen";
    check(&mut replay(Start::Share(link("pod-name"))), command, "<none>\nyes\n<none>");
}

#[test]
fn a_chart_keeps_the_ignored_file_that_its_link_contains() {
    let mut page = replay(Start::Share(link("chart")));
    check(&mut page, "kubectl get configmap paint -o jsonpath={.data.shade}", "RED");
    check(&mut page, "cat shop/.env", "TOKEN=example");
}

#[test]
fn an_imported_cluster_keeps_the_values_that_its_link_contains() {
    let command = "kubectl get deployment orders -o jsonpath='{.spec.replicas} {..env[*].value}'";
    let output = "3 example postgres://orders:example@db/orders";
    check(&mut replay(Start::Share(link("import"))), command, output);
}

#[test]
fn a_question_and_its_answer_keep_their_text_and_commands() {
    let question = replay(Start::Share(link("question"))).question.expect("it has a question");
    assert_eq!(question.asks, "Why does the Service have no endpoints?");

    let question = replay(Start::Share(link("answer"))).question.expect("it has a question");
    let answer = question.answer.expect("it has an answer");
    assert_eq!((&*answer.says, &*answer.by), ("The Deployment had no replicas.", "Teacher 1"));
    assert_eq!(question.done[0].text, "kubectl scale deployment web --replicas=2");
}

#[test]
fn a_class_link_keeps_its_locks_and_the_students_variant() {
    let ClassLink { locks, lesson } = ClassLink::parse(&link("class")).expect("a class link");
    assert_eq!(locks, Locks { hints: true, solution: false });

    let mut page = Page::open(Start::Student { lesson, name: "Student 1".into() });
    page.pass(500.0);
    check(&mut page, "kubectl get pods -o name", "pod/shop");
}

#[test]
fn a_course_file_keeps_its_lessons() {
    let course = scenario::parse_course(COURSE, "https://example.com/course.yaml");
    let lessons = course.unwrap_or_else(|why| panic!("{why}")).lessons;

    assert_eq!(lessons[0].name, "pods");
    assert!(lessons[1].name.ends_with("https://example.com/lessons/checkout.yaml"));
}

#[test]
fn stored_lessons_stay_complete() {
    let storage = Json::parse(STORAGE).expect("the fixture is JSON");
    let runs = storage.get("runs").expect("it has runs").items();
    let links = runs.iter().filter_map(|run| run.get("text")?.as_str());

    let lessons = links.filter_map(|link| replay(Start::Share(link.into())).lesson);
    assert_eq!(lessons.map(|lesson| lesson.done).collect::<Vec<_>>(), [true; 3]);
}

#[test]
fn a_stored_exam_keeps_its_flag_and_score() {
    let storage = Json::parse(STORAGE).expect("the fixture is JSON");
    let text = storage.at(&["localStorage", "orrery:exam"]).and_then(Json::as_str);
    let exam = text.and_then(Exam::parse).expect("it has an exam");

    assert!(exam.tasks[0].is_flagged);
    assert_eq!(crate::tests::classroom::exams::results(&exam.to_string(), &[]).percent, 42);
}
