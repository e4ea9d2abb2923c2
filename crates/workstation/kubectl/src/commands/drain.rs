//! `kubectl drain`: cordons a node and evicts its Pods.
//!
//! Known deviations:
//! - `--chunk-size` and `--skip-wait-for-delete-timeout` are accepted but ignored.

use api::Json;
use api::predicates::{MIRROR_ANNOTATION, is_finished_phase};
use api::wire::aggregate;
use base::{Duration, Instant};

use super::{Command, Follow, Outcome, Pause, node};
use crate::cx::Cx;
use crate::failure::{Failure, Result, fail, unknown_flag};
use crate::flags::{Args, Flag, optional, switch, text};
use crate::json_ext::{JsonExt, object};
use crate::load::DryRun;
use crate::resource;

pub(crate) const COMMAND: Command = Command {
    name: "drain",
    brief: "Drain a node in preparation for maintenance",
    usage: "kubectl drain NODE [--ignore-daemonsets] [--delete-emptydir-data] [--force] [--grace-period=N] [--timeout=5m]",
    flags: FLAGS,
    run,
};

const FLAGS: &[Flag] = &[
    switch("ignore-daemonsets"),
    switch("delete-emptydir-data"),
    switch("delete-local-data"),
    switch("force"),
    switch("disable-eviction"),
    text("grace-period"),
    text("timeout"),
    text("selector").short('l'),
    text("pod-selector"),
    text("chunk-size"),
    text("skip-wait-for-delete-timeout"),
    optional("dry-run", "unchanged"),
];

const DAEMON_SET_ERROR: &str =
    "cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)";
const LOCAL_STORAGE_ERROR: &str =
    "cannot delete Pods with local storage (use --delete-emptydir-data to override)";
const UNMANAGED_ERROR: &str =
    "cannot delete Pods that declare no controller (use --force to override)";

/// A Pod to evict.
#[derive(Clone, Debug)]
struct Eviction {
    namespace: String,
    name: String,
    uid: String,
    /// Whether the API server has accepted the eviction.
    granted: bool,
}

/// A node and the Pods that are still on it.
#[derive(Clone, Debug)]
struct NodeDrain {
    node: String,
    pods: Vec<Eviction>,
}

/// A node that couldn't be drained.
#[derive(Clone, Debug)]
struct FailedDrain {
    node: String,
    errors: Vec<String>,
}

fn run(cx: &mut Cx<'_>, args: &Args) -> Result<Outcome> {
    // The parser still knows this flag, because the commands of earlier releases may use it.
    if args.has("delete-local-data") && cx.server.compat().has(compat::Change::DrainFlags) {
        return Err(unknown_flag("drain", "delete-local-data"));
    }

    let dry_run = DryRun::of(args)?;
    let nodes = node::nodes(cx, args)?;
    for name in &nodes {
        node::mark(cx, name, true, dry_run)?;
    }

    let timeout = args.duration("timeout")?.filter(|span| span.as_micros() > 0);
    let mut queue = Vec::new();
    for node in nodes {
        let plan = Plan::of(&pods_on(cx, args, &node)?);
        let errors = plan.errors(args);
        if !errors.is_empty() {
            let failed = FailedDrain { node, errors };
            cx.print(&undrained(&failed));
            return Err(still_pending(&[failed]));
        }
        plan.warn(cx);
        queue.push(NodeDrain { node, pods: plan.evictions });
    }

    if dry_run == DryRun::Client {
        for NodeDrain { node, pods } in &queue {
            for pod in pods {
                let note = dry_run.note("");
                cx.print(&format!("evicting pod {}/{}{note}\n", pod.namespace, pod.name));
            }
            cx.print(&format!("node/{node} {}\n", dry_run.note("drained")));
        }
        return Ok(Outcome::Done);
    }

    queue.reverse();
    let mut options = Json::object();
    if let Some(seconds) = args.int("grace-period")?.filter(|seconds| *seconds >= 0) {
        options.set("gracePeriodSeconds", seconds);
    }
    if dry_run == DryRun::Server {
        options.set("dryRun", Json::Array(vec![dry_run.query().into()]));
    }
    Ok(Outcome::Follow(Box::new(Draining {
        queue,
        dry_run,
        options,
        deletes: args.is("disable-eviction"),
        timeout,
        deadline: None,
        retry_at: None,
        errors: Vec::new(),
        pending: Vec::new(),
    })))
}

fn pods_on(cx: &mut Cx<'_>, args: &Args, node: &str) -> Result<Vec<Json>> {
    let field = format!("spec.nodeName={node}");
    let selector = args.text("pod-selector").unwrap_or("");
    let query = [("fieldSelector", field.as_str()), ("labelSelector", selector)];
    cx.list(&resource::known("pods"), "", &query)
}

