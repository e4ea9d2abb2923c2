//! Runs benchmarks on a built page in Chromium, through `tests/browser/bench-driver.mjs`.

use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use serde_json::{Value, json};

use super::driver::{Driver, number};
use super::plan::{Benchmark, Case};
use super::scenario;
use crate::server::{Server, Site};
use crate::{process, tools};

/// The number of moments that the seek benchmark visits.
const SEEKS: usize = 30;

/// Returns the command that runs a script of `tests/browser` with Chromium.
pub fn script(name: &str) -> Result<Command> {
    let mut node = process::command("node");
    node.arg(format!("tests/browser/{name}")).env("CHROME", tools::chromium()?);
    Ok(node)
}

/// A page that is open in Chromium.
pub struct Browser {
    node: Child,
    replies: BufReader<ChildStdout>,
    _server: Server,
}

impl Browser {
    /// Serves `dist` and starts the driver. Grading takes its submissions from `binary`.
    pub fn open(dist: PathBuf, binary: Option<PathBuf>) -> Result<Browser> {
        ensure!(dist.join("index.html").is_file(), "{} has no index.html", dist.display());
        let site = Site { dir: dist, ..Site::default() };
        let server = Server::start(&site, 0)?;
        let mut node = script("bench-driver.mjs")?;
        node.arg(&server.url).args(binary).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut node = node.spawn().context("starting node")?;
        let replies = BufReader::new(node.stdout.take().context("node has no output")?);
        Ok(Browser { node, replies, _server: server })
    }

    fn ask(&mut self, job: &Value) -> Result<Value> {
        writeln!(self.node.stdin.as_mut().context("node has no input")?, "{job}")?;

        let mut line = String::new();
        self.replies.read_line(&mut line)?;
        let reply: Value = serde_json::from_str(&line).context("the browser driver stopped")?;
        if let Some(error) = reply["error"].as_str() {
            bail!("{error}");
        }
        Ok(reply)
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // Waiting closes the driver's input, which makes it close Chromium.
        let _ = self.node.wait();
    }
}

impl Driver for Browser {
    fn prepare(&mut self, case: &Case) -> Result<()> {
        self.ask(&json!({"kind": "prepare", "needsHost": !case.benchmark.uses_page()}))?;
        Ok(())
    }

    fn interaction(&mut self, case: &Case) -> Result<Value> {
        self.ask(&json!({"kind": case.benchmark.name(), "slowdown": case.slowdown}))
    }

    fn scale(&mut self, case: &Case) -> Result<Value> {
        self.ask(&json!({"kind": "scale", "nodes": case.nodes, "pods": case.pods}))
    }

    fn traffic(&mut self) -> Result<Value> {
        // The worker's scale benchmark ends with the traffic benchmark.
        self.ask(&json!({"kind": "scale", "nodes": 1, "pods": 1}))
    }

    fn scenario(&mut self, case: &Case) -> Result<f64> {
        let header = "apiVersion: orrery.dev/v1\nkind: Scenario\nmetadata: {name: bench}\n";
        let reply = self.ask(&json!({
            "kind": "scenario",
            "file": format!("{header}{}", scenario::fields(case)),
            "startupSeconds": scenario::startup_s(case),
            "phaseSeconds": scenario::phase_s(case),
            "statusCommand": scenario::STATUS,
            "seeks": if case.benchmark == Benchmark::Seek { SEEKS } else { 0 },
        }))?;
        scenario::check(case, reply["status"].as_str().unwrap_or_default())?;
        let field = match case.benchmark {
            Benchmark::Startup => "startup_s",
            Benchmark::Seek => "seek_s",
            _ => "phase_s",
        };
        number(&reply, field)
    }

    fn resilience(&mut self, manifests: &str) -> Result<Option<f64>> {
        Ok(self.ask(&json!({"kind": "resilience", "manifests": manifests}))?["seconds"].as_f64())
    }
}
