//! `cargo xtask bench`: measures how fast Pods are scheduled and started, natively or in Chromium,
//! and how responsive the page is. With `--against`, compares the working tree with a commit.

mod browser;
mod builds;
mod compare;
mod driver;
mod native;
mod options;
mod plan;
mod report;
mod scenario;
// Depending on `bench` would make every xtask command compile the simulator first.
#[path = "../../bench/src/workload.rs"]
mod workload;

use std::ffi::OsString;

use anyhow::{Result, bail, ensure};
use lexopt::prelude::*;

use crate::server::Server;
use crate::{build, process, tools};
use options::Options;
use report::Platform;

/// Creates the nodes and Pods, waits until all are running, and prints the results (as a table for
/// several sizes).
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let (mut nodes, mut pods, mut browser, mut json) = (None, None, false, false);
    let (mut native, mut page_parts) = (false, None);
    let (mut options, mut comparison_flag) = (Options::default(), None);
    while let Some(arg) = args.next()? {
        match arg {
            Long("browser") => browser = true,
            Long("native") => native = true,
            Long("json") => json = true,
            Long("page") => page_parts = Some(Vec::new()),
            Value(part) if page_parts.is_some() => page_parts.get_or_insert_default().push(part),
            Long("nodes") => nodes = Some(args.value()?.parse::<u32>()?),
            Long("pods") => pods = Some(args.value()?.parse::<u32>()?),
            Long(name) => options.set(comparison_flag.insert(name.to_owned()), &mut args)?,
            other => return Err(other.unexpected().into()),
        }
    }
    ensure!(!(native && browser), "choose either --native or --browser");
    if let Some(against) = &options.against {
        ensure!(
            nodes.or(pods).is_none() && page_parts.is_none(),
            "--against doesn't take --nodes, --pods or --page; select sizes with --min-pods and --max-pods"
        );
        let platforms = [(!browser, Platform::Native), (!native, Platform::Chromium)];
        let platforms = platforms.map(|(is_wanted, platform)| is_wanted.then_some(platform));
        return compare::run(
            against,
            &options,
            &Vec::from_iter(platforms.into_iter().flatten()),
            json,
        );
    }
    if let Some(name) = comparison_flag {
        bail!("--{name} needs --against COMMIT");
    }
    if let Some(parts) = page_parts {
        return page(&parts);
    }
    let sizes = match (nodes, pods) {
        (None, None) => workload::SIZES.to_vec(),
        (nodes, pods) => vec![(nodes.unwrap_or(100), pods.unwrap_or(1_000))],
    };
    if browser {
        return in_chromium(&sizes);
    }
    let mut orrery = process::cargo(["run", "--quiet", "--release", "--package", "orrery", "--"]);
    orrery.arg("bench");
    if let [(nodes, pods)] = sizes[..] {
        orrery.args(["scale", "--nodes", &nodes.to_string(), "--pods", &pods.to_string()]);
        orrery.args(json.then_some("--json"));
    }
    process::run(&mut orrery)
}

/// Measures the user-visible performance of the built page. `parts` selects benchmarks from
/// `figures.mjs`; empty means all.
fn page(parts: &[OsString]) -> Result<()> {
    tools::node_packages()?;
    let mut node = process::command("node");
    node.env("CHROME", tools::chromium()?).arg("tests/browser/figures.mjs");

    // The binary generates the submissions to grade.
    let has_grading =
        parts.is_empty() || parts.iter().any(|part| part == "grading" || part == "waits");
    let binary = has_grading.then(builds::current_binary).transpose()?;

    let server = Server::for_tests(false)?;
    node.arg(&server.url).arg(binary.unwrap_or_default()).args(parts);
    process::run(&mut node)
}

fn in_chromium(sizes: &[(u32, u32)]) -> Result<()> {
    tools::node_packages()?;
    let chromium = tools::chromium()?;
    build::page(build::Mode::Release)?;
    let server = Server::for_tests(false)?;
    let mut node = process::command("node");
    node.args(["tests/browser/bench.mjs", &server.url]).env("CHROME", chromium);
    node.args(sizes.iter().map(|(nodes, pods)| format!("{nodes}/{pods}")));
    process::run(&mut node)
}
