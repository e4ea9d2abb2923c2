//! Claims, autoscalers and deletions.

use cluster::Provider;

use crate::{after, after_on, deployment};

fn claim(spec: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: data}}, \
         spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}, {spec}}}}}"
    )
}

#[test]
fn a_claim_that_waits_for_a_pod_is_no_problem() {
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: late}, \
        provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}";
    let case = after(&[class, &claim("storageClassName: late")]);
    case.check("pvc/data", "", "volumeBindingMode", "").lists(&[]);
}

#[test]
fn a_claim_without_a_storage_class() {
    let case = after(&[&claim("storageClassName: fast")]);
    case.check("pvc/data", "StorageClass fast doesn't exist.", "storageClassName", "");

    let case = after(&["kubectl delete storageclass --all", &claim("")]);
    case.check("pvc/data", "the cluster has no default.", "storageClassName", "");
}

#[test]
fn a_claim_that_its_provisioner_refuses() {
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, \
        provisioner: rancher.io/local-path}";
    let shared = claim("storageClassName: local").replace("ReadWriteOnce", "ReadWriteMany");
    after(&[class, &shared]).check("pvc/data", "can't provide ReadWriteMany", "accessModes", "");

    let raw = claim("storageClassName: local, volumeMode: Block");
    after(&[class, &raw]).check("pvc/data", "creates directories", "volumeMode", "");
}

#[test]
fn a_finalizer() {
    let held =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, finalizers: [example.com/lock]}}";
    let case = after(&[held, "kubectl delete configmap kept --wait=false"]);
    let text = "Deletion is blocked until the finalizer example.com/lock is removed.";
    case.check(
        "configmap/kept",
        text,
        "metadata.finalizers",
        r#"{"metadata":{"finalizers":null}}"#,
    );
}

#[test]
fn an_autoscaler_without_a_request() {
    let autoscale = "kubectl autoscale deployment web --max=4 --cpu=50%";
    let case = after(&[&deployment("web", "image: nginx", ""), autoscale]);
    case.check("hpa/web", "a container has no cpu request.", "requests.cpu", "--requests=cpu=100m");
}

#[test]
fn a_daemon_set_whose_pods_are_refused() {
    let case = after(&[
        "kubectl label namespace default pod-security.kubernetes.io/enforce=baseline",
        &deployment("agent", "image: nginx", "hostNetwork: true")
            .replace("Deployment", "DaemonSet"),
    ]);
    case.check("daemonset/agent", "Pod Security level", "pod-security.kubernetes.io/enforce]", "");
}

fn volume(name: &str, size: &str, spec: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: PersistentVolume, metadata: {{name: {name}}}, spec: {{\
         accessModes: [ReadWriteOnce], capacity: {{storage: {size}}}, hostPath: {{path: /{name}}}, {spec}}}}}"
    )
}

#[test]
fn a_volume_that_a_smaller_claim_took() {
    let class = "storageClassName: manual";
    let small_claim = claim(class).replace("name: data", "name: early").replace("1Gi", "1Mi");
    let case = after(&[
        &volume("large", "1Gi", class),
        &small_claim,
        &volume("small", "1Mi", class),
        &claim(class),
    ]);
    case.check(
        "pvc/data",
        "large would fit the PVC, but PVC early has it.",
        "requests.storage",
        "",
    );
}

#[test]
fn a_volume_without_the_class_of_the_claim() {
    let case = after(&[&volume("disk", "1Gi", ""), &claim("storageClassName: manual")]);
    case.check("pvc/data", r#"its storageClassName is "" and"#, "storageClassName", "");
}

#[test]
fn a_volume_of_another_class_that_the_claim_names() {
    let named = claim("storageClassName: manual, volumeName: disk");
    let case = after(&[&volume("disk", "1Gi", ""), &named]);
    case.check("pvc/data", r#"its storageClassName is "" and"#, "storageClassName", "");
}

#[test]
fn a_volume_that_the_binder_would_not_take_in_any_class() {
    for spec in ["claimRef: {namespace: default, name: other}", "volumeAttributesClassName: fast"] {
        let case = after(&[&volume("disk", "1Gi", spec), &claim("storageClassName: manual")]);
        case.check("pvc/data", "StorageClass manual doesn't exist.", "storageClassName", "");
    }
}

/// Checks the explanation for an HPA whose target is `web` with this API version and kind.
fn check_target(api_version: &str, kind: &str, text: &str, field: &str) {
    let autoscaler = format!(
        "{{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {{name: web}}, \
         spec: {{maxReplicas: 2, scaleTargetRef: {{apiVersion: {api_version}, kind: {kind}, name: web}}}}}}"
    );
    let web =
        deployment("web", "image: nginx, command: [missing], resources: {requests: {cpu: 1m}}", "");
    after(&[&web, &autoscaler]).check("hpa/web", text, field, "");
}

#[test]
fn an_autoscaler_for_the_wrong_kind() {
    for kind in ["StatefulSet", "deployment"] {
        check_target("apps/v1", kind, "Did you mean Deployment web?", "spec.scaleTargetRef");
    }
}

#[test]
fn an_autoscaler_for_the_wrong_group() {
    check_target("extensions/v1beta1", "Deployment", r#"in group "extensions""#, "scaleTargetRef");
}

#[test]
fn an_autoscaler_finds_its_target_in_any_version() {
    check_target("apps/v1beta1", "Deployment", "can't find the executable", "command");
}

#[test]
fn a_daemon_set_blames_only_a_taint_that_keeps_its_pods_away() {
    let case = after(&[
        "kubectl taint nodes --all busy=yes:PreferNoSchedule",
        "kubectl taint nodes --all reserved=db:NoSchedule",
        "kubectl taint nodes --all old=yes:PreferNoSchedule",
        &deployment("agent", "image: nginx", "").replace("Deployment", "DaemonSet"),
    ]);
    case.check("daemonset/agent", "aren't eligible", "spec.taints[reserved]", "");
}

#[test]
fn an_autoscaler_whose_pods_fail() {
    let web =
        deployment("web", "image: nginx, command: [missing], resources: {requests: {cpu: 1m}}", "");
    let case = after(&[&web, "kubectl autoscale deployment web --max=4 --cpu=50%"]);
    case.check("hpa/web", "can't find the executable", "command", "");
}

#[test]
fn two_servers_on_one_port() {
    let case = after(&[&deployment("web", "image: nginx}, {name: second, image: nginx", "")]);
    case.check("deployment/web", "already listens on its port 80.", "containers[second]", "");
}

#[test]
fn an_autoscaler_whose_target_selects_another_workloads_pods() {
    let requests = "image: nginx, resources: {requests: {cpu: 100m}}";
    let web = deployment("web", requests, "")
        .replace("matchLabels: {app: web}", "matchLabels: {part-of: shop}");
    let autoscale = "kubectl autoscale deployment web --max=4 --cpu=50%";

    for other in ["image: nginx", requests] {
        let case = after(&[&web, &deployment("metrics", other, ""), autoscale]);
        case.check(
            "hpa/web",
            "also matches the Pods of Deployment metrics",
            "web spec.selector",
            "",
        );
    }
}

#[test]
fn a_data_directory_with_lost_and_found() {
    let class = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, \
        provisioner: ebs.csi.aws.com}";
    let database = deployment(
        "db",
        "image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: a}], \
         volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]",
        "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]",
    );

    let case = after_on(Provider::Aws, &[class, &claim("storageClassName: disk"), &database]);
    case.check("deployment/db", "is the root of a volume", "volumeMounts[data].subPath", "");
}
