//! The CSI external-provisioner: creates and deletes volumes for PVCs whose StorageClass names a
//! CSI driver.
//!
//! Known deviations:
//! - Without a selected node, the PVC's name determines which topology segment is used.
//! - Storage capacity isn't published.

use std::sync::Arc;

use api::Quantity;
use api::core::v1::{
    CSIPersistentVolumeSource, Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm,
    PersistentVolume, PersistentVolumeClaim, VolumeNodeAffinity,
};
use api::evidence::{Input, Outcome, Topic};
use api::object::{Key, Kind, KindInfo};
use api::storage::v1::{CSIDriver, CSINode, StorageClass, VolumeAttachment, VolumeAttributesClass};
use base::{BTreeSet, Str, list, lit};
use client::cloud::{CloudAnswer, CloudRequest, DiskInfo, DiskSpec};
use client::{Cx, Delta, Enqueue, EventSpec, Plan, Reconcile, Reconciled};

use super::{Driver, OPERATION_DURATION};
use crate::provisioning::{
    PROVISIONED_BY, ProvisionRequest, STORAGE_PROVISIONER, Work, deleting, failure_message,
    is_reclaimable, provision_request,
};

/// The finalizer that keeps a PV until its backing storage is deleted.
const FINALIZER: &str = "external-provisioner.volume.kubernetes.io/finalizer";
const GIB: i64 = 1 << 30;
const FS_TYPE: &str = "csi.storage.k8s.io/fstype";
const LEGACY_FS_TYPE: &str = "fsType";

/// The provisioner. Keys without a namespace are volumes, others claims.
#[derive(Clone, Default)]
pub struct CsiProvisioner {
    work: Work,
}

impl Reconcile for CsiProvisioner {
    fn name(&self) -> &'static str {
        "csi-provisioner"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![
            PersistentVolumeClaim::INFO,
            PersistentVolume::INFO,
            StorageClass::INFO,
            CSIDriver::INFO,
            CSINode::INFO,
            Node::INFO,
            VolumeAttachment::INFO,
            VolumeAttributesClass::INFO,
        ]
    }

    fn on_delta(&mut self, cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if delta.is::<PersistentVolumeClaim>() || delta.is::<PersistentVolume>() {
            if delta.deleted() {
                self.work.forget(&delta.meta().uid);
            } else {
                queue.add(delta.key());
            }
        } else if let Some(old) = delta.before::<VolumeAttachment>().filter(|_| delta.deleted()) {
            queue.named("", old.spec.source.persistent_volume_name.clone().unwrap_or_default());
        } else if (delta.is::<StorageClass>() || delta.is::<CSIDriver>()) && delta.added() {
            let claims = cx.claims().all();
            let waiting = claims.filter(|claim| claim.spec.volume_name.is_empty());
            waiting.for_each(|claim| queue.of(&claim.metadata));
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        if key.namespace.is_empty() {
            return match cx.volumes().get(key) {
                Some(volume) => self.remove(cx, volume),
                None => Reconciled::done(),
            };
        }
        match cx.claims().get(key) {
            Some(claim) => self.provision(cx, claim),
            None => Reconciled::done(),
        }
    }

    fn answered(&mut self, cx: &Cx<'_>, key: &Key, answer: CloudAnswer) -> Reconciled {
        let mut plan = Plan::settled();
        match answer {
            CloudAnswer::Disk(disk) => {
                if let Some(claim) = cx.claims().get(key) {
                    create_disk_volume(cx, claim, &disk, &mut plan);
                }
            }
            // The disk is gone.
            _ => {
                if let Some(volume) = cx.volumes().get(key) {
                    plan.delete(volume, Default::default());
                }
            }
        }
        plan.done()
    }

    fn reset(&mut self) {
        self.work.clear();
    }
}

