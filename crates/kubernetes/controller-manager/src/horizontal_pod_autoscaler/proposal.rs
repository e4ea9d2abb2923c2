//! Computes the replica count that each HPA metric proposes.
//!
//! Upstream: `pkg/controller/podautoscaler/horizontal.go`.

use api::autoscaling::v2::{
    ContainerResourceMetricStatus, ExternalMetricSource, ExternalMetricStatus, MetricSpec,
    MetricStatus, MetricTarget, MetricValueStatus, ObjectMetricSource, ObjectMetricStatus,
    PodsMetricSource, PodsMetricStatus, ResourceMetricStatus,
};
use api::evidence::Outcome;
use api::object::Key;
use api::quantity::Quantity;

use super::calculator::{self, CalculatorInput, ResourceError, StartupPeriods};
use super::{HpaSync, Metric, Proposal, Target, metrics};

/// A metric failure: the condition reason, the message and the metric's name.
pub(super) struct MetricError {
    pub reason: &'static str,
    pub message: String,
    metric_name: String,
    /// Whether a container has no request for the metric's resource.
    pub is_missing_request: bool,
}

impl<'a> HpaSync<'a> {
    /// Returns the highest proposed replica count, or an error and the refusal if no proposal is
    /// reliable.
    pub(super) fn propose(
        &mut self,
        target: &Target<'_>,
    ) -> Result<Proposal<'a>, (String, Outcome)> {
        let specs = &self.scaler.spec.metrics;
        let mut best = None::<(i32, Metric<'a>)>;
        let mut statuses = Vec::new();
        let mut first_error = None;
        let mut invalid = 0;
        for spec in specs {
            match self.evaluate(target, spec) {
                Ok((count, name, status)) => {
                    statuses.push(status.clone());
                    if best.as_ref().is_none_or(|(highest, _)| *highest == 0 || count > *highest) {
                        best = Some((count, Metric { name, spec, status }));
                    }
                }
                Err(error) => {
                    let message = error.message.clone();
                    self.plan.event(self.scaler, "Warning", error.reason, message);
                    first_error.get_or_insert((spec, error));
                    invalid += 1;
                }
            }
        }

        // A failed metric might have asked for more replicas, so it blocks a scale-down but not a
        // scale-up.
        let shrinks = best.as_ref().is_none_or(|(count, _)| *count < target.wanted);
        if let Some((spec, first_error)) = first_error.filter(|_| shrinks) {
            let refusal = self.invalid_metric(target, spec, &first_error);

            let message =
                format!("the HPA was unable to compute the replica count: {}", first_error.message);
            self.set("ScalingActive", false, first_error.reason, message);
            let error = format!(
                "invalid metrics ({invalid} invalid out of {}), first error is: failed to get {}: {}",
                specs.len(),
                first_error.metric_name,
                first_error.message
            );
            return Err((error, refusal));
        }

        let Some((replicas, metric)) = best else {
            let error = "no metrics are given";
            return Err((
                error.into(),
                Outcome::refused(
                    self.scaler,
                    "spec.metrics",
                    "FailedComputeMetricsReplicas",
                    error,
                ),
            ));
        };
        let name = &metric.name;
        let message =
            format!("the HPA was able to successfully calculate a replica count from {name}");
        self.set("ScalingActive", true, "ValidMetricFound", message);
        Ok(Proposal { replicas, metric, statuses })
    }

    pub(super) fn evaluate(
        &self,
        target: &Target<'_>,
        spec: &MetricSpec,
    ) -> Result<(i32, String, MetricStatus), MetricError> {
        let mut status = MetricStatus { type_: spec.type_.clone(), ..MetricStatus::default() };
        if let Some(source) = &spec.resource {
            let reason = "FailedGetResourceMetric";
            let metric_name = "resource metric value";
            let (count, name, current) =
                self.resource(target, &source.name, None, &source.target).map_err(|error| {
                    resource_error(reason, format!("{} {metric_name}", source.name), error)
                })?;
            let name = format!("{} resource {name}", source.name);
            let name = name.trim_end().to_owned();
            let source = ResourceMetricStatus { name: source.name.clone(), current };
            status.resource = Some(Box::new(source));
            return Ok((count, name, status));
        }

        if let Some(source) = &spec.container_resource {
            let reason = "FailedGetContainerResourceMetric";
            let metric_name = "container metric value";
            let (count, name, current) = self
                .resource(target, &source.name, Some(&source.container), &source.target)
                .map_err(|error| {
                    resource_error(reason, format!("{} {metric_name}", source.name), error)
                })?;
            let name = format!("{} container resource {name}", source.name);
            let name = name.trim_end().to_owned();
            let container = source.container.clone();
            let resource = source.name.clone();
            let source = ContainerResourceMetricStatus { container, name: resource, current };
            status.container_resource = Some(Box::new(source));
            return Ok((count, name, status));
        }

        let proposal = if let Some(source) = &spec.pods {
            self.of_pods(target, source)
        } else if let Some(source) = &spec.object {
            self.of_object(target, source)
        } else if let Some(source) = &spec.external {
            self.of_external(target, source)
        } else {
            None
        };
        proposal.ok_or_else(|| self.not_served(spec))
    }

