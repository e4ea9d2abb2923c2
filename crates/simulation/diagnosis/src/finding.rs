//! A finding: one decision or wait that explains an object's state.

use std::sync::Arc;

use api::Object;
use api::evidence::{Detail, Ending, Input, Origin, Topic};
use api::meta::v1::ObjectMeta;
use base::{Instant, Str};
use cluster::{Cluster, EvidenceRecord};
use i18n::t;

use crate::{Cause, FieldRef, Severity, wording};

/// A decision that explains an object's current state.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The object, and the field in which the outcome shows.
    pub place: FieldRef,
    /// The metadata of that object, which may no longer exist.
    pub subject: Option<Arc<ObjectMeta>>,
    /// The container that the finding is about, or empty.
    pub container: Str,
    /// What is wrong.
    pub cause: Cause,
    /// The same in the component's words.
    pub observation: Observation,
    /// Where the derived values behind it come from, in the component's words. May be empty.
    pub origin: Str,
    /// Where in a Pod's start this stops it.
    pub stage: Option<Stage>,
    /// Whether the outcome depends on a process whose behavior Orrery assumed.
    pub is_assumed: bool,
    /// Whether the finding comes from the configuration or a dry run, and not from a failure.
    pub is_latent: bool,
    /// When it was decided.
    pub at: Instant,
    /// The store's revision at that time.
    pub revision: i64,
    /// The fields that decided the outcome, most important first. Empty if they are unknown.
    pub inputs: Vec<FieldRef>,
    /// Other inputs that it may depend on. Only a replay can show that one of them did.
    pub suspects: Vec<FieldRef>,
    /// The numbers and times of the injected faults that decided it, newest first.
    pub faults: Vec<(u32, Instant)>,
    /// Another object's state that the outcome follows from.
    pub follows: Option<FieldRef>,
}

/// What a component decided, in its own words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observation {
    /// The component.
    pub by: Str,
    /// The machine-readable reason, such as `OOMKilled`.
    pub reason: Str,
    /// The message.
    pub message: Str,
    /// Whether the component published this, as in an Event, a status or an error.
    pub is_reported: bool,
}

impl Observation {
    /// Returns whether a controller has left the object's work for later.
    pub fn is_wait(&self) -> bool {
        self.reason.as_str() == "Waiting"
    }
}

/// The stages of a Pod's start, in order. A failure hides those of all later stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// The API server admits the Pod.
    Admission,
    /// The scheduler finds a node.
    Scheduling,
    /// The volumes are attached and mounted.
    Volumes,
    /// The init container with this index goes through a step. They run one after the other.
    Init(usize, Step),
    /// The application container with this index goes through a step.
    Application(Step, usize),
}

/// The steps of a container's start, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    Pull,
    Configure,
    Start,
    Run,
    BecomeReady,
}

impl Finding {
    /// Creates a finding from a component's record. `path` is where the outcome shows.
    pub(crate) fn recorded(record: &EvidenceRecord, path: &str) -> Finding {
        let evidence = &record.evidence;
        let origin = evidence.origin.as_deref().cloned().unwrap_or_default();
        let mut inputs: Vec<FieldRef> =
            evidence.inputs.iter().chain(&origin.inputs).map(field_ref).collect();
        inputs.dedup();
        let quota = || {
            let quota = inputs.iter().find(|input| input.kind.kind == "ResourceQuota");
            quota.map(|quota| quota.key.name.clone()).unwrap_or_default()
        };

        let is_wait = evidence.ending == Some(Ending::Waiting);

        // The details about a container need its spec, so `rules::containers` reads those.
        let cause = match evidence.detail.clone() {
            Detail::Unschedulable { nodes, rejections } => {
                Cause::Unschedulable { nodes, rejections }
            }
            Detail::Missing { object, key } => Cause::Missing { object: field_ref(&object), key },
            Detail::QuotaExceeded(amounts) => Cause::QuotaExceeded { quota: quota(), amounts },
            Detail::QuotaRequires(resources) => Cause::QuotaRequires { quota: quota(), resources },
            Detail::MissingRequest(resource) => Cause::MissingRequest(resource),
            Detail::AboveTarget { resource, utilization } => {
                Cause::AboveTarget { resource, utilization }
            }
            Detail::Paused => Cause::Paused,
            Detail::Suspended => Cause::Suspended,
            Detail::NoStorageClass(class) => Cause::NoStorageClass(class),
            Detail::VolumeLost(volume) => Cause::Described(t!("why-storage-pvc-lost", volume)),
            Detail::VolumeReleased(claim) => Cause::VolumeReleased(claim),
            _ if is_wait => Cause::Expected(evidence.message.clone()),
            _ => Cause::Reported(evidence.message.clone()),
        };
        let stage = match evidence.topic {
            Topic::Admission => Some(Stage::Admission),
            Topic::Scheduling => Some(Stage::Scheduling),
            Topic::Volume => Some(Stage::Volumes),
            _ => None,
        };
        Finding {
            place: field_ref(&evidence.own(path)),
            subject: Some(evidence.subject.clone()),
            container: evidence.container.clone(),
            cause,
            observation: Observation {
                by: record.actor.clone(),
                reason: evidence.reason.clone(),
                message: evidence.message.clone(),
                is_reported: !is_wait
                    && !matches!(
                        evidence.topic,
                        Topic::Refusal | Topic::Cleanup | Topic::Origin | Topic::Status
                    ),
            },
            origin: origin.message,
            stage,
            is_assumed: false,
            is_latent: false,
            at: record.at,
            revision: record.revision,
            inputs,
            suspects: evidence.suspects.iter().map(field_ref).collect(),
            faults: Vec::new(),
            follows: None,
        }
    }

