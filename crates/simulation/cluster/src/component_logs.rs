//! The logs of the control plane's components and of kube-proxy.
//!
//! These components are simulated outside of their containers, so their lines are derived when a log is
//! read, from the API server's record of writes and from the Events that those wrote.
//!
//! Known deviations:
//! - A log shows each write of its component, apart from those of Leases. At their default verbosity,
//!   the real components log less. The lines about writes are the simulator's own, and the log says so.
//! - The API server logs once that it can't reach etcd, and loses that line when etcd is back.
//! - A log has only its newest lines, and loses the line about an Event when that expires.
//! - kube-proxy logs only its start.

use api::Kind as _;
use api::core::v1::Event;
use apiserver::http::Forward;
use apiserver::ledger::WriteRecord;
use base::{Instant, Str};
use kubelet::LogOptions;
use runtime::components::{etcd_refusal, klog};
use runtime::log::{ComponentRun, Log};

use crate::{Body, Cluster, ComponentKind};

/// The number of derived lines in a log.
const LINES_MAX: usize = 1_000;
/// The number of writes that are searched for them.
const WRITES_MAX: usize = 50_000;
/// What the simulator's own lines have in place of a source file.
pub(crate) const OWN_SOURCE: &str = "orrery";

/// The sources of the controller manager's Events that aren't the names of its controllers.
const EVENT_SOURCES: [&str; 6] = [
    "controllermanager",
    "daemonset-controller",
    "garbage-collector-controller",
    "node-controller",
    "persistentvolume-controller",
    "replication-controller",
];
/// The controller manager's controllers whose names don't end with `-controller`. The process also
/// runs provisioners and CSI sidecars, which have Pods of their own in a real cluster.
const OTHER_CONTROLLERS: [&str; 2] = ["generic-garbage-collector", "horizontal-pod-autoscaler"];

/// A client's position in a component's log.
#[derive(Clone, Debug)]
pub(crate) struct FollowedLog {
    run: ComponentRun,
    options: LogOptions,
    /// The last revision whose line was sent, or `None` before the first read.
    revision: Option<i64>,
}

impl Cluster {
    /// Returns a container's log as `kubectl logs` prints it.
    pub(crate) fn log_text(&self, log: &Log, options: &LogOptions) -> String {
        if log.component.is_none() {
            return log.text(options);
        }
        self.with_component_lines(log).text(options)
    }

    /// Returns a container's log with the lines of the component that it stands for, if any.
    pub(crate) fn with_component_lines(&self, log: &Log) -> Log {
        let lines = log.component.as_ref().map(|run| self.component_lines(run, None));
        log.merged(lines.unwrap_or_default())
    }

    /// Starts to follow a component's lines, if a request is for the log of its container.
    pub(crate) fn follow_component_log(&self, forward: &Forward) -> Option<FollowedLog> {
        if forward.what != "log" {
            return None;
        }

        let (container, options) = LogOptions::read(&forward.query, self.now);
        let kubelet = self.kubelet(&forward.node)?;
        let log = kubelet.log(&forward.pod.namespace, &forward.pod.name, &container, &options);
        let run = ComponentRun::clone(log.ok()?.component.as_ref()?);
        Some(FollowedLog { run, options: LogOptions { until: None, ..options }, revision: None })
    }

    /// Returns the lines of a component since the last call.
    pub(crate) fn read_followed_log(&self, followed: &mut FollowedLog) -> String {
        let lines = self.component_lines(&followed.run, followed.revision);
        let text = Log::default().merged(lines).text(&followed.options);
        followed.revision = Some(self.server.revision());
        followed.options.tail = None;
        text
    }

    /// Returns a component's lines after a revision, or with `None` from its start, oldest first.
    #[cold]
    fn component_lines(&self, run: &ComponentRun, after: Option<i64>) -> Vec<(Instant, Str)> {
        let controllers = self.controller_names();
        let writes = self.server.writes().take(WRITES_MAX);
        let writes =
            writes.take_while(|write| write.time >= run.started && Some(write.revision) > after);

        let mut lines = Vec::new();
        if after.is_none() {
            lines.extend(self.lost_etcd_line(run));
        }
        for write in writes {
            if write.kind.kind == "Lease" || run.ended.is_some_and(|ended| write.time > ended) {
                continue;
            }

            let line = match run.program {
                "etcd" => etcd_line(write),
                "kube-apiserver" => api_server_line(write),
                "kube-controller-manager" => self.controller_line(write, &controllers),
                "kube-scheduler" => self.scheduler_line(write),
                _ => break,
            };
            lines.extend(line.map(|line| (write.time, Str::from(line))));
            if lines.len() == LINES_MAX {
                break;
            }
        }

        if after.is_none() {
            lines.push((run.started, notice(run).into()));
            lines.push((run.started, self.first_line(run).into()));
        }
        lines.reverse();
        lines
    }

