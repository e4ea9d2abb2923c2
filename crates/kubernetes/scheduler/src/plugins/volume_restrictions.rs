//! VolumeRestrictions: prevents conflicting disk mounts on a node, and enforces ReadWriteOncePod.
//!
//! Upstream: `pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go`.

use api::core::v1::Volume;
use base::Str;

use super::{Incoming, Plugin, Prepared, Scope, State, Verdict, node};
use crate::cache::{Cache, NodeId};
use crate::volumes::claims_of;

/// The VolumeRestrictions plugin.
pub struct VolumeRestrictions;

/// The reason for a node where another Pod uses the disk.
pub const REASON_DISK: &str = "node(s) had no available disk";
/// The reason when another Pod uses a ReadWriteOncePod PVC.
pub const REASON_ONE_POD: &str = "node has pod using PersistentVolumeClaim with the same name and \
                                  ReadWriteOncePod access mode";

impl Plugin for VolumeRestrictions {
    fn name(&self) -> &'static str {
        "VolumeRestrictions"
    }

    fn scope(&self) -> Scope {
        Scope::Cluster
    }

    fn pre_filter(&self, pod: &Incoming, _: &Cache, _: &mut State) -> Prepared {
        if pod.needs.has_volumes { Prepared::Run } else { Prepared::Skip }
    }

    fn filter(&self, pod: &Incoming, cache: &Cache, id: NodeId, _: &State) -> Verdict {
        for pod_volume in pod.needs.spec.volumes.iter().filter(|volume| is_disk(volume)) {
            let others = node(cache, id)
                .pods
                .values()
                .flat_map(|placed| &cache.classes[placed.class as usize].needs.spec.volumes);
            if others.into_iter().any(|other| conflict(pod_volume, other)) {
                return Verdict::unschedulable(REASON_DISK);
            }
        }

        let is_claim_taken = claims_of(&pod.key, &pod.needs.spec).any(|key| {
            let claim = cache.volumes.claims.get(&key);
            claim.is_some_and(|claim| {
                claim.spec.access_modes.iter().any(|mode| mode == "ReadWriteOncePod")
            }) && cache.claim_users.contains_key(&key)
        });
        if is_claim_taken { Verdict::unschedulable(REASON_ONE_POD) } else { Verdict::Pass }
    }
}

fn is_disk(volume: &Volume) -> bool {
    volume.gce_persistent_disk.is_some()
        || volume.aws_elastic_block_store.is_some()
        || volume.iscsi.is_some()
        || volume.rbd.is_some()
}

/// Whether two volumes are the same disk and at least one is writable.
fn conflict(a: &Volume, b: &Volume) -> bool {
    if let (Some(a), Some(b)) = (&a.gce_persistent_disk, &b.gce_persistent_disk) {
        return a.pd_name == b.pd_name && !(a.read_only && b.read_only);
    }
    if let (Some(a), Some(b)) = (&a.aws_elastic_block_store, &b.aws_elastic_block_store) {
        return a.volume_id == b.volume_id;
    }
    if let (Some(a), Some(b)) = (&a.iscsi, &b.iscsi) {
        return a.iqn == b.iqn && !(a.read_only && b.read_only);
    }
    if let (Some(a), Some(b)) = (&a.rbd, &b.rbd) {
        let image = |pool: &Str, image: &Str| (pool.clone(), image.clone());
        return a.monitors.iter().any(|m| b.monitors.contains(m))
            && image(&a.pool, &a.image) == image(&b.pool, &b.image)
            && !(a.read_only && b.read_only);
    }
    false
}

#[cfg(test)]
mod tests {
    use crate::testing::verdicts;

    fn check(there: &str, pod_volume: &str, expect: &str) {
        let pod = |volume: &str| format!(r#" | {{"volumes":[{{"name":"v",{volume}}}]}}"#);
        let there = format!("1 on=a{}", pod(there));
        let got = verdicts(
            "VolumeRestrictions",
            &["a", "b"],
            &[&there],
            &format!("p{}", pod(pod_volume)),
        );
        assert_eq!(got.replace("node(s) had no available disk", "held"), expect);
    }

    #[test]
    fn writable_disk_cannot_be_shared_on_a_node() {
        let disk = |ro: bool| format!(r#""gcePersistentDisk":{{"pdName":"d","readOnly":{ro}}}"#);
        check(&disk(false), &disk(true), "a:held b:ok");
        check(&disk(true), &disk(true), "a:ok b:ok");
    }

    #[test]
    fn ebs_volumes_are_never_shared() {
        let disk = r#""awsElasticBlockStore":{"volumeID":"d","readOnly":true}"#;
        check(disk, disk, "a:held b:ok");
    }

    #[test]
    fn rbd_images_conflict_by_pool_and_monitor() {
        let disk =
            |image: &str| format!(r#""rbd":{{"monitors":["m","n"],"image":"{image}","pool":"p"}}"#);
        check(&disk("i"), &disk("i"), "a:held b:ok");
        check(&disk("i"), &disk("j"), "a:ok b:ok");
    }
}
