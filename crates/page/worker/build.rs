//! Keeps relocations in the published builds of the worker and the page. `wasm-split` reads them to
//! find the code and data that aren't needed at startup.

use std::path::PathBuf;

fn main() {
    // Without this, Cargo would rerun the script whenever any file in the package changes.
    println!("cargo::rerun-if-changed=Cargo.toml");

    // Only the output directory tells a build script the name of a custom profile.
    let out_dir = PathBuf::from(std::env::var_os("OUT_DIR").unwrap_or_default());
    if out_dir.ancestors().any(|dir| dir.ends_with("wasm32-unknown-unknown/page")) {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
