//! `cargo xtask size`: checks the bytes that each kind of visit needs against its budget.
//!
//! A visit needs the files that the page's loader waits for, and those that the worker requests
//! when `web/tools/visit.js` plays it. That script also presses every handle of every scene, at a
//! fast and a slow pace, and no visit may load a module that its manifest doesn't list.
//!
//! Sizes are gzipped. A release's modules are already compressed, so gzip doesn't change their size.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Mutex;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::build::page_modules;
use crate::{build, process, tools};

/// What a visitor with an empty cache may download, in kilobytes of 1,000 bytes.
#[derive(Clone, Copy)]
struct Budget {
    live_kb: usize,
    /// `None` for a visit that goes on to download the site for offline use.
    all_kb: Option<usize>,
}

// Each budget was set 15% above the measured size, so that it's an alarm and not a daily concern.
const SCENE_BUDGET: Budget = Budget { live_kb: 2060, all_kb: Some(2430) };

/// The other visits, each with its kilobytes until it's live. An address is a URL fragment, a command
/// that the first screen must have answered, or a scenario file to open through a share link.
const VISITS: [(&str, usize); 4] = [
    // The first screen includes the terminal.
    ("", 1680),
    // That takes ten seconds at 1.6 Mbit/s.
    ("kubectl get pods", 1960),
    ("#lesson/self-heal", 3310),
    ("content/examples/service.yaml", 3140),
];

/// The prefixes of the files that every visit waits for, besides modules.
const STARTUP: [&str; 6] = ["index.html", "page-", "runs-", "start-", "web-", "worker-"];
/// The prefixes of the scripts that an embedded scene needs as well.
const EMBED: [&str; 2] = ["embed/orrery.js", "figure-"];
/// The prefixes of the files that all chapters share. A chapter has its stills in its HTML.
const CHAPTER: [&str; 3] = ["guide/guide.", "guide/icon.", "guide/stills."];

/// The size of the header and trailer that gzip adds to a deflate stream.
const GZIP_OVERHEAD_BYTES: usize = 18;

/// Runs the subcommand.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    if let Some(arg) = args.next()? {
        return Err(arg.unexpected().into());
    }
    check()
}

/// Prints the size of each file and each visit, and fails if a budget is exceeded.
pub fn check() -> Result<()> {
    let dist = process::root().join("dist");
    let files = build::read_dir(&dist).context("run `cargo xtask build` first")?;
    ensure!(build::dist_is_release()?, "dist/ has no release build; run `cargo xtask build`");
    tools::node_packages()?;

    let mut sizes = BTreeMap::new();
    let mut total = 0;
    for (name, content) in &files {
        let gzip = miniz_oxide::deflate::compress_to_vec(content, 9).len() + GZIP_OVERHEAD_BYTES;
        sizes.insert(name.as_str(), gzip);
        if is_in_total(name) {
            total += gzip;
            if !has_prefix(name, &["worker_part", "worker_rest"]) {
                println!("{:>10} {:>10}  {name}", kb(content.len()), kb(gzip));
            }
        }
    }
    println!("{:>21}  = in total with the worker's small modules, gzipped\n", kb(total));

    println!("{:>10} {:>10}", "until live", "in all");
    let mut problems = Vec::new();
    for (address, live_kb) in VISITS {
        for visit in play(&dist, &[address.to_owned()], false)? {
            problems.extend(report(&visit, Budget { live_kb, all_kb: None }, &sizes));
        }
    }

    let scenes = page_modules::scenes().into_iter();
    let addresses = Vec::from_iter(scenes.map(|scene| format!("#{}", scene.keys[1])));
    let mut presses = 0;
    for visit in play(&dist, &addresses, true)? {
        problems.extend(report(&visit, SCENE_BUDGET, &sizes));

        let handles = visit["handles"].as_u64().unwrap_or_default();
        ensure!(handles > 0, "visit.js found no handle in {}", visit["address"]);
        presses += handles;
    }
    println!("pressed {presses} handles, counting both paces");
    ensure!(problems.is_empty(), "{}", problems.join("\n"));
    Ok(())
}

/// Plays the visits on all cores, and returns what `visit.js` prints for each.
fn play(dist: &Path, addresses: &[String], explores: bool) -> Result<Vec<Value>> {
    let handle_command = build::build_handle_command()?;
    let lines = Mutex::new(Vec::new());
    process::in_shards(|shard, shards| {
        let mut node = process::command("node");
        node.arg("web/tools/visit.js").arg(dist).arg("--manifest").arg(build::worker_manifest());
        node.env(build::HANDLE_COMMAND_VARIABLE, &handle_command);
        node.args(explores.then_some("--explore"));
        let output = process::output(node.args(addresses.iter().skip(shard).step_by(shards)))?;
        lines.lock().expect("no shard panics").extend(output.lines().map(str::to_owned));
        Ok(())
    })?;

    let mut lines = lines.into_inner()?;
    lines.sort();
    ensure!(lines.len() == addresses.len(), "visit.js didn't report every visit");
    lines.iter().map(|line| Ok(serde_json::from_str(line)?)).collect()
}

