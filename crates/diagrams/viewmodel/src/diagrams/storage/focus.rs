//! Chooses the claim or volume that the Storage diagram shows large.

use api::Kind as _;
use api::core::v1::{PersistentVolume, PersistentVolumeClaim};
use api::object::Key;
use diagnosis::verdict::ClaimState;
use protocol::Choice;

use super::{Users, claim_of, is_unclaimed, missing_claims, reclaimed, verdict};
use crate::diagrams::{CHOICES_MAX, DiagramContext, Subject};
use crate::item::key_of;
use crate::status::pod_problem;
use crate::world::World;

/// What the diagram shows large.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Featured {
    /// A PVC that exists, or that a Pod waits for.
    Claim(Key),
    /// A PV without a PVC.
    Volume(Key),
    /// A PVC that was just deleted, and its PV with it.
    Reclaimed(Key),
}

impl Featured {
    /// Returns the key of the object's item, unless it's a claim that doesn't exist.
    pub fn focus(&self, world: &World) -> Option<protocol::Key> {
        match self {
            Featured::Claim(key) if world.get::<PersistentVolumeClaim>(key).is_none() => None,
            Featured::Reclaimed(_) => None,
            _ => Some(self.choice().key),
        }
    }

    fn choice(&self) -> Choice {
        let (info, key) = match self {
            Featured::Claim(key) | Featured::Reclaimed(key) => (PersistentVolumeClaim::INFO, key),
            Featured::Volume(key) => (PersistentVolume::INFO, key),
        };
        Choice { key: key_of(info, key), label: key.to_string() }
    }
}

/// Returns what the user asked for. Otherwise, `previous` stays unless something is more urgent.
pub fn choose(
    cx: &DiagramContext<'_>,
    users: &Users<'_>,
    previous: Option<&Featured>,
) -> Option<Featured> {
    let world = cx.world;
    if let Some(wanted) = cx.wanted.and_then(|subject| fitting(cx, users, subject)) {
        return Some(wanted);
    }

    let previous = previous.and_then(|featured| match featured {
        Featured::Claim(key) | Featured::Reclaimed(key) => of_claim(cx, users, key),
        Featured::Volume(key) => of_volume(cx, key),
    });
    let rating = |featured: &Featured| {
        let is_used = matches!(featured, Featured::Claim(key) if users.contains_key(key));
        (urgency(world, users, featured), Some(featured) == previous.as_ref(), is_used)
    };
    all(world, users).into_iter().rev().max_by_key(rating).or(previous)
}

/// Returns the subject if it's a claim that doesn't exist, and another would be mistaken for it.
pub fn awaited<'a>(cx: &DiagramContext<'a>, users: &Users<'_>) -> Option<&'a Subject> {
    cx.world.subject.key.as_ref()?;
    cx.wanted.filter(|wanted| {
        wanted.kind == "PersistentVolumeClaim"
            && cx.world.count(wanted.kind) > 0
            && of_claim(cx, users, &wanted.key).is_none()
    })
}

/// Returns everything that the diagram can show large.
pub fn choices(world: &World, users: &Users<'_>, featured: Option<&Featured>) -> Vec<Choice> {
    let reclaimed = featured.filter(|featured| matches!(featured, Featured::Reclaimed(_)));
    reclaimed
        .into_iter()
        .chain(&all(world, users))
        .take(CHOICES_MAX)
        .map(Featured::choice)
        .collect()
}

fn all(world: &World, users: &Users<'_>) -> Vec<Featured> {
    let missing = missing_claims(world, users).map(|(key, _)| key);
    let claims = missing.chain(world.keys("PersistentVolumeClaim")).cloned().map(Featured::Claim);
    let volumes = world.all::<PersistentVolume>().filter(|(_, volume)| is_unclaimed(world, volume));
    claims.chain(volumes.map(|(key, _)| Featured::Volume(key.clone()))).collect()
}

/// How much a claim or volume needs attention, from the least to the most.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    None,
    PodHasProblem,
    AwaitsPod,
    Broken,
    Missing,
}

fn urgency(world: &World, users: &Users<'_>, featured: &Featured) -> Urgency {
    let Featured::Claim(key) = featured else { return Urgency::None };
    let Some(claim) = world.get::<PersistentVolumeClaim>(key) else { return Urgency::Missing };

    let pods = users.get(key).map_or(&[][..], Vec::as_slice);
    match verdict(world, users, claim).state {
        ClaimState::Lost | ClaimState::MissingClass | ClaimState::NoVolume { .. } => {
            Urgency::Broken
        }
        ClaimState::AwaitsConsumer if pods.is_empty() => Urgency::AwaitsPod,
        _ if pods.iter().any(|pod| pod_problem(pod).is_some()) => Urgency::PodHasProblem,
        _ => Urgency::None,
    }
}

/// Returns the best way to show a claim, a volume, a class or a Pod.
fn fitting(cx: &DiagramContext<'_>, users: &Users<'_>, subject: &Subject) -> Option<Featured> {
    let world = cx.world;
    let key = &subject.key;
    match subject.kind {
        "PersistentVolumeClaim" => of_claim(cx, users, key),
        "PersistentVolume" => of_volume(cx, key),
        "StorageClass" => {
            let mut claims = world.all::<PersistentVolumeClaim>();
            let found = claims.find(|(_, claim)| claim.class_name() == key.name.as_str());
            found.map(|(key, _)| Featured::Claim(key.clone()))
        }
        "Pod" => {
            let (claim, _) = users
                .iter()
                .find(|(_, pods)| pods.iter().any(|pod| Key::of(&pod.metadata) == *key))?;
            of_claim(cx, users, claim)
        }
        _ => None,
    }
}

/// Returns a claim, or the volume that remains of it, or the loss of both.
fn of_claim(cx: &DiagramContext<'_>, users: &Users<'_>, key: &Key) -> Option<Featured> {
    let world = cx.world;
    let exists = world.get::<PersistentVolumeClaim>(key).is_some();
    if exists || missing_claims(world, users).any(|(missing, _)| missing == key) {
        return Some(Featured::Claim(key.clone()));
    }

    let mut volumes = world.all::<PersistentVolume>();
    match volumes.find(|(_, volume)| claim_of(volume).as_ref() == Some(key)) {
        Some((released, _)) => Some(Featured::Volume(released.clone())),
        None => reclaimed::volume_of(cx, key).map(|_| Featured::Reclaimed(key.clone())),
    }
}

/// Returns a volume's claim, or else the volume, or the loss of both.
fn of_volume(cx: &DiagramContext<'_>, key: &Key) -> Option<Featured> {
    let world = cx.world;
    let Some(volume) = world.get::<PersistentVolume>(key) else {
        let mut deleted = world.memory.deleted_volumes();
        let (volume, _) = deleted.find(|(volume, _)| volume.metadata.name == key.name)?;
        let claim = claim_of(volume)?;
        return reclaimed::volume_of(cx, &claim).map(|_| Featured::Reclaimed(claim));
    };

    let claim = if is_unclaimed(world, volume) { None } else { claim_of(volume) };
    Some(claim.map_or_else(|| Featured::Volume(key.clone()), Featured::Claim))
}
