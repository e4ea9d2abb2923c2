//! The files of a node that follow from its state: the Pods' logs and cgroups, what images, containers
//! and `emptyDir` volumes take of the disk, and the files in `/proc` that describe the machine.
//!
//! They are written only while a login or a container that mounts them runs a command.
//!
//! Known deviations:
//! - A change to one of them has no effect. After a login or `chroot`, it fails with an error that says so.
//! - A log has only its most recent lines, all marked as `stdout`, and is never rotated.
//! - An image and a container's writable layer are each one file, which has only a size.
//! - Of a Pod's volumes, only the `emptyDir` volumes on the disk are in `/var/lib/kubelet/pods`.
//! - A container that mounts the log of a control plane component sees only a note.

use std::sync::Arc;

use base::{Instant, Str};
use shell::files::{Kind, Node, Tree, below, size};

use super::Machine;
use super::disks::HOST;
use crate::cgroup;
use crate::container::Settings;
use crate::log::{Log, LogOptions};
use crate::rootfs::{KERNEL_VERSION, cpu_info};

const LOG_LINKS: &str = "var/log/containers/";
const LOGS: &str = "var/log/pods/";
const CONTAINERD: &str = "var/lib/containerd/io.containerd.";
const POD_VOLUMES: &str = "var/lib/kubelet/pods/";
const PROC: &str = "proc/";
const PROC_FILES: [&str; 6] = ["cpuinfo", "loadavg", "meminfo", "swaps", "uptime", "version"];

/// The number of files above which a volume is shown as one file with their size.
const VOLUME_FILES_MAX: usize = 500;
const COMPONENT_NOTE: &str = "orrery: this component's log isn't simulated in a Pod's volume. \
    Read it with `kubectl logs`, with `crictl logs` or after `ssh`.";

/// Returns a log with the lines that its component has written outside of the container.
type CompleteLog<'a> = &'a dyn Fn(&Log) -> Log;

/// Returns whether the file with this key in a node's filesystem follows from the node's state.
pub fn is_derived(key: &str) -> bool {
    if let Some(name) = key.strip_prefix(PROC) {
        return PROC_FILES.contains(&name) || name.starts_with(|c: char| c.is_ascii_digit());
    }
    let directories = [LOGS, CONTAINERD, POD_VOLUMES, cgroup::PODS_DIRECTORY];
    directories.iter().any(|directory| key.starts_with(directory))
        || key.starts_with(LOG_LINKS) && key.ends_with(".log")
}

impl Machine {
    /// Brings all derived files up to date in a copy of the filesystem of a node with this capacity.
    #[cold]
    pub fn write_derived_files(
        &self,
        disk: &mut Arc<Tree>,
        capacity: (i64, i64),
        complete_log: CompleteLog<'_>,
        now: Instant,
    ) {
        replace_files(disk, &[LOG_LINKS, LOGS], self.completed_log_files(complete_log, now), now);
        replace_files(disk, &[CONTAINERD, POD_VOLUMES], self.storage_files(), now);
        replace_files(disk, &[PROC], self.proc_files(capacity, now), now);
        self.write_cgroups(disk, now);
    }

    /// Like [`Machine::write_mounted_files`], for a container that exists.
    pub(super) fn update_mounted_files(&mut self, uid: &str, index: usize, now: Instant) {
        let container =
            self.container(uid, index).filter(|container| !container.set.mounts.is_empty());
        if let Some(settings) = container.map(|container| container.set.clone()) {
            self.write_mounted_files(&settings, uid, now);
        }
    }

