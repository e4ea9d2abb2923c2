//! Checks that diagrams and Problems reassure only when the cluster bears that out.

use protocol::{Command, Fault, Kind, StatusIcon, Subscription, View};

use crate::handles::Demo;
use crate::panes::PANES;

const WEB: &str = "kubectl create deployment web --image=nginx --replicas=3";

fn apply(kind: &str, name: &str, spec: &str) -> String {
    let object =
        format!("{{apiVersion: v1, kind: {kind}, metadata: {{name: {name}}}, spec: {{{spec}}}}}");
    format!("echo '{object}' | kubectl apply -f -")
}

fn claim(class: &str) -> String {
    let spec = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}";
    apply("PersistentVolumeClaim", "rate-pvc", &format!("storageClassName: {class}, {spec}"))
}

/// Creates the Pod `db`, which mounts the claim, on a node.
fn database(node: &str) -> String {
    let spec = "volumes: [{name: rate, persistentVolumeClaim: {claimName: rate-pvc}}], \
        containers: [{name: db, image: nginx, volumeMounts: [{name: rate, mountPath: /data}]}]";
    apply("Pod", "db", &format!("nodeSelector: {{kubernetes.io/hostname: {node}}}, {spec}"))
}

/// Checks that the diagram or its summary has each of `present`, and none of `absent`.
#[track_caller]
fn check(demo: &Demo, present: &[&str], absent: &[&str]) {
    let text = format!("{} {}", demo.summary().text, demo.drawn_text());
    assert!(present.iter().all(|phrase| text.contains(phrase)), "{text}");
    assert!(!absent.iter().any(|phrase| text.contains(phrase)), "{text}");
}

#[track_caller]
fn check_layout(demo: &Demo, view: View) {
    let errors = PANES.map(|pane| pane.errors(view, &demo.page.boards[&view])).concat();
    assert!(errors.is_empty(), "{errors:#?}");
}

#[test]
fn a_host_path_leaves_its_files_on_the_old_node() {
    let spec = "storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, \
        hostPath: {path: /mnt/db}";
    let volume = apply("PersistentVolume", "disk", spec);
    let mut demo =
        Demo::new(&[&volume, &claim("manual"), &database("node-1")], View::Storage, None);
    demo.run("kubectl exec db -- touch /data/orders");
    let move_to = |demo: &mut Demo, node| {
        demo.run(&format!("kubectl delete pod db && {}", database(node)));
        demo.page.pass(15_000);
    };

    move_to(&mut demo, "node-1");
    check(&demo, &["Outlived the Pod"], &["Left on"]);
    assert!(demo.page.problems.is_all_clear());

    move_to(&mut demo, "node-2");
    check(
        &demo,
        &["has files on another node", "Left on node-1", "node-2"],
        &["Outlived", "Volume and disk"],
    );
    check_layout(&demo, View::Storage);
    assert_eq!(demo.page.problems.problems[0].title, "Files left on another node");

    let board = diagram::symptoms_only(View::Storage, &demo.page.boards[&View::Storage]);
    let whole = demo.page.boards.insert(View::Storage, board).unwrap();
    check(&demo, &["No files"], &["node-1", "Volume and disk"]);
    demo.page.boards.insert(View::Storage, whole);

    move_to(&mut demo, "node-1");
    assert!(demo.page.problems.is_all_clear());
}

#[test]
fn lost_files_are_gone_from_the_node() {
    let class = "echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, \
        provisioner: rancher.io/local-path}' | kubectl apply -f -";
    let find = "ssh node-1 sudo find /var -name orders";
    let mut demo = Demo::new(&[class, &claim("local"), &database("node-1")], View::Storage, None);
    demo.run("kubectl wait --for=condition=Ready pod/db && kubectl exec db -- touch /data/orders");
    assert!(demo.run(find).ends_with("/orders"));

    demo.run("kubectl delete pod/db pvc/rate-pvc");
    demo.page.pass(5_000);
    check(&demo, &["Files lost"], &[]);
    assert_eq!(demo.run(find), "");
}

#[test]
fn a_pods_claim_has_its_own_name() {
    let demo = Demo::new(&[&database("node-1")], View::Pod, Some("pod/default/db"));
    assert!(demo.drawn_text().contains("rate-pvc"));
}

#[test]
fn a_node_without_power_shows_its_last_report_and_both_timers() {
    let mut demo = Demo::new(&[WEB], View::Cluster, None);
    demo.page.show(vec![
        Subscription::new(View::Cluster, None),
        Subscription::new(View::Deployment, Some("deployment/default/web".into())),
    ]);
    check(&demo, &["Cordon"], &["Off", "Last seen"]);

    demo.page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));
    demo.page.pass(2_000);
    check(
        &demo,
        &["node-2 has no power", "last seen Ready", "Last seen Running", "NotReady in"],
        &[],
    );
    assert!(demo.page.boards[&View::Deployment].answer.text.starts_with("node-2 has no power"));

    demo.page.pass(60_000);
    check(&demo, &["Off, NotReady", "NotReady after 50 s", "Eviction in 4:"], &["not ready"]);
    check_layout(&demo, View::Cluster);

    demo.page.pass(300_000);
    check(&demo, &["NotReady after 50 s", "Eviction 5:00 later"], &[]);
}

