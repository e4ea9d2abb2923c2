//! Tests that the terminal's kubeconfig is a file.

use cluster::Config;

use crate::terminal::Terminal;

fn terminal() -> Terminal {
    Terminal::new(Config { nodes: 0, control_plane_node: true, ..Config::default() })
}

#[test]
fn kubectl_writes_the_file_and_reads_changes_to_it() {
    let mut terminal = terminal();
    terminal.prints("grep current-context ~/.kube/config", "current-context: orrery");
    assert!(terminal.cluster.home_files().is_empty());

    terminal.succeeds("kubectl config set-context --current --namespace=shop", "modified");
    terminal.succeeds("sed -i s/shop/kube-public/ ~/.kube/config; kubectl get cm", "cluster-info");
    terminal.succeeds("ssh control-plane kubectl get cm", "cluster-info");
    assert_eq!(terminal.cluster.terminal_context(), ("orrery".into(), "kube-public".into()));

    terminal.fails("echo 'a: [' > ~/.kube/config; kubectl get nodes", "error loading config file");
    terminal.fails("rm ~/.kube/config; kubectl get nodes", "localhost:8080 was refused");
    terminal.succeeds("cp /etc/kubernetes/admin.conf ~/.kube/config; kubectl get nodes", "Ready");
}

#[test]
fn the_flag_chooses_another_file() {
    let mut terminal = terminal();
    terminal.fails("kubectl get pods --kubeconfig=bot", "stat bot: no such file");
    terminal.succeeds(
        "kubectl --kubeconfig bot config set-credentials bot --token=$(kubectl create token default) && \
         kubectl --kubeconfig bot config set-context bot --user=bot && \
         kubectl --kubeconfig bot config use-context bot",
        "Switched",
    );
    terminal.fails("kubectl get pods --kubeconfig=bot", "system:serviceaccount:default:default");
    terminal.fails("KUBECONFIG=bot helm list", "forbidden");
    terminal.prints("kubectl config get-contexts -o name", "orrery");
}

#[test]
fn the_variable_merges_files_and_each_entry_stays_in_its_own() {
    let mut terminal = terminal();
    terminal.succeeds("sed s/orrery/other/ ~/.kube/config > other", "");
    terminal.succeeds("export KUBECONFIG=~/other:~/missing:~/.kube/config", "");
    terminal.prints("kubectl config get-contexts -o name", "other orrery");
    assert_eq!(terminal.cluster.terminal_context().0, "other");

    terminal.succeeds("kubectl config set-context orrery --namespace=shop", "modified");
    terminal.succeeds("kubectl config use-context orrery", "Switched");
    terminal.prints(
        "grep -c -e shop -e 'current-context: orrery' other .kube/config",
        "other:1 .kube/config:2",
    );
}

#[test]
fn a_missing_certificate_does_not_block_kubectl_config() {
    let mut terminal = terminal();
    terminal.succeeds("kubectl config set-credentials ann --client-certificate=ann.crt", "");
    terminal.succeeds("kubectl config set-context ann --user=ann --cluster=orrery", "");
    terminal
        .fails("kubectl config use-context ann; kubectl get pods", "unable to read client-cert");
    terminal.succeeds("kubectl config use-context orrery && kubectl get nodes", "Ready");
}

#[test]
fn the_ca_of_minikube_signs_users() {
    let mut terminal = Terminal::on("minikube", 0);
    assert!(terminal.cluster.home_files().is_empty());

    terminal.succeeds(
        "openssl genrsa -out ann.key 2048 && \
         openssl req -new -key ann.key -out ann.csr -subj /CN=ann/O=dev && \
         openssl x509 -req -in ann.csr -CA ~/.minikube/ca.crt -CAkey ~/.minikube/ca.key -CAcreateserial -out ann.crt && \
         kubectl config set-credentials ann --client-certificate=ann.crt --client-key=ann.key",
        "",
    );
    terminal.fails("kubectl get pods --user=ann", "User \"ann\" cannot list");
}
