//! Recorded cases for the HPA replica calculator.

use std::sync::Arc;

use api::Json;
use api::core::v1::Pod;
use api::time::Time;
use base::{Duration, Instant};
use client::testing::object;
use controller_manager::horizontal_pod_autoscaler::calculator::{
    CalculatorInput, Sample, Samples, StartupPeriods, Tolerance, average, share, total, utilization,
};

use crate::case::{Outcome, items, mismatch, same, text};

/// The recording lost the Pods' start times. These are the Pods that have just started in upstream's
/// tests, by the end of the test's name.
const YOUNG_PODS: &[(&str, &[usize])] = &[
    ("HotCpuLessScale", &[0]),
    ("HotCpuNoChange", &[0]),
    ("HotCpuScaleUp", &[0]),
    ("HotCpuNoScale", &[1, 2]),
    ("IgnoreHotCpuPods", &[3, 4]),
];

const CONTAINERS: [&str; 2] = ["container1", "container2"];

fn number(case: &Json, field: &str) -> i64 {
    case.get(field).and_then(Json::as_i64).unwrap_or(0)
}

fn words<'a>(case: &'a Json, field: &str) -> Vec<&'a str> {
    case.get(field).map(Json::items).unwrap_or_default().iter().filter_map(Json::as_str).collect()
}

/// Checks the replica count and current metric value of a recorded case.
pub fn replicas(case: &Json) -> Outcome {
    let now = Instant::START;
    let seconds = |field| Duration::secs(number(case, field));
    let tolerance = match case.get("tolerances").map(Json::items) {
        Some([down, up]) => Tolerance {
            down: down.as_f64().unwrap_or_default(),
            up: up.as_f64().unwrap_or_default(),
        },
        _ => Tolerance::default(),
    };
    let setting = CalculatorInput {
        now,
        replicas: number(case, "currentReplicas") as i32,
        tolerance,
        startup: StartupPeriods {
            initialization: seconds("cpuInitializationPeriodSeconds"),
            initial_readiness: seconds("delayOfInitialReadinessStatusSeconds"),
        },
    };
    let pods = pods(case);
    let pods: Vec<&Pod> = pods.iter().collect();
    let expected = text(case, "expectedError");
    let failure = |got: String| mismatch(case, expected, &got);
    let mut most = None;
    for load in loads(case) {
        let found = match load {
            Load::Resource(resource) => by_resource(case, resource, &setting, &pods),
            Load::Metric(metric) => by_metric(metric, &setting, &pods),
        };
        match found {
            Ok((replicas, value, expected)) => {
                same(case, &expected, &value)?;
                most = most.max(Some(replicas));
            }
            Err(error) if !expected.is_empty() && error.contains(expected) => {
                most = most.max(Some(number(case, "expectedReplicas") as i32));
            }
            Err(error) => return Err(failure(error)),
        }
    }
    let got = most.ok_or_else(|| failure("no load that is known here".into()))?;
    same(case, &number(case, "expectedReplicas").to_string(), &got.to_string())
}

/// A metric that an HPA scales on.
enum Load<'a> {
    Resource(&'a Json),
    Metric(&'a Json),
}

/// Returns the case's metrics. The one that needs the most replicas wins.
fn loads(case: &Json) -> Vec<Load<'_>> {
    let all = |names: [&'static str; 2]| {
        let found = names.into_iter().filter_map(|name| case.get(name));
        found.flat_map(|load| match load {
            Json::Null => Vec::new(),
            Json::Array(several) => several.iter().collect(),
            load => vec![load],
        })
    };
    let resources = all(["resource", "resources"]).map(Load::Resource);
    resources.chain(all(["metric", "metrics"]).map(Load::Metric)).collect()
}

type Found = Result<(i32, String, String), String>;

