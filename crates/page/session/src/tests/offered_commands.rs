//! Runs the commands that the inspector offers, in states in which the obvious command would fail.

use protocol::{Command, UserAction};

use crate::tests::page::running;

/// Checks that all commands for an object succeed after `line`, and that one of them has `expected`.
#[track_caller]
fn check(line: &str, key: &str, expected: &str) {
    let mut page = running();
    page.finish(line);
    page.send(Command::Inspect(Some(key.into())));
    page.pass(300.0);

    let inspection = page.inspection.clone().expect("the object exists");
    let mut lines: Vec<String> = inspection.answer.help.into_iter().map(|help| help.line).collect();
    for action in inspection.actions {
        for step in [action.deed].into_iter().chain(action.undo) {
            if let UserAction::Run(line) = step {
                lines.push(line);
            }
        }
    }
    assert!(lines.iter().any(|line| line.contains(expected)), "{lines:#?}");

    for line in lines {
        page.finish(&line);
        assert_eq!(page.code, Some(0), "{line}: {}", page.terminal);
    }
}

const FAILS: &str = "{name: fails, image: busybox, command: [sh, -c, exit 1]}";
const WORKS: &str = "{name: works, image: nginx}";

fn apply(version: &str, kind: &str, spec: &str) -> String {
    let manifest =
        format!("{{apiVersion: {version}, kind: {kind}, metadata: {{name: x}}, spec: {spec}}}");
    format!("echo '{manifest}' | kubectl apply -f - && sleep 40")
}

#[track_caller]
fn check_job(pod_spec: &str, expected: &str) {
    let spec = format!("{{backoffLimit: 0, template: {{spec: {{{pod_spec}}}}}}}");
    check(&apply("batch/v1", "Job", &spec), "job/default/x", expected);
}

#[test]
fn a_failed_job() {
    check_job(&format!("restartPolicy: Never, containers: [{FAILS}]"), "logs x-");
}

#[test]
fn a_failed_job_without_pods() {
    check_job(&format!("restartPolicy: OnFailure, containers: [{FAILS}]"), "describe job/x");
}

#[test]
fn a_job_whose_init_container_failed() {
    let spec = format!("restartPolicy: Never, initContainers: [{FAILS}], containers: [{WORKS}]");
    check_job(&spec, "-c fails");
}

#[test]
fn a_pod_whose_second_container_crashes() {
    let line = apply("v1", "Pod", &format!("{{containers: [{WORKS}, {FAILS}]}}"));
    check(&line, "pod/default/x", "logs x -c fails --previous");
}

#[test]
fn a_pod_whose_first_container_never_started() {
    let line = apply("v1", "Pod", &format!("{{containers: [{{name: a, image: ngnix}}, {WORKS}]}}"));
    check(&line, "pod/default/x", "logs x -c works");
}

#[test]
fn a_cron_job_that_has_been_run_by_hand() {
    let line = "kubectl create cronjob x --image=busybox --schedule='0 0 1 1 *' -- true && \
        kubectl create job x-manual --from=cronjob/x && sleep 20";
    check(line, "cronjob/default/x", "create job x-manual-2");
}

#[test]
fn a_paused_deployment() {
    let line = "kubectl rollout pause deployment/web && sleep 2";
    let mut page = running();
    page.finish(line);
    page.send(Command::Inspect(Some("deployment/default/web".into())));
    page.pass(300.0);

    let actions = format!("{:?}", page.inspection.expect("it exists").actions);
    assert!(actions.contains("kubectl scale") && !actions.contains("kubectl rollout"), "{actions}");
}

#[test]
fn the_default_namespace() {
    check("true", "namespace/default", "create quota");
}

#[test]
fn a_namespace_that_has_the_quota() {
    let line = "kubectl create namespace x && kubectl create quota no-pods -n x --hard=pods=0";
    check(line, "namespace/x", "delete namespace");
}
