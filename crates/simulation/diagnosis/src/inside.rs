//! Looks inside running containers and volumes, without changing them.

use std::sync::Arc;

use api::core::v1::{self, PersistentVolume, Pod};
use api::{Kind as _, Object};
use base::{Duration, Instant, Rng, Str};
use cluster::Cluster;
use runtime::container::{Host, newest_paths};
use runtime::machine::HOST;
use runtime::{Container, ExecIo, Machine, Sandbox};
use shell::files::{self, Mount, Node, Tree};

use crate::lookup::{instant, list};

/// The command that asks a container's main process to stop.
pub const STOP_COMMAND: [&str; 3] = ["sh", "-c", "kill 1"];

/// How long, and for how many steps, a trial waits for the main process to stop.
const STOP_WITHIN: Duration = Duration::secs(30);
const STOP_STEPS_MAX: usize = 8;
/// The permission bit for writing.
const WRITE: u16 = 2;

/// A container that is running.
#[derive(Clone, Copy)]
pub struct RunningContainer<'a> {
    machine: &'a Machine,
    sandbox: &'a Sandbox,
    container: &'a Container,
    now: Instant,
}

/// A file or directory at the top of a volume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskEntry {
    /// The name.
    pub name: String,
    /// Whether it's a directory.
    pub is_directory: bool,
    /// The modification time.
    pub modified: Instant,
}

/// The files of a `hostPath` volume on a node where none of its Pods runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftBehind {
    /// The node that has them.
    pub node: Str,
    /// The entries of the volume's directory there.
    pub entries: Vec<DiskEntry>,
}

impl<'a> RunningContainer<'a> {
    /// Finds a container of a Pod. Returns `None` unless it's running.
    pub fn find(cluster: &'a Cluster, pod: &Pod, name: &str) -> Option<RunningContainer<'a>> {
        let mut specs = pod.spec.init_containers.iter().chain(&pod.spec.containers);
        let index = specs.position(|spec| spec.name == name)?;

        let machine = cluster.kubelet(&pod.spec.node_name)?.runtime();
        let sandbox = machine.pod(&pod.metadata.uid)?;
        let container = machine.container(&pod.metadata.uid, index)?;
        let is_running = container.running() && cluster.has_power(&pod.spec.node_name);
        is_running.then(|| RunningContainer { machine, sandbox, container, now: cluster.now() })
    }

    /// Returns when the container started.
    pub fn started(self) -> Instant {
        self.container.started
    }

    /// Returns whether the container's server will listen on a TCP port, but is still starting.
    pub fn is_starting_on(self, port: u16) -> bool {
        self.container.starting_on(port, self.now).is_some()
    }

    /// Returns the value of an environment variable.
    pub fn variable(self, name: &str) -> Option<&'a Str> {
        self.container.set.env.get(name)
    }

