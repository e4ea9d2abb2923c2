//! Skips the API requests with which idle nodes renew their Leases.
//!
//! A skipped renewal keeps everything that the rest of the run depends on: its timing, its random
//! draws, its revision, its place in the trace, and the heartbeat that the node lifecycle controller
//! sees. But no object is built, validated, stored or sent. Before anything can read the Lease, the
//! node *resumes*: its last renewal is stored, and a message in flight becomes a real one.
//!
//! Known deviations:
//! - etcd's history has only the last of a Lease's skipped versions. A watch or read from an earlier
//!   revision misses the others.

use std::sync::Arc;

use api::coordination::v1::Lease;
use api::object::{Key, Kind as _, Object};
use api::wire::{Answer, Cause, Trigger};
use apiserver::ledger::WriteRecord;
use base::{Duration, Instant, lit};
use client::{Component as _, Input};
use sim::Ticket;

use crate::engine::Event;
use crate::process::Activity;
use crate::watches::Route;
use crate::{Body, Cluster, Pid};

/// Skipping pays off only from a node's second renewal.
const SPAN_MIN: Duration = Duration::secs(11);
/// The time without skipping after an API request or a fault, in which controllers react to it.
const PAUSE: Duration = Duration::secs(2);

/// The nodes whose renewals are being skipped.
#[derive(Clone, Default)]
pub(crate) struct SkippedRenewals {
    /// Indexed by the kubelet's process. Empty if no node is skipping.
    nodes: Vec<Option<IdleNode>>,
    /// The controller managers that watch Leases, each with the index of its watch.
    watchers: Vec<(Pid, usize)>,
    paused_until: Instant,
    total: u64,
}

#[derive(Clone)]
struct IdleNode {
    /// The Lease as it is stored.
    lease: Arc<Lease>,
    key: Key,
    /// When the latest renewal was sent.
    sent: Instant,
    /// When the next one is due.
    next: Instant,
    /// The latest renewal's request or response, while it's in flight.
    message: Option<Ticket>,
    accepted: Option<Accepted>,
}

/// The latest renewal that reached the API server.
#[derive(Clone, Copy)]
struct Accepted {
    sent: Instant,
    revision: i64,
    /// The number of renewals since the stored one, including this one.
    count: i64,
}

/// A skipped renewal on its way to a controller manager.
#[derive(Clone, Copy)]
pub(crate) struct Heartbeat {
    kubelet: Pid,
    watch: usize,
    sent: Instant,
}

impl Cluster {
    /// Returns the number of Lease renewals that were skipped.
    pub fn renewals_skipped(&self) -> u64 {
        self.renewals.total
    }

    /// Brings the Leases up to date after [`Cluster::skip_before`].
    pub fn finish_skipping(&mut self) {
        for pid in 0..self.renewals.nodes.len() {
            self.resume_renewals(pid);
        }
        self.renewals.nodes.clear();
    }

    /// Call this before anything reads or changes a node's Lease, or affects how it's renewed.
    pub(crate) fn pause_skipping(&mut self) {
        self.finish_skipping();
        self.renewals.paused_until = self.now + PAUSE;
    }

    /// Resumes a process's renewals if its next input could involve its Lease.
    pub(crate) fn resume_before_input(&mut self, pid: Pid) {
        if let Some(Some(node)) = self.renewals.nodes.get(pid)
            && (node.message.is_some() || node.next <= self.now)
        {
            self.resume_renewals(pid);
        }
    }

    /// Handles a process's timer if it only renews the Lease of an idle node. Returns whether it did.
    pub(crate) fn skip_renewal(&mut self, pid: Pid, epoch: u32, until: Instant) -> bool {
        let now = self.now;
        let is_skipping = matches!(self.renewals.nodes.get(pid), Some(Some(_)));
        let may_begin = now + SPAN_MIN <= until && self.renewals.paused_until <= now;
        if !(is_skipping || may_begin) || !self.only_renews(pid, epoch) {
            return false;
        }
        if !is_skipping && self.begin_skipping(pid).is_none() {
            return false;
        }

        let process = &mut self.processes[pid];
        let arrival = process.arrival(now).expect("the link was up when skipping began");
        let Body::Kubelet(kubelet) = &mut process.body else { unreachable!("checked above") };
        let next = kubelet.untracked().skip_renewal(now);
        let wake_time = kubelet.next_wake();
        process.timer.clear();

        let node = self.renewals.nodes[pid].as_mut().expect("the node is skipping");
        node.sent = now;
        node.next = next;
        node.message = Some(self.queue.schedule(arrival, Event::Renewal(pid)));
        self.wake_at(pid, wake_time);
        true
    }

    /// Returns whether a process is a kubelet with nothing to do now but renew its Lease.
    fn only_renews(&mut self, pid: Pid, epoch: u32) -> bool {
        let process = &mut self.processes[pid];
        let Body::Kubelet(kubelet) = &mut process.body else { return false };
        if process.epoch != epoch || !process.running || !kubelet.is_renewal_next(self.now) {
            return false;
        }

        if kubelet.activity == Activity::Settled && kubelet.is_idle_node() {
            kubelet.activity = Activity::Idle;
        }
        kubelet.activity == Activity::Idle
    }

