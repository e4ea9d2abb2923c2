//! The StatefulSet diagram: each ordinal's Pod, PVCs and PVs. A PVC remains when its Pod is
//! deleted.

use std::ops::Range;

use api::apps::v1::StatefulSet;
use api::core::v1::{PersistentVolumeClaim, Pod, Service};
use api::object::Key;
use api::well_known::CONTROLLER_REVISION_HASH;
use base::{BTreeMap, Duration};
use diagnosis::verdict::{PodState, Workload, WorkloadState};
use i18n::t;
use protocol::model::statefulset::{self as model, Kept, Replacement};
use protocol::{Answer, Item, Model, Overflow, StatusIcon};

use super::bounded::{
    count, dropped_item, has_problem, is_subject, listing, selector_text, truncate,
};
use super::storage::{bound_volume, claim_item, volume_item};
use super::{DiagramContent, DiagramContext};
use crate::handles::Target;
use crate::item::{fact, of_deleted_pod, of_object, of_pod};
use crate::memory::DELETED_POD_SHOWN;
use crate::status::workload_state;
use crate::verdicts;

/// The maximum number of ordinals shown.
const ORDINALS_MAX: usize = 100;
/// How long a deleted Pod is shown at most, while its replacement isn't ready.
const REPLACEMENT_SHOWN: Duration = Duration::secs(30);

/// The Pod and PVCs of one ordinal.
#[derive(Clone, Default)]
struct Replica<'a> {
    pod: Option<&'a Pod>,
    /// The Pod that had this ordinal until moments ago.
    deleted_pod: Option<&'a Pod>,
    claims: Vec<(&'a Key, &'a PersistentVolumeClaim)>,
}

type Replicas<'a> = BTreeMap<u32, Replica<'a>>;

/// Builds the items and summary of the StatefulSet diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let key = &cx.about.key;
    let (Some(set), Some(verdict)) =
        (cx.world.get::<StatefulSet>(key), cx.workload("StatefulSet", key))
    else {
        return DiagramContent::default();
    };
    let replicas = replicas(cx, set);
    let model = describe(cx, set, &verdict, &replicas);
    let answer = answer(&verdict, &model, &replicas);

    let head = Item {
        state: workload_state(&verdict),
        facts: vec![fact("podManagementPolicy", set.spec.pod_management_policy.as_str())],
        handles: Target { resource: "statefulset", key }.replicas(model.replicas).into(),
        model: Model::StatefulSet(Box::new(model.clone())),
        ..of_object(set, key)
    };
    let parent = head.key.clone();
    let mut items = vec![head];

    let mut shown: Vec<(&u32, &Replica<'_>)> = replicas.iter().collect();
    let has_subject = |(_, replica): &(&u32, &Replica<'_>)| {
        replica.pod.is_some_and(|pod| is_subject(cx.world, pod))
            || replica.claims.iter().any(|(_, claim)| is_subject(cx.world, *claim))
    };
    truncate(&mut shown, ORDINALS_MAX, has_subject, |(_, replica)| {
        replica.mark().is_some_and(has_problem)
    });

    let mut pods = Overflow::default();
    let mut claims = Overflow::default();
    for (ordinal, replica) in &replicas {
        if shown.binary_search_by_key(&ordinal, |(ordinal, _)| ordinal).is_ok() {
            let own = replica.items(cx, set, &model.domain, &parent).into_iter();
            items.extend(own.map(|item| Item { rank: i64::from(*ordinal), ..item }));
            continue;
        }

        let unbound = replica.claims.iter().filter(|(_, claim)| claim.status.phase != "Bound");
        pods.hidden += u32::from(replica.pod.is_some());
        pods.failing += u32::from(replica.mark().is_some_and(has_problem));
        claims.hidden += replica.claims.len() as u32;
        claims.failing += unbound.count() as u32;
    }

    for (kind, dropped) in [("Pod", pods), ("PersistentVolumeClaim", claims)] {
        let table = listing(kind, &key.namespace, &model.selector);
        items.extend(dropped_item(Some(&parent), dropped, table));
    }
    DiagramContent { items, answer, ..DiagramContent::default() }
}

