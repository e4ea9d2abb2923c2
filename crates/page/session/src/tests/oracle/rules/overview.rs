//! The summaries of the cluster, the map, namespaces and nodes, and those that any diagram can have.

mod cluster;
mod losses;
mod problems;

use api::batch::v1::Job;
use api::core::v1::{Node, Pod, ResourceQuota};
use api::quantity::Quantity;

use super::workloads::replicas::Replicas;
use crate::tests::oracle::api_objects::{ApiObject, key_of};
use crate::tests::oracle::claim::{Check, Claim, Rule, ensure};
use crate::tests::oracle::operations::Action::{Apply, Reapply, Run};
use crate::tests::oracle::operations::{CLUSTER, Operation, change, fault};

pub const RULES: &[Rule] = &[
    ("summary-problem", problems::listed),
    ("summary-problem-component", problems::component),
    ("summary-problem-etcd-member", problems::etcd_member),
    ("summary-problem-etcd-quorum", problems::etcd_quorum),
    ("summary-problem-missing", problems::missing),
    ("summary-problem-node", problems::node),
    ("summary-problem-nodes", |claim| problems::nodes(claim).map(drop)),
    ("summary-problem-zone", problems::zone),
    ("summary-lost-workloads", losses::workloads),
    ("summary-lost-data", losses::data),
    ("summary-drain-blocked", losses::blocked_drain),
    ("summary-absent-missing", is_absent),
    ("summary-absent-deleted", |claim| {
        is_absent(claim)?;
        ensure(losses::was_written(claim, claim.about.unwrap_or_default()), "it never existed")
    }),
    ("summary-absent-namespace", |claim| {
        let key = format!("namespace/{}", claim.argument("namespace"));
        let holds = match (claim.argument("state"), claim.api.get(&key)) {
            ("deleting", Some(namespace)) => namespace.is_terminating(),
            ("deleted", None) => losses::was_written(claim, &key),
            (state, namespace) => state == "missing" && namespace.is_none(),
        };
        ensure(holds, format_args!("that isn't the state of {key}"))
    }),
    ("summary-no-pods", |claim| ensure(claim.api.all("pod").next().is_none(), "there are Pods")),
    ("summary-cluster-pods", cluster::pods),
    ("summary-cluster-workload", cluster::workload),
    ("summary-cluster-job", |claim| {
        let job = labeled(claim, claim.argument("object"))?;
        ensure(!matches!(job.status(), "Complete" | "Failed"), "it has finished")
    }),
    ("summary-cluster-unsettled", cluster::unsettled),
    ("summary-cluster-settled", cluster::settled),
    ("summary-cluster-withheld", |claim| claim.equals("count", claim.problems.withheld)),
    ("summary-node", node),
    ("summary-node-free", free_resources),
    ("summary-grid", |claim| {
        let (ready, all) = match claim.argument("kind") {
            "node" => {
                let is_ready =
                    |node: &&ApiObject| reports_ready(node) && claim.cluster.has_power(&node.name);
                (claim.api.all("node").filter(is_ready).count(), claim.api.all("node").count())
            }
            _ => ready_and_live(&claim.api.all("pod").collect::<Vec<_>>()),
        };
        claim.equals("ready", ready)?;
        claim.equals("unready", all - ready)?;
        claim.equals("all", all)
    }),
    ("summary-map", map),
    ("summary-namespace-pods", |claim| claim.equals("pods", pods_of_namespace(claim)?.len())),
    ("summary-namespace-unready", |claim| {
        let (ready, live) = ready_and_live(&pods_of_namespace(claim)?);
        claim.equals("ready", ready)?;
        claim.equals("live", live)
    }),
    ("summary-namespace-elsewhere", |claim| {
        ensure(pods_of_namespace(claim)?.is_empty(), "it has Pods")?;
        claim.equals("pods", claim.api.pods_of(claim.named("namespace", "other")?).len())
    }),
    ("summary-namespace-quota-full", |claim| {
        let namespace = claim.subject()?;
        claim.equals("name", &namespace.name)?;

        let resource = claim.argument("resource").to_lowercase();
        let mut quotas = claim.api.all("resourcequota").filter(|it| it.namespace == namespace.name);
        let is_full = quotas.any(|quota| {
            let status = &quota.typed::<ResourceQuota>().status;
            status.hard.iter().filter(|(name, _)| name.ends_with(&resource)).any(|(name, hard)| {
                status.used.get(name).is_some_and(|used| used.milli_value() >= hard.milli_value())
            })
        });
        ensure(is_full, "no such quota is used up")
    }),
];

