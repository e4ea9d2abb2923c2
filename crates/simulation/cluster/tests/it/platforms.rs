//! Tests the platform presets: names, storage, and the ways in from the user's machine.

use cluster::{Components, Config, Provider};

use crate::terminal::Terminal;

/// Runs a Pod with a claim that has this `storageClassName` field.
fn use_claim(name: &str, class: &str) -> String {
    format!(
        "kubectl apply -f - <<EOF && kubectl wait --for=condition=Ready pod/{name} --timeout=1m
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: {name}}}
spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Gi}}}}, {class}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  containers: [{{name: app, image: nginx, volumeMounts: [{{name: data, mountPath: /data}}]}}]
  volumes: [{{name: data, persistentVolumeClaim: {{claimName: {name}}}}}]
EOF"
    )
}

#[track_caller]
fn check(platform: &str, workers: usize, context: &str, nodes: &str, class: &str) {
    let mut terminal = Terminal::on(platform, workers);
    terminal.prints("kubectl config current-context", context);
    terminal.has_nodes(nodes);
    terminal.prints("kubectl get storageclass | grep -F '(default)' | cut -d' ' -f1", class);
    terminal.succeeds(&use_claim("data", ""), "condition met");
}

#[test]
fn each_platform_has_its_names_and_one_default_class() {
    check("minikube", 1, "minikube", "minikube minikube-m02", "standard");
    check("kind", 2, "kind-kind", "kind-control-plane kind-worker kind-worker2", "standard");
    check("k3d", 0, "k3d-k3s-default", "k3d-k3s-default-server-0", "local-path");
    check("docker-desktop", 0, "docker-desktop", "docker-desktop", "hostpath");
    check("kubeadm", 1, "kubernetes-admin@kubernetes", "node1 node2", "standard");
    check("digitalocean", 1, "do-nyc3-orrery", "pool-workers-47001", "do-block-storage");

    let context = "arn:aws:eks:us-east-1:111122223333:cluster/orrery";
    check("aws", 1, context, "ip-172-18-0-11.ec2.internal", "gp3");
}

#[test]
fn aws_provisions_gp2_and_routes_external_addresses() {
    let mut terminal = Terminal::new(Config { provider: Provider::Aws, ..Config::default() });
    terminal.succeeds(&use_claim("data", "storageClassName: gp2"), "condition met");

    terminal.start_web();
    terminal.reaches("198.19.0.2:30080");
    terminal.reaches("ec2-198-19-0-1.compute-1.amazonaws.com:30080");
    terminal.succeeds("kubectl exec data -- curl -sS 198.19.0.3:30080", "Welcome to nginx");
    terminal.is_refused("localhost:30080");
}

#[test]
fn docker_desktop_publishes_services_on_localhost() {
    let mut terminal = Terminal::on("docker-desktop", 0);
    terminal.start_web();
    terminal.reaches("localhost:30080");
    terminal.reaches("127.0.0.1:8090");

    let addresses = "sleep 2; kubectl get services --no-headers | awk '/LoadB/ {print $1, $4}'";
    terminal.succeeds("kubectl expose pod web --name=late --type=LoadBalancer --port=8090", "");
    terminal.prints(addresses, "late <pending> web localhost");
    terminal.succeeds("kubectl delete service web", "");
    terminal.prints(addresses, "late localhost");
}

#[test]
fn the_terminal_of_kubeadm_is_on_a_node() {
    let mut terminal = Terminal::on("kubeadm", 1);
    terminal.start_web();
    terminal.reaches("localhost:30080");
    terminal.reaches("node2:30080");

    let pod_ip = "$(kubectl get pod web -o jsonpath={.status.podIP})";
    terminal.prints(&format!("curl -s -o /dev/null -w '%{{http_code}}' {pod_ip}"), "200");
    terminal.succeeds(
        "kubectl --as=system:anonymous -n kube-public get cm cluster-info -o yaml",
        ":6443",
    );
}

#[test]
fn the_hosts_file_names_nodes_and_localhost() {
    let parts = Components { ingress: true, ..Components::ALL };
    let mut terminal = Terminal::new(Config { nodes: 2, parts, ..Config::default() });
    terminal.start_web();
    terminal.is_refused("localhost:30080");

    terminal.succeeds("kubectl create ingress web --rule=shop.lan/=web:8090; sleep 20", "");
    terminal.succeeds("echo '172.18.0.12 docs.lan' | sudo tee -a /etc/hosts", "");
    terminal.succeeds("sudo sh -c 'echo 127.0.0.1 shop.lan other.lan >> /etc/hosts'", "");
    terminal.reaches("docs.lan:30080");
    terminal.reaches("shop.lan");
    terminal.is_refused("other.lan:8080");

    terminal.succeeds("kubectl port-forward pod/web 8080:80 >/dev/null & sleep 1", "");
    terminal.reaches("other.lan:8080");
}

#[test]
fn a_taken_port_says_how_to_free_it() {
    let mut terminal = crate::docker::terminal();
    terminal.start_web();
    terminal.succeeds("kubectl port-forward pod/web 8080:80 >/dev/null & sleep 1", "");
    terminal.fails("kubectl port-forward pod/web 8080:80", "end it with `kill PID`");
    terminal.fails("kubectl proxy --port=8080", "end it with `kill PID`");
}

#[test]
fn the_only_node_is_on_localhost() {
    let mut terminal = Terminal::new(Config { nodes: 1, ..Config::default() });
    terminal.start_web();
    terminal.reaches("localhost:30080");
    terminal.is_refused("localhost:8090");
}

