//! The attach/detach controller: attaches volumes to the nodes whose Pods use them, and detaches
//! them afterward.
//!
//! Upstream: `pkg/controller/volume/attachdetach/`.
//!
//! Known deviations:
//! - Only CSI volumes are attached. In-tree volumes aren't migrated to CSI.
//! - If the driver fails a detach, the controller waits instead of restarting the operation.
//! - An attach operation times out only if its driver isn't installed.

use api::core::v1::{AttachedVolume, Node, PersistentVolume, PersistentVolumeClaim, Pod};
use api::evidence::{Input, Outcome, Topic};
use api::json::Json;
use api::meta::v1::ObjectMeta;
use api::object::{Key, Kind, KindInfo};
use api::storage::v1::{CSIDriver, VolumeAttachment, VolumeAttachmentSource, VolumeAttachmentSpec};
use api::time::Time;
use api::wire::{Patch, Subresource};
use base::{BTreeMap, BTreeSet, Duration, HashMap, Instant, List, Str};
use client::{Cx, Delta, Enqueue, EventSpec, Plan, Reconcile, Reconciled};
use sha2::{Digest, Sha256};
use std::sync::Arc;

use crate::csi::Driver;
use crate::taints::OUT_OF_SERVICE;
use crate::volume_protection::claims_of;

/// How long to wait for a NotReady node to unmount a volume before force-detaching it.
const UNMOUNT_MAX: Duration = Duration::mins(6);
/// How long an attach operation waits for the driver's attacher.
const ATTACH_TIMEOUT: Duration = Duration::mins(2);
/// The retry delay when an object isn't in the caches yet.
const RECHECK: Duration = Duration::secs(2);

/// The attach/detach controller. Its keys are nodes.
#[derive(Clone, Default)]
pub struct AttachDetach {
    /// Attachments by node.
    of_node: BTreeMap<Str, BTreeSet<Str>>,
    /// The attachments that this controller created or found at its start. It leaves others alone.
    managed: BTreeSet<Str>,
    /// For each volume, the nodes that have or need it.
    of_volume: BTreeMap<Str, BTreeSet<Str>>,
    /// When each attachment stopped being needed.
    unwanted: HashMap<Str, Instant>,
    /// The volume and node pairs for which a Multi-Attach error was reported.
    reported: BTreeSet<(Str, Str)>,
    /// The time of the last reported attach error of each attachment.
    failed: HashMap<Str, Option<Time>>,
}

impl Reconcile for AttachDetach {
    fn name(&self) -> &'static str {
        "attachdetach-controller"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![
            Pod::INFO,
            Node::INFO,
            VolumeAttachment::INFO,
            CSIDriver::INFO,
            PersistentVolumeClaim::INFO,
            PersistentVolume::INFO,
        ]
    }

    fn on_start(&mut self, cx: &Cx<'_>, queue: &mut Enqueue) {
        // The attachments of an earlier process can be told by their names.
        for attachment in cx.all::<VolumeAttachment>().all() {
            let node = &attachment.spec.node_name;
            let volume = volume_name(attachment).and_then(|name| cx.volumes().named("", name));
            let Some(csi) = volume.and_then(|volume| volume.spec.csi.as_ref()) else { continue };
            if attachment.metadata.name == attachment_name(&csi.volume_handle, &csi.driver, node) {
                self.managed.insert(attachment.metadata.name.clone());
                queue.named("", node.clone());
            }
        }
    }

    fn on_delta(&mut self, _: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if let Some(pod) = delta.of::<Pod>() {
            if pod.spec.node_name.is_empty() || claims_of(pod).next().is_none() {
                return;
            }

            let relevant_fields = |pod: &Pod| (pod.spec.node_name.clone(), pod.has_finished());
            let is_unchanged = delta
                .before::<Pod>()
                .is_some_and(|old| relevant_fields(old) == relevant_fields(pod));
            if !is_unchanged || delta.deleted() {
                queue.named("", pod.spec.node_name.clone());
            }
        } else if let Some(attachment) = delta.of::<VolumeAttachment>() {
            self.index_attachment(attachment, delta.deleted());
            queue.named("", attachment.spec.node_name.clone());

            // Another node may be waiting for the volume to be released.
            if let Some(volume) = attachment.spec.source.persistent_volume_name.as_ref()
                && delta.deleted()
            {
                let waiting = self.of_volume.get(volume).into_iter().flatten();
                waiting.for_each(|node| queue.named("", node.clone()));
            }
        } else if let Some(node) = delta.of::<Node>()
            && self.of_node.contains_key(&node.metadata.name)
        {
            let relevant_fields = |node: &Node| {
                let status = &node.status;
                (status.volumes_in_use.clone(), node.is_ready(), is_out_of_service(node))
            };
            if delta.deleted()
                || delta
                    .before::<Node>()
                    .is_none_or(|old| relevant_fields(old) != relevant_fields(node))
            {
                queue.add(delta.key());
            }
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let mut plan = Plan::settled();
        let node = &key.name;
        let (wanted, mut outcome) = desired_volumes(cx, node, &mut plan);
        let is_complete = outcome.evidence().is_none();
        let names = self.of_node.get(node).cloned().unwrap_or_default();
        let attachments: Vec<&VolumeAttachment> = names
            .iter()
            .filter(|name| self.managed.contains(*name))
            .filter_map(|name| cx.all().named("", name))
            .collect();

        let mut attached = Vec::new();
        for desired in wanted.values() {
            let volume = &desired.volume.metadata.name;
            outcome.merge(
                match attachments.iter().find(|attachment| volume_name(attachment) == Some(volume))
                {
                    Some(attachment) => {
                        self.keep(cx, attachment, desired, &mut attached, &mut plan)
                    }
                    None => self.attach(cx, node, desired, &mut plan),
                },
            );
        }

        for attachment in &attachments {
            let is_wanted = volume_name(attachment).is_some_and(|name| wanted.contains_key(name));
            if is_wanted {
                continue;
            }
            if is_complete {
                outcome.merge(self.detach(cx, attachment, &mut attached, &mut plan));
            } else if attachment.status.attached {
                // The attachment may belong to a PVC that isn't in the cache yet.
                let volume = volume_name(attachment).and_then(|name| cx.volumes().named("", name));
                attached.extend(volume.and_then(unique_name));
            }
        }

        self.report(cx, node, attached, &wanted, &mut plan);
        plan.ends(outcome)
    }

    fn reset(&mut self) {
        *self = AttachDetach::default();
    }
}

