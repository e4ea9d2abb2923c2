//! The summary of the Storage diagram, and the commands that it suggests.

use api::core::v1::PersistentVolumeClaim;
use api::object::Key;
use api::storage::v1::StorageClass;
use diagnosis::fixes::Repair;
use diagnosis::verdict::{ClaimState, ClaimVerdict};
use i18n::t;
use protocol::{Answer, StatusIcon};

use super::focus::Featured;
use super::{Users, is_default, verdict};
use crate::diagrams::{DiagramContext, create, help, in_namespace, marked, query, says};
use crate::world::World;

/// Returns the summary, which is about the PVC that most needs attention.
pub fn answer(cx: &DiagramContext<'_>, users: &Users<'_>, featured: Option<&Featured>) -> Answer {
    let world = cx.world;
    match featured {
        Some(Featured::Reclaimed(claim)) => {
            return marked(StatusIcon::Failed, t!("summary-claim-reclaimed", name = claim.name));
        }
        Some(Featured::Claim(claim)) if world.get::<PersistentVolumeClaim>(claim).is_none() => {
            return marked(StatusIcon::Failed, t!("summary-claim-missing", name = claim.name));
        }
        _ => {}
    }

    let claims = world.all::<PersistentVolumeClaim>();
    let verdicts: Vec<ClaimVerdict> = claims.map(|(_, it)| verdict(world, users, it)).collect();
    let is_featured = |key: &Key| matches!(featured, Some(Featured::Claim(it)) if it == key);
    let has_subject = cx.wanted.is_some() && world.subject.key.is_some();
    let urgency = |verdict: &&ClaimVerdict| {
        let is_featured = is_featured(&verdict.subject);
        (urgency(verdict, has_subject && !is_featured), is_featured)
    };
    let Some(ClaimVerdict { subject, state, pods }) = verdicts.iter().rev().max_by_key(urgency)
    else {
        return no_claims(world);
    };

    let name = &subject.name;
    let all = verdicts.len();
    let phases = world.all::<PersistentVolumeClaim>().map(|(_, claim)| &claim.status.phase);
    let bound = phases.filter(|phase| *phase == "Bound").count();
    let count = |mark| marked(mark, t!("summary-claims-bound", bound, all));

    match state {
        ClaimState::Deleting => {
            let users = pods.existing() - pods.finished();
            marked(StatusIcon::Terminating, t!("summary-claim-deleting", name, users))
        }
        ClaimState::PodPending(pod) => {
            marked(StatusIcon::Pending, t!("summary-claim-pod-pending", name, pod))
        }
        ClaimState::AwaitsConsumer if pods.live() == 0 => {
            let start = help(t!("storage-view-create-pod"), create(&example_pod(subject)));
            let text = t!("summary-claim-awaits-pod", name);
            Answer { help: vec![start], ..marked(StatusIcon::Pending, text) }
        }
        ClaimState::AwaitsConsumer | ClaimState::NotObserved | ClaimState::AwaitsProvisioner => {
            count(StatusIcon::Pending)
        }
        ClaimState::Lost | ClaimState::MissingClass | ClaimState::NoVolume { .. } => {
            let repair = if *state == ClaimState::MissingClass {
                missing_class(world, subject)
            } else {
                None
            };
            let fix = repair.and_then(|repair| cx.tried(t!("storage-view-create-class"), repair));
            let line = format!("kubectl describe pvc {name}{}", in_namespace(&subject.namespace));
            let help = fix.unwrap_or_else(|| query(t!("storage-view-describe"), line));
            Answer { help: vec![help], ..count(StatusIcon::Failed) }
        }
        ClaimState::Bound if bound < all => count(StatusIcon::Plain),
        ClaimState::Bound => marked(StatusIcon::Ready, t!("summary-claims-all-bound", all)),
    }
}

/// Rates a claim. One that merely has no Pod yet must not distract from one that the user works on.
fn urgency(verdict: &ClaimVerdict, is_beside_subject: bool) -> u8 {
    match verdict.state {
        ClaimState::Lost | ClaimState::MissingClass | ClaimState::NoVolume { .. } => 6,
        ClaimState::Deleting => 5,
        ClaimState::PodPending(_) => 4,
        ClaimState::AwaitsConsumer if verdict.pods.live() == 0 && is_beside_subject => 0,
        ClaimState::AwaitsConsumer if verdict.pods.live() == 0 => 3,
        ClaimState::AwaitsConsumer | ClaimState::NotObserved | ClaimState::AwaitsProvisioner => 2,
        ClaimState::Bound => 1,
    }
}

fn no_claims(world: &World) -> Answer {
    let mut answer = says(t!("summary-claims-none"));
    if world.all::<StorageClass>().any(|(_, class)| is_default(class)) {
        answer.help.push(help(t!("storage-view-create-claim"), create(&example_claim())));
    }
    answer
}

/// Proposes the missing StorageClass of a PVC, with the provisioner of an existing one.
fn missing_class(world: &World, key: &Key) -> Option<Repair> {
    let claim = world.get::<PersistentVolumeClaim>(key)?;
    let name = Some(claim.class_name()).filter(|name| !name.is_empty())?;
    let from = world.all::<StorageClass>().find_map(|(_, class)| class.external_provisioner())?;
    Some(Repair::create_class(key, name, from))
}

/// Returns the manifest of a 1 GB PVC that uses the default StorageClass.
fn example_claim() -> String {
    let spec = r#"{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1G"}}}"#;
    let head = r#""apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"}"#;
    format!(r#"{{{head},"spec":{spec}}}"#)
}

/// Returns the manifest of a Pod that mounts a PVC and has the same name.
fn example_pod(claim: &Key) -> String {
    let Key { namespace, name } = claim;
    let meta = format!(r#"{{"name":"{name}","namespace":"{namespace}"}}"#);
    let volume = format!(r#"{{"name":"disk","persistentVolumeClaim":{{"claimName":"{name}"}}}}"#);
    let mount = r#"{"name":"disk","mountPath":"/data"}"#;
    let container = format!(r#"{{"name":"redis","image":"redis:7","volumeMounts":[{mount}]}}"#);
    let spec = format!(r#"{{"volumes":[{volume}],"containers":[{container}]}}"#);
    format!(r#"{{"apiVersion":"v1","kind":"Pod","metadata":{meta},"spec":{spec}}}"#)
}
