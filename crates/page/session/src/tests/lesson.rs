//! Tests that a learner sees what a step is about, and can always go on.

mod every_step;
mod fundamentals;
mod listed_problems;
mod ran_checks;

use protocol::{
    Clock, Command, LessonCommand, LessonState, Model, Sort, Speed, Start, StepState, View, Wait,
};

use crate::tests::classroom::{arrived, grade, open_step, reloaded, submit};
use crate::tests::page::Page;

fn open(address: &str) -> Page {
    arrived(Start::Share(format!("#lesson/{address}")))
}

fn lesson(page: &Page) -> &LessonState {
    page.lesson.as_ref().unwrap()
}

fn step(page: &Page) -> &StepState {
    lesson(page).steps.last().unwrap()
}

fn press(page: &mut Page, command: LessonCommand) {
    page.send(Command::Lesson(command));
    page.pass(500.0);
}

/// Opens the step's diagram, and returns the status of its object if that doesn't exist.
fn absence(page: &mut Page) -> Option<String> {
    page.send(Command::Subscribe(lesson(page).show.clone().into_iter().collect()));
    page.pass(500.0);
    let items = &page.items[&View::Deployment];
    let absent = items.values().find(|item| item.model == Model::Absent)?;
    assert_eq!(items.len(), 1);
    Some(format!("{}: {}", absent.label, absent.state.word))
}

#[test]
fn no_other_object_stands_in_for_a_missing_or_deleted_one() {
    let mut page = open("self-heal/5");
    assert_eq!(absence(&mut page).unwrap(), "Deployment shop: Doesn't exist");
    page.finish("kubectl apply -f shop.yaml");
    assert_eq!(absence(&mut page), None);
    page.finish("kubectl delete deployment shop");
    assert_eq!(absence(&mut page).unwrap(), "Deployment shop: Deleted");
}

/// Completes the first step of `self-heal`, and runs `line` before going on.
fn second_step_after(line: &str) -> Page {
    let mut page = open("self-heal");
    page.finish("kubectl delete pod -l app=web --wait=false");
    press(&mut page, LessonCommand::Answer(1));
    page.until("the first step is done", open_step);
    page.finish(line);
    page.pass(500.0);
    press(&mut page, LessonCommand::Next);
    page
}

#[test]
fn reset_repairs_damage_from_an_earlier_step_and_keeps_the_grade() {
    let mut page = second_step_after("kubectl delete deployment web");
    press(&mut page, LessonCommand::Again);
    assert!(page.notice.contains("rebuilt"), "{}", page.notice);

    page.finish("kubectl scale deployment web --replicas=5");
    page.until("the second step is done", open_step);
    assert_eq!(grade(&submit(&mut page, "Anna")).all[0].done, 2);
}

#[test]
fn a_grade_notes_a_rebuilt_cluster_even_after_another_reset_and_a_reload() {
    for (line, is_rebuilt) in [("kubectl delete deployment web", true), ("pwd", false)] {
        let mut page = second_step_after(line);
        press(&mut page, LessonCommand::Again);
        press(&mut page, LessonCommand::Again);

        let report = grade(&submit(&mut reloaded(&mut page), "Anna"));
        let notes = report.all[0].notes.join(" ");
        assert_eq!(notes.contains("rebuilt at step 2"), is_rebuilt, "{notes}");
    }
}

#[test]
fn reset_and_skip_keep_harmless_work_from_earlier_steps() {
    for command in [LessonCommand::Again, LessonCommand::Skip] {
        let mut page = second_step_after("kubectl create configmap mine");
        page.finish("kubectl delete deployment web");
        press(&mut page, command);
        page.finish("kubectl get configmap/mine deployment/web");
        assert_eq!(page.code, Some(0), "{}", page.terminal);
    }
}

#[test]
fn a_skipped_step_earns_nothing_even_after_a_reload_or_in_a_link() {
    let mut page = open("self-heal");
    press(&mut page, LessonCommand::Skip);
    page.finish("kubectl scale deployment web --replicas=5");
    page.until("the second step is done", open_step);

    page.send(Command::Share { from_start: false });
    assert!(lesson(&arrived(Start::Share(page.fragment.clone()))).steps[0].skipped);

    let mut page = reloaded(&mut page);
    assert_eq!((lesson(&page).at, lesson(&page).steps_earned()), (1, 1));
    let report = grade(&submit(&mut page, "Anna"));
    assert_eq!((report.all[0].done, &*report.all[0].missing), (1, "Skipped steps: 1."));
    assert_eq!((report.all[0].notes.len(), report.stopped[0].step), (0, 3));
}

#[test]
fn a_reload_keeps_the_time_of_the_step_marker() {
    let marker_time = |page: &Page| {
        let mut markers = page.branches.1[0].milestones.iter();
        markers.rfind(|marker| marker.sort == Sort::Step).unwrap().at
    };
    let mut page = second_step_after("pwd");
    page.pass(3000.0);

    let before = marker_time(&page);
    assert_eq!(marker_time(&reloaded(&mut page)), before);
}

