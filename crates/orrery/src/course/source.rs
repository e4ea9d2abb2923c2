//! Reads a course from a directory, a Markdown file or an archive.

use std::path::Path;

use anyhow::{Context as _, Result, anyhow, ensure};
use course::MemoryFiles;
use course::disk::{decode, holds_markdown, size_error};
use course::site::{SKIPPED_FOLDERS, Selection};

use super::repository;
use crate::files::read_bytes;

/// A directory with more files than this is probably not the one that was meant.
const FILES_MAX: usize = 100_000;

/// Reads the files that a student would get.
pub fn read(path: &Path) -> Result<MemoryFiles> {
    if path.is_dir() {
        return read_files(path, &published_files(path)?);
    }

    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let bytes = read_bytes(path)?;
    if holds_markdown(&name, &bytes) {
        return Ok([(name, manifest::decode(&bytes))].into_iter().collect());
    }

    let files = helm::archive::unpack(&bytes).map_err(|error| {
        let cause = match manifest::read_text(&bytes) {
            _ if !course::may_be_markdown(&name) => error.to_string(),
            Ok(text) if text.trim().is_empty() => "the file is empty".into(),
            Ok(_) => "the text doesn't look like Markdown (if it is, name it *.md)".into(),
            Err(_) => format!("{error}, and has bytes that aren't text"),
        };
        anyhow!("{}: {cause}; name a directory, a Markdown file or an archive", path.display())
    })?;
    let entries = files.iter().map(|(name, text)| (name.to_string(), base::bytes::bytes(text)));
    Ok(entries.map(|(name, bytes)| (name.clone(), decode(&name, &bytes))).collect())
}

/// Reads files by their paths in a directory. One that is too large is listed with the limit.
pub fn read_files(directory: &Path, names: &[String]) -> Result<MemoryFiles> {
    let mut files = MemoryFiles::default();
    for name in names {
        let path = directory.join(name);
        let size = path.metadata().with_context(|| format!("reading {}", path.display()))?.len();
        match size_error(name, size) {
            Some(reason) => files.add(name, Err(reason)),
            None => files.add(name, Ok(decode(name, &read_bytes(&path)?))),
        }
    }
    Ok(files)
}

/// Returns the paths of a directory's files that aren't ignored, and prints what it left out.
pub fn published_files(directory: &Path) -> Result<Vec<String>> {
    let with_rules = |name: String| {
        let is_rules = name.ends_with("ignore");
        let bytes = if is_rules { read_bytes(&directory.join(&name))? } else { Vec::new() };
        Ok((name, manifest::decode(&bytes)))
    };
    let Entries { files, irregular } = list(directory)?;
    let files: MemoryFiles = files.into_iter().map(with_rules).collect::<Result<_>>()?;

    let selection = Selection::new(&files, &repository::outer_rules(directory)?);
    for note in selection.notes(&irregular) {
        eprintln!("{note}");
    }
    Ok(selection.published)
}

/// What is below a directory, by relative path.
#[derive(Default)]
pub struct Entries {
    /// The regular files.
    pub files: Vec<String>,
    /// Special files, names that aren't UTF-8, and symbolic links, which can lead to private files.
    irregular: Vec<String>,
}

/// Lists a directory and those below it.
pub fn list(directory: &Path) -> Result<Entries> {
    let mut entries = Entries::default();
    let mut pending = vec![String::new()];
    while let Some(prefix) = pending.pop() {
        let folder = directory.join(&prefix);
        let reading = || format!("reading {}", folder.display());
        for entry in std::fs::read_dir(&folder).with_context(reading)? {
            let entry = entry.with_context(reading)?;
            let kind = entry.file_type().with_context(reading)?;
            let name = entry.file_name();
            let path = format!("{prefix}{}", name.display());

            match name.to_str() {
                Some(name) if SKIPPED_FOLDERS.contains(&name) => {}
                Some(_) if kind.is_file() => entries.files.push(path),
                Some(_) if kind.is_dir() => pending.push(path + "/"),
                _ => entries.irregular.push(path),
            }
        }
        ensure!(
            entries.files.len() <= FILES_MAX,
            "{} has more than {FILES_MAX} files",
            directory.display()
        );
    }

    entries.irregular.sort();
    Ok(entries)
}
