//! Compares the diagrams of the cluster, of Pods, of configuration and of access with kubectl.

use protocol::{Kind, StatusIcon, View};

use super::application::{Fault, Workload};
use super::{Case, Truth, has_label, selects};
use crate::page::{Object, Page};

/// Checks a diagram's counts and summary, if it is one of those that this module covers.
pub fn check(view: View, case: &mut Case, truth: &Truth, page: &mut Page) {
    let (namespace, name) = case.subject().unwrap_or_default();
    match view {
        View::Cluster => cluster(case, truth),
        View::AllNodes => all_nodes(case, truth),
        View::NodeResources => node_resources(case, truth, page, &name),
        View::Namespace => self::namespace(case, truth, page, &name),
        View::Labels => labels(case, truth, &namespace, &name),
        View::Pod => pod(case, truth),
        View::PodTimeline => timeline(case, truth),
        View::ConfigMap | View::Secret if name == truth.app.config => {
            config(case, truth, view, &namespace)
        }
        View::Rbac => rbac(case, truth, page),
        _ => {}
    }
}

/// Returns whether a Pod can't start its containers.
fn is_broken(pod: &Object) -> bool {
    pod.failing && !matches!(pod.columns[1].as_str(), "Running" | "Pending")
}

fn is_of(workload: &Workload, pod: &Object) -> bool {
    pod.namespace == workload.namespace && has_label(pod, &format!("app={}", workload.app))
}

fn cluster(case: &mut Case, truth: &Truth) {
    // The control plane and kube-proxy are drawn as components.
    let pods = truth
        .pods(|pod| !has_label(pod, "tier=control-plane") && !has_label(pod, "k8s-app=kube-proxy"));
    case.accounts_for("Pod", &pods);
    case.accounts_for("Node", &truth.nodes);
    case.accounts_for("Service", &truth.services);
    let has_problem =
        pods.iter().chain(&truth.nodes).chain(&truth.services).any(|object| object.failing);
    let answer = case.board.answer.clone();
    case.expect(
        !has_problem || !matches!(answer.mark, StatusIcon::Plain | StatusIcon::Ready),
        "a problem",
    );
    let ready = truth.pods(|pod| !pod.failing && pod.columns[1] == "Running").len();
    let counted = answer.counts.iter().find(|count| count.word == "Running");
    case.expect(
        counted.is_none_or(|count| count.number as usize == ready),
        &format!("{ready} Running"),
    );
}

fn all_nodes(case: &mut Case, truth: &Truth) {
    let (all, down) = (truth.nodes.len(), truth.nodes.iter().filter(|node| node.failing).count());
    case.says(&match (down, all) {
        (0, 1) => "1 node is ready".into(),
        (0, _) => format!("{all} nodes are ready"),
        _ => format!("{down} of {all} nodes"),
    });
    if case.board.grid.blocks.is_empty() {
        case.accounts_for("Node", &truth.nodes);
        return case.accounts_for("Pod", &truth.pods(|pod| pod.columns[5] != "<none>"));
    }
    let cells = |scene: &diagram::Scene| scene.cells.as_ref().map(|cells| cells.all().count());
    case.expect(case.scenes.iter().all(|scene| cells(scene) == Some(all)), "a cell per node");
    let down: Vec<Object> = truth.nodes.iter().filter(|node| node.failing).cloned().collect();
    case.accounts_for("Node", &down);
}

fn node_resources(case: &mut Case, truth: &Truth, page: &mut Page, node: &str) {
    case.accounts_for(
        "Pod",
        &truth.pods(|pod| pod.columns[5] == node && pod.columns[1] != "Completed"),
    );
    let (_, text) = page.run(&format!("kubectl describe node {node}"));
    let cpu = |section: &str| {
        let mut lines = text.split_once(section).unwrap().1.lines();
        let amount =
            lines.find(|line| line.trim().starts_with("cpu")).unwrap().split_whitespace().nth(1);
        api::quantity::Quantity::parse(amount.unwrap()).unwrap().milli_value()
    };
    let free = (cpu("Allocatable:") - cpu("Allocated resources:")) as f64 / 1e3;
    let is_too_large = |workload: &Workload| {
        workload.fault == Fault::TooLarge && truth.pods.iter().any(|pod| is_of(workload, pod))
    };
    match truth.app.workloads.iter().any(is_too_large)
        || case.board.answer.mark == StatusIcon::Pending
    {
        true => case.says(&format!("with only {free} left")),
        false => case.says(&format!("{node} has {free} CPU")),
    }
}

