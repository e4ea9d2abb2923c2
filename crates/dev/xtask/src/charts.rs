//! `cargo xtask charts DIR`: compares `orrery helm template` with the real Helm.
//!
//! Each chart in DIR is rendered with its default values and with each file in its `ci/` folder.
//! The output must be the same line by line, which is stricter than having the same objects. Lines
//! that differ between two runs of the real Helm are random, and aren't compared.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::{Context as _, Result, bail, ensure};
use lexopt::prelude::*;

use crate::{native, process};

/// The share of cases that must match.
const PERCENT_MIN: usize = 98;

pub fn run(mut args: lexopt::Parser) -> Result<()> {
    let (mut folder, mut helm, mut orrery, mut cache) = (None, PathBuf::from("helm"), None, None);
    while let Some(arg) = args.next()? {
        match arg {
            Long("helm") => helm = args.value()?.into(),
            Long("orrery") => orrery = Some(PathBuf::from(args.value()?)),
            Long("cache") => cache = Some(PathBuf::from(args.value()?)),
            Value(path) if folder.is_none() => folder = Some(PathBuf::from(path)),
            other => return Err(other.unexpected().into()),
        }
    }
    let Some(folder) = folder else { bail!("missing DIR, a folder that contains charts") };
    let orrery = match orrery {
        Some(file) => file,
        None => native::build(&["--bin", "orrery"]).map(|()| native::binary("orrery"))?,
    };
    let reference = Reference { helm, cache };
    let (mut equal, mut different, mut rejected, mut seconds) = (0, 0, 0, [0.0; 2]);
    for case in cases(&folder)? {
        let theirs = reference.render(&case, 1)?;
        let ours = render(Command::new(&orrery).arg("helm"), &case)?;
        let problem = match (&theirs.output, &ours.output) {
            (Err(_), Err(_)) => {
                rejected += 1;
                continue;
            }
            (Err(error), Ok(_)) => Some(format!("only Helm fails: {error}")),
            (Ok(_), Err(error)) => Some(format!("only Orrery fails: {error}")),
            (Ok(expected), Ok(actual)) if expected == actual => None,
            (Ok(expected), Ok(actual)) => {
                let again = reference.render(&case, 2)?.output.unwrap_or_default();
                first_difference(expected, &again, actual)
            }
        };
        seconds = [seconds[0] + ours.seconds, seconds[1] + theirs.seconds];
        match problem {
            None => equal += 1,
            Some(problem) => {
                different += 1;
                println!("{}: {}", case.name, problem.trim_end());
            }
        }
    }
    println!("{equal} equal, {different} different, {rejected} rejected by both");
    ensure!(equal > 0, "no chart in {} rendered the same", folder.display());
    println!("Orrery took {:.2} times as long as Helm", seconds[0] / seconds[1]);
    ensure!(equal * 100 >= (equal + different) * PERCENT_MIN, "under {PERCENT_MIN}% are equal");
    Ok(())
}

/// A chart with one values file, or none.
struct Case {
    name: String,
    args: Vec<OsString>,
}

fn cases(folder: &Path) -> Result<Vec<Case>> {
    let name = |path: &Path| path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let mut cases = Vec::new();
    for chart in entries(folder).with_context(|| format!("reading {}", folder.display()))? {
        if !chart.join("Chart.yaml").exists() && !name(&chart).ends_with(".tgz") {
            continue;
        }
        cases.push(Case { name: name(&chart), args: vec![chart.clone().into()] });
        for values in entries(&chart.join("ci")).unwrap_or_default() {
            if name(&values).ends_with(".yaml") {
                let name = format!("{} with {}", name(&chart), name(&values));
                cases.push(Case {
                    name,
                    args: vec![chart.clone().into(), "-f".into(), values.into()],
                });
            }
        }
    }
    Ok(cases)
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

struct Rendering {
    /// The manifests, or the error message.
    output: Result<String, String>,
    seconds: f64,
}

fn render(command: &mut Command, case: &Case) -> Result<Rendering> {
    command
        .args(["template", "demo"])
        .args(&case.args)
        .args(["--kube-version", crate::kubernetes::FULL]);
    let start = Instant::now();
    let ran = command.output().with_context(|| format!("running {:?}", command.get_program()))?;
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    let output = if ran.status.success() { Ok(text(&ran.stdout)) } else { Err(text(&ran.stderr)) };
    Ok(Rendering { output, seconds: start.elapsed().as_secs_f64() })
}

/// The real Helm, and the folder in which its results are kept between runs.
struct Reference {
    helm: PathBuf,
    cache: Option<PathBuf>,
}

impl Reference {
    fn render(&self, case: &Case, attempt: u8) -> Result<Rendering> {
        let file = self.cache.as_ref().map(|cache| cache.join(format!("{}.{attempt}", case.name)));
        if let Some(Ok(saved)) = file.as_ref().map(fs::read) {
            let (succeeded, text, seconds) = serde_json::from_slice(&saved)?;
            return Ok(Rendering { output: if succeeded { Ok(text) } else { Err(text) }, seconds });
        }
        // An empty kubeconfig keeps Helm away from the user's clusters.
        let kubeconfig = process::target_dir().join("empty-kubeconfig");
        fs::create_dir_all(process::target_dir())?;
        fs::write(&kubeconfig, "")?;
        let rendering = render(Command::new(&self.helm).env("KUBECONFIG", kubeconfig), case)?;
        if let (Some(cache), Some(file)) = (&self.cache, file) {
            fs::create_dir_all(cache)?;
            let (Ok(text) | Err(text)) = &rendering.output;
            let saved = (rendering.output.is_ok(), text, rendering.seconds);
            fs::write(file, serde_json::to_vec(&saved)?)?;
        }
        Ok(rendering)
    }
}

/// Describes the first line of `actual` that is wrong, given two runs of the real Helm.
fn first_difference(expected: &str, again: &str, actual: &str) -> Option<String> {
    let (mut expected, mut again, mut actual) = (expected.lines(), again.lines(), actual.lines());
    let shorten =
        |line: Option<&str>| line.unwrap_or("(end)").chars().take(200).collect::<String>();
    for number in 1.. {
        let (wanted, second, found) = (expected.next(), again.next(), actual.next());
        let is_random = wanted != second && wanted.is_some() && found.is_some();
        if wanted != found && !is_random {
            let (wanted, found) = (shorten(wanted), shorten(found));
            return Some(format!("line {number}\n  Helm:   {wanted}\n  Orrery: {found}"));
        }
        wanted?;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::first_difference;

    #[test]
    fn only_random_lines_may_differ() {
        assert_eq!(first_difference("a\nx", "a\ny", "a\nz"), None);
        assert!(first_difference("a\nx", "a\ny", "b\nx").is_some());
        assert!(first_difference("a\nx", "a\ny", "a").is_some());
        assert!(first_difference("a", "a", "a\nb").is_some());
    }
}
