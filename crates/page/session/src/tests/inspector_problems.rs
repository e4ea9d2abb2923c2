//! Checks that the inspector shows an object's listed problem, and only where explanations are on.

use protocol::{ClassCommand, Command, Inspection, Start, StatusIcon};

use crate::tests::page::{Page, running};

const WEB: &str = "deployment/default/web";
const DELETE_SECRET: &str = "kubectl create secret generic db --from-literal=A=b && \
    kubectl create deployment app --image=nginx && kubectl set env deployment/app --from=secret/db && \
    kubectl rollout status deployment/app && kubectl delete secret db";

/// Selects an object, runs a command, and returns what the inspector shows once a problem names it.
fn inspect_after(page: &mut Page, line: &str, key: &str) -> Inspection {
    page.send(Command::Inspect(Some(key.into())));
    page.finish(line);
    assert_eq!(page.code, Some(0), "{}", page.terminal);
    page.until("a problem", |page| {
        page.problems.problems.iter().any(|problem| {
            problem.key == key || problem.impacts.iter().any(|impact| impact.key == key)
        })
    });
    page.inspection.clone().expect("the object exists")
}

#[track_caller]
fn check(line: &str, key: &str, note: &str, text: &str) {
    let Inspection { answer, state, .. } = inspect_after(&mut running(), line, key);
    assert_eq!((state.note.as_str(), answer.text.as_str()), (note, text));
    assert!(state.mark != StatusIcon::Ready && answer.mark != StatusIcon::Ready);
}

#[test]
fn a_reference_to_a_missing_secret() {
    let text =
        "Secret db doesn't exist. Running containers keep their values, but new ones can't start.";
    check(DELETE_SECRET, "deployment/default/app", "Secret not found", text);
}

#[test]
fn a_call_to_a_deleted_service() {
    let line = "kubectl create service clusterip db --tcp=80 && \
        kubectl set env deployment/web DB_URL=http://db:80 && kubectl rollout status deployment/web && \
        kubectl delete service db";
    check(line, WEB, "Service not found", "web calls Service db, which doesn't exist.");
}

#[test]
fn a_stuck_old_pod() {
    let line = r#"pod=$(kubectl get pods -l app=web -o name | head -n 1) &&
        kubectl patch $pod -p '{"metadata":{"finalizers":["example.com/hold"]}}' &&
        kubectl delete $pod --wait=false"#;
    check(
        line,
        WEB,
        "Pod stuck in Terminating",
        "A Pod of Deployment web is stuck in Terminating.",
    );
}

#[test]
fn the_problem_of_another_object() {
    let line = "kubectl autoscale deployment web --min=3 --max=5";
    check(
        line,
        WEB,
        "Affected by a problem",
        "HorizontalPodAutoscaler web can't scale: FailedGetResourceMetric.",
    );
}

#[test]
fn the_heading_has_no_problem_while_explanations_are_off() {
    for (name, is_locked) in [("exam-deployment", false), ("self-heal", true), ("service/5", false)]
    {
        let mut page = Page::open(Start::Share(format!("#lesson/{name}")));
        page.until("the lesson", |page| page.lesson.is_some());
        if is_locked {
            page.send(Command::Class(ClassCommand::Lock(name.into())));
        }

        let state = inspect_after(&mut page, DELETE_SECRET, "deployment/default/app").state;
        assert_eq!((state.mark, state.note.as_str()), (StatusIcon::Ready, ""), "{name}");
    }
}

#[test]
fn a_wrong_target_port_comes_with_its_field_and_a_repair() {
    let line =
        r#"kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'"#;
    let inspection = inspect_after(&mut running(), line, "service/default/web");

    let input = &inspection.inputs[0];
    assert!(input.name.ends_with(".targetPort") && input.value == "8080", "{input:?}");
    assert_eq!(inspection.repair_count, 1);
}
