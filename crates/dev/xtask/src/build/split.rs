//! Splits the page and the worker into a module for startup and others that load in the background.
//!
//! The worker is split by three profiles: `wasm-split` instruments every function, and the scripts
//! `rehearse.js` and `profile-common.js` in `web/tools` run a first visit, the lecture and common actions on
//! a virtual clock. The page is split by static analysis, at the entry points of
//! `web/src/deferred.rs`. The same binaries always give the same split.

use std::path::{Path, PathBuf};

use anyhow::Result;

use super::Files;
use crate::process;

/// The modules of the page and then of the worker, each in the order in which they load.
pub const MODULES: [&str; 6] = [
    "web_bg.wasm",
    "web_rest.wasm",
    "worker_bg.wasm",
    "worker_scenes.wasm",
    "worker_common.wasm",
    "worker_rest.wasm",
];

/// The modules that are part of the preset dictionary of all those after them.
pub const BASE_MODULES: [&str; 2] = ["worker_bg.wasm", "worker_scenes.wasm"];

/// Runs `wasm-split` on files in a scratch directory.
pub struct Splitter<'a> {
    tool: &'a Path,
    dir: PathBuf,
}

impl<'a> Splitter<'a> {
    /// `tool` is the `wasm-split` binary.
    pub fn new(tool: &'a Path) -> Self {
        Self { tool, dir: process::target_dir().join("split") }
    }

    /// Removes the linker's metadata, which Trunk leaves in the page.
    pub fn strip(&self, wasm: &[u8]) -> Result<Vec<u8>> {
        super::write_dir(&Files::from([("in.wasm".to_owned(), wasm.to_vec())]), &self.dir)?;
        self.run("strip", &["in.wasm", "out.wasm"])?;
        Ok(std::fs::read(self.dir.join("out.wasm"))?)
    }

    /// Starts the default cluster in `worker_bg.wasm`, and splits the result. `linked` is the
    /// linker's output for it.
    pub fn worker(&self, files: &Files, linked: &Path) -> Result<Vec<Vec<u8>>> {
        println!("profiling the worker's start-up");
        self.prepare(files, linked)?;
        std::fs::write(self.dir.join("texts.txt"), super::startup_data()?)?;
        std::fs::write(self.dir.join("package.json"), r#"{"type": "module"}"#)?;
        let late = super::late_data(&[]).into_iter();
        let late = late.map(|(name, text)| (name.to_owned(), text.into())).collect();
        super::write_dir(&late, &self.dir.join("late"))?;

        self.run_script("web/tools/snapshot.js")?;
        self.run("snapshot", &["worker_bg.wasm", "memory.bin", "worker_bg.wasm"])?;

        self.run("instrument", &["worker_bg.wasm", "instrumented.wasm"])?;
        self.run_script("web/tools/rehearse.js")?;
        self.run_script("web/tools/profile-common.js")?;
        self.split("worker_bg.wasm", &["called.txt", "scenes.txt", "common.txt"], 4)
    }

    /// Splits `web_bg.wasm`. `linked` is the linker's output for it.
    pub fn page(&self, files: &Files, linked: &Path) -> Result<Vec<Vec<u8>>> {
        self.prepare(files, linked)?;
        self.split("web_bg.wasm", &[], 2)
    }

    /// Compresses a module into the format that the page's loader unpacks. `bases` has the contents
    /// of the [`BASE_MODULES`].
    pub fn compress(&self, name: &str, wasm: &[u8], bases: &[Vec<u8>]) -> Result<Vec<u8>> {
        println!("compressing {name}");
        let file = self.dir.join(format!("compressed-{name}"));
        std::fs::write(&file, wasm)?;

        let mut compress = process::command("node");
        compress.arg("web/tools/compress.js").arg(self.tool).arg(&file);

        let position = |module: &str| MODULES.iter().position(|it| *it == module);
        for (base_name, base) in BASE_MODULES.into_iter().zip(bases) {
            if position(base_name) < position(name) {
                let base_file = self.dir.join(format!("{base_name}-for-{name}"));
                std::fs::write(&base_file, base)?;
                compress.arg(base_file);
            }
        }

        process::run(&mut compress)?;
        Ok(std::fs::read(file)?)
    }

    fn prepare(&self, files: &Files, linked: &Path) -> Result<()> {
        super::write_dir(files, &self.dir)?;
        std::fs::copy(linked, self.dir.join("linked.wasm"))?;
        Ok(())
    }

    fn split(&self, name: &str, profiles: &[&str], count: usize) -> Result<Vec<Vec<u8>>> {
        self.run("split", &[&[name, "linked.wasm", "."], profiles].concat())?;
        (0..count)
            .map(|number| Ok(std::fs::read(self.dir.join(format!("{number}.wasm")))?))
            .collect()
    }

    fn run_script(&self, script: &str) -> Result<()> {
        process::run(process::command("node").arg(script).arg(&self.dir))
    }

    fn run(&self, command: &str, names: &[&str]) -> Result<()> {
        let paths = names.iter().map(|name| self.dir.join(name));
        process::run(process::command(self.tool).arg(command).args(paths))
    }
}
