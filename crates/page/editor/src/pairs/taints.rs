//! Pairs tolerations with taints.

use api::Kind as _;
use api::core::v1::{Node, Pod};
use api::node_fit::{fits_affinity, tolerates};
use diagnosis::FieldRef;
use diagnosis::lookup::{is_or_depends_on, list};
use i18n::t;

use super::{OBJECTS_MAX, Search, Template, field_of};
use crate::authored::is_condition_taint;

impl Search<'_> {
    pub(super) fn taints(&mut self) {
        let Some(Template { prefix, spec, .. }) = Template::of(self.object) else { return };
        let path = format!("{prefix}spec.tolerations");

        let nodes = list(self.cluster, Node::INFO, "");
        let nodes = nodes.iter().filter_map(|object| Some((object, object.get::<Node>()?)));
        let tainted = nodes.filter(|(_, it)| !it.spec.taints.is_empty() && fits_affinity(spec, it));

        let mut lacks_node = None;
        for (object, node) in tainted.take(OBJECTS_MAX) {
            // The node's manifest leaves out the taints for its conditions.
            let taints = node.spec.taints.iter().filter(|it| !is_condition_taint(&it.key));
            for (index, taint) in taints.enumerate() {
                let ends = vec![field_of(object, &format!("spec.taints[{index}]"))];
                let fault =
                    Some(t!("manifest-not-tolerated", key = &taint.key, node = object.name()));
                let is_obstacle =
                    taint.effect != "PreferNoSchedule" && !taint.key.starts_with("node-role.");

                if let Some(at) = spec.tolerations.iter().position(|it| tolerates(it, taint)) {
                    self.check(&format!("{path}[{at}]"), ends, None);
                } else if self.hides_causes {
                    continue;
                } else if let Some(at) = spec.tolerations.iter().position(|it| it.key == taint.key)
                {
                    self.check(&format!("{path}[{at}]"), ends, fault);
                } else if is_obstacle && *lacks_node.get_or_insert_with(|| self.lacks_node()) {
                    self.check(&format!("{path}[{}]", spec.tolerations.len()), ends, fault);
                }
            }
        }
    }

    /// Returns whether a missing toleration matters: for a DaemonSet, or while a Pod is unschedulable.
    fn lacks_node(&self) -> bool {
        let place = FieldRef::of(self.object, "");
        let is_unschedulable =
            |pod: &Pod| pod.status.conditions.iter().any(|it| it.reason == "Unschedulable");

        self.object.info().kind == "DaemonSet"
            || list(self.cluster, Pod::INFO, self.object.namespace()).iter().any(|pod| {
                pod.get().is_some_and(is_unschedulable)
                    && is_or_depends_on(self.cluster, pod, &place)
            })
    }
}
