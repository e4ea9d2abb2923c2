//! Profile-guided code splitting of the worker.
//!
//! `wasm-split` instruments every function, and `web/tools/rehearse.js` runs a first visit on a
//! virtual clock. The functions that it calls form the first module, with the data that they can
//! reach. The rest loads in the background. The same binaries always give the same split.

use std::path::Path;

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

/// Splits `worker_bg.wasm`. `linked` is the linker's output for it, and `tool` is the `wasm-split`
/// binary.
pub fn worker(files: &Files, linked: &Path, tool: &Path) -> Result<Modules> {
    println!("profiling the worker's start-up");
    let dir = process::target_dir().join("split");
    super::write_dir(files, &dir)?;
    std::fs::write(dir.join("texts.txt"), super::startup_data())?;
    std::fs::write(dir.join("package.json"), r#"{"type": "module"}"#)?;
    let run = |command: &str, names: &[&str]| {
        process::run(
            process::command(tool).arg(command).args(names.iter().map(|name| dir.join(name))),
        )
    };
    run("instrument", &["worker_bg.wasm", "instrumented.wasm"])?;
    process::run(process::command("node").arg("web/tools/rehearse.js").arg(&dir))?;
    std::fs::copy(linked, dir.join("linked.wasm"))?;
    run("split", &["worker_bg.wasm", "linked.wasm", "called.txt", "first.wasm", "rest.wasm"])?;
    Ok(Modules {
        first: std::fs::read(dir.join("first.wasm"))?,
        rest: std::fs::read(dir.join("rest.wasm"))?,
    })
}