impl CsiProvisioner {
    fn provision(&mut self, cx: &Cx<'_>, claim: &PersistentVolumeClaim) -> Reconciled {
        let mut plan = Plan::settled();
        let name = claim.metadata.annotations.text(STORAGE_PROVISIONER).unwrap_or("");
        let Some(driver) = Driver::named(cx, name) else { return plan.done() };
        let Some(provision_request) = provision_request(cx, claim, name) else {
            return plan.done();
        };
        if let Some(refusal) = provision_request.refusal(cx, name) {
            return refusal;
        }
        if let Some(error) = attributes_class_error(cx, claim, name) {
            provision_request.announce(&mut plan);
            provision_request.fail(&error, &mut plan);
            plan.again_with_backoff();
            let field = "spec.volumeAttributesClassName";
            return plan.ends(Outcome::refused(claim, field, "ProvisioningFailed", &error));
        }

        if driver.is_cloud_backed() {
            let outcome = create_disk(cx, &provision_request, driver, &mut plan);
            return plan.ends(outcome);
        }

        let (is_new, wait) = self.work.left(cx.now, &claim.metadata.uid, OPERATION_DURATION);
        if is_new {
            provision_request.announce(&mut plan);
        }
        if let Some(wait) = wait {
            plan.again(wait);
            return plan.ends(provision_request.in_progress());
        }

        let outcome = match segment(cx, &provision_request, driver) {
            Ok(segment) => {
                provision_request.complete(volume(&provision_request, driver, segment), &mut plan);
                Outcome::DONE
            }
            Err(error) => fail_topology(&provision_request, &error, &mut plan),
        };
        plan.ends(outcome)
    }

    /// Deletes a released PV's backing storage, and then the PV.
    fn remove(&mut self, cx: &Cx<'_>, volume: &PersistentVolume) -> Reconciled {
        let mut plan = Plan::settled();
        let meta = &volume.metadata;
        let name = meta.annotations.text(PROVISIONED_BY).unwrap_or("");
        let Some(driver) = Driver::named(cx, name).filter(|_| is_reclaimable(volume, name)) else {
            return plan.done();
        };
        let is_terminating = meta.deletion_timestamp.is_some();
        if is_terminating && !meta.finalizers.iter().any(|finalizer| finalizer == FINALIZER) {
            return plan.done();
        }

        let mut attachments = cx.all::<VolumeAttachment>().all();
        let attached = attachments.find(|attachment| {
            attachment.spec.source.persistent_volume_name.as_ref() == Some(&meta.name)
        });
        if let Some(attachment) = attached {
            let volume_name = &meta.name;
            let node = &attachment.spec.node_name;
            let message =
                format!("persistentvolume {volume_name} is still attached to node {node}");
            let outcome = Outcome::waiting_for(volume, Input::of(attachment, ""), &message);
            plan.event(volume, "Warning", "VolumeFailedDelete", message);
            plan.again_with_backoff();
            return plan.ends(outcome.on(Topic::Cleanup));
        }

        if driver.is_cloud_backed() && !is_terminating {
            delete_disk(volume, &mut plan);
            return plan.done();
        }
        if let Some(wait) = self.work.left(cx.now, &meta.uid, OPERATION_DURATION).1 {
            plan.again(wait);
            return plan.ends(deleting(volume));
        }

        if !is_terminating {
            plan.delete(volume, Default::default());
        } else {
            let mut new = volume.clone();
            Arc::make_mut(&mut new.metadata).finalizers.retain(|finalizer| finalizer != FINALIZER);
            plan.update(new);
        }
        plan.done()
    }
}

/// Returns the error if a claim's VolumeAttributesClass is missing, or is for another driver.
fn attributes_class_error(
    cx: &Cx<'_>,
    claim: &PersistentVolumeClaim,
    driver: &str,
) -> Option<String> {
    let name = claim.spec.volume_attributes_class_name.as_deref().unwrap_or_default();
    if name.is_empty() || !cx.caches.compat.has(compat::Change::VolumeFields) {
        return None;
    }

    match cx.all::<VolumeAttributesClass>().named("", name) {
        None => Some(format!("volumeattributesclasses.storage.k8s.io \"{name}\" not found")),
        Some(class) if class.driver_name != driver => Some(format!(
            "VAC {name} referenced in PVC is for driver {} which does not match driver name {driver}",
            class.driver_name
        )),
        Some(_) => None,
    }
}

fn fail_topology(
    provision_request: &ProvisionRequest<'_>,
    error: &str,
    plan: &mut Plan,
) -> Outcome {
    let message = format!("error generating accessibility requirements: {error}");
    provision_request.fail(&message, plan);
    plan.again_with_backoff();
    let ProvisionRequest { claim, class, .. } = *provision_request;
    let field =
        if class.allowed_topologies.is_empty() { "provisioner" } else { "allowedTopologies" };
    Outcome::refused_by(claim, Input::of(class, field), "ProvisioningFailed", &message)
}

