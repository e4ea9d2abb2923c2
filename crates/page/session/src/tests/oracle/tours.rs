//! Fixed sequences of operations that lead to the states which random ones rarely reach.

use std::collections::BTreeSet;

use base::Duration;
use cluster::ComponentKind::{ApiServer, ControllerManager, Etcd, KubeProxy};
use cluster::{Command, Fault};
use protocol::View;

use super::judge;
use super::live_page::LivePage;
use super::report::Report;

const BARE: &str = "{nodes: 2, provider: none, addons: []}";
const WITH_DNS: &str = "{nodes: 2, provider: none, addons: [dns]}";
const WEB: &str = "kubectl create deployment web --image=nginx:1.27 --replicas=2; \
                   kubectl expose deployment web --port=80";
const CLIENT: &str = r#"kubectl run client --image=curlimages/curl --overrides='{"spec":{"nodeName":"node-1"}}' --command -- sleep infinity"#;

/// The longest time between two states. A recorded step is the summary for only a little longer.
const LOOK_EVERY: Duration = Duration::secs(2);

/// A command, and the seconds until the next one.
type Step = (Command, i64);

fn run(line: &str, seconds: i64) -> Step {
    (Command::Terminal(line.into()), seconds)
}

fn inject(fault: Fault, seconds: i64) -> Step {
    (Command::Fault(fault), seconds)
}

/// Creates a Pod. `container` and `spec` are further fields, in YAML.
fn pod(name: &str, container: &str, spec: &str, seconds: i64) -> Step {
    let manifest = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: \
         {{containers: [{{name: app, image: 'nginx:1.27', {container}}}], {spec}}}}}"
    );
    (Command::Apply(manifest.into()), seconds)
}

