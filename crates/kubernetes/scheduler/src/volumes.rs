//! The scheduler's volume binder, with its cache of PVCs, PVs, StorageClasses and CSI objects.
//!
//! Upstream: `pkg/scheduler/framework/plugins/volumebinding/binder.go`.
//!
//! Known deviations:
//! - In-tree volumes aren't translated to CSI.

use std::sync::Arc;

use api::core::v1::{
    Node, NodeSelectorTerm, PersistentVolume, PersistentVolumeClaim, PodSpec, Volume,
};
use api::node_fit::fits_term;
use api::object::Key;
use api::selector::Selector;
use api::storage::v1::{CSIDriver, CSINode, CSIStorageCapacity, StorageClass};
use api::volume_fit;
use base::{BTreeMap, HashMap, Str};

/// The annotation that names the node to provision a PVC's volume for.
pub const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";
/// The annotation that marks a PVC's binding as complete.
pub const BIND_COMPLETED: &str = "pv.kubernetes.io/bind-completed";
/// The annotation that marks a binding as chosen by the control plane.
pub const BOUND_BY_CONTROLLER: &str = "pv.kubernetes.io/bound-by-controller";

/// The cached storage objects.
#[derive(Clone, Debug, Default)]
pub struct Volumes {
    /// PersistentVolumeClaims, by key.
    pub claims: BTreeMap<Key, Arc<PersistentVolumeClaim>>,
    /// Volumes.
    pub volumes: BTreeMap<Str, Arc<PersistentVolume>>,
    /// Storage classes.
    pub classes: BTreeMap<Str, Arc<StorageClass>>,
    /// CSINodes, by node name.
    pub csi_nodes: HashMap<Str, Arc<CSINode>>,
    /// CSI drivers.
    pub drivers: BTreeMap<Str, Arc<CSIDriver>>,
    /// CSIStorageCapacity objects.
    pub capacities: BTreeMap<Key, Arc<CSIStorageCapacity>>,
    /// PVs assumed for a PVC, until the binding is observed or reverted.
    pub assumed_volumes: BTreeMap<Str, Key>,
    /// The selected nodes assumed for PVCs that need provisioning.
    pub chosen: BTreeMap<Key, Str>,
}

/// How a claim gets its volume once the node is chosen.
#[derive(Clone, Debug)]
pub enum Step {
    /// Bind an existing PV.
    Bind(Key, Arc<PersistentVolume>),
    /// Provision a new PV for the node.
    Provision(Key),
}

/// Why a claim gets no volume on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VolumeShortage {
    /// No PV matches, and none can be provisioned.
    Volume,
    /// The driver has too little storage capacity for the node.
    Space,
}

/// Whether a volume affects scheduling.
pub fn matters(volume: &Volume) -> bool {
    volume.persistent_volume_claim.is_some()
        || volume.ephemeral.is_some()
        || volume.gce_persistent_disk.is_some()
        || volume.aws_elastic_block_store.is_some()
        || volume.iscsi.is_some()
        || volume.rbd.is_some()
}

/// The claims of a Pod; generic ephemeral volumes have claims named after Pod and volume.
pub fn claims_of<'a>(pod: &'a Key, spec: &'a PodSpec) -> impl Iterator<Item = Key> + 'a {
    spec.volumes.iter().filter_map(move |volume| {
        let name = match (&volume.persistent_volume_claim, &volume.ephemeral) {
            (Some(claim), _) => claim.claim_name.clone(),
            (None, Some(_)) => format!("{}-{}", pod.name, volume.name).into(),
            (None, None) => return None,
        };
        Some(Key::new(pod.namespace.clone(), name))
    })
}

/// Whether a PVC is fully bound.
pub fn is_bound(claim: &PersistentVolumeClaim) -> bool {
    !claim.spec.volume_name.is_empty() && claim.metadata.annotations.contains_key(BIND_COMPLETED)
}

/// Whether Pods on a node can use a volume.
pub fn reaches(volume: &PersistentVolume, node: &Node) -> bool {
    let required =
        volume.spec.node_affinity.as_ref().and_then(|affinity| affinity.required.as_ref());

    // Upstream compares only the node's labels, so every node satisfies `matchFields`.
    let fits = |term: &NodeSelectorTerm| {
        if term.match_fields.is_empty() {
            return fits_term(term, &node.metadata.labels, "");
        }
        let labels_only = NodeSelectorTerm { match_fields: Default::default(), ..term.clone() };
        term.match_expressions.is_empty() || fits_term(&labels_only, &node.metadata.labels, "")
    };
    required.is_none_or(|selector| selector.node_selector_terms.iter().any(fits))
}

