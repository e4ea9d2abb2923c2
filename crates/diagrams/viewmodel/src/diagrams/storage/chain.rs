//! The items that the Storage diagram shows large: a Pod, its claim, the volume and the disk.

use std::cmp::Reverse;

use api::Kind as _;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::meta::v1::ObjectMeta;
use api::object::Key;
use base::{Duration, Instant};
use diagnosis::inside::DiskEntry;
use i18n::t;
use protocol::model::storage::{Chain, DiskFile, LeftBehind};
use protocol::{Item, Kind, Model, StatusIcon, TimeRange};

use super::focus::Featured;
use super::reclaimed::{self, Reclaimed};
use super::{Users, bound_volume, claim_item, claim_of, handles, pinned_node, volume_item};
use crate::changes::micros;
use crate::diagrams::DiagramContext;
use crate::diagrams::bounded::none_of;
use crate::diagrams::pod::history::window_over;
use crate::item::{fact, key_of, of_deleted_pod, of_pod, plain, short_name, state, workload_name};
use crate::status::{pod_problem, pod_state};

/// How long a deleted Pod is shown beside its replacement, and on the time axis.
const FORMER_POD_SHOWN: Duration = Duration::secs(60);
const HISTORY: Duration = Duration::secs(600);
/// The maximum number of files sent, and of former Pods on the time axis.
const FILES_MAX: usize = 12;
const FORMER_PODS_MAX: usize = 5;
/// API timestamps are rounded down to seconds.
const ROUNDING: Duration = Duration::secs(1);

/// A Pod that mounted the claim, and is terminating or deleted.
struct FormerPod<'a> {
    pod: &'a Pod,
    /// When it was deleted. `None` while it's terminating.
    deleted: Option<Instant>,
}

/// Returns the items of the chain. The disk's item has the model that connects them.
pub fn items(cx: &DiagramContext<'_>, users: &Users<'_>, featured: &Featured) -> Vec<Item> {
    let world = cx.world;
    let mut chain = Chain::default();
    let mut items = Vec::new();

    let (key, volume) = match featured {
        Featured::Claim(key) => {
            (Some(key.clone()), world.get(key).and_then(|it| bound_volume(world, it)))
        }
        Featured::Volume(key) => {
            // A new claim may have taken the name of a Released volume's.
            let volume = world.get::<PersistentVolume>(key);
            let is_gone = |key: &Key| world.get::<PersistentVolumeClaim>(key).is_none();
            (volume.and_then(claim_of).filter(is_gone), volume)
        }
        Featured::Reclaimed(key) => (Some(key.clone()), None),
    };
    let reclaimed = match featured {
        Featured::Reclaimed(key) => reclaimed::volume_of(cx, key),
        _ => None,
    };

    let pods = match featured {
        Featured::Claim(key) => users.get(key),
        _ => None,
    };
    let pods = pods.map_or(&[][..], Vec::as_slice);
    let pod = featured_pod(pods);
    let former = key.as_ref().map(|key| former_pods(cx, key, pods, pod)).unwrap_or_default();

    if let Some(key) = &key {
        let was_bound =
            reclaimed.is_some() || volume.is_some_and(|it| it.status.phase != "Available");
        items.push(claim(cx, key, pods.len(), was_bound, &mut chain));
        items.extend(pod_items(cx, key, pod, former.first(), &mut chain));
        count_others(key, pods, &items, &mut chain);
    }

    if let Some(volume) = volume {
        let mut item = volume_item(cx, volume);
        item.handles.push(handles::retain(volume));
        chain.volume = Some(item.key.clone());
        chain.is_retained = handles::is_retained(volume);
        items.push(item);
        add_files(cx, volume, pod, &former, &mut chain);
    }
    items.extend(reclaimed.map(|reclaimed| reclaimed_item(reclaimed, &mut chain)));
    chain.data_span = data_span(volume, reclaimed);
    add_history(cx, pod, &former, &mut chain);

    let mut disk = plain("disk/featured", Kind::Object, t!("storage-view-disk"));
    if let Some(files) = chain.files.as_ref().filter(|files| !files.is_empty()) {
        let names: Vec<&str> = files.iter().map(|file| file.name.as_str()).collect();
        disk.facts.push(fact(t!("storage-view-files"), names.join(", ")));
    }
    if let Some((left, pod)) = chain.left_behind.as_ref().zip(pod) {
        let names: Vec<&str> = left.files.iter().map(|file| file.name.as_str()).collect();
        disk.facts.push(fact(&t!("storage-view-files-on", node = left.node), names.join(", ")));
        if !pod.spec.node_name.is_empty() {
            disk.label = pod.spec.node_name.to_string();
        }
    }
    items.push(Item { model: Model::StorageChain(Box::new(chain)), ..disk });
    items
}

