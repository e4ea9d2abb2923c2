//! Tests of `ran` checks, and of the parsed commands that they compare.

use cluster::{Cluster, Command, Config, Invocation};

use super::*;
use crate::{CheckContext, History};

fn run(cluster: &mut Cluster, line: &str) {
    cluster.command(Command::Terminal(line.into()));
    cluster.run_for(Duration::secs(5));
}

fn start() -> Cluster {
    let mut cluster = Cluster::new(Config { nodes: 1, ..Config::default() });
    run(&mut cluster, "alias kgp='kubectl get pods'; K=kubectl; f() { k get \"$@\"; }");
    run(&mut cluster, "echo 'kubectl get pods -o yaml' > go.sh; chmod +x go.sh");
    run(&mut cluster, "kubectl run hello --image=nginx");
    cluster
}

fn passes(yaml: &str, cluster: &Cluster, opened: Instant) -> bool {
    let world = CheckContext { cluster, history: &History::default() };
    a_check(yaml).verdict(&world, opened) == Verdict::True
}

/// Runs each line in a cluster of its own, and asserts that only the `right` ones pass a check.
fn check(yaml: &str, right: &[&str], wrong: &[&str]) {
    let start = start();
    let misjudged = right.iter().chain(wrong).filter(|line| {
        let mut cluster = start.clone();
        run(&mut cluster, line);
        passes(yaml, &cluster, start.now()) != right.contains(line)
    });
    assert_eq!(misjudged.collect::<Vec<_>>(), [&""; 0], "{yaml}");
}

#[test]
fn a_command_counts_however_it_was_started() {
    let right = [
        "k get pod hello -o yaml",
        "kgp -o yaml",
        "$K get pods -o yaml",
        "f pods -o yaml",
        "./go.sh",
        "source go.sh",
        "X=$(kubectl get pods -o yaml)",
        "echo hello | xargs kubectl get pod -o yaml",
        "sudo kubectl get pods -o yaml | head -1",
        "get pods -o yaml",
        "for i in $(seq 1200); do : $i; done; kgp -o yaml",
    ];
    check("{ran: kubectl get po -o, succeeded: true}", &right, &[]);
}

#[test]
fn text_that_does_not_run_does_not_count() {
    let wrong = [
        "echo kubectl get po -o",
        "true kubectl get po -o",
        "kubectl version # kubectl get po -o",
        "true || kubectl get po -o yaml",
        "kubectl get nodes; echo kubectl get po -o",
        "cat <<EOF\nkubectl get po -o\nEOF",
    ];
    check("ran: kubectl get po -o", &[], &wrong);
}

#[test]
fn flags_and_kinds_may_have_any_order_and_form() {
    check(
        "ran: kubectl get services web -n shop -o yaml",
        &["k -oyaml --namespace=shop get svc/web", "k get --output yaml -n shop po,Service web"],
        &["k get svc web -o yaml", "k get svc web -n shop -o json", "k get po web -n shop -o yaml"],
    );
    check("ran: kubectl get po -w", &["k get -Aw pods"], &["k get pods --watch=false"]);
    check(
        "ran: kubectl run --dry-run -o",
        &["k run a -o yaml --dry-run=client"],
        &["k run a -o yaml"],
    );
    check("ran: helm list -A", &["helm ls --all-namespaces"], &["helm list"]);
    check("ran: ls -l -a /tmp", &["/bin/ls /tmp -a -l"], &["ls -l /tmp", "echo ls -l -a /tmp"]);
}

#[test]
fn both_the_command_and_its_line_must_succeed() {
    check(
        "{ran: kubectl get pod, succeeded: true}",
        &["k get pod | grep hello"],
        &["k get pod | grep other", "kubectl get pod other || true", "kubectl get pod -w"],
    );
}

#[test]
fn patterns_that_describe_the_typed_text_still_match() {
    for (pattern, line) in [
        ("kubectl get endpointslice web", "kubectl get -n shop endpointslices web-7d4x"),
        ("k get -o po", "kubectl get -o yaml pods"),
        ("kubectl get pods -", "kubectl get pods -A"),
        ("kubectl create --dry", "kubectl create ns a --dry-run=client"),
        ("kubectl --as", "kubectl get pods --as=ann"),
        ("kubectl diff ~", "kubectl diff -f ~/web.yaml"),
        ("kubectl apply -f", "kubectl apply -f -\nkind: Pod"),
        ("kubectl exec redis-cli -h", "kubectl exec hello -- redis-cli -h db"),
        ("kubectl get | grep", "kubectl get pods | grep hello"),
        ("kubectl get > pods", "kubectl get pods > pods.txt"),
        ("get nodes", "kubectl get nodes"),
        ("top pod", "kubectl top pods"),
        ("curl 10.244", "kubectl exec hello -- curl 10.244.0.9"),
        ("docker image --digests", "docker images --digests"),
        ("ssh node-1 systemctl restart", "ssh node-1 sudo systemctl restart kubelet"),
        ("export A=", "export A=1"),
        ("echo $K", "echo $K"),
        ("kgp", "kgp"),
    ] {
        let echo = format!("printf {line}");
        check(&format!("ran: '{pattern}'"), &[line], &[&echo, "kubectl get pods"]);
    }
}

#[test]
fn a_command_belongs_to_the_step_in_which_it_was_typed() {
    let mut cluster = start();
    run(&mut cluster, "sleep 12; kubectl get nodes");
    let session = cluster.sessions();
    run(&mut cluster, "ssh node-1");

    let opened = cluster.now();
    cluster.command(Command::Input { session, text: "systemctl status kubelet\n".into() });
    cluster.run_for(Duration::secs(5));
    assert!(passes("ran: systemctl status", &cluster, opened));
    assert!(!passes("any: [{ran: ssh}, {ran: kubectl get nodes}]", &cluster, opened));
}

#[test]
fn a_line_is_parsed_without_running_it() {
    let line = "if A=ä k -n 'a b' logs --nope=1 -f pod/$(helm list) 2>&1; then cat <<E\nrm\nE\nfi";
    let all = Invocation::all_in(line);
    let programs: Vec<&str> = all.iter().map(|invocation| &*invocation.program).collect();
    assert_eq!(programs, ["kubectl", "helm", "cat", "fi"]);
    assert_eq!(all[0].operands, ["pod", "$(helm list)"]);
    assert_eq!(all[0].flag("namespace"), Some("a b"));
    assert!(all[0].has("follow") && all[0].is_read_only());
    assert!(!Invocation::first_in("kubectl delete pod get").is_read_only());

    for (end, _) in line.char_indices() {
        assert!(Invocation::all_in(&line[..end]).len() <= all.len());
    }
}