    /// Starts skipping for a node. Returns `None` unless its renewals are certain to succeed.
    fn begin_skipping(&mut self, pid: Pid) -> Option<()> {
        let process = &self.processes[pid];
        let Body::Kubelet(kubelet) = &process.body else { return None };
        let lease = kubelet.lease()?.clone();

        // Each input to the control plane's kubelet can start or stop a component.
        let hosts_control_plane = self.static_pod_kubelet() == Some(pid);
        let is_connected = !process.is_misdirected && !process.link.is_partitioned();
        let is_served = self.server_running && self.quorum.is_none();
        if hosts_control_plane
            || !is_connected
            || !is_served
            || !self.server.accepts_renewals(&lease)
        {
            return None;
        }

        if self.renewals.nodes.is_empty() {
            self.renewals.watchers = self.lease_watchers()?;
        }
        self.renewals.nodes.resize(self.processes.len(), None);
        self.renewals.nodes[pid] = Some(IdleNode {
            key: Key::of(&lease.metadata),
            lease,
            sent: self.now,
            next: self.now,
            message: None,
            accepted: None,
        });
        Some(())
    }

    /// Returns the watches on Leases, or `None` if any of them needs every version.
    fn lease_watchers(&self) -> Option<Vec<(Pid, usize)>> {
        let controller_manager = |id| {
            let Route::Process(pid, watch) = self.watches.route(id)? else { return None };
            let process = &self.processes[pid];
            let is_manager = matches!(process.body, Body::ControllerManager(_));
            (is_manager && !process.link.is_partitioned()).then_some((pid, watch))
        };
        self.server.lease_watches().into_iter().map(controller_manager).collect()
    }

    /// Handles a skipped renewal that has arrived at the API server.
    pub(crate) fn accept_renewal(&mut self, pid: Pid) {
        let now = self.now;
        let node = self.renewals.nodes[pid].as_mut().expect("resuming replaces this event");
        let sent = node.sent;
        let revision = self.server.revision() + 1;
        let count = node.accepted.map_or(1, |accepted| accepted.count + 1);
        node.accepted = Some(Accepted { sent, revision, count });

        let record = WriteRecord {
            revision,
            key: node.key.clone(),
            kind: Lease::INFO,
            verb: "update",
            cause: Cause { actor: lit!("kubelet"), trigger: Trigger::Timer },
            time: now,
        };
        self.trace.add(&record);
        self.server.reserve_renewal(record);
        self.renewals.total += 1;

        for &(watcher, watch) in &self.renewals.watchers {
            let process = &mut self.processes[watcher];
            process.heartbeats.push(Heartbeat { kubelet: pid, watch, sent });

            // The real watch event would have split the other events into two batches.
            if process.inbox.last().is_some_and(|(last, _)| *last != watch) {
                process.inbox.push((watch, Vec::new()));
            }
            process.schedule_delivery(watcher, now, &mut self.queue);
        }

        let arrival =
            self.processes[pid].arrival(now).expect("the link was up when skipping began");
        node.message = Some(self.queue.schedule(arrival, Event::Renewed(pid)));
        self.decisions.note_revisions(now, &self.server, revision - 1);
    }

    /// Handles the response to a skipped renewal.
    pub(crate) fn confirm_renewal(&mut self, pid: Pid) {
        let node = self.renewals.nodes[pid].as_mut().expect("resuming replaces this event");
        let revision = node.accepted.expect("the response follows the request").revision;
        node.message = None;

        // A real response also makes the kubelet do any other work that is waiting.
        let process = &self.processes[pid];
        let is_changed =
            matches!(&process.body, Body::Kubelet(kubelet) if kubelet.activity != Activity::Idle);
        if is_changed || process.is_due(self.now) {
            self.input(pid, process.epoch, Input::Wake);
        }
        if let Body::Kubelet(kubelet) = &mut self.processes[pid].body {
            kubelet.untracked().confirm_skipped_renewal(self.now, revision);
        }
    }

    /// Tells a controller manager about the skipped renewals that have reached it.
    pub(crate) fn deliver_heartbeats(&mut self, pid: Pid) {
        let now = self.now;
        let mut has_work = false;

        while let Some(Heartbeat { kubelet, watch, sent }) = self.processes[pid].heartbeats.pop() {
            let Ok([manager, kubelet]) = self.processes.get_disjoint_mut([pid, kubelet]) else {
                unreachable!("a controller manager isn't a kubelet")
            };
            has_work |= manager.is_due(now);
            if let Body::ControllerManager(runner) = &mut manager.body {
                runner.note_heartbeat(now, watch, &kubelet.node, sent);
                has_work |= runner.has_lost_leadership(now);
            }
        }

        if has_work && self.processes[pid].inbox.is_empty() {
            self.input(pid, self.processes[pid].epoch, Input::Wake);
        }
    }

    /// Stores a node's last skipped renewal, and returns the node to real requests.
    fn resume_renewals(&mut self, pid: Pid) {
        let Some(node) = self.renewals.nodes[pid].take() else { return };

        let mut lease = node.lease;
        if let Some(Accepted { sent, revision, count }) = node.accepted {
            let stored = self.server.store_renewal(kubelet::renewed(&lease, sent), revision, count);
            lease = stored.arc().expect("a Lease was stored");
            for &(watcher, _) in &self.renewals.watchers {
                if let Body::ControllerManager(runner) = &mut self.processes[watcher].body {
                    runner.refresh_cache(stored.clone());
                }
            }
        }

        let process = &mut self.processes[pid];
        let epoch = process.epoch;
        let Body::Kubelet(kubelet) = &mut process.body else { return };
        kubelet.untracked().set_lease(lease.clone());

        let Some(event) = node.message.and_then(|ticket| self.queue.get_mut(ticket)) else {
            return;
        };
        let (id, request) = kubelet.resume_renewal(node.sent);
        *event = match event {
            Event::Renewal(_) => {
                Event::Request { from: pid, epoch, id, request: Box::new(request) }
            }
            _ => {
                let reply = Ok(Answer::Object(Object::new((*lease).clone()), false));
                Event::Reply { to: pid, epoch, id, reply }
            }
        };
    }
}
