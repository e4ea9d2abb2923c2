//! The inspector's actions for an object, including destructive ones with their expected effect and
//! their undo.
//!
//! The page itself offers the actions that power nodes and components off and on.

pub(super) mod open;
mod typical;

use api::apps::v1::{Deployment, ReplicaSet};
use api::core::v1::{Node, Pod, Service};
use api::{Kind as _, Object};
use diagnosis::commands::{patch, quoted, within};
use i18n::t;
use protocol::{Action, Fault, Key, UserAction};

use super::Source;
use super::related::owner;

/// Returns the actions for an object, most useful first.
pub fn of(object: &Object, key: &Key, source: &dyn Source) -> Vec<Action> {
    let name = object.name();
    let namespace_flag = within(object.namespace());
    let kind = object.info().singular;
    let mut actions = if let Some(pod) = object.get::<Pod>() {
        of_pod(pod, key, source)
    } else if let Some(deployment) = object.get::<Deployment>() {
        of_deployment(deployment)
    } else if let Some(service) = object.get::<Service>() {
        of_service(service)
    } else if let Some(node) = object.get::<Node>() {
        return of_node(node);
    } else {
        typical::of(object, source)
    };
    actions.splice(..0, open::of(object));

    if offers_deletion(object) {
        let effect = deletion_effect(object, source);
        actions.push(destructive(
            t!("object-action-delete"),
            UserAction::Run(format!("kubectl delete {kind} {name}{namespace_flag} --wait=false")),
            &effect,
            None,
        ));
    }
    actions
}

fn offers_deletion(object: &Object) -> bool {
    match (object.info().kind, object.name().as_str()) {
        ("Event" | "Lease" | "Endpoints" | "EndpointSlice", _) => false,
        // The API server rejects deleting these.
        ("Namespace", "default" | "kube-system" | "kube-public") => false,
        _ => object.meta().deletion_timestamp.is_none(),
    }
}

/// Says what deleting an object leads to.
fn deletion_effect(object: &Object, source: &dyn Source) -> String {
    let controller = object.meta().controller();

    if let Some(pod) = object.get::<Pod>() {
        let machine = source.infra().machine(&pod.spec.node_name);
        if controller.is_some_and(|owner| owner.kind == "Node") {
            return t!("object-action-delete-mirror-effect").into();
        }
        if pod.has_finished() {
            return t!("object-action-delete-ended-effect").into();
        }
        if !machine.has_connected_kubelet() {
            return t!("object-action-delete-unreachable-effect").into();
        }
    }

    match (object.info().kind, object.name().as_str(), controller) {
        ("PersistentVolumeClaim", ..) => t!("object-action-delete-pvc-effect").into(),
        ("Pod", _, Some(owner)) => {
            t!("object-action-delete-owned-effect", kind = owner.kind, name = owner.name)
        }
        (.., Some(owner)) => {
            t!("object-action-delete-dependent-effect", kind = owner.kind, name = owner.name)
        }
        ("ServiceAccount", "default", _) | ("ConfigMap", "kube-root-ca.crt", _) => {
            t!("object-action-delete-built-in-effect").into()
        }
        ("Service", "kubernetes", _) if object.namespace() == "default" => {
            t!("object-action-delete-built-in-effect").into()
        }
        _ => t!("object-action-delete-effect").into(),
    }
}

fn run(label: &str, line: String) -> Action {
    let deed = UserAction::Run(line);
    Action { label: label.into(), deed, expect: String::new(), undo: None, only_prints: false }
}

fn destructive(label: &str, deed: UserAction, effect: &str, undo: Option<UserAction>) -> Action {
    Action { label: label.into(), deed, expect: effect.into(), undo, only_prints: false }
}

fn of_pod(pod: &Pod, key: &Key, source: &dyn Source) -> Vec<Action> {
    let name = &pod.metadata.name;
    let namespace_flag = within(&pod.metadata.namespace);
    let mut actions = Vec::new();

    if let Some(line) = crate::logs::command(pod) {
        actions.push(Action { only_prints: true, ..run(t!("object-action-logs"), line) });
    }

    if pod.status.container_statuses.iter().any(|status| status.state.running.is_some()) {
        let effect = if pod.spec.restart_policy == "Never" {
            t!("object-action-kill-for-good-effect")
        } else {
            t!("object-action-kill-effect")
        };
        actions.push(destructive(
            t!("object-action-kill"),
            UserAction::Fault(Fault::KillPod(key.clone())),
            effect,
            None,
        ));
    }

    // Changing a label of the selector makes the ReplicaSet release the Pod.
    let set = owner(pod, "ReplicaSet").and_then(|set| source.object(ReplicaSet::INFO, &set));
    let selector =
        set.as_ref().and_then(|set| set.get::<ReplicaSet>()).map(|set| &set.spec.selector);
    let label = selector.and_then(|selector| {
        selector.match_labels.iter().find(|(key, _)| *key != "pod-template-hash")
    });
    if let Some((label, value)) = label {
        let relabel = |value: &str| {
            UserAction::Run(format!(
                "kubectl label pod {name}{namespace_flag} {} --overwrite",
                quoted(&format!("{label}={value}"))
            ))
        };
        let effect = t!("object-action-relabel-effect");
        actions.push(destructive(
            t!("object-action-relabel"),
            relabel("other"),
            effect,
            Some(relabel(value)),
        ));
    }
    actions
}

