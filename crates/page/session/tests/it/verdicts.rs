//! Checks what is said about a workload while its status lags behind its Pods or its spec.

use protocol::{Command, Fault, Kind, Model, View};

use crate::handles::Demo;

const WEB: &str = "kubectl create deployment web --image=nginx:1.27 --replicas=3";

fn deployment() -> Demo {
    Demo::new(&[WEB], View::Deployment, Some("deployment/default/web"))
}

fn unplug_controllers(demo: &mut Demo) {
    demo.page.send(Command::Fault(Fault::Unplug("part/kube-controller-manager".into())));
}

/// Runs a command, and checks the Deployment's badge and the summary a few seconds later.
#[track_caller]
fn check(demo: &mut Demo, command: &str, badge: &str, summary: &str) {
    demo.run(command);
    demo.page.pass(8_000);

    let board = &demo.page.boards[&View::Deployment];
    let head = board.items().find(|item| item.kind == Kind::Deployment).unwrap();
    assert_eq!((head.state.word.as_str(), board.answer.text.as_str()), (badge, summary));
}

#[test]
fn a_change_that_no_controller_has_seen_is_not_observed() {
    for change in ["scale deploy/web --replicas=1", "set image deploy/web nginx=nginx:1.28"] {
        let mut demo = deployment();
        unplug_controllers(&mut demo);
        check(
            &mut demo,
            &format!("kubectl {change}"),
            "change not observed yet",
            "The controller hasn't observed the latest spec of web yet. 3 Pods are ready.",
        );
    }
}

#[test]
fn deleted_pods_are_missing_whatever_the_status_says() {
    let mut demo = deployment();
    unplug_controllers(&mut demo);
    check(&mut demo, "kubectl delete pods --all", "too few Pods", "0 of 3 Pods are ready.");
}

#[test]
fn a_ready_pod_is_not_available_before_min_ready_seconds() {
    check(
        &mut deployment(),
        r#"kubectl patch deploy/web -p '{"spec":{"minReadySeconds":300}}'"#,
        "ready, not yet available",
        "3 Pods are ready, but won't be available until minReadySeconds has passed.",
    );
}

#[test]
fn a_paused_rollout_is_unsettled() {
    let mut demo = deployment();
    check(
        &mut demo,
        "kubectl rollout pause deploy/web; kubectl set image deploy/web nginx=nginx:1.28",
        "paused",
        "Deployment web is paused, with 0 of 3 Pods up to date.",
    );
    assert_eq!(demo.page.problems.unsettled[0].text, "Deployment web: Rollout paused");
}

#[test]
fn a_stuck_pod_is_not_called_a_stuck_deployment() {
    let mut demo = deployment();
    let pod = demo.get("pods", ".items[0].metadata.name");
    demo.run(&format!(
        r#"kubectl patch pod {pod} -p '{{"metadata":{{"finalizers":["a.io/b"]}}}}'"#
    ));
    demo.run(&format!("kubectl delete pod {pod} --wait=false"));
    demo.page.pass(60_000);

    let problem = &demo.page.problems.problems[0];
    assert_eq!([&problem.object, &problem.title], ["Deployment web", "Pod stuck in Terminating"]);
}

#[test]
fn an_autoscaler_counts_the_pods_that_exist() {
    let commands = [
        WEB,
        "kubectl rollout status deploy/web",
        "kubectl autoscale deployment web --cpu=50% --max=8",
    ];
    let mut demo =
        Demo::new(&commands, View::Autoscaler, Some("horizontalpodautoscaler/default/web"));
    demo.run("kubectl scale deployment web --replicas=5");
    demo.page.pass(1_500);
    assert_eq!(demo.get("hpa web", ".status.currentReplicas"), "3");

    let board = &demo.page.boards[&View::Autoscaler];
    let current = board.items().find_map(|item| match &item.model {
        Model::Series(series) if !series.recommended => Some(&series.steps),
        _ => None,
    });
    let steps = current.unwrap();
    assert_eq!([steps[0].replicas, steps[steps.len() - 1].replicas], [3, 5]);
}
