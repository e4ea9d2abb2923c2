//! Compares the diagrams of the cluster, of Pods, of configuration and of access with kubectl.

use protocol::{Kind, StatusIcon, View};

use super::application::{Fault, Workload};
use super::{Case, Truth, has_label};
use crate::page::{Object, Page};

/// Checks a diagram's counts, if it is one of those that this module covers.
pub fn check(view: View, case: &mut Case, truth: &Truth, page: &mut Page) {
    let (namespace, name) = case.subject().unwrap_or_default();
    match view {
        View::Cluster => cluster(case, truth),
        View::AllNodes => all_nodes(case, truth),
        View::NodeResources => node_resources(case, truth, &name),
        View::Namespace => self::namespace(case, truth, page, &name),
        View::Labels => case.accounts_for("Pod", &truth.pods(|pod| pod.namespace == namespace)),
        View::Shop => {
            // The focus is a Service, or else a namespace.
            let namespace = if namespace.is_empty() { name } else { namespace };
            case.accounts_for("Pod", &truth.pods(|pod| pod.namespace == namespace));
        }
        View::Pod => pod(case, truth),
        View::ConfigMap | View::Secret if name == truth.app.config => {
            config(case, truth, view, &namespace)
        }
        View::Rbac => rbac(case, page),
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
}

fn all_nodes(case: &mut Case, truth: &Truth) {
    let all = truth.nodes.len();
    if case.board.grid.blocks.is_empty() {
        case.accounts_for("Node", &truth.nodes);
        return case.accounts_for("Pod", &truth.pods(|pod| pod.columns[5] != "<none>"));
    }
    let cells = |scene: &diagram::Scene| scene.cells.as_ref().map(|cells| cells.all().count());
    case.expect(case.scenes.iter().all(|scene| cells(scene) == Some(all)), "a cell per node");
    let down: Vec<Object> = truth.nodes.iter().filter(|node| node.failing).cloned().collect();
    case.accounts_for("Node", &down);
}

fn node_resources(case: &mut Case, truth: &Truth, node: &str) {
    case.accounts_for(
        "Pod",
        &truth.pods(|pod| pod.columns[5] == node && pod.columns[1] != "Completed"),
    );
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
}

fn pod(case: &mut Case, truth: &Truth) {
    let pod = truth.pods.iter().find(|pod| Some(&pod.key) == case.board.focus.as_ref()).unwrap();
    let containers: usize = pod.columns[0].split_once('/').unwrap().1.parse().unwrap();
    let lanes =
        |scene: &diagram::Scene| scene.items().filter(|item| item.kind == Kind::Container).count();
    case.expect(case.scenes.iter().all(|scene| lanes(scene) >= containers), "a lane per container");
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
    }
}

fn rbac(case: &mut Case, page: &mut Page) {
    let mut bindings = page.list("rolebinding", "", |columns| columns[0] == "ClusterRole/absent");
    bindings.retain(|binding| {
        !binding.name.starts_with("system:") && !binding.name.starts_with("kubeadm:")
    });
    case.accounts_for("RoleBinding", &bindings);
}
