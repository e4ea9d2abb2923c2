//! The page and the worker in two halves each: what is called until the first cluster is live and moves, and the rest,
//! which loads behind that.
//!
//! Which functions those are is not written down anywhere: the crate `bind` marks each, and [`REHEARSAL`] lets both
//! binaries live as they do for a visitor. So the halves follow the code, and the same binaries always give the same.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::process;

const REHEARSAL: &str = "web/loader/rehearse.js";

/// An optimized binary.
pub struct Whole<'a> {
    /// What cargo calls it.
    pub name: &'a str,
    /// What wasm-bindgen wrote for it.
    pub script: PathBuf,
    /// Its content.
    pub wasm: Vec<u8>,
}

/// Both halves of each, cut by the program `bind`.
pub fn split(binaries: &[Whole], tool: &Path) -> Result<Vec<[Vec<u8>; 2]>> {
    let dir = process::target_dir().join("halves");
    std::fs::create_dir_all(&dir)?;
    std::fs::write(dir.join("texts.txt"), super::texts())?;
    let file = |binary: &Whole, what: &str| dir.join(format!("{}{what}", binary.name));
    let bind = |command: &str, binary: &Whole, files: &[&str]| {
        let mut bind = process::command(tool);
        process::run(bind.arg(command).args(files.iter().map(|what| file(binary, what))))
    };
    println!("looking what the page and the worker need at once");
    for binary in binaries {
        std::fs::write(file(binary, ".wasm"), &binary.wasm)?;
        bind("mark", binary, &[".wasm", "-marked.wasm"])?;
    }
    let mut rehearsal = process::command("node");
    rehearsal.arg(REHEARSAL).arg(&dir).args(binaries.iter().map(|binary| &binary.script));
    process::run(&mut rehearsal)?;
    let halves = binaries.iter().map(|binary| {
        bind("split", binary, &[".wasm", "-called.txt", "-first.wasm", "-rest.wasm"])?;
        let read = |what| {
            let file = file(binary, what);
            std::fs::read(&file).with_context(|| format!("reading {}", file.display()))
        };
        Ok([read("-first.wasm")?, read("-rest.wasm")?])
    });
    halves.collect()
}
