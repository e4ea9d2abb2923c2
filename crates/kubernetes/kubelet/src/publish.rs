//! Simulates the kubelet's status manager. It writes a Pod's status only when it changed, with one
//! write in flight per Pod.
//!
//! Upstream: `pkg/kubelet/status/status_manager.go`.
//!
//! Known deviations:
//! - Upstream sends a strategic merge patch. Here the whole status is replaced at the last seen
//!   `resourceVersion`, and merged again after a conflict.

use std::sync::Arc;

use api::core::v1::{Pod, PodStatus};
use api::meta::v1::{DeleteOptions, Preconditions};
use api::object::{Key, Kind, Object};
use api::time::Time;
use api::wire::{Answer, Reply, Request};
use base::{Duration, Str};

use crate::conditions::{KUBELET_CONDITIONS, is_kubelet_condition};
use crate::eviction::DISRUPTED;
use crate::kubelet::{Kubelet, PendingRequest, get};
use crate::node::version;
use crate::status::shared;
use crate::timers::Timer;
use crate::worker::{Stage, Worker};

/// The delay before correcting a status that differs from the API server's copy.
const RECONCILE: Duration = Duration::secs(10);
/// The delay before retrying a failed write.
const RETRY: Duration = Duration::secs(10);

impl Kubelet {
    /// Caches a Pod's status and writes it if it changed.
    pub(crate) fn set_status(&mut self, uid: &Str, status: PodStatus) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if *worker.status == status {
            return;
        }
        worker.status = Arc::new(status);
        worker.dirty = true;
        self.publish(uid);
    }

    /// Sets `PodReadyToStartContainers` once the sandbox is ready.
    pub(crate) fn publish_sandbox(&mut self, uid: &Str) {
        let now = self.now;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let mut status = (*worker.status).clone();
        for condition in &mut status.conditions {
            if condition.type_ == KUBELET_CONDITIONS[0] && condition.status != "True" {
                condition.status = base::lit!("True");
                condition.last_transition_time = Some(Time::from(now));
            }
        }
        self.set_status(uid, status);
    }

    /// Writes the `Failed` status of a Pod that was rejected at admission.
    pub(crate) fn publish_rejection(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let (reason, message) = worker.failed.clone().unwrap_or_default();
        let status = PodStatus {
            phase: base::lit!("Failed"),
            reason,
            message,
            observed_generation: worker.pod.metadata.generation,
            start_time: Some(Time::from(worker.start_time)),
            ..(*worker.pod.status).clone()
        };
        self.set_status(uid, status);
    }

    /// Writes the cached status, unless a write is already in flight.
    pub(crate) fn publish(&mut self, uid: &Str) {
        if self.is_static(uid) {
            return self.publish_mirror(uid);
        }

        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.writing || !worker.dirty || worker.gone {
            return;
        }

        worker.dirty = false;
        let status = merged(worker);
        if status == worker.pod.status {
            return self.written(uid);
        }

        worker.writing = true;
        let pod = Pod { status, ..(*worker.pod).clone() };
        self.send_request(
            PendingRequest::Status(uid.clone()),
            Request::update_status(Object::new(pod)),
        );
    }

    /// Schedules a correction if another writer, such as the node lifecycle controller, changed
    /// conditions that the kubelet owns.
    pub(crate) fn reconcile_status(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.writing || worker.dirty || worker.gone {
            return;
        }

        let stored = &worker.pod.status.conditions;
        let mut owned = worker.status.conditions.iter().filter(|c| is_kubelet_condition(&c.type_));
        if owned.any(|condition| !stored.contains(condition)) {
            worker.dirty = true;
            self.later(RECONCILE, Timer::Publish(uid.clone()));
        }
    }

    pub(crate) fn status_answered(&mut self, uid: &Str, reply: Reply) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.writing = false;

        match reply {
            Ok(Answer::Object(object, _)) => {
                if let Some(pod) = object.arc::<Pod>() {
                    worker.status = shared(&worker.status, &pod.status);
                    self.pod_seen(pod);
                }

                // The status may have changed again while the write was in flight.
                self.publish(uid);
                self.written(uid);
            }
            Ok(_) => self.written(uid),
            // Keep `writing` set, so that nothing is written until the Pod has been read again.
            Err(status) if status.reason == "Conflict" => {
                worker.dirty = true;
                worker.writing = true;
                let key = Key::of(&worker.pod.metadata);
                self.send_request(PendingRequest::Pod(uid.clone()), get(Pod::INFO, &key));
            }
            Err(status) if status.reason == "NotFound" => {}
            Err(_) => {
                worker.dirty = true;
                self.later(RETRY, Timer::Publish(uid.clone()));
            }
        }
    }

    /// Handles the Pod that was read again after a status conflict.
    pub(crate) fn pod_answered(&mut self, uid: &Str, reply: Reply) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.writing = false;
        let pod = match reply {
            Ok(Answer::Object(object, _)) => object.arc::<Pod>(),
            Err(status) if status.reason == "NotFound" => None,
            _ => return self.later(RETRY, Timer::Publish(uid.clone())),
        };

        // Don't write to a different Pod with the same name.
        if let Some(pod) = pod.filter(|pod| pod.metadata.uid == *uid) {
            if version(&pod.metadata.resource_version)
                >= version(&worker.pod.metadata.resource_version)
            {
                self.pod_seen(pod);
            }
            self.publish(uid);
        }
    }

    /// Deletes a terminated Pod that is marked for deletion, if no status write is pending.
    fn written(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.stage == Stage::Finished
            && !worker.dirty
            && !worker.writing
            && worker.pod.metadata.deletion_timestamp.is_some()
        {
            self.delete_from_api(uid);
        }
    }

    /// Deletes a terminated Pod from the API server once its status is written.
    pub(crate) fn delete_when_written(&mut self, uid: &Str) {
        self.written(uid);
    }

    pub(crate) fn delete_from_api(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if std::mem::replace(&mut worker.deleting, true) {
            return;
        }
        let request = deletion(&worker.pod);
        self.send_request(PendingRequest::Delete(uid.clone()), request);
    }

    pub(crate) fn delete_answered(&mut self, uid: &Str, reply: Reply) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        match reply {
            Ok(_) => {}
            Err(status) if matches!(status.reason.as_str(), "NotFound" | "Conflict") => {}
            Err(_) => {
                worker.deleting = false;
                worker.dirty = true;
                self.later(RETRY, Timer::Publish(uid.clone()));
            }
        }
    }
}

