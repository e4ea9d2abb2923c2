//! Reads the files named on the command line.

use std::io::Read as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, anyhow, bail};
use cluster::ApplyError;
use cluster::report::{ErrorKind, Report};
use scenario::{InputKind, Origin, Scenario, advice, classify};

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

/// A file that a cluster starts from, with what it takes to explain why its manifests are rejected.
pub struct StartFile {
    /// The scenario that the file defines or implies.
    pub scenario: Scenario,
    path: PathBuf,
    origin: Origin,
}

impl StartFile {
    /// Reads the file like [`read_scenario`].
    pub fn read(path: &Path) -> Result<StartFile> {
        let (scenario, origin) = read_start(path)?;
        Ok(StartFile { scenario, path: path.to_owned(), origin })
    }

    /// Returns the scenario, in the variant of a run that lacks this lesson file.
    pub fn scenario_of(&self, run: &scenario::Report) -> Result<Scenario> {
        match run.origin().and_then(|origin| origin.restored(&self.origin)) {
            Some(origin) => Ok(Scenario::parse(&origin.file())?),
            None => Ok(self.scenario.clone()),
        }
    }

    /// Returns the file's scene with all of its times, if it has one.
    pub fn scene(&self) -> Result<Option<scenario::Scene>> {
        match &self.origin {
            Origin::File(text) if scenario::is_scene(text) => {
                let scene = scenario::Scene::parse(text)?.timed();
                scene.map(Some).map_err(|error| anyhow!("{}: {error}", self.path.display()))
            }
            _ => Ok(None),
        }
    }

    /// Converts the errors of `kubectl apply` into one that names the file and says how to fix it.
    pub fn rejection(&self, rejection: &ApplyError) -> anyhow::Error {
        let name = self.path.display().to_string();

        // A scenario file embeds its manifests, so their line numbers aren't those of the file.
        let (mut findings, line_prefix) = match &self.origin {
            Origin::Bare { manifests, .. } => (advice::findings(manifests), format!("{name}:")),
            _ => (
                advice::findings(&self.scenario.manifests),
                format!("{name}: \"manifests\", line "),
            ),
        };
        findings.retain(|finding| rejection.errors().any(|error| finding.explains(error)));
        let is_kind_explained = findings.iter().any(advice::Finding::is_unknown_kind);

        let mut lines = Vec::new();
        for report in &rejection.reports {
            let text = match report {
                Report::Object(_) | Report::Note(_) => continue,
                Report::Warning(text) => text,
                Report::Error(error) => match error.kind {
                    // The second line is a hint about CRDs, which misleads about a misspelled kind.
                    ErrorKind::UnknownKind { .. } if is_kind_explained => {
                        error.text.lines().next().unwrap_or_default()
                    }
                    _ => &error.text,
                },
            };
            lines.extend(text.lines().filter(|line| !line.is_empty()).map(|line| {
                line.trim_start_matches("error: ").replace("\"STDIN\"", &format!("\"{name}\""))
            }));
        }

        for advice::Finding { problem, .. } in &findings {
            lines.push(format!("{line_prefix}{}: {}", problem.line, problem.advice));
        }
        anyhow!("{name}: {}", lines.join("\n"))
    }
}

fn parse_start(text: String) -> Result<(Scenario, Origin)> {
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
    lessons::join(&read(path)?, |base| read(&path.with_file_name(base)))
}

/// Returns whether `path` has one of `extensions`, ignoring case.
pub fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    path.extension().is_some_and(|found| extensions.iter().any(|e| found.eq_ignore_ascii_case(e)))
}