    /// Creates a finding from the cluster's current state. `by` is the component that waits.
    pub(crate) fn observed(
        cluster: &Cluster,
        place: FieldRef,
        by: &str,
        reason: &str,
        cause: Cause,
    ) -> Finding {
        let (by, reason) = (by.into(), reason.into());
        let message = wording::headline(&cause, &place, "").into();
        Finding {
            place,
            subject: None,
            container: Str::new(),
            cause,
            observation: Observation { by, reason, message, is_reported: false },
            origin: Str::new(),
            stage: None,
            is_assumed: false,
            is_latent: false,
            at: cluster.now(),
            revision: cluster.server().revision(),
            inputs: Vec::new(),
            suspects: Vec::new(),
            faults: Vec::new(),
            follows: None,
        }
    }

    /// Like [`Finding::observed`], for an object as a whole.
    pub(crate) fn about(
        cluster: &Cluster,
        object: &Object,
        by: &str,
        reason: &str,
        cause: Cause,
    ) -> Finding {
        Finding::observed(cluster, FieldRef::of(object, ""), by, reason, cause)
    }

    /// Returns how much the finding matters. What hasn't failed yet is at most a note.
    pub fn severity(&self) -> Severity {
        match self.cause.severity() {
            Severity::Failure | Severity::Hold if self.is_latent => Severity::Note,
            severity => severity,
        }
    }

    /// Returns whether something is broken.
    pub fn is_failure(&self) -> bool {
        self.severity() == Severity::Failure
    }

    /// Returns whether the finding explains why an object isn't in its desired state.
    pub(crate) fn is_blocking(&self) -> bool {
        matches!(self.severity(), Severity::Failure | Severity::Hold)
    }

    /// Returns whether the finding leads to a field or to another object.
    pub(crate) fn is_explained(&self) -> bool {
        !self.inputs.is_empty() || self.follows.is_some()
    }

    /// Adds a field of the finding's own object as a deciding input.
    pub(crate) fn because(mut self, path: &str) -> Finding {
        self.inputs.push(self.place.at(path.parse().unwrap_or_default()));
        self
    }

    /// Appends a component's own error to the message, if there is one.
    pub(crate) fn quote(&mut self, error: Option<String>) {
        let Some(error) = error else { return };
        self.observation.message = format!("{} {error}", self.observation.message).into();
    }

    /// Turns the deciding inputs into suspects, because a deeper finding explains this one.
    pub(crate) fn superseded(mut self) -> Finding {
        self.suspects.append(&mut self.inputs);
        self
    }

    /// Continues with the origin of a derived value, whose inputs decide the outcome if it has any.
    pub(crate) fn traced_to(mut self, origin: &Origin) -> Finding {
        if !origin.inputs.is_empty() {
            self = self.superseded();
            self.inputs.extend(origin.inputs.iter().map(field_ref));
        }
        Finding { origin: origin.message.clone(), ..self }
    }

    /// Marks a recorded decision as part of normal operation.
    pub(crate) fn expected(self) -> Finding {
        Finding { cause: Cause::Expected(self.observation.message.clone()), ..self }
    }

    pub(crate) fn caused_by(self, cause: Cause) -> Finding {
        Finding { cause, ..self }
    }

    pub(crate) fn at_stage(self, stage: Stage) -> Finding {
        Finding { stage: Some(stage), ..self }
    }

    pub(crate) fn following(self, state: FieldRef) -> Finding {
        Finding { follows: Some(state), ..self }
    }
}

pub(crate) fn field_ref(input: &Input) -> FieldRef {
    FieldRef::named(input.kind, &input.key.namespace, &input.key.name, &input.field)
}