/// The Pods to evict from a node, and the names of those that need a flag's permission.
#[derive(Default)]
struct Plan {
    evictions: Vec<Eviction>,
    unmanaged: Vec<String>,
    /// These stay on the node, because their controller would recreate them there.
    of_daemon_sets: Vec<String>,
    with_local_storage: Vec<String>,
}

impl Plan {
    fn of(pods: &[Json]) -> Plan {
        let mut plan = Plan::default();
        for pod in pods {
            // A static Pod can't be stopped through the API server.
            if pod.look("metadata.annotations").get(MIRROR_ANNOTATION).is_some() {
                continue;
            }
            let namespace = pod.text("metadata.namespace");
            let name = pod.text("metadata.name");

            // A Pod that has finished can always be removed.
            if !is_finished_phase(pod.text("status.phase")) {
                let full_name = format!("{namespace}/{name}");
                let controller = pod.controller();
                if controller.is_some_and(|owner| owner.text("kind") == "DaemonSet") {
                    plan.of_daemon_sets.push(full_name);
                    continue;
                }
                if pod.list("spec.volumes").iter().any(|volume| volume.has("emptyDir")) {
                    plan.with_local_storage.push(full_name.clone());
                }
                if controller.is_none() {
                    plan.unmanaged.push(full_name);
                }
            }

            plan.evictions.push(Eviction {
                namespace: namespace.into(),
                name: name.into(),
                uid: pod.text("metadata.uid").into(),
                granted: false,
            });
        }
        plan
    }

    /// Returns the reasons that the node can't be drained with these flags.
    fn errors(&self, args: &Args) -> Vec<String> {
        let mut errors = Vec::new();
        if !args.is("force") {
            errors.extend(about_pods(UNMANAGED_ERROR, &self.unmanaged));
        }
        if !args.is("ignore-daemonsets") {
            errors.extend(about_pods(DAEMON_SET_ERROR, &self.of_daemon_sets));
        }
        if !args.is("delete-emptydir-data") && !args.is("delete-local-data") {
            errors.extend(about_pods(LOCAL_STORAGE_ERROR, &self.with_local_storage));
        }
        errors
    }

    /// Warns about the Pods that `--force` and `--ignore-daemonsets` let pass.
    fn warn(&self, cx: &mut Cx<'_>) {
        let mut warnings = Vec::new();
        warnings.extend(about_pods("deleting Pods that declare no controller", &self.unmanaged));
        warnings.extend(about_pods("ignoring DaemonSet-managed Pods", &self.of_daemon_sets));
        if !warnings.is_empty() {
            cx.warn(&warnings.join("; "));
        }
    }
}

/// Appends the names of Pods to a message. Returns `None` if there are none.
fn about_pods(message: &str, pods: &[String]) -> Option<String> {
    (!pods.is_empty()).then(|| format!("{message}: {}", pods.join(", ")))
}

const POLL_INTERVAL: Duration = Duration::secs(1);
const RETRY: Duration = Duration::secs(5);

/// Drains nodes one at a time, starting from the end of the list.
#[derive(Clone, Debug)]
struct Draining {
    queue: Vec<NodeDrain>,
    dry_run: DryRun,
    options: Json,
    deletes: bool,
    timeout: Option<Duration>,
    /// When the current node's `--timeout` expires.
    deadline: Option<Instant>,
    retry_at: Option<Instant>,
    /// The errors for the current node's remaining Pods.
    errors: Vec<String>,
    /// The nodes that couldn't be drained.
    pending: Vec<FailedDrain>,
}

impl Follow for Draining {
    fn step(&mut self, cx: &mut Cx<'_>) -> Result<Pause> {
        while let Some(NodeDrain { node, mut pods }) = self.queue.pop() {
            if self.deadline.is_none() {
                self.deadline = self.timeout.map(|span| cx.now + span);
            }
            self.evict(cx, &mut pods)?;
            let pods = self.remaining(cx, pods)?;
            if !pods.is_empty() {
                self.queue.push(NodeDrain { node, pods });
                return Ok(Pause::Until(cx.now + POLL_INTERVAL));
            }

            self.deadline = None;
            self.retry_at = None;
            let errors = std::mem::take(&mut self.errors);
            if errors.is_empty() {
                cx.print(&format!("node/{node} {}\n", self.dry_run.note("drained")));
            } else {
                let failed = FailedDrain { node, errors };
                cx.print(&undrained(&failed));
                self.pending.push(failed);
            }
        }
        if self.pending.is_empty() { Ok(Pause::Over) } else { Err(still_pending(&self.pending)) }
    }

    fn copy(&self) -> Box<dyn Follow> {
        Box::new(self.clone())
    }
}