pub const OPERATIONS: &[Operation] = &[
    fault(
        CLUSTER,
        Run("kubectl run solo-$N --image=nginx:1.27"),
        Run("kubectl delete pod -l run --wait=false"),
    ),
    fault(
        &["node"],
        Run("kubectl create pdb all --selector=app --max-unavailable=0; sleep 1; \
             kubectl drain $NAME --ignore-daemonsets --force --delete-emptydir-data --timeout=20s"),
        Run("kubectl delete pdb all; kubectl uncordon $NAME"),
    ),
    fault(
        &["statefulset"],
        Run("kubectl delete $OBJECT --wait=false; kubectl delete pvc --all -n $NS --wait=false"),
        Reapply,
    ),
    change(CLUSTER, Apply("{apiVersion: v1, kind: Namespace, metadata: {name: empty}}")),
];

/// Returns the item key for a label such as `Deployment shop/web`, whether or not the object exists.
fn key_of_label(label: &str) -> String {
    let (kind, name) = label.split_once(' ').unwrap_or_default();
    let kind = kind.to_lowercase();
    let is_cluster_scoped = api::KINDS.iter().any(|it| it.singular == kind && !it.namespaced);
    let (namespace, name) = name.split_once('/').unwrap_or(("default", name));
    key_of(&kind, if is_cluster_scoped { "" } else { namespace }, name)
}

fn labeled<'a>(claim: &Claim<'a>, label: &str) -> Result<&'a ApiObject, String> {
    claim.api.get(&key_of_label(label)).ok_or_else(|| format!("{label} doesn't exist"))
}

/// Returns whether a Pod will still run containers. Its phase follows a moment after they complete.
fn is_live(pod: &ApiObject) -> bool {
    let restarts = pod.typed::<Pod>().spec.restart_policy == "Always";
    pod.is_active() && (restarts || pod.status() != "Completed")
}

fn ready_and_live(pods: &[&ApiObject]) -> (usize, usize) {
    let count = |holds: fn(&ApiObject) -> bool| pods.iter().filter(|pod| holds(pod)).count();
    (count(ApiObject::is_ready), count(is_live))
}

fn reports_ready(node: &ApiObject) -> bool {
    node.status().starts_with("Ready")
}

/// Returns whether a node's machine has a fault, or the control plane has given up on it.
fn is_down(claim: &Claim<'_>, node: &ApiObject) -> bool {
    problems::machine_fault(claim, &node.name).is_some() || !reports_ready(node)
}

fn is_absent(claim: &Claim<'_>) -> Check {
    let key = claim.about.ok_or("the diagram has no subject")?;
    let (kind, name) = claim.argument("object").split_once(' ').unwrap_or_default();
    let is_subject = key.starts_with(&format!("{}/", kind.to_lowercase())) && key.ends_with(name);
    ensure(is_subject, format_args!("the diagram is about {key}"))?;
    ensure(claim.api.get(key).is_none(), "it exists")
}

fn pods_of_namespace<'a>(claim: &Claim<'a>) -> Result<Vec<&'a ApiObject>, String> {
    let namespace = claim.subject()?;
    claim.equals("name", &namespace.name)?;
    Ok(claim.api.pods_of(namespace))
}

