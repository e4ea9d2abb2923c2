//! The storage diagram: PersistentVolumeClaims with their Pods and PersistentVolumes, and the
//! StorageClasses.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::object::Key;
use api::storage::v1::StorageClass;
use base::{BTreeMap, Str};
use i18n::t;
use protocol::{Answer, Fit, Gauge, Item, Kind, StatusIcon, Tag};

use super::{DiagramContent, DiagramContext, amount, create, help, in_namespace, marked, says};
use crate::item::{fact, key_of, of_object, of_pod, plain, state};
use crate::world::World;

/// The maximum number of PVCs shown, and of unbound PVs.
const CLAIMS_MAX: usize = 60;
/// The maximum number of Pods searched for PVC mounts.
const PODS_MAX: usize = 5_000;
const DEFAULT_CLASS: &str = "storageclass.kubernetes.io/is-default-class";

/// Builds the items and summary of the storage diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let world = cx.world;
    let users = users(world);
    let mut items = Vec::new();
    let (mut waits, mut misses) = (Vec::new(), Vec::new());
    let claims = || world.all::<PersistentVolumeClaim>();
    let bound = claims().filter(|(_, claim)| claim.status.phase == "Bound").count();
    let mut all: Vec<_> = claims().collect();
    if all.len() > CLAIMS_MAX {
        base::sort::by_key(&mut all, |(_, claim)| claim.status.phase == "Bound");
    }
    for (i, (key, claim)) in all.into_iter().enumerate() {
        if i >= CLAIMS_MAX && claim.status.phase == "Bound" {
            break;
        }
        let volume = world.get::<PersistentVolume>(&Key::new("", claim.spec.volume_name.clone()));
        let mut item = of_object(claim, key);
        item.facts.push(fact("request", requested_size(claim)));
        item.tags = claim.spec.access_modes.iter().map(mode_tag).collect();
        let user = users.get(key);
        let (status, note) = status(world, claim, user.is_some());
        item.state = status;
        item.state.note = note;
        match item.state.mark {
            StatusIcon::Pending => waits.push(key),
            StatusIcon::Failed => misses.push((key, is_class_missing(world, claim))),
            _ => {}
        }
        if i >= CLAIMS_MAX {
            continue;
        }
        let parent_key = item.key.clone();
        items.push(item);
        let pod = user.and_then(|pod| world.get::<Pod>(pod));
        items.extend(pod.map(|pod| Item { parent: Some(parent_key.clone()), ..of_pod(pod) }));
        let bound_volume = volume.filter(|_| !claim.spec.volume_name.is_empty());
        items.extend(
            bound_volume.map(|volume| Item { parent: Some(parent_key), ..volume_item(volume) }),
        );
    }
    let mut kept = 0;
    for (name, volume) in world.all::<PersistentVolume>() {
        let owner = volume.spec.claim_ref.as_ref();
        let owner = owner.map(|c| Key::new(c.namespace.clone(), c.name.clone()));
        let claim = owner.as_ref().and_then(|key| world.get::<PersistentVolumeClaim>(key));
        let waits = |claim: &PersistentVolumeClaim| claim.spec.volume_name.is_empty();
        if claim.is_some_and(|claim| waits(claim) || claim.spec.volume_name == name.name) {
            continue;
        }
        kept += 1;
        if kept > CLAIMS_MAX {
            continue;
        }
        // Keep a released PV in its deleted PVC's position, unless a new PVC has taken that name.
        let gone = owner.filter(|_| claim.is_none()).map(|key| {
            let claim_key = key_of(<PersistentVolumeClaim as api::Kind>::INFO, &key);
            let deleted = state(StatusIcon::Off, t!("storage-view-claim-deleted"));
            Item { state: deleted, ..plain(&claim_key, Kind::Claim, &key.name) }
        });
        let first = gone.filter(|gone| items.iter().all(|item: &Item| item.key != gone.key));
        let parent = first.as_ref().map(|gone| gone.key.clone());
        items.extend(first);
        items.push(Item { parent, ..volume_item(volume) });
    }
    items.extend(world.all::<StorageClass>().take(4).map(|(key, class)| class_item(key, class)));
    let mut answer = answer(world, (claims().count(), bound), &waits, &misses, kept);
    if claims().next().is_none() && world.all::<StorageClass>().any(|(_, class)| is_default(class))
    {
        answer.help.push(help(t!("storage-view-create-claim"), create(&example_claim())));
    }
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the manifest of a 1 GB PVC that uses the default StorageClass.
fn example_claim() -> String {
    let spec = r#"{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1G"}}}"#;
    let head = r#""apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"}"#;
    format!(r#"{{{head},"spec":{spec}}}"#)
}

/// Returns the manifest of a Pod that mounts a PVC and has the same name.
fn example_pod(claim: &Key) -> String {
    let Key { namespace, name } = claim;
    let meta = format!(r#"{{"name":"{name}","namespace":"{namespace}"}}"#);
    let volume = format!(r#"{{"name":"disk","persistentVolumeClaim":{{"claimName":"{name}"}}}}"#);
    let mount = r#"{"name":"disk","mountPath":"/data"}"#;
    let container = format!(r#"{{"name":"redis","image":"redis:7","volumeMounts":[{mount}]}}"#);
    let spec = format!(r#"{{"volumes":[{volume}],"containers":[{container}]}}"#);
    format!(r#"{{"apiVersion":"v1","kind":"Pod","metadata":{meta},"spec":{spec}}}"#)
}

/// Maps each PVC to the first Pod that uses it.
fn users(world: &World) -> BTreeMap<Key, Key> {
    let mut users = BTreeMap::new();
    for (key, pod) in world.all::<Pod>().take(PODS_MAX) {
        for volume in &pod.spec.volumes {
            if let Some(claim) = &volume.persistent_volume_claim {
                let claim = Key::new(key.namespace.clone(), claim.claim_name.clone());
                users.entry(claim).or_insert_with(|| key.clone());
            }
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

/// Returns whether an unbound PVC names a StorageClass that doesn't exist.
fn is_class_missing(world: &World, claim: &PersistentVolumeClaim) -> bool {
    let name = claim.spec.storage_class_name.as_deref().unwrap_or_default();
    let exists = world.get::<StorageClass>(&Key::new("", name)).is_some();
    claim.status.phase != "Lost" && !name.is_empty() && !exists
}

/// Returns a PVC's status, and a note that explains why it isn't bound.
fn status(world: &World, claim: &PersistentVolumeClaim, used: bool) -> (protocol::State, String) {
    match claim.status.phase.as_str() {
        "Bound" => return (state(StatusIcon::Ready, "Bound"), String::new()),
        "Lost" => return (state(StatusIcon::Failed, "Lost"), String::new()),
        _ => {}
    }
    let name = claim.spec.storage_class_name.as_deref().unwrap_or_default();
    let class = world.get::<StorageClass>(&Key::new("", name));
    let waits_for_consumer = class.and_then(|class| class.volume_binding_mode.as_deref())
        == Some("WaitForFirstConsumer");
    match (class, waits_for_consumer && !used) {
        (_, true) => (
            state(StatusIcon::Pending, t!("storage-view-waits-for-pod")),
            t!("storage-view-waits-for-pod-why").into(),
        ),
        (None, _) if name.is_empty() => (
            state(StatusIcon::Failed, t!("storage-view-no-volume")),
            t!("storage-view-no-volume-why").into(),
        ),
        (None, _) => (
            state(StatusIcon::Failed, t!("storage-view-no-class")),
            t!("storage-view-no-class-why", name),
        ),
        (Some(class), _) if class.provisioner == "kubernetes.io/no-provisioner" => (
            state(StatusIcon::Failed, t!("storage-view-no-volume")),
            t!("storage-view-no-provisioner", name),
        ),
        _ => (state(StatusIcon::Creating, t!("storage-view-provisioning")), String::new()),
    }
}

fn volume_item(volume: &PersistentVolume) -> Item {
    let key = Key::new("", volume.metadata.name.clone());
    let size = volume.spec.capacity.get("storage");
    let bytes = size.map_or(0, |size| size.value().max(0) as u64);
    let words = size.map(amount::size).unwrap_or_default();
    let (mark, word, note) = match volume.status.phase.as_str() {
        "Bound" => (StatusIcon::Ready, "Bound", ""),
        "Available" => (StatusIcon::Plain, "Available", t!("storage-view-available")),
        "Released" => (StatusIcon::Plain, "Released", t!("storage-view-released")),
        "Failed" => (StatusIcon::Failed, "Failed", t!("storage-view-reclaim-failed")),
        _ => (StatusIcon::Creating, t!("storage-view-provisioning"), ""),
    };
    let mut item = of_object(volume, &key);
    item.state = state(mark, word);
    item.state.note = note.into();
    item.tags = volume.spec.access_modes.iter().map(mode_tag).collect();
    item.gauges = vec![Gauge { name: "size".into(), value: bytes, max: 0, text: words }];
    item.facts.extend(pinned_node(volume).map(|node| fact("node", node)));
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
    let mut item = of_object(class, key);
    item.facts = vec![
        fact(
            "summary",
            if is_default(class) {
                t!("storage-view-default-class")
            } else {
                t!("storage-view-class")
            },
        ),
        fact("volumeBindingMode", class.volume_binding_mode.as_deref().unwrap_or("Immediate")),
        fact("reclaimPolicy", class.reclaim_policy.as_deref().unwrap_or("Delete")),
    ];
    item
}

fn answer(
    world: &World,
    (all, bound): (usize, usize),
    waits: &[&Key],
    misses: &[(&Key, bool)],
    kept: usize,
) -> Answer {
    if all == 0 {
        return match kept {
            0 => says(t!("storage-view-no-claims")),
            _ => says(t!("storage-view-only-volumes", kept)),
        };
    }
    if let Some((Key { namespace, name }, no_class)) = misses.first() {
        let missing = if *no_class { "class" } else { "volume" };
        let text = match waits.first() {
            Some(Key { name: other, .. }) => {
                t!("storage-view-stuck-and-waiting", bound, all, other, name, missing)
            }
            None => t!("storage-view-stuck", bound, all, name, missing),
        };
        let class = missing_class(world, misses[0].0).filter(|_| *no_class);
        let line = format!("kubectl describe pvc {name}{}", in_namespace(namespace));
        let help = match class {
            Some(class) => help(t!("storage-view-create-class"), create(&class)),
            None => help(t!("storage-view-describe"), line),
        };
        return Answer { help: vec![help], ..marked(StatusIcon::Failed, text) };
    }
    if let Some(claim) = waits.first() {
        let name = &claim.name;
        let text = match all {
            1 => t!("storage-view-only-waiting", name),
            _ => t!("storage-view-waiting", bound, all, name),
        };
        let start = help(t!("storage-view-create-pod"), create(&example_pod(claim)));
        return Answer { help: vec![start], ..marked(StatusIcon::Pending, text) };
    }
    if bound < all {
        let text = t!("storage-view-some-provisioning", bound, all);
        return marked(StatusIcon::Creating, text);
    }
    let text = match (all, kept) {
        (_, 0) => t!("storage-view-all-bound", all),
        _ => t!("storage-view-bound-and-unbound", bound, all, kept),
    };
    marked(StatusIcon::Ready, text)
}

/// Returns a manifest for the missing StorageClass that a PVC names, using an existing class's
/// provisioner.
fn missing_class(world: &World, claim: &Key) -> Option<String> {
    let claim = world.get::<PersistentVolumeClaim>(claim)?;
    let name = claim.spec.storage_class_name.as_deref()?;
    let mut classes = world.all::<StorageClass>().map(|(_, class)| &class.provisioner);
    let from = classes.find(|from| *from != "kubernetes.io/no-provisioner")?;
    let head = r#""apiVersion":"storage.k8s.io/v1","kind":"StorageClass""#;
    Some(format!(r#"{{{head},"metadata":{{"name":"{name}"}},"provisioner":"{from}"}}"#))
}
