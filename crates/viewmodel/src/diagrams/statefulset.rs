//! The StatefulSet diagram: each ordinal's Pod, DNS name, PVC and PV. A PVC remains when its Pod is
//! deleted.

use api::apps::v1::StatefulSet;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim, Pod};
use api::object::Key;
use base::{BTreeMap, Duration};
use i18n::t;
use protocol::{Answer, Gauge, StatusIcon};

use super::{DiagramContent, DiagramContext, amount, help, in_namespace, marked};
use crate::item::{fact, of_object, of_pod, state};
use crate::status::pod_state;

/// The maximum number of ordinals shown.
const ORDINALS_MAX: usize = 100;

/// Builds the items and summary of the StatefulSet diagram.
pub fn draw(cx: &DiagramContext<'_>) -> DiagramContent {
    let (world, key) = (cx.world, &cx.about.key);
    let Some(set) = world.get::<StatefulSet>(key) else { return DiagramContent::default() };
    let first = set.spec.ordinals.as_ref().map_or(0, |ordinals| ordinals.start.max(0));
    let wanted = set.spec.replicas.unwrap_or(1).max(0);
    let ordinal = |name: &str| {
        name.strip_prefix(key.name.as_str())
            .and_then(|rest| rest.strip_prefix('-')?.parse::<i32>().ok())
    };
    let pods: BTreeMap<i32, &Pod> = world
        .owned::<StatefulSet, Pod>(key)
        .filter_map(|(name, pod)| Some((ordinal(&name.name)?, pod)))
        .collect();
    let template = set.spec.volume_claim_templates.first().map(|claim| claim.metadata.name.clone());
    let claims: BTreeMap<i32, (&Key, &PersistentVolumeClaim)> = template
        .iter()
        .flat_map(|template| {
            world.within::<PersistentVolumeClaim>(&key.namespace).filter_map(
                move |(name, claim)| {
                    let rest = name.name.strip_prefix(template.as_str())?.strip_prefix('-')?;
                    Some((ordinal(rest)?, (name, claim)))
                },
            )
        })
        .collect();
    let mut head = of_object(set, key);
    head.facts.push(fact(
        "order",
        match set.spec.pod_management_policy.as_str() {
            "Parallel" => t!("statefulset-view-parallel"),
            _ => t!("statefulset-view-ordered"),
        },
    ));
    let last =
        pods.keys().chain(claims.keys()).copied().max().unwrap_or(first).max(first + wanted - 1);
    // A Pod that is newer than its PVC has been recreated.
    let recreated = (first..first + wanted).find(|n| {
        let pod = pods.get(n);
        let made = |at: Option<api::time::Time>| at.map(api::time::Time::instant);
        let disk = claims.get(n).and_then(|(_, claim)| made(claim.metadata.creation_timestamp));
        let since = pod.map_or(Some(cx.now), |pod| made(pod.metadata.creation_timestamp));
        let starts = pod.is_none_or(|pod| pod_state(pod).mark != StatusIcon::Ready);
        starts && disk.zip(since).is_some_and(|(disk, pod)| pod.since(disk) > Duration::secs(5))
    });
    let mut items = Vec::new();
    let mut retained = None;
    for n in (first..=last).take(ORDINALS_MAX) {
        let rank = i64::from(n);
        if let Some(pod) = pods.get(&n) {
            let mut item = of_pod(pod);
            (item.parent, item.rank) = (Some(head.key.clone()), rank);
            if recreated == Some(n) && item.state.mark == StatusIcon::NotReady {
                item.state = state(StatusIcon::Creating, t!("statefulset-view-recreating"));
            }
            let service = &set.spec.service_name;
            if !service.is_empty() {
                item.facts
                    .push(fact("DNS", format!("{}-{n}.{service}.{}", key.name, key.namespace)));
            }
            items.push(item);
        }
        let Some((name, claim)) = claims.get(&n) else { continue };
        let mut claim_item = of_object(*claim, name);
        (claim_item.parent, claim_item.rank) = (Some(head.key.clone()), rank);
        let claim_key = claim_item.key.clone();
        claim_item.state = state(
            if claim.status.phase == "Bound" { StatusIcon::Ready } else { StatusIcon::Pending },
            claim.status.phase.as_str(),
        );
        items.push(claim_item);
        let bound_volume =
            world.get::<PersistentVolume>(&Key::new("", claim.spec.volume_name.clone()));
        if let Some(volume) = bound_volume.filter(|_| !claim.spec.volume_name.is_empty()) {
            let mut item = of_object(volume, &Key::new("", volume.metadata.name.clone()));
            (item.parent, item.rank) = (Some(claim_key), rank);
            let size = volume.spec.capacity.get("storage");
            item.gauges.push(Gauge {
                name: "size".into(),
                value: size.map_or(0, |size| size.value().max(0) as u64),
                max: 0,
                text: size.map_or_else(String::new, amount::size),
            });
            if let Some((all, bytes)) = size.zip(cx.facts.stored(&volume.metadata.name)) {
                item.gauges.push(Gauge {
                    name: "stored".into(),
                    value: bytes,
                    max: all.value().max(0) as u64,
                    text: amount::part(bytes, all).unwrap_or_default(),
                });
            }
            items.push(item);
        }
        if !pods.contains_key(&n) && n >= first + wanted {
            retained = retained.or(Some(n));
        }
    }
    items.insert(0, head);
    let answer = answer(set, key, &pods, (first, wanted), (retained, recreated));
    DiagramContent { items, answer, ..DiagramContent::default() }
}

