//! Connects a node's containers to the cluster: their guest code, which keeps serving while the
//! kubelet is stopped or restarts, and their disks.

use std::sync::Arc;

use api::Kind as _;
use api::core::v1::{PersistentVolume, ServiceAccount};
use api::wire::{Change, WatchEvent};
use client::Input;
use controller_manager::local_path_provisioner::reclaimed_directory;
use controller_manager::volume_binder::awaits_recycling;
use network::Segment;
use runtime::Machine;
use runtime::machine::disk_of;
use shell::report::ErrorReport;
use terminal::workstation;

use crate::process::{Body, Pid};
use crate::traffic::Socket;
use crate::{Cluster, ComponentKind};

impl Cluster {
    /// Delivers a segment to the container that owns a socket.
    pub(crate) fn deliver_segment(&mut self, socket: Socket, segment: &Segment) {
        if socket.pid == crate::workstation::access::TERMINAL_PID {
            return workstation::deliver_to_programs(self, &|programs| {
                programs.received(socket.id, segment)
            });
        }

        let now = self.now;
        self.run_containers(socket.pid, &|machine| machine.received(socket.id, segment, now));
    }

    /// Handles an input for a kubelet that has stopped or restarted, if it concerns its containers.
    pub(crate) fn input_without_kubelet(&mut self, pid: Pid, input: &Input) {
        let now = self.now;
        match input {
            Input::Wake => self.run_containers(pid, &|_| {}),
            Input::Called(id, trace) => self.run_containers(pid, &|machine| {
                machine.called(*id, trace, now);
            }),
            _ => {}
        }
    }

    /// Returns the latest errors that commands in Pods and in Docker's containers have reported.
    ///
    /// As in Kubernetes, the streams of `exec` and `attach` carry only their text.
    pub fn container_errors(&self) -> Vec<ErrorReport> {
        let nodes = self.processes.iter().filter_map(|process| match &process.body {
            Body::Kubelet(kubelet) => Some(kubelet.runtime()),
            _ => None,
        });
        let docker = self.workstation.docker.as_ref().map(|engine| &engine.containers.machine);
        nodes.chain(docker).flat_map(|machine| machine.streams.errors()).cloned().collect()
    }

    /// Returns whether a process is the kubelet of a powered-on node that has run guest code.
    pub(crate) fn hosts_code(&self, pid: Pid) -> bool {
        let process = &self.processes[pid];
        matches!(&process.body, Body::Kubelet(kubelet) if kubelet.runtime().has_run_code())
            && self.has_power(&process.node)
    }

    /// Calls `act` with the runtime of a node that hosts code, and sends what its containers wrote.
    fn run_containers(&mut self, pid: Pid, act: &dyn Fn(&mut Machine)) {
        if pid == crate::local_engine::PID {
            return workstation::run_containers(self, act);
        }
        if !self.hosts_code(pid) {
            return;
        }
        let process = &mut self.processes[pid];
        let Body::Kubelet(kubelet) = &mut process.body else { return };
        kubelet.share_disks(&mut self.disks);
        kubelet.share_quota(&mut self.quota);
        let machine = kubelet.containers_at(self.now);
        act(machine);

        if process.running {
            let epoch = process.epoch;
            return self.input(pid, epoch, Input::Wake);
        }

        let calls = std::mem::take(&mut machine.outgoing);
        let wake_time = machine.next_wake();
        self.schedule_calls(pid, calls);
        self.sync_disks(pid);
        self.wake_at(pid, wake_time);
    }

    /// Returns the contents of a disk that any node can attach, or `None` if no Pod has used it.
    pub fn disk(&self, name: &str) -> Option<&shell::files::Tree> {
        self.disks.get(name).map(|tree| &**tree)
    }

    /// Returns the total size of a PersistentVolume's files in bytes, or `None` if no Pod has used it.
    pub fn stored_on(&self, name: &str) -> Option<u64> {
        let object = self.server.get(PersistentVolume::INFO, "", name)?;
        let volume = object.get::<PersistentVolume>()?;
        let Some(content) = self.disks.get(&disk_of(volume)) else {
            return self.stored_on_node(volume);
        };

        let files = content.values().filter(|node| node.text().is_some());
        Some(files.map(|file| file.size()).sum())
    }

    /// Returns the total size of the files in a local provisioner's volume.
    fn stored_on_node(&self, volume: &PersistentVolume) -> Option<u64> {
        let node = volume.metadata.annotations.get("local.path.provisioner/selected-node")?;
        let Body::Kubelet(kubelet) = &self.process(ComponentKind::Kubelet, node)?.body else {
            return None;
        };

        let tree = kubelet.runtime().disk(runtime::machine::HOST)?;
        let directory = volume.spec.host_path.as_ref()?.path.trim_matches('/');
        let prefix = format!("{directory}/");
        let files = shell::files::below(tree, &prefix).filter(|(_, node)| node.text().is_some());
        tree.contains_key(directory).then(|| files.map(|(_, file)| file.size()).sum())
    }

    /// Does on the nodes what helper Pods and CSI node plugins do after a PersistentVolume has changed.
    pub(crate) fn update_volume_on_nodes(&mut self, event: &WatchEvent) {
        let Some(volume) = event.object.get::<PersistentVolume>() else { return };
        self.remove_reclaimed_files(volume, event.change);

        let may_have_grown = event.change == Change::Modified && volume.spec.csi.is_some();
        if may_have_grown && self.disks.contains_key(&disk_of(volume)) {
            for process in self.processes.iter_mut() {
                if let Body::Kubelet(kubelet) = &mut process.body {
                    kubelet.expand_file_system(&event.object);
                }
            }
        }
    }

    /// Removes the files of a volume that is recycled, or that the local provisioner has deleted.
    fn remove_reclaimed_files(&mut self, volume: &PersistentVolume, change: Change) {
        if !self.config.compat.has(compat::Change::VolumeReclaim) {
            return;
        }

        if awaits_recycling(volume) {
            self.scrub(volume);
        } else if change == Change::Deleted
            && let Some((node, directory)) = reclaimed_directory(volume)
            && let Some(pid) = self.nodes.pid(node)
        {
            self.processes.with_kubelet(pid, |kubelet| kubelet.remove_host_directory(directory));
        }
    }

    #[cold]
    fn scrub(&mut self, volume: &PersistentVolume) {
        if let Some(source) = &volume.spec.host_path {
            for process in self.processes.iter_mut() {
                if let Body::Kubelet(kubelet) = &mut process.body {
                    kubelet.empty_host_directory(&source.path);
                }
            }
        } else if volume.spec.nfs.is_some()
            && let Some(files) = self.disks.get_mut(&disk_of(volume))
        {
            Arc::make_mut(files).retain(|path, _| path.is_empty());
        }
    }

    /// Syncs a node's disks with the cluster's, and supplies the ServiceAccount UIDs that it needs.
    pub(crate) fn sync_disks(&mut self, pid: Pid) {
        let Body::Kubelet(kubelet) = &mut self.processes[pid].body else { return };
        for key in kubelet.take_missing_accounts() {
            let account = self.server.get(ServiceAccount::INFO, &key.namespace, &key.name);
            if let Some(account) = account {
                kubelet.set_account_uid(key, account.meta().uid.clone());
            }
        }
        kubelet.share_disks(&mut self.disks);
        kubelet.share_quota(&mut self.quota);
    }
}
