//! States why the cluster's zone has no record for an object.

use api::core::v1::Pod;
use api::evidence::{Input, Origin};

/// Explains why a Pod's own name doesn't resolve. Returns `None` if it has a subdomain.
pub fn pod_without_record(pod: &Pod) -> Option<Origin> {
    let message = format!(
        "{} is a Pod, and cluster DNS has no record for a Pod's name. Create a Service for it, or set \
         its hostname and subdomain and add a headless Service.",
        pod.metadata.name
    );
    let inputs = vec![Input::of(pod, "spec.subdomain")];
    pod.spec.subdomain.is_empty().then(|| Origin::new(message, inputs))
}

/// Explains why `HOSTNAME.SUBDOMAIN` doesn't resolve, given that no Service has the subdomain's name.
/// Returns `None` if that isn't the Pod's name.
pub fn subdomain_without_service(pod: &Pod, hostname: &str, subdomain: &str) -> Option<Origin> {
    if pod.spec.hostname != hostname || pod.spec.subdomain != subdomain {
        return None;
    }

    let message = format!(
        "Pod {} has the subdomain {subdomain}, but gets that DNS name only from a headless Service \
         named {subdomain}, and namespace {} has none.",
        pod.metadata.name, pod.metadata.namespace
    );
    Some(Origin::new(message, vec![Input::of(pod, "spec.subdomain")]))
}
