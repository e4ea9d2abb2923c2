//! Findings about a container that doesn't start, exits or fails a probe.
//!
//! An injected crash is read from the fault log. The kubelet doesn't decide that exit, so it has no
//! evidence to record.

use api::Object;
use api::core::v1::{Container, ContainerStatus, Pod, Probe};
use api::evidence::{Detail, FileError, ProbeFailure, ProbeKind, Topic};
use base::{Duration, Instant};
use cluster::{Cluster, EvidenceRecord, Fault};
use i18n::t;
use runtime::Server;

use super::pods::RECENT;
use super::{command_lines, origins, requests};
use crate::finding::Step;
use crate::lookup::{faults, has_assumption, is_closed, latest, open_port};
use crate::references::Part;
use crate::wording::label;
use crate::{Cause, FieldRef, Finding, Stage};

/// The path of the annotation that describes how a Pod's images behave.
pub const IMAGES: &str = "metadata.annotations[orrery.dev/images]";
/// How long after an exit a container that is ready again still counts as restarting.
const FLAPPING: Duration = Duration::secs(90);
/// How long a server gets to open its port while no probe has run.
pub const LISTENS_IN: Duration = Duration::secs(30);

/// A container of a Pod, with its status.
#[derive(Clone, Copy)]
pub struct ContainerRef<'a> {
    pub pod: &'a Pod,
    pub spec: &'a Container,
    pub status: &'a ContainerStatus,
    pub index: usize,
    pub is_init: bool,
}

impl<'a> ContainerRef<'a> {
    /// Iterates over the containers that have a status, init containers first.
    pub fn all(pod: &'a Pod) -> impl Iterator<Item = ContainerRef<'a>> {
        let init = (&pod.spec.init_containers, &pod.status.init_container_statuses, true);
        let application = (&pod.spec.containers, &pod.status.container_statuses, false);

        [init, application].into_iter().flat_map(move |(specs, statuses, is_init)| {
            specs.iter().enumerate().filter_map(move |(index, spec)| {
                let status = statuses.iter().find(|status| status.name == spec.name)?;
                Some(ContainerRef { pod, spec, status, index, is_init })
            })
        })
    }

    /// Returns a Pod's application container, unless it has several.
    pub fn only(pod: &'a Pod) -> Option<ContainerRef<'a>> {
        ContainerRef::all(pod).find(|it| !it.is_init && pod.spec.containers.len() == 1)
    }

    pub fn status_list(&self) -> &'static str {
        if self.is_init { "initContainerStatuses" } else { "containerStatuses" }
    }

    /// Returns the path of one of the container's fields in its Pod.
    pub fn field(&self, field: &str) -> String {
        let list = if self.is_init { "initContainers" } else { "containers" };
        let dot = if field.is_empty() { "" } else { "." };
        format!("spec.{list}[{}]{dot}{field}", self.spec.name)
    }

    /// Returns the findings about the container's current state.
    pub fn failure(&self, cluster: &Cluster, object: &Object) -> Vec<Finding> {
        let ContainerStatus { state, ready, restart_count, .. } = self.status;
        let waiting = state.waiting.as_ref().map(|waiting| waiting.reason.as_str());

        let record = match waiting {
            Some("ContainerCreating" | "PodInitializing") => return Vec::new(),
            Some("CrashLoopBackOff") => self.exit_record(cluster, object),
            Some(_) => latest(cluster, object, Topic::Start, &self.spec.name),
            None if state.terminated.is_some() => {
                let exit_code = state.terminated.as_ref().map(|ended| ended.exit_code);
                let must_run = !self.is_init && self.pod.spec.restart_policy == "Always";
                if self.is_init && *ready || exit_code == Some(0) && !must_run {
                    return Vec::new();
                }
                self.exit_record(cluster, object)
            }
            // Between two crashes, a container runs and may even be ready.
            None => {
                let window = if *ready { FLAPPING } else { RECENT };
                let is_restarting = *restart_count > i32::from(*ready);
                let exit = self.exit_record(cluster, object);
                let exit = exit.filter(|exit| is_restarting && cluster.now() - exit.at < window);
                let probe = || latest(cluster, object, Topic::Readiness, &self.spec.name);
                exit.or_else(|| probe().filter(|_| !ready))
            }
        };

        match record {
            Some(record) => {
                let findings = self.explain(cluster, object, record).into_iter();
                findings.map(|finding| unless_supplied(cluster, finding)).collect()
            }
            None => Vec::from_iter(self.without_evidence(cluster, object)),
        }
    }

    /// Returns the findings about the end of the container's previous run.
    pub fn last_exit(&self, cluster: &Cluster, object: &Object) -> Vec<Finding> {
        if self.status.restart_count == 0 && self.status.last_state.terminated.is_none() {
            return Vec::new();
        }
        match self.exit_record(cluster, object) {
            Some(record) => self.explain(cluster, object, record),
            None => Vec::from_iter(self.injected_crash(cluster, object)),
        }
    }

    /// Returns the later of the container's last exit and its last failure to start, unless an
    /// injected crash has ended a later run.
    fn exit_record<'c>(&self, cluster: &'c Cluster, object: &Object) -> Option<&'c EvidenceRecord> {
        let records = [Topic::Start, Topic::Exit]
            .map(|topic| latest(cluster, object, topic, &self.spec.name));
        let record = records.into_iter().flatten().max_by_key(|record| record.at)?;

