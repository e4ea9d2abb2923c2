//! The interface to one build on one platform, and the figures that a case yields.

use anyhow::{Context, Result};
use serde_json::Value;

use super::plan::{Benchmark, Case, Workload};
use super::scenario;

/// Runs benchmarks on one build, through interfaces that older builds have too.
pub trait Driver {
    /// Does the setup that shouldn't count toward the time in which a case is repeated.
    fn prepare(&mut self, _case: &Case) -> Result<()> {
        Ok(())
    }
    /// Runs a wait or the frame rate benchmark as a user would, and returns its JSON.
    fn interaction(&mut self, case: &Case) -> Result<Value>;
    /// Runs the built-in scale benchmark and returns its JSON, with the peak in `memory_bytes`.
    fn scale(&mut self, case: &Case) -> Result<Value>;
    /// Runs the built-in traffic benchmark and returns its JSON.
    fn traffic(&mut self) -> Result<Value>;
    /// Returns the seconds that the case's phase takes. For a seek, returns the mean per seek.
    fn scenario(&mut self, case: &Case) -> Result<f64>;
    /// Returns the seconds that the resilience test takes, or `None` if the build doesn't have it.
    fn resilience(&mut self, manifests: &str) -> Result<Option<f64>>;
}

/// What a figure measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Metric {
    /// The name in the table.
    pub name: &'static str,
    /// The unit.
    pub unit: &'static str,
    /// Whether a higher value is better.
    pub is_rate: bool,
}

/// The unit of the metrics whose growth with the cluster is reported.
pub const PER_POD: &str = "ms per Pod";

/// Returns the metrics of a case, in the order in which [`measure`] returns their values.
pub fn metrics(case: &Case) -> Vec<Metric> {
    let cost = |name, unit| Metric { name, unit, is_rate: false };
    let rate = |name, unit| Metric { name, unit, is_rate: true };
    let name = case.benchmark.name();
    let visit = |command_name| vec![cost(name, "s"), cost(command_name, "s")];

    match (case.benchmark, case.workload) {
        (Benchmark::Startup, Workload::Plain) => vec![cost(name, PER_POD), cost("memory", "MiB")],
        (Benchmark::Startup | Benchmark::Rollout, _) => vec![cost(name, PER_POD)],
        (Benchmark::NodeLoss | Benchmark::Resilience, _) => vec![cost(name, "s")],
        (Benchmark::Idle | Benchmark::LongIdle, _) => vec![rate(name, "virtual s per s")],
        (Benchmark::Seek, _) => vec![cost(name, "ms")],
        (Benchmark::FirstVisit, _) => visit("first-visit, first command"),
        (Benchmark::SlowVisit, _) => visit("slow-visit, first command"),
        (Benchmark::RepeatVisit, _) => visit("repeat-visit, first command"),
        (Benchmark::Reload, _) => visit("reload, first command"),
        (
            Benchmark::Lesson
            | Benchmark::Figures
            | Benchmark::Grading
            | Benchmark::SlowScene
            | Benchmark::NextScene,
            _,
        ) => vec![cost(name, "s")],
        (Benchmark::Frames, _) => vec![rate(name, "frames per s"), cost("frames, p95", "ms")],
        (Benchmark::SceneFrames, _) => {
            vec![rate(name, "frames per s"), cost("scene-frames, p95", "ms")]
        }
        (Benchmark::Traffic, _) => {
            vec![rate(name, "requests per s"), rate("traced traffic", "requests per s")]
        }
    }
}

/// Runs a case once. Returns `None` if the build lacks the feature.
pub fn measure(driver: &mut dyn Driver, case: &Case) -> Result<Option<Vec<f64>>> {
    let per_pod = |seconds: f64| seconds * 1e3 / case.pods as f64;
    Ok(Some(match (case.benchmark, case.workload) {
        (Benchmark::Startup, Workload::Plain) => {
            let result = driver.scale(case)?;
            let mib = number(&result, "memory_bytes")? / f64::from(1 << 20);
            vec![1e3 / number(&result, "pods_per_s")?, mib]
        }
        (Benchmark::Startup | Benchmark::Rollout, _) => vec![per_pod(driver.scenario(case)?)],
        (Benchmark::NodeLoss, _) => vec![driver.scenario(case)?],
        (Benchmark::Idle, Workload::Plain) => vec![number(&driver.scale(case)?, "idle_speed")?],
        (Benchmark::Idle | Benchmark::LongIdle, _) => {
            vec![scenario::phase_s(case) as f64 / driver.scenario(case)?]
        }
        (Benchmark::Seek, _) => vec![driver.scenario(case)? * 1e3],
        (
            Benchmark::FirstVisit
            | Benchmark::SlowVisit
            | Benchmark::RepeatVisit
            | Benchmark::Reload,
            _,
        ) => {
            let result = driver.interaction(case)?;
            vec![number(&result, "wait_s")?, number(&result, "command_s")?]
        }
        (
            Benchmark::Lesson
            | Benchmark::Figures
            | Benchmark::Grading
            | Benchmark::SlowScene
            | Benchmark::NextScene,
            _,
        ) => {
            vec![number(&driver.interaction(case)?, "wait_s")?]
        }
        (Benchmark::Frames | Benchmark::SceneFrames, _) => {
            let result = driver.interaction(case)?;
            vec![number(&result, "frames_per_s")?, number(&result, "p95_ms")?]
        }
        (Benchmark::Traffic, _) => {
            let result = driver.traffic()?;
            vec![number(&result, "requests_per_s")?, number(&result, "traced_per_s")?]
        }
        (Benchmark::Resilience, _) => {
            return Ok(driver.resilience(&case.manifests())?.map(|seconds| vec![seconds]));
        }
    }))
}

/// Returns a numeric field of a benchmark's JSON.
pub fn number(result: &Value, field: &str) -> Result<f64> {
    result[field].as_f64().with_context(|| format!("no {field} in {result}"))
}
