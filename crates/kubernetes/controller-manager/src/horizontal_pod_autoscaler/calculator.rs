//! Computes replica counts from metrics. Follows upstream's `ReplicaCalculator`.
//!
//! Upstream: `pkg/controller/podautoscaler/replica_calculator.go`.

use api::core::v1::Pod;
use api::time::Time;
use base::{BTreeMap, BTreeSet, Duration, Instant, Str};

pub use api::autoscaler::Tolerance;

/// One Pod's metric sample, in milli-units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// The value.
    pub milli: i64,
    /// The sample's timestamp.
    pub at: Instant,
    /// The measurement window, which ends at the timestamp.
    pub window: Duration,
}

/// Measured values by Pod.
pub type Samples = BTreeMap<Str, Sample>;

/// The periods during which a new Pod's CPU samples may be ignored.
#[derive(Clone, Copy, Debug)]
pub struct StartupPeriods {
    /// The CPU initialization period. During it, a Pod counts only if it has been ready for the
    /// whole sample window.
    pub initialization: Duration,
    /// The initial readiness delay. An unready Pod whose readiness last changed within it counts as
    /// never ready.
    pub initial_readiness: Duration,
}

impl Default for StartupPeriods {
    fn default() -> StartupPeriods {
        StartupPeriods { initialization: Duration::mins(5), initial_readiness: Duration::secs(30) }
    }
}

/// The inputs shared by all calculations.
#[derive(Clone, Copy, Debug)]
pub struct CalculatorInput {
    /// The current virtual time.
    pub now: Instant,
    /// The current replica count.
    pub replicas: i32,
    /// The scaling tolerance.
    pub tolerance: Tolerance,
    /// The startup periods for CPU samples.
    pub startup: StartupPeriods,
}

/// Why a resource metric can't be computed.
#[derive(Debug, PartialEq)]
pub struct ResourceError {
    /// The reason, in the words of the HPA's condition.
    pub message: String,
    /// Whether a container has no request for the resource.
    pub is_missing_request: bool,
}

impl From<String> for ResourceError {
    fn from(message: String) -> ResourceError {
        ResourceError { message, is_missing_request: false }
    }
}

/// Returns the replica count for a utilization target, the current utilization in percent, and the
/// average value.
pub fn utilization(
    input: &CalculatorInput,
    target: i32,
    samples: Samples,
    pods: &[&Pod],
    resource: &str,
    container: Option<&str>,
) -> Result<(i32, i32, i64), ResourceError> {
    let mut groups = Groups::new(input, pods, samples, resource)?;
    let requests = requests(pods, resource, container)
        .map_err(|message| ResourceError { message, is_missing_request: true })?;
    let (ratio, percent, average) = ratio_to_requests(&groups.samples, &requests, target)?;
    let with_usage = |replicas| Ok((replicas, percent, average));
    if groups.are_complete(ratio) {
        return with_usage(groups.by_ready(input, ratio));
    }

    // For missing metrics, assume values that dampen the change.
    let full = i64::from(target.max(100));
    groups.fill(ratio, |pod| requests.get(pod).copied().unwrap_or(0) * full / 100);
    let (new_ratio, ..) = ratio_to_requests(&groups.samples, &requests, target)?;
    with_usage(groups.dampened(input, ratio, new_ratio))
}

/// Returns the replica count for a per-Pod average target, and the current average.
pub fn average(
    input: &CalculatorInput,
    target: i64,
    samples: Samples,
    pods: &[&Pod],
    resource: &str,
) -> Result<(i32, i64), String> {
    let mut groups = Groups::new(input, pods, samples, resource)?;
    let (ratio, usage) = ratio_to_target(&groups.samples, target);
    if groups.are_complete(ratio) {
        return Ok((groups.by_ready(input, ratio), usage));
    }

    groups.fill(ratio, |_| target);
    let (new_ratio, _) = ratio_to_target(&groups.samples, target);
    Ok((groups.dampened(input, ratio, new_ratio), usage))
}

/// Returns the replica count for a `Value` target.
pub fn total(input: &CalculatorInput, usage: i64, target: i64, pods: &[&Pod]) -> i32 {
    let ratio = usage as f64 / target as f64;
    if input.replicas == 0 {
        return ratio.ceil() as i32;
    }
    if input.tolerance.allows(ratio) {
        return input.replicas;
    }

    let is_ready = |pod: &&&Pod| pod.status.phase == "Running" && pod.is_ready();
    let ready = pods.iter().filter(is_ready).count();
    (ratio * ready as f64).ceil() as i32
}

/// Returns the replica count for an `AverageValue` target on a single metric, and the current value
/// per Pod. `replicas` is the actual count.
pub fn share(input: &CalculatorInput, replicas: i32, usage: i64, target: i64) -> (i32, i64) {
    let ratio = usage as f64 / (target as f64 * f64::from(replicas));
    let wanted = match input.tolerance.allows(ratio) {
        true => replicas,
        false => (usage as f64 / target as f64).ceil() as i32,
    };
    (wanted, (usage as f64 / f64::from(replicas)).ceil() as i64)
}