    fn first_line(&self, run: &ComponentRun) -> String {
        let kubelet = self.kubelet(self.control_plane());
        let version = kubelet.map_or("", |kubelet| &kubelet.config().kubelet_version);
        let (source, message) = match run.program {
            "etcd" => return etcd_entry("info", run.started, r#""msg":"starting an etcd server""#),
            "kube-apiserver" => {
                ("secure_serving.go:211", "Serving securely on [::]:6443".to_owned())
            }
            "kube-controller-manager" => {
                ("controllermanager.go:211", format!("\"Starting\" version=\"{version}\""))
            }
            "kube-scheduler" => (
                "server.go:183",
                format!("\"Starting Kubernetes Scheduler\" version=\"{version}\""),
            ),
            _ => ("server_linux.go:137", "\"Using iptables Proxier\"".to_owned()),
        };
        klog('I', run.started, source, &message)
    }

    fn lost_etcd_line(&self, run: &ComponentRun) -> Option<(Instant, Str)> {
        let at = self.etcd_data.closed_at.max(run.started);
        let has_ended = run.ended.is_some_and(|ended| ended <= at);
        if run.program != "kube-apiserver" || has_ended || !self.is_etcd_stopped() {
            return None;
        }
        Some((at, klog('W', at, "logging.go:55", &etcd_refusal("127.0.0.1:2379")).into()))
    }

    fn scheduler_line(&self, write: &WriteRecord) -> Option<String> {
        let event = self.written_event(write)?;
        if !event.reporting_instance.ends_with("kube-scheduler") {
            return None;
        }

        let pod = subject(&event);
        let (source, message) = match event.reason.as_str() {
            "Scheduled" => {
                let node = event.message.rsplit(' ').next().unwrap_or_default();
                let text = format!("\"Successfully bound pod to node\" pod={pod:?} node={node:?}");
                ("schedule_one.go:481", text)
            }
            "FailedScheduling" => {
                let error = event.message.as_str();
                let text = format!(
                    "\"Unable to schedule pod; no fit; waiting\" pod={pod:?} err={error:?}"
                );
                ("schedule_one.go:1239", text)
            }
            _ => return Some(event_line(write, &event)),
        };
        Some(klog('I', write.time, source, &message))
    }

    fn controller_line(&self, write: &WriteRecord, controllers: &[&str]) -> Option<String> {
        let actor = write.cause.actor.as_str();
        if !controllers.contains(&actor) {
            return None;
        }
        if write.kind.kind == "Event" {
            return Some(event_line(write, &*self.written_event(write)?));
        }

        let message = format!("\"Sent write\" logger={actor:?} {}", describe(write));
        Some(klog('I', write.time, OWN_SOURCE, &message))
    }

    /// Returns the names under which the controller manager writes.
    fn controller_names(&self) -> Vec<&'static str> {
        let mut names = EVENT_SOURCES.to_vec();
        if let Some(process) = self.process(ComponentKind::ControllerManager, "")
            && let Body::ControllerManager(runner) = &process.body
        {
            let all = runner.load().map(|(name, ..)| name);
            names.extend(
                all.filter(|it| it.ends_with("-controller") || OTHER_CONTROLLERS.contains(it)),
            );
        }
        names
    }

    /// Returns the Event that a write has created or repeated, unless that has expired.
    fn written_event(&self, write: &WriteRecord) -> Option<std::sync::Arc<Event>> {
        if write.kind.kind != "Event" || is_removal(write) {
            return None;
        }
        self.server.get(Event::INFO, &write.key.namespace, &write.key.name)?.arc()
    }
}

/// Returns the line that tells how a log differs from the real component's.
fn notice(run: &ComponentRun) -> String {
    let program = run.program;
    let text = match program {
        "kube-proxy" => "Only the start of kube-proxy's log is simulated.".to_owned(),
        "kube-scheduler" => "A real kube-scheduler logs its decisions only with --v=2.".to_owned(),
        _ => format!(
            "Lines marked {OWN_SOURCE} are the simulator's own. A real {program} doesn't log each write."
        ),
    };

    if program == "etcd" {
        let fields = format!(r#""caller":"{OWN_SOURCE}","msg":"{text}""#);
        return etcd_entry("info", run.started, &fields);
    }
    klog('I', run.started, OWN_SOURCE, &text)
}

fn api_server_line(write: &WriteRecord) -> Option<String> {
    if write.kind.kind == "Event" || write.cause.actor == "etcd" {
        return None;
    }

    let client = write.cause.actor.as_str();
    let message = format!("\"Stored write\" client={client:?} {}", describe(write));
    Some(klog('I', write.time, OWN_SOURCE, &message))
}

fn etcd_line(write: &WriteRecord) -> Option<String> {
    let key = apiserver::registry::of(write.kind)?.key(&write.key.namespace, &write.key.name);
    let revision = write.revision;
    let fields = format!(
        r#""caller":"{OWN_SOURCE}","msg":"applied write","key":"{key}","revision":{revision}"#
    );
    Some(etcd_entry("debug", write.time, &fields))
}

fn etcd_entry(level: &str, at: Instant, fields: &str) -> String {
    let time = api::time::Civil::from(at);
    format!(r#"{{"level":"{level}","ts":"{time}.{:06}Z",{fields}}}"#, time.micros)
}

fn event_line(write: &WriteRecord, event: &Event) -> String {
    let message = format!(
        "\"Event occurred\" logger={:?} object={:?} kind={:?} type={:?} reason={:?} message={:?}",
        write.cause.actor.as_str(),
        subject(event),
        event.involved_object.kind.as_str(),
        event.type_.as_str(),
        event.reason.as_str(),
        event.message.as_str(),
    );
    klog('I', write.time, "event.go:389", &message)
}

/// Returns the namespace and name of the object that an Event is about.
fn subject(event: &Event) -> String {
    let object = &event.involved_object;
    api::Key::new(object.namespace.clone(), object.name.clone()).to_string()
}

fn describe(write: &WriteRecord) -> String {
    let WriteRecord { verb, kind, key, revision, .. } = write;
    format!("verb={verb:?} kind={:?} object=\"{key}\" resourceVersion=\"{revision}\"", kind.kind)
}

fn is_removal(write: &WriteRecord) -> bool {
    matches!(write.verb, "delete" | "expire")
}