/// Returns the ordinals that have a Pod or a PVC, or whose Pod was deleted moments ago.
fn replicas<'a>(cx: &DiagramContext<'a>, set: &StatefulSet) -> Replicas<'a> {
    let world = cx.world;
    let key = &cx.about.key;
    let ordinal_of =
        |name: &str| name.strip_prefix(key.name.as_str())?.strip_prefix('-')?.parse::<u32>().ok();

    let mut replicas = Replicas::new();
    for (pod_key, pod) in world.owned::<StatefulSet, Pod>(key) {
        if let Some(ordinal) = ordinal_of(&pod_key.name) {
            replicas.entry(ordinal).or_default().pod = Some(pod);
        }
    }

    for template in &set.spec.volume_claim_templates {
        let prefix = format!("{}-", template.metadata.name);
        for (claim_key, claim) in world.within::<PersistentVolumeClaim>(&key.namespace) {
            if let Some(ordinal) = claim_key.name.strip_prefix(&prefix).and_then(ordinal_of) {
                replicas.entry(ordinal).or_default().claims.push((claim_key, claim));
            }
        }
    }

    for (pod, deleted_at) in world.memory.deleted_pods(cx.now, REPLACEMENT_SHOWN) {
        if !pod.metadata.owner_references.iter().any(|owner| owner.uid == set.metadata.uid) {
            continue;
        }
        let Some(ordinal) = ordinal_of(&pod.metadata.name) else { continue };

        let mark = replicas.get(&ordinal).and_then(Replica::mark);
        let is_starting = matches!(mark, Some(StatusIcon::Creating | StatusIcon::NotReady));
        if is_starting || cx.now.since(deleted_at) < DELETED_POD_SHOWN {
            replicas.entry(ordinal).or_default().deleted_pod.get_or_insert(pod);
        }
    }
    replicas
}

fn describe(
    cx: &DiagramContext<'_>,
    set: &StatefulSet,
    verdict: &Workload,
    replicas: &Replicas<'_>,
) -> model::StatefulSet {
    let spec = &set.spec;
    let namespace = &cx.about.key.namespace;

    // Only a headless Service gives each Pod a DNS record.
    let service = cx.world.get::<Service>(&Key::new(namespace.clone(), spec.service_name.clone()));
    let domain = if service.is_some_and(|service| service.is_headless()) {
        format!(".{}.{namespace}", spec.service_name)
    } else {
        String::new()
    };

    let counts = verdict.replicas;
    let is_updating =
        verdict.state == WorkloadState::RollingOut || counts.up_to_date < counts.existing;
    let mut model = model::StatefulSet {
        first: spec.ordinals.as_ref().map_or(0, |ordinals| count(ordinals.start)),
        replicas: counts.desired,
        ready: counts.ready,
        parallel: spec.pod_management_policy == "Parallel",
        domain,
        templates: spec.volume_claim_templates.len() as u32,
        updated: is_updating.then_some(counts.up_to_date),
        replacements: Vec::new(),
        selector: selector_text(Some(&spec.selector)),
    };

    for (ordinal, replica) in replicas.range(desired(&model)) {
        if let Some(deleted) = replica.deleted_pod {
            let kept = replica.kept_from(cx, deleted);
            model.replacements.push(Replacement { ordinal: *ordinal, kept });
        }
    }
    model
}

/// Returns the ordinals that should have a Pod.
fn desired(model: &model::StatefulSet) -> Range<u32> {
    model.first..model.first.saturating_add(model.replicas)
}

fn is_outdated(set: &StatefulSet, pod: &Pod) -> bool {
    let newest = &set.status.update_revision;
    !newest.is_empty()
        && pod.metadata.labels.get(CONTROLLER_REVISION_HASH).is_some_and(|hash| hash != newest)
}

