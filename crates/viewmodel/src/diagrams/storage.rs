//! The storage diagram: PersistentVolumeClaims with their Pods and PersistentVolumes, and the
//! StorageClasses.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::object::Key;
use api::storage::v1::StorageClass;
use base::{BTreeMap, Str};
use i18n::t;
use protocol::model::storage as model;
use protocol::{Answer, Fit, Item, Kind, Model, StatusIcon, Tag};

use super::limit::{has_problem, listing, overflow_item, truncate};
use super::{DiagramContent, DiagramContext, amount, create, help, in_namespace, marked, says};
use crate::item::{fact, key_of, of_object, of_pod, plain, state};
use crate::status::pod_problem;
use crate::world::World;

/// The maximum number of PVCs shown, and of unbound PVs.
const CLAIMS_MAX: usize = 120;
/// The maximum number of StorageClasses shown.
const CLASSES_MAX: usize = 8;
/// The maximum number of Pods searched for PVC mounts.
const PODS_MAX: usize = 20_000;
const DEFAULT_CLASS: &str = "storageclass.kubernetes.io/is-default-class";

/// Builds the items and summary of the storage diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let world = cx.world;
    let users = users(world);
    let pods_of = |key: &Key| users.get(key).map_or(&[][..], Vec::as_slice);
    let with_mark =
        |(key, claim)| (key, claim, status(world, claim, !pods_of(key).is_empty()).0.mark);
    let mut claims: Vec<_> = world.all::<PersistentVolumeClaim>().map(with_mark).collect();
    let mut volumes: Vec<&PersistentVolume> = world
        .all()
        .map(|(_, volume)| volume)
        .filter(|volume| is_unclaimed(world, volume))
        .collect();
    let having = |wanted: StatusIcon| claims.iter().filter(move |(.., mark)| *mark == wanted);
    let waits: Vec<&Key> = having(StatusIcon::Pending).map(|(key, ..)| *key).collect();
    let misses =
        having(StatusIcon::Failed).map(|(key, claim, _)| (*key, is_class_missing(world, claim)));
    let counts = (claims.len(), having(StatusIcon::Ready).count());
    let mut answer = answer(world, counts, &waits, &misses.collect::<Vec<_>>(), volumes.len());
    let mut classes: Vec<(&Key, &StorageClass)> = world.all().collect();
    if claims.is_empty() && classes.iter().any(|(_, class)| is_default(class)) {
        answer.help.push(help(t!("storage-view-create-claim"), create(&example_claim())));
    }
    let mut dropped = [
        (
            "PersistentVolumeClaim",
            truncate(&mut claims, CLAIMS_MAX, |(.., mark)| has_problem(*mark)),
        ),
        ("PersistentVolume", truncate(&mut volumes, CLAIMS_MAX, |it| it.status.phase == "Failed")),
        ("StorageClass", truncate(&mut classes, CLASSES_MAX, |(_, class)| is_default(class))),
    ];
    let mut items = Vec::new();
    for (key, claim, _) in claims {
        add_claim(cx, (key, claim), pods_of(key), &mut items);
    }
    for volume in volumes {
        // Keep a released PV in its deleted PVC's position, unless a new PVC has taken that name.
        let gone = claim_of(volume).filter(|key| world.get::<PersistentVolumeClaim>(key).is_none());
        let gone = gone.map(|key| {
            let claim_key = key_of(<PersistentVolumeClaim as api::Kind>::INFO, &key);
            let deleted = state(StatusIcon::Off, t!("storage-view-claim-deleted"));
            Item { state: deleted, ..plain(&claim_key, Kind::Claim, &key.name) }
        });
        let first = gone.filter(|gone| items.iter().all(|item: &Item| item.key != gone.key));
        let parent = first.as_ref().map(|gone| gone.key.clone());
        items.extend(first);
        items.push(Item { parent, ..volume_item(cx, volume) });
    }
    items.extend(classes.into_iter().map(|(key, class)| class_item(key, class)));
    // The PVs of the dropped PVCs are left out too.
    let sent = items.iter().filter(|item| item.kind == Kind::Volume).count();
    dropped[1].1.hidden = world.keys("PersistentVolume").count().saturating_sub(sent) as u32;
    for (kind, dropped) in dropped {
        items.extend(overflow_item(None, dropped, listing(kind, "", "")));
    }
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Adds the items for a PVC, its PV and one of its Pods, a failing one if there is any.
fn add_claim(
    cx: &DiagramContext<'_>,
    (key, claim): (&Key, &PersistentVolumeClaim),
    users: &[&Pod],
    items: &mut Vec<Item>,
) {
    let world = cx.world;
    let item = claim_item(world, key, claim, users.len());
    let parent = Some(item.key.clone());
    items.push(item);
    let pods = users.iter();
    let pod = pods.clone().find(|pod| pod_problem(pod).is_some()).or(pods.clone().next());
    if let Some(mut pod) = pod.map(|pod| of_pod(pod)) {
        // A Pod that mounts several PVCs is drawn above each of them.
        if items.iter().any(|item| item.key == pod.key) {
            pod.key = format!("{}#{}", pod.key, key.name);
        }
        items.push(Item { parent: parent.clone(), ..pod });
    }
    items.extend(bound_volume(world, claim).map(|it| Item { parent, ..volume_item(cx, it) }));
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
pub fn claim_item(world: &World, key: &Key, claim: &PersistentVolumeClaim, users: usize) -> Item {
    let mut item = of_object(claim, key);
    item.facts.push(fact("request", requested_size(claim)));
    item.tags = claim.spec.access_modes.iter().map(mode_tag).collect();
    let (status, note) = status(world, claim, users > 0);
    item.state = protocol::State { note, ..status };
    let modes: Vec<&str> = item.tags.iter().map(|tag| tag.value.as_str()).collect();
    let (request, modes) = (requested_size(claim), modes.join(", "));
    item.model = Model::Claim(Box::new(model::Claim { request, modes, users: users as u32 }));
    item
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

/// Maps each PVC to the Pods that use it.
fn users(world: &World) -> BTreeMap<Key, Vec<&Pod>> {
    let mut users: BTreeMap<Key, Vec<&Pod>> = BTreeMap::new();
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

/// Returns the item for a PV.
pub fn volume_item(cx: &DiagramContext<'_>, volume: &PersistentVolume) -> Item {
    let key = Key::new("", volume.metadata.name.clone());
    let size = volume.spec.capacity.get("storage");
    let stored = size.zip(cx.facts.stored(&key.name));
    let model = model::Volume {
        size: size.map(amount::size).unwrap_or_default(),
        node: pinned_node(volume).unwrap_or_default().into(),
        stored: stored.and_then(|(all, bytes)| amount::part(bytes, all)).unwrap_or_default(),
        percent: stored
            .map_or(0, |(all, bytes)| (100.0 * bytes as f64 / all.value().max(1) as f64) as u32),
        released: matches!(volume.status.phase.as_str(), "Released" | "Failed"),
    };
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
    item.facts = vec![
        fact(
            "summary",
            if is_default(class) {
                t!("storage-view-default-class")
            } else {
                t!("storage-view-class")
            },
        ),
        fact("volumeBindingMode", model.binding_mode.as_str()),
        fact("reclaimPolicy", model.reclaim_policy.as_str()),
    ];
    item.model = Model::StorageClass(Box::new(model));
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
