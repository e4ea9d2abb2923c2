//! Serves the manifests that empty diagrams offer, without the network.
//!
//! They enter the log like any download. A link therefore carries the text that its author applied,
//! and replays the same after these files have changed.

use base::Str;
use cluster::download::Downloaded;
use cluster::{Cluster, Command};
use viewmodel::EXAMPLES_URL;

/// The name and the text of each file in `content/diagram-examples`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/diagram_examples.rs"));

/// Returns the manifest at a URL, if it is one of the examples.
pub(crate) fn manifest(url: &str) -> Option<Str> {
    let names: &[&str] = match url.strip_prefix(EXAMPLES_URL)? {
        "ingress.yaml" => &["ingress-routes.yaml", "ingress-client.yaml"],
        name => &[name],
    };

    let mut texts = Vec::new();
    for name in names {
        texts.push(FILES.iter().find(|(file, _)| file == name)?.1);
    }
    Some(texts.join("---\n").into())
}

/// Logs the examples that a command line names, for a host that makes no downloads.
pub(crate) fn log_examples(line: &str, cluster: &mut Cluster) {
    for url in line.split_whitespace() {
        if let Some(text) = manifest(url)
            && cluster.downloaded(url).is_err()
        {
            let result = Downloaded::Bytes(text);
            cluster.command(Command::Download { resource: url.into(), result });
        }
    }
}
