//! Tests that the page and the grader count the commands that ran, and that earlier work keeps its grade.

use grading::Submission;
use scenario::{Fragment, LessonProgress, parse_fragment};

use super::*;

const LESSON: &str = "
apiVersion: orrery.dev/v1
kind: Lesson
metadata: {name: look}
cluster: {nodes: 1, provider: none, addons: []}
steps:
- {name: pods, text: List the Pods., checks: [{ran: kubectl get po}]}
- {name: nodes, text: List the nodes., checks: [{ran: kubectl get no}]}
";

/// Runs a line, and returns whether the checks of the open step have passed.
fn passes_after(page: &mut Page, line: &str) -> bool {
    page.finish(line);
    page.pass(2_500.0);
    step(page).checks.iter().all(|check| check.done)
}

fn steps_done(code: &str) -> u32 {
    grade(code).all[0].done
}

/// Runs a line, and returns the submission with `progress` as release f14bd5c7 wrote it.
fn old_submission(line: &str, progress: &str) -> Submission {
    let mut page = arrived(Start::File(LESSON.into()));
    passes_after(&mut page, line);

    let submission = Submission::read_all(&submit(&mut page, "Anna")).remove(0).unwrap();
    let Ok(Fragment::Share(mut run)) = parse_fragment(&submission.link) else { panic!("no run") };
    run.standing = LessonProgress::parse(progress);
    Submission { link: run.to_fragment(), build: "0.1.0+old".into(), ..submission }
}

#[test]
fn the_alias_of_kubectl_passes_a_check_and_echo_does_not() {
    let mut page = open("first-manifest/2");
    assert!(!passes_after(&mut page, "echo kubectl get po -o"));
    assert!(passes_after(&mut page, "k get pod hello -o yaml"));
}

#[test]
fn the_grader_counts_what_ran() {
    let mut page = arrived(Start::File(LESSON.into()));
    for (line, done) in [("echo kubectl get po", 0), ("k get po", 1)] {
        passes_after(&mut page, line);
        page = reloaded(&mut page);
        assert_eq!(steps_done(&submit(&mut page, "Anna")), done, "{line}");
    }
}

#[test]
fn a_step_that_an_earlier_release_passed_stays_passed() {
    let old = old_submission("echo kubectl get po", "0 0 1 - - -");
    assert_eq!(steps_done(&old.to_code()), 1);

    let mut page = arrived(Start::Share(old.link));
    press(&mut page, LessonCommand::Next);
    assert!(!passes_after(&mut page, "echo kubectl get no"));
    assert!(passes_after(&mut page, "k get no"));
    assert_eq!(steps_done(&submit(&mut reloaded(&mut page), "Anna")), 2);
}

#[test]
fn a_step_that_an_earlier_release_failed_needs_a_new_command() {
    let old = old_submission("k get po", "0 0 - - - -");
    assert_eq!(steps_done(&old.to_code()), 0);

    let mut page = arrived(Start::Share(old.link));
    assert!(!passes_after(&mut page, "pwd"));
    assert_eq!(steps_done(&submit(&mut page, "Anna")), 0);
    assert!(passes_after(&mut page, "k get po"));
}
