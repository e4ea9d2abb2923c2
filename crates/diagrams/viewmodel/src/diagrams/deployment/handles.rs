//! The handles of the Deployment diagram.

use api::apps::v1::Deployment;
use api::core::v1::Container;
use api::object::Key;
use i18n::t;
use protocol::{Handle, HandleKind, Syntax, json_string};

use crate::diagrams::bounded::count;
use crate::handles::Target;

/// The port that the Probe field starts with if the container declares none.
const USUAL_PORT: &str = "80";

/// Returns the handles of a Deployment. Image and Probe change its first container.
pub fn of_deployment(deployment: &Deployment, key: &Key) -> Vec<Handle> {
    let target = Target { resource: "deployment", key };
    let mut handles = Vec::from(target.replicas(count(deployment.spec.replicas.unwrap_or(1))));

    let name = &key.name;
    let (verb, label) = if deployment.spec.paused {
        ("resume", t!("handle-resume", name))
    } else {
        ("pause", t!("handle-pause", name))
    };
    handles.push(target.handle(HandleKind::Pause, label, &["rollout", verb, &target.path()]));

    if let Some(container) = deployment.spec.template.spec.containers.first() {
        handles.extend([image(target, container), probe(target, container)]);
    }
    handles
}

/// Returns the handle that rolls back to a revision.
pub fn roll_back(deployment: &Deployment, key: &Key, revision: i64, is_previous: bool) -> Handle {
    let target = Target { resource: "deployment", key };
    let path = target.path();
    let flag = format!("--to-revision={revision}");
    let mut words = vec!["rollout", "undo", &path];
    if !is_previous {
        words.push(&flag);
    }

    let handle = target.handle(HandleKind::RollBack, t!("deployment-view-undo", revision), &words);
    handle.unless(deployment.spec.paused.then_some(t!("handle-paused")))
}

fn image(target: Target<'_>, container: &Container) -> Handle {
    let assignment = format!("{}={}", container.name, Handle::INPUT);
    let label = t!("handle-image", container = container.name);
    let words = ["set", "image", &target.path(), &assignment];
    target.handle(HandleKind::Image, label, &words).editing(&container.image, Syntax::Word)
}

/// Returns the handle that removes a container's readiness probe, or adds one on its first TCP
/// port. It asks for the port if the container declares none.
fn probe(target: Target<'_>, container: &Container) -> Handle {
    let name = &container.name;
    let patch = |label: String, probe: &str| {
        let entry = format!(r#"{{"name":{},"readinessProbe":{probe}}}"#, json_string(name));
        let body = format!(r#"{{"spec":{{"template":{{"spec":{{"containers":[{entry}]}}}}}}}}"#);
        target.patch(HandleKind::Probe, label, &body)
    };
    if container.readiness_probe.is_some() {
        return patch(t!("handle-remove-probe", container = name), "null");
    }

    let add = |port: &str| {
        patch(
            t!("handle-add-probe", container = name),
            &format!(r#"{{"tcpSocket":{{"port":{port}}}}}"#),
        )
    };
    match container.ports.iter().find(|port| port.protocol == "TCP") {
        Some(port) => add(&port.container_port.to_string()),
        None => add(Handle::INPUT).editing(USUAL_PORT, Syntax::JsonPort),
    }
}
