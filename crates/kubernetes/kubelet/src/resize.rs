//! Simulates the kubelet's allocation manager, which resizes running Pods in place.
//!
//! Upstream: `pkg/kubelet/allocation/allocation_manager.go`.
//!
//! Known deviations:
//! - Limits change immediately.

use std::cmp::Reverse;

use api::core::v1::{PodCondition, PodSpec};
use api::json::Json;
use api::time::Time;
use base::{Instant, List, Str};
use runtime::resources;

use crate::admit::requested_resources;
use crate::kubelet::Kubelet;
use crate::worker::{Stage, Worker, container_of};

impl Kubelet {
    /// Starts a resize if the Pod's resources changed.
    pub(crate) fn resize_seen(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Syncing || worker.rejected {
            return;
        }

        // Returning to the allocated resources withdraws a pending resize.
        worker.resize_blocker = None;
        if differs_between(&worker.allocated, &worker.pod.spec) {
            self.allocate(uid);
            self.retry_resizes();
        }
    }

    /// Allocates the resources in the Pod's latest spec, or marks the resize as deferred or
    /// infeasible.
    fn allocate(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let spec = worker.pod.spec.shared().clone();
        let old_requests = worker.requested_resources;
        let new_requests = requested_resources(&spec);
        let resize_blocker = self.resize_blocker(old_requests, new_requests);

        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if let Some(resize_blocker) = resize_blocker {
            worker.resize_blocker = Some(Box::new(resize_blocker));
            return;
        }

        worker.resize_blocker = None;
        worker.requested_resources = new_requests;
        worker.allocated = spec.clone();
        for index in 0..worker.containers.len() {
            let is_running = self.machine.container(uid, index).is_some_and(|c| c.running());
            if is_running && needs_restart(&worker.actuated, &spec, index) {
                worker.containers[index].force_restart = true;
                let name = &container_of(&spec, index).name;
                worker.containers[index].unhealthy =
                    Some(format!("Container {name} resize requires restart").into());
            }
        }

        self.agent.reserved.0 += new_requests.0 - old_requests.0;
        self.agent.reserved.1 += new_requests.1 - old_requests.1;
        let text = format!("Pod resize started: {}", self.resize_text(uid));
        self.pod_event(uid, None, "Normal", "ResizeStarted", text);
        self.relist_on_demand(uid);
    }

    fn resize_blocker(&self, old: (i64, i64), new: (i64, i64)) -> Option<(Str, Str)> {
        let allocatable = self.config.allocatable();
        let cpu = allocatable.get("cpu").map_or(0, |q| q.milli_value());
        let memory = allocatable.get("memory").map_or(0, |q| q.value());
        let reserved = &self.agent.reserved;

        for (resource, requested, current, used, capacity) in
            [("memory", new.1, old.1, reserved.1, memory), ("cpu", new.0, old.0, reserved.0, cpu)]
        {
            if requested > capacity {
                let why = format!(
                    "Node didn't have enough capacity: {resource}, requested: {requested}, capacity: {capacity}"
                );
                return Some((base::lit!("Infeasible"), why.into()));
            }

            // Unlike an infeasible resize, this one fits once other Pods leave.
            if requested > current && used - current + requested > capacity {
                let why = format!(
                    "Node didn't have enough resource: {resource}, requested: {requested}, used: {}, capacity: {capacity}",
                    used - current
                );
                return Some((base::lit!("Deferred"), why.into()));
            }
        }
        None
    }

    /// Retries deferred resizes after capacity was freed. Each may free another resource in turn.
    pub(crate) fn retry_resizes(&mut self) {
        while let Some(uid) = self.next_deferred_resize() {
            self.allocate(&uid);
            self.want_sync(&uid);
        }
    }

    /// Returns the first Pod whose pending resize fits now: by priority, then Guaranteed Pods, then
    /// the one that has waited longest.
    fn next_deferred_resize(&self) -> Option<Str> {
        let fitting = self.agent.workers.iter().filter(|(_, worker)| {
            worker.resize_blocker.is_some()
                && worker.stage == Stage::Syncing
                && self
                    .resize_blocker(
                        worker.requested_resources,
                        requested_resources(&worker.pod.spec),
                    )
                    .is_none()
        });
        let (uid, _) = fitting.min_by_key(|(_, worker)| {
            let pending = worker.status.conditions.iter().find(|c| c.type_ == "PodResizePending");
            let since =
                pending.and_then(|c| c.last_transition_time).map_or(self.now, Instant::from);
            let priority = worker.pod.spec.priority.unwrap_or(0);
            (Reverse(priority), worker.status.qos_class != "Guaranteed", since)
        })?;
        Some(uid.clone())
    }

    /// Applies the allocated resources to the containers, once none is waiting for a restart.
    pub(crate) fn actuate(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let restarting =
            worker.containers.iter().any(|u| u.unhealthy.is_some() || u.stopping.is_some());
        if std::sync::Arc::ptr_eq(&worker.allocated, &worker.actuated) || restarting {
            return;
        }

        self.apply_allocation(uid);
    }

