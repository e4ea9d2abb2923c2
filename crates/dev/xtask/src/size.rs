//! `cargo xtask size`: checks the gzipped size of `dist/` against the download budgets.
//!
//! Every browser downloads the same files. A release's modules are already compressed, so gzip
//! doesn't change their size.

use anyhow::{Context, Result, ensure};

use crate::{build, process};

/// The size of the header and trailer that gzip adds to a deflate stream.
const GZIP_OVERHEAD_BYTES: usize = 18;

/// When the browser downloads a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Before the cluster is live.
    Startup,
    /// In the background or on first use.
    Later,
}

/// Each phase with its label and its budget in kilobytes of 1,000 bytes.
const BUDGETS: [(Phase, &str, usize); 2] =
    [(Phase::Startup, "before the cluster is live", 1400), (Phase::Later, "loaded later", 3600)];

/// Runs the subcommand.
pub fn run(mut args: lexopt::Parser) -> Result<()> {
    if let Some(arg) = args.next()? {
        return Err(arg.unexpected().into());
    }
    check()
}

/// Prints the size of each file, and fails if a budget is exceeded.
pub fn check() -> Result<()> {
    let files =
        build::read_dir(&process::root().join("dist")).context("run `cargo xtask build` first")?;
    let mut exceeded = Vec::new();
    for (phase, label, kb_max) in BUDGETS {
        let mut total = 0;
        for (name, content) in files.iter().filter(|(name, _)| phase_of(name) == Some(phase)) {
            let gzip =
                miniz_oxide::deflate::compress_to_vec(content, 9).len() + GZIP_OVERHEAD_BYTES;
            println!("{:>10} {:>10}  {name}", kb(content.len()), kb(gzip));
            total += gzip;
        }
        println!("{:>10} {:>10}  = {label}, gzipped, of {kb_max} KB\n", "", kb(total));
        ensure!(total > 0, "dist/ has no files {label}; run `cargo xtask build`");
        if total > kb_max * 1000 {
            exceeded.push(format!("{label}: {} of {kb_max} KB", kb(total)));
        }
    }
    ensure!(exceeded.is_empty(), "over budget: {}", exceeded.join(", "));
    Ok(())
}

/// Returns when the browser downloads a file, or `None` for lessons, still images and icons, which
/// are fetched individually.
fn phase_of(name: &str) -> Option<Phase> {
    let startup = [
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
    if startup.iter().any(|prefix| name.starts_with(prefix)) {
        return Some(Phase::Startup);
    }
    [".js", ".bin", ".wasm", ".ftl", ".woff2"]
        .iter()
        .any(|extension| name.ends_with(extension))
        .then_some(Phase::Later)
}

fn kb(bytes: usize) -> String {
    format!("{}.{} KB", bytes / 1000, bytes % 1000 / 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_count_in_the_phase_that_loads_them() {
        assert_eq!(phase_of("web_bg-98304cb4c9c5cd4e.wasm"), Some(Phase::Startup));
        assert_eq!(phase_of("worker_bg-98304cb4c9c5cd4e.bin"), Some(Phase::Startup));
        assert_eq!(phase_of("index.html"), Some(Phase::Startup));
        assert_eq!(phase_of("worker_rest-98304cb4c9c5cd4e.bin"), Some(Phase::Later));
        assert_eq!(phase_of("editor-98304cb4c9c5cd4e.js"), Some(Phase::Later));
        assert_eq!(phase_of("embed/still/cluster.svg"), None);
    }
}
