//! The summaries of the components' diagrams and of the Pod timeline.
//!
//! A sentence in the past tense is compared with the recorded decision, and with what that did to the
//! objects. A sentence in the present tense is compared with the API server and the machines.

mod api_server;
mod cloud;
mod controllers;
mod etcd;
mod kube_proxy;
mod kubelet;
mod request_path;
mod scheduler;
mod timeline;

use std::sync::Arc;

use base::{Duration, Str};
use cluster::decisions::{NetworkRequest, Query, Reconciliation, Report, Topic};
use cluster::{Cluster, ComponentKind, Fault};
use network::{HopKind, Trace};
use protocol::model::inside::FRAME;
use protocol::{Model, View};

use crate::tests::oracle::claim::{Check, Claim, Rule, ensure};
use crate::tests::oracle::operations::Action::{Apply, Inject, Request, Run};
use crate::tests::oracle::operations::{CLUSTER, Operation, change, fault};

pub const RULES: [&[Rule]; 10] = [
    &[("summary-component-outage", outage), ("summary-no-decision", no_decision)],
    api_server::RULES,
    cloud::RULES,
    controllers::RULES,
    etcd::RULES,
    kube_proxy::RULES,
    kubelet::RULES,
    request_path::RULES,
    scheduler::RULES,
    timeline::RULES,
];

const WEB: &[&str] = &["service/web"];
const DELETE_EXTRA: &str = "kubectl delete pod -l extra=$N --now --wait=false";

pub const OPERATIONS: &[Operation] = &[
    // The API server and etcd.
    change(CLUSTER, Run("kubectl get pods --as=user-$N")),
    change(CLUSTER, Run("kubectl create configmap trial --dry-run=server")),
    change(CLUSTER, Run("kubectl get configmap settings")),
    change(CLUSTER, Run("kubectl delete secret none-$N")),
    fault(
        CLUSTER,
        Inject(|_, _| Fault::Unplug(ComponentKind::Etcd(1), Str::default())),
        Inject(|_, _| Fault::Plug(ComponentKind::Etcd(1), Str::default())),
    ),
    fault(
        CLUSTER,
        Inject(|_, _| Fault::CutLink("etcd-2".into())),
        Inject(|_, _| Fault::MendLink("etcd-2".into())),
    ),
    fault(
        &["node/control-plane"],
        Run("ssh $NAME sudo mv /etc/kubernetes/manifests/etcd.yaml /tmp/"),
        Run("ssh $NAME sudo mv /tmp/etcd.yaml /etc/kubernetes/manifests/"),
    ),
    // The scheduler and the kubelet.
    fault(
        CLUSTER,
        Run(
            r#"kubectl run gated-$N -l extra=$N --image=nginx:1.27 --overrides='{"spec":{"schedulingGates":[{"name":"approval"}]}}'"#,
        ),
        Run(DELETE_EXTRA),
    ),
    fault(
        &["node"],
        Apply(
            "{apiVersion: v1, kind: Pod, metadata: {name: staged-$N, labels: {extra: '$N'}}, spec: \
             {nodeName: $NAME, restartPolicy: Never, \
             initContainers: [{name: prepare, image: 'busybox:1.36', command: [sleep, '4']}], \
             containers: [{name: app, image: 'busybox:1.36', command: [sh, -c, 'sleep 5; exit $N']}]}}",
        ),
        Run(DELETE_EXTRA),
    ),
    fault(
        &["node"],
        Run("ssh $NAME sudo systemctl stop kubelet; \
             kubectl delete pod --field-selector spec.nodeName=$NAME --force --grace-period=0"),
        Run("ssh $NAME sudo systemctl start kubelet"),
    ),
    // The cloud.
    fault(
        WEB,
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"type":"LoadBalancer"}}'"#),
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"type":"ClusterIP"}}'"#),
    ),
    fault(CLUSTER, Inject(|_, _| Fault::CutCloud), Inject(|_, _| Fault::MendCloud)),
    // Requests.
    fault(
        WEB,
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"sessionAffinity":"ClientIP"}}'"#),
        Run(r#"kubectl patch $OBJECT -p '{"spec":{"sessionAffinity":"None"}}'"#),
    ),
    change(&["pod"], Request("http://web.default:8$N")),
    change(&["pod"], Request("http://web.default/missing-$N")),
    change(&["pod"], Request("http://nothing-$N")),
    change(&["pod"], Request("http://localhost")),
    change(
        &["deployment/web"],
        Run("kubectl exec deploy/client -n $NS -- sh -c \
             'for i in $(seq 15); do wget -q -T 1 -O /dev/null http://web; sleep 0.2; done' & \
             sleep 1; kubectl delete pod -n $NS -l app=web --wait=false"),
    ),
];

