//! Requires every program to describe the node that it runs on, or to say that it isn't simulated there.
//!
//! The programs come from the tables of the shell and the terminal, so a new one fails this test
//! until it has a class.

use std::collections::BTreeSet;

use runtime::node_tools::programs::{LOGIN_ONLY, NOT_SIMULATED};

use crate::terminal::Terminal;

/// The programs whose answer depends only on their arguments, their input and the files that they name.
const INDEPENDENT: &str = "[ awk base64 basename bash busybox cat chgrp chmod chown chroot clear cls \
    cmp column comm cp cut dd diff dirname echo egrep env envsubst expr fallocate false fgrep find fold gawk \
    grep gunzip gzip head help hexdump jq less ln ls md5sum mkdir mktemp more mv nice nl nohup od openssl \
    paste printenv printf pwd readlink realpath reset rev rm rmdir sed seq setsid sh sha1sum sha256sum \
    shuf sleep sort stat stdbuf strings su sudo sync tac tail tar tee test time timeout touch tr true \
    truncate tty uniq usleep uuidgen watch wc which xargs xxd yes yq zcat";

/// The clients of the cluster and of other servers, the editors and the package manager. They say
/// nothing about the machine that they run on.
const CLIENTS: &str = "amqp-consume amqp-declare-queue amqp-publish apt apt-get code emacs etcdctl \
    etcdutl git helm k kubectl kubectx kubens nano notepad nvim pico problems scp ssh stern vi \
    view vim";

/// The programs of the user's machine, which a node doesn't have.
const ABSENT: &str = "node nodejs npm yarn";

/// The programs that only a node of minikube has.
const DOCKER: &str = "docker podman";

/// The programs that describe the node: each with a command, and a part of its output. `NAME` and
/// `ADDRESS` stand for the node's. The node has one nginx Pod.
const DERIVED: &[(&str, &str, &str)] = &[
    ("arch", "arch", "x86_64"),
    ("crictl", "crictl ps", " web "),
    ("date", "date +%Y", "2026"),
    ("df", "df -h /", " 100G "),
    ("du", "du -sh /var/lib/containerd", "M\t/var/lib/containerd"),
    ("free", "free -m", " 8192 "),
    ("groups", "groups", "root"),
    ("hostname", "hostname", "NAME"),
    ("id", "id", "uid=0(root)"),
    ("ifconfig", "ifconfig", "ADDRESS"),
    ("ip", "ip addr", "ADDRESS"),
    ("iptables", "iptables -t nat -S", "KUBE-SERVICES"),
    ("iptables-save", "iptables-save", "KUBE-SERVICES"),
    ("journalctl", "journalctl -u kubelet", "NAME systemd[1]: Started kubelet"),
    ("kill", "kill -0 $(pidof kubelet) && echo found", "found"),
    ("killall", "killall -0 kubelet && echo found", "found"),
    ("logname", "logname", "root"),
    ("lscpu", "lscpu", " 4"),
    ("lsmod", "lsmod", "br_netfilter"),
    ("modprobe", "modprobe -r overlay", "in use"),
    ("mount", "mount", "/dev/vda1 on / type ext4"),
    ("netstat", "netstat -lntp", "/kubelet"),
    ("nproc", "nproc", "4"),
    ("pgrep", "pgrep -a nginx", "nginx: master process"),
    ("pidof", "pidof containerd", "612"),
    ("pkill", "pkill -0 kubelet && echo found", "found"),
    ("ps", "ps -ef", "/usr/bin/kubelet --kubeconfig"),
    ("route", "route -n", "172.18.0.1"),
    ("service", "service kubelet status", "active (running)"),
    ("ss", "ss -lnt", ":10250"),
    ("sysctl", "sysctl net.ipv4.ip_forward", "= 1"),
    ("systemctl", "systemctl status kubelet", "Main PID: 812"),
    ("top", "top -b -n 1", "kubelet"),
    ("uname", "uname -n", "NAME"),
    ("uptime", "uptime", " min,"),
    ("whoami", "whoami", "root"),
    // A request from a node reaches the node's own ports, and doesn't use cluster DNS.
    ("curl", "curl -s localhost:10248/healthz; curl -sS kubernetes.default", "Could not resolve"),
    ("dig", "dig kubernetes.default.svc.cluster.local", "NXDOMAIN"),
    ("getent", "getent hosts kubernetes.default.svc.cluster.local || echo unknown", "unknown"),
    ("host", "host kubernetes.default.svc.cluster.local", "not found"),
    ("nc", "nc -z localhost 10248 && echo open", "open"),
    ("ncat", "ncat -z localhost 10248 && echo open", "open"),
    ("netcat", "netcat -z localhost 10248 && echo open", "open"),
    ("nslookup", "nslookup kubernetes.default.svc.cluster.local", "NXDOMAIN"),
    ("ping", "ping -c 1 10.244.0.1", "1 packets transmitted"),
    ("telnet", "telnet kubernetes.default 443 < /dev/null || echo unknown", "unknown"),
    ("wget", "wget -qO- localhost:10248/healthz", "ok"),
];

