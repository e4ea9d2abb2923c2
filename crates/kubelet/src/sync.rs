//! Syncs a Pod: computes its status, then reconciles the runtime with the spec. Follows `SyncPod`
//! in the kubelet and its generic runtime manager.
//!
//! Changes that a sync makes are relisted on demand, the default since v1.36
//! (`PLEGOnDemandRelist`). Other container changes are found by the periodic relist, once per
//! second.
//!
//! Known deviations:
//! - Unchanged Pods are not synced periodically.

use api::object::Key;
use base::{Duration, Str};

use crate::attach;
use crate::env::{self, Source};
use crate::kubelet::Kubelet;
use crate::timers::Timer;
use crate::volumes;
use crate::worker::{Job, Stage, restarts, restarts_all};
use runtime::container::Sandbox;

/// The changes that a sync has to make, like the kubelet's `podActions`.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Actions {
    /// Whether to create a sandbox.
    pub sandbox: bool,
    /// The containers to kill and restart.
    pub kill: Vec<usize>,
    /// The containers to start, in order.
    pub start: Vec<usize>,
}

impl Kubelet {
    /// Syncs a Pod. If its worker is busy, the sync runs afterward.
    pub(crate) fn sync(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Syncing || worker.job != Job::Idle {
            worker.again |= worker.job != Job::Idle;
            return;
        }
        worker.again = false;
        worker.planned = None;
        worker.errors = false;
        worker.acted = false;
        self.restart_all_if_requested(uid);
        self.observe_units(uid);
        let phase = self.decide_status(uid);
        if matches!(phase, "Succeeded" | "Failed") {
            return self.terminate(uid);
        }
        let host_network = self.agent.workers[uid].pod.spec.host_network;
        if !self.machine.has_network() && !host_network {
            let why = "network is not ready: container runtime network not ready: NetworkReady=false \
                       reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin \
                       not initialized";
            self.pod_event(uid, None, "Warning", "NetworkNotReady", why);
            let again = self.tick_after(self.now + Duration::secs(1));
            return self.plan_sync(uid, again);
        }
        let steady = self.agent.workers[uid].mounted.is_some() && !self.needs_starts(uid);
        if steady {
            return self.act(uid);
        }
        self.set_job(uid, Job::Fetching, None);
        let pod = self.agent.workers[uid].pod.clone();
        let mut names = env::references(&pod);
        names.extend(volumes::references(&pod));
        names.extend(crate::pull::secrets(&pod));
        names.extend(attach::indirect_references(&pod, &self.agent.refs));
        if self.fetch(uid, names) {
            self.fetched(uid);
        }
    }

    /// Restarts all containers if an exit code matches a `RestartAllContainers` rule.
    fn restart_all_if_requested(&mut self, uid: &Str) {
        let worker = &self.agent.workers[uid];
        let begun = self.machine.pod(uid).map(|pod| pod.created);
        let asks = |index: &usize| {
            let container = self.machine.container(uid, *index);
            let container = container.filter(|container| Some(container.started) >= begun);
            let exit = container.and_then(|container| container.exit.as_ref());
            exit.is_some_and(|exit| restarts_all(worker.spec(*index), exit.code))
        };
        let count = worker.units.len();
        let Some(asking) = (0..count).find(asks) else { return };
        let text = "Restarting all containers of the pod";
        self.pod_event(uid, Some(asking), "Normal", "Restarting", text);
        let now = self.now;
        for index in 0..count {
            self.machine.kill(uid, index, now, 137, "");
            if let Some(worker) = self.agent.workers.get_mut(uid) {
                (worker.units[index].force_restart, worker.units[index].restart) = (true, None);
            }
        }
        if let Some(pod) = self.machine.pod_mut(uid) {
            pod.created = now;
        }
    }

    fn needs_starts(&self, uid: &Str) -> bool {
        let actions = self.actions(uid);
        actions.sandbox || !actions.start.is_empty()
    }