/// A volume that Pods of a node need.
#[derive(Clone)]
struct DesiredVolume<'a> {
    volume: &'a PersistentVolume,
    pods: Vec<&'a Pod>,
}

/// Returns the attachable volumes that the node's Pods need, and the wait for a PVC that isn't
/// resolved. Requeues the node if there is one.
fn desired_volumes<'a>(
    cx: &Cx<'a>,
    node: &'a Str,
    plan: &mut Plan,
) -> (BTreeMap<&'a Str, DesiredVolume<'a>>, Outcome) {
    let mut volumes = BTreeMap::new();
    let mut outcome = Outcome::DONE;

    for pod in cx.pods().on_node(node).filter(|pod| !pod.has_finished()) {
        for claim in claims_of(pod) {
            match volume_of(cx, &pod.metadata.namespace, &claim) {
                Some(volume) if is_attachable(cx, volume) => {
                    let new = DesiredVolume { volume, pods: Vec::new() };
                    volumes.entry(&volume.metadata.name).or_insert(new).pods.push(pod);
                }
                Some(_) => {}
                None => {
                    let phase = Input::named::<PersistentVolumeClaim>(
                        &pod.metadata.namespace,
                        &claim,
                        "status.phase",
                    );
                    outcome.merge(Outcome::waiting_for(
                        pod,
                        phase,
                        "The Pod's PVC has no volume yet",
                    ));
                    plan.again(RECHECK);
                }
            }
        }
    }
    (volumes, outcome)
}

impl DesiredVolume<'_> {
    /// Returns the wait of the first Pod that needs the volume.
    fn waits_for(&self, input: Input, message: &str) -> Outcome {
        Outcome::waiting_for(self.pods[0], input, message)
    }
}

impl AttachDetach {
    fn index_attachment(&mut self, attachment: &VolumeAttachment, gone: bool) {
        let name = &attachment.metadata.name;
        let node = &attachment.spec.node_name;
        let names = self.of_node.entry(node.clone()).or_default();
        if gone {
            names.remove(name);
            self.managed.remove(name);
            self.unwanted.remove(name);
            self.failed.remove(name);
            if names.is_empty() {
                self.of_node.remove(node);
            }
            return;
        }

        names.insert(name.clone());
        if let Some(volume) = volume_name(attachment) {
            self.of_volume.entry(volume.clone()).or_default().insert(node.clone());
        }
    }