impl Replica<'_> {
    fn mark(&self) -> Option<StatusIcon> {
        self.pod.map(|pod| PodState::of(pod).icon())
    }

    /// Returns what a deleted Pod has left to its replacement.
    fn kept_from(&self, cx: &DiagramContext<'_>, deleted: &Pod) -> Kept {
        // The controller creates a Pod's PVCs before the Pod, so a newer PVC is a replacement too.
        let is_kept = |claim: &PersistentVolumeClaim| {
            claim.metadata.creation_timestamp <= deleted.metadata.creation_timestamp
                && claim.metadata.deletion_timestamp.is_none()
                && claim.status.phase == "Bound"
        };
        let has_data = |claim: &PersistentVolumeClaim| {
            cx.facts.stored(&claim.spec.volume_name).is_some_and(|bytes| bytes > 0)
        };

        let mut claims = self.claims.iter().map(|(_, claim)| *claim);
        if self.claims.is_empty() || !claims.clone().all(is_kept) {
            Kept::Name
        } else if claims.any(has_data) {
            Kept::Data
        } else {
            Kept::Volumes
        }
    }

    /// Returns the items for the ordinal's Pods, PVCs and PVs. `parent` is the StatefulSet's key.
    fn items(
        &self,
        cx: &DiagramContext<'_>,
        set: &StatefulSet,
        domain: &str,
        parent: &str,
    ) -> Vec<Item> {
        let child = |item: Item| Item { parent: Some(parent.into()), ..item };
        let mut items = Vec::new();

        if let Some(pod) = self.pod {
            let mut item = child(of_pod(pod));
            item.model = Model::Replica(model::Replica { is_outdated: is_outdated(set, pod) });
            if !domain.is_empty() {
                item.facts.push(fact("DNS", format!("{}{domain}", item.name)));
            }
            items.push(item);
        }
        items.extend(self.deleted_pod.map(|pod| child(of_deleted_pod(cx.world, pod))));

        for (key, claim) in &self.claims {
            let item = child(claim_item(cx, key, claim, usize::from(self.pod.is_some())));
            let parent = Some(item.key.clone());
            let volume = bound_volume(cx.world, claim).map(|volume| volume_item(cx, volume));
            items.push(item);
            items.extend(volume.map(|volume| Item { parent, ..volume }));
        }
        items
    }
}

/// Puts the verdict into words, as a fact about the ordinals where there is one.
fn answer(verdict: &Workload, model: &model::StatefulSet, replicas: &Replicas<'_>) -> Answer {
    use WorkloadState::*;

    let name = verdict.subject.name();
    let text = match verdict.state {
        TooFewPods | NotReady | NotReported => awaited_ordinal(name, model, replicas),
        Complete => retained_claim(name, model, replicas).or_else(|| identities(model, replicas)),
        Empty => retained_claim(name, model, replicas),
        Deleting
        | NotObserved
        | Paused
        | Rejected { .. }
        | Stalled
        | RollingOut
        | TooManyPods
        | NotAvailable
        | Held => None,
    };

    let answer = verdicts::workload(verdict);
    Answer { text: text.unwrap_or(answer.text), ..answer }
}

/// Describes the lowest ordinal without a ready Pod, if that has a Pod.
fn awaited_ordinal(
    name: &str,
    model: &model::StatefulSet,
    replicas: &Replicas<'_>,
) -> Option<String> {
    let state = |ordinal: u32| Some(PodState::of(replicas.get(&ordinal)?.pod?));
    let ordinal = desired(model).find(|ordinal| state(*ordinal) != Some(PodState::Ready))?;
    if state(ordinal)? == PodState::Terminating {
        return Some(t!("summary-statefulset-terminating", name, n = ordinal));
    }

    if let Some(replacement) = model.replacements.iter().find(|it| it.ordinal == ordinal) {
        let kept = if replacement.kept == Kept::Name { "name" } else { "claims" };
        return Some(t!("summary-statefulset-recreated", name, n = ordinal, kept));
    }

    let mut later = ordinal.saturating_add(1)..desired(model).end;
    let blocks_others =
        !model.parallel && !later.is_empty() && later.all(|ordinal| state(ordinal).is_none());
    blocks_others.then(|| t!("summary-statefulset-blocking", name, n = ordinal))
}

/// Describes the first PVC that has outlived its ordinal.
fn retained_claim(
    name: &str,
    model: &model::StatefulSet,
    replicas: &Replicas<'_>,
) -> Option<String> {
    let (ordinal, _) = replicas.range(desired(model).end..).find(|(_, replica)| {
        let mut claims = replica.claims.iter();
        replica.pod.is_none() && claims.any(|(_, it)| it.metadata.deletion_timestamp.is_none())
    })?;
    Some(t!("summary-statefulset-retained", name, n = ordinal))
}

/// Says what each Pod has of its own, if each has all of its PVCs.
fn identities(model: &model::StatefulSet, replicas: &Replicas<'_>) -> Option<String> {
    let has_claims = |ordinal: u32| {
        replicas.get(&ordinal).is_some_and(|it| it.claims.len() as u32 == model.templates)
    };
    let desired_count = model.replicas;
    let claims = model.templates;
    desired(model)
        .all(has_claims)
        .then(|| t!("summary-statefulset-complete", desired = desired_count, claims))
}