    /// Returns the text of a file in a mounted volume.
    pub fn mounted_file(self, path: &str) -> Option<&'a Str> {
        self.mounted(path)?.1?.text()
    }

    /// Returns the text that a configuration file had when the container's server last read it.
    pub fn loaded_file(self, path: &str) -> Option<&'a Str> {
        self.container.loaded_file(path)
    }

    /// Returns the last time that the container may have received a new value of an environment
    /// variable or a mounted file.
    pub fn last_read(self, name: &str) -> Instant {
        let started = self.started();
        if self.loaded_file(name).is_some() {
            return self.container.reloaded.unwrap_or(started);
        }
        let file = self.mounted(name).and_then(|(_, node)| node);
        file.map_or(started, |node| node.time.max(started))
    }

    /// Returns the text of a file in a volume or the writable layer.
    pub fn file_text(self, path: &str) -> Option<&'a Str> {
        self.file(path)?.text()
    }

    /// Returns whether a file or directory exists in a mounted volume.
    pub fn has_mounted(self, path: &str) -> bool {
        self.mounted(path).is_some_and(|(_, node)| node.is_some())
    }

    /// Returns the paths of the files that the image is known to add to its base OS, in order.
    pub fn image_paths(self) -> Vec<&'a str> {
        let image = &self.container.set.image_context.image;
        let described = image.files.iter().map(|(path, _)| path);
        let built = image.built.iter().flat_map(|built| built.files.iter());
        let built = built.filter(|(_, node)| is_file(node)).map(|(path, _)| path);
        described.chain(built).map(Str::as_str).collect()
    }

    /// Returns the paths of the files that the container has written outside its volumes, newest first.
    pub fn written_paths(self) -> Vec<&'a str> {
        // The layer starts with the files of a built image, which are older than the container.
        newest_paths(&self.container.files, "", |node| is_file(node) && node.time >= self.started())
    }

    /// Returns what is at a path in a volume or the writable layer, leaving out the image's files.
    pub(crate) fn file(self, path: &str) -> Option<&'a Node> {
        let node = match self.mounted(path) {
            Some((_, node)) => node,
            None => self.container.files.get(path.trim_start_matches('/')),
        };
        node.filter(|node| node.kind != files::Kind::Gone)
    }

    /// Iterates over the files in the volumes and the writable layer that were written after `time`.
    /// A path starts at its volume.
    pub(crate) fn written_after(self, time: Instant) -> impl Iterator<Item = (&'a Str, &'a Node)> {
        let mounts = self.container.set.mounts.iter();
        let volumes = mounts.filter_map(move |mount| self.volume(mount.volume));
        let files = self.container.files.iter().chain(volumes.flat_map(|tree| tree.iter()));
        files.filter(move |(_, node)| node.time > time)
    }

    /// Returns whether the container's user can create files in a directory of a mounted volume.
    pub fn can_write_in(self, directory: &str) -> bool {
        let is_writable = |node: &Node| node.is_dir() && self.container.set.user.may(node, WRITE);
        self.mounted(directory)
            .is_some_and(|(mount, node)| !mount.read_only && node.is_none_or(is_writable))
    }

    /// Returns whether the image has a program, such as `sh`.
    pub fn has_program(self, name: &str) -> bool {
        let settings = &self.container.set;
        let context = &settings.image_context;
        context.image.shell && !runtime::rootfs::at(settings.system).lacks(context, name)
    }

    /// Returns whether [`STOP_COMMAND`] ends the container, by trying it on a copy. PID 1 ignores a
    /// signal that it has no handler for. Returns `None` for guest code, which is too costly to try.
    pub fn stops_on_sigterm(self) -> Option<bool> {
        if self.container.runs_code() {
            return None;
        }

        let mut volumes: Vec<Arc<Tree>> =
            (0..self.sandbox.volumes.len()).filter_map(|at| self.volume(at).cloned()).collect();
        let mut host = Host {
            now: self.now,
            rng: &mut Rng::new(0),
            volumes: &mut volumes,
            pod: &self.sandbox.name,
            hostname: &self.sandbox.hostname,
            ip: self.sandbox.ip,
            pod_cidr: self.machine.pod_cidr().filter(|_| !self.sandbox.host_network),
            calls: &mut Vec::new(),
            next_call: &mut 0,
            compat: self.machine.compat,
            sockets: &mut Default::default(),
            quota: &mut self.machine.quota.clone(),
            streams: &mut Default::default(),
            free: self.machine.free,
            cpu_level: None,
            assumed: &mut Vec::new(),
            taken: &[],
            surroundings: Default::default(),
        };

        let mut copy = self.container.clone();
        let io = ExecIo { stdin: false, tty: false, is_unattended: false };
        copy.exec(&STOP_COMMAND.map(Str::from), u32::MAX, io, Default::default(), &mut host);
        for _ in 0..STOP_STEPS_MAX {
            let Some(wake) = copy.wake.filter(|wake| *wake <= self.now + STOP_WITHIN) else {
                break;
            };
            host.now = host.now.max(wake);
            copy.run(&mut host);
        }
        Some(!copy.running())
    }

    /// Returns the innermost mount that contains a path, and what is at that path.
    fn mounted(self, path: &str) -> Option<(&'a Mount, Option<&'a Node>)> {
        let containing = self.container.set.mounts.iter().filter_map(|mount| {
            let rest = path.strip_prefix(mount.path.as_str())?;
            (rest.is_empty() || rest.starts_with('/')).then_some((mount, rest))
        });
        let (mount, rest) = containing.max_by_key(|(mount, _)| mount.path.len())?;

        let inner = files::clean(&format!("/{}{rest}", mount.sub_path));
        Some((mount, self.volume(mount.volume)?.get(inner.trim_start_matches('/'))))
    }

    fn volume(self, index: usize) -> Option<&'a Arc<Tree>> {
        let disk = self.sandbox.disks.get(index).and_then(|name| self.machine.disk(name));
        disk.or(self.sandbox.volumes.get(index))
    }
}

