//! Builds the guest's files with Node.js, and lists them for embedding.
//!
//! Without Node.js or npm's registry, the build succeeds with a warning, and the binary explains
//! how to add the files when a program needs them.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

/// Cargo runs a build script in its package's directory.
const SOURCES: &str = "../../../web/nodejs";

fn main() -> io::Result<()> {
    for entry in fs::read_dir(SOURCES)? {
        let path = entry?.path();
        if !path.ends_with("node_modules") {
            println!("cargo::rerun-if-changed={}", path.display());
        }
    }

    let out_dir = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    let mut entries = build(&out_dir.join("files")).unwrap_or_else(|error| {
        println!("cargo::warning=this build can't run Node.js programs:");
        error.to_string().lines().for_each(|line| println!("cargo::warning={line}"));

        // A path that doesn't exist makes the next build try again.
        println!("cargo::rerun-if-changed={}", out_dir.join("missing").display());
        Vec::new()
    });

    entries.sort();
    fs::write(out_dir.join("files.rs"), format!("&[{}]", entries.join(",")))
}

/// Builds the files into `dir`, and returns a Rust expression for the name and text of each.
fn build(dir: &Path) -> io::Result<Vec<String>> {
    let output = Command::new("node").arg(format!("{SOURCES}/build.mjs")).arg(dir).output();
    let output = output.map_err(|error| io::Error::other(format!("starting node: {error}")))?;
    if !output.status.success() {
        return Err(io::Error::other(String::from_utf8_lossy(&output.stderr)));
    }

    let mut entries = Vec::new();
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        entries.push(format!("({:?}, include_str!({:?}))", entry.file_name(), entry.path()));
    }
    Ok(entries)
}
