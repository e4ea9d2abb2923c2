//! The verdict on a HorizontalPodAutoscaler.
//!
//! An HPA's status describes its last check, which can be 15 seconds old. Only the measurement and
//! the decision come from there. The replicas are the Pods that its target has now.

use api::Object;
use api::autoscaler::SCALE_DOWN_WINDOW_SECS;
use api::autoscaling::v2::HorizontalPodAutoscaler;
use base::{Instant, Str};

use super::{Objects, Workload, count};
use crate::lookup::instant;

/// The verdict on a HorizontalPodAutoscaler.
#[derive(Clone, Debug)]
pub struct Autoscaler {
    /// The HPA.
    pub subject: Object,
    /// The first of the states that applies.
    pub state: AutoscalerState,
    /// The verdict on the workload that it scales, if that exists.
    pub target: Option<Workload>,
    /// The replicas that the HPA last asked for.
    pub desired: u32,
    /// The last measurement of its first resource metric.
    pub utilization: Option<Utilization>,
    /// The stabilization window for scaling down.
    pub window_secs: u32,
}

/// A measured utilization, as a percentage of the Pods' requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Utilization {
    /// The resource, such as `cpu`.
    pub resource: Str,
    /// The average over the Pods.
    pub percent: u32,
    /// The target in the spec, which is never 0.
    pub target_percent: u32,
    /// The replicas at the time of the measurement.
    pub replicas: u32,
    /// The replicas that the measurement calls for, before any limit or stabilization.
    pub needed: u32,
}

/// The state of an HPA, in the order in which the states are checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AutoscalerState {
    /// The HPA is being deleted.
    Deleting,
    /// The controller hasn't checked the HPA yet, or not since its target was scaled up from 0.
    NotObserved,
    /// The target is scaled to 0, which turns autoscaling off.
    Disabled,
    /// The last check failed.
    Failed {
        /// The reason of the condition, such as `FailedGetResourceMetric`.
        reason: Str,
        /// When the checks began to fail.
        since: Instant,
        /// Whether the target itself couldn't be read or changed, as opposed to its metrics.
        is_about_target: bool,
    },
    /// The load calls for more replicas than `maxReplicas`.
    AtMaximum,
    /// The last check asked for more replicas, because of this measurement.
    ScalingUp(Utilization),
    /// Fewer replicas would do, but a recent recommendation was higher.
    Stabilizing {
        /// The replicas that would do, which are at least `minReplicas`.
        needed: u32,
    },
    /// The target has the ready Pods that this measurement of them calls for.
    Steady(Utilization),
    /// The HPA works, and nothing more is known: its decision or its measurement may be out of date.
    Active,
}

impl Autoscaler {
    /// Returns the verdict on an HPA, or `None` for another kind.
    pub fn of(objects: &dyn Objects, subject: &Object, now: Instant) -> Option<Autoscaler> {
        let hpa = subject.get::<HorizontalPodAutoscaler>()?;
        let target = hpa
            .target()
            .and_then(|(kind, key)| objects.find(kind, &key))
            .and_then(|target| Workload::of(objects, &target, now));

        let scale_down = hpa.spec.behavior.as_ref().and_then(|it| it.scale_down.as_ref());
        let window = scale_down.and_then(|rules| rules.stabilization_window_seconds);
        let utilization = Utilization::of(hpa);
        let is_scaled_to_zero = target.as_ref().is_some_and(|it| it.replicas.desired == 0);
        let state = match AutoscalerState::inactivity(hpa) {
            Some(AutoscalerState::Disabled) if !is_scaled_to_zero => AutoscalerState::NotObserved,
            Some(state) => state,
            None => activity(hpa, target.as_ref(), utilization.as_ref()),
        };

        Some(Autoscaler {
            subject: subject.clone(),
            state,
            target,
            desired: count(hpa.status.desired_replicas),
            utilization,
            window_secs: window.map_or(SCALE_DOWN_WINDOW_SECS, count),
        })
    }

    /// Counts the target's live Pods.
    pub fn replicas(&self) -> u32 {
        self.target.as_ref().map_or(0, |target| target.replicas.existing)
    }
}

impl AutoscalerState {
    /// Returns why an HPA isn't scaling, according to its own status alone.
    pub fn inactivity(hpa: &HorizontalPodAutoscaler) -> Option<AutoscalerState> {
        if hpa.metadata.deletion_timestamp.is_some() {
            return Some(AutoscalerState::Deleting);
        }
        if hpa.status.conditions.is_empty() {
            return Some(AutoscalerState::NotObserved);
        }

        let conditions = ["AbleToScale", "ScalingActive"].map(|type_| hpa.condition(type_));
        let failure = conditions.into_iter().flatten().find(|it| it.status == "False")?;
        if failure.reason == "ScalingDisabled" {
            return Some(AutoscalerState::Disabled);
        }
        Some(AutoscalerState::Failed {
            reason: failure.reason.clone(),
            since: instant(failure.last_transition_time),
            is_about_target: failure.type_ == "AbleToScale",
        })
    }
}

fn activity(
    hpa: &HorizontalPodAutoscaler,
    target: Option<&Workload>,
    utilization: Option<&Utilization>,
) -> AutoscalerState {
    let (min, max) = (count(hpa.spec.min_replicas.unwrap_or(1)), count(hpa.spec.max_replicas));
    let desired = count(hpa.status.desired_replicas);
    let has_reason = |reason: &str| hpa.status.conditions.iter().any(|it| it.reason == reason);

    // With several metrics, any of them may have decided.
    let Some(measured) = utilization.filter(|_| hpa.spec.metrics.len() == 1) else {
        return AutoscalerState::Active;
    };
    let needed = measured.needed.max(min);
    let is_in_effect = measured.replicas == desired
        && target.is_some_and(|it| [it.replicas.existing, it.replicas.ready] == [desired; 2]);

    if needed > max && desired == max {
        AutoscalerState::AtMaximum
    } else if measured.needed > measured.replicas && desired > measured.replicas {
        AutoscalerState::ScalingUp(measured.clone())
    } else if is_in_effect && needed < desired && has_reason("ScaleDownStabilized") {
        AutoscalerState::Stabilizing { needed }
    } else if is_in_effect && needed == desired {
        AutoscalerState::Steady(measured.clone())
    } else {
        AutoscalerState::Active
    }
}

impl Utilization {
    /// Returns the last measurement of an HPA's first resource metric, if that targets a utilization.
    pub fn of(hpa: &HorizontalPodAutoscaler) -> Option<Utilization> {
        let metric = hpa.spec.metrics.iter().find_map(|metric| metric.resource.as_ref())?;
        let target_percent = metric.target.average_utilization.map(count).filter(|it| *it > 0)?;
        let mut current = hpa.status.current_metrics.iter().filter_map(|it| it.resource.as_ref());
        let percent =
            count(current.find(|it| it.name == metric.name)?.current.average_utilization?);

        let replicas = count(hpa.status.current_replicas);
        let resource = metric.name.clone();
        let mut utilization =
            Utilization { resource, percent, target_percent, replicas, needed: replicas };
        if !hpa.tolerance().allows(f64::from(percent) / f64::from(target_percent)) {
            utilization.needed = utilization.proportional();
        }
        Some(utilization)
    }

    /// Returns the replicas that would bring the utilization to its target, without any tolerance.
    pub fn proportional(&self) -> u32 {
        let load = u64::from(self.replicas) * u64::from(self.percent);
        u32::try_from(load.div_ceil(self.target_percent.into())).unwrap_or(u32::MAX)
    }
}
