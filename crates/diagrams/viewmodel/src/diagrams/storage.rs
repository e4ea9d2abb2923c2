//! The Storage diagram: one PersistentVolumeClaim with its Pod, PersistentVolume and disk, beside
//! the other claims and volumes and the StorageClasses.

mod chain;
mod focus;
mod handles;
pub(super) mod reclaimed;
mod summary;

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::object::Key;
use api::storage::v1::StorageClass;
use base::{BTreeMap, Str};
use diagnosis::verdict::{ClaimState, ClaimVerdict};
use i18n::t;
use protocol::model::storage as model;
use protocol::{Answer, Fit, Item, Kind, Model, State, StatusIcon, Tag};

use self::focus::Featured;
use super::bounded::{dropped_item, has_problem, is_subject, listing, truncate};
use super::{Diagram, DiagramContext, amount};
use crate::absence::Absence;
use crate::canvas::Canvas;
use crate::item::{fact, of_object, state};
use crate::world::World;

/// The maximum number of PVCs shown, and of unbound PVs.
const CLAIMS_MAX: usize = 120;
/// The maximum number of StorageClasses shown.
const CLASSES_MAX: usize = 8;
/// The maximum number of Pods searched for PVC mounts.
const PODS_MAX: usize = 20_000;
const DEFAULT_CLASS: &str = "storageclass.kubernetes.io/is-default-class";

/// The Pods that use each PVC, including PVCs that don't exist.
type Users<'a> = BTreeMap<Key, Vec<&'a Pod>>;

/// The Storage diagram.
#[derive(Default)]
pub struct Storage {
    /// What was shown large last time. It stays until something else needs attention.
    featured: Option<Featured>,
    /// The focus that the page was last sent.
    focus: Option<protocol::Key>,
}

impl Storage {
    fn set_focus(&mut self, focus: Option<protocol::Key>, canvas: &mut Canvas) {
        if focus != self.focus {
            canvas.refocus(focus.clone());
            self.focus = focus;
        }
    }
}

impl Diagram for Storage {
    fn draw(&mut self, cx: &DiagramContext<'_>, canvas: &mut Canvas) -> Answer {
        let users = users(cx.world);
        if let Some(claim) = focus::awaited(cx, &users) {
            self.set_focus(crate::item::key_of_subject(claim), canvas);
            canvas.set_choices(focus::choices(cx.world, &users, None));
            return Absence::Missing.draw(cx.world, claim, canvas);
        }
        self.featured = focus::choose(cx, &users, self.featured.as_ref());

        self.set_focus(self.featured.as_ref().and_then(|it| it.focus(cx.world)), canvas);

        let featured = self.featured.as_ref();
        let mut items = featured.map(|it| chain::items(cx, &users, it)).unwrap_or_default();
        add_others(cx, &users, &mut items);

        canvas.replace(items);
        canvas.set_choices(focus::choices(cx.world, &users, featured));
        summary::answer(cx, &users, featured)
    }
}

/// Adds the PVCs and unclaimed PVs that `items` doesn't have yet, and the StorageClasses.
fn add_others(cx: &DiagramContext<'_>, users: &Users<'_>, items: &mut Vec<Item>) {
    let world = cx.world;
    let is_other = |kind: Kind, key: &Key| {
        let is_same = |item: &Item| {
            key.namespace == item.namespace.as_str() && key.name == item.name.as_str()
        };
        !items.iter().any(|item| item.kind == kind && is_same(item))
    };

    let mut claims: Vec<(&Key, &PersistentVolumeClaim)> =
        world.all().filter(|(key, _)| is_other(Kind::Claim, key)).collect();
    let unsent_claims = truncate(
        &mut claims,
        CLAIMS_MAX,
        |(_, claim)| is_subject(world, *claim),
        |(_, claim)| has_problem(status(claim, &ClaimVerdict::of(world, claim, &[]).state, 0).mark),
    );

    // The PVs of the other PVCs are only counted.
    let mut volumes: Vec<(&Key, &PersistentVolume)> =
        world.all().filter(|(key, _)| is_other(Kind::Volume, key)).collect();
    let other_volumes = volumes.len();
    volumes.retain(|(_, volume)| is_unclaimed(world, volume));
    let mut unsent_volumes = truncate(
        &mut volumes,
        CLAIMS_MAX,
        |(_, it)| is_subject(world, *it),
        |(_, it)| it.status.phase == "Failed",
    );
    unsent_volumes.hidden = (other_volumes - volumes.len()) as u32;

    let mut classes: Vec<(&Key, &StorageClass)> = world.all().collect();
    let unsent_classes = truncate(
        &mut classes,
        CLASSES_MAX,
        |(_, class)| is_subject(world, *class),
        |(_, class)| is_default(class),
    );

    for (key, claim) in claims {
        items.push(claim_item(cx, key, claim, users.get(key).map_or(0, Vec::len)));
    }
    items.extend(volumes.into_iter().map(|(_, volume)| volume_item(cx, volume)));
    items.extend(classes.into_iter().map(|(key, class)| class_item(key, class)));
    for (kind, unsent) in [
        ("PersistentVolumeClaim", unsent_claims),
        ("PersistentVolume", unsent_volumes),
        ("StorageClass", unsent_classes),
    ] {
        items.extend(dropped_item(None, unsent, listing(kind, "", "")));
    }
}