/// Requests a cloud disk. [`create_disk_volume`] handles the response.
fn create_disk(
    cx: &Cx<'_>,
    provision_request: &ProvisionRequest<'_>,
    driver: Driver<'_>,
    plan: &mut Plan,
) -> Outcome {
    let segment = match segment(cx, provision_request, driver) {
        Ok(segment) => segment,
        Err(error) => return fail_topology(provision_request, &error, plan),
    };
    provision_request.announce(plan);

    let requests = &provision_request.claim.spec.resources.requests;
    let bytes = requests.get("storage").map_or(0, |size| size.value());
    let spec = DiskSpec {
        name: provision_request.volume_name(),
        gib: (bytes + GIB - 1).div_euclid(GIB).max(1),
        zone: segment.into_iter().next().map(|(_, zone)| zone).unwrap_or_default(),
        kind: provision_request.class.parameters.get("type").cloned().unwrap_or_default(),
    };

    let text = failure_message(provision_request.class, "{error}");
    let failed = EventSpec::new(provision_request.claim, "Warning", "ProvisioningFailed", text);
    plan.ask(CloudRequest::CreateDisk(Box::new(spec))).on_failure(failed);
    Outcome::DONE
}

/// Creates the PV for a cloud disk.
fn create_disk_volume(
    cx: &Cx<'_>,
    claim: &PersistentVolumeClaim,
    disk: &DiskInfo,
    plan: &mut Plan,
) {
    let name = claim.metadata.annotations.text(STORAGE_PROVISIONER).unwrap_or("");
    let Some(driver) = Driver::named(cx, name) else { return };
    let Some(provision_request) = provision_request(cx, claim, name) else { return };

    let zone = (!disk.zone.is_empty()).then(|| disk.zone.clone());
    let segment = driver.topology().next().map(Str::from).zip(zone);
    let mut volume = volume(&provision_request, driver, segment.into_iter().collect());
    let spec = Arc::make_mut(&mut volume.spec);
    spec.capacity.insert("storage", Quantity::bytes(disk.gib * GIB));
    if let Some(csi) = &mut spec.csi {
        csi.volume_handle = disk.id.clone();
    }
    provision_request.complete(volume, plan);
}

/// Deletes a PV's cloud disk.
fn delete_disk(volume: &PersistentVolume, plan: &mut Plan) {
    let Some(csi) = &volume.spec.csi else { return };
    let failed = EventSpec::new(volume, "Warning", "VolumeFailedDelete", "{error}");
    plan.ask(CloudRequest::DeleteDisk(csi.volume_handle.clone())).on_failure(failed);
}

/// A topology segment: the node labels and values from which a volume is accessible.
type Segment = Vec<(Str, Str)>;

/// Chooses the volume's topology: the selected node's, or one that the StorageClass and driver
/// allow.
fn segment(
    cx: &Cx<'_>,
    provision_request: &ProvisionRequest<'_>,
    driver: Driver<'_>,
) -> Result<Segment, String> {
    if driver.topology().next().is_none() {
        return Ok(Segment::new());
    }

    // With `WaitForFirstConsumer`, the scheduler has already chosen a node.
    if let Some(name) = provision_request.node {
        let node = cx.nodes().named("", name);
        let node = node.ok_or_else(|| format!("error getting node {name}: not found"))?;
        return segment_of(cx, node, driver)
            .ok_or_else(|| format!("no topology key found on CSINode {name}"));
    }

    let segments: BTreeSet<Segment> = cx
        .nodes()
        .all()
        .filter_map(|node| segment_of(cx, node, driver))
        .filter(|segment| is_allowed(provision_request.class, segment))
        .collect();

    // Hashing the name spreads PVCs over the segments, and gives the same result on a retry.
    let name = &provision_request.claim.metadata.name;
    let hash = name.bytes().fold(0usize, |n, byte| (n * 31 + usize::from(byte)) % 65_521);
    let chosen = segments.iter().nth(hash % segments.len().max(1));
    chosen.cloned().ok_or_else(|| "no available topology found".to_string())
}

/// Whether the segment satisfies the StorageClass's `allowedTopologies`.
fn is_allowed(class: &StorageClass, segment: &Segment) -> bool {
    let terms = &class.allowed_topologies;
    terms.is_empty()
        || terms.iter().any(|term| {
            term.match_label_expressions.iter().all(|rule| {
                segment.iter().any(|(key, value)| *key == rule.key && rule.values.contains(value))
            })
        })
}