fn by_resource(case: &Json, resource: &Json, setting: &CalculatorInput, pods: &[&Pod]) -> Found {
    let container = Some(text(case, "container")).filter(|name| !name.is_empty());
    // A Pod has no sample if the metrics API reports nothing for the container.
    let usage = |levels: &Json| -> Option<i64> {
        let mut levels = levels.items().iter().filter_map(Json::as_i64);
        match container {
            Some(name) => levels.nth(CONTAINERS.iter().position(|known| *known == name)?),
            None => Some(levels.sum()),
        }
    };

    // This stands in for the metrics client, which fails before the calculator runs.
    let levels = items(resource, "levels");
    if levels.is_empty() {
        return Err(format!(
            "unable to get metrics for resource {}: no metrics returned from resource metrics API",
            text(resource, "name")
        ));
    }

    let samples = samples(setting.now, &words(resource, "podNames"), levels.iter().map(usage));
    let target = number(resource, "targetUtilization") as i32;
    let (replicas, percent, value) =
        utilization(setting, target, samples, pods, text(resource, "name"), container)
            .map_err(|error| error.message)?;
    let expected = (number(resource, "expectedUtilization"), number(resource, "expectedValue"));
    Ok((replicas, format!("{percent}% {value}"), format!("{}% {}", expected.0, expected.1)))
}

fn by_metric(metric: &Json, setting: &CalculatorInput, pods: &[&Pod]) -> Found {
    let levels: Vec<i64> = metric
        .get("levels")
        .map(Json::items)
        .unwrap_or_default()
        .iter()
        .filter_map(Json::as_i64)
        .collect();
    let usage = levels.iter().fold(0i64, |sum, level| sum.saturating_add(*level));
    let (target, each) = (number(metric, "targetUsage"), number(metric, "perPodTargetUsage"));
    let (replicas, usage) = match number(metric, "metricType") {
        0 | 2 => (total(setting, usage, target, pods), usage),
        1 | 3 => share(setting, setting.replicas, usage, each),
        _ => {
            let samples = samples(setting.now, &[], levels.into_iter().map(Some));
            average(setting, target, samples, pods, "")?
        }
    };
    Ok((replicas, usage.to_string(), number(metric, "expectedUsage").to_string()))
}

fn samples(now: Instant, names: &[&str], levels: impl Iterator<Item = Option<i64>>) -> Samples {
    let named = |(at, milli): (usize, Option<i64>)| {
        let name = names.get(at).map_or_else(|| format!("pod-{at}"), |name| (*name).to_owned());
        Some((name.into(), Sample { milli: milli?, at: now, window: Duration::mins(1) }))
    };
    levels.enumerate().filter_map(named).collect()
}

/// Builds the Pods, each with two containers. All but [`YOUNG_PODS`] started long ago.
fn pods(case: &Json) -> Vec<Pod> {
    let (phases, ready) = (words(case, "podPhase"), words(case, "podReadiness"));
    let requests =
        case.get("resource").map(|resource| words(resource, "requests")).unwrap_or_default();
    let count =
        if phases.is_empty() { number(case, "currentReplicas") as usize } else { phases.len() };
    let pod_at = |at: usize| {
        let (phase, ready) =
            (phases.get(at).unwrap_or(&"Running"), ready.get(at).unwrap_or(&"True"));
        let request = match requests.get(at) {
            Some(request) => format!(r#", "resources": {{"requests": {{"cpu": "{request}"}}}}"#),
            None => String::new(),
        };
        let mut pod: Pod = object(&format!(
            r#"{{"metadata": {{"name": "pod-{at}"}}, "spec": {{"containers": [{{"name": "container1"{request}}},
            {{"name": "container2"{request}}}]}}, "status": {{"phase": "{phase}", "conditions": [{{"type": "Ready",
            "status": "{ready}"}}]}}}}"#
        ));
        let is_young = YOUNG_PODS
            .iter()
            .any(|(suffix, young)| text(case, "test").ends_with(suffix) && young.contains(&at));
        let age = if is_young { Duration::ZERO } else { Duration::mins(60) };
        let start = Time::from(Instant::START - age);
        let status = Arc::make_mut(&mut pod.status);
        status.start_time = Some(start);
        status.conditions[0].last_transition_time = Some(start);

        if items(case, "podDeletionTimestamp").get(at) == Some(&Json::Bool(true)) {
            Arc::make_mut(&mut pod.metadata).deletion_timestamp = Some(Instant::START.into());
        }
        pod
    };
    (0..count).map(pod_at).collect()
}