    /// Handles a needed volume that has a VolumeAttachment. It counts as attached once the driver
    /// confirms.
    fn keep(
        &mut self,
        cx: &Cx<'_>,
        attachment: &VolumeAttachment,
        desired: &DesiredVolume<'_>,
        attached: &mut Vec<Str>,
        plan: &mut Plan,
    ) -> Outcome {
        let name = &attachment.metadata.name;
        self.unwanted.remove(name);

        // Report each failure once. The timestamp distinguishes a new one.
        if let Some(error) = &attachment.status.attach_error
            && !attachment.status.attached
            && self.failed.insert(name.clone(), error.time) != Some(error.time)
        {
            let volume = &desired.volume.metadata.name;
            let text = format!(
                "AttachVolume.Attach failed for volume {:?} : {}",
                &**volume, error.message
            );
            for pod in &desired.pods {
                plan.decided(*pod, Topic::Volume, "FailedAttachVolume", &text)
                    .input(Input::of(desired.volume, "spec.csi"));
                plan.event(*pod, "Warning", "FailedAttachVolume", text.clone());
            }
        }

        if attachment.status.attached && attachment.metadata.deletion_timestamp.is_none() {
            attached.extend(unique_name(desired.volume));
            return Outcome::DONE;
        }

        self.report_timeout(cx, attachment, desired, plan);
        desired.waits_for(
            Input::of(attachment, "status.attached"),
            "The volume isn't attached to the node yet",
        )
    }

    /// Reports each [`ATTACH_TIMEOUT`] that passes while an attachment's driver isn't installed.
    fn report_timeout(
        &mut self,
        cx: &Cx<'_>,
        attachment: &VolumeAttachment,
        desired: &DesiredVolume<'_>,
        plan: &mut Plan,
    ) {
        let Some(csi) = &desired.volume.spec.csi else { return };
        let Some(created) = attachment.metadata.creation_timestamp.map(Time::instant) else {
            return;
        };
        if Driver::named(cx, &csi.driver).is_some()
            || !cx.caches.compat.has(compat::Change::VolumeFields)
        {
            return;
        }

        let timeouts = cx.now.since(created).0 / ATTACH_TIMEOUT.0;
        let last_timeout = created + Duration(timeouts * ATTACH_TIMEOUT.0);
        plan.again(last_timeout + ATTACH_TIMEOUT - cx.now);

        let time = Some(Time::from(last_timeout));
        if timeouts > 0 && self.failed.insert(attachment.metadata.name.clone(), time) != Some(time)
        {
            let text = format!(
                "AttachVolume.Attach failed for volume {:?} : timed out waiting for external-attacher \
                 of {} CSI driver to attach volume {}",
                &*desired.volume.metadata.name, csi.driver, csi.volume_handle
            );
            for pod in &desired.pods {
                plan.decided(*pod, Topic::Volume, "FailedAttachVolume", &text)
                    .input(Input::of(desired.volume, "spec.csi.driver"));
                plan.event(*pod, "Warning", "FailedAttachVolume", text.clone());
            }
        }
    }

    fn attach(
        &mut self,
        cx: &Cx<'_>,
        node: &Str,
        desired: &DesiredVolume<'_>,
        plan: &mut Plan,
    ) -> Outcome {
        let Some(csi) = &desired.volume.spec.csi else { return Outcome::DONE };
        let volume = &desired.volume.metadata.name;
        self.of_volume.entry(volume.clone()).or_default().insert(node.clone());

        // A ReadWriteOnce volume has to be detached from its previous node first.
        if is_exclusive(desired.volume) && self.is_elsewhere(cx, volume, node) {
            let claim = desired.volume.spec.claim_ref.as_deref();
            let (namespace, name) =
                claim.map_or(("", ""), |claim| (claim.namespace.as_str(), claim.name.as_str()));
            let modes = Input::named::<PersistentVolumeClaim>(namespace, name, "spec.accessModes");
            if self.reported.insert((volume.clone(), node.clone())) {
                for pod in &desired.pods {
                    let message = multi_attach(cx, desired.volume, pod, node);
                    plan.decided(*pod, Topic::Volume, "FailedAttachVolume", &message)
                        .input(modes.clone())
                        .suspect(Input::of(*pod, ""));
                    plan.event(*pod, "Warning", "FailedAttachVolume", message);
                }
            }
            return desired.waits_for(modes, "The volume is still attached to another node");
        }

        self.reported.remove(&(volume.clone(), node.clone()));
        let source = VolumeAttachmentSource {
            persistent_volume_name: Some(volume.clone()),
            ..VolumeAttachmentSource::default()
        };
        let spec =
            VolumeAttachmentSpec { attacher: csi.driver.clone(), node_name: node.clone(), source };
        let name = attachment_name(&csi.volume_handle, &csi.driver, node);
        let is_new = self.managed.insert(name.clone());
        if is_new && cx.all::<VolumeAttachment>().global(&name).is_some() {
            // Someone else created the attachment, so no change will trigger the next reconcile.
            plan.again(Duration::ZERO);
            return Outcome::DONE;
        }

        let attachment = VolumeAttachment {
            metadata: Arc::new(ObjectMeta { name, ..ObjectMeta::default() }),
            spec: Arc::new(spec),
            ..VolumeAttachment::default()
        };

        let failed = format!("AttachVolume.Attach failed for volume {:?} : {{error}}", &**volume);
        let write = plan.create(attachment);
        write.ignore_exists();
        if let Some(pod) = desired.pods.first() {
            write.on_failure(EventSpec::new(*pod, "Warning", "FailedAttachVolume", failed));
        }
        Outcome::DONE
    }

