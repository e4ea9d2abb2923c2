//! Stands in for the wasm-bindgen CLI in the test of Trunk's build, with the flags that Trunk passes.

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

/// The version of `wasm-bindgen-cli-support`. Trunk accepts only the one in `Trunk.toml`.
const VERSION: &str = "0.2.132";

/// Generates the bindings that the program's arguments ask for.
pub fn run() -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.typescript(true).omit_default_module_path(false);
    let mut out_dir = None;

    for arg in std::env::args().skip(1) {
        let (flag, value) = arg.split_once('=').unwrap_or((&arg, ""));
        match flag {
            "--version" => {
                println!("wasm-bindgen {VERSION}");
                return Ok(());
            }
            "--out-dir" => out_dir = Some(value.to_owned()),
            "--out-name" => _ = bindgen.out_name(value),
            "--target" if value == "web" => _ = bindgen.web(true)?,
            "--no-demangle" => _ = bindgen.demangle(false),
            "--no-typescript" => _ = bindgen.typescript(false),
            _ if flag.starts_with('-') => bail!("{arg} isn't supported"),
            _ => _ = bindgen.input_path(&arg),
        }
    }

    bindgen.generate(out_dir.context("--out-dir is missing")?)
}