    #[cold]
    fn apply_allocation(&mut self, uid: &Str) {
        let error = self.memory_limit_error(uid);
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let previous_error = std::mem::replace(&mut worker.resize_error, error.clone());
        if let Some(error) = error {
            if previous_error.is_none() {
                self.pod_event(
                    uid,
                    None,
                    "Warning",
                    "ResizeError",
                    format!("Pod resize error: {error}"),
                );
            }
            return self.plan_sync(uid, self.now + self.config.times.retry);
        }

        let changed = differs_between(&worker.actuated, &worker.allocated);
        worker.actuated = worker.allocated.clone();
        if changed {
            self.set_limits(uid);
            let text = format!("Pod resize completed: {}", self.resize_text(uid));
            self.pod_event(uid, None, "Normal", "ResizeCompleted", text);
        }
    }

    /// Returns the error if a memory limit would drop below the usage, which would cause an OOM kill.
    fn memory_limit_error(&self, uid: &Str) -> Option<Str> {
        if !self.machine.compat.has(compat::Change::ResizeLimits) {
            return None;
        }
        let error = |subject: &str, limit: i64, used: i64| {
            let attempt = format!("attempting to set {subject} memory limit ({limit})");
            Str::from(format!(
                "cannot decrease memory limits: {attempt} below current usage ({used})"
            ))
        };

        let worker = &self.agent.workers[uid];
        let pod = &worker.allocated;
        let mut total = 0;
        for (index, spec) in pod.init_containers.iter().chain(&pod.containers).enumerate() {
            let Some(container) = self.machine.container(uid, index).filter(|c| c.running()) else {
                continue;
            };
            let limit = self.memory_limit(pod, spec);
            let used = container.memory_used();
            if limit < container.set.memory && limit <= used {
                return Some(error(&format!("container \"{}\"", spec.name), limit, used));
            }
            total += used;
        }

        let limit_of = |pod: &PodSpec| Some(pod.resources.as_ref()?.limits.get("memory")?.value());
        let limit = limit_of(pod)?;
        let is_lowered = limit_of(&worker.actuated).is_none_or(|old| limit < old);
        (is_lowered && limit <= total).then(|| error("pod", limit, total))
    }

    /// Applies the new limits and CPU requests to running containers.
    fn set_limits(&mut self, uid: &Str) {
        let pod = self.agent.workers[uid].actuated.clone();
        if let Some(sandbox) = self.machine.pod_mut(uid) {
            sandbox.cgroup_spec = Some(pod.clone());
        }

        for (index, spec) in pod.init_containers.iter().chain(&pod.containers).enumerate() {
            let limits = (self.cpu_limit(&pod, spec), self.memory_limit(&pod, spec));
            self.machine.with_container(uid, index, self.now, |container, _| {
                let settings = std::sync::Arc::make_mut(&mut container.set);
                (settings.cpu, settings.memory) = limits;
                settings.cpu_weight = crate::start::cpu_weight(spec);
            });
        }
    }

    fn resize_text(&self, uid: &Str) -> String {
        let worker = &self.agent.workers[uid];
        let mut summary = Json::object();
        summary.set("containers", resources_json(&worker.allocated.containers));
        if !worker.allocated.init_containers.is_empty() {
            summary.set("initContainers", resources_json(&worker.allocated.init_containers));
        }
        summary.set("generation", worker.pod.metadata.generation);
        summary.to_string()
    }
}

/// Returns the name and resources of each container, as resize Events list them.
fn resources_json(containers: &[api::core::v1::Container]) -> Json {
    let entries = containers.iter().map(|container| {
        let resources = api::Value::to_json(&container.resources);
        Json::Object(vec![
            (base::lit!("name"), Json::Str(container.name.clone())),
            (base::lit!("resources"), resources),
        ])
    });
    Json::Array(entries.collect())
}

fn differs_between(a: &PodSpec, b: &PodSpec) -> bool {
    let count = a.init_containers.len() + a.containers.len();
    (0..count).any(|index| container_of(a, index).resources != container_of(b, index).resources)
        || a.resources != b.resources
}

/// Returns whether a container's `resizePolicy` requires a restart for this change.
fn needs_restart(old: &PodSpec, new: &PodSpec, index: usize) -> bool {
    let changed = |name: &str| {
        let amounts = |pod: &PodSpec| {
            let spec = container_of(pod, index);
            (spec.resources.requests.get(name).cloned(), resources::limit(pod, spec, name).cloned())
        };
        amounts(old) != amounts(new)
    };
    container_of(new, index)
        .resize_policy
        .iter()
        .any(|policy| policy.restart_policy == "RestartContainer" && changed(&policy.resource_name))
}

/// Returns the `PodResizePending` and `PodResizeInProgress` conditions that apply.
pub(crate) fn conditions(worker: &Worker, now: Instant) -> List<PodCondition> {
    let mut out = List::new();
    let mut add = |type_: &'static str, reason: Str, message: Str| {
        let old = worker.status.conditions.iter().find(|c| c.type_ == type_);
        out.push(PodCondition {
            type_: type_.into(),
            status: base::lit!("True"),
            observed_generation: worker.pod.metadata.generation,
            reason,
            message,
            last_transition_time: old
                .and_then(|c| c.last_transition_time)
                .or(Some(Time::from(now))),
            last_probe_time: None,
        });
    };

    if let Some((reason, message)) = worker.resize_blocker.as_deref() {
        add("PodResizePending", reason.clone(), message.clone());
    }
    if worker.stage == Stage::Syncing && differs_between(&worker.actuated, &worker.allocated) {
        match &worker.resize_error {
            Some(error) => add("PodResizeInProgress", base::lit!("Error"), error.clone()),
            None => add("PodResizeInProgress", Str::new(), Str::new()),
        }
    }
    out
}
