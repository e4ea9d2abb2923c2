//! Records the inputs behind the kubelet's decisions not to start, to kill or to evict something.

use api::core::v1::{ConfigMap, Container, Probe, Secret};
use api::evidence::{
    Detail, Ending, Evidence, Input, Origin, ProbeFailure, ProbeKind, PullError, Topic,
};
use api::object::Key;
use base::{Duration, Instant, Str, lit};
use runtime::probe::Kind;

use crate::kubelet::Kubelet;
use crate::launch::StartError;
use crate::origins::has_word;
use crate::probes::ProbeError;
use crate::probes::requests::undefined_port;
use crate::refs::{Known, Name};
use crate::start::ConfigError;
use crate::volumes::FailedVolume;
use crate::worker::{Stage, Worker};
use crate::{LogOptions, env, pull, volumes};

/// The number of a log's last lines that are searched for its last message.
const LOG_LINES: usize = 20;
/// The maximum number of characters kept of that message.
const LINE_MAX: usize = 200;
/// A shorter argument appears in a log line by coincidence.
const ARGUMENT_MIN: usize = 3;

/// Why a server doesn't listen yet.
struct SlowStart {
    message: String,
    /// The container's limit that slows the start, if one does.
    limit_field: Option<&'static str>,
}

/// Returns the last unindented line of a log. Indented lines continue a list or a stack trace.
pub fn last_message(log: &str) -> &str {
    let begins = |line: &&str| line.starts_with(|c: char| !c.is_whitespace());
    log.lines().rfind(begins).unwrap_or_default().trim_end()
}

/// Returns the name that evidence and steps have for a probe.
pub(crate) fn probe_kind(probe: Kind) -> ProbeKind {
    match probe {
        Kind::Startup => ProbeKind::Startup,
        Kind::Liveness => ProbeKind::Liveness,
        Kind::Readiness => ProbeKind::Readiness,
    }
}

/// Returns the topic of a probe's failures that don't kill the container.
fn probe_topic(probe: Kind) -> Topic {
    if probe == Kind::Liveness { Topic::Liveness } else { Topic::Readiness }
}

/// Returns whether a container's command line is known to decide its failure: it holds the script
/// that failed or always fails, or the last log line quotes one of its arguments.
fn decides_exit(spec: &Container, last_line: &str) -> bool {
    let words: Vec<&str> = spec.command.iter().chain(&spec.args).map(Str::as_str).collect();
    let has_script = words.iter().any(|word| word.ends_with("sh"))
        && words.iter().any(|word| word.starts_with('-') && word.ends_with('c'));
    let is_false = words.first().is_some_and(|word| base::path::base_name(word) == "false");

    // A program puts its own name before any error, and may print a flag without its value.
    let arguments = words.iter().skip(usize::from(!spec.command.is_empty()));
    let is_quoted = arguments.flat_map(|word| word.split('=')).any(|word| {
        let word = word.trim_start_matches('-');
        word.len() >= ARGUMENT_MIN && has_word(last_line, word)
    });
    has_script || is_false || is_quoted
}

impl Kubelet {
    /// Records a decision about a Pod, or about its container `index`. `field` is the deciding
    /// input, relative to that container.
    pub(crate) fn decided(
        &mut self,
        uid: &str,
        index: Option<usize>,
        topic: Topic,
        (reason, message): (&str, &str),
        field: &str,
    ) -> Option<&mut Evidence> {
        let worker = self.agent.workers.get(uid)?;
        let mut evidence = Evidence::new(&*worker.pod, topic, reason, message.trim());

        match index {
            Some(index) => {
                evidence.container = worker.spec(index).name.clone();
                let container = evidence.own(&container_field(worker, index, ""));
                evidence.field(&container_field(worker, index, field)).suspect(container);
            }
            None if field.is_empty() => {}
            None => _ = evidence.field(field),
        }

        self.agent.evidence.push((lit!("kubelet"), evidence));
        self.agent.evidence.last_mut().map(|(_, evidence)| evidence)
    }

    /// Records why the next image that a container needs isn't available.
    pub(crate) fn record_pull(
        &mut self,
        uid: &Str,
        index: usize,
        outcome: (&str, &str),
        error: PullError,
    ) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let secrets: Vec<Name> = pull::secrets(&worker.pod).collect();
        let lacks_secret =
            secrets.iter().any(|name| matches!(self.agent.refs.get(name), Some(Known::Missing)));

