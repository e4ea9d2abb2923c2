//! Makes scripts and binaries for the browser out of what cargo compiles for wasm.
//!
//! - `bind scripts DIR FILE.wasm…` is what wasm-bindgen's command does for `--target web`, without installing it: for
//!   each binary it leaves `NAME.js` and `NAME_bg.wasm` in the folder. The script has no address of its binary: whoever
//!   imports it hands it one that is compiled.
//! - `bind mark FILE.wasm OUT.wasm` makes a binary that notes which of its functions are called.
//! - `bind split FILE.wasm CALLED FIRST.wasm REST.wasm` cuts it in two: what is needed at once, and the rest. `CALLED`
//!   is a file with the numbers of the functions that a marked binary has noted.

mod binary;
mod halves;
mod marked;

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut args = std::env::args_os().skip(1);
    let command = args.next().unwrap_or_default();
    let files: Vec<PathBuf> = args.map(PathBuf::from).collect();
    match (command.to_str(), &files[..]) {
        (Some("scripts"), [dir, files @ ..]) => std::thread::scope(|scope| {
            let started: Vec<_> =
                files.iter().map(|file| scope.spawn(|| bind(file, dir))).collect();
            started.into_iter().try_for_each(|one| one.join().expect("binding does not panic"))
        }),
        (Some("mark"), [file, out]) => write(out, &marked::marked(&read(file)?)?),
        (Some("split"), [file, called, first, rest]) => {
            let called = String::from_utf8(read(called)?)?;
            let called = called.split_whitespace().map(str::parse).collect::<Result<_, _>>()?;
            let halves = halves::split(&read(file)?, &called)?;
            write(first, &halves[0])?;
            write(rest, &halves[1])
        }
        _ => bail!("bind scripts DIR FILE… | mark FILE OUT | split FILE CALLED FIRST REST"),
    }
}

fn bind(file: &Path, dir: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.typescript(false).demangle(false).input_path(file);
    bindgen.generate(dir).with_context(|| format!("binding {}", file.display()))
}

fn read(file: &Path) -> Result<Vec<u8>> {
    std::fs::read(file).with_context(|| format!("reading {}", file.display()))
}

fn write(file: &Path, content: &[u8]) -> Result<()> {
    std::fs::write(file, content).with_context(|| format!("writing {}", file.display()))
}
