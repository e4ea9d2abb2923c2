//! Serves the manifests that empty diagrams offer, without the network.
//!
//! They enter the log like any download. A link therefore carries the text that its author applied,
//! and replays the same after these files have changed.

use base::Str;
use cluster::download::Downloaded;
use cluster::{Cluster, Command};
use viewmodel::EXAMPLES_URL;

macro_rules! text {
    ($file:literal) => {
        include_str!(concat!("../../../../../content/diagram-examples/", $file))
    };
}

/// Returns the manifest at a URL, if it is one of the examples.
pub(super) fn manifest(url: &str) -> Option<Str> {
    let text = match url.strip_prefix(EXAMPLES_URL)? {
        "autoscaler.yaml" => text!("autoscaler.yaml"),
        "config.yaml" => text!("config.yaml"),
        "cronjob.yaml" => text!("cronjob.yaml"),
        "daemonset.yaml" => text!("daemonset.yaml"),
        "ingress.yaml" => {
            concat!(text!("ingress-routes.yaml"), "---\n", text!("ingress-client.yaml"))
        }
        "ingress-routes.yaml" => text!("ingress-routes.yaml"),
        "job.yaml" => text!("job.yaml"),
        "network-policy.yaml" => text!("network-policy.yaml"),
        "pod.yaml" => text!("pod.yaml"),
        "quota.yaml" => text!("quota.yaml"),
        "rbac.yaml" => text!("rbac.yaml"),
        "service.yaml" => text!("service.yaml"),
        "statefulset.yaml" => text!("statefulset.yaml"),
        "storage.yaml" => text!("storage.yaml"),
        _ => return None,
    };
    Some(text.into())
}

/// Logs the examples that a command line names, for a host that makes no downloads.
pub(crate) fn log_examples(line: &str, cluster: &mut Cluster) {
    for url in line.split_whitespace() {
        if let Some(text) = manifest(url).filter(|_| cluster.downloaded(url).is_err()) {
            let result = Downloaded::Bytes(text);
            cluster.command(Command::Download { resource: url.into(), result });
        }
    }
}
