//! Describes the state of Pods, nodes, Services, volumes, ConfigMaps and Secrets.

use api::core::v1::{
    ConfigMap, Node, PersistentVolume, PersistentVolumeClaim, Pod, Secret, Service,
};
use api::object::Key;
use api::selector::Selector;
use api::storage::v1::StorageClass;
use api::{Kind as _, Object};
use diagnosis::verdict::{PodState, ServiceState, ServiceVerdict};
use i18n::t;
use protocol::{Answer, StatusIcon};

use super::says;
use crate::diagrams::config::uses;
use crate::inspect::related::users;
use crate::inspect::{Source, last_seen};
use crate::item::short_name;
use crate::status::pod_state;

/// The default of `terminationGracePeriodSeconds`.
const GRACE_SECONDS_DEFAULT: i64 = 30;

/// Describes an object's state. The answer is empty for a kind that has none.
pub fn of(object: &Object, source: &dyn Source) -> Answer {
    if let Some(pod) = object.get::<Pod>() {
        return of_pod(object, pod, source);
    }
    if object.meta().deletion_timestamp.is_some() {
        let is_namespace = object.info().kind == "Namespace";
        return says(
            StatusIcon::Terminating,
            if is_namespace { t!("why-deleting-namespace") } else { t!("why-deleting") },
        );
    }

    if let Some(node) = object.get::<Node>() {
        if node.is_ready() {
            says(StatusIcon::Ready, t!("why-node-ready"))
        } else {
            says(StatusIcon::Creating, t!("why-node-joining"))
        }
    } else if let Some(service) = object.get::<Service>() {
        of_service(service, source)
    } else if let Some(claim) = object.get::<PersistentVolumeClaim>() {
        of_claim(claim, source)
    } else if let Some(volume) = object.get::<PersistentVolume>() {
        of_volume(volume)
    } else if object.get::<ConfigMap>().is_some() || object.get::<Secret>().is_some() {
        of_configuration(object, source)
    } else {
        Answer::default()
    }
}

fn of_pod(object: &Object, pod: &Pod, source: &dyn Source) -> Answer {
    let node = &pod.spec.node_name;
    let state = pod_state(pod);

    let text = match PodState::of(pod) {
        PodState::Terminating => {
            t!(
                "why-pod-terminating",
                grace = pod.metadata.deletion_grace_period_seconds.unwrap_or(GRACE_SECONDS_DEFAULT)
            )
        }
        PodState::Succeeded => t!("why-pod-succeeded").into(),
        PodState::Failed => {
            let message = if pod.status.message.is_empty() {
                state.word.as_str()
            } else {
                &pod.status.message
            };
            t!("why-pod-failed", message = diagnosis::sentence(message))
        }
        PodState::NotObserved | PodState::Unschedulable => t!("why-scheduling-waiting").into(),
        PodState::NotReady => t!("why-pod-not-ready").into(),
        PodState::Ready => return of_ready_pod(pod),
        PodState::Creating => {
            let newest = source.events(object).into_iter().max_by_key(last_seen);
            if newest.is_some_and(|event| event.reason == "Pulling") {
                t!("why-pod-pulling", node)
            } else {
                t!("why-pod-creating", node)
            }
        }
        PodState::Failing | PodState::Unknown => format!("{}.", state.word),
    };

    says(state.mark, text)
}

fn of_ready_pod(pod: &Pod) -> Answer {
    let statuses = &pod.status.container_statuses;
    let restarts: i32 = statuses.iter().map(|status| status.restart_count).sum();
    let last = statuses.iter().find_map(|status| status.last_state.terminated.as_deref());

    let mut answer = says(StatusIcon::Ready, t!("why-pod-ready", node = pod.spec.node_name));
    if restarts > 0
        && let Some(last) = last
    {
        answer.why = t!("why-pod-restarted", restarts, code = last.exit_code);
    }
    answer
}

