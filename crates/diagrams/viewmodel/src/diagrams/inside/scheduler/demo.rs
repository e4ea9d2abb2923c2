//! The Pod that the scheduler diagram's slider creates, and replaces each time that it moves.

use std::sync::Arc;

use api::core::v1::Pod;
use api::object::Key;
use cluster::Cluster;
use i18n::t;
use protocol::{Handle, HandleKind, Notch, Program};

use crate::diagrams::inside::pods;
use crate::diagrams::node_resources::short_cores;

const NAMESPACE: &str = "default";
const NAME: &str = "report";
/// The label that tells this Pod from a user's Pod with the same name.
const LABEL: &str = "orrery.dev/demo";
/// The slider's positions, in millicores. The last is more than a default node has.
const NOTCHES: [i64; 10] = [250, 500, 1_000, 1_500, 2_000, 2_500, 3_000, 3_500, 4_000, 5_000];

/// Returns whether the slider has created a Pod.
pub fn is_demo(pod: &Pod) -> bool {
    pod.metadata.labels.get(LABEL).is_some() && pod.metadata.namespace == NAMESPACE
}

/// Returns the slider for the Pod's CPU request.
pub fn slider(cluster: &Cluster) -> Handle {
    let (name, pod) = find(cluster);
    let request = pod.and_then(|pod| {
        Some(pod.spec.containers.first()?.resources.requests.get("cpu")?.milli_value())
    });
    let at = NOTCHES.iter().rposition(|notch| Some(*notch) <= request).unwrap_or(0);

    let notch = |milli: i64| Notch {
        value: format!("{milli}m"),
        label: format!("{} CPU", short_cores(milli as u64)),
    };

    // Without a grace period, the next Pod doesn't have to wait for this one.
    let cpu = Handle::INPUT;
    let manifest = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, labels: {{{LABEL}: scheduler}}}}, \
         spec: {{terminationGracePeriodSeconds: 0, containers: [{{name: report, image: \"nginx:1.27\", \
         resources: {{requests: {{cpu: {cpu}, memory: 1Gi}}}}}}]}}}}"
    );

    // With `--force`, this also works if the Pod doesn't exist yet.
    let words = ["replace", "--force", "-f", "-"];
    Handle::new(HandleKind::Amount, t!("scheduler-view-slider", name), NAMESPACE, &words)
        .running(Program::KubectlReading(manifest))
        .sliding(NOTCHES.map(notch).into(), at)
}

/// Returns the first name that no Pod of the user's has, and the slider's Pod if that exists.
pub fn find(cluster: &Cluster) -> (String, Option<Arc<Pod>>) {
    let mut name = NAME.to_owned();
    let mut number = 1;
    loop {
        let pod = pods::stored(cluster, &Key::new(NAMESPACE, name.as_str()));
        if pod.as_deref().is_none_or(is_demo) {
            return (name, pod);
        }
        number += 1;
        name = format!("{NAME}-demo{number}");
    }
}
