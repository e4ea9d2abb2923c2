//! Tests of the explanation and suggested fix for common beginner problems.

use api::core::v1::Event;
use api::object::{Key, KindInfo};
use api::selector::Selector;
use api::{Decode, Json, Object};
use base::Str;

use crate::infra::Infra;
use crate::inspect::{Source, Write, explain};
use crate::item::reference;

/// A fake cluster with fixed objects and a fixed container log.
struct FakeCluster {
    objects: Vec<Object>,
    log: &'static str,
}

impl FakeCluster {
    fn of(yaml: &str) -> FakeCluster {
        let documents = manifest::parse(yaml).expect("the test manifest is valid");
        let object = |document: &manifest::Document| {
            let json: Json = document.value.clone();
            let kind = json.get("kind").and_then(Json::as_str).expect("a kind").to_owned();
            let info =
                api::KINDS.iter().copied().find(|info| info.kind == kind).expect("a known kind");
            let mut object: Object = Object::decode(info, json, &mut Decode::new());
            if info.namespaced && object.namespace().is_empty() {
                object.edit().meta_mut().namespace = "default".into();
            }
            object
        };
        FakeCluster { objects: documents.iter().map(object).collect(), log: "" }
    }
}

impl Source for FakeCluster {
    fn object(&self, kind: &'static KindInfo, key: &Key) -> Option<Object> {
        let is = |object: &&Object| object.info() == kind && Key::of(object.meta()) == *key;
        self.objects.iter().find(is).cloned()
    }

    fn events(&self, object: &Object) -> Vec<Event> {
        let events = self.objects.iter().filter_map(|o| o.get::<Event>());
        events.filter(|event| event.involved_object.name == *object.name()).cloned().collect()
    }

    fn write_at(&self, _revision: i64) -> Option<Write> {
        None
    }

    fn writes_to(&self, _kind: &'static KindInfo, _key: &Key) -> Vec<Write> {
        Vec::new()
    }

    fn command(&self, _number: u32) -> Option<String> {
        None
    }

    fn infra(&self) -> Infra {
        Infra::default()
    }

    fn select(&self, kind: &'static KindInfo, namespace: &str, labels: &Selector) -> Vec<Object> {
        let fits = |object: &&Object| {
            let has = |key: &str| object.meta().labels.get(key).map(Str::as_str);
            object.info() == kind
                && (namespace.is_empty() || object.namespace() == namespace)
                && labels.matches(has)
        };
        self.objects.iter().filter(fits).cloned().collect()
    }

    fn log_tail(&self, _pod: &Key, _container: &str) -> Option<String> {
        (!self.log.is_empty()).then(|| self.log.to_owned())
    }
}

/// Checks an object's explanation and its first suggested command. `line` is empty if there should
/// be none.
fn check(cluster: &FakeCluster, key: &str, text: &str, line: &str) {
    let (info, name) = reference(key).expect("a key");
    let object = cluster.object(info, &name).expect("it is on the shelf");
    let answer = explain(cluster, &object);
    let first = answer.help.first().map_or("", |help| help.line.as_str());
    assert_eq!((answer.text.as_str(), first), (text, line));
}

const NODES: &str = "
kind: Node
metadata: {name: node-1, labels: {disk: hdd}}
spec: {taints: [{key: only, value: gpu, effect: NoSchedule}]}
status: {allocatable: {cpu: '2', memory: 4Gi}}
---
kind: Node
metadata: {name: node-2}
status: {allocatable: {cpu: '2', memory: 4Gi}}
---
";

/// Returns the manifests of a Deployment with one Pod, `web-a-1`, with the given extra spec and
/// status.
fn deployed(spec: &str, status: &str) -> String {
    format!(
        "{NODES}
kind: Deployment
metadata: {{name: web}}
spec: {{replicas: 1, selector: {{matchLabels: {{app: web}}}}}}
---
kind: ReplicaSet
metadata: {{name: web-a, ownerReferences: [{{kind: Deployment, name: web, controller: true}}]}}
spec: {{selector: {{matchLabels: {{app: web}}}}}}
---
kind: Pod
metadata: {{name: web-a-1, labels: {{app: web}}, ownerReferences: [{{kind: ReplicaSet, name: web-a, controller: true}}]}}
spec: {spec}
status: {status}
"
    )
}

