//! Starts containers: restart backoff, image pull, configuration, process start and `postStart`
//! hook.
//!
//! Upstream: `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use std::sync::Arc;

use api::Quantity;
use api::core::v1::{LifecycleHandler, Pod, PodSpec};
use api::evidence::Topic;
use base::{Duration, Instant, Str};
use shell::Env;

use crate::discarded::Discard;
use crate::env;
use crate::exec::{ExecResult, Purpose};
use crate::kubelet::Kubelet;
use crate::launch::{Launch, Launched, StartError, command_of, expand_all};
use crate::user::{self, forbids_root};
use crate::volumes;
use crate::worker::{Backoff, Job, Stage, container, container_of};
use runtime::container::{Container, PidNamespace, Settings};
use runtime::program::Program;
use runtime::registry::Reference;
use runtime::resolve::ImageContext;
use runtime::resolve::description::Description;
use runtime::{resources, rootfs};

/// The lowest CPU limit that takes effect, in millicores: a CFS quota is at least 1 ms per 100 ms.
const CPU_LIMIT_MIN: i64 = 10;

impl Kubelet {
    /// Handles a Pod's sandbox becoming ready.
    pub(crate) fn sandbox_ready(&mut self, uid: &Str) {
        self.publish_sandbox(uid);
        self.report_ignored(uid);
        self.mark_runtime_changed(uid);
    }

    /// Begins starting a container. Returns `false` if it failed immediately, so there is nothing
    /// to wait for.
    pub(crate) fn start_container(&mut self, uid: &Str, index: usize) -> bool {
        if self.in_restart_backoff(uid, index) {
            return false;
        }
        self.ensure_image(uid, index)
    }

    /// Returns whether the container is in CrashLoopBackOff, and updates its backoff.
    fn in_restart_backoff(&mut self, uid: &Str, index: usize) -> bool {
        let now = self.now;
        let exit = self.machine.container(uid, index).and_then(|c| c.exit.as_ref());
        let Some(exited_at) = exit.map(|exit| exit.at) else { return false };
        let Some(worker) = self.agent.workers.get_mut(uid) else { return true };
        if worker.containers[index].force_restart {
            return false;
        }

        // The first restart is immediate. Each restart sets the delay before the next one.
        let old = worker.containers[index].restart;
        if !old.is_some_and(|old| old.holds(exited_at, now)) {
            worker.containers[index].restart = Some(Backoff::next(old, exited_at, now));
            return false;
        }

        let wait = old.map_or(Duration::ZERO, |old| old.wait);
        let name = worker.spec(index).name.clone();
        let meta = worker.pod.metadata.clone();
        let pod = format!("{}_{}({})", meta.name, meta.namespace, meta.uid);
        let message =
            format!("back-off {} restarting failed container={name} pod={pod}", wait.go());
        self.set_waiting(uid, index, base::lit!("CrashLoopBackOff"), message.into());
        let text = format!("Back-off restarting failed container {name} in pod {pod}");
        self.pod_event(uid, Some(index), "Warning", "BackOff", text);
        true
    }

    /// Records a container's waiting reason and marks the sync for retry.
    pub(crate) fn set_waiting(&mut self, uid: &Str, index: usize, reason: Str, message: Str) {
        if let Some(worker) = self.agent.workers.get_mut(uid) {
            worker.containers[index].waiting = Some(Box::new((reason, message)));
            worker.errors = true;
        }
    }

    /// Creates a container whose image is present. Returns `false` on a configuration error.
    pub(crate) fn create(&mut self, uid: &Str, index: usize) -> bool {
        match self.check_config(uid, index) {
            Ok(()) => {
                let jitter = self.rng.between(80, 140);
                let duration = Duration(self.config.times.start.0 * jitter / 100);
                self.set_job(uid, Job::Starting(index), Some(duration));
                true
            }
            Err((error, why)) => {
                let text = format!("Error: {why}");
                self.pod_event(uid, Some(index), "Warning", "Failed", text);

                let reason = base::lit!("CreateContainerConfigError");
                self.record_config_error(uid, index, (&reason, &why), error);
                self.set_waiting(uid, index, reason, why.into());
                false
            }
        }
    }

