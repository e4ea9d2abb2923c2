//! Tests of the volume lifecycle in a whole cluster: provisioning, attaching, mounting, expanding
//! and deleting.

use base::Duration;
use cluster::{Cluster, Command, Config};

const STORAGE: &str = r#"
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: disk.example.com
  annotations:
    csi.orrery.dev/topology-keys: topology.kubernetes.io/zone
    csi.orrery.dev/volumes-per-node: "1"
spec: {attachRequired: true}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: disk.example.com
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  nodeSelector: {topology.kubernetes.io/zone: b}
  containers: [{name: c, image: nginx, volumeMounts: [{name: d, mountPath: /data}]}]
  volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]
"#;

struct World(Cluster);

impl World {
    fn new() -> World {
        let zones = vec!["a".into(), "b".into()];
        let mut cluster = Cluster::new(Config { zones, ..Config::default() });
        cluster.run_for(Duration::secs(10));
        cluster.command(Command::Apply(STORAGE.into()));
        cluster.run_for(Duration::secs(60));
        World(cluster)
    }

    /// Runs a command and returns its output after `seconds`.
    fn type_in(&mut self, line: &str, seconds: i64) -> String {
        self.0.take_printed();
        self.0.command(Command::Terminal(line.into()));
        self.0.run_for(Duration::secs(seconds));
        self.0.take_printed().iter().map(|printed| printed.text.to_string()).collect()
    }

    fn check(&mut self, line: &str, expect: &str) {
        assert_eq!(self.type_in(line, 2).trim_end(), expect, "{line}");
    }
}

const SIZE: &str = "kubectl get pvc data -o jsonpath={.status.phase}/{.status.capacity.storage}";
const ATTACHED: &str = "kubectl get volumeattachments -o jsonpath={.items[*].spec.nodeName}";

#[test]
fn a_volume_is_made_in_the_pods_zone_attached_grown_and_removed() {
    let mut world = World::new();
    world
        .check("kubectl get pod db -o jsonpath={.status.phase}/{.spec.nodeName}", "Running/node-2");
    world.check(ATTACHED, "node-2");
    world.check(SIZE, "Bound/1Gi");
    let patch =
        r#"kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"3Gi"}}}}'"#;
    world.type_in(patch, 20);
    world.check(SIZE, "Bound/3Gi");
    world.type_in("kubectl delete pod db", 60);
    world.check(ATTACHED, "");
    world.type_in("kubectl delete pvc data", 30);
    world.check("kubectl get pv -o jsonpath={.items[*].metadata.name}", "");
}

#[test]
fn a_node_takes_no_more_volumes_than_it_can_attach() {
    let mut world = World::new();
    let second = STORAGE.split("---").skip(2).collect::<Vec<_>>().join("---");
    let second =
        second.replace("name: data", "name: more").replace("claimName: data", "claimName: more");
    world.0.command(Command::Apply(second.replace("name: db", "name: second").into()));
    world.0.run_for(Duration::secs(30));
    let why =
        world.type_in("kubectl get pod second -o jsonpath={.status.conditions[0].message}", 2);
    assert!(why.contains("1 node(s) exceed max volume count"), "{why}");
}

#[test]
fn files_in_a_local_volume_are_counted() {
    let mut cluster = Cluster::new(Config { zones: vec!["b".into()], ..Config::default() });
    let manifest =
        STORAGE.replace("provisioner: disk.example.com", "provisioner: rancher.io/local-path");
    cluster.command(Command::Apply(manifest.into()));
    cluster.run_for(Duration::secs(60));

    let mut world = World(cluster);
    world.check("kubectl exec db -- sh -c 'echo abc > /data/file'", "");
    let volume = world.type_in("kubectl get pvc data -o jsonpath={.spec.volumeName}", 2);
    assert_eq!(world.0.stored_on(volume.trim()), Some(4));
}

#[test]
fn the_binder_owns_the_volume_name_of_a_claim() {
    let mut cluster = Cluster::new(Config { zones: vec!["b".into()], ..Config::default() });
    cluster.command(Command::Apply(STORAGE.into()));
    cluster.run_for(Duration::secs(60));

    let mut world = World(cluster);
    let fields = r#"{.metadata.managedFields[?(@.manager=="kube-controller-manager")].fieldsV1}"#;
    let owned = world
        .type_in(&format!("kubectl get pvc data --show-managed-fields -o jsonpath='{fields}'"), 2);
    assert!(owned.contains("f:volumeName"), "{owned}");
}

#[test]
fn a_read_only_claim_cannot_be_written() {
    let manifests = STORAGE.replace("claimName: data", "claimName: data, readOnly: true");
    let mut cluster = Cluster::new(Config { zones: vec!["b".into()], ..Config::default() });
    cluster.run_for(Duration::secs(10));
    cluster.command(Command::Apply(manifests.as_str().into()));
    cluster.run_for(Duration::secs(60));

    let output = World(cluster).type_in("kubectl exec db -- touch /data/new", 2);
    assert!(output.contains("Read-only file system"), "{output}");
}

#[test]
fn earlier_releases_provision_any_access_mode_and_admit_any_resize() {
    let manifests = STORAGE
        .replace("provisioner: disk.example.com", "provisioner: rancher.io/local-path")
        .replace("ReadWriteOnce", "ReadWriteMany")
        .replace("image: nginx", "image: nginx, resources: {requests: {cpu: 1}}");
    let mut cluster = Cluster::new(Config { zones: vec!["b".into()], ..Config::default() });
    cluster.set_releases(cluster::Releases::only(cluster::Release::R5));
    cluster.command(Command::Apply(manifests.into()));
    cluster.run_for(Duration::secs(60));

    let mut world = World(cluster);
    world.check(SIZE, "Bound/1Gi");
    let patch = r#"{"spec":{"containers":[{"name":"c","resources":{"requests":{"cpu":"99"}}}]}}"#;
    world.check(
        &format!("kubectl patch pod db --subresource resize -p '{patch}'"),
        "pod/db patched",
    );
}

#[test]
fn earlier_releases_ignore_the_os_and_env_files_and_let_a_resize_remove_a_limit() {
    let pod = "---\n{apiVersion: v1, kind: Pod, metadata: {name: old}, spec: {os: {name: windows}, \
        containers: [{name: c, image: nginx, resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}, \
        env: [{name: MODE, valueFrom: {fileKeyRef: {volumeName: absent, path: env, key: MODE}}}]}]}}";
    let mut cluster = Cluster::new(Config::default());
    cluster.set_releases(cluster::Releases::only(cluster::Release::R5));
    cluster.command(Command::Apply(pod.into()));
    cluster.run_for(Duration::secs(60));

    let mut world = World(cluster);
    world.check("kubectl exec old -- sh -c 'echo \"<${MODE-unset}>\"'", "<>");
    let patch = r#"[{"op":"remove","path":"/spec/containers/0/resources/limits"}]"#;
    world.check(
        &format!("kubectl patch pod old --subresource resize --type=json -p '{patch}'"),
        "pod/old patched",
    );
}
