//! Fills disks, kills processes and stops components at random, and checks after each step that a node's
//! `df`, `free`, `ps`, `ss`, `crictl` and logs agree with the API and the kubelet, also from inside a Pod.

use std::collections::BTreeSet;

use api::Kind as _;
use api::core::v1::{Node, Pod};
use api::wire::WatchSpec;
use base::{Duration, Rng};
use cluster::{Command, ComponentKind, Fault};

use crate::terminal::Terminal;

const NODES: [&str; 3] = ["node1", "node2", "node3"];
const STEPS: usize = 12;
/// Longer than the kubelet's intervals, and than systemd's delay before a restart.
const SETTLE: Duration = Duration::secs(25);

const WORKLOADS: &str = "kubectl create deployment web --image=nginx:1.27 --replicas=3 && \
    kubectl create deployment job --image=busybox:1.36 --replicas=2 -- sh -c 'sleep 1d; true' && \
    kubectl run agent --image=busybox:1.36 \
    --overrides='{\"spec\":{\"hostPID\":true,\"nodeName\":\"node2\"}}' -- sleep 1d";

/// The programs of the static Pods and of kube-proxy, each with a port that it listens on.
const PORTS: [(&str, u16); 5] = [
    ("etcd", 2_379),
    ("kube-apiserver", 6_443),
    ("kube-controller-manager", 10_257),
    ("kube-proxy", 10_256),
    ("kube-scheduler", 10_259),
];

/// What the node's tools print at one instant.
struct Listings {
    disk_kib: i64,
    disk_kib_free: i64,
    memory_bytes: i64,
    memory_bytes_used: i64,
    /// The PID, the resident KiB and the command line of each process.
    processes: Vec<(u32, i64, String)>,
    /// Each listening port with the PID of its process.
    listeners: Vec<(u16, u32)>,
    /// The ID, the name and the PID of each running container.
    containers: Vec<(String, String, u32)>,
    /// The kubelet's journal.
    journal: String,
}

impl Listings {
    fn read(terminal: &mut Terminal, node: &str) -> Listings {
        let script = "df; echo ==; free -b; echo ==; ps -eo pid=,rss=,args=; echo ==; ss -lntpH; echo ==; \
            for id in $(crictl ps -q); do \
            crictl inspect $id | jq -r \"[.status.id, .status.metadata.name, .info.pid] | @tsv\"; done";
        let (status, text) = terminal.run(&format!("ssh {node} '{script}'"));
        assert_eq!(status, 0, "{text}");

        let sections: Vec<Vec<Vec<&str>>> = text
            .split("==\n")
            .map(|section| section.lines().map(|line| line.split_whitespace().collect()).collect())
            .collect();
        let [df, free, ps, ss, crictl] = &sections[..] else { panic!("{text}") };

        let listener = |row: &Vec<&str>| {
            let port = row[3].rsplit(':').next().expect("a port");
            let pid = row[5].split(['=', ',']).nth(2).expect("a PID");
            (number(port), number(pid))
        };
        Listings {
            disk_kib: number(df[1][1]),
            disk_kib_free: number(df[1][3]),
            memory_bytes: number(free[1][1]),
            memory_bytes_used: number(free[1][2]),
            processes: ps
                .iter()
                .map(|row| (number(row[0]), number(row[1]), row[2..].join(" ")))
                .collect(),
            listeners: ss.iter().map(listener).collect(),
            containers: crictl
                .iter()
                .map(|row| (row[0].into(), row[1].into(), number(row[2])))
                .collect(),
            journal: terminal.run(&format!("ssh {node} journalctl -u kubelet")).1,
        }
    }

    fn pid_of(&self, start: &str) -> Option<u32> {
        self.processes.iter().find(|(.., command)| command.starts_with(start)).map(|(pid, ..)| *pid)
    }

    fn owner_of(&self, port: u16) -> Option<u32> {
        self.listeners.iter().find(|(other, _)| *other == port).map(|(_, pid)| *pid)
    }
}

fn number<T: std::str::FromStr>(text: &str) -> T {
    text.parse().unwrap_or_else(|_| panic!("{text:?} isn't a number"))
}

/// What the runs have reached, so that the test can't pass without its faults.
#[derive(Debug, Default)]
struct Coverage {
    disk_pressure: usize,
    stopped_kubelets: usize,
    stopped_components: usize,
    restarts: usize,
    stopped_etcds: usize,
    evictions: usize,
    views_from_pods: usize,
}