impl Draining {
    fn is_late(&self, now: Instant) -> bool {
        self.deadline.is_some_and(|deadline| now >= deadline)
    }

    fn timeout_message(&self) -> String {
        let span = self.timeout.map(crate::text::human::go_duration).unwrap_or_default();
        format!("global timeout reached: {span}")
    }

    /// Checks on evicted Pods and returns the Pods that still exist.
    fn remaining(&mut self, cx: &mut Cx<'_>, pods: Vec<Eviction>) -> Result<Vec<Eviction>> {
        let mut remaining = Vec::new();
        for pod in pods {
            if pod.granted && self.dry_run == DryRun::Server {
                continue;
            }

            if pod.granted && is_gone(cx, &pod)? {
                let verb = if self.deletes { "deleted" } else { "evicted" };
                cx.print(&format!("pod/{} {verb}\n", pod.name));
            } else if pod.granted && self.is_late(cx.now) {
                let cause = self.timeout_message();
                self.errors.push(format!(
                    "error when waiting for pod \"{}\" in namespace \"{}\" to terminate: {cause}",
                    pod.name, pod.namespace
                ));
            } else {
                remaining.push(pod);
            }
        }
        Ok(remaining)
    }

    /// Requests the evictions that haven't been accepted yet. Gives up on Pods once the timeout
    /// expires.
    fn evict(&mut self, cx: &mut Cx<'_>, pods: &mut Vec<Eviction>) -> Result<()> {
        if self.retry_at.is_some_and(|at| cx.now < at) {
            return Ok(());
        }

        self.retry_at = None;
        let is_late = self.is_late(cx.now);
        for pod in pods.iter_mut().filter(|pod| !pod.granted) {
            if !self.deletes {
                let note = self.dry_run.note("");
                cx.print(&format!("evicting pod {}/{}{note}\n", pod.namespace, pod.name));
            }
            let Eviction { name, namespace, .. } = &*pod;
            if is_late {
                let cause = self.timeout_message();
                self.errors.push(format!(
                    "error when evicting pods/\"{name}\" -n \"{namespace}\": {cause}"
                ));
                continue;
            }

            match self.request_eviction(cx, pod) {
                Ok(_) => pod.granted = true,
                Err(failure) if failure.is_not_found() => pod.granted = true,
                Err(failure) if failure.is("TooManyRequests") => {
                    self.retry_at = Some(cx.now + RETRY);
                    cx.print(&format!(
                        "error when evicting pods/\"{name}\" -n \"{namespace}\" (will retry after 5s): {}\n",
                        failure.message()
                    ));
                }
                Err(failure) => {
                    return fail(format!(
                        "error when evicting pods/\"{name}\" -n \"{namespace}\": {}",
                        failure.message()
                    ));
                }
            }
        }

        if is_late {
            pods.retain(|pod| pod.granted);
        }
        Ok(())
    }

    fn request_eviction(&self, cx: &mut Cx<'_>, pod: &Eviction) -> Result<Json> {
        let path = resource::path(&resource::known("pods"), &pod.namespace, &pod.name)?;
        if self.deletes {
            return cx.delete(&path, &self.options);
        }

        let meta = object([
            ("name", pod.name.as_str().into()),
            ("namespace", pod.namespace.as_str().into()),
        ]);
        let mut body = object([
            ("apiVersion", "policy/v1".into()),
            ("kind", "Eviction".into()),
            ("metadata", meta),
        ]);
        if !self.options.fields().is_empty() {
            body.set("deleteOptions", self.options.clone());
        }
        cx.post(&format!("{path}/eviction"), &body)
    }
}

/// Formats the error for a node that couldn't be drained.
fn undrained(FailedDrain { node, errors }: &FailedDrain) -> String {
    let cause = aggregate(errors);
    format!("error: unable to drain node \"{node}\" due to error: {cause}, continuing command...\n")
}

/// Builds the final error that lists the nodes still to be drained.
fn still_pending(pending: &[FailedDrain]) -> Failure {
    let mut text = "There are pending nodes to be drained:\n".to_string();
    for failed in pending {
        text.push_str(&format!(" {}\n", failed.node));
    }

    let lines = match pending {
        [failed] => failed.errors.clone(),
        _ => pending.iter().map(|failed| aggregate(&failed.errors)).collect(),
    };
    text.push_str(&lines.join("\n"));
    text.push('\n');
    Failure::Raw(text)
}

fn is_gone(cx: &mut Cx<'_>, pod: &Eviction) -> Result<bool> {
    match cx.object(&resource::known("pods"), &pod.namespace, &pod.name) {
        Ok(found) => Ok(found.text("metadata.uid") != pod.uid),
        Err(failure) if failure.is_not_found() => Ok(true),
        Err(failure) => Err(failure),
    }
}
