//! The HorizontalPodAutoscaler (HPA) controller: scales a workload based on metrics.
//!
//! Upstream: `pkg/controller/podautoscaler/horizontal.go`.
//!
//! Known deviations:
//! - Custom and external metrics come from annotations (see `metrics`).
//! - Only Deployments, ReplicaSets, StatefulSets and ReplicationControllers are scaled.

use std::sync::Arc;

use api::apps::v1::{Deployment, ReplicaSet, StatefulSet};
use api::autoscaling::v2::{
    HorizontalPodAutoscaler, HorizontalPodAutoscalerCondition, HorizontalPodAutoscalerStatus,
    MetricSpec, MetricStatus,
};
use api::core::v1::{Namespace, Pod, ReplicationController, Service};
use api::evidence::{Input, Outcome, Topic};
use api::json::Json;
use api::object::{Key, Kind, KindInfo, Object};
use api::selector::Selector;
use api::wire::{Patch, Request, Subresource, Verb, time_of};
use base::{Duration, HashMap, Str};
use client::{Cx, Delta, Enqueue, EventSpec, Failure, Plan, Reconcile, Reconciled};

use behavior::{Bounds, History};

pub mod behavior;
pub mod calculator;
mod evidence;
pub mod metrics;
mod proposal;

/// The HPA sync period.
const PERIOD: Duration = Duration::secs(15);

/// The HorizontalPodAutoscaler controller.
#[derive(Clone, Default)]
pub struct HorizontalPodAutoscalers {
    histories: HashMap<Key, History>,
}

impl Reconcile for HorizontalPodAutoscalers {
    fn name(&self) -> &'static str {
        "horizontal-pod-autoscaler"
    }

    fn watches(&self) -> Vec<&'static KindInfo> {
        vec![
            HorizontalPodAutoscaler::INFO,
            Pod::INFO,
            Deployment::INFO,
            ReplicaSet::INFO,
            StatefulSet::INFO,
            ReplicationController::INFO,
            Service::INFO,
            Namespace::INFO,
        ]
    }

    fn on_delta(&mut self, _cx: &Cx<'_>, delta: &Delta, queue: &mut Enqueue) {
        if !delta.is::<HorizontalPodAutoscaler>() {
            return;
        }
        if delta.deleted() {
            self.histories.remove(&delta.key());
        } else {
            queue.after(delta.key(), PERIOD);
        }
    }

    fn reconcile(&mut self, cx: &Cx<'_>, key: &Key) -> Reconciled {
        let Some(scaler) = cx.all::<HorizontalPodAutoscaler>().get(key) else {
            return Reconciled::done();
        };

        let history = self.histories.entry(key.clone()).or_default();
        let mut sync = HpaSync {
            cx: *cx,
            scaler,
            status: (*scaler.status).clone(),
            plan: Plan::after(PERIOD),
            history,
            tolerance: scaler.tolerance(),
        };
        let outcome = sync.run().on(Topic::Status);

        if *scaler.status != sync.status {
            let status = Arc::new(sync.status);
            sync.plan.status(HorizontalPodAutoscaler { status, ..scaler.clone() });
        }
        sync.plan.ends(outcome)
    }

    fn failed(&mut self, cx: &Cx<'_>, key: &Key, failure: &Failure) -> Plan {
        let mut plan = Plan::settled();
        let Some(scaler) = cx.all::<HorizontalPodAutoscaler>().get(key) else { return plan };
        if failure.request.subresource == Subresource::Scale {
            let message = format!(
                "the HPA controller was unable to update the target scale: {}",
                failure.message()
            );
            let mut status = (*scaler.status).clone();
            set(cx, &mut status, "AbleToScale", false, "FailedUpdateScale", message.into());
            plan.status(HorizontalPodAutoscaler { status: Arc::new(status), ..scaler.clone() });
        }
        plan
    }

    fn reset(&mut self) {
        self.histories.clear();
    }
}

/// The state of one HPA reconcile.
struct HpaSync<'a> {
    cx: Cx<'a>,
    scaler: &'a HorizontalPodAutoscaler,
    status: HorizontalPodAutoscalerStatus,
    plan: Plan,
    history: &'a mut History,
    tolerance: calculator::Tolerance,
}

/// The scale target.
struct Target<'a> {
    object: &'a Object,
    /// The target's `spec.replicas`.
    wanted: i32,
    pods: Vec<&'a Pod>,
}

impl<'a> HpaSync<'a> {
    fn set(&mut self, type_: &str, value: bool, reason: &str, message: impl Into<Str>) {
        set(&self.cx, &mut self.status, type_, value, reason, message.into());
    }