fn created(meta: &ObjectMeta) -> Instant {
    meta.creation_timestamp.map_or(Instant::START, |at| at.instant())
}

/// Returns the Pod to show: one with a problem, else the newest. Finished Pods come last.
fn featured_pod<'a>(pods: &[&'a Pod]) -> Option<&'a Pod> {
    let staying = pods.iter().copied().filter(|pod| pod.metadata.deletion_timestamp.is_none());
    staying
        .rev()
        .max_by_key(|pod| (!pod.has_finished(), pod_problem(pod).is_some(), created(&pod.metadata)))
}

/// Returns the Pods that mounted a claim until recently, newest first.
fn former_pods<'a>(
    cx: &DiagramContext<'a>,
    claim: &Key,
    pods: &[&'a Pod],
    current: Option<&Pod>,
) -> Vec<FormerPod<'a>> {
    let mounts_claim = |pod: &Pod| {
        let mut claims =
            pod.spec.volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref());
        pod.metadata.namespace == claim.namespace && claims.any(|it| it.claim_name == claim.name)
    };
    let terminating = pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_some());
    let deleted =
        cx.world.memory.deleted_pods(cx.now, HISTORY).filter(|(pod, _)| mounts_claim(pod));

    let terminating = terminating.map(|pod| FormerPod { pod, deleted: None });
    let all = terminating.chain(deleted.map(|(pod, at)| FormerPod { pod, deleted: Some(at) }));
    let is_older = |former: &FormerPod<'_>| {
        current.is_none_or(|pod| created(&former.pod.metadata) <= created(&pod.metadata))
    };
    all.filter(is_older).take(FORMER_PODS_MAX).collect()
}

/// Creates the item of the claim, which is dashed if the claim doesn't exist.
fn claim(
    cx: &DiagramContext<'_>,
    key: &Key,
    users: usize,
    was_bound: bool,
    chain: &mut Chain,
) -> Item {
    let item_key = key_of(PersistentVolumeClaim::INFO, key);
    chain.claim = Some(item_key.clone());

    let Some(claim) = cx.world.get::<PersistentVolumeClaim>(key) else {
        let word = if was_bound { t!("object-status-deleted") } else { t!("absent-missing") };
        return Item {
            namespace: key.namespace.to_string(),
            state: state(StatusIcon::Plain, word),
            model: Model::Absent,
            ..plain(&item_key, Kind::Claim, &key.name)
        };
    };

    let requested = claim.spec.resources.requests.get("storage");
    chain.size = requested.map(ToString::to_string).unwrap_or_default();
    chain.class = claim.class_name().into();

    let mut item = claim_item(cx, key, claim, users);
    item.handles.extend(handles::size(cx.world, key, claim));
    item
}

/// Creates the item of a volume that was deleted with its claim.
fn reclaimed_item(Reclaimed { volume, .. }: Reclaimed<'_>, chain: &mut Chain) -> Item {
    let key = key_of(PersistentVolume::INFO, &Key::of(&volume.metadata));
    chain.volume = Some(key.clone());
    chain.class = volume.class_name().into();

    let mut item = plain(&key, Kind::Volume, &volume.metadata.name);
    item.state = state(StatusIcon::Failed, t!("object-status-deleted"));
    item.facts.push(fact("persistentVolumeReclaimPolicy", "Delete"));
    Item { model: Model::Absent, ..item }
}

/// Creates the items of the current Pod, with its Write handle, and of the Pod before it.
fn pod_items(
    cx: &DiagramContext<'_>,
    claim: &Key,
    pod: Option<&Pod>,
    former: Option<&FormerPod<'_>>,
    chain: &mut Chain,
) -> Vec<Item> {
    let is_recent = |at: Instant| cx.now.since(at) < FORMER_POD_SHOWN;
    let former = former.filter(|former| former.deleted.is_none_or(is_recent));
    let former_item = former.map(|former| match former.deleted {
        Some(_) => of_deleted_pod(cx.world, former.pod),
        None => of_pod(former.pod),
    });
    let item = pod.map(|pod| Item {
        handles: Vec::from_iter(handles::write(cx, pod, &claim.name)),
        ..of_pod(pod)
    });

    chain.pod = item.as_ref().map(|item| item.key.clone());
    chain.former_pod = former_item.as_ref().map(|item| item.key.clone());
    chain.is_replacement = pod.zip(former).is_some_and(|(new, old)| {
        workload_name(new) == workload_name(old.pod)
            && created(&new.metadata) > created(&old.pod.metadata)
    });

    let all = item.into_iter().chain(former_item);
    all.map(|item| Item { parent: chain.claim.clone(), ..item }).collect()
}

