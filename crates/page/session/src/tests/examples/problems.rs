//! Checks the Problems list: one case per kind of problem, and none for a healthy application.

use base::Duration;
use protocol::{Command, Fault, View};

use super::application_map::proxy_pod;
use super::summaries::app;
use super::{Page, fits};
use crate::observe::feed::{ClusterFacts, Feed};

const HEALTHY: &str = "The cluster matches the desired state.";

/// A shop with the usual harmless oddities: a slow start, an init container, an ExternalName, a
/// headless and a selector-less Service, an unused PVC, a finished Job and an idle CronJob.
const SHOP: &str = r#"
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      initContainers: [{name: wait, image: busybox, command: [sleep, "20"]}]
      containers:
      - name: front
        image: nginx:1.27
        env: [{name: API_ADDR, value: "web:80"}]
        ports: [{name: http, containerPort: 80}]
        readinessProbe: {httpGet: {port: http}, initialDelaySeconds: 40}
---
{apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: front}, ports: [{port: 8080, targetPort: http}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: peers}, spec: {clusterIP: None, selector: {app: front}}}
---
{apiVersion: v1, kind: Service, metadata: {name: bank}, spec: {type: ExternalName, externalName: bank.example}}
---
{apiVersion: v1, kind: Service, metadata: {name: legacy}, spec: {ports: [{port: 80}]}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: late}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: spare}, spec: {storageClassName: late, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: busybox, command: [sleep, "5"]}]}}}}
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: r, image: busybox, command: [date]}]}}}}}}
"#;

/// Opens a cluster with the Deployment and Service `web`, and further manifests.
pub(super) fn open(more: &str) -> Page {
    open_on("{nodes: 2}", more)
}

pub(super) fn open_on(cluster: &str, more: &str) -> Page {
    let manifests = app("web", 80) + more.trim();
    let manifests = manifests.trim_end().trim_end_matches("---").trim_end().replace('\n', "\n  ");
    Page::open(&format!(
        "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: shop, title: Shop}}\n\
         cluster: {cluster}\nseed: 1\nview: {{diagram: cluster}}\nmanifests: |\n  {manifests}\n"
    ))
}

fn running() -> Page {
    let mut page = open("");
    page.until(Duration::secs(20));
    page
}