/// The driver's segment of a node; `None` if the driver does not run there or a label is missing.
fn segment_of(cx: &Cx<'_>, node: &Node, driver: Driver<'_>) -> Option<Segment> {
    let csi_node = cx.all::<CSINode>().named("", &node.metadata.name)?;
    let entry = csi_node.spec.drivers.iter().find(|entry| entry.name == *driver.name())?;
    let value = |key: &Str| Some((key.clone(), node.metadata.labels.get(key)?.clone()));
    entry.topology_keys.iter().map(value).collect()
}

fn volume(
    provision_request: &ProvisionRequest<'_>,
    driver: Driver<'_>,
    segment: Segment,
) -> PersistentVolume {
    let mut volume = provision_request.volume(driver.name());
    let meta = Arc::make_mut(&mut volume.metadata);
    for suffix in ["name", "namespace"] {
        let key = format!("volume.kubernetes.io/provisioner-deletion-secret-{suffix}");
        meta.annotations.insert(key, Str::new());
    }

    let spec = Arc::make_mut(&mut volume.spec);
    if spec.persistent_volume_reclaim_policy == "Delete" {
        meta.finalizers.push(FINALIZER.into());
    }

    let is_block = spec.volume_mode.as_deref() == Some("Block");
    let parameters = &provision_request.class.parameters;
    let fs_type = parameters.get(FS_TYPE).or(parameters.get(LEGACY_FS_TYPE));
    let fs_type = fs_type.cloned().unwrap_or(lit!("ext4"));
    let mut attributes = api::Map::new();
    let identity = format!("1767225600000-8081-{}", driver.name());
    attributes.insert("storage.kubernetes.io/csiProvisionerIdentity", identity.into());
    spec.csi = Some(Box::new(CSIPersistentVolumeSource {
        driver: driver.name().clone(),
        volume_handle: meta.name.clone(),
        fs_type: if is_block { Str::new() } else { fs_type },
        volume_attributes: attributes,
        ..CSIPersistentVolumeSource::default()
    }));

    // Node affinity makes the scheduler keep the volume's Pods where they can reach it.
    if !segment.is_empty() {
        let rule = |(key, value)| NodeSelectorRequirement {
            key,
            operator: lit!("In"),
            values: list![value],
        };
        let rules = segment.into_iter().map(rule).collect();
        let term = NodeSelectorTerm { match_expressions: rules, ..NodeSelectorTerm::default() };
        let required = Some(Box::new(NodeSelector { node_selector_terms: list![term] }));
        spec.node_affinity = Some(Box::new(VolumeNodeAffinity { required }));
    }
    volume
}

#[cfg(test)]
mod tests {
    use api::object::Object;
    use base::Duration;
    use client::Runner;
    use client::testing::{Bench, object};

    use super::*;
    use crate::csi::registrar::CsiRegistrar;
    use crate::volume_binder::VolumeBinder;
    use crate::volume_protection::VolumeProtection;

    type World = Bench<Runner>;

