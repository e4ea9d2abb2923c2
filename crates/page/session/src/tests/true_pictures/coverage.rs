//! Checks that every object that a diagram is about is drawn, or counted by a "+N more" button.

use diagram::Scene;
use protocol::View;

use super::Picture;
use crate::tests::oracle::api_objects::ApiObject;

pub fn check(picture: &mut Picture<'_>) {
    let api = picture.api;
    let subject = picture.board.focus.as_ref().and_then(|key| api.get(key));
    let all = |kind| api.all(kind).collect::<Vec<_>>();

    match (picture.view, subject) {
        (View::Cluster, _) => {
            // These Pods are drawn as components.
            let is_component = |pod: &&ApiObject| {
                pod.label("tier") == Some("control-plane")
                    || pod.label("k8s-app") == Some("kube-proxy")
            };
            accounts_for(picture, api.all("pod").filter(|pod| !is_component(pod)).collect());
        }
        (View::AllNodes, _) if picture.scene.cells.is_none() => accounts_for(picture, all("node")),
        // A claim that doesn't exist has only a placeholder.
        (View::Storage, None) if picture.board.focus.is_some() => {}
        (View::Storage, _) => accounts_for(picture, all("persistentvolumeclaim")),
        (View::NodeResources, Some(node)) => {
            let mut pods = api.pods_of(node);
            pods.retain(|pod| !pod.has_finished());
            accounts_for(picture, pods);
        }
        (View::Labels, Some(subject)) => {
            let pods = api.all("pod").filter(|pod| pod.namespace == subject.namespace);
            accounts_for(picture, pods.collect());
        }
        (View::Deployment | View::StatefulSet | View::Job | View::Service, Some(owner)) => {
            shows(picture, owner);
            accounts_for(picture, api.pods_of(owner));
        }
        (View::DaemonSet, Some(set)) => {
            shows(picture, set);
            accounts_for(picture, all("node"));
        }
        (View::CronJob, Some(cron_job)) => {
            shows(picture, cron_job);
            accounts_for(picture, api.owned(cron_job, "job"));
        }
        (View::Namespace, Some(namespace)) => {
            for kind in ["pod", "deployment", "statefulset", "service", "configmap", "secret"] {
                let inside = api.all(kind).filter(|object| {
                    object.namespace == namespace.name && object.name != "kube-root-ca.crt"
                });
                accounts_for(picture, inside.collect());
            }
        }
        // Its Service need not exist.
        (View::Shop, _) => {
            let focus = picture.board.focus.as_deref().unwrap_or_default();
            let namespace = focus.split('/').nth(1).unwrap_or_default().to_owned();
            if let Some(service) = subject.filter(|subject| subject.kind == "service") {
                shows(picture, service);
            }

            // A Pod that the scheduler hasn't seen yet appears a moment later.
            let is_new = |pod: &ApiObject| {
                let pod = pod.typed::<api::core::v1::Pod>();
                pod.spec.node_name.is_empty() && pod.status.conditions.is_empty()
            };
            for kind in ["pod", "deployment", "persistentvolumeclaim"] {
                let mut inside = all(kind);
                inside.retain(|it| it.namespace == namespace && !(kind == "pod" && is_new(it)));
                accounts_for(picture, inside);
            }
        }
        // In these, the focus only narrows what is drawn.
        (
            View::NetworkPolicies
            | View::PodTimeline
            | View::Application
            | View::AllNodes
            | View::Rbac,
            _,
        ) => {}
        (view, Some(subject)) if !view.is_inside() => shows(picture, subject),
        _ => {}
    }
}

/// A stand-in doesn't count, because every hidden item has one for its pulses.
fn is_drawn(scene: &Scene, object: &ApiObject) -> bool {
    scene.items().any(|item| protocol::object_of(&item.key) == object.key)
}

fn shows(picture: &mut Picture<'_>, subject: &ApiObject) {
    picture.expect(is_drawn(&picture.scene, subject), || format!("{} isn't drawn", subject.key));
}

/// Checks objects of one kind.
fn accounts_for(picture: &mut Picture<'_>, objects: Vec<&ApiObject>) {
    let Some(kind) = objects.first().map(|object| object.kind) else { return };
    let scene = &picture.scene;
    let hidden = objects.iter().filter(|object| !is_drawn(scene, object));
    let hidden: Vec<&str> = hidden.map(|object| object.key.as_str()).collect();

    let buttons = scene.counts();
    let buttons = buttons.filter(|more| more.listing.kind.to_lowercase() == kind);
    let counted: usize = buttons.map(|more| more.hidden as usize).sum();

    // A button may also count related objects, and a CronJob's may count runs without a Job.
    let counted_max = match picture.view {
        View::CronJob => usize::MAX,
        _ => picture.api.all(kind).filter(|object| !is_drawn(scene, object)).count(),
    };
    let is_true = (hidden.len()..=counted_max).contains(&counted);
    picture.expect(is_true, || format!("{hidden:?} aren't drawn, and the buttons count {counted}"));
}