fn of_service(service: &Service, source: &dyn Source) -> Answer {
    // The diagnosis reports closed ports.
    let verdict = ServiceVerdict::with_pods(source.objects(), service, &|_, _| false);
    let ready = verdict.endpoints.ready;
    let all = verdict.pods.map_or(0, |pods| pods.live());

    match verdict.state {
        ServiceState::Alias => says(
            StatusIcon::Plain,
            t!("why-service-external-name", name = service.spec.external_name),
        ),
        ServiceState::Unmanaged if ready == 0 => {
            says(StatusIcon::NotReady, t!("why-service-no-selector"))
        }
        ServiceState::Unmanaged => {
            says(StatusIcon::Ready, t!("why-service-manual-endpoints", ready))
        }
        ServiceState::NotObserved => says(
            StatusIcon::Creating,
            t!("summary-service-not-observed", name = service.metadata.name),
        ),
        ServiceState::UndefinedPort | ServiceState::ClosedPort(_) => Answer::default(),
        ServiceState::NoneReady | ServiceState::NoEndpoints => {
            says(StatusIcon::NotReady, t!("why-service-none-ready", pods = all))
        }
        ServiceState::HasEndpoints if ready >= all => {
            says(StatusIcon::Ready, t!("why-service-all-ready", all))
        }
        ServiceState::HasEndpoints => {
            says(StatusIcon::NotReady, t!("why-service-some-ready", ready, all))
        }
    }
}

fn of_volume(volume: &PersistentVolume) -> Answer {
    let Some(claim) = &volume.spec.claim_ref else {
        return says(StatusIcon::Plain, t!("why-storage-pv-available"));
    };
    if volume.status.phase != "Bound" {
        return says(StatusIcon::Plain, format!("{}.", volume.status.phase));
    }

    let claim = format!("{}/{}", claim.namespace, claim.name);
    says(StatusIcon::Ready, t!("why-storage-pv-bound", claim))
}

fn of_claim(claim: &PersistentVolumeClaim, source: &dyn Source) -> Answer {
    if claim.status.phase == "Bound" {
        return says(
            StatusIcon::Ready,
            t!("why-storage-pvc-bound", volume = claim.spec.volume_name),
        );
    }

    let name = claim.class_name();
    if name.is_empty() {
        return says(StatusIcon::Pending, t!("why-storage-static"));
    }
    let Some(class) = source.object(StorageClass::INFO, &Key::new("", name)) else {
        return says(StatusIcon::Pending, format!("{}.", claim.status.phase));
    };
    let binds_late = class
        .get::<StorageClass>()
        .is_some_and(|class| class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer"));
    if binds_late && users(claim, source).is_empty() {
        says(StatusIcon::Pending, t!("why-storage-first-consumer"))
    } else {
        says(StatusIcon::Creating, t!("why-storage-provisioning", class = name))
    }
}

/// Counts the Pods that take environment variables from the data. Its diagram compares their values.
fn of_configuration(object: &Object, source: &dyn Source) -> Answer {
    let pods = source.select(Pod::INFO, object.namespace(), &Selector::default());
    let live = pods.iter().filter_map(Object::get::<Pod>).filter(|pod| !pod.has_finished());
    let readers: Vec<&Pod> = live.filter(|pod| reads(pod, object)).collect();
    if readers.is_empty() {
        return says(StatusIcon::Plain, t!("why-config-unused"));
    }

    if let Some(pod) = readers.iter().find(|pod| pod.status.phase == "Pending") {
        return says(StatusIcon::Pending, t!("why-config-not-started", pod = short_name(pod)));
    }

    says(StatusIcon::Plain, t!("why-config-used", count = readers.len()))
}

/// Returns whether a Pod takes environment variables from this ConfigMap or Secret.
fn reads(pod: &Pod, object: &Object) -> bool {
    let containers = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    let mut sources = containers.flat_map(uses::in_environment);
    sources.any(|used| used.kind == object.info().kind && used.name == *object.name())
}