/// Returns the names of the facts on which a node's tools disagree with each other, the kubelet or the API.
fn disagreements(
    terminal: &Terminal,
    node: &str,
    seen: &Listings,
    coverage: &mut Coverage,
) -> Vec<&'static str> {
    let cluster = &terminal.cluster;
    let mut wrong = Vec::new();
    let mut expect = |fact: &'static str, holds: bool| wrong.extend((!holds).then_some(fact));

    // The tools agree with each other, whatever is stopped.
    let shims = seen.processes.iter().filter(|(.., command)| command.contains("containerd-shim"));
    expect("shims", shims.count() >= seen.containers.len());
    for (_, _, pid) in &seen.containers {
        expect("container's process", seen.processes.iter().any(|(other, ..)| other == pid));
    }
    for (program, port) in PORTS {
        let container = seen.containers.iter().find(|(_, name, _)| name == program);
        expect("component's port", seen.owner_of(port) == container.map(|(.., pid)| *pid));
    }

    let is_kubelet_running =
        cluster.process(ComponentKind::Kubelet, node).is_some_and(|it| it.running);
    let kubelet_pid = seen.pid_of("/usr/bin/kubelet");
    expect("kubelet's process", kubelet_pid.is_some() == is_kubelet_running);
    expect("kubelet's port", seen.owner_of(10_250) == kubelet_pid);
    if !is_kubelet_running {
        coverage.stopped_kubelets += 1;
        return wrong;
    }
    if node == NODES[0] {
        let has_etcd = seen.pid_of("etcd").is_some();
        let is_server_running = cluster.api_server_state().is_listening();
        expect("etcd's process", has_etcd == cluster.is_working(ComponentKind::Etcd(1)));
        expect(
            "API server's process",
            seen.pid_of("kube-apiserver").is_some() == is_server_running,
        );
        coverage.stopped_etcds += usize::from(!has_etcd);

        for (component, program) in [
            (ComponentKind::Scheduler, "kube-scheduler"),
            (ComponentKind::ControllerManager, "kube-controller-manager"),
        ] {
            expect(
                "component's process",
                seen.pid_of(program).is_some() == cluster.is_working(component),
            );
            coverage.stopped_components += usize::from(!cluster.is_working(component));
        }
    }

    let kubelet = cluster.kubelet(node).expect("the node exists");
    let summary = kubelet.handle_http_get(cluster.now(), "/stats/summary").body;
    let summary = manifest::parse(&summary).expect("JSON").remove(0).value;
    let reported = |path: &[&str]| summary.at(path).and_then(api::Json::as_i64).expect("a number");
    expect("free disk", seen.disk_kib_free == reported(&["node", "fs", "availableBytes"]) / 1_024);
    if !cluster.server_running() {
        return wrong;
    }
    expect(
        "used memory",
        seen.memory_bytes_used == reported(&["node", "memory", "workingSetBytes"]),
    );
    let resident: i64 = seen.processes.iter().map(|(_, kib, _)| kib * 1_024).sum();
    expect("resident memory", resident <= seen.memory_bytes_used);

    let object = cluster.server().get(Node::INFO, "", node).expect("the Node exists");
    let status = &object.get::<Node>().expect("a Node").status;
    let capacity = |resource: &str| status.capacity.get(resource).expect("a capacity").value();
    expect("disk capacity", seen.disk_kib * 1_024 == capacity("ephemeral-storage"));
    expect("memory capacity", seen.memory_bytes == capacity("memory"));

    // The condition outlasts its cause by five minutes, so only this direction always holds.
    if seen.disk_kib_free < seen.disk_kib / 11 {
        let mut conditions = status.conditions.iter();
        expect(
            "DiskPressure",
            conditions.any(|it| it.type_ == "DiskPressure" && it.status == "True"),
        );
        coverage.disk_pressure += 1;
    }

    let mut running = BTreeSet::new();
    let pods = cluster.server().list(&WatchSpec::all(Pod::INFO)).expect("a list").items;
    for pod in
        pods.iter().filter_map(|pod| pod.get::<Pod>()).filter(|pod| pod.spec.node_name == node)
    {
        // A Pod that the kubelet rejected under pressure never ran, so the eviction manager doesn't log it.
        if pod.status.reason == "Evicted" && pod.status.message.starts_with("The node was low") {
            expect("eviction in the journal", seen.journal.contains(pod.metadata.name.as_str()));
            coverage.evictions += 1;
        }
        for container in &pod.status.container_statuses {
            coverage.restarts += usize::from(container.restart_count > 0);
            if container.state.running.is_some() {
                running.insert(container.container_id.trim_start_matches("containerd://"));
            }
        }
    }
    expect(
        "running containers",
        running == seen.containers.iter().map(|(id, ..)| id.as_str()).collect(),
    );
    wrong
}

/// Checks that kubectl and the API server's log blame etcd exactly when only that is down.
fn check_etcd_errors(terminal: &mut Terminal, seen: &Listings) {
    let lacks_etcd = seen.owner_of(6_443).is_some() && seen.owner_of(2_379).is_none();
    let (_, answer) = terminal.run("kubectl get namespaces");
    assert_eq!(answer.contains("can't reach etcd"), lacks_etcd, "{answer}");
    assert_eq!(answer.contains("was refused"), seen.owner_of(6_443).is_none(), "{answer}");

    if lacks_etcd {
        let line = "ssh node1 'crictl logs --tail 1 $(crictl ps -q --name kube-apiserver)'";
        terminal.succeeds(line, "127.0.0.1:2379: connect: connection refused");
    }
}

