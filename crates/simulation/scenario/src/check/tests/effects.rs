//! Tests of the checks that need a running cluster.

use cluster::{Cluster, Command, Config};

use super::*;
use crate::{CheckContext, History};

const SETUP: &str =
    "kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
kubectl run client --image=busybox -- sleep 9999";

/// Opens a step in a cluster with a web server and a client, runs `commands`, and evaluates a check.
fn progress(check: &Check, commands: &str) -> Progress {
    let mut config = Config { nodes: 1, ..Config::default() };
    config.parts.dns = true;
    let mut cluster = Cluster::new(config);
    let mut opened = Instant::START;
    for line in ["true", SETUP, commands] {
        opened = cluster.now();
        cluster.command(Command::Terminal(line.into()));
        cluster.run_for(Duration::secs(20));
    }

    let mut progress = Progress::default();
    progress.look(check, &CheckContext { cluster: &cluster, history: &History::default() }, opened);
    progress
}

/// Asserts the actual value that a check reports, which is empty if it passes.
fn check(yaml: &str, commands: &str, actual: &str) {
    let failure = progress(&a_check(yaml), commands).failure;
    assert_eq!(failure.map(|failure| failure.actual).unwrap_or_default(), actual, "{commands}");
}

#[test]
fn access_finds_missing_and_extra_permissions() {
    let only = "access: {serviceAccount: bot, can: [{verbs: [get], resources: [pods, deployments], namespace: default}], exactly: true}";
    let grant = |flags| {
        format!(
            "kubectl create role a {flags}; kubectl create rolebinding a --role=a --group=system:serviceaccounts"
        )
    };
    check(only, &grant("--verb=get --resource=deploy,po"), "");
    check(
        only,
        &grant("--verb=get --resource=po"),
        "no permission to get deployments.apps in the namespace default",
    );
    check(
        only,
        &grant("--verb=get --resource=po,deploy,pods/log"),
        "permission to get pods/log in the namespace default",
    );
    check(
        only,
        &grant("--verb=get --resource=po,deploy --resource-name=web"),
        "no permission to get pods in the namespace default",
    );

    let never = "access: {serviceAccount: bot, cannot: [{verbs: [delete], resources: [pods]}]}";
    check(never, &grant("--verb=get --resource=po"), "");
    check(
        never,
        &grant("--verb='*' --resource=po"),
        "permission to * pods in the namespace default",
    );
}

#[test]
fn connections_finds_what_no_pod_uses_yet() {
    let only = "connections: {to: {labels: {app: web}}, allowed: [{namespace: default, labels: {run: client}, ports: [80]}], exactly: true}";
    let check = |peer: &str, port: &str, actual: &str| {
        let rule = format!(
            "{{from: [{{podSelector: {{matchLabels: {{run: client}}}}}}, {peer}], ports: [{{{port}}}]}}"
        );
        let policy = format!(
            "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {{name: a}}\nspec: {{podSelector: {{}}, ingress: [{rule}]}}"
        );
        check(only, &format!("echo '{policy}' | kubectl apply -f -"), actual);
    };
    let client = "traffic from Pods with run=client in the namespace default on port";
    check("", "port: 80", "");
    let [denied, allowed] =
        ["80/TCP denied", "81/TCP allowed"].map(|rest| format!("{client} {rest}"));
    check("", "port: 80, protocol: UDP", &denied);
    check("", "port: 80, endPort: 90", &allowed);
    check(
        "{ipBlock: {cidr: 172.17.0.0/16}}",
        "port: 80",
        "traffic from 172.17.0.0 on port 80/TCP allowed",
    );
    check(
        "{podSelector: {matchLabels: {a: b}}}",
        "port: 80",
        "traffic from Pods with a=b in the namespace default on port 80/TCP allowed",
    );
}

#[test]
fn a_fix_must_survive_replacing_the_pods() {
    let survives = "request: {get: 'http://web/', from: client}\nafterReplacingPods: true";
    check(survives, "true", "");
    for fix in [
        "kubectl label pods -l app=web app=new --overwrite",
        "kubectl run stand-in --image=nginx -l app=new",
    ] {
        let commands = format!("kubectl set selector service web app=new; {fix}");
        let why = progress(&a_check(survives), &commands).why;
        assert!(why.ends_with("after the Pods are replaced."), "{fix}: {why}");
    }
}