    /// Whether the volume is attached to another node.
    fn is_elsewhere(&self, cx: &Cx<'_>, volume: &Str, node: &Str) -> bool {
        let nodes = self.of_volume.get(volume).into_iter().flatten();
        nodes
            .filter(|other| *other != node)
            .flat_map(|other| self.of_node.get(other).into_iter().flatten())
            .filter(|name| self.managed.contains(*name))
            .filter_map(|name| cx.all::<VolumeAttachment>().named("", name))
            .any(|attachment| volume_name(attachment) == Some(volume))
    }

    /// Detaches a volume that the node no longer needs, once it is unmounted.
    fn detach(
        &mut self,
        cx: &Cx<'_>,
        attachment: &VolumeAttachment,
        attached: &mut Vec<Str>,
        plan: &mut Plan,
    ) -> Outcome {
        if attachment.metadata.deletion_timestamp.is_some() {
            return Outcome::DONE;
        }

        let since = *self.unwanted.entry(attachment.metadata.name.clone()).or_insert(cx.now);
        let volume = volume_name(attachment).and_then(|name| cx.volumes().named("", name));
        let unique = volume.and_then(unique_name);
        let node = cx.nodes().named("", &attachment.spec.node_name);
        let in_use = node.is_some_and(|node| {
            unique.as_ref().is_some_and(|name| node.status.volumes_in_use.contains(name))
        });

        // Detaching a mounted volume can corrupt it, so force it only if the node is down, and
        // either the timeout has passed or the node is tainted as out of service.
        let is_node_down = node.is_none_or(|node| !node.is_ready());
        let time_left = since + UNMOUNT_MAX - cx.now;
        let skips_wait = node.is_some_and(|node| is_node_down && is_out_of_service(node));
        let may_be_mounted = in_use || node.is_none();
        if may_be_mounted && !skips_wait && !(is_node_down && time_left <= Duration::ZERO) {
            // A healthy node will unmount the volume and report that.
            attached.extend(unique.filter(|_| attachment.status.attached));
            if is_node_down {
                plan.again(time_left);
            }
            let in_use =
                Input::named::<Node>("", &attachment.spec.node_name, "status.volumesInUse");
            let message = "The controller detaches the volume once the node has unmounted it";
            return Outcome::waiting_for(attachment, in_use, message).on(Topic::Cleanup);
        }

        plan.delete(attachment, Default::default());
        Outcome::DONE
    }

    /// Updates the node's `status.volumesAttached`. A volume is removed from the list before it is
    /// detached.
    fn report(
        &self,
        cx: &Cx<'_>,
        node: &Str,
        mut attached: Vec<Str>,
        wanted: &BTreeMap<&Str, DesiredVolume<'_>>,
        plan: &mut Plan,
    ) {
        let Some(node) = cx.nodes().named("", node) else { return };
        base::sort::naturally(&mut attached);
        attached.dedup();
        let listed = &node.status.volumes_attached;
        if listed.len() == attached.len()
            && listed.iter().all(|entry| attached.contains(&entry.name))
        {
            return;
        }

        for desired in wanted.values() {
            let Some(unique) = unique_name(desired.volume) else { continue };
            if attached.contains(&unique) && listed.iter().all(|entry| entry.name != unique) {
                let volume = &desired.volume.metadata.name;
                let message = format!("AttachVolume.Attach succeeded for volume {:?} ", &**volume);
                for pod in &desired.pods {
                    plan.event(*pod, "Normal", "SuccessfulAttachVolume", message.clone());
                }
            }
        }

        let row = |name: Str| {
            let kept = listed.iter().find(|entry| entry.name == name).cloned();
            kept.unwrap_or(AttachedVolume { name, device_path: Str::new() })
        };
        let rows: List<AttachedVolume> = attached.into_iter().map(row).collect();

        // The patch goes ahead of the planned detaches, so that the kubelet doesn't mount a volume
        // that is about to disappear.
        let mut first = Plan::settled();
        first.patch_of(node, Subresource::Status, Patch::Merge(attached_patch(&rows)));
        first.then(std::mem::take(plan));
        *plan = first;
    }
}

