//! Storage: claims as sockets, volumes as the drums that fit them, and the classes that make drums.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::object::Key;
use api::storage::v1::StorageClass;
use base::{BTreeMap, Str};
use protocol::{Answer, Fit, Gauge, Item, Kind, StatusIcon, Tag};

use super::{DiagramContext, Picture, amount, count, create, help, in_namespace, marked, says};
use crate::item::{fact, key_of, of_object, of_pod, plain, state};
use crate::world::World;

/// Claims that are drawn.
const CLAIMS_MAX: usize = 60;
/// Pods that are looked through for those that use claims.
const PODS_MAX: usize = 5_000;
const DEFAULT_CLASS: &str = "storageclass.kubernetes.io/is-default-class";

/// What a claim lacks whose class nobody has made.
const NO_CLASS: &str = "no such class";

/// Draws it.
pub fn draw(look: &DiagramContext<'_>) -> Picture {
    let world = look.world;
    let users = users(world);
    let mut items = Vec::new();
    let (mut waits, mut misses) = (Vec::new(), Vec::new());
    let claims = || world.all::<PersistentVolumeClaim>();
    let bound = claims().filter(|(_, claim)| claim.status.phase == "Bound").count();
    for (key, claim) in claims().take(CLAIMS_MAX) {
        let volume = world.get::<PersistentVolume>(&Key::new("", claim.spec.volume_name.clone()));
        let mut item = of_object(claim, key);
        item.facts.push(fact("asks", asks(claim)));
        item.tags = claim.spec.access_modes.iter().map(mode_tag).collect();
        let user = users.get(key);
        let (status, note) = status(world, claim, user.is_some());
        item.state = status;
        item.state.note = note;
        match item.state.mark {
            StatusIcon::Pending => waits.push(key),
            StatusIcon::Failed => misses.push((key, item.state.word == NO_CLASS)),
            _ => {}
        }
        let holder = item.key.clone();
        items.push(item);
        let pod = user.and_then(|pod| world.get::<Pod>(pod));
        items.extend(pod.map(|pod| Item { parent: Some(holder.clone()), ..of_pod(pod) }));
        let drum = volume.filter(|_| !claim.spec.volume_name.is_empty());
        items.extend(drum.map(|volume| Item { parent: Some(holder), ..volume_item(volume) }));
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
        // A disk stays in the place of its claim, where that is gone and nobody else has its name.
        let gone = owner.filter(|_| claim.is_none()).map(|key| {
            let own = key_of(<PersistentVolumeClaim as api::Kind>::INFO, &key);
            let deleted = state(StatusIcon::Off, "claim deleted");
            Item { state: deleted, ..plain(&own, Kind::Claim, &key.name) }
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
        answer.help.push(help("Claim a disk of 1 GB", create(&claim_of_one())));
    }
    Picture { items, answer, ..Picture::default() }
}

/// A claim that the default class has a disk for.
fn claim_of_one() -> String {
    let spec = r#"{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1G"}}}"#;
    let head = r#""apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"}"#;
    format!(r#"{{{head},"spec":{spec}}}"#)
}

/// A pod that uses a claim and is called like it.
fn user_of(claim: &Key) -> String {
    let Key { namespace, name } = claim;
    let meta = format!(r#"{{"name":"{name}","namespace":"{namespace}"}}"#);
    let volume = format!(r#"{{"name":"disk","persistentVolumeClaim":{{"claimName":"{name}"}}}}"#);
    let mount = r#"{"name":"disk","mountPath":"/data"}"#;
    let container = format!(r#"{{"name":"redis","image":"redis:7","volumeMounts":[{mount}]}}"#);
    let spec = format!(r#"{{"volumes":[{volume}],"containers":[{container}]}}"#);
    format!(r#"{{"apiVersion":"v1","kind":"Pod","metadata":{meta},"spec":{spec}}}"#)
}

/// The first pod that uses each claim.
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

fn asks(claim: &PersistentVolumeClaim) -> String {
    claim.spec.resources.requests.get("storage").map(amount::size).unwrap_or_default()
}

fn mode_tag(mode: &Str) -> Tag {
    let words = match mode.as_str() {
        "ReadWriteOnce" => "one node",
        "ReadWriteOncePod" => "one pod",
        "ReadOnlyMany" => "many nodes, to read",
        _ => "many nodes",
    };
    Tag { key: mode.to_string(), value: words.into(), fit: Fit::Plain }
}

/// Whether a claim has its disk, and what it waits for.
fn status(world: &World, claim: &PersistentVolumeClaim, used: bool) -> (protocol::State, String) {
    match claim.status.phase.as_str() {
        "Bound" => return (state(StatusIcon::Ready, "bound"), String::new()),
        "Lost" => return (state(StatusIcon::Failed, "its disk is gone"), String::new()),
        _ => {}
    }
    let name = claim.spec.storage_class_name.as_deref().unwrap_or_default();
    let class = world.get::<StorageClass>(&Key::new("", name));
    let late = class.and_then(|class| class.volume_binding_mode.as_deref())
        == Some("WaitForFirstConsumer");
    match (class, late && !used) {
        (_, true) => (
            state(StatusIcon::Pending, "waits for a pod"),
            "no error: the disk is made where the pod will run".into(),
        ),
        (None, _) if name.is_empty() => (
            state(StatusIcon::Failed, "no disk fits"),
            "it names no class, and no free disk fits".into(),
        ),
        (None, _) => (
            state(StatusIcon::Failed, NO_CLASS),
            format!("it names the class {name}, which nobody has made"),
        ),
        (Some(class), _) if class.provisioner == "kubernetes.io/no-provisioner" => (
            state(StatusIcon::Failed, "no disk fits"),
            format!("{name} makes no disks: one must be there"),
        ),
        _ => (state(StatusIcon::Creating, "is being made"), String::new()),
    }
}

fn volume_item(volume: &PersistentVolume) -> Item {
    let key = Key::new("", volume.metadata.name.clone());
    let size = volume.spec.capacity.get("storage");
    let bytes = size.map_or(0, |size| size.value().max(0) as u64);
    let words = size.map(amount::size).unwrap_or_default();
    let (mark, word, note) = match volume.status.phase.as_str() {
        "Bound" => (StatusIcon::Ready, "bound", ""),
        "Available" => (StatusIcon::Plain, "free", "a claim can have it"),
        "Released" => (StatusIcon::Plain, "free of its claim", "its data is kept"),
        "Failed" => (StatusIcon::Failed, "failed", "it could not be taken back"),
        _ => (StatusIcon::Creating, "is being made", ""),
    };
    let mut item = of_object(volume, &key);
    item.state = state(mark, word);
    item.state.note = note.into();
    item.tags = volume.spec.access_modes.iter().map(mode_tag).collect();
    item.gauges = vec![Gauge { name: "size".into(), value: bytes, max: 0, text: words }];
    item.facts.extend(place(volume).map(|node| fact("on", node)));
    item
}

/// The only node from which a volume can be reached, where there is one.
fn place(volume: &PersistentVolume) -> Option<&str> {
    let required = volume.spec.node_affinity.as_ref()?.required.as_ref()?;
    let mut rules = required.node_selector_terms.iter().flat_map(|term| &term.match_expressions);
    let host = rules.find(|rule| rule.key == "kubernetes.io/hostname")?;
    let [only] = &host.values[..] else { return None };
    Some(only.as_str())
}

/// Whether claims that name no class get its disks.
fn is_default(class: &StorageClass) -> bool {
    class.metadata.annotations.get(DEFAULT_CLASS).is_some_and(|value| value == "true")
}

fn class_item(key: &Key, class: &StorageClass) -> Item {
    let late = class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer");
    let keeps = class.reclaim_policy.as_deref() == Some("Retain");
    let mut item = of_object(class, key);
    item.facts = vec![
        fact(
            "makes",
            if is_default(class) {
                "makes disks for claims that name no class"
            } else {
                "makes the disks"
            },
        ),
        fact("when", if late { "when the pod has a node" } else { "at once" }),
        fact(
            "then",
            if keeps { "a disk outlives its claim" } else { "a disk goes with its claim" },
        ),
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
            0 => says("Nothing is claimed."),
            _ => says(format!("Nothing is claimed; {} free.", are(kept))),
        };
    }
    if let Some((Key { namespace, name }, no_class)) = misses.first() {
        let lacks = if *no_class { "class" } else { "fitting disk" };
        let text = match waits.first() {
            Some(Key { name: other, .. }) => {
                format!(
                    "{bound} of {all} claims have a disk: no pod yet for {other}, no {lacks} for {name}."
                )
            }
            None => format!("{bound} of {all} claims have a disk: no {lacks} for {name}."),
        };
        let class = missing_class(world, misses[0].0).filter(|_| *no_class);
        let line = format!("kubectl describe pvc {name}{}", in_namespace(namespace));
        let help = match class {
            Some(class) => help("Make the class", create(&class)),
            None => help("See why", line),
        };
        return Answer { help: vec![help], ..marked(StatusIcon::Failed, text) };
    }
    if let Some(claim) = waits.first() {
        let name = &claim.name;
        let text = match all {
            1 => format!("The claim {name} has no disk yet: it waits for its pod."),
            _ => format!("{bound} of {all} claims have a disk: {name} waits for its pod."),
        };
        let start = help("Start a pod for it", create(&user_of(claim)));
        return Answer { help: vec![start], ..marked(StatusIcon::Pending, text) };
    }
    if bound < all {
        let text = format!("{bound} of {all} claims have a disk; the others are being made.");
        return marked(StatusIcon::Creating, text);
    }
    let text = match (all, kept) {
        (1, 0) => "The claim has its disk.".to_owned(),
        (_, 0) => format!("All {all} claims have their disks."),
        _ => format!("{bound} of {all} claims have a disk; {} kept without a claim.", are(kept)),
    };
    marked(StatusIcon::Ready, text)
}

/// The class that a claim names, with disks from where those of another class come.
fn missing_class(world: &World, claim: &Key) -> Option<String> {
    let claim = world.get::<PersistentVolumeClaim>(claim)?;
    let name = claim.spec.storage_class_name.as_deref()?;
    let mut classes = world.all::<StorageClass>().map(|(_, class)| &class.provisioner);
    let from = classes.find(|from| *from != "kubernetes.io/no-provisioner")?;
    let head = r#""apiVersion":"storage.k8s.io/v1","kind":"StorageClass""#;
    Some(format!(r#"{{{head},"metadata":{{"name":"{name}"}},"provisioner":"{from}"}}"#))
}

fn are(disks: usize) -> String {
    format!("{} {}", count(disks, "disk"), if disks == 1 { "is" } else { "are" })
}
