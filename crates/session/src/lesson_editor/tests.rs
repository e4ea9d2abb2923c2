//! Tests of lesson authoring: recording a lesson, opening it and reloading it from the editor.

use protocol::{Command, RecordCommand, Start, TimeCommand};

use crate::host_tests::{Page, running};

fn record(page: &mut Page, command: RecordCommand) {
    page.send(Command::Record(command));
}

#[test]
fn a_recorded_lesson_opens_and_follows_the_editor() {
    let mut page = running();
    record(&mut page, RecordCommand::Begin);
    page.run("kubectl scale deployment web --replicas=5");
    page.until("five pods", |page| page.words(protocol::Kind::Pod, "web-") == ["Running"; 5]);
    page.pass(3_000.0);
    let recording = page.recording.clone().unwrap();
    assert_eq!((recording.step, recording.done.len()), (1, 1));
    record(&mut page, RecordCommand::EndStep { text: "Ask for **five**.".into() });
    assert_eq!(page.recording.as_ref().map(|recording| recording.step), Some(2));
    let title = "Five of them".to_owned();
    record(&mut page, RecordCommand::Write { title, text: String::new() });
    assert_eq!(page.recording, None);
    let lesson = page.lesson.clone().unwrap();
    assert_eq!((&*lesson.card.name, lesson.count), ("five-of-them", 1));
    let file = page.edited.clone();
    assert!(file.contains("Ask for **five**."), "{file}");

    page.until("three pods, as at the start", Page::alive);
    let other = file.replace("Ask for **five**.", "Ask for *more*.\n    \n    Then wait.");
    record(&mut page, RecordCommand::Revise(other));
    page.pass(200.0);
    let step_text = |page: &Page| format!("{:?}", page.lesson.as_ref().unwrap().steps[0].text);
    assert!(step_text(&page).contains("Then wait."), "{}", step_text(&page));
    record(&mut page, RecordCommand::Revise("kind: Lesson\nsteps: [".into()));
    page.pass(200.0);
    assert!(step_text(&page).contains("Then wait."), "half a text changes nothing");
    page.run("kubectl scale deployment web --replicas=5");
    page.until("it is done", |page| page.lesson.as_ref().unwrap().done);
}

#[test]
fn a_recorded_step_needs_a_change() {
    let mut page = running();
    record(&mut page, RecordCommand::Begin);
    record(&mut page, RecordCommand::EndStep { text: "x".into() });
    assert!(page.notice.contains("Change something in the cluster first"), "{}", page.notice);
    record(&mut page, RecordCommand::Discard);
    assert_eq!(page.recording, None);
}

#[test]
fn the_editor_reports_why_a_lesson_cannot_reload() {
    let mut page = running();
    record(&mut page, RecordCommand::Begin);
    page.finish("kubectl create configmap a");
    record(&mut page, RecordCommand::Write { title: String::new(), text: String::new() });
    let file = page.edited.clone();
    record(&mut page, RecordCommand::Revise(file.replace("checks:", "chekcs:")));
    let problem = &page.applied.1[0];
    assert!(problem.line > 0 && problem.message.contains("chekcs"), "{problem:?}");
    record(&mut page, RecordCommand::Revise(file.replace("nodes: 3", "nodes: 2")));
    assert!(page.applied.0[0].ends_with("Apply it to start it."), "{:?}", page.applied);
    record(&mut page, RecordCommand::Revise(file));
    assert_eq!(page.applied, (Vec::new(), Vec::new()));
}

#[test]
fn a_recording_survives_a_reload() {
    let write = |page: &mut Page| {
        record(page, RecordCommand::Write { title: "Two".into(), text: "Then this.".into() });
        page.edited.clone()
    };
    let mut page = running();
    record(&mut page, RecordCommand::Begin);
    page.finish("kubectl create configmap a");
    record(&mut page, RecordCommand::EndStep { text: "First this.".into() });
    page.finish("kubectl label configmap a b=c");
    page.send(Command::Time(TimeCommand::Keep));
    let mut again = Page::open(Start::Share(page.fragment.clone()));
    again.until("it is repeated", |page| page.repeated.is_some());
    assert_eq!(again.recording, page.recording);
    let file = write(&mut page);
    assert!(file.contains("First this.") && file.contains("b: c"), "{file}");
    assert_eq!(write(&mut again), file);
}
