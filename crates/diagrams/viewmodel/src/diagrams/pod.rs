//! The Pod diagram: the containers with the IP address and volumes that they share, and the history
//! of each container.

pub(super) mod history;
pub(super) mod summary;

use api::core::v1::{Container, Pod, Volume};
use i18n::t;
use protocol::model::pod::{ContainerFiles, ContainerLane, ContainerRole, FileNames, PodDetail};
use protocol::{Edge, Item, Kind, Model, StatusIcon, TimeRange};

use super::bounded::{keep_items, none_of};
use super::containers::{container_item, containers_of, role_of, status_of};
use super::{DiagramContent, DiagramContext};
use crate::changes::micros;
use crate::item::{fact, of_pod, plain, state};

/// The maximum number of containers, and of volumes, that are sent.
const LANES_MAX: usize = 40;
/// The maximum number of file names that are sent for an image, and for a writable layer.
const FILES_MAX: usize = 4;

/// Builds the items and summary of the Pod diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let Some(pod) = cx.world.get::<Pod>(key) else { return DiagramContent::default() };

    let mut head = of_pod(pod);
    let node = pod.spec.node_name.as_str();
    head.facts.push(fact("Node", if node.is_empty() { t!("pod-view-unscheduled") } else { node }));

    let mut omitted = none_of("Pod", &key.namespace);
    omitted.listing.filter = key.name.to_string();
    let mut lanes: Vec<Item> =
        containers_of(pod).map(|container| lane(cx, pod, container, &head.key)).collect();
    keep_items(cx.world, &mut lanes, LANES_MAX, &mut omitted);
    let mut volumes: Vec<Item> =
        pod.spec.volumes.iter().filter_map(|volume| volume_item(volume, &head.key)).collect();
    keep_items(cx.world, &mut volumes, LANES_MAX, &mut omitted);

    let created = micros(pod.metadata.creation_timestamp.map_or(cx.now, |at| at.instant()));
    let changes = lanes.iter().flat_map(|lane| &lane.spans).map(|span| span.from);
    let window = history::window_over(changes, created, micros(cx.now));
    let has_ended = pod.has_finished();
    for lane in &mut lanes {
        history::add_failures(cx, key, lane, window);
        // A container that has never run shows what it's waiting for.
        if lane.spans.is_empty() && !has_ended {
            let word = lane.state.word.clone();
            lane.spans.push(TimeRange { from: created, to: None, mark: StatusIcon::Pending, word });
        }
    }

    let ip = pod.status.pod_ip.to_string();
    head.model = Model::PodDetail(PodDetail { window, created, ip, omitted });
    let items = [head].into_iter().chain(lanes).chain(volumes).collect();
    DiagramContent { items, answer: summary::answer(cx, pod), ..DiagramContent::default() }
}

/// Creates the item for a container, with its runs and an edge to each volume that it mounts.
fn lane(cx: &DiagramContext<'_>, pod: &Pod, container: &Container, pod_key: &str) -> Item {
    let mut item = container_item(cx, pod, container, pod_key);
    item.spans = history::spans(cx, pod, container);

    let role = role_of(pod, container);
    let role_name = match role {
        ContainerRole::Init => t!("pod-view-init"),
        ContainerRole::Sidecar => t!("pod-view-sidecar"),
        ContainerRole::Application => t!("pod-view-app"),
    };
    item.facts.insert(0, fact(t!("pod-view-role"), role_name));

    let probes = history::probes(pod, container);
    for probe in &probes {
        item.facts.push(fact(&format!("{}Probe", probe.name), probe.status.as_str()));
    }

    for mount in container.volume_mounts.iter().filter(|mount| !is_token(&mount.name)) {
        let to = volume_key(pod_key, &mount.name);
        item.edges.push(Edge { to, word: mount.mount_path.to_string(), live: true });
    }

    let model = ContainerLane {
        role,
        image: container.image.to_string(),
        probes,
        files: files(cx, pod, container),
        failed_registry: failed_registry(pod, container),
    };
    Item { model: Model::ContainerLane(model), ..item }
}

/// Returns the files of a Pod's only container. Several containers leave no space to draw them.
fn files(cx: &DiagramContext<'_>, pod: &Pod, container: &Container) -> Option<ContainerFiles> {
    if containers_of(pod).count() > 1 {
        return None;
    }

    let running = cx.facts.container(pod, &container.name)?;
    let security = container.security_context.as_ref();
    Some(ContainerFiles {
        is_read_only: security.and_then(|it| it.read_only_root_filesystem) == Some(true),
        of_image: file_names(&running.image_paths()),
        written: file_names(&running.written_paths()),
    })
}

fn file_names(paths: &[&str]) -> FileNames {
    let names = paths.iter().map(|path| base::path::base_name(path).to_owned());
    FileNames { first: names.take(FILES_MAX).collect(), count: paths.len() as u32 }
}

/// Returns the registry from which the kubelet has failed to pull a container's image.
fn failed_registry(pod: &Pod, container: &Container) -> Option<String> {
    let waiting = status_of(pod, container)?.state.waiting.as_ref()?;
    if !matches!(&*waiting.reason, "ErrImagePull" | "ImagePullBackOff") {
        return None;
    }
    Some(diagnosis::inside::registry_of(&container.image)?.to_string())
}

/// Returns whether a volume holds the ServiceAccount token, which nearly every Pod has.
fn is_token(volume: &str) -> bool {
    volume.starts_with("kube-api-access-")
}

fn volume_key(pod_key: &str, name: &str) -> String {
    format!("volume/{pod_key}/{name}")
}

/// Returns the item for a Pod's volume. Its status is the type of the volume.
fn volume_item(volume: &Volume, pod_key: &str) -> Option<Item> {
    let (kind, word, source) = match volume {
        _ if is_token(&volume.name) => return None,
        Volume { config_map: Some(map), .. } => (Kind::ConfigMap, "ConfigMap", Some(&map.name)),
        Volume { secret: Some(secret), .. } => (Kind::Secret, "Secret", Some(&secret.secret_name)),
        Volume { persistent_volume_claim: Some(claim), .. } => {
            (Kind::Volume, "PVC", Some(&claim.claim_name))
        }
        Volume { host_path: Some(host), .. } => (Kind::Volume, "hostPath", Some(&host.path)),
        Volume { empty_dir: Some(_), .. } => (Kind::Volume, "emptyDir", None),
        Volume { projected: Some(_), .. } => (Kind::Volume, "projected", None),
        _ => (Kind::Volume, "Volume", None),
    };

    let mut item = plain(&volume_key(pod_key, &volume.name), kind, &volume.name);
    item.parent = Some(pod_key.into());
    // Below a kind, a name reads as that of an object.
    if let (Some(object), None) = (source, &volume.host_path) {
        item.name = object.to_string();
        item.label = object.to_string();
        item.facts.push(fact("volume", volume.name.as_str()));
    }
    item.state = state(StatusIcon::Plain, word);
    item.facts.extend(source.map(|source| fact(word, source.as_str())));
    Some(item)
}