/// Checks that the Pod `agent`, which has `hostPID`, sees its node's disk and processes.
fn check_view_from_pod(terminal: &mut Terminal, seen: &Listings, coverage: &mut Coverage) {
    let (status, text) =
        terminal.run("kubectl exec agent -- sh -c 'df / | tail -1; pidof kubelet'");
    if status != 0 {
        return;
    }

    let words: Vec<&str> = text.split_whitespace().collect();
    assert_eq!(number::<i64>(words[1]), seen.disk_kib, "{text}");
    assert_eq!(number::<i64>(words[3]), seen.disk_kib_free, "{text}");
    assert_eq!(Some(number(words[6])), seen.pid_of("/usr/bin/kubelet"), "{text}");
    coverage.views_from_pods += 1;
}

/// Does something to the cluster, and returns what.
fn disturb(terminal: &mut Terminal, rng: &mut Rng) -> String {
    let mut pick = |choices: &[&'static str]| choices[rng.below(choices.len() as u64) as usize];
    let node = pick(&NODES);
    let worker = pick(&NODES[1..]);
    let signal = pick(&["-TERM", "-KILL"]);
    let size = pick(&["1G", "30G", "74G"]);
    let program = pick(&["nginx", "sleep", "kubelet", "containerd", "kube-proxy"]);
    let component = pick(&["kube-scheduler", "kube-controller-manager", "kube-apiserver"]);

    let line = match rng.below(12) {
        0 | 1 => format!("ssh {worker} fallocate -l {size} /srv/filler"),
        2 => format!("ssh {worker} rm -f /srv/filler"),
        3 => format!("kubectl exec deployment/job -- fallocate -l {size} /tmp/filler"),
        4 | 5 => format!("ssh {node} killall {signal} {program}"),
        6 => format!("ssh node1 killall {signal} {component}"),
        7 => format!("ssh {node} systemctl stop kubelet"),
        8 => format!("for node in {}; do ssh $node systemctl start kubelet; done", NODES.join(" ")),
        9 => "ssh node1 'cd /etc/kubernetes; mv etcd.yaml manifests || mv manifests/etcd.yaml .'"
            .into(),
        10 => format!("ssh {worker} fallocate -l 75G /var/log/big.log"),
        _ => {
            let component = ComponentKind::Scheduler;
            let fault =
                if terminal.cluster.is_working(component) { Fault::Unplug } else { Fault::Plug };
            let fault = fault(component, "".into());
            terminal.cluster.command(Command::Fault(fault.clone()));
            return fault.to_string();
        }
    };
    terminal.run(&line);
    line
}

fn start() -> Terminal {
    let mut terminal = Terminal::on("kubeadm", NODES.len() - 1);
    terminal.succeeds(WORKLOADS, "created");
    terminal.cluster.run_for(SETTLE);
    terminal
}

#[test]
fn the_tools_agree_with_the_api_and_the_kubelet() {
    let seeds = if std::env::var_os("ORRERY_FULL").is_some() { 40 } else { 5 };
    let started = start();
    let mut coverage = Coverage::default();

    for seed in 0..seeds {
        let mut terminal = Terminal { cluster: started.cluster.clone() };
        let mut rng = Rng::new(seed);
        let mut steps = Vec::new();
        for _ in 0..STEPS {
            steps.push(disturb(&mut terminal, &mut rng));
            terminal.cluster.run_for(SETTLE);

            for node in NODES {
                let seen = Listings::read(&mut terminal, node);
                let wrong = disagreements(&terminal, node, &seen, &mut coverage);
                assert!(wrong.is_empty(), "seed {seed}, {node}: {wrong:?} after {steps:#?}");
                match node {
                    "node1" => check_etcd_errors(&mut terminal, &seen),
                    "node2" => check_view_from_pod(&mut terminal, &seen, &mut coverage),
                    _ => {}
                }
            }
        }
    }

    let counts = [
        coverage.disk_pressure,
        coverage.stopped_kubelets,
        coverage.stopped_components,
        coverage.restarts,
        coverage.stopped_etcds,
        coverage.evictions,
        coverage.views_from_pods,
    ];
    assert!(!counts.contains(&0), "{coverage:?}");
}

/// Plants the fault of a tool that doesn't notice a change, by checking listings from before it.
#[test]
fn a_listing_that_misses_a_change_is_caught() {
    let started = start();
    for (change, fact) in [
        ("ssh node2 fallocate -l 1G /srv/filler", "free disk"),
        ("kubectl scale deployment web --replicas=6", "used memory"),
        ("ssh node2 systemctl stop kubelet", "kubelet's process"),
        ("ssh node2 pkill -9 nginx", "running containers"),
    ] {
        let mut terminal = Terminal { cluster: started.cluster.clone() };
        let outdated = Listings::read(&mut terminal, "node2");
        terminal.succeeds(change, "");
        terminal.cluster.run_for(SETTLE);

        let wrong = disagreements(&terminal, "node2", &outdated, &mut Coverage::default());
        assert!(wrong.contains(&fact), "{change}: {wrong:?}");
    }
}
