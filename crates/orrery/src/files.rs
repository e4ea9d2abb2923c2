//! Reads the files named on the command line.

use std::io::Read as _;
use std::path::Path;

use anyhow::{Context as _, Result, anyhow, bail};
use scenario::{InputKind, Origin, Scenario, classify};

/// The most that is read from standard input, which may never end.
const STDIN_BYTES_MAX: u64 = 256 << 20;

/// Reads a text file in any encoding that [`manifest::read_text`] knows. `-` is standard input.
pub fn read(path: &Path) -> Result<String> {
    manifest::read_text(&read_bytes(path)?).with_context(|| format!("reading {}", path.display()))
}

/// Reads a file unchanged. `-` is standard input.
pub fn read_bytes(path: &Path) -> Result<Vec<u8>> {
    if path.as_os_str() != "-" {
        return std::fs::read(path).with_context(|| format!("reading {}", path.display()));
    }

    let mut bytes = Vec::new();
    std::io::stdin()
        .take(STDIN_BYTES_MAX + 1)
        .read_to_end(&mut bytes)
        .context("reading standard input")?;
    if bytes.len() as u64 > STDIN_BYTES_MAX {
        bail!("standard input is longer than {} MiB", STDIN_BYTES_MAX >> 20);
    }
    Ok(bytes)
}

/// Reads what a cluster starts from: a scenario, a lesson, manifests or a real cluster's objects.
pub fn read_scenario(path: &Path) -> Result<Scenario> {
    read_start(path).map(|(scenario, _)| scenario)
}

/// Like [`read_scenario`], and also returns the form that a link stores.
pub fn read_start(path: &Path) -> Result<(Scenario, Origin)> {
    parse_start(text_of(path)?).with_context(|| path.display().to_string())
}

/// Parses the text of a file that [`read_start`] accepts.
pub fn parse_start(text: String) -> Result<(Scenario, Origin)> {
    let file = match classify(&text) {
        InputKind::Run | InputKind::Link(_) => {
            bail!("this is a recorded run; replay it with `orrery run --replay`")
        }
        InputKind::Course => bail!("this is a course; name one of its lesson files"),
        InputKind::Manifests => {
            let origin = Origin::of_manifests(&text).map_err(|error| anyhow!(error))?;
            return Ok((scenario::Share::new(origin.clone()).scenario()?, origin));
        }
        InputKind::Export => {
            let imported = scenario::copy(&text).map_err(|error| anyhow!(error))?;
            eprintln!("imported {} objects, with credentials replaced", imported.objects);
            imported.left_out.iter().for_each(|object| eprintln!("skipped: {object}"));
            imported.file
        }
        InputKind::Unknown if text.trim().is_empty() => bail!("the file is empty"),
        // For an unknown file, the parser says which fields are missing.
        InputKind::Scenario | InputKind::Lesson | InputKind::Unknown => text,
    };
    Ok((Scenario::parse(&file)?, Origin::File(file.into())))
}

/// Reads a scenario or lesson file and merges in its `base` file.
pub fn text_of(path: &Path) -> Result<String> {
    with_base(&read(path)?, path)
}

/// Merges the `base` file into the text of the file at `path`.
pub fn with_base(text: &str, path: &Path) -> Result<String> {
    lessons::join(text, |base| read(&path.with_file_name(base)))
}

/// Returns whether `path` has one of `extensions`, ignoring case.
pub fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|found| extensions.iter().any(|e| found.eq_ignore_ascii_case(e)))
}
