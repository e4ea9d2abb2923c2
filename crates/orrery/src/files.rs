//! Reads the files named on the command line.

use std::path::Path;

use anyhow::{Context as _, Result};

/// Reads a text file, handling byte order marks, UTF-16 and Windows line endings.
pub fn read(path: &Path) -> Result<String> {
    let bytes = std::fs::read(path).with_context(|| format!("reading {}", path.display()))?;
    Ok(manifest::decode(&bytes))
}

/// Reads a scenario or lesson file and merges in its `base` file.
pub fn text_of(path: &Path) -> Result<String> {
    lessons::join(&read(path)?, |base| read(&path.with_file_name(base)))
}

/// Returns whether `path` has one of `extensions`, ignoring case.
pub fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|found| extensions.iter().any(|e| found.eq_ignore_ascii_case(e)))
}