fn patch_web(spec: &str, seconds: i64) -> Step {
    run(&format!(r#"kubectl patch service web -p '{{"spec":{spec}}}'"#), seconds)
}

fn curl(arguments: &str) -> Step {
    run(&format!("kubectl exec client -- curl -s -m 1 {arguments}"), 2)
}

/// Judges one diagram after each event, and checks that it has shown each of `wanted`.
#[track_caller]
fn check(cluster: &str, view: View, focus: Option<&str>, steps: Vec<Step>, wanted: &str) {
    let mut page = LivePage::open(
        format!(
            "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {{name: tour}}\ncluster: {cluster}\n"
        ),
        &[view],
    );
    page.skip(Duration::secs(20));
    if let Some(focus) = focus {
        page.focus(focus, |_| true);
    }

    let mut report = Report::default();
    let mut shown = BTreeSet::new();
    for (command, seconds) in steps {
        let description = format!("  after {command:?}\n");
        page.run.cluster_mut().command(command);

        let until = page.run.now() + Duration::secs(seconds);
        while page.run.now() < until {
            page.advance(until.min(page.run.now() + LOOK_EVERY));
            let statements = judge(&mut page);
            shown.extend(statements.iter().map(|statement| statement.id.clone()));
            report.add(statements, || description.clone());
        }
    }

    report.assert_true();
    let is_missing = |id: &&str| !shown.contains(&format!("summary-{id}"));
    let missing: Vec<&str> = wanted.split_whitespace().filter(is_missing).collect();
    assert!(missing.is_empty(), "{missing:?} aren't among {shown:?}");
}

#[test]
fn the_api_server_accepts_and_rejects() {
    let steps = [
        "kubectl run web --image=nginx:1.27",
        "kubectl get pods",
        "kubectl get pods --as=jane",
        "kubectl create configmap trial --dry-run=server",
        "kubectl create rolebinding a --clusterrole=admin --user=ann",
        "kubectl create rolebinding b --clusterrole=cluster-admin --user=ann --as=ann",
        "kubectl delete pod none",
    ];
    let wanted = "apiserver-mutated apiserver-read apiserver-rejected apiserver-dry-run \
                  apiserver-passed apiserver-check apiserver-failed";
    check(BARE, View::ApiServer, None, steps.map(|line| run(line, 1)).into(), wanted);
}

#[test]
fn etcd_loses_its_leader_and_its_quorum() {
    let unplug = |member| inject(Fault::Unplug(Etcd(member), "".into()), 5);
    let plug = |member| inject(Fault::Plug(Etcd(member), "".into()), 5);
    let mut steps = vec![run("kubectl create configmap a", 1)];
    steps.extend((1..=3).flat_map(|member| [unplug(member), plug(member)]));
    steps.extend([unplug(1), run("kubectl create configmap b", 1), unplug(2)]);
    steps.push(run("kubectl create configmap c", 40));

    let wanted = "etcd-committed etcd-election etcd-no-quorum etcd-failed";
    check("{nodes: 1, provider: none, addons: [], etcd: 3}", View::Etcd, None, steps, wanted);
}

#[test]
fn the_api_server_outlives_etcd() {
    const CLUSTER: &str = "{nodes: 1, provider: none, addons: [], controlPlane: node}";
    let steps = || vec![run("ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /tmp/", 40)];

    check(CLUSTER, View::Etcd, None, steps(), "etcd-stopped");
    for view in [View::ApiServer, View::Controllers, View::Scheduler, View::Kubelet] {
        check(CLUSTER, view, None, steps(), "component-outage");
    }
}

#[test]
fn the_scheduler_preempts() {
    let large = "resources: {requests: {cpu: 3}}";
    let steps = vec![
        pod("first", large, "", 4),
        pod("second", large, "", 4),
        run("kubectl create priorityclass high --value=9", 1),
        pod("urgent", large, "priorityClassName: high", 8),
        pod("late", large, "", 4),
        run("kubectl delete pod late", 4),
    ];
    let wanted =
        "scheduler-tie scheduler-only scheduler-preempted scheduler-nominee scheduler-none";
    check(BARE, View::Scheduler, None, steps, wanted);
}

#[test]
fn a_pod_gets_no_scheduling_cycle() {
    let specs = ["schedulingGates: [{name: a}]", "schedulerName: other", "nodeName: node-1"];
    let steps = specs.map(|spec| [pod("web", "", spec, 1), run("kubectl delete pod web --now", 4)]);
    let wanted = "scheduler-gated scheduler-other-scheduler scheduler-node-name";
    check(BARE, View::Scheduler, Some("pod/default/web"), steps.concat(), wanted);
}

#[test]
fn the_cloud_creates_and_deletes_load_balancers() {
    let steps = || {
        vec![
            run(WEB, 5),
            patch_web(r#"{"type":"LoadBalancer"}"#, 150),
            patch_web(r#"{"ports":[{"port":80,"name":"http"}]}"#, 5),
            run(
                "kubectl label node --all node.kubernetes.io/exclude-from-external-load-balancers=",
                5,
            ),
            inject(Fault::CutCloud, 1),
            patch_web(r#"{"type":"ClusterIP"}"#, 2),
            inject(Fault::MendCloud, 30),
        ]
    };
    let wanted = "cloud-created cloud-ensured cloud-targets cloud-stalled cloud-deleted";
    check("{nodes: 1, provider: aws, addons: []}", View::Cloud, None, steps(), wanted);

    let wanted = "cloud-not-ready cloud-address";
    check("{nodes: 1, provider: digitalocean, addons: []}", View::Cloud, None, steps(), wanted);
}

#[test]
fn the_kubelet_fails_at_each_step() {
    let pods = [
        ("", "initContainers: [{name: init, image: 'nginx:1.27', command: [sleep, '3']}]"),
        (
            "volumeMounts: [{name: a, mountPath: /a}]",
            "volumes: [{name: a, secret: {secretName: a}}]",
        ),
        ("envFrom: [{configMapRef: {name: none}}]", ""),
        ("command: [sh, -c, 'exit 3']", "restartPolicy: Never"),
        ("resources: {requests: {cpu: 99}}", "nodeName: node-1"),
        ("command: [sleep, '99'], livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 2}", ""),
    ];
    let steps = pods.map(|(container, spec)| {
        [pod("web", container, spec, 15), run("kubectl delete pod web --now", 6)]
    });
    let wanted = "kubelet-awaits-init kubelet-mount-failed kubelet-start-failed kubelet-probe-kill \
                  kubelet-exited kubelet-pod-failed";
    check(BARE, View::Kubelet, Some("pod/default/web"), steps.concat(), wanted);
}

#[test]
fn a_partitioned_node_keeps_a_deleted_pod() {
    let steps = vec![
        pod("web", "", "nodeName: node-2", 10),
        inject(Fault::CutLink("node-2".into()), 5),
        run("kubectl delete pod web --force --grace-period=0", 20),
        inject(Fault::MendLink("node-2".into()), 20),
    ];
    check(BARE, View::Kubelet, Some("node/node-2"), steps, "component-outage kubelet-orphan");
}

/// Returns requests that a Service's rules treat in every way.
fn requests() -> Vec<Step> {
    let proxy = |fault: fn(_, _) -> Fault| inject(fault(KubeProxy, "node-1".into()), 2);
    let scale = |count: u8| run(&format!("kubectl scale deployment web --replicas={count}"), 8);
    vec![
        run(WEB, 1),
        run(CLIENT, 15),
        curl("web web"),
        curl("web:81"),
        patch_web(r#"{"sessionAffinity":"ClientIP"}"#, 3),
        curl("web"),
        curl("web"),
        patch_web(r#"{"sessionAffinity":"None","internalTrafficPolicy":"Local"}"#, 3),
        curl("web"),
        run("kubectl cordon node-1; kubectl rollout restart deployment web", 15),
        curl("web"),
        patch_web(r#"{"internalTrafficPolicy":"Cluster"}"#, 3),
        curl("web"),
        proxy(Fault::Unplug),
        scale(0),
        curl("web"),
        proxy(Fault::Plug),
        curl("web"),
        proxy(Fault::Unplug),
        scale(1),
        curl("web"),
    ]
}

#[test]
fn kube_proxy_routes_in_every_way() {
    let wanted = "proxy-tracked proxy-unmatched proxy-affinity proxy-picked-local proxy-dropped-local \
                  proxy-outdated proxy-stale-rule proxy-rejected proxy-stale-reject";
    check(WITH_DNS, View::KubeProxy, Some("service/default/web"), requests(), wanted);
}

#[test]
fn a_request_takes_every_path() {
    check(WITH_DNS, View::RequestPath, None, requests(), "path-service path-failed path-changed");

    let steps = vec![
        run(WEB, 1),
        run("kubectl create ingress web --class=nginx --rule='shop.example/*=web:80'", 70),
        run("curl -s shop.example", 2),
        run("curl -s shop.example/missing", 2),
        run("kubectl port-forward service/web 8080:80 & sleep 1; curl -s localhost:8080", 3),
        run(
            "kubectl annotate ingress web nginx.ingress.kubernetes.io/permanent-redirect=http://a",
            5,
        ),
        run("curl -s shop.example", 2),
    ];
    let cluster = "{nodes: 1, provider: none, addons: [dns, ingress]}";
    check(cluster, View::RequestPath, None, steps, "path-ingress path-forwarded path-controller");
}

#[test]
fn requests_reach_a_pod_that_has_stopped() {
    let send =
        "kubectl exec client -- sh -c 'for i in $(seq 60); do curl -s -m 1 web & sleep 0.1; done'";
    let steps = vec![
        run(WEB, 1),
        run(CLIENT, 40),
        run(&format!("{send} & sleep 1; kubectl rollout restart deployment web"), 12),
    ];
    check(WITH_DNS, View::PodTimeline, Some("service/default/web"), steps, "timeline-late");
}

#[test]
fn a_restarted_kubelet_watches_no_pod_until_it_has_received_it() {
    let steps = vec![
        pod("web", "", "nodeName: node-1", 10),
        inject(Fault::Unplug(ApiServer, "".into()), 1),
        run("ssh node-1 sudo systemctl stop kubelet", 1),
        run("ssh node-1 sudo systemctl start kubelet", 5),
        inject(Fault::Plug(ApiServer, "".into()), 5),
    ];
    check(BARE, View::Kubelet, Some("node/node-1"), steps, "kubelet-awaits-pod");
}

#[test]
fn a_daemon_set_has_its_pods_before_its_status_says_so() {
    let manifest = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: \
                    {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, \
                    spec: {containers: [{name: app, image: 'nginx:1.27'}]}}}}";
    let steps = vec![
        run("kubectl create quota pods --hard=pods=1", 2),
        (Command::Apply(manifest.into()), 45),
        run("kubectl delete quota pods", 90),
    ];
    check(BARE, View::Cluster, None, steps, "problem cluster-settled");
}

#[test]
fn a_dead_endpoint_admits_no_client_that_a_policy_denies() {
    let policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: all}, \
                  spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {run: z}}}]}]}}";
    let clients = r#"for name in a b c d z; do kubectl run $name --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'; done"#;
    let steps = vec![
        (Command::Apply(policy.into()), 1),
        run(WEB, 10),
        run(clients, 10),
        inject(Fault::NodeOff("node-2".into()), 5),
        inject(Fault::NodeOn("node-2".into()), 20),
    ];
    check(
        BARE,
        View::Service,
        Some("service/default/web"),
        steps,
        "service-failing service-routes",
    );
}

