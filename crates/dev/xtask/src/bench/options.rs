//! The options of `cargo xtask bench`.

use std::ffi::OsString;
use std::num::NonZeroU32;
use std::path::PathBuf;

use anyhow::{Result, bail, ensure};
use lexopt::prelude::*;

use super::plan::Benchmark;
use super::report::Platform;
use super::workload::Workload;

/// Which benchmarks to run, and what to compare.
#[derive(Default)]
pub struct Options {
    /// The only platform to run on.
    pub platform: Option<Platform>,
    /// Whether to print JSON instead of a table.
    pub json: bool,
    /// The number of nodes, for a single size.
    pub nodes: Option<u32>,
    /// The number of Pods, for a single size.
    pub pods: Option<u32>,
    /// With `--page`, the selected benchmarks of `figures.mjs`. Empty means all.
    pub page_parts: Option<Vec<OsString>>,
    /// The commit to compare the working tree with. The remaining options need one.
    pub against: Option<String>,
    /// The selected benchmarks. Empty means all.
    pub only: Vec<Benchmark>,
    /// The selected workload. `None` means both.
    pub workload: Option<Workload>,
    /// The smallest size, instead of each benchmark's default.
    pub min_pods: Option<usize>,
    /// The largest size, instead of each benchmark's default.
    pub max_pods: Option<usize>,
    /// The largest size that the old build runs.
    pub old_max_pods: Option<usize>,
    /// The only CPU slowdown of the page's benchmarks, instead of 1 and 4.
    pub slowdown: Option<NonZeroU32>,
    /// How often each case runs, however long it takes.
    pub runs: Option<NonZeroU32>,
    /// Existing builds of the commit.
    pub old: Prebuilt,
    /// Existing builds of the working tree.
    pub new: Prebuilt,
}

/// Builds that the user supplied.
#[derive(Default)]
pub struct Prebuilt {
    /// The `orrery` binary.
    pub binary: Option<PathBuf>,
    /// The directory of the built page.
    pub dist: Option<PathBuf>,
}

impl Options {
    /// Parses the command line, and rejects options that don't go together.
    pub fn parse(mut args: lexopt::Parser) -> Result<Options> {
        let mut options = Options::default();
        let mut comparison_flag = None;
        while let Some(arg) = args.next()? {
            match arg {
                Long("browser") => options.select(Platform::Chromium)?,
                Long("native") => options.select(Platform::Native)?,
                Long("json") => options.json = true,
                Long("page") => options.page_parts = Some(Vec::new()),
                Value(part) if let Some(parts) = &mut options.page_parts => parts.push(part),
                Long("nodes") => options.nodes = Some(args.value()?.parse()?),
                Long("pods") => options.pods = Some(args.value()?.parse()?),
                Long(name) => options.set(comparison_flag.insert(name.to_owned()), &mut args)?,
                other => return Err(other.unexpected().into()),
            }
        }

        if options.against.is_some() {
            ensure!(
                options.nodes.or(options.pods).is_none() && options.page_parts.is_none(),
                "--against doesn't take --nodes, --pods or --page; select sizes with --min-pods and --max-pods"
            );
        } else if let Some(name) = comparison_flag {
            bail!("--{name} needs --against COMMIT");
        }
        Ok(options)
    }

    fn select(&mut self, platform: Platform) -> Result<()> {
        ensure!(
            *self.platform.get_or_insert(platform) == platform,
            "choose either --native or --browser"
        );
        Ok(())
    }

    /// Reads the value of the comparison's option `--name`.
    fn set(&mut self, name: &str, args: &mut lexopt::Parser) -> Result<()> {
        match name {
            "against" => self.against = Some(args.value()?.string()?),
            "only" => {
                for word in args.value()?.string()?.split(',') {
                    match word {
                        "waits" => self.only.extend(Benchmark::WAITS),
                        "scenes" => self.only.extend(Benchmark::SCENES),
                        _ => self.only.push(one_of(name, word, &Benchmark::ALL)?),
                    }
                }
            }
            "workload" => {
                self.workload = Some(one_of(name, &args.value()?.string()?, &Workload::ALL)?);
            }
            "min-pods" => self.min_pods = Some(args.value()?.parse()?),
            "max-pods" => self.max_pods = Some(args.value()?.parse()?),
            "old-max-pods" => self.old_max_pods = Some(args.value()?.parse()?),
            "slowdown" => self.slowdown = Some(args.value()?.parse()?),
            "runs" => self.runs = Some(args.value()?.parse()?),
            "old-binary" => self.old.binary = Some(existing_path(name, args)?),
            "old-dist" => self.old.dist = Some(existing_path(name, args)?),
            "new-binary" => self.new.binary = Some(existing_path(name, args)?),
            "new-dist" => self.new.dist = Some(existing_path(name, args)?),
            _ => return Err(Long(name).unexpected().into()),
        }
        Ok(())
    }
}

fn one_of<T: Copy>(option: &str, word: &str, all: &[(&str, T)]) -> Result<T> {
    match all.iter().find(|(name, _)| *name == word) {
        Some((_, value)) => Ok(*value),
        None => {
            let names: Vec<&str> = all.iter().map(|(name, _)| *name).collect();
            bail!("invalid value {word:?} for --{option}; choose from {}", names.join(", "))
        }
    }
}

fn existing_path(option: &str, args: &mut lexopt::Parser) -> Result<PathBuf> {
    let path = std::path::absolute(args.value()?)?;
    if !path.exists() {
        bail!("--{option} is set to {}, which doesn't exist", path.display());
    }
    Ok(path)
}