    /// Returns the first error in a container's configuration, with its message.
    fn check_config(&self, uid: &Str, index: usize) -> Result<(), (ConfigError, String)> {
        let source = self.source(uid);
        let spec = container(source.pod, index);

        let env =
            env::environment(&source, index).map_err(|why| (ConfigError::Environment, why))?;
        volumes::check_mounts(&source, index, &env).map_err(|why| (ConfigError::Mounts, why))?;
        Description::of(source.pod, spec).map_err(|why| (ConfigError::Description, why))?;
        self.check_user(uid, index).map_err(|why| (ConfigError::User, why))
    }

    /// Enforces `runAsNonRoot`.
    fn check_user(&self, uid: &Str, index: usize) -> Result<(), String> {
        let worker = &self.agent.workers[uid];
        let spec = worker.spec(index);
        let container_context = spec.security_context.as_deref();
        let pod_context = worker.pod.spec.security_context.as_deref();
        if !forbids_root(&worker.pod, spec) {
            return Ok(());
        }

        let meta = &worker.pod.metadata;
        let subject = format!(
            "(pod: \"{}_{}({})\", container: {})",
            meta.name, meta.namespace, meta.uid, spec.name
        );
        let run_as_user = container_context
            .and_then(|c| c.run_as_user)
            .or(pod_context.and_then(|c| c.run_as_user));
        let ImageContext { image, is_open, .. } =
            ImageContext::described(&self.machine.image_registry, &worker.pod, index);

        match run_as_user {
            Some(0) => Err(format!("container's runAsUser breaks non-root policy {subject}")),
            None if let Some(name) = image.built.as_ref().and_then(|built| built.user_name()) => {
                Err(format!(
                    "container has runAsNonRoot and image has non-numeric user ({name}), cannot verify user is non-root {subject}"
                ))
            }
            None if image.user == 0 && (image.states_user || !is_open) => {
                Err(format!("container has runAsNonRoot and image will run as root {subject}"))
            }
            _ => Ok(()),
        }
    }

    /// Returns the effective CPU limit in millicores: the container's limit, else the Pod's, else
    /// the node's capacity.
    pub(crate) fn cpu_limit(&self, pod: &PodSpec, spec: &api::core::v1::Container) -> i64 {
        let limit = resources::limit(pod, spec, "cpu").unwrap_or(&self.config.cpu);
        limit.milli_value().max(CPU_LIMIT_MIN)
    }

    /// Returns the effective memory limit in bytes: the container's limit, else the Pod's, else the
    /// node's capacity.
    pub(crate) fn memory_limit(&self, pod: &PodSpec, spec: &api::core::v1::Container) -> i64 {
        resources::limit(pod, spec, "memory").unwrap_or(&self.config.memory).value()
    }

