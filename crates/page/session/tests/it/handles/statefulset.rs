//! The handles of the StatefulSet diagram.

use protocol::{HandleKind, Step, View};

use super::Demo;

const CLASS: &str = "echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, \
    provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}' | kubectl apply -f -";
const SET: &str = "echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {\
    selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: \
    [{name: db, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]}}, \
    volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: local, \
    accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}' | kubectl apply -f -";

fn db() -> Demo {
    Demo::new(&[CLASS, SET], View::StatefulSet, Some("statefulset/default/db"))
}

#[test]
fn scaling_down_keeps_the_claim() {
    let mut demo = db();
    let command = demo.press(HandleKind::Replicas(Step::Up), "", "");
    assert_eq!(command, "kubectl scale statefulset/db --replicas=2");
    assert_eq!(demo.get("pods", ".items[*].metadata.name"), "db-0 db-1");

    demo.press(HandleKind::Replicas(Step::Down), "", "");
    assert_eq!(demo.get("pods", ".items[*].metadata.name"), "db-0");
    assert!(demo.drawn_text().contains("PVC retained data-db-1"), "{}", demo.drawn_text());
}

#[test]
fn a_deleted_pod_is_shown_beside_its_replacement() {
    let mut demo = db();
    let delete = |demo: &mut Demo| {
        let command = demo.handle(HandleKind::Delete, "db-0").command("", "default").unwrap();
        assert_eq!(command, "kubectl delete pod db-0");
        demo.run(&command);
        demo.page.pass(1_000);

        let text = demo.drawn_text();
        demo.page.pass(super::SETTLE_MS);
        text
    };

    let text = delete(&mut demo);
    assert!(text.contains("db-0 Deleted db-0") && text.contains("The same volume"), "{text}");
    assert!(!demo.drawn_text().contains("Deleted"));

    // The diagram speaks of data only if there is some.
    demo.run("kubectl exec db-0 -- sh -c 'echo saved > /data/file'");
    let text = delete(&mut demo);
    assert!(text.contains("The data is still here"), "{text}");
    assert_eq!(demo.run("kubectl exec db-0 -- cat /data/file"), "saved");
}
