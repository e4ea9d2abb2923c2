//! Runs with and without skipped Lease renewals must give the same results.

use api::wire::WatchSpec;
use base::{Duration, Instant, Rng};
use cluster::{Cluster, Command, ComponentKind, Components, Config, Entry, Fault, Provider};

const NODES: usize = 12;

/// Servers with probes, and a client that sends steady traffic.
const WORKLOAD: &str = "kubectl create deployment web --image=nginx:1.27 --replicas=3
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: nginx, readinessProbe: {httpGet: {port: 80}}}]}}}'
    kubectl expose deployment web --port=80
    kubectl create deployment idle --image=redis --replicas=6
    kubectl create deployment client --image=busybox -- sh -c 'while true; do wget -qO- -T2 web | wc -l; sleep 25; done'";

const REPORT: &str =
    "kubectl get leases -A -o yaml; kubectl get nodes,pods -o wide; kubectl events -A
    kubectl logs -l 'app in (web, client)' --tail=-1 --timestamps; kubectl top nodes";

/// `NODE` stands for a node's name.
const COMMANDS: &[&str] = &[
    "kubectl describe node NODE",
    "kubectl delete node NODE",
    "kubectl drain NODE --ignore-daemonsets --timeout=20s",
    "kubectl delete lease -n kube-node-lease NODE",
    "kubectl label lease -n kube-node-lease NODE seen=yes",
    "timeout 30 kubectl get leases -n kube-node-lease -w -o yaml",
    "sleep 70; kubectl get lease -n kube-node-lease NODE -o yaml",
    "kubectl rollout restart deployment",
];

/// The same run twice: one processes every request, and the other skips.
struct Pair {
    stepped: Cluster,
    skipped: Cluster,
}

impl Pair {
    fn new(config: Config) -> Pair {
        let mut cluster = Cluster::new(config);
        while cluster.step_before(Instant::START + Duration::secs(10)) {}
        cluster.command(Command::Terminal(WORKLOAD.into()));
        Pair { stepped: cluster.clone(), skipped: cluster }
    }

    fn command(&mut self, command: Command) {
        self.stepped.command(command.clone());
        self.skipped.command(command);
    }

    fn run_for(&mut self, span: Duration) {
        let until = self.stepped.now() + span;
        while self.stepped.step_before(until) {}
        self.stepped.run_until(until);
        self.skipped.run_until(until);
    }

    /// Stops after any event, so also while a skipped renewal is in flight.
    fn run_events(&mut self, count: u64) {
        for _ in 0..count {
            self.stepped.step_before(Instant(i64::MAX));
            self.skipped.skip_before(Instant(i64::MAX));
        }
    }

    /// Compares the runs, and returns the terminal's output.
    fn compare(mut self) -> String {
        let seed = self.stepped.config().seed;
        self.command(Command::Terminal(REPORT.into()));
        self.run_for(Duration::secs(60));

        let Pair { mut stepped, mut skipped } = self;
        assert_eq!(stepped.renewals_skipped(), 0);
        assert!(skipped.renewals_skipped() > 0, "seed {seed}");
        assert_eq!(stepped.trace_hash(), skipped.trace_hash(), "seed {seed}");

        for kind in api::KINDS {
            let objects = |cluster: &Cluster| {
                cluster.server().list(&WatchSpec::all(kind)).map(|list| list.items).ok()
            };
            assert_eq!(objects(&stepped), objects(&skipped), "seed {seed}");
        }
        for (expected, actual) in stepped.server().writes().zip(skipped.server().writes()) {
            assert_eq!(expected.cause, actual.cause, "seed {seed}: {expected:?}");
        }

        let output = |cluster: &mut Cluster| -> String {
            cluster.take_printed().into_iter().map(|output| output.text).collect()
        };
        let expected = output(&mut stepped);
        assert_eq!(expected, output(&mut skipped), "seed {seed}");
        expected
    }
}

fn config(seed: u64) -> Config {
    let parts = Components { dns: true, metrics: true, ..Components::ALL };
    Config { seed, nodes: NODES, parts, ..Config::default() }
}

#[test]
fn a_node_fails_during_a_skipped_period() {
    let command = Command::Fault(Fault::NodeOff("node-7".into()));
    let timeline = vec![Entry { at: Instant::START + Duration::secs(333), command }];
    let mut pair = Pair::new(Config { timeline, ..config(1) });

    pair.run_for(Duration::secs(900));
    assert!(pair.skipped.renewals_skipped() > 700, "{}", pair.skipped.renewals_skipped());

    let output = pair.compare();
    for expected in
        ["Node node-7 status is now: NodeNotReady", "GET / HTTP", "kube-probe", "renewTime"]
    {
        assert!(output.contains(expected), "no {expected} in {output}");
    }
}

#[test]
fn only_a_webhook_for_leases_prevents_skipping() {
    let parts = Components { ingress: true, ..config(1).parts };
    let mut pair = Pair::new(Config { parts, ..config(1) });

    pair.run_for(Duration::secs(300));
    let skipped = pair.skipped.renewals_skipped();
    assert!(skipped > 200, "{skipped}");

    let rule = "{operations: [UPDATE], apiGroups: ['*'], apiVersions: ['*'], resources: [leases]}";
    let patch =
        format!("webhooks: [{{name: validate.nginx.ingress.kubernetes.io, rules: [{rule}]}}]");
    let line = format!(
        "kubectl patch validatingwebhookconfiguration ingress-nginx-admission -p \"{patch}\""
    );
    pair.command(Command::Terminal(line.into()));
    let skipped = pair.skipped.renewals_skipped();
    pair.run_for(Duration::secs(60));
    assert_eq!(pair.skipped.renewals_skipped(), skipped);
    pair.compare();
}

#[test]
fn random_commands_and_faults_interrupt_skipping() {
    let seeds = if std::env::var_os("ORRERY_FULL").is_some() { 60 } else { 4 };
    for seed in 0..seeds {
        let mut rng = Rng::new(seed);
        let mut pair = Pair::new(match seed % 4 {
            0 => config(seed),
            1 => Config { control_plane_node: true, ..config(seed) },
            2 => Config { control_plane_replicas: 2, ..config(seed) },
            _ => Config { provider: Provider::Aws, ..config(seed) },
        });

        pair.run_for(Duration::secs(90));
        for _ in 0..8 {
            for command in random_commands(&mut rng, &pair.stepped) {
                pair.run_events(rng.below(2_000));
                pair.command(command);
            }
        }
        pair.compare();
    }
}

/// Returns a terminal command, or a fault and its repair.
fn random_commands(rng: &mut Rng, cluster: &Cluster) -> Vec<Command> {
    let processes = cluster.processes();
    let node = processes[processes.len() - 1 - rng.below(NODES as u64) as usize].node.clone();
    let restart = |component, node: &str| {
        [Fault::Unplug(component, node.into()), Fault::Plug(component, node.into())]
    };

    let faults = match rng.below(12) {
        0 => [Fault::NodeOff(node.clone()), Fault::NodeOn(node)],
        1 => [Fault::CutLink(node.clone()), Fault::MendLink(node)],
        2 => restart(ComponentKind::Kubelet, &node),
        3 => restart(ComponentKind::ControllerManager, ""),
        4 => restart(ComponentKind::ApiServer, ""),
        _ => {
            let line = COMMANDS[rng.below(COMMANDS.len() as u64) as usize];
            return vec![Command::Terminal(line.replace("NODE", &node).into())];
        }
    };
    faults.map(Command::Fault).to_vec()
}
