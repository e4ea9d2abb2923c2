//! Goes through every step of every lesson and incident, on forks of one cluster per lesson.
//! It also compares the diagrams with the API objects, before and after each solution.
//! `LESSON=WORD` limits this to lessons with that word in their name.
//! `DRAWINGS=DIR` writes a contact sheet for each lesson, with every step's diagram beside its text.

mod pictures;

use std::rc::Rc;

use api::json::Json;
use diagram::{Board, Size};
use protocol::{Kind, Model, Subscription, View};
use scenario::{Goal, History, LessonSession, Rehearsal, Step, TimelineEvent, catalog};

use self::pictures::StepPictures;
use super::listed_problems::ListedProblems;
use crate::tests::true_pictures::{self, Tally};

/// The diagram's size in the Watch layout on a laptop.
const SIZE: Size = Size { w: 986.0, h: 352.0 };

/// The step whose requests are all rejected, so it has no object. It shows the API server.
const ABOUT_THE_API_SERVER: &str = "api-server/identity";
/// The step that only renders files. It shows the namespace that they're meant for.
const ABOUT_FILES: &str = "kustomize/base";
/// The steps before an image reaches the cluster. They show the nodes, which don't change.
const ABOUT_LOCAL_IMAGES: [&str; 4] =
    ["containerize/build", "containerize/run", "containerize/harden", "containerize/cache"];

#[test]
fn every_step_shows_its_object_and_can_be_solved_after_skip_and_reset() {
    guest_native::install();
    let filter = std::env::var("LESSON").unwrap_or_default();
    let mut failures = Vec::new();
    let mut steps = 0;
    let mut rebuilt = 0;
    let mut pictures = Tally::default();

    for name in sweep::sample(catalog::names().filter(|name| name.contains(&filter))) {
        let lesson = Rc::new(catalog::lesson(name).unwrap());
        let mut start = Rehearsal::from_solutions(&lesson, 0).unwrap();
        let mut problems = ListedProblems::default();
        let mut step_pictures = StepPictures::new(start.cluster());
        for (index, step) in lesson.steps.iter().enumerate() {
            let mut fail = |what: &str| failures.push(format!("{name}/{}: {what}", step.name));
            let view = view_of(&start);
            steps += 1;
            println!("{name}/{}: {:?} {:?}", step.name, view.view, view.subject.key);

            // Skip leads to this state. So does Reset step, after damage in the step itself.
            let Some(end) = start.clone().into_next_step().filter(|_| start.is_solvable()) else {
                fail("the solution doesn't pass after Skip");
                break;
            };

            // A later step starts where the last one ended, so only its own diagram is new.
            let before = match index {
                0 => true_pictures::check_all(start.cluster(), &view),
                _ => true_pictures::check_board(start.cluster(), view.view, &board(&start, &view)),
            };
            let after = true_pictures::check_all(end.cluster(), &view);
            pictures.add(&format!("{name}/{}", step.name), before);
            pictures.add(&format!("{name}/{}, solved", step.name), after);

            if let Err(failure) = step_pictures.check(step, &view, start.cluster(), end.cluster()) {
                fail(&failure);
            }

            // A component's diagram is about a decision, which may involve no object of the step.
            let shows_object = |state| view.view.is_inside() || shows_object_of(step, state, &view);
            if !shows_object(&start) && !shows_object(&end) {
                fail(&format!("{:?} {:?} shows none of its objects", view.view, view.focus));
            }

            problems.check(&start, &end).iter().for_each(|failure| fail(failure));

            // After earlier damage, Reset step keeps the cluster or falls back to `start`.
            if index > 0 {
                let damaged = without_objects_of(step, &start, &view);
                if !damaged.is_solvable() {
                    rebuilt += 1;
                } else if damaged.into_next_step().is_none() {
                    fail("the solution doesn't pass after Reset step");
                }
            }
            start = end;
        }
        step_pictures.write_sheet(name);
    }

    println!("{steps} steps, of which Reset step rebuilds {rebuilt}");
    pictures.print_totals();
    failures.extend(pictures.errors());
    assert!(steps > 0 && failures.is_empty(), "\n{}", failures.join("\n"));
}

#[test]
fn steps_about_policies_and_custom_resources_draw_them() {
    for (name, step, key) in [
        ("admission-policies", 0, "validatingadmissionpolicy/deployment-rules"),
        ("crd-validation", 0, "customresourcedefinition/databases.example.com"),
        ("crd-validation", 1, "database/default/orders"),
    ] {
        let lesson = Rc::new(catalog::lesson(name).unwrap());
        let start = Rehearsal::from_solutions(&lesson, step).unwrap();
        let view = view_of(&start);
        let end = start.into_next_step().unwrap();

        let scene = diagram::layout(view.view, &board(&end, &view), SIZE);
        assert!(scene.items().any(|item| item.key == key), "{key}");
    }
}

#[test]
fn a_diagnosis_step_shows_the_symptom_but_not_the_cause() {
    let lesson = Rc::new(catalog::lesson("configmap").unwrap());
    let start = Rehearsal::from_solutions(&lesson, 3).unwrap();
    let view = view_of(&start);
    let drawn = |board: &Board| format!("{:?}", diagram::layout(view.view, board, SIZE));

    let board = board(&start, &view);
    let symptoms = drawn(&diagram::symptoms_only(view.view, &board));
    assert!(drawn(&board).contains("No key"));
    assert!(symptoms.contains("CreateContainerConfigError") && !symptoms.contains("No key"));
}

