//! The outcomes of an HPA that doesn't scale as its metrics ask, with the setting that decides each.

use api::autoscaling::v2::{MetricSpec, MetricStatus};
use api::core::v1::{Container, Pod};
use api::evidence::{Detail, Input, Outcome};
use base::Str;

use super::behavior::{Bounds, Choice};
use super::calculator::Tolerance;
use super::proposal::MetricError;
use super::{HpaSync, Metric, Target, metrics};

/// A Resource or ContainerResource metric whose target is a percentage of the requests.
struct Utilization<'a> {
    resource: &'a Str,
    /// The only container that counts, if any.
    container: Option<&'a Str>,
    target_percent: i32,
}

impl HpaSync<'_> {
    /// Returns the refusal for a target that doesn't exist, or whose kind can't be scaled.
    pub(super) fn without_target(&self, error: &str) -> Outcome {
        let refusal = Outcome::refused(self.scaler, "spec.scaleTargetRef", "FailedGetScale", error);
        let Some((kind, key)) = self.scaler.target() else { return refusal };
        let object = Input { kind, key, field: Str::new() };
        refusal.with_detail(Detail::Missing { object, key: None })
    }

    /// Returns the refusal for a metric that can't be computed.
    pub(super) fn invalid_metric(
        &self,
        target: &Target<'_>,
        spec: &MetricSpec,
        error: &MetricError,
    ) -> Outcome {
        let utilization = Utilization::of(spec).filter(|_| error.is_missing_request);
        let missing = utilization.and_then(|utilization| {
            let request = utilization.missing_request(&target.pods)?;
            Some((utilization.resource.clone(), request))
        });

        let MetricError { reason, message, .. } = error;
        match missing {
            Some((resource, request)) => Outcome::refused_by(self.scaler, request, reason, message)
                .with_detail(Detail::MissingRequest(resource)),
            None => Outcome::refused(self.scaler, "spec.metrics", reason, message)
                .with_suspect(Input::of(target.object.resource(), "spec")),
        }
    }

    /// Returns the wait while a metric asks for more than `maxReplicas`.
    pub(super) fn above_target(
        &self,
        target: &Target<'_>,
        metric: &Metric<'_>,
        choice: Choice,
    ) -> Outcome {
        let resource = name_of(metric.spec);
        let utilization = Utilization::of(metric.spec);
        let percentages = current_percent(&metric.status)
            .zip(utilization.as_ref().map(|utilization| utilization.target_percent));
        let request =
            utilization.and_then(|utilization| self.tightest_request(target, &utilization));

        let threshold = request.unwrap_or_else(|| Input::of(self.scaler, "spec.metrics"));
        let mut inputs = [Input::of(self.scaler, "spec.maxReplicas"), threshold];
        // More replicas share the load, but don't lower each one's memory use.
        if resource == "memory" {
            inputs.reverse();
        }

        let [first, second] = inputs;
        Outcome::waiting_for(self.scaler, first, choice.message)
            .with_input(second)
            .with_reason(choice.reason)
            .with_detail(Detail::AboveTarget { resource, utilization: percentages })
    }

    /// Returns the wait while a bound or a scaling policy limits the replicas.
    pub(super) fn limited(&self, choice: Choice) -> Outcome {
        let field = match choice.reason {
            "TooManyReplicas" => "spec.maxReplicas",
            "TooFewReplicas" => "spec.minReplicas",
            _ => "spec.behavior",
        };
        Outcome::waiting(self.scaler, field, choice.message).with_reason(choice.reason)
    }

    /// Returns the wait while a stabilization window holds back the count that the metrics ask for.
    pub(super) fn stabilized(&self, choice: Choice, proposed: i32) -> Outcome {
        let is_up = proposed > choice.replicas;
        let (direction, rules) = if is_up { ("up", "scaleUp") } else { ("down", "scaleDown") };
        let default = if is_up { "0 s" } else { "300 s" };
        let message = format!(
            "The HPA scales {direction} only once the metrics have asked for that during the whole \
             stabilization window, which is {default} by default"
        );
        let field = format!("spec.behavior.{rules}.stabilizationWindowSeconds");
        Outcome::waiting(self.scaler, &field, &message).with_reason(choice.reason)
    }

    /// Returns a wait if the metric would change the replica count, were it not for the tolerance.
    pub(super) fn tolerated(
        &mut self,
        target: &Target<'_>,
        metric: &Metric<'_>,
        bounds: Bounds,
    ) -> Outcome {
        let tolerance = std::mem::replace(&mut self.tolerance, Tolerance { down: 0.0, up: 0.0 });
        let exact = self.evaluate(target, metric.spec).map(|(count, ..)| bounds.clamp(count));
        self.tolerance = tolerance;

        let (rules, fraction) = match exact {
            Ok(exact) if exact > bounds.current => ("scaleUp", tolerance.up),
            Ok(exact) if exact < bounds.current => ("scaleDown", tolerance.down),
            _ => return Outcome::DONE,
        };
        let percent = (fraction * 1_000.0).round() / 10.0;
        let message = format!(
            "The metric {} differs from its target by no more than the tolerance of {percent}%, so the \
             HPA doesn't scale",
            name_of(metric.spec)
        );
        Outcome::waiting(self.scaler, &format!("spec.behavior.{rules}.tolerance"), &message)
            .with_reason("WithinTolerance")
    }

    /// Returns the request of the container that is furthest above the target, in the newest Pod.
    fn tightest_request(
        &self,
        target: &Target<'_>,
        utilization: &Utilization<'_>,
    ) -> Option<Input> {
        let pods = target.pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_none());
        let pod = *pods.max_by_key(|pod| pod.metadata.creation_timestamp)?;

        let resource = utilization.resource;
        let excess = |container: &Container| {
            let request = container.resources.requests.get(resource)?.milli_value();
            let meta = target.object.meta();
            let name = Some(container.name.as_str());
            let samples = metrics::of_resource(&self.cx, meta, &target.pods, resource, name).ok();
            let samples = samples.iter().flat_map(|samples| samples.values());
            let usage = samples.map(|sample| sample.milli).max().unwrap_or(0);
            Some(usage - request.saturating_mul(utilization.target_percent.into()) / 100)
        };

        let requests = utilization.requests(pod);
        let excesses = requests.filter_map(|(container, input)| Some((excess(container)?, input)));
        excesses.max_by_key(|(excess, _)| *excess).map(|(_, input)| input)
    }
}