        let has_later_exit = self.latest_exit(cluster).is_some_and(|exit| record.at < exit.at);
        let is_outdated = has_later_exit && self.injected_crash(cluster, object).is_some();
        (!is_outdated).then_some(record)
    }

    /// Describes the end of the latest finished run, if it was an injected crash. The kubelet records
    /// nothing about one, and the next run may well last.
    fn injected_crash(&self, cluster: &Cluster, object: &Object) -> Option<Finding> {
        let exit = self.latest_exit(cluster)?;
        let faults = self.crash_faults(cluster, object, exit.at);
        if faults.is_empty() {
            return None;
        }

        let state = &self.status.state;
        let (field, reason) = match &state.waiting {
            Some(waiting) => ("state.waiting.reason", waiting.reason.as_str()),
            None if state.running.is_some() => ("lastState.terminated.reason", "Error"),
            None => ("state.terminated.reason", "Error"),
        };
        let cause = Cause::Exited { code: exit.code, repeats: false };
        let finding = self.observed(cluster, object, field, reason, cause);
        Some(Finding { faults, ..finding.at_stage(self.stage(Step::Run)) })
    }

    /// Returns a finding about a field of the container's status.
    fn observed(
        &self,
        cluster: &Cluster,
        object: &Object,
        field: &str,
        reason: &str,
        cause: Cause,
    ) -> Finding {
        let place = FieldRef::of(object, &self.status_path(field));
        let finding = Finding::observed(cluster, place, "kubelet", reason, cause);
        Finding { container: self.spec.name.clone(), ..finding }
    }

    fn stage(&self, step: Step) -> Stage {
        match self.is_init {
            true => Stage::Init(self.index, step),
            false => Stage::Application(step, self.index),
        }
    }

    pub fn status_path(&self, field: &str) -> String {
        format!("status.{}[{}].{field}", self.status_list(), self.spec.name)
    }

    /// Describes the container from its status. A large cluster keeps only its latest evidence.
    fn without_evidence(&self, cluster: &Cluster, object: &Object) -> Option<Finding> {
        let state = &self.status.state;
        let observed = |field, reason: &str, cause, step| {
            self.observed(cluster, object, field, reason, cause).at_stage(self.stage(step))
        };

        if state.running.is_none()
            && let Some(crash) = self.injected_crash(cluster, object)
        {
            return Some(crash);
        }
        if let Some(waiting) = &state.waiting {
            let cause = Cause::Reported(waiting.message.clone());
            return Some(observed("state.waiting.reason", &waiting.reason, cause, Step::Start));
        }
        if let Some(ended) = &state.terminated {
            let cause = self.exited(ended.exit_code);
            return Some(observed("state.terminated.reason", &ended.reason, cause, Step::Run));
        }

        // An init container that keeps running often retries a request. A sidecar only has to start.
        let is_started_sidecar = self.spec.is_sidecar() && self.status.started == Some(true);
        if !self.is_init || self.status.ready || is_started_sidecar {
            return None;
        }
        let name = &self.spec.name;
        let is_server = self.spec.restart_policy.is_none()
            && self.server(cluster).is_some_and(|server| !server.is_stand_in);
        let sentence = match is_server {
            true => t!("finding-init-server", name),
            false => t!("finding-init-running", name),
        };
        let cause = Cause::Expected(sentence.into());
        let finding = observed("state.running", "ContainersNotInitialized", cause, Step::Run);
        Some(match requests::last_failed(cluster, object, cluster.now()) {
            Some(request) if request.is_explained() => request.at_stage(self.stage(Step::Run)),
            _ => finding.because(&self.field("")),
        })
    }

    /// Returns the runtime's record of the container's latest run.
    pub fn process<'c>(&self, cluster: &'c Cluster) -> Option<&'c runtime::Container> {
        self.slot(cluster)?.current.as_deref()
    }

    /// Returns whether the container was started from an image whose contents are unknown.
    pub fn has_unknown_image(&self, cluster: &Cluster) -> bool {
        self.process(cluster).is_some_and(|process| process.set.image_context.is_open)
    }

    fn slot<'c>(&self, cluster: &'c Cluster) -> Option<&'c runtime::Slot> {
        // The runtime counts the init containers first.
        let offset = if self.is_init { 0 } else { self.pod.spec.init_containers.len() };
        let machine = cluster.kubelet(&self.pod.spec.node_name)?.runtime();
        machine.pod(&self.pod.metadata.uid)?.slots.get(offset + self.index)
    }

    /// Returns how the container's latest finished run ended.
    fn latest_exit<'c>(&self, cluster: &'c Cluster) -> Option<&'c runtime::Exit> {
        let slot = self.slot(cluster)?;
        let current = slot.current.as_ref().and_then(|container| container.exit.as_ref());
        current.or(slot.previous.as_ref().map(|previous| &previous.exit))
    }

    /// Returns the injected crashes that can have ended this container at `ended`.
    fn crash_faults(
        &self,
        cluster: &Cluster,
        object: &Object,
        ended: Instant,
    ) -> Vec<(u32, Instant)> {
        // A fault that names no container kills the first one.
        let is_first = !self.is_init && self.index == 0;
        let is_of_container = |fault: &Fault| match fault {
            Fault::Crash { namespace, pod, container, .. } => {
                pod == object.name()
                    && namespace == object.namespace()
                    && (*container == self.spec.name || container.is_empty() && is_first)
            }
            _ => false,
        };

        let mut crashes = faults(cluster, &is_of_container);
        crashes.retain(|(_, at)| (*at..*at + Duration::secs(2)).contains(&ended));
        crashes
    }

    /// Returns the container's server, while it runs.
    pub fn server<'c>(&self, cluster: &'c Cluster) -> Option<&'c Server> {
        let container = self.process(cluster)?;
        container.any_server().filter(|_| container.running())
    }

    /// Finds another container of the Pod that listens on a port which this one declares, or that
    /// runs the same server in the same way.
    fn taken_port(&self, cluster: &Cluster) -> Option<Cause> {
        let mut others = ContainerRef::all(self.pod).filter(|it| it.spec.name != self.spec.name);
        others.find_map(|other| {
            let Container { image, command, args, env, volume_mounts, .. } = other.spec;
            let is_twin = (image, command, args)
                == (&self.spec.image, &self.spec.command, &self.spec.args)
                && (env, volume_mounts) == (&self.spec.env, &self.spec.volume_mounts);

            let mut ports = other.server(cluster)?.ports.iter().map(|(port, _)| *port);
            let port = ports.find(|port| is_twin || self.declares(*port))?;
            let (name, container) = (&self.spec.name, &other.spec.name);
            Some(Cause::Described(t!("why-pod-port-in-use", name, port, container)))
        })
    }

    pub fn declares(&self, port: u16) -> bool {
        self.spec.ports.iter().any(|declared| declared.container_port == i32::from(port))
    }

    fn exited(&self, code: i32) -> Cause {
        Cause::Exited { code, repeats: self.pod.spec.restart_policy != "Never" }
    }

    /// Turns the kubelet's record into a finding, followed by what happened to the process: a fault
    /// that killed it, a request of its own that failed, or a value that it read.
    fn explain(&self, cluster: &Cluster, object: &Object, record: &EvidenceRecord) -> Vec<Finding> {
        let mut finding = self.typed(cluster, object, record);
        finding.suspects.push(FieldRef::of(object, IMAGES));

        finding.faults = self.crash_faults(cluster, object, finding.at);
        if !finding.faults.is_empty() {
            finding.inputs.clear();
            return vec![finding];
        }

        if let Some(refusal) = super::refusals::behind_probe(cluster, self, &finding) {
            return vec![refusal];
        }

        // A 404, or a closed port next to an open one, shows that the server itself is up or on its way.
        let may_depend = match &finding.cause {
            Cause::Probe {
                failure: ProbeFailure::Status(404) | ProbeFailure::Starting, ..
            } => false,
            Cause::Probe { failure: ProbeFailure::Refused(_), open_port, .. } => {
                open_port.is_none()
            }
            Cause::Probe { .. } | Cause::Exited { .. } | Cause::UncaughtError(_) => true,
            _ => false,
        };
        let request = requests::last_failed(cluster, object, finding.at).filter(|_| may_depend);

        let has_read = may_depend
            || matches!(
                finding.cause,
                Cause::File { .. } | Cause::MissingProgram(_) | Cause::MissingVariable(_)
            );
        let mut values = match has_read {
            true => origins::values(cluster, self, &record.evidence.detail),
            false => Vec::new(),
        };

        // A variable explains a request that has a cause of its own only if it holds the wrong name.
        if let Some(request) = request.as_ref().filter(|request| request.is_explained()) {
            values.retain(|value| {
                matches!(&request.cause, Cause::UnknownHost(host) if value.text.contains(host.as_str()))
                    && !value.name.starts_with('/')
            });
        }

        match (origins::culprit(&values), request) {
            (Some(value), request) => {
                let request = request.map(Finding::superseded);
                request.into_iter().chain([finding.traced_to(&value.origin)]).collect()
            }
            (None, Some(request)) if request.is_explained() => vec![finding.superseded(), request],
            (None, Some(request)) => vec![request, finding],
            (None, None) if matches!(finding.cause, Cause::Exited { code: 1.., .. }) => {
                vec![origins::with_reads(finding, &values)]
            }
            (None, None) => vec![self.with_other_container(finding)],
        }
    }

    /// Reads the record's detail into a cause and the field that decides it.
    fn typed(&self, cluster: &Cluster, object: &Object, record: &EvidenceRecord) -> Finding {
        let evidence = &record.evidence;
        let (field, step) = match (evidence.topic, evidence.reason.as_str()) {
            (Topic::Readiness, _) => ("ready", Step::BecomeReady),
            (Topic::Exit, _) if self.status.state.terminated.is_some() => {
                ("state.terminated.reason", Step::Run)
            }
            (Topic::Exit, _) => ("lastState.terminated.reason", Step::Run),
            (_, "CreateContainerConfigError") => ("state.waiting.reason", Step::Configure),
            _ if matches!(evidence.detail, Detail::Pull(_)) => ("state.waiting.reason", Step::Pull),
            _ => ("state.waiting.reason", Step::Start),
        };
        let mut finding =
            Finding::recorded(record, &self.status_path(field)).at_stage(self.stage(step));
        finding.is_assumed = step >= Step::Start && has_assumption(cluster, object);

        let flaw = command_lines::flaw(self.spec).filter(|flaw| match &evidence.detail {
            Detail::Exit(_) => evidence.reason != "OOMKilled",
            Detail::MissingProgram(path) | Detail::File { path, .. } => path.ends_with(&*flaw.word),
            _ => false,
        });
        if let Some(flaw) = flaw {
            let cause = Cause::Described(flaw.sentence);
            return finding.superseded().because(&self.field(&flaw.field)).caused_by(cause);
        }

        let is_of_volume = |input: &api::evidence::Input| input.field.starts_with("spec.volumes[");
        match evidence.detail.clone() {
            _ if evidence.reason == "OOMKilled" => {
                let limit = self.spec.resources.limits.get("memory").cloned();
                finding.caused_by(Cause::OomKilled { limit })
            }
            // The hints and repairs for a pull are about the container's own image.
            Detail::Pull(_) if evidence.inputs.iter().any(is_of_volume) => finding,
            Detail::Pull(error) => {
                finding.caused_by(Cause::ImagePull { image: self.spec.image.clone(), error })
            }
            Detail::RunsAsRoot => finding.caused_by(Cause::RunsAsRoot),
            Detail::MissingProgram(program) => finding.caused_by(Cause::MissingProgram(program)),
            Detail::File { path, error } => finding.caused_by(Cause::File { path, error }),
            Detail::MissingCapabilities(capabilities) => {
                let name = &self.spec.name;
                let cause = Cause::Described(t!("why-pod-no-capabilities", name, capabilities));
                finding
                    .superseded()
                    .because(&self.field("securityContext.capabilities"))
                    .caused_by(cause)
            }
            Detail::MissingVariable(name) => {
                let field = self.field(&format!("env[{name}]"));
                finding.superseded().because(&field).caused_by(Cause::MissingVariable(name))
            }
            // An image whose default command ends at once, such as a shell, needs another one.
            Detail::Exit(0) if self.spec.command.is_empty() && self.spec.args.is_empty() => {
                finding.superseded().because(&self.field("command")).caused_by(self.exited(0))
            }
            Detail::LockedDirectory(path) => {
                let name = &self.spec.name;
                let cause = Cause::Described(t!("why-pod-data-locked", name, path));
                finding.superseded().because(&self.field("volumeMounts")).caused_by(cause)
            }
            Detail::Exit(code) => match self.taken_port(cluster).filter(|_| code != 0) {
                Some(cause) => finding.superseded().because(&self.field("")).caused_by(cause),
                None if let Some(error) =
                    self.latest_exit(cluster).and_then(|it| it.error.as_deref()) =>
                {
                    finding.caused_by(Cause::UncaughtError(error.clone()))
                }
                None => finding.caused_by(self.exited(code)),
            },
            Detail::Probe { kind, failure } => {
                let open_port = open_port(cluster, self.pod);
                let finding = self.with_probe_address(finding, kind, &failure, open_port);
                finding.caused_by(Cause::Probe { kind, failure, open_port })
            }
            _ => finding,
        }
    }

    /// Leads from a refused probe to what gave it the wrong address: its `host`, or a port's name.
    fn with_probe_address(
        &self,
        finding: Finding,
        kind: ProbeKind,
        failure: &ProbeFailure,
        open_port: Option<u16>,
    ) -> Finding {
        let field = match kind {
            ProbeKind::Startup => "startupProbe",
            ProbeKind::Liveness => "livenessProbe",
            ProbeKind::Readiness => "readinessProbe",
        };
        let Some((_, probe)) = probes(self.spec).find(|(name, _)| *name == field) else {
            return finding;
        };

        if let Some(http) = &probe.http_get
            && matches!(http.host.as_str(), "localhost" | "127.0.0.1")
            && !self.pod.spec.host_network
        {
            return self.decided_by(
                finding,
                &format!("{field}.httpGet.host"),
                t!("why-probe-host", host = http.host),
            );
        }

        // If the open port is declared too, the probe has picked the wrong name.
        if let ProbeFailure::Refused(port) = failure
            && open_port.is_some_and(|open| !self.declares(open))
            && let Some(name) = probed_name(probe)
        {
            return self.decided_by(
                finding,
                &format!("ports[{name}].containerPort"),
                t!("why-port-name", name, port),
            );
        }
        finding
    }

    /// Leads from a missing file to another container that has it in its own file system.
    fn with_other_container(&self, finding: Finding) -> Finding {
        let Cause::File { path, error: FileError::NotFound } = &finding.cause else {
            return finding;
        };
        let other = ContainerRef::all(self.pod).find(|other| {
            let mut words = other.spec.command.iter().chain(&other.spec.args);
            other.spec.name != self.spec.name
                && other.status.restart_count == 0
                && words.any(|word| word.contains(path.as_str()))
        });
        let Some(other) = other else { return finding };
        self.decided_by(finding, "volumeMounts", t!("why-file-not-shared", name = other.spec.name))
    }

    /// Makes one of the container's fields the deciding input, for the reason in `origin`.
    fn decided_by(&self, finding: Finding, field: &str, origin: String) -> Finding {
        Finding { origin: origin.into(), ..finding.superseded().because(&self.field(field)) }
    }
}

