//! NodeVolumeLimits: enforces each CSI driver's limit on attached volumes per node.
//!
//! Upstream: `pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`.

use api::object::Key;
use base::{BTreeMap, BTreeSet, Str};

use super::{Incoming, Plugin, Prepared, Scope, State, Verdict, node};
use crate::cache::{Cache, NodeId};
use crate::volumes::claims_of;

/// The NodeVolumeLimits plugin.
pub struct NodeVolumeLimits;

/// The reason for a node at its attach limit.
pub const REASON: &str = "node(s) exceed max volume count";

impl Plugin for NodeVolumeLimits {
    fn name(&self) -> &'static str {
        "NodeVolumeLimits"
    }

    fn scope(&self) -> Scope {
        Scope::Cluster
    }

    fn pre_filter(&self, pod: &Incoming, _: &Cache, _: &mut State) -> Prepared {
        let has_claims = claims_of(&pod.key, &pod.needs.spec).next().is_some();
        if has_claims { Prepared::Run } else { Prepared::Skip }
    }

    fn filter(&self, pod: &Incoming, cache: &Cache, id: NodeId, _: &State) -> Verdict {
        let info = node(cache, id);
        let Some(csi) = cache.volumes.csi_nodes.get(&info.name) else { return Verdict::Pass };
        let limits: BTreeMap<&Str, i32> = csi
            .spec
            .drivers
            .iter()
            .filter_map(|driver| Some((&driver.name, driver.allocatable.as_ref()?.count?)))
            .collect();
        if limits.is_empty() {
            return Verdict::Pass;
        }

        let volumes = |claims: &mut dyn Iterator<Item = Key>| -> BTreeSet<(Str, Str)> {
            claims.filter_map(|claim| cache.volumes.attachment(&claim)).collect()
        };
        let attached: BTreeSet<(Str, Str)> = info
            .pods
            .iter()
            .flat_map(|(key, placed)| {
                let needs = &cache.classes[placed.class as usize].needs;
                volumes(&mut claims_of(key, &needs.spec))
            })
            .collect();
        let new = volumes(&mut claims_of(&pod.key, &pod.needs.spec));
        let count = |set: &BTreeSet<(Str, Str)>, driver: &Str| {
            set.iter().filter(|(name, _)| name == driver).count() as i32
        };

        // A volume that another Pod on the node already uses takes no further slot.
        let additional: BTreeSet<(Str, Str)> = new.difference(&attached).cloned().collect();
        let exceeds_limit = limits.iter().any(|(driver, limit)| {
            let extra = count(&additional, driver);
            extra > 0 && count(&attached, driver) + extra > *limit
        });
        if exceeds_limit { Verdict::unschedulable(REASON) } else { Verdict::Pass }
    }
}