impl<'a> Utilization<'a> {
    fn of(spec: &'a MetricSpec) -> Option<Utilization<'a>> {
        let (resource, container, target) = match (&spec.resource, &spec.container_resource) {
            (Some(source), _) => (&source.name, None, &source.target),
            (_, Some(source)) => (&source.name, Some(&source.container), &source.target),
            _ => return None,
        };
        Some(Utilization { resource, container, target_percent: target.average_utilization? })
    }

    /// Returns the containers that count, each with the field of its request.
    fn requests(&self, pod: &'a Pod) -> impl Iterator<Item = (&'a Container, Input)> {
        let sidecars = pod.spec.init_containers.iter();
        let sidecars = sidecars.filter(|init| init.is_sidecar());
        let containers = pod.spec.containers.iter().map(|container| ("containers", container));

        containers
            .chain(sidecars.map(|container| ("initContainers", container)))
            .filter(|(_, container)| self.container.is_none_or(|name| container.name == *name))
            .map(move |(list, container)| {
                let field =
                    format!("spec.{list}[{}].resources.requests.{}", container.name, self.resource);
                (container, Input::of(pod, &field))
            })
    }

    fn missing_request(&self, pods: &[&'a Pod]) -> Option<Input> {
        pods.iter()
            .flat_map(|pod| self.requests(pod))
            .find(|(container, _)| !container.resources.requests.contains_key(self.resource))
            .map(|(_, input)| input)
    }
}

/// Returns a metric's resource, or the name of a custom or external metric.
fn name_of(spec: &MetricSpec) -> Str {
    let names = [
        spec.resource.as_ref().map(|source| &source.name),
        spec.container_resource.as_ref().map(|source| &source.name),
        spec.pods.as_ref().map(|source| &source.metric.name),
        spec.object.as_ref().map(|source| &source.metric.name),
        spec.external.as_ref().map(|source| &source.metric.name),
    ];
    names.into_iter().flatten().next().cloned().unwrap_or_default()
}

fn current_percent(status: &MetricStatus) -> Option<i32> {
    let of_pod = status.resource.as_ref().map(|source| &source.current);
    let of_container = status.container_resource.as_ref().map(|source| &source.current);
    of_pod.or(of_container)?.average_utilization
}
