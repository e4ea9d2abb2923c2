//! Checks the inspector's suggested fixes: each test causes a problem, reads the diagnosis and runs
//! the suggested command.

use protocol::{Clock, Command, Inspection, Speed, Start, Subscription, View};

use crate::page::Page;

/// Opens the default cluster, with a fast clock.
fn open() -> Page {
    let mut page = Page::default();
    page.send(Command::Boot { start: Start::Default });
    page.send(Command::Subscribe(vec![Subscription::new(View::Cluster, None)]));
    page.pass(1_000);
    page.send(Command::Clock(Clock::Speed(Speed::Times(8.0))));
    page
}

fn apply(page: &mut Page, yaml: &str) {
    page.send(Command::Apply { yaml: yaml.into() });
    assert_eq!(page.applied.1, [], "the manifest is good");
}

/// Inspects an object until its diagnosis contains `says`.
fn until(page: &mut Page, key: &str, says: &str) -> Inspection {
    wait(page, key, says, |_| true)
}

fn wait(page: &mut Page, key: &str, says: &str, good: impl Fn(&Inspection) -> bool) -> Inspection {
    page.inspection = None;
    page.send(Command::Inspect(Some(key.into())));
    for _ in 0..400 {
        let seen = page.inspection.clone();
        if let Some(seen) = seen.filter(|seen| seen.answer.text.contains(says) && good(seen)) {
            return seen;
        }
        page.pass(60);
    }
    let seen = page.inspection.as_ref().map(|seen| (&seen.answer, &seen.causes));
    panic!("{key} is never said to be {says:?} but {seen:#?}\n{}", page.terminal);
}

/// Runs `trouble`, waits for the diagnosis `says`, runs the first suggested command and waits for
/// `well`.
fn check(trouble: &str, key: &str, says: &str, well: &str) {
    let mut page = open();
    if trouble.starts_with("kubectl") {
        for line in trouble.lines() {
            page.run(line);
        }
    } else {
        apply(&mut page, trouble);
    }
    let seen = wait(&mut page, key, says, |seen| !seen.answer.help.is_empty());
    page.run(&seen.answer.help[0].line.clone());
    until(&mut page, key, well);
}

/// The expected diagnoses of a healthy Pod and of a healthy Deployment with one replica.
const READY: &str = "is ready.";
const ONE: &str = "The desired Pod is ready.";

#[test]
fn an_image_that_does_not_exist() {
    let trouble = "kubectl create deployment shop --image=nginx:nonexistent --replicas=2";
    let well = "Both desired Pods are ready.";
    check(trouble, "deployment/default/shop", "0 of 2 Pods are ready.", well);
}

#[test]
fn a_bad_rollout_is_undone() {
    let trouble = "kubectl set image deployment/web nginx=nginx:nonexistent";
    let well = "All 3 desired Pods are ready.";
    check(trouble, "deployment/default/web", "3 old Pods are still ready", well);
}

#[test]
fn a_resource_request_that_fits_no_node() {
    let trouble = "kubectl create deployment big --image=nginx\nkubectl set resources deployment big --requests=cpu=64";
    check(trouble, "deployment/default/big", "0 of 1 new Pod is ready", ONE);
}

#[test]
fn a_standalone_pod_that_requests_too_much() {
    let trouble = "
apiVersion: v1
kind: Pod
metadata: {name: big}
spec: {containers: [{name: c, image: nginx, resources: {requests: {memory: 900Gi}}}]}
";
    check(trouble, "pod/default/big", "insufficient memory", READY);
}

#[test]
fn a_label_that_no_node_has() {
    let trouble = "
apiVersion: v1
kind: Pod
metadata: {name: fast}
spec: {nodeSelector: {disk: ssd}, containers: [{name: c, image: nginx}]}
";
    check(trouble, "pod/default/fast", "nodeSelector or affinity mismatch", READY);
}

#[test]
fn nodes_that_are_tainted_or_cordoned() {
    let taint = "kubectl taint nodes --all only=gpu:NoSchedule\nkubectl run p --image=nginx";
    check(taint, "pod/default/p", "untolerated taint", READY);
    let cordon = "kubectl cordon node-1 node-2 node-3\nkubectl run p --image=nginx";
    check(cordon, "pod/default/p", "cordoned (3 nodes)", READY);
}

