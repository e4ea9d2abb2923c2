//! Explains why a Pod is not running or not ready.

use std::fmt;

use api::apps::v1::ReplicaSet;
use api::core::v1::{Container, ContainerStateTerminated, ContainerStatus, Event, Pod, Probe};
use api::object::Key;
use api::selector::Selector;
use api::{Kind as _, KindInfo, Object};
use i18n::t;
use protocol::{Answer, Help, StatusIcon};

use super::suggest::nearest;
use super::{help, owner, quoted, refused, says, scheduling, seen, sentence, within};
use crate::inspect::Source;
use crate::status::pod_state;

/// Common images, used to suggest corrections for misspelled names.
const IMAGES: [&str; 14] = [
    "nginx",
    "redis",
    "postgres",
    "mysql",
    "mariadb",
    "mongo",
    "httpd",
    "busybox",
    "alpine",
    "python",
    "node",
    "memcached",
    "rabbitmq",
    "wordpress",
];

/// The smallest memory limit to suggest, in bytes.
const MEMORY_LIMIT_MIN: i64 = 64 << 20;

/// Explains a Pod's state.
pub fn of(pod: &Pod, source: &dyn Source) -> Answer {
    if pod.metadata.deletion_timestamp.is_some() {
        return leaving(pod, source);
    }
    match pod.status.phase.as_str() {
        "Succeeded" => {
            return says(StatusIcon::Succeeded, t!("why-pod-succeeded"));
        }
        "Failed" if pod.status.container_statuses.is_empty() || !pod.status.reason.is_empty() => {
            let words = if pod.status.message.is_empty() {
                &pod.status.reason
            } else {
                &pod.status.message
            };
            return says(StatusIcon::Failed, t!("why-pod-failed", message = sentence(words)));
        }
        _ if pod.spec.node_name.is_empty() => return scheduling::of(pod, source),
        _ => {}
    }
    if let Some(answer) = unreachable(pod, source) {
        return answer;
    }
    let events = source.events(&Object::new(pod.clone()));
    let case = PodDiagnosis { pod, source, events };
    let inits =
        pod.spec.init_containers.iter().map(|spec| (spec, &pod.status.init_container_statuses));
    let apps = pod.spec.containers.iter().map(|spec| (spec, &pod.status.container_statuses));
    for (spec, statuses) in inits.chain(apps) {
        let status = statuses.iter().find(|status| status.name == spec.name);
        if let Some(answer) = status.and_then(|status| case.trouble(spec, status)) {
            return answer;
        }
    }
    case.without_errors()
}

/// Explains why a deleted Pod still exists.
fn leaving(pod: &Pod, source: &dyn Source) -> Answer {
    let meta = &pod.metadata;
    if !meta.finalizers.is_empty()
        && pod.status.container_statuses.iter().all(|c| c.state.running.is_none())
    {
        return super::objects::held("pod", meta);
    }
    let machine = source.infra().machine(&pod.spec.node_name);
    if !(machine.powered && machine.joined && machine.kubelet) {
        let text = t!("why-pod-terminating-unreachable", node = pod.spec.node_name);
        let line = format!(
            "kubectl delete pod {}{} --force --grace-period=0",
            meta.name,
            within(&meta.namespace)
        );
        return Answer {
            help: vec![help(t!("why-pod-force-delete"), line)],
            ..says(StatusIcon::Terminating, text)
        };
    }
    let grace = meta.deletion_grace_period_seconds.unwrap_or(30);
    says(StatusIcon::Terminating, t!("why-pod-terminating", grace))
}

/// Explains that a Pod's status is stale if its node cannot report it.
fn unreachable(pod: &Pod, source: &dyn Source) -> Option<Answer> {
    let node = &pod.spec.node_name;
    let machine = source.infra().machine(node);
    let why = match () {
        () if !machine.powered => t!("why-pod-node-off", node),
        () if !machine.joined => t!("why-pod-node-partitioned", node),
        () if !machine.kubelet => t!("why-pod-kubelet-off", node),
        () => return None,
    };
    Some(says(StatusIcon::Unknown, why))
}

