//! Keeps relocations in optimized wasm builds of the worker and the page. `wasm-split` reads them to
//! find the code and data that aren't needed at startup.

fn main() {
    // Without this, Cargo would rerun the script whenever any file in the package changes.
    println!("cargo::rerun-if-changed=Cargo.toml");
    let is = |name, value| std::env::var(name).is_ok_and(|actual| actual == value);
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") && is("PROFILE", "release") {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
}