    /// Brings the files up to date that a container of Pod `uid` with these settings can see.
    pub(super) fn write_mounted_files(&mut self, reader: &Settings, uid: &str, now: Instant) {
        let Some(sandbox) = self.pods.get(uid) else { return };
        let mut host_paths = Vec::new();
        for mount in &reader.mounts {
            if sandbox.disks.get(mount.volume).is_some_and(|disk| disk == HOST) {
                host_paths.push(mount.sub_path.as_str());
            }
        }
        if host_paths.is_empty() {
            return;
        }

        let Some(mut disk) = self.disks.remove(HOST) else { return };
        let shows = |directories: &[&str]| host_paths.iter().any(|it| overlaps(it, directories));
        if shows(&[LOG_LINKS, LOGS]) {
            replace_files(&mut disk, &[LOG_LINKS, LOGS], self.log_files(now), now);
        }
        if shows(&[CONTAINERD, POD_VOLUMES]) {
            replace_files(&mut disk, &[CONTAINERD, POD_VOLUMES], self.storage_files(), now);
        }
        if shows(&[PROC]) {
            replace_files(&mut disk, &[PROC], self.proc_files(reader.node, now), now);
        }
        if shows(&[cgroup::PODS_DIRECTORY]) {
            self.write_cgroups(&mut disk, now);
        }
        self.disks.insert(HOST.into(), disk);
    }

    /// Brings the Pods' cgroups up to date in a copy of the node's filesystem.
    #[cold]
    pub fn write_cgroups(&self, disk: &mut Arc<Tree>, now: Instant) {
        let mut files = Tree::new();
        for (uid, sandbox) in self.pods().filter(|(_, sandbox)| sandbox.ready) {
            cgroup::add_pod(uid, sandbox, now, &mut files);
        }
        replace_files(disk, &[cgroup::PODS_DIRECTORY], files, now);
    }

    /// Returns the containers' log files and the links to them, by their paths on the node.
    pub fn log_files(&self, now: Instant) -> Tree {
        let with_note = |log: &Log| {
            let note = log.component.iter().map(|run| (run.started, Str::from(COMPONENT_NOTE)));
            log.merged(note.collect())
        };
        self.completed_log_files(&with_note, now)
    }

    #[cold]
    fn completed_log_files(&self, complete_log: CompleteLog<'_>, now: Instant) -> Tree {
        let mut files = Tree::new();
        for (uid, sandbox) in self.pods() {
            let (namespace, pod) = (&sandbox.namespace, &sandbox.name);
            for slot in &sandbox.slots {
                let Some(current) = &slot.current else { continue };
                let name = &current.set.image_context.container;

                let mut add = |id: &str, attempt: i32, log: &Log| {
                    let id = id.trim_start_matches("containerd://");
                    let path = format!("{LOGS}{namespace}_{pod}_{uid}/{name}/{attempt}.log");
                    let link = format!("{LOG_LINKS}{pod}_{namespace}_{name}-{id}.log");
                    let target = Kind::Link(format!("/{path}").into());
                    files.insert(link.into(), Node::new(target, 0o777));

                    let completed = log.component.is_some().then(|| complete_log(log));
                    files.insert(path.into(), cri_log(completed.as_ref().unwrap_or(log), now));
                };
                if let Some(previous) = &slot.previous {
                    add(&previous.id, current.attempt - 1, &previous.log);
                }
                add(&current.id, current.attempt, &current.log);
            }
        }
        files
    }

    /// Returns the files that account for the images, the writable layers and the `emptyDir` volumes.
    #[cold]
    fn storage_files(&self) -> Tree {
        let mut files = Tree::new();
        for image in self.images.values() {
            let digest = image.id.rsplit(':').next().unwrap_or_default();
            let path = format!("{CONTAINERD}content.v1.content/blobs/sha256/{digest}");

            // Two names of one image both count against the disk.
            let blob = files.entry(path.into()).or_insert(sized_file(0));
            *blob = sized_file(blob.size() + image.size as u64);
        }

        for (uid, sandbox) in self.pods().filter(|(_, sandbox)| sandbox.ready) {
            for container in sandbox.running_containers() {
                let id = container.id.trim_start_matches("containerd://");
                let path = format!("{CONTAINERD}snapshotter.v1.overlayfs/snapshots/{id}");
                files.insert(path.into(), sized_file(container.layer_bytes()));
            }

            files.insert(format!("{POD_VOLUMES}{uid}").into(), Node::new(Kind::Dir, 0o750));
            for (volume, tree) in sandbox.empty_dirs() {
                let root =
                    format!("{POD_VOLUMES}{uid}/volumes/kubernetes.io~empty-dir/{}", volume.name);
                if tree.len() > VOLUME_FILES_MAX {
                    let path = format!("{root}/too-many-files-to-simulate-here");
                    files.insert(path.into(), sized_file(size(tree)));
                    continue;
                }
                for (key, node) in tree {
                    let path = format!("{root}/{key}");
                    files.insert(path.trim_end_matches('/').into(), node.clone());
                }
            }
        }
        files
    }

