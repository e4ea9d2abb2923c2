//! Explains why the manifests that a cluster starts with were rejected.

use anyhow::anyhow;
use base::Str;
use cluster::ApplyError;
use cluster::report::{ErrorKind, Report};
use scenario::advice;

/// Manifests, and how a message refers to their lines.
#[derive(Clone)]
pub struct ManifestFile {
    text: Str,
    line_prefix: String,
}

impl ManifestFile {
    /// A file that has only manifests.
    pub fn whole(name: &str, text: &str) -> ManifestFile {
        ManifestFile { text: text.into(), line_prefix: format!("{name}:") }
    }

    /// The manifests in a scenario file, whose line numbers aren't those of the file.
    pub fn embedded(name: &str, text: &Str) -> ManifestFile {
        ManifestFile { text: text.clone(), line_prefix: format!("{name}: \"manifests\", line ") }
    }
}

/// Converts the errors of `kubectl apply` into one that names the input and says how to fix it.
pub fn explain(rejection: &ApplyError, name: &str, files: &[ManifestFile]) -> anyhow::Error {
    let mut advice_lines = Vec::new();
    let mut is_kind_explained = false;
    for file in files {
        for finding in advice::findings(&file.text) {
            if rejection.errors().any(|error| finding.explains(error)) {
                is_kind_explained |= finding.is_unknown_kind();
                let problem = finding.problem;
                advice_lines
                    .push(format!("{}{}: {}", file.line_prefix, problem.line, problem.advice));
            }
        }
    }

    let mut lines = Vec::new();
    for report in &rejection.reports {
        let text = match report {
            Report::Object(_) | Report::Note(_) | Report::EditReopened => continue,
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

    lines.extend(advice_lines);
    anyhow!("{name}: {}", lines.join("\n"))
}