#[test]
fn steps_without_a_solution_can_be_skipped() {
    let file = "apiVersion: orrery.dev/v1\nkind: Lesson\nmetadata: {name: x}\nsteps:\n\
                - {name: a, text: A, checks: [{ran: pwd}]}\n\
                - {name: b, text: B, checks: [{ran: date}]}\n";
    let mut page = arrived(Start::File(file.into()));
    press(&mut page, LessonCommand::Skip);
    press(&mut page, LessonCommand::Skip);
    assert!(step(&page).skipped);

    press(&mut page, LessonCommand::Again);
    page.finish("date");
    page.until("the second step is done", open_step);
    assert_eq!(grade(&submit(&mut page, "Anna")).all[0].done, 1);
}

#[test]
fn hints_come_on_request_one_at_a_time() {
    let mut page = open("crashes-again");
    for expected in [(0, 3), (1, 2), (2, 1), (3, 0), (3, 0)] {
        assert_eq!((step(&page).hints.len(), step(&page).hints_left), expected);
        press(&mut page, LessonCommand::Hint);
    }
}

#[test]
fn asking_for_a_hint_keeps_the_goal_markers() {
    let mut page = open("self-heal");
    press(&mut page, LessonCommand::Skip);
    page.until("the missing Pods are marked", |page| {
        lesson(page).at == 1 && !lesson(page).aims.is_empty()
    });

    page.send(Command::Lesson(LessonCommand::Hint));
    assert!(!lesson(&page).aims.is_empty());
}

#[test]
fn only_a_correct_fix_can_be_fast_forwarded_through_a_back_off() {
    let mut page = open("crashes-again~0");
    page.send(Command::Clock(Clock::SpeedFor(Speed::Times(64.0), 720_000_000)));
    page.pass(12_000.0);
    page.finish("kubectl create service clusterip wrong --tcp=5432");
    page.pass(10_000.0);
    assert_eq!((lesson(&page).wait, step(&page).hints.len()), (None, 3));

    page.finish(&step(&page).solution[0].text.clone());
    page.pass(10_000.0);
    assert_eq!((lesson(&page).wait, step(&page).hints.len()), (Some(Wait::Backoff), 0));

    press(&mut page, LessonCommand::FastForward);
    page.pass(20_000.0);
    assert!(lesson(&page).done && lesson(&page).wait.is_none());
}

#[test]
fn a_flag_that_is_typed_with_a_space_deletes_nothing() {
    let mut page = open("self-heal");
    page.finish("kubectl delete pod -l app=web -- wait=false");
    assert!(page.terminal.contains("name cannot be provided when a selector is specified"));
    assert!(page.alive());
}

#[test]
fn problems_lists_the_current_steps_fault_but_not_a_later_one() {
    let mut page = open("service/4");
    page.finish("kubectl set selector service storefront app=website");
    page.until("the fault is listed", |page| page.problems.total > 0);

    let listed: Vec<_> = page.problems.problems.iter().map(|problem| &problem.object).collect();
    assert_eq!(listed, ["Service storefront"]);
    assert!(page.problems.withheld > 0);

    press(&mut page, LessonCommand::Leave);
    page.until("all faults are listed", |page| page.problems.withheld == 0);
    assert!(page.problems.total > 1);
}

#[test]
fn problems_shows_the_learners_mistakes_even_in_a_later_steps_objects() {
    let mut page = open("service/3");
    page.until("the later faults appear", |page| page.problems.withheld > 0);
    page.finish("kubectl label service web team=shop");
    page.finish("kubectl expose deployment web --name=storefront --port=8000");
    page.until("the symptom appears before the problem", |page| {
        page.problems.unsettled.iter().any(|it| it.text == "Service storefront: Connection refused")
    });

    page.finish("kubectl set image deployment/web nginx=ngnix");
    page.pass(10_000.0);
    let listed: Vec<_> = page.problems.problems.iter().map(|problem| &problem.object).collect();
    assert_eq!(listed, ["Service storefront", "Deployment web"]);
}

#[test]
fn applying_an_invalid_quantity_points_at_its_line() {
    let claim = |size: &str| {
        let spec = format!(
            "  accessModes: [ReadWriteOnce]\n  resources:\n    requests:\n      storage: {size}\n"
        );
        format!(
            "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {{name: uploads}}\nspec:\n{spec}"
        )
    };
    let mut page = open("storage");

    // The second time, the claim exists, so kubectl sends a patch.
    for _ in 0..2 {
        page.send(Command::Apply { yaml: claim("2GB") });
        page.until("the error is shown", |page| !page.applied.1.is_empty());
        let problem = &page.applied.1[0];
        assert!(problem.line == 8 && problem.advice.contains("`2Gi`"), "{problem:?}");

        page.send(Command::Apply { yaml: claim("2Gi") });
        page.until("the claim is applied", |page| page.applied.1.is_empty());
    }
}
