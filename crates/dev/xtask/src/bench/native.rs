//! Runs benchmarks on an `orrery` binary.
//!
//! `orrery run` reports no times, so a phase costs the difference between a script that includes it
//! and one that stops after startup.

use std::path::PathBuf;
use std::process::Output;
use std::time::Instant;

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use super::driver::Driver;
use super::plan::{Benchmark, Case};
use super::scenario;
use crate::process;

/// Startups are timed again, up to [`STARTUP_RUNS_MAX`] times, until they have taken this long.
const STARTUP_BUDGET_S: f64 = 2.0;
const STARTUP_RUNS_MAX: usize = 3;

/// An `orrery` binary.
pub struct Native {
    binary: PathBuf,
    /// The seconds that each startup took, to subtract from later phases.
    startups: Vec<(Case, f64)>,
}

impl Native {
    /// Creates a driver for the binary.
    pub fn new(binary: PathBuf) -> Native {
        Native { binary, startups: Vec::new() }
    }

    fn run(&self, args: &[&str]) -> Result<(Output, f64)> {
        let begun = Instant::now();
        let output = process::command(&self.binary).args(args).output();
        let output = output.with_context(|| format!("starting {}", self.binary.display()))?;
        Ok((output, begun.elapsed().as_secs_f64()))
    }

    fn json(&self, args: &[&str]) -> Result<Value> {
        let (output, _) = self.run(args)?;
        serde_json::from_slice(&output.stdout).map_err(|_| failure(&output))
    }

    /// Plays a case from the start to the end of its phase, and returns the seconds taken.
    fn play(&self, case: &Case) -> Result<f64> {
        let span = scenario::startup_s(case) + scenario::phase_s(case) - 60;
        let command = format!("$ {}\n", scenario::STATUS);
        let script = format!(
            "```yaml cluster\n{}```\n```console\n$ run {span}s\n{command}```\n",
            scenario::fields(case)
        );
        // The exit code is 1, because the script has no recorded output.
        let (output, seconds) = self.run(&["run", &write_input("bench.md", &script)?])?;
        let played = String::from_utf8_lossy(&output.stdout);
        let (_, status) = played.split_once(&command).ok_or_else(|| failure(&output))?;
        scenario::check(case, status.trim_end_matches("```\n"))?;
        Ok(seconds)
    }

    /// Returns the seconds of the fastest startup of a case.
    fn startup(&mut self, case: &Case) -> Result<f64> {
        let case = Case { benchmark: Benchmark::Startup, ..*case };
        loop {
            let known = self.startups.iter().filter(|(known, _)| *known == case);
            let times: Vec<f64> = known.map(|(_, seconds)| *seconds).collect();
            if times.len() >= STARTUP_RUNS_MAX || times.iter().sum::<f64>() >= STARTUP_BUDGET_S {
                return Ok(times.into_iter().fold(f64::INFINITY, f64::min));
            }
            self.startups.push((case, self.play(&case)?));
        }
    }
}

impl Driver for Native {
    fn interaction(&mut self, case: &Case) -> Result<Value> {
        ensure!(case.benchmark == Benchmark::Grading, "{} needs the page", case.benchmark.name());
        let (output, _) = self.run(&["lesson", "students"])?;
        ensure!(output.status.success(), failure(&output));

        // The printed time leaves out generating the submissions.
        let summary = String::from_utf8_lossy(&output.stdout);
        let (_, time) = summary
            .split_once(": 30 solved, graded in ")
            .with_context(|| format!("not every submission passed: {summary}"))?;
        let seconds: f64 = time.trim().trim_end_matches(" s").parse()?;
        Ok(json!({"wait_s": seconds}))
    }

    fn scale(&mut self, case: &Case) -> Result<Value> {
        let (nodes, pods) = (case.nodes.to_string(), case.pods.to_string());
        let mut result =
            self.json(&["bench", "scale", "--json", "--nodes", &nodes, "--pods", &pods])?;
        result["memory_bytes"] = result["peak_bytes"].clone();
        Ok(result)
    }

    fn traffic(&mut self) -> Result<Value> {
        self.json(&["bench", "traffic", "--json"])
    }

    fn scenario(&mut self, case: &Case) -> Result<f64> {
        let startup = self.startup(case)?;
        if case.benchmark == Benchmark::Startup {
            return Ok(startup);
        }
        Ok(self.play(case)? - startup)
    }

    fn resilience(&mut self, manifests: &str) -> Result<Option<f64>> {
        if !self.run(&["drill", "--help"])?.0.status.success() {
            return Ok(None);
        }
        let (output, seconds) = self.run(&["drill", &write_input("app.yaml", manifests)?])?;
        // The exit code is 1 if there are findings.
        if !matches!(output.status.code(), Some(0 | 1)) {
            bail!(failure(&output));
        }
        Ok(Some(seconds))
    }
}

/// Writes an input file for the binary, and returns its path.
fn write_input(name: &str, text: &str) -> Result<String> {
    let dir = process::target_dir().join("against");
    std::fs::create_dir_all(&dir)?;
    std::fs::write(dir.join(name), text)?;
    Ok(dir.join(name).display().to_string())
}

fn failure(output: &Output) -> anyhow::Error {
    let message = String::from_utf8_lossy(&output.stderr);
    anyhow::anyhow!("orrery gave no result ({}): {}", output.status, message.trim())
}