#[test]
fn a_recreated_object_is_not_the_original() {
    let original = "expect: {kind: Service, metadata: {name: web, $original: true}}";
    check(original, "kubectl label service web a=b", "");
    check(
        original,
        "kubectl delete service web; kubectl expose deployment web --port=80",
        "a recreated object",
    );
}

#[test]
fn the_strategy_that_a_step_starts_with_is_no_answer() {
    let available =
        "expect: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}}";
    check(available, "true", "strategy rollingUpdate maxUnavailable 25%");
    check(
        available,
        r#"kubectl patch deploy web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1}}}}'"#,
        "",
    );
}

#[test]
fn a_script_reports_its_own_output() {
    check("script: cat a\noutput: 3", r"printf ' 3\r\n\n' > a", "");
    check("script: cat a\noutput: 3", "echo 4 > a", "4");
    check("script: sleep 2; echo 3\noutput: 3", "while true; do echo noise; sleep 1; done", "");
    check(
        "script: kubectl get deployment web -o yaml\noutput: [{spec: {replicas: 2}}]",
        "true",
        "1 replica",
    );
}

#[test]
fn every_kind_of_check_has_an_expected_and_an_actual_value() {
    for (yaml, expected, actual) in [
        ("expect: {kind: Job, metadata: {name: a}}", "Job a", "no Job a"),
        ("history: {event: Deleted, kind: Pod}", "A Pod is deleted", "0 such changes"),
        ("request: {get: 'http://web/a'}", "HTTP 200 from http://web/a", "HTTP 404"),
        ("script: echo broken; false", "exit code 0", "broken"),
        ("component: {name: kubelet, is: stopped}", "kubelet is stopped", "kubelet is running"),
        ("all: [{ran: 'true'}, {ran: ls}]", "ls", "not run yet"),
        ("any: [{ran: cat}, {ran: ls}]", "cat or ls", "not run yet"),
    ] {
        let failure = progress(&a_check(yaml), "true").failure.expect(yaml);
        assert_eq!((&*failure.expected, &*failure.actual), (expected, actual));
    }
}

#[test]
fn the_learner_sees_the_actual_value_but_not_the_answer() {
    let feedback = |why: &str| {
        let check = a_check(&format!("expect: {{kind: Deployment, spec: {{replicas: 7}}}}\n{why}"));
        progress(&check, "true").feedback(&check)
    };
    assert_eq!(feedback(""), "Found: 1 replica.");
    assert_eq!(feedback("why: Too few."), "Too few.");
    assert_eq!(feedback("why: Only {replicas}."), "Only 1.");
}

/// Returns the feedback on a check with a `why`, after the objects changed from `before` to `after`.
fn feedback_after(goal: &str, before: &str, after: &str) -> String {
    let check = a_check(&format!("{goal}\nwhy: Not yet."));
    let mut progress = Progress::default();
    for object in [before, after] {
        let world = super::Fake { objects: vec![super::json(object)], ..Default::default() };
        progress.look(&check, &world, Instant::START);
    }
    progress.feedback(&check)
}

#[test]
fn a_why_is_followed_only_by_a_plain_value_that_the_learner_set() {
    let pod = |fields: &str| {
        format!("{{kind: Pod, metadata: {{name: a, namespace: default}}, {fields}}}")
    };
    let host = "expect: {kind: Pod, spec: {hostname: right}}";
    let (old, new) = (pod("spec: {hostname: old}"), pod("spec: {hostname: new}"));
    assert_eq!(feedback_after(host, &old, &old), "Not yet.");
    assert_eq!(feedback_after(host, &old, &new), "Not yet. Found: hostname new.");
    assert_eq!(feedback_after(host, &old, &pod("spec: {}")), "Not yet.");

    let ready = "expect: {kind: Pod, status: {containerStatuses: [{ready: true}]}}";
    let unready = pod("status: {containerStatuses: [{ready: false}]}");
    assert_eq!(feedback_after(ready, &old, &unready), "Not yet.");
    assert_eq!(feedback_after("any: [{ran: ls}, {ran: pwd}]", &old, &new), "Not yet.");
}