/// Builds a request that deletes the Pod immediately, with a UID precondition.
pub(crate) fn deletion(pod: &Pod) -> Request {
    let uid = Some(pod.metadata.uid.clone());
    let options = DeleteOptions {
        grace_period_seconds: Some(0),
        preconditions: Some(Box::new(Preconditions { uid, ..Preconditions::default() })),
        ..DeleteOptions::default()
    };
    Request::delete(Pod::INFO, &Key::of(&pod.metadata), options)
}

/// Merges the cached status with the latest conditions that other components own.
fn merged(worker: &Worker) -> Arc<PodStatus> {
    let stored = &worker.pod.status.conditions;
    let mut conditions = stored.iter().chain(&worker.status.conditions);
    if conditions.all(|c| is_kubelet_condition(&c.type_)) && !worker.status.qos_class.is_empty() {
        return worker.status.clone();
    }

    let mut status = (*worker.status).clone();
    let others = stored.iter().filter(|c| !is_kubelet_condition(&c.type_));
    // Another component may already have set `DisruptionTarget`.
    let owns_disruption = stored.iter().all(|c| c.type_ != DISRUPTED);
    let is_owned =
        |type_: &str| is_kubelet_condition(type_) || owns_disruption && type_ == DISRUPTED;
    let owned = status.conditions.iter().filter(|c| is_owned(&c.type_));
    status.conditions = others.chain(owned).cloned().collect();

    if status.qos_class.is_empty() {
        status.qos_class = worker.pod.status.qos_class.clone();
    }
    Arc::new(status)
}