struct PodDiagnosis<'a> {
    pod: &'a Pod,
    source: &'a dyn Source,
    events: Vec<Event>,
}

impl PodDiagnosis<'_> {
    fn trouble(&self, spec: &Container, status: &ContainerStatus) -> Option<Answer> {
        let waits = status.state.waiting.as_deref();
        let reason = waits.map_or("", |waiting| waiting.reason.as_str());
        let words = waits.map_or("", |waiting| waiting.message.as_str());
        let ended = status.state.terminated.as_deref().or(status.last_state.terminated.as_deref());
        match reason {
            "ImagePullBackOff" | "ErrImagePull" | "InvalidImageName" | "ErrImageNeverPull" => {
                Some(self.image(spec, reason, words))
            }
            "CreateContainerConfigError" | "CreateContainerError" => {
                let fix = refused::config(self.pod, words, self.source);
                Some(fix.unwrap_or_else(|| {
                    says(
                        StatusIcon::CrashLoop,
                        t!("why-pod-cannot-start", message = sentence(words)),
                    )
                }))
            }
            "CrashLoopBackOff" | "RunContainerError" => Some(self.crash(spec, ended, words)),
            _ if status.state.terminated.as_ref().is_some_and(|ended| ended.exit_code != 0) => {
                Some(self.crash(spec, ended, words))
            }
            _ => None,
        }
    }

    fn image(&self, spec: &Container, reason: &str, words: &str) -> Answer {
        let image = &spec.image;
        let name = image.rsplit('/').next().unwrap_or(image);
        let bare = name.split([':', '@']).next().unwrap_or(name);
        let words = words.rsplit_once("ErrImagePull: ").map_or(words, |(_, words)| words);
        let has = |part: &str| words.contains(part);
        let (why, instead) = match () {
            () if reason == "InvalidImageName" => (t!("why-pod-image-invalid"), None),
            () if reason == "ErrImageNeverPull" => (t!("why-pod-image-never"), None),
            () if has("no such host") => (t!("why-pod-image-no-host"), Some(bare)),
            () if has("denied") || has("nauthorized") || has("uthentication") => {
                let near = nearest(bare, IMAGES.into_iter());
                (t!("why-pod-image-denied"), near)
            }
            () if has("not found") || has("manifest unknown") => {
                (t!("why-pod-image-no-tag"), name.contains([':', '@']).then_some(bare))
            }
            () => ("", None),
        };
        let why = if why.is_empty() { sentence(words) } else { why.to_owned() };
        let mut fixes = Vec::new();
        let workload = Workload::of(self.pod, self.source);
        fixes.extend(workload.as_ref().and_then(|workload| workload.undo(self.source)));
        if let Some(instead) = instead.filter(|_| fixes.is_empty()) {
            let path = image.rsplit_once('/').map_or(String::new(), |(path, _)| format!("{path}/"));
            let path = if has("no such host") || has("denied") { String::new() } else { path };
            let to = match workload.filter(Workload::can_change) {
                Some(workload) => workload.to_string(),
                None => format!(
                    "pod/{}{}",
                    self.pod.metadata.name,
                    within(&self.pod.metadata.namespace)
                ),
            };
            let line = format!("kubectl set image {to} {}={path}{instead}", spec.name);
            fixes.push(help(t!("why-pod-use-image", image = format!("{path}{instead}")), line));
        }
        let text = t!("why-pod-image-pull", image);
        Answer { why, help: fixes, ..says(StatusIcon::CrashLoop, text) }
    }

    fn crash(
        &self,
        spec: &Container,
        ended: Option<&ContainerStateTerminated>,
        words: &str,
    ) -> Answer {
        let Some(ended) = ended else { return says(StatusIcon::CrashLoop, sentence(words)) };
        let workload = Workload::of(self.pod, self.source);
        let changeable = workload.as_ref().filter(|workload| workload.can_change());
        let name = &spec.name;
        let answer = |text: String, help: Option<Help>| Answer {
            help: help.into_iter().collect(),
            ..says(StatusIcon::CrashLoop, text)
        };
        if ended.reason == "OOMKilled" {
            let limit = spec.resources.limits.get("memory");
            let text = match limit {
                Some(limit) => t!("why-pod-oom-limit", name, limit),
                None => t!("why-pod-oom-node", name),
            };
            let more = limit.zip(changeable).map(|(limit, workload)| {
                let mut more = limit.clone();
                more.mul_i64(2);
                let more =
                    if more.value() < MEMORY_LIMIT_MIN { "64Mi".into() } else { more.to_string() };
                let line = format!(
                    "kubectl set resources {workload} -c {} --limits=memory={more}",
                    spec.name
                );
                help(t!("why-pod-raise-limit", more), line)
            });
            return answer(text, more);
        }
        if let Some(event) =
            self.newest(|e| e.reason == "Unhealthy" && e.message.starts_with("Liveness"))
        {
            let text = t!("why-pod-liveness", message = probe_message(&event.message));
            return answer(text, self.probe(spec, "livenessProbe", spec.liveness_probe.as_deref()));
        }
        if matches!(ended.reason.as_str(), "StartError" | "ContainerCannotRun") {
            let program = between(&ended.message, "exec: \"", "\"");
            let text = match program {
                Some(program) => t!("why-pod-no-executable", program),
                None => t!("why-pod-cannot-start", message = sentence(&ended.message)),
            };
            return answer(text, workload.and_then(|workload| workload.undo(self.source)));
        }
        if ended.exit_code == 0 {
            let text = t!("why-pod-exit-zero", name);
            return answer(text, None);
        }
        let text = if self.pod.spec.restart_policy == "Never" {
            t!("why-pod-exited", name, code = ended.exit_code)
        } else {
            t!("why-pod-crash-loop", name, code = ended.exit_code)
        };
        let pod = Key::of(&self.pod.metadata);
        let log = self.source.log_tail(&pod, &spec.name).unwrap_or_default();
        let setting = changeable.zip(missing_variable(&log)).map(|(workload, variable)| {
            let value = value_for(variable, &pod, self.source);
            help(
                t!("why-pod-set-variable", variable),
                format!("kubectl set env {workload} {variable}={value}"),
            )
        });
        let undo = || workload.as_ref().and_then(|workload| workload.undo(self.source));
        answer(text, setting.or_else(undo))
    }

    /// Explains a Pod in which no container has an error.
    fn without_errors(&self) -> Answer {
        let (pod, node) = (self.pod, &self.pod.spec.node_name);
        let state = pod_state(pod);
        match state.mark {
            StatusIcon::Ready => {
                let restarts: i32 =
                    pod.status.container_statuses.iter().map(|c| c.restart_count).sum();
                let last = pod
                    .status
                    .container_statuses
                    .iter()
                    .find_map(|c| c.last_state.terminated.as_deref());
                let text = t!("why-pod-ready", node);
                match last {
                    Some(ended) if restarts > 0 => {
                        let why = t!("why-pod-restarted", restarts, code = ended.exit_code);
                        Answer { why, ..says(StatusIcon::Ready, text) }
                    }
                    _ => says(StatusIcon::Ready, text),
                }
            }
            StatusIcon::NotReady => {
                let has_restarted =
                    pod.status.container_statuses.iter().any(|c| c.restart_count > 0);
                let is_liveness =
                    |e: &Event| e.reason == "Unhealthy" && e.message.starts_with("Liveness");
                if let Some(event) = self.newest(is_liveness).filter(|_| has_restarted) {
                    let text = t!("why-pod-liveness", message = probe_message(&event.message));
                    let mut probed = pod.spec.containers.iter();
                    let fix = probed
                        .find_map(|c| self.probe(c, "livenessProbe", c.liveness_probe.as_deref()));
                    return Answer {
                        help: fix.into_iter().collect(),
                        ..says(StatusIcon::NotReady, text)
                    };
                }
                let event =
                    self.newest(|e| e.reason == "Unhealthy" && !e.message.starts_with("Liveness"));
                let Some(event) = event else {
                    return says(StatusIcon::NotReady, t!("why-pod-not-ready"));
                };
                let text = t!("why-pod-readiness");
                let probed = pod.spec.containers.iter().find(|c| c.readiness_probe.is_some());
                let fix = probed
                    .and_then(|c| self.probe(c, "readinessProbe", c.readiness_probe.as_deref()));
                let why = sentence(&probe_message(&event.message));
                Answer { why, help: fix.into_iter().collect(), ..says(StatusIcon::NotReady, text) }
            }
            mark => {
                if let Some(event) =
                    self.newest(|e| e.type_ == "Warning" && e.reason.starts_with("Failed"))
                {
                    let fix = refused::config(pod, &event.message, self.source);
                    return fix.unwrap_or_else(|| {
                        says(
                            mark,
                            t!("why-pod-cannot-start-yet", message = sentence(&event.message)),
                        )
                    });
                }
                let pulls = self.newest(|_| true).is_some_and(|e| e.reason == "Pulling");
                says(
                    mark,
                    if pulls { t!("why-pod-pulling", node) } else { t!("why-pod-creating", node) },
                )
            }
        }
    }

    /// Returns the newest Event that matches a predicate.
    fn newest(&self, sort: impl Fn(&Event) -> bool) -> Option<&Event> {
        self.events.iter().filter(|event| sort(event)).max_by_key(|event| seen(event))
    }

    /// Suggests probing the container's declared port, if the probe uses a different one.
    fn probe(&self, spec: &Container, field: &str, probe: Option<&Probe>) -> Option<Help> {
        let probe = probe?;
        let workload = Workload::of(self.pod, self.source).filter(Workload::can_change)?;
        let at =
            self.pod.spec.containers.iter().position(|container| container.name == spec.name)?;
        let (way, port) = match (&probe.http_get, &probe.tcp_socket) {
            (Some(http), _) => ("httpGet", &http.port),
            (_, Some(tcp)) => ("tcpSocket", &tcp.port),
            _ => return None,
        };
        let right = spec.ports.first()?;
        if port.as_str() == Some(&right.name) || port.int() == right.container_port {
            return None;
        }
        let (name, on) = workload.parts();
        let right = right.container_port;
        let line = format!(
            "kubectl patch {name}{on} --type=json -p '[{{\"op\":\"replace\",\"path\":\
             \"/spec/template/spec/containers/{at}/{field}/{way}/port\",\"value\":{right}}}]'"
        );
        Some(help(t!("why-pod-fix-probe-port", port = right), line))
    }
}

