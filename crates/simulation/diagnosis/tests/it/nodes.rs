//! Breaks a node from its shell, and checks that Problems names what is down.

use base::Duration;
use cluster::{Cluster, Command, Config};
use diagnosis::problems::{self, Watchlist};

/// Checks that Problems has this entry some seconds after a command, and none for the API server.
#[track_caller]
fn check(line: &str, seconds: i64, entry: &str) {
    let mut cluster =
        Cluster::new(Config { nodes: 1, control_plane_node: true, ..Config::default() });
    for line in ["kubectl create deployment web --image=nginx:1.27", line] {
        cluster.run_for(Duration::secs(20));
        cluster.command(Command::Terminal(line.into()));
    }
    cluster.run_for(Duration::secs(seconds));

    let mut text = String::new();
    for problem in problems::scan(&cluster, &Watchlist::of(&cluster)).problems {
        let cause = problem.explain(&cluster).unwrap_or_default();
        text += &format!("{}: {}: {cause}\n", problem.target.label(), problem.title);
    }
    assert!(text.contains(entry) && !text.contains("kube-apiserver:"), "{text}");
}

#[test]
fn a_missing_etcd_is_not_blamed_on_the_api_server() {
    let line = "ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /tmp/";
    check(line, 40, "etcd: Not running: The API server can't reach etcd");
    check(line, 40, "has no etcd.yaml");
}

#[test]
fn a_stopped_containerd_is_not_blamed_on_the_kubelet() {
    let line = "ssh node-1 systemctl stop containerd";
    check(line, 5, "Node node-1: containerd not running: containerd, the container runtime");
    check(line, 70, "Node node-1: NotReady: containerd, the container runtime");
}

#[test]
fn an_evicted_pod_is_not_called_completed() {
    check("ssh node-1 fallocate -l 75G /var/log/big.log", 40, "Deployment web: Evicted");
}
