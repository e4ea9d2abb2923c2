//! Explains the mistakes between `docker build` and a running Pod.

use api::Object;
use api::core::v1::Pod;
use api::evidence::PullError;
use cluster::Cluster;
use i18n::t;
use runtime::registry::{connection_error, is_local_registry};
use runtime::{Image, Reference};

use crate::Finding;
use crate::risks::risk;
use crate::rules::containers::ContainerRef;
use crate::rules::workloads;

/// Returns whether an image exists on the user's machine, but in no registry.
pub(crate) fn is_unpushed(cluster: &Cluster, image: &str) -> bool {
    let is_missing = |reference| cluster.pushed_images().get(&reference).is_none();
    cluster.local_image(image).is_some() && Reference::parse(image).is_ok_and(is_missing)
}

/// Returns whether an image was pushed to a repository that needs credentials.
pub(crate) fn is_private(cluster: &Cluster, image: &str) -> bool {
    let pushed = cluster.pushed_images();
    Reference::parse(image).is_ok_and(|it| pushed.is_private(&it) && pushed.get(&it).is_some())
}

/// Explains why a Pod can't get one of the user's own images.
pub(crate) fn pull_hint(
    cluster: &Cluster,
    finding: &Finding,
    image: &str,
    error: PullError,
) -> Option<String> {
    let object = finding.place.get(cluster)?;
    let pod = object.get::<Pod>()?;
    let reference = Reference::parse(image).ok()?;

    if error == PullError::Denied && is_private(cluster, image) {
        let registry = reference.registry;
        return match crate::references::missing_pull_secret(cluster, pod) {
            Some(_) => None,
            None if pod.spec.image_pull_secrets.is_empty() => {
                Some(t!("why-image-needs-secret", registry))
            }
            None => Some(t!("why-image-wrong-secret", registry)),
        };
    }
    let registry = &reference.registry;
    let can_push = is_local_registry(registry) && is_unpushed(cluster, image);
    if error == PullError::Denied && connection_error(&reference).is_some() && !can_push {
        return Some(if is_loaded_but_pulled(cluster, finding, image) {
            t!("why-image-loaded-but-pulled").into()
        } else {
            t!("why-image-no-registry", registry)
        });
    }
    if !is_unpushed(cluster, image) {
        return None;
    }

    Some(match error {
        PullError::NeverPull => t!("why-image-not-loaded").into(),
        _ if cluster.stored_image(&pod.spec.node_name, &reference).is_some() => {
            t!("why-image-loaded-but-pulled").into()
        }
        _ if image.contains('/') => t!("why-image-not-pushed", image),
        _ => t!("why-image-short-name").into(),
    })
}

/// Returns whether a Pod pulls an image that its node has, even one whose build was only assumed.
pub(crate) fn is_loaded_but_pulled(cluster: &Cluster, finding: &Finding, image: &str) -> bool {
    let Some(object) = finding.place.get(cluster) else { return false };
    let Some(pod) = object.get::<Pod>() else { return false };
    let Some(kubelet) = cluster.kubelet(&pod.spec.node_name) else { return false };

    let always_pulls = ContainerRef::all(pod).any(|container| {
        container.spec.image.as_str() == image && container.spec.image_pull_policy == "Always"
    });
    let images = &kubelet.runtime().images;
    always_pulls && Reference::parse(image).is_ok_and(|it| images.contains_key(&it.full()))
}

/// Finds a container of a Pod or workload that runs an older build than its tag now stands for.
pub(crate) fn outdated(cluster: &Cluster, object: &Object) -> Option<Finding> {
    if cluster.pushed_images().local_tags.is_empty() {
        return None;
    }
    if workloads::KINDS.contains(&object.info().kind) {
        return workloads::pods_of(cluster, object).iter().find_map(|pod| outdated(cluster, pod));
    }

    let pod = object.get::<Pod>().filter(|pod| {
        pod.metadata.deletion_timestamp.is_none() && pod.status.phase != "Succeeded"
    })?;
    ContainerRef::all(pod).find_map(|container| {
        let (field, sentence) = outdated_container(cluster, &container)?;
        Some(risk(cluster, object, &container.field(field), "OutdatedImage", sentence))
    })
}

/// Returns the deciding field and the explanation.
fn outdated_container(
    cluster: &Cluster,
    container: &ContainerRef<'_>,
) -> Option<(&'static str, String)> {
    let image = &container.spec.image;
    let node = &container.pod.spec.node_name;
    let reference = Reference::parse(image)
        .ok()
        .filter(|it| cluster.pushed_images().local_tags.contains(&it.full()))?;

    let id = |image: &Image| image.built.as_ref().map(|built| built.id.clone());
    let running = id(&container.process(cluster)?.set.image_context.image);
    let on_node = cluster.stored_image(node, &reference).and_then(|image| id(image));
    let pushed = cluster.pushed_images().get(&reference).and_then(|image| id(image));
    let newest = cluster.local_image(image).and_then(|image| id(&image)).or(pushed.clone());
    if newest.is_none() || newest == running {
        return None;
    }

    let policy = &container.spec.image_pull_policy;
    let next = if policy == "Always" { &pushed } else { &on_node };
    Some(if *next == newest {
        ("image", t!("why-image-not-restarted", image))
    } else if pushed == newest {
        ("imagePullPolicy", t!("why-image-reused-tag", image, node, policy))
    } else {
        ("image", t!("why-image-rebuilt", image))
    })
}

/// Finds a running container whose shell keeps SIGTERM from its program.
pub(crate) fn shell_form(cluster: &Cluster, object: &Object, pod: &Pod) -> Option<Finding> {
    ContainerRef::all(pod).find_map(|container| {
        let process = container.process(cluster).filter(|process| process.running())?;
        let script = process.set.script_without_signals()?;
        let seconds = pod.spec.termination_grace_period_seconds.unwrap_or(30);
        let sentence = t!("why-image-shell-form", script, seconds);
        Some(risk(cluster, object, &container.field("image"), "ShellForm", sentence))
    })
}