    fn run(&mut self) -> Outcome {
        let spec = &self.scaler.spec;
        let object = match self.object() {
            Ok(object) => object,
            Err(error) => {
                self.plan.event(self.scaler, "Warning", "FailedGetScale", error.clone());
                let message = format!(
                    "the HPA controller was unable to get the target's current scale: {error}"
                );
                self.set("AbleToScale", false, "FailedGetScale", message);
                return self.without_target(&error);
            }
        };

        let (replicas, selector) = scale_of(object);
        let namespace = &self.scaler.metadata.namespace;
        let pods = self.cx.pods().selected(namespace, &selector).collect();
        let target = Target { object, wanted: replicas, pods };
        let message = "the HPA controller was able to get the target's current scale";
        self.set("AbleToScale", true, "SucceededGetScale", message);

        let now = self.cx.now;
        let current = target.wanted;
        self.history.begin(now, current);

        // Scaling the target to zero by hand pauses autoscaling. Outside the bounds, the metrics
        // don't matter.
        let min = spec.min_replicas.unwrap_or(1);
        let max = spec.max_replicas;
        let (desired, reason, outcome) = if current == 0 && min != 0 {
            let message = "scaling is disabled since the replica count of the target is zero";
            let replicas = Input::of(object.resource(), "spec.replicas");
            let outcome =
                Outcome::waiting_for(self.scaler, replicas, message).with_reason("ScalingDisabled");
            self.set("ScalingActive", false, "ScalingDisabled", message);
            (0, String::new(), outcome)
        } else if current > max {
            (max, "Current number of replicas above Spec.MaxReplicas".into(), Outcome::DONE)
        } else if current < min {
            (min, "Current number of replicas below Spec.MinReplicas".into(), Outcome::DONE)
        } else {
            match self.by_metrics(&target) {
                Ok(recommendation) => recommendation,
                Err(refusal) => {
                    self.status.current_replicas = current;
                    return refusal;
                }
            }
        };

        self.status.current_replicas = current;
        self.status.desired_replicas = desired;
        if desired != current {
            self.rescale(&target, desired, &reason);
        }
        outcome
    }

    /// Returns the stabilized and limited replica count, the reason for the change, and what keeps the
    /// count from following the metrics. Fails with the refusal if the metrics are unavailable.
    fn by_metrics(&mut self, target: &Target<'_>) -> Result<(i32, String, Outcome), Outcome> {
        let current = target.wanted;
        let proposal = match self.conflicting_hpas(target) {
            None => self.propose(target),
            Some(message) => {
                let reason = "AmbiguousSelector";
                let refusal =
                    Outcome::refused(self.scaler, "spec.scaleTargetRef", reason, &message);
                self.plan.event(self.scaler, "Warning", reason, message.clone());
                self.set("ScalingActive", false, reason, message.clone());
                Err((message, refusal))
            }
        };
        let Proposal { replicas: proposed, metric, statuses } = match proposal {
            Ok(proposal) => proposal,
            Err((error, refusal)) => {
                let reason = "FailedComputeMetricsReplicas";
                self.plan.event(self.scaler, "Warning", reason, error);
                self.status.current_metrics = Default::default();
                return Err(refusal);
            }
        };

        self.status.current_metrics = statuses.into_iter().collect();
        let reason = match proposed > current {
            true => format!("{} above target", metric.name),
            false => "All metrics below target".into(),
        };

        // The stabilization window keeps a fluctuating metric from scaling up and down in turn.
        let spec = &self.scaler.spec;
        let now = self.cx.now;
        let rules = spec.behavior.as_deref();
        let stable = self.history.stabilize(now, proposed, current, rules);
        self.set("AbleToScale", true, stable.reason, stable.message);

        let bounds =
            Bounds { min: spec.min_replicas.unwrap_or(1), max: spec.max_replicas, current };
        let limited = self.history.limit(now, stable.replicas, bounds, rules);
        let is_limited = limited.replicas != stable.replicas;
        let outcome = if limited.reason == "TooManyReplicas" && proposed > spec.max_replicas {
            self.above_target(target, &metric, limited)
        } else if is_limited {
            self.limited(limited)
        } else if stable.replicas != bounds.clamp(proposed) {
            self.stabilized(stable, proposed)
        } else if proposed == current {
            self.tolerated(target, &metric, bounds)
        } else {
            Outcome::DONE
        };
        self.set("ScalingLimited", is_limited, limited.reason, limited.message);
        Ok((limited.replicas, reason, outcome))
    }

