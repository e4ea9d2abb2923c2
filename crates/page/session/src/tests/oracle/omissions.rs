//! Checks that Problems leaves out no failure that is beyond doubt, whatever else it lists.

use api::core::v1::{PodSpec, Service};
use base::Duration;
use cluster::ComponentKind::{ApiServer, ControllerManager, Kubelet, Scheduler};
use protocol::Impact;

use super::api_objects::ApiObject;
use super::claim::{Check, ensure};
use super::judge::State;
use super::messages::Text;

type OmissionCheck = fn(State<'_>) -> Check;

/// The checks, by name.
pub const CHECKS: &[(&str, OmissionCheck)] = &[
    ("a stopped component is listed", components),
    ("a node that is down is listed", nodes),
    ("a failing Pod is listed", pods),
    ("a Service that selects nothing is listed", services),
];

/// The statuses of a Pod that has already failed to start, or to keep running.
const FAILURES: [&str; 4] =
    ["ErrImagePull", "ImagePullBackOff", "CreateContainerConfigError", "CrashLoopBackOff"];
/// The time after which a Service's last change can't explain a lack of endpoints.
const SETTLES_IN: Duration = Duration::secs(5);

fn components(state: State<'_>) -> Check {
    for kind in [ApiServer, ControllerManager, Scheduler] {
        if !state.cluster.is_working(kind) {
            is_listed(state, &format!("part/{}", kind.as_str()), "is stopped")?;
        }
    }
    if state.cluster.is_etcd_stopped() {
        is_listed(state, "part/etcd", "is stopped")?;
    }
    for node in state.api.all("node").filter(|node| !node.is_terminating()) {
        if state.cluster.lacks_proxy(&node.name.as_str().into()) {
            is_listed(state, &format!("part/kube-proxy/{}", node.name), "is stopped")?;
        }
    }
    Ok(())
}

fn nodes(state: State<'_>) -> Check {
    for node in state.api.all("node").filter(|node| !node.is_terminating()) {
        if is_down(state, &node.name) {
            is_listed(state, &node.key, "is down")?;
        }
    }
    Ok(())
}

fn pods(state: State<'_>) -> Check {
    for pod in state.api.all("pod").filter(|pod| pod.is_active()) {
        let workload = state.api.workload_of(pod);
        let (Some(spec), Some(template)) = (pod.pod_spec(), workload.pod_spec()) else { continue };

        // A Pod on a node that is down is that node's problem, and an outdated one may be on its way out.
        let node = state.api.get(&format!("node/{}", spec.node_name));
        let has_working_node = node.is_some_and(|node| node.status().starts_with("Ready"))
            && !is_down(state, &spec.node_name);
        if FAILURES.contains(&pod.status()) && has_working_node && runs_same(spec, template) {
            is_listed(state, &workload.key, &format!("has a Pod in {}", pod.status()))?;
        }
    }
    Ok(())
}

fn services(state: State<'_>) -> Check {
    let State { api, cluster, .. } = state;
    let has_settled = |object: &ApiObject| cluster.now().since(object.read_at) > SETTLES_IN;

    for service in api.all("service").filter(|service| !service.is_terminating()) {
        let spec = &service.typed::<Service>().spec;
        let needs_endpoints = !spec.selector.is_empty() && spec.type_ != "ExternalName";
        let is_empty = api.pods_of(service).is_empty() && api.endpoints(service).is_empty();
        let is_settled = has_settled(service) && api.slices(service).into_iter().all(has_settled);

        // A workload that lacks its Pods is to blame instead.
        let mut workloads =
            ["deployment", "statefulset", "daemonset"].into_iter().flat_map(|kind| api.all(kind));
        let awaits_pods = workloads.any(|workload| {
            let labels = workload.template().map(|template| &template.metadata.labels);
            workload.namespace == service.namespace
                && workload.desired() != Some(0)
                && spec
                    .selector
                    .iter()
                    .all(|(key, value)| labels.is_some_and(|labels| labels.get(key) == Some(value)))
        });

        if needs_endpoints && is_empty && is_settled && !awaits_pods {
            is_listed(state, &service.key, "selects no Pod")?;
        }
    }
    Ok(())
}

/// Checks that an object has an entry, or shares the cause of one.
fn is_listed(state: State<'_>, key: &str, failure: &str) -> Check {
    let has_same_cause =
        |impact: &Impact| Text::parse(&impact.text).id() == Some("problem-impact-same-cause");
    let is_listed = state.shown.problems.problems.iter().any(|problem| {
        let may_be_counted = problem.more_impacts > 0 && problem.impacts.iter().all(has_same_cause);
        problem.key == key
            || may_be_counted
            || problem.impacts.iter().any(|impact| impact.key == key && has_same_cause(impact))
    });
    ensure(is_listed, format_args!("{key} {failure}"))
}

fn is_down(state: State<'_>, node: &str) -> bool {
    state.cluster.process(Kubelet, node).is_some_and(|kubelet| {
        !state.cluster.has_power(node) || kubelet.is_disconnected() || !kubelet.running
    })
}

/// Returns whether two specs agree in the fields by which the operations make a container fail.
fn runs_same(pod: &PodSpec, template: &PodSpec) -> bool {
    pod.containers.iter().zip(&template.containers).all(|(running, desired)| {
        running.image == desired.image
            && running.command == desired.command
            && running.env == desired.env
            && running.liveness_probe == desired.liveness_probe
            && running.resources.limits == desired.resources.limits
    })
}
