//! The simulator's limits: each gives a message, and leaves a cluster that works.

use base::Duration;
use cluster::{Cluster, Command};

use crate::runs::served;

/// Runs a command line for a second, and returns its output.
fn run(cluster: &mut Cluster, line: &str) -> String {
    cluster.take_printed();
    cluster.command(Command::Terminal(line.into()));
    cluster.run_for(Duration::secs(1));
    cluster.take_printed().into_iter().map(|output| output.text).collect()
}

/// Returns a command that applies a workload with these `spec` fields and a Pod template.
fn apply(api_version: &str, kind: &str, fields: &str, restart_policy: &str) -> String {
    let template = format!(
        "{{metadata: {{labels: {{app: big}}}}, spec: {{restartPolicy: {restart_policy}, containers: [{{name: a, image: nginx}}]}}}}"
    );
    format!(
        "echo '{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: big}}, spec: {{{fields}, template: {template}}}}}' \
         | sed '1i ---' | kubectl apply -f -"
    )
}

#[test]
fn two_billion_pods_are_refused_by_every_route() {
    let mut cluster = served(1);
    let set = "replicas: 2000000000, selector: {matchLabels: {app: big}}";
    run(&mut cluster, "kubectl create cronjob tick --image=busybox --schedule=@daily");
    for line in [
        "kubectl scale deployment web --replicas=2000000000",
        "kubectl create deployment big --image=nginx --replicas=2000000000",
        "kubectl patch deployment web -p '{\"spec\":{\"replicas\":2000000000}}'",
        "KUBE_EDITOR='sed -i s/^..replicas:.3/\\ \\ replicas:\\ 2000000000/' kubectl edit deployment web",
        "kubectl autoscale deployment web --min=2000000000 --max=2000000000",
        "kubectl patch cronjob tick -p '{\"spec\":{\"jobTemplate\":{\"spec\":{\"parallelism\":2000000000}}}}'",
        &apply(
            "apps/v1",
            "StatefulSet",
            &format!("{set}, podManagementPolicy: Parallel"),
            "Always",
        ),
        &(apply("apps/v1", "ReplicaSet", set, "Always") + " --server-side"),
        &apply("v1", "ReplicationController", "replicas: 2000000000", "Always"),
        &apply("batch/v1", "Job", "parallelism: 2000000000", "Never"),
        &apply("batch/v1", "Job", "completions: 2000000000", "Never"),
    ] {
        let output = run(&mut cluster, line);
        assert!(
            output.contains("is 2000000000, but the simulator's limit is 200000"),
            "{line}\n{output}"
        );
    }
    assert_eq!(cluster.pods_running(), 3);
}

#[test]
fn a_cluster_that_is_full_of_pods_recovers() {
    let mut cluster = served(1);
    let fields =
        "replicas: 200000, podManagementPolicy: Parallel, selector: {matchLabels: {app: big}}";
    // Without a scheduler, the Pods only have to be stored.
    cluster.command(Command::Fault(cluster::Fault::Unplug(
        cluster::ComponentKind::Scheduler,
        "".into(),
    )));
    run(&mut cluster, &apply("apps/v1", "StatefulSet", fields, "Always"));
    let probe = "kubectl run one --image=nginx --dry-run=server";
    let mut wait_for = |line: &str, wanted: &str| {
        assert!(
            (0..600).any(|_| run(&mut cluster, line).contains(wanted)),
            "{line} never printed {wanted}"
        );
    };
    wait_for(probe, "Pods in a cluster of this size. Scale a workload down first");
    wait_for("kubectl scale statefulset big --replicas=0", "scaled");
    wait_for(probe, "pod/one created");
}

#[test]
fn the_terminal_has_room_for_large_projects() {
    let mut cluster = served(1);
    for number in 0..5_000 {
        cluster.command(Command::File {
            name: format!("chart/{number}.yaml").into(),
            text: "a: 1\n".into(),
        });
    }
    let script = "seq 700000 > /opt/a; for i in 1 2 3 4 5; do cp /opt/a /tmp/$i; done; wc -c < /tmp/5; ls chart | wc -l";
    cluster.command(Command::Terminal(script.into()));
    cluster.run_for(Duration::secs(10));
    assert_eq!(
        cluster.take_printed().pop().map(|output| output.text).as_deref(),
        Some("4788895\n5000\n")
    );
    assert!(
        run(&mut cluster, "cp /opt/a /tmp/6; cp /opt/a /tmp/7").contains("No space left on device")
    );
    let install =
        "rm /tmp/*; echo 'echo hi $(whoami)' > /usr/local/bin/hi; chmod +x /usr/local/bin/hi; hi";
    assert_eq!(run(&mut cluster, install), "hi root\n");
}