    /// Returns [`PROC_FILES`] for a node with this many millicores and bytes of memory.
    #[cold]
    fn proc_files(&self, capacity: (i64, i64), now: Instant) -> Tree {
        let (millicores, memory_bytes) = capacity;
        let total = memory_bytes / 1_024;
        let available = (memory_bytes - self.memory_used(memory_bytes)).max(0) / 1_024;
        let load = self.cpu_used(now) as f64 / 1_000.0;
        let uptime = now.since(self.booted()).as_secs_f64();

        let mut memory = String::new();
        for (field, kibibytes) in [
            ("MemTotal:", total),
            ("MemFree:", available),
            ("MemAvailable:", available),
            ("Cached:", 0),
            ("SwapTotal:", 0),
            ("SwapFree:", 0),
        ] {
            memory += &format!("{field:<15} {kibibytes:>8} kB\n");
        }

        let texts = [
            cpu_info(millicores),
            format!("{load:.2} {load:.2} {load:.2}\n"),
            memory,
            "Filename\tType\tSize\tUsed\tPriority\n".into(),
            format!("{uptime:.2} {uptime:.2}\n"),
            KERNEL_VERSION.into(),
        ];
        let mut files = Tree::new();
        for (name, text) in PROC_FILES.iter().zip(texts) {
            files.insert(format!("{PROC}{name}").into(), Node { mode: 0o444, ..Node::file(text) });
        }
        files
    }
}

/// Replaces the derived files whose keys begin with one of `starts`.
#[cold]
fn replace_files(disk: &mut Arc<Tree>, starts: &[&str], files: Tree, now: Instant) {
    let mut stale = Vec::new();
    for start in starts {
        let keys = below(disk, start).map(|(rest, _)| format!("{start}{rest}"));
        stale.extend(keys.filter(|key| is_derived(key) && !files.contains_key(key.as_str())));
    }

    // Snapshots share the disk, so it's copied only for a real change.
    for key in stale {
        Arc::make_mut(disk).remove(key.as_str());
    }
    for (key, node) in files {
        if disk.get(&key).is_none_or(|old| old.kind != node.kind) {
            let time = if node.time == Instant(0) { now } else { node.time };
            Arc::make_mut(disk).insert(key, Node { time, ..node });
        }
    }
}

/// Returns whether a host path contains one of the directories, or is inside one.
fn overlaps(host_path: &str, directories: &[&str]) -> bool {
    let path = format!("{}/", host_path.trim_matches('/'));
    let overlaps = |directory: &&str| directory.starts_with(&path) || path.starts_with(directory);
    path == "/" || directories.iter().any(overlaps)
}

/// Returns a file that has only a size.
fn sized_file(bytes: u64) -> Node {
    Node::new(Kind::File(Str::new(), bytes), 0o444)
}

/// Returns a log as a file in the format of the Container Runtime Interface.
fn cri_log(log: &Log, now: Instant) -> Node {
    let options = LogOptions { timestamps: true, until: Some(now), ..LogOptions::default() };
    let text = log.text(&options);
    let text: String =
        text.lines().map(|line| line.replacen(' ', " stdout F ", 1) + "\n").collect();

    // The lines that the log has dropped still take disk space.
    let dropped_bytes = log.size().saturating_sub(text.len() as u64);
    Node::new(Kind::File(text.into(), dropped_bytes), 0o640)
}
