//! Splits the page and the worker into a module for startup and one that loads in the background.
//!
//! The worker is split by a profile: `wasm-split` instruments every function, and
//! `web/tools/rehearse.js` runs a first visit on a virtual clock. The page is split by static
//! analysis, at the entry points of `web/src/deferred.rs`. The same binaries always give the same split.

use std::path::{Path, PathBuf};

use anyhow::Result;

use super::Files;
use crate::process;

/// The two modules of a split binary.
pub struct Modules {
    /// The module with the code that a cluster needs to start and run.
    pub first: Vec<u8>,
    /// The module with the remaining code, which loads in the background.
    pub rest: Vec<u8>,
}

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

    /// Splits `worker_bg.wasm`. `linked` is the linker's output for it.
    pub fn worker(&self, files: &Files, linked: &Path) -> Result<Modules> {
        println!("profiling the worker's start-up");
        self.prepare(files, linked)?;
        std::fs::write(self.dir.join("texts.txt"), super::startup_data())?;
        std::fs::write(self.dir.join("package.json"), r#"{"type": "module"}"#)?;
        self.run("instrument", &["worker_bg.wasm", "instrumented.wasm"])?;
        process::run(process::command("node").arg("web/tools/rehearse.js").arg(&self.dir))?;
        self.split("worker_bg.wasm")
    }

    /// Splits `web_bg.wasm`. `linked` is the linker's output for it.
    pub fn page(&self, files: &Files, linked: &Path) -> Result<Modules> {
        self.prepare(files, linked)?;
        self.run("reachable", &["web_bg.wasm", "linked.wasm", "called.txt"])?;
        self.split("web_bg.wasm")
    }

    /// Compresses a module into the format that the page's loader unpacks.
    pub fn compress(&self, name: &str, wasm: &[u8]) -> Result<Vec<u8>> {
        println!("compressing {name}");
        let file = self.dir.join(format!("compressed-{name}"));
        std::fs::write(&file, wasm)?;
        process::run(
            process::command("node").arg("web/tools/compress.js").arg(self.tool).arg(&file),
        )?;
        Ok(std::fs::read(file)?)
    }

    fn prepare(&self, files: &Files, linked: &Path) -> Result<()> {
        super::write_dir(files, &self.dir)?;
        std::fs::copy(linked, self.dir.join("linked.wasm"))?;
        Ok(())
    }

    fn split(&self, name: &str) -> Result<Modules> {
        self.run("split", &[name, "linked.wasm", "called.txt", "first.wasm", "rest.wasm"])?;
        let read = |name| std::fs::read(self.dir.join(name));
        Ok(Modules { first: read("first.wasm")?, rest: read("rest.wasm")? })
    }

    fn run(&self, command: &str, names: &[&str]) -> Result<()> {
        let paths = names.iter().map(|name| self.dir.join(name));
        process::run(process::command(self.tool).arg(command).args(paths))
    }
}