/// Returns the host name of the registry that an image is pulled from, unless its name is invalid.
pub fn registry_of(image: &str) -> Option<Str> {
    Some(runtime::Reference::parse(image).ok()?.registry)
}

fn is_file(node: &Node) -> bool {
    !node.is_dir() && node.kind != files::Kind::Gone
}

/// Returns the entries of a volume's top directory, or `None` if no Pod has used the volume. `node`
/// is the node to look on if the volume is a directory of its host.
pub fn files_on(
    cluster: &Cluster,
    volume: &PersistentVolume,
    node: &str,
) -> Option<Vec<DiskEntry>> {
    let (tree, prefix) = tree_of(cluster, volume, node)?;
    Some(entries(tree, &prefix))
}

/// Returns the text of a file, whose path starts at the top of a volume. `node` is as for
/// [`files_on`].
pub fn text_on<'a>(
    cluster: &'a Cluster,
    volume: &PersistentVolume,
    node: &str,
    path: &str,
) -> Option<&'a Str> {
    let (tree, prefix) = tree_of(cluster, volume, node)?;
    let file = tree.get(format!("{prefix}{path}").as_str())?;
    if is_file(file) { file.text() } else { None }
}

/// Returns the tree that has a volume's files, and the start of their paths in it.
fn tree_of<'a>(
    cluster: &'a Cluster,
    volume: &PersistentVolume,
    node: &str,
) -> Option<(&'a Tree, String)> {
    if let Some(tree) = cluster.disk(&runtime::machine::disk_of(volume)) {
        return Some((tree, String::new()));
    }

    let host_path = volume.spec.host_path.as_ref().map(|source| &source.path);
    let directory = host_path.or(volume.spec.local.as_ref().map(|source| &source.path))?;
    let directory = directory.trim_matches('/');
    let tree: &Tree = cluster.kubelet(node)?.runtime().disk(HOST)?;
    tree.contains_key(directory).then(|| (tree, format!("{directory}/")))
}

/// Returns the files that a volume's Pods can't see. Without node affinity, a `hostPath` volume is
/// a separate directory on each node, and nothing keeps its Pods where their files are.
pub fn files_left_behind(cluster: &Cluster, volume: &PersistentVolume) -> Option<LeftBehind> {
    let host_path = volume.spec.host_path.as_ref()?;
    let claim = volume.spec.claim_ref.as_ref()?;
    if volume.spec.node_affinity.is_some() || volume.status.phase != "Bound" {
        return None;
    }

    let mounts_claim = |pod: &&Pod| {
        let mut claims =
            pod.spec.volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref());
        !pod.spec.node_name.is_empty()
            && pod.metadata.deletion_timestamp.is_none()
            && claims.any(|it| it.claim_name == claim.name)
    };
    let pods = list(cluster, Pod::INFO, &claim.namespace);
    let users: Vec<&Pod> = pods.iter().filter_map(Object::get).filter(mounts_claim).collect();

    // If several volumes name the directory, its files may be another one's.
    let volumes = list(cluster, PersistentVolume::INFO, "");
    let paths =
        volumes.iter().filter_map(|it| it.get::<PersistentVolume>()?.spec.host_path.as_ref());
    if users.is_empty() || paths.filter(|other| other.path == host_path.path).count() > 1 {
        return None;
    }

    let created = instant(volume.metadata.creation_timestamp);
    for node in list(cluster, v1::Node::INFO, "").iter().map(Object::name) {
        let mut entries = files_on(cluster, volume, node).unwrap_or_default();
        // Older files belong to the node itself.
        entries.retain(|entry| entry.modified > created);
        if !entries.is_empty() && users.iter().all(|pod| pod.spec.node_name != *node) {
            return Some(LeftBehind { node: node.clone(), entries });
        }
    }
    None
}

fn entries(tree: &Tree, prefix: &str) -> Vec<DiskEntry> {
    let top = files::below(tree, prefix).filter(|(name, node)| {
        !name.is_empty() && !name.contains('/') && node.kind != files::Kind::Gone
    });
    let entry = |(name, node): (&str, &Node)| DiskEntry {
        name: name.into(),
        is_directory: node.is_dir(),
        modified: node.time,
    };
    top.map(entry).collect()
}
