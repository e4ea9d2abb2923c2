//! Volumes that are a directory or a socket of the node.

use cluster::Config;

use crate::terminal::Terminal;

const LOCAL: &str = "
apiVersion: v1
kind: PersistentVolume
metadata: {name: ssd}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  local: {path: /mnt/ssd}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ssd}
spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 1Gi}}}";
const CLAIM: &str = "persistentVolumeClaim: {claimName: ssd}";

fn terminal() -> Terminal {
    let mut terminal = Terminal::new(Config { nodes: 1, ..Config::default() });
    terminal.succeeds(&format!("echo '{LOCAL}' | kubectl apply -f -"), "created");
    terminal
}

/// Creates a Pod with a volume at `/v`, and checks its status.
#[track_caller]
fn start(terminal: &mut Terminal, name: &str, volume: &str, command: &str, status: &str) {
    let pod = format!(
        "apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec:\n  \
         securityContext: {{runAsUser: 7, fsGroup: 8}}\n  volumes: [{{name: v, {volume}}}]\n  \
         containers: [{{name: c, image: alpine, command: [{command}], volumeMounts: [{{name: v, mountPath: /v}}]}}]"
    );
    terminal.succeeds(
        &format!("echo '{pod}' | kubectl apply -f -; sleep 40; kubectl get pod {name}"),
        status,
    );
}

#[test]
fn a_local_volume_waits_for_its_directory_and_shares_its_files() {
    let mut terminal = terminal();
    start(&mut terminal, "app", CLAIM, "sleep, 1d", "ContainerCreating");
    terminal.succeeds("kubectl describe pod app", "path \"/mnt/ssd\" does not exist");

    terminal.succeeds("ssh node-1 'mkdir /mnt/ssd; echo pear > /mnt/ssd/a'; sleep 150", "");
    terminal.prints("kubectl exec app -- cp /v/a /v/b; ssh node-1 cat /mnt/ssd/b", "pear");
}

#[test]
fn a_listener_creates_a_socket() {
    let mut terminal = terminal();
    start(&mut terminal, "server", "hostPath: {path: /tmp}", "nc, -lU, /v/s", "Running");
    start(&mut terminal, "right", "hostPath: {path: /tmp/s, type: Socket}", "sleep, 1d", "Running");
    start(
        &mut terminal,
        "wrong",
        "hostPath: {path: /tmp/s, type: File}",
        "sleep, 1d",
        "ContainerCreating",
    );
}
