//! Tests of the details and inputs that the control plane and the network record.

use api::Quantity;
use api::core::v1::ServiceAccount;
use api::evidence::{Detail, Evidence, Filter, Input, Rejection, Topic};
use api::node::v1::RuntimeClass;
use api::scheduling::v1::PriorityClass;
use base::Duration;
use cluster::{Cluster, Config};
use network::{Outcome, outside};

const WEB: &str = "{name: web, image: nginx}";

/// Runs `others` and a Deployment with the given Pod spec for 50 seconds.
fn run(others: &str, spec: &str) -> Cluster {
    let manifest = format!(
        "{others}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: app}}
spec:
  selector: {{matchLabels: {{app: app}}}}
  template:
    metadata: {{labels: {{app: app}}, annotations: {{metrics.orrery.dev/memory: 400Mi, metrics.orrery.dev/cpu: 400m}}}}
    spec: {{{spec}}}
"
    );
    let mut cluster = Cluster::new(Config::default());
    cluster.apply_start(&manifest).unwrap();
    cluster.run_for(Duration::secs(50));
    cluster
}

/// Checks the detail of the record on a topic, and the fields of its inputs.
#[track_caller]
fn check(cluster: &Cluster, topic: Topic, detail: Detail, fields: &[&str]) {
    let mut records = cluster.evidence().map(|record| &record.evidence);
    let is_wanted =
        |record: &&Evidence| record.topic == topic && record.subject.namespace == "default";
    let evidence = records.find(is_wanted).expect("a record on the topic");

    let recorded: Vec<&str> = evidence.inputs.iter().map(|input| input.field.as_str()).collect();
    assert_eq!((&evidence.detail, &recorded[..]), (&detail, fields), "{}", evidence.message);
}

fn quota(hard: &str) -> String {
    format!(
        "apiVersion: v1\nkind: ResourceQuota\nmetadata: {{name: q}}\nspec: {{hard: {{{hard}}}}}"
    )
}

fn autoscaler(metric: &str) -> String {
    format!(
        "apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {{name: app}}
spec:
  maxReplicas: 1
  scaleTargetRef: {{apiVersion: apps/v1, kind: Deployment, name: app}}
  metrics: [{metric}]"
    )
}

#[test]
fn an_unschedulable_pod_has_the_rejections_of_all_nodes() {
    let spec = "containers: [{name: web, image: nginx, resources: {requests: {cpu: 900}}}]";
    let nodes = Config::default().nodes;
    let rejections = vec![Rejection { filter: Filter::Insufficient("cpu".into()), nodes }];
    let detail = Detail::Unschedulable { nodes, rejections };
    check(
        &run("", spec),
        Topic::Scheduling,
        detail,
        &["spec.containers[web].resources.requests.cpu"],
    );

    let spec = format!("nodeSelector: {{disk: ssd}}, containers: [{WEB}]");
    let rejections = vec![Rejection { filter: Filter::NodeAffinity, nodes }];
    let detail = Detail::Unschedulable { nodes, rejections };
    check(&run("", &spec), Topic::Scheduling, detail, &["spec.nodeSelector"]);
}

#[test]
fn a_refusal_names_the_missing_object() {
    for (field, object) in [
        ("serviceAccountName", Input::named::<ServiceAccount>("default", "gone", "")),
        ("priorityClassName", Input::named::<PriorityClass>("", "gone", "")),
        ("runtimeClassName", Input::named::<RuntimeClass>("", "gone", "")),
    ] {
        let cluster = run("", &format!("{field}: gone, containers: [{WEB}]"));
        let detail = Detail::Missing { object, key: None };
        check(&cluster, Topic::Admission, detail, &[&format!("spec.{field}"), ""]);
    }
}

#[test]
fn a_quota_names_the_init_container_without_a_limit() {
    let spec = "initContainers: [{name: setup, image: busybox}], \
                containers: [{name: web, image: nginx, resources: {limits: {cpu: 1}}}]";
    let cluster = run(&quota("limits.cpu: 4"), spec);
    let detail = Detail::QuotaRequires(vec!["limits.cpu".into()]);
    let fields = ["spec.initContainers[setup].resources", "spec.hard[limits.cpu]"];
    check(&cluster, Topic::Admission, detail, &fields);
}

#[test]
fn an_exceeded_quota_has_the_amounts() {
    let spec = "containers: [{name: web, image: nginx, resources: {limits: {cpu: 2}}}]";
    let cluster = run(&quota("limits.cpu: 1"), spec);
    let detail = Detail::QuotaExceeded(vec![("limits.cpu".into(), Quantity::parse("2").unwrap())]);
    check(&cluster, Topic::Admission, detail, &["spec.hard[limits.cpu]"]);
}

#[test]
fn an_autoscaler_at_its_maximum_names_the_deciding_metric() {
    let spec = "containers: [{name: web, image: nginx, resources: {requests: {cpu: 200m, memory: 200Mi}}}]";
    let metric = |name: &str, target: &str| {
        format!("{{type: Resource, resource: {{name: {name}, target: {{{target}}}}}}}")
    };
    let above =
        |name: &str, utilization| Detail::AboveTarget { resource: name.into(), utilization };
    let percent = "type: Utilization, averageUtilization: 80";

    let metrics = [metric("cpu", "type: AverageValue, averageValue: 1"), metric("memory", percent)];
    let cluster = run(&autoscaler(&metrics.join(", ")), spec);
    let fields = ["spec.containers[web].resources.requests.memory", "spec.maxReplicas"];
    check(&cluster, Topic::Status, above("memory", Some((200, 80))), &fields);

    let cluster =
        run(&autoscaler(&metric("memory", "type: AverageValue, averageValue: 1Mi")), spec);
    check(&cluster, Topic::Status, above("memory", None), &["spec.metrics", "spec.maxReplicas"]);

    let cluster = run(&autoscaler(&metric("cpu", percent)), spec);
    let fields = ["spec.maxReplicas", "spec.containers[web].resources.requests.cpu"];
    check(&cluster, Topic::Status, above("cpu", Some((200, 80))), &fields);
}

#[test]
fn an_autoscaler_names_the_sidecar_without_a_request() {
    let spec = "initContainers: [{name: cache, image: redis, restartPolicy: Always}], \
                containers: [{name: web, image: nginx, resources: {requests: {cpu: 200m}}}]";
    let metric = "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}";
    let cluster = run(&autoscaler(metric), spec);
    let fields = ["spec.initContainers[cache].resources.requests.cpu"];
    check(&cluster, Topic::Status, Detail::MissingRequest("cpu".into()), &fields);
}

#[test]
fn a_failed_request_of_a_host_network_pod_has_the_nodes_resolver() {
    let spec = "hostNetwork: true, containers: [{name: c, image: busybox, command: [wget, 'http://store']}]";
    let cluster = run("", spec);

    let mut records = cluster.evidence();
    let record = records.find(|record| record.evidence.topic == Topic::Request).unwrap();
    assert!(record.evidence.subject.name.starts_with("app-"));
    let outcome = &record.trace.as_ref().unwrap().outcome;
    let Outcome::Unresolved { server, .. } = outcome else { panic!("{outcome}") };
    assert_eq!(server.map(|server| server.ip()), Some(outside::GATEWAY));
}
