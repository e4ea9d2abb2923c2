//! Creates, stops and removes Pod sandboxes, with their IP addresses and volumes.

use std::sync::Arc;

use base::{Instant, Str};

use super::{HOST, LifecycleEvent, Machine, PodEvent, PodIpChange, share};
use crate::container::Sandbox;

impl Machine {
    /// Creates a sandbox, or replaces the Pod's stopped one. Returns `false` if no IP address is
    /// available.
    pub fn create_sandbox(&mut self, uid: &Str, mut sandbox: Sandbox, now: Instant) -> bool {
        if sandbox.host_network {
            sandbox.ip = Some(self.node_ip);
            self.host_pods.insert(uid.clone());
        } else {
            let Some(ip) = self.pool.as_mut().and_then(|pool| pool.allocate(now)) else {
                return false;
            };
            sandbox.ip = Some(ip);
            self.by_ip.insert(ip, uid.clone());
            let pod = Some((sandbox.namespace.clone(), sandbox.name.clone()));
            self.changes.push(PodIpChange { ip, pod });
        }

        self.attach_volumes(&mut sandbox);
        sandbox.ready = true;
        sandbox.created = now;
        sandbox.shim_pid = self.reserve_pids();

        if let Some(old) = self.pods.remove(uid) {
            sandbox.slots = old.slots;
            sandbox.volumes = old.volumes;
            sandbox.tokens = old.tokens;
            sandbox.attempt = old.attempt + 1;
        }
        self.pods.insert(uid.clone(), sandbox);
        true
    }

    /// Interns a new sandbox's ephemeral volumes, and hands the others to their disks.
    fn attach_volumes(&mut self, sandbox: &mut Sandbox) {
        for (disk, volume) in sandbox.disks.iter().zip(&mut sandbox.volumes) {
            let mut contents = std::mem::take(volume);
            if disk.is_empty() {
                *volume = share(&mut self.shared.volumes, contents);
                continue;
            }

            if disk == HOST && !self.kernel_changes.is_empty() {
                Arc::make_mut(&mut contents).extend(self.kernel_changes.clone());
            }

            // All Pods that mount a disk share its contents, which move with it between nodes.
            self.disks.entry(disk.clone()).or_insert(contents);
            if !disk.starts_with(HOST)
                && self.cluster_disks.iter().all(|(attached, _)| attached != disk)
            {
                self.cluster_disks.push((disk.clone(), None));
            }
        }
    }

    /// Stops a sandbox and releases its IP address. Its terminated containers are kept.
    pub fn stop_sandbox(&mut self, uid: &str, now: Instant) {
        let Some(sandbox) = self.pods.get_mut(uid) else { return };
        if !sandbox.ready {
            return;
        }
        sandbox.ready = false;
        let pod = (sandbox.namespace.clone(), sandbox.name.clone());
        self.moments.push(PodEvent { at: now, pod, what: LifecycleEvent::Gone });
        self.host_pods.remove(uid);
        if let Some(ip) = sandbox.ip.take()
            && !sandbox.host_network
        {
            self.by_ip.remove(&ip);
            self.changes.push(PodIpChange { ip, pod: None });
            if let Some(pool) = &mut self.pool {
                pool.release(ip, now);
            }
        }
    }

    /// Removes a Pod's sandbox and containers.
    pub fn remove_pod(&mut self, uid: &str, now: Instant) {
        self.stop_sandbox(uid, now);
        let Some(sandbox) = self.pods.remove(uid) else { return };
        self.unmounted |= sandbox.disks.iter().any(|disk| !disk.is_empty());
        for (index, slot) in sandbox.slots.iter().enumerate() {
            self.reset_sockets(uid, index);
            if let Some(container) = &slot.current {
                self.quota.release(container.code_usage());
            }
            if let Some(at) = slot.current.as_ref().and_then(|c| c.wake) {
                self.timers.remove(&(at, uid.into(), index));
            }
        }
    }
}
