//! Groups the problems of different objects that one fix would end, so that a cause is listed once.
//!
//! Each object keeps its own [`Problem`], which is what its diagrams show.

use api::{Key, Object};
use base::{BTreeMap, Str};
use cluster::Cluster;
use i18n::t;

use super::missing::missing_object;
use super::scan::{Scan, Subject, subject};
use super::{Problem, Symptom, Target};
use crate::rules::objects;
use crate::wording::headline;
use crate::{Cause, FieldRef, Finding, Path, Stage, findings_of, root_failure};

/// The maximum number of problems whose findings one scan reads.
const READ_MAX: usize = 100;
/// The cost of reading the findings of one problem, in visits.
const FINDINGS_VISITS: usize = 50;
/// The maximum number of deletions that wait for each other: a namespace, a volume, a claim, a Pod.
const DELETIONS_MAX: usize = 4;

/// A cause that lies outside of the object that it affects, so that other objects can have it too.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SharedCause {
    /// An object doesn't exist, or lacks this key or port.
    Missing(Subject, Option<Str>),
    /// An object is in the way, such as an exhausted ResourceQuota or a Pod that uses a claim.
    Obstacle(Subject),
    /// An object makes the API server reject Pods, for the reason in this sentence.
    Rejection(Subject, String),
    /// No controller removes these finalizers.
    Finalizers(Vec<Str>),
}

/// The problems that have one cause, which are one entry of the list.
pub struct Group<'a> {
    /// The most serious one, which gives the entry its object, its title and its cause.
    pub first: &'a Problem,
    /// The others.
    pub others: Vec<&'a Problem>,
}

impl<'a> Group<'a> {
    /// Groups problems that are sorted by seriousness, and keeps that order.
    pub fn all(problems: &'a [Problem]) -> Vec<Group<'a>> {
        let mut groups: Vec<Group<'a>> = Vec::new();
        let mut positions: BTreeMap<&SharedCause, usize> = BTreeMap::new();
        for problem in problems {
            let position = match &problem.shared_cause {
                Some(cause) => *positions.entry(cause).or_insert(groups.len()),
                None => groups.len(),
            };
            match groups.get_mut(position) {
                Some(group) => group.others.push(problem),
                None => groups.push(Group { first: problem, others: Vec::new() }),
            }
        }
        groups
    }

    /// Iterates over all of its problems.
    pub fn problems(&self) -> impl Iterator<Item = &'a Problem> {
        [self.first].into_iter().chain(self.others.iter().copied())
    }

    /// Returns the impacts: the other objects that have the cause, and then what follows from it.
    pub fn impacts(&self) -> Vec<(Object, String)> {
        if self.others.is_empty() {
            return self.first.impacts.clone();
        }

        let mut impacts = Vec::new();
        for problem in &self.others {
            let Target::Object(target) = &problem.target else { continue };
            let (object, title) = (problem.target.label(), &problem.title);
            impacts.push((target.clone(), t!("problem-impact-same-cause", object, title)));
        }

        // An impact such as "2 Pods are missing" doesn't name its object, so it would read as the total.
        for problem in self.problems() {
            for (object, text) in &problem.impacts {
                let is_own =
                    matches!(&problem.target, Target::Object(it) if subject(it) == subject(object));
                if !is_own && impacts.iter().all(|(_, known)| known != text) {
                    impacts.push((object.clone(), text.clone()));
                }
            }
        }
        impacts
    }
}

/// Looks up the shared causes of the problems that the scan reported without a finding.
pub fn find_causes(scan: &mut Scan<'_>) {
    if scan.problems.len() < 2 {
        return;
    }

    for problem in &mut scan.problems {
        if let Some(object) = &problem.missing {
            problem.shared_cause = Some(SharedCause::Missing(named(object), None));
        }
    }

    // A crash or a failing probe is the Pod's own, and its findings change from run to run.
    let candidates = scan.problems.iter_mut().filter(|problem| {
        matches!(
            problem.symptom,
            Symptom::Unbound
                | Symptom::StuckDeleting
                | Symptom::Configuration
                | Symptom::Unscheduled
                | Symptom::StuckCreating
                | Symptom::PodsNotCreated
        )
    });
    for problem in candidates.take(READ_MAX) {
        let Some(evidence) = &problem.evidence else { continue };
        scan.visits += FINDINGS_VISITS;
        problem.shared_cause = match problem.symptom {
            Symptom::StuckDeleting => SharedCause::of_deletion(scan.cluster, evidence),
            _ => root_failure(&findings_of(scan.cluster, evidence)).and_then(SharedCause::of),
        };
    }
}

impl SharedCause {
    /// Returns the cause of a finding, unless it's the object's own.
    pub(super) fn of(finding: &Finding) -> Option<SharedCause> {
        let neighbor =
            |kind, name: &Str| (kind, Key::new(finding.place.key.namespace.clone(), name.clone()));
        let class = |kind, name: &Str| (kind, Key::new("", name.clone()));

        if let Some(object) = missing_object(finding) {
            return Some(SharedCause::Missing(named(&object), None));
        }
        Some(match &finding.cause {
            Cause::Missing { object, key } => SharedCause::Missing(named(object), key.clone()),
            Cause::MissingBackend { service, port } => {
                SharedCause::Missing(neighbor("Service", service), port.clone())
            }
            Cause::NoStorageClass(name) => {
                SharedCause::Missing(class("StorageClass", &name.clone().unwrap_or_default()), None)
            }
            Cause::Unserved { missing_class: Some(name) } => {
                SharedCause::Missing(class("IngressClass", name), None)
            }
            Cause::QuotaExceeded { quota, .. } => {
                SharedCause::Obstacle(neighbor("ResourceQuota", quota))
            }
            cause if finding.stage == Some(Stage::Admission) => {
                let policy = finding.inputs.iter().find(|it| it.kind != finding.place.kind)?;
                SharedCause::Rejection(named(policy), headline(cause, &finding.place, ""))
            }
            _ => return None,
        })
    }

    /// Follows a deletion through those that it waits for, to what holds up the last one.
    fn of_deletion(cluster: &Cluster, object: &Object) -> Option<SharedCause> {
        let mut object = object.clone();
        for _ in 0..DELETIONS_MAX {
            let Some(finding) = objects::deletion(cluster, &object, &Path::default()) else {
                break;
            };
            let blocker = finding.inputs.first()?.get(cluster)?;
            if subject(&blocker) == subject(&object) {
                let Cause::Finalizers { finalizers, .. } = finding.cause else { break };
                return Some(SharedCause::Finalizers(finalizers));
            }
            object = blocker;
        }
        Some(SharedCause::Obstacle(subject(&object)))
    }
}

fn named(object: &FieldRef) -> Subject {
    (object.kind.kind, object.key.clone())
}
