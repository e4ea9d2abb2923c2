//! Post-processes wasm binaries for the browser.
//!
//! - `bindgen DIR FILE…` does what `wasm-bindgen --target web` does, without installing its CLI. It
//!   writes `NAME.js` and `NAME_bg.wasm` for each file. The script has no default URL for its
//!   binary, so the caller passes a compiled module.
//! - `instrument FILE OUT` writes a binary that records which of its functions are called.
//! - `lzma FILE OUT` compresses a file for `web/loader/lzma.js`.
//! - `reachable FILE LINKED OUT` lists the functions that can run before a deferred entry point.
//! - `strip FILE OUT` removes the linker's metadata.
//! - `split FILE LINKED CALLED FIRST REST` splits a binary into two modules. `LINKED` is the linker
//!   output that it was made from, with relocations. `CALLED` lists the function indexes for the
//!   first module, from an instrumented binary or from `reachable`.

mod binary;
mod instrument;
mod marker;
mod reachable;
mod split;
mod statics;

use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use lzma_rust2::{LzmaOptions, LzmaWriter};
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
        (Some("lzma"), [file, out]) => write(out, &lzma(&read(file)?)?),
        (Some("reachable"), [file, linked, out]) => {
            let statics = statics::Statics::read(&read(linked)?)?;
            let functions = reachable::before_entry_points(&read(file)?, &statics)?;
            let functions: Vec<_> = functions.iter().map(u32::to_string).collect();
            write(out, functions.join(" ").as_bytes())
        }
        (Some("strip"), [file, out]) => write(out, &without_relocations(&read(file)?)?),
        (Some("split"), [file, linked, called, first, rest]) => {
            let called = String::from_utf8(read(called)?)?;
            let called = called.split_whitespace().map(str::parse).collect::<Result<_, _>>()?;
            let statics = statics::Statics::read(&read(linked)?)?;
            let modules = split::split(&read(file)?, &called, &statics)?;
            write(first, &modules[0])?;
            write(rest, &modules[1])
        }
        _ => bail!(
            "usage: wasm-split bindgen DIR FILE… | instrument FILE OUT | lzma FILE OUT | reachable FILE LINKED OUT | strip FILE OUT | split FILE LINKED CALLED FIRST REST"
        ),
    }
}

fn bindgen(file: &Path, dir: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    let name = file.file_stem().unwrap_or_default().to_string_lossy();
    let wasm = without_relocations(&read(file)?)?;
    bindgen.web(true)?.typescript(false).demangle(false).input_bytes(&name, wasm);
    bindgen.generate(dir).with_context(|| format!("generating bindings for {}", file.display()))
}

/// Compresses a wasm module's streams. Nothing in them is aligned, so the model uses no position bits.
fn lzma(content: &[u8]) -> Result<Vec<u8>> {
    let options = LzmaOptions { lc: 4, lp: 0, pb: 0, nice_len: 128, ..LzmaOptions::with_preset(6) };
    let mut writer = LzmaWriter::new_use_header(Vec::new(), &options, Some(content.len() as u64))?;
    writer.write_all(content)?;
    Ok(writer.finish()?)
}

/// Removes the linker's metadata, which is no longer valid once the code has been rewritten.
fn without_relocations(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = wasm_encoder::Module::new();
    for payload in wasmparser::Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let is_linker_metadata = matches!(&payload, wasmparser::Payload::CustomSection(section)
            if section.name() == "linking" || section.name().starts_with("reloc."));
        if let Some((id, range)) = payload.as_section().filter(|_| !is_linker_metadata) {
            module.section(&wasm_encoder::RawSection { id, data: &wasm[range] });
        }
    }
    Ok(module.finish())
}

fn read(file: &Path) -> Result<Vec<u8>> {
    std::fs::read(file).with_context(|| format!("reading {}", file.display()))
}

fn write(file: &Path, content: &[u8]) -> Result<()> {
    std::fs::write(file, content).with_context(|| format!("writing {}", file.display()))
}