/// Prints a visit's bytes, and returns its problems.
fn report(visit: &Value, budget: Budget, sizes: &BTreeMap<&str, usize>) -> Vec<String> {
    let address = visit["address"].as_str().unwrap_or_default();
    let label = if address.is_empty() { "the first screen" } else { address };
    let bytes = |prefixes: Vec<String>| {
        let files = sizes.iter().filter(|(name, _)| prefixes.iter().any(|it| name.starts_with(it)));
        files.map(|(_, bytes)| bytes).sum::<usize>()
    };
    // A scene counts as an embed or as its chapter, whichever is larger.
    let [live, mut all] = downloads(visit, false).map(bytes).max(downloads(visit, true).map(bytes));
    // The font loads once the cluster is live.
    all += sizes.iter().find(|(name, _)| name.ends_with(".woff2")).map_or(0, |(_, bytes)| *bytes);

    let in_all = if budget.all_kb.is_some() { kb(all) } else { String::new() };
    println!("{:>10} {in_all:>10}  {label}", kb(live));

    let mut problems = Vec::new();
    if live > budget.live_kb * 1000 {
        problems.push(format!(
            "{label} needs {} of {} KB until it's live",
            kb(live),
            budget.live_kb
        ));
    }
    if let Some(all_kb) = budget.all_kb
        && all > all_kb * 1000
    {
        problems.push(format!("{label} needs {} of {all_kb} KB in all", kb(all)));
    }
    for module in strings(&visit["missed"]) {
        problems
            .push(format!("{label} waits for {module}; cover it in web/tools/profile-common.js"));
    }
    problems
}

/// Returns the prefixes of the files that a visit needs until it's live, and of all that it needs.
fn downloads(visit: &Value, is_chapter: bool) -> [Vec<String>; 2] {
    let names = page_modules::names();
    let prefix = |module: &usize| format!("{}-", names[*module]);
    let page = &page_modules::visits()[visit["key"].as_str().unwrap_or_default()];

    let mut live = strings(&visit["live"]);
    live.extend(STARTUP.map(str::to_owned));
    live.extend(page.start.iter().map(prefix));
    match visit["address"].as_str().and_then(|address| address.split_once('/')) {
        Some(("#scene", name)) if is_chapter => {
            live.push(format!("guide/{name}/"));
            live.extend(CHAPTER.into_iter().chain(EMBED).map(str::to_owned));
        }
        Some(("#scene", name)) => {
            live.extend([format!("stills/{name}.wide."), "stills/style.".to_owned()]);
            live.extend(EMBED.map(str::to_owned));
        }
        Some(("#lesson", name)) => live.push(format!("stills/lesson-{name}.")),
        _ => {}
    }

    let mut all = [live.clone(), strings(&visit["all"])].concat();
    all.extend(page.later.iter().map(prefix));
    [live, all]
}

fn strings(list: &Value) -> Vec<String> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Returns false for lessons, still images and icons, which are fetched individually.
fn is_in_total(name: &str) -> bool {
    const EXTENSIONS: [&str; 5] = [".js", ".bin", ".wasm", ".ftl", ".woff2"];
    has_prefix(name, &STARTUP) || EXTENSIONS.iter().any(|extension| name.ends_with(extension))
}

fn has_prefix(name: &str, prefixes: &[&str]) -> bool {
    prefixes.iter().any(|prefix| name.starts_with(prefix))
}

fn kb(bytes: usize) -> String {
    format!("{}.{} KB", bytes / 1000, bytes % 1000 / 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks the problems of a scene on a site that has only one file, of 2,001 KB.
    fn check(file: &str, missed: &[&str], expected: &[&str]) {
        let visit = serde_json::json!({
            "address": "#scene/pod", "key": "scene/pod", "missed": missed,
            "live": ["worker_bg-98.bin"], "all": ["worker_part2-98.bin"],
        });
        let budget = Budget { live_kb: 1800, all_kb: Some(2000) };
        let problems = report(&visit, budget, &[(file, 2_001_000)].into());
        assert_eq!(problems.len(), expected.len(), "{file}: {problems:?}");
        assert!(problems.iter().zip(expected).all(|(problem, part)| problem.contains(part)));
    }

    #[test]
    fn files_count_in_the_visits_that_wait_for_them() {
        for file in [
            "worker_bg-98.bin",
            "web_pod-98.bin",
            "stills/pod.wide.98.json",
            "guide/pod/index.html",
        ] {
            check(file, &[], &["until it's live", "in all"]);
        }
        check("worker_part2-98.bin", &[], &["in all"]);
        check("inter-98.woff2", &[], &["in all"]);
        check("web_rest-98.bin", &[], &[]);
    }

    #[test]
    fn a_module_that_the_manifest_misses_is_a_problem() {
        check("editor-98.js", &["worker_rest9-98.bin"], &["waits for worker_rest9"]);
    }

    #[test]
    fn the_total_leaves_out_individually_fetched_files() {
        assert!(is_in_total("index.html") && is_in_total("editor-98.js"));
        assert!(!is_in_total("embed/still/cluster.svg"));
    }
}