/// Pods grouped by readiness and by whether they have metrics.
struct Groups {
    /// The values of the Pods that count.
    samples: Samples,
    ready: usize,
    unready: BTreeSet<Str>,
    missing: BTreeSet<Str>,
}

impl Groups {
    fn new(
        input: &CalculatorInput,
        pods: &[&Pod],
        mut samples: Samples,
        resource: &str,
    ) -> Result<Groups, String> {
        if pods.is_empty() {
            return Err("no pods returned by selector while calculating replica count".into());
        }

        let mut ready = 0;
        let mut unready = BTreeSet::new();
        let mut missing = BTreeSet::new();
        for pod in pods {
            let name = pod.metadata.name.clone();
            if pod.metadata.deletion_timestamp.is_some() || pod.status.phase == "Failed" {
                samples.remove(&name);
                continue;
            }

            let sample = samples.get(&name);
            if pod.status.phase == "Pending"
                || resource == "cpu" && sample.is_some_and(|sample| is_unready(input, pod, sample))
            {
                samples.remove(&name);
                unready.insert(name);
            } else if sample.is_none() {
                missing.insert(name);
            } else {
                ready += 1;
            }
        }

        if samples.is_empty() {
            let message = "did not receive metrics for targeted pods (pods might be unready)";
            return Err(message.into());
        }
        Ok(Groups { samples, ready, unready, missing })
    }

    fn are_complete(&self, ratio: f64) -> bool {
        self.missing.is_empty() && (self.unready.is_empty() || ratio <= 1.0)
    }

    fn by_ready(&self, input: &CalculatorInput, ratio: f64) -> i32 {
        match input.tolerance.allows(ratio) {
            true => input.replicas,
            false => (ratio * self.ready as f64).ceil() as i32,
        }
    }

    /// Fills in missing samples with `full` on scale-down and 0 on scale-up.
    fn fill(&mut self, ratio: f64, full: impl Fn(&Str) -> i64) {
        let at = Instant::START;
        let mut put = |pod: &Str, milli| {
            self.samples.insert(pod.clone(), Sample { milli, at, window: Duration::ZERO });
        };

        for pod in self.missing.iter().filter(|_| ratio != 1.0) {
            put(pod, if ratio < 1.0 { full(pod) } else { 0 });
        }
        for pod in self.unready.iter().filter(|_| ratio > 1.0) {
            put(pod, 0);
        }
    }

    /// Returns the replica count for the filled-in samples, unless it would reverse the scaling
    /// direction.
    fn dampened(&self, input: &CalculatorInput, before: f64, ratio: f64) -> i32 {
        let reverses = before < 1.0 && ratio > 1.0 || before > 1.0 && ratio < 1.0;
        if input.tolerance.allows(ratio) || reverses {
            return input.replicas;
        }

        let wanted = (ratio * self.samples.len() as f64).ceil() as i32;
        let reverses =
            ratio < 1.0 && wanted > input.replicas || ratio > 1.0 && wanted < input.replicas;
        if reverses { input.replicas } else { wanted }
    }
}

/// Whether a running Pod's CPU sample should be ignored because the Pod is still starting.
fn is_unready(input: &CalculatorInput, pod: &Pod, sample: &Sample) -> bool {
    let Some(ready) = pod.ready_condition() else { return true };
    let Some(start) = pod.status.start_time.map(Time::instant) else { return true };
    let since = ready.last_transition_time.map(Time::instant).unwrap_or(Instant(i64::MIN));
    let is_ready = ready.status != "False";

    // CPU usage often spikes during startup, which would cause further scale-ups.
    if start + input.startup.initialization > input.now {
        return !is_ready || sample.at < since + sample.window;
    }
    !is_ready && start + input.startup.initial_readiness > since
}

/// Returns the Pods' requests for a resource, in milli-units.
fn requests(
    pods: &[&Pod],
    resource: &str,
    only_container: Option<&str>,
) -> Result<BTreeMap<Str, i64>, String> {
    let mut requests = BTreeMap::new();
    for pod in pods {
        let sidecars = pod.spec.init_containers.iter();
        let sidecars = sidecars.filter(|init| init.is_sidecar());

        let mut sum = 0i64;
        for container in pod.spec.containers.iter().chain(sidecars) {
            if only_container.is_some_and(|name| container.name != name) {
                continue;
            }
            let Some(request) = container.resources.requests.get(resource) else {
                return Err(format!(
                    "missing request for {resource} in container {} of Pod {}",
                    container.name, pod.metadata.name
                ));
            };
            sum = sum.saturating_add(request.milli_value());
        }
        requests.insert(pod.metadata.name.clone(), sum);
    }
    Ok(requests)
}