/// Returns the PVCs that don't exist, each with a Pod that waits for it.
fn missing_claims<'a>(
    world: &'a World,
    users: &'a Users<'a>,
) -> impl Iterator<Item = (&'a Key, &'a Pod)> {
    let missing = users.iter().filter(|(key, _)| world.get::<PersistentVolumeClaim>(key).is_none());
    missing.filter_map(|(key, pods)| {
        let is_waiting = |pod: &&&Pod| {
            pod.status.phase == "Pending" && pod.metadata.deletion_timestamp.is_none()
        };
        Some((key, *pods.iter().find(is_waiting)?))
    })
}

/// Returns the PVC that a PV is or was reserved for.
fn claim_of(volume: &PersistentVolume) -> Option<Key> {
    volume
        .spec
        .claim_ref
        .as_ref()
        .map(|claim| Key::new(claim.namespace.clone(), claim.name.clone()))
}

/// Returns whether no PVC is bound to a PV, or about to be.
fn is_unclaimed(world: &World, volume: &PersistentVolume) -> bool {
    let claim = claim_of(volume).and_then(|key| world.get::<PersistentVolumeClaim>(&key));
    let bound = claim.map(|claim| &claim.spec.volume_name);
    bound.is_none_or(|name| !name.is_empty() && *name != volume.metadata.name)
}

/// Returns the PV that a PVC is bound to.
pub fn bound_volume<'a>(
    world: &'a World,
    claim: &PersistentVolumeClaim,
) -> Option<&'a PersistentVolume> {
    world.get(&Key::new("", claim.spec.volume_name.clone()))
}

/// Returns the item for a PVC that `users` Pods mount.
pub fn claim_item(
    cx: &DiagramContext<'_>,
    key: &Key,
    claim: &PersistentVolumeClaim,
    users: usize,
) -> Item {
    let mut item = of_object(claim, key);
    item.facts.push(fact("request", requested_size(claim)));
    item.tags = claim.spec.access_modes.iter().map(mode_tag).collect();

    let verdict = ClaimVerdict::of(cx.world, claim, &[]);
    item.state = status(claim, &verdict.state, users);
    // Only the binder knows why none of the free volumes will do.
    if verdict.state == (ClaimState::NoVolume { has_candidates: true }) {
        item.state.note = cx.facts.unbound_reason(key).unwrap_or_default();
    }

    let modes: Vec<&str> = item.tags.iter().map(|tag| tag.value.as_str()).collect();
    let request = requested_size(claim);
    let modes = modes.join(", ");
    item.model = Model::Claim(Box::new(model::Claim { request, modes, users: users as u32 }));
    item
}

/// Maps each PVC to the Pods that use it.
fn users(world: &World) -> Users<'_> {
    let mut users = Users::new();
    for (key, pod) in world.all::<Pod>().take(PODS_MAX) {
        for claim in pod.spec.volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref()) {
            let claim = Key::new(key.namespace.clone(), claim.claim_name.clone());
            users.entry(claim).or_default().push(pod);
        }
    }
    users
}

fn requested_size(claim: &PersistentVolumeClaim) -> String {
    claim.spec.resources.requests.get("storage").map(amount::size).unwrap_or_default()
}

fn mode_tag(mode: &Str) -> Tag {
    let words = match mode.as_str() {
        "ReadWriteOnce" => "RWO",
        "ReadWriteOncePod" => "RWOP",
        "ReadOnlyMany" => "ROX",
        _ => "RWX",
    };
    Tag { key: mode.to_string(), value: words.into(), fit: Fit::Plain }
}

/// Judges a PVC, together with the Pods that use it.
fn verdict(world: &World, users: &Users<'_>, claim: &PersistentVolumeClaim) -> ClaimVerdict {
    let pods = users.get(&Key::of(&claim.metadata));
    ClaimVerdict::of(world, claim, pods.map_or(&[], Vec::as_slice))
}

