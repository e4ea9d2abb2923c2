//! Tests `minikube`, `kind` and `k3d`.

use cluster::{Cluster, Command, Config, Provider};

use crate::terminal::Terminal;

const KIND_CLUSTER: &str = "kind create cluster --name dev --config=- <<EOF
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
- role: control-plane
  extraPortMappings: [{containerPort: 30080, hostPort: 8080}]
  kubeadmConfigPatches:
  - |
    kind: InitConfiguration
    nodeRegistration:
      kubeletExtraArgs:
        node-labels: \"ingress-ready=true\"
- {role: worker, labels: {disk: ssd}}
EOF";

const K3D_CLUSTER: &str = "k3d cluster create -c - <<EOF
apiVersion: k3d.io/v1alpha5
kind: Simple
metadata: {name: lab}
agents: 2
ports: [{port: '8081:80', nodeFilters: [loadbalancer]}, {port: '9000:8090', nodeFilters: [loadbalancer]}]
options: {k3s: {extraArgs: [{arg: --kubelet-arg=max-pods=7, nodeFilters: ['agent:1']}]}}
EOF";

const RUN_LOCAL_IMAGE: &str = "kubectl run mine --image=mine:1 --image-pull-policy=Never && \
    kubectl wait --for=condition=Ready pod/mine --timeout=20s";

fn terminal() -> Terminal {
    Terminal::new(Config { nodes: 1, ..Config::default() })
}

#[test]
fn minikube_reaches_services_and_nodes() {
    let mut terminal = terminal();
    terminal.succeeds("minikube start --driver=docker -n 2 --addons=ingress", "Done!");
    terminal.has_nodes("minikube minikube-m02");
    terminal.succeeds("kubectl auth whoami", "minikube-user");
    terminal.succeeds("minikube addons list | grep ingress", "enabled");
    terminal.prints("minikube ssh -n m02 -- cat /etc/hostname", "minikube-m02");
    terminal.prints("minikube kubectl -- get pods -o name", "");

    terminal.start_web();
    terminal
        .prints("minikube service web --url; minikube ip", "http://172.18.0.2:30080 172.18.0.2");
    terminal.reaches("172.18.0.2:30080");
    terminal.is_refused("localhost:8090");

    terminal.succeeds("minikube tunnel; kubectl get service web", "127.0.0.1");
    terminal.reaches("localhost:8090");
    terminal.succeeds("curl -s localhost", "404 Not Found");
    terminal.succeeds("minikube tunnel --cleanup; kubectl get service web", "<pending>");
    terminal.succeeds(
        "minikube addons disable ingress; minikube addons list | grep '^ingress'",
        "disabled",
    );
}

#[test]
fn a_stopped_cluster_keeps_its_objects_and_a_deleted_one_is_gone() {
    let mut terminal = Terminal::on("minikube", 0);
    terminal.succeeds("kubectl create configmap kept && minikube stop", "Stopped");
    terminal.fails("minikube status", "host: Stopped");
    terminal.fails("kubectl get nodes", "was refused");
    terminal.succeeds("minikube start && kubectl get configmap kept", "kept");

    terminal.succeeds("minikube delete", "Removed");
    terminal.fails("minikube status", "no cluster named");
    terminal.fails("kubectl get nodes", "localhost:8080 was refused");
    terminal.fails("minikube start && kubectl get configmap kept", "NotFound");
}

#[test]
fn minikube_reports_an_api_server_without_etcd_as_failing() {
    let mut terminal = Terminal::on("minikube", 0);
    terminal.prints("minikube ssh -- sudo mv /etc/kubernetes/manifests/etcd.yaml /tmp/", "");
    terminal.cluster.run_for(base::Duration::secs(40));

    terminal.fails("minikube status", "apiserver: Error");
}

