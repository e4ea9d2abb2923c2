//! Checks that Problems lists each cause once, leads to the deepest one, and ranks what fails first.

use base::Duration;
use protocol::View;

use super::problems::{apply, listed, open_on};
use super::{Page, fits};

const NO_PODS: &str = "kubectl create quota few --hard=pods=2";
const DENY_ALL: &str = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny-all}, \
    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}";
const LATE_CLASS: &str = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: late}, \
    provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}";
const LATE_CLAIM: &str =
    "{storageClassName: late, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";

/// Runs commands or applies manifests next to the two Pods of `web`, and checks the whole list once
/// they have had their effect.
#[track_caller]
fn check(lines: &[&str], want: &[&str]) -> Page {
    let mut page = open_on("{nodes: 2, addons: [dns, ingress]}", "");
    page.until(Duration::secs(30));
    for line in lines {
        page.change(&if line.starts_with('{') { apply(line) } else { line.to_string() }, 5);
    }
    page.until(page.at + Duration::secs(90));

    let list = listed(&page);
    let is_expected = list.lines().zip(want).all(|(entry, want)| fits(entry, want));
    assert!(is_expected && page.problems.total as usize == want.len(), "lists:\n{list}");
    page
}

#[track_caller]
fn check_summary(page: &mut Page, view: View, focus: &str, want: &str) {
    page.show(view, focus);
    let summary = format!("{} {}", page.answer().text, page.answer().why);
    assert!(fits(&summary, want), "{view:?} says {summary:?}");
}

/// Returns a workload with further fields in its spec, in its Pods' spec and in their container.
fn workload(kind: &str, name: &str, [spec, pod, container]: [&str; 3]) -> String {
    format!(
        "{{apiVersion: apps/v1, kind: {kind}, metadata: {{name: {name}}}, spec: {{selector: {{matchLabels: {{app: {name}}}}}, \
         template: {{metadata: {{labels: {{app: {name}}}}}, spec: {{containers: [{{name: app, image: nginx, {container}}}], {pod}}}}}, {spec}}}}}"
    )
}

fn plain(kind: &str, name: &str) -> String {
    workload(kind, name, [""; 3])
}

fn reader(name: &str, secret: &str) -> String {
    workload("Deployment", name, ["", "", &format!("envFrom: [{{secretRef: {{name: {secret}}}}}]")])
}

#[test]
fn an_exhausted_quota_is_listed_once_and_each_workload_shows_it() {
    let mut page = check(
        &[
            NO_PODS,
            &plain("Deployment", "a"),
            &plain("Deployment", "b"),
            &plain("StatefulSet", "c"),
        ],
        &["FailedCreate | Deployment a | …exceed ResourceQuota few. | \
           Deployment b is also affected: FailedCreate; \
           StatefulSet c is also affected: Pods not created"],
    );
    assert_eq!(page.problems.count(View::StatefulSet), 1);

    let want = "Deployment b couldn't create all of its Pods. …exceed ResourceQuota few.";
    check_summary(&mut page, View::Deployment, "deployment/default/b", want);
}

#[test]
fn a_pod_security_level_is_listed_once() {
    let enforce = "kubectl label namespace default pod-security.kubernetes.io/enforce=restricted";
    check(
        &[enforce, &plain("Deployment", "a"), &plain("Deployment", "b")],
        &["FailedCreate | Deployment a | …Pod Security… | Deployment b is also affected…"],
    );
}

#[test]
fn each_missing_secret_is_listed_once_however_it_is_used() {
    let mounted = [
        "",
        "volumes: [{name: v, secret: {secretName: keys}}]",
        "volumeMounts: [{name: v, mountPath: /v}]",
    ];
    check(
        &[
            "kubectl create secret generic keys",
            &reader("running", "keys"),
            "kubectl rollout status deployment/running; kubectl delete secret keys",
            &reader("a", "keys"),
            &workload("Deployment", "b", mounted),
            &reader("c", "other"),
        ],
        &[
            "… | Deployment a | …Secret keys doesn't exist. | Deployment b is also affected: FailedMount; \
             Deployment running is also affected: Secret not found",
            "… | Deployment c | …Secret other doesn't exist. | 1 Pod is affected",
        ],
    );
}

#[test]
fn a_finalizer_is_listed_once_with_the_deletions_that_wait_for_it() {
    let held = |kind: &str| {
        format!(
            "{{apiVersion: v1, kind: {kind}, metadata: {{name: old, namespace: shop, finalizers: [example.com/keep]}}}}"
        )
    };
    check(
        &[
            "kubectl create namespace shop",
            &held("Secret"),
            &held("ServiceAccount"),
            "kubectl delete namespace shop --wait=false",
        ],
        &["Stuck in Terminating | Secret shop/old | …example.com/keep… | \
           ServiceAccount shop/old is also affected…; Namespace shop is also affected…"],
    );
}

#[test]
fn a_pod_that_keeps_two_claims_from_being_deleted_is_one_cause() {
    let [first, second] = ["a", "b"].map(|name| {
        format!(
            "{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: {name}}}, spec: {LATE_CLAIM}}}"
        )
    });
    let volumes = "volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, \
        {name: b, persistentVolumeClaim: {claimName: b}}]";
    let user = workload("StatefulSet", "db", ["", volumes, ""]);
    let delete = "kubectl rollout status statefulset/db; kubectl delete pvc a b --wait=false";
    check(
        &[LATE_CLASS, &first, &second, &user, delete],
        &[
            "Stuck in Terminating | PersistentVolumeClaim a | …db-0… | PersistentVolumeClaim b is also…",
        ],
    );
}