    /// Builds the runtime configuration of a container.
    fn settings(&self, uid: &Str, index: usize, mut env: Env) -> Settings {
        let worker = &self.agent.workers[uid];
        let pod = &worker.pod;
        let spec = worker.spec(index);
        let mut image_context = ImageContext::described(&self.machine.image_registry, pod, index);
        image_context.compat = self.machine.compat;
        for (name, value) in image_context.env() {
            // These two already have the runtime's defaults, which a Dockerfile overrides.
            let is_default = matches!(name.as_str(), "PATH" | "HOME")
                && spec.env.iter().all(|variable| variable.name != name);
            if is_default && image_context.image.built.is_some() {
                env.remove(&name);
            }
            env.entry(name).or_insert(value);
        }

        let user = user::resolve(pod, spec, &image_context);
        let command = command_of(pod, spec, &image_context, &env);
        let args = expand_all(&spec.args, &env);
        let title = image_context.image.command_line(&command, &args).join(" ");
        let container_context = spec.security_context.as_deref();

        let capabilities = crate::capabilities::of(container_context);
        let is_enforced = self.machine.compat.has(compat::Change::DroppedCapabilities);
        let dropped = if is_enforced { !capabilities } else { 0 };

        let pid_namespace = match worker.target(index).and_then(|name| worker.index_of(name)) {
            _ if pod.spec.share_process_namespace == Some(true) => PidNamespace::Pod,
            Some(target) => PidNamespace::Of(target),
            None => PidNamespace::Own,
        };

        let may_need_stand_in = image_context.is_open || image_context.image.language;
        let public_config = may_need_stand_in
            .then(|| Box::new(crate::guesses::public_config(&self.source(uid), spec)));

        // A pending resize applies to no container, not even to one that restarts.
        let allocated = container_of(&worker.allocated, index);

        Settings {
            name: spec.name.clone(),
            hiding_mounts: crate::guesses::hiding_mounts(pod, spec, &image_context),
            system: rootfs::system_of(&image_context),
            folder: image_context.folder.clone(),
            image_context,
            mounts: volumes::mounts(&self.source(uid), index, &env),
            env: Arc::new(env),
            user: shell::files::User { dropped, ..user },
            capabilities,
            is_privileged: container_context.and_then(|c| c.privileged) == Some(true),
            no_new_privileges: container_context.and_then(|c| c.allow_privilege_escalation)
                == Some(false),
            host_uid: user::host_uid(pod),
            has_seccomp_filter: has_seccomp_filter(pod, spec),
            public_config,
            unknown_mounts: self.unknown_mounts(uid, index),
            read_only: container_context.and_then(|c| c.read_only_root_filesystem) == Some(true),
            title: title.into(),
            message_path: spec.termination_message_path.clone(),
            stdin: spec.stdin,
            stdin_once: spec.stdin_once,
            tty: spec.tty,
            memory: self.memory_limit(&worker.allocated, allocated),
            cpu: self.cpu_limit(&worker.allocated, allocated),
            cpu_weight: cpu_weight(allocated),
            oom_score_adj: resources::oom_score_adj(
                &worker.allocated,
                index,
                self.config.memory.value(),
            ),
            node: (self.config.cpu.milli_value(), self.config.memory.value()),
            locked: Vec::new(),
            pid_namespace,
            first_pid: pid_namespace.first_pid(index),
        }
    }

    /// Starts the process of a created container.
    pub(crate) fn started(&mut self, uid: &Str, index: usize) {
        let Ok(env) = env::environment(&self.source(uid), index) else {
            return self.start_next(uid);
        };
        let hostname = self.machine.pod(uid).map(|pod| pod.hostname.clone()).unwrap_or_default();
        let mut settings = self.settings(uid, index, env);
        let pod = self.agent.workers[uid].pod.clone();
        let spec = container(&pod, index);
        let Ok(reference) = Reference::parse_with_any_digest(&spec.image) else {
            return self.start_next(uid);
        };

        self.apply_fs_group(uid);
        self.assume_ownership(uid, index, &settings);
        self.pin_mounts(uid, index, &mut settings.mounts);
        self.machine.merge_mounts(uid, &mut settings.mounts);
        let cpu_share = self.machine.cpu_share(&settings);
        settings.locked = self.machine.locked_dirs(uid, &settings.mounts);

        let now = self.now;
        let is_static = self.is_static(uid);
        let launch = Launch {
            settings: &settings,
            pod: &pod,
            spec,
            is_static,
            hostname: &hostname,
            cpu_share,
        };
        // A server has no use for the kubelet's files, unless the node's resolver was changed.
        let etc = self.host_edits.resolver.as_ref().map(|_| self.kubelet_files(uid));
        let launched = self.machine.with_files(uid, &settings, now, |files| {
            files.own.extend(etc.into_iter().flatten());
            launch.run(files)
        });
        let Launched { program: resolved, mut assumed, cause } =
            launched.unwrap_or_else(|| StartError::unexplained("the sandbox is gone").into());
        if settings.image_context.description.is_none()
            && spec.image_pull_policy != "Never"
            && self.machine.image_registry.assumes_pull(&reference)
        {
            crate::guesses::assume_pull(&mut assumed, &spec.name);
        }
        assumed.into_iter().for_each(|assumption| self.assume_of_container(uid, assumption));
        let of_memory = crate::guesses::assumption_of_memory(&settings);
        let of_user = crate::guesses::assumption_of_user(&settings, &pod, spec);
        let of_lock = match &resolved {
            Ok(Program::Server(server)) => self.assumption_of_lock(&pod, &settings, server),
            _ => None,
        };
        for message in [of_memory, of_user, of_lock].into_iter().flatten() {
            self.assume(uid, message);
        }

        let described_memory =
            settings.image_context.description.as_ref().and_then(|description| description.memory);
        let memory = match &resolved {
            Ok(Program::Server(server)) => server.memory,
            Ok(Program::Script(..)) => described_memory.or(Some(settings.script_memory())),
            _ => described_memory,
        };
        let memory = memory.unwrap_or(settings.program_memory());
        let exceeds_limit = settings.memory < memory;

        let attempt = self.machine.container(uid, index).map(|container| container.attempt + 1);
        let mut container =
            Container::new(settings, reference.full(), reference.id(), attempt.unwrap_or(0), now);
        container.memory = memory;
        container.cause = cause.map(Box::new);
        self.pod_event(uid, Some(index), "Normal", "Created", base::lit!("Container created"));

        match resolved {
            Ok(program) => {
                // Other containers can read these files through `/proc/PID/root`.
                let pid_namespace = container.set.pid_namespace;
                if let PidNamespace::Of(target) = pid_namespace {
                    self.prepare(uid, target);
                }
                if matches!(program, Program::Script(..)) || pid_namespace == PidNamespace::Pod {
                    container.files.extend(self.kubelet_files(uid));
                }
                self.record_discarded(uid, index, Discard::Container);
                self.machine.start(uid, index, container, &program, self.now);
                self.report_unread(uid);
                self.pod_event(
                    uid,
                    Some(index),
                    "Normal",
                    "Started",
                    base::lit!("Container started"),
                );
                if exceeds_limit {
                    self.machine.kill(uid, index, self.now, 137, "OOMKilled");
                }
                self.reset_after_start(uid, index);
                self.after_start(uid, index);
            }
            Err(error) => {
                let name = &spec.name;
                let why = &error.message;
                self.machine.start_failed(uid, index, container, why, self.now);
                self.pod_event(uid, Some(index), "Warning", "Failed", format!("Error: {why}"));
                let message = format!("failed to start container \"{name}\": {why}");

                let reason = base::lit!("RunContainerError");
                self.record_start_error(uid, index, (&reason, &message), error);
                self.set_waiting(uid, index, reason, message.into());
                self.mark_runtime_changed(uid);
                self.start_next(uid);
            }
        }
    }