#[test]
fn a_pod_waits_for_a_claim_that_only_names_its_volume_and_for_a_missing_socket() {
    let mut terminal = Terminal::new(Config { nodes: 1, ..Config::default() });
    let claim =
        use_claim("data", "volumeName: gone").replace("spec:\n", "spec:\n  nodeName: node-1\n");
    terminal.fails(&claim, "timed out");
    terminal.succeeds("kubectl events --for pod/data", "PVC is not bound");

    let socket = claim.replace(
        "persistentVolumeClaim: {claimName: data}",
        "hostPath: {path: /run/a.sock, type: Socket}",
    );
    terminal.succeeds("kubectl delete pod data", "");
    terminal.fails(&socket, "timed out");
    terminal.succeeds("kubectl events --for pod/data", "/run/a.sock is not a socket file");
}

#[test]
fn volumes_keep_their_contents_when_the_node_restarts() {
    let mut terminal = Terminal::on("k3d", 0);
    terminal.succeeds(&use_claim("data", ""), "condition met");
    terminal.succeeds("kubectl exec data -- sh -c 'echo kept > /data/note'", "");
    terminal.succeeds("k3d cluster stop && k3d cluster start && sleep 15", "Started");
    terminal.prints("kubectl exec data -- cat /data/note", "kept");
}

#[test]
fn api_resources_lists_a_kind_that_the_preferred_version_lacks() {
    let parts = Components { gateway: true, ..Components::ALL };
    Terminal::new(Config { nodes: 0, parts, ..Config::default() }).prints(
        "kubectl api-resources --api-group=gateway.networking.k8s.io -o name | cut -d. -f1",
        "gatewayclasses gateways httproutes referencegrants",
    );
}

#[test]
fn a_timeout_on_a_node_takes_time_and_is_final() {
    let mut terminal = Terminal::on("kubeadm", 1);
    terminal.start_web();

    let start = terminal.cluster.now();
    terminal.prints("curl -s -m 5 10.99.99.99; echo $?", "28");
    assert_eq!((terminal.cluster.now() - start).as_secs(), 5);
}

#[test]
fn wildcard_names_and_certificates_reach_the_ingress_controller() {
    let mut terminal = Terminal::new(Config {
        platform: cluster::Platform::of(cluster::Preset::named("k3d").unwrap()),
        nodes: 0,
        parts: Components { ingress: true, ..Components::ALL },
        wildcard_domain: Some("apps.example.com".into()),
        ..Config::default()
    });
    terminal.start_web();
    terminal.reaches("web.172.18.0.2.nip.io:30080");
    terminal.reaches("web-127-0-0-1.sslip.io:30080");
    terminal.succeeds("sleep 20; curl -sS web.172.18.0.2.nip.io", "404 Not Found");
    terminal.succeeds("kubectl exec web -- curl -sS 172.18.0.2.nip.io:30080", "Welcome to nginx");

    let hosts = ["web.apps.example.com", "web.lan", "web.172.18.0.2.nip.io", "web.10.9.8.7.nip.io"];
    let rules = hosts.map(|host| format!("--rule={host}/=web:8090")).join(" ");
    terminal.succeeds(&format!("kubectl create ingress web --class=nginx {rules}; sleep 20"), "");
    terminal.reaches("web.172.18.0.2.nip.io");
    terminal.reaches("web.10.9.8.7.nip.io");
    terminal.succeeds("curl -sS https://web.apps.example.com", "Welcome to nginx");
    terminal.fails("curl -sS https://web.lan", "curl: (60)");
    terminal.succeeds("echo insecure > ~/.curlrc; curl -sS https://web.lan", "Welcome to nginx");
    terminal.fails("curl -q -sS https://web.lan", "curl: (60)");
}

/// Checks the server's URL in a platform's kubeconfig, and that kubectl and curl reach it there.
#[track_caller]
fn check_server(platform: &str, part: &str) {
    let mut terminal = Terminal::on(platform, 1);
    let (_, url) = terminal.run("kubectl config view -o jsonpath='{.clusters[0].cluster.server}'");
    let url = url.trim();
    assert!(url.contains(part), "{url}");
    terminal.succeeds("kubectl cluster-info", &format!("control plane is running at {url}\n"));
    terminal.prints(&format!("curl -sk {url}/healthz"), "ok");
}

#[test]
fn each_platform_has_its_own_server_address() {
    check_server("minikube", "https://127.0.0.1:");
    check_server("kind", "https://127.0.0.1:");
    check_server("k3d", "https://0.0.0.0:");
    check_server("docker-desktop", "https://127.0.0.1:6443");
    check_server("kubeadm", "https://172.18.0.2:6443");
    check_server("aws", ".us-east-1.eks.amazonaws.com");
    check_server("digitalocean", ".k8s.ondigitalocean.com");
}

#[test]
fn a_kubeconfig_with_the_default_address_works_on_a_platform() {
    let mut terminal = Terminal::on("kind", 0);
    let edit = "kubectl config set-cluster kind-kind --server=https://kubernetes.default:6443";
    terminal.succeeds(&format!("{edit} && kubectl get nodes"), "kind-control-plane");
}

#[test]
fn the_nodes_of_kind_and_k3d_have_provider_ids() {
    let mut terminal = Terminal::on("k3d", 0);
    let ids = "kubectl get nodes -o jsonpath='{.items[*].spec.providerID}'";
    terminal.prints(ids, "k3s://k3d-k3s-default-server-0");
    terminal.succeeds("kind create cluster --name x", "");
    terminal.prints(ids, "kind://docker/x/x-control-plane");
}