fn pending(spec: &str, message: &str) -> FakeCluster {
    let tail = "no new claims to deallocate, preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.";
    let condition = format!(
        "{{type: PodScheduled, status: 'False', reason: Unschedulable, message: \"{message} {tail}\"}}"
    );
    FakeCluster::of(&deployed(spec, &format!("{{phase: Pending, conditions: [{condition}]}}")))
}

fn waiting(reason: &str, message: &str, last: &str) -> FakeCluster {
    let state = format!("{{waiting: {{reason: {reason}, message: '{message}'}}}}");
    let spec = "{nodeName: node-1, containers: [{name: nginx, image: 'nginx:1.99', resources: {limits: {memory: 64Mi}}, \
                env: [{name: L, valueFrom: {configMapKeyRef: {name: conf, key: level}}}]}]}";
    let status = format!(
        "{{phase: Pending, containerStatuses: [{{name: nginx, restartCount: 3, state: {state}, lastState: {last}}}]}}"
    );
    FakeCluster::of(&deployed(spec, &status))
}

#[test]
fn explains_why_nodes_reject_a_pending_pod() {
    check(
        &pending(
            "{containers: [{name: c}]}",
            "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s).",
        ),
        "pod/default/web-a-1",
        "The Pod fits no node: insufficient CPU (1 node), untolerated taint (1 node).",
        "kubectl set resources deployment/web --requests=cpu=1",
    );
    check(
        &pending("{containers: [{name: c}]}", "0/2 nodes are available: 2 Insufficient memory."),
        "pod/default/web-a-1",
        "The Pod fits no node: insufficient memory (all 2 nodes).",
        "kubectl set resources deployment/web --requests=memory=2Gi",
    );
}

#[test]
fn suggests_removing_a_taint_or_adding_a_label() {
    check(
        &pending(
            "{containers: [{name: c}]}",
            "0/2 nodes are available: 2 node(s) had untolerated taint(s).",
        ),
        "pod/default/web-a-1",
        "The Pod fits no node: untolerated taint (all 2 nodes).",
        "kubectl taint nodes node-1 only=gpu:NoSchedule-",
    );
    check(
        &pending(
            "{nodeSelector: {disk: ssd}}",
            "0/2 nodes are available: 2 node(s) didn't match Pod's node affinity/selector.",
        ),
        "pod/default/web-a-1",
        "The Pod fits no node: nodeSelector or affinity mismatch (all 2 nodes).",
        "kubectl label nodes node-2 disk=ssd --overwrite",
    );
}

#[test]
fn explains_a_crash_and_suggests_the_missing_variable() {
    let last = "{terminated: {exitCode: 1, reason: Error}}";
    let mut cluster = waiting("CrashLoopBackOff", "back-off 40s restarting failed container", last);
    cluster.log = "starting\nDB_URL is not set\n";
    let text = "Container nginx exits with code 1 each time it starts.";
    check(&cluster, "pod/default/web-a-1", text, "kubectl set env deployment/web DB_URL=value");
    cluster.log = "Error: Database is uninitialized\n You need to specify MYSQL_ROOT_PASSWORD\n";
    check(
        &cluster,
        "pod/default/web-a-1",
        text,
        "kubectl set env deployment/web MYSQL_ROOT_PASSWORD=secret",
    );
    cluster.log = "panic";
    check(&cluster, "pod/default/web-a-1", text, "");
}

#[test]
fn blames_an_oom_kill_on_the_memory_limit() {
    let last = "{terminated: {exitCode: 137, reason: OOMKilled}}";
    check(
        &waiting("CrashLoopBackOff", "back-off", last),
        "pod/default/web-a-1",
        "OOMKilled: container nginx exceeded its memory limit of 64Mi.",
        "kubectl set resources deployment/web -c nginx --limits=memory=128Mi",
    );
}

#[test]
fn explains_image_pull_errors() {
    let words = "Back-off pulling image \"nginx:1.99\": ErrImagePull: rpc error: code = NotFound desc = docker.io/library/nginx:1.99: not found";
    let cluster = waiting("ImagePullBackOff", words, "{}");
    check(
        &cluster,
        "pod/default/web-a-1",
        "The image nginx:1.99 can't be pulled.",
        "kubectl set image deployment/web nginx=nginx",
    );
    let (info, key) = reference("pod/default/web-a-1").unwrap();
    assert_eq!(
        explain(&cluster, &cluster.object(info, &key).unwrap()).why,
        "The registry has no such tag."
    );
}