#[test]
fn the_eviction_timer_follows_the_pods_toleration_and_ends_with_the_fault() {
    let spec = "nodeName: node-2, containers: [{name: web, image: nginx}], tolerations: \
        [{operator: Exists, effect: NoExecute, tolerationSeconds: 600}]";
    let mut demo = Demo::new(&[&apply("Pod", "web", spec)], View::AllNodes, None);
    demo.run("kubectl cordon node-2 && kubectl delete pods -n kube-system --field-selector spec.nodeName=node-2");
    demo.page.send(Command::Fault(Fault::NodeOff("node/node-2".into())));
    demo.page.pass(60_000);
    check(&demo, &["Eviction in 9:"], &[]);

    demo.page.send(Command::Fault(Fault::NodeOn("node/node-2".into())));
    demo.page.pass(30_000);
    check(&demo, &["Uncordon"], &["Eviction", "Last seen", "No power"]);
}

#[test]
fn there_is_no_all_clear_while_a_service_has_no_endpoints() {
    let mut demo = Demo::new(&[], View::Service, Some("service/default/web"));
    demo.run(&format!("{WEB} && kubectl expose deployment web --port=80"));
    for _ in 0..150 {
        demo.page.pass(100);
        let problems = &demo.page.problems;
        assert_eq!(problems.total, 0);
        assert!(!problems.is_all_clear() || demo.summary().mark != StatusIcon::Failed);
    }
    assert!(demo.page.problems.is_all_clear());
    assert_eq!(demo.summary().mark, StatusIcon::Ready);
}

#[test]
fn hiding_the_cause_leaves_the_failed_request() {
    let expose = "kubectl expose deployment web --port=8080";
    let client = "kubectl run client --image=nginx";
    let mut demo = Demo::new(&[WEB, expose, client], View::Service, Some("service/default/web"));
    let address = demo.get("service web", ".spec.clusterIP");
    demo.page.run(&format!("kubectl exec client -- curl {address}:8080"));
    demo.page.pass(1_000);

    let board = diagram::symptoms_only(View::Service, &demo.page.boards[&View::Service]);
    demo.page.boards.insert(View::Service, board);
    check(&demo, &["1 failed"], &["1 request", "listen", "efused"]);
}

#[test]
fn rbac_names_a_request_that_is_allowed() {
    let role = "kubectl create clusterrole recorder --verb=create --resource=events";
    let binding = "kubectl create clusterrolebinding recorder --clusterrole=recorder --user=bot";
    let mut demo = Demo::new(&[role, binding], View::Rbac, None);

    check(&demo, &["bot can create events in the whole cluster.", "may write events"], &[]);
    assert_eq!(demo.run("kubectl auth can-i create events -A --as=bot"), "yes");
    assert!(demo.summary().help.is_empty());
}

#[test]
fn a_cron_job_that_has_not_run_has_no_failing_calls() {
    let commands = [
        "kubectl create service clusterip api --tcp=80",
        "kubectl create cronjob report --image=busybox --schedule='0 0 1 7 *'",
        "kubectl set env cronjob/report API_URL=http://api",
    ];
    check(&Demo::new(&commands, View::Application, None), &["Not run yet"], &["failing"]);
}

#[test]
fn a_pod_that_completes_never_looks_like_a_failure() {
    let mut demo = Demo::new(&[], View::Job, Some("job/default/once"));
    demo.run("kubectl create job once --image=busybox -- sleep 1");
    for _ in 0..150 {
        demo.page.pass(100);
        for pod in demo.page.boards[&View::Job].items().filter(|item| item.kind == Kind::Pod) {
            assert!(
                !matches!(pod.state.mark, StatusIcon::CrashLoop | StatusIcon::NotReady),
                "{pod:?}"
            );
        }
    }
    check(&demo, &["once is complete"], &[]);
}

#[test]
fn a_deployments_summary_agrees_with_its_count_in_every_frame() {
    let mut demo = Demo::new(&[WEB], View::Deployment, Some("deployment/default/web"));
    demo.page.start("kubectl delete pod -l app=web --wait=false");
    for _ in 0..200 {
        demo.page.pass(20);
        let is_complete = demo.drawn_text().contains("3 of 3 ready");
        assert_eq!(demo.summary().text.starts_with("All 3"), is_complete);
    }
}

#[test]
fn a_pod_that_does_not_run_uses_no_values() {
    let spec = "containers: [{name: web, image: ngnix, envFrom: [{configMapRef: {name: app}}]}]";
    let commands = ["kubectl create configmap app --from-literal=A=1", &apply("Pod", "web", spec)];
    let demo = Demo::new(&commands, View::ConfigMap, Some("configmap/default/app"));
    check(&demo, &["Pod web can't pull its image"], &["current values"]);
}
