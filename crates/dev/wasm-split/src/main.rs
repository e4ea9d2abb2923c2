//! Post-processes wasm binaries for the browser.
//!
//! - `bindgen DIR FILE` does what `wasm-bindgen --target web` does, without installing its CLI. It
//!   writes `NAME.js` and `NAME_bg.wasm` to `DIR`. The script has no default URL for its
//!   binary, so the caller passes a compiled module.
//! - `instrument FILE OUT` writes a binary that counts the calls of each function.
//! - `lzma FILE OUT [DICTIONARY]` compresses a file for `web/loader/lzma.js`.
//! - `snapshot FILE MEMORY OUT` writes a binary that starts with the given contents of its memory.
//! - `strip FILE OUT` removes the linker's metadata.
//! - `sizes FILE OUT` writes the length of each function, as JSON.
//! - `split-page FILE LINKED DIR` splits a binary at its deferred entry points. `LINKED` is the linker
//!   output that it was made from, with relocations. It writes `DIR/NAME.wasm` for each module, and
//!   their names to `DIR/modules.txt`.
//! - `split-worker FILE LINKED DIR GROUPS MEMORY TEXTS` writes modules that link in any order. Each
//!   line of `GROUPS` lists the function indexes of one, and further modules have the rest. The first
//!   has the file `TEXTS` as a custom section, and the second restores the snapshot `MEMORY`.
//!
//! Under the name `wasm-bindgen`, it answers [`trunk`] instead.

mod binary;
mod instrument;
#[path = "../../../model/protocol/src/modules/marker.rs"]
mod marker;
mod on_demand;
mod plan;
mod reachable;
mod snapshot;
mod split;
mod statics;
mod trunk;

use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use lzma_rust2::{LzmaOptions, LzmaWriter, MfType};
use wasm_bindgen_cli_support::Bindgen;

use crate::binary::{Binary, PAGE_BYTES};
use crate::plan::{Part, Plan, Snapshot};
use crate::statics::Statics;

/// How many earlier positions a hash chain compares.
const HASH_CHAIN_DEPTH: i32 = 512;
/// How much larger than a file its dictionary is when indexing that takes most of the time.
const LARGE_DICTIONARY_FACTOR: usize = 4;

fn main() -> Result<()> {
    let mut args = std::env::args_os();
    if args.next().is_some_and(|program| Path::new(&program).ends_with("wasm-bindgen")) {
        return trunk::run();
    }

    let command = args.next().unwrap_or_default();
    let files: Vec<PathBuf> = args.map(PathBuf::from).collect();
    match (command.to_str(), &files[..]) {
        (Some("bindgen"), [dir, file]) => bindgen(file, dir),
        (Some("instrument"), [file, out]) => write(out, &instrument::instrument(&read(file)?)?),
        (Some("lzma"), [file, out]) => write(out, &lzma(&read(file)?, None)?),
        (Some("lzma"), [file, out, dictionary]) => {
            write(out, &lzma(&read(file)?, Some(read(dictionary)?))?)
        }
        (Some("snapshot"), [file, memory, out]) => {
            write(out, &snapshot::with_memory(&read(file)?, &read(memory)?)?)
        }
        (Some("strip"), [file, out]) => write(out, &without_relocations(&read(file)?)?),
        (Some("sizes"), [file, out]) => write(out, sizes(&read(file)?)?.as_bytes()),
        (Some("split-page"), [file, linked, dir]) => split_page(&read(file)?, &read(linked)?, dir),
        (Some("split-worker"), [file, linked, dir, groups, memory, texts]) => {
            let groups = String::from_utf8(read(groups)?)?;
            split_worker(&read(file)?, &read(linked)?, dir, &groups, &read(memory)?, &read(texts)?)
        }
        _ => bail!(
            "usage: wasm-split bindgen DIR FILE | instrument FILE OUT | lzma FILE OUT [DICTIONARY] | snapshot FILE MEMORY OUT | strip FILE OUT | sizes FILE OUT | split-page FILE LINKED DIR | split-worker FILE LINKED DIR GROUPS MEMORY TEXTS"
        ),
    }
}

