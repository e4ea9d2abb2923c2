//! Generates the list of files in `content/data/`, so adding one needs no code change.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

fn main() {
    println!("cargo::rerun-if-changed=../../content/data");
    // Read at run time, so a build script copied from another checkout reads this checkout's files.
    let home = std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets CARGO_MANIFEST_DIR");
    let folder = Path::new(&home).join("../../content/data");
    let entries = std::fs::read_dir(&folder).expect("content/data exists");
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    let mut list = String::from("&[\n");
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        // Relative to the crate, so the generated code still works if the checkout is moved.
        let path = format!(
            "concat!(env!(\"CARGO_MANIFEST_DIR\"), {:?})",
            format!("/../../content/data/{name}")
        );
        writeln!(list, "({name:?}, include_str!({path})),").expect("a string takes all");
    }
    let out = std::env::var("OUT_DIR").expect("cargo sets OUT_DIR");
    std::fs::write(Path::new(&out).join("texts.rs"), list + "]").expect("OUT_DIR can be written");
}