/// Returns the badge of a PVC that `users` Pods mount, with a note that explains why it isn't
/// bound.
fn status(claim: &PersistentVolumeClaim, claim_state: &ClaimState, users: usize) -> State {
    let name = claim.class_name();
    let (mark, word, note) = match claim_state {
        ClaimState::Deleting if users > 0 => {
            (StatusIcon::Terminating, "Terminating", t!("storage-view-in-use").into())
        }
        ClaimState::Deleting => (StatusIcon::Terminating, "Terminating", String::new()),
        ClaimState::Lost => (StatusIcon::Failed, "Lost", String::new()),
        ClaimState::Bound | ClaimState::PodPending(_) => {
            (StatusIcon::Ready, "Bound", String::new())
        }
        ClaimState::AwaitsConsumer => {
            let word = if users == 0 { t!("storage-view-waits-for-pod") } else { "Pending" };
            (StatusIcon::Pending, word, t!("storage-view-waits-for-pod-why").into())
        }
        ClaimState::NotObserved => (StatusIcon::Creating, "Pending", String::new()),
        ClaimState::AwaitsProvisioner => {
            (StatusIcon::Creating, "Pending", t!("storage-view-awaits-provisioner", name))
        }
        ClaimState::MissingClass => {
            (StatusIcon::Failed, t!("storage-view-no-class"), t!("storage-view-no-class-why", name))
        }
        ClaimState::NoVolume { .. } => (
            StatusIcon::Failed,
            t!("storage-view-no-volume"),
            t!("storage-view-no-volume-why").into(),
        ),
    };
    State { note, ..state(mark, word) }
}

/// Returns the item for a PV.
pub fn volume_item(cx: &DiagramContext<'_>, volume: &PersistentVolume) -> Item {
    let key = Key::new("", volume.metadata.name.clone());
    let size = volume.spec.capacity.get("storage");
    let stored = size.zip(cx.facts.stored(&key.name));
    let model = model::Volume {
        size: size.map(amount::size).unwrap_or_default(),
        node: pinned_node(volume).unwrap_or_default().into(),
        stored: stored
            .and_then(|(capacity, bytes)| amount::part(bytes, capacity))
            .unwrap_or_default(),
        percent: stored.map_or(0, |(capacity, bytes)| {
            (100.0 * bytes as f64 / capacity.value().max(1) as f64) as u32
        }),
        released: matches!(volume.status.phase.as_str(), "Released" | "Failed"),
    };

    let (mark, word, note) = match volume.status.phase.as_str() {
        _ if volume.metadata.deletion_timestamp.is_some() => {
            (StatusIcon::Terminating, "Terminating", "")
        }
        "Bound" => (StatusIcon::Ready, "Bound", ""),
        "Available" => (StatusIcon::Plain, "Available", t!("storage-view-available")),
        "Released" if !handles::is_retained(volume) => (StatusIcon::Plain, "Released", ""),
        "Released" => (StatusIcon::Plain, "Released", t!("storage-view-released")),
        "Failed" => (StatusIcon::Failed, "Failed", t!("storage-view-reclaim-failed")),
        _ => (StatusIcon::Creating, t!("storage-view-provisioning"), ""),
    };

    let mut item = of_object(volume, &key);
    item.state = state(mark, word);
    item.state.note = note.into();
    item.tags = volume.spec.access_modes.iter().map(mode_tag).collect();
    let facts = [("size", &model.size), ("stored", &model.stored), ("node", &model.node)];
    let known = facts.into_iter().filter(|(_, value)| !value.is_empty());
    item.facts = known.map(|(name, value)| fact(name, value.as_str())).collect();
    item.model = Model::Volume(Box::new(model));
    item
}

/// Returns the node that a PV's node affinity restricts it to, if there is exactly one.
fn pinned_node(volume: &PersistentVolume) -> Option<&str> {
    let required = volume.spec.node_affinity.as_ref()?.required.as_ref()?;
    let mut rules = required.node_selector_terms.iter().flat_map(|term| &term.match_expressions);
    let host = rules.find(|rule| rule.key == "kubernetes.io/hostname")?;
    let [only] = &host.values[..] else { return None };
    Some(only.as_str())
}

/// Returns whether this is the default StorageClass.
fn is_default(class: &StorageClass) -> bool {
    class.metadata.annotations.get(DEFAULT_CLASS).is_some_and(|value| value == "true")
}

fn class_item(key: &Key, class: &StorageClass) -> Item {
    let model = model::Class {
        is_default: is_default(class),
        binding_mode: class.volume_binding_mode.as_deref().unwrap_or("Immediate").into(),
        reclaim_policy: class.reclaim_policy.as_deref().unwrap_or("Delete").into(),
    };
    let mut item = of_object(class, key);
    let summary =
        if model.is_default { t!("storage-view-default-class") } else { t!("storage-view-class") };
    item.facts = vec![
        fact("summary", summary),
        fact("volumeBindingMode", model.binding_mode.as_str()),
        fact("reclaimPolicy", model.reclaim_policy.as_str()),
    ];
    item.model = Model::StorageClass(Box::new(model));
    item
}