        // Credentials decide if the registry would serve the same image with them.
        let registry = &self.machine.image_registry;
        let needed = self.needed_image(uid, index);
        let text = &needed.name;
        let image = runtime::Reference::parse(text).ok().filter(|_| error == PullError::Denied);
        let locked = image.filter(|image| registry.refusal(text, image, Some(true)).is_none());
        let origin = locked.as_ref().filter(|_| !lacks_secret).map(|image| {
            let lack = match secrets.is_empty() {
                true => "Neither the Pod nor its ServiceAccount had imagePullSecrets",
                false => "None of the Pod's imagePullSecrets has credentials for it",
            };
            let message = format!(
                "The registry {} requires credentials. {lack}. The Secret must be in namespace {}.",
                image.registry, worker.pod.metadata.namespace
            );
            Origin::new(message, Vec::new())
        });
        let origin = origin.filter(|_| !locked.iter().any(|it| registry.pushed.is_private(it)));

        let field = if error == PullError::NeverPull { "imagePullPolicy" } else { "image" };
        let Some(evidence) = self.decided(uid, Some(index), Topic::Start, outcome, field) else {
            return;
        };
        evidence.with_detail(Detail::Pull(error));
        if let Some(volume) = &needed.volume {
            let field = if error == PullError::NeverPull { "pullPolicy" } else { "reference" };
            evidence.inputs = vec![evidence.own(&format!("spec.volumes[{volume}].image.{field}"))];
        }
        suspect_all(evidence, secrets);

