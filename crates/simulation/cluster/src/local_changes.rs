//! Finds out whether a command changed anything that the API server doesn't store.
//!
//! This decides whether a command that is typed in the past needs a new branch. It asks whether
//! discarding the command would lose anything, so the terminal's own files, shell and Docker count,
//! and a command that leaves everything as it was doesn't. That takes a second run of the cluster.
//! [`Cluster::effects`] answers the narrower question of whether a command acted on the cluster.
//!
//! What a program in a container keeps only in its memory isn't compared.

use std::borrow::Cow;
use std::sync::Arc;

use api::Key;
use base::{Instant, Str};
use runtime::machine::HOST;
use runtime::{Machine, Sandbox};
use shell::files::{Node, Tree};

use crate::{Cluster, Command};

impl Cluster {
    /// Returns whether the command line that has run since `before` changed the user's machine, a
    /// node or a container's files.
    ///
    /// Other programs may have run meanwhile, so `before` first catches up without the command.
    /// That consumes both clusters.
    pub fn has_local_changes(mut self, mut before: Cluster) -> bool {
        before.run_until(before.now());
        for entry in &self.log()[before.log().len()..] {
            // The host provides these for the command to read.
            if matches!(entry.command, Command::File { .. } | Command::Download { .. }) {
                before.command(entry.command.clone());
            }
        }
        before.command(Command::Terminal("true".into()));
        before.run_until(self.now());

        self.run_until(self.now());
        !is_same(&self, &before)
    }
}

fn is_same(a: &Cluster, b: &Cluster) -> bool {
    let [containers, other_containers] = [a, b].map(|cluster| {
        cluster.workstation.docker.iter().flat_map(|engine| engine.containers.machine.pods())
    });
    let is_same_node = |node: &str| {
        let kubelets = a.kubelet(node).zip(b.kubelet(node));
        a.has_power(node) == b.has_power(node)
            && kubelets.is_none_or(|(a, b)| is_same_runtime(a.runtime(), b.runtime()))
    };

    a.workstation.has_same_contents(&b.workstation)
        && are_same_pods(containers.map(|(_, pod)| pod), other_containers.map(|(_, pod)| pod))
        && a.pushed_images().manifests.keys().eq(b.pushed_images().manifests.keys())
        && a.nodes.names().eq(b.nodes.names())
        && a.nodes.names().all(|node| is_same_node(node))
}

fn is_same_runtime(a: &Machine, b: &Machine) -> bool {
    let [pods, other_pods] = [a, b].map(|machine| machine.pods().map(|(_, pod)| pod));
    a.disk(HOST) == b.disk(HOST)
        && a.images.keys().eq(b.images.keys())
        && are_same_pods(pods, other_pods)
}

fn are_same_pods<'a>(
    mut pods: impl Iterator<Item = &'a Sandbox>,
    mut others: impl Iterator<Item = &'a Sandbox>,
) -> bool {
    pods.all(|pod| {
        others.next().is_some_and(|other| PodContents::of(pod) == PodContents::of(other))
    }) && others.next().is_none()
}

/// What a command can change in a Pod, by container.
#[derive(PartialEq)]
pub(crate) struct PodContents<'a>(Vec<Option<ContainerContents<'a>>>);

#[derive(PartialEq)]
struct ContainerContents<'a> {
    started: Instant,
    is_running: bool,
    signal_count: usize,
    files: WritableLayer<'a>,
    volumes: Vec<Arc<Tree>>,
}

/// A container's files. Two layers are equal if the same files have been [`written`] to them.
struct WritableLayer<'a>(Cow<'a, Tree>);

impl PartialEq for WritableLayer<'_> {
    fn eq(&self, other: &Self) -> bool {
        written(&self.0).eq(written(&other.0))
    }
}

impl<'a> PodContents<'a> {
    /// Returns the contents of a Pod that runs on a machine.
    pub fn find(machine: &'a Machine, key: &Key) -> Option<PodContents<'a>> {
        let mut pods = machine.pods().map(|(_, pod)| pod);
        pods.find(|pod| pod.ready && pod.name == key.name && pod.namespace == key.namespace)
            .map(PodContents::of)
    }

    /// Copies the files, to compare the Pod with them later.
    pub fn into_owned(self) -> PodContents<'static> {
        let containers = self.0.into_iter().map(|container| {
            let ContainerContents { started, is_running, signal_count, files, volumes } =
                container?;
            let files = WritableLayer(Cow::Owned(files.0.into_owned()));
            Some(ContainerContents { started, is_running, signal_count, files, volumes })
        });
        PodContents(containers.collect())
    }

    fn of(pod: &'a Sandbox) -> PodContents<'a> {
        let contents = pod.slots.iter().map(|slot| {
            let container = slot.current.as_ref()?;

            // A read-only volume changes too, because the first command in a Pod gets its tokens issued.
            let writable = container.set.mounts.iter().filter(|mount| !mount.read_only);
            let volumes = writable.filter_map(|mount| pod.volumes.get(mount.volume).cloned());
            Some(ContainerContents {
                started: container.started,
                is_running: container.running(),
                signal_count: container.signal_count,
                files: WritableLayer(Cow::Borrowed(&container.files)),
                volumes: volumes.collect(),
            })
        });
        PodContents(contents.collect())
    }
}

/// Iterates over a container's writable layer, without the files that its first command gets.
fn written(files: &Tree) -> impl Iterator<Item = (&Str, &Node)> {
    files.iter().filter(|(path, node)| {
        node.time != Instant(0) || !matches!(path.as_str(), "etc/hosts" | "etc/resolv.conf")
    })
}