#[test]
fn missing_configuration() {
    let trouble = |kind: &str| {
        format!(
            "
apiVersion: v1
kind: Pod
metadata: {{name: p}}
spec: {{containers: [{{name: c, image: nginx, env: [{{name: A, valueFrom: {{{kind}: {{name: app, key: level}}}}}}]}}]}}
"
        )
    };
    check(&trouble("configMapKeyRef"), "pod/default/p", "ConfigMap app doesn't exist", READY);
    check(&trouble("secretKeyRef"), "pod/default/p", "Secret app doesn't exist", READY);
}

#[test]
fn a_volume_from_a_missing_config_map() {
    let trouble = "
apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /etc/app}]}]
  volumes: [{name: v, configMap: {name: app}}]
";
    check(trouble, "pod/default/p", "ConfigMap app doesn't exist", READY);
}

#[test]
fn a_database_without_its_password() {
    check("kubectl create deployment db --image=mysql:8", "deployment/default/db", "0 of 1", ONE);
}

#[test]
fn a_selector_that_is_misspelt() {
    let trouble = r#"kubectl patch service web -p '{"spec":{"selector":{"app":"wep"}}}'"#;
    check(
        trouble,
        "service/default/web",
        "no Pod matches the selector app=wep",
        "The Service routes to all 3 of its Pods.",
    );
}

#[test]
fn a_service_with_a_wrong_target_port() {
    let trouble = r#"kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":9999}]'"#;
    check(
        trouble,
        "service/default/web",
        "but its Pods listen on 80",
        "The Service routes to all 3 of its Pods.",
    );
}

#[test]
fn a_quota_that_is_used_up() {
    let trouble =
        "kubectl create quota few --hard=pods=4\nkubectl scale deployment web --replicas=6";
    let well = "All 6 desired Pods are ready.";
    check(trouble, "deployment/default/web", "would exceed ResourceQuota few", well);
}

#[test]
fn a_probe_on_the_wrong_port() {
    let trouble = r#"kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":81}]'"#;
    let well = "All 3 desired Pods are ready.";
    check(trouble, "deployment/default/web", "3 old Pods are still ready", well);
}

#[test]
fn a_container_with_too_little_memory() {
    let trouble = "kubectl set resources deployment web --limits=memory=4Mi";
    let well = "All 3 desired Pods are ready.";
    check(trouble, "deployment/default/web", "3 old Pods are still ready", well);
}

#[test]
fn an_object_that_a_finalizer_holds() {
    let mut page = open();
    let yaml =
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept, finalizers: [example.com/lock]}\n";
    apply(&mut page, yaml);
    page.pass(100);
    page.run("kubectl delete configmap kept --wait=false");
    let seen = until(&mut page, "configmap/default/kept", "example.com/lock");
    page.run(&seen.answer.help[0].line.clone());
    assert!(until(&mut page, "configmap/default/kept", "This ConfigMap no longer exists").gone);
}

#[test]
fn an_object_that_never_existed_isnt_called_deleted() {
    let seen = until(&mut open(), "service/default/wbe", "This Service doesn't exist.");
    assert_eq!((seen.gone, seen.state.word.as_str()), (true, "Not found"));
}

#[test]
fn a_deleted_pod_names_who_deleted_it_and_its_replacement() {
    let mut page = open();
    let (_, pods) = page.run("kubectl get pods -l app=web -o name");
    let name = pods.lines().next().expect("a pod").to_owned();
    page.run(&format!("kubectl delete {name}"));
    let seen = until(&mut page, &name.replace('/', "/default/"), "This Pod no longer exists");
    let cause_texts: Vec<String> =
        seen.causes.iter().map(|cause| format!("{} {}", cause.text, cause.said)).collect();
    assert!(
        cause_texts[0].starts_with("The ReplicaSet controller created web-"),
        "{cause_texts:?}"
    );
    assert!(cause_texts[1].contains("kubectl delete"), "{cause_texts:?}");
}