fn answer(
    set: &StatefulSet,
    key: &Key,
    pods: &BTreeMap<i32, &Pod>,
    (first, wanted): (i32, i32),
    (retained, recreated): (Option<i32>, Option<i32>),
) -> Answer {
    let name = &key.name;
    let place = in_namespace(&key.namespace);
    let has_claims = !set.spec.volume_claim_templates.is_empty();
    let broken = pods
        .iter()
        .find(|(_, pod)| matches!(pod_state(pod).mark, StatusIcon::CrashLoop | StatusIcon::Failed));
    if let Some((n, pod)) = broken {
        let text = t!("statefulset-view-blocked", name, n);
        let line = format!("kubectl logs {}{place}", pod.metadata.name);
        let mut answer = marked(StatusIcon::CrashLoop, text);
        answer.why = crate::status::waiting_message(pod).unwrap_or_default();
        answer.help.push(help(t!("shared-view-show-logs"), line));
        return answer;
    }
    if let Some(n) = recreated {
        let text = match retained {
            Some(removed) => t!("statefulset-view-recreated-and-retained", name, n, removed),
            None => t!("statefulset-view-recreated", name, n),
        };
        return marked(StatusIcon::Creating, text);
    }
    let missing = (first..first + wanted)
        .find(|n| pods.get(n).is_none_or(|pod| pod_state(pod).mark != StatusIcon::Ready));
    match (missing, retained) {
        (Some(n), _) if has_claims => {
            marked(StatusIcon::Creating, t!("statefulset-view-starting-with-pvc", name, n))
        }
        (Some(n), _) => marked(StatusIcon::Creating, t!("statefulset-view-starting", name, n)),
        (None, Some(n)) => {
            let mut answer = marked(StatusIcon::Ready, t!("statefulset-view-retained", name, n));
            let line =
                format!("kubectl scale statefulset/{name} --replicas={}{place}", n - first + 1);
            answer.help.push(help(t!("statefulset-view-scale-up", name, n), line));
            answer
        }
        (None, None) if wanted == 0 => {
            marked(StatusIcon::Plain, t!("shared-view-scaled-to-zero", name))
        }
        (None, None) if wanted == 1 && has_claims => {
            marked(StatusIcon::Ready, t!("statefulset-view-single-with-pvc", name, first))
        }
        (None, None) if wanted == 1 => {
            marked(StatusIcon::Ready, t!("statefulset-view-single", name, first))
        }
        (None, None) if has_claims => {
            marked(StatusIcon::Ready, t!("statefulset-view-ready-with-pvc", wanted))
        }
        (None, None) => marked(StatusIcon::Ready, t!("statefulset-view-ready", wanted)),
    }
}