fn attached_patch(rows: &[AttachedVolume]) -> Json {
    let row = |volume: &AttachedVolume| {
        let mut row = Json::object();
        row.set("name", Json::Str(volume.name.clone()));
        row.set("devicePath", Json::Str(volume.device_path.clone()));
        row
    };

    let mut status = Json::object();
    let list = match rows.is_empty() {
        true => Json::Null,
        false => Json::Array(rows.iter().map(row).collect()),
    };
    status.set("volumesAttached", list);
    let mut body = Json::object();
    body.set("status", status);
    body
}

/// The volume of a bound claim.
fn volume_of<'a>(cx: &Cx<'a>, namespace: &Str, claim: &Str) -> Option<&'a PersistentVolume> {
    let claim = cx.claims().named(namespace, claim)?;
    let volume = cx.volumes().named("", &claim.spec.volume_name)?;
    let owner = volume.spec.claim_ref.as_ref()?;
    (claim.status.phase == "Bound" && owner.uid == claim.metadata.uid).then_some(volume)
}

/// Whether nodes must attach the volume before they can mount it.
fn is_attachable(cx: &Cx<'_>, volume: &PersistentVolume) -> bool {
    volume.spec.csi.as_ref().is_some_and(|csi| {
        let driver = cx.all::<CSIDriver>().named("", &csi.driver);
        driver.is_none_or(|driver| driver.spec.attach_required != Some(false))
    })
}

/// Whether the volume can be attached to only one node at a time.
fn is_exclusive(volume: &PersistentVolume) -> bool {
    let modes = &volume.spec.access_modes;
    !modes.is_empty() && !modes.iter().any(|m| m == "ReadWriteMany" || m == "ReadOnlyMany")
}

fn volume_name(attachment: &VolumeAttachment) -> Option<&Str> {
    attachment.spec.source.persistent_volume_name.as_ref()
}

/// Returns the volume's name in node status, such as `kubernetes.io/csi/disk.example.com^vol-1`.
fn unique_name(volume: &PersistentVolume) -> Option<Str> {
    let csi = volume.spec.csi.as_ref()?;
    Some(format!("kubernetes.io/csi/{}^{}", csi.driver, csi.volume_handle).into())
}

fn attachment_name(handle: &str, driver: &str, node: &str) -> Str {
    let mut hash = Sha256::new();
    [handle, driver, node].iter().for_each(|part| hash.update(part));
    let digits: String = hash.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
    format!("csi-{digits}").into()
}

/// Returns the Multi-Attach error message, which names the volume's other users.
fn multi_attach(cx: &Cx<'_>, volume: &PersistentVolume, pod: &Pod, node: &Str) -> String {
    let name = &volume.metadata.name;
    let mut same_namespace = Vec::new();
    let mut elsewhere = 0;
    if let Some(owner) = &volume.spec.claim_ref {
        let users = cx.pods().in_namespace(&owner.namespace).filter(|other| {
            !other.spec.node_name.is_empty()
                && other.spec.node_name != *node
                && !other.has_finished()
                && claims_of(other).any(|claim| claim == owner.name)
        });
        for user in users {
            if user.metadata.namespace == pod.metadata.namespace {
                same_namespace.push(user.metadata.name.as_str());
            } else {
                elsewhere += 1;
            }
        }
    }

    let reason = match (same_namespace.is_empty(), elsewhere) {
        (true, 0) => "Volume is already exclusively attached to one node and can't be attached to \
                      another"
            .to_string(),
        (true, elsewhere) => {
            format!("Volume is already used by {elsewhere} pod(s) in different namespaces")
        }
        (false, 0) => format!("Volume is already used by pod(s) {}", same_namespace.join(", ")),
        (false, elsewhere) => format!(
            "Volume is already used by pod(s) {} and {elsewhere} pod(s) in different namespaces",
            same_namespace.join(", ")
        ),
    };
    format!("Multi-Attach error for volume {:?} {reason}", &**name)
}

fn is_out_of_service(node: &Node) -> bool {
    node.spec.taints.iter().any(|taint| taint.key == OUT_OF_SERVICE)
}

#[cfg(test)]
mod tests;