    /// A driver whose volumes stay in their zone, a node in each of two zones, and a claim.
    fn world(mode: &str, annotations: &str, class_more: &str) -> World {
        let driver: CSIDriver = object(
            r#"{"metadata": {"name": "disk.example.com", "annotations":
            {"csi.orrery.dev/topology-keys": "zone", "csi.orrery.dev/volumes-per-node": "8"}}}"#,
        );
        let class: StorageClass = object(&format!(
            r#"{{"metadata": {{"name": "fast"}}, "provisioner": "disk.example.com", "reclaimPolicy": "Delete",
            "volumeBindingMode": "{mode}"{class_more}}}"#
        ));
        let claim: PersistentVolumeClaim = object(&format!(
            r#"{{"metadata": {{"name": "data", "namespace": "d", "annotations": {{{annotations}}}}}, "spec":
            {{"storageClassName": "fast", "accessModes": ["ReadWriteOnce"], "resources": {{"requests": {{"storage":
            "1Gi"}}}}}}}}"#
        ));
        let nodes = [("n1", "a"), ("n2", "b")].into_iter().flat_map(|(name, zone)| {
            let node: Node = object(&format!(
                r#"{{"metadata": {{"name": "{name}", "labels": {{"zone": "{zone}"}}}}}}"#
            ));
            let csi: CSINode = object(&format!(
                r#"{{"metadata": {{"name": "{name}"}}, "spec": {{"drivers": []}}}}"#
            ));
            [Object::new(node), Object::new(csi)]
        });
        let runner = Runner::new(
            "kcm",
            vec![
                Box::new(VolumeBinder),
                Box::new(VolumeProtection),
                Box::new(CsiRegistrar),
                Box::<CsiProvisioner>::default(),
            ],
        );
        let all = [driver.into(), class.into(), claim.into()];
        Bench::new(runner, all.into_iter().chain(nodes))
    }

    /// The claim's phase after a minute, and where its volume can be used.
    fn check(mode: &str, annotations: &str, class_more: &str, expect: &str) -> World {
        let mut world = world(mode, annotations, class_more);
        world.run(Duration::mins(1));
        let claim = world.api.get::<PersistentVolumeClaim>("d", "data").expect("the object exists");
        let volumes = world.api.all::<PersistentVolume>();
        let place = |volume: &Arc<PersistentVolume>| {
            let affinity = volume.spec.node_affinity.clone().and_then(|affinity| affinity.required);
            let rule = affinity.map(|r| r.node_selector_terms[0].match_expressions[0].clone())?;
            Some(format!("{}={}", rule.key, rule.values[0]))
        };
        let places: Vec<String> = volumes.iter().filter_map(place).collect();
        assert_eq!(format!("{} {}", claim.status.phase, places.join(" ")).trim_end(), expect);
        world
    }

    const SELECTED: &str = r#""volume.kubernetes.io/selected-node": "n2""#;

    #[test]
    fn provisions_in_selected_nodes_zone() {
        let mut world = check("WaitForFirstConsumer", SELECTED, "", "Bound zone=b");
        let volume = &world.api.all::<PersistentVolume>()[0];
        let csi = volume.spec.csi.as_ref().expect("it is a CSI volume");
        assert_eq!((&*csi.driver, &*csi.fs_type), ("disk.example.com", "ext4"));
        let events = world.take_events();
        for expected in
            ["ExternalProvisioning", "Provisioning:", "Successfully provisioned volume pvc-"]
        {
            assert!(events.contains(expected), "{events}");
        }
    }

    #[test]
    fn class_and_driver_choose_topology_without_a_node() {
        let only = r#", "allowedTopologies": [{"matchLabelExpressions": [{"key": "zone", "values": ["a"]}]}]"#;
        check("Immediate", "", only, "Bound zone=a");
        check("WaitForFirstConsumer", "", "", "Pending");
    }

    #[test]
    fn reports_unsupported_topology() {
        let none = r#", "allowedTopologies": [{"matchLabelExpressions": [{"key": "zone", "values": ["z"]}]}]"#;
        let mut world = check("Immediate", "", none, "Pending");
        let events = world.take_events();
        let expected = "Warning ProvisioningFailed: failed to provision volume with StorageClass \"fast\": \
                    error generating accessibility requirements: no available topology found";
        assert!(events.contains(expected), "{events}");
    }

    #[test]
    fn csi_node_lists_drivers_and_attach_limits() {
        let world = check("WaitForFirstConsumer", "", "", "Pending");
        let known = world.api.get::<CSINode>("", "n1").expect("the object exists");
        let entry = &known.spec.drivers[0];
        let count = entry.allocatable.as_ref().and_then(|allocatable| allocatable.count);
        assert_eq!((&*entry.name, &*entry.node_id, count), ("disk.example.com", "n1", Some(8)));
    }

    #[test]
    fn deletes_released_volume_after_detach() {
        let mut world = check("Immediate", "", "", "Bound zone=a");
        let name = world.api.all::<PersistentVolume>()[0].metadata.name.clone();
        world.put(object::<VolumeAttachment>(&format!(
            r#"{{"metadata": {{"name": "a"}}, "spec": {{"attacher": "disk.example.com", "nodeName": "n2",
            "source": {{"persistentVolumeName": "{name}"}}}}}}"#
        )));
        world.take_events();
        world.remove::<PersistentVolumeClaim>("d", "data");
        world.run(Duration::secs(30));
        assert_eq!(world.api.all::<PersistentVolume>().len(), 1);
        let expected = format!("persistentvolume {name} is still attached to node n2");
        assert!(world.take_events().contains(&expected));
        world.remove::<VolumeAttachment>("", "a");
        world.run(Duration::mins(30));
        assert!(world.api.all::<PersistentVolume>().is_empty());
    }
}
