//! Checks what a container sees of its node and of its own cgroup.

use base::Duration;

use crate::terminal::Terminal;

/// Starts the Pod `app` with these fields in its container.
fn start(container: &str) -> Terminal {
    let mut terminal = Terminal::on("kubeadm", 1);
    let pod = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: app}}, spec: {{containers: [{{name: main, {container}}}]}}}}"
    );
    terminal.succeeds(&format!("echo '{pod}' | kubectl apply -f -"), "created");
    terminal.cluster.run_for(Duration::secs(60));
    terminal
}

/// Checks the percentages of periods and of time that `cpu.stat` reports as throttled, to within two.
#[track_caller]
fn check_throttling(command: &str, limit: &str, expected: (i64, i64)) {
    let resources = format!("{{limits: {{cpu: {limit}}}}}");
    let mut terminal =
        start(&format!("image: polinux/stress, command: {command}, resources: {resources}"));
    let (_, text) = terminal.run("kubectl exec app -- cat /sys/fs/cgroup/cpu.stat");
    let value = |name: &str| -> i64 {
        let line = text.lines().find_map(|line| line.strip_prefix(name));
        line.and_then(|rest| rest.trim().parse().ok()).unwrap_or_else(|| panic!("{text}"))
    };

    let periods = value("nr_periods");
    assert!((value("nr_throttled") * 100 / periods - expected.0).abs() <= 2, "{text}");
    assert!((value("throttled_usec") / 1_000 / periods - expected.1).abs() <= 2, "{text}");
}

#[test]
fn clients_in_a_pod_reach_an_api_server_that_has_lost_etcd() {
    let script = "sleep 100; kubectl get pods; curl -sk https://kubernetes/version; sleep 1d";
    let mut terminal = start(&format!("image: alpine/k8s:1.31.0, command: [sh, -c, \"{script}\"]"));
    let move_manifest =
        |from: &str, to: &str| format!("sudo mv {from}/etcd.yaml {to} && echo moved");

    terminal.succeeds(&move_manifest("/etc/kubernetes/manifests", "/tmp"), "moved");
    terminal.cluster.run_for(Duration::secs(60));
    terminal.succeeds(&move_manifest("/tmp", "/etc/kubernetes/manifests"), "moved");
    terminal.cluster.run_for(Duration::secs(40));

    let (_, log) = terminal.run("kubectl logs app");
    assert!(log.contains("Error from server (Timeout)") && log.contains(r#""code":504"#), "{log}");
    assert!(!log.contains("refused"), "{log}");
}

#[test]
fn a_load_above_the_limit_is_throttled_in_every_period() {
    check_throttling(r#"[stress, --cpu, "1"]"#, "200m", (100, 80));
}

#[test]
fn a_busy_loop_is_throttled() {
    check_throttling(r#"[sh, -c, "while true; do :; done"]"#, "100m", (100, 90));
}

#[test]
fn a_load_below_the_limit_is_not_throttled() {
    check_throttling(r#"[stress, --cpu, "1"]"#, "1500m", (0, 0));
    check_throttling("[sleep, 1d]", "100m", (0, 0));
}

#[test]
fn a_container_and_its_node_read_the_same_cgroup() {
    let mut terminal = start("image: nginx:1.27, resources: {limits: {cpu: 500m, memory: 64Mi}}");
    let files = "cpu.max memory.max memory.events";
    let expected = "50000 100000 67108864 low 0 high 0 max 0 oom 0 oom_kill 0 oom_group_kill 0";
    let scope = "/sys/fs/cgroup/kubepods.slice/kubepods-pod*/*.scope";
    terminal
        .prints(&format!("kubectl exec app -- sh -c 'cd /sys/fs/cgroup; cat {files}'"), expected);
    terminal.prints(&format!("ssh node2 'cd {scope}; cat {files}'"), expected);
    terminal.succeeds("kubectl exec app -- ls /sys/fs/cgroup", "cpu.stat");
}

#[test]
fn only_a_pod_with_host_pid_sees_the_nodes_processes() {
    let mut terminal = start("image: busybox:1.36, command: [sleep, 1d]");
    terminal.fails("kubectl exec app -- pidof kubelet", "");

    let debug = "kubectl debug node/node2 -qi --profile=sysadmin";
    terminal.succeeds(&format!("{debug} --image=ubuntu -- ps aux"), "/usr/bin/kubelet");
    terminal.succeeds(&format!("{debug} --image=busybox:1.36 -- ps"), "/usr/bin/kubelet");
}

#[test]
fn a_container_has_the_figures_of_the_nodes_disk() {
    let mut terminal = Terminal::on("kubeadm", 1);
    let script = "sleep 15; (df -h /host; chroot /host df -h /) | grep -v Used | tr -s \" \" | cut -d\" \" -f2,5";
    let debug = "kubectl debug node/node2 -qi --profile=sysadmin --image=ubuntu";
    terminal.prints(&format!("{debug} -- sh -c '{script}'"), "100G 21% 100G 21%");
}