    /// Evaluates a Pods metric. Returns the replica count and the metric's name and status.
    fn of_pods(
        &self,
        target: &Target<'_>,
        source: &PodsMetricSource,
    ) -> Option<(i32, String, MetricStatus)> {
        let meta = target.object.meta();
        let name = &source.metric.name;
        let samples = metrics::of_resource(&self.cx, meta, &target.pods, name, None).ok()?;
        let wanted = source.target.average_value.as_ref()?.milli_value();
        let input = self.calculator_input(target.wanted);
        let (count, usage) = calculator::average(&input, wanted, samples, &target.pods, "").ok()?;

        let current = MetricValueStatus { average_value: Some(milli(usage)), ..Default::default() };
        let source_status = PodsMetricStatus { metric: source.metric.clone(), current };
        let status = MetricStatus {
            type_: "Pods".into(),
            pods: Some(Box::new(source_status)),
            ..MetricStatus::default()
        };
        Some((count, format!("pods metric {name}"), status))
    }

    /// Evaluates an Object metric. Returns the replica count and the metric's name and status.
    fn of_object(
        &self,
        target: &Target<'_>,
        source: &ObjectMetricSource,
    ) -> Option<(i32, String, MetricStatus)> {
        let reference = &source.described_object;
        let kind = crate::kinds::named(&self.cx, &reference.api_version, &reference.kind)?;
        let key = Key::new(self.scaler.metadata.namespace.clone(), reference.name.clone());
        let object = self.cx.caches.object(kind, &key)?;
        let usage = metrics::of_object(object.meta(), &source.metric.name)?;
        let (count, current) = self.by_value(target, usage, &source.target)?;

        let source_status = ObjectMetricStatus {
            described_object: reference.clone(),
            metric: source.metric.clone(),
            current,
        };
        let status = MetricStatus {
            type_: "Object".into(),
            object: Some(Box::new(source_status)),
            ..MetricStatus::default()
        };
        Some((count, format!("{} metric {}", reference.kind, source.metric.name), status))
    }

    /// Evaluates an External metric. Returns the replica count and the metric's name and status.
    fn of_external(
        &self,
        target: &Target<'_>,
        source: &ExternalMetricSource,
    ) -> Option<(i32, String, MetricStatus)> {
        let namespace = self.cx.namespaces().named("", &self.scaler.metadata.namespace)?;
        let usage = metrics::of_object(&namespace.metadata, &source.metric.name)?;
        let (count, current) = self.by_value(target, usage, &source.target)?;

        let source_status = ExternalMetricStatus { metric: source.metric.clone(), current };
        let status = MetricStatus {
            type_: "External".into(),
            external: Some(Box::new(source_status)),
            ..MetricStatus::default()
        };
        let name = &source.metric.name;
        let selector = match &source.metric.selector {
            Some(selector) => format!("{:?}", api::Value::to_json(&**selector).to_string()),
            None => "nil".into(),
        };
        Some((count, format!("external metric {name}({selector})"), status))
    }

    /// Returns the replica count and status for a `Value` or `AverageValue` target.
    fn by_value(
        &self,
        target: &Target<'_>,
        usage: i64,
        wanted: &MetricTarget,
    ) -> Option<(i32, MetricValueStatus)> {
        let input = self.calculator_input(target.wanted);
        if let Some(value) = &wanted.value {
            let count = calculator::total(&input, usage, value.milli_value(), &target.pods);
            let current = MetricValueStatus { value: Some(milli(usage)), ..Default::default() };
            return Some((count, current));
        }

        let wanted = wanted.average_value.as_ref()?.milli_value();
        let (count, share) = calculator::share(&input, target.wanted, usage, wanted);
        let current = MetricValueStatus { average_value: Some(milli(share)), ..Default::default() };
        Some((count, current))
    }

