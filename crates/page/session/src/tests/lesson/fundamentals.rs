//! Tests the places in the Fundamentals track where a beginner could be misled.

use std::rc::Rc;

use base::Duration;
use diagram::Size;
use protocol::{
    Ask, Command, EditorCommand, EditorReply, GoalMarker, Kind, LessonCommand, Message, Model, View,
};
use scenario::{Rehearsal, TimelineEvent, catalog};

use super::every_step::{board, view_of};
use super::{lesson, open, press, step};
use crate::tests::page::Page;
use crate::tests::true_pictures;

/// The diagram's size beside the editor on a laptop.
const NARROW: Size = Size { w: 620.0, h: 352.0 };

/// Returns the notes that the editor shows beside `text`.
fn notes(page: &mut Page, text: &str) -> Vec<String> {
    let ask = Ask::Compare { text: text.into() };
    let Message::Editor(reply) = page.host.answer(EditorCommand { number: 1, ask }) else {
        panic!()
    };
    let EditorReply::Remarks(notes) = reply.answer else { panic!() };
    notes.into_iter().map(|note| note.message).collect()
}

/// Runs `line` in a step, and returns a dump of the step's diagram.
fn drawn_after(name: &str, number: usize, line: &str) -> String {
    let lesson = Rc::new(catalog::lesson(name).unwrap());
    let mut state = Rehearsal::from_solutions(&lesson, number - 1).unwrap();
    state.perform(&[TimelineEvent::Run(line.into())]);

    let view = view_of(&state);
    let scene = diagram::layout(view.view, &board(&state, &view), NARROW);
    let shapes: Vec<_> = scene.figures().map(|figure| &figure.shapes).collect();
    format!("{shapes:?}")
}

/// Subscribes to the ConfigMap diagram, and returns the key of the Pod that it opens.
fn featured_pod(page: &mut Page) -> String {
    page.send(Command::Subscribe(lesson(page).show.clone().into_iter().collect()));
    page.pass(500.0);
    let featured = page.items[&View::ConfigMap].values().find_map(|item| match &item.model {
        Model::ConfigSource(source) => source.featured.clone(),
        _ => None,
    });
    featured.unwrap()
}

#[test]
fn no_check_shows_its_answer_when_the_step_opens() {
    for (name, number) in [("first-manifest", 5), ("pods", 4), ("labels", 3)] {
        let page = open(&format!("{name}/{number}"));
        for check in &step(&page).checks {
            assert!(!check.why.contains("Found"), "{name} {number}: {}", check.why);
        }
    }
}

#[test]
fn no_marker_answers_a_prediction() {
    let mut page = open("pods/4");
    let marker = GoalMarker::Wrong("pod/default/shop".into());
    assert!(!lesson(&page).aims.contains(&marker));

    press(&mut page, LessonCommand::Predict("pod/default/shop".into()));
    page.until("the Pod is marked", |page| lesson(page).aims.contains(&marker));
}

#[test]
fn pods_of_an_earlier_revision_count_if_they_have_the_wanted_template() {
    assert_eq!(step(&open("deployment/3")).checks[0].why, "3 of 4 are up to date.");
}

#[test]
fn a_failing_request_marks_no_object() {
    assert_eq!(lesson(&open("debugging/6")).aims, []);
}

#[test]
fn a_service_is_not_flagged_for_having_too_few_pods() {
    let page = open("service/2");
    let aims = &lesson(&page).aims;
    assert!(!aims.is_empty() && !aims.contains(&GoalMarker::Wrong("service/stock/api".into())));
}

#[test]
fn a_rejected_pod_update_points_at_the_changed_line() {
    let mut page = open("pods/5");
    let solution = catalog::lesson("pods").unwrap().steps[4].solution.clone();
    let [_, TimelineEvent::Apply(wanted)] = &solution[..] else { panic!("{solution:?}") };
    let wanted = wanted.to_string();
    let mistaken = wanted.replace("/usr/share/nginx/html", "/html");
    page.send(Command::Apply { yaml: mistaken.clone() });
    page.until("the Pod is created", |page| !page.applied.0.is_empty());
    assert_eq!(notes(&mut page, &mistaken), [""; 0]);

    page.send(Command::Apply { yaml: wanted.clone() });
    page.until("the error is shown", |page| !page.applied.1.is_empty());
    let problem = &page.applied.1[0];
    let line = wanted.lines().nth(problem.line as usize - 1).unwrap();
    assert_eq!(line.trim(), "mountPath: /usr/share/nginx/html");
    assert!(problem.advice.contains("`kubectl delete pod shop`"), "{problem:?}");
}

#[test]
fn the_editor_does_not_mark_the_fault_in_a_diagnosis() {
    let changed = "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort}}";
    assert_eq!(notes(&mut open("deployment"), changed), ["spec.type: in the cluster: ClusterIP"]);
    assert_eq!(notes(&mut open("deployment/5"), changed), [""; 0]);
}

#[test]
fn the_labels_diagram_shows_the_labels_that_a_step_is_about() {
    assert!(drawn_after("labels", 3, "true").contains("tier=front"));

    // Only the first labels may fit, so the new one follows the selector's.
    let mut page = open("labels/4");
    page.send(Command::Subscribe(lesson(&page).show.clone().into_iter().collect()));
    page.finish("kubectl label pods --all team=shop");
    page.pass(500.0);
    let pod = page.items[&View::Labels].values().find(|item| item.kind == Kind::Pod).unwrap();
    let keys: Vec<_> = pod.tags.iter().map(|tag| tag.key.as_str()).collect();
    assert_eq!(keys, ["tier", "team", "app"]);
}

#[test]
fn an_immutable_config_map_says_so() {
    let patch = r#"kubectl patch configmap worker -p '{"immutable":true}'"#;
    assert!(drawn_after("configmap", 6, patch).contains("Immutable"));
}

#[test]
fn the_config_map_diagram_stays_with_a_pod_whose_container_restarts() {
    let mut page = open("configmap/2");
    let pod = featured_pod(&mut page);
    page.finish(&format!("kubectl exec {} -- kill 1", pod.replace("/default", "")));
    for _ in 0..5 {
        page.pass(3_000.0);
        assert_eq!(featured_pod(&mut page), pod);
    }
}

#[test]
fn a_fixed_config_map_keeps_the_stuck_pod_open_and_says_to_wait() {
    let mut page = open("configmap/4");
    let stuck = featured_pod(&mut page);
    page.finish(r#"kubectl patch configmap web -p '{"data":{"theme.color":"blue"}}'"#);
    assert_eq!(featured_pod(&mut page), stuck);
    page.until("the learner is told to wait", |page| lesson(page).wait.is_some());
}

#[test]
fn a_raised_quota_is_no_longer_said_to_reject_pods() {
    let lesson = Rc::new(catalog::lesson("namespace").unwrap());
    let state = Rehearsal::from_solutions(&lesson, 5).unwrap();
    let raise = r#"kubectl patch quota dev-quota -n shop-dev -p '{"spec":{"hard":{"pods":"8"}}}'"#;

    // By then, the ReplicaSet waits minutes between attempts.
    let mut cluster = state.cluster().clone();
    cluster.run_for(Duration::secs(200));
    cluster.command(cluster::Command::Terminal(raise.into()));
    cluster.run_for(Duration::secs(5));

    let (_, board) = true_pictures::boards(&cluster, &[view_of(&state)]).remove(0);
    assert!(board.answer.why.contains("again"), "{:?}", board.answer);
}
