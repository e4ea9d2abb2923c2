//! Tests commands that must fail without changing anything.

use cluster::Config;

use crate::terminal::Terminal;

#[test]
fn an_empty_argument_never_stands_for_everything() {
    let mut terminal = Terminal::new(Config { nodes: 0, ..Config::default() });
    terminal.succeeds("kubectl create configmap settings", "created");
    terminal.succeeds("echo '{apiVersion: v1, kind: ConfigMap, metadata: {}}' > nameless.yaml", "");

    for command in [
        "delete configmap ''",
        "delete -f nameless.yaml",
        "replace --force -f nameless.yaml",
        "get configmap ''",
        "label configmap '' tier=web",
        "logs ''",
    ] {
        terminal.fails(&format!("kubectl {command}"), "resource name may not be empty");
    }
    terminal.fails("kubectl delete configmap ..", "invalid resource name");
    terminal.fails("kubectl delete configmap -l ''", "no name was specified");
    terminal
        .prints("kubectl get cm -n '' -o name", "configmap/kube-root-ca.crt configmap/settings");
}

#[test]
fn a_pod_has_no_scale() {
    let mut terminal = Terminal::new(Config { nodes: 0, ..Config::default() });
    terminal.fails(
        "kubectl run web --image=nginx; kubectl scale pod web --replicas=2",
        "Error from server (NotFound): the server could not find the requested resource",
    );
}