    /// Continues a sync once all referenced objects have been fetched.
    pub(crate) fn fetched(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.stage != Stage::Syncing || !matches!(worker.job, Job::Fetching) {
            return self.refresh(uid);
        }
        if worker.mounted.is_some() {
            return self.act(uid);
        }
        let mut indirect_references = attach::indirect_references(&worker.pod, &self.agent.refs);
        indirect_references.retain(|name| self.agent.refs.get(name).is_none());
        if self.fetch(uid, indirect_references) {
            self.mount(uid);
        }
    }

    fn mount(&mut self, uid: &Str) {
        let unattached = self.unattached(uid);
        if !unattached.is_empty() {
            self.use_changed(uid);
            return self.mount_failed(uid, &unattached, &unattached);
        }
        let made = volumes::contents(&self.source(uid));
        match made {
            Ok((volumes, disks)) => {
                let now = self.now;
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                worker.mounted = Some(now);
                worker.mounting = None;
                self.plan_refresh(uid);
                if let Some(pod) = self.machine.pod_mut(uid) {
                    // The sandbox survived a kubelet restart.
                    if pod.volumes.is_empty() {
                        (pod.volumes, pod.disks) = (volumes, disks);
                    }
                    return self.act(uid);
                }
                self.act_with(uid, Some((volumes, disks)));
            }
            Err(failed) => {
                if let Some((name, why)) = failed.first() {
                    self.record_mount(uid, name, why);
                }
                let (claims, others): (Vec<_>, Vec<_>) =
                    failed.into_iter().partition(|(_, why)| why.starts_with(volumes::PROCESSING));
                for (name, why) in &others {
                    let text = format!("MountVolume.SetUp failed for volume \"{name}\" : {why}");
                    self.pod_event(uid, None, "Warning", "FailedMount", text);
                }
                if claims.is_empty() {
                    let names: Vec<Str> = others.into_iter().map(|(name, _)| name).collect();
                    return self.mount_failed(uid, &names, &[]);
                }
                let names: Vec<&str> = claims.iter().map(|(name, _)| name.as_str()).collect();
                let whys: Vec<&str> = claims.iter().map(|(_, why)| why.as_str()).collect();
                let (names, whys) = (names.join(" "), whys.join("; "));
                let text = format!(
                    "Unable to attach or mount volumes: unmounted volumes=[{names}], unattached volumes=[], \
                     failed to process volumes=[{names}]: {whys}"
                );
                self.pod_event(uid, None, "Warning", "FailedMount", text);
                // Retry after the Pod worker's backoff.
                let wait = Duration::millis(self.rng.between(10_000, 15_000));
                self.set_job(uid, Job::Mounting, Some(wait));
            }
        }
    }

    /// Retries mounting with exponential backoff, and records a `FailedMount` Event about every two
    /// minutes.
    fn mount_failed(&mut self, uid: &Str, unmounted: &[Str], unattached: &[Str]) {
        let list = |names: &[Str]| names.iter().map(Str::as_str).collect::<Vec<_>>().join(" ");
        let (names, unattached) = (list(unmounted), list(unattached));
        let now = self.now;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let (since, wait) = worker.mounting.unwrap_or((now, Duration::millis(500)));
        worker.mounting = Some((since, Duration((wait.0 * 2).min(Duration::secs(122).0))));
        if now.since(since) >= Duration::secs(123) {
            worker.mounting = Some((now, worker.mounting.map_or(wait, |(_, wait)| wait)));
            let text = format!(
                "Unable to attach or mount volumes: unmounted volumes=[{names}], unattached volumes=[{unattached}], \
                 failed to process volumes=[]: context deadline exceeded"
            );
            self.pod_event(uid, None, "Warning", "FailedMount", text);
        }
        self.set_job(uid, Job::Mounting, Some(wait));
    }