fn sizes(wasm: &[u8]) -> Result<String> {
    let binary = Binary::read(wasm)?;
    let sizes = (0..binary.defined().end).map(|function| binary.size(function));
    Ok(format!("{:?}", Vec::from_iter(sizes)))
}

fn split_page(wasm: &[u8], linked: &[u8], dir: &Path) -> Result<()> {
    let statics = Statics::read(linked)?;
    let mut profiles = reachable::profiles(wasm, linked, &statics)?.into_iter();
    let parts = Vec::from_iter(marker::MODULES.iter().enumerate().map(|(index, (name, _))| Part {
        name: name.replace('-', "_"),
        functions: profiles.next().unwrap_or_default(),
        needs: marker::needs(index),
    }));

    let binary = Binary::read(wasm)?;
    let plan = Plan::new(&binary, &parts, &statics, None)?;
    write_modules(dir, &parts, &split::split(wasm, &plan)?)
}

fn split_worker(
    wasm: &[u8],
    linked: &[u8],
    dir: &Path,
    groups: &str,
    memory: &[u8],
    texts: &[u8],
) -> Result<()> {
    // The memory always has room for the snapshot. Without it, those pages stay untouched.
    let mut binary = Binary::read(wasm)?;
    binary.memory.initial = (memory.len() / PAGE_BYTES) as u64;
    let snapshot = Snapshot { module: on_demand::SNAPSHOT_MODULE, memory };

    let groups =
        groups.lines().map(|line| line.split_whitespace().map(str::parse::<u32>).collect());
    let parts = on_demand::parts(&binary, groups.collect::<Result<_, _>>()?)?;
    let plan = Plan::new(&binary, &parts, &Statics::read(linked)?, Some(snapshot))?;

    let mut modules = split::split(wasm, &plan)?;
    on_demand::append_stub_list(&plan, &mut modules[0]);
    on_demand::append_section("texts", texts, &mut modules[0]);
    write_modules(dir, &parts, &modules)
}

fn write_modules(dir: &Path, parts: &[Part], modules: &[Vec<u8>]) -> Result<()> {
    for (part, module) in parts.iter().zip(modules) {
        write(&dir.join(format!("{}.wasm", part.name)), module)?;
    }
    let names = Vec::from_iter(parts.iter().map(|part| part.name.as_str()));
    write(&dir.join("modules.txt"), names.join("\n").as_bytes())
}

fn bindgen(file: &Path, dir: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    let name = file.file_stem().unwrap_or_default().to_string_lossy();
    let wasm = without_relocations(&read(file)?)?;
    bindgen.web(true)?.typescript(false).demangle(false).input_bytes(&name, wasm);
    bindgen.generate(dir).with_context(|| format!("generating bindings for {}", file.display()))
}

/// Compresses a wasm module's streams. Nothing in them is aligned, so the model uses no position bits.
fn lzma(content: &[u8], preset_dict: Option<Vec<u8>>) -> Result<Vec<u8>> {
    let mut options = LzmaOptions::with_preset(6);
    (options.lc, options.lp, options.pb) = (4, 0, 0);
    options.nice_len = LzmaOptions::NICE_LEN_MAX;
    // A hash chain indexes a dictionary much faster than a binary tree, but is slower to search.
    if preset_dict.as_ref().is_some_and(|it| it.len() > LARGE_DICTIONARY_FACTOR * content.len()) {
        (options.mf, options.depth_limit) = (MfType::Hc4, HASH_CHAIN_DEPTH);
        // A small file has too few literals to train many contexts.
        options.lc = 2;
    }
    (options.dict_size, options.preset_dict) = (16 << 20, preset_dict);

    // The library writes no header for a file with a preset dictionary.
    let mut header = vec![options.get_props()];
    header.extend(options.dict_size.to_le_bytes());
    header.extend((content.len() as u64).to_le_bytes());

    let mut writer = LzmaWriter::new_no_header(header, &options, false)?;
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