#[test]
fn loaded_and_built_images_need_no_pull() {
    let mut terminal = terminal();
    terminal.succeeds("minikube image load mine:1 && minikube image ls", "library/mine:1");
    terminal.succeeds(RUN_LOCAL_IMAGE, "condition met");
    terminal.succeeds("kubectl delete pod mine --force && minikube image rm mine:1", "");
    terminal.fails(RUN_LOCAL_IMAGE, "timed out");

    terminal.fails("docker build -t mine:1 .", "failed to read dockerfile");
    terminal.succeeds("eval $(minikube docker-env) && docker build -t mine:1 .", "assumes");
    terminal.succeeds("kubectl wait --for=condition=Ready pod/mine --timeout=2m", "condition met");
}

#[test]
fn an_assumed_build_says_why_it_is_not_listed() {
    let build = "eval $(minikube docker-env) && docker build -t mine:1 .";
    terminal().succeeds(build, "`docker images` doesn't list it");
}

#[test]
fn a_slow_command_keeps_what_was_set_meanwhile() {
    let mut terminal = terminal();
    terminal.prints("export C=old", "");
    terminal.cluster.command(Command::Terminal("sleep 5; A=slow".into()));
    terminal.prints("export B=kept; unset C; cd /tmp; greet() { echo hi; }", "");
    terminal.prints("sleep 10", "");
    terminal.prints("echo $A $B $C; pwd; greet", "slow kept /tmp hi");
}

#[test]
fn the_dashboard_claims_no_table_without_a_page() {
    let mut terminal = terminal();
    terminal.succeeds("minikube addons enable dashboard", "needs no add-on");
    terminal.succeeds("minikube dashboard", "Resources table");
    terminal.prints("minikube dashboard --url 2>/dev/null", "");
    terminal.prints("source <(minikube completion bash); echo loaded", "loaded");
}

#[test]
fn the_selected_profile_lasts_until_it_is_deleted() {
    let mut terminal = terminal();
    terminal.succeeds("minikube profile minikube", "successfully set");
    terminal.succeeds("minikube profile lab", "not found");
    terminal.succeeds("minikube start -p lab && minikube profile lab", "set to lab");
    terminal.prints("minikube profile; minikube ip", "lab 172.18.0.2");
    terminal.prints("minikube delete >/dev/null 2>&1; minikube profile", "minikube");
}

#[test]
fn minikube_collects_the_logs_of_its_node() {
    let mut terminal = Terminal::on("minikube", 0);
    terminal.succeeds("minikube logs", "==> kube-apiserver [");
    terminal.succeeds("minikube logs", "Starting Kubernetes Scheduler");
    terminal.succeeds("minikube logs -n 1 --file=logs.txt; cat logs.txt", "==> kubelet <==");
    terminal.fails("minikube stop; minikube logs", "is stopped");
}

#[test]
fn docker_env_switches_to_the_daemon_of_the_node() {
    let mut terminal = Terminal::on("minikube", 0);
    terminal
        .succeeds("eval $(minikube docker-env); docker run -d --name site -p 7000:80 nginx", "");
    terminal.reaches("172.18.0.2:7000");
    terminal.is_refused("localhost:7000");
    terminal.succeeds("minikube ssh -- docker ps", "k8s_etcd_etcd-minikube_kube-system_");

    terminal
        .succeeds("id=$(docker ps -q -f name=k8s_coredns | head -1); docker logs $id", "CoreDNS");
    terminal.succeeds("docker kill $id; sleep 2; docker ps -a -f id=$id", "Exited (137)");

    terminal.prints("eval $(minikube docker-env -u); docker ps --format '{{.Names}}'", "minikube");
    terminal.succeeds(
        "docker run -d --name site -p 7000:80 nginx; minikube delete; minikube start",
        "",
    );
    terminal.reaches("localhost:7000");
    terminal.is_refused("172.18.0.2:7000");
}