        let secrets = evidence.own("spec.imagePullSecrets");
        match error {
            PullError::Denied if lacks_secret || locked.is_some() => {
                evidence.inputs.insert(0, secrets);
                evidence.origin = origin.map(Box::new);
            }
            PullError::Denied | PullError::NoSuchTag => _ = evidence.suspect(secrets),
            PullError::InvalidName | PullError::NeverPull => {}
        }
    }

    /// Records why a container can't be created.
    pub(crate) fn record_config_error(
        &mut self,
        uid: &Str,
        index: usize,
        outcome: (&str, &str),
        error: ConfigError,
    ) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let pod = worker.pod.clone();
        let key = |name: &Str| Key::new(pod.metadata.namespace.clone(), name.clone());

        let (field, object, detail) = match error {
            ConfigError::Description => {
                self.decided(uid, None, Topic::Start, outcome, "metadata.annotations");
                return;
            }
            ConfigError::Environment => match self.unresolved(worker.spec(index), &key) {
                Some((field, name, detail)) => (field, Some(name), detail),
                None => ("env".into(), None, Detail::None),
            },
            ConfigError::Mounts => ("volumeMounts".into(), None, Detail::None),
            ConfigError::User => ("securityContext".into(), None, Detail::RunsAsRoot),
        };

        let Some(evidence) = self.decided(uid, Some(index), Topic::Start, outcome, &field) else {
            return;
        };
        evidence.with_detail(detail);
        suspect_all(evidence, object);

        let context = pod.spec.security_context.as_deref();
        if evidence.detail == Detail::RunsAsRoot
            && context.is_some_and(|context| context.run_as_non_root == Some(true))
        {
            evidence.inputs = vec![evidence.own("spec.securityContext.runAsNonRoot")];
        }
    }

    /// Records why the runtime can't start a container.
    pub(crate) fn record_start_error(
        &mut self,
        uid: &Str,
        index: usize,
        outcome: (&str, &str),
        error: StartError,
    ) {
        let field = error.field.as_deref();
        self.record_with_config(uid, index, Topic::Start, outcome, field, error.detail);
    }

    /// Finds the first required reference in a container's environment that can't be resolved.
    /// Returns its field, its object and what is missing.
    fn unresolved(
        &self,
        spec: &Container,
        key: &dyn Fn(&Str) -> Key,
    ) -> Option<(String, Name, Detail)> {
        let mut references = Vec::new();
        for (index, from) in spec.env_from.iter().enumerate() {
            let map = from.config_map_ref.iter().map(|selector| {
                ("configMapRef", Name::ConfigMap(key(&selector.name)), selector.optional)
            });
            let secret = from.secret_ref.iter().map(|selector| {
                ("secretRef", Name::Secret(key(&selector.name)), selector.optional)
            });
            references.extend(map.chain(secret).map(|(field, name, optional)| {
                (format!("envFrom[{index}].{field}"), name, None, optional)
            }));
        }

        for var in &spec.env {
            let Some(from) = var.value_from.as_deref() else { continue };
            let path = |field: &str| format!("env[{}].valueFrom.{field}", var.name);
            references.extend(from.config_map_key_ref.iter().map(|selector| {
                (
                    path("configMapKeyRef"),
                    Name::ConfigMap(key(&selector.name)),
                    Some(&selector.key),
                    selector.optional,
                )
            }));
            references.extend(from.secret_key_ref.iter().map(|selector| {
                (
                    path("secretKeyRef"),
                    Name::Secret(key(&selector.name)),
                    Some(&selector.key),
                    selector.optional,
                )
            }));
        }

        let refs = &self.agent.refs;
        references.into_iter().filter(|(.., optional)| *optional != Some(true)).find_map(
            |(path, name, entry, _)| {
                let has_entry = |entry: &Str| {
                    refs.object::<ConfigMap>(&name).is_some_and(|map| map.data.contains_key(entry))
                        || refs
                            .object::<Secret>(&name)
                            .is_some_and(|secret| secret.data.contains_key(entry))
                };
                let (field, detail) = match refs.get(&name) {
                    Some(Known::Found(_)) if entry.is_none_or(has_entry) => return None,
                    Some(Known::Found(_)) => ("key", name.missing(entry)),
                    Some(Known::Failed(_)) => ("name", Detail::None),
                    _ => ("name", name.missing(None)),
                };
                Some((format!("{path}.{field}"), name, detail))
            },
        )
    }

    /// Records that a volume can't be mounted.
    pub(crate) fn record_mount(&mut self, uid: &Str, failed: &FailedVolume) {
        let FailedVolume { name: volume, error, .. } = failed;
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let Some(spec) = worker.pod.spec.volumes.iter().find(|spec| spec.name == *volume) else {
            return;
        };

        let references = volumes::references(&worker.pod);
        let source = match spec {
            _ if spec.config_map.is_some() => ".configMap",
            _ if spec.secret.is_some() => ".secret",
            _ if spec.host_path.is_some() => ".hostPath",
            _ if spec.persistent_volume_claim.is_some() => ".persistentVolumeClaim.claimName",
            _ => "",
        };
        let field = format!("spec.volumes[{volume}]{source}");

        if let Some(evidence) =
            self.decided(uid, None, Topic::Volume, ("FailedMount", &error.message), &field)
        {
            evidence.with_detail(error.detail.clone());
            if let Some(input) = &error.input {
                evidence.inputs.insert(0, Input::clone(input));
            }
            suspect_all(evidence, references);
        }
    }

    /// Records a failed probe, which kills the container if it is `fatal`.
    pub(crate) fn record_probe(
        &mut self,
        uid: &Str,
        index: usize,
        probe: Kind,
        error: ProbeError,
        fatal: bool,
    ) {
        let topic = if fatal { Topic::Exit } else { probe_topic(probe) };
        let Some(spec) = self.agent.workers.get(uid).map(|worker| worker.spec(index)) else {
            return;
        };
        let (field, settings) = match probe {
            Kind::Startup => ("startupProbe", &spec.startup_probe),
            Kind::Liveness => ("livenessProbe", &spec.liveness_probe),
            Kind::Readiness => ("readinessProbe", &spec.readiness_probe),
        };
        let Some(settings) = settings.as_deref() else { return };

        let mut failure = error.failure;
        let mut field = field.to_owned();
        let mut origin = None;
        if let ProbeFailure::Refused(port) = failure {
            if let Some(start) = self.slow_start(uid, index, port, (probe, settings)) {
                failure = ProbeFailure::Starting;
                field = start.limit_field.map_or(field, str::to_owned);
                origin = Some(start.message);
            }
        } else if let Some(mismatch) = self.scheme_mismatch(uid, spec, settings) {
            field += ".httpGet.scheme";
            origin = Some(mismatch);
        } else if let Some(name) = undefined_port(spec, settings) {
            failure =
                ProbeFailure::Other(format!("The container has no port named {name}.").into());
        }

        let message = format!("{} probe failed: {}", probe.name(), error.message);
        let detail = Detail::Probe { kind: probe_kind(probe), failure };
        self.record_with_config(uid, index, topic, ("Unhealthy", &message), Some(&field), detail);
        if let Some((message, (_, evidence))) = origin.zip(self.agent.evidence.last_mut()) {
            evidence.with_origin(Origin::new(message, Vec::new()));
        }
    }

    /// Withdraws the record of a probe's failure, because the probe passes again.
    pub(crate) fn withdraw_probe(&mut self, uid: &Str, index: usize, probe: Kind) {
        let Some(worker) = self.agent.workers.get(uid) else { return };
        let mut done = Evidence::new(&*worker.pod, probe_topic(probe), "", "");
        done.container = worker.spec(index).name.clone();
        done.ending = Some(Ending::Done);
        self.agent.evidence.push((lit!("kubelet"), done));
    }

    /// Describes the start of a container's server, if that is why a probe's port is still closed.
    fn slow_start(
        &self,
        uid: &Str,
        index: usize,
        port: u16,
        (kind, probe): (Kind, &Probe),
    ) -> Option<SlowStart> {
        let container = self.machine.container(uid, index)?;
        let server = container.starting_on(port, self.now)?;
        let spec = self.agent.workers.get(uid)?.spec(index);
        let mut message = format!(
            "The server was still starting: it takes {} to listen on port {port}.",
            Duration::millis(server.starts_in.0 / 1_000).go()
        );

        let limit = spec.resources.limits.get("cpu").filter(|limit| {
            let work = server.startup_work_at(limit.milli_value());
            work > server.startup_cpu && work >= server.starts_in
        });
        if let Some(limit) = limit {
            let unthrottled = server.startup_cpu.go();
            message += &format!(
                " The CPU limit of {limit} throttles it: the work takes {unthrottled} with a whole CPU."
            );
        }

        // A readiness probe waits for as long as it takes.
        if kind != Kind::Readiness {
            message += &format!(
                " The probe begins after {}s, and gives up after {} failures, {}s apart.",
                probe.initial_delay_seconds, probe.failure_threshold, probe.period_seconds
            );

            // The first attempt can come right after the delay. A script may start the server late.
            let retries = i64::from(probe.failure_threshold - 1) * i64::from(probe.period_seconds);
            let allowed = Duration::secs(i64::from(probe.initial_delay_seconds) + retries);
            if allowed <= server.starts_in.max(self.now.since(container.started)) {
                let fix =
                    if kind == Kind::Startup { "Allow more time" } else { "Add a startupProbe" };
                message += &format!(" That can be after only {}. {fix}.", allowed.go());
            }
        }
        Some(SlowStart { message, limit_field: limit.map(|_| "resources.limits.cpu") })
    }

    /// Returns a message if an HTTP probe's scheme doesn't match the TLS setting of its port.
    fn scheme_mismatch(&self, uid: &Str, spec: &Container, probe: &Probe) -> Option<String> {
        let http = probe.http_get.as_ref()?;
        let port = crate::probes::requests::port_number(&http.port, spec)?;
        let slots = &self.machine.pod(uid)?.slots;
        let mut containers = slots.iter().filter_map(|slot| slot.current.as_deref());

        if http.scheme == "HTTPS" {
            let lacks_tls = containers.any(|container| container.lacks_tls(port, self.now));
            return lacks_tls.then(|| format!("Port {port} has no TLS, but the probe uses HTTPS."));
        }
        let has_tls = containers.find_map(|container| container.any_server()?.has_tls(port))?;
        has_tls.then(|| format!("Port {port} expects TLS, but the probe sends plain HTTP."))
    }

    /// Records the containers that ended at `at` without being asked to, unless they completed.
    pub(crate) fn record_exits(&mut self, uid: &Str, at: Instant) {
        let Some(worker) =
            self.agent.workers.get(uid).filter(|worker| worker.stage == Stage::Syncing)
        else {
            return;
        };
        let pod = worker.pod.clone();

        for index in 0..worker.containers.len() {
            let worker = &self.agent.workers[uid];
            let Some(container) = self.machine.container(uid, index) else { continue };
            let Some(exit) = container.exit.clone().filter(|exit| exit.at >= at) else { continue };

            let record = &worker.containers[index];
            let spec = worker.spec(index);
            let must_run = pod.spec.restart_policy == "Always" && index >= worker.init_count();
            if record.stopping.is_some() || record.waiting.is_some() || exit.code == 0 && !must_run
            {
                continue;
            }

            let options = LogOptions { tail: Some(LOG_LINES), ..LogOptions::default() };
            let log = self.logs(&pod.metadata.namespace, &pod.metadata.name, &spec.name, &options);
            let log = log.unwrap_or_default();
            let last_line = log.lines().last().unwrap_or_default();
            let line: String = last_message(&log).chars().take(LINE_MAX).collect();
            let mut message = format!("Container {} exited with code {}", spec.name, exit.code);
            if let Some(error) = &exit.error {
                message = format!("{message} after an uncaught {}", error.summary);
            } else if !line.is_empty() {
                message = format!("{message} after logging: {line}");
            }

            let is_oom = exit.reason == "OOMKilled";
            let detail = match &container.cause {
                _ if is_oom => Detail::None,
                Some(cause) if exit.reason == "Error" => Detail::clone(cause),
                _ => Detail::Exit(exit.code),
            };
            let field = match detail {
                _ if is_oom => Some("resources.limits.memory"),
                // The command line has started the program, so it isn't what is wrong.
                Detail::Exit(_)
                    if exit.error.as_ref().is_some_and(|error| error.location.is_some()) =>
                {
                    None
                }
                Detail::Exit(code)
                    if code != 0 && exit.error.is_none() && !decides_exit(spec, last_line) =>
                {
                    None
                }
                _ if !spec.args.is_empty() => Some("args"),
                _ if !spec.command.is_empty() => Some("command"),
                // The image's own program failed, and nothing says why.
                Detail::Exit(code) if code != 0 => None,
                _ => Some(""),
            };
            self.record_with_config(
                uid,
                index,
                Topic::Exit,
                (&exit.reason, &message),
                field,
                detail,
            );
        }
    }

    /// Records an outcome of a container's process, which may depend on all of its configuration.
    /// Without a `field`, the record has only suspects.
    fn record_with_config(
        &mut self,
        uid: &Str,
        index: usize,
        topic: Topic,
        outcome: (&str, &str),
        field: Option<&str>,
        detail: Detail,
    ) {
        let Some(pod) = self.agent.workers.get(uid).map(|worker| worker.pod.clone()) else {
            return;
        };
        let Some(evidence) =
            self.decided(uid, Some(index), topic, outcome, field.unwrap_or_default())
        else {
            return;
        };

        evidence.with_detail(detail);
        if field.is_none() {
            evidence.inputs.clear();
        }
        suspect_all(evidence, env::references(&pod).into_iter().chain(volumes::references(&pod)));
        evidence.suspect(evidence.own("spec"));
    }

    /// Records an eviction. `field` is the limit or request that the Pod exceeded.
    pub(crate) fn record_eviction(&mut self, uid: &Str, field: &str, message: &str) {
        if let Some(evidence) = self.decided(uid, None, Topic::Removal, ("Evicted", message), field)
        {
            evidence.suspects.extend([evidence.own("spec"), evidence.own("")]);
        }
    }

    /// Records that the node rejected a Pod that was bound to it.
    pub(crate) fn record_rejection(&mut self, uid: &Str, reason: &str, message: &str) {
        let Some(pod) = self.agent.workers.get(uid).map(|worker| worker.pod.clone()) else {
            return;
        };
        let containers = &pod.spec.containers;
        let field = match reason {
            "SysctlForbidden" => Some("spec.securityContext.sysctls".into()),
            "NodeAffinity" if pod.spec.node_selector.is_empty() => Some("spec.affinity".into()),
            "NodeAffinity" => Some("spec.nodeSelector".into()),
            "TaintToleration" => Some("spec.tolerations".into()),
            "NodePorts" => containers
                .iter()
                .find(|container| container.ports.iter().any(|port| port.host_port > 0))
                .map(|container| format!("spec.containers[{}].ports", container.name)),
            _ => reason.strip_prefix("OutOf").and_then(|resource| {
                let request =
                    |it: &&Container| Some(it.resources.requests.get(resource)?.milli_value());
                let largest =
                    containers.iter().filter(|it| request(it).is_some()).max_by_key(request)?;
                Some(format!("spec.containers[{}].resources.requests.{resource}", largest.name))
            }),
        };

        // The node's name is to blame only if it bypassed the scheduler, which checks all but sysctls.
        let is_scheduled = pod.condition("PodScheduled").is_some();
        let is_pinned = !is_scheduled && reason != "SysctlForbidden";
        let first = if is_pinned { "spec.nodeName" } else { "" };
        let Some(evidence) = self.decided(uid, None, Topic::Removal, (reason, message), first)
        else {
            return;
        };
        if let Some(field) = field {
            evidence.field(&field);
        }
        evidence.suspect(evidence.own("spec"));
    }
}

/// Returns the path of a container's field, or of the container if `field` is empty.
pub(crate) fn container_field(worker: &Worker, index: usize, field: &str) -> String {
    let container = worker.field_path(index).replace('{', "[").replace('}', "]");
    if field.is_empty() { container } else { format!("{container}.{field}") }
}

/// Adds the objects that a Pod refers to as suspects.
fn suspect_all(evidence: &mut Evidence, names: impl IntoIterator<Item = Name>) {
    for name in names {
        let field = match &name {
            Name::ConfigMap(key) if key.name == "kube-root-ca.crt" => continue,
            Name::Claim(_) => "",
            _ => "data",
        };
        if let Some(input) = name.input(field) {
            evidence.suspect(input);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_the_first_line_of_the_last_log_message() {
        assert_eq!(last_message("up\nno password\n    set one of:\n    - A\n\n"), "no password");
        assert_eq!(last_message("Traceback:\n  app.py\nKeyError: 'A'\n"), "KeyError: 'A'");
    }
}