/// Uses of those programs that would change the machine in a way that isn't simulated.
const REFUSED_USES: [&str; 6] =
    ["date -s 12:00", "df -i", "hostname other", "pkill pause", "mount /dev/vdb /mnt", "ss -t"];

/// A way to run a command on a node.
struct Entrance {
    terminal: Terminal,
    /// What precedes the quoted command.
    prefix: String,
    node: &'static str,
}

impl Entrance {
    fn new(platform: &str, workers: usize, node: &'static str, prefix: &str) -> Entrance {
        let mut terminal = Terminal::on(platform, workers);
        terminal.start_web();
        Entrance { terminal, prefix: prefix.replace("NAME", node), node }
    }

    fn run(&mut self, command: &str) -> (i32, String) {
        self.terminal.run(&format!("{} '{command}'", self.prefix))
    }

    /// Checks the programs that describe the node, and those that aren't simulated.
    fn check(&mut self, also_refused: &str) {
        let query = "-o jsonpath='{.status.addresses[0].address}'";
        let (_, address) = self.terminal.run(&format!("kubectl get node {} {query}", self.node));

        let mut wrong = Vec::new();
        for (_, command, expected) in DERIVED {
            let expected = expected.replace("NAME", self.node).replace("ADDRESS", address.trim());
            let (_, text) = self.run(command);
            if !text.contains(&expected) {
                wrong.push(format!("{command} lacks {expected:?}:\n{text}"));
            }
        }

        let programs = NOT_SIMULATED.split(' ').chain(also_refused.split_whitespace());
        for command in programs.chain(REFUSED_USES) {
            let (status, text) = self.run(command);
            let notes = ["isn't simulated on a node", "or not simulated", "is not available in"];
            if status == 0 || !notes.iter().any(|note| text.contains(note)) {
                wrong.push(format!("{command} isn't refused:\n{text}"));
            }
        }
        assert!(wrong.is_empty(), "{}\n{}", self.prefix, wrong.join("\n"));
    }
}

#[test]
fn every_program_has_one_class() {
    let mut programs: BTreeSet<String> = shell::commands::names().map(String::from).collect();
    programs.extend(::terminal::programs::names());

    let lists = [INDEPENDENT, CLIENTS, ABSENT, DOCKER];
    let mut classified: Vec<&str> = lists.iter().flat_map(|list| list.split(' ')).collect();
    classified.extend(DERIVED.iter().map(|(name, ..)| *name));
    let unknown: Vec<_> = classified.iter().filter(|name| !programs.contains(**name)).collect();
    assert!(unknown.is_empty(), "these programs don't exist: {unknown:?}");

    classified.extend(NOT_SIMULATED.split(' '));
    programs.retain(|name| classified.iter().filter(|other| *other == name).count() != 1);
    assert!(
        programs.is_empty(),
        "decide what these do on a node, and list each once: {programs:?}"
    );
}

#[test]
fn ssh_describes_the_node() {
    let mut entrance = Entrance::new("kubeadm", 1, "node2", "ssh NAME");
    entrance.check(&format!("{DOCKER} node npm"));
    for name in ABSENT.split(' ') {
        assert_eq!(entrance.run(&format!("{name} --version")).0, 127, "{name}");
    }
}

#[test]
fn minikube_ssh_describes_the_node() {
    Entrance::new("minikube", 0, "minikube", "minikube ssh --").check("");
}