#[test]
fn kind_follows_its_configuration_file() {
    let mut terminal = terminal();
    terminal.succeeds(KIND_CLUSTER, "kind-dev");
    terminal.prints("kind get clusters; kind get nodes -n dev", "dev dev-control-plane dev-worker");
    terminal.prints("kubectl get nodes -l ingress-ready -o name", "node/dev-control-plane");
    terminal.prints("kubectl get nodes -l disk=ssd -o name", "node/dev-worker");
    terminal.fails(KIND_CLUSTER, "already exists");

    terminal.start_web();
    terminal.reaches("localhost:8080");
    terminal.is_refused("localhost:30080");

    terminal.fails("kind load docker-image mine:1", "no cluster named \"kind\"");
    terminal.succeeds("kind load docker-image mine:1 --name dev", "dev-worker");
    terminal.succeeds("docker exec -it dev-worker crictl images", "mine");
}

#[test]
fn k3d_publishes_its_load_balancer_and_manages_nodes() {
    let mut terminal = terminal();
    terminal.succeeds(K3D_CLUSTER, "stands in for Traefik");
    terminal.prints("kubectl get nodes -o jsonpath='{..capacity.pods}'", "110 7 110");

    terminal.start_web();
    terminal.succeeds("kubectl create ingress web --class=traefik --rule=/=web:8090; sleep 20", "");
    terminal.reaches("localhost:9000");
    terminal.reaches("localhost:8081");

    terminal.succeeds("k3d node create extra -c lab && k3d node delete lab-agent-0", "deleted");
    terminal.has_nodes("k3d-extra-0 k3d-lab-agent-1 k3d-lab-server-0");
    terminal.prints("k3d node stop k3d-extra-0; k3d cluster list --no-headers", "lab 1/1 1/2 true");
}

#[test]
fn a_new_cluster_replaces_everything_and_the_run_replays() {
    let config = Config { provider: Provider::Aws, etcd_members: 3, ..Config::default() };
    let mut terminal = Terminal::new(config.clone());
    terminal.start_web();
    terminal.succeeds(
        "kubectl create namespace old && k3d cluster create lab",
        "one cluster at a time",
    );
    terminal.prints("kubectl get pods,services -o name", "service/kubernetes");
    terminal.fails("kubectl get namespace old", "NotFound");
    terminal.fails("kubectl --context orrery get nodes", "isn't running");

    terminal.succeeds("k3d cluster delete lab && kubectl config use-context orrery", "Switched");
    terminal.has_nodes("node-1 node-2 node-3");
    terminal.start_web();

    let mut replay = Cluster::new(config);
    replay.replay(terminal.cluster.log());
    replay.run_until(terminal.cluster.now());
    terminal.cluster.run_until(replay.now());
    assert_eq!(replay.trace_hash(), terminal.cluster.trace_hash());
}

#[test]
fn what_is_not_simulated_is_refused_and_changes_nothing() {
    let mut terminal = terminal();
    terminal.fails("minikube pause", "unknown or not simulated");
    terminal.fails("minikube start --ha", "--ha is unknown or not simulated");
    terminal.fails("minikube start --addons=istio", "Orrery has");
    terminal.fails("minikube start --nodes=0", "between 1 and 100");
    terminal.fails("minikube -p 'a b' start", "invalid name");
    terminal.fails("kind create cluster --config missing.yaml", "missing.yaml");
    terminal.fails("kind create cluster --context x", "--context is unknown");
    terminal.fails(&KIND_CLUSTER.replace("worker", "control-plane"), "exactly one");
    terminal.fails(&KIND_CLUSTER.replace("disk: ssd", "a/b/c: d"), "invalid node label");
    terminal.fails("k3d cluster create -p 80:80@agent:0", "matches no node");
    terminal.fails("k3d image import app.tar", "No such file");
    terminal.has_nodes("node-1");
}

#[test]
fn a_lesson_keeps_its_cluster() {
    let config = Config { nodes: 1, is_fixed: true, ..Config::default() };
    Terminal::new(config).fails("minikube start", "not available in this terminal");
}

#[test]
fn docker_lists_the_nodes() {
    let mut terminal = Terminal::on("kind", 1);
    terminal.prints("docker ps --format '{{.Names}}'", "kind-control-plane kind-worker");
    terminal.succeeds("docker ps | grep kind-worker", "kindest/node");
    terminal.fails("docker ps --size", "not simulated");
}
