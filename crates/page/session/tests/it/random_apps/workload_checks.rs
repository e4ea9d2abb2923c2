//! Compares the diagrams of workloads, networking and storage with kubectl and with real requests.

use protocol::{Kind, StatusIcon, View};

use super::{Case, Truth, has_label, selects};
use crate::page::{Object, Page};

/// Checks a diagram's counts and summary, if it is one of those that this module covers.
pub fn check(view: View, case: &mut Case, truth: &Truth, page: &mut Page) {
    let (namespace, name) = case.subject().unwrap_or_default();
    let mut workloads = truth.app.workloads.iter();
    let workload =
        workloads.find(|generated| generated.name == name && generated.namespace == namespace);
    let label = workload.map(|generated| format!("app={}", generated.app)).unwrap_or_default();
    let pods = truth.pods(|pod| pod.namespace == namespace && has_label(pod, &label));

    match (view, workload) {
        (View::Service, _) => service(case, truth),
        (View::NetworkPolicies, _) => policies(case, truth, page),
        (View::Storage, _) => storage(case, page),
        (View::Ingress, _) if case.board.focus.is_some() => {
            // The generated clusters have no Ingress controller.
            case.says("No controller serves");
        }
        (View::Deployment | View::StatefulSet, Some(generated)) => {
            case.accounts_for("Pod", &pods);
            let is_ready = generated.replicas > 0 && ready(&pods) == generated.replicas as usize;
            case.expect((case.board.answer.mark == StatusIcon::Ready) == is_ready, "the replicas");
        }
        (View::DaemonSet, Some(_)) => daemonset(case, truth, &pods),
        (View::Job, Some(_)) => {
            case.accounts_for("Pod", &pods);
            let is_broken = pods.iter().any(|pod| pod.failing && pod.columns[1].contains("Err"));
            case.expect(!is_broken || case.board.answer.mark == StatusIcon::Failed, "a failure");
        }
        (View::CronJob, Some(_)) => case.says("Next run in"),
        (View::Autoscaler, Some(generated)) => {
            let limits = format!("minReplicas {0} maxReplicas {0} ", generated.replicas);
            let texts = case.scenes[3].texts().into_iter().map(|(text, _)| text + " ");
            case.expect(texts.collect::<String>().contains(&limits), &limits);
        }
        _ => {}
    }
}

fn is_ready(pod: &Object) -> bool {
    !pod.failing && pod.columns[1] == "Running"
}

fn ready(pods: &[Object]) -> usize {
    pods.iter().filter(|pod| is_ready(pod)).count()
}

fn service(case: &mut Case, truth: &Truth) {
    let focus = case.board.focus.clone().unwrap_or_default();
    let service = truth.services.iter().find(|service| service.key == focus).unwrap();
    if service.columns[5] == "<none>" {
        return;
    }
    let pods = truth.pods(|pod| selects(service, pod));
    match (ready(&pods), pods.len()) {
        // The diagram also shows the Pods that the selector was probably meant to match.
        (_, 0) => return case.says("No endpoints"),
        (0, _) => case.says("No ready endpoints"),
        (1, 1) => case.says("routes to"),
        (2, 2) => case.says("routes to both Pods"),
        (ready, all) if ready == all => case.says(&format!("routes to all {all} Pods")),
        (ready, all) => case.says(&format!("{ready} of {all} Pods")),
    }
    case.accounts_for("Pod", &pods);
}

fn daemonset(case: &mut Case, truth: &Truth, pods: &[Object]) {
    let has_failing_pod = |node: &Object| {
        let mut on_node = case.board.children(Some(&node.key), Kind::Pod);
        on_node.any(|seat| pods.iter().any(|pod| pod.key == seat.item.key && pod.failing))
    };
    let node =
        |node: &Object| Object { failing: node.failing || has_failing_pod(node), ..node.clone() };
    let nodes: Vec<Object> = truth.nodes.iter().map(node).collect();
    case.accounts_for("Node", &nodes);
    case.expect(pods.iter().all(|pod| case.board.item(&pod.key).is_some()), "a node for each Pod");
    if ready(pods) < pods.len() {
        case.says(&format!("is ready on {} of ", ready(pods)));
    }
}

fn storage(case: &mut Case, page: &mut Page) {
    let claims = page.list("persistentvolumeclaim", "", |columns| columns[0] != "Bound");
    let volumes = page.list("persistentvolume", "", |columns| columns[3] == "Failed");
    let bound = claims.iter().filter(|claim| !claim.failing).count();
    case.accounts_for("PersistentVolumeClaim", &claims);
    case.accounts_for("PersistentVolume", &volumes);
    if bound < claims.len() && claims.len() > 1 {
        case.says(&format!("{bound} of {} PVCs", claims.len()));
    }
    let is_healthy = bound == claims.len() && bound > 0;
    case.expect((case.board.answer.mark == StatusIcon::Ready) == is_healthy, "the bound PVCs");
}

/// Repeats a few allowed and a few denied connections of the matrix with `kubectl exec`.
fn policies(case: &mut Case, truth: &Truth, page: &mut Page) {
    const SAMPLE: usize = 2;
    let pod_of = |key: &str| {
        let group = case.board.item(key)?;
        let name = key.rsplit('/').next()?;
        let workload = truth.app.workloads.iter().find(|generated| generated.name == name)?;
        let label = format!("app={}", workload.app);
        let mut pods = truth.pods.iter().filter(|pod| pod.namespace == group.namespace);
        // A Pod on a lost node is unreachable, whatever the policies allow.
        let is_lost =
            |pod: &Object| pod.columns.iter().any(|column| truth.app.failed_nodes.contains(column));
        pods.find(|pod| has_label(pod, &label) && is_ready(pod) && !is_lost(pod))
    };
    let cells = case.board.items().filter(|item| item.kind == Kind::Cell);
    let connections = cells.filter_map(|cell| {
        let (from, to) = (pod_of(cell.parent.as_ref()?)?, pod_of(&cell.edges[0].to)?);
        (from != to).then_some((from, to, cell.edges[0].live))
    });
    let (allowed, denied): (Vec<_>, Vec<_>) = connections.partition(|(.., is_allowed)| *is_allowed);
    let says_open = case.board.answer.text.starts_with("All traffic is allowed");
    case.expect(denied.is_empty() || !says_open, "denied connections");
    for (from, to, is_allowed) in allowed.iter().take(SAMPLE).chain(denied.iter().take(SAMPLE)) {
        let line = format!(
            "kubectl exec {} -n {} -- curl -s -m 1 {}",
            from.name, from.namespace, to.columns[4]
        );
        let (code, reply) = page.run(&line);
        case.expect((code == 0) == *is_allowed, &format!("{line}: {reply}"));
    }
}