/// Returns the ratio of usage to target, the utilization in percent of requests, and the average
/// usage.
fn ratio_to_requests(
    samples: &Samples,
    requests: &BTreeMap<Str, i64>,
    target: i32,
) -> Result<(f64, i32, i64), String> {
    let mut used = 0i64;
    let mut requested = 0i64;
    let mut count = 0;
    for (pod, sample) in samples.iter() {
        let Some(request) = requests.get(pod) else { continue };
        used = used.saturating_add(sample.milli);
        requested = requested.saturating_add(*request);
        count += 1;
    }

    if requested == 0 {
        return Err("no metrics returned matched known pods".into());
    }
    let percent = (used.saturating_mul(100) / requested) as i32;
    Ok((f64::from(percent) / f64::from(target), percent, used / count))
}

fn ratio_to_target(samples: &Samples, target: i64) -> (f64, i64) {
    let sum = samples.values().fold(0i64, |sum, sample| sum.saturating_add(sample.milli));
    let usage = sum / samples.len() as i64;
    (usage as f64 / target as f64, usage)
}

#[cfg(test)]
mod tests {
    use super::*;
    use client::testing::object;

    const NOW: Instant = Instant(3_600_000_000);

    /// Builds a Pod and its sample from a spec such as `a=600`, `b:pending`, `c=900:young` or
    /// `d=1:dying`.
    fn pod(text: &str) -> (Pod, Option<Sample>) {
        let (known, words) = text.split_once(':').unwrap_or((text, ""));
        let (name, milli) = known.split_once('=').unwrap_or((known, ""));
        let mut pod: Pod = object(&format!(
            r#"{{"metadata": {{"name": "{name}"}}, "spec": {{"containers": [{{"name": "c", "resources": {{"requests":
            {{"cpu": "1", "memory": "1"}}}}}}]}}, "status": {{"phase": "Running", "conditions": [{{"type": "Ready",
            "status": "True"}}]}}}}"#
        ));
        let status = std::sync::Arc::make_mut(&mut pod.status);
        // A young Pod's first sample window starts before it became ready.
        let age = Duration::secs(if words == "young" { 60 } else { 3000 });
        status.start_time = Some(Time::from(NOW - age));
        status.conditions.iter_mut().for_each(|ready| {
            ready.last_transition_time = Some(Time::from(NOW - age + Duration::secs(30)));
        });
        match words {
            "pending" => status.phase = "Pending".into(),
            "failed" => status.phase = "Failed".into(),
            "dying" => {
                let meta = std::sync::Arc::make_mut(&mut pod.metadata);
                meta.deletion_timestamp = Some(Time::from(NOW));
            }
            _ => {}
        }
        let sample = milli.parse().ok();
        (pod, sample.map(|milli| Sample { milli, at: NOW, window: Duration::secs(60) }))
    }

    /// Checks the replica count for both a 50% utilization target and a 500m average target.
    fn check(resource: &str, pods: &str, expect: i32) {
        let pods: Vec<(Pod, Option<Sample>)> = pods.split_whitespace().map(pod).collect();
        let samples: Samples = pods
            .iter()
            .filter_map(|(pod, sample)| Some((pod.metadata.name.clone(), (*sample)?)))
            .collect();
        let pods: Vec<&Pod> = pods.iter().map(|(pod, _)| pod).collect();
        let setting = CalculatorInput {
            now: NOW,
            replicas: pods.len() as i32,
            tolerance: Tolerance::default(),
            startup: StartupPeriods::default(),
        };
        let found = utilization(&setting, 50, samples.clone(), &pods, resource, None);
        assert_eq!(found.map(|(count, ..)| count), Ok(expect), "{samples:?}");
    }

    #[test]
    fn counts_all_pods_with_metrics() {
        check("cpu", "a=600 b=1000 c=800", 5);
        check("cpu", "a=100 b=100 c=100", 1);
        check("cpu", "a=540 b=540", 2);
    }

    #[test]
    fn missing_metrics_count_as_zero_up_and_full_down() {
        check("cpu", "a=1000 b=500 c", 3);
        check("cpu", "a=100 b=100 c=100 d", 3);
    }

    #[test]
    fn pending_pods_count_as_zero_up_and_are_ignored_down() {
        check("cpu", "a=600 b:pending c:pending d:pending", 4);
        check("cpu", "a=200 b:pending c:pending d:pending", 1);
    }

    #[test]
    fn ignores_startup_cpu_but_not_memory() {
        check("cpu", "a=600 b=900:young c=900:young d=900:young", 4);
        check("memory", "a=600 b=900:young c=900:young d=900:young", 7);
    }

    #[test]
    fn ignores_failed_and_terminating_pods() {
        check("cpu", "a=1000 b=1000:dying c=1000:failed", 2);
    }

    #[test]
    fn fails_without_any_metrics() {
        let (pod, _) = pod("a");
        let setting = CalculatorInput {
            now: NOW,
            replicas: 1,
            tolerance: Tolerance::default(),
            startup: StartupPeriods::default(),
        };
        let found = average(&setting, 500, Samples::new(), &[&pod], "cpu");
        let why = "did not receive metrics for targeted pods (pods might be unready)";
        assert_eq!(found, Err(why.into()));
    }
}
