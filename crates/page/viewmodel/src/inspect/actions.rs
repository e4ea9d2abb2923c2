//! The inspector's actions for an object, including destructive ones with their expected effect and
//! their undo.
//!
//! The page itself offers the actions that power nodes and components off and on.

mod open;
mod typical;

use api::apps::v1::Deployment;
use api::core::v1::{Node, Pod, Service};
use api::{Kind as _, Object};
use i18n::t;
use protocol::{Action, Fault, Key, UserAction};

use super::Source;
use super::related::owner;
use diagnosis::commands::{patch, quoted, within};

/// Returns the actions for an object, most useful first.
pub fn of(object: &Object, key: &Key, source: &dyn Source) -> Vec<Action> {
    let (name, on) = (object.name(), within(object.namespace()));
    let kind = object.info().singular;
    let mut out = if let Some(pod) = object.get::<Pod>() {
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
    out.splice(..0, open::of(object));
    let gone = object.meta().deletion_timestamp.is_some();
    if !gone && !matches!(object.info().kind, "Event" | "Lease" | "Endpoints" | "EndpointSlice") {
        let expect =
            match object.meta().owner_references.iter().find(|o| o.controller == Some(true)) {
                Some(owner) => {
                    t!("object-action-delete-owned-effect", kind = owner.kind, name = owner.name)
                }
                None if kind == "persistentvolumeclaim" => {
                    t!("object-action-delete-pvc-effect").into()
                }
                None => t!("object-action-delete-effect").into(),
            };
        out.push(destructive(
            t!("object-action-delete"),
            UserAction::Run(format!("kubectl delete {kind} {name}{on} --wait=false")),
            &expect,
            None,
        ));
    }
    out
}

fn run(label: &str, line: String) -> Action {
    Action { label: label.into(), deed: UserAction::Run(line), expect: String::new(), undo: None }
}

fn destructive(label: &str, deed: UserAction, expect: &str, undo: Option<UserAction>) -> Action {
    Action { label: label.into(), deed, expect: expect.into(), undo }
}

fn of_pod(pod: &Pod, key: &Key, source: &dyn Source) -> Vec<Action> {
    let (name, on) = (&pod.metadata.name, within(&pod.metadata.namespace));
    let mut out = Vec::new();
    let statuses = &pod.status.container_statuses;
    if statuses.iter().any(|c| c.state.running.is_some() || c.restart_count > 0) {
        let before = statuses.iter().any(|c| c.state.running.is_none() && c.restart_count > 0);
        let before = if before { " --previous" } else { "" };
        out.push(run(t!("object-action-logs"), format!("kubectl logs {name}{on}{before}")));
    }
    if statuses.iter().any(|c| c.state.running.is_some()) {
        let expect = t!("object-action-kill-effect");
        out.push(destructive(
            t!("object-action-kill"),
            UserAction::Fault(Fault::KillPod(key.clone())),
            expect,
            None,
        ));
    }
    let set = owner(pod, "ReplicaSet")
        .and_then(|set| source.object(api::apps::v1::ReplicaSet::INFO, &set));
    let selector = set
        .as_ref()
        .and_then(|set| set.get::<api::apps::v1::ReplicaSet>())
        .map(|set| &set.spec.selector);
    let label = selector.and_then(|selector| {
        selector.match_labels.iter().find(|(key, _)| *key != "pod-template-hash")
    });
    if let Some((label, value)) = label {
        let to = |value: &str| {
            UserAction::Run(format!(
                "kubectl label pod {name}{on} {} --overwrite",
                quoted(&format!("{label}={value}"))
            ))
        };
        let expect = t!("object-action-relabel-effect");
        out.push(destructive(t!("object-action-relabel"), to("other"), expect, Some(to(value))));
    }
    out
}

fn of_deployment(deployment: &Deployment) -> Vec<Action> {
    let (name, on) = (&deployment.metadata.name, within(&deployment.metadata.namespace));
    let wanted = deployment.spec.replicas.unwrap_or(1);
    let scale = |to: i32| format!("kubectl scale deployment {name}{on} --replicas={to}");
    let undo = || Some(UserAction::Run(format!("kubectl rollout undo deployment {name}{on}")));
    let mut out = vec![
        run(t!("object-action-scale-up"), scale(wanted + 1)),
        run(t!("object-action-scale-down"), scale((wanted - 1).max(0))),
        run(t!("object-action-restart"), format!("kubectl rollout restart deployment {name}{on}")),
    ];
    if let Some(container) = deployment.spec.template.spec.containers.first() {
        let image = nonexistent(&container.image);
        let line = format!("kubectl set image deployment {name}{on} {}={image}", container.name);
        let expect = t!("object-action-bad-image-effect");
        out.push(destructive(t!("object-action-bad-image"), UserAction::Run(line), expect, undo()));
        let line = format!(
            "kubectl set resources deployment {name}{on} -c {} --limits=memory=4Mi",
            container.name
        );
        let expect = t!("object-action-low-memory-effect");
        out.push(destructive(
            t!("object-action-low-memory"),
            UserAction::Run(line),
            expect,
            undo(),
        ));
    }
    out
}

/// Returns the image with a tag that no registry has.
fn nonexistent(image: &str) -> String {
    let end = image.rfind('/').map_or(0, |at| at + 1);
    let tag = image[end..].find([':', '@']).map_or(image.len(), |at| end + at);
    format!("{}:nonexistent", &image[..tag])
}

fn of_service(service: &Service) -> Vec<Action> {
    let meta = &service.metadata;
    let mut out = Vec::new();
    if let Some((key, value)) = service.spec.selector.iter().next() {
        let select = |value: &str| {
            let body = format!(r#"{{"spec":{{"selector":{{"{key}":"{value}"}}}}}}"#);
            UserAction::Run(patch("service", &meta.name, &meta.namespace, &body))
        };
        let expect = t!("object-action-bad-selector-effect");
        out.push(destructive(
            t!("object-action-bad-selector"),
            select(&format!("{value}x")),
            expect,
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
        let expect = t!("object-action-bad-port-effect");
        out.push(destructive(
            t!("object-action-bad-port"),
            set_target_port("9999"),
            expect,
            Some(set_target_port(&target)),
        ));
    }
    out
}

fn of_node(node: &Node) -> Vec<Action> {
    let name = &node.metadata.name;
    let uncordon = format!("kubectl uncordon {name}");
    let drain = format!("kubectl drain {name} --ignore-daemonsets --delete-emptydir-data --force");
    let mut out = Vec::new();
    if node.spec.unschedulable {
        out.push(run(t!("object-action-uncordon"), uncordon.clone()));
    } else {
        let expect = t!("object-action-cordon-effect");
        out.push(destructive(
            t!("object-action-cordon"),
            UserAction::Run(format!("kubectl cordon {name}")),
            expect,
            Some(UserAction::Run(uncordon.clone())),
        ));
    }
    let expect = t!("object-action-drain-effect");
    out.push(destructive(
        t!("object-action-drain"),
        UserAction::Run(drain),
        expect,
        Some(UserAction::Run(uncordon)),
    ));
    out
}