    /// Returns the data for resolving a Pod's downward API and object references.
    pub(crate) fn source(&self, uid: &Str) -> Source<'_> {
        let worker = &self.agent.workers[uid];
        Source {
            pod: &worker.pod,
            refs: &self.agent.refs,
            config: &self.config,
            pod_ip: self.machine.pod(uid).and_then(|pod| pod.ip),
            host: self.machine.disk(volumes::HOST).cloned(),
            images: &self.machine.image_registry,
        }
    }

    /// Returns a Pod's hostname.
    fn hostname<'a>(&'a self, pod: &'a api::core::v1::Pod) -> &'a str {
        if let Some(name) = &pod.spec.hostname_override {
            return name;
        }
        match pod.spec.hostname.as_str() {
            _ if pod.spec.host_network => &self.config.name,
            "" => &pod.metadata.name[..pod.metadata.name.len().min(63)],
            name => name,
        }
    }

    fn act(&mut self, uid: &Str) {
        self.act_with(uid, None);
    }

    /// Computes and applies the Pod's next actions.
    fn act_with(&mut self, uid: &Str, new: Option<volumes::Contents>) {
        let actions = self.actions(uid);
        for index in &actions.kill {
            self.restart_unhealthy(uid, *index);
        }
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.queue = actions.start.into();
        if !actions.sandbox {
            return self.start_next(uid);
        }
        let pod = worker.pod.clone();
        // A replacement sandbox inherits the volumes of the old one.
        let (volumes, disks) = new.unwrap_or_default();
        let sandbox = Sandbox {
            namespace: pod.metadata.namespace.clone(),
            name: pod.metadata.name.clone(),
            hostname: self.hostname(&pod).into(),
            ip: None,
            host_network: pod.spec.host_network,
            ready: false,
            created: self.now,
            attempt: 0,
            volumes,
            disks,
            tokens: None,
            slots: vec![
                Default::default();
                pod.spec.init_containers.len() + pod.spec.containers.len()
            ],
        };
        let account = &pod.spec.service_account_name;
        if !account.is_empty() {
            let account = Key::new(pod.metadata.namespace.clone(), account.clone());
            self.machine.missing_accounts.push(account);
        }
        if !self.machine.create_sandbox(uid, sandbox, self.now) {
            let why = "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network \
                       for sandbox: no IP addresses available in range set";
            self.pod_event(uid, None, "Warning", "FailedCreatePodSandBox", why);
            if let Some(worker) = self.agent.workers.get_mut(uid) {
                worker.errors = true;
                worker.queue.clear();
                worker.mounted = None;
            }
            return self.finish_sync(uid);
        }
        let jitter = self.rng.between(80, 125);
        let time = Duration(self.config.times.sandbox.0 * jitter / 100);
        self.set_job(uid, Job::Sandbox, Some(time));
    }

    /// Sets a worker's current operation, and schedules its completion if the duration is known.
    pub(crate) fn set_job(&mut self, uid: &Str, job: Job, time: Option<Duration>) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.job = job;
        worker.serial += 1;
        let serial = worker.serial;
        if let Some(time) = time {
            self.later(time, Timer::Job(uid.clone(), serial));
        }
    }

    /// Handles the completion of a worker's current operation.
    pub(crate) fn job_done(&mut self, uid: &Str) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        match worker.job {
            Job::Idle | Job::Fetching => {}
            Job::Mounting => {
                worker.job = Job::Idle;
                self.sync(uid);
            }
            Job::Sandbox => {
                self.sandbox_ready(uid);
                self.start_next(uid);
            }
            Job::Pulling(index) => self.pulled(uid, index),
            Job::Starting(index) => self.started(uid, index),
            Job::PostStart(index) => self.hook_done(uid, index),
        }
    }

    /// Starts the next queued container, or finishes the sync.
    pub(crate) fn start_next(&mut self, uid: &Str) {
        loop {
            let Some(worker) = self.agent.workers.get_mut(uid) else { return };
            worker.job = Job::Idle;
            match worker.queue.pop_front() {
                None => return self.finish_sync(uid),
                Some(index) => {
                    if self.start_unit(uid, index) {
                        return;
                    }
                }
            }
        }
    }

    /// Records that this sync changed the runtime.
    pub(crate) fn acted(&mut self, uid: &Str) {
        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.acted = true;
        }
    }

    fn finish_sync(&mut self, uid: &Str) {
        let now = self.now;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.job = Job::Idle;
        let (again, errors, acted) = (worker.again, worker.errors, worker.acted);
        worker.idle_since = (!acted).then_some(now);
        if acted {
            // Relist on demand, so that the changes are seen right away.
            self.relist_on_demand(uid);
        } else if again {
            let tick = self.tick_after(now);
            self.plan_sync(uid, tick);
        } else if errors {
            let retry = self.config.times.retry.0;
            let wait = Duration(retry + self.rng.between(0, retry / 2));
            let tick = self.tick_after(now + wait);
            self.plan_sync(uid, tick);
        }
    }

    /// Computes the next actions from the spec and runtime state, like the kubelet's
    /// `computePodActions`.
    pub(crate) fn actions(&self, uid: &Str) -> Actions {
        let worker = &self.agent.workers[uid];
        let pod = &worker.pod;
        let inits = worker.inits();
        let sandbox = self.machine.pod(uid);
        let fresh = sandbox.is_none_or(|pod| !pod.ready);
        let ended = |index: usize| {
            let container = self.machine.container(uid, index)?;
            container.exit.as_ref().map(|exit| exit.code)
        };
        let mut out = Actions { sandbox: fresh, ..Actions::default() };
        let mains = inits..worker.units.len();
        if fresh {
            let due: Vec<usize> =
                mains.filter(|i| ended(*i).is_none_or(|code| restarts(pod, *i, code))).collect();
            out.sandbox = !due.is_empty();
            out.start = if inits > 0 && out.sandbox { vec![0] } else { due };
            return out;
        }
        let initialized = self.init_actions(uid, &mut out);
        if !initialized {
            return out;
        }
        for index in mains {
            match self.machine.container(uid, index) {
                None => out.start.push(index),
                Some(container) if container.running() => {
                    if worker.units[index].unhealthy.is_some() {
                        out.kill.push(index);
                    }
                }
                Some(_) => {
                    let again =
                        |code| worker.units[index].force_restart || restarts(pod, index, code);
                    if ended(index).is_some_and(again) {
                        out.start.push(index);
                    }
                }
            }
        }
        out
    }

    /// Adds the actions for init containers. Returns `true` once initialization is complete.
    fn init_actions(&self, uid: &Str, out: &mut Actions) -> bool {
        let worker = &self.agent.workers[uid];
        let begun = self.machine.pod(uid).map(|pod| pod.created);
        let main_begun = (worker.inits()..worker.added()).any(|index| {
            self.machine.container(uid, index).is_some_and(|c| Some(c.started) >= begun)
        });
        for index in 0..worker.inits() {
            // Init containers that ran in an earlier sandbox must run again.
            let container = self
                .machine
                .container(uid, index)
                .filter(|c| Some(c.started) >= begun || main_begun);
            if worker.is_sidecar(index) {
                match container {
                    Some(container) if container.running() => {
                        if worker.units[index].unhealthy.is_some() {
                            out.kill.push(index);
                        }
                        if !worker.units[index].started && !main_begun {
                            return false;
                        }
                    }
                    _ => {
                        out.start.push(index);
                        if !main_begun {
                            return false;
                        }
                    }
                }
                continue;
            }
            if main_begun {
                continue;
            }
            match container.map(|c| c.exit.as_ref().map(|exit| exit.code)) {
                Some(Some(0)) => {}
                Some(None) => return false,
                Some(Some(code)) => {
                    if restarts(&worker.pod, index, code) {
                        out.start.push(index);
                    }
                    return false;
                }
                None => {
                    out.start.push(index);
                    return false;
                }
            }
        }
        true
    }
}
