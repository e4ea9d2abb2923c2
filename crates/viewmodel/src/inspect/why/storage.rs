//! Explanations for PersistentVolumeClaims and PersistentVolumes.

use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::object::Key;
use api::selector::Selector;
use api::storage::v1::StorageClass;
use api::{Kind as _, Object};
use i18n::t;
use protocol::{Answer, StatusIcon};

use super::pod::patch;
use super::suggest::nearest;
use super::{help, says, sentence};
use crate::inspect::Source;

const DEFAULT_CLASS: &str = "storageclass.kubernetes.io/is-default-class";

/// Explains the state of a PVC or PersistentVolume. Returns `None` for other kinds.
pub fn of(object: &Object, source: &dyn Source) -> Option<Answer> {
    if let Some(claim) = object.get::<PersistentVolumeClaim>() {
        return Some(of_claim(claim, source));
    }
    let volume = object.get::<PersistentVolume>()?;
    let claim =
        volume.spec.claim_ref.as_ref().map(|claim| format!("{}/{}", claim.namespace, claim.name));
    Some(match (volume.status.phase.as_str(), claim) {
        ("Bound", Some(claim)) => says(StatusIcon::Ready, t!("why-storage-pv-bound", claim)),
        ("Released", Some(claim)) => {
            let line = patch("pv", object.name(), "", r#"{"spec":{"claimRef":null}}"#);
            let text = t!("why-storage-pv-released", claim);
            Answer {
                help: vec![help(t!("why-storage-clear-claim-ref"), line)],
                ..says(StatusIcon::Pending, text)
            }
        }
        ("Failed", _) => says(StatusIcon::Failed, sentence(&volume.status.message)),
        _ => says(StatusIcon::Plain, t!("why-storage-pv-available")),
    })
}

fn of_claim(claim: &PersistentVolumeClaim, source: &dyn Source) -> Answer {
    let spec = &claim.spec;
    match claim.status.phase.as_str() {
        "Bound" => {
            return says(StatusIcon::Ready, t!("why-storage-pvc-bound", volume = spec.volume_name));
        }
        "Lost" => {
            return says(StatusIcon::Failed, t!("why-storage-pvc-lost", volume = spec.volume_name));
        }
        _ => {}
    }
    let classes = source.select(StorageClass::INFO, "", &Selector::default());
    let names = || classes.iter().map(|class| class.name().as_str());
    let wanted = spec.storage_class_name.as_deref().filter(|name| !name.is_empty());
    let Some(wanted) = wanted else {
        let text = if spec.storage_class_name.is_some() {
            t!("why-storage-static")
        } else {
            t!("why-storage-no-default-class")
        };
        let fix = names().next().filter(|_| spec.storage_class_name.is_none()).map(|class| {
            let body = format!(r#"{{"metadata":{{"annotations":{{"{DEFAULT_CLASS}":"true"}}}}}}"#);
            help(t!("why-storage-set-default", class), patch("storageclass", class, "", &body))
        });
        return Answer { help: fix.into_iter().collect(), ..says(StatusIcon::Pending, text) };
    };
    let Some(class) = source.object(StorageClass::INFO, &Key::new("", wanted)) else {
        let near = nearest(wanted, names()).or_else(|| names().next());
        let why = near.map_or(String::new(), |near| t!("why-did-you-mean", near));
        return Answer {
            why,
            ..says(StatusIcon::Pending, t!("why-storage-no-class", class = wanted))
        };
    };
    let late = class
        .get::<StorageClass>()
        .is_some_and(|c| c.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer"));
    if late && users(claim, source).is_empty() {
        let text = t!("why-storage-first-consumer");
        return says(StatusIcon::Pending, text);
    }
    let events = source.events(&Object::new(claim.clone()));
    let newest = events.iter().filter(|e| e.type_ == "Warning").max_by_key(|e| super::seen(e));
    match newest {
        Some(event) => says(StatusIcon::Pending, sentence(&event.message)),
        None => says(StatusIcon::Creating, t!("why-storage-provisioning", class = wanted)),
    }
}

/// Returns the names of the Pods that use a PVC.
pub fn users(claim: &PersistentVolumeClaim, source: &dyn Source) -> Vec<base::Str> {
    let pods = source.select(Pod::INFO, &claim.metadata.namespace, &Selector::default());
    let uses = |pod: &&Pod| claims(pod).any(|name| *name == claim.metadata.name);
    pods.iter()
        .filter_map(|pod| pod.get::<Pod>())
        .filter(uses)
        .map(|pod| pod.metadata.name.clone())
        .collect()
}

fn claims(pod: &Pod) -> impl Iterator<Item = &base::Str> {
    pod.spec
        .volumes
        .iter()
        .filter_map(|volume| Some(&volume.persistent_volume_claim.as_ref()?.claim_name))
}

/// Explains an unscheduled Pod that is blocked by one of its PVCs.
pub fn waits_for(pod: &Pod, source: &dyn Source) -> Option<Answer> {
    claims(pod).find_map(|name| {
        let key = Key::new(pod.metadata.namespace.clone(), name.clone());
        let Some(object) = source.object(PersistentVolumeClaim::INFO, &key) else {
            return Some(says(StatusIcon::Pending, t!("why-storage-pod-no-pvc", name)));
        };
        let claim =
            object.get::<PersistentVolumeClaim>().filter(|claim| claim.status.phase != "Bound")?;
        let explanation = of_claim(claim, source);
        // A PVC that is only waiting for this Pod to be scheduled is not the blocker.
        (explanation.mark != StatusIcon::Creating).then(|| {
            let text = t!("why-storage-pod-unbound-pvc", name);
            Answer {
                why: explanation.text,
                help: explanation.help,
                ..says(StatusIcon::Pending, text)
            }
        })
    })
}