fn of_deployment(deployment: &Deployment) -> Vec<Action> {
    let name = &deployment.metadata.name;
    let namespace_flag = within(&deployment.metadata.namespace);
    let replicas = deployment.spec.replicas.unwrap_or(1);
    let scale =
        |to: i32| format!("kubectl scale deployment {name}{namespace_flag} --replicas={to}");
    let undo =
        || Some(UserAction::Run(format!("kubectl rollout undo deployment {name}{namespace_flag}")));

    let mut actions = vec![
        run(t!("object-action-scale-up"), scale(replicas + 1)),
        run(t!("object-action-scale-down"), scale((replicas - 1).max(0))),
    ];

    // kubectl neither restarts a paused Deployment nor rolls it back.
    if deployment.spec.paused {
        return actions;
    }
    let restart = format!("kubectl rollout restart deployment {name}{namespace_flag}");
    actions.push(run(t!("object-action-restart"), restart));

    if let Some(container) = deployment.spec.template.spec.containers.first() {
        let image = nonexistent(&container.image);
        let line = format!(
            "kubectl set image deployment {name}{namespace_flag} {}={image}",
            container.name
        );
        let old_pods = if deployment.spec.strategy.type_ == "Recreate" {
            t!("object-action-recreate-effect")
        } else {
            t!("object-action-rolling-update-effect")
        };
        let effect = format!("{} {old_pods}", t!("object-action-bad-image-effect"));
        actions.push(destructive(
            t!("object-action-bad-image"),
            UserAction::Run(line),
            &effect,
            undo(),
        ));

        let mut line = format!(
            "kubectl set resources deployment {name}{namespace_flag} -c {} --limits=memory=4Mi",
            container.name
        );
        // The API server rejects a limit below the request.
        if container.resources.requests.get("memory").is_some() {
            line += " --requests=memory=4Mi";
        }
        let effect = format!("{} {old_pods}", t!("object-action-low-memory-effect"));
        actions.push(destructive(
            t!("object-action-low-memory"),
            UserAction::Run(line),
            &effect,
            undo(),
        ));
    }
    actions
}

/// Returns the image with a tag that no registry has.
fn nonexistent(image: &str) -> String {
    let end = image.rfind('/').map_or(0, |at| at + 1);
    let tag = image[end..].find([':', '@']).map_or(image.len(), |at| end + at);
    format!("{}:nonexistent", &image[..tag])
}

fn of_service(service: &Service) -> Vec<Action> {
    let meta = &service.metadata;
    let mut actions = Vec::new();

    if let Some((key, value)) = service.spec.selector.iter().next() {
        let select = |value: &str| {
            let body = format!(r#"{{"spec":{{"selector":{{"{key}":"{value}"}}}}}}"#);
            UserAction::Run(patch("service", &meta.name, &meta.namespace, &body))
        };
        let effect = t!("object-action-bad-selector-effect");
        actions.push(destructive(
            t!("object-action-bad-selector"),
            select(&format!("{value}x")),
            effect,
            Some(select(value)),
        ));
    }

    if let Some(port) = service.spec.ports.first() {
        let target = port
            .target_port
            .as_ref()
            .map_or_else(|| port.port.to_string(), |target| target.to_string());
        let target = if target.parse::<i32>().is_ok() { target } else { format!("\"{target}\"") };
        let set_target_port = |to: &str| {
            UserAction::Run(format!(
                "kubectl patch service {}{} --type=json -p '[{{\"op\":\"replace\",\"path\":\
                 \"/spec/ports/0/targetPort\",\"value\":{to}}}]'",
                meta.name,
                within(&meta.namespace)
            ))
        };
        let effect = t!("object-action-bad-port-effect");
        actions.push(destructive(
            t!("object-action-bad-port"),
            set_target_port("9999"),
            effect,
            Some(set_target_port(&target)),
        ));
    }
    actions
}

fn of_node(node: &Node) -> Vec<Action> {
    let name = &node.metadata.name;
    let uncordon = format!("kubectl uncordon {name}");
    let drain = format!("kubectl drain {name} --ignore-daemonsets --delete-emptydir-data --force");

    let mut actions = Vec::new();
    if node.spec.unschedulable {
        actions.push(run(t!("object-action-uncordon"), uncordon.clone()));
    } else {
        let effect = t!("object-action-cordon-effect");
        actions.push(destructive(
            t!("object-action-cordon"),
            UserAction::Run(format!("kubectl cordon {name}")),
            effect,
            Some(UserAction::Run(uncordon.clone())),
        ));
    }

    let effect = t!("object-action-drain-effect");
    actions.push(destructive(
        t!("object-action-drain"),
        UserAction::Run(drain),
        effect,
        Some(UserAction::Run(uncordon)),
    ));
    actions
}
