//! Tells whether a workload's template has changed since one of its Pods was created.

use api::apps::v1::ControllerRevision;
use api::meta::v1::ObjectMeta;
use api::well_known::CONTROLLER_REVISION_HASH;
use api::{Json, Key, Kind as _};
use cluster::Cluster;

use crate::Finding;
use crate::lookup::owner;

/// The template that an outdated Pod came from, and its workload's current one.
pub(crate) struct Outdated {
    old: Json,
    current: Json,
}

impl Outdated {
    /// Returns `None` for a Pod of the current spec, and for one without revisions. The Pod needn't
    /// have been admitted.
    pub fn of(cluster: &Cluster, pod: &ObjectMeta) -> Option<Outdated> {
        let template = |document: Json, path: &[&str]| document.at(path).cloned();
        let parent = owner(cluster, pod)?;

        let (old, workload) = match parent.info().kind {
            "ReplicaSet" => {
                let deployment = owner(cluster, parent.meta())?;
                (template(parent.to_json(), &["spec", "template"])?, deployment)
            }
            kind @ ("StatefulSet" | "DaemonSet") => {
                // A StatefulSet's label has the revision's whole name, and a DaemonSet's its suffix.
                let hash = pod.labels.text(CONTROLLER_REVISION_HASH)?;
                let name = match kind {
                    "DaemonSet" => format!("{}-{hash}", parent.name()),
                    _ => hash.to_owned(),
                };
                let revision =
                    cluster.server().get(ControllerRevision::INFO, &pod.namespace, &name)?;
                (template(revision.to_json(), &["data", "spec", "template"])?, parent)
            }
            _ => return None,
        };

        let current = template(workload.to_json(), &["spec", "template"])?;
        (old.get("spec") != current.get("spec")).then_some(Outdated { old, current })
    }

    /// Returns whether the current template differs in a field that decided the Pod's failure.
    pub fn is_repaired(&self, chain: &[Finding], pod: &Key) -> bool {
        let fields = chain.iter().flat_map(|finding| &finding.inputs);
        let mut fields =
            fields.filter(|field| field.kind.kind == "Pod" && field.key == *pod).peekable();

        // Without a deciding field, any change may have been the repair.
        let is_unknown = fields.peek().is_none()
            && chain.iter().all(|finding| {
                finding.inputs.is_empty() && finding.follows.is_none() && finding.faults.is_empty()
            });
        is_unknown || fields.any(|field| field.path.of(&self.old) != field.path.of(&self.current))
    }
}
