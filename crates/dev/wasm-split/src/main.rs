//! Post-processes wasm binaries for the browser.
//!
//! - `bindgen DIR FILE` does what `wasm-bindgen --target web` does, without installing its CLI. It
//!   writes `NAME.js` and `NAME_bg.wasm` to `DIR`. The script has no default URL for its
//!   binary, so the caller passes a compiled module.
//! - `instrument FILE OUT` writes a binary that counts the calls of each function.
//! - `lzma FILE OUT [DICTIONARY]` compresses a file for `web/loader/lzma.js`.
//! - `snapshot FILE MEMORY OUT` writes a binary that starts with the given contents of its memory.
//! - `strip FILE OUT` removes the linker's metadata.
//! - `split FILE LINKED DIR PROFILE…` splits a binary into `DIR/0.wasm`, `DIR/1.wasm` and so on.
//!   `LINKED` is the linker output that it was made from, with relocations. Each `PROFILE` lists the
//!   function indexes for one module, from an instrumented binary, and the last module has the rest.
//!   Without a profile, the binary is split in two at its deferred entry points.

mod binary;
mod instrument;
mod marker;
mod plan;
mod reachable;
mod snapshot;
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
        (Some("split"), [file, linked, dir, profiles @ ..]) => {
            split_file(file, linked, dir, profiles)
        }
        _ => bail!(
            "usage: wasm-split bindgen DIR FILE | instrument FILE OUT | lzma FILE OUT [DICTIONARY] | snapshot FILE MEMORY OUT | strip FILE OUT | split FILE LINKED DIR PROFILE…"
        ),
    }
}

fn split_file(file: &Path, linked: &Path, dir: &Path, profile_files: &[PathBuf]) -> Result<()> {
    let wasm = read(file)?;
    let linked = read(linked)?;
    let statics = statics::Statics::read(&linked)?;
    let mut profiles = Vec::new();
    for profile_file in profile_files {
        let text = String::from_utf8(read(profile_file)?)?;
        profiles.push(text.split_whitespace().map(str::parse).collect::<Result<_, _>>()?);
    }

    let modules = if profiles.is_empty() {
        let slots = reachable::early_slots(&linked, &statics)?;
        let reachable = reachable::before_entry_points(&wasm, &statics, &slots)?;
        split::split(&wasm, &[reachable], &statics, split::Placeholder::Null)?
    } else {
        split::split(&wasm, &profiles, &statics, split::Placeholder::Stub)?
    };

    for (number, module) in modules.iter().enumerate() {
        write(&dir.join(format!("{number}.wasm")), module)?;
    }
    Ok(())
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