fn namespace(case: &mut Case, truth: &Truth, page: &mut Page, name: &str) {
    let pods = truth.pods(|pod| pod.namespace == name);
    let here = |mut all: Vec<Object>| {
        all.retain(|controller| controller.namespace == name);
        all
    };
    case.accounts_for("Pod", &pods);
    case.accounts_for("Service", &here(truth.services.clone()));
    case.accounts_for("Ingress", &here(page.list("ingress", "", |_| false)));
    let claims = page.list("persistentvolumeclaim", "", |columns| columns[0] != "Bound");
    case.accounts_for("PersistentVolumeClaim", &here(claims));

    for kind in ["Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob"] {
        let mut all = here(page.list(&kind.to_lowercase(), "", |_| false));
        for controller in &mut all {
            let generated =
                truth.app.workloads.iter().find(|workload| workload.name == controller.name);
            let owns = |pod: &Object| {
                generated
                    .map_or(pod.name.starts_with(&controller.name), |workload| is_of(workload, pod))
            };
            controller.failing = pods.iter().any(|pod| pod.failing && owns(pod));
        }
        case.accounts_for(kind, &all);
    }

    let mut namespaces = page.list("namespace", "", |_| false);
    for namespace_row in &mut namespaces {
        namespace_row.failing =
            truth.pods.iter().any(|pod| pod.namespace == namespace_row.name && is_broken(pod));
    }
    case.accounts_for("Namespace", &namespaces);

    let count = |condition: fn(&Object) -> bool| pods.iter().filter(|pod| condition(pod)).count();
    let share = |count: usize| match count {
        1 => format!("1 Pod of {} ", pods.len()),
        _ => format!("{count} of {} Pods", pods.len()),
    };
    let broken_service =
        truth.services.iter().find(|candidate| candidate.failing && candidate.namespace == name);
    case.says(&match (count(is_broken), count(|pod| pod.failing), broken_service) {
        _ if pods.is_empty() => "has no Pods".into(),
        (0, 0, None) => format!("has {} Pod", pods.len()),
        (0, 0, Some(service)) => format!("{} has no ready endpoints", service.name),
        (0, count, _) | (count, ..) => share(count),
    });
}

fn labels(case: &mut Case, truth: &Truth, namespace: &str, name: &str) {
    let pods = truth.pods(|pod| pod.namespace == namespace);
    case.accounts_for("Pod", &pods);
    let focus = case.board.focus.clone().unwrap_or_default();
    let service = truth.services.iter().find(|service| service.key == focus);
    let workload = truth.app.workloads.iter().find(|workload| workload.name == name);
    let matched = match (service, workload) {
        (Some(service), _) if service.columns[5] == "<none>" => {
            return case.says("doesn't select Pods by label");
        }
        (Some(service), _) => pods.iter().filter(|pod| selects(service, pod)).count(),
        (_, Some(workload)) => pods.iter().filter(|pod| is_of(workload, pod)).count(),
        _ => pods.iter().filter(|pod| pod.name.starts_with(name)).count(),
    };
    case.says(&format!("matches {matched} of {} Pod", pods.len()));
}

fn pod(case: &mut Case, truth: &Truth) {
    let pod = truth.pods.iter().find(|pod| Some(&pod.key) == case.board.focus.as_ref()).unwrap();
    let containers: usize = pod.columns[0].split_once('/').unwrap().1.parse().unwrap();
    let lanes =
        |scene: &diagram::Scene| scene.items().filter(|item| item.kind == Kind::Container).count();
    case.expect(case.scenes.iter().all(|scene| lanes(scene) >= containers), "a lane per container");
    let is_ready = !pod.failing && pod.columns[1] == "Running";
    case.expect((case.board.answer.mark == StatusIcon::Ready) == is_ready, &pod.columns.join(" "));
}

/// Checks that a timeline never reports that a broken Pod has started.
fn timeline(case: &mut Case, truth: &Truth) {
    let shown = case.board.root(Kind::Pod).map(|seat| seat.item.key.clone());
    let broken = truth.pods.iter().any(|pod| Some(&pod.key) == shown.as_ref() && is_broken(pod));
    case.expect(
        !broken || case.board.answer.text.contains("is not ready after"),
        "a Pod that isn't ready",
    );
}

fn config(case: &mut Case, truth: &Truth, view: View, namespace: &str) {
    let users = || {
        truth
            .app
            .workloads
            .iter()
            .filter(|workload| workload.has_config && workload.namespace == namespace)
    };
    let pods = truth.pods(|pod| users().any(|workload| is_of(workload, pod)));
    case.accounts_for("Pod", &pods);
    let lacks_key = |workload: &Workload| {
        workload.fault == Fault::ConfigKey && pods.iter().any(|pod| is_of(workload, pod))
    };
    if view == View::ConfigMap && users().any(lacks_key) {
        let is_missing = |item: &std::rc::Rc<protocol::Item>| {
            item.kind == Kind::Cell && item.state.mark == StatusIcon::Failed
        };
        case.expect(
            case.scenes.iter().all(|scene| scene.items().any(is_missing)),
            "the missing key",
        );
        return case.says("\"absent\"");
    }
    case.says(&if pods.is_empty() { "No Pod uses".into() } else { format!("{} Pod", pods.len()) });
}

fn rbac(case: &mut Case, truth: &Truth, page: &mut Page) {
    let mut bindings = page.list("rolebinding", "", |columns| columns[0] == "ClusterRole/absent");
    bindings.retain(|binding| {
        !binding.name.starts_with("system:") && !binding.name.starts_with("kubeadm:")
    });
    case.accounts_for("RoleBinding", &bindings);
    if truth.app.bindings.1 > 0 {
        return case.says("\"absent\", which doesn't exist");
    }
    // Ask the API server about a request that the summary calls forbidden.
    let text = case.board.answer.text.replace([':', ',', '.'], "");
    if let [who, "can't", verb, what, "in", namespace, ..] = text.split(' ').collect::<Vec<_>>()[..]
    {
        let verb = if verb == "read" { "get" } else { verb };
        let (_, reply) =
            page.run(&format!("kubectl auth can-i {verb} {what} -n {namespace} --as={who}"));
        case.expect(reply.trim() == "no", &reply);
    }
}