    fn reset_after_start(&mut self, uid: &Str, index: usize) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        let record = &mut worker.containers[index];
        record.waiting = None;
        record.pulled_volumes = 0;
        record.unhealthy = None;
        record.force_restart = false;
        record.stopping = None;
        record.started = false;
        record.ready = false;
        worker.changed_runtime = true;
        self.reset_probes(uid, index);
    }

    /// Runs the `postStart` hook, if there is one.
    fn after_start(&mut self, uid: &Str, index: usize) {
        let spec = self.agent.workers[uid].spec(index);
        let hook = spec.lifecycle.as_ref().and_then(|lifecycle| lifecycle.post_start.clone());
        let Some(hook) = hook else { return self.start_next(uid) };
        match self.run_hook(uid, index, &hook, Purpose::PostStart) {
            Hook::Takes(time) => self.set_job(uid, Job::PostStart(index), Some(time)),
            Hook::Runs(_) => self.set_job(uid, Job::PostStart(index), None),
            Hook::Failed(why) => self.post_start_failed(uid, index, why),
        }
    }

    pub(crate) fn post_start_failed(&mut self, uid: &Str, index: usize, why: String) {
        self.hook_failed(uid, index, "FailedPostStartHook", "PostStartHook failed");
        self.machine.terminate(uid, index, self.now);
        self.machine.kill(uid, index, self.now + Duration::millis(100), 137, "");
        let text = "FailedPostStartHook";
        self.pod_event(uid, Some(index), "Normal", "Killing", text);

        let reason = base::lit!("PostStartHookError");
        self.decided(uid, Some(index), Topic::Start, (&reason, &why), "lifecycle.postStart");
        self.set_waiting(uid, index, reason, why.into());
        self.start_next(uid);
    }

    /// Handles the completion of a `postStart` hook.
    pub(crate) fn post_start_ended(&mut self, uid: &Str, index: usize, status: i32) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        if worker.job != Job::PostStart(index) {
            return;
        }

        let is_running =
            self.machine.container(uid, index).is_some_and(|container| container.running());
        if status == 0 || !is_running {
            return self.start_next(uid);
        }

        let hooks = worker.spec(index).lifecycle.as_ref();
        let exec = hooks.and_then(|hooks| hooks.post_start.as_ref()?.exec.clone());
        let command = exec.map(|exec| exec.command).unwrap_or_default();
        self.post_start_failed(uid, index, exited(&command, status));
    }

    pub(crate) fn hook_done(&mut self, uid: &Str, _index: usize) {
        self.start_next(uid);
    }

    pub(crate) fn hook_failed(
        &mut self,
        uid: &Str,
        index: usize,
        reason: &'static str,
        message: &str,
    ) {
        self.pod_event(uid, Some(index), "Warning", reason, message.to_string());
    }

    /// Runs a lifecycle hook.
    pub(crate) fn run_hook(
        &mut self,
        uid: &Str,
        index: usize,
        hook: &LifecycleHandler,
        purpose: Purpose,
    ) -> Hook {
        if let Some(sleep) = &hook.sleep {
            return Hook::Takes(Duration::secs(sleep.seconds));
        }

        if let Some(exec) = &hook.exec {
            let executable = exec.command.first().cloned().unwrap_or_default();
            self.prepare(uid, index);
            if let Some(why) = self.exec_error(uid, index, &executable) {
                return Hook::Failed(format!("rpc error: code = Unknown desc = {why}"));
            }
            return match self.run_command(uid, index, &exec.command, purpose) {
                Some(ExecResult::Ended(_, 0)) | None => Hook::Takes(Duration::ZERO),
                Some(ExecResult::Ended(_, status)) => Hook::Failed(exited(&exec.command, status)),
                Some(ExecResult::Running(stream)) => Hook::Runs(Some(stream)),
            };
        }

        if let Some(http) = &hook.http_get {
            return self.send_hook(uid, index, http, purpose);
        }
        Hook::Takes(Duration::ZERO)
    }

    /// Kills a container that failed a probe. The next sync restarts it.
    pub(crate) fn restart_unhealthy(&mut self, uid: &Str, index: usize) {
        let Some(worker) = self.agent.workers.get_mut(uid) else { return };
        if worker.stage != Stage::Syncing {
            return;
        }
        let Some(text) = worker.containers[index].unhealthy.take() else { return };

        // A probe can set its own grace period, so that a hung container doesn't get the Pod's long
        // one.
        let spec = worker.spec(index);
        let probe = if worker.containers[index].started {
            &spec.liveness_probe
        } else {
            &spec.startup_probe
        };
        let probe_grace = probe.as_ref().and_then(|probe| probe.termination_grace_period_seconds);
        let grace = probe_grace.or(worker.pod.spec.termination_grace_period_seconds).unwrap_or(30);
        self.stop_container(uid, index, grace, text);
    }

    /// Returns the start time of a container's current instance.
    pub(crate) fn started_at(&self, uid: &Str, index: usize) -> Option<Instant> {
        self.machine.container(uid, index).map(|container| container.started)
    }
}