/// Counts the Pods that mount the claim and have no item.
fn count_others(claim: &Key, pods: &[&Pod], items: &[Item], chain: &mut Chain) {
    chain.other_pods = none_of("Pod", &claim.namespace);
    for pod in pods {
        let key = key_of(Pod::INFO, &Key::of(&pod.metadata));
        if items.iter().all(|item| item.key != key) {
            chain.other_pods.hidden += 1;
            chain.other_pods.failing += u32::from(pod_problem(pod).is_some());
        }
    }
}

/// Adds the newest files on the disk.
fn add_files(
    cx: &DiagramContext<'_>,
    volume: &PersistentVolume,
    pod: Option<&Pod>,
    former: &[FormerPod<'_>],
    chain: &mut Chain,
) {
    let pods = pod.into_iter().chain(former.iter().map(|former| former.pod));
    let pod_node = pods.map(|pod| pod.spec.node_name.as_str()).find(|node| !node.is_empty());
    let node = pinned_node(volume).or(pod_node).unwrap_or_default();

    chain.left_behind = cx.facts.files_left_behind(volume).map(|left| LeftBehind {
        node: left.node.to_string(),
        file_count: left.entries.len() as u32,
        files: newest_files(left.entries, None),
    });
    let Some(entries) = cx.facts.files_on(volume, node) else { return };

    // A `hostPath` is another directory on each node.
    let had_same_disk = |former: &&FormerPod<'_>| {
        chain.former_pod.is_some()
            && (volume.spec.host_path.is_none() || former.pod.spec.node_name == node)
    };
    // Files that the replacement wrote while the old Pod was terminating prove nothing.
    let deleted = former.first().filter(had_same_disk).and_then(|former| former.deleted);
    let cutoff = deleted.map(|at| pod.map_or(at, |pod| at.min(created(&pod.metadata) + ROUNDING)));

    chain.file_count = entries.len() as u32;
    chain.files = Some(newest_files(entries, cutoff));
}

/// Returns the files to draw. Those written up to `cutoff` have outlived a Pod.
fn newest_files(mut entries: Vec<DiskEntry>, cutoff: Option<Instant>) -> Vec<DiskFile> {
    base::sort::by_key(&mut entries, |entry| Reverse(entry.modified));
    let file = |entry: DiskEntry| DiskFile {
        has_outlived_pod: cutoff.is_some_and(|at| entry.modified <= at),
        name: if entry.is_directory { entry.name + "/" } else { entry.name },
    };
    entries.into_iter().take(FILES_MAX).map(file).collect()
}

/// Returns the lifetime of the volume, which either exists or was reclaimed.
fn data_span(
    volume: Option<&PersistentVolume>,
    reclaimed: Option<Reclaimed<'_>>,
) -> Option<TimeRange> {
    let volume = volume.or(reclaimed.map(|reclaimed| reclaimed.volume))?;
    Some(TimeRange {
        from: micros(created(&volume.metadata)),
        to: reclaimed.map(|reclaimed| micros(reclaimed.at)),
        mark: StatusIcon::Ready,
        word: String::new(),
    })
}

/// Adds the lifetimes of the Pods, and the time axis for them and the volume.
fn add_history(
    cx: &DiagramContext<'_>,
    pod: Option<&Pod>,
    former: &[FormerPod<'_>],
    chain: &mut Chain,
) {
    let span = |pod: &Pod, to: Option<Instant>, mark: StatusIcon| TimeRange {
        from: micros(created(&pod.metadata)),
        to: to.map(micros),
        mark,
        word: short_name(pod),
    };
    let mut spans: Vec<TimeRange> =
        former.iter().map(|it| span(it.pod, it.deleted, StatusIcon::Terminating)).collect();
    base::sort::by_key(&mut spans, |span| span.from);
    spans.extend(pod.map(|pod| span(pod, None, pod_state(pod).mark)));

    // A replacement is created while the Pod before it is still terminating.
    for index in 1..spans.len() {
        let next = spans[index].from;
        spans[index - 1].to = Some(spans[index - 1].to.map_or(next, |to| to.min(next)));
    }

    let now = micros(cx.now);
    let starts = || spans.iter().chain(&chain.data_span).map(|span| span.from);
    let changes = starts().chain(spans.iter().chain(&chain.data_span).filter_map(|span| span.to));
    chain.window = window_over(changes, starts().min().unwrap_or(now), now);
    chain.pod_spans = spans;
}