/// Strips the prefix from a message such as `Readiness probe failed: HTTP probe failed with
/// statuscode: 503`.
fn probe_message(message: &str) -> String {
    sentence(message.split_once(": ").map_or(message, |(_, words)| words))
}

/// Returns the text between two delimiters.
pub fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(before)?;
    rest.split_once(after).map(|(found, _)| found)
}

/// Returns the environment variable that a log reports as missing.
fn missing_variable(log: &str) -> Option<&str> {
    let complains = [
        "not set",
        "not specified",
        "must be set",
        "must set",
        "required",
        "missing",
        "undefined",
        "need",
    ];
    if !complains.iter().any(|words| log.contains(words)) {
        return None;
    }
    let mut words =
        log.split(|c: char| !(c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_'));
    words.find(|word| {
        word.len() > 3 && word.contains('_') && word.starts_with(|c: char| c.is_ascii_uppercase())
    })
}

/// Suggests a value for an environment variable: a Service with a similar name, or a placeholder.
fn value_for(variable: &str, pod: &Key, source: &dyn Source) -> String {
    if variable.contains("PASS") || variable.contains("SECRET") || variable.contains("TOKEN") {
        return "secret".into();
    }
    let first = variable.split('_').next().unwrap_or_default().to_lowercase();
    let services =
        source.select(api::core::v1::Service::INFO, &pod.namespace, &Selector::default());
    let named =
        services.iter().map(|service| service.name()).find(|name| name.starts_with(first.as_str()));
    named.map_or_else(|| "value".into(), |name| name.to_string())
}

/// The workload that manages a Pod.
pub struct Workload {
    info: &'static KindInfo,
    key: Key,
}

impl fmt::Display for Workload {
    /// Formats the workload as kubectl arguments: `deployment/web -n shop`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, on) = self.parts();
        write!(f, "{name}{on}")
    }
}

impl Workload {
    /// Returns the workload that manages a Pod. For a Deployment's Pod, this is the Deployment.
    pub fn of(pod: &Pod, source: &dyn Source) -> Option<Workload> {
        if let Some(set) = owner(pod, "ReplicaSet") {
            let object = source.object(ReplicaSet::INFO, &set);
            let deployment = object.and_then(|set| owner(set.resource(), "Deployment"));
            return Some(match deployment {
                Some(key) => Workload { info: api::apps::v1::Deployment::INFO, key },
                None => Workload { info: ReplicaSet::INFO, key: set },
            });
        }
        let kinds = [
            api::apps::v1::StatefulSet::INFO,
            api::apps::v1::DaemonSet::INFO,
            api::batch::v1::Job::INFO,
        ];
        kinds.into_iter().find_map(|info| Some(Workload { info, key: owner(pod, info.kind)? }))
    }

    /// Wraps a workload object.
    pub fn named(object: &Object) -> Workload {
        Workload { info: object.info(), key: Key::of(object.meta()) }
    }

    /// Returns the resource (`deployment/web`) and the namespace flag, which may be empty.
    pub fn parts(&self) -> (String, String) {
        (format!("{}/{}", self.info.singular, self.key.name), within(&self.key.namespace))
    }

    /// Returns whether a template change rolls out to existing Pods.
    pub fn can_change(&self) -> bool {
        matches!(self.info.kind, "Deployment" | "StatefulSet" | "DaemonSet")
    }

    /// Returns whether the workload has a `replicas` field.
    pub fn can_scale(&self) -> bool {
        matches!(self.info.kind, "Deployment" | "StatefulSet" | "ReplicaSet")
    }

    /// Returns the Pods that match the workload's `matchLabels`.
    pub fn pods(&self, source: &dyn Source) -> Vec<std::sync::Arc<Pod>> {
        let Some(object) = source.object(self.info, &self.key) else { return Vec::new() };
        let json = object.to_json();
        let labels = json.at(&["spec", "selector", "matchLabels"]);
        let pairs = labels.into_iter().flat_map(|labels| labels.fields());
        let pairs: Vec<_> =
            pairs.filter_map(|(k, v)| Some((k.clone(), v.as_str()?.into()))).collect();
        if pairs.is_empty() {
            return Vec::new();
        }
        let selector = Selector::from_labels(pairs.iter().map(|(key, value)| (key, value)));
        let pods = source.select(Pod::INFO, &self.key.namespace, &selector);
        pods.iter().filter_map(|pod| pod.arc::<Pod>()).collect()
    }

    /// Suggests a rollback, if this is a Deployment with more than one ReplicaSet.
    pub fn undo(&self, source: &dyn Source) -> Option<Help> {
        if self.info.kind != "Deployment" {
            return None;
        }
        let sets = source.select(ReplicaSet::INFO, &self.key.namespace, &Selector::default());
        let ours = |set: &&Object| owner(set.resource(), "Deployment").as_ref() == Some(&self.key);
        (sets.iter().filter(ours).count() > 1)
            .then(|| help(t!("why-pod-roll-back"), format!("kubectl rollout undo {self}")))
    }

    /// Formats a command for the workload: `kubectl VERB deployment/web REST`.
    pub fn command(&self, verb: &str, rest: &str) -> String {
        let (name, on) = self.parts();
        format!("kubectl {verb} {name}{on}{}{rest}", if rest.is_empty() { "" } else { " " })
    }
}

/// Formats a `kubectl patch` command with a merge patch.
pub fn patch(kind: &str, name: &str, namespace: &str, body: &str) -> String {
    format!("kubectl patch {kind} {name}{} --type=merge -p {}", within(namespace), quoted(body))
}