/// Runs `command`, and checks that a diagram names `cause` except in a diagnosis step.
#[track_caller]
fn check_hidden(command: &str, view: View, cause: &str) {
    let lesson = Rc::new(catalog::lesson("self-heal").unwrap());
    let mut state = Rehearsal::from_solutions(&lesson, 0).unwrap();
    state.perform(&[TimelineEvent::Run(command.into())]);

    let focus = (view == View::Service).then(|| "service/default/shop".to_owned());
    let board = board(&state, &Subscription::new(view, focus));
    let names_cause =
        |board: &Board| format!("{:?}", diagram::layout(view, board, SIZE)).contains(cause);
    assert!(names_cause(&board));
    assert!(!names_cause(&diagram::symptoms_only(view, &board)));
}

#[test]
fn a_diagnosis_step_hides_a_selector_that_matches_nothing() {
    let command = "kubectl expose deployment web --name=shop --port=80 --selector=team=none";
    check_hidden(command, View::Service, "No Pod matches");
}

#[test]
fn a_diagnosis_step_hides_a_missing_backend() {
    let command = "kubectl create ingress shop --rule=shop.example/=gone:80";
    check_hidden(command, View::Ingress, "not found");
    check_hidden(command, View::Namespace, "no Service gone");
}

#[test]
fn a_diagnosis_step_hides_a_missing_role() {
    check_hidden(
        "kubectl create rolebinding ann --role=gone --user=ann",
        View::Rbac,
        "role not found",
    );
}

pub(super) fn view_of(state: &Rehearsal) -> Subscription {
    state.session().state(state.cluster().now()).show.unwrap()
}

pub(super) fn board(state: &Rehearsal, view: &Subscription) -> Board {
    true_pictures::boards(state.cluster(), std::slice::from_ref(view)).remove(0).1
}

/// Returns whether the diagram has an existing object that the checks or the solution name, list or
/// select, or a Pod of one. It compares words, so it doesn't depend on how the diagram was chosen.
fn shows_object_of(step: &Step, state: &Rehearsal, view: &Subscription) -> bool {
    let goals: Vec<_> = step.checks.iter().map(|check| (&check.goal, &check.text)).collect();
    let source = match format!("{}/{}", state.session().scenario().name, step.name).as_str() {
        ABOUT_FILES => "dev".into(),
        name if ABOUT_LOCAL_IMAGES.contains(&name) => "node-1".into(),
        ABOUT_THE_API_SERVER => "kube-apiserver".into(),
        _ => format!("{goals:?} {:?}", step.solution).replace("etcdctl", "etcd"),
    };
    let words: Vec<_> = source.split(|c: char| !c.is_alphanumeric() && c != '-').collect();
    let is_named = |name: &str| {
        let owners = name.rmatch_indices(['-', '.']).take(2).map(|(end, _)| &name[..end]);
        owners.chain([name]).any(|name| {
            !["", "default", "kubectl", "node"].contains(&name) && words.contains(&name)
        })
    };
    let is_listed = |key: &str| {
        let kind = key.split('/').next().unwrap_or_default();
        step.solution.contains(&TimelineEvent::Run(format!("kubectl get {kind}s").into()))
    };

    board(state, view).items().filter(|item| item.model != Model::Absent).any(|item| {
        is_named(&item.name)
            || is_listed(&item.key)
            || (item.kind == Kind::Object && item.name.contains('.') && source.contains(&item.name))
            || item.tags.iter().any(|tag| source.contains(&format!("{}={}", tag.key, tag.value)))
    })
}

/// Deletes the step's objects, or else all workloads, and then opens the step.
fn without_objects_of(step: &Step, start: &Rehearsal, view: &Subscription) -> Rehearsal {
    let checked = step.checks.iter().filter_map(|check| {
        let Goal::Expect { object, .. } = &check.goal else { return None };
        let metadata = |field| object.at(&["metadata", field]).and_then(Json::as_str);
        let namespace = metadata("namespace").unwrap_or("default");
        Some(format!("{} {} -n {namespace}", object.get("kind")?.as_str()?, metadata("name")?))
    });
    let shown = match view.focus.as_deref().unwrap_or("").split('/').collect::<Vec<_>>()[..] {
        [kind, namespace, name] => format!("{kind} {name} -n {namespace}"),
        [kind, name] if name != "default" => format!("{kind} {name}"),
        _ => "deployments,statefulsets,pods --all".into(),
    };
    let delete =
        |object| TimelineEvent::Run(format!("kubectl delete {object} --wait=false").into());

    let mut damaged = start.clone();
    damaged.perform(&checked.chain([shown]).map(delete).collect::<Vec<_>>());

    let now = damaged.cluster().now();
    let mut session = LessonSession::start(start.session().scenario().clone(), now).unwrap();
    session.open(start.session().at(), now);
    Rehearsal::new(damaged.cluster().clone(), History::default(), session)
}