/// Returns a finding if the kubelet waits for a probe that hasn't run yet. A long initial delay would
/// hide a wrong port for minutes, so that is reported early.
pub fn pending_probe(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    let kubelet = cluster.kubelet(&pod.spec.node_name)?;
    let (container, kind) = ContainerRef::all(pod)
        .filter(|container| container.status.state.running.is_some() && !container.status.ready)
        .find_map(|it| Some((it, kubelet.awaited_probe(&pod.metadata.uid, &it.spec.name)?)))?;
    let has_started = kind == ProbeKind::Readiness;
    let probe = if has_started { "readinessProbe" } else { "startupProbe" };

    let name = &container.spec.name;
    let cause = match wrong_probe_port(cluster, &container).filter(|_| has_started) {
        Some(cause) => cause,
        None => Cause::Expected(t!("finding-probe-pending", name, probe).into()),
    };

    let place = FieldRef::of(object, &container.status_path("ready"));
    let finding = Finding::observed(cluster, place, "kubelet", "ContainersNotReady", cause);
    let finding =
        finding.at_stage(container.stage(Step::BecomeReady)).because(&container.field(probe));
    Some(Finding { container: name.clone(), ..finding })
}

/// Explains a readiness probe for a closed port, in a container that listens on a declared one.
fn wrong_probe_port(cluster: &Cluster, container: &ContainerRef<'_>) -> Option<Cause> {
    let started = container.status.state.running.as_ref()?.started_at?.instant();
    let port = probed_port(container.spec.readiness_probe.as_ref()?)?;

    // A declared port may still open.
    if container.declares(port)
        || cluster.now() - started < LISTENS_IN
        || !is_closed(cluster, container.pod, port)
    {
        return None;
    }

    let open_port = Some(open_port(cluster, container.pod)?);
    Some(Cause::Probe {
        kind: ProbeKind::Readiness,
        failure: ProbeFailure::Refused(port),
        open_port,
    })
}