    fn rescale(&mut self, target: &Target<'_>, desired: i32, reason: &str) {
        let mut spec = Json::object();
        spec.set("replicas", i64::from(desired));
        let mut body = Json::object();
        body.set("spec", spec);
        let object = target.object;
        let verb = Verb::Patch(Patch::Merge(body));
        let request = Request::new(object.info(), &Key::of(object.meta()), verb);
        let write = self.plan.write(Request { subresource: Subresource::Scale, ..request });

        let summary = format!("New size: {desired}; reason: {reason}");
        let failed = format!("{summary}; error: {{error}}");
        write.on_success(EventSpec::new(self.scaler, "Normal", "SuccessfulRescale", summary));
        write.on_failure(EventSpec::new(self.scaler, "Warning", "FailedRescale", failed));

        let message =
            format!("the HPA controller was able to update the target scale to {desired}");
        self.set("AbleToScale", true, "SucceededRescale", message);
        self.status.last_scale_time = Some(time_of(self.cx.now));
        if self.scaler.spec.behavior.is_some() {
            self.history.changed(self.cx.now, target.wanted, desired);
        }
    }

    /// Returns an error message if other HPAs select the same Pods.
    fn conflicting_hpas(&self, target: &Target<'_>) -> Option<String> {
        // Pods from the same template are alike, so checking one of them is enough.
        let mut pods: Vec<&Pod> = target.pods.clone();
        pods.dedup_by(|a, b| a.metadata.labels == b.metadata.labels);

        let all = self.cx.all::<HorizontalPodAutoscaler>();
        let mut names: Vec<String> = all
            .in_namespace(&self.scaler.metadata.namespace)
            .filter(|other| {
                let is_self = other.metadata.uid == self.scaler.metadata.uid;
                let selector = object_of(&self.cx, other).map(|object| scale_of(object).1);
                is_self
                    || selector.is_ok_and(|selector| {
                        pods.iter().any(|pod| client::owner::selects(&selector, &pod.metadata))
                    })
            })
            .map(|other| Key::of(&other.metadata).to_string())
            .collect();
        base::sort::naturally(&mut names);

        let selector = scale_of(target.object).1;
        (names.len() > 1).then(|| {
            let names = names.join(" ");
            format!("pods by selector {selector} are controlled by multiple HPAs: [{names}]")
        })
    }

    fn object(&self) -> Result<&'a Object, String> {
        object_of(&self.cx, self.scaler)
    }
}

/// The object that an autoscaler scales.
fn object_of<'a>(cx: &Cx<'a>, scaler: &HorizontalPodAutoscaler) -> Result<&'a Object, String> {
    let reference = &scaler.spec.scale_target_ref;
    let (info, key) = scaler.target().ok_or_else(|| {
        format!("no matches for kind {:?} in group {:?}", &*reference.kind, scaler.target_group())
    })?;
    let object = cx.caches.object(info, &key);
    object.ok_or_else(|| format!("{} {:?} not found", info.resource(), &*reference.name))
}

/// Returns the target's desired replicas and Pod selector.
fn scale_of(object: &Object) -> (i32, Selector) {
    let of = |selector| Selector::of(selector).unwrap_or_default();
    let (wanted, selector) = if let Some(set) = object.get::<Deployment>() {
        (set.spec.replicas, of(&set.spec.selector))
    } else if let Some(set) = object.get::<ReplicaSet>() {
        (set.spec.replicas, of(&set.spec.selector))
    } else if let Some(set) = object.get::<StatefulSet>() {
        (set.spec.replicas, of(&set.spec.selector))
    } else {
        let set = object.get::<ReplicationController>().expect("one of the four kinds");
        (set.spec.replicas, Selector::from_labels(set.spec.selector.iter()))
    };
    (wanted.unwrap_or(1), selector)
}

/// Sets a condition; its time changes only with its status.
fn set(
    cx: &Cx<'_>,
    status: &mut HorizontalPodAutoscalerStatus,
    type_: &str,
    value: bool,
    reason: &str,
    message: Str,
) {
    let value = if value { "True" } else { "False" };
    let index = status.conditions.iter().position(|condition| condition.type_ == type_);
    let since =
        index.map(|index| &status.conditions[index]).filter(|condition| condition.status == value);

    let new = HorizontalPodAutoscalerCondition {
        type_: type_.into(),
        status: value.into(),
        reason: reason.into(),
        message,
        last_transition_time: since
            .and_then(|condition| condition.last_transition_time)
            .or(Some(time_of(cx.now))),
    };
    match index {
        Some(index) => status.conditions[index] = new,
        None => status.conditions.push(new),
    }
}

/// What the metrics ask for.
struct Proposal<'a> {
    replicas: i32,
    /// The metric that determined the replica count.
    metric: Metric<'a>,
    /// The statuses of all valid metrics.
    statuses: Vec<MetricStatus>,
}

/// An evaluated metric.
struct Metric<'a> {
    /// The description in conditions and Events.
    name: String,
    spec: &'a MetricSpec,
    status: MetricStatus,
}

#[cfg(test)]
mod tests;
