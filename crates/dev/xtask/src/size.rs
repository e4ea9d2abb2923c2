//! `cargo xtask size`: checks the bytes that each kind of visit needs against its budget.
//!
//! A visit needs the files that the page's loader waits for, and those that the worker requests
//! when `web/tools/visit.js` plays it. Sizes are gzipped. A release's modules are already
//! compressed, so gzip doesn't change their size.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};

use crate::{build, process, tools};

/// A way to arrive at the page with an empty cache.
struct Visit {
    label: &'static str,
    /// A URL fragment, or a scenario file to open through a share link.
    address: &'static str,
    /// The prefixes of the modules that `web/loader/start.js` waits for at this address, whether
    /// or not they are used.
    awaited: &'static [&'static str],
    /// The budget in kilobytes of 1,000 bytes.
    kb_max: usize,
}

const VISITS: [Visit; 4] = [
    Visit { label: "the first screen", address: "", awaited: &[], kb_max: 1400 },
    Visit {
        label: "a scene",
        address: "#scene/9",
        awaited: &["web_rest-", "worker_scenes-"],
        kb_max: 3036,
    },
    Visit {
        label: "a lesson",
        address: "#lesson/self-heal",
        awaited: &["web_rest-", "worker_scenes-", "worker_common-"],
        kb_max: 3410,
    },
    Visit {
        label: "a link",
        address: "content/examples/service.yaml",
        awaited: &["web_rest-"],
        kb_max: 5038,
    },
];

/// The prefixes of the files that every visit waits for.
const STARTUP: [&str; 9] = [
    "index.html",
    "page-",
    "runs-",
    "start-",
    "texts-",
    "web-",
    "web_bg-",
    "worker-",
    "worker_bg-",
];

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
    ensure!(files.contains_key("index.html"), "dist/ has no page; run `cargo xtask build`");
    tools::node_packages()?;

    let mut sizes = BTreeMap::new();
    let mut total = 0;
    for (name, content) in &files {
        let gzip = miniz_oxide::deflate::compress_to_vec(content, 9).len() + GZIP_OVERHEAD_BYTES;
        sizes.insert(name, gzip);
        if is_in_total(name) {
            println!("{:>10} {:>10}  {name}", kb(content.len()), kb(gzip));
            total += gzip;
        }
    }
    println!("{:>21}  = in total, gzipped\n", kb(total));

    let mut exceeded = Vec::new();
    for visit @ Visit { label, address, kb_max, .. } in &VISITS {
        let mut node = process::command("node");
        let requested = process::output(node.arg("web/tools/visit.js").arg(&dist).arg(address))?;

        let mut bytes = 0;
        for (name, &gzip) in sizes.iter().filter(|(name, _)| visit.needs(name, &requested)) {
            bytes += gzip;
            if !has_prefix(name, &STARTUP) {
                println!("{:>21}  + {name}", kb(gzip));
            }
        }
        println!("{:>21}  = {label}, of {kb_max} KB\n", kb(bytes));

        if bytes > kb_max * 1000 {
            exceeded.push(format!("{label} needs {} of {kb_max} KB", kb(bytes)));
        }
    }
    ensure!(exceeded.is_empty(), "over budget: {}", exceeded.join(", "));
    Ok(())
}

impl Visit {
    /// Returns whether the visitor waits for a file. `requested` has the worker's requests, one per line.
    fn needs(&self, name: &str, requested: &str) -> bool {
        has_prefix(name, &STARTUP)
            || has_prefix(name, self.awaited)
            || requested.lines().any(|line| line == name)
    }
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

    #[test]
    fn files_count_in_the_visits_that_wait_for_them() {
        let [first_screen, scene, ..] = &VISITS;
        assert!(first_screen.needs("worker_bg-98.bin", ""));
        assert!(!first_screen.needs("web_rest-98.bin", ""));
        assert!(scene.needs("web_rest-98.bin", ""));
        assert!(!scene.needs("worker_rest-98.bin", "worker_common-98.bin\n"));
        assert!(scene.needs("worker_rest-98.bin", "worker_common-98.bin\nworker_rest-98.bin\n"));
    }

    #[test]
    fn the_total_leaves_out_individually_fetched_files() {
        assert!(is_in_total("index.html") && is_in_total("editor-98.js"));
        assert!(!is_in_total("embed/still/cluster.svg"));
    }
}