#[test]
fn a_service_has_a_ready_pod_before_it_has_an_endpoint() {
    let steps = vec![
        run("kubectl run a --image=ngnix:1.27 -l app=web; kubectl expose pod a --port=80", 1),
        run(CLIENT, 30),
        inject(Fault::Unplug(ControllerManager, "".into()), 1),
        run("kubectl run b --image=nginx:1.27 -l app=web", 15),
        curl("a"),
    ];
    check(WITH_DNS, View::RequestPath, None, steps, "path-failed");
}

#[test]
fn a_pod_that_has_ended_gives_way_to_the_next_of_its_name() {
    let create =
        r#"kubectl run db --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'"#;
    let steps = vec![run(create, 20), run(&format!("kubectl delete pod db; {create}"), 10)];
    check(BARE, View::Kubelet, None, steps, "kubelet-steady");
}

#[test]
fn a_peer_in_another_namespace_loses_its_power() {
    let steps = vec![
        pod("tools", "", "nodeName: node-2", 1),
        run("kubectl create namespace other; sleep 1; kubectl run web -n other --image=nginx", 20),
        inject(Fault::NodeOff("node-2".into()), 5),
    ];
    check(BARE, View::NetworkPolicies, Some("namespace/other"), steps, "problem-node");
}

#[test]
fn a_run_that_a_later_one_has_overtaken_waits_under_no_schedule() {
    let forbid = r#"kubectl patch cronjob slow -p '{"spec":{"concurrencyPolicy":"Forbid"}}'"#;
    let steps = vec![
        run("kubectl create cronjob slow --image=busybox --schedule='* * * * *' -- sleep 130", 1),
        run(forbid, 190),
        run(r#"kubectl patch cronjob slow -p '{"spec":{"schedule":"*/2 * * * *"}}'"#, 5),
    ];
    check(BARE, View::CronJob, None, steps, "cronjob-waiting cronjob-skipped");
}

#[test]
fn an_ingress_of_another_class_loses_no_requests() {
    let create = |name: &str, class: &str| {
        let rule = "--rule='shop.example/*=web:80'";
        run(&format!("kubectl create ingress {name} --class={class} {rule}"), 10)
    };
    let steps = vec![run(WEB, 40), create("older", "other"), create("newer", "nginx")];
    let cluster = "{nodes: 1, provider: none, addons: [dns, ingress]}";
    check(cluster, View::Cluster, None, steps, "problem");
}

#[test]
fn customers_follow_the_shop_through_its_failures() {
    let customers = r#"kubectl create namespace street; kubectl run customers -n street --image=busybox:1.36 --overrides='{"spec":{"nodeName":"node-1"}}' --env=WEB=$(kubectl get service web -o jsonpath='{.spec.clusterIP}') -- sh -c 'while true; do wget -q -T 2 -O /dev/null $WEB; sleep 1; done'"#;
    let steps = vec![
        run(WEB, 15),
        run(customers, 15),
        inject(Fault::NodeOff("node-2".into()), 60),
        inject(Fault::NodeOn("node-2".into()), 20),
        run("kubectl scale deployment web --replicas=0", 10),
        run("kubectl delete service web", 8),
    ];
    check(BARE, View::Shop, Some("service/default/web"), steps, "shop-ready");
}

#[test]
fn a_recreated_deployment_does_not_count_the_pods_of_its_predecessor() {
    for view in [View::Application, View::Namespace, View::Deployment, View::Cluster] {
        let steps = vec![
            run(WEB, 10),
            inject(Fault::Unplug(ControllerManager, "".into()), 1),
            run("kubectl delete deployment web --wait=false", 1),
            run("kubectl create deployment web --image=nginx:1.27", 4),
        ];
        check(BARE, view, Some("deployment/default/web"), steps, "");
    }
}

#[test]
fn a_pod_with_the_labels_of_a_deployment_has_its_own_row_in_the_matrix() {
    let policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, \
                  spec: {podSelector: {matchLabels: {app: web}}}}";
    let steps = vec![
        (Command::Apply(policy.into()), 1),
        run(WEB, 10),
        run("kubectl run stray --image=nginx:1.27 --labels=app=web", 10),
    ];
    check(BARE, View::NetworkPolicies, None, steps, "policies-denied");
}
