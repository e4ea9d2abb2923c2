//! Reads an HPA's target and its scaling settings, with the controller's defaults.
//!
//! Upstream: `pkg/controller/podautoscaler/horizontal.go`.

use crate::apps::v1::{Deployment, ReplicaSet, StatefulSet};
use crate::autoscaling::v2::{HPAScalingRules, HorizontalPodAutoscaler};
use crate::core::v1::ReplicationController;
use crate::object::{Key, Kind as _, KindInfo};

/// The stabilization window for scaling down, unless `behavior` sets one.
pub const SCALE_DOWN_WINDOW_SECS: u32 = 300;

/// How far the usage ratio can differ from 1 without causing scaling.
#[derive(Clone, Copy, Debug)]
pub struct Tolerance {
    /// The scale-down tolerance.
    pub down: f64,
    /// The scale-up tolerance.
    pub up: f64,
}

impl Default for Tolerance {
    fn default() -> Tolerance {
        Tolerance { down: 0.1, up: 0.1 }
    }
}

impl Tolerance {
    /// Returns whether the ratio of a metric to its target is too close to 1 for the HPA to act.
    pub fn allows(self, ratio: f64) -> bool {
        (1.0 - self.down..=1.0 + self.up).contains(&ratio)
    }
}

impl HorizontalPodAutoscaler {
    /// Returns the tolerances of `behavior`, or the defaults.
    pub fn tolerance(&self) -> Tolerance {
        let tolerance_of = |rules: Option<&HPAScalingRules>| {
            rules.and_then(|rules| rules.tolerance.as_ref()).map(|tolerance| tolerance.as_f64())
        };
        let behavior = self.spec.behavior.as_deref();
        let down = tolerance_of(behavior.and_then(|behavior| behavior.scale_down.as_deref()));
        let up = tolerance_of(behavior.and_then(|behavior| behavior.scale_up.as_deref()));

        let default = Tolerance::default();
        Tolerance { down: down.unwrap_or(default.down), up: up.unwrap_or(default.up) }
    }

    /// Returns the API group in `scaleTargetRef`. The version there doesn't matter.
    pub fn target_group(&self) -> &str {
        self.spec.scale_target_ref.api_version.split_once('/').map_or("", |(group, _)| group)
    }

    /// Returns the object that `scaleTargetRef` names, or `None` if its kind can't be scaled.
    pub fn target(&self) -> Option<(&'static KindInfo, Key)> {
        let reference = &self.spec.scale_target_ref;
        let kinds =
            [Deployment::INFO, ReplicaSet::INFO, StatefulSet::INFO, ReplicationController::INFO];
        let kind = kinds
            .into_iter()
            .find(|kind| kind.kind == reference.kind && kind.group == self.target_group())?;
        Some((kind, Key::new(self.metadata.namespace.clone(), reference.name.clone())))
    }
}
