//! Files that people hand to the program.

use std::path::Path;

use anyhow::{Context as _, Result};

/// The text of a file, on whatever system it was saved.
pub fn read(path: &Path) -> Result<String> {
    let bytes = std::fs::read(path).with_context(|| format!("reading {}", path.display()))?;
    Ok(manifest::decode(&bytes))
}

/// The text of a scenario or lesson file, with what it takes over from another one.
pub fn text_of(path: &Path) -> Result<String> {
    lessons::join(&read(path)?, |base| read(&path.with_file_name(base)))
}

/// Returns whether `path` has one of `extensions`, ignoring case.
pub fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|found| extensions.iter().any(|e| found.eq_ignore_ascii_case(e)))
}