fn node(claim: &Claim<'_>) -> Check {
    let node = claim.named("node", "name")?;
    let Node { spec, status, .. } = node.typed();
    let mut conditions = status.conditions.iter();
    let holds = match claim.argument("state") {
        "cordoned" => spec.unschedulable,
        "pressure" => conditions.any(|it| it.type_.ends_with("Pressure") && it.status == "True"),
        "joining" => !reports_ready(node) && problems::machine_fault(claim, &node.name).is_none(),
        _ => is_down(claim, node),
    };
    ensure(holds, format_args!("it is {}", node.status()))
}

fn free_resources(claim: &Claim<'_>) -> Check {
    let node = claim.subject()?;
    claim.equals("name", &node.name)?;
    ensure(node.status() == "Ready" && !is_down(claim, node), "it takes no Pods")?;

    let mut pods = claim.api.pods_of(node);
    pods.retain(|pod| !pod.has_finished());
    let free = |resource: &str| {
        let amount =
            |list: &api::Map<Quantity>| list.get(resource).map_or(0, Quantity::milli_value);
        let requests = pods.iter().map(|pod| api::quota::pod_totals(&pod.typed::<Pod>().spec).0);
        let requested: i64 = requests.map(|requests| amount(&requests)).sum();
        (amount(&node.typed::<Node>().status.allocatable) - requested).max(0) as f64 / 1e3
    };

    for resource in ["cpu", "memory"] {
        let (number, unit) = claim.argument(resource).split_once(' ').unwrap_or_default();
        let (unit, precision) = match unit {
            "GiB" => (f64::from(1 << 30), 0.01),
            "MiB" => (f64::from(1 << 20), 1.0),
            _ => (1.0, 0.01),
        };
        let said = number.strip_suffix('m').map_or(number.parse(), |_| Ok(0.0_f64));
        let truth = free(resource) / unit;
        let is_close = said.is_ok_and(|said| (said - truth).abs() <= precision);
        ensure(is_close, format_args!("{truth} of {resource} is left"))?;
    }
    Ok(())
}

fn map(claim: &Claim<'_>) -> Check {
    let is_shown = |object: &&ApiObject| match claim.about {
        Some(namespace) => namespace == key_of("namespace", "", &object.namespace),
        None => !object.namespace.starts_with("kube-") && object.namespace != "ingress-nginx",
    };
    let has_card = |object: &&ApiObject| {
        // A Pod that terminates along with its controller gets no card.
        let is_leaving = object.kind == "pod"
            && !object.object.meta().owner_references.is_empty()
            && !is_live(object);
        claim.api.controller(object).is_none() && !is_leaving
    };

    let kinds = ["deployment", "statefulset", "daemonset", "cronjob", "job", "replicaset", "pod"];
    let objects = kinds.into_iter().flat_map(|kind| claim.api.all(kind)).filter(is_shown);
    let cards: Vec<&ApiObject> = objects.filter(has_card).collect();
    claim.equals("workloads", cards.len())?;

    let (ready, live) = ready_and_live(&claim.api.all("pod").filter(is_shown).collect::<Vec<_>>());
    let lacking: usize = cards.iter().map(|workload| lacking_pods(claim, workload)).sum();
    claim.equals("ready", ready)?;
    claim.equals("pods", live + lacking)
}

/// Counts the Pods that a workload desires, but doesn't have.
fn lacking_pods<'a>(claim: &Claim<'a>, workload: &'a ApiObject) -> usize {
    match workload.kind {
        _ if workload.is_terminating() => 0,
        "pod" | "cronjob" => 0,
        "job" => {
            let Job { spec, status, .. } = workload.typed();
            let is_new = status.start_time.is_none()
                && spec.suspend != Some(true)
                && claim.api.pods_of(workload).is_empty();
            let first = spec.parallelism.unwrap_or(1).min(spec.completions.unwrap_or(i32::MAX));
            if is_new { first as usize } else { 0 }
        }
        _ => {
            let Replicas { desired, active, .. } = Replicas::of(claim, workload);
            desired.saturating_sub(active.len())
        }
    }
}
