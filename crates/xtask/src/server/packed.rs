//! Files as a server on the internet sends them: compressed, each once and before anybody asks.

use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::process;

const PACK: &str = "web/loader/pack.js";

/// What a browser calls an encoding, and how files in it end, the smallest first.
const ENCODINGS: [(&str, &str); 2] = [("br", "br"), ("gzip", "gz")];

/// Compresses the files of a folder.
pub fn pack(dir: &Path) -> Result<()> {
    process::run(process::command("node").arg(PACK).args([dir, &folder()]))
}

/// The smallest form of a file that a browser takes, with its encoding. `accepted` is what it said of that. None where
/// the file has changed since it was compressed.
pub fn smallest(file: &Path, accepted: &str) -> Option<(&'static str, Vec<u8>)> {
    let takes = |encoding: &str| {
        accepted
            .split(',')
            .any(|word| word.split(';').next().unwrap_or_default().trim() == encoding)
    };
    let name = file.file_name()?.to_string_lossy();
    ENCODINGS.iter().filter(|(encoding, _)| takes(encoding)).find_map(|(encoding, ending)| {
        let packed = folder().join(format!("{name}.{ending}"));
        let fresh = process::is_newer(&packed, file);
        Some((*encoding, std::fs::read(packed).ok().filter(|_| fresh)?))
    })
}

fn folder() -> PathBuf {
    process::target_dir().join("packed")
}