#[test]
fn a_deliberate_hold_is_named() {
    let gated = workload("Deployment", "a", ["", "schedulingGates: [{name: example.com/go}]", ""]);
    let pause = "kubectl rollout pause deployment/web; kubectl set env deployment/web A=1";
    let page = check(&[&gated, pause], &[]);

    let texts: Vec<&str> = page.problems.unsettled.iter().map(|it| it.text.as_str()).collect();
    assert_eq!(texts, ["Deployment a: SchedulingGated", "Deployment web: Rollout paused"]);
}

#[test]
fn a_backend_without_endpoints_comes_before_a_missing_tls_secret() {
    let mut page = check(
        &[
            "kubectl create ingress shop --class=nginx --rule='shop.example/*=web:80,tls=shop-tls'",
            "kubectl scale deployment web --replicas=0",
        ],
        &["No endpoints | Service web | …", "Missing TLS Secret | Ingress shop | …"],
    );
    let want = "Service web has no ready endpoints.…";
    check_summary(&mut page, View::Ingress, "ingress/default/shop", want);
}

#[test]
fn an_absent_object_names_its_deleted_namespace() {
    let create = format!("{} -n shop", apply(&plain("StatefulSet", "db")));
    let mut page =
        check(&["kubectl create namespace shop", &create, "kubectl delete ns shop"], &[]);

    let want = "StatefulSet db doesn't exist. Its namespace, shop, was deleted.";
    check_summary(&mut page, View::StatefulSet, "statefulset/shop/db", want);
}

#[test]
fn a_claim_that_waits_for_a_rejected_pod_leads_to_the_quota() {
    let templates =
        format!("volumeClaimTemplates: [{{metadata: {{name: data}}, spec: {LATE_CLAIM}}}]");
    let mut page = check(
        &[LATE_CLASS, NO_PODS, &workload("StatefulSet", "db", [&templates, "", ""])],
        &[
            "Pods not created | StatefulSet db | …exceed ResourceQuota few. | PVC data-db-0 stays Pending…",
        ],
    );
    let claim = "persistentvolumeclaim/default/data-db-0";
    check_summary(&mut page, View::Storage, claim, "…exceed ResourceQuota few.");

    let cluster = page.host.run().unwrap().cluster();
    let place = diagnosis::FieldRef::read(cluster, claim, "").unwrap();
    let chain = diagnosis::diagnose(cluster, &place);
    assert!(matches!(chain.last().unwrap().cause, diagnosis::Cause::QuotaExceeded { .. }));
}

/// Checks the cause of a Job whose script needs the network.
#[track_caller]
fn check_denied_job(spec: &str, restart_policy: &str, script: &str) {
    let job = format!(
        "{{apiVersion: batch/v1, kind: Job, metadata: {{name: task}}, spec: {{{spec}, template: {{spec: {{\
         restartPolicy: {restart_policy}, containers: [{{name: app, image: busybox, command: [sh, -c, \"{script}\"]}}]}}}}}}}}"
    );
    check(&[DENY_ALL, &job], &["… | Job task | …deny-all…"]);
}

#[test]
fn a_policy_fails_a_job_that_keeps_its_pods() {
    check_denied_job("backoffLimit: 0", "Never", "wget -T 2 -O- web");
}

#[test]
fn a_policy_fails_a_job_that_deletes_its_pods() {
    check_denied_job("backoffLimit: 1", "OnFailure", "wget -T 2 -O- web");
}

#[test]
fn a_policy_fails_a_jobs_lookup() {
    check_denied_job("backoffLimit: 0", "Never", "nslookup web");
}

#[test]
fn a_policy_holds_a_job_until_its_deadline() {
    check_denied_job(
        "activeDeadlineSeconds: 20",
        "Never",
        "until wget -T 2 -O- web; do sleep 1; done",
    );
}

const POLLER: &str = "kubectl create deployment poller --image=bitnami/kubectl -- \
    sh -c 'while true; do kubectl get pods; sleep 5; done'";

#[test]
fn a_pod_whose_api_requests_are_forbidden_is_listed_until_it_has_permission() {
    let want = "API requests forbidden | Deployment poller | …cannot list resource \"pods\"…";
    let mut page = check(&[POLLER], &[want]);

    page.change(
        "kubectl create rolebinding read --clusterrole=view --serviceaccount=default:default",
        3,
    );
    assert_eq!(listed(&page), "");
}

#[test]
fn a_users_test_of_a_permission_is_no_problem() {
    let mut page = check(&["kubectl run shell --image=bitnami/kubectl --command -- sleep 1h"], &[]);
    assert!(page.run("kubectl exec shell -- kubectl get pods").unwrap_err().contains("forbidden"));
    assert!(!page.waits(Duration::secs(10), |page| page.problems.total > 0), "{}", listed(&page));
}

#[test]
fn a_job_is_not_blamed_for_another_pods_forbidden_request() {
    let job = "kubectl create job task --image=busybox -- wget -T 2 -O- web";
    check(
        &[&DENY_ALL.replace(", Egress", ""), POLLER, job],
        &["… | Job task | …deny-all…", "API requests forbidden | Deployment poller | …"],
    );
}
