//! Syncs a Pod: computes its status, then reconciles the runtime with the spec. Follows `SyncPod`
//! in the kubelet and its generic runtime manager.
//!
//! Upstream: `pkg/kubelet/kubelet.go` and `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.
//!
//! Changes that a sync makes are relisted on demand, the default since v1.36
//! (`PLEGOnDemandRelist`). Other container changes are found by the periodic relist, once per
//! second.
//!
//! Known deviations:
//! - Unchanged Pods are not synced periodically.

use api::object::Key;
use api::predicates::is_finished_phase;
use base::{Duration, Str};
use client::decision::{PodStep, StepDetail};

use crate::attach;
use crate::env::{self, Source};
use crate::kubelet::Kubelet;
use crate::progress::StepReport;
use crate::timers::Timer;
use crate::volumes;
use crate::worker::{Job, RESTART_ALL, Stage, restarts, rule_action};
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
            worker.sync_requested |= worker.job != Job::Idle;
            return;
        }

        worker.sync_requested = false;
        worker.planned = None;
        worker.errors = false;
        worker.changed_runtime = false;
        if worker.resize_error.is_some() {
            self.actuate(uid);
        }

        // The status comes first, so it shows what the previous sync achieved.
        self.restart_all_if_requested(uid);
        self.observe_containers(uid);
        let phase = self.decide_status(uid);
        if is_finished_phase(phase) {
            return self.terminate(uid);
        }

        // Host-network Pods don't need the network plugin, which lets the plugin itself run as a
        // Pod.
        let host_network = self.agent.workers[uid].pod.spec.host_network;
        if !self.machine.has_network() && !host_network {
            let why = "network is not ready: container runtime network not ready: NetworkReady=false \
                       reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin \
                       not initialized";
            self.pod_event(uid, None, "Warning", "NetworkNotReady", why);
            let retry_at = self.tick_after(self.now + Duration::secs(1));
            return self.plan_sync(uid, retry_at);
        }

        // Referenced objects are needed only to mount volumes or to start a container.
        let steady = self.agent.workers[uid].mounted.is_some() && !self.needs_starts(uid);
        if steady {
            return self.apply_actions(uid);
        }

        self.set_job(uid, Job::Fetching, None);
        let pod = self.agent.workers[uid].pod.clone();
        let mut names = env::references(&pod);
        if !names.is_empty() && self.is_restarting(uid) {
            self.agent.refs.expire_configuration(&names);
        }
        let mut containers = pod.spec.init_containers.iter().chain(&pod.spec.containers);
        if containers.any(|spec| self.machine.image_registry.may_run_code(spec)) {
            // A program can read any variable, such as `KUBERNETES_SERVICE_HOST`.
            names.extend(env::service_references(&pod));
        }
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
        let sandbox_created = self.machine.pod(uid).map(|pod| pod.created);
        let matches_rule = |index: &usize| {
            let container = self.machine.container(uid, *index);
            let container =
                container.filter(|container| Some(container.started) >= sandbox_created);
            let exit = container.and_then(|container| container.exit.as_ref());
            exit.is_some_and(|exit| {
                rule_action(worker.spec(*index), exit.code) == Some(RESTART_ALL)
            })
        };
        let count = worker.first_ephemeral();
        let Some(trigger) = (0..count).find(matches_rule) else { return };

        let text = "Restarting all containers of the pod";
        self.pod_event(uid, Some(trigger), "Normal", "Restarting", text);

        let now = self.now;
        for index in 0..count {
            self.machine.kill(uid, index, now, 137, "");
            if let Some(worker) = self.agent.workers.get_mut(uid) {
                worker.containers[index].force_restart = true;
                worker.containers[index].restart = None;
            }
        }

        // Treat the sandbox as new, so that the init containers run again.
        if let Some(pod) = self.machine.pod_mut(uid) {
            pod.created = now;
        }
    }

    /// Returns whether a container that has run before is about to start.
    fn is_restarting(&self, uid: &Str) -> bool {
        self.actions(uid).start.iter().any(|index| self.machine.container(uid, *index).is_some())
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
            return self.apply_actions(uid);
        }

        // A PVC names its PersistentVolume, which names its CSIDriver, so fetching can take several
        // rounds.
        let mut indirect_references = attach::indirect_references(&worker.pod, &self.agent.refs);
        indirect_references.retain(|name| !self.agent.refs.is_newer(name, worker.start_time));
        if self.fetch(uid, indirect_references) {
            self.mount(uid);
        }
    }

    fn mount(&mut self, uid: &Str) {
        let unattached = self.unattached(uid);
        if !unattached.is_empty() {
            self.volume_use_changed(uid);
            return self.mount_failed(uid, &unattached, &unattached);
        }

        match volumes::contents(&self.source(uid)) {
            Ok((volumes, disks)) => {
                let now = self.now;
                let Some(worker) = self.agent.workers.get_mut(uid) else { return };
                worker.mounted = Some(now);
                worker.mounting = None;
                self.plan_refresh(uid);
                let report = StepReport::normal(PodStep::MOUNTED, Str::new(), StepDetail::None);
                self.report_step(uid, None, report);

                if let Some(pod) = self.machine.pod_mut(uid) {
                    // The sandbox survived a kubelet restart.
                    if pod.volumes.is_empty() {
                        pod.volumes = volumes;
                        pod.disks = disks;
                    }
                    return self.apply_actions(uid);
                }
                self.apply_actions_with(uid, Some((volumes, disks)));
            }
            Err(failed) => self.volume_setup_failed(uid, failed),
        }
    }

    /// Reports the volumes that couldn't be set up, each with its error, and schedules a retry.
    fn volume_setup_failed(&mut self, uid: &Str, failed: Vec<volumes::FailedVolume>) {
        if let Some(volume) = failed.first() {
            self.record_mount(uid, volume);
        }

        for text in failed.iter().filter_map(volumes::FailedVolume::event) {
            self.pod_event(uid, None, "Warning", "FailedMount", text);
        }

        let is_about_claim =
            |volume: &volumes::FailedVolume| volume.error.operation == volumes::Operation::Process;
        let (claims, others): (Vec<_>, Vec<_>) = failed.into_iter().partition(is_about_claim);
        if claims.is_empty() {
            let names: Vec<Str> = others.into_iter().map(|volume| volume.name).collect();
            return self.mount_failed(uid, &names, &[]);
        }

        let names: Vec<&str> = claims.iter().map(|volume| volume.name.as_str()).collect();
        let errors: Vec<&str> = claims.iter().map(|volume| volume.error.message.as_str()).collect();
        let names = names.join(" ");
        let errors = errors.join("; ");
        let text = format!(
            "Unable to attach or mount volumes: unmounted volumes=[{names}], unattached volumes=[], \
             failed to process volumes=[{names}]: {errors}"
        );
        self.pod_event(uid, None, "Warning", "FailedMount", text);

        // Retry after the Pod worker's backoff.
        let wait = Duration::millis(self.rng.between(10_000, 15_000));
        self.set_job(uid, Job::Mounting, Some(wait));
    }

    /// Retries mounting with exponential backoff, and records a `FailedMount` Event about every two
    /// minutes.
    fn mount_failed(&mut self, uid: &Str, unmounted: &[Str], unattached: &[Str]) {
        let list = |names: &[Str]| names.iter().map(Str::as_str).collect::<Vec<_>>().join(" ");
        let names = list(unmounted);
        let unattached = list(unattached);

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
        let sandbox = self.machine.pod(uid);
        Source {
            pod: &worker.pod,
            refs: &self.agent.refs,
            machine: &self.machine,
            config: &self.config,
            pod_ip: sandbox.and_then(|pod| pod.ip),
            volumes: sandbox.map(|pod| pod.volumes.as_slice()).unwrap_or_default(),
            host: self.machine.disk(volumes::HOST).cloned(),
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

    /// Returns the hostname for `setHostnameAsFQDN`, or an error if it is too long for the kernel.
    #[cold]
    fn qualified_hostname(&self, pod: &api::core::v1::Pod) -> Result<Str, String> {
        let hostname = self.hostname(pod);
        if pod.spec.subdomain.is_empty() || pod.spec.host_network {
            return Ok(hostname.into());
        }

        let domain = format!("{}.svc.{}", pod.metadata.namespace, self.config.cluster_domain);
        let name = format!("{hostname}.{}.{domain}", pod.spec.subdomain);
        if name.len() > 64 {
            return Err(format!(
                "failed to construct FQDN from pod hostname and cluster domain, FQDN {name} is too long \
                 (64 characters is the max, {} characters requested)",
                name.len()
            ));
        }
        Ok(name.into())
    }

    fn apply_actions(&mut self, uid: &Str) {
        self.apply_actions_with(uid, None);
    }

    /// Computes and applies the Pod's next actions.
    fn apply_actions_with(&mut self, uid: &Str, contents: Option<volumes::Contents>) {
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
        let cgroup_spec = Some(worker.actuated.clone());
        let sysctls = match crate::sysctls::parameters(&pod) {
            Ok(sysctls) => sysctls,
            Err(error) => {
                return self.sandbox_failed(uid, &format!("{}: {error}", crate::launch::RUNC));
            }
        };

        let mut hostname = Str::from(self.hostname(&pod));
        if pod.spec.set_hostname_as_fqdn == Some(true) {
            match self.qualified_hostname(&pod) {
                Ok(name) => hostname = name,
                Err(error) => return self.sandbox_failed(uid, &error),
            }
        }

        // A replacement sandbox inherits the volumes of the old one, and the disks behind them.
        let old_disks = || self.machine.pod(uid).map(|old| old.disks.clone()).unwrap_or_default();
        let (volumes, disks) = contents.unwrap_or_else(|| (Vec::new(), old_disks()));
        let sandbox = Sandbox {
            namespace: pod.metadata.namespace.clone(),
            name: pod.metadata.name.clone(),
            hostname,
            ip: None,
            host_network: pod.spec.host_network,
            ready: false,
            created: self.now,
            attempt: 0,
            shim_pid: 0,
            volumes,
            disks,
            tokens: None,
            sysctls,
            cgroup_spec,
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
            let error =
                "failed to setup network for sandbox: no IP addresses available in range set";
            return self.sandbox_failed(uid, error);
        }

        let jitter = self.rng.between(80, 125);
        let duration = Duration(self.config.times.sandbox.0 * jitter / 100);
        self.set_job(uid, Job::Sandbox, Some(duration));
    }

    /// Reports the runtime's error for a sandbox, and ends the sync so that it is retried.
    fn sandbox_failed(&mut self, uid: &Str, error: &str) {
        let message =
            format!("Failed to create pod sandbox: rpc error: code = Unknown desc = {error}");
        self.pod_event(uid, None, "Warning", "FailedCreatePodSandBox", message);
        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.errors = true;
            worker.queue.clear();
            worker.mounted = None;
        }
        self.finish_sync(uid);
    }

    /// Sets a worker's current operation, and schedules its completion if the duration is known.
    pub(crate) fn set_job(&mut self, uid: &Str, job: Job, time: Option<Duration>) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.job = job;
        worker.job_times = time.map(|time| (self.now, self.now + time));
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
                let report =
                    StepReport::normal(PodStep::SANDBOX_READY, Str::new(), StepDetail::None);
                self.report_step(uid, None, report);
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
                    if self.start_container(uid, index) {
                        return;
                    }
                }
            }
        }
    }

    /// Records that this sync changed the runtime.
    pub(crate) fn mark_runtime_changed(&mut self, uid: &Str) {
        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.changed_runtime = true;
        }
    }

    fn finish_sync(&mut self, uid: &Str) {
        let now = self.now;
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        worker.job = Job::Idle;
        let sync_requested = worker.sync_requested;
        let had_errors = worker.errors;
        let changed_runtime = worker.changed_runtime;
        worker.idle_since = (!changed_runtime).then_some(now);

        if changed_runtime {
            // Relist on demand, so that the changes are seen right away.
            self.relist_on_demand(uid);
        } else if sync_requested {
            let tick = self.tick_after(now);
            self.plan_sync(uid, tick);
        } else if had_errors {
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
        let init_count = worker.init_count();
        let sandbox = self.machine.pod(uid);
        let needs_sandbox = sandbox.is_none_or(|pod| !pod.ready);
        let exit_code = |index: usize| {
            let container = self.machine.container(uid, index)?;
            container.exit.as_ref().map(|exit| exit.code)
        };

        let mut actions = Actions { sandbox: needs_sandbox, ..Actions::default() };
        let app_containers = init_count..worker.containers.len();

        // A new sandbox starts over with the first init container, but only if an app container
        // still has to run.
        if needs_sandbox {
            let to_start: Vec<usize> = app_containers
                .filter(|i| exit_code(*i).is_none_or(|code| restarts(pod, *i, code)))
                .collect();
            actions.sandbox = !to_start.is_empty();
            actions.start = if init_count > 0 && actions.sandbox { vec![0] } else { to_start };
            return actions;
        }

        let initialized = self.init_actions(uid, &mut actions);
        if !initialized {
            return actions;
        }

        for index in app_containers {
            match self.machine.container(uid, index) {
                None => actions.start.push(index),
                Some(container) if container.running() => {
                    if worker.containers[index].unhealthy.is_some() {
                        actions.kill.push(index);
                    }
                }
                Some(_) => {
                    let should_restart =
                        |code| worker.containers[index].force_restart || restarts(pod, index, code);
                    if exit_code(index).is_some_and(should_restart) {
                        actions.start.push(index);
                    }
                }
            }
        }
        actions
    }

    /// Adds the actions for init containers. Returns `true` once initialization is complete.
    fn init_actions(&self, uid: &Str, actions: &mut Actions) -> bool {
        let worker = &self.agent.workers[uid];
        let sandbox_created = self.machine.pod(uid).map(|pod| pod.created);
        let app_has_started = (worker.init_count()..worker.first_ephemeral()).any(|index| {
            self.machine.container(uid, index).is_some_and(|c| Some(c.started) >= sandbox_created)
        });

        for index in 0..worker.init_count() {
            // Init containers that ran in an earlier sandbox must run again.
            let container = self
                .machine
                .container(uid, index)
                .filter(|c| Some(c.started) >= sandbox_created || app_has_started);

            // A sidecar holds up the next container only until it has started, and restarts
            // whatever the Pod's `restartPolicy` is.
            if worker.is_sidecar(index) {
                match container {
                    Some(container) if container.running() => {
                        if worker.containers[index].unhealthy.is_some() {
                            actions.kill.push(index);
                        }
                        if !worker.containers[index].started && !app_has_started {
                            return false;
                        }
                    }
                    _ => {
                        actions.start.push(index);
                        if !app_has_started {
                            return false;
                        }
                    }
                }
                continue;
            }

            // Any other init container must exit with 0 before the next one starts.
            if app_has_started {
                continue;
            }
            match container.map(|c| c.exit.as_ref().map(|exit| exit.code)) {
                Some(Some(0)) => {}
                Some(None) => return false,
                Some(Some(code)) => {
                    if restarts(&worker.pod, index, code) {
                        actions.start.push(index);
                    }
                    return false;
                }
                None => {
                    actions.start.push(index);
                    return false;
                }
            }
        }
        true
    }
}