/// The part of a container's configuration that keeps it from being created.
#[derive(Clone, Copy)]
pub(crate) enum ConfigError {
    Environment,
    Mounts,
    Description,
    User,
}

/// The immediate result of running a lifecycle hook.
pub(crate) enum Hook {
    /// The hook completes after this duration.
    Takes(Duration),
    /// The hook is still running, as a command with this stream ID or as an HTTP request (`None`).
    Runs(Option<u32>),
    /// The hook failed with this message.
    Failed(String),
}

/// Returns a container's weight when containers compete for CPU, which is its CPU request.
pub(crate) fn cpu_weight(spec: &api::core::v1::Container) -> i64 {
    spec.resources.requests.get("cpu").map_or(0, Quantity::milli_value).clamp(2, 1 << 18)
}

fn exited(command: &[Str], status: i32) -> String {
    let words: Vec<&str> = command.iter().map(Str::as_str).collect();
    format!("command '{}' exited with {status}: ", words.join(" "))
}

/// Returns whether a container has a seccomp profile. A privileged one never has.
fn has_seccomp_filter(pod: &Pod, spec: &api::core::v1::Container) -> bool {
    let context = spec.security_context.as_deref();
    let profile = context.and_then(|context| context.seccomp_profile.as_ref());
    let profile = profile.or_else(|| pod.spec.security_context.as_ref()?.seccomp_profile.as_ref());
    profile.is_some_and(|profile| profile.type_ != "Unconfined")
        && context.and_then(|context| context.privileged) != Some(true)
}