    /// Evaluates a resource metric. Returns the replica count and the metric's description and
    /// status.
    fn resource(
        &self,
        target: &Target<'_>,
        resource: &str,
        container: Option<&str>,
        wanted: &MetricTarget,
    ) -> Result<(i32, &'static str, MetricValueStatus), ResourceError> {
        let meta = target.object.meta();
        let samples = metrics::of_resource(&self.cx, meta, &target.pods, resource, container);
        let input = self.calculator_input(target.wanted);

        if let Some(value) = &wanted.average_value {
            let failed = |error| format!("failed to get {resource} usage: {error}");
            let samples = samples.map_err(failed)?;
            let (count, usage) =
                calculator::average(&input, value.milli_value(), samples, &target.pods, resource)
                    .map_err(failed)?;
            let current =
                MetricValueStatus { average_value: Some(milli(usage)), ..Default::default() };
            return Ok((count, "", current));
        }

        let Some(percent) = wanted.average_utilization else {
            return Err("invalid resource metric source: neither an average utilization target \
                        nor an average value (usage) target was set"
                .to_owned()
                .into());
        };
        let failed = |error| format!("failed to get {resource} utilization: {error}");
        let (count, utilization, usage) = calculator::utilization(
            &input,
            percent,
            samples.map_err(failed)?,
            &target.pods,
            resource,
            container,
        )
        .map_err(|error| ResourceError { message: failed(error.message), ..error })?;

        let current = MetricValueStatus {
            average_utilization: Some(utilization),
            average_value: Some(milli(usage)),
            value: None,
        };
        Ok((count, "utilization (percentage of request)", current))
    }

    fn calculator_input(&self, replicas: i32) -> CalculatorInput {
        CalculatorInput {
            now: self.cx.now,
            replicas,
            tolerance: self.tolerance,
            startup: StartupPeriods::default(),
        }
    }

    /// Returns the error that a cluster without a metrics adapter gives.
    fn not_served(&self, spec: &MetricSpec) -> MetricError {
        let custom = "unable to fetch metrics from custom metrics API: no custom metrics API \
                      (custom.metrics.k8s.io) registered";

        if let Some(pods) = &spec.pods {
            let message = format!("unable to get metric {}: {custom}", pods.metric.name);
            let metric_name = "pods metric value".into();
            return metric_error("FailedGetPodsMetric", metric_name, message);
        }

        if let Some(object) = &spec.object {
            let reference = &object.described_object;
            let namespace = &self.scaler.metadata.namespace;
            let on = format!("{} on {namespace} {}", reference.kind, reference.name);
            let message = format!("unable to get metric {}: {on}/{custom}", object.metric.name);
            let metric_name = "object metric value".into();
            return metric_error("FailedGetObjectMetric", metric_name, message);
        }

        if let Some(external) = &spec.external {
            let namespace = &self.scaler.metadata.namespace;
            let name = &external.metric.name;
            let selector = match &external.metric.selector {
                Some(selector) => format!("{:?}", api::Value::to_json(&**selector).to_string()),
                None => "nil".into(),
            };
            let message = format!(
                "unable to get external metric {namespace}/{name}/{selector}: unable to fetch metrics \
                 from external metrics API: no external metrics API (external.metrics.k8s.io) registered"
            );
            return metric_error(
                "FailedGetExternalMetric",
                format!("{name} external metric value"),
                message,
            );
        }

        let message = format!("unknown metric source type {:?}", &*spec.type_);
        metric_error("InvalidMetricSourceType", "metric value".into(), message)
    }
}

fn metric_error(reason: &'static str, metric_name: String, message: String) -> MetricError {
    MetricError { reason, message, metric_name, is_missing_request: false }
}

fn resource_error(reason: &'static str, metric_name: String, error: ResourceError) -> MetricError {
    let ResourceError { message, is_missing_request } = error;
    MetricError { reason, message, metric_name, is_missing_request }
}

/// Converts milli-units to a quantity.
fn milli(value: i64) -> Quantity {
    let text = if value % 1000 == 0 { (value / 1000).to_string() } else { format!("{value}m") };
    Quantity::parse(&text).unwrap_or_default()
}