#[test]
fn docker_exec_describes_a_node_of_kind() {
    Entrance::new("kind", 1, "kind-worker", "docker exec NAME sh -c").check(DOCKER);
}

#[test]
fn chroot_describes_the_node() {
    let prefix = "kubectl exec debugger -- chroot /host sh -c";
    let mut entrance = Entrance::new("kubeadm", 1, "node2", prefix);

    let debugger = "kubectl debug node/node2 --profile=sysadmin --image=busybox:1.36 -- sleep 1d";
    entrance.terminal.succeeds(&format!("{debugger}; sleep 10"), "Creating");
    let (_, pod) = entrance.terminal.run("kubectl get pods -o name | grep debugger");
    entrance.prefix = prefix.replace("debugger", pod.trim());
    entrance.check(LOGIN_ONLY);
}

#[test]
fn the_terminal_has_a_disk_of_its_own() {
    let mut terminal = Terminal::on("kind", 1);
    let usage = |path: &str| format!("df -m {path} | awk 'NR == 2 {{print $2, $3, $4}}'");
    let percent = "df . | awk 'NR == 2 {print $5}'";
    terminal.prints(percent, "0%");
    terminal.prints(&format!("seq 1000000 > numbers; {}", usage(".")), "32 6 25");

    // The directories that it shares with the control plane node are on that node's disk.
    let (_, shared) = terminal.run(&format!("fallocate -l 9G /var/lib/big; {}", usage("/var/lib")));
    terminal.prints(&format!("docker exec kind-control-plane {}", usage("/")), shared.trim());
}

#[test]
fn components_listen_where_their_flags_say() {
    let mut terminal = Terminal::on("kubeadm", 1);
    let addresses =
        |name: &str| format!("ssh node1 ss -lntp | awk '/{name}/ {{print $4}}' | xargs");
    terminal.prints(&addresses("kube-controller"), "127.0.0.1:10257");
    terminal.prints(&addresses("kube-scheduler"), "127.0.0.1:10259");
    terminal.prints(&addresses("etcd"), "127.0.0.1:2379 172.18.0.2:2379 127.0.0.1:2380");

    let from_worker = "ssh node2 curl -sSk https://172.18.0.2:10259/healthz";
    let from_itself = "curl -sSk https://127.0.0.1:10259/healthz";
    terminal.fails(from_worker, "Failed to connect");
    terminal.succeeds(from_itself, "");
    terminal.succeeds(&format!("ssh node1 {from_itself}"), "");
    terminal.succeeds("ssh node1 nc -z 127.0.0.1 2379 && ssh node2 nc -z 172.18.0.2 2379", "");

    let manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
    terminal.succeeds(&format!("sed -i s/=127.0.0.1/=0.0.0.0/ {manifest}; sleep 40"), "");
    terminal.prints(&addresses("kube-scheduler"), "0.0.0.0:10259");
    terminal.succeeds(from_worker, "");
    terminal.fails("kubectl get events -A | grep bind-address", "");
}

#[test]
fn no_output_has_the_placeholders_of_the_manifests() {
    let on_node = "ps -ef; crictl ps -a; crictl images; crictl inspect $(crictl ps -q); \
        journalctl -u kubelet; cat /etc/kubernetes/manifests/* /var/log/containers/* /proc/*/cmdline";
    let from_api = "kubectl get pods,daemonsets,controllerrevisions,nodes,events -A -o yaml";
    let image = format!("registry.k8s.io/kube-scheduler:{}", api::version::FULL);

    for (platform, command) in [
        ("kubeadm", format!("ssh node1 '{on_node}'")),
        ("kind", format!("docker exec kind-control-plane sh -c '{on_node}'")),
        ("minikube", format!("minikube logs; minikube image ls; minikube ssh -- '{on_node}'")),
    ] {
        let mut terminal = Terminal::on(platform, 1);
        for command in [command.as_str(), from_api] {
            let (_, text) = terminal.run(command);
            assert!(text.contains(&image), "{command} lacks {image}:\n{text}");
            for placeholder in ["KUBERNETES_VERSION", "=ADDRESS", "ADDRESS:"] {
                let line = text.lines().find(|line| line.contains(placeholder));
                assert_eq!(line, None, "{command}");
            }
        }
    }
}