/// Formats the list as `title | object | cause | impact; impact`, one problem per line.
pub(super) fn listed(page: &Page) -> String {
    let lines = page.problems.problems.iter().map(|problem| {
        let impacts: Vec<&str> =
            problem.impacts.iter().map(|impact| impact.text.as_str()).collect();
        [&*problem.title, &problem.object, &problem.cause, &impacts.join("; ")].join(" | ")
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Waits until `want` is the only problem, and checks that the status line gives no all-clear.
fn expect(page: &mut Page, want: &str) {
    let is_listed = |page: &Page| page.problems.total == 1 && fits(&listed(page), want);
    assert!(page.waits(Duration::secs(150), is_listed), "lists {:?}, not {want:?}", listed(page));
    page.until(page.at + Duration::secs(1));
    assert_ne!(page.answer().text, HEALTHY);
    assert_eq!(page.problems.count(page.problems.problems[0].view), 1);
}

fn check(lines: &[&str], want: &str) -> Page {
    let mut page = running();
    lines.iter().for_each(|line| page.run(line).unwrap());
    expect(&mut page, want);
    page
}

pub(super) fn apply(yaml: &str) -> String {
    format!("echo '{yaml}' | kubectl apply -f -")
}

/// Returns a command that changes the Pod template of `web`.
fn template(spec: &str) -> String {
    format!(r#"kubectl patch deployment web -p '{{"spec":{{"template":{{"spec":{spec}}}}}}}'"#)
}

fn container(fields: &str) -> String {
    template(&format!(r#"{{"containers":[{{"name":"web",{fields}}}]}}"#))
}

#[test]
fn a_healthy_application_has_no_problem_while_it_starts_rolls_out_and_scales() {
    let mut page = running();
    page.send(Command::Apply { yaml: SHOP.into() });
    let stays_clear = |page: &mut Page, seconds| {
        let found = page.waits(Duration::secs(seconds), |page| page.problems.total > 0);
        assert!(!found, "at {:?}: {}", page.at, listed(page));
    };
    stays_clear(&mut page, 90);
    page.run("kubectl wait --for=condition=Available deployment/front --timeout=1s").unwrap();
    page.run("kubectl rollout restart deployment").unwrap();
    page.run("kubectl scale deployment web --replicas=5").unwrap();
    stays_clear(&mut page, 130);
}

#[test]
fn a_bad_image_stalls_a_rollout_until_it_is_undone() {
    let mut page = check(
        &["kubectl set image deployment/web web=ngnix:1.27"],
        "ImagePullBackOff | Deployment web | The image ngnix:1.27 can't be pulled. … | \
         1 Pod is affected; The rollout is stalled, with 2 Pods ready",
    );
    assert_eq!(
        page.answer().text,
        "A Pod of Deployment web can't pull its image: ImagePullBackOff."
    );
    assert_eq!(page.problems.by_view, [(View::Deployment, 1)]);
    page.run("kubectl rollout undo deployment/web").unwrap();
    assert!(page.waits(Duration::secs(20), |page| page.problems == Default::default()));
}

#[test]
fn failing_pods_are_merged_and_their_service_and_callers_are_impacts() {
    let mut page = open(SHOP);
    page.until(Duration::secs(20));
    page.run(r#"kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"#).unwrap();
    page.run(&container(r#""command":["sh","-c","sleep 3; exit 1"]"#)).unwrap();
    expect(
        &mut page,
        "CrashLoopBackOff | Deployment web | Container web exits with code 1… | 2 Pods are affected; \
         Service web has no ready endpoints; front depends on web",
    );
    page.until(page.at + Duration::secs(30));
    assert!(!page.waits(Duration::secs(90), |page| page.problems.total != 1), "{}", listed(&page));
}

#[test]
fn a_failing_readiness_probe() {
    let probe = container(r#""readinessProbe":{"tcpSocket":{"port":81}}"#);
    check(&[&probe], "Readiness probe failing | Deployment web | The Pod's readiness probe fails…");
}

#[test]
fn a_wrong_probe_port_is_listed_during_the_initial_delay() {
    let probe = container(
        r#""ports":[{"containerPort":80}],"readinessProbe":{"tcpSocket":{"port":81},"initialDelaySeconds":600}"#,
    );
    check(
        &[&probe],
        "Wrong probe port | Deployment web | …port 81, but container web listens on 80…",
    );
}

#[test]
fn a_missing_secret() {
    let from = container(r#""envFrom":[{"secretRef":{"name":"keys"}}]"#);
    check(&[&from], "CreateContainerConfigError | Deployment web | …Secret keys doesn't exist…");
}

#[test]
fn a_missing_volume_source() {
    let volume = template(
        r#"{"volumes":[{"name":"v","configMap":{"name":"site"}}],"containers":[{"name":"web","volumeMounts":[{"name":"v","mountPath":"/v"}]}]}"#,
    );
    check(&[&volume], "FailedMount | Deployment web | …ConfigMap site doesn't exist…");
}

#[test]
fn an_unschedulable_pod() {
    let huge = "kubectl set resources deployment web --requests=cpu=900";
    check(&[huge], "FailedScheduling | Deployment web | …insufficient CPU…");
}

#[test]
fn a_quota_that_blocks_a_replica_set() {
    check(
        &["kubectl create quota few --hard=pods=3", "kubectl scale deployment web --replicas=5"],
        "FailedCreate | Deployment web | …exceed ResourceQuota few… | 2 Pods are missing",
    );
}

#[test]
fn a_job_that_admission_rejects() {
    let enforce = "kubectl label namespace default pod-security.kubernetes.io/enforce=restricted";
    check(&[enforce, "kubectl create job once --image=busybox"], "Pods not created | Job once | …");
}

#[test]
fn a_rollout_that_misses_its_deadline() {
    let deadline = r#"kubectl patch deployment web -p '{"spec":{"progressDeadlineSeconds":10}}'"#;
    let gated = template(r#"{"schedulingGates":[{"name":"example.com/wait"}]}"#);
    check(&[deadline, &gated], "ProgressDeadlineExceeded | Deployment web | …(10 s). | ");
}

#[test]
fn a_selector_that_matches_nothing() {
    let selector = "kubectl set selector service web app=wbe";
    check(&[selector], "No endpoints | Service web | …no Pod matches the selector app=wbe…");
}

#[test]
fn a_service_whose_deployment_is_scaled_to_zero() {
    check(&["kubectl scale deployment web --replicas=0"], "No endpoints | Service web | …to 0. | ");
}

#[test]
fn a_wrong_target_port() {
    let port = |port| {
        format!(
            r#"kubectl patch service web -p '{{"spec":{{"ports":[{{"port":80,"targetPort":{port}}}]}}}}'"#
        )
    };
    check(&[&port("5005")], "Wrong targetPort | Service web | …targetPort is 5005…");
    check(&[&port(r#""https""#)], "No endpoints | Service web | …a port named https…");
}

#[test]
fn an_ingress_with_a_missing_backend() {
    let mut page = running();
    page.run("kubectl create ingress shop --rule=shop.example/*=wbe:80").unwrap();
    page.run("kubectl create ingress shop2 --class=none --rule=shop.example/*=web:81").unwrap();
    page.until(page.at + Duration::secs(6));
    for want in [
        "Missing backend | Ingress shop | The backend Service wbe doesn't exist.",
        "Missing backend | Ingress shop2 | The backend Service web has no port 81.",
        "No Ingress controller | Ingress shop2 | IngressClass none doesn't exist",
    ] {
        assert!(listed(&page).contains(want), "{want:?} isn't in {}", listed(&page));
    }
}

/// Opens a cluster in which `front` has the address of `web` in the ConfigMap `urls`.
fn with_caller(cluster: &str) -> Page {
    let front = "{apiVersion: v1, kind: ConfigMap, metadata: {name: urls}, data: {API_URL: 'http://api'}}\n---\n\
        {apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: web}, ports: [{port: 80}]}}\n---\n\
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: front}, spec: {selector: {matchLabels: {app: front}}, \
        template: {metadata: {labels: {app: front}}, spec: {containers: [{name: a, image: nginx, \
        envFrom: [{configMapRef: {name: urls}}]}]}}}}";
    let mut page = open_on(cluster, front);
    page.until(Duration::secs(30));
    assert_eq!(listed(&page), "");
    page
}

fn check_caller(line: &str, want: &str) -> Page {
    let mut page = with_caller("{nodes: 2, addons: [dns]}");
    page.run(line).unwrap();
    expect(&mut page, want);
    page
}

fn policy(app: &str, spec: &str) -> String {
    apply(&format!(
        "{{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {{name: lock}}, \
         spec: {{podSelector: {{matchLabels: {{app: {app}}}}}, {spec}}}}}"
    ))
}

#[test]
fn a_call_to_a_deleted_service() {
    let mut page = check_caller(
        "kubectl delete service api",
        "Service not found | Deployment front | Its Pods call api:80, from API_URL. \
         Service api doesn't exist. | front can't call api",
    );
    page.run("kubectl expose deployment web --name=api --port=80").unwrap();
    assert!(page.waits(Duration::secs(10), |page| page.problems.total == 0));
}

/// Starts the Deployment `wp`, whose database is at `host`, and the Pod `client`.
fn with_wordpress(host: &str) -> Page {
    let mut page = open_on("{nodes: 2, addons: [dns]}", "");
    page.until(Duration::secs(20));
    for line in [
        "kubectl run db --image=mysql:8.4 --port=3306 --expose --env=MYSQL_ROOT_PASSWORD=example",
        "kubectl run client --image=busybox -- sleep 1h",
        "kubectl create deployment wp --image=wordpress; kubectl expose deployment wp --port=80",
        "kubectl set env deployment/wp WORDPRESS_DB_USER=root WORDPRESS_DB_PASSWORD=example",
        &format!("kubectl set env deployment/wp WORDPRESS_DB_HOST={host}"),
    ] {
        page.run(line).unwrap();
    }
    page.until(page.at + Duration::secs(60));
    page
}

#[test]
fn one_failed_call_to_a_configured_host_counts_until_its_pod_is_replaced() {
    let mut page = with_wordpress("mysql");
    page.run("kubectl exec client -- wget -qO- wp").unwrap_err();
    expect(&mut page, "Service not found | Deployment wp | …mysql, from WORDPRESS_DB_HOST.…");

    page.run("kubectl set env deployment/wp WORDPRESS_DB_HOST=db").unwrap();
    assert!(page.waits(Duration::secs(15), |page| page.problems.total == 0), "{}", listed(&page));
}

#[test]
fn requests_that_fail_behind_a_server_are_that_servers_problem() {
    let mut page = with_wordpress("db");
    page.run("kubectl exec client -- wget -qO- wp").unwrap_err();
    page.until(page.at + Duration::secs(40));
    page.run("kubectl exec client -- wget -qO- wp").unwrap_err();
    let cause = "Deployment wp | …Deployment wp reads WORDPRESS_DB_NAME…";
    expect(&mut page, &format!("Requests failed twice | {cause}"));

    page.run("kubectl exec client -- wget -qO- wp").unwrap_err();
    page.until(page.at + Duration::secs(10));
    expect(&mut page, &format!("Requests keep failing | {cause}"));
}

#[test]
fn requests_that_fail_behind_a_proxy_are_that_proxys_problem() {
    let mut page = open(&proxy_pod("http://127.0.0.1:5679"));
    page.until(Duration::secs(20));
    page.run("kubectl expose pod front --port=80").unwrap();

    let script = "while true; do wget -qO- http://front; sleep 2; done";
    page.run(&format!("kubectl run visitor --image=busybox -- sh -c '{script}'")).unwrap();
    page.until(page.at + Duration::secs(45));
    expect(&mut page, "Requests keep failing | Pod front | …5679… | …visitor…");
}

#[test]
fn a_service_whose_stateful_set_is_scaled_to_zero() {
    let set = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 0, \
        selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, \
        spec: {containers: [{name: db, image: redis}]}}}}";
    check(
        &[&apply(set), "kubectl create service clusterip db --tcp=6379"],
        "No endpoints | Service db | …StatefulSet db, which is scaled to 0.…",
    );
}

#[test]
fn a_deleted_service_without_known_callers() {
    let mut page = check(
        &["kubectl delete service web"],
        "Service deleted | Deployment web | Service web was deleted, and no other Service…",
    );
    page.run("kubectl expose deployment web --name=renamed --port=80").unwrap();
    assert!(page.waits(Duration::secs(10), |page| page.problems.total == 0));
}

#[test]
fn a_call_to_a_port_that_the_service_lacks() {
    check_caller(
        "kubectl set env deployment/front API_URL=http://api:81",
        "Calls a wrong port | Deployment front | …api:81…has no such port. | front can't call api",
    );
}

#[test]
fn a_deleted_config_map_is_listed_before_a_pod_fails() {
    let mut page = check_caller(
        "kubectl delete configmap urls",
        "ConfigMap not found | Deployment front | ConfigMap urls doesn't exist… | front needs urls",
    );
    page.run("kubectl scale deployment front --replicas=2").unwrap();
    expect(&mut page, "CreateContainerConfigError | Deployment front | …");
}

#[test]
fn a_policy_that_denies_a_call() {
    check_caller(
        &policy("web", "ingress: [{from: [{podSelector: {matchLabels: {app: admin}}}]}]"),
        "Calls denied | NetworkPolicy lock | lock allows ingress only from app=admin… | front can't call api",
    );
    check_caller(
        &policy("front", "policyTypes: [Egress], egress: [{ports: [{port: 80}]}]"),
        "DNS lookups denied | NetworkPolicy lock | … | front can't call api",
    );
}

#[test]
fn a_policy_that_denies_only_a_single_test_request_is_no_problem() {
    let mut page = with_caller("{nodes: 2, addons: [dns]}");
    page.run(&policy("web", "ingress: [{from: [{podSelector: {matchLabels: {app: front}}}]}]"))
        .unwrap();
    page.run("kubectl run test --image=busybox -- sleep 600").unwrap();
    page.run("kubectl wait --for=condition=Ready pod/test").unwrap();
    assert!(page.run("kubectl exec test -- wget -T 2 -O- api").unwrap_err().contains("timed out"));
    assert!(!page.waits(Duration::secs(30), |page| page.problems.total > 0), "{}", listed(&page));
}

#[test]
fn the_policy_matrix_does_not_call_a_lost_connection_allowed() {
    let node = || "node/node-1".to_owned();
    for fault in [Fault::NodeOff(node()), Fault::CutLink(node(), "part/kube-apiserver".into())] {
        let mut page = with_caller("{nodes: 1, addons: [dns]}");
        page.run(&policy("web", "policyTypes: [Ingress]")).unwrap();
        page.until(page.at + Duration::secs(2));
        page.send(Command::Fault(fault));
        page.view = View::NetworkPolicies;
        page.send(Command::Subscribe(vec![protocol::Subscription::new(
            View::NetworkPolicies,
            None,
        )]));
        page.until(page.at + Duration::secs(60));
        let cell = page.board.item("way/deployment/default/front>deployment/default/web").unwrap();
        assert!(!cell.edges[0].live, "{}", cell.state.word);
        assert!(!page.answer().text.contains("allowed"), "{}", page.answer().text);
    }
}

#[test]
fn an_expired_certificate() {
    let mut page =
        Page::open(include_str!("../../../../../../content/examples/ingress-certificate.yaml"));
    page.until(Duration::secs(40));
    expect(&mut page, "Invalid TLS certificate | Ingress shop | …expired 12 days ago. | ");
}

#[test]
fn the_service_diagram_marks_a_wrong_target_port() {
    let mut page = running();
    page.view = View::Service;
    let focus = "service/default/web";
    page.send(Command::Subscribe(vec![protocol::Subscription::new(
        View::Service,
        Some(focus.into()),
    )]));
    for (port, is_wrong) in [("80", false), ("5005", true), ("\"https\"", true)] {
        let patch = format!(r#"{{"spec":{{"ports":[{{"port":80,"targetPort":{port}}}]}}}}"#);
        page.run(&format!("kubectl patch service web -p '{patch}'")).unwrap();
        page.until(page.at + Duration::secs(3));

        let scene = diagram::layout(View::Service, &page.board, super::SIZES[0]);
        let drawn = diagram::svg(&scene, &Default::default(), "");
        assert_eq!(drawn.contains("control wrong"), is_wrong, "{port}");

        // A narrow pill has the short form.
        let is_refused = drawn.contains("Connection refused") || drawn.contains("Refused");
        assert_eq!(is_refused, port == "5005", "{port}");
    }
}

#[test]
fn a_pending_claim_explains_its_pods() {
    let claim = apply(
        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: fast, \
         accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
    );
    let volume =
        template(r#"{"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]}"#);
    check(
        &[&claim, &volume],
        "Pending | PersistentVolumeClaim data | StorageClass fast doesn't exist… | 1 Pod of Deployment web…",
    );
}

#[test]
fn a_failed_job() {
    let job = apply(
        "{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {backoffLimit: 1, template: {spec: \
         {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, exit 2]}]}}}}",
    );
    check(&[&job], "BackoffLimitExceeded | Job once | …exited with code 2…");
}

#[test]
fn an_autoscaler_without_metrics() {
    check(
        &["kubectl autoscale deployment web --min=2 --max=4 --cpu=50%"],
        "FailedGetResourceMetric | HorizontalPodAutoscaler web | … | Deployment web isn't autoscaled",
    );
}

#[test]
fn a_node_that_is_down_explains_its_pods() {
    let mut page = running();
    page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));
    expect(&mut page, "Powered off | Node node-2 | The node is powered off…");
    expect(&mut page, "NotReady | Node node-2 | … | …Pod of … is affected…");
}

#[test]
fn a_stopped_scheduler_explains_pending_pods() {
    let mut page = running();
    page.send(Command::Fault(Fault::Unplug("part/kube-scheduler".into())));
    page.run("kubectl scale deployment web --replicas=4").unwrap();
    expect(&mut page, "Not running | kube-scheduler | … | 2 Pods of Deployment web are affected");
}

#[test]
fn a_route_with_a_missing_backend() {
    let route = apply(
        "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop}, \
         spec: {rules: [{backendRefs: [{name: wbe, port: 80}]}]}}",
    );
    let mut page = open_on("{nodes: 2, addons: [gateway]}", "");
    page.run(&route).unwrap();
    expect(
        &mut page,
        "Missing backend | HTTPRoute shop | …Service wbe doesn't exist. Did you mean web? | ",
    );
}

#[test]
fn a_stuck_finalizer() {
    let held = apply(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: old, finalizers: [example.com/keep]}}",
    );
    check(
        &[&held, "kubectl delete configmap old --wait=false"],
        "Stuck in Terminating | ConfigMap old | …finalizer example.com/keep…",
    );
}

#[test]
fn the_list_is_bounded_and_the_total_is_not() {
    let service = |i| {
        format!(
            "{{apiVersion: v1, kind: Service, metadata: {{name: s{i}}}, spec: {{selector: {{a: b}}, ports: [{{port: 80}}]}}}}\n---\n"
        )
    };
    let mut page = open(&(0..70).map(service).collect::<String>());
    page.until(Duration::secs(20));
    assert_eq!((page.problems.total, page.problems.count(View::Service)), (70, 70));
    assert_eq!(page.problems.problems.len(), 50);
}

#[test]
fn the_service_diagram_has_no_warning_for_an_external_name() {
    let view = "{diagram: service, focus: service/default/bank}";
    super::summaries::check(
        view,
        "{nodes: 1}",
        SHOP,
        30,
        "bank is a DNS alias (CNAME) for bank.example.",
    );
}

#[test]
fn thousands_of_failing_pods_are_one_problem_and_scans_are_spaced_out() {
    let mut cluster = cluster::Cluster::new(cluster::Config { nodes: 1, ..Default::default() });
    // The node has to register before it can be cordoned.
    cluster.run_for(Duration::secs(20));
    let mut feed = Feed::open(&mut cluster);
    let mut views = viewmodel::Views::default();
    let mut scan_at = |cluster: &mut cluster::Cluster, line: &str, wall_ms| {
        cluster.command(cluster::Command::Terminal(line.into()));
        cluster.run_for(Duration::secs(if wall_ms == 0.0 { 150 } else { 1 }));
        feed.drain(cluster, &mut views, &mut scenario::History::default());
        views.set_wall_clock(wall_ms);
        views.frame(&ClusterFacts { feed: &feed, cluster });
        (!views.has_pending_problems(), views.take_problems())
    };

    let create =
        "kubectl cordon node-1; kubectl create deployment web --image=nginx --replicas=2000";
    let list = scan_at(&mut cluster, create, 0.0).1.unwrap();
    assert_eq!((list.total, &*list.problems[0].impacts[0].text), (1, "2000 Pods are affected"));

    assert!(!scan_at(&mut cluster, "kubectl label deployment web a=1", 100.0).0);
    assert!(scan_at(&mut cluster, "kubectl label deployment web b=1", 10_000.0).0);
}

#[test]
fn a_closed_port_is_a_problem_only_once_a_workload_calls_it() {
    let mut page = with_caller("{nodes: 2, addons: [dns]}");
    let ports = r#"[{"name":"http","port":80},{"name":"metrics","port":9113}]"#;
    page.run(&format!(
        r#"kubectl patch service api --type=merge -p '{{"spec":{{"ports":{ports}}}}}'"#
    ))
    .unwrap();
    assert!(!page.waits(Duration::secs(45), |page| page.problems.total > 0), "{}", listed(&page));

    page.run("kubectl set env deployment/front API_URL=http://api:9113").unwrap();
    expect(
        &mut page,
        "Wrong targetPort | Service api | …targetPort is 9113… | front can't call api",
    );
}

#[test]
fn the_storage_diagram_gives_the_binders_reason_if_volumes_are_available() {
    let volume = "{apiVersion: v1, kind: PersistentVolume, metadata: {name: small}, spec: {storageClassName: manual, \
        capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/data}}}";
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: manual}, \
        provisioner: kubernetes.io/no-provisioner}";
    let mut page = open(
        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: manual, \
         accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}",
    );
    page.view = View::Storage;
    page.send(Command::Subscribe(vec![protocol::Subscription::new(View::Storage, None)]));

    let shown = |page: &mut Page| {
        page.until(page.at + Duration::secs(20));
        let claim = page.board.items().find(|item| item.kind == protocol::Kind::Claim).unwrap();
        format!("{} | {} | {}", page.answer().text, claim.state.word, claim.state.note)
    };
    assert_eq!(
        shown(&mut page),
        "PersistentVolumeClaim data has no volume: its status is Pending. | class not found | \
         StorageClass manual doesn't exist"
    );

    // The reason is the same with and without a StorageClass object.
    for manifest in [volume, class] {
        page.run(&apply(manifest)).unwrap();
        let actual = shown(&mut page);
        let want = "PersistentVolumeClaim data has no volume: its status is Pending. | no matching PV | \
                    Cannot bind to volume small: requested PV is too small";
        assert!(actual.starts_with(want), "{actual}");
        assert_eq!(page.answer().help[0].line, "kubectl describe pvc data");
    }
}

#[test]
fn a_job_that_a_second_container_keeps_running() {
    let job = "{apiVersion: batch/v1, kind: Job, metadata: {name: task}, spec: {template: {spec: {
        restartPolicy: Never,
        containers: [
            {name: work, image: busybox, command: [date]},
            {name: proxy, image: busybox, command: [sleep, infinity]}]}}}}";
    check(&[&apply(job)], "… | Job task | …proxy keeps running…");
}

#[test]
fn a_key_that_has_been_added_is_no_longer_called_missing() {
    let variable = r#"{"name":"USER","valueFrom":{"secretKeyRef":{"name":"db","key":"user"}}}"#;
    let patch = template(&format!(
        r#"{{"containers":[{{"name":"extra","image":"redis","env":[{variable}]}}]}}"#
    ));
    let mut page = running();
    page.run("kubectl create secret generic db --from-literal=other=a").unwrap();
    page.run(&patch).unwrap();
    expect(&mut page, "… | Deployment web | …has no key user…");

    page.run(r#"kubectl patch secret db -p '{"stringData":{"user":"b"}}'"#).unwrap();
    let cluster = page.host.run().unwrap().cluster();
    let report = diagnosis::problems::scan(cluster, &diagnosis::problems::Watchlist::of(cluster));
    let cause = report.problems[0].explain(cluster).unwrap();
    assert!(cause.contains("the kubelet will try again"), "{cause}");
}
