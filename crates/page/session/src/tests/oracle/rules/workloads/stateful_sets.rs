//! The rules for what is said about a StatefulSet's ordinals.

use api::apps::v1::StatefulSet;
use api::core::v1::Pod;

use super::named_subject;
use super::replicas::Replicas;
use crate::tests::oracle::api_objects::{ApiObject, key_of};
use crate::tests::oracle::claim::{Check, Claim, ensure};

/// One ordinal of the subject. The generated StatefulSets start at 0.
struct Ordinal<'a> {
    set: &'a StatefulSet,
    n: usize,
    pod: Option<&'a ApiObject>,
    claims: Vec<&'a ApiObject>,
}

impl<'a> Ordinal<'a> {
    fn of(claim: &Claim<'a>, n: usize) -> Result<Ordinal<'a>, String> {
        let subject = claim.subject()?;
        let set = subject.typed::<StatefulSet>();
        let find = |kind, name: String| claim.api.get(&key_of(kind, &subject.namespace, &name));

        let name = format!("{}-{n}", subject.name);
        let templates = set.spec.volume_claim_templates.iter();
        let claims = templates
            .filter_map(|it| find("persistentvolumeclaim", format!("{}-{name}", it.metadata.name)));
        Ok(Ordinal { set, n, claims: claims.collect(), pod: find("pod", name) })
    }

    /// Returns the ordinal that the arguments `name` and `n` name.
    fn named(claim: &Claim<'a>) -> Result<Ordinal<'a>, String> {
        named_subject(claim)?;
        Ordinal::of(claim, claim.number("n")?)
    }

    fn replicas(&self) -> usize {
        self.set.spec.replicas.unwrap_or(1) as usize
    }
}

pub fn terminating(claim: &Claim<'_>) -> Check {
    let ordinal = Ordinal::named(claim)?;
    ensure(ordinal.pod.is_some_and(ApiObject::is_terminating), "it isn't terminating")?;
    ensure(ordinal.n < ordinal.replicas(), "it gets no replacement")
}

pub fn recreated(claim: &Claim<'_>) -> Check {
    let ordinal = Ordinal::named(claim)?;
    let pod = ordinal.pod.filter(|pod| pod.is_active()).ok_or("the Pod doesn't exist")?;
    let creations = |object: &ApiObject| -> Vec<i64> {
        let writes = claim.cluster.server().writes().filter(|write| {
            write.verb == "create"
                && key_of(write.kind.singular, &write.key.namespace, &write.key.name) == object.key
        });
        writes.map(|write| write.revision).collect()
    };

    // The newest write comes first.
    let previous = *creations(pod).get(1).ok_or("no Pod had that name before")?;
    if claim.argument("kept") == "name" {
        return Ok(());
    }
    let is_older =
        |volume: &&ApiObject| creations(volume).iter().all(|created| *created < previous);
    ensure(!ordinal.claims.is_empty() && ordinal.claims.iter().all(is_older), "its PVC is new")
}

pub fn blocking(claim: &Claim<'_>) -> Check {
    let ordinal = Ordinal::named(claim)?;
    ensure(ordinal.pod.is_some_and(|pod| !pod.is_ready()), "it is ready, or missing")?;
    ensure(ordinal.set.spec.pod_management_policy == "OrderedReady", "the Pods don't wait")?;
    ensure(ordinal.n + 1 < ordinal.replicas(), "it is the last Pod")?;

    // A Pod that the StatefulSet has released keeps its name, but is no longer one of its Pods.
    for later in ordinal.n + 1..ordinal.replicas() {
        let owner = Ordinal::of(claim, later)?.pod.and_then(|pod| claim.api.controller(pod));
        ensure(owner.is_none(), format_args!("Pod {later} exists"))?;
    }
    Ok(())
}

pub fn retained(claim: &Claim<'_>) -> Check {
    let ordinal = Ordinal::named(claim)?;
    ensure(ordinal.pod.is_none(), "the Pod exists")?;
    ensure(ordinal.claims.iter().any(|volume| !volume.is_terminating()), "no PVC remains")
}

pub fn complete(claim: &Claim<'_>) -> Check {
    let replicas = Replicas::of(claim, claim.subject()?);
    replicas.ensure_complete(claim)?;
    claim.equals("desired", replicas.desired)?;

    for n in 0..replicas.desired {
        let ordinal = Ordinal::of(claim, n)?;
        let volumes = &ordinal.pod.ok_or("an ordinal has no Pod")?.typed::<Pod>().spec.volumes;
        let is_mounted = |volume: &&&ApiObject| {
            let mut sources = volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref());
            sources.any(|source| source.claim_name == *volume.name)
        };
        claim.equals("claims", ordinal.claims.iter().filter(is_mounted).count())?;
    }
    Ok(())
}