impl Volumes {
    /// Whether the PVC's binding mode is WaitForFirstConsumer.
    pub fn waits_for_pod(&self, claim: &PersistentVolumeClaim) -> bool {
        let class = self.classes.get(claim.class_name());
        class.is_some_and(|c| c.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer"))
    }

    /// Returns how the PVC would get a volume on a node, excluding the PVs in `taken`, or why it
    /// can't.
    pub fn step(
        &self,
        key: &Key,
        claim: &PersistentVolumeClaim,
        node: &Node,
        taken: &[Str],
    ) -> Result<Step, VolumeShortage> {
        // Once provisioning has been requested for a node, the PVC is tied to it.
        let selected = claim.metadata.annotations.text(SELECTED_NODE);
        let selected = selected.or_else(|| self.chosen.get(key).map(|node| &**node));
        if let Some(selected) = selected {
            let is_this_node = selected == node.metadata.name;
            return if is_this_node {
                Ok(Step::Provision(key.clone()))
            } else {
                Err(VolumeShortage::Volume)
            };
        }

        if let Some(volume) = self.match_for(key, claim, node, taken) {
            return Ok(Step::Bind(key.clone(), volume));
        }
        if !self.can_provision(claim, node) {
            return Err(VolumeShortage::Volume);
        }
        if !self.has_space(claim, node) {
            return Err(VolumeShortage::Space);
        }
        Ok(Step::Provision(key.clone()))
    }

    /// Whether the PVC's driver has enough storage capacity for the node, if it publishes capacity.
    fn has_space(&self, claim: &PersistentVolumeClaim, node: &Node) -> bool {
        let class = claim.class_name();
        let driver = self.classes.get(class).and_then(|class| self.drivers.get(&class.provisioner));
        if driver.is_none_or(|driver| driver.spec.storage_capacity != Some(true)) {
            return true;
        }

        let requested =
            claim.spec.resources.requests.get("storage").map_or(0, |quantity| quantity.value());
        let labels = &node.metadata.labels;
        self.capacities.values().filter(|capacity| capacity.storage_class_name == class).any(
            |capacity| {
                let largest = capacity.maximum_volume_size.as_ref().or(capacity.capacity.as_ref());
                let reaches = capacity.node_topology.as_deref().is_some_and(|topology| {
                    Selector::of(topology).is_ok_and(|s| s.matches(|key| labels.text(key)))
                });
                reaches && largest.is_some_and(|largest| largest.value() >= requested)
            },
        )
    }

    /// The smallest free volume that the claim can have on the node.
    fn match_for(
        &self,
        key: &Key,
        claim: &PersistentVolumeClaim,
        node: &Node,
        taken: &[Str],
    ) -> Option<Arc<PersistentVolume>> {
        let selector = claim.spec.selector.as_deref().map(Selector::of).transpose().ok()?;
        let size = |volume: &PersistentVolume| {
            volume.spec.capacity.get("storage").map_or(0, |quantity| quantity.value())
        };

        let fits = |volume: &&Arc<PersistentVolume>| {
            let spec = &volume.spec;
            let owner = spec.claim_ref.as_ref();
            let is_reserved = owner.is_some_and(|reference| {
                reference.name == key.name
                    && reference.namespace == key.namespace
                    && (reference.uid.is_empty() || reference.uid == claim.metadata.uid)
            });
            let assumed_for = self.assumed_volumes.get(&volume.metadata.name);

            (owner.is_none() || is_reserved)
                && assumed_for.is_none_or(|assumed_claim| assumed_claim == key)
                && !taken.contains(&volume.metadata.name)
                && volume.metadata.deletion_timestamp.is_none()
                && (is_reserved || matches!(volume.status.phase.as_str(), "" | "Available"))
                && volume_fit::fits(claim, volume).is_ok()
                && selector
                    .as_ref()
                    .is_none_or(|selector| selector.matches(|key| volume.metadata.labels.text(key)))
                && reaches(volume, node)
        };

        // A PV that is reserved for this PVC wins over a smaller free one.
        let mut candidates: Vec<&Arc<PersistentVolume>> =
            self.volumes.values().filter(fits).collect();
        base::sort::by_key(&mut candidates, |volume| {
            (volume.spec.claim_ref.is_none(), size(volume))
        });
        candidates.first().map(|volume| (*volume).clone())
    }

    fn can_provision(&self, claim: &PersistentVolumeClaim, node: &Node) -> bool {
        let Some(class) = self.classes.get(claim.class_name()) else { return false };
        if class.provisioner.is_empty() || class.provisioner == "kubernetes.io/no-provisioner" {
            return false;
        }

        let labels = &node.metadata.labels;
        class.allowed_topologies.is_empty()
            || class.allowed_topologies.iter().any(|term| {
                term.match_label_expressions.iter().all(|expression| {
                    labels
                        .get(&expression.key)
                        .is_some_and(|value| expression.values.contains(value))
                })
            })
    }

    /// Returns the CSI driver and volume ID that the PVC would count against the attach limit.
    pub fn attachment(&self, key: &Key) -> Option<(Str, Str)> {
        let claim = self.claims.get(key)?;
        if let Some(volume) = self.volumes.get(&claim.spec.volume_name) {
            let csi = volume.spec.csi.as_ref()?;
            return Some((csi.driver.clone(), csi.volume_handle.clone()));
        }
        let class = self.classes.get(claim.class_name())?;
        Some((class.provisioner.clone(), key.to_string().into()))
    }

    /// Assumes a binding or provisioning step in the cache.
    pub fn assume(&mut self, step: &Step, node: &Str) {
        match step {
            Step::Bind(claim, volume) => {
                self.assumed_volumes.insert(volume.metadata.name.clone(), claim.clone());
            }
            Step::Provision(claim) => {
                self.chosen.insert(claim.clone(), node.clone());
            }
        }
    }

    /// Clears the assumptions for a PVC, whether they were fulfilled or reverted.
    pub fn forget_assumed(&mut self, claim: &Key) {
        self.assumed_volumes.retain(|_, assumed_claim| assumed_claim != claim);
        self.chosen.remove(claim);
    }
}
