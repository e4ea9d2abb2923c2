//! Checks that the inspector's causes and predictions hold for other workloads than a Deployment.

use protocol::{Clock, Command, Fault, Inspection, Speed, TimeCommand, Value};

use crate::tests::page::{Page, running};

const STATEFUL_SET: &str = "echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: \
    {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: \
    {nodeSelector: {kubernetes.io/hostname: node-2}, containers: [{name: db, image: redis}]}}}}' | kubectl apply -f -";

/// Runs the lines at 16 times the speed, and gives each some time to take effect.
fn after(lines: &[&str]) -> Page {
    let mut page = running();
    page.send(Command::Clock(Clock::Speed(Speed::Times(16.0))));
    for line in lines {
        page.finish(line);
        page.pass(1_000.0);
    }
    page
}

fn inspect(page: &mut Page, key: &str) -> Inspection {
    page.send(Command::Inspect(Some(key.into())));
    page.pass(300.0);
    page.inspection.clone().expect("the object exists")
}

/// Checks the command at which the causes of the StatefulSet's new Pod end.
#[track_caller]
fn check_replaced_by(line: &str) {
    let causes = inspect(&mut after(&[STATEFUL_SET, line]), "pod/default/db-0").causes;
    assert_eq!(causes.last().map(|cause| cause.said.as_str()), Some(line), "{causes:?}");
}

#[test]
fn a_pod_with_its_predecessors_name_leads_to_the_command() {
    check_replaced_by("kubectl set resources statefulset db --requests=cpu=100");
    check_replaced_by("kubectl delete pod db-0");
    check_replaced_by("kubectl drain node-2 --ignore-daemonsets --force");
}

#[test]
fn a_stuck_stateful_set_names_the_change_that_broke_its_pod() {
    let change = "kubectl set resources statefulset db --requests=cpu=100";
    let mut page = after(&[STATEFUL_SET, change, "kubectl rollout undo statefulset db"]);
    let value = Value::Field(String::new());
    page.send(Command::Time(TimeCommand::Who { key: "statefulset/default/db".into(), value }));

    let written = page.written.expect("it has a cause");
    assert!(written.says("requests.cpu"), "{written:?}");
}

#[test]
fn a_node_that_is_off_names_the_fault_and_the_pod_that_is_not_replaced() {
    let mut page = after(&[STATEFUL_SET, "kubectl cordon node-2", "kubectl uncordon node-2"]);
    page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));

    let seen = inspect(&mut page, "node/node-2");
    assert!(seen.causes[0].said.contains("lost power"), "{:?}", seen.causes);
    assert!(seen.answer.why.contains("are evicted five minutes"), "{:?}", seen.answer);
    let actions = inspect(&mut page, "pod/default/db-0").actions;
    assert!(actions.iter().any(|it| it.expect.contains("stays in Terminating")), "{actions:?}");

    page.finish("kubectl delete pod db-0 --wait=false");
    let answer = inspect(&mut page, "node/node-2").answer;
    assert!(answer.why.contains("Pod db-0 stays in Terminating"), "{answer:?}");

    for node in ["node/node-1", "node/node-3", "node/control-plane"] {
        page.send(Command::Fault(Fault::NodeOff(node.into())));
    }
    let answer = inspect(&mut page, "node/node-1").answer;
    assert!(answer.why.contains("aren't evicted"), "{answer:?}");
}

#[test]
fn a_predicted_effect_depends_on_the_object() {
    let mut page = after(&[
        "kubectl run once --image=nginx --restart=Never",
        "kubectl create job done --image=busybox -- true; kubectl wait job/done --for=condition=Complete",
        "kubectl set resources deployment web --requests=memory=64Mi",
        r#"kubectl patch deployment web -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'"#,
    ]);
    let done = page.pods().into_iter().find(|pod| pod.contains("/done-")).expect("the Job's Pod");

    for (key, text) in [
        ("pod/default/once", "doesn't restart the container"),
        (done.as_str(), "has already ended"),
        ("deployment/default/web", "deletes all old Pods first"),
        ("deployment/default/web", "--requests=memory=4Mi"),
        ("service/default/kubernetes", "creates it again"),
    ] {
        let actions = format!("{:?}", inspect(&mut page, key).actions);
        assert!(actions.contains(text), "{key}: {actions}");
    }
}

#[test]
fn a_helm_command_that_writes_a_secret_is_shown_up_to_its_values() {
    let page = after(&["helm install db ./db --set password=ZZZ"]);
    let cluster = &page.host.run.as_ref().expect("a run is open").cluster();

    let last = cluster.commands().filter(|(.., it)| it.words().starts_with("helm")).last();
    let quoted = crate::observe::actions::quote(cluster, last.expect("it ran").0, true);
    assert_eq!(quoted, Some(format!("helm install db ./db --set password={}", editor::MASK)));
}

#[test]
fn a_helm_command_keeps_its_flags_and_switches() {
    for (flags, expected) in [
        ("--set a=true --set b=ZZZ,c=Z -n shop --wait", "--set a=true --set b=* -n shop --wait"),
        ("--set a=true,b=ZZZ --password ZZZ=Z", "--set a=* --password *"),
        (
            "--set envFromSecret=a --set clientSecret=Z",
            "--set envFromSecret=a --set clientSecret=*",
        ),
        ("--set tls.secretName=a,b=ZZZ", "--set tls.secretName=*"),
        ("--set a=Z\\ Z=Z --wait", "--set a=*"),
        ("--set a=false --set 'b=Z -Z'", "--set a=false --set *"),
    ] {
        let page = after(&[&format!("helm install db ./db {flags}")]);
        let cluster = &page.host.run.as_ref().expect("a run is open").cluster();

        let last = cluster.commands().filter(|(.., it)| it.words().starts_with("helm")).last();
        let quoted = crate::observe::actions::quote(cluster, last.expect("it ran").0, true);
        let expected = expected.replace('*', editor::MASK);
        assert_eq!(quoted, Some(format!("helm install db ./db {expected}")));
    }
}

#[test]
fn the_replicas_of_a_workload_share_one_list_of_unread_inputs() {
    let command = r#"command: [sh, -c, "case $HOSTNAME in db-0) exec redis-server --logfile a;; *) exec redis-server --maxclients 9 --logfile a;; esac"]"#;
    let set = STATEFUL_SET.replace("image: redis", &format!("image: redis, {command}"));
    let page = after(&[&set, "kubectl scale statefulset db --replicas=2"]);
    let cluster = &page.host.run.as_ref().expect("a run is open").cluster();

    let mut lists = cluster.server().assumptions();
    lists.retain(|it| it.key.name == "db" && it.lists_unread());
    assert!(matches!(lists[..], [only] if only.message.contains("maxclients")), "{lists:?}");
}