fn outage(claim: &Claim<'_>) -> Check {
    let cluster = claim.cluster;
    let (component, is_running) = match claim.view {
        View::ApiServer => ("apiserver", true),
        View::Controllers => ("controllers", runs(cluster, ComponentKind::ControllerManager)),
        View::Cloud => ("controllers", runs(cluster, ComponentKind::CloudControllerManager)),
        View::Scheduler => ("scheduler", runs(cluster, ComponentKind::Scheduler)),
        View::Kubelet => ("kubelet", kubelet::Node::of(claim)?.is_running),
        view => return Err(format!("{view:?} needs no API server")),
    };
    claim.equals("component", component)?;
    ensure(is_running, "the component doesn't run")?;

    let (reachable, total) = etcd::reachable(cluster);
    match claim.argument("cause") {
        "stopped" => ensure(!cluster.api_server_state().is_listening(), "the API server runs"),
        "etcd" => ensure(cluster.is_etcd_stopped(), "etcd runs"),
        "quorum" => ensure(total > 0 && 2 * reachable <= total, "etcd has a quorum"),
        "partition" => ensure(kubelet::Node::of(claim)?.is_partitioned, "the node is connected"),
        cause => Err(format!("{cause} is no outage")),
    }
}

fn no_decision(claim: &Claim<'_>) -> Check {
    const RECENT: Duration = Duration::secs(10);

    let (of, topic) = match claim.view {
        View::ApiServer => ("apiserver", Topic::ApiServer),
        View::Scheduler => ("scheduler", Topic::Scheduler),
        View::RequestPath => ("network", Topic::Network),
        View::Cloud => ("controller", Topic::Cloud),
        _ => ("controller", Topic::Controllers),
    };
    claim.equals("of", of)?;
    ensure(claim.decision.is_none(), "a decision is drawn")?;

    // The other diagrams leave out the decisions that aren't about their focus.
    let last = claim.cluster.last_decided(&Query::all(topic).notable().by_user());
    let is_recent = last.is_some_and(|last| claim.cluster.now().since(last.at) < RECENT);
    ensure(topic != Topic::ApiServer || !is_recent, "there was a request just now")
}

/// Returns whether any process of a component runs.
fn runs(cluster: &Cluster, component: ComponentKind) -> bool {
    cluster.processes().iter().any(|process| process.component == component && process.running)
}

/// Returns the node whose kubelet or kube-proxy is drawn.
fn node_of<'a>(claim: &Claim<'a>) -> Result<&'a str, String> {
    match claim.board.item(FRAME).map(|item| &item.model) {
        Some(Model::Frame(frame)) => Ok(&frame.node),
        _ => Err("the diagram has no frame".into()),
    }
}

fn report_of<'a>(claim: &Claim<'a>) -> Result<&'a Report, String> {
    Ok(&claim.decision.ok_or("no decision is drawn")?.report)
}

fn reconciliation<'a>(claim: &Claim<'a>) -> Result<&'a Reconciliation, String> {
    let Report::Reconciliation(report) = report_of(claim)? else {
        return Err("the decision is no reconcile".into());
    };
    Ok(report)
}

fn network_request<'a>(claim: &Claim<'a>) -> Result<&'a NetworkRequest, String> {
    let Report::NetworkRequest(request) = report_of(claim)? else {
        return Err("the decision is no network request".into());
    };
    Ok(request)
}

/// Returns a trace, followed by those of the calls that it caused.
fn traces(trace: &Trace) -> Vec<&Trace> {
    let calls = trace.hops.iter().filter_map(|hop| match &hop.what {
        HopKind::Upstream { trace, .. } => Some(Arc::as_ref(trace)),
        _ => None,
    });
    [trace].into_iter().chain(calls.flat_map(traces)).collect()
}

/// Returns the hops of a request, and of the calls that it caused.
fn hops(trace: &Trace) -> impl Iterator<Item = &HopKind> {
    traces(trace).into_iter().flat_map(|trace| &trace.hops).map(|hop| &hop.what)
}

/// Returns whether a label is a Pod's name, perhaps without its hash, or a node's without its domain.
fn is_label_of(label: &str, name: &str) -> bool {
    match label.split_once('…') {
        Some((start, end)) => name.starts_with(start) && name.ends_with(end),
        None => name == label || name.split('.').next() == Some(label),
    }
}

/// Checks that an argument is the label of a Pod or a node.
fn names(claim: &Claim<'_>, argument: &str, name: &str) -> Check {
    let label = claim.argument(argument);
    ensure(is_label_of(label, name), format_args!("${argument} is {label}, but should be {name}"))
}
