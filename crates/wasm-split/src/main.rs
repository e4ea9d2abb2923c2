//! Post-processes wasm binaries for the browser.
//!
//! - `bindgen DIR FILE…` does what `wasm-bindgen --target web` does, without installing its CLI. It
//!   writes `NAME.js` and `NAME_bg.wasm` for each file. The script has no default URL for its
//!   binary, so the caller passes a compiled module.
//! - `instrument FILE OUT` writes a binary that records which of its functions are called.
//! - `split FILE CALLED FIRST REST` splits a binary into two modules. `CALLED` lists the function
//!   indexes that an instrumented binary recorded.

mod binary;
mod instrument;
mod split;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut args = std::env::args_os().skip(1);
    let command = args.next().unwrap_or_default();
    let files: Vec<PathBuf> = args.map(PathBuf::from).collect();
    match (command.to_str(), &files[..]) {
        (Some("bindgen"), [dir, files @ ..]) => std::thread::scope(|scope| {
            let threads: Vec<_> =
                files.iter().map(|file| scope.spawn(|| bindgen(file, dir))).collect();
            threads.into_iter().try_for_each(|thread| thread.join().expect("wasm-bindgen panicked"))
        }),
        (Some("instrument"), [file, out]) => write(out, &instrument::instrument(&read(file)?)?),
        (Some("split"), [file, called, first, rest]) => {
            let called = String::from_utf8(read(called)?)?;
            let called = called.split_whitespace().map(str::parse).collect::<Result<_, _>>()?;
            let modules = split::split(&read(file)?, &called)?;
            write(first, &modules[0])?;
            write(rest, &modules[1])
        }
        _ => bail!(
            "usage: wasm-split bindgen DIR FILE… | instrument FILE OUT | split FILE CALLED FIRST REST"
        ),
    }
}

fn bindgen(file: &Path, dir: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.typescript(false).demangle(false).input_path(file);
    bindgen.generate(dir).with_context(|| format!("generating bindings for {}", file.display()))
}

fn read(file: &Path) -> Result<Vec<u8>> {
    std::fs::read(file).with_context(|| format!("reading {}", file.display()))
}

fn write(file: &Path, content: &[u8]) -> Result<()> {
    std::fs::write(file, content).with_context(|| format!("writing {}", file.display()))
}
