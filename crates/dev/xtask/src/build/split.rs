//! Splits the page and the worker into modules, so that a visit downloads only the code that it needs.
//!
//! The worker is split by profiles: `wasm-split` instruments every function, the scripts `rehearse.js`
//! and `profile-common.js` in `web/tools` play each kind of visit on a virtual clock, and
//! `plan-modules.js` groups the functions by the visits that call them. The page is split by static
//! analysis, at the entry points of `web/src/platform/deferred.rs`. The same binaries always give the same split.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Result;
use serde_json::{Value, json};

use super::binaries::cached;
use super::{Files, order, page_modules};
use crate::process;

/// The folders with the scripts that profile and compress, and with their other inputs.
const SCRIPT_INPUTS: [&str; 4] = ["web/tools", "web/loader", "content/examples", "content/guide"];

/// Returns the path of the last release build's `worker.json`. The site has it inside a script.
pub fn worker_manifest() -> PathBuf {
    process::target_dir().join("worker.json")
}

/// The environment variable in which `web/tools/scene-visit.js` gets the path of the `handle-command` program.
pub const HANDLE_COMMAND_VARIABLE: &str = "ORRERY_HANDLE_COMMAND";

/// Builds the `handle-command` program, and returns its path.
pub fn build_handle_command() -> Result<PathBuf> {
    process::run(&mut process::cargo(["build", "--quiet", "-p", "handle-command"]))?;
    Ok(process::target_dir().join("debug/handle-command"))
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
        self.read("out.wasm")
    }

    /// Returns the compressed modules of `worker_bg.wasm`, and the manifest `worker.json`, which lists
    /// them and those that each visit needs. `linked` is the linker's output for it.
    pub fn worker(&self, files: &Files, linked: &Path) -> Result<Files> {
        println!("profiling the worker");
        self.prepare(files, linked)?;
        let texts = super::startup_data()?;
        std::fs::write(self.dir.join("texts.txt"), &texts)?;
        std::fs::write(self.dir.join("package.json"), r#"{"type": "module"}"#)?;
        let late = super::late_data(&[]).into_iter();
        let late: Files = late.map(|(name, text)| (name.to_owned(), text.into())).collect();
        super::write_dir(&late, &self.dir.join("late"))?;

        process::run(&mut self.script("snapshot.js"))?;
        self.run("snapshot", &["worker_bg.wasm", "memory.bin", "started.wasm"])?;
        self.run("instrument", &["started.wasm", "instrumented.wasm"])?;
        process::run(&mut self.script("rehearse.js"))?;

        let tools = self.tools()?;
        let called = self.read("called.txt")?;
        let mut inputs: Vec<&[u8]> =
            vec![&files["worker_bg.wasm"], texts.as_bytes(), &called, &tools];
        inputs.extend(late.values().map(Vec::as_slice));
        let modules = cached("worker-modules", &inputs, || self.split_worker())?;

        std::fs::write(worker_manifest(), &modules["worker.json"])?;
        Ok(modules)
    }

    fn split_worker(&self) -> Result<Files> {
        self.run("instrument", &["worker_bg.wasm", "instrumented-cold.wasm"])?;
        self.run("sizes", &["worker_bg.wasm", "sizes.json"])?;
        let handle_command = build_handle_command()?;
        process::in_shards(|shard, shards| {
            let args = [shard.to_string(), shards.to_string()];
            let mut script = self.script("profile-common.js");
            process::run(script.args(args).env(HANDLE_COMMAND_VARIABLE, &handle_command))
        })?;
        process::run(&mut self.script("plan-modules.js"))?;

        let args = ["worker_bg.wasm", "linked.wasm", ".", "groups.txt", "memory.bin", "texts.txt"];
        self.run("split-worker", &args)?;
        let modules = self.compress("worker", |index| if index == 0 { vec![] } else { vec![0] })?;

        let names = Vec::from_iter(modules.iter().map(|(name, _)| name));
        let visits: Value = serde_json::from_slice(&self.read("visits.json")?)?;
        let manifest = json!({"modules": names, "visits": visits}).to_string();
        Ok(modules.into_iter().chain([("worker.json".to_owned(), manifest.into_bytes())]).collect())
    }

    /// Returns the compressed modules of `web_bg.wasm`. `linked` is the linker's output for it.
    pub fn page(&self, files: &Files, linked: &Path) -> Result<Files> {
        cached("page-modules", &[&files["web_bg.wasm"], &self.tools()?], || {
            self.prepare(files, linked)?;
            self.run("split-page", &["web_bg.wasm", "linked.wasm", "."])?;
            Ok(Files::from_iter(self.compress("web", page_modules::bases)?))
        })
    }

    /// Compresses the modules of the last split into the format that the page's loader unpacks, and
    /// returns them in order, with their file names. `bases` gives a module's preset dictionary.
    fn compress(
        &self,
        binary: &str,
        bases: fn(usize) -> Vec<usize>,
    ) -> Result<Vec<(String, Vec<u8>)>> {
        let names = std::fs::read_to_string(self.dir.join("modules.txt"))?;
        let paths = Vec::from_iter(names.lines().map(|name| self.dir.join(format!("{name}.wasm"))));
        println!("compressing the {} modules of {binary}", paths.len());
        process::in_shards(|shard, shards| {
            paths
                .iter()
                .skip(shard)
                .step_by(shards)
                .try_for_each(|path| order::for_compression(path))
        })?;

        process::in_shards(|shard, shards| {
            // Modules with the same dictionary share a process, which prepares it once.
            let mut batches = BTreeMap::<_, Vec<_>>::new();
            for index in (shard..paths.len()).step_by(shards) {
                batches.entry(bases(index)).or_default().push(&paths[index]);
            }
            for (bases, batch) in batches {
                let mut node = process::command("node");
                node.arg("web/tools/compress.js").arg(self.tool);
                for base in bases {
                    node.arg("--base").arg(&paths[base]);
                }
                process::run(node.args(batch))?;
            }
            Ok(())
        })?;

        let file =
            |name| Ok((format!("{binary}_{name}.bin"), self.read(&format!("{name}.wasm.bin"))?));
        names.lines().map(file).collect()
    }

    /// Returns the contents of the programs that a split depends on.
    fn tools(&self) -> Result<Vec<u8>> {
        let mut contents = vec![std::fs::read(self.tool)?];
        for source in
            [include_str!("split.rs"), include_str!("order.rs"), include_str!("page_modules.rs")]
        {
            contents.push(source.into());
        }
        for dir in SCRIPT_INPUTS {
            contents.extend(super::read_dir(&process::root().join(dir))?.into_values());
        }
        Ok(contents.concat())
    }

    fn prepare(&self, files: &Files, linked: &Path) -> Result<()> {
        super::write_dir(files, &self.dir)?;
        std::fs::copy(linked, self.dir.join("linked.wasm"))?;
        Ok(())
    }

    fn read(&self, name: &str) -> Result<Vec<u8>> {
        Ok(std::fs::read(self.dir.join(name))?)
    }

    fn script(&self, name: &str) -> Command {
        let mut node = process::command("node");
        node.arg(format!("web/tools/{name}")).arg(&self.dir);
        node
    }

    fn run(&self, command: &str, names: &[&str]) -> Result<()> {
        let paths = names.iter().map(|name| self.dir.join(name));
        process::run(process::command(self.tool).arg(command).args(paths))
    }
}
