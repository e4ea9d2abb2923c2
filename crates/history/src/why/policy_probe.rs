//! Checks whether a NetworkPolicy caused a container's DNS failure. Dropped packets leave no
//! record, so this sends a test query.

use api::Object;
use api::core::v1::Pod;
use api::networking::v1::NetworkPolicy;
use api::object::{Key, Kind as _};
use cluster::Cluster;
use network::dns::{self, Question, Type};
use network::{Origin, What};

/// Messages that programs print when a DNS lookup fails.
const UNRESOLVED: [&str; 3] = ["bad address", "Could not resolve", "Name or service not known"];

/// If the container's last log lines show a DNS failure, returns the NetworkPolicy and field that
/// block the Pod's DNS queries.
pub(super) fn from_dns(cluster: &Cluster, pod: &Pod, container: &str) -> Option<(Object, String)> {
    let words = cluster.log_tail(&Key::of(&pod.metadata), container, 3)?;
    UNRESOLVED.iter().find(|complaint| words.contains(*complaint))?;
    let question = Question { name: "kubernetes.default".into(), kind: Type::A };
    let call = dns::call(Origin::Pod(pod.status.pod_ip.parse().ok()?), None, vec![question]);
    let trace = cluster.try_requests(&[call], true).pop()?;
    let by = trace.hops.iter().find_map(|hop| match &hop.what {
        What::Denied { by, .. } => Some(by),
        _ => None,
    })?;
    let (namespace, name) = network::trace::policies(by).next()?.split_once('/')?;
    let policy = cluster.server().get(NetworkPolicy::INFO, namespace, name)?;
    let spec = &policy.get::<NetworkPolicy>()?.spec;
    let field = match (by.starts_with("egress"), spec.egress.is_empty(), spec.ingress.is_empty()) {
        (true, false, _) => "spec.egress",
        (false, _, false) => "spec.ingress",
        _ => "spec.policyTypes",
    };
    Some((policy, field.into()))
}