/// Iterates over a container's probes, with the names of their fields.
pub fn probes(spec: &Container) -> impl Iterator<Item = (&'static str, &Probe)> {
    let fields = ["startupProbe", "livenessProbe", "readinessProbe"].into_iter();
    let probes = fields.zip([&spec.startup_probe, &spec.liveness_probe, &spec.readiness_probe]);
    probes.filter_map(|(field, probe)| Some((field, probe.as_deref()?)))
}

/// Returns the port that a probe names by its number.
pub fn probed_port(probe: &Probe) -> Option<u16> {
    let port = probe.http_get.as_ref().map(|http| &http.port);
    let port = port.or(probe.tcp_socket.as_ref().map(|tcp| &tcp.port))?;
    u16::try_from(port.int()).ok().filter(|_| port.as_str().is_none())
}

/// Returns the port that a probe refers to by its name.
pub fn probed_name(probe: &Probe) -> Option<&str> {
    let port = probe.http_get.as_ref().map(|http| &http.port);
    port.or(probe.tcp_socket.as_ref().map(|tcp| &tcp.port))?.as_str()
}

/// Turns a finding into a wait if what the kubelet missed exists by now. Its record lasts until it
/// tries again.
fn unless_supplied(cluster: &Cluster, finding: Finding) -> Finding {
    let Cause::Missing { object, key } = &finding.cause else { return finding };
    let is_supplied = match key {
        Some(key) => Part::Key.names(cluster, object).is_some_and(|keys| keys.contains(key)),
        None => object.get(cluster).is_some(),
    };
    if !is_supplied {
        return finding;
    }

    let sentence = t!("finding-supplied", object = label(object));
    Finding { cause: Cause::Expected(sentence.into()), ..finding }
}