#[test]
fn suggests_creating_missing_config() {
    check(
        &waiting("CreateContainerConfigError", "configmap \"conf\" not found", "{}"),
        "pod/default/web-a-1",
        "The Pod can't start because ConfigMap conf doesn't exist.",
        "kubectl create configmap conf --from-literal=level=value",
    );
    check(
        &waiting(
            "CreateContainerConfigError",
            "couldn''t find key level in ConfigMap default/conf",
            "{}",
        ),
        "pod/default/web-a-1",
        "The Pod can't start because ConfigMap conf has no key level.",
        r#"kubectl patch configmap conf --type=merge -p '{"data":{"level":"value"}}'"#,
    );
}

#[test]
fn explains_a_quota_rejection_at_the_deployment() {
    let cluster = FakeCluster::of(
        "
kind: Deployment
metadata: {name: web, namespace: shop}
spec: {replicas: 5}
status:
  replicas: 3
  readyReplicas: 3
  conditions:
  - type: ReplicaFailure
    status: 'True'
    reason: FailedCreate
    message: 'pods \"web-a-x\" is forbidden: exceeded quota: few, requested: pods=1, used: pods=3, limited: pods=3'
",
    );
    check(
        &cluster,
        "deployment/shop/web",
        "2 of 5 Pods can't be created: ResourceQuota few is used up.",
        r#"kubectl patch resourcequota few -n shop --type=merge -p '{"spec":{"hard":{"pods":"5"}}}'"#,
    );
}

#[test]
fn a_service_without_endpoints_names_the_label_that_differs() {
    let ready = "{phase: Running, conditions: [{type: Ready, status: 'True'}], containerStatuses: [{name: c, ready: true, state: {running: {}}}]}";
    let yaml = deployed(
        "{nodeName: node-1, containers: [{name: c, ports: [{containerPort: 80}]}]}",
        ready,
    );
    let service = |spec: &str| {
        FakeCluster::of(&format!(
            "{yaml}---\nkind: Service\nmetadata: {{name: web}}\nspec: {spec}\n"
        ))
    };
    check(
        &service("{selector: {app: wep}, ports: [{port: 80}]}"),
        "service/default/web",
        "No endpoints: no Pod matches the selector app=wep.",
        r#"kubectl patch service web --type=merge -p '{"spec":{"selector":{"app":"web"}}}'"#,
    );
    check(
        &service("{selector: {app: web}, ports: [{port: 80, targetPort: http}]}"),
        "service/default/web",
        "No endpoints: no container in the Pods has a port named http.",
        r#"kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":80}]'"#,
    );
}

#[test]
fn a_claim_that_waits_for_a_pod_is_no_error() {
    let class = "
kind: StorageClass
metadata: {name: standard}
provisioner: x
volumeBindingMode: WaitForFirstConsumer
---
kind: PersistentVolumeClaim
metadata: {name: data}
spec: ";
    let claim =
        |spec: &str| FakeCluster::of(&format!("{class}{spec}\nstatus: {{phase: Pending}}\n"));
    check(
        &claim("{storageClassName: standard}"),
        "persistentvolumeclaim/default/data",
        "The PVC stays Pending until a Pod uses it (WaitForFirstConsumer). This is normal.",
        "",
    );
    check(
        &claim("{}"),
        "persistentvolumeclaim/default/data",
        "The PVC names no StorageClass, and the cluster has no default.",
        r#"kubectl patch storageclass standard --type=merge -p '{"metadata":{"annotations":{"storageclass.kubernetes.io/is-default-class":"true"}}}'"#,
    );
}

#[test]
fn explains_deletion_blocked_by_a_finalizer() {
    let cluster = FakeCluster::of(
        "
kind: ConfigMap
metadata: {name: kept, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [example.com/lock]}
",
    );
    check(
        &cluster,
        "configmap/default/kept",
        "Deletion is blocked until the finalizer example.com/lock is removed.",
        r#"kubectl patch configmap kept --type=merge -p '{"metadata":{"finalizers":null}}'"#,
    );
}
