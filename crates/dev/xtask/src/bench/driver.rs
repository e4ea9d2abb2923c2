//! The interface to one build on one platform, and the figures that a case yields.

use anyhow::{Context, Result};
use serde_json::Value;

use super::plan::{Benchmark, Case};
use super::scenario;
use super::workload::Workload;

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

/// Runs a case once, and returns a value for each of its metrics. Returns no values if the build lacks the
/// feature.
pub type Measure = fn(&mut dyn Driver, &Case) -> Result<Vec<f64>>;

/// Returns the metrics of a case, and the function that measures them.
pub fn definition(case: &Case) -> (Vec<Metric>, Measure) {
    use Benchmark::*;

    let cost = |name, unit| Metric { name, unit, is_rate: false };
    let rate = |name, unit| Metric { name, unit, is_rate: true };
    let name = case.benchmark.name();
    let seconds = cost(name, "s");
    let speed = rate(name, "virtual s per s");
    let frames = rate(name, "frames per s");
    let is_plain = case.workload == Workload::Plain;

    match case.benchmark {
        Startup if is_plain => (vec![cost(name, PER_POD), cost("memory", "MiB")], startup),
        Startup | Rollout => (vec![cost(name, PER_POD)], |driver, case| {
            Ok(vec![driver.scenario(case)? * 1e3 / case.pods as f64])
        }),
        NodeLoss => (vec![seconds], |driver, case| Ok(vec![driver.scenario(case)?])),
        Idle if is_plain => {
            (vec![speed], |driver, case| numbers(&driver.scale(case)?, &["idle_speed"]))
        }
        Idle | LongIdle => (vec![speed], |driver, case| {
            Ok(vec![scenario::phase_s(case) as f64 / driver.scenario(case)?])
        }),
        Seek => (vec![cost(name, "ms")], |driver, case| Ok(vec![driver.scenario(case)? * 1e3])),
        Traffic => (
            vec![rate(name, "requests per s"), rate("traced traffic", "requests per s")],
            |driver, _| numbers(&driver.traffic()?, &["requests_per_s", "traced_per_s"]),
        ),
        Resilience => (vec![seconds], |driver, case| {
            Ok(Vec::from_iter(driver.resilience(&case.manifests())?))
        }),
        FirstVisit => (vec![seconds, cost("first-visit, first command", "s")], visit),
        SlowVisit => (
            vec![seconds, cost("slow-visit, prompt", "s"), cost("slow-visit, first command", "s")],
            |driver, case| {
                numbers(&driver.interaction(case)?, &["wait_s", "prompt_s", "command_s"])
            },
        ),
        RepeatVisit => (vec![seconds, cost("repeat-visit, first command", "s")], visit),
        Reload => (vec![seconds, cost("reload, first command", "s")], visit),
        Lesson | Figures | Grading | SlowScene | SlowPicture | SlowChapter | SlowLesson
        | NextScene => {
            (vec![seconds], |driver, case| numbers(&driver.interaction(case)?, &["wait_s"]))
        }
        Frames => (vec![frames, cost("frames, p95", "ms")], frame_rate),
        ManifestFrames => (vec![frames, cost("manifest-frames, p95", "ms")], frame_rate),
        Typing => (vec![cost("typing, p75", "ms")], |driver, case| {
            numbers(&driver.interaction(case)?, &["p75_ms"])
        }),
        SceneFrames => (vec![frames, cost("scene-frames, p95", "ms")], frame_rate),
        SlowStory => (vec![seconds, cost("slow-story, first handle", "s")], visit),
        StoryFrames => (vec![frames, cost("story-frames, p95", "ms")], frame_rate),
    }
}

fn startup(driver: &mut dyn Driver, case: &Case) -> Result<Vec<f64>> {
    let result = driver.scale(case)?;
    let mib = number(&result, "memory_bytes")? / f64::from(1 << 20);
    Ok(vec![1e3 / number(&result, "pods_per_s")?, mib])
}

fn visit(driver: &mut dyn Driver, case: &Case) -> Result<Vec<f64>> {
    numbers(&driver.interaction(case)?, &["wait_s", "command_s"])
}

fn frame_rate(driver: &mut dyn Driver, case: &Case) -> Result<Vec<f64>> {
    numbers(&driver.interaction(case)?, &["frames_per_s", "p95_ms"])
}

fn numbers(result: &Value, fields: &[&str]) -> Result<Vec<f64>> {
    fields.iter().map(|field| number(result, field)).collect()
}

/// Returns a numeric field of a benchmark's JSON.
pub fn number(result: &Value, field: &str) -> Result<f64> {
    result[field].as_f64().with_context(|| format!("no {field} in {result}"))
}
