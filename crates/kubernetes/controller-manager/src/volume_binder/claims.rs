//! Reconciles PersistentVolumeClaims.
//!
//! Upstream: `pkg/controller/volume/persistentvolume/pv_controller.go`.

use std::sync::Arc;

use api::classes::{CLASS_BETA, default_class};
use api::core::v1::{PersistentVolume, PersistentVolumeClaim};
use api::evidence::{Detail, Input, Outcome};
use api::storage::v1::StorageClass;
use api::volume_fit;
use base::Str;
use client::{Cx, Plan};

use super::{
    BIND_COMPLETED, PROVISIONER, PROVISIONER_BETA, SELECTED_NODE, bind, matching, refers_to,
};

/// Binds a PVC, or says why it is pending.
pub(super) fn sync(cx: &Cx<'_>, claim: &PersistentVolumeClaim, plan: &mut Plan) -> Outcome {
    if claim.metadata.annotations.contains_key(BIND_COMPLETED) {
        return sync_bound(cx, claim, plan);
    }
    let name = &claim.spec.volume_name;
    if !name.is_empty() {
        return sync_prebound(cx, claim, name, plan);
    }

    // With WaitForFirstConsumer, the scheduler chooses the PV, so that it suits the Pod's node.
    let class = cx.all::<StorageClass>().named("", claim.class_name());
    let binds_late = class
        .is_some_and(|class| class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer"));
    if let Some(volume) = matching::find(cx, claim, binds_late) {
        bind(cx.now, volume, claim, plan);
        return Outcome::DONE;
    }
    if assign_default_class(cx, claim, plan) {
        return Outcome::DONE;
    }

    let waits_for_consumer = binds_late && !claim.metadata.annotations.contains_key(SELECTED_NODE);
    if waits_for_consumer {
        let message = "waiting for first consumer to be created before binding";
        plan.event(claim, "Normal", "WaitForFirstConsumer", message);
    } else if claim.class_name().is_empty() {
        let message = "no persistent volumes available for this claim and no storage class is set";
        plan.event(claim, "Normal", "FailedBinding", message);
    } else {
        provision(claim, class, plan);
    }

    set_phase(claim, "Pending", plan);
    pending_outcome(cx, claim, class, waits_for_consumer)
}

/// Says why a PVC that matches no volume stays pending.
fn pending_outcome(
    cx: &Cx<'_>,
    claim: &PersistentVolumeClaim,
    class: Option<&StorageClass>,
    waits_for_consumer: bool,
) -> Outcome {
    let name = claim.class_name();
    let class_field = Input::of(claim, "spec.storageClassName");
    let is_static = class.and_then(StorageClass::external_provisioner).is_none();
    let nearest = matching::nearest(cx, claim).filter(|_| is_static);

    let refused = |reason, input, message: &str| Outcome::refused_by(claim, input, reason, message);

    let outcome = match (nearest, class) {
        (Some((message, input)), _) => refused("FailedBinding", input, &message),
        (_, None) if name.is_empty() => {
            let refusal = refused(
                "FailedBinding",
                class_field,
                "No volume matches, and no StorageClass is set",
            );
            // An empty name asks for a volume that was created by hand.
            if claim.spec.storage_class_name.is_some() {
                refusal
            } else {
                refusal.with_detail(Detail::NoStorageClass(None))
            }
        }
        (_, None) => refused(
            "ProvisioningFailed",
            class_field,
            &format!("StorageClass {name} doesn't exist"),
        )
        .with_detail(Detail::NoStorageClass(Some(name.into()))),
        (_, Some(class)) if waits_for_consumer && !is_static => {
            let message = "No scheduled Pod uses the claim yet";
            Outcome::waiting_for(claim, Input::of(class, "volumeBindingMode"), message)
                .with_reason("WaitForFirstConsumer")
        }
        (_, Some(class)) if is_static && class.provisioner != "kubernetes.io/no-provisioner" => {
            let message = format!(
                "No volume matches, and Kubernetes has no built-in provisioner {}",
                class.provisioner
            );
            refused("ProvisioningFailed", Input::of(class, "provisioner"), &message)
        }
        (_, Some(class)) => {
            let program = claim.metadata.annotations.text(PROVISIONER).unwrap_or_default();
            if let Some(unsupported) = crate::provisioner_limits::check(cx, claim, class, program) {
                refused(
                    "ProvisioningFailed",
                    Input::of(claim, unsupported.field),
                    &unsupported.explanation,
                )
            } else {
                let message =
                    format!("No volume matches, and {} hasn't created one", class.provisioner);
                Outcome::waiting_for(claim, Input::of(class, "provisioner"), &message)
                    .with_reason("ExternalProvisioning")
            }
        }
    };

    // A PVC that waits for its first Pod gets a new volume, so the existing ones don't hold it up.
    let gets_new_volume = waits_for_consumer && !is_static;
    let outcome = if gets_new_volume { outcome } else { with_other_class(cx, claim, outcome) };
    outcome
        .with_origin(matching::taken(cx, claim).filter(|_| is_static))
        .with_suspect(Input::any::<StorageClass>(""))
        .with_suspect(Input::any::<PersistentVolume>(""))
}

/// Names the PV that a pending PVC would get if their StorageClasses were the same.
fn with_other_class(cx: &Cx<'_>, claim: &PersistentVolumeClaim, outcome: Outcome) -> Outcome {
    let Some(volume) = volume_fit::find_in_other_class(claim, cx.volumes().all()) else {
        return outcome;
    };
    let class = volume.class_name().into();
    outcome.with_detail(Detail::OtherClass { volume: volume.metadata.name.clone(), class })
}

/// Retroactively assigns the default StorageClass to a PVC that has none.
fn assign_default_class(cx: &Cx<'_>, claim: &PersistentVolumeClaim, plan: &mut Plan) -> bool {
    if claim.spec.storage_class_name.is_some()
        || claim.metadata.annotations.contains_key(CLASS_BETA)
    {
        return false;
    }

    let Some(class) = default_class(cx.all::<StorageClass>().all()) else { return false };
    let mut new = claim.clone();
    Arc::make_mut(&mut new.spec).storage_class_name = Some(class.metadata.name.clone());
    plan.update(new);
    true
}

/// Asks the class's provisioner for a volume.
fn provision(claim: &PersistentVolumeClaim, class: Option<&StorageClass>, plan: &mut Plan) {
    let Some(class) = class else {
        let message = format!("storageclass.storage.k8s.io {:?} not found", claim.class_name());
        return plan.event(claim, "Warning", "ProvisioningFailed", message);
    };
    let Some(provisioner) = class.external_provisioner().map(Str::from) else {
        let message = in_tree_failure(&class.provisioner);
        return plan.event(claim, "Warning", "ProvisioningFailed", message);
    };

    let message = format!(
        "Waiting for a volume to be created either by the external provisioner '{}' or manually by the system \
         administrator. If volume creation is delayed, please verify that the provisioner is running and \
         correctly registered.",
        provisioner
    );
    plan.event(claim, "Normal", "ExternalProvisioning", message);

    // External provisioners watch for PVCs with their name in this annotation.
    if claim.metadata.annotations.get(PROVISIONER) != Some(&provisioner) {
        let mut new = claim.clone();
        let annotations = &mut Arc::make_mut(&mut new.metadata).annotations;
        annotations.insert(PROVISIONER, provisioner.clone());
        annotations.insert(PROVISIONER_BETA, provisioner);
        plan.update(new);
    }
}

/// Returns why an in-tree volume plugin that no CSI driver has replaced can't create a volume.
fn in_tree_failure(plugin: &str) -> String {
    match plugin {
        "kubernetes.io/host-path" => format!(
            "Failed to create provisioner: provisioning in volume plugin {plugin:?} is disabled"
        ),
        "kubernetes.io/nfs" => "no provisionable volume plugin matched".into(),
        _ => format!("no volume plugin matched name: {plugin}"),
    }
}

/// Reconciles a PVC that sets `volumeName`.
fn sync_prebound(
    cx: &Cx<'_>,
    claim: &PersistentVolumeClaim,
    name: &str,
    plan: &mut Plan,
) -> Outcome {
    let Some(volume) = cx.volumes().named("", name) else {
        set_phase(claim, "Pending", plan);
        let object = Input::named::<PersistentVolume>("", name, "");
        let message = format!("PersistentVolume {name} doesn't exist");
        return Outcome::refused(claim, "spec.volumeName", "FailedBinding", &message)
            .with_detail(Detail::Missing { object, key: None });
    };

    match &volume.spec.claim_ref {
        None => match volume_fit::fits(claim, volume) {
            Ok(()) => bind(cx.now, volume, claim, plan),
            Err(mismatch) => {
                let failure = format!("Cannot bind to requested volume {name:?}");
                let message = format!("{failure}: {}", mismatch.as_str());
                let detailed = format!("{failure}: {}", mismatch.explain(claim, volume));
                plan.event(claim, "Warning", "VolumeMismatch", message);
                set_phase(claim, "Pending", plan);
                let refusal =
                    Outcome::refused(claim, "spec.volumeName", "VolumeMismatch", &detailed);
                return with_other_class(cx, claim, refusal);
            }
        },
        Some(reference) if refers_to(reference, claim) => bind(cx.now, volume, claim, plan),
        Some(_) => {
            let message = format!("volume {name:?} already bound to a different claim.");
            let refusal = Outcome::refused_by(
                claim,
                Input::of(volume, "spec.claimRef"),
                "FailedBinding",
                &message,
            );
            plan.event(claim, "Warning", "FailedBinding", message);
            set_phase(claim, "Pending", plan);
            return refusal;
        }
    }
    Outcome::DONE
}

/// Reconciles a bound PVC, whose PV may have been deleted or bound to another PVC.
fn sync_bound(cx: &Cx<'_>, claim: &PersistentVolumeClaim, plan: &mut Plan) -> Outcome {
    let name = &claim.spec.volume_name;
    let mark_lost = |plan: &mut Plan, field: &str, reason: &'static str, message: &'static str| {
        if claim.status.phase != "Lost" {
            plan.event(claim, "Warning", reason, message);
        }
        set_phase(claim, "Lost", plan);
        Outcome::refused_by(
            claim,
            Input::named::<PersistentVolume>("", name, field),
            reason,
            message,
        )
    };

    match cx.volumes().named("", name) {
        None => mark_lost(
            plan,
            "",
            "ClaimLost",
            "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
        )
        .with_detail(Detail::VolumeLost(name.clone())),
        Some(volume) => match &volume.spec.claim_ref {
            Some(reference) if !refers_to(reference, claim) => mark_lost(
                plan,
                "spec.claimRef",
                "ClaimMisbound",
                "Two claims are bound to the same volume, this one is bound incorrectly",
            ),
            _ => {
                bind(cx.now, volume, claim, plan);
                Outcome::DONE
            }
        },
    }
}

fn set_phase(claim: &PersistentVolumeClaim, phase: &'static str, plan: &mut Plan) {
    if claim.status.phase == phase {
        return;
    }
    let mut new = claim.clone();
    let status = Arc::make_mut(&mut new.status);
    status.phase = phase.into();
    if phase == "Lost" {
        status.access_modes = Default::default();
        status.capacity = Default::default();
    }
    plan.status(new);
}
